//! Tests reading and judging levels.

use super::{Level, LevelFile, Mistake, Verdict};
use fencelab::wording::Lang;

const LEVEL: &str = r#"
title = "t"
story = "s"
must = "m"
explain = "e"
result = 'expect S = "0"'
program = '''
lock L
store S = "1"
worker A, B:
  acquire
  read
  if value > 0: write -1
  release
always S >= 0
'''

[python]
code = '''
with lock:  #@ acquire
    if stock() > 0:  # why  #@ read
        take()  #@ write
# unlocked  #@ release
'''
helpers = ["take_one.py"]

[[patches]]
id = "atomic"
title = "t"
why = "w"
program = [["write -1", "write -1 min 0"]]
python = [["take()", "take_one()"]]

[[patches]]
id = "nothing"
title = "t"
why = "w"
program = [["write -1", "write +0"]]
python = [["take()", "pass"]]
"#;

fn judged(text: &str) -> Result<Level, Mistake> {
    let file: LevelFile = toml::from_str(text).expect("it's TOML");
    file.judge("id", &[("take_one.py".to_owned(), "helper".to_owned())])
}

#[test]
fn the_explorer_writes_the_key_and_doing_nothing_does_not_pass() {
    let level = judged(LEVEL).expect("it has no mistake");
    let verdicts: Vec<_> = level.versions.iter().map(|it| it.verdict).collect();
    assert_eq!(verdicts, [Verdict::Broken, Verdict::Safe, Verdict::Idle]);
    assert_eq!(level.versions[0].schedule.len(), 7);
    assert!(level.versions[2].unmet.en.contains("“1”"), "{:?}", level.versions[2].unmet);
}

#[test]
fn readers_get_the_code_without_pointers_and_only_the_helpers_that_it_calls() {
    let level = judged(LEVEL).expect("it has no mistake");
    let [plain, fixed] = [0, 1].map(|it| &level.versions[it].listings[0]);
    assert_eq!(plain.code, "with lock:\n    if stock() > 0:  # why\n        take()\n# unlocked\n");
    assert_eq!(plain.steps, [[3, 0], [4, 1], [5, 2], [6, 3]]);
    assert_eq!(fixed.diff, "-        take()\n+        take_one()\n");
    assert_eq!([&*plain.helpers, &*fixed.helpers], ["", "helper"]);
}

#[test]
fn a_line_that_only_moves_is_shown_with_its_places() {
    let diff = super::listing::diff("a\nb\nc\nd\ne\n", "b\nc\na\nd\ne\n");
    assert_eq!(diff, "-a\n b\n+a\n d\n");
}

#[test]
fn a_diff_shows_the_next_line_only_where_nothing_is_replaced() {
    for (old, new, expected) in [
        ("a\nb\n", "a\nb\n", ""),
        ("", "a\n", "+a\n"),
        ("a\n", "", "-a\n"),
        ("a\nb\n", "x\na\nb\n", "+x\n a\n"),
        ("a\nb\n", "a\nb\nx\n", "+x\n"),
        ("a\nb\nc\nd\n", "a\nd\n", "-b\n-c\n d\n"),
        ("a\nb\nc\nd\n", "a\nx\ny\nz\nd\n", "-b\n-c\n+x\n+y\n+z\n"),
        ("a\nb\nc\n", "x\nb\ny\n", "-a\n+x\n-c\n+y\n"),
        ("a\nb\n", "a\n  b\n", "-b\n+  b\n"),
        ("a\nb\n", "a\n\nb\n", "+\n b\n"),
        // Either `a` could be the new one.
        ("a\nb\n", "a\na\nb\n", "+a\n b\n"),
    ] {
        assert_eq!(super::listing::diff(old, new), expected, "{old:?} to {new:?}");
    }
}

#[test]
fn changed_lines_are_counted_in_the_old_code_from_zero() {
    let cases: [(&str, &str, &[usize]); 8] = [
        ("a\nb\n", "a\n    b\n", &[]),
        ("", "a\n", &[]),
        ("a\nb\n", "", &[0, 1]),
        ("a\nb\n", "x\na\nb\n", &[0]),
        ("a\nb\n", "a\nb\nx\n", &[]),
        ("a\n\nb\nc\nd\n", "a\n\nx\nd\n", &[2, 3]),
        ("a\nb\nc\nd\n", "b\nc\na\nd\n", &[0, 3]),
        ("f {\n  a\n  b\n}\n", "f {\n  a\n  if x {\n    b\n  }\n}\n", &[2]),
    ];
    for (old, new, expected) in cases {
        assert_eq!(super::listing::changed_lines(old, new), expected, "{old:?} to {new:?}");
    }
}

#[test]
fn python_helpers_share_their_imports() {
    let files = [
        "import time\n\nfrom a import b\n\n\none()\nimport late\n",
        "import re\nfrom a import b\nfrom c import (\n  d)\n",
    ];
    assert_eq!(
        super::listing::joined(&files, super::Language::Python),
        "import re\nimport time\nfrom a import b\n\n\none()\nimport late\n\n\nfrom c import (\n  d)\n"
    );
}

#[test]
fn equal_pointers_take_turns() {
    let text = LEVEL
        .replace("  read\n", "  read\n  read\n")
        .replace("#@ read\n", "#@ read\n        stock()  #@ read\n");
    let level = judged(&text).expect("it has no mistake");
    assert_eq!(level.versions[0].listings[0].steps[1..3], [[4, 1], [5, 2]]);
}

#[test]
fn each_mistake_has_a_place_and_advice_in_both_languages() {
    for (old, new, path, told) in [
        ("  #@ read", "", "python", "no line of the code stands for `read`"),
        ("# unlocked", "x()  #@ check\n", "python", "no step left for `check`"),
        ("  read\n", "  reed\n", "program", "`reed`"),
        ("worker A, B:", "worker A, B, C:", "program", "two workers"),
        ("always S >= 0\n", "", "program", "at stake"),
        ("always S >= 0\n", "always S >= 5\n", "program", "fail at the start"),
        ("result =", "property = \"oversold\"\nresult =", "program", "at stake"),
        ("result =", "property = \"lost\"\nresult =", "property", "foreign-release"),
        ("result =", "faults = [\"flood\"]\nresult =", "faults", "reply-lost"),
        ("result =", "short_pauses = true\nresult =", "patches", "no order breaks"),
        ("expect S = \"0\"", "expect T = \"0\"", "result", "T"),
        ("'expect S", "'S", "result", "`expect` lines"),
        ("write -1 min 0", "write -2", "patches", "[patch atomic: breaks in 3 steps (111)]"),
        ("[\"take()\", \"pass\"]", "[\"give()\", \"pass\"]", "nothing/python", "give()"),
        ("python = [[\"take()\", \"pass\"]]", "", "nothing", "doesn't change"),
        ("id = \"nothing\"", "id = \"atomic\"", "atomic", "id of its own"),
    ] {
        assert!(LEVEL.contains(old), "{old}");
        let Mistake { path: found, message } = judged(&LEVEL.replace(old, new)).expect_err(new);
        assert!(found == path && message.en.contains(told), "{new}: {found}: {}", message.en);
        assert!(!message.zh.is_ascii(), "{new}");
    }
}

#[test]
fn the_level_in_the_docs_can_be_broken_and_fixed() {
    let (_, rest) =
        include_str!("../../../../docs/levels.md").split_once("```toml").expect("it has one");
    let level = judged(rest.split("```").next().unwrap_or_default()).expect("it has no mistake");
    assert_eq!(
        level.versions.iter().map(|it| it.verdict).collect::<Vec<_>>(),
        [Verdict::Broken, Verdict::Safe]
    );
}

#[test]
fn a_safe_verdict_has_its_assumptions_in_its_sentence() {
    let level =
        judged(include_str!("../../../../lessons/levels/12-charge.toml")).expect("it's ours");
    assert_eq!(
        level.summaries(Lang::En)[3],
        "patch order-key: safe in every order, as long as no worker is paused for long, \
         at most one write or its reply gets lost, and nothing else fails"
    );
    assert_eq!(level.versions[3].pause, None, "its key holds under any pause");
}

#[test]
fn approving_never_wins_for_code_that_does_other_harm() {
    let code = LEVEL.split("[[patches]]").next().unwrap_or_default().replace("always S >= 0", "");
    let mistake = judged(&format!("property = \"job-ran-twice\"{code}")).expect_err("it oversells");
    assert!(mistake.path == "property" && mistake.message.en.contains("`oversold`"), "{mistake:?}");
}

#[test]
fn the_bug_is_where_a_passing_patch_changes_the_code_and_where_the_author_says() {
    let bug_lines =
        |text: &str| judged(text).map(|level| level.versions[0].listings[0].bug_lines.clone());
    let blaming =
        |piece: &str| LEVEL.replace("helpers =", &format!("blame = [{piece:?}]\nhelpers ="));
    assert_eq!(bug_lines(LEVEL), Ok(vec![2]));
    assert_eq!(bug_lines(&blaming("stock()")), Ok(vec![1, 2]));
    assert_eq!(bug_lines(&blaming("missing")).expect_err("no line has it").path, "python/blame");
    assert_eq!(super::listing::changed_lines("a\nb\nc\n", "a\nif x:\n  b\n  c\nd\n"), [1]);
}
