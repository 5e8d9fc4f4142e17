//! What a run costs as it grows, from 10 events to 100,000.

use fencelab::timeline::parse;
use std::{
    hint::black_box,
    time::{Duration, Instant},
};

/// How long each piece of work is repeated.
const REPEAT_FOR: Duration = Duration::from_secs(2);

/// The scene of all lines: a fence at a gateway, and a store behind it.
const SCENE: &str = "\
lock  L     lease 2s   tokens from 41
store Gate  accepts token >= seen  forwards to Db after 10ms
store Db    accepts any
step 500ms
";

/// Ten lines that use what timelines use most. Each write is seen at two stores, twice.
const ROUND: &str = "\
A acquire
A write \"a1\" to Gate copy after 300ms
A write \"a2\" to Gate copy after 300ms
A write \"a3\" to Gate row X copy after 300ms
A pause 2s
A write \"late\" to Gate copy after 300ms
+3s B acquire
B write \"b1\" to Gate copy after 300ms
B write \"b2\" to Gate copy after 300ms
B write \"b3\" to Gate row X copy after 300ms
";

fn rounds(rounds: usize) -> String {
    format!("{SCENE}{}", ROUND.repeat(rounds))
}

/// A text whose run has about so many events: whole rounds, one after the other.
fn text(events: usize) -> String {
    let events_of = |count| fencelab::run(&parse(&rounds(count)).timeline).events.len();
    let per_round = events_of(20) - events_of(19);
    rounds(events.div_ceil(per_round))
}

/// Repeats the work, and returns its median time in microseconds.
fn median<T>(work: impl Fn() -> T) -> f64 {
    let end = Instant::now() + REPEAT_FOR;
    let mut times = Vec::new();
    while Instant::now() < end {
        let start = Instant::now();
        black_box(work());
        times.push(start.elapsed());
    }
    times.sort();
    times[times.len() / 2].as_secs_f64() * 1e6
}

fn main() {
    println!("  events  parse, µs    run, µs");
    for wanted in [10, 100, 1_000, 10_000, 100_000] {
        let text = text(wanted);
        let timeline = parse(&text).timeline;
        let run = fencelab::run(&timeline);
        let events = run.events.len();
        assert!(!run.cut && events * 4 >= wanted * 3, "{events} events");

        let parsing = median(|| parse(black_box(&text)));
        let running = median(|| fencelab::run(black_box(&timeline)));
        println!("{events:>8} {parsing:>10.1} {running:>10.1}");
    }
}
