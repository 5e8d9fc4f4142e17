//! Proves a claim's key and its fix, or refuses them.

use super::{
    checked::{CheckedClaim, FixStatus},
    claim::{ClaimProofs, FixProofs, Proof, with_goals_of},
    diff::{with_changes, with_script_changes},
    picture::{picture_of_claim, picture_of_fix},
    text::{check_readable, first_slip},
    trial::{Trial, with_order},
    verdict::{Flaw, Part, Refusal, Spot, Verdict},
};
use crate::limits::{BLOCK_STATES_MAX, EVENTS_MAX, PROOF_LINES_MAX, PROOF_STATES_MAX, WORKERS_MAX};
use fencelab::{
    explore::{Answer, Explorer, Problem, STATES_MAX, game::Stake},
    program::Document,
    timeline::ast::Property,
};
use fencelab_lesson::{
    Words, bilingual,
    judge::{Departure, Reason, Start, judge, rules},
    level,
};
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

    fn slip(&self) -> Option<Flaw> {
        match self {
            Self::Script(script) => script.slip.clone(),
            Self::Text(trial) => trial.slip(),
        }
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

    /// Tries a claim's proofs. A slip in one doesn't end the trial, because it would hide a wrong key from a build.
    pub fn prove(&mut self, claim: &ClaimProofs) -> CheckedClaim {
        let mut checked = CheckedClaim::default();
        let outcome = self.prove_key(claim, &mut checked).and_then(|tried| match &claim.fix {
            Some(fix) => self.prove_fix(fix, claim, &tried, &mut checked),
            None => Ok(()),
        });
        checked.refuse(outcome.err());
        checked
    }

    fn prove_key(
        &mut self,
        claim: &ClaimProofs,
        checked: &mut CheckedClaim,
    ) -> Result<Tried, Refusal> {
        let proof = &claim.proof;
        let in_proof = |flaw: Flaw| flaw.of(Part::Claim);
        check_property(proof).map_err(in_proof)?;
        checked.refuse(self.check_text(proof).map_err(in_proof)?.map(in_proof));
        let tried = self.try_orders(proof).map_err(in_proof)?;
        checked.refuse(tried.slip().map(in_proof));

        let Words { zh, en } = match sentence_of_key(claim.is_true, tried.verdict(None)) {
            Ok(sentence) => sentence,
            Err(refusal) if refusal.flaw.kind.stops_build() => return Err(refusal),
            Err(refusal) => {
                checked.refuse(Some(refusal));
                return Ok(tried);
            }
        };
        // An order that goes wrong is true to its text, whatever else that text lacks.
        if checked.is_proved() || !claim.is_true {
            checked.picture = tried.trial().map(|trial| picture_of_claim(proof, trial));
        }
        if !claim.is_true {
            checked.refuse(tried.trial().and_then(Trial::goal_missed_in_turns).map(in_proof));
        }
        if checked.is_proved() {
            checked
                .sentences
                .push(bilingual!(zh: "答案的依据：{zh}", en: "proof of the key: {en}"));
        }
        Ok(tried)
    }

    /// The promise has to hold with the fix and fail without it, with the same work and the same trouble.
    fn prove_fix(
        &mut self,
        fix: &FixProofs,
        claim: &ClaimProofs,
        tried_claim: &Tried,
        checked: &mut CheckedClaim,
    ) -> Result<(), Refusal> {
        let refused = |part, message| Err(Flaw::unproved(Spot::Whole, message).of(part));
        let in_fix = |flaw: Flaw| flaw.of(Part::Fix);
        if claim.is_true {
            checked.fix = FixStatus::Wrong;
            return refused(
                Part::Fix,
                bilingual!(
                    zh: "同事是对的，没有什么要改：请删掉改法",
                    en: "the colleague is right, so there's nothing to fix: take out the fix",
                ),
            );
        }
        checked.refuse(new_assumption(fix, claim).map(in_fix));
        checked.refuse(self.check_text(&fix.with).map_err(in_fix)?.map(in_fix));
        let [with, without] = fix.under_one_promise(&claim.proof);
        self.check_same_promise(&with, &without).map_err(|flaw| flaw.of(Part::WithoutFix))?;

        let tried_again;
        let unfixed = if without == claim.proof {
            tried_claim
        } else {
            tried_again = self.try_orders(&without).map_err(|flaw| flaw.of(Part::WithoutFix))?;
            &tried_again
        };
        let fixed = self.try_orders(&with).map_err(in_fix)?;
        checked.refuse(fixed.slip().map(in_fix));
        let holds = match fixed.verdict(Some(unfixed)) {
            Verdict::Fails { harm: Words { zh, en }, order } => {
                checked.fix = FixStatus::Wrong;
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
            (Some((fixed, unfixed)), _) => check_story(unfixed, fixed, &with, fix),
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
        if checked.is_proved() {
            let sentence = bilingual!(zh: "改法的依据：{zh}", en: "proof of the fix: {en}");
            checked.sentences.push(with_changes_of_fix(&sentence, &without, &with));
            let picture = || picture_of_fix(&with, &without, checked.picture.as_deref());
            checked.fix = FixStatus::Proved((!with.is_sql).then(picture));
        }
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
        Err(Flaw::untried(Spot::Whole, message))
    }

    /// Checks that a timeline or a program is readable and small enough. Returns its [`first_slip`].
    pub(super) fn check_text(&mut self, proof: &Proof) -> Result<Option<Flaw>, Flaw> {
        if proof.is_sql {
            return Ok(None);
        }
        self.check_size(
            proof.text.lines().count() > PROOF_LINES_MAX,
            || bilingual!(zh: "{PROOF_LINES_MAX}行", en: "{PROOF_LINES_MAX} lines"),
        )?;
        let document = Document::parse(&proof.text);
        check_readable(&document)?;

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
        Ok(first_slip(&proof.text))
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
        if !document.is_program() && !proof.faults.is_empty() {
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
        let report = explorer.report(document.parsed(), &mut |_| ControlFlow::Continue(()));
        let states = report.as_ref().map_or(0, |report| report.states);
        self.states_left = self.states_left.map(|left| left.saturating_sub(states));
        if let Some(report) = report.filter(|report| report.answer != Answer::Stopped) {
            return Ok(Tried::Text(Box::new(Trial { document, report, stake: terms.stake })));
        }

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
        Err(Flaw::untried(Spot::Whole, message))
    }
}

fn with_changes_of_fix(sentence: &Words, without: &Proof, with: &Proof) -> Words {
    if with.is_sql {
        return with_script_changes(sentence, &without.text, &with.text);
    }
    // Both have the same goals, though not in the same place.
    with_changes(sentence, &with_goals_of("", &without.text), &with_goals_of("", &with.text))
}

fn check_property(proof: &Proof) -> Result<(), Flaw> {
    if !proof.is_sql || proof.property.is_none() {
        return Ok(());
    }
    Err(Flaw::unreadable(
        Spot::Field("property".to_owned()),
        bilingual!(
            zh: "SQL脚本以自己的结论为准：删掉property，把不该出现的数据写在-- never下面",
            en: "an SQL script's own verdict decides: take out `property`, and name the harm under `-- never`",
        ),
    ))
}

/// What the proof has shown, if that's what the key says.
fn sentence_of_key(is_true: bool, verdict: Verdict) -> Result<Words, Refusal> {
    let flaw = match (is_true, verdict) {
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
            Flaw::refuted(with_order(&message, &order))
        }
        (false, Verdict::Holds(_)) => Flaw::refuted(bilingual!(
            zh: "标为正确的选项说同事错了，但证明在任何顺序下都不出问题：请改答案，或者改证明",
            en: "the option that's marked as right says no, but no order of the proof goes wrong: change the key or the proof",
        )),
        (false, Verdict::Empty(Flaw { message: Words { zh, en }, .. })) => Flaw::unproved(
            Spot::Whole,
            bilingual!(
                zh: "标为正确的选项说同事错了，但证明没有找到这个问题：{zh}",
                en: "the option that's marked as right says no, but no order of the proof has that harm: {en}",
            ),
        ),
    };
    Err(flaw.of(Part::Key))
}

/// A fix may add to the trouble that its claim is about, but can't assume any of it away.
fn new_assumption(fix: &FixProofs, claim: &ClaimProofs) -> Option<Flaw> {
    if !fix.with.short_pauses || claim.proof.short_pauses {
        return None;
    }
    Some(Flaw::unproved(
        Spot::Whole,
        bilingual!(
            zh: "改法假定暂停都很短，同事的说法却没有这个假定：两边都写，或者都不写",
            en: "the fix assumes short pauses, but the claim doesn't: assume them for both, or for neither",
        ),
    ))
}

/// Judges a fix as an answer to the text without it.
fn check_story(unfixed: &Trial, fixed: &Trial, with: &Proof, fix: &FixProofs) -> Result<(), Words> {
    let of_grants = [
        Property::AcknowledgedWriteLost,
        Property::TokensRegressed,
        Property::NonHolderWriteAccepted,
    ];
    // Harm that's defined by the order of grants would go unseen without the lock.
    let needs_lock = unfixed.harms().any(|harm| of_grants.map(Problem::Property).contains(&harm));
    let mut start = Start::new(unfixed.document.clone(), with.short_pauses, STATES_MAX);
    start.stake = (!needs_lock).then_some(Stake::Goals);
    let rules = [rules::FIX, if fix.has_limit { &[] } else { rules::FIX_WITHOUT_LIMIT }].concat();
    let grade = judge(&start, &fixed.document, &rules);
    if grade.is_pass() {
        return Ok(());
    }

    let Words { zh, en } = Words::of(|lang| grade.message(lang));
    Err(match grade.reason() {
        Some(Reason::EndlessLock(_)) => bilingual!(
            zh: "{zh}如果这正是你的改法，请在它的局限（limit）里写明崩溃的后果。",
            en: "{en} If you do mean such a lock, say in the fix's limit what a crash blocks.",
        ),
        Some(Reason::Step { how: Departure::Added, .. }) => bilingual!(
            zh: "{zh}改法自己要记的东西，请写到另一个存储里。",
            en: "{en} Put what the fix has to remember into a store of its own.",
        ),
        _ => Words { zh, en },
    })
}
