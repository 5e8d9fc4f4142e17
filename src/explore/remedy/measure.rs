//! The changes that a remedy is made of.

use super::{claim, draft::Draft, fence, keys};
use crate::{
    explore::{answer::unguarded_lines, scenario::Options},
    program::{Condition, Op},
    store::Policy,
    time::Ms,
    timeline::{
        Edit,
        ast::{Action, Comparison, Goal, LockSpec, Span, Write},
        spell_time,
        words::spells,
    },
    token::TokenSource,
};
use std::cmp::Ordering;

/// One change to a design, made wherever it applies.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Measure {
    StopIfDenied,
    WaitForLock,
    CheckedRelease,
    Watchdog,
    AtomicSum,
    /// With the first limit that it sets.
    LowerLimit(u32),
    AtomicCheck,
    DurableWatermark,
    TokenWithGrant,
    NoCache,
    Version,
    Fence,
    Raise,
    Keys,
    SharedKeys,
    Consensus,
    Claim,
}

impl Measure {
    /// The first of [`Self::all`]. A worker has to wait if a `finally` goal needs its work.
    pub(super) const FOR_DENIALS: [Self; 2] = [Self::StopIfDenied, Self::WaitForLock];

    /// The measures worth trying, in the order in which they're preferred and applied.
    pub(super) fn all(draft: &Draft, options: Options) -> Vec<Self> {
        let scenario = draft.scenario();
        let limit =
            draft.writes().find_map(|(_, write)| lower_limit(write, &scenario.timeline.goals));
        let all = [
            (Self::CheckedRelease, true),
            // A long pause stops the watchdog, too.
            (Self::Watchdog, options.short_pauses),
            (Self::AtomicSum, true),
            (Self::LowerLimit(limit.unwrap_or_default()), true),
            (Self::AtomicCheck, true),
            (Self::DurableWatermark, true),
            (Self::TokenWithGrant, true),
            (Self::NoCache, true),
            (Self::Version, true),
            (Self::Fence, scenario.has_tokens()),
            (Self::Raise, scenario.has_tokens()),
            (Self::Keys, true),
            (Self::SharedKeys, true),
            (Self::Consensus, true),
            (Self::Claim, true),
        ];
        let tried = all.into_iter().filter_map(|(measure, is_tried)| is_tried.then_some(measure));
        Self::FOR_DENIALS.into_iter().chain(tried).collect()
    }

    /// `None` if there's nothing to change.
    pub(super) fn apply(self, draft: &Draft) -> Option<Draft> {
        let scene = draft.scene();
        let steps =
            draft.scenario().steps[..draft.scenario().own_steps].iter().map(|step| step.line);
        let stores = scene.stores.iter().map(|store| store.line);
        let locks = scene.locks.iter().map(|lock| lock.line);
        let has_fence = scene.stores.iter().any(|store| store.policy.value.is_fence());

        let edits = match self {
            Self::StopIfDenied => return with_stops(draft),
            Self::WaitForLock => return with_waiting(draft),
            Self::CheckedRelease => without(draft, steps, &["unchecked"]),
            Self::Watchdog => watchdogs(draft),
            Self::AtomicSum => atomic_sums(draft),
            Self::LowerLimit(_) => lower_limits(draft),
            Self::AtomicCheck => stores.filter_map(|line| without_gap(draft, line)).collect(),
            Self::DurableWatermark => without(draft, stores, &["watermark", "volatile"]),
            Self::TokenWithGrant => {
                tokens_with_grants(draft, without(draft, locks, &["minted", "later"]))
            }
            Self::NoCache => without(draft, steps, &["from", "cache"]),
            Self::Version => versions(draft),
            Self::Fence => return draft.changed_to(&fence::check(&draft.parsed).0),
            Self::Raise | Self::Consensus if !has_fence => return None,
            Self::Raise => return draft.changed_to(&fence::raise(&draft.parsed).0),
            Self::Keys => keys::for_repeats(draft),
            Self::SharedKeys => keys::for_equal_writes(draft),
            Self::Consensus => {
                let mut edits: Vec<Edit> =
                    scene.locks.iter().filter_map(|lock| consensus(draft, lock)).collect();
                let failovers = draft.scenario().steps[..draft.scenario().own_steps]
                    .iter()
                    .filter(|step| step.failover().is_some());
                edits.extend(without(draft, failovers.map(|step| step.line), &["losing", "*"]));
                edits
            }
            Self::Claim => return claim::apply(draft),
        };
        draft.edited(edits)
    }
}

/// The program with an `if denied: stop` for each denial that it ignores.
fn with_stops(draft: &Draft) -> Option<Draft> {
    if !draft.scenario().is_program {
        return None;
    }
    let edits = unguarded_lines(draft.scenario()).into_iter().filter_map(|lines| {
        let start = draft.parsed.whole_line(lines.first).start;
        let indent = Span { start, end: draft.words(lines.first).first()?.start }.of(draft.text());
        Some(Edit { span: Span { start, end: start }, text: format!("{indent}if denied: stop\n") })
    });
    let changed = draft.edited(edits.collect())?;
    unguarded_lines(changed.scenario()).is_empty().then_some(changed)
}

/// The program with `acquire` for each `try acquire` whose denial it ignores.
fn with_waiting(draft: &Draft) -> Option<Draft> {
    let edits = unguarded_lines(draft.scenario()).into_iter().filter_map(|lines| {
        let words = draft.words(lines.request);
        let pair = words.windows(2).find(|pair| spells(pair[0].of(draft.text()), "try"))?;
        Some(Edit { span: Span { start: pair[0].start, end: pair[1].start }, text: String::new() })
    });
    draft.edited(edits.collect())
}

fn without(draft: &Draft, lines: impl Iterator<Item = u32>, keywords: &[&str]) -> Vec<Edit> {
    lines.filter_map(|line| draft.replace(line, keywords, "")).collect()
}

/// Removes a store's `gap 1s`, along with its slider.
fn without_gap(draft: &Draft, line: u32) -> Option<Edit> {
    draft
        .replace(line, &["gap", "*", "drag"], "")
        .or_else(|| draft.replace(line, &["gap", "*"], ""))
}

/// Each job renews three times in a lease, as Redisson does.
fn watchdogs(draft: &Draft) -> Vec<Edit> {
    let edits = draft.scenario().steps.iter().filter_map(|step| {
        let job = step.job().filter(|job| job.renewing.is_none())?;
        let lease = draft.scene().locks.get(job.lock?.index())?.lease.value;
        let interval = match lease.0 / 3 {
            _ if lease == Ms::FOREVER => return None,
            third @ ..1_000 => third,
            third => third / 1_000 * 1_000,
        };
        draft.append(step.line, &format!("renewing every {}", spell_time(Ms(interval))))
    });
    edits.collect()
}

/// The reads that nothing uses any more go, too, since each would get a warning that suggests `from read` again.
fn atomic_sums(draft: &Draft) -> Vec<Edit> {
    let sums = draft.writes().filter_map(|(line, write)| write.adds.then_some(line));
    let mut edits = without(draft, sums, &["from", "read"]);
    let needs_reads =
        draft.scenario().scripts.iter().any(|script| tests_a_read(draft, &script.code))
            || draft.writes().any(|(_, write)| write.from_read && !write.adds);
    if edits.is_empty() || needs_reads {
        return edits;
    }

    for step in &draft.scenario().steps {
        if let Some(Action::Read { store, .. }) = step.action()
            && draft.writes().any(|(_, write)| write.from_read && write.store == *store)
        {
            edits.push(Edit { span: draft.parsed.whole_line(step.line), text: String::new() });
        }
    }
    edits
}

/// Whether one of a worker's conditions is about a read: about its value, or about its answer.
fn tests_a_read(draft: &Draft, code: &[Op]) -> bool {
    let is_read = |op: &Op| {
        let action = op.statement().and_then(|step| draft.scenario().steps[step].action());
        matches!(action, Some(Action::Read { .. }))
    };
    code.windows(2).any(|pair| match &pair[1] {
        Op::Unless(Condition::Value(_) | Condition::Empty, _) => true,
        Op::Unless(..) => is_read(&pair[0]),
        _ => false,
    })
}

fn lower_limits(draft: &Draft) -> Vec<Edit> {
    let edits = draft.writes().filter(|(_, write)| !write.from_read).filter_map(|(line, write)| {
        draft
            .append(line, &format!("min {}", lower_limit(write, &draft.scenario().timeline.goals)?))
    });
    edits.collect()
}

/// For a subtraction without a limit: the least that the goals allow its row to hold, or else 0.
fn lower_limit(write: &Write, goals: &[Goal]) -> Option<u32> {
    if !write.adds || write.value.number() >= 0 || write.min.is_some() {
        return None;
    }

    let own = goals.iter().filter(|goal| goal.store == write.store && goal.row == write.row);
    let limits = own.filter_map(|goal| match goal.comparison {
        Comparison::Number { allowed, number }
            if allowed.contains(&Ordering::Greater) && !allowed.contains(&Ordering::Less) =>
        {
            Some(if allowed.contains(&Ordering::Equal) { number } else { number.saturating_add(1) })
        }
        _ => None,
    });
    u32::try_from(limits.max().unwrap_or(0)).ok()
}

/// Adds the removal of each `mint` line to the edits of the locks.
fn tokens_with_grants(draft: &Draft, mut edits: Vec<Edit>) -> Vec<Edit> {
    for step in &draft.scenario().steps {
        if matches!(step.action(), Some(Action::Mint(_))) && step.implied.is_empty() {
            edits.push(Edit { span: draft.parsed.whole_line(step.line), text: String::new() });
        }
    }
    edits
}

fn versions(draft: &Draft) -> Vec<Edit> {
    let derived = draft.writes().filter(|(_, write)| write.from_read);
    derived.filter_map(|(_, write)| draft.set_policy(write.store, Policy::Version)).collect()
}

fn consensus(draft: &Draft, lock: &LockSpec) -> Option<Edit> {
    let first = match lock.tokens.value {
        TokenSource::Log(_) => return None,
        TokenSource::PerKey(first)
        | TokenSource::Global(first)
        | TokenSource::Sequence { first, .. } => first.0,
        TokenSource::Uuid | TokenSource::ClientTime => 1,
    };
    let text = format!("tokens log from {first}");
    if lock.spans.tokens == Span::default() {
        draft.append(lock.line, &text)
    } else {
        Some(Edit { span: lock.spans.tokens, text })
    }
}
