//! `fencelab explore` as its users meet it: the answer, its exit status, and the timeline that it prints.

use crate::support::fencelab;

const TIMELINES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/timelines");

fn explore(file: &str, more: &[&str]) -> (Option<i32>, String, String) {
    let path = format!("{TIMELINES}/{file}");
    fencelab(&[&["explore", &path], more].concat(), "")
}

#[test]
fn what_goes_wrong_is_printed_as_a_timeline() {
    let (code, out, _) = explore("truths/02-lost-update.bites.tl", &[]);
    assert_eq!(code, Some(1));
    assert!(
        out.starts_with("# It can go wrong: acknowledged write lost. That takes a pause"),
        "{out}"
    );
    assert!(
        out.contains("\n2s   A write \"v0\"\n10s  B acquire\n11s  B read\n13s  B write"),
        "{out}"
    );
    let (code, run, _) = fencelab(&["run", "-"], &out);
    assert_eq!(code, Some(0), "{run}");
    assert!(run.contains("! acknowledged-write-lost: happened."), "{run}");
    let (_, out, _) = explore("truths/02-lost-update.bites.tl", &["--lang", "zh"]);
    assert!(out.starts_with("# 可能出错：已确认的写入丢失。只有暂停"), "{out}");
}

#[test]
fn each_answer_has_its_status() {
    for (file, more, status) in [
        ("truths/02-lost-update.cured.tl", &[][..], 0),
        ("truths/02-lost-update.cured.tl", &["--faults", "1"], 1),
        ("truths/02-lost-update.cured.tl", &["--states", "20"], 3),
        ("truths/05-equal.cured.tl", &[], 4),
    ] {
        let (code, out, err) = explore(file, more);
        assert_eq!(code, Some(status), "{file} {more:?}: {out}{err}");
    }
}

#[test]
fn every_case_gives_the_result_in_its_name() {
    let folders =
        ["programs", "timelines"].map(|it| std::fs::read_dir(format!("{TIMELINES}/../cases/{it}")));
    let files: Vec<_> = folders
        .into_iter()
        .flatten()
        .flatten()
        .flatten()
        .map(|it| it.path().display().to_string())
        .collect();
    assert!(files.len() >= 20, "{files:?}");
    for file in &files {
        let (code, out, _) = fencelab(&["explore", file], "");
        let impact = |text: &str| {
            let json: serde_json::Value =
                serde_json::from_str(&fencelab(&["run", "-", "--json"], text).1)
                    .expect("it's JSON");
            json["headline"]["impact"].as_str().expect("it has one").to_owned()
        };
        let is_right = match (file.rsplit('.').nth(1), code) {
            (Some("safe"), Some(0)) | (Some("unproven"), Some(4)) => true,
            (Some("broken"), Some(1)) => {
                impact(&out) == "harm" && fencelab(&["run", "-"], &out).0 == Some(0)
            }
            (Some("harmless"), Some(0 | 4)) => !["harm", "risk"]
                .contains(&&*impact(&std::fs::read_to_string(file).expect("it's there"))),
            _ => false,
        };
        assert!(is_right, "{file}: {code:?}\n{out}");
    }
}

#[test]
fn every_command_takes_a_program() {
    let text = include_str!("../../../tests/cases/programs/check-stock.broken.tl");
    let (code, out, _) = fencelab(&["run", "-"], text);
    assert!(code == Some(0) && out.contains("just one order"), "{out}");
    let (code, out, _) = fencelab(&["check", "-"], text);
    assert!(code == Some(1) && out.contains("Stock is -1"), "{out}");
    assert_eq!(fencelab(&["run", "-"], &text.replace(">= 0", ">= 1")).0, Some(1));
    assert!(fencelab(&["draw", "-"], text).1.contains("<svg"));
    assert!(
        fencelab(&["fmt", "-"], &text.replace("  ", "    "))
            .1
            .contains("\n  if value > 0:\n    write -1\n")
    );
    for command in ["run", "check", "explore", "draw"] {
        let (code, out, _) =
            fencelab(&[command, "-", "--lang", "zh"], &text.replace("> 0:", "> 0"));
        assert!(code == Some(2) && out.contains("缺冒号"), "{command}: {out}");
    }
}

#[test]
fn what_a_timeline_leaves_open_has_a_reason_and_a_program() {
    let file = "../cases/timelines/looked-and-left.unproven.tl";
    let json: serde_json::Value =
        serde_json::from_str(&explore(file, &["--json"]).1).expect("it's JSON");
    assert_eq!(json["reason"], "open");
    let completed = explore(file, &[]).1.replace("# if value != 0: …", "if value != 0: write -1");
    let (code, out, _) = fencelab(&["explore", "-"], &completed);
    assert!(code == Some(1) && out.contains("oversold"), "{out}");
}

#[test]
fn every_policy_is_tried() {
    let file = "truths/02-lost-update.cured.tl";
    let (_, out, _) = explore(file, &["--policies"]);
    assert!(out.contains("\n# any "), "{out}");
    let (code, json, _) = explore(file, &["--policies", "--json"]);
    assert_eq!(code, Some(0));
    let json: serde_json::Value = serde_json::from_str(&json).expect("it's JSON");
    assert_eq!(json["answer"], "safe");
    assert_eq!(json["policies"].as_array().map(Vec::len), Some(10));
    assert!(json["orders"].is_u64(), "a number of orders is no token");
}

#[test]
fn a_safe_answer_that_assumes_short_pauses_says_so_in_its_sentence() {
    let program = "lock L\nstore S = \"1\"\nworker A, B:\n  acquire\n  read\n  if value > 0: write -1\n  release\n";
    for text in [program.to_owned(), format!("{program}always S >= 0\n")] {
        for (lang, start) in [
            ("en", "# Safe in every order as long as no pause outlasts a lease ("),
            ("zh", "# 只要暂停不超过租约，任何顺序都安全（"),
        ] {
            let (status, out, _) =
                fencelab(&["explore", "-", "--short-pauses", "--lang", lang], &text);
            assert!(status == Some(0) && out.starts_with(start), "{out}");
        }
    }
}

#[test]
fn each_design_gets_its_label_from_explore_and_from_check() {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/cases/designs");
    let files: Vec<_> = std::fs::read_dir(folder).expect("it's there").flatten().collect();
    assert!(files.len() >= 16);
    for file in files {
        let text = std::fs::read_to_string(file.path()).expect("it's text");
        let flags = text.lines().next().and_then(|line| line.strip_prefix("# flags:"));
        let flags: Vec<_> = flags.unwrap_or_default().split_whitespace().collect();
        let name = file.file_name().display().to_string();
        for command in ["explore", "check"] {
            let (status, out, _) = fencelab(&[&[command, "-"], &flags[..]].concat(), &text);
            assert_eq!(status, Some(name.ends_with(".broken.tl").into()), "{name}: {out}");
        }
    }
    let job = "lock L\nworker A, B:\n  acquire\n  work 5s\n  release\n";
    assert_eq!(fencelab(&["check", "-"], job).0, Some(1));
    assert_eq!(fencelab(&["check", "-", "--short-pauses"], job).0, Some(0));
}

#[test]
fn json_has_the_first_example_and_the_worst_harm() {
    let text = "lock L\nstore S\nworker A, B:\n  work 1s\n  acquire\n  write \"x\"\n  release\n";
    let (_, out, _) = fencelab(&["explore", "-", "--json"], text);
    let json: serde_json::Value = serde_json::from_str(&out).expect("it's JSON");
    assert_eq!(json["broken"][0]["problem"], "job-ran-twice");
    assert_eq!(json["worst"]["problem"], "acknowledged-write-lost");
}

#[test]
fn kinds_of_fault_can_be_chosen() {
    let text = "lock L  lease forever\nworker A, B:\n  acquire\n  release\n";
    for command in ["explore", "check"] {
        let with = |kinds| fencelab(&[command, "-", "--fault-kinds", kinds], text);
        assert_eq!(with("duplicate,crash").0, Some(1));
        let (status, out, _) = with("duplicate,failover");
        assert!(
            status == Some(0) && out.contains("1 fault, only writes that arrive twice, failovers"),
            "{out}"
        );
        let contradiction = [command, "-", "--fault-kinds", "failover", "--only-clients-fail"];
        assert_eq!(fencelab(&contradiction, text).0, Some(2));
        let (status, _, error) = with("crashes");
        assert!(status == Some(2) && error.contains("reply-lost"), "{error}");
    }
}
