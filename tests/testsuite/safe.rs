//! What it takes for the explorer to call a text safe: goals, harm, `allow` lines, unused reads and clocks.

use crate::{orders::check_all, short};
use fencelab::{
    explore::{
        Answer, Caveat, Explorer, Options, Problem, Reason, Report,
        game::{Stake, Terms},
    },
    timeline::{ast::Property, parse},
    wording::{self, Lang},
};
use proptest::sample::select;
use std::ops::ControlFlow;

const HIDDEN_HARM: &str = include_str!("../cases/verdicts/goal-hides-harm.broken.tl");
const UNUSED_READ: &str = include_str!("../cases/verdicts/unused-read.refused.tl");
const LOST: Problem = Problem::Property(Property::AcknowledgedWriteLost);

fn report_by(explorer: Explorer, text: &str) -> Report {
    explorer.report(&parse(text), &mut |_| ControlFlow::Continue(())).expect(text)
}

fn report(text: &str) -> Report {
    report_by(Explorer::new(Options { states_max: 20_000, ..Options::default() }), text)
}

fn with_short_pauses(text: &str) -> Report {
    report_by(Explorer::new(Options { short_pauses: true, ..Options::default() }), text)
}

fn sentence(report: &Report) -> String {
    wording::report::long_answer(report, Lang::En)
}

#[test]
fn a_further_goal_never_makes_a_program_safer() {
    let goals = select(vec!["always S >= -9", "finally S >= 0", "finally T <= 2", "always T = 0"]);
    check_all((short::program(), goals), (15, 5), |(text, goal)| {
        let before = report(&text).answer;
        let after = report(&format!("{text}{goal}\n")).answer;
        let is_safer = match before {
            Answer::Broken => after != Answer::Broken,
            Answer::Stopped | Answer::NothingToBreak => after == Answer::Safe,
            Answer::Safe => false,
        };
        if is_safer {
            return Err(format!("{before}, but {after} with `{goal}`:\n{text}"));
        }
        Ok(before == Answer::Broken)
    });
}

#[test]
fn a_safe_program_does_only_the_harm_that_it_allows() {
    check_all(short::program(), (15, 8), |text| {
        let before = report(&text);
        let misses_goal = |problem| matches!(problem, Problem::Goal(_));
        if before.answer == Answer::Safe && !before.harm.is_empty() {
            return Err(format!("safe with {:?}:\n{text}", before.harm));
        }
        let Some((last, others)) = before.broken.split_last() else { return Ok(false) };
        if misses_goal(last.problem) || !before.complete {
            return Ok(false);
        }

        let mut allowing = text;
        allowing.extend(others.iter().map(|harm| format!("allow {}\n", harm.problem.as_text())));
        let all_but_one = report(&allowing).answer;
        allowing += &format!("allow {}\n", last.problem.as_text());
        let all = report(&allowing).answer;
        if all_but_one != Answer::Broken || all == Answer::Broken {
            return Err(format!("{all}, and without the last line {all_but_one}:\n{allowing}"));
        }
        Ok(true)
    });
}

#[test]
fn harm_breaks_a_design_whose_goals_hold_until_a_line_allows_it() {
    let broken = report(HIDDEN_HARM);
    assert_eq!((broken.answer, broken.broken[0].problem), (Answer::Broken, LOST));
    assert_eq!(broken.caveats, [Caveat::GoalsHold(vec![LOST])]);
    assert!(sentence(&broken).contains("add `allow acknowledged-write-lost`."));

    let allowed = report(&format!("{HIDDEN_HARM}allow acknowledged-write-lost\n"));
    assert_eq!((allowed.answer, allowed.harm[0].problem), (Answer::Safe, LOST));
    assert!(sentence(&allowed).ends_with(
        "`finally Total >= 1` holds. Allowed: acknowledged write lost (`allow acknowledged-write-lost`)."
    ));
}

#[test]
fn an_example_of_harm_misses_no_goal_that_holds() {
    let text = "lock L\nstore N\nworker A, B:\n  acquire\n  work 4s\n  write +1\nfinally N = 2\n";
    let example = report(text).broken.remove(0);
    assert_eq!(example.problem, Problem::Property(Property::JobRanTwice));
    assert_eq!(fencelab::run(&parse(&example.text).timeline).missed_goals, []);
}

#[test]
fn a_missed_goal_leads_the_answer_and_no_line_allows_it() {
    let text = HIDDEN_HARM.replace(">= 1", "= 2");
    for text in [text.clone(), text + "allow acknowledged-write-lost\n"] {
        let report = report(&text);
        assert_eq!((report.broken[0].problem, report.harm[0].problem), (Problem::Goal(0), LOST));
    }
}

#[test]
fn a_claim_does_not_call_the_harm_that_refutes_it_allowed() {
    let stake = Stake::Property(Property::AcknowledgedWriteLost);
    let explorer = Explorer::for_claim(&Terms::new(stake, false, Vec::new()), 20_000);
    let report = report_by(explorer, &format!("{HIDDEN_HARM}allow acknowledged-write-lost\n"));
    assert_eq!((report.answer, report.caveats), (Answer::Broken, Vec::new()));
}

#[test]
fn an_exercise_keeps_to_its_goals_and_to_its_writes_as_written() {
    let explorer = Explorer::new(Options::default()).for_exercise();
    for text in [HIDDEN_HARM, UNUSED_READ] {
        assert_eq!(report_by(explorer, text).answer, Answer::Safe, "{text}");
    }
}

#[test]
fn a_goal_that_nothing_endangers_puts_no_timeline_to_the_test() {
    let alone = "lock L\nstore S\n0s A acquire\n1s A write \"a\"\n";
    for goal in ["", "finally S != \"b\"", "finally S = \"a\""] {
        let text = format!("{alone}{goal}\n");
        assert_eq!(report(&text).reason, Some(Reason::NoLateWrite), "{text}");
    }
}

#[test]
fn a_value_that_is_set_after_an_unused_read_is_tried_both_ways() {
    let doubtful = report(UNUSED_READ);
    assert_eq!(doubtful.reason, Some(Reason::UnusedRead));
    let unused = doubtful.from_read.expect("it names the read");
    assert_eq!((unused.line, unused.problem), (5, LOST));
    assert_eq!(unused.text, UNUSED_READ.replace("\"merged\"", "\"merged\" from read"));
    assert_eq!(report(&unused.text).answer, Answer::Broken);

    for (old, new, answer) in [
        ("  read\n", "", Answer::Safe),
        ("  read\n", "  raise\n  read\n", Answer::Safe),
        ("write \"merged\"", "write +1", Answer::Safe),
        ("write \"merged\"", "if empty: write \"merged\"", Answer::Safe),
        ("  release\n", "  write \"more\" from read\n", Answer::NothingToBreak),
        ("  release\n", "  read\n  if empty: stop\n", Answer::NothingToBreak),
        (
            "  write \"merged\"",
            "  check\n  if granted: write \"merged\"  # why",
            Answer::NothingToBreak,
        ),
    ] {
        let text = UNUSED_READ.replace(old, new);
        assert_eq!(report(&text).answer, answer, "{text}");
    }
}

#[test]
fn a_wrong_clock_of_a_client_that_is_no_worker_proves_nothing_and_costs_no_marks() {
    let text =
        "lock L\nclient web-1 rate 90%\nworker web-01, web-02:\n  acquire\n  work 40s while held\n";
    assert_eq!(with_short_pauses(text).reason, Some(Reason::IdleClient));
    assert_eq!(with_short_pauses(&text.replace("web-1 ", "web-01 ")).answer, Answer::Broken);

    let grader = Explorer::new(Options { short_pauses: true, ..Options::default() }).for_exercise();
    assert_eq!(report_by(grader, text).answer, Answer::Safe);
}

#[test]
fn the_search_adds_no_jump_of_a_clock() {
    check_all(short::timeline(), (10, 20), |text| {
        let options = Options { short_pauses: true, states_max: 20_000, ..Options::default() };
        let report = report_by(Explorer::new(options), &text);
        let jumps = |text: &str| text.matches(" clock +").count();
        let mut findings = report.broken.iter().chain(&report.harm).chain(&report.possible);
        match findings.find(|finding| jumps(&finding.text) > jumps(&text)) {
            Some(finding) => Err(format!("{text}becomes\n{}", finding.text)),
            None => Ok(report.has_own_clocks),
        }
    });
}

#[test]
fn two_believe_that_they_hold_a_lock_only_if_a_client_counts_on_more_than_its_lease() {
    let both_believe = Problem::Property(Property::TwoBelieveTheyHold);
    for (lock, client, line, is_possible) in [
        ("", "rate 150%", "", false),
        ("", "clock +5s", "", false),
        ("rate 50%", "rate 100%", "", false),
        ("rate 200%", "rate 200%", "", false),
        ("", "rate 100%", "1s A clock +3s", false),
        ("", "rate 100%", "1s L clock -3s", false),
        ("", "rate 99%", "", true),
        ("rate 101%", "rate 100%", "", true),
        ("", "rate 100%", "1s A clock -3s", true),
        ("", "rate 100%", "1s L clock +3s", true),
    ] {
        // B's own request comes so late that only another order can show anything.
        let text = format!(
            "lock L lease 10s {lock}\nclient A {client}\nclient B rate 200%\n0s A acquire\n{line}\n60s B acquire\n"
        );
        let possible = with_short_pauses(&text).possible;
        let is_found = possible.iter().any(|finding| finding.problem == both_believe);
        assert_eq!(is_found, is_possible, "{text}");
    }
}

#[test]
fn a_job_breaks_if_the_clocks_of_a_majority_of_nodes_leave_too_little_of_the_lease() {
    for (first, second, answer) in
        [(3, 3, Answer::Broken), (3, 1, Answer::Safe), (9, 1, Answer::Safe)]
    {
        let text = format!(
            "lock L lease 10s on 3 nodes\n0s A acquire\n0s A work 8s then release\n1s L node 1 clock +{first}s\n\
             2s L node 2 clock +{second}s\n20s B acquire\n20s B work 8s then release\n"
        );
        assert_eq!(with_short_pauses(&text).answer, answer, "{text}");
    }
}

#[test]
fn a_written_delay_counts_against_a_lease_that_a_jump_has_cut_short() {
    for (store, write, answer) in [
        ("", "check then write +1 from read after 8s", Answer::Broken),
        ("", "write +1 from read delay 8s", Answer::Broken),
        ("gap 8s", "write +1 from read", Answer::Broken),
        ("", "write +1 from read delay 2s", Answer::NothingToBreak),
    ] {
        let text = format!(
            "lock L lease 10s\nstore S = 0 {store}\n0s A acquire\n0s A read\n0s A {write}\n\
             30s B acquire\n30s B read\n30s B write +1 from read\n90s L clock +3s\n"
        );
        assert_eq!(with_short_pauses(&text).answer, answer, "{text}");
    }
}

#[test]
fn a_clock_that_is_set_back_after_a_partition_is_not_safe() {
    let text = "lock L lease 10s\n0s A acquire\n0s A work 30s renewing every 3s while held then release\n\
                1s A partition from L\n9.5s A heal\n9.6s A clock -3s\n40s B acquire\n40s B work 5s\n";
    assert_ne!(with_short_pauses(text).answer, Answer::Safe);
    assert_eq!(with_short_pauses(&text.replace("-3s", "+3s")).answer, Answer::Safe);
}

#[test]
fn a_write_behind_a_condition_is_safe_as_written_and_the_answer_says_what_that_assumes() {
    let report = report("store S\nworker A, B:\n  read\n  if empty: write \"mine\"\n");
    assert_eq!(report.answer, Answer::Safe);
    assert!(
        sentence(&report).contains("isn't computed from the read on line 3"),
        "{}",
        sentence(&report)
    );
}

#[test]
fn a_jump_of_the_locks_clock_breaks_a_job_only_if_it_leaves_too_little_of_the_lease() {
    for (job, jump, answer) in [
        ("work 4s", "+3s", Answer::Safe),
        ("work 4s", "+7s", Answer::Broken),
        ("work 4s", "+15s", Answer::Broken),
        ("work 20s renewing every 3s", "+3s", Answer::Safe),
        ("work 20s renewing every 3s", "+8s", Answer::Broken),
        ("work 19s renewing every 3s", "+8s", Answer::Broken),
    ] {
        let text = format!(
            "lock L lease 10s\n0s A acquire\n0s A {job} then release\n40s B acquire\n40s B work 1s\n90s L clock {jump}\n"
        );
        assert_eq!(with_short_pauses(&text).answer, answer, "{text}");
    }
}
