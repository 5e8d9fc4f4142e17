//! Compares a job that renews its lock with a naive model that goes through time in steps of half a second.
//!
//! One client asks for the lock, hears the answer late, and starts its job then. It's paused once, and the lock is
//! revoked once, both at odd steps. All else is planned at even ones, so that the order of lines doesn't matter.

use fencelab::{sim::EventKind, time::Ms, timeline::parse};
use proptest::prelude::*;

const STEP: u32 = 500;
const LEASE: u32 = 20;

/// Times and lengths in steps.
#[derive(Clone, Copy, Debug)]
struct Scene {
    answered_at: u32,
    length: u32,
    interval: u32,
    while_held: bool,
    paused: (u32, u32),
    revoked_at: u32,
}

#[derive(Clone, Copy, PartialEq)]
enum Job {
    Waits,
    Runs { left: u32, renews_at: Option<u32> },
    Over,
}

#[derive(Default)]
struct Model {
    log: Vec<(Ms, &'static str)>,
    lease_until: u32,
    /// Until when the client believes that it holds the lock.
    belief: Option<u32>,
}

impl Model {
    fn note(&mut self, now: u32, what: &'static str) {
        self.log.push((Ms(now * STEP), what));
    }

    fn renew(&mut self, now: u32) {
        let valid = now < self.lease_until;
        self.note(now, if valid { "renewed" } else { "denied" });
        self.belief = valid.then_some(now + LEASE);
        self.lease_until = self.belief.unwrap_or(self.lease_until);
    }

    fn run(scene: Scene) -> Vec<(Ms, &'static str)> {
        let mut model = Self { lease_until: LEASE, ..Self::default() };
        let (mut job, mut heard) = (Job::Waits, false);
        let wakes_at = scene.paused.0 + scene.paused.1;
        for now in 0..400 {
            if now < scene.paused.0 || now >= wakes_at {
                // Who wakes does what it was about to do before it looks at the clock.
                let looks_first = now != wakes_at;
                if looks_first {
                    model.belief = model.belief.filter(|until| now < *until);
                }
                if !heard && now >= scene.answered_at {
                    (heard, model.belief) = (true, Some(now + LEASE));
                }
                if let Job::Runs { left, renews_at } = &mut job {
                    let lost = scene.while_held && model.belief.is_none();
                    if !lost && *left > 0 && renews_at.is_some_and(|at| at <= now) {
                        if model.belief.is_some() {
                            model.renew(now);
                        }
                        *renews_at = model.belief.map(|_| now + scene.interval);
                    }
                }
                model.belief = model.belief.filter(|until| now < *until);
                let lost = scene.while_held && model.belief.is_none();
                job = match job {
                    Job::Waits if heard && lost => {
                        model.note(now, "skipped");
                        Job::Over
                    }
                    Job::Waits if heard => {
                        model.note(now, "started");
                        Job::Runs { left: scene.length, renews_at: Some(now + scene.interval) }
                    }
                    Job::Runs { .. } if lost => {
                        model.note(now, "stopped");
                        Job::Over
                    }
                    Job::Runs { left: 0, .. } => {
                        model.note(now, "done");
                        Job::Over
                    }
                    _ => job,
                };
                if let Job::Runs { left, .. } = &mut job {
                    *left -= 1;
                }
            }
            if now == scene.revoked_at {
                model.lease_until = model.lease_until.min(now);
            }
        }
        model.log
    }
}

fn scene() -> impl Strategy<Value = Scene> {
    let pause = (0..30_u32, 1..20_u32).prop_map(|(from, length)| (2 * from + 1, 2 * length));
    (0..14_u32, 1..40_u32, 1..12_u32, any::<bool>(), pause, 0..80_u32).prop_map(
        |(answered_at, length, interval, while_held, paused, revoked_at)| Scene {
            answered_at: 2 * answered_at,
            length: 2 * length,
            interval: 2 * interval,
            while_held,
            paused,
            revoked_at: 2 * revoked_at + 1,
        },
    )
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 2048, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_job_waits_for_its_lock_renews_it_and_stops_without_it(scene in scene()) {
        let ms = |steps: u32| steps * STEP;
        let held = if scene.while_held { "while held" } else { "" };
        let mut lines = [
            (scene.paused.0, format!("A pause {}ms", ms(scene.paused.1))),
            (scene.revoked_at, "L revoke".to_owned()),
        ];
        lines.sort();
        let mut text = format!(
            "lock L  lease {}ms\n0s A acquire reply delay {}ms\n0s A work {}ms renewing every {}ms {held}\n",
            ms(LEASE), ms(scene.answered_at), ms(scene.length), ms(scene.interval),
        );
        for (at, line) in lines {
            text += &format!("{}ms {line}\n", ms(at));
        }
        let parsed = parse(&text);
        prop_assert!(parsed.is_readable(), "{text}\n{:?}", parsed.diagnostics);
        let run = fencelab::run(&parsed.timeline);
        let found: Vec<_> = run.events.iter().filter_map(|event| {
            let what = match event.kind {
                EventKind::JobStarted { .. } => "started",
                EventKind::JobSkipped { .. } => "skipped",
                EventKind::JobEnded { finished: true, .. } => "done",
                EventKind::JobEnded { .. } => "stopped",
                EventKind::Renewed { .. } => "renewed",
                EventKind::RenewDenied { .. } => "denied",
                _ => return None,
            };
            Some((event.at, what))
        }).collect();
        prop_assert_eq!(found, Model::run(scene), "{}", text);
    }
}
