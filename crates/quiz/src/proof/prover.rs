//! Proves a claim's key and its fix, or refuses them.

use super::{
    claim::{ClaimProofs, FixProofs, Proof},
    picture::{picture_of_claim, picture_of_fix},
    promise::Promise,
    trial::{Trial, flaw_of_diagnostic, with_order},
    verdict::{Flaw, Part, Refusal, Spot, Verdict},
};
use crate::limits::{BLOCK_STATES_MAX, EVENTS_MAX, PROOF_LINES_MAX, PROOF_STATES_MAX, WORKERS_MAX};
use fencelab::{
    explore::{Answer, Explorer, Problem, STATES_MAX},
    program::Document,
    timeline::{Code, ast::Property},
    wording,
};
use fencelab_lesson::{Words, bilingual, grader::FixRules, level};
use std::ops::ControlFlow;

/// Runs SQL scripts, for which a reader's browser has no database.
pub trait SqlProver {
    /// Tries every order of a script.
    ///
    /// # Errors
    /// When it can't be tried.
    fn try_orders(&self, proof: &Proof) -> Result<TriedScript, Flaw>;

    /// Whether two scripts are judged by the same queries.
    fn has_same_promise(&self, with: &Proof, without: &Proof) -> bool;

    /// # Errors
    /// How the script with a fix does less work than the one without.
    fn check_work(&self, with: &Proof, without: &Proof) -> Result<(), Words>;
}

/// What came of trying a script.
pub struct TriedScript {
    /// What its orders say.
    pub verdict: Verdict,
    /// Why that may be for another reason than its author means.
    pub slip: Option<Flaw>,
}

/// A claim whose key is right, and whose fix holds.
#[derive(Clone, Debug)]
pub struct ProvedClaim {
    /// What was proved about its key, and then about its fix.
    pub sentences: Vec<Words>,
    /// An order of its proof, as a timeline. An SQL script has none.
    pub picture: Option<String>,
    /// An order of its fix's proof.
    pub picture_of_fix: Option<String>,
}

/// Proves the claims of one block, or of `lesson.toml`.
pub struct Prover<'a> {
    sql: Option<&'a dyn SqlProver>,
    /// For a block, how many more states its proofs may have.
    states_left: Option<u32>,
    /// Whether a proof was too large. Further ones may take as long to refuse.
    pub has_hit_limit: bool,
}

/// A proof of either kind, once it's tried.
enum Tried {
    Script(TriedScript),
    Text(Box<Trial>),
}

impl Tried {
    fn trial(&self) -> Option<&Trial> {
        match self {
            Self::Script(_) => None,
            Self::Text(trial) => Some(trial),
        }
    }

    fn verdict(&self, unfixed: Option<&Self>) -> Verdict {
        match self {
            Self::Script(script) => script.verdict.clone(),
            Self::Text(trial) => trial.verdict(unfixed.and_then(Self::trial)),
        }
    }

    fn without_slip(self) -> Result<Self, Flaw> {
        let slip = match &self {
            Self::Script(script) => script.slip.clone(),
            Self::Text(trial) => trial.slip(),
        };
        slip.map_or(Ok(self), Err)
    }
}

impl<'a> Prover<'a> {
    /// Within the [limits](crate::limits) of a block.
    #[must_use]
    pub fn for_block() -> Self {
        Self { sql: None, states_left: Some(BLOCK_STATES_MAX), has_hit_limit: false }
    }

    /// For a build, which has a database and time.
    #[must_use]
    pub fn with_sql(sql: &'a dyn SqlProver) -> Self {
        Self { sql: Some(sql), states_left: None, has_hit_limit: false }
    }

    /// # Errors
    /// The first reason why the key or the fix isn't proved.
    pub fn prove(&mut self, claim: &ClaimProofs) -> Result<ProvedClaim, Refusal> {
        let proof = &claim.proof;
        let tried = self.try_claim(proof).map_err(|flaw| flaw.of(Part::Claim))?;
        let Words { mut zh, mut en } = sentence_of_key(claim.is_true, tried.verdict(None))?;
        // That may be the point, as with a job that runs twice. Or else the goal has the wrong value.
        let in_turns = tried
            .trial()
            .filter(|trial| !claim.is_true && !trial.report.goals.is_empty())
            .and_then(Trial::in_turns);
        if in_turns.is_some_and(|timeline| Promise::of(proof).is_broken_by(&timeline)) {
            zh += "即使轮流执行也会这样，和并发无关。";
            en += " That happens even when the workers take turns, so it takes no race.";
        }
        let mut proved = ProvedClaim {
            sentences: vec![bilingual!(zh: "答案的依据：{zh}", en: "proof of the key: {en}")],
            picture: tried.trial().map(|trial| picture_of_claim(proof, trial)),
            picture_of_fix: None,
        };
        if let Some(fix) = &claim.fix {
            self.prove_fix(fix, claim, &tried, &mut proved)?;
        }
        Ok(proved)
    }

    fn try_claim(&mut self, proof: &Proof) -> Result<Tried, Flaw> {
        if proof.is_sql && proof.property.is_some() {
            return Err(Flaw::unreadable(
                Spot::Field("property".to_owned()),
                bilingual!(
                    zh: "SQL脚本以自己的结论为准：删掉property，把不该出现的数据写在-- never下面",
                    en: "an SQL script's own verdict decides: take out `property`, and name the harm under `-- never`",
                ),
            ));
        }
        self.check_text(proof)?;
        self.try_orders(proof)?.without_slip()
    }

    /// The promise has to hold with the fix and fail without it, with the same work and the same trouble.
    fn prove_fix(
        &mut self,
        fix: &FixProofs,
        claim: &ClaimProofs,
        tried_claim: &Tried,
        proved: &mut ProvedClaim,
    ) -> Result<(), Refusal> {
        let refused = |part, message| Err(Flaw::unproved(Spot::Whole, message).of(part));
        check_terms(fix, claim)?;
        self.check_text(&fix.with).map_err(|flaw| flaw.of(Part::Fix))?;
        let [with, without] = fix.under_one_promise(&claim.proof);
        self.check_same_promise(&with, &without).map_err(|flaw| flaw.of(Part::WithoutFix))?;

        let tried_again;
        let unfixed = if without == claim.proof {
            tried_claim
        } else {
            tried_again = self.try_orders(&without).map_err(|flaw| flaw.of(Part::WithoutFix))?;
            &tried_again
        };
        let fixed = self
            .try_orders(&with)
            .and_then(Tried::without_slip)
            .map_err(|flaw| flaw.of(Part::Fix))?;
        let holds = match fixed.verdict(Some(unfixed)) {
            Verdict::Fails { harm: Words { zh, en }, order } => {
                let message = bilingual!(
                    zh: "这个改法不够。{zh}",
                    en: "this fix isn't enough. {en}",
                );
                return refused(Part::Fix, with_order(&message, &order));
            }
            Verdict::Holds(sentence) => Ok(sentence),
            Verdict::Empty(flaw) => Err(flaw.of(Part::Fix)),
        };
        if !matches!(unfixed.verdict(None), Verdict::Fails { .. }) {
            return refused(
                Part::WithoutFix,
                bilingual!(
                    zh: "不改也能做到这一点，看不出这个改法有什么用：请换一个目标或`property`",
                    en: "this holds without the fix, too, so the fix proves nothing: promise more in its goals or its `property`",
                ),
            );
        }

        // If a fix is empty because it does less work, that's the better reason to give.
        let same_story = match (fixed.trial().zip(unfixed.trial()), self.sql) {
            (Some((fixed, unfixed)), _) => rules(unfixed, &with, fix).check(&fixed.document),
            (None, sql) => sql.map_or(Ok(()), |sql| sql.check_work(&with, &without)),
        };
        if let Err(Words { zh, en }) = same_story {
            return refused(
                Part::Fix,
                bilingual!(
                    zh: "改法要保留原来的worker、工作和故障。{zh}",
                    en: "a fix has to keep the claim's workers, their work and their faults. {en}",
                ),
            );
        }
        let Words { zh, en } = holds?;
        proved.sentences.push(bilingual!(zh: "改法的依据：{zh}", en: "proof of the fix: {en}"));
        proved.picture_of_fix =
            (!with.is_sql).then(|| picture_of_fix(&with, &without, proved.picture.as_deref()));
        Ok(())
    }

    fn check_same_promise(&self, with: &Proof, without: &Proof) -> Result<(), Flaw> {
        let message = if with.is_sql || without.is_sql {
            if with.is_sql == without.is_sql
                && self.sql.is_some_and(|sql| sql.has_same_promise(with, without))
            {
                return Ok(());
            }
            bilingual!(
                zh: "改之前和改之后检查的不是同一件事：两个都要是SQL脚本，-- result和-- never也要相同。请在without里写改之前的脚本",
                en: "the proofs with and without the fix don't check the same promise: both have to be SQL scripts, with the same `-- result` and `-- never`. Name the script without the fix in `without`",
            )
        } else {
            if [with, without].iter().all(|proof| Document::parse(&proof.text).is_readable()) {
                return Ok(());
            }
            bilingual!(
                zh: "改之前和改之后要用同样的目标来核对：两段证明都不能有错，里面的存储和行要同名",
                en: "the same goals apply with and without the fix: both proofs have to be readable, with the same names for their stores and rows",
            )
        };
        Err(Flaw::unreadable(Spot::Whole, message))
    }

    /// Checks that a timeline or a program has no warnings, is small enough, and meets its own expectations.
    pub(super) fn check_text(&mut self, proof: &Proof) -> Result<(), Flaw> {
        if proof.is_sql {
            return Ok(());
        }
        self.check_size(
            proof.text.lines().count() > PROOF_LINES_MAX,
            || bilingual!(zh: "{PROOF_LINES_MAX}行", en: "{PROOF_LINES_MAX} lines"),
        )?;
        let document = Document::parse(&proof.text);
        if let Some(flaw) = first_diagnostic(&document) {
            return Err(flaw);
        }

        let timeline = &document.timeline().timeline;
        self.check_size(
            timeline.cast.clients.len() > WORKERS_MAX,
            || bilingual!(zh: "{WORKERS_MAX}个worker", en: "{WORKERS_MAX} workers"),
        )?;
        let run = fencelab::run(timeline);
        self.check_size(
            run.events.len() > EVENTS_MAX,
            || bilingual!(zh: "每次运行{EVENTS_MAX}个事件", en: "{EVENTS_MAX} events in one run"),
        )?;
        match run.expectations.iter().find(|expected| !expected.passed && !document.is_program) {
            Some(unmet) => {
                let message = Words::of(|lang| wording::expectation(unmet, &timeline.cast, lang));
                Err(Flaw::unproved(Spot::Line(unmet.line + 1), message))
            }
            None => Ok(()),
        }
    }

    fn check_size(&mut self, is_beyond: bool, limit: impl Fn() -> Words) -> Result<(), Flaw> {
        if !is_beyond || self.states_left.is_none() {
            return Ok(());
        }
        self.has_hit_limit = true;
        let Words { zh, en } = limit();
        Err(Flaw::unreadable(
            Spot::Whole,
            bilingual!(
                zh: "这段证明太大了：最多{zh}",
                en: "this proof is too large: it can have at most {en}",
            ),
        ))
    }

    fn try_orders(&mut self, proof: &Proof) -> Result<Tried, Flaw> {
        if let Some(sql) = self.sql.filter(|_| proof.is_sql) {
            return sql.try_orders(proof).map(Tried::Script);
        }
        let terms = level::terms(proof.property.as_deref(), proof.short_pauses, &proof.faults)
            .map_err(|mistake| Flaw::unreadable(Spot::Field(mistake.path), mistake.message))?;
        let document = Document::parse(&proof.text);
        if !document.is_program && !proof.faults.is_empty() {
            return Err(Flaw::unreadable(
                Spot::Field("faults".to_owned()),
                bilingual!(
                    zh: "用faults时，proof要写成程序（worker A, B:），不能是时间线",
                    en: "with `faults`, the proof has to be a program (`worker A, B:`), and not a timeline",
                ),
            ));
        }

        let states_max = self.states_left.map_or(STATES_MAX, |left| left.min(PROOF_STATES_MAX));
        let explorer = Explorer::for_claim(&terms, states_max);
        let report = explorer.report(&document.parsed, &mut |_| ControlFlow::Continue(()));
        let states = report.as_ref().map_or(0, |report| report.states);
        self.states_left = self.states_left.map(|left| left.saturating_sub(states));
        if let Some(report) = report.filter(|report| report.answer != Answer::Stopped) {
            return Ok(Tried::Text(Box::new(Trial { document, report, stake: terms.stake })));
        }

        self.has_hit_limit = true;
        let message = if self.states_left == Some(0) && states_max < PROOF_STATES_MAX {
            bilingual!(
                zh: "这个代码块里的证明加起来超过了{BLOCK_STATES_MAX}个状态：请拆成两个代码块",
                en: "the proofs of this block have more than {BLOCK_STATES_MAX} states together: split it into two blocks",
            )
        } else {
            bilingual!(
                zh: "顺序太多，没能试完（最多{states_max}个状态），所以什么也没证明：请减少worker或步骤",
                en: "the search stopped before it had tried every order (at most {states_max} states), so this proves nothing: use fewer workers or steps",
            )
        };
        Err(Flaw::unreadable(Spot::Whole, message))
    }
}

/// The first error of a text with the later ones, or else its first warning.
pub(super) fn first_diagnostic(document: &Document) -> Option<Flaw> {
    // Lines may well be grouped by client, since the search tries every order.
    let mut warnings = document.diagnostics.iter().filter(|found| found.code() != Code::OutOfOrder);
    let mut errors = document.errors();
    let first = errors.next().or(warnings.next()).map(flaw_of_diagnostic)?;
    Some(Flaw { later: errors.map(flaw_of_diagnostic).collect(), ..first })
}

/// What the proof has shown, if that's what the key says.
fn sentence_of_key(is_true: bool, verdict: Verdict) -> Result<Words, Refusal> {
    let message = match (is_true, verdict) {
        (true, Verdict::Holds(sentence)) | (false, Verdict::Fails { harm: sentence, .. }) => {
            return Ok(sentence);
        }
        (true, Verdict::Empty(flaw))
        | (false, Verdict::Empty(flaw @ Flaw { spot: Spot::Line(_), .. })) => {
            return Err(flaw.of(Part::Claim));
        }
        (true, Verdict::Fails { harm: Words { zh, en }, order }) => {
            let message = bilingual!(
                zh: "标为正确的选项说同事是对的，但证明有一种顺序会出问题：请改答案，或者改证明。{zh}",
                en: "the option that's marked as right says yes, but an order of the proof goes wrong: change the key or the proof. {en}",
            );
            with_order(&message, &order)
        }
        (false, Verdict::Holds(_)) => bilingual!(
            zh: "标为正确的选项说同事错了，但证明在任何顺序下都不出问题：请改答案，或者改证明",
            en: "the option that's marked as right says no, but no order of the proof goes wrong: change the key or the proof",
        ),
        (false, Verdict::Empty(Flaw { message: Words { zh, en }, .. })) => bilingual!(
            zh: "标为正确的选项说同事错了，但证明没有找到这个问题：{zh}",
            en: "the option that's marked as right says no, but no order of the proof has that harm: {en}",
        ),
    };
    Err(Flaw::unproved(Spot::Whole, message).of(Part::Key))
}

/// A fix may add to the trouble that its claim is about, but can't assume any of it away.
fn check_terms(fix: &FixProofs, claim: &ClaimProofs) -> Result<(), Refusal> {
    let message = if claim.is_true {
        bilingual!(
            zh: "同事是对的，没有什么要改：请删掉改法",
            en: "the colleague is right, so there's nothing to fix: take out the fix",
        )
    } else if fix.with.short_pauses && !claim.proof.short_pauses {
        bilingual!(
            zh: "改法假定暂停都很短，同事的说法却没有这个假定：两边都写，或者都不写",
            en: "the fix assumes short pauses, but the claim doesn't: assume them for both, or for neither",
        )
    } else {
        return Ok(());
    };
    Err(Flaw::unproved(Spot::Whole, message).of(Part::Fix))
}

fn rules<'t>(unfixed: &'t Trial, with: &Proof, fix: &FixProofs) -> FixRules<'t> {
    let of_grants = [
        Property::AcknowledgedWriteLost,
        Property::TokensRegressed,
        Property::NonHolderWriteAccepted,
    ];
    FixRules {
        without: &unfixed.document,
        short_pauses: with.short_pauses,
        needs_lock: unfixed.harms().any(|harm| of_grants.map(Problem::Property).contains(&harm)),
        has_limit: fix.has_limit,
    }
}
