//! What readers copy. No test runs the Java listings, so they have to match the Python ones, which the `real` step runs.

use super::{SYNC, course, open, read};
use crate::islands::level::{copied::text, state::State};
use fencelab_lesson::level::{Language, Listing, Verdict};

/// What is copied of the right version.
fn copy(state: &State, language: Language) -> String {
    let versions = &state.data.level.versions;
    let right = versions.iter().find(|version| version.verdict == Verdict::Safe).expect("one is");
    let listing = right.listings.iter().find(|listing| listing.language == language);
    text(&state.data, right, listing.expect("it has both languages"))
}

fn with_helpers(listing: &Listing) -> String {
    format!("{}{}", listing.helpers, listing.code)
}

/// The SQL in a listing, with JDBC's placeholders and without what differs between MySQL and PostgreSQL.
fn statements(code: &str) -> Vec<String> {
    let is_sql =
        |text: &&str| ["SELECT ", "UPDATE ", "INSERT "].iter().any(|verb| text.starts_with(verb));
    let plain = |sql: &str| {
        sql.replace("%s", "?").replace(" IGNORE", "").replace(" ON CONFLICT DO NOTHING", "")
    };
    code.split('"').filter(is_sql).map(plain).collect()
}

#[test]
fn every_statement_names_its_row_and_is_the_same_in_both_languages() {
    for (name, state) in course() {
        for version in &state.data.level.versions {
            let [python, java] =
                [0, 1].map(|place| statements(&with_helpers(&version.listings[place])));
            assert!(!python.is_empty() && python == java, "{name} {}: {python:?}", version.id);
            for sql in python.iter().filter(|sql| !sql.starts_with("INSERT")) {
                assert!(sql.contains("WHERE id = ?") || sql.contains("WHERE user_id = ?"), "{sql}");
            }
        }
    }
}

#[test]
fn java_checks_the_row_counts_that_python_does_and_unlocks_quietly() {
    for (name, state) in course() {
        for version in &state.data.level.versions {
            let [python, java] = [0, 1].map(|place| with_helpers(&version.listings[place]));
            for count in ["0", "1"] {
                let checks = python.matches(&format!("rowcount == {count}")).count();
                assert_eq!(java.matches(&format!("rows == {count}")).count(), checks, "{name}");
            }
            assert_eq!(java.contains("unlockQuietly(lock)"), python.contains("release_quietly"));
            assert!(!version.listings[1].code.contains(".unlock()"), "{name}");
        }
    }
}

#[test]
fn the_copy_starts_with_what_was_checked_and_what_it_assumes() {
    let payout = open(&read("03-payout.toml"), "", None);
    for (language, sign, checked, helper) in [
        (Language::Python, "# ", "在Redis和PostgreSQL上运行", "def release_quietly("),
        (Language::Java, "// ", "未实际运行", "void unlockQuietly("),
    ] {
        let copied = copy(&payout, language);
        let (comment, code) = copied.split_once("\n\n").expect("it has both");
        assert!(comment.lines().all(|line| line.starts_with(sign)), "{comment}");
        for part in [
            "https://host/zh/levels/id/",
            "余额不能是负数",
            checked,
            "自动提交",
            "计数器",
            "幂等键",
        ] {
            assert!(comment.contains(part), "{part} in {comment}");
        }
        assert_eq!(comment.contains("重入"), language == Language::Java);
        assert!(code.contains(helper) && code.contains(" withdraw("), "{code}");
    }
    let invoices = copy(&open(&read("01-invoices.toml"), "", None), Language::Python);
    assert!(invoices.contains("不会长时间暂停") && !invoices.contains("计数器"), "{invoices}");
}

#[test]
fn an_authors_line_breaks_stay_inside_the_comment() {
    let level = SYNC.replace("谁都不能释放别人的锁。", "one\\ntwo()\\rthree()");
    assert!(copy(&open(&level, "", None), Language::Python).contains("one\n# two()\n# three()\n"));
}
