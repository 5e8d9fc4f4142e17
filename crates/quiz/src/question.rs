//! Builds the question of a draft, and has its key proved.

use crate::{
    draft::{Draft, DraftClaim, DraftFix, DraftKind, DraftOption, DraftProof, Texts, plain},
    mistake::Mistake,
    proof::{
        ClaimProofs, FixProofs, Flaw, Part, Proof, Prover, Refusal, Spot,
        run::{ExerciseFlaw, check_option, sentence_of_exercise, sentence_of_prediction},
    },
};
use fencelab::wording::Lang;
use fencelab_lesson::{
    Colours, Passage, Words,
    question::{
        Choice, Choose, ChooseKind, ChooseOption, Claim, ClaimOption, Fix, Key, Kind, Question,
    },
};
use std::collections::BTreeMap;

/// A question, and where its block has it.
#[derive(Clone, Debug)]
pub struct PlacedQuestion {
    /// In the block's one language.
    pub question: Question<String>,
    /// Whether its author has chosen its id.
    pub has_own_id: bool,
    /// The ids that its author has chosen for options, each with the letter that the option would have otherwise.
    pub own_option_ids: BTreeMap<String, char>,
    /// Its first line, from 1.
    pub line: usize,
    /// The line of each option, in their order.
    pub option_lines: Vec<usize>,
    /// The language of a claim's listing.
    pub language: String,
    /// What was proved about its key, and then about a claim's fix, each with the line of its proof.
    pub proved: Vec<(usize, Words)>,
    /// Why its key or its fix isn't proved. None of these stops a build.
    pub unproved: Vec<Mistake>,
}

/// `number` counts the block's questions from 1.
pub fn question(
    draft: Draft,
    number: usize,
    lang: Lang,
    prover: &mut Prover<'_>,
) -> Result<PlacedQuestion, Vec<Mistake>> {
    let Draft { line, id, stem, options, explanation, kind } = draft;
    let has_own_id = id.is_some();
    let id = id.unwrap_or_else(|| format!("q{number}"));
    let option_lines = options.iter().map(|option| option.line).collect();
    let own_option_ids = options
        .iter()
        .filter_map(|option| Some((option.id.clone(), option.unused_letter?)))
        .collect();

    let mut language = String::new();
    let mut texts = Texts::default();
    let mut proved = Vec::new();
    let mut unproved = Vec::new();
    let kind = match kind {
        DraftKind::Plain => Kind::Choose(plain_choice(options, &mut texts)),
        DraftKind::Prediction(story) => {
            let mut choose = prediction(&story, options, prover, &mut texts, &mut unproved)?;
            choose.list_facts_in(lang);
            if unproved.is_empty() {
                proved.push((story.line, sentence_of_prediction()));
            }
            Kind::Choose(choose)
        }
        DraftKind::Exercise { start, solution } => {
            let placed = |flaw| match flaw {
                ExerciseFlaw::Start(flaw) => placed_in(&start, flaw),
                ExerciseFlaw::Solution(flaw) => placed_in(&solution, flaw),
            };
            let prove =
                if start.has_machines { Prover::prove_task } else { Prover::prove_exercise };
            let (change, flaws) = prove(prover, &start.text, &solution.text).map_err(placed)?;
            unproved.extend(flaws.into_iter().flat_map(placed));
            if unproved.is_empty() {
                proved.push((solution.line, sentence_of_exercise(&change)));
            }
            Kind::Change(change.in_lang(lang))
        }
        DraftKind::Claim(draft) => {
            language.clone_from(&draft.language);
            let key_line =
                options.iter().find(|option| option.is_right).map_or(line, |option| option.line);
            let options = claim_options(options, &mut texts)?;
            let is_true = options.iter().any(|option| option.is_right && option.agrees);
            let checked = prover.prove(&proofs(&draft, is_true));
            for refusal in &checked.refusals {
                unproved.extend(placed(refusal.clone(), &draft, key_line));
            }
            let lines =
                [draft.proof.line].into_iter().chain(draft.fix.as_ref().map(|fix| fix.proof.line));
            proved.extend(lines.zip(checked.sentences.clone()));

            let mut claim = claim_of(*draft, options, &mut texts);
            checked.illustrate(&mut claim, str::to_owned);
            Kind::Claim(claim)
        }
    };
    if unproved.iter().any(|mistake| mistake.kind.stops_build()) {
        return Err(unproved);
    }

    let question = Question {
        stem: texts.add(stem),
        explain: texts.add(explanation),
        formatted: texts.0,
        ..Question::new(&id, kind)
    };
    Ok(PlacedQuestion {
        question,
        has_own_id,
        own_option_ids,
        line,
        option_lines,
        language,
        proved,
        unproved,
    })
}

fn choice(
    DraftOption { id, belief, spans, more, feedback, .. }: DraftOption,
    texts: &mut Texts,
) -> Choice<String> {
    let passages = [Passage::Paragraph { spans }].into_iter().chain(more).collect();
    let text = texts.add(passages);
    let keeps_place = fencelab_lesson::question::refers_to_others(&text);
    Choice { id, text, feedback: texts.add(feedback), belief, figure: None, keeps_place }
}

fn plain_choice(options: Vec<DraftOption>, texts: &mut Texts) -> Choose<String> {
    let options = options.into_iter().map(|option| {
        let key = Key::Marked(option.is_right);
        ChooseOption::new(choice(option, texts), key)
    });
    Choose { kind: ChooseKind::Marked, options: options.collect(), ..Choose::default() }
}

/// `slips` gets the first warning or unmet expectation.
fn prediction(
    story: &DraftProof,
    mut drafts: Vec<DraftOption>,
    prover: &mut Prover<'_>,
    texts: &mut Texts,
    slips: &mut Vec<Mistake>,
) -> Result<Choose<String>, Vec<Mistake>> {
    let slip = prover.check_timeline(&story.text).map_err(|flaw| placed_in(story, flaw))?;
    slips.extend(slip.map(|flaw| mistake_in(story, flaw)));
    let all_expects: Vec<_> =
        drafts.iter_mut().map(DraftOption::take_expectations).collect::<Result<_, _>>()?;

    let mut options = Vec::new();
    for (draft, expects) in drafts.into_iter().zip(all_expects) {
        let DraftOption { line, is_right, .. } = draft;
        let in_option = |Flaw { message, kind, .. }| Mistake { line, message, kind };
        let warning = check_option(&story.text, &expects, is_right).map_err(in_option)?;
        if slips.is_empty() {
            slips.extend(warning.map(in_option));
        }
        options.push(ChooseOption::new(choice(draft, texts), Key::Confirmed { expects, is_right }));
    }
    Ok(Choose {
        kind: ChooseKind::ScoredPredict,
        timeline: Some(story.text.clone()),
        options,
        ..Choose::default()
    })
}

fn claim_options(
    drafts: Vec<DraftOption>,
    texts: &mut Texts,
) -> Result<Vec<ClaimOption<String>>, Mistake> {
    let mut options = Vec::new();
    for mut draft in drafts {
        let agrees = draft.take_verdict()?;
        options.push(ClaimOption {
            agrees,
            is_right: draft.is_right,
            choice: choice(draft, texts),
        });
    }
    Ok(options)
}

fn proofs(draft: &DraftClaim, is_true: bool) -> ClaimProofs {
    let proof = |DraftProof { text, property, short_pauses, .. }: &DraftProof| Proof {
        text: text.clone(),
        property: property.clone(),
        short_pauses: *short_pauses || draft.proof.short_pauses,
        ..Proof::default()
    };
    let fix = draft.fix.as_ref().map(|fix| FixProofs {
        with: proof(&fix.proof),
        without: proof(&draft.proof),
        has_limit: !fix.limit.is_empty(),
    });
    ClaimProofs { is_true, proof: proof(&draft.proof), fix }
}

fn placed(Refusal { part, flaw }: Refusal, draft: &DraftClaim, key_line: usize) -> Vec<Mistake> {
    match (part, &draft.fix) {
        (Part::Key, _) => vec![Mistake { line: key_line, message: flaw.message, kind: flaw.kind }],
        (Part::Fix | Part::WithoutFix, Some(fix)) => placed_in(&fix.proof, flaw),
        _ => placed_in(&draft.proof, flaw),
    }
}

fn placed_in(proof: &DraftProof, flaw: Flaw) -> Vec<Mistake> {
    flaw.into_all().map(|flaw| mistake_in(proof, flaw)).collect()
}

fn mistake_in(proof: &DraftProof, Flaw { spot, message, kind, .. }: Flaw) -> Mistake {
    let line = match spot {
        // The goals that a fix inherits follow its own lines.
        Spot::Line(line) if line as usize <= proof.text.lines().count() => {
            proof.line + line as usize
        }
        _ => proof.line,
    };
    Mistake { line, message, kind }
}

fn claim_of(
    DraftClaim { code, language, says, fix, .. }: DraftClaim,
    options: Vec<ClaimOption<String>>,
    texts: &mut Texts,
) -> Claim<String> {
    let patched = fix.iter().flat_map(|fix| fix.patch.lines()).map(|line| &line[1..]);
    let colours = Colours::of_comments(code.lines().chain(patched), &language);
    let says = texts.add(vec![Passage::Paragraph { spans: says }]);
    let fix = fix.map(|DraftFix { patch, promise, limit, .. }| Fix {
        patch,
        is_pseudocode: true,
        promise: plain(&promise),
        limit: texts.add(limit),
        ..Fix::default()
    });
    Claim {
        says,
        code,
        colours,
        is_pseudocode: true,
        figure: None,
        picture: None,
        fix: fix.map(Box::new),
        options,
    }
}
