//! The `fencelab` command as its users meet it: what it prints, and its exit status.

use crate::support::{fencelab, folder};
use std::process::Command;

const TIMELINES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/timelines");

fn run(file: &str, more: &[&str]) -> (Option<i32>, String) {
    let path = format!("{TIMELINES}/{file}");
    let (code, out, err) = fencelab(&[&["run", &path], more].concat(), "");
    assert_eq!(err, "");
    (code, out)
}

#[test]
fn the_seed_meets_every_expectation() {
    let (code, out) = run("ok/seed.tl", &[]);
    assert_eq!(code, Some(0));
    assert!(
        out.contains("31s  S rejects A's write: token 41 is stale (the watermark is 42)."),
        "{out}"
    );
    assert!(out.contains("8 of 8 expectations met."), "{out}");
    let (code, out) = run("ok/seed.tl", &["--lang", "zh"]);
    assert_eq!(code, Some(0));
    assert!(out.contains("31s  S拒绝A的写入：令牌41已过时（水位42）。"), "{out}");
}

#[test]
fn a_wrong_expectation_is_status_one_with_its_line() {
    let (code, out) = run("unmet/seed-wrong.tl", &[]);
    assert_eq!(code, Some(1));
    let report = "✗ line 8: Expected: the token is 43. Instead: the token is 42.\n  t3  B acquire -> token=43 -> storage accepts\n";
    assert!(out.ends_with(report), "{out}");
}

#[test]
fn a_missed_goal_is_status_one_with_its_line() {
    let text = "store S = 0\nalways S >= 0\nA write -1\n";
    let (code, out, _) = fencelab(&["run", "-"], text);
    assert_eq!(code, Some(1));
    assert!(out.ends_with("✗ line 2: This goal isn't met.\n"), "{out}");
}

#[test]
fn a_run_that_gets_too_long_says_so_and_is_not_passed() {
    let long = format!(
        "lock L\nstore S\n{}",
        format!("A pause 1ms {}\n", "->S accepts".repeat(900)).repeat(90)
    );
    let (code, out, _) = fencelab(&["check", "-"], &long);
    assert_eq!(code, Some(1));
    assert!(out.contains("Stopped after 120000 events"), "{out}");
}

#[test]
fn a_terminal_is_shown_control_characters_and_obeys_none() {
    let steering = ['\u{202e}', '\u{9b}', '\u{200f}', '\u{1b}'];
    let it = String::from_iter(steering);
    let readable =
        format!("lock L\nstore S\nA acquire # {it}\nA write \"{it}[31m\"\nexpect S empty\n");
    let unreadable = format!("{readable}A{it} pause 1s # {it}\n");
    for command in [&["run"][..], &["check"], &["run", "--json"]] {
        for (text, status) in [(&readable, 1), (&unreadable, 2)] {
            let (code, out, _) = fencelab(&[command, &["-"]].concat(), text);
            assert_eq!(code, Some(status), "{command:?}");
            assert!(!out.contains(steering), "{command:?}: {out:?}");
            assert!(out.contains("���␛") || out.contains(r"\u202e\u009b\u200f\u001b"), "{out}");
        }
    }
}

#[test]
fn a_text_that_cannot_be_read_is_status_two_with_an_excerpt() {
    let text = "lock L\nA pasue 30s\n";
    let (code, out, _) = fencelab(&["run", "-"], text);
    assert_eq!(code, Some(2));
    for part in ["error[unknown-action]", "-:2:3", "A pasue 30s", "^^^^^", "change to `pause`"] {
        assert!(out.contains(part), "{part} is missing: {out}");
    }
    let (code, out, _) = fencelab(&["run", "-", "--lang=zh-CN"], text);
    assert_eq!(code, Some(2));
    assert!(out.contains("错误[unknown-action]: 没有“pasue”这个动作"), "{out}");
}

#[test]
fn a_warning_is_printed_and_the_timeline_is_run() {
    let (code, out, _) = fencelab(&["run", "-"], "lock L\n5s A acquire\n3s B acquire -> token=1\n");
    assert_eq!(code, Some(0));
    assert!(
        out.contains("warning[out-of-order]") && out.contains("1 of 1 expectations met."),
        "{out}"
    );
}

#[test]
fn json_has_a_version_and_tokens_as_decimal_strings() {
    let text = "lock L  tokens from 9007199254740993\nA acquire -> token=9007199254740993\n";
    let (code, out, _) = fencelab(&["run", "-", "--json"], text);
    assert_eq!(code, Some(0));
    assert!(out.starts_with("{\n  \"version\": 2,\n"), "{out}");
    let json: serde_json::Value = serde_json::from_str(&out).expect("it is JSON");
    let grant = &json["run"]["events"][0]["grant"];
    assert_eq!(grant["token"], "9007199254740993");
    assert_eq!(grant["expiresAt"], 10_000);
    let (code, out, _) = fencelab(&["run", "-", "--json"], "A flies\n");
    assert_eq!(code, Some(2));
    assert!(out.starts_with("{\n  \"version\": 2,\n"), "{out}");
    let json: serde_json::Value = serde_json::from_str(&out).expect("it is JSON");
    assert_eq!(json["diagnostics"][0]["code"], "unknown-action");
}

#[test]
fn a_file_that_is_not_there_is_status_two() {
    let (code, out, err) = fencelab(&["run", "no/such/file.tl"], "");
    assert_eq!((code, out.as_str()), (Some(2), ""));
    assert!(err.contains("no/such/file.tl"), "{err}");
}

#[test]
fn check_has_a_line_for_each_result_and_the_worst_status_counts() {
    let [good, unmet, bad] = ["ok/seed.tl", "unmet/seed-wrong.tl", "err/units.tl"]
        .map(|file| format!("{TIMELINES}/{file}"));
    let (code, out, _) = fencelab(&["check", &good], "");
    assert_eq!((code, out), (Some(0), format!("{good}: all 8 expectations met\n")));
    let (code, out, _) = fencelab(&["check", &good, &unmet], "");
    assert_eq!((code, out.lines().count()), (Some(1), 2));
    assert!(out.contains("seed-wrong.tl:8: error: Expected: the token is 43."), "{out}");
    let (code, out, err) = fencelab(&["check", &bad, &unmet, "no/such.tl", "--lang", "zh"], "");
    assert_eq!(code, Some(2));
    assert!(
        out.contains("帮助：") && out.contains("seed-wrong.tl:8: ") && err.contains("no/such.tl"),
        "{out}{err}"
    );
}

#[test]
fn fmt_rewrites_files_or_says_which_it_would() {
    let file = folder("fmt").join("ragged.tl");
    let path = file.to_str().expect("it is UTF-8");
    std::fs::write(&file, "lock L lease 10s\nA   acquire\n").expect("it can be written");
    assert_eq!(fencelab(&["fmt", "--check", path], "").0, Some(1));
    assert_eq!(fencelab(&["fmt", path], ""), (Some(0), String::new(), String::new()));
    let neat = "lock L  lease 10s\nA acquire\n";
    assert_eq!(std::fs::read_to_string(&file).expect("it is there"), neat);
    assert_eq!(fencelab(&["fmt", "--check", path], "").0, Some(0));
    let (code, out, err) = fencelab(&["fmt", "-"], "A   acquire\n");
    assert_eq!((code, out.as_str()), (Some(0), "A   acquire\n"), "unreadable");
    assert!(err.contains("error"), "{err}");
    assert_eq!(fencelab(&["fmt", "-"], "lock L lease 10s\n").1, "lock L  lease 10s\n");
    assert_eq!(fencelab(&["fmt", "no/such.tl"], "").0, Some(2));
}

#[test]
fn fmt_check_fails_on_a_text_that_does_not_parse() {
    for text in ["lock L\nA pasue 30s\n", "lock L\nworker A, B:\n  aquire\n"] {
        let (code, out, err) = fencelab(&["fmt", "--check", "-"], text);
        assert!(code == Some(2) && out.is_empty() && err.contains("error["), "{out}{err}");
        assert_eq!(fencelab(&["fmt", "-"], text).0, Some(0), "an editor formats while you type");
    }
}

#[test]
fn a_drawing_is_an_svg_that_stands_alone() {
    let timeline = format!("{TIMELINES}/ok/any-script.tl");
    for theme in ["light", "dark"] {
        for lang in ["zh", "en"] {
            let (code, svg, err) =
                fencelab(&["draw", &timeline, "--theme", theme, "--lang", lang], "");
            assert_eq!((code, err.as_str()), (Some(0), ""));
            assert!(!svg.contains("var(--"), "no variable is left");
            let document = roxmltree::Document::parse(&svg).expect("it is XML");
            let root = document.root_element();
            assert_eq!(root.tag_name().namespace(), Some("http://www.w3.org/2000/svg"));
            assert_eq!(root.attribute("width"), Some("720"));
            assert!(root.descendants().filter(|it| it.has_tag_name("text")).count() > 5);
        }
    }
    let file = folder("draw").join("seed.svg");
    let path = file.to_str().expect("it is UTF-8");
    let seed = format!("{TIMELINES}/ok/seed.tl");
    let drawn = fencelab(&["draw", &seed, "-o", path, "--width", "1000"], "");
    assert_eq!(drawn, (Some(0), String::new(), String::new()));
    assert!(std::fs::read_to_string(&file).expect("it is there").contains("width=\"1000\""));
    assert_eq!(fencelab(&["draw", "-"], "A pasue\n").0, Some(2));
}

#[test]
fn a_drawing_has_the_title_the_question_and_the_notes_as_text() {
    let text = "title \"T & T\"\nask \"Why?\"\nlock L\n\"<A>\" acquire  note \"</text>\"\n";
    let (_, svg, _) = fencelab(&["draw", "-"], text);
    for words in [">T &amp; T<", ">Why?<", ">&lt;A&gt;<", ">&lt;/text&gt;<"] {
        assert!(svg.contains(words), "no {words} in {svg}");
    }
}

#[test]
fn a_drawing_has_a_slider_only_if_it_is_asked_for() {
    let text = "lock L  on 3 nodes\n0s L node 1 crash 1s\n0.5s A acquire\n1s L node 3 crash 2s drag\n4s B acquire\n";
    let (_, plain, _) = fencelab(&["draw", "-", "--lang", "en"], text);
    assert!(plain.contains("node 3 down") && !plain.contains("restarts"), "{plain}");
    let (_, with_slider, _) = fencelab(&["draw", "-", "--slider", "--lang", "en"], text);
    assert!(with_slider.contains(">node 3<") && with_slider.contains("restarts"), "{with_slider}");
}

#[test]
fn a_pitfall_is_named_beside_a_verdict_that_stays() {
    let timeline = "store S = 1  accepts version = read\nA read\nA write \"a\"\n";
    let program = "store S = 1\nworker A, B:\n  read\n  write +1\nfinally S = 3\n";
    for (text, code) in [(timeline, "no-version-sent"), (program, "read-not-used")] {
        for command in ["run", "check"] {
            let (status, out, err) = fencelab(&[command, "-", "--lang", "en"], text);
            let said = out + &err;
            assert_eq!(status, Some(0), "{said}");
            assert!(said.contains(&format!("warning[{code}]")), "{said}");
            assert!(said.contains("add `from read`"), "{said}");
        }
    }
    let (status, _, err) = fencelab(&["explore", "-"], program);
    assert!(status == Some(0) && err.contains("read-not-used"), "{err}");
    let (_, json, _) = fencelab(&["run", "-", "--json"], timeline);
    assert!(json.contains("\"no-version-sent\""), "{json}");
}

#[test]
fn text_from_a_timeline_is_text_in_a_drawing() {
    let text = "lock L\nstore S\nA acquire\nA write \"</text><script>alert(1)</script>&\u{1}\u{1b}[31m\u{ffff}\" row x\n";
    let (code, svg, _) = fencelab(&["draw", "-"], text);
    assert_eq!(code, Some(0));
    let document = roxmltree::Document::parse(&svg).expect("it is XML");
    assert!(!document.descendants().any(|it| it.has_tag_name("script")), "{svg}");
}

#[test]
fn explain_shows_a_mistake_and_its_cure() {
    let (code, out, _) = fencelab(&["explain", "no-unit"], "");
    assert_eq!(code, Some(0));
    for part in ["error[no-unit]", "A pause 30", "Fixed:", "A pause 30s"] {
        assert!(out.contains(part), "{part} is missing: {out}");
    }
    let (code, out, _) = fencelab(&["explain", "too-many-lines", "--lang", "zh"], "");
    assert!(code == Some(0) && out.contains("20000"), "{out}");
    let (code, out, err) = fencelab(&["explain", "no-such-code"], "");
    assert_eq!((code, out.as_str()), (Some(2), ""));
    assert!(err.contains("no-unit"), "all codes are listed: {err}");
    let (code, out, _) = fencelab(&["explain"], "");
    assert!(code == Some(0) && out.contains("\n  no-unit\n"), "{out}");
}

#[test]
fn notices_are_those_of_the_commands_dependencies() {
    let (code, out, _) = fencelab(&["notices"], "");
    assert_eq!(code, Some(0));
    assert!(out == include_str!("../../notices.txt"), "it prints another text");
}

#[test]
fn completions_are_scripts_for_a_shell() {
    let (code, script, _) = fencelab(&["completions", "bash"], "");
    assert_eq!(code, Some(0));
    assert!(script.contains("complete") && script.contains("draw"), "{script}");
}

#[test]
fn the_version_names_a_commit_if_git_knows_one() {
    let is_commit = |name: &str| {
        let git_folder = concat!("--git-dir=", env!("CARGO_MANIFEST_DIR"), "/../.git");
        let kind = Command::new("git").args([git_folder, "cat-file", "-t", name]).output();
        kind.is_ok_and(|kind| kind.stdout == b"commit\n")
    };
    let (status, version, _) = fencelab(&["--version"], "");
    assert_eq!(status, Some(0));
    let rest = version.strip_prefix(concat!("fencelab ", env!("CARGO_PKG_VERSION")));
    let commit = rest.expect(&version).trim().trim_matches(['(', ')']);
    // It isn't compared with HEAD, which may move while the tests run. The trials of a release compare them.
    if is_commit("HEAD") {
        assert!(is_commit(commit), "{version}");
    } else {
        assert_eq!(commit, "");
    }
}
