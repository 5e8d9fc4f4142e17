//! `fencelab grade`: right answers pass, cheats don't, and a bad submission fails alone.

use crate::support::{fencelab, folder};
use std::{fs, mem::discriminant, path::Path};

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

pub const STOCK: &str = "lock L  lease 10s
store Stock = \"1\"  accepts token >= seen

worker A, B:
  acquire
  read
  if value > 0:
    write -1
  release

always Stock >= 0
";

const LATE: &str = "lock L  lease 10s  tokens from 41
store S  accepts any

0s   A acquire
1s   A pause 30s
11s  B acquire
12s  B write \"B\"
31s  A write \"A\"
expect S = \"B\"
";

/// Made by `web/loader/link/codec.ts`: lesson 2's first timeline, with `accepts token > seen`.
const FENCED: &str = "https://a.example/en/lab/#v1.seed.d.i1YCe5xCfxNZXBqixQGdy0-lWABlsQ";

/// What that link repairs.
const SEED: &str = "lock L  lease 10s  tokens from 41
store S  accepts any
t0  A acquire
t1  A pause 30s
t2  lease expires
t3  B acquire -> storage accepts
t4  A resumes -> storage accepts
expect acknowledged-write-lost holds
";

pub fn put(folder: &Path, name: &str, content: impl AsRef<[u8]>) -> String {
    let file = folder.join(name);
    fs::create_dir_all(file.parent().expect("it is in a folder")).expect("the folder is made");
    fs::write(&file, content).expect("the file is written");
    file.display().to_string()
}

/// The exit status, and `who`, `result` and `why` of each row.
fn grade(arguments: &[&str]) -> (Option<i32>, Vec<[String; 3]>) {
    let (status, out, err) = fencelab(&[&["grade"], arguments].concat(), "");
    assert!(out.starts_with("who,result,why,id,name,score,stamp,graded\n"), "{out}{err}");
    let mut reader = csv::Reader::from_reader(out.as_bytes());
    let rows = reader.records().map(|row| row.expect("it's CSV"));
    (status, rows.map(|row| [0, 1, 2].map(|column| row[column].to_owned())).collect())
}

/// Checks each row's name and result, and a part of its reason.
fn assert_rows(rows: &[[String; 3]], wanted: &[(&str, &str, &str)]) {
    assert_eq!(rows.len(), wanted.len(), "{rows:#?}");
    for (row, (who, result, why)) in rows.iter().zip(wanted) {
        assert!(row[0] == *who && row[1] == *result && row[2].contains(why), "{row:?}: {why}");
    }
}

/// Replacements in the exercise, the result, and a part of the reason.
type Case<'a> = (&'a [(&'a str, &'a str)], &'a str, &'a str);

fn assert_grades(name: &str, exercise: &str, flags: &[&str], cases: &[Case]) {
    let folder = folder(&format!("grade-{name}"));
    let names: Vec<_> = (0..cases.len()).map(|it| format!("{it:02}.tl")).collect();
    for (name, (changes, ..)) in names.iter().zip(cases) {
        let text = changes.iter().fold(exercise.to_owned(), |text, (old, new)| {
            assert!(text.contains(old), "{old}");
            text.replace(old, new)
        });
        put(&folder.join("class"), name, text);
    }
    let (file, class) = (put(&folder, "exercise.tl", exercise), folder.join("class"));
    let (_, rows) = grade(&[&[&*file, &*class.to_string_lossy()], flags].concat());
    let wanted: Vec<_> = names.iter().zip(cases).map(|(name, it)| (&**name, it.1, it.2)).collect();
    assert_rows(&rows, &wanted);
}

#[test]
fn a_program_passes_if_it_is_safe_and_still_does_its_work() {
    let (raise, goal) = (("  read", "  raise\n  read"), "always Stock >= 0");
    let versions = [("token >= seen", "version = read"), ("write -1", "write -1 from read")];
    let gateway = "store G  forwards to Stock\nworker A, B:\n  write +1 to G\n";
    let targets = [("  read", "  read Stock"), ("write -1", "write -1 to Stock")];
    let only_a = ("always", "worker B:\n  read\n  if value > 5: write -1\nalways");
    assert_grades(
        "stock",
        STOCK,
        &[],
        &[
            (&[raise], "pass", "Safe in every order"),
            (&[raise, (goal, "always Stock >= 5")], "pass", "`always Stock >= 0` holds"),
            (&[raise, ("\n", "\r\n"), ("lock L", "\u{feff}lock L")], "pass", "Safe"),
            (
                &[
                    ("write -1", "write -1 min 0"),
                    ("  acquire\n", ""),
                    ("  release\n", ""),
                    ("token >= seen", "any"),
                ],
                "pass",
                "Safe",
            ),
            (&versions, "pass", "Safe"),
            (&[], "fail", "unchanged. It can go wrong"),
            (&[(goal, "")], "fail", "It can go wrong"),
            (&[(goal, "always Stock >= -9")], "fail", "It can go wrong"),
            (&[(goal, "store \"")], "fail", "Line 11 can't be read"),
            (&[("A, B", "A")], "fail", "B was removed"),
            (&[("A, B", "A"), only_a], "fail", "When B runs alone"),
            (&[raise, ("A, B", "A, B, C")], "fail", "has no C"),
            (&[("\"1\"", "\"2\"")], "fail", "at the start was changed"),
            (&[("Stock", "Other")], "fail", "Stock was removed or renamed"),
            (&[("write -1", "stop")], "fail", "`A write -1` was removed"),
            (&[("write -1", "write \"0\"")], "fail", "`A write -1` was changed"),
            (&[("write -1", "write -1 row X")], "fail", "`A write -1` was changed"),
            (
                &[("write -1", "write -1 lost")],
                "fail",
                "whether `A write -1` or its reply gets lost",
            ),
            (&[("write -1", "write -1 from read")], "fail", "doesn't count"),
            (
                &[("worker A, B:\n", gateway), targets[0], targets[1]],
                "fail",
                "`A write +1 to G` isn't",
            ),
            (&[("value > 0", "value > 1")], "fail", "Stock ends with \"1\" instead of \"0\""),
            (&[("token >= seen", "absent")], "fail", "When A runs alone"),
            (&[raise, ("lease 10s", "tokens from 255  bits 8 refuse")], "fail", "no tokens left"),
        ],
    );
}

#[test]
fn a_bug_that_shows_in_turn_and_a_marker_can_be_repaired() {
    let cron = "lock L\nstore Done\nstore Sent = \"0\"\nworker A, B:\n  acquire\n  read Done\n  \
                if empty:\n    write +1 to Sent\n    write \"yes\" to Done\n  release\nalways Sent <= 1\n";
    let claim = [
        ("store Done", "store Runs  accepts absent"),
        ("read Done\n  if empty", "write \"me\" to Runs\n  if accepted"),
        ("    write \"yes\" to Done\n", ""),
    ];
    let key = [("\"0\"", "\"0\"  accepts key once"), ("to Sent", "to Sent key \"k\"")];
    assert_grades(
        "marker",
        cron,
        &["--keep", "store Sent"],
        &[
            (&claim, "pass", "Safe"),
            (&key, "fail", "has to stay: `store Sent = \"0\"`"),
            (&[("store Done", "store Done = \"yes\"")], "fail", "When A runs alone"),
        ],
    );
    let retry =
        "store Count = \"0\"\nworker A, B:\n  write +1 reply lost\n  retry\nfinally Count = 2\n";
    let keyed = [
        ("\"0\"", "\"0\"  accepts key once"),
        (
            "worker A, B:\n  write +1",
            "worker A:\n  write +1 key \"a\" reply lost\n  retry\nworker B:\n  write +1 key \"b\"",
        ),
    ];
    assert_grades(
        "retry",
        retry,
        &[],
        &[
            (&keyed, "pass", "Safe"),
            (&[(" reply lost\n  retry", "")], "fail", "`A retry` was removed"),
        ],
    );
}

#[test]
fn without_goals_the_lock_or_a_condition_has_to_protect_each_write() {
    let plain = "lock L\nstore S\nworker A:\n  acquire\n  write \"a\"\n  release\n\
                 worker B:\n  acquire\n  write \"b\"\n  release\n";
    let no_lock = [("lock L\n", ""), ("  acquire\n", ""), ("  release\n", "")];
    let from_read = [
        ("write \"a\"", "read\n  write \"a\" from read"),
        ("write \"b\"", "read\n  write \"b\" from read"),
    ];
    let versions = [("store S", "store S  accepts version = read")];
    let own_lock = [
        ("lock L", "lock L\nlock M"),
        (
            "A:\n  acquire\n  write \"a\"\n  release",
            "A:\n  acquire L\n  write \"a\" under L\n  release L",
        ),
        (
            "B:\n  acquire\n  write \"b\"\n  release",
            "B:\n  acquire M\n  write \"b\" under M\n  release M",
        ),
    ];
    assert_grades(
        "plain",
        plain,
        &[],
        &[
            (&[("store S", "store S  accepts token > seen")], "pass", "Safe"),
            (&[&no_lock[..], &from_read, &versions].concat(), "pass", "Safe"),
            (&[&no_lock[..], &from_read].concat(), "fail", ""),
            (&[&no_lock[..], &versions].concat(), "fail", "A writes without the lock"),
            (&no_lock, "fail", "A writes without the lock"),
            (&no_lock[1..], "fail", "A writes without the lock"),
            (
                &[("  write \"b\"\n  release", "  release\n  write \"b\"")],
                "fail",
                "B writes without",
            ),
            (&own_lock, "fail", "no longer share"),
        ],
    );
}

#[test]
fn a_level_is_graded_by_its_property_its_faults_and_its_result() {
    let folder = folder("grade-level");
    for (level, changes, result, why) in [
        ("02-sync", &[("release unchecked", "release")][..], "pass", "holds in every order"),
        ("02-sync", &[("lease 10s", "lease 60s")], "fail", "Some order still breaks"),
        (
            "02-sync",
            &[("    release unchecked\n", ""), ("try acquire", "acquire")],
            "fail",
            "misses the result",
        ),
        (
            "02-sync",
            &[("    release unchecked\n", ""), ("  try acquire\n  if granted:\n  ", "")],
            "fail",
            "without the lock",
        ),
        ("12-charge", &[("\"a2\"", "\"a1\"")], "fail", "Some order still breaks"),
    ] {
        let file = format!("{ROOT}/lessons/levels/{level}.toml");
        let text = fs::read_to_string(&file).expect("it is there");
        let program = text.split("'''").nth(1).expect("the program comes first").to_owned();
        let answer = changes.iter().fold(program, |text, (old, new)| {
            assert!(text.contains(old), "{old}");
            text.replace(old, new)
        });
        let answer = put(&folder, "a.tl", answer);
        assert_rows(&grade(&[&file, &answer]).1, &[(&answer, result, why)]);
    }
}

#[test]
fn all_items_still_have_to_be_sold() {
    let stock = STOCK.replace("\"1\"", "\"2\"").replace("A, B", "A, B, C");
    assert_grades(
        "sold",
        &stock,
        &[],
        &[
            (&[("  read", "  raise\n  read")], "pass", "Safe"),
            (
                &[("  read", "  raise\n  read"), ("value > 0", "value > 1")],
                "fail",
                "A, B run in turn",
            ),
        ],
    );
}

#[test]
fn a_search_that_stops_is_no_pass() {
    let folder = folder("grade-limit");
    let answer = put(&folder, "a.tl", STOCK.replace("  read", "  raise\n  read"));
    let (status, rows) = grade(&[&put(&folder, "stock.tl", STOCK), &answer, "--states", "5"]);
    assert_rows(&rows, &[(&answer, "stopped", "--states")]);
    assert_eq!(status, Some(3));
}

#[test]
fn a_repaired_timeline_keeps_its_story() {
    let fence = ("accepts any", "accepts token > seen");
    assert_grades(
        "late",
        LATE,
        &[],
        &[
            (&[fence], "pass", "Goals met"),
            (
                &[fence, ("\"A\"\n", "\"A\" -> accepted\n"), ("S = \"B\"", "S empty")],
                "pass",
                "Goals met",
            ),
            (&[("S = \"B\"", "S = \"A\"")], "fail", "Instead"),
            (&[("pause 30s", "pause 1s")], "fail", "`A pause 30s` was changed"),
            (&[("12s  B", "40s  B")], "fail", "moved against each other"),
            (
                &[
                    ("write \"A\"", "write \"A\" to S"),
                    ("write \"B\"", "write \"B\" to G\nstore G forwards to S after 1m"),
                ],
                "fail",
                "moved against each other",
            ),
            (&[("write \"A\"", "write \"B\"")], "fail", "`A write \"A\"` was changed"),
            (&[("expect", "40s B retry\nexpect")], "fail", "`B retry` isn't part"),
            (&[("expect", "2s A partition\nexpect")], "fail", "`A partition` isn't part"),
            (&[("expect", "40s B renew -> storage accepts\nexpect")], "fail", "isn't part"),
        ],
    );
    assert_grades(
        "seed",
        SEED,
        &[],
        &[
            (&[fence, ("t4", "B renew\nt4")], "pass", "Goals met"),
            (&[("B acquire -> storage accepts", "B acquire")], "fail", "was removed"),
            (
                &[("accepts any", "accepts token > seen  watermark null")],
                "fail",
                "No write is accepted",
            ),
        ],
    );
    let checked = LATE.replace("S = \"B\"", "acknowledged-write-lost holds");
    assert_grades(
        "checked",
        &checked,
        &[],
        &[(&[("A write", "A check then write")], "fail", "another order")],
    );
}

#[test]
fn a_timeline_to_break_keeps_its_design() {
    let gap = "lock L  lease 10s\nstore S  accepts token > seen  gap 3s\n0s A acquire\n1s A write \"a\"\n\
               10s B acquire\n11s B write \"b\"\nexpect non-holder-write-accepted violated\n";
    assert_grades(
        "break",
        gap,
        &[],
        &[
            (&[("1s A write", "9s A write")], "pass", "Goals met"),
            (&[("lease 10s", "lease 2s")], "fail", "has to stay: `lock L"),
            (&[("11s B write", "3s B write")], "fail", "before its own client's `acquire`"),
            (&[("10s B", "2s B"), ("11s B", "3s B")], "fail", "B writes without the lock"),
            (&[("1s A write", "1s A release\n2s A write")], "fail", "A writes without the lock"),
            (&[("expect", "20s A write \"x\"\nexpect")], "fail", "isn't part"),
            (&[("1s A write \"a\"", "20s A write \"a\" with token 9")], "fail", "forges a token"),
        ],
    );
}

#[test]
fn a_question_is_graded_as_on_its_page() {
    let (folder, lesson) = (folder("grade-question"), format!("{ROOT}/lessons/02-timeline"));
    let read = |name| fs::read_to_string(format!("{lesson}/{name}")).expect("it is there");
    let solution = read("q-placed-raise.tl");
    put(&folder, "a.tl", &solution);
    put(&folder, "b.tl", read("q-place-raise.tl") + "expect A accepted\n");
    put(&folder, "c.tl", solution.replace("lease 8s", "lease 9s"));
    put(&folder, "d.tl", solution + "20s B renew\n");
    let (question, class) = (format!("{lesson}/when-to-raise"), folder.display().to_string());
    assert_rows(
        &grade(&[&question, &class]).1,
        &[
            ("a.tl", "pass", "Goals met"),
            ("b.tl", "fail", "Goal not met"),
            ("c.tl", "fail", "This line has to stay: `lock L"),
            ("d.tl", "fail", "changes that it offers"),
        ],
    );
    let typed = put(&folder, "e.tl", read("q-placed-raise.tl").replace(" >= ", "＞＝"));
    assert_rows(&grade(&[&question, &typed]).1, &[(&typed, "pass", "Goals met")]);
    let (status, _, err) = fencelab(&["grade", &lesson, &class], "");
    assert!(status == Some(2) && err.contains("when-to-raise\n"), "{err}");
}

#[test]
fn own_expectations_do_not_spoil_an_answer_and_own_writes_do_not_make_one() {
    let lesson = format!("{ROOT}/lessons/02-timeline");
    for (question, file, more, result) in [
        ("when-to-raise", "q-placed-raise.tl", "\nexpect A rejected stale", "pass"),
        ("when-to-raise", "q-placed-raise.tl", " -> accepted", "pass"),
        ("freshly-renewed", "q-renewed.tl", "\n20s C write \"x\"", "fail"),
        ("freshly-renewed", "q-renewed.tl", "\n20s A write \"x\"", "fail"),
        ("freshly-renewed", "q-renewed-broken.tl", "\n60s A write \"x\"", "fail"),
    ] {
        let text = fs::read_to_string(format!("{lesson}/{file}")).expect("it is there");
        let answer = put(&folder("grade-own"), "a.tl", [text.trim_end(), more].concat());
        assert_eq!(grade(&[&format!("{lesson}/{question}"), &answer]).1[0][1], result, "{more}");
    }
}

/// The grader compares these words, and runs them.
#[test]
fn the_meanings_of_its_lines_run_as_a_timeline_does() {
    let events = |text: &str| {
        let parsed = fencelab::timeline::parse(text);
        assert!(parsed.is_readable(), "{text}");
        let events = fencelab::run(&parsed.timeline).events.into_iter();
        events.map(|event| (event.at, discriminant(&event.kind))).collect::<Vec<_>>()
    };
    let files = fs::read_dir(format!("{ROOT}/tests/timelines/ok")).expect("it is there");
    let mut files: Vec<_> = files.flatten().map(|file| file.path()).collect();
    files.retain(|file| file.extension().is_some_and(|extension| extension == "tl"));
    assert!(files.len() > 50, "are they still found?");
    for file in files {
        let text = fs::read_to_string(&file).expect("it is text");
        assert_eq!(events(&fencelab_lesson::meanings(&text).join("\n")), events(&text), "{file:?}");
    }
}

#[test]
fn an_export_has_one_row_for_each_student() {
    let folder = folder("grade-export");
    let (exercise, class) = (put(&folder, "seed.tl", SEED), folder.join("class"));
    let fenced = SEED.replace("any", "token > seen");
    let html = format!(
        "<!DOCTYPE html><body><p>{}</p></body>",
        fenced.replace('>', "&gt;").replace('\n', "<br>")
    );
    let files: [(&str, Vec<u8>); 19] = [
        (".DS_Store", vec![0]),
        ("__MACOSX/a.tl", vec![0]),
        ("=1+1, a.txt", format!("Homework #1: {FENCED}. Thanks!").into()),
        ("b/onlinetext.html", format!("<p><a href=\"{FENCED}\">{}…</a></p>", &FENCED[..45]).into()),
        ("c/onlinetext.html", html.into()),
        ("d/a.url", format!("[InternetShortcut]\r\nURL={FENCED}\r\n").into()),
        ("d/b.tl.bak", SEED.replace("any", "absent").into()),
        ("d2.txt", [b"\xb4\xf0\xb0\xb8 ", FENCED.as_bytes()].concat()),
        ("d/exercise.tl", SEED.into()),
        ("d/notes.txt", "It was the store.".into()),
        ("e/1.tl", fenced.clone().into()),
        ("e/2.tl", SEED.replace("30s", "31s").into()),
        ("f.txt", FENCED[..FENCED.len() - 3].into()),
        ("g.docx", b"PK\x03\x04".into()),
        ("h.tl", Vec::new()),
        ("i.tl", vec![0x80, 0x81, 0, 0xff]),
        ("j.tl", vec![b'#'; 2 << 20]),
        ("k.txt", "https://a.example/en/02-timeline/".into()),
        ("张三/Thumbs.db", vec![0]),
    ];
    for (name, content) in files {
        put(&class, name, content);
    }
    let (status, rows) = grade(&[&exercise, &class.to_string_lossy()]);
    assert_rows(
        &rows,
        &[
            ("'=1+1, a.txt", "pass", "Goals met"),
            ("b", "pass", "Goals met"),
            ("c", "pass", "Goals met"),
            ("d", "pass", "Goals met"),
            ("d2.txt", "pass", "Goals met"),
            ("e", "fail", "2 different answers"),
            ("f.txt", "fail", "incomplete"),
            ("g.docx", "fail", ".docx"),
            ("h.tl", "fail", "empty"),
            ("i.tl", "fail", "file"),
            ("j.tl", "fail", "too long"),
            ("k.txt", "fail", "Copy link"),
            ("张三", "fail", "empty"),
        ],
    );
    assert_eq!(status, Some(1));
}

#[test]
fn a_list_has_one_row_for_each_line() {
    let folder = folder("grade-list");
    let exercise = put(&folder, "seed.tl", SEED);
    let lines = format!(
        "Name,Link\r\n\"Li, Wei\",{FENCED}\r\n\r\n张三：{FENCED}\n\"Bo\t{FENCED}\nCy,\n{FENCED}\nDi {FENCED}\n\
         {FENCED};Ed\nFay,https://a.example/\n"
    );
    let list = put(&folder, "links.csv", lines);
    assert_rows(
        &grade(&[&exercise, &list]).1,
        &[
            ("Li, Wei", "pass", ""),
            ("张三", "pass", ""),
            ("Bo", "pass", ""),
            ("Cy", "fail", "no link"),
            ("line 7", "pass", ""),
            ("Di", "pass", ""),
            ("Ed", "pass", ""),
            ("Fay", "fail", "Copy link"),
        ],
    );
    let (_, rows) = grade(&[&exercise, FENCED, &list, "--lang", "zh"]);
    assert_rows(
        &rows[..2],
        &[("链接1", "pass", "达到目标"), (&format!("{list}: Li, Wei"), "pass", "")],
    );
}

#[test]
fn the_table_is_saved_for_excel_and_replaces_only_a_table() {
    let folder = folder("grade-output");
    let (exercise, class) = (put(&folder, "seed.tl", SEED), folder.display().to_string());
    let (answer, table) = (put(&folder, "张三.txt", FENCED), format!("{class}/grades.csv"));
    // The exercise and the first run's table lie among the submissions.
    for _ in 0..2 {
        let (status, out, _) = fencelab(&["grade", &exercise, &class, "-o", &table], "");
        assert!(status == Some(0) && out.contains("1 passed, 0 failed"), "{out}");
    }
    let saved = fs::read_to_string(&table).expect("it is there");
    assert!(
        saved.starts_with("\u{feff}who,result,why,id,name,score,stamp,graded\n张三.txt,pass,"),
        "{saved}"
    );
    assert_eq!(fencelab(&["grade", &exercise, &class, "-o", &answer], "").0, Some(2));
    assert_eq!(fs::read_to_string(&answer).expect("it is there"), FENCED);
}

#[test]
fn an_exercise_that_would_pass_anybody_is_refused() {
    let folder = folder("grade-refused");
    for (text, why) in [
        (LATE.replace("any", "token > seen"), "meets its goals already"),
        (LATE.replace("expect S = \"B\"", ""), "has no goal"),
        (LATE.replace("\"A\"\n", "\"A\" -> rejected\n"), "line 8: what's behind an arrow"),
    ] {
        let (status, out, err) = fencelab(&["grade", &put(&folder, "a.tl", text), FENCED], "");
        assert!(status == Some(2) && out.is_empty() && err.contains(why), "{err}");
    }
}

#[test]
fn a_slip_in_a_path_writes_nothing() {
    let folder = folder("grade-slips");
    let exercise = put(&folder, "seed.tl", SEED);
    let old = "who,result,why\nAna,pass,Goals met\n";
    let table = put(&folder, "grades.csv", old);
    let no_lines = put(&folder, "links.csv", "Name,Link\n");
    put(&folder, "empty/.DS_Store", "");
    let [empty, sheet] =
        ["empty", "grades.XLSX"].map(|name| folder.join(name).display().to_string());
    for (arguments, why) in [
        (vec!["mistyped", "-o", &table], "mistyped: there is no such file"),
        (vec![FENCED, "mistyped", "-o", &table, "--lang", "zh"], "mistyped：没有这个文件"),
        (vec!["class/*.tl"], "there is no such file"),
        (vec![&empty, "-o", &table], "no submissions"),
        (vec![&no_lines, "-o", &table], "no submissions"),
        (vec![FENCED, "-o", &sheet], "only CSV"),
    ] {
        let (status, out, err) = fencelab(&[&["grade", &exercise], &arguments[..]].concat(), "");
        assert!(status == Some(2) && out.is_empty() && err.contains(why), "{arguments:?}: {err}");
        assert_eq!(fs::read_to_string(&table).expect("it's there"), old);
    }
    assert!(!folder.join("grades.XLSX").exists());
    assert_rows(&grade(&[&exercise, FENCED, &empty]).1[1..], &[(&empty, "fail", "empty")]);
}
