//! Checks that each case of the lab shows its incident, and that each fix gets the answer that it claims.

use crate::{
    check::{explored, report::Report},
    content::{
        book::Book,
        cases::{Case, Design, Number, Numbers},
    },
};
use fencelab::{
    explore::{Answer, Options},
    timeline,
    wording::Lang,
};
use fencelab_lesson::{Words, bilingual};
use fencelab_sql::{Exercise, Settings, Sqlite, wording};
use std::collections::BTreeSet;

/// Explores every program with its default numbers, with others, and at the ends of each range.
pub fn check(book: &Book, report: &mut Report) {
    for case in &book.cases {
        report.counts.add("cases of the lab", 1);
        designs(case, report);
    }
}

fn designs(case: &Case, report: &mut Report) {
    let place = format!("lab/cases.toml: {}", case.id);
    if case.is_timeline {
        let texts = case.designs.iter().map(|it| case.text(it, &Numbers::new()));
        let diagnostics = texts.flat_map(|it| timeline::parse(&it).diagnostics);
        for error in diagnostics.filter(|it| it.severity == timeline::Severity::Error) {
            report.problem(&place, Words::of(|lang| error.message(lang)));
        }
        return;
    }
    if !matches!(&*case.designs, [first, .., last] if first.answer == Answer::Broken && last.answer == Answer::Safe)
    {
        report.problem(
            &place,
            bilingual!(
                zh: "第一个design应当是broken，最后一个应当是safe",
                en: "a case begins with a broken design, and ends with a safe one",
            ),
        );
    }
    for design in &case.designs {
        let place = format!("{place} “{}”", design.label.en);
        answers(&place, case, design, report);
        if let Some(sql) = &design.sql {
            sql_is_safe(&place, case, (sql, design.options()), report);
        }
    }
}

/// Checks a fix's SQL with the default numbers, and at the ends of the range of each number that it has.
fn sql_is_safe(place: &str, case: &Case, (sql, options): (&str, Options), report: &mut Report) {
    let all_numbers = [Numbers::new()].into_iter().chain(ends_of_ranges(case));
    let scripts: BTreeSet<_> = all_numbers.map(|numbers| case.filled(sql, &numbers)).collect();
    for script in scripts {
        if let Some(Words { zh, en }) = why_not_safe(&script, options) {
            report.unproved(place, bilingual!(zh: "sql：{zh}", en: "`sql`: {en}\n{script}"));
        }
    }
}

/// One number at a time, at its lowest and at its highest.
fn ends_of_ranges(case: &Case) -> impl Iterator<Item = Numbers> {
    let ends =
        |number: &Number| number.range.map(|end| Numbers::from([(number.name.clone(), end)]));
    case.numbers.iter().flat_map(ends)
}

fn answers(place: &str, case: &Case, design: &Design, report: &mut Report) {
    let mut expect = |numbers: &Numbers, wanted: Option<Answer>| {
        let (place, text) = (format!("{place} {numbers:?}"), case.text(design, numbers));
        explored::expect(&place, &text, design.options(), wanted, report)
    };
    let example = expect(&Numbers::new(), Some(design.answer)).unwrap_or_default();
    for other in &design.others {
        expect(&other.numbers, Some(other.answer));
    }
    // A fix mustn't depend on lucky numbers, unless it names those with which it fails.
    let always =
        (design.answer == Answer::Safe && design.others.is_empty()).then_some(Answer::Safe);
    for numbers in ends_of_ranges(case) {
        expect(&numbers, always);
    }
    let chinese = case.filled(&case.template(design, Lang::Zh), &Numbers::new());
    explored::expect(
        &format!("{place} zh"),
        &chinese,
        design.options(),
        Some(design.answer),
        report,
    );
    if let Some(words) = design.shows.as_ref().filter(|words| !example.contains(*words)) {
        report.unproved(
            place,
            bilingual!(
                zh: "反例里没有“{words}”",
                en: "its counterexample has no `{words}`:\n{example}",
            ),
        );
    }
}

fn why_not_safe(sql: &str, Options { short_pauses, faults, .. }: Options) -> Option<Words> {
    let settings = Settings { short_pauses, faults, ..Settings::default() };
    let checked = Exercise::parse(sql)
        .and_then(|script| fencelab_sql::check(&mut Sqlite::new()?, &script, None, settings));
    match checked {
        Ok(report) if report.answer == Answer::Safe => None,
        Ok(report) => Some(Words::of(|lang| wording::answer(&report, lang))),
        Err(mistake) => Some(Words::of(|lang| mistake.message(lang))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CASE: &str = r#"
        id = 'a'
        title = 'a'
        note = 'a'
        numbers = [{ name = 'stock', label = 'a', default = 1, range = [1, 9] }]
        [[designs]]
        label = 'a'
        note = 'a'
        program = "store S = \"{stock}\"\nworker A, B:\n  write -1\nalways S >= 0\n"
        answer = 'broken'
        shows = 'B write'
        others = [{ numbers = { stock = 2 }, answer = "safe" }]
        [[designs]]
        label = 'a'
        note = 'a'
        program = "store S = \"{stock}\"\nworker A, B:\n  write -1 min 0\nalways S >= 0\n"
        sql = "CREATE TABLE t (n int);\n-- worker A, B\nINSERT INTO t VALUES (1)"
        answer = 'safe'"#;

    fn problems(case: &str) -> String {
        let mut report = Report::default();
        designs(&toml::from_str(case).expect("it can be read"), &mut report);
        report.problems.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn no_answer_of_a_case_is_taken_on_trust() {
        assert_eq!(problems(CASE), "");
        for (right, wrong, problem) in [
            (" min 0", "", "broken, not safe"),
            ("default = 1", "default = 2", "safe, not broken"),
            ("stock = 2", "stock = 1", "broken, not safe"),
            ("[1, 9]", "[-1, 9]", "broken, not safe"),
            ("'B write'", "'failover'", "has no `failover`"),
            ("'safe'", "'broken'", "ends with a safe one"),
            ("id = 'a'", "id = 'a'\nzh_names = { S = 'A' }", "” zh"),
            ("min 0", "min {least}", "cases.toml"),
            ("INSERT INTO t VALUES (1)", "DELETE FROM t", "Not proved safe"),
            ("VALUES (1)", "VALUES ({stock}{least})", "VALUES (9{least})"),
            ("VALUES (1)", "VALUES (?)", "`sql`: `?`"),
        ] {
            let found = problems(&CASE.replace(right, wrong));
            assert!(found.contains(problem), "{wrong}: {found}");
        }
    }
}
