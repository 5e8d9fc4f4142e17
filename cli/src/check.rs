//! `check`: runs timelines and prints one line per file: whether its expectations are met. Checks levels, pages of
//! Markdown, and folders of lessons.

mod page;

use crate::{
    Answer, UNMET, UNREADABLE,
    explore::{self, Assumptions},
    files, report,
    sql::{self, Checker, server::Server},
};
use fencelab::{
    explore::Explorer, printable::visible, program::Document, say, timeline::Diagnostic,
    wording::Lang,
};
use fencelab_diagram::story::Story;
use fencelab_site::{Author, Problem, Report};
use std::{
    fmt::Write as _,
    path::{Path, PathBuf},
};

/// Runs all files, and checks all folders.
pub fn files(
    files: &[PathBuf],
    assumptions: &Assumptions,
    flags: &sql::server::Flags,
    lang: Lang,
) -> Answer {
    let mut answer = Answer::new(String::new(), 0);
    let server = match flags.server(lang) {
        Ok(server) => server,
        Err(why) => return Answer::failure(why),
    };
    let mut empty_pages = 0;
    for file in files {
        if server.as_ref().is_some_and(Server::is_interrupted) {
            let why =
                say!(lang, zh: "没有检查：被中断了", en: "not checked, since it was interrupted");
            answer.status = worse(answer.status, explore::STOPPED);
            let _ = writeln!(answer.out, "{}: {why}", files::name(file));
            continue;
        }
        let refusal = flags.only_for_sql(lang);
        if refusal.is_none() && (file.is_dir() || fencelab_site::is_level_file(file)) {
            let (status, text) =
                if file.is_dir() { lessons(file, lang) } else { level(file, lang) };
            answer.status = worse(answer.status, status);
            answer.out += &text;
            continue;
        }
        let (status, line) = match files::read(file, lang) {
            Ok(text) if refusal.is_none() && page::is_page(file, &text) => {
                let has_blocks = page::check(file, &text, &mut answer, lang);
                empty_pages += usize::from(!has_blocks);
                continue;
            }
            Ok(text) if sql::is_sql(file, &text) => match assumptions.for_sql(lang) {
                Ok(settings) => Checker::new(settings, flags, server.as_ref()).check_line(
                    &text,
                    &mut answer.err,
                    lang,
                ),
                Err(why) => (UNREADABLE, why),
            },
            Ok(_) if let Some(why) = refusal => (UNREADABLE, why),
            Ok(text) => {
                let document = Document::parse(&text);
                if document.is_readable() {
                    answer.err += &report::warnings(&document, file, lang);
                    answer.err.extend(figure_warning(&document, file, lang));
                }
                text_line(&document, assumptions.explorer(), lang)
            }
            Err(error) => {
                answer.err += &error;
                answer.status = UNREADABLE;
                continue;
            }
        };
        answer.status = worse(answer.status, status);
        let _ = writeln!(answer.out, "{}: {line}", files::name(file));
    }
    // Most pages of a site have no block, but a check of nothing at all must not pass.
    if empty_pages == files.len() {
        answer.status = UNREADABLE;
    }
    answer
}

/// Warns of a write that a figure's slider would leave behind.
fn figure_warning(document: &Document, file: &Path, lang: Lang) -> Option<String> {
    if document.is_program {
        return None;
    }
    let write = Story::of_document(document).unmoved_write(None)?;
    let place = format!("{}:{}", files::name(file), write.line + 1);
    let message = write.message(lang);
    Some(say!(lang, zh: "{place}: 警告：{message}\n", en: "{place}: warning: {message}\n"))
}

/// "Not proved" has the highest number, but must not hide a file that is broken.
fn worse(one: u8, other: u8) -> u8 {
    let unproved = explore::status(fencelab::explore::Answer::NothingToBreak);
    std::cmp::max_by_key(one, other, |status| (*status != 0, *status != unproved, *status))
}

fn lessons(folder: &Path, lang: Lang) -> (u8, String) {
    let Report { problems, proved, .. } = fencelab_site::report(folder, Author::of(folder));
    let told = list(&problems, lang);
    if !problems.iter().all(Problem::is_warning) {
        return (UNMET, told);
    }
    let nothing = match lang {
        Lang::Zh => "没有发现错误",
        Lang::En => "no mistakes found",
    };
    (0, format!("{}{told}{}: {nothing}\n", list(&proved, lang), files::name(folder)))
}

/// One line for a level's code, and one for each patch.
fn level(file: &Path, lang: Lang) -> (u8, String) {
    match fencelab_site::check_level(file, lang) {
        Ok(lines) => (
            0,
            lines.iter().map(|it| format!("{}: {}\n", files::name(file), visible(it))).collect(),
        ),
        Err(problem) => (UNREADABLE, list(&[problem], lang)),
    }
}

/// One line for each problem in lessons.
pub fn list(problems: &[Problem], lang: Lang) -> String {
    problems.iter().map(|problem| visible(&problem.in_lang(lang)) + "\n").collect()
}

fn text_line(document: &Document, explorer: Explorer, lang: Lang) -> (u8, String) {
    match explorer.check_document(document) {
        Ok(check) => (explore::status(check.answer), check.sentence(lang)),
        Err(unreadable) => (UNREADABLE, first_error(&unreadable.errors, lang)),
    }
}

fn first_error(errors: &[Diagnostic], lang: Lang) -> String {
    let line = errors[0].line + 1;
    let message = errors[0].message(lang);
    match errors.len() - 1 {
        0 => say!(lang, zh: "第{line}行：{message}", en: "line {line}: {message}"),
        more => say!(lang,
            zh: "第{line}行：{message}（另有{more}处）",
            en: "line {line}: {message} (and {more} more)"),
    }
}
