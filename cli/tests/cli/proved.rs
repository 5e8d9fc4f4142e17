//! What `check` tells an author about the proofs of a page: `tests/cases/exercises`, and variations on those.

use crate::support::{fencelab_in, folder_with};
use std::fs;

const TESTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests");

/// Checks a case with each piece replaced. Returns the status and the output.
fn check(case: &str, changes: &[(&str, &str)]) -> (Option<i32>, String) {
    let mut page = fs::read_to_string(format!("{TESTS}/cases/exercises/{case}.md")).expect(case);
    for (piece, by) in changes {
        assert!(page.contains(piece), "{piece}");
        page = page.replace(piece, by);
    }
    let folder = folder_with(&format!("proved-{case}"), &[("page.md", &page)]);
    let (status, out, err) = fencelab_in(&folder, "check page.md");
    (status, out + &err)
}

#[track_caller]
fn assert_says(case: &str, changes: &[(&str, &str)], status: i32, words: &str) {
    let (found, out) = check(case, changes);
    assert!(found == Some(status) && out.contains(words), "{changes:?}: {found:?}\n{out}");
}

#[test]
fn a_fix_is_followed_by_the_lines_that_it_changes_in_the_proof() {
    let changed = "states.\n    - store S accepts any\n    + store S accepts token >= seen\n";
    let respelt =
        ("fix\nlock L  lease 10s", "fix\n# The same lock.\nlock L lease 10s  # as before");
    for changes in [&[][..], &[respelt]] {
        let (status, out) = check("fix-shows-its-change.says", changes);
        assert!(status == Some(0) && out.ends_with(changed), "{out}");
    }
}

#[test]
fn a_solution_that_changes_the_work_lets_students_do_the_same() {
    let case = "solution-deletes-write.says";
    assert_says(case, &[], 0, "\n    - 16s A write \"ann\"\n");
    assert_says(case, &[], 0, "students may do the same");

    let fenced = [
        (
            "solution\nlock L  lease 10s\nstore S  accepts any",
            "solution\nlock L  lease 10s\nstore S  accepts token >= seen",
        ),
        ("\"bob\"\n```", "\"bob\"\n16s  A write \"ann\"\n```"),
    ];
    let (status, out) = check(case, &fenced);
    assert!(status == Some(0) && !out.contains("students"), "{out}");
}

#[test]
fn a_goal_that_is_missed_in_turns_proves_no_claim_wrong() {
    let says = "page.md:17: error: this goal is missed even when the workers take turns";
    assert_says("goal-fails-in-turn.refused", &[], 1, says);
    assert_says("goal-fails-in-turn.refused", &[("+1", "+1 key \"bill\"")], 0, "proof of the key");
}

#[test]
fn a_question_needs_a_wrong_option() {
    let case = "all-ticked.refused";
    let plain =
        [("```timeline", "```text"), (" `expect A rejected`", ""), (" `expect S = \"bob\"`", "")];
    assert_says(case, &[], 1, "page.md:15: error: every option is right");
    assert_says(case, &plain, 1, "page.md:15: error: every option is right");
    assert_says(
        case,
        &[("~~~\n", "- [ ] Ann does. `expect S = \"ann\"`\n~~~\n")],
        0,
        "proof of the key",
    );
}

#[test]
fn true_and_false_are_a_yes_and_a_no() {
    let case = "other-words-for-yes.right";
    for (yes, no) in
        [("正确。", "错误。"), ("True. ", "**FALSE**: "), ("对，", "错，"), ("正确！", "不正确。")]
    {
        assert_says(
            case,
            &[("] 正确。", &format!("] {yes}")), ("] 错误。", &format!("] {no}"))],
            0,
            "proof of the key",
        );
    }
    assert_says(
        case,
        &[("[ ] 正确。", "[ ] False. "), ("[x] 错误。", "[x] True. ")],
        1,
        "says yes, but",
    );
    for start in
        ["] True positives. ", "] False-alarm. ", "] 错误的令牌。", "] 正确性。", "] 错过了。"]
    {
        assert_says(case, &[("] 错误。", start)], 2, "Its very first word");
    }
}

#[test]
fn an_expectation_about_the_holder_is_told_its_moment() {
    let case = "holder-after-last-line.says";
    assert_says(case, &[], 1, "write `expect L holder = B at 5s`");
    assert_says(case, &[("= B`", "= B at 5s`")], 1, "write `expect L free at 5s`");
    let advised = [("= A`", "= A at 5s`"), ("= B`", "= B at 5s`"), ("free`", "free at 5s`")];
    assert_says(case, &advised, 0, "proof of the key");
}

#[test]
fn a_lock_delay_is_asked_about_in_one_run() {
    let case = "lock-delay.says";
    assert_says(case, &[], 1, "No lock delay or lease holds in every order");
    assert_says(case, &[], 1, "the goal is then `expect acknowledged-write-lost violated`");

    let swap =
        [("delay 1s", "delay SHORT"), ("delay 15s", "delay 1s"), ("delay SHORT", "delay 15s")];
    let advised = [&swap[..], &[("-lost holds", "-lost violated")]].concat();
    assert_says(case, &advised, 0, "meets it in its run. Readers get a slider.");
}

#[test]
fn a_clean_page_has_a_line_for_each_proof_and_each_change() {
    let (status, out, err) =
        fencelab_in(format!("{TESTS}/documented/markdown").as_ref(), "check kinds.md");
    let expected = "\
kinds.md:1: questions without a proof: 2
kinds.md:5: proof of the key: this one run meets the options with [x], and no others.
kinds.md:34: proof of the key: the start misses the goal, and the solution meets it in its run. Readers get a slider.
    - 1s A pause 3s
    + 1s A pause 15s
";
    assert_eq!((status, out + &err), (Some(0), expected.to_owned()));
}

#[test]
fn a_goal_about_one_run_is_told_the_line_that_covers_every_order() {
    let case = "lost-replies.right";
    let one_run = [("acknowledged-write-lost holds", "S = \"bob\"")];
    assert_says(case, &one_run, 0, "add `expect acknowledged-write-lost holds`");
    assert!(!check(case, &[]).1.contains("one run"));
}
