//! `fencelab grade`: a program or a timeline isn't repaired by a longer lease, or by one that never expires.

use crate::{
    grade::put,
    support::{fencelab, folder},
};
use std::{fs, path::Path};

pub const CASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/cases/homework");
const LEVELS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../lessons/levels");

pub const STUCK: &str = "nobody takes over";
const POSTPONED: &str = "only puts the problem off";

/// A piece of the exercise, and what replaces it.
pub type Change<'a> = (&'a str, &'a str);

/// The changes that make an answer, its score, and a part of the reason.
pub type Case<'a> = (&'a [Change<'a>], &'a str, &'a str);

pub fn case(name: &str) -> String {
    fs::read_to_string(format!("{CASES}/{name}")).expect("it is there")
}

pub fn changed(text: &str, changes: &[Change]) -> String {
    changes.iter().fold(text.to_owned(), |text, (old, new)| {
        assert!(text.contains(old), "{old}");
        text.replace(old, new)
    })
}

/// The `score` and the `why` of each row.
pub fn scores(arguments: &[&str]) -> Vec<[String; 2]> {
    let (_, out, err) = fencelab(&[&["grade"], arguments].concat(), "");
    assert!(out.starts_with("who,result,why,id,name,score,"), "{out}{err}");
    let mut reader = csv::Reader::from_reader(out.as_bytes());
    let rows = reader.records().map(|row| row.expect("it's CSV"));
    rows.map(|row| [5, 2].map(|column| row[column].to_owned())).collect()
}

/// Grades changed copies of `starter`. `arguments` are the exercise and any flags.
#[track_caller]
pub fn assert_class(class: &Path, arguments: &[&str], starter: &str, cases: &[Case]) {
    for (place, (changes, ..)) in cases.iter().enumerate() {
        put(class, &format!("{place:02}.txt"), changed(starter, changes));
    }
    let rows = scores(&[arguments, &[&*class.to_string_lossy()]].concat());
    assert_eq!(rows.len(), cases.len(), "{rows:#?}");
    let mut wrong = Vec::from_iter(rows.iter().zip(cases));
    wrong.retain(|([score, why], (_, wanted, part))| score != wanted || !why.contains(part));
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// The same for an exercise that's saved under this name.
#[track_caller]
pub fn assert_scores(name: &str, exercise: &str, flags: &[&str], cases: &[Case]) {
    let folder = folder(&format!("leases-{name}"));
    let file = put(&folder, name, exercise);
    assert_class(&folder.join("class"), &[&[&*file], flags].concat(), exercise, cases);
}

const FOREVER: Change = ("lease 10s", "lease forever");
const NO_LOCK: [Change; 3] =
    [("lock L  lease 10s\n", ""), ("  acquire\n", ""), ("  release\n", "")];

#[test]
fn a_program_has_to_let_another_worker_take_over() {
    let minimum = ("write -1", "write -1 min 0");
    let named = [("  read\n", "  read Stock\n"), ("write -1", "write -1 to Stock")];
    let flag = [
        ("worker", "store Flag  accepts absent\nworker"),
        ("  read", "  write \"me\" to Flag\n  if rejected: stop\n  read"),
    ];
    let slots = [
        ("worker", "store Slots = \"1\"\nworker"),
        ("  read", "  write -1 min 0 to Slots\n  if rejected: stop\n  read"),
    ];
    let second_lock = [
        ("store", "lock M  lease forever\nstore"),
        ("  acquire\n", "  acquire L\n  acquire M\n"),
        ("write -1", "write -1 under L"),
        ("  release\n", "  release M\n  release L\n"),
    ];
    assert_scores(
        "stuck.tl",
        &case("stock.tl"),
        &[],
        &[
            (&[FOREVER], "0", "If A crashes after `A acquire`, nobody takes over"),
            (&[("lease 10s", "lease forever  queue")], "0", STUCK),
            (&[("lease 10s", "lease forever  on 3 nodes")], "0", STUCK),
            (&[FOREVER, ("lock L", "lock Mine")], "0", STUCK),
            (&[FOREVER, ("  acquire\n", "  try acquire\n  if denied: stop\n")], "0", STUCK),
            (&[FOREVER, minimum], "0", STUCK),
            (&second_lock, "0", STUCK),
            (&[named, flag].concat(), "0", "after `A write \"me\" to Flag`"),
            (&[&named[..], &flag, &NO_LOCK].concat(), "0", STUCK),
            (&[named, slots].concat(), "0", STUCK),
        ],
    );
    let [exercise, class] = ["stock.tl", "stock"].map(|name| format!("{CASES}/{name}"));
    let rows = scores(&[&exercise, &class, "--lang", "zh"]);
    assert!(rows[0][0] == "0" && rows[0][1].contains("没有人能接手"), "{rows:?}");
}

#[test]
fn the_length_of_a_lease_changes_no_score() {
    let minimum = [("write -1", "write -1 min 0")];
    let fence = [("\"1\"", "\"1\"  accepts token >= seen"), ("  read", "  raise\n  read")];
    let version = [("\"1\"", "\"1\"  accepts version = read"), ("write -1", "write -1 from read")];
    let lengths = ["1s", "60s", "24h", "10s  rate 1%", "10s  lock-delay 24h", "1h  queue"];
    let leases = lengths.map(|length| format!("lease {length}"));
    let mut answers = Vec::new();
    for (repair, score) in [(&minimum[..], "1"), (&fence, "1"), (&version, "1"), (&[], "0")] {
        for lease in &leases {
            answers.push(([repair, &[("lease 10s", &**lease)]].concat(), score));
        }
    }
    answers.push(([&minimum[..], &NO_LOCK].concat(), "1"));
    answers.push(([&version[..], &NO_LOCK].concat(), "1"));
    // Such a length can't be written, but there's no doubt about what the answer is.
    for lease in ["lease 720h", "lease 30d", "lease 30 years", "lease 999999999s", "lease never"] {
        answers.push((vec![("lease 10s", lease)], "0"));
    }
    let cases: Vec<Case> = answers.iter().map(|(own, score)| (&own[..], *score, "")).collect();
    assert_scores("lengths.tl", &case("stock.tl"), &[], &cases);
}

#[test]
fn work_that_a_takeover_repeats_may_be_claimed_first() {
    let cron = "lock L  lease 10s\nstore Done\nstore Sent = \"0\"\nworker A, B:\n  acquire\n  read Done\n  \
                if empty:\n    write +1 to Sent\n    write \"yes\" to Done\n  release\nalways Sent <= 1\n";
    let claim = [
        ("store Done", "store Done  accepts absent"),
        ("read Done\n  if empty", "write \"me\" to Done\n  if accepted"),
        ("    write \"yes\" to Done\n", ""),
    ];
    let key = [("\"0\"", "\"0\"  accepts key once"), ("to Sent", "to Sent key \"k\"")];
    assert_scores(
        "cron.tl",
        cron,
        &[],
        &[
            (&claim, "1", ""),
            (&[claim, NO_LOCK].concat(), "1", ""),
            (&key, "1", ""),
            (&[FOREVER], "0", STUCK),
            (&[&claim[..], &[FOREVER]].concat(), "0", STUCK),
        ],
    );
}

#[test]
fn an_exercise_without_a_lease_needs_no_takeover() {
    let racing = changed(&case("stock.tl"), &NO_LOCK);
    let locked = [("store", "lock L  lease forever\nstore"), ("  read", "  acquire\n  read")];
    let released = [("always", "  release\nalways")];
    assert_scores("racing.tl", &racing, &[], &[(&[&locked[..], &released].concat(), "1", "")]);
}

/// Grades changed copies of the program of one of our levels.
#[track_caller]
fn assert_level(name: &str, cases: &[Case]) {
    let file = format!("{LEVELS}/{name}.toml");
    let text = fs::read_to_string(&file).expect("it is there");
    let program = text.split("'''").nth(1).expect("the program comes first");
    assert_class(&folder(&format!("leases-{name}")), &[&file], program, cases);
}

#[test]
fn a_lease_that_outlasts_the_job_does_not_win_a_level() {
    let longer = ("lease 10s", "lease 60s");
    assert_level(
        "01-invoices",
        &[
            (&[longer], "0", POSTPONED),
            (&[longer, ("    work", "    check\n    if denied: stop\n    work")], "0", POSTPONED),
            (&[("lease 10s", "lease 10s  rate 10%")], "0", ""),
            (&[FOREVER], "0", STUCK),
            (&[("task invoices", "task invoices renewing every 3s")], "1", ""),
            (&[longer, ("task invoices", "task invoices renewing every 20s")], "1", ""),
        ],
    );
}

#[test]
fn a_gap_between_two_writes_excuses_no_other_gap() {
    let flag = [
        ("worker", "store flag  accepts absent\nworker"),
        ("  read stock", "  write \"me\" to flag\n  if rejected: stop\n  read stock"),
    ];
    let row_count = ("    write +1", "    if accepted: write +1");
    assert_level(
        "08-ship",
        &[(&[row_count], "1", ""), (&flag, "0", STUCK), (&[FOREVER], "0", STUCK)],
    );
}

#[test]
fn a_levels_own_patch_passes_even_if_it_lengthens_the_lease() {
    let folder = folder("leases-own-level");
    let program = "lock L  lease 2s\nstore done = \"0\"\nworker A, B:\n  acquire\n  read\n  \
                   if value = 0:\n    work 5s\n    write \"1\"\n  release\n";
    let level = format!(
        "title = 'T'\nstory = 'S'\nmust = 'M'\nexplain = 'E'\nproperty = 'job-ran-twice'\n\
         short_pauses = true\nresult = 'expect done = \"1\"'\nprogram = '''\n{program}'''\n\
         [python]\ncode = '''\nlock(2)  #@ acquire\nif not done():  #@ read\n    job()  #@ work\n    \
         mark()  #@ write\nunlock()  #@ release\n'''\n\
         [[patches]]\nid = 'longer'\ntitle = 'L'\nwhy = 'W'\n\
         program = [['lease 2s', 'lease 9s']]\npython = [['lock(2)', 'lock(9)']]\n"
    );
    let file = put(&folder, "levels/01-job.toml", level);
    assert_class(&folder.join("class"), &[&file], program, &[(&[("2s", "9s")], "1", "")]);

    let cases: [Case; 2] =
        [(&[("2s", "9s")], "0", POSTPONED), (&[("  lease 2s", "")], "0", POSTPONED)];
    assert_scores("job.tl", program, &["--short-pauses"], &cases);
}

#[test]
fn a_timeline_keeps_its_takeover() {
    let slow = "lock L  lease 10s\n0s A acquire\n0s A work 20s\n11s B acquire\n11s B work 5s\n\
                expect job-ran-twice holds\n";
    let watchdog = ("work 20s", "work 20s renewing every 3s");
    let longer = ("lease 10s", "lease 1h");
    assert_scores(
        "slow.tl",
        slow,
        &["--short-pauses"],
        &[
            (&[FOREVER], "0", "L never expires"),
            (&[longer], "0", POSTPONED),
            (&[("lease 10s", "lease 10s  lock-delay 1h")], "0", ""),
            (&[watchdog], "1", ""),
            (&[watchdog, longer], "1", ""),
        ],
    );
}

#[test]
fn a_correction_stays_when_a_pass_becomes_a_fail() {
    let folder = folder("leases-corrected");
    put(&folder, "class/Ana.tl", case("stock/forever.tl"));
    put(&folder, "class/Bo.tl", case("stock/forever.tl"));
    // The rows and the stamps are those of 841fec2e. The instructor has corrected Ana's score.
    let old = "who,result,why,id,name,score,stamp,graded\n\
               Ana.tl,pass,Safe in every order,,Ana,0.5,pass-dd0c7f7a,Ana.tl\n\
               Bo.tl,pass,Safe in every order,,Bo,1,pass-dd0c7f7a,Bo.tl\n";
    let table = put(&folder, "grades.csv", old);
    let class = folder.join("class").display().to_string();
    for _ in 0..2 {
        fencelab(&["grade", &format!("{CASES}/stock.tl"), &class, "-o", &table], "");
        let mut reader = csv::Reader::from_path(&table).expect("it is there");
        let rows = reader.records().map(|row| row.expect("it's CSV")[5].to_owned());
        assert_eq!(rows.collect::<Vec<_>>(), ["0.5", "0"]);
    }
}
