//! No script passes because its lease never expired.

use crate::{assert_broken, assert_safe, checked, explored, graded, says};
use fencelab::explore::Answer;
use fencelab_sql::{Hint, Settings};
use proptest::{prelude::*, sample::select, test_runner::RngSeed};

const CRON: &str = include_str!("../../../../tests/cases/timeouts/cron-14-of-15.broken.sql");
const OWN_CLOCK: &str = include_str!("../../../../tests/cases/timeouts/own-clock.refused.sql");
const SLOT: &str =
    include_str!("../../../../tests/cases/timeouts/never-expires.postgresql.holds.sql");
const ONCE_A_DAY: &str = include_str!("../../../../tests/cases/claims/once-a-day.holds.sql");
const NEXT_RUN: &str = include_str!("../../../../tests/cases/claims/next-run.holds.sql");

/// Each with its ticks in a second. The last one comes from the workers' lines.
const CLOCKS: [(&str, u64); 3] = [(":now", 1), (":now * 1000", 1000), (":now_ms", 1000)];

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 48,
        rng_seed: RngSeed::Fixed(89),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn only_a_fence_passes_whatever_the_durations_and_the_clock(
        lease in prop_oneof![1..90_u64, 90..4000_u64, 4000..3_000_000_u64],
        margin in prop_oneof![Just(2_u64), 2..90_u64, 90..100_000_u64],
        (clock, ticks) in select(&CLOCKS[..]),
        comparison in select(&["<", "<="][..]),
        is_due in any::<bool>(),
    ) {
        let period = (lease + margin) * ticks;
        let first_run = if is_due { "0".to_owned() } else { format!(":now * {ticks} + {period}") };
        let unfenced = CRON
            .replace("(1, :now,", "(1, FIRST_RUN,")
            .replace("until_at < ", &format!("until_at {comparison} "))
            .replace(":now", clock)
            .replace("+ 840 ", &format!("+ {} ", lease * ticks))
            .replace("+ 900,", &format!("+ {period},"))
            .replace("FIRST_RUN", &first_run)
            .replace("A, B", "A, B: now_ms = 1900000000000");
        let fenced = unfenced.replace("0 WHERE id = 1;", "0 WHERE id = 1 AND token = :token;");

        let expected = if clock == ":now_ms" { [Answer::NothingToBreak; 2] } else { [Answer::Broken, Answer::Safe] };
        for (text, expected) in [unfenced, fenced].iter().zip(expected) {
            let report = explored(text);
            prop_assert_eq!(report.answer, expected, "{}\n{}", text, says(&report));
        }
    }
}

#[test]
fn a_lease_just_below_its_period_is_named() {
    for text in [CRON, &CRON.replace("(1, :now,", "(1, :now + 900,")] {
        let said = says(&explored(text));
        assert!(said.starts_with("It can go wrong if A is paused for more than 14 min."), "{said}");
    }
}

#[test]
fn another_worker_may_insert_the_lock() {
    let insert = "INSERT INTO cron VALUES (1, :now, 0, 0);";
    let text = CRON
        .replace(insert, "")
        .replace("-- result", &format!("-- worker Init\n{insert}\n-- result"));
    assert_broken(&explored(&text));
}

#[test]
fn a_takeover_is_found_just_before_an_offer_ends() {
    let text = OWN_CLOCK
        .replace(":now_ms + 30000", ":now + 840")
        .replace(":now_ms", ":now AND :now < 1800000845");
    assert_broken(&explored(&text));
}

#[track_caller]
fn assert_never_expires(text: &str, advice: &str) {
    let report = explored(text);
    let said = says(&report);
    assert_eq!(report.doubt.map(|doubt| doubt.kind.code()), Some("never-expired"), "{said}");
    assert!(said.contains("lease never expired in this check") && said.contains(advice), "{said}");
}

#[test]
fn a_lease_that_never_expires_proves_nothing() {
    for condition in [
        "until_at < :now_ms",
        "(owner IS NULL OR :now_ms>=until_at)",
        "COALESCE(lease.until_at, 0) + 1 <= :now_ms",
        "NOT (until_at BETWEEN :now_ms AND :now_ms + 60000)",
    ] {
        assert_never_expires(&OWN_CLOCK.replace("until_at < :now_ms", condition), "`:now * 1000`");
    }
    let read_first = OWN_CLOCK
        .replace("UPDATE lease SET owner = :me", "SELECT until_at AS ends, token AS seen FROM lease WHERE id = 1;\nUPDATE lease SET owner = :me")
        .replace("until_at < :now_ms", "token = :seen AND :ends < :now_ms");
    assert_never_expires(&read_first, "`until_at`");
    let confirmed = OWN_CLOCK.replace(
        "-- takes",
        "-- 0 rows is fine\nSELECT 1 FROM lease WHERE id = 1 AND owner = :me; -- takes",
    );
    assert_never_expires(&confirmed, "`until_at` on line 7");
    let mixed_units = OWN_CLOCK.replace(":now_ms +", ":now * 1000 +").replace(":now_ms", ":now");
    assert_never_expires(&mixed_units, "in one unit");

    assert_broken(&explored(&OWN_CLOCK.replace(":now_ms", ":now * 1000")));
    assert_broken(&explored(&OWN_CLOCK.replace("1700000000500", "1700000031000")));
}

#[test]
fn a_lock_without_a_deadline_needs_no_takeover() {
    assert_safe(&explored(SLOT));
    assert_safe(&explored(&SLOT.replace("used + 1", "used + :most")));
    assert_safe(&explored(&OWN_CLOCK.replace("until_at < :now_ms", "owner IS NULL AND token < 9")));
}

#[test]
fn a_grant_that_commits_with_its_write_needs_no_takeover() {
    let text = OWN_CLOCK
        .replace("UPDATE lease SET owner = :me", "BEGIN; UPDATE lease SET owner = :me")
        .replace(":v WHERE id = 1;", ":v WHERE id = 1; COMMIT;");
    assert_safe(&explored(&text));
}

#[test]
fn qualified_answers_and_grades_stay() {
    let short = Settings { short_pauses: true, ..Settings::default() };
    for report in [
        checked(OWN_CLOCK, None, short).expect("it runs"),
        explored(&OWN_CLOCK.replace("now_ms", "now")),
    ] {
        assert!(says(&report).starts_with("Safe only as long as"), "{}", says(&report));
    }
    let homework = format!("-- no lock\n{OWN_CLOCK}");
    assert_safe(&graded(&homework, &homework));
}

#[track_caller]
fn assert_is_no_lease(text: &str) {
    let report = explored(text);
    assert_safe(&report);
    assert_eq!(report.hints, [Hint::NeverExpires(4)], "{text}");
}

#[test]
fn a_day_or_a_term_is_no_lease() {
    for condition in
        ["last_day < :day", ":day > job.last_day", "(last_day IS NULL OR last_day<:day)"]
    {
        assert_is_no_lease(&ONCE_A_DAY.replace("last_day < :day", condition));
    }
    for (plain, computed) in
        [("= :day", "= :day + 1"), ("< :day", "+ 0 < :day"), (":day", ":day + 1")]
    {
        assert_never_expires(&ONCE_A_DAY.replace(plain, computed), "a day or a term");
    }
}

#[test]
fn a_flag_that_only_its_holder_resets_is_no_lease() {
    for test in [
        "running = 0",
        "(0 = job.running)",
        "running <> 1",
        "running IN (0, 2)",
        "NOT (running = 1)",
    ] {
        assert_is_no_lease(&NEXT_RUN.replace("AND running = 0", &format!("AND {test}")));
    }

    let own_clock = NEXT_RUN.replace(":now", ":time").replace("A, B", "A, B: time = 5");
    assert_is_no_lease(&own_clock);
    for test in
        ["(running = 0 OR n = 0)", "running IN (0, 1)", "running <> 2", "running < 2", "n = 0"]
    {
        assert_never_expires(
            &own_clock.replace("AND running = 0", &format!("AND {test}")),
            "`run_at`",
        );
    }
    let reap = "UPDATE job SET running = 0 WHERE id = 1 AND run_at < :time; -- 0 rows is fine";
    assert_never_expires(&format!("{own_clock}-- worker Reaper: time = 5\n{reap}"), "`run_at`");
    assert_never_expires(&own_clock.replace("time = 5", &format!("time = 5\n{reap}")), "`run_at`");
}

#[test]
fn a_lease_with_half_a_clock_proves_nothing() {
    for text in [
        include_str!("../../../../tests/cases/claims/half-clock.refused.sql"),
        include_str!("../../../../tests/cases/claims/locked-at.refused.sql"),
        include_str!("../../../../tests/cases/claims/reaper.refused.sql"),
    ] {
        assert_never_expires(text, "`:now`");
    }
}
