//! Where a block names a refusal, its pictures, and its limits. The rules have their table in tests/cases/proofs.toml.

use super::{assert_mistake, changed, claim, claim_with, manual_quiz, read, told};
use crate::page::code_blocks;
use fencelab_lesson::holds;

const SAYS_YES: [(&str, &str); 2] = [("Yes. A has", "No. A has"), ("No. However", "Yes. However")];
const FENCED: (&str, &str) = ("accepts any", "accepts token > seen");

const COUNTER: &str =
    "lock L\nstore Count = 0\nworker A, B:\n  acquire\n  read\n  write +1 from read\n  release\n";
const LOST: &str = "expect acknowledged-write-lost violated";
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
fn a_refusal_names_the_key_the_proof_or_one_of_its_lines() {
    assert_mistake(&claim_with(&SAYS_YES), "[x]", "says yes, but an order of the proof goes wrong");
    assert_mistake(&claim_with(&[FENCED]), "[x]", "says no, but no order");
    assert_mistake(
        &claim_with(&[("```timeline", "```timeline property=oversold")]),
        "[x]",
        "says no",
    );
    assert_mistake(
        &claim_with(&[("```timeline", "```timeline property=lost")]),
        "```timeline",
        "there is no `lost`",
    );
    assert_mistake(
        &claim_with(&[("90\"", "90\" -> rejected")]),
        "-> rejected",
        "the store accepts",
    );
    assert_mistake(
        &about("program", &format!("{COUNTER}finally Count = 20\n")),
        "= 20",
        "whichever writes take effect",
    );
}

#[test]
fn the_order_of_a_refusal_is_a_timeline_that_goes_wrong() {
    let lucky = changed(&claim_with(&SAYS_YES), &[("pause 15s", "pause 1s")]);
    let mistakes = told(&read(&lucky).expect_err("the key is wrong"));
    let (_, order) = mistakes.split_once('\n').expect("an order");
    assert_eq!(holds(order, LOST), Ok(true), "{order}");
}

#[test]
fn a_property_is_denied_beside_the_goals() {
    let both = about("program property=oversold", &format!("{COUNTER}{GOAL}"));
    assert!(!claim(&both).is_true());
}

#[test]
fn the_picture_shows_the_harm() {
    let written = code_blocks(&manual_quiz()[0]).remove(1).text;
    assert_eq!(picture(&manual_quiz()[0]), written);
    assert_eq!(holds(&picture(&claim_with(&[("pause 15s", "pause 1s")])), LOST), Ok(true));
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
    let text = changed(
        &manual_quiz().join("\n"),
        &[("B's price.\n", "B's price.\n\nOne write a grant.\n")],
    );
    let fix = claim(&text).fix.expect("a fix");
    let added = "+    save(price, lock.number)  # grows with each holder. 0 rows: stop\n";
    assert_eq!(fix.patch, format!(" if lock.renew():\n-    save(price)\n{added}"));
    assert_eq!(
        [fix.promise, fix.limit],
        ["A still wakes up and writes, but never over B's price.", "One write a grant."]
    );
    assert_eq!(fix.picture.expect("a picture"), code_blocks(&manual_quiz()[1]).remove(1).text);

    for (piece, by) in
        [(" if lock", "if lock"), ("```diff\n", "```diff\n--- a/x\n+++ b/x\n@@ -1 +1 @@\n")]
    {
        assert_eq!(claim(&changed(&text, &[(piece, by)])).fix.expect("a fix").patch, fix.patch);
    }
}

#[test]
fn a_fix_shows_a_late_write_although_its_proof_has_none() {
    let lucky = changed(&manual_quiz().join("\n"), &[("pause 15s", "pause 1s")]);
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
    let whole = manual_quiz().join("\n");
    for (piece, by, place, words) in [
        ("token > seen", "any", "timeline fix", "isn't enough"),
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
fn a_block_beyond_a_limit_is_refused() {
    let choice = "# Q\n- [x] a\n- [ ] b\n";
    let steps = "  acquire\n  read\n  write +1 from read\n  read\n  release\n".repeat(5);
    let large = format!("lock L\nstore S = 0\nworker A, B, C, D:\n{steps}always S >= 0\n");
    for (text, words) in [
        ("a".repeat(50_001), "50000 bytes"),
        (choice.repeat(21), "20 questions"),
        (format!("{choice}{}", "- [ ] c\n".repeat(9)), "10 options"),
        (format!("{} a\n{choice}", ">".repeat(20_000)), "10 deep"),
        (about("timeline", &"A read\n".repeat(61)), "60 lines"),
        (about("program", &COUNTER.replace("A, B", "A, B, C, D, E")), "4 workers"),
        (about("timeline", "lock L\nA acquire\nA work 1h renewing every 1s\n"), "300 events"),
        (about("program", &large), "at most 50000 states"),
    ] {
        let mistakes = told(&read(&text).expect_err(words));
        assert!(mistakes.contains(words) && mistakes.lines().count() == 1, "{words}: {mistakes}");
    }
}
