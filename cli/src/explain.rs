//! `explain`: explains a diagnostic code with an example, which is parsed on the spot.

use crate::{Answer, examples::example, output::Output, report, sql};
use fencelab::{
    program::Document,
    say,
    timeline::{self, Code, Problem},
    wording::Lang,
};
use std::path::Path;

/// Explains a code.
pub fn code(text: &str, lang: Lang) -> Answer {
    let wanted = text.trim().to_ascii_lowercase();
    if let Some((_, script)) = sql::EXAMPLES.iter().find(|(code, _)| *code == wanted) {
        return Answer::new(sql::explain(script, lang), 0);
    }
    let Ok(code) = wanted.parse() else {
        return Answer::failure(unknown(text, lang));
    };
    let out = match example(code) {
        Some(example) => explanation(code, &example, lang),
        None => of_limit(code, lang).into(),
    };
    Answer::new(out, 0)
}

/// Lists all codes.
pub fn all(lang: Lang) -> Answer {
    Answer::new(list(lang), 0)
}

fn explanation(code: Code, example: &Document, lang: Lang) -> Output {
    let mut out = Output::default();
    for diagnostic in example.diagnostics() {
        out.push_diagnostic(report::excerpt(
            diagnostic,
            example.parsed(),
            Path::new("example.tl"),
            lang,
        ));
    }
    let found = example.diagnostics().iter().find(|it| it.code() == code);
    if let Some(fix) = found.and_then(|it| it.fix.as_ref()) {
        let mended = fix.apply(example.parsed().text());
        let mended = mended.trim_end();
        out += say!(lang, zh: "\n改正后：\n\n{mended}\n", en: "\nFixed:\n\n{mended}\n").as_str();
    }
    out
}

/// Explains a limit. Any example would be too long to show.
fn of_limit(code: Code, lang: Lang) -> String {
    use timeline::limits::{LINES_MAX, NAME_CHARS_MAX, NAMES_MAX, TEXT_BYTES_MAX};
    let problem = match code {
        Code::TextTooLong => Problem::TextTooLong { most: TEXT_BYTES_MAX },
        Code::TooManyLines => Problem::TooManyLines { most: LINES_MAX },
        Code::NameTooLong => Problem::NameTooLong { most: NAME_CHARS_MAX },
        _ => Problem::TooManyNames { most: NAMES_MAX },
    };
    let [message, help] = problem.told(lang);
    format!("{code}: {message}\n{help}\n")
}

fn unknown(text: &str, lang: Lang) -> String {
    let all = list(lang);
    match lang {
        Lang::Zh => format!("fencelab：没有“{text}”这个代码。{all}"),
        Lang::En => format!("fencelab: there's no code `{text}`. {all}"),
    }
}

fn list(lang: Lang) -> String {
    let of_sql = sql::EXAMPLES.map(|(code, _)| code);
    let all = [&Code::ALL.map(Code::as_text)[..], &of_sql].concat().join("\n  ");
    match lang {
        Lang::Zh => format!("所有代码：\n  {all}\n"),
        Lang::En => format!("All codes:\n  {all}\n"),
    }
}
