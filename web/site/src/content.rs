//! Parses lesson prose: Markdown with directives such as `{{timeline seed}}`, each alone on its
//! line.

use pulldown_cmark::{
    CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag, TagEnd, TextMergeStream, html,
};

const OPTIONS: Options = Options::ENABLE_TABLES.union(Options::ENABLE_STRIKETHROUGH);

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

/// Converts Markdown to HTML. HTML in it is shown as text. Headings are numbered throughout a page,
/// `s1`, `s2`, …, so that both languages have the same anchors.
pub fn to_html(markdown: &str, headings: &mut usize) -> String {
    // Whether this is the text of a link that isn't one.
    let mut is_text = false;
    // Of the block of code that this is in.
    let mut language = None;
    let is_chinese = is_chinese(markdown);
    let events = Parser::new_ext(markdown, OPTIONS).flat_map(|event| match event {
        Event::Html(text) | Event::InlineHtml(text) => vec![Event::Text(text)],
        Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(ref name))) => {
            language = Some(name.clone());
            vec![event]
        }
        Event::End(TagEnd::CodeBlock) => {
            language = None;
            vec![event]
        }
        Event::Text(ref text) => match &language {
            Some(language) => {
                vec![Event::Html(crate::code::marked(text, language).into_string().into())]
            }
            None => vec![event],
        },
        Event::SoftBreak if is_chinese => vec![Event::Text("".into())],
        Event::Start(Tag::Link { ref dest_url, .. }) => {
            is_text = !is_link(dest_url);
            if is_text { Vec::new() } else { vec![event] }
        }
        Event::End(TagEnd::Link) if std::mem::take(&mut is_text) => Vec::new(),
        // Pages load nothing from elsewhere, so what's left of a picture is its description.
        Event::Start(Tag::Image { .. }) | Event::End(TagEnd::Image) => Vec::new(),
        // On a phone, a wide table may have to scroll by itself, also by keyboard.
        Event::Start(Tag::Table(_)) => {
            vec![Event::Html("<div class=\"wide table\" tabindex=\"0\">".into()), event]
        }
        Event::End(TagEnd::Table) => vec![event, Event::Html("</div>".into())],
        Event::Start(Tag::Heading { level, classes, attrs, .. }) => {
            *headings += 1;
            let id = Some(format!("s{headings}").into());
            vec![Event::Start(Tag::Heading { level, id, classes, attrs })]
        }
        other => vec![other],
    });
    let mut out = String::new();
    html::push_html(&mut out, events);
    // Browsers that translate the page leave code unchanged. Text can't contain `<`.
    out.replace("<code", "<code translate=\"no\"")
}

/// Whether this is the address of a page: on the web, or without a scheme. A browser would run others, such as
/// `javascript:`.
pub fn is_link(url: &str) -> bool {
    let has_scheme = url.split(['/', '?', '#']).next().is_some_and(|start| start.contains(':'));
    !has_scheme || url.starts_with("https://") || url.starts_with("http://")
}

/// Whether this is Chinese prose, where a line break isn't a space.
fn is_chinese(markdown: &str) -> bool {
    markdown.chars().filter(|c| ('\u{4e00}'..='\u{9fff}').contains(c)).count() > markdown.len() / 20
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
    fn html_in_the_prose_is_text() {
        let html = to_html("a <script>alert(1)</script>\n\n<img src=x onerror=y>\n", &mut 0);
        assert!(!html.contains("<script") && !html.contains("<img"), "{html}");
        assert!(html.contains("&lt;script&gt;"));
    }

    #[test]
    fn what_a_browser_would_run_is_no_link() {
        for url in [
            "javascript:alert(1)",
            " java\tscript:alert(1)",
            "JavaScript&colon;alert(1)",
            "data:text/html,x",
        ] {
            let html =
                to_html(&format!("[a](<{url}>) b <javascript:alert(1)> ![c](d.png)"), &mut 0);
            assert!(
                html.starts_with("<p>a b ") && !html.contains("<a") && !html.contains("<img"),
                "{html}"
            );
        }
        let html = to_html("[a](https://a.example/?b:c) [d](../e/#f)", &mut 0);
        assert_eq!(html.matches("<a href").count(), 2, "{html}");
    }

    #[test]
    fn headings_are_numbered_through_a_page() {
        let mut headings = 1;
        let html = to_html("## a\n\nb\n\n## c\n", &mut headings);
        assert!(html.contains("<h2 id=\"s2\">a") && html.contains("<h2 id=\"s3\">c"), "{html}");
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
