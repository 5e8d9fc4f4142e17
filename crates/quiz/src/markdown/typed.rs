//! Turns a block as people type it into one that Markdown understands. Lines keep their numbers, and code stays as it is.

use fencelab::text::{self, dedent, with_unix_line_ends};
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag};

/// What a ticked box may hold.
const TICKS: [char; 6] = ['x', 'X', '×', '√', '✓', '✔'];

/// The ASCII form of a sign from a Chinese keyboard.
pub fn half_width(sign: char) -> char {
    match sign {
        '【' => '[',
        '】' => ']',
        _ => text::half_width(sign),
    }
}

/// Whether it's a sign without a width, which comes along with text from a chat or a web page. Joiners aren't, since words
/// and emoji need them.
pub fn is_invisible(sign: char) -> bool {
    matches!(sign, '\u{ad}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{2060}' | '\u{feff}')
}

/// Whether a reader sees nothing of this sign.
pub fn is_blank(sign: char) -> bool {
    sign.is_whitespace() || is_invisible(sign)
}

pub fn cleaned(block: &str) -> String {
    let lines: Vec<_> = with_unix_line_ends(block).lines().map(with_visible_markup).collect();
    let text = dedent(&lines.join("\n"));
    let is_fence =
        |event: &Event<'_>| matches!(event, Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(_))));
    let events = Parser::new(&text).into_offset_iter();
    let code: Vec<_> =
        events.filter(|(event, _)| is_fence(event)).map(|(_, range)| range).collect();

    let mut cleaned = String::new();
    let mut start = 0;
    for line in text.split('\n') {
        let end = start + line.len();
        if code.iter().any(|range| range.start < end && start < range.end) {
            cleaned += line;
        } else {
            cleaned += &cleaned_line(line);
        }
        cleaned.push('\n');
        start = end + 1;
    }
    cleaned
}

/// Takes out the invisible signs that would hide markup. Those among the words stay, because a stored answer knows its
/// question by its words.
fn with_visible_markup(line: &str) -> String {
    let visible = line.replace(is_invisible, "");
    let start = visible.trim_start();
    if start.is_empty() || start.starts_with("```") || start.starts_with("~~~") {
        return visible;
    }

    let markup_length = if as_option(start).is_some() {
        line.find(|sign| half_width(sign) == ']')
    } else {
        line.find(|sign| !is_blank(sign))
            .filter(|_| start.starts_with(['>', '＞', '》', '#', '＃']))
    };
    let (markup, mut words) = line.split_at(markup_length.unwrap_or(0));
    if start.trim_end().ends_with(['}', '｝']) {
        words = words.trim_end_matches(is_invisible);
    }
    markup.replace(is_invisible, "") + words
}

fn cleaned_line(line: &str) -> String {
    let rest = line.trim_start();
    if rest.is_empty() {
        return String::new();
    }
    if let Some(option) = as_option(rest) {
        return option;
    }

    let typed_indent = &line[..line.len() - rest.len()];
    // Markdown would take a deeper quotation for code. Two spaces put it into the option above.
    if let Some(quoted) = rest.strip_prefix(['>', '＞', '》']) {
        let indent = if typed_indent.is_empty() { "" } else { "  " };
        return format!("{indent}> {}", quoted.trim_start());
    }
    let indent: String =
        typed_indent.chars().map(|sign| if sign == '\t' { sign } else { ' ' }).collect();
    as_heading(rest).unwrap_or_else(|| indent + rest)
}

/// `- [ ] …` or `- [x] …`, whatever the bullet and the box were.
fn as_option(line: &str) -> Option<String> {
    let after_number = line.trim_start_matches(char::is_numeric);
    let bullets = if after_number.len() < line.len() { ".)、。" } else { "-*+•·–—" };
    let boxed = after_number.strip_prefix(|sign| bullets.contains(half_width(sign)))?.trim_start();
    let inside = boxed.strip_prefix(|sign| half_width(sign) == '[')?;
    let (mark, text) = inside.split_once(|sign| half_width(sign) == ']')?;

    let mark: String = mark.trim().chars().map(half_width).collect();
    let tick = match mark.parse() {
        _ if mark.is_empty() => ' ',
        Ok(sign) if TICKS.contains(&sign) => 'x',
        _ => return None,
    };
    Some(format!("- [{tick}] {}", text.trim_start()))
}

/// One `#` needs a space after it, since `#1` and `#{id}` are words.
fn as_heading(line: &str) -> Option<String> {
    let text = line.trim_start_matches(['#', '＃']);
    let level = line.chars().count() - text.chars().count();
    let is_heading = level > 1 || (level == 1 && text.starts_with(char::is_whitespace));
    is_heading.then(|| format!("{} {}", "#".repeat(level), text.trim_start()))
}
