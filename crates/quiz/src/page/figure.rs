//! Checks the timeline of a figure's block.

use crate::mistake::Mistake;
use fencelab::{
    Check,
    explore::Answer,
    program::{Document, is_program},
    say,
    timeline::{Diagnostic, Severity},
    wording::Lang,
};
use fencelab_lesson::Words;

/// Returns the mistakes, and adds the warnings. Their lines count from the fence.
pub fn check(text: &str, fence_line: usize, warnings: &mut Vec<Mistake>) -> Vec<Mistake> {
    // The figure's setup refuses a program as a whole, so its single lines don't matter.
    if is_program(text) {
        return Vec::new();
    }
    // With the page's lines above it left empty, a message that names another line counts as the page does.
    let document = Document::of_timeline(&("\n".repeat(fence_line) + text));
    let line_in_block = |line: u32| (line as usize + 1).saturating_sub(fence_line);

    let mut mistakes = Vec::new();
    for found in &document.diagnostics {
        let mistake = Mistake::new(line_in_block(found.line), Words::of(|lang| told(found, lang)));
        match found.severity {
            Severity::Error => mistakes.push(mistake),
            Severity::Warning => warnings.push(mistake),
        }
    }
    if !mistakes.is_empty() {
        return mistakes;
    }

    let check = Check::of_timeline(document.parsed);
    let unmet = check.run.unmet_expectations().next();
    let line = unmet.map_or(0, |unmet| line_in_block(unmet.line));
    let sentence = |lang| check.timeline_sentence(lang);
    match check.answer {
        Answer::Safe => Vec::new(),
        Answer::NothingToBreak => vec![Mistake::unproved(line, Words::of(sentence))],
        _ if unmet.is_some() || check.run.cut => vec![Mistake::untrue(line, Words::of(sentence))],
        _ => vec![Mistake::untrue(line, Words::of(|lang| missed_goal(&sentence(lang), lang)))],
    }
}

fn told(found: &Diagnostic, lang: Lang) -> String {
    let message = found.message(lang);
    let help = found.help(lang);
    match found.fix_label(lang) {
        Some(fix) => say!(lang, zh: "{message}\n{fix}？\n{help}", en: "{message}\n{fix}?\n{help}"),
        None => format!("{message}\n{help}"),
    }
}

fn missed_goal(headline: &str, lang: Lang) -> String {
    say!(lang,
        zh: "{headline}\n有目标没有达到。如果这张图就是要演示这一点，请加一行写出结果，比如`expect Stock = \"-1\"`",
        en: "{headline}\nA goal is missed. If the figure is meant to show that, add a line with the resulting value, such as `expect Stock = \"-1\"`")
}
