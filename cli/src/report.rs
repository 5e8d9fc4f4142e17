//! A run and its diagnostics as text for a terminal.

use crate::{
    files,
    output::{ERROR, Output},
};
use annotate_snippets::{AnnotationKind, Group, Level, Snippet};
use fencelab::{
    Run,
    printable::visible,
    program::Document,
    say,
    timeline::{Code, Diagnostic, Parsed, Severity, limits::DIAGNOSTICS_MAX, with_plain_line_ends},
    verdict::{Checked, Headline},
    wording::{self, Lang},
};
use std::{fmt::Write as _, path::Path};

/// Every diagnostic with an excerpt of the source, and how to fix it.
pub fn diagnostics(document: &Document, file: &Path, lang: Lang) -> Output {
    let mut out = Output::default();
    for diagnostic in document.diagnostics() {
        out.push_diagnostic(excerpt(diagnostic, document.parsed(), file, lang));
        out += "\n";
    }
    if document.diagnostics().len() >= DIAGNOSTICS_MAX {
        out += too_many_errors(lang).as_str();
        out += "\n";
    }
    out
}

/// Says that the parser has given up.
pub fn too_many_errors(lang: Lang) -> String {
    say!(lang,
        zh: "错误太多，后面的文本没有检查。",
        en: "Too many errors: the rest of the text wasn't checked.")
}

/// Whether the warnings of a readable text can change what its verdict means: a program's; a mistyped name, which is one
/// more client; or a pitfall, such as a missing `from read`.
pub fn has_warnings_that_matter(document: &Document) -> bool {
    let matters = |found: &Diagnostic| found.is_pitfall() || found.code() == Code::NameTaken;
    document.is_program() || document.diagnostics().iter().any(matters)
}

/// The warnings of a readable text, if they matter.
pub fn warnings(document: &Document, file: &Path, lang: Lang) -> Output {
    if has_warnings_that_matter(document) {
        diagnostics(document, file, lang)
    } else {
        Output::default()
    }
}

/// One diagnostic with its line.
pub fn excerpt(
    diagnostic: &Diagnostic,
    parsed: &Parsed,
    file: &Path,
    lang: Lang,
) -> Group<'static> {
    let level = match (diagnostic.severity, lang) {
        (Severity::Error, Lang::En) => Level::ERROR,
        (Severity::Error, Lang::Zh) => Level::ERROR.with_name("错误"),
        (Severity::Warning, Lang::En) => Level::WARNING,
        (Severity::Warning, Lang::Zh) => Level::WARNING.with_name("警告"),
    };
    let help = match lang {
        Lang::En => Level::HELP,
        Lang::Zh => Level::HELP.with_name("帮助"),
    };
    // Only its line, since the renderer knows fewer line ends than the parser.
    let line = parsed.whole_line(diagnostic.line);
    let source = with_plain_line_ends(line.of(parsed.text()));
    // The sign for a control character has more bytes than the character.
    let column = |byte: u32| {
        let end = source.floor_char_boundary(byte.saturating_sub(line.start) as usize);
        visible(&source[..end]).len()
    };
    let span = column(diagnostic.span.start)..column(diagnostic.span.end);
    let snippet = Snippet::source(visible(&source))
        .line_start(diagnostic.line as usize + 1)
        .path(files::name(file))
        .annotation(AnnotationKind::Primary.span(span));
    let mut advice = vec![diagnostic.help(lang)];
    advice.extend(diagnostic.fix_label(lang));
    let advice = advice.into_iter().map(|text| help.clone().message(visible(&text)));
    let title =
        level.primary_title(visible(&diagnostic.message(lang))).id(diagnostic.code().as_text());
    title.element(snippet).elements(advice)
}

/// The trace as sentences, the verdicts, and the results of the expectations.
pub fn run(parsed: &Parsed, run: &Run, is_program: bool, lang: Lang) -> Output {
    let cast = &parsed.timeline.cast;
    let mut out = String::new();
    let width = run.events.iter().map(|event| wording::time(event.at).len()).max().unwrap_or(0);
    for event in &run.events {
        let at = wording::time(event.at);
        let _ = writeln!(out, "{at:>width$}  {}", wording::event(event, cast, lang));
    }
    let _ = writeln!(out, "\n{}\n", wording::headline(&Headline::of(parsed, run), cast, lang));
    if run.cut {
        let _ = writeln!(out, "! {}\n", wording::cut(run, lang));
    }
    for verdict in &run.verdicts {
        let mark = if verdict.holds() { '·' } else { '!' };
        // The name that `expect` uses for it.
        let code = verdict.property.as_text();
        let name = wording::property(verdict.property, lang);
        let (judged, why) =
            (wording::judged(verdict, lang), wording::verdict(verdict, run, cast, lang));
        let _ = match lang {
            Lang::Zh => writeln!(out, "{mark} {code} {name}：{judged}。{why}"),
            Lang::En => writeln!(out, "{mark} {code}: {judged}. {why}"),
        };
    }
    let mut out = Output::from(out + "\n");
    if is_program {
        let note = say!(lang,
            zh: "这里的worker一个接一个运行，只是一种顺序。用fencelab explore试遍所有顺序。\n",
            en: "The workers ran one after the other, which is just one order. `fencelab explore` tries them all.\n");
        out += note.as_str();
        return out;
    }
    out += expectations(parsed, run, lang);
    // A missed goal decides the exit status, too.
    for missed in &run.missed_goals {
        let why = say!(lang, zh: "目标没有达到。", en: "This goal isn't met.");
        out += miss(missed.goal.line, &why, lang);
    }
    out
}

/// How many expectations were met. Lists each one that wasn't: line, what was expected, what
/// happened.
fn expectations(parsed: &Parsed, run: &Run, lang: Lang) -> Output {
    let all = run.expectations.len();
    let unmet: Vec<&Checked> = run.unmet_expectations().collect();
    let passed = all - unmet.len();
    let mut out = Output::from(match lang {
        Lang::Zh => format!("{all}条预期，符合{passed}条。\n"),
        Lang::En => format!("{passed} of {all} expectations met.\n"),
    });
    for unmet in unmet {
        out += miss(unmet.line, &wording::expectation(unmet, &parsed.timeline.cast, lang), lang);
        let source = parsed.whole_line(unmet.line).of(parsed.text());
        out += format!("  {}\n", visible(source.trim())).as_str();
    }
    out
}

/// `line` counts from 0.
fn miss(line: u32, why: &str, lang: Lang) -> Output {
    let line = line + 1;
    let mut out = Output::default();
    out.push_styled(ERROR, &say!(lang, zh: "✗ 第{line}行：", en: "✗ line {line}: "));
    out += why;
    out += "\n";
    out
}
