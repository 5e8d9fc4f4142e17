//! An edit moves the lines that depend on its number, and no others.

use crate::{random, support::fixtures};
use fencelab::{
    edit::{
        drag::{
            Handle, HandleKind,
            HandleKind::{JobEnd, LeaseEnd, PauseEnd, Start},
            handles,
        },
        reschedule::{Rescheduled, Rescheduler},
    },
    run,
    time::Ms,
    timeline::parse,
};
use proptest::{prelude::*, sample::Index, test_runner::RngSeed};

const PAUSED: &str =
    r#"0s A acquire; 1s A pause 15s; 11s B acquire; 13s B write "new"; 16s A write "old""#;

fn story(lock: &str, steps: &str) -> String {
    format!("lock L {lock}\nstore S\n{}\n", steps.replace("; ", "\n"))
}

fn rescheduler(text: &str, kind: HandleKind, in_line: &str) -> (Rescheduler, Handle) {
    let parsed = parse(text);
    assert!(parsed.is_readable(), "{:?}", parsed.diagnostics);
    let run = run(&parsed.timeline);
    let is_meant = |handle: &Handle| {
        handle.kind == kind && parsed.whole_line(handle.line).of(text).contains(in_line)
    };
    let handle =
        handles(&parsed.timeline, &run).into_iter().find(is_meant).expect("it has that handle");
    (Rescheduler::new(&parsed, &run, &handle), handle)
}

fn set(text: &str, kind: HandleKind, in_line: &str, value: &str) -> Rescheduled {
    rescheduler(text, kind, in_line).0.set(value.parse().expect("a time"))
}

/// When each line starts, and how the story ends.
fn told(text: &str) -> String {
    let parsed = parse(text);
    assert!(parsed.is_readable(), "{text}");
    let run = run(&parsed.timeline);
    let starts: Vec<String> = run.starts.iter().map(ToString::to_string).collect();
    format!("{}: {}", starts.join(" "), run.outcome.as_text())
}

fn after(steps: &str, kind: HandleKind, in_line: &str, value: &str) -> String {
    told(&set(&story("lease 10s", steps), kind, in_line, value).text)
}

#[test]
fn a_longer_lease_moves_the_next_holder_and_not_the_old_one() {
    let text = story("lease 10s", PAUSED);
    let longer = set(&text, LeaseEnd, "lease", "60s");
    assert_eq!(told(&longer.text), "0s 1s 61s 63s 16s: in-order");
    let moved: Vec<_> = longer.moved.iter().map(|moved| (moved.line, moved.to)).collect();
    assert_eq!(moved, [(4, Ms(61_000)), (5, Ms(63_000))]);
    assert_eq!(set(&longer.text, LeaseEnd, "lease", "10s").text, text);
}

#[test]
fn a_shorter_lease_a_shorter_pause_and_a_later_second_client() {
    assert_eq!(after(PAUSED, LeaseEnd, "lease", "3s"), "0s 1s 4s 6s 16s: overwritten");
    assert_eq!(after(PAUSED, PauseEnd, "pause", "5s"), "0s 1s 11s 13s 6s: in-order");
    assert_eq!(after(PAUSED, Start, "B acquire", "20s"), "0s 1s 20s 22s 16s: let-in");
    assert_eq!(after(PAUSED, Start, "B write", "17s"), "0s 1s 11s 17s 16s: let-in");
}

#[test]
fn a_client_that_now_asks_too_early_sends_no_write() {
    let text =
        "lock L\nstore S\n0s A acquire\n2s A write \"a\"\n11s B acquire\n13s B writes \"b\"\n";
    let early = set(text, Start, "B acquire", "5s").text;
    assert!(early.ends_with("5s B acquire\n7s B check then write \"b\"\n"), "{early}");
    assert_eq!(run(&parse(&early).timeline).messages.len(), 1);

    let meant = text.replace("11s", "9s");
    assert!(!set(&meant, Start, "B acquire", "5s").text.contains("check"));
}

#[test]
fn all_that_follows_a_job_moves_with_it_and_a_release_ends_the_wait() {
    let steps = r#"0s A acquire; 1s A work 14s; 11s B acquire; 12s B write "b"; 16s A write "a"; 17s A release"#;
    assert_eq!(after(steps, JobEnd, "work", "2s"), "0s 1s 6s 7s 4s 5s: in-order");
    assert_eq!(after(steps, LeaseEnd, "lease", "60s"), "0s 1s 18s 19s 16s 17s: in-order");
    let at_once = steps.replace("11s B", "10s B");
    assert_eq!(after(&at_once, LeaseEnd, "lease", "60s"), "0s 1s 17.1s 19.1s 16s 17s: in-order");
}

#[test]
fn a_pause_within_a_job_moves_what_follows_the_job() {
    let steps = r#"0s A acquire; 0s A work 5s; 2s A pause 20s; 11s B acquire; 12s B write "b"; 25s A write "a""#;
    assert_eq!(after(steps, PauseEnd, "pause", "1s"), "0s 0s 2s 11s 12s 6s: in-order");
}

#[test]
fn a_release_never_overtakes_its_clients_write() {
    let steps = r#"0s A acquire; 0s A work 8s; 7s A write "a"; 8s A release"#;
    assert_eq!(after(steps, JobEnd, "work", "1s"), "0s 0s 7s 7s: in-order");
}

#[test]
fn a_renewal_that_is_now_in_time_makes_the_next_holder_wait() {
    let steps = r#"0s A acquire; 3s A renew; 4s A pause 19s; 6s A renew; 7s A write "a"; 14s B acquire; 15s B write "b""#;
    assert_eq!(after(steps, PauseEnd, "pause", "4s"), "0s 3s 4s 6s 7s 19s 20s: in-order");
    assert_eq!(after(steps, LeaseEnd, "lease", "2s"), "0s 3s 4s 6s 7s 3s 4s: overwritten");
}

#[test]
fn each_holder_of_a_chain_moves_but_a_latecomer_only_if_it_has_to() {
    let steps = "0s A acquire; 11s B acquire; 22s C acquire; 25s S restart; 100s D acquire";
    assert_eq!(after(steps, LeaseEnd, "lease", "20s"), "0s 21s 42s 25s 100s: no-writes");
    assert_eq!(after(steps, LeaseEnd, "lease", "60s"), "0s 61s 122s 25s 183s: no-writes");
}

#[test]
fn a_client_that_came_long_after_the_lease_keeps_its_time() {
    let steps = "0s A acquire; 15s B acquire";
    assert_eq!(after(steps, LeaseEnd, "lease", "12s"), "0s 15s: no-writes");
    assert_eq!(after(steps, LeaseEnd, "lease", "5s"), "0s 15s: no-writes");
}

#[test]
fn a_scheduled_job_keeps_its_time_and_is_skipped_under_a_longer_lease() {
    let steps = "0s A acquire; 0s A work 16s task t; 12s B acquire; 12s B work 16s task t";
    let text = story("lease 10s", steps);
    let longer = set(&text, LeaseEnd, "lease", "20s").text;
    assert_eq!(longer, text.replace("10s", "20s"));
    assert_eq!(run(&parse(&longer).timeline).outcome.impact().as_text(), "fine");
}

#[test]
fn a_release_after_an_abandoned_job_stays_when_the_job_gets_to_finish() {
    let text = story("lease 10s", "0s A acquire; 0s A work 16s while held; 16s A release");
    assert_eq!(set(&text, LeaseEnd, "lease", "20s").moved, []);
}

#[test]
fn another_lock_is_left_alone() {
    let steps =
        "lock M lease 10s; 0s A acquire L; 0s C acquire M; 11s B acquire L; 12s D acquire M";
    assert_eq!(after(steps, LeaseEnd, "lock L", "30s"), "0s 0s 31s 12s: no-writes");
}

#[test]
fn a_queued_request_stays_and_what_follows_its_grant_moves() {
    let text = story("lease 10s queue", r#"0s A acquire; 2s B acquire; 11s B write "b""#);
    assert_eq!(told(&set(&text, LeaseEnd, "lease", "30s").text), "0s 2s 31s: in-order");
}

#[test]
fn denied_tries_stay_within_the_lease_and_hours_stay_hours() {
    let text = story("lease 8h", "0s A acquire; 5s B acquire; 6h B acquire; 8h1s B acquire");
    let shorter = story("lease 1h", "0s A acquire; 5s B acquire; 59m59s B acquire; 1h1s B acquire");
    assert_eq!(set(&text, LeaseEnd, "lease", "1h").text, shorter);
}

#[test]
fn a_line_gets_a_time_of_its_own_only_if_the_line_above_moves_differently() {
    let text = story(
        "lease 10s",
        r#"A acquire; A pause 15s; +10s B acquire; B write "b"; +4s A write "a""#,
    );
    let longer = story(
        "lease 60s",
        r#"A acquire; A pause 15s; 61s B acquire; B write "b"; 16s A write "a""#,
    );
    assert_eq!(set(&text, LeaseEnd, "lease", "60s").text, longer);

    let waiting = story("lease 10s", "t0 A acquire; t1 lease expires; t2 B acquire");
    assert_eq!(set(&waiting, LeaseEnd, "lease", "60s").text, waiting.replace("10s", "60s"));
    let timed = story("lease 10s", "0s A acquire; 10s lease expires; 10s B acquire");
    assert_eq!(set(&timed, LeaseEnd, "lease", "60s").text, timed.replace("10s", "60s"));
}

#[test]
fn headlines_along_a_handle_know_of_goals() {
    let text = "lock L\nstore S = 1\nalways S >= 0\n0s A acquire\n1s A work 5s\n6s A write -1\n11s B acquire\n12s B write -1 min 0\n";
    let parsed = parse(text);
    let (job, handle) = rescheduler(text, JobEnd, "work");
    let flips = job.flips(&run(&parsed.timeline), &handle);
    let to_missed_goal = flips.iter().filter(|flip| flip.after.as_text() == "goal-missed");
    let missed: Vec<Ms> = to_missed_goal.map(|flip| flip.value).collect();
    assert_eq!(missed, [Ms(11_001)]);
}

#[test]
fn each_flip_point_is_true_of_the_edited_text() {
    let mut count = 0;
    for (path, text) in [fixtures("truths"), fixtures("incidents")].concat() {
        let parsed = parse(&text);
        let run = run(&parsed.timeline);
        for handle in handles(&parsed.timeline, &run).iter().filter(|handle| handle.is_written()) {
            let rescheduler = Rescheduler::new(&parsed, &run, handle);
            let outcome =
                |value| fencelab::run(&parse(&rescheduler.set(value).text).timeline).outcome;
            for flip in rescheduler.flips(&run, handle) {
                let around = [flip.value.minus(Ms(1)), flip.value].map(outcome);
                assert_eq!(
                    around,
                    [flip.before, flip.after],
                    "{path}: {handle:?} at {}",
                    flip.value
                );
                count += 1;
            }
        }
    }
    assert!(count > 100, "{count}");
}

/// The lines of three clients, with their times, sorted by client. The last digit of a time is the client's own, since
/// the order of the text does decide between two lines of the same moment.
fn lines_by_client() -> impl Strategy<Value = Vec<(u32, String)>> {
    let step = random::word(&[
        "pause 3s",
        "pause 14s",
        "work 4s",
        "work 12s then release",
        "work 15s renewing every 3s",
        "crash 5s",
        "write \"x\"",
        "write +1 delay 2s",
        "read",
        "renew",
        "release",
        "acquire",
    ]);
    let client = (0..30u32, prop::collection::vec((1..9u32, step), 1..6));
    prop::collection::vec(client, 3).prop_map(|clients| {
        let mut lines = Vec::new();
        for ((first, steps), (name, digit)) in
            clients.into_iter().zip([("A", 0), ("B", 1), ("C", 3)])
        {
            let mut time = first * 1_000 + digit;
            lines.push((time, format!("{name} acquire")));
            for (gap, step) in steps {
                time += gap * 1_000;
                lines.push((time, format!("{name} {step}")));
            }
        }
        lines
    })
}

fn text_of(lines: &[(u32, String)]) -> String {
    let lines: Vec<String> =
        lines.iter().map(|(time, step)| format!("{time}ms {step} # was {time}.")).collect();
    story("lease 10s", &lines.join("\n"))
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(86), ..ProptestConfig::default() })]

    #[test]
    fn the_result_is_the_same_sorted_by_time_or_by_client(lines in lines_by_client(), seconds in 1..60u32) {
        let by_client = text_of(&lines);
        let mut sorted = lines;
        sorted.sort();
        let by_time = text_of(&sorted);

        let parsed = parse(&by_time);
        for handle in handles(&parsed.timeline, &run(&parsed.timeline)) {
            let line = parsed.whole_line(handle.line).of(&by_time);
            let value = Ms(seconds * 1_000 + handle.value.0 % 10);
            let [one, other] = [&by_time, &by_client].map(|text| {
                let edited = rescheduler(text, handle.kind, line).0.set(value).text;
                let mut lines: Vec<String> = edited.lines().map(str::to_owned).collect();
                lines.sort();
                lines
            });
            prop_assert_eq!(one, other, "{:?} in {}", handle.kind, line);
        }
    }

    #[test]
    fn any_story_stays_readable_and_only_the_listed_lines_move(text in random::timeline(), pick: Index, value in 1..90_000u32) {
        let parsed = parse(&text);
        let before = run(&parsed.timeline);
        let all = handles(&parsed.timeline, &before);
        prop_assume!(!all.is_empty());
        let handle = pick.get(&all);
        let edited = Rescheduler::new(&parsed, &before, handle).set(Ms(value));

        let reparsed = parse(&edited.text);
        prop_assert!(reparsed.is_readable(), "{}", edited.text);
        let after = run(&reparsed.timeline);
        for (index, line) in parsed.timeline.lines.iter().enumerate() {
            if line.number != handle.line && !line.statement.waits() {
                let moved = edited.moved.iter().find(|moved| moved.line == line.number);
                let expected = moved.map_or(before.starts[index], |moved| moved.to);
                prop_assert_eq!(after.starts[index], expected, "line {} of\n{}", line.number, edited.text);
            }
        }
    }
}
