//! A flag that doesn't apply is an error.

use crate::support::{fencelab_in, folder_with};
use std::path::PathBuf;

const SEARCH_FLAGS: [&str; 6] = [
    "--short-pauses",
    "--clocks-differ",
    "--out-of-order",
    "--faults 1",
    "--fault-kinds crash",
    "--states 1000000",
];

fn inputs(name: &str) -> PathBuf {
    let page = "# Notes\n\n```timeline\nlock L\nA acquire -> granted\n```\n";
    let to_break = "lock L\nstore S\n0s A acquire\n1s A write \"a\"\n11s B acquire\n12s B write \"b\"\nexpect acknowledged-write-lost violated\n";
    folder_with(
        name,
        &[
            ("mixed/timeline.tl", "lock L\nA acquire -> granted\n"),
            ("mixed/program.tl", "lock L\nworker A, B:\n  acquire\n  work 5s\n  release\n"),
            ("docs/page.md", page),
            ("course/01-first/en.md", page),
            ("level.toml", include_str!("../../../lessons/levels/02-sync.toml")),
            ("script.sql", include_str!("../../../tests/documented/sql/price-fenced.sql")),
            ("to-break.tl", to_break),
            ("still.tl", "store S\n"),
            ("moodle.csv", "Identifier,Full name,Grade,Maximum grade\nParticipant 1,Ana,,10\n"),
        ],
    )
}

#[test]
fn check_refuses_a_flag_that_no_input_can_use() {
    let folder = inputs("flags-refused");
    for input in ["mixed/timeline.tl", "docs/page.md", "docs", "course", "level.toml"] {
        for flag in SEARCH_FLAGS.iter().chain(&["--deny deadlock", "--on mysql://127.0.0.1:1"]) {
            let name = flag.split(' ').next().unwrap_or_default();
            for lang in ["zh", "en"] {
                let (status, out, err) =
                    fencelab_in(&folder, &format!("check {input} {flag} --lang {lang}"));
                assert!(status == Some(2) && out.is_empty(), "{input} {flag}: {out}");
                assert!(err.contains(name), "{input} {flag}: {err}");
            }
        }
    }
    let (_, _, err) = fencelab_in(&folder, "check mixed/timeline.tl --faults 1");
    assert!(err.contains("fencelab explore"), "{err}");
}

#[test]
fn among_several_inputs_a_flag_is_for_those_that_can_use_it() {
    let folder = inputs("flags-mixed");
    for paths in ["mixed", "mixed/program.tl mixed/timeline.tl"] {
        assert_eq!(fencelab_in(&folder, &format!("check {paths}")).0, Some(1));
        let (status, out, _) = fencelab_in(&folder, &format!("check {paths} --short-pauses"));
        assert!(status == Some(0) && out.contains("SQL scripts: 1 of these 2"), "{out}");
    }
    let (status, out, _) = fencelab_in(&folder, "check script.sql docs --deny deadlock");
    assert!(status == Some(0) && out.contains("--deny applies only to SQL scripts"), "{out}");
    let (status, out, _) = fencelab_in(&folder, "check script.sql mixed --out-of-order");
    assert!(
        status == Some(2) && out.contains("script.sql: error: --out-of-order isn't for"),
        "{out}"
    );
}

#[test]
fn the_other_commands_ignore_no_flag() {
    let folder = inputs("flags-others");
    for (arguments, says) in [
        ("explore mixed/program.tl --only-clients-fail", "--faults"),
        ("explore mixed/program.tl --policies", "has no store"),
        ("explore to-break.tl --fault-kinds request-lost", "only for programs"),
        ("draw still.tl --slider", "--slider needs"),
        ("grade sql-price script.sql --states 5", "--states is only for"),
        ("grade level.toml mixed/program.tl --faults 0", "--faults is only for"),
        ("grade to-break.tl still.tl --short-pauses", "--short-pauses has no effect"),
        ("grade sql-price script.sql --gradebook moodle.csv --column Stock", "only for Canvas"),
    ] {
        let (status, _, err) = fencelab_in(&folder, arguments);
        assert!(status == Some(2) && err.contains(says), "{arguments}: {err}");
    }
}
