//! Builds the question of a draft.

use super::prover::Prover;
use crate::{
    draft::{Draft, DraftClaim, DraftFix, DraftOption, Texts, plain},
    mistake::Mistake,
};
use fencelab_lesson::{
    Colours, Passage,
    question::{
        Choice, Choose, ChooseKind, ChooseOption, Claim, ClaimOption, Fix, Key, Kind, Question,
    },
};

/// A question, and where its block has it.
#[derive(Clone, Debug)]
pub struct PlacedQuestion {
    /// In the block's one language.
    pub question: Question<String>,
    /// Whether its author has chosen its id.
    pub has_own_id: bool,
    /// Its first line, from 1.
    pub line: usize,
    /// The line of each option, in their order.
    pub option_lines: Vec<usize>,
    /// The language of a claim's listing.
    pub language: String,
}

/// `number` counts the block's questions from 1.
pub fn question(
    draft: Draft,
    number: usize,
    prover: &mut Prover<'_>,
) -> Result<PlacedQuestion, Mistake> {
    let Draft { line, id, stem, options, explanation, claim } = draft;
    let has_own_id = id.is_some();
    let id = id.unwrap_or_else(|| format!("q{number}"));
    let option_lines = options.iter().map(|option| option.line).collect();
    let language = claim.as_ref().map(|claim| claim.language.clone()).unwrap_or_default();

    let mut texts = Texts::default();
    let kind = match claim {
        Some(claim) => Kind::Claim(proved_claim(claim, options, &mut texts, prover)?),
        None => Kind::Choose(plain_choice(options, &mut texts)),
    };
    let question = Question {
        stem: texts.add(stem),
        explain: texts.add(explanation),
        formatted: texts.0,
        ..Question::new(&id, kind)
    };
    Ok(PlacedQuestion { question, has_own_id, line, option_lines, language })
}

fn choice(
    DraftOption { id, belief, spans, more, feedback, .. }: DraftOption,
    texts: &mut Texts,
) -> Choice<String> {
    let passages = [Passage::Paragraph { spans }].into_iter().chain(more).collect();
    Choice { id, text: texts.add(passages), feedback: texts.add(feedback), belief, figure: None }
}

fn plain_choice(options: Vec<DraftOption>, texts: &mut Texts) -> Choose<String> {
    let options = options.into_iter().map(|option| {
        let key = Key::Marked(option.is_right);
        ChooseOption::new(choice(option, texts), key)
    });
    Choose { kind: ChooseKind::Marked, options: options.collect(), ..Choose::default() }
}

fn proved_claim(
    DraftClaim { code, language, says, proof, fix }: DraftClaim,
    drafts: Vec<DraftOption>,
    texts: &mut Texts,
    prover: &mut Prover<'_>,
) -> Result<Claim<String>, Mistake> {
    let key_line =
        drafts.iter().find(|option| option.is_right).map_or(proof.line, |option| option.line);
    let mut options = Vec::new();
    for mut draft in drafts {
        let agrees = draft.take_verdict()?;
        options.push(ClaimOption {
            agrees,
            is_right: draft.is_right,
            choice: choice(draft, texts),
        });
    }

    let patched = fix.iter().flat_map(|fix| fix.patch.lines()).map(|line| &line[1..]);
    let mut claim = Claim {
        says: texts.add(vec![Passage::Paragraph { spans: says }]),
        colours: Colours::of_comments(code.lines().chain(patched), &language),
        code,
        is_pseudocode: true,
        options,
        ..Claim::default()
    };
    prover.prove_key(&mut claim, &proof, key_line)?;

    if let Some(DraftFix { patch, promise, limit, proof: with }) = fix {
        let written = Fix {
            patch,
            is_pseudocode: true,
            promise: plain(&promise),
            limit: texts.add(limit),
            ..Fix::default()
        };
        claim.fix = Some(Box::new(prover.prove_fix(written, &with, &claim, &proof)?));
    }
    Ok(claim)
}
