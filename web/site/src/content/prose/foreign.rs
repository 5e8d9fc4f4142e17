//! Recognizes formulas, and the templates and other markup of other tools. A page shows them as typed, with a warning.

use crate::{
    content::{
        facts::{self, DIRECTIVES, FACTS},
        hidden,
    },
    problem::Problem,
};
use fencelab_lesson::bilingual;

/// How far the end of a formula or a template may be from its start, in characters.
const CHARS_MAX: usize = 2000;

/// Words that begin a template of several plain words, as in `{{ if draft }}`.
const KEYWORDS: &str = "await block define else end if include macro new not partial printf range render template typeof with yield";

/// If `rest` begins with a formula or a template: its length, and the warning. `before` is its line so far.
pub fn span(before: &str, rest: &str) -> Option<(usize, Problem)> {
    if let Some(length) = formula_length(before, rest) {
        // A fact in it still has to be filled in, so only its first sign is taken.
        let mut marks =
            rest[..length].match_indices("{{").filter_map(|(at, _)| facts::first(&rest[at..]));
        let has_fact = marks.any(|(asked, _)| FACTS.contains(&&*facts::split(asked).0));
        return Some((if has_fact { 1 } else { length }, formula()));
    }
    let length = template_length(before, rest)?;
    let typed = rest[..length].lines().next().unwrap_or_default();
    let warning = Problem::warning(bilingual!(
        zh: "“{typed}”像是其他工具的模板，会原样显示：请直接写出内容，或者用反引号括起来",
        en: "`{typed}` looks like another tool's template, and is shown as typed: write what it stands for, or put it between backticks",
    ));
    Some((length, warning))
}

/// What stands between these signs at the start of a text, within one paragraph.
fn between<'a>(text: &'a str, open: &str, close: &str) -> Option<&'a str> {
    let rest = text.strip_prefix(open)?;
    let near = rest.char_indices().nth(CHARS_MAX).map_or(rest, |(at, _)| &rest[..at]);
    let (inside, _) = near.split_once(close)?;
    // A comment has to stay hidden, and code has to stay code.
    let has_comment = inside.char_indices().any(|(at, _)| hidden::start(&inside[at..]).is_some());
    (!has_comment && !inside.contains('`') && !inside.contains("\n\n")).then_some(inside)
}

fn formula_length(before: &str, rest: &str) -> Option<usize> {
    let is_math = |inside: &&str| inside.contains(['\\', '^', '_', '=']);
    let is_short = |inside: &&str| !inside.trim().contains(' ') && inside.is_ascii();
    let long =
        between(rest, "$$", "$$").or_else(|| between(rest, "\\[", "\\]").filter(is_math)).or_else(
            || between(rest, "\\(", "\\)").filter(|inside| is_math(inside) || is_short(inside)),
        );
    if let Some(inside) = long {
        return Some(inside.len() + 4);
    }
    let inside =
        between(rest, "$", "$").filter(|inside| !inside.is_empty() && !inside.contains('\n'))?;
    let length = inside.len() + 2;
    // `US$5`, `$5-$10`, `$HOME/$USER`, `${a}${b}`, and addresses.
    if before.ends_with(|letter: char| letter.is_ascii_alphanumeric() || "/?&".contains(letter))
        || rest[length..]
            .starts_with(|letter: char| letter.is_ascii_alphanumeric() || letter == '{')
    {
        return None;
    }
    let is_formula = if inside.ends_with(' ') || inside.starts_with(' ') {
        inside.contains(['\\', '^'])
            || inside.starts_with(' ') && inside.ends_with(' ') && is_math(&inside)
    } else if inside.starts_with(|letter: char| letter.is_ascii_digit()) {
        is_math(&inside)
            || inside.contains(" + ")
            || is_short(&inside) && !inside.contains(['<', '|'])
    } else {
        true
    };
    is_formula.then_some(length)
}

fn template_length(before: &str, rest: &str) -> Option<usize> {
    for (open, close) in [("{%", "%}"), ("{# ", "#}"), ("{/*", "*/}"), ("<%", "%>")] {
        if let Some(inside) = between(rest, open, close) {
            return Some(open.len() + inside.len() + close.len());
        }
    }
    let inside = rest.strip_prefix("{{")?;
    let line = inside.lines().next().unwrap_or_default();
    let (asked, after) = line.split_once(['}', '｝']).unwrap_or((line, ""));
    let is_alone = before.trim().is_empty() && after.trim_matches(['}', ' ']).is_empty();
    if is_ours(asked, is_alone) || is_step(before, asked) {
        return None;
    }
    Some(between(rest, "{{", "}}").map_or(2, |inside| inside.len() + 4))
}

/// Whether this, after `{{`, is meant as a directive or a fact. Then a mistake in it has to be an error.
fn is_ours(asked: &str, is_alone: bool) -> bool {
    let (name, argument) = facts::split(asked.trim());
    let is_word = |word: &str| {
        word.starts_with(char::is_alphanumeric)
            && word.chars().all(|letter| letter.is_alphanumeric() || "-_/:：".contains(letter))
    };
    let is_near_directive =
        is_word(&name) && DIRECTIVES.split(", ").any(|directive| is_typo_of(&name, directive));
    let is_near =
        is_near_directive || is_word(&name) && FACTS.iter().any(|fact| is_typo_of(&name, fact));
    // Templates usually have spaces there: `{{ value }}`.
    let is_tight = !asked.starts_with(' ');
    if KEYWORDS.split(' ').any(|keyword| keyword == name) {
        false
    } else if DIRECTIVES.split(", ").any(|directive| directive == name) {
        !argument.starts_with('|')
    } else if argument.is_empty() {
        is_alone && (is_near_directive || is_tight && is_word(&name))
            || is_tight && FACTS.contains(&&*name)
    } else {
        is_near && argument.starts_with(char::is_alphanumeric)
            || is_tight && asked.split_whitespace().all(is_word)
    }
}

/// In a numbered list, the mark of a step may have spaces inside its braces, and quotes around a name.
fn is_step(before: &str, asked: &str) -> bool {
    let (name, event) = facts::split(asked.trim());
    let begins_with_name =
        event.starts_with(|first: char| first.is_alphabetic() || "\"“".contains(first));
    name == facts::STEP && begins_with_name && before.trim_start().starts_with(char::is_numeric)
}

fn is_typo_of(typed: &str, ours: &str) -> bool {
    strsim::osa_distance(typed, ours) <= ours.len() / 3
}

fn formula() -> Problem {
    Problem::warning(bilingual!(
        zh: "公式不会排版：请写成代码或文字，或者做成图片",
        en: "formulas aren't typeset: write this as code or in words, or make a picture of it",
    ))
}

/// A block of code that another tool would draw or run. `info` is what follows its fence.
pub fn in_fence(info: &str) -> Option<Problem> {
    let name = info.split_whitespace().next()?.to_lowercase();
    let is_in = |list: &str| list.split(' ').any(|listed| listed == name);
    if is_in("math katex") {
        return Some(formula());
    }
    let is_foreign = is_in(
        "mermaid plantuml puml graphviz dot d2 flow flowchart sequence echarts chart markmap dataview",
    ) || name
        .strip_prefix('{')
        .is_some_and(|rest| rest.starts_with(char::is_alphabetic));
    is_foreign.then(|| {
        Problem::warning(bilingual!(
            zh: "{name}不会画成图，读者看到的是代码：请导出图片，再写![图片说明](文件.svg)",
            en: "`{name}` isn't drawn, so readers see its code: export a picture, and write ![what it shows](file.svg)",
        ))
    })
}

/// Other tools' markup that the parser has left as text.
pub fn in_text(text: &str) -> Option<Problem> {
    if text.contains("$$") || text.contains("\\begin{") {
        return Some(formula());
    }
    let typed = line_of_markup(text.trim()).or_else(|| markup_in_sentence(text))?;
    Some(Problem::warning(bilingual!(
        zh: "“{typed}”是其他工具的写法，会原样显示：请改用Markdown，或者用反引号括起来",
        en: "`{typed}` is another tool's markup, and is shown as typed: rewrite it in Markdown, or put it between backticks",
    )))
}

/// Tables of contents, tabs, includes, MDX, and callouts where there can't be one.
fn line_of_markup(line: &str) -> Option<&str> {
    let starts = [
        ":::", "!!! ", "??? ", "???+ ", "[!", "=== \"", "--8<--", "<<< ", "/// ", "*[", "@include",
        "{%",
    ];
    let is_script = line.starts_with("import ")
        && line.trim_end_matches(';').ends_with(['"', '\''])
        || ["export const ", "export default ", "export function "]
            .iter()
            .any(|start| line.starts_with(start));
    let is_contents = ["[toc]", "@[toc]"].contains(&&*line.to_lowercase());
    (is_script || is_contents || starts.iter().any(|start| line.starts_with(start))).then_some(line)
}

/// Wiki links, attribute lists, highlights, keys and emoji.
fn markup_in_sentence(text: &str) -> Option<&str> {
    let is_tight =
        |inside: &str| inside.starts_with(char::is_alphanumeric) && !inside.ends_with(' ');
    let signs = [("[[", "]]"), ("{", "}"), ("==", "=="), ("^^", "^^"), ("++", "++"), (":", ":")];
    signs.into_iter().find_map(|(open, close)| {
        text.match_indices(open).find_map(|(at, _)| {
            let inside = between(&text[at..], open, close)?;
            // `a==b`, `C++`, `lock:order:1` and `m[[1]]` are none of these.
            let starts_word = !text[..at]
                .ends_with(|letter: char| letter.is_ascii_alphanumeric() || letter == ':');
            let is_markup = match open {
                "[[" => {
                    !inside.contains(['[', ']'])
                        && (starts_word || inside.contains(char::is_alphabetic))
                }
                "{" => is_attribute_list(inside.trim()),
                ":" => {
                    starts_word
                        && inside.len() > 2
                        && inside
                            .chars()
                            .all(|letter| letter.is_ascii_lowercase() || "_-".contains(letter))
                }
                _ => starts_word && is_tight(inside),
            };
            is_markup.then(|| &text[at..at + open.len() + inside.len() + close.len()])
        })
    })
}

fn is_attribute_list(inside: &str) -> bool {
    let is_name =
        inside.strip_prefix(['.', '#']).is_some_and(|name| name.starts_with(char::is_alphabetic));
    let starts = [
        ":",
        "width=",
        "height=",
        "target=",
        "style=",
        "class=",
        "align=",
        "loading=",
        "props.",
        "frontmatter.",
        "frontMatter.",
    ];
    is_name || starts.iter().any(|start| inside.starts_with(start))
}
