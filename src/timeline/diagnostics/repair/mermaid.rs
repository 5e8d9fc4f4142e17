//! Translates the lines of a Mermaid sequence diagram. What has no counterpart becomes a comment.

use super::{
    fix::Repair,
    phrases::action_of,
    typed::{TypedLine, in_quotes, span_of},
};
use crate::timeline::{
    grammar::{ACTIONS, Habit, Parsed},
    words::{Edit, find_keyword, parse_time, spell_name},
};

/// The longer of two alike comes first.
const ARROWS: [&str; 8] = ["-->>", "->>", "-->", "->", "--x", "--)", "-)", "→"];

/// The words that start Mermaid's other lines.
const KEYWORDS: [&str; 13] = [
    "sequenceDiagram",
    "participant",
    "actor",
    "autonumber",
    "activate",
    "deactivate",
    "rect",
    "loop",
    "alt",
    "opt",
    "par",
    "else",
    "end",
];

/// A line that only Mermaid can have.
enum Mermaid<'t> {
    Message { from: &'t str, to: &'t str, says: &'t str },
    Note { over: &'t str, says: &'t str },
    Other,
}

/// A line of the diagram as a statement of a timeline.
struct Translated {
    text: String,
    has_note: bool,
}

/// What the diagram has said so far.
#[derive(Default)]
struct Translation<'t> {
    /// From `participant C1 as Client 1`.
    aliases: Vec<(&'t str, &'t str)>,
    /// The names of locks and stores, each with its keyword.
    services: Vec<(&'static str, String)>,
    edits: Vec<Edit>,
    /// The place in `edits` of the last statement, while it has no note.
    open_statement: Option<usize>,
}

pub(super) fn repair_mermaid(parsed: &Parsed, lines: &[TypedLine]) -> Vec<Repair> {
    let cast = &parsed.timeline.cast;
    let mut translation = Translation::default();
    translation.services.extend(cast.locks.iter().map(|name| ("lock", spell_name(name))));
    translation.services.extend(cast.stores.iter().map(|name| ("store", spell_name(name))));
    let declared = translation.services.len();
    let is_diagram = parsed.text().contains(KEYWORDS[0]);
    for line in lines.iter().filter(|line| line.error.is_some()) {
        let span = span_of(&line.words);
        let typed = span.of(parsed.text());
        let Some(mermaid) = parse_mermaid_line(typed, is_diagram) else { continue };
        if let Some(Translated { text, has_note }) = translation.statement(&mermaid, typed) {
            translation.open_statement =
                if has_note { None } else { Some(translation.edits.len()) };
            translation.edits.push(Edit { span, text });
        } else {
            let span = line.label.map_or(span, |label| label.span.to(span));
            translation.edits.push(Edit { span, text: format!("# {}", span.of(parsed.text())) });
        }
    }

    let Translation { services, mut edits, .. } = translation;
    let Some(span) = edits.first().map(|edit| edit.span) else { return Vec::new() };
    let headers = services[declared..].iter().map(|(keyword, name)| format!("{keyword} {name}\n"));
    let mut top = parsed.whole_line(parsed.line_of(span.start));
    top.end = top.start;
    edits.insert(0, Edit { span: top, text: headers.collect() });
    vec![Repair { problem: Habit::Mermaid.into(), span, edits }]
}

fn parse_mermaid_line(line: &str, is_diagram: bool) -> Option<Mermaid<'_>> {
    let first = line.split_whitespace().next()?;
    if is_diagram && (KEYWORDS.contains(&first) || first.starts_with(['%', '`'])) {
        return Some(Mermaid::Other);
    }

    let (head, says) = line.split_once([':', '：'])?;
    let says = says.trim();
    if first.eq_ignore_ascii_case("note") {
        let place = head[first.len()..].trim_start();
        let over =
            ["over ", "left of ", "right of "].iter().find_map(|word| place.strip_prefix(word))?;
        return Some(Mermaid::Note { over: over.split(',').next()?.trim(), says });
    }

    let (from, to) = ARROWS.iter().find_map(|arrow| head.split_once(arrow))?;
    // `A acquire -> denied: held` is our own arrow.
    let has_action =
        from.split_whitespace().skip(1).any(|word| find_keyword(word, &ACTIONS).is_some());
    let to = to.trim_start_matches(['+', '-']).trim();
    (!has_action && !to.is_empty()).then_some(Mermaid::Message { from: from.trim(), to, says })
}

impl<'t> Translation<'t> {
    /// What a line says in our language, if it's a statement.
    fn statement(&mut self, mermaid: &Mermaid<'t>, line: &'t str) -> Option<Translated> {
        match *mermaid {
            Mermaid::Message { from, to, says } => self.message(from, to, says),
            Mermaid::Note { over, says } => self.note(over, says),
            Mermaid::Other => {
                let (_, rest) = line.split_once(' ')?;
                let (short, long) = rest.split_once(" as ")?;
                self.aliases.push((short.trim(), long.trim()));
                None
            }
        }
    }

    fn name(&self, typed: &str) -> String {
        let alias = self.aliases.iter().find(|(short, _)| *short == typed);
        spell_name(&alias.map_or(typed, |(_, long)| long).replace('"', ""))
    }

    fn is_service(&self, name: &str) -> bool {
        self.services.iter().any(|(_, known)| known == name)
    }

    /// A client's request. The answers follow from the run.
    fn message(&mut self, from: &str, to: &str, says: &str) -> Option<Translated> {
        let client = self.name(from);
        let service = self.name(to);
        if client == service {
            return self.note(from, says);
        }

        let has_lock =
            words(says).any(|word| find_keyword(word, &["lock", "lease", "setnx"]).is_some());
        let action = match action_in(says) {
            _ if self.is_service(&client) => return None,
            Some(action @ ("release" | "renew")) => action,
            Some("acquire") if !has_lock && says.to_ascii_lowercase().starts_with("get") => "read",
            Some(action @ ("acquire" | "read" | "write")) => action,
            _ if has_lock => "acquire",
            _ => return None,
        };
        if !self.is_service(&service) {
            let keyword = if matches!(action, "read" | "write") { "store" } else { "lock" };
            self.services.push((keyword, service.clone()));
        }
        if action != "write" {
            return Some(Translated {
                text: format!("{client} {action} {service}"),
                has_note: false,
            });
        }

        let (verb, value) = says.split_once([' ', '(']).unwrap_or((says, ""));
        let has_value = action_in(verb).is_some() && !value.is_empty();
        let value = if has_value && !says[verb.len()..].starts_with('(') { value } else { says };
        let text = format!("{client} write {} to {service}", in_quotes(&value.replace('"', "")));
        Some(Translated { text, has_note: false })
    }

    /// A pause, a crash or an expiry is a statement. Any other note goes to the statement above it.
    fn note(&mut self, over: &str, says: &str) -> Option<Translated> {
        let name = self.name(over);
        let note = format!("  note {}", in_quotes(says));
        if let Some(action @ ("pause" | "crash")) =
            action_in(says).filter(|_| !self.is_service(&name))
        {
            let time = words(says).find(|word| parse_time(word).is_ok());
            let time = time.map_or_else(String::new, |time| format!(" {time}"));
            return Some(Translated {
                text: format!("{name} {action}{time}{note}"),
                has_note: true,
            });
        }
        if words(says).any(|word| find_keyword(word, &["expire", "expired"]).is_some())
            || says.contains("过期")
        {
            return Some(Translated { text: format!("lease expires{note}"), has_note: true });
        }

        let above = self.open_statement.take()?;
        self.edits[above].text += &note;
        None
    }
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && c != '.').filter(|word| !word.is_empty())
}

fn action_in(text: &str) -> Option<&'static str> {
    words(text).find_map(|word| find_keyword(word, &ACTIONS).or_else(|| action_of(word)))
}
