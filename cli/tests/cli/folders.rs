//! What `check` finds in a folder, and what it leaves out.

use crate::support::{fencelab_in, finish, folder_with};
use serde_json::Value;
use std::{fs, path::Path, process::Command};

const GOOD: &str = "lock L\nA acquire -> granted\n";
const BAD: &str = "lock L\nA pasue 30s\n";
const PROGRAM: &str = "store S = 0\nworker A, B:\n  write +1\nfinally S = 2\n";
const SCRIPT: &str = include_str!("../../../tests/documented/sql/price-fenced.sql");
const PAGE: &str = "# Notes\n\n```timeline\nlock L\nA acquire -> granted\n```\n";

/// The exit status, and the kind and path of all that was checked.
fn checked(folder: &Path, paths: &str) -> (Option<i32>, Vec<String>) {
    let (status, out, _) = fencelab_in(folder, &format!("check {paths} --json"));
    let json: Value = serde_json::from_str(&out).expect("it's JSON");
    let text = |value: &Value| value.as_str().unwrap_or_default().replace('\\', "/");
    let all = json["checked"].as_array().expect("a list").iter();
    (status, all.map(|one| format!("{} {}", text(&one["kind"]), text(&one["path"]))).collect())
}

/// The reason and the path of all that was left out.
fn left_out(folder: &Path, paths: &str) -> Vec<String> {
    let (_, out, _) = fencelab_in(folder, &format!("check {paths} --json"));
    let json: Value = serde_json::from_str(&out).expect("it's JSON");
    let text = |value: &Value| value.as_str().unwrap_or_default().replace('\\', "/");
    let all = json["left_out"].as_array().expect("a list").iter();
    all.map(|one| format!("{} {}", text(&one["why"]), text(&one["path"]))).collect()
}

/// Makes a repository that tracks these paths.
fn track(folder: &Path, paths: &[&str]) {
    for arguments in [&["init"][..], &[&["add", "--force"], paths].concat()] {
        let mut git = Command::new("git");
        // In a hook of git's, these would lead to our own repository.
        git.env_remove("GIT_DIR").env_remove("GIT_INDEX_FILE");
        let (status, _, err) = finish(git.current_dir(folder).args(arguments), "");
        assert_eq!(status, Some(0), "{err}");
    }
}

#[test]
fn a_repository_is_searched_for_what_is_ours() {
    let folder = folder_with(
        "repository",
        &[
            (".git/HEAD", ""),
            (".gitignore", "/dist\n*.draft.tl\n"),
            (".cache/bad.tl", BAD),
            ("Cargo.toml", "[package]\n"),
            ("README.md", "# Only a heading\n"),
            ("blog/2024-trip/en.md", "[Photos](../photos)\n"),
            ("course/01-first/en.md", PAGE),
            ("course/01-first/unused.tl", BAD),
            ("course-notes.md", PAGE),
            ("db/001.sql", "-- worker table\nCREATE TABLE w (id int);\n"),
            ("db/002.sql", "-- Worker rows: one for each process\nDROP TABLE w;\n"),
            ("db/dump.sql", &"-- a comment\n".repeat(100_000)),
            ("db/price.sql", SCRIPT),
            ("designs/a.draft.tl", BAD),
            ("designs/deep/a.tl", GOOD),
            ("designs/deep/b.tl", PROGRAM),
            ("dist/bad.tl", BAD),
            ("docs/en.md", PAGE),
            ("target/bad.tl", BAD),
            ("web/node_modules/bad.tl", BAD),
        ],
    );
    let (status, all) = checked(&folder, ".");
    let expected = [
        "lessons course",
        "page course-notes.md",
        "script db/price.sql",
        "timeline designs/deep/a.tl",
        "program designs/deep/b.tl",
        "page docs/en.md",
    ];
    assert_eq!(all, expected);
    assert_eq!(status, Some(0));
    let (_, out, _) = fencelab_in(&folder, "check .");
    assert!(
        out.ends_with("Checked: 6. Mistakes: 0. Other .md and .sql files skipped: 5.\n"),
        "{out}"
    );

    assert!(
        out.contains(
            "left out: 6. To check one, name it.\n  Ignored by git (2): designs/a.draft.tl, dist\n"
        ),
        "{out}"
    );
    let expected = [
        "hidden .cache",
        "ignored designs/a.draft.tl",
        "ignored dist",
        "generated target",
        "generated web/node_modules",
        "unused course/01-first/unused.tl",
    ];
    assert_eq!(left_out(&folder, "."), expected);
    assert_eq!(
        left_out(&folder, ". designs .cache target"),
        [1, 2, 4, 5].map(|index| expected[index])
    );

    for named in ["dist", ".cache", "target", "web/node_modules", "designs/a.draft.tl"] {
        let (status, all) = checked(&folder, named);
        assert_eq!((status, all.len()), (Some(2), 1), "{named}");
    }
}

#[test]
fn a_tracked_file_is_checked_wherever_it_is() {
    let tracked =
        [".github/a.tl", "a.draft.tl", "dist/deep/锁.tl", "node_modules/a.tl", "target/a.tl"];
    let mut files = vec![(".gitignore", "dist\n*.draft.tl\n"), ("Cargo.toml", "")];
    files.extend(tracked.map(|path| (path, BAD)));
    files.extend([("dist/deep/b.tl", BAD), ("target/debug/b.tl", BAD)]);
    files.extend([("other/.gitignore", "*.tl\n"), ("other/a.tl", BAD), ("other/b.tl", BAD)]);
    let folder = folder_with("tracked", &files);
    track(&folder, &tracked);
    track(&folder.join("other"), &["a.tl"]);

    let mut expected = tracked.map(|path| format!("timeline {path}")).to_vec();
    expected.insert(4, "timeline other/a.tl".to_owned());
    assert_eq!(checked(&folder, "."), (Some(2), expected));
    assert_eq!(
        left_out(&folder, "."),
        ["ignored dist/deep/b.tl", "ignored other/b.tl", "ignored target/debug"]
    );
    assert_eq!(checked(&folder.join("dist"), "../other").1, ["timeline ../other/a.tl"]);
}

#[test]
fn nothing_is_left_out_unless_git_can_say_that_it_is_untracked() {
    let files = [(".git/index", ""), (".gitignore", "b.tl\n"), ("a/a.tl", GOOD), ("b.tl", BAD)];
    let folder = folder_with("without-git", &files);
    let check = |path| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_fencelab"));
        finish(command.args(["check", path]).current_dir(&folder).env("PATH", &folder), "")
    };

    let (status, _, err) = check(".");
    assert!(status == Some(2) && err.contains("git can't list"), "{err}");
    assert_eq!(check("a").0, Some(0));
}

#[test]
fn a_folder_called_target_is_only_left_out_beside_cargos_manifest() {
    let folder = folder_with("own-target", &[("a.tl", GOOD), ("target/a.tl", BAD)]);
    assert_eq!(checked(&folder, ".").0, Some(2));
}

#[test]
fn a_file_that_cannot_be_decoded_fails_unless_it_is_a_dump() {
    let utf16 = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>();
    let long = format!("{}{PAGE}", "Text.\n\n".repeat(400_000));
    for (name, bytes, expected) in [
        ("page.md", utf16(PAGE), 2),
        ("prose.md", b"\xef\xbb\xbfcaf\xe9\n".to_vec(), 2),
        ("long.md", long.into_bytes(), 2),
        ("script.sql", utf16(SCRIPT), 2),
        ("dump.sql", b"INSERT INTO t VALUES ('\0\xff');\n".to_vec(), 0),
    ] {
        let folder = folder_with("undecodable", &[("good.tl", GOOD)]);
        fs::write(folder.join(name), bytes).expect("written");
        let (status, _, err) = fencelab_in(&folder, "check .");
        assert_eq!(status, Some(expected), "{name}");
        assert_eq!(err.contains(name), expected == 2, "{err}");
    }
}

#[test]
fn paths_that_overlap_check_each_file_once() {
    let files = [("a/b/c.tl", GOOD), ("a/d.tl", GOOD), ("a/course/01-first/en.md", PAGE)];
    let (status, all) = checked(&folder_with("overlap", &files), "a a/b a/d.tl a/course");
    assert_eq!(all, ["timeline a/b/c.tl", "timeline a/d.tl", "lessons a/course"]);
    assert_eq!(status, Some(0));
}

#[test]
fn a_folder_with_nothing_to_check_is_no_pass() {
    let files = [("good/a.tl", GOOD), ("other/a.md", "Hi.\n"), ("other/a.sql", "SELECT 1;\n")];
    let folder = folder_with("nothing", &files);
    for (arguments, says) in [
        ("other", "other: nothing to check here"),
        ("good other", "other: nothing to check here"),
        ("other --lang zh", "other：这里没有可检查的东西"),
    ] {
        let (status, _, err) = fencelab_in(&folder, &format!("check {arguments}"));
        assert!(status == Some(2) && err.contains(says), "{arguments}: {err}");
    }
}

#[test]
fn a_damaged_file_of_ours_is_not_skipped() {
    let long = format!("{PAGE}{}", "Text.\n\n".repeat(200_000));
    for (name, text) in [
        ("long.md", long.as_str()),
        ("misspelt.md", &PAGE.replace("timeline", "timelin")),
        ("one-worker.sql", "-- worker A: id = 7\nSELECT :id;\n"),
        ("open-quote.sql", "SELECT 'a;\n-- worker A, B\nSELECT 1;\n"),
        ("keyword.sql", "-- worker A, B\nUPDTE t SET n = 1;\n"),
        ("no-equals.sql", "-- worker A, B: id 7\nSELECT 1;\n"),
    ] {
        let folder = folder_with("damaged", &[("good.tl", GOOD), (name, text)]);
        let (status, out, err) = fencelab_in(&folder, "check .");
        assert!(status == Some(2) && (out + &err).contains(name), "{name}");
    }
}

#[test]
fn a_script_with_a_sloppy_worker_line_is_not_skipped() {
    let lines = [
        "-- workers A, B",
        "-- worker A and B",
        "-- worker: A, B",
        "-- worker A (cron)\n-- worker B (api)",
        "/* worker A, B */",
        "-- worker A",
    ];
    for line in lines {
        let script = format!("CREATE TABLE t (n int);\n{line}\nUPDATE t SET n = :token;\n");
        let folder = folder_with("sloppy", &[("a.sql", &script), ("good.tl", GOOD)]);
        let all = ["script a.sql", "timeline good.tl"].map(str::to_owned).to_vec();
        assert_eq!(checked(&folder, "."), (Some(2), all), "{line}");
    }
}

#[test]
fn a_migration_or_a_query_about_workers_is_skipped() {
    for migration in [
        "-- worker heartbeats, leases\nCREATE TABLE w (id int);\n",
        "-- worker pool\nCREATE TABLE p (id int);\n-- worker queue\nCREATE TABLE q (id int);\n",
        "-- worker status: 0 = idle, 1 = busy\nALTER TABLE w ADD status int;\n",
        "-- Worker queries\nSELECT * FROM job WHERE id = :id;\n",
        "-- Worker claims the next job, oldest first\nSELECT id FROM job;\n",
        "-- Worker settings: timeout = 30\nINSERT INTO setting VALUES ('timeout', 30);\n",
    ] {
        let folder = folder_with("migration", &[("a.sql", migration), ("good.tl", GOOD)]);
        let all = vec!["timeline good.tl".to_owned()];
        assert_eq!(checked(&folder, "."), (Some(0), all), "{migration}");
    }
}

#[test]
fn lessons_hide_only_their_own_files() {
    let files = [
        ("course/01-first/en.md", "# One\n\n{{timeline late}}\n"),
        ("course/01-first/lesson.toml", "timelines.late = \"/shared/late.tl\"\n"),
        ("course/01-first/unused.tl", BAD),
        ("course/01-first/notes.md", PAGE),
        ("course/levels/late.tl", BAD),
        ("course/extra.tl", BAD),
        ("course/shared/late.tl", GOOD),
        ("course/built/copy.tl", BAD),
        ("course/built/fencelab-notices.txt", ""),
        ("course/site/price.sql", SCRIPT),
    ];
    let folder = folder_with("beside-lessons", &files);
    for path in [".", "course"] {
        let (status, all) = checked(&folder, path);
        assert_eq!(
            all,
            ["lessons course", "timeline course/extra.tl", "script course/site/price.sql"]
        );
        assert_eq!(status, Some(2));
        assert_eq!(
            left_out(&folder, path),
            [
                "built-site course/built",
                "unused course/01-first/notes.md",
                "unused course/01-first/unused.tl",
                "unused course/levels/late.tl"
            ]
        );
    }
}

#[test]
fn a_page_with_only_headings_is_no_timeline() {
    let folder = folder_with("headings", &[("a.md", "# Notes\n")]);
    assert_eq!(checked(&folder, "a.md"), (Some(2), Vec::new()));
    fs::write(folder.join("a.md"), GOOD).expect("written");
    assert_eq!(checked(&folder, "a.md").1, ["timeline a.md"]);
}

#[cfg(unix)]
#[test]
fn links_in_a_folder_are_not_followed() {
    use std::os::unix::fs::symlink;
    let folder = folder_with("links", &[("in/a.tl", GOOD), ("outside.tl", BAD)]);
    for (target, link) in [(".", "in/loop"), ("../outside.tl", "in/b.tl"), ("in", "linked")] {
        symlink(target, folder.join(link)).expect("linked");
    }
    assert_eq!(checked(&folder, "in"), (Some(0), vec!["timeline in/a.tl".to_owned()]));
    assert_eq!(left_out(&folder, "in"), ["link in/b.tl", "link in/loop"]);
    assert_eq!(checked(&folder, "linked"), (Some(0), vec!["timeline linked/a.tl".to_owned()]));
}
