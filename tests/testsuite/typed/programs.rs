//! Programs as programmers type them.

use super::only;
use fencelab::{program::Document, wording::Lang};

const CLEAN: &str = "lock L  lease 10s
store Stock = \"1\"  accepts token >= seen

worker A, B:
  acquire
  read Stock
  if value > 0:
    write -1
  release

always Stock >= 0
";

#[test]
fn a_spelling_with_one_meaning_is_read_and_formatted_plainly() {
    for (plain, typed) in [
        ("A, B", "A and B"),
        ("A, B", "A, and B"),
        ("A, B", "A & B"),
        ("A, B", "A 和 B"),
        ("A, B:", "A和B："),
        ("acquire", "acquire()"),
        ("acquire", "Acquires（）；"),
        ("read Stock", "read(Stock);"),
        ("write -1", "write(-1)"),
        ("if value > 0:", "if (value > 0):"),
        ("if value > 0:", "if(value > 0)"),
        ("\"1\"", "1"),
        ("10s", "10s;"),
        ("Stock >= 0", "(Stock >= 0);"),
    ] {
        let typed = CLEAN.replace(plain, typed);
        assert_eq!(Document::parse(&typed).diagnostics(), [], "{typed}");
        assert_eq!(Document::format(&typed), CLEAN, "{typed}");
        let [one, other] =
            [&*typed, CLEAN].map(|text| Document::parse(text).timeline().text().to_owned());
        assert_eq!(one, other);
    }
    assert_eq!(Document::format(&format!("```text\n{CLEAN}```\n")).trim(), CLEAN.trim());
    let inline = CLEAN.replace("if value > 0:\n    write -1", "if (value > 0) write -1;");
    assert!(Document::format(&inline).contains("  if value > 0: write -1\n"));
}

#[test]
fn a_name_that_could_be_a_word_between_names_stays_a_name() {
    for (names, count) in [("A, and, B", 3), ("A and", 2), ("和尚, 温和派", 2)] {
        let program = Document::parse(&CLEAN.replace("A, B", names)).program().cloned();
        assert_eq!(program.expect("it has no errors").workers.len(), count, "{names}");
    }
}

#[test]
fn another_language_s_habit_is_named_and_gets_no_fix() {
    for (plain, typed, cause) in [
        ("if value > 0:", "if (value > 0) {", "no braces"),
        ("acquire", "acquire; raise", "only one statement"),
        ("read Stock", "value = read(Stock)", "no variables"),
        ("write -1", "Stock -= 1", "no variables"),
        ("write -1", "Stock--", "no variables"),
        ("write -1", "write value - 1", "no variables"),
        ("acquire", "L.acquire()", "no methods"),
        ("if value > 0:", "while value > 0:", "fixed number of rounds"),
        ("release", "elif empty: stop", "a line each"),
        ("write -1", "write Stock -1", "value first"),
        ("write -1", "write Stock", "value first"),
        ("write -1", "write(Stock, \"0\")", "value first"),
        ("A, B", "A or B", "each of the workers"),
    ] {
        let found = only(&CLEAN.replace(plain, typed));
        assert!(
            found.message(Lang::En).contains(cause) && found.fix.is_none(),
            "{typed}: {found:?}"
        );
        assert!(!found.message(Lang::Zh).is_ascii());
    }
}

#[test]
fn a_suggestion_keeps_the_meaning() {
    for (plain, typed, meant) in [
        ("release", "return", Some("stop")),
        ("acquire", "tryAcquire()", Some("try acquire")),
        ("acquire", "await acquire()", Some("")),
        ("value > 0", "ungranted", None),
        ("value > 0", "!empty", None),
        ("value > 0", "answered", None),
    ] {
        let found = only(&CLEAN.replace(plain, typed));
        assert_eq!(found.fix.as_ref().map(|fix| &*fix.text), meant, "{typed}");
    }
    let fix = only("store Stock\nA write Stock -1").fix.expect("it has one meaning");
    assert_eq!(fix.text, "-1 to Stock");
}
