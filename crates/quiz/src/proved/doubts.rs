//! Finds proofs that give their answer for another reason than their author means.

use crate::{
    draft::DraftProof,
    mistake::Mistake,
    proof::{
        Tried,
        promise::{is_broken, with_goals_of},
    },
};
use fencelab::{Headline, explore::program_of, program::Document, timeline::parse, wording};
use fencelab_lesson::{Words, bilingual};

/// The keywords of trouble that the search doesn't add by itself.
const FAULTS: [&str; 13] = [
    "lost",
    "copy",
    "crash",
    "partition",
    "revoke",
    "failover",
    "restore",
    "reset",
    "restart",
    "split",
    "collect",
    "delete",
    "slow",
];

pub fn worker_count(document: &Document) -> usize {
    let clients = document.parsed.timeline.cast.clients.len();
    document.program.as_ref().map_or(clients, |program| program.workers.len())
}

/// The headline of a failing order.
pub fn harm_in(picture: Option<&str>) -> Words {
    let Some(picture) = picture else { return Words::default() };
    let parsed = parse(picture);
    let headline = Headline::of(&parsed, &fencelab::run(&parsed.timeline));
    Words::of(|lang| wording::headline(&headline, &parsed.timeline.cast, lang))
}

fn has_keyword(draft: &DraftProof, keyword: &str) -> bool {
    let text = Document::parse(&draft.text).parsed.plain_text();
    let mut code = text.lines().filter_map(|line| line.split('#').next());
    code.any(|line| line.split([' ', ':']).any(|word| word == keyword))
}

/// One worker is safe for a trivial reason, unless it has to deal with a lost message.
pub fn check_has_rival(draft: &DraftProof) -> Result<(), Mistake> {
    if worker_count(&Document::parse(&draft.text)) > 1 || has_keyword(draft, "lost") {
        return Ok(());
    }
    Err(Mistake::unproved(
        draft.line,
        bilingual!(
            zh: "只有一个worker，没有谁会和它冲突，所以什么也没证明：请再加一个",
            en: "a single worker has nobody to get in its way, so this proves nothing: add a second one",
        ),
    ))
}

/// A block's search adds no faults, so a retry is safe if nothing makes it happen.
pub fn check_timeouts_happen(draft: &DraftProof, tried: &Tried) -> Result<(), Mistake> {
    let unreached = tried.report.as_ref().and_then(|report| report.unreached.first());
    match unreached {
        Some(line) if has_keyword(draft, "unanswered") && !has_keyword(draft, "lost") => {
            Err(Mistake::unproved(
                draft.line + 1 + *line as usize,
                bilingual!(
                    zh: "这里的响应从不丢失，这一行没有试过：请在那次写入后面加上`reply lost`",
                    en: "no reply ever gets lost here, so this line isn't tried: add `reply lost` after the write",
                ),
            ))
        }
        _ => Ok(()),
    }
}

/// Any fix would hold if it left out the fault that its claim fails by.
pub fn check_keeps_faults(fix: &DraftProof, claim: &DraftProof) -> Result<(), Mistake> {
    let is_dropped = |fault: &&str| has_keyword(claim, fault) && !has_keyword(fix, fault);
    let Some(fault) = FAULTS.into_iter().find(is_dropped) else { return Ok(()) };
    Err(Mistake::unproved(
        fix.line,
        bilingual!(
            zh: "改之前的证明里有`{fault}`，这里却没有：改法要经得起同样的故障",
            en: "the claim's proof has `{fault}`, but this one doesn't: a fix has to hold with the same faults",
        ),
    ))
}

/// A warning for goals that hold although something else goes wrong. They may be too weak.
pub fn harm_beside_goals(draft: &DraftProof, tried: &Tried) -> Option<Mistake> {
    let report = tried.report.as_ref().filter(|report| !report.goals.is_empty())?;
    let harm = report.harm.first()?.problem.as_text();
    Some(Mistake::new(
        draft.line,
        bilingual!(
            zh: "目标都成立，可这段证明会出别的问题（{harm}）：目标写的是同事的说法吗？",
            en: "the goals hold, but this proof goes wrong in another way (`{harm}`): do they say what the colleague claims?",
        ),
    ))
}

/// A warning for a goal that may be mistyped, and would then make any claim wrong.
pub fn goal_missed_in_turns(draft: &DraftProof) -> Option<Mistake> {
    let parsed = Document::parse(&draft.text).parsed;
    let first_goal = parsed.timeline.goals.first()?.line as usize;
    let in_turns = with_goals_of(&draft.text, &program_of(&parsed)?.in_turn());
    if has_keyword(draft, "lost") || !is_broken(&in_turns, None) {
        return None;
    }

    let Words { zh, en } = harm_in(Some(&in_turns));
    Some(Mistake::new(
        draft.line + 1 + first_goal,
        bilingual!(
            zh: "即使轮流执行也达不到目标，和并发无关：目标有没有写错？{zh}",
            en: "a goal is missed even when the workers take turns, so no race is needed: is it typed right? {en}",
        ),
    ))
}
