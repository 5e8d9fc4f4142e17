//! Timelines and programs as people type them: a spelling with one possible meaning is accepted, and any other gets a
//! message that names the cause.

mod programs;
mod retyped;

use fencelab::{
    program::Document,
    timeline::{Diagnostic, Severity, complete, format, parse},
    wording::Lang,
};
use std::{fs, path::Path};

const SCENE: &str = "lock L\nstore S\n";

/// The only diagnostic of a text.
fn only(text: &str) -> Diagnostic {
    let mut all = Document::parse(text).diagnostics().to_vec();
    assert_eq!(all.len(), 1, "{text}: {all:?}");
    all.remove(0)
}

/// Checks that the text has no diagnostics, and is formatted as the plain one is.
fn assert_means(typed: &str, plain: &str) {
    let [one, other] = [typed, plain].map(Document::parse);
    assert_eq!(one.diagnostics(), [], "{typed}");
    assert_eq!(one.program(), other.program(), "{typed}");
    let [one, other] = [one, other].map(|it| fencelab::run(&it.timeline().timeline).events);
    assert_eq!(one, other, "{typed}");
    let neat = Document::format(typed);
    assert_eq!(neat, Document::format(plain), "{typed}");
    assert_eq!(Document::format(&neat), neat, "{typed}");
}

#[test]
fn each_case_has_the_result_in_its_name() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cases/typed");
    let read = |file: &Path| {
        fencelab_decode::text(&fs::read(file).expect("it's there")).expect("it's a text")
    };
    let (clean, mut counts) = (read(&folder.join("clean.tl")), [0, 0]);
    for file in fs::read_dir(&folder).expect("it's there").map(|it| it.expect("a file").path()) {
        if file.to_string_lossy().ends_with(".same.tl") {
            assert_means(&read(&file), &clean);
            counts[0] += 1;
        } else if file.to_string_lossy().ends_with(".warns.tl") {
            assert_eq!(only(&read(&file)).fix.expect("a fix").apply(&read(&file)), clean);
            counts[1] += 1;
        }
    }
    assert_eq!(counts, [10, 2]);
}

#[test]
fn a_time_is_read_wherever_one_can_be() {
    let times: [(&[&str], &str); 6] = [
        (
            &[
                "10 s",
                "10 seconds",
                "10S",
                "１０ｓ",
                "10秒",
                "10 秒钟",
                "10\u{a0}Secs",
                "1\u{200b}0s",
            ],
            "10s",
        ),
        (
            &["1m 30s", "1m30s", "1 min 30 sec", "1分30秒", "1 分 30 秒", "1 minute 30seconds"],
            "90s",
        ),
        (&["1,5s", "1，5秒", "1。5s", "１．５ s", "1s 500ms"], "1.5s"),
        (&["500毫秒", "500 ms", "500MS", "500 milliseconds"], "500ms"),
        (&["2 M", "2分钟", "2 mins"], "2m"),
        (&[".5s", "0,5 s"], "0.5s"),
    ];
    let places = [
        "lock M  lease @  clock -@  lock-delay @",
        "step @\nclient A  clock + @  rate 90 %",
        "@ A pause @\n+@ B crash @ keeps token",
        "A write -1 delay @ min 0 -> accepted\nexpect S empty at @",
        "A acquire -> lease=@, granted",
        "worker A:\n  acquire delay @\n  work @ renewing every @",
    ];
    for (place, (all, plain)) in places.iter().flat_map(|place| times.map(|it| (place, it))) {
        let text = |time| [SCENE, &place.replace('@', time)].concat();
        all.iter().for_each(|typed| assert_means(&text(typed), &text(plain)));
    }
}

#[test]
fn a_line_with_one_possible_meaning_is_accepted() {
    let table = [
        ("A ACQUIRE\nA Acquires\nA ａｃｑｕｉｒｅ", "A acquire\nA acquire\nA acquire"),
        (
            "A: acquire\nA：release\nt1:A:renews\n5s: L: Revokes",
            "A acquire\nA release\nt1 A renew\n5s L revoke",
        ),
        (
            "A writes 'x'\nA retries\nA crashes 1s\nA restart",
            "A write \"x\"\nA retry\nA crash 1s\nA restarts",
        ),
        (
            "A write “x” key 「k」\nA write \"x”\nA write ‘a b’",
            "A write \"x\" key \"k\"\nA write \"x\"\nA write \"a b\"",
        ),
        ("A pause for 3s// note\n＃ more", "A pause 3s # note\n# more"),
        (
            "T0 A acquire －》 Token＝１，Granted\nT1 Lease Expires",
            "t0 A acquire -> token=1, granted\nt1 lease expires",
        ),
        ("A write － １ min ０\nAlways S ≥ - 1", "A write -1 min 0\nalways S >= -1"),
        ("Store T Accept Token+Operation》seen", "store T accepts token + operation > seen"),
        (
            "\u{200b}A\u{200b} acq\u{ad}uire\u{2060}\nExpects L Holder ＝ A",
            "A acquire\nexpect L holder = A",
        ),
        (
            "lock M: lease=5s\nstep: 2s\nA write –1 under M",
            "lock M lease 5s\nstep 2s\nA write -1 under M",
        ),
        ("worker: acquire\nClient: acquires", "worker acquire\nClient acquire"),
        (
            "WORKERS A，B：\n\u{200b}  Tries Acquire // x\n  IF Granted： Writes “x”\n  Else: Stops\n  Repeat ２: Read\n  If Value 》 ０: Check\nFinally S ＝ 'x'",
            "worker A, B:\n  try acquire # x\n  if granted: write \"x\"\n  else: stop\n  repeat 2: read\n  if value > 0: check\nfinally S = \"x\"",
        ),
    ];
    for (typed, plain) in table {
        assert_means(&[SCENE, typed].concat(), &[SCENE, plain].concat());
    }
}

#[test]
fn a_word_that_is_valid_as_a_name_stays_a_name() {
    let texts = [
        "lock L\nLock acquire\nStore acquire\nClient acquire\nExpect renew\nLease pause 1s\nLease renew\nsteps acquire",
        "lock Lock\nstore Store\nLock revoke\nStore restore\nA acquire Lock\nA read Store",
        "lock Delay\nlock Token\nlock Then\nlock if\nA acquire Delay\nA acquire Token\nA renew Then\nA acquire if",
        "store Row\nstore Empty\nstore Keeps\nA read Row\nA read Empty\nA partition from Row Empty Keeps",
        "lock Work\nT1 acquire Work\nＴ２ acquire\nAlways acquire\nWorker acquire\nif acquire",
        "lock At\nstore Oversold\nA acquire\nexpect A believes At\nexpect Oversold empty",
        "store Storage\nstore Granted\nA partition -> Storage accepts -> Granted accepts",
        "store S  rows X Gap Accepts any",
        "lock L\n1s  s acquire\n2s  min acquire\n3m  秒 acquire",
        "store S\nA write \"a // b\u{2028}“c”\u{200b}\"",
        "lock L\nworker A Read:\n  acquire",
    ];
    for text in texts {
        assert_eq!(Document::parse(text).diagnostics(), [], "{text}");
        assert_eq!(Document::format(text), text);
    }
}

#[test]
fn every_line_end_counts_as_one() {
    for end in ["\r\n", "\r", "\u{b}", "\u{c}", "\u{85}", "\u{2028}", "\u{2029}"] {
        let program = "# a\nlock L\n\nworker A:\n  acquire  # b\n  release\n";
        assert_means(&program.replace('\n', end), program);
        let text = "# a\nlock L\n\nA pasue 1s\n".replace('\n', end);
        assert_eq!(only(&text).line, 3, "{end:?}");
    }
}

#[test]
fn names_that_look_alike_get_a_warning() {
    let pairs = [
        ("A", "a"),
        ("w1", "ｗ１"),
        ("José", "Jose\u{301}"),
        ("Émile", "e\u{301}mile"),
        ("Việt", "Vie\u{323}\u{302}t"),
        ("Łukasz", "łukasz"),
        ("Андрей", "андреи\u{306}"),
        ("ガ", "カ\u{3099}"),
        ("한", "\u{1112}\u{1161}\u{11ab}"),
        ("A", "A\u{200d}"),
    ];
    let places = [
        "@ acquire\n% acquire",
        "lock @\nlock %",
        "store @\n% heal",
        "A write \"x\" row @\nA read row %",
        "A work 1s task @\nA work 1s task %",
        "worker @, %: acquire",
    ];
    for (place, (first, second)) in places.iter().flat_map(|place| pairs.map(|it| (place, it))) {
        let text = [SCENE, &place.replace('@', first).replace('%', second)].concat();
        let warning = only(&text);
        assert_eq!((warning.severity, warning.span.of(&text)), (Severity::Warning, second));
        assert!(warning.message(Lang::En).contains(&format!("`{first}` differ only in case")));
        assert!(warning.message(Lang::Zh).contains(&format!("“{first}”只有大小写")));
        if let Some(fix) = warning.fix {
            assert_eq!(Document::parse(&fix.apply(&text)).diagnostics(), [], "{text}");
        }
    }
    for [first, second] in [["e", "é"], ["é", "è"], ["e\u{301}", "e\u{300}"], ["甲", "e\u{301}"]]
    {
        assert_eq!(parse(&format!("{first} heal\n{second} heal")).diagnostics, []);
    }
    assert_eq!(parse("store S\nA write \"x\" row a task s\nA write \"X\"").diagnostics, []);
}

#[test]
fn what_is_ambiguous_or_unsupported_is_named() {
    let table = [
        ("A pause 1,500s", "逗号", "comma"),
        ("1，500 ms A acquire", "逗号", "comma"),
        ("12:00:01 A acquire", "钟点", "time of day"),
        ("A pause 1：30", "钟点", "time of day"),
        ("lock M  lease never", "lease forever", "`lease forever`"),
        ("A pause forever", "不是时长", "isn't a time"),
        ("A partition for 40s", "heal", "heal"),
        ("A partition 40 s", "heal", "heal"),
        ("A partition from L, S for 40s", "heal", "heal"),
        ("L split for 40s", "heal", "heal"),
        ("A acquire if free", "程序", "program"),
        ("A acquire retry 3", "程序", "program"),
        ("A Acquires L Until granted", "程序", "program"),
        ("lock M\nA acquire if free", "程序", "program"),
        ("A try acquire", "程序", "program"),
        ("A read if empty", "程序", "program"),
        ("if granted: A write \"x\"", "程序", "program"),
        ("worker A: acquire retry 3", "repeat 3:", "repeat 3:"),
        ("10 S restore", "单位", "no unit"),
        ("Client aquire", "动作", "no action"),
    ];
    for (line, zh, en) in table {
        let error = only(&[SCENE, line].concat());
        for (lang, cause) in [(Lang::Zh, zh), (Lang::En, en)] {
            let told = error.message(lang) + &error.help(lang);
            assert!(told.contains(cause), "{line}: {told}");
        }
    }
}

#[test]
fn no_fix_drops_a_part_of_a_value() {
    let lines = [
        "A pause 1,500s",
        "A pause 1m 30",
        "A pause 1m and 30s",
        "A pause 30s 1m",
        "A pause 1 500 ms",
        "A pause 23h 61m",
        "A pause5s",
        "A pause 2 days",
        "A pause 2 minuts",
        "A acquire 10s",
        "12:00 A acquire",
        "lock M  tokens from 1,000",
        "A write -1,5",
        "A write -1 000",
        "A write a//b",
        "A write \"a\" \"b\"",
        "A write 「say \"hi\"」",
        "always S >= 1,000",
    ];
    for line in lines {
        assert_eq!(only(&[SCENE, line].concat()).fix, None, "{line}");
    }
    for (line, fixed) in [
        ("A pause 1,5", "A pause 1.5s"),
        ("A write \"http://x#y // z", "A write \"http://x#y\" // z"),
    ] {
        let text = [SCENE, line].concat();
        assert_eq!(only(&text).fix.expect("a fix").apply(&text), [SCENE, fixed].concat());
    }
}

#[test]
fn a_line_with_an_error_keeps_its_spelling() {
    assert_eq!(format("Lock L\nA: Pauses 1 s now"), "lock L\nA: Pauses 1 s now");
}

#[test]
fn words_are_completed_behind_any_spelling() {
    let words = |text: &str| complete(text, text.len().try_into().ok()?).map(|it| it.words);
    for (typed, plain) in [
        ("1 s A： ", "1s A "),
        ("A: Works 1 m 30 s ", "A work 90s "),
        ("Lock M Lease ", "lock M lease "),
    ] {
        let found = words(&["Lock L\u{2028}", typed].concat());
        assert!(found.is_some() && found == words(&["lock L\n", plain].concat()), "{typed}");
    }
}
