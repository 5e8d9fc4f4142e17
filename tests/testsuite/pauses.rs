//! The state machine behind `everyPause`, driven by scripted workers without a runtime.

use fencelab::{
    Lease, Policy, Store, Token, Versioned,
    ids::ValueId,
    pauses::{
        Call, Driver, Failure, FailureKind, Fault, Next, Pass, Plan, Reply, Request, RequestId,
        Search, Trial, WriteCall,
    },
    timeline::ast::{Harm, Property},
    wording::Lang,
};
use proptest::{
    prelude::*,
    sample::select,
    test_runner::{Config, RngSeed},
};
use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

/// A worker's step. It's done whatever the earlier answers were. `old` picks the worker's first lease, token or read
/// in place of its latest.
#[derive(Clone, Copy, Debug)]
enum Op {
    Acquire {
        lock: usize,
        lease: Option<Duration>,
    },
    Renew {
        old: bool,
        lease: Option<Duration>,
    },
    Check {
        old: bool,
    },
    Release {
        old: bool,
    },
    ReleaseUnchecked {
        lock: usize,
    },
    Mint {
        lock: usize,
    },
    Read {
        row: usize,
    },
    Raise {
        row: usize,
        old: bool,
    },
    Write {
        row: usize,
        value: u32,
        token: bool,
        old: bool,
        key: Option<usize>,
        compares: bool,
        blind: bool,
    },
    Recorded,
    Sleep(Duration),
}

#[derive(Default)]
struct Scripted {
    done: usize,
    leases: Vec<Lease>,
    tokens: Vec<Token>,
    reads: Vec<Versioned<ValueId>>,
}

fn pick<T>(known: &[T], old: bool) -> Option<&T> {
    if old { known.first() } else { known.last() }
}

impl Scripted {
    fn request(&self, op: Op, names: &[&str]) -> Option<Request> {
        let lease = |old| pick(&self.leases, old).map(|lease| (lease.lock.as_str(), lease.number));
        let token = |old| pick(&self.tokens, old).copied();
        let (target, call) = match op {
            Op::Acquire { lock, lease } => (names[lock], Call::Acquire { lease }),
            Op::Renew { old, lease: length } => {
                lease(old).map(|(lock, grant)| (lock, Call::Renew { grant, lease: length }))?
            }
            Op::Check { old } => lease(old).map(|(lock, grant)| (lock, Call::Check { grant }))?,
            Op::Release { old } => {
                lease(old).map(|(lock, grant)| (lock, Call::Release { grant }))?
            }
            Op::ReleaseUnchecked { lock } => (names[lock], Call::ReleaseUnchecked),
            Op::Mint { lock } => (names[lock], Call::Mint),
            Op::Read { row } => (names[row], Call::Read),
            Op::Raise { row, old } => {
                (names[row], Call::Raise { token: token(old).unwrap_or(Token(2)) })
            }
            Op::Recorded => (names[0], Call::Recorded),
            Op::Sleep(_) => return None,
            Op::Write { row, value, token: has_token, old, key, compares, blind } => {
                let write = WriteCall {
                    value: ValueId(value),
                    token: token(old).filter(|_| has_token),
                    operation: Some(value),
                    key: key.map(|key| names[key].to_owned()),
                    read: pick(&self.reads, old).copied().filter(|_| compares),
                    is_blind: blind,
                };
                (names[row], Call::Write(write))
            }
        };
        Some(Request { target: target.to_owned(), call })
    }

    fn hear(&mut self, reply: Reply) {
        match reply {
            Reply::Lease(lease) => {
                self.tokens.push(lease.token);
                self.leases.push(lease);
            }
            Reply::Token(token) => self.tokens.push(token),
            Reply::Row(read) => self.reads.push(read),
            _ => {}
        }
    }
}

/// Runs one trial. Returns the order in which the workers got their replies.
fn drive(trial: &mut Trial, scripts: &[Vec<Op>], names: &[&str]) -> Vec<usize> {
    let mut workers: Vec<Scripted> = scripts.iter().map(|_| Scripted::default()).collect();
    let mut senders = BTreeMap::new();
    let mut timers: BTreeSet<(Duration, usize)> = BTreeSet::new();
    let mut now = Duration::ZERO;
    let mut order = Vec::new();
    loop {
        let index = match trial.next(now) {
            Next::End => return order,
            Next::Start(index) => index,
            Next::Reply(request, reply) => {
                let index: usize = senders[&request];
                workers[index].hear(reply);
                order.push(index);
                index
            }
            Next::Wait(until) => {
                now = timers.first().map_or(until.into(), |(at, _)| Duration::from(until).min(*at));
                let Some((_, index)) = timers.first().copied().filter(|(at, _)| *at == now) else {
                    continue;
                };
                timers.pop_first();
                index
            }
        };

        let worker = &mut workers[index];
        loop {
            let op = scripts[index].get(worker.done).copied();
            worker.done += 1;
            match op {
                None => drop(trial.end_worker(index, None)),
                Some(Op::Sleep(length)) => drop(timers.insert((now + length, index))),
                Some(op) => {
                    let Some(request) = worker.request(op, names) else { continue };
                    senders.insert(trial.send(now, index, request).id, index);
                }
            }
            break;
        }
    }
}

/// A value's text is one of the names.
struct Names<'n>(&'n [&'n str]);

impl Driver for Names<'_> {
    fn describe(&self, value: ValueId) -> String {
        self.0[value.index() % self.0.len()].to_owned()
    }

    fn places(&self, _: RequestId) -> Vec<String> {
        Vec::new()
    }

    fn replay_option(&self, replay: &str) -> String {
        replay.to_owned()
    }

    fn blind_write_option(&self) -> &'static str {
        "blind"
    }
}

fn plan(policy: Policy, names: &[&str]) -> Plan {
    Plan {
        workers: vec![names[0].to_owned(), names[1].to_owned()],
        store: Store::new(policy).with_row(names[0], ValueId(0)),
        faults: Vec::new(),
        allowed: Vec::new(),
        has_check: true,
        replay: None,
        lang: Lang::En,
    }
}

/// Tests the scripts, with a check that fails in the run with this number.
fn search(
    plan: Plan,
    scripts: &[Vec<Op>],
    names: &[&str],
    failing_run: u32,
) -> Result<Pass, Failure> {
    let mut search = Search::new(plan)?;
    for run in 1.. {
        let Some(mut trial) = search.next_trial() else { break };
        drive(&mut trial, scripts, names);
        search.judge(&trial, (run == failing_run).then_some("as asked"), &Names(names))?;
    }
    search.finish()
}

const PLAIN: [&str; 2] = ["A", "B"];
const READ: Op = Op::Read { row: 0 };

fn write(value: u32) -> Op {
    Op::Write { row: 0, value, token: true, old: false, key: None, compares: false, blind: false }
}

fn op() -> impl Strategy<Value = Op> {
    let lease = || {
        select(vec![
            None,
            None,
            Some(Duration::from_secs(3)),
            Some(Duration::from_millis(1)),
            Some(Lease::FOREVER),
        ])
    };
    let name = || select(vec![0, 0, 0, 1]);
    let rarely = || prop::bool::weighted(0.25);
    let write = (
        name(),
        0..3u32,
        prop::bool::weighted(0.8),
        rarely(),
        prop::option::of(name()),
        any::<bool>(),
        rarely(),
    );
    prop_oneof![
        4 => (name(), lease()).prop_map(|(lock, lease)| Op::Acquire { lock, lease }),
        2 => (rarely(), lease()).prop_map(|(old, lease)| Op::Renew { old, lease }),
        1 => rarely().prop_map(|old| Op::Check { old }),
        2 => rarely().prop_map(|old| Op::Release { old }),
        1 => name().prop_map(|lock| Op::ReleaseUnchecked { lock }),
        1 => name().prop_map(|lock| Op::Mint { lock }),
        3 => name().prop_map(|row| Op::Read { row }),
        2 => (name(), rarely()).prop_map(|(row, old)| Op::Raise { row, old }),
        5 => write.prop_map(|(row, value, token, old, key, compares, blind)| Op::Write { row, value, token, old, key, compares, blind }),
        1 => Just(Op::Recorded),
        2 => select(vec![1, 3_000, 10_000]).prop_map(|ms| Op::Sleep(Duration::from_millis(ms))),
    ]
}

proptest! {
    #![proptest_config(Config { cases: 96, rng_seed: RngSeed::Fixed(41), failure_persistence: None, ..Config::default() })]

    #[test]
    fn every_run_is_a_timeline_with_the_same_answers_that_its_replay_gives_again(
        scripts in prop::collection::vec(prop::collection::vec(op(), 2..8), 2),
        policy in select(Policy::ALL.to_vec()),
        failing_run in 3..200u32,
    ) {
        let plan = Plan { faults: Fault::ALL.to_vec(), allowed: Harm::ALL.to_vec(), ..plan(policy, &PLAIN) };
        let Err(failure) = search(plan.clone(), &scripts, &PLAIN, failing_run) else { return Ok(()) };
        if failure.kind == FailureKind::NothingAtRisk {
            return Ok(());
        }
        prop_assert_eq!(failure.kind, FailureKind::Check, "{}", failure);
        let timeline = failure.timeline.as_deref().expect("a run has failed");
        prop_assert!(fencelab::check(timeline, Default::default())?.run.all_passed(), "{}", timeline);

        let again = search(Plan { replay: failure.replay.clone(), ..plan }, &scripts, &PLAIN, 1);
        prop_assert_eq!(again.expect_err("the check fails again").message, failure.message);
    }
}

/// With one pause, one worker is interrupted once, and the other once when the first one wakes.
#[test]
fn each_order_with_one_pause_is_tried() {
    let script: Vec<Op> = [READ, write(1), write(2)].into();
    let scripts = [script.clone(), script];
    let plan = Plan { allowed: Harm::ALL.to_vec(), ..plan(Policy::Any, &PLAIN) };
    let mut search = Search::new(plan).expect("the plan is valid");
    let mut tried = BTreeSet::new();
    while let Some(mut trial) = search.next_trial() {
        tried.insert(drive(&mut trial, &scripts, &PLAIN));
        search.judge(&trial, None, &Names(&PLAIN)).expect("all harm is allowed");
    }

    let orders = (0..64u32).filter(|bits| bits.count_ones() == 3);
    let orders =
        orders.map(|bits| Vec::from_iter((0..6).map(|place| (bits >> place & 1) as usize)));
    let switches = |order: &Vec<usize>| order.windows(2).filter(|pair| pair[0] != pair[1]).count();
    assert_eq!(tried, orders.filter(|order| switches(order) <= 3).collect());
}

#[test]
fn any_name_and_any_value_can_stand_in_a_timeline() {
    let long = "x".repeat(300);
    let longer = "x".repeat(301);
    let words = "lock store client step expect lease title ask note caption drag always finally allow worker acquire renew \
        release check then write read raise mint retry pause crash work row rows under with key task from lost reply delay \
        copy unchecked fenced accepts gap keeps watermark forever for if Lock Store DB L t1 T1 v1 k1 1 -1 007 10s";
    let odd = [
        "a \"b\"",
        "a\nb",
        "a\tb",
        "a#b",
        "a // b",
        "a -> b",
        "“x”",
        " ",
        "订单 7",
        "ＡＢ",
        "a\u{202e}b",
        "a\u{2028}b",
        "a,b",
        &long,
    ];
    let script = vec![
        Op::Acquire { lock: 0, lease: None },
        Op::Acquire { lock: 1, lease: None },
        Op::Check { old: true },
        Op::Renew { old: true, lease: Some(Duration::from_secs(1)) },
        Op::Mint { lock: 0 },
        Op::Raise { row: 0, old: true },
        READ,
        Op::Read { row: 1 },
        Op::Write {
            row: 0,
            value: 1,
            token: true,
            old: true,
            key: Some(0),
            compares: false,
            blind: false,
        },
        Op::Release { old: true },
        Op::ReleaseUnchecked { lock: 0 },
    ];
    let mut wrong = Vec::new();
    for name in words.split_whitespace().chain(odd) {
        for names in [[name, &longer], ["B", name]] {
            let failure =
                search(plan(Policy::Keyed, &names), &[script.clone(), script.clone()], &names, 1);
            wrong.extend(failure.err().filter(|failure| failure.kind != FailureKind::Check));
        }
    }
    assert!(wrong.is_empty(), "{} fail, such as {}", wrong.len(), wrong[0]);
}

fn late_write(policy: Policy) -> (Plan, [Vec<Op>; 2]) {
    let script = |value| {
        vec![Op::Acquire { lock: 0, lease: None }, READ, write(value), Op::Release { old: false }]
    };
    (plan(policy, &PLAIN), [script(1), script(2)])
}

#[test]
fn a_failure_spreads_its_steps_out_and_says_what_it_rests_on() {
    let names = ["A", "B", "a value that is too long for a picture"];
    let (plan, scripts) = late_write(Policy::GreaterOrEqual);
    let failure = search(plan.clone(), &scripts, &names, 0).expect_err("the read isn't fenced");
    for part in [
        "One pause: A, for 12s, before its write arrives.\n",
        "\n# \"v1\" = a value that is too long for a picture\n",
        "\n13s  B read row A                              -> value=\"A\"\n",
        "\n14s  A write \"B\" row A from read operation 1   -> accepted  # this write is lost\n",
        "\n16s  B write \"v1\" row A from read operation 2  -> accepted  # overwrites it\n",
        "If it doesn't, write with `blind`.\nTo run only this, add `turns 1, pause 1.3, wake 3`",
    ] {
        assert!(failure.message.contains(part), "{part} is not in\n{failure}");
    }

    let chinese =
        search(Plan { lang: Lang::Zh, ..plan }, &scripts, &names, 0).expect_err("the same");
    assert!(chinese.message.contains("暂停一次：A的write到达之前，停了12s。"), "{chinese}");
}

#[test]
fn spreading_a_long_pause_out_lets_no_other_lease_expire() {
    let (plan, scripts) = late_write(Policy::Any);
    let plan = Plan { replay: Some("late 1, pause 1.3".to_owned()), ..plan };
    let timeline = search(plan, &scripts, &PLAIN, 0)
        .expect_err("A's write is late")
        .timeline
        .expect("a run has failed");
    let run = fencelab::run(&fencelab::timeline::parse(&timeline).timeline);
    let unleased =
        run.verdicts.iter().find(|verdict| verdict.property == Property::NonHolderWriteAccepted);
    assert_eq!(unleased.map(|verdict| verdict.violations.len()), Some(1), "{timeline}");
    assert!(
        timeline.contains("at least 2s apart") && timeline.contains("A pause 1h"),
        "{timeline}"
    );
}

#[test]
fn a_blind_write_loses_nothing_that_it_has_not_read() {
    let blind = |op| match op {
        Op::Write { row, value, token, old, key, compares, .. } => {
            Op::Write { row, value, token, old, key, compares, blind: true }
        }
        other => other,
    };
    let (plan, scripts) = late_write(Policy::GreaterOrEqual);
    let plan = Plan { replay: Some("turns 1, pause 1.3, wake 3".to_owned()), ..plan };
    assert_eq!(
        search(plan.clone(), &scripts, &PLAIN, 0).map_err(|failure| failure.kind),
        Err(FailureKind::Harm)
    );

    let scripts = scripts.map(|script| Vec::from_iter(script.into_iter().map(blind)));
    let pass = search(plan, &scripts, &PLAIN, 0).expect("B's write is the newer one");
    assert!(pass.message.starts_with("Held in only one run"), "{pass}");
}

#[test]
fn a_test_that_proves_nothing_fails() {
    let acquire = Op::Acquire { lock: 0, lease: None };
    let kind = |plan, scripts: &[Vec<Op>]| {
        search(plan, scripts, &PLAIN, 0).err().map(|failure| failure.kind)
    };
    let with_rows = plan(Policy::Any, &PLAIN);
    let with_check = Plan { store: Store::new(Policy::Any), ..with_rows.clone() };
    let without_check = Plan { has_check: false, ..with_check.clone() };
    let nothing = Some(FailureKind::NothingAtRisk);
    assert_eq!(kind(with_check.clone(), &[vec![], vec![]]), nothing);
    assert_eq!(kind(with_check.clone(), &[vec![READ], vec![READ]]), nothing);
    assert_eq!(kind(with_check.clone(), &[vec![write(1)], vec![Op::Read { row: 1 }]]), nothing);
    assert_eq!(kind(with_rows, &[vec![acquire], vec![acquire]]), nothing);
    assert_eq!(kind(with_check.clone(), &[vec![acquire, READ], vec![acquire]]), nothing);
    assert_eq!(kind(without_check, &[vec![acquire], vec![acquire]]), nothing);
    assert_eq!(kind(with_check.clone(), &[vec![acquire], vec![acquire]]), None);

    for replay in
        ["", "turns 3", "turns 1, pause 1.9", "turns 1, pause 1.1, wake 9", "turns 1, fire 1.1"]
    {
        let plan = Plan { replay: Some(replay.to_owned()), ..with_check.clone() };
        assert_eq!(
            kind(plan, &[vec![acquire], vec![acquire]]),
            Some(FailureKind::BadSetup),
            "{replay}"
        );
    }
    for workers in [vec!["A"], vec!["A", "A"]] {
        let plan = Plan {
            workers: workers.into_iter().map(str::to_owned).collect(),
            ..with_check.clone()
        };
        assert_eq!(kind(plan, &[]), Some(FailureKind::BadSetup));
    }
    for lease in [Duration::ZERO, Duration::from_micros(1_500), Duration::from_hours(9)] {
        let scripts = [vec![Op::Acquire { lock: 0, lease: Some(lease) }], vec![]];
        assert_eq!(kind(with_check.clone(), &scripts), Some(FailureKind::BadSetup));
    }
}

#[test]
fn a_test_stops_at_its_limit_and_proves_nothing() {
    let mut search = Search::new(plan(Policy::Any, &PLAIN)).expect("the plan is valid");
    let polls = vec![Op::Read { row: 0 }; 90_000];
    let scripts = [[vec![write(1)], polls].concat(), vec![READ]];
    while let Some(mut trial) = search.next_trial() {
        drive(&mut trial, &scripts, &PLAIN);
        search.judge(&trial, None, &Names(&PLAIN)).expect("only one worker writes");
    }
    assert_eq!(search.finish().map_err(|failure| failure.kind), Err(FailureKind::Stopped));
}

#[test]
fn a_pass_lists_what_was_not_tried_and_what_it_assumes() {
    let (plan, scripts) = late_write(Policy::Any);
    let plan = Plan { allowed: Harm::ALL.to_vec(), has_check: false, ..plan };
    let message = |faults: &[Fault]| {
        let plan = Plan { faults: faults.to_vec(), ..plan.clone() };
        search(plan, &scripts, &PLAIN, 0).expect("all harm is allowed").message
    };

    let plain = message(&[]);
    for words in ["two pauses", "and an hour", "crashes and lost replies", "latest read"] {
        assert!(plain.contains(words), "{words}: {plain}");
    }
    assert!(!plain.contains("a fault together with"), "{plain}");
    let with_crash = message(&[Fault::Crash]);
    for words in ["lost replies, and two crashes", "a fault together with an hour-long pause"] {
        assert!(with_crash.contains(words), "{words}: {with_crash}");
    }
}
