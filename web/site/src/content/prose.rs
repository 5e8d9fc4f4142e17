//! Parses lesson prose: Markdown with directives such as `{{timeline seed}}`, each alone on its
//! line.

use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd, TextMergeStream};

pub const OPTIONS: Options = Options::ENABLE_TABLES.union(Options::ENABLE_STRIKETHROUGH);

/// All directives, for error messages.
pub const DIRECTIVES: &str = "timeline, predict, quiz, level, sql, recipe, results, cards, lessons, questions, field, incidents";

/// A part of a lesson's prose.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Block {
    /// Markdown between two directives.
    Prose {
        /// The Markdown.
        text: String,
        /// The line of the file, from 1.
        line: usize,
    },
    /// `{{name argument}}`
    Directive {
        /// What to insert.
        name: String,
        /// Which one.
        argument: String,
        /// The line of the file, from 1.
        line: usize,
    },
}

/// Splits a text into prose and directives.
pub fn blocks(text: &str) -> Vec<Block> {
    let mut blocks = Vec::new();
    let (mut prose, mut begin) = (String::new(), 1);
    for (line, source) in (1..).zip(text.lines()) {
        let directive = source.trim().strip_prefix("{{").and_then(|rest| rest.strip_suffix("}}"));
        // A line with several facts also starts with `{{` and ends with `}}`.
        let Some(directive) = directive.filter(|it| !it.contains("}}")) else {
            prose.push_str(source);
            prose.push('\n');
            continue;
        };
        blocks.push(Block::Prose { text: std::mem::take(&mut prose), line: begin });
        begin = line + 1;
        let (name, argument) = directive.trim().split_once(' ').unwrap_or((directive.trim(), ""));
        let (name, argument) = (name.to_owned(), argument.trim().to_owned());
        blocks.push(Block::Directive { name, argument, line });
    }
    blocks.push(Block::Prose { text: prose, line: begin });
    blocks.retain(|block| !matches!(block, Block::Prose { text, .. } if text.trim().is_empty()));
    blocks
}

/// Whether this is the address of a page: on the web, or without a scheme. A browser would run others, such as
/// `javascript:`.
pub fn is_link(url: &str) -> bool {
    let has_scheme = url.split(['/', '?', '#']).next().is_some_and(|start| start.contains(':'));
    !has_scheme || url.starts_with("https://") || url.starts_with("http://")
}

/// Whether a reader would see the `**` of bold text: next to Chinese punctuation, Markdown may not
/// recognise it.
pub fn has_stray_marks(markdown: &str) -> bool {
    let events = TextMergeStream::new(Parser::new_ext(markdown, OPTIONS));
    events.into_iter().any(|event| matches!(event, Event::Text(text) if text.contains("**")))
}

/// Plain text, without Markdown.
pub enum Plain {
    /// Text, with a space where it was cut.
    Text(String),
    /// The text of a heading.
    Heading(String),
}

/// The plain text of some Markdown.
pub fn plain(markdown: &str) -> Vec<Plain> {
    let mut parts = Vec::new();
    let mut heading: Option<String> = None;
    for event in Parser::new_ext(markdown, OPTIONS) {
        match (event, &mut heading) {
            (Event::Start(Tag::Heading { .. }), _) => heading = Some(String::new()),
            (Event::End(TagEnd::Heading(_)), _) => {
                parts.extend(heading.take().map(Plain::Heading));
            }
            (Event::Text(text) | Event::Code(text), Some(heading)) => *heading += &text,
            (Event::Text(text) | Event::Code(text), None) => {
                parts.push(Plain::Text(text.to_string()))
            }
            (
                Event::SoftBreak | Event::End(TagEnd::Paragraph | TagEnd::Item | TagEnd::TableCell),
                None,
            ) => {
                parts.push(Plain::Text(" ".to_owned()));
            }
            _ => {}
        }
    }
    parts
}

/// The lines of the titles (`# …`) in a text, from 1.
pub fn titles(markdown: &str) -> Vec<usize> {
    let events = Parser::new_ext(markdown, OPTIONS).into_offset_iter();
    let titles = events.filter(|(event, _)| {
        matches!(event, Event::Start(Tag::Heading { level: HeadingLevel::H1, .. }))
    });
    let line = |start| markdown.get(..start).unwrap_or_default().matches('\n').count() + 1;
    titles.map(|(_, place)| line(place.start)).collect()
}

/// A link or a picture.
#[derive(PartialEq, Eq, Debug)]
pub struct Link {
    /// The line of the text, from 1.
    pub line: usize,
    /// Where it leads.
    pub to: String,
    pub is_picture: bool,
}

/// All links and pictures in a text.
pub fn links(markdown: &str) -> Vec<Link> {
    let (mut line, mut read) = (1, 0);
    let events = Parser::new_ext(markdown, OPTIONS).into_offset_iter();
    let links = events.filter_map(|(event, place)| {
        let (to, is_picture) = match event {
            Event::Start(Tag::Link { dest_url, .. }) => (dest_url, false),
            Event::Start(Tag::Image { dest_url, .. }) => (dest_url, true),
            _ => return None,
        };
        line += markdown.get(read..place.start).unwrap_or_default().matches('\n').count();
        read = read.max(place.start);
        Some(Link { line, to: to.to_string(), is_picture })
    });
    links.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn directives_stand_alone_on_their_lines() {
        let prose = |text: &str, line| Block::Prose { text: text.to_owned(), line };
        let found = blocks("one\n\n{{timeline seed}}\ntwo {{not this}}\n{{ quiz  check }}\n");
        let directive = |name: &str, argument: &str, line| Block::Directive {
            name: name.to_owned(),
            argument: argument.to_owned(),
            line,
        };
        assert_eq!(
            found,
            [
                prose("one\n\n", 1),
                directive("timeline", "seed", 3),
                prose("two {{not this}}\n", 4),
                directive("quiz", "check", 5),
            ]
        );
    }

    #[test]
    fn plain_text_has_no_marks() {
        let text: Vec<String> = plain("a *b* [c](../d/)\n\n## e `f`\n\ng\n")
            .into_iter()
            .map(|part| match part {
                Plain::Text(text) => text,
                Plain::Heading(text) => format!("<{text}>"),
            })
            .collect();
        assert_eq!(text.concat(), "a b c <e f>g ");
    }

    #[test]
    fn marks_beside_chinese_punctuation_are_noticed() {
        assert!(has_stray_marks("**先试试。**再看"));
        assert!(!has_stray_marks("**先试试**。再看 `**`"));
    }

    #[test]
    fn links_are_found() {
        let link = |line, to: &str, is_picture| Link { line, to: to.to_owned(), is_picture };
        assert_eq!(
            links("[a](https://a.example/x)\nand [b](../b/)\n\n![c](d)\n"),
            [link(1, "https://a.example/x", false), link(2, "../b/", false), link(4, "d", true)]
        );
    }
}
