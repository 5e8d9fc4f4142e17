//! A run and its diagnostics as text for a terminal.

use annotate_snippets::{AnnotationKind, Level, Renderer, Snippet};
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
pub fn diagnostics(document: &Document, file: &Path, lang: Lang) -> String {
    let mut out = String::new();
    for diagnostic in &document.diagnostics {
        let excerpt = excerpt(diagnostic, &document.parsed, &file.display().to_string(), lang);
        let _ = writeln!(out, "{excerpt}\n");
    }
    if document.diagnostics.len() >= DIAGNOSTICS_MAX {
        out += match lang {
            Lang::Zh => "错误太多，后面的文本没有检查。\n",
            Lang::En => "Too many errors: the rest of the text wasn't checked.\n",
        };
    }
    visible(&out)
}

/// The warnings of a readable text, if they can change what its verdict means: a program's; a mistyped name, which is one
/// more client; or a pitfall, such as a missing `from read`.
pub fn warnings(document: &Document, file: &Path, lang: Lang) -> String {
    let matters = |it: &Diagnostic| it.is_pitfall() || it.code() == Code::NameTaken;
    if document.is_program || document.diagnostics.iter().any(matters) {
        diagnostics(document, file, lang)
    } else {
        String::new()
    }
}

fn excerpt(diagnostic: &Diagnostic, parsed: &Parsed, path: &str, lang: Lang) -> String {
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
    let column = |byte: u32| (byte.saturating_sub(line.start) as usize).min(source.len());
    let span = column(diagnostic.span.start)..column(diagnostic.span.end);
    let snippet = Snippet::source(&source)
        .line_start(diagnostic.line as usize + 1)
        .path(path)
        .annotation(AnnotationKind::Primary.span(span));
    let mut advice = vec![diagnostic.help(lang)];
    advice.extend(diagnostic.fix_label(lang));
    let advice = advice.into_iter().map(|text| help.clone().message(text));
    let title = level.primary_title(diagnostic.message(lang)).id(diagnostic.code().as_text());
    let group = title.element(snippet).elements(advice);
    Renderer::plain().render(&[group])
}

/// The trace as sentences, the verdicts, and the results of the expectations.
pub fn run(parsed: &Parsed, run: &Run, is_program: bool, lang: Lang) -> String {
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
    let last = match is_program {
        true => say!(lang,
            zh: "这里的worker一个接一个运行，只是一种顺序。用fencelab explore试遍所有顺序。\n",
            en: "The workers ran one after the other, which is just one order. `fencelab explore` tries them all.\n"),
        false => expectations(parsed, run, lang) + &missed_goals(run, lang),
    };
    out + "\n" + &last
}

/// A line for each goal that the run misses, since that decides the exit status, too.
fn missed_goals(run: &Run, lang: Lang) -> String {
    let lines = run.missed_goals.iter().map(|missed| {
        let line = missed.goal.line + 1;
        say!(lang, zh: "✗ 第{line}行：目标没有达到。\n", en: "✗ line {line}: This goal isn't met.\n")
    });
    lines.collect()
}

/// How many expectations were met. Lists each one that wasn't: line, what was expected, what
/// happened.
fn expectations(parsed: &Parsed, run: &Run, lang: Lang) -> String {
    let all = run.expectations.len();
    let unmet: Vec<&Checked> = run.unmet_expectations().collect();
    let passed = all - unmet.len();
    let mut out = match lang {
        Lang::Zh => format!("{all}条预期，符合{passed}条。\n"),
        Lang::En => format!("{passed} of {all} expectations met.\n"),
    };
    for unmet in unmet {
        let (line, sentence) =
            (unmet.line + 1, wording::expectation(unmet, &parsed.timeline.cast, lang));
        let _ = match lang {
            Lang::Zh => writeln!(out, "✗ 第{line}行：{sentence}"),
            Lang::En => writeln!(out, "✗ line {line}: {sentence}"),
        };
        let source = parsed.whole_line(unmet.line).of(parsed.text());
        let _ = writeln!(out, "  {}", visible(source.trim()));
    }
    out
}
