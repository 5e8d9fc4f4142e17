//! Compares jobs with a naive model that goes through time in steps of half a second.
//!
//! The model counts down what's left of each job, and compares all jobs with each other afterwards.

use fencelab::{time::Ms, timeline::parse, verdict::Property};
use proptest::prelude::*;
use std::collections::BTreeSet;

/// A line of the timeline. Times and lengths are in steps; crashes happen at odd ones, all else at even ones, so that
/// the order of lines at one moment doesn't matter.
#[derive(Clone, Copy, Debug)]
enum Act {
    Work { length: u32, lock: usize, task: Option<usize> },
    Pause(u32),
    Crash(u32),
}

const CLIENTS: [&str; 3] = ["A", "B", "C"];
const LOCKS: [&str; 2] = ["L", "M"];
const STEP: u32 = 500;

struct Job {
    client: usize,
    lock: usize,
    task: Option<usize>,
    left: u32,
    /// Every step between its start and its end, pauses included.
    steps: BTreeSet<u32>,
    from: u32,
    until: Option<u32>,
    finished: bool,
}

#[derive(Default)]
struct Client {
    away_until: Option<u32>,
    crashed: bool,
    put_off: Vec<Act>,
}

#[derive(Default)]
struct Model {
    clients: [Client; CLIENTS.len()],
    jobs: Vec<Job>,
}

impl Model {
    fn act(&mut self, now: u32, client: usize, act: Act) {
        let state = &mut self.clients[client];
        match act {
            Act::Crash(length) => {
                *state =
                    Client { away_until: Some(now + length), crashed: true, put_off: Vec::new() };
                let own = self.jobs.iter_mut().filter(|job| job.client == client);
                own.filter(|job| job.until.is_none()).for_each(|job| job.until = Some(now));
            }
            _ if state.crashed => {}
            _ if state.away_until.is_some() => state.put_off.push(act),
            Act::Pause(length) => state.away_until = Some(now + length),
            Act::Work { length, lock, task } => self.jobs.push(Job {
                client,
                lock,
                task,
                left: length,
                steps: BTreeSet::new(),
                from: now,
                until: None,
                finished: false,
            }),
        }
    }

    fn run(lines: &[(u32, usize, Act)]) -> Self {
        let mut model = Self::default();
        for now in 0..600 {
            for job in model.jobs.iter_mut().filter(|job| job.until.is_none() && job.left == 0) {
                (job.until, job.finished) = (Some(now), true);
            }
            for client in 0..CLIENTS.len() {
                if model.clients[client].away_until == Some(now) {
                    let back = std::mem::take(&mut model.clients[client]);
                    back.put_off.into_iter().for_each(|act| model.act(now, client, act));
                }
            }
            for (_, client, act) in lines.iter().filter(|(at, ..)| *at == now) {
                model.act(now, *client, *act);
            }
            for job in model.jobs.iter_mut().filter(|job| job.until.is_none()) {
                job.steps.insert(now);
                job.left -= u32::from(model.clients[job.client].away_until.is_none());
            }
        }
        model
    }

    /// When a job was started that ran twice.
    fn repeats(&self) -> BTreeSet<Ms> {
        let mut times = BTreeSet::new();
        for (place, one) in self.jobs.iter().enumerate() {
            for other in &self.jobs[place + 1..] {
                let at_once = one.lock == other.lock
                    && one.client != other.client
                    && (one.task == other.task || one.task.is_none() || other.task.is_none())
                    && !one.steps.is_disjoint(&other.steps);
                let crashed = !one.finished && one.until.is_some_and(|until| until <= other.from);
                let again = one.task.is_some() && one.task == other.task && !crashed;
                if at_once || again {
                    times.insert(Ms(other.from * STEP));
                }
            }
        }
        times
    }
}

fn line() -> impl Strategy<Value = (u32, usize, Act)> {
    let act = prop_oneof![
        4 => (1..12_u32, 0..LOCKS.len(), prop::option::of(0..3_usize))
            .prop_map(|(length, lock, task)| Act::Work { length: 2 * length, lock, task }),
        3 => (1..8_u32).prop_map(|length| Act::Pause(2 * length)),
        1 => (1..5_u32).prop_map(|length| Act::Crash(2 * length)),
    ];
    (0..25_u32, 0..CLIENTS.len(), act).prop_map(|(at, client, act)| {
        (2 * at + u32::from(matches!(act, Act::Crash(_))), client, act)
    })
}

fn printed((at, client, act): &(u32, usize, Act)) -> String {
    let ms = |steps: u32| format!("{}ms", steps * STEP);
    let act = match *act {
        Act::Work { length, lock, task } => {
            let task = task.map_or_else(String::new, |task| format!(" task t{task}x"));
            format!("work {} under {}{task}", ms(length), LOCKS[lock])
        }
        Act::Pause(length) => format!("pause {}", ms(length)),
        Act::Crash(length) => format!("crash {}", ms(length)),
    };
    format!("{} {} {act}\n", ms(*at), CLIENTS[*client])
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 512, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn jobs_take_as_long_as_their_clients_run(mut lines in prop::collection::vec(line(), 0..14)) {
        lines.sort_by_key(|(at, ..)| *at);
        let text = lines.iter().fold("lock L\nlock M\n".to_owned(), |text, line| text + &printed(line));
        let parsed = parse(&text);
        prop_assert!(parsed.is_readable(), "{text}\n{:?}", parsed.diagnostics);
        let run = fencelab::run(&parsed.timeline);
        let model = Model::run(&lines);

        let name = |client: usize| CLIENTS[client].to_owned();
        let mut expected: Vec<_> = model.jobs.iter()
            .map(|job| (job.from * STEP, name(job.client), job.until.map(|until| until * STEP), job.finished))
            .collect();
        let cast = &parsed.timeline.cast;
        let mut found: Vec<_> = run.jobs.iter()
            .map(|job| (job.from.0, cast.client(job.client).to_string(), Some(job.until.0), job.finished))
            .collect();
        expected.sort();
        found.sort();
        prop_assert_eq!(found, expected, "{}", text);

        let verdict = run.verdicts.iter().find(|it| it.property == Property::JobRanTwice);
        let times: BTreeSet<Ms> = verdict.expect("each is judged").violations.iter().map(|it| it.at).collect();
        prop_assert_eq!(times, model.repeats(), "{}", text);
    }
}
