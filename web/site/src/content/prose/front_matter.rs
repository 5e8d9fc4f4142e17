//! Finds front matter: the settings that other site generators and note-taking programs put at the top of a file.

use super::{Prose, slips};
use crate::content::hidden;

/// The line above and below the settings.
#[derive(Clone, Copy, PartialEq)]
enum Fence {
    Dashes,
    Pluses,
}

/// The length of the front matter, with the blank lines and comments above it. It's 0 if there's none.
pub fn length(text: &str, prose: &mut Prose) -> usize {
    let top = without_preamble(text);
    let Some((opening, inside)) = top.split_once('\n') else { return 0 };
    let Some(fence) = opening_fence(opening) else { return 0 };
    // Otherwise that line is a rule, with prose below it.
    if !begins_with_setting(inside) {
        return 0;
    }

    let start = text.len() - inside.len();
    let Some(end) = end_of_settings(inside, fence) else {
        prose.report(text[..start].lines().count(), slips::open_front_matter(trimmed(opening)));
        return 0;
    };
    if has_paragraph(&inside[..end]) {
        let last_line = text[..start + end].lines().count();
        prose.report(text[..start].lines().count(), slips::prose_in_front_matter(last_line));
    }
    start + end
}

/// The text of a setting at the top level, in YAML or TOML. It may have quotes, and go on in indented lines.
pub fn setting(front_matter: &str, key: &str) -> Option<String> {
    // In TOML, the settings below a table's name are that table's.
    let mut lines =
        without_preamble(front_matter).lines().take_while(|line| !line.starts_with('['));
    let first = lines.find_map(|line| {
        let (name, value) = line.split_once([':', '：', '=', '＝'])?;
        (name.trim_end().trim_matches(['"', '\'']) == key).then_some(trimmed(value))
    })?;
    let further = lines.take_while(|line| line.is_empty() || line.starts_with(is_invisible));
    let further: Vec<&str> = further.map(trimmed).filter(|line| !line.is_empty()).collect();

    let value = if first.starts_with(['|', '>']) {
        further.join(" ")
    } else {
        unquoted(trimmed(&format!("{first} {}", further.join(" "))))
    };
    (!value.is_empty()).then_some(value)
}

/// A value without its quotes, and without a comment behind it.
fn unquoted(value: &str) -> String {
    let between = |quote: char| Some(value.strip_prefix(quote)?.rsplit_once(quote)?.0);
    if let Some(inside) = between('"') {
        return inside.replace("\\\"", "\"");
    }
    if let Some(inside) = between('\'') {
        return inside.replace("''", "'");
    }
    value.split_once(" #").map_or(value, |(before, _comment)| before).trim_end().to_owned()
}

/// Whether prose seems to stand among these settings, as when a later rule has ended them.
fn has_paragraph(settings: &str) -> bool {
    let mut pairs = settings.lines().zip(settings.lines().skip(1));
    pairs.any(|(above, line)| {
        trimmed(above).is_empty()
            && line.starts_with(char::is_alphanumeric)
            && (!line.contains([':', '：', '=', '＝']) || line.ends_with(['.', '。']))
    })
}

fn without_preamble(text: &str) -> &str {
    let mut rest = text.trim_start_matches(is_invisible);
    while let Some(after) = hidden::start(rest).and_then(hidden::end) {
        rest = after.trim_start_matches(is_invisible);
    }
    rest
}

/// The first fence may name its language: `---yaml`.
fn opening_fence(line: &str) -> Option<Fence> {
    let line = trimmed(line);
    let bare = ["yaml", "yml", "toml", "json"].iter().find_map(|name| line.strip_suffix(name));
    fence_of(bare.unwrap_or(line))
}

/// Also reads what word processors and Chinese keyboards make of `---`.
fn fence_of(line: &str) -> Option<Fence> {
    let line = trimmed(line.split_once(" #").map_or(line, |(before, _comment)| before));
    let is_long = line.chars().count() >= 3 || line.contains(['—', '–']);
    let consists_of = |signs: &str| is_long && line.chars().all(|sign| signs.contains(sign));

    if consists_of("-－—–−") {
        Some(Fence::Dashes)
    } else if consists_of("+＋") {
        Some(Fence::Pluses)
    } else {
        None
    }
}

fn begins_with_setting(inside: &str) -> bool {
    let mut lines = inside.lines().map(trimmed).peekable();
    // People leave a blank line below a rule, and a sentence there may have a colon, too.
    let may_be_prose = lines.peek().is_some_and(|line| line.is_empty());
    let Some(first) = lines.find(|line| !says_nothing(line)) else { return false };
    let Some((key, value)) = first.split_once([':', '：', '=', '＝']) else { return false };

    let key = key.trim_end().trim_matches(['"', '\'', '“', '”', '‘', '’']);
    let is_name = key.chars().all(|sign| sign.is_alphanumeric() || "-_.".contains(sign));
    let is_markdown = key.contains(['*', '[', '`', '>']) || value.starts_with("//");
    is_name || !(may_be_prose || is_markdown)
}

/// Whether a line can stand above the first setting: a blank one, a comment, a TOML table's name or JSON's brace.
fn says_nothing(line: &str) -> bool {
    let is_table = line.starts_with('[') && line.ends_with(']');
    line.is_empty() || line.starts_with(['#', '＃']) || is_table || line == "{"
}

/// Where the closing fence's line ends.
fn end_of_settings(inside: &str, fence: Fence) -> Option<usize> {
    let mut end = 0;
    // Below `notes: |`, lines that are indented further are the value, whatever they look like.
    let mut block_indent = None;
    for line in inside.split_inclusive('\n') {
        end += line.len();
        let content = trimmed(line);
        let indent = line.chars().take_while(|sign| is_invisible(*sign)).count();
        if content.is_empty() || block_indent.is_some_and(|outer| indent > outer) {
            continue;
        }
        if fence_of(content) == Some(fence) || ["...", "…"].contains(&content) {
            return Some(end);
        }
        block_indent = opens_block(content).then_some(indent);
    }
    None
}

fn opens_block(line: &str) -> bool {
    let mut words = line.split_whitespace();
    line.ends_with(':') || words.any(|word| word.starts_with(['|', '>']) || word == "\"\"\"")
}

fn trimmed(line: &str) -> &str {
    line.trim_matches(is_invisible)
}

/// Pasted text may bring a zero-width space or a byte order mark along.
fn is_invisible(sign: char) -> bool {
    sign.is_whitespace() || ['\u{200b}', '\u{feff}'].contains(&sign)
}
