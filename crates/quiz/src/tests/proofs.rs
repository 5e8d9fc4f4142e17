//! Keys, fixes, their pictures, and the limits of a block.

use super::{assert_mistake, changed, claim, claim_with, readme, told};
use crate::{proof::promise::is_broken, read};
use fencelab_lesson::holds;

const SAYS_YES: [(&str, &str); 2] = [("Yes. A has", "No. A has"), ("No. However", "Yes. However")];
const FENCED: (&str, &str) = ("accepts any", "accepts token > seen");
const LOST: Option<&str> = Some("acknowledged-write-lost");

const COUNTER: &str =
    "lock L\nstore Count = 0\nworker A, B:\n  acquire\n  read\n  write +1 from read\n  release\n";
const GOAL: &str = "finally Count = 2\n";

/// A claim whose key says that it's wrong.
fn about(fence: &str, proof: &str) -> String {
    format!("> Never.\n\n- [ ] Yes.\n- [x] No.\n\n```{fence}\n{proof}```\n")
}

fn with_fix(claim: &str, fence: &str, proof: &str) -> String {
    format!("{claim}\n```diff\n+ fix()\n```\n\nIt holds.\n\n```{fence} fix\n{proof}```\n")
}

fn picture(text: &str) -> String {
    claim(text).picture.expect("a picture")
}

#[test]
fn every_order_decides_the_key() {
    assert_mistake(&claim_with(&SAYS_YES), "[x]", "says yes, but an order of the proof goes wrong");
    assert_mistake(&claim_with(&[FENCED]), "[x]", "says no, but no order");
    assert!(claim(&changed(&claim_with(&SAYS_YES), &[FENCED])).is_true());
    assert_mistake(
        &changed(&claim_with(&SAYS_YES), &[("pause 15s", "pause 1s")]),
        "[x]",
        "says yes",
    );
}

#[test]
fn goals_decide_and_otherwise_a_property_or_any_harm() {
    let late_write = ("```timeline", "```timeline property=non-holder-write-accepted");
    assert!(!claim(&claim_with(&[FENCED, late_write])).is_true());
    assert_mistake(
        &claim_with(&[("```timeline", "```timeline property=oversold")]),
        "[x]",
        "says no",
    );

    assert!(!claim(&about("program", COUNTER)).is_true());
    assert!(!claim(&about("program", &format!("{COUNTER}{GOAL}"))).is_true());
    assert_mistake(&about("program", &format!("{COUNTER}always Count <= 2\n")), "[x]", "says no");

    let both = read(&about("program property=oversold", &format!("{COUNTER}{GOAL}")));
    assert!(told(&both.expect("the goal is missed").warnings).contains("`property` is ignored"));
}

#[test]
fn a_proof_that_decides_nothing_or_misses_its_own_expectation_is_a_mistake() {
    let alone = "lock L\nstore S\nA acquire\nA write \"a\"\n";
    assert_mistake(&about("timeline", alone), "```timeline", "neither finds harm nor rules it out");
    assert_mistake(
        &claim_with(&[("90\"", "90\" -> rejected")]),
        "-> rejected",
        "the store accepts",
    );
}

#[test]
fn a_goal_that_no_order_meets_gets_a_warning_and_one_worker_proves_nothing() {
    let mistyped = read(&about("program", &format!("{COUNTER}finally Count = 20\n")));
    assert!(
        told(&mistyped.expect("it's missed").warnings)
            .starts_with("14: a goal is missed even when")
    );

    let alone = changed(
        &about("program", &COUNTER.replace("A, B", "A")),
        &[("[ ] Yes", "[x] Yes"), ("[x] No", "[ ] No")],
    );
    assert_mistake(&alone, "```program", "a single worker");
}

#[test]
fn a_weak_goal_gets_a_warning() {
    let weak = about("program", &format!("{COUNTER}always Count >= 0\n"))
        .replace("[ ] Yes", "[x] Yes")
        .replace("[x] No", "[ ] No");
    assert!(told(&read(&weak).expect("it holds").warnings).contains("goes wrong in another way"));
}

#[test]
fn a_retry_is_proved_only_with_a_lost_reply() {
    let retry =
        "store C = 0\nworker A:\n  write +1 key \"k\"\n  if unanswered: retry\nfinally C = 1\n";
    assert_mistake(&about("program", retry), "retry", "add `reply lost`");

    let lost = retry.replace("\"k\"", "\"k\" reply lost");
    let once = lost.replace("= 0", "= 0 accepts key once");
    assert!(claim(&with_fix(&about("program", &lost), "program", &once)).fix.is_some());

    let never_lost = once.replace(" reply lost\n  if unanswered: retry", "");
    assert_mistake(
        &with_fix(&about("program", &lost), "program", &never_lost),
        "program fix",
        "with the same faults",
    );
}

#[test]
fn the_picture_shows_the_harm() {
    let written = claim(&readme()[0]).proof.text;
    assert_eq!(picture(&readme()[0]), written);
    assert!(is_broken(&picture(&claim_with(&[("pause 15s", "pause 1s")])), LOST));
    assert_eq!(
        holds(&picture(&about("program", &format!("{COUNTER}{GOAL}"))), "expect Count = \"1\""),
        Ok(true)
    );

    let unchecked = COUNTER.replace("release", "release unchecked");
    assert!(
        picture(&about("program property=foreign-release", &unchecked))
            .contains("release unchecked")
    );
}

#[test]
fn a_fix_has_its_patch_its_promise_and_the_same_accident() {
    let text =
        changed(&readme().join("\n"), &[("B's price.\n", "B's price.\n\nOne write a grant.\n")]);
    let fix = claim(&text).fix.expect("a fix");
    let added = "+    save(price, lock.number)  # grows with each holder. 0 rows: stop\n";
    assert_eq!(fix.patch, format!(" if lock.renew():\n-    save(price)\n{added}"));
    assert_eq!(
        [fix.promise, fix.limit],
        ["A still wakes up and writes, but never over B's price.", "One write a grant."]
    );
    assert_eq!(fix.picture.expect("a picture"), fix.evidence.with.text);

    for (piece, by) in
        [(" if lock", "if lock"), ("```diff\n", "```diff\n--- a/x\n+++ b/x\n@@ -1 +1 @@\n")]
    {
        assert_eq!(claim(&changed(&text, &[(piece, by)])).fix.expect("a fix").patch, fix.patch);
    }
}

#[test]
fn a_fix_shows_a_late_write_although_its_proof_has_none() {
    let lucky = changed(&readme().join("\n"), &[("pause 15s", "pause 1s")]);
    let atomic = with_fix(
        &about("program", &format!("{COUNTER}{GOAL}")),
        "program",
        &COUNTER.replace(" from read", "").replace("  read\n", ""),
    );
    for (text, expected) in
        [(lucky, "expect S = \"price 95\""), (atomic, "expect non-holder-write-accepted violated")]
    {
        let timeline = claim(&text).fix.and_then(|fix| fix.picture).expect("a picture");
        assert!(timeline.contains("pause") && !timeline.contains("pause 1s"), "{timeline}");
        assert_eq!(holds(&timeline, expected), Ok(true), "{timeline}");
    }
}

#[test]
fn a_fix_that_fails_or_is_incomplete_is_a_mistake() {
    let whole = readme().join("\n");
    for (piece, by, place, words) in [
        ("token > seen", "any", "timeline fix", "an order still goes wrong"),
        ("timeline fix", "timeline fix property=oversold", "timeline fix", "holds without the fix"),
        ("timeline fix", "timeline fixed", "fixed", "`fixed` means nothing"),
        ("```timeline fix", "```timeline ", "timeline ", "one proof"),
        ("A still wakes up and writes, but never over B's price.", "", "```diff", "three parts"),
        ("```diff", "```python", "timeline fix", "three parts"),
        ("-    save(price)", "-    safe(price)", "safe(", "doesn't have it"),
    ] {
        assert_mistake(&changed(&whole, &[(piece, by)]), place, words);
    }
    assert_mistake(
        &changed(&changed(&whole, &SAYS_YES), &[FENCED]),
        "timeline fix",
        "nothing to fix",
    );
}

#[test]
fn a_fix_has_to_do_all_the_work_and_keep_the_claims_goals() {
    let leader = "lock L\nstore S accepts any\nworker A:\n  acquire\n  write \"1\"\n  write \"2\"\nworker B:\n  acquire\n  write \"3\"\n";
    let once = with_fix(
        &about("program property=acknowledged-write-lost", leader),
        "program",
        &changed(leader, &[FENCED]),
    );
    assert_mistake(&once, "program fix", "stops work that should be done");

    let fenced = COUNTER.replace("= 0", "= 0 accepts token >= seen");
    assert_mistake(
        &with_fix(&about("program", &format!("{COUNTER}{GOAL}")), "program", &fenced),
        "program fix",
        "still goes wrong",
    );
}

#[test]
fn a_block_beyond_a_limit_is_refused() {
    let choice = "# Q\n- [x] a\n- [ ] b\n";
    let steps = "  acquire\n  read\n  write +1\n  read\n  release\n".repeat(5);
    let large = format!("lock L\nstore S = 0\nworker A, B, C, D:\n{steps}always S >= 0\n");
    for (text, words) in [
        ("a".repeat(50_001), "50000 bytes"),
        (choice.repeat(21), "20 questions"),
        (format!("{choice}{}", "- [ ] c\n".repeat(9)), "10 options"),
        (format!("{} a\n{choice}", ">".repeat(20_000)), "10 deep"),
        (about("timeline", &"A read\n".repeat(61)), "60 lines"),
        (about("program", &COUNTER.replace("A, B", "A, B, C, D, E")), "4 workers"),
        (about("timeline", "lock L\nA acquire\nA work 1h renewing every 1s\n"), "300 events"),
        (format!("# Q\n{}", about("program", &large)).repeat(2), "at most 50000 states"),
    ] {
        let mistakes = told(&read(&text).expect_err(words));
        assert!(mistakes.contains(words) && mistakes.lines().count() == 1, "{words}: {mistakes}");
    }
}
