//! Runs the proofs of one block, within its limits.

use super::doubts::{self, harm_in, worker_count};
use crate::{
    draft::DraftProof,
    limits::{BLOCK_STATES_MAX, EVENTS_MAX, PROOF_LINES_MAX, PROOF_STATES_MAX, WORKERS_MAX},
    mistake::Mistake,
    proof::{
        Remark, Spot, Trial, Tried, picture_of_claim, picture_of_fix,
        promise::{goal_lines, with_goals_of},
        turns::{self, Cost, ProgramWorkers},
    },
};
use fencelab::{explore::Answer, program::Document, wording};
use fencelab_lesson::{
    Words, bilingual,
    question::{Claim, Fix, FixEvidence, Proof},
};

pub struct Prover<'a> {
    states_left: u32,
    /// Whether a proof was too large. Further ones may take as long to refuse.
    pub has_hit_limit: bool,
    pub warnings: &'a mut Vec<Mistake>,
}

impl<'a> Prover<'a> {
    pub fn new(warnings: &'a mut Vec<Mistake>) -> Self {
        Self { states_left: BLOCK_STATES_MAX, has_hit_limit: false, warnings }
    }

    /// Gives a claim its proof and its picture, if the proof agrees with the key in `key_line`.
    pub fn prove_key(
        &mut self,
        claim: &mut Claim<String>,
        draft: &DraftProof,
        key_line: usize,
    ) -> Result<(), Mistake> {
        self.check_run(draft)?;
        claim.proof = self.proof_of(draft);
        let mut tried = self.decide(&claim.proof, draft, None)?;
        self.pass_on_warnings(&mut tried, draft);

        let is_true = tried.answer == Answer::Safe;
        let picture = picture_of_claim(&claim.proof, &tried);
        if is_true != claim.is_true() {
            return Err(Mistake::untrue(key_line, wrong_key(is_true, picture.as_deref())));
        }
        if is_true {
            doubts::check_has_rival(draft)?;
            self.warnings.extend(doubts::harm_beside_goals(draft, &tried));
        } else {
            self.warnings.extend(doubts::goal_missed_in_turns(draft));
        }
        claim.picture = picture;
        Ok(())
    }

    /// Completes a fix, if its promise holds with it and fails without it, and it stops no work.
    pub fn prove_fix(
        &mut self,
        fix: Fix<String>,
        draft: &DraftProof,
        claim: &Claim<String>,
        draft_of_claim: &DraftProof,
    ) -> Result<Fix<String>, Mistake> {
        let untrue = |message| Err(Mistake::untrue(draft.line, message));
        if claim.is_true() {
            return untrue(bilingual!(
                zh: "同事是对的，没有什么要改：请删掉改法",
                en: "the colleague is right, so there's nothing to fix: take out the fix",
            ));
        }
        self.check_run(draft)?;
        doubts::check_keeps_faults(draft, draft_of_claim)?;
        let evidence = self.evidence(draft, &claim.proof)?;
        let FixEvidence { with, without, .. } = &evidence;

        let mut tried = self.decide(with, draft, claim.proof.property.as_deref())?;
        if tried.answer == Answer::Broken {
            let Words { zh, en } = harm_in(picture_of_claim(with, &tried).as_deref());
            return untrue(bilingual!(
                zh: "改过以后，仍有一种顺序会出问题。{zh}",
                en: "with this fix, an order still goes wrong. {en}",
            ));
        }
        if without != &claim.proof
            && self.decide(without, draft_of_claim, None)?.answer == Answer::Safe
        {
            return untrue(bilingual!(
                zh: "不改也能做到这一点，看不出这个改法有什么用：请换一个目标或`property`",
                en: "this holds without the fix, too, so the fix proves nothing: promise more in its goals or its `property`",
            ));
        }
        if let Some(message) = lost_work(with, without) {
            return untrue(message);
        }

        self.pass_on_warnings(&mut tried, draft);
        let picture = picture_of_fix(&evidence, claim.picture.as_deref());
        Ok(Fix { picture: Some(picture), evidence, ..fix })
    }

    /// Checks that a proof can be read, is small enough to search and to draw, and meets its own `expect` lines.
    fn check_run(&mut self, draft: &DraftProof) -> Result<(), Mistake> {
        let mut too_large = |Words { zh, en }| {
            self.has_hit_limit = true;
            Err(Mistake::new(
                draft.line,
                bilingual!(
                    zh: "这段证明太大了：最多{zh}",
                    en: "this proof is too large: it can have at most {en}",
                ),
            ))
        };
        if draft.text.lines().count() > PROOF_LINES_MAX {
            return too_large(bilingual!(zh: "{PROOF_LINES_MAX}行", en: "{PROOF_LINES_MAX} lines"));
        }
        let document = Document::parse(&draft.text);
        if let Some(error) = document.errors().next() {
            return Err(placed(Remark::of_diagnostic(error), draft));
        }
        if worker_count(&document) > WORKERS_MAX {
            return too_large(bilingual!(zh: "{WORKERS_MAX}个worker", en: "{WORKERS_MAX} workers"));
        }

        let timeline = &document.timeline().timeline;
        let run = fencelab::run(timeline);
        if run.events.len() > EVENTS_MAX {
            return too_large(
                bilingual!(zh: "每次运行{EVENTS_MAX}个事件", en: "{EVENTS_MAX} events in one run"),
            );
        }
        match run.expectations.iter().find(|expected| !expected.passed && !document.is_program) {
            Some(unmet) => {
                let message = Words::of(|lang| wording::expectation(unmet, &timeline.cast, lang));
                Err(Mistake::untrue(draft.line + 1 + unmet.line as usize, message))
            }
            None => Ok(()),
        }
    }

    /// Goals come before a property.
    fn proof_of(&mut self, DraftProof { line, text, property, .. }: &DraftProof) -> Proof {
        let has_goals = !goal_lines(text).is_empty();
        if has_goals && property.is_some() {
            self.warnings.push(Mistake::new(*line, bilingual!(
                zh: "这段证明有目标，以目标为准，`property`不起作用：请删掉其中一个",
                en: "this proof's goals decide, so its `property` is ignored: take out one of them",
            )));
        }
        Proof {
            text: text.clone(),
            property: property.clone().filter(|_| !has_goals),
            ..Proof::default()
        }
    }

    /// A fix with neither goals nor a property promises what the colleague has claimed.
    fn evidence(&mut self, draft: &DraftProof, of_claim: &Proof) -> Result<FixEvidence, Mistake> {
        let mut with = self.proof_of(draft);
        let mut without = of_claim.clone();
        if with.property.is_none() && goal_lines(&with.text).is_empty() {
            with.text = with_goals_of(&of_claim.text, &with.text);
            with.property.clone_from(&of_claim.property);
        } else {
            without.text = with_goals_of(&with.text, &of_claim.text);
            without.property.clone_from(&with.property);
        }

        if ![&with, &without].iter().all(|proof| Document::parse(&proof.text).is_readable()) {
            return Err(Mistake::new(
                draft.line,
                bilingual!(
                    zh: "改之前和改之后要用同样的目标来核对：两段证明里的存储和行要同名",
                    en: "the same goals apply with and without the fix: give the stores and rows of both proofs the same names",
                ),
            ));
        }
        Ok(FixEvidence { property: with.property.clone(), with, without, statements: Vec::new() })
    }

    /// Tries every order. The answer is safe or broken.
    fn decide(
        &mut self,
        proof: &Proof,
        draft: &DraftProof,
        conceded: Option<&str>,
    ) -> Result<Tried, Mistake> {
        let states_max = PROOF_STATES_MAX.min(self.states_left);
        let trial = Trial { proof, conceded, counts_any_harm: true, states_max };
        let tried = trial.run().map_err(|remark| placed(remark, draft))?;
        let states = tried.report.as_ref().map_or(0, |report| report.states);
        self.states_left = self.states_left.saturating_sub(states);

        self.has_hit_limit |= tried.answer == Answer::Stopped;
        let message = match (tried.answer, &tried.report) {
            (Answer::Broken, _) => return Ok(tried),
            (Answer::Safe, _) => {
                return doubts::check_timeouts_happen(draft, &tried).map(|()| tried);
            }
            (Answer::NothingToBreak, Some(report)) => {
                let Words { zh, en } =
                    Words::of(|lang| wording::report::short_answer(report, lang));
                bilingual!(
                    zh: "这段证明既没找到问题，也不能说明安全。{zh}也可以写一个目标，例如`finally S = 1`",
                    en: "this proof neither finds harm nor rules it out. {en} A goal, such as `finally S = 1`, would decide it, too.",
                )
            }
            _ if states_max < PROOF_STATES_MAX && states >= states_max => bilingual!(
                zh: "这个代码块里的证明加起来超过了{BLOCK_STATES_MAX}个状态：请拆成两个代码块",
                en: "the proofs of this block have more than {BLOCK_STATES_MAX} states together: split it into two blocks",
            ),
            _ => bilingual!(
                zh: "顺序太多，没能试完（最多{PROOF_STATES_MAX}个状态），所以什么也没证明：请减少worker或步骤",
                en: "the search stopped before it had tried every order (at most {PROOF_STATES_MAX} states), so this proves nothing: use fewer workers or steps",
            ),
        };
        Err(Mistake::unproved(draft.line, message))
    }

    fn pass_on_warnings(&mut self, tried: &mut Tried, draft: &DraftProof) {
        self.warnings.extend(tried.warnings.drain(..).map(|remark| placed(remark, draft)));
    }
}

fn placed(Remark { spot, message }: Remark, draft: &DraftProof) -> Mistake {
    match spot {
        // The goals that a fix inherits follow its own lines.
        Spot::Line(line) if line as usize <= draft.text.lines().count() => {
            Mistake::new(draft.line + line as usize, message)
        }
        Spot::Line(_) | Spot::Field(_) => Mistake::new(draft.line, message),
    }
}

fn wrong_key(is_true: bool, picture: Option<&str>) -> Words {
    if is_true {
        return bilingual!(
            zh: "`[x]`标的选项说同事错了，可证明在任何顺序下都不出问题：请改答案，或者改证明",
            en: "the option with `[x]` says no, but no order of the proof goes wrong: change the key or the proof",
        );
    }
    let Words { zh, en } = harm_in(picture);
    bilingual!(
        zh: "`[x]`标的选项说同事是对的，可证明有一种顺序会出问题：请改答案，或者改证明。{zh}",
        en: "the option with `[x]` says yes, but an order of the proof goes wrong: change the key or the proof. {en}",
    )
}

/// Why the workers can't do in turns with the fix what they do without it.
fn lost_work(with: &Proof, without: &Proof) -> Option<Words> {
    let workers = ProgramWorkers::of(with).zip(ProgramWorkers::of(without));
    match workers.and_then(|(fixed, unfixed)| turns::cost(&fixed, &unfixed)) {
        Some(Cost::Nothing) => None,
        Some(Cost::Work(loss)) => Some(turns::stops_work(&loss)),
        Some(Cost::OtherStory(Words { zh, en })) => Some(bilingual!(
            zh: "两段证明只能差在改法上，可是{zh}",
            en: "this proof may differ from the claim's only in the fix, but {en}",
        )),
        None => Some(turns::cannot_take_turns()),
    }
}
