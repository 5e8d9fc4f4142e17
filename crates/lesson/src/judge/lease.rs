//! A repair mustn't rest on a longer lease, or on one that never expires. This compares an answer's leases with
//! those of its exercise.

use super::{
    case::Case,
    grade::{Grade, Reason},
    rule::{Rule, judge},
};
use fencelab::{
    Run,
    program::Document,
    sim::EventKind,
    time::Ms,
    timeline::{
        Edit, Parsed, PieceKind,
        ast::{Action, Ask, LockSpec, Span, Statement, Timeline},
    },
};
use std::collections::BTreeMap;

/// A watchdog renews this often during one lease, as Redisson's does.
const RENEWALS_PER_LEASE: u32 = 3;

/// The answer keeps these rules with the exercise's lease and lock delay, too.
pub fn works_with_given_lease(case: &Case, rules: &[Rule]) -> Grade {
    let leases = Leases::of(case.start.timeline);
    let Some(shortened) = leases.and_then(|leases| leases.put_back(case.answer.document)) else {
        return Grade::KEPT;
    };
    match judge(case.given, &shortened, rules) {
        Grade::Pass(_) => Grade::KEPT,
        Grade::Fail(reasons) => {
            reasons.into_iter().map(|reason| Reason::Postpones(Box::new(reason))).collect()
        }
        undecided @ Grade::Undecided(_) => undecided,
    }
}

/// The answer's locks can be taken over. A timeline's clients don't react to answers, so that's all it takes there.
pub fn lease_expires(case: &Case) -> Grade {
    let parsed = case.answer.document.timeline();
    let leases = Leases::of(case.start.timeline);
    let endless =
        leases.and_then(|leases| leases.endless_lock(&parsed, &fencelab::run(&parsed.timeline)));
    endless.map(Reason::EndlessLock).into_iter().collect()
}

/// The locks of an exercise whose leases expire.
pub struct Leases {
    /// By name.
    locks: BTreeMap<String, LockSpec>,
    /// The exercise has no other locks.
    do_all_expire: bool,
}

impl Leases {
    /// `None` if the exercise has no lease.
    pub fn of(exercise: &Timeline) -> Option<Self> {
        let all = exercise.cast.locks.iter().cloned().zip(exercise.locks.iter().copied());
        let locks: BTreeMap<_, _> = all.filter(|(_, lock)| expires(lock)).collect();
        let do_all_expire = locks.len() == exercise.locks.len();
        (!locks.is_empty()).then_some(Self { locks, do_all_expire })
    }

    /// The name of a lock that this run grants for ever, unless the exercise has such a lock, too.
    pub fn endless_lock(&self, parsed: &Parsed, run: &Run) -> Option<String> {
        let lock = run.events.iter().find_map(|event| match event.kind {
            EventKind::Granted { lock, grant, .. } if grant.expires_at == Ms::FOREVER => Some(lock),
            _ => None,
        })?;
        self.do_all_expire.then(|| parsed.timeline.cast.lock(lock).to_string())
    }

    /// The answer with leases and lock delays that are no longer than the exercise's. `None` if it has no longer ones.
    pub fn put_back(&self, answer: &Document) -> Option<Document> {
        let parsed = answer.program().map_or(answer.parsed(), |program| program.statements());
        let timeline = &parsed.timeline;
        let mut edits = BTreeMap::new();
        for (place, (name, own)) in timeline.cast.locks.iter().zip(&timeline.locks).enumerate() {
            if !expires(own) || own.half_of.is_some() {
                continue;
            }
            let given = self.counterpart(name)?;
            let given_delay = on_clock_of(own, given, given.settings().lock_delay);
            if let Some(delay) = own.lock_delay.filter(|delay| delay.value > given_delay) {
                edits.insert(delay.span, given_delay.to_string());
            }
            let lease = on_clock_of(own, given, given.lease.value).max(Ms(1));
            if own.lease.value > lease {
                let Edit { span, text } = set_lease(parsed, own, lease)?;
                edits.insert(span, text);
                edits.extend(faster_watchdogs(timeline, place, lease));
            }
        }
        for line in &timeline.lines {
            if let Statement::Do(_, Action::Ask(Ask { lock, lease: Some(own), .. })) =
                line.statement
                && let Some(given) = self.counterpart(timeline.cast.lock(lock).raw())
                && own.value > given.lease.value
            {
                edits.insert(own.span, given.lease.value.to_string());
            }
        }
        if edits.is_empty() {
            return None;
        }
        let mut text = parsed.text().to_owned();
        for (span, new) in edits.into_iter().rev() {
            text = Edit { span, text: new }.apply(&text);
        }
        Some(Document::parse(&text)).filter(Document::is_readable)
    }

    /// The exercise's lock of that name. A renamed or added lock is compared with the longest lease.
    fn counterpart(&self, name: &str) -> Option<&LockSpec> {
        self.locks.get(name).or_else(|| self.locks.values().max_by_key(|lock| lock.lease.value))
    }
}

/// A time after which each of these locks is free again, if it expires at all.
pub fn time_to_expire(timeline: &Timeline) -> Ms {
    let locks = timeline.locks.iter().filter(|lock| expires(lock));
    let times =
        locks.map(|lock| lock.clock.true_length(lock.lease.value.plus(lock.settings().lock_delay)));
    times.max().unwrap_or_default().plus(Ms(1_000))
}

fn expires(lock: &LockSpec) -> bool {
    lock.lease.value != Ms::FOREVER
}

/// What `own` counts while `given` counts this length. A slow clock lengthens a lease, too.
fn on_clock_of(own: &LockSpec, given: &LockSpec, length: Ms) -> Ms {
    let [own_rate, given_rate] = [own, given].map(|lock| u64::from(lock.clock.rate_percent.max(1)));
    Ms(u32::try_from(u64::from(length.0) * own_rate / given_rate).unwrap_or(Ms::MAX.0))
}

fn set_lease(parsed: &Parsed, lock: &LockSpec, lease: Ms) -> Option<Edit> {
    if lock.lease.span != Span::default() {
        return Some(Edit { span: lock.lease.span, text: lease.to_string() });
    }
    let line = parsed.whole_line(lock.line);
    let pieces = parsed.pieces.iter().filter(|piece| piece.span.start >= line.start);
    let name = pieces.filter(|piece| piece.kind != PieceKind::Space).nth(1)?;
    Some(Edit { span: Span { start: name.span.end, ..name.span }, text: format!(" lease {lease}") })
}

/// New intervals for the watchdogs that keep up with the lock at this place, but wouldn't with a shorter `lease`.
fn faster_watchdogs(timeline: &Timeline, place: usize, lease: Ms) -> Vec<(Span, String)> {
    let lock = &timeline.locks[place];
    let [short, long] = [lease, lock.lease.value].map(|length| lock.clock.true_length(length));
    let faster = Ms((short.0 / RENEWALS_PER_LEASE).max(1));
    let mut edits = Vec::new();
    for line in &timeline.lines {
        if let Statement::Do(_, Action::Work(job)) = &line.statement
            && job.lock.is_some_and(|own| own.index() == place)
            && let Some(interval) = job.renewing
            && (short..long).contains(&interval.value)
        {
            edits.push((interval.span, faster.to_string()));
        }
    }
    edits
}
