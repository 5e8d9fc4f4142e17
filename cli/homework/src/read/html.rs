//! Turns the HTML of an LMS's editor into the text that it shows.

use super::{
    checksum::crc,
    layout::{FormattedLine, Layout, LineFormat},
};
use html5ever::tokenizer::{
    BufferQueue, StartTag, Tag, Token, TokenSink, TokenSinkResult, Tokenizer, TokenizerOpts,
};
use std::{cell::RefCell, sync::LazyLock};

const BLOCKS: [&str; 20] = [
    "article",
    "blockquote",
    "dd",
    "div",
    "dt",
    "h1",
    "h2",
    "h3",
    "h4",
    "h5",
    "h6",
    "li",
    "ol",
    "p",
    "pre",
    "section",
    "td",
    "th",
    "tr",
    "ul",
];
const INDENTING: [&str; 4] = ["blockquote", "dd", "ol", "ul"];
const CROSSED_OUT: [&str; 3] = ["del", "s", "strike"];

/// Elements without an end tag.
const VOID: [&str; 6] = ["area", "br", "col", "hr", "img", "wbr"];

/// The parser's time grows with the square of the number of open elements.
const DEPTH_MAX: usize = 1_000;

/// Parses HTML as a browser does, and writes it again with every end tag and without scripts.
static NORMALISER: LazyLock<ammonia::Builder> = LazyLock::new(|| {
    let mut builder = ammonia::Builder::default();
    builder.add_tags(BLOCKS).add_tags(["font", "label", "main"]);
    builder.add_generic_attributes(["class", "hidden", "style"]).add_clean_content_tags(["title"]);
    builder
});

/// Whether a text is HTML.
pub fn is_html(text: &str) -> bool {
    text.trim_start().starts_with('<')
}

/// The lines, with a Markdown fence around each code block. `None` if the tags are nested too deeply.
pub fn layout(html: &str) -> Option<Layout> {
    if is_too_deep(html) {
        return None;
    }
    let mut page = Page::default();
    for token in tokens(&NORMALISER.clean(html.trim_start()).to_string()) {
        match token {
            Token::TagToken(tag) if tag.kind == StartTag => page.open(&tag),
            Token::TagToken(tag) => page.close(&tag.name),
            Token::CharacterTokens(text) => page.add_text(&text),
            _ => {}
        }
    }
    page.end_line();
    Some(page.layout)
}

fn is_too_deep(html: &str) -> bool {
    if html.matches('<').count() <= DEPTH_MAX {
        return false;
    }
    let mut open = Vec::new();
    for token in tokens(html) {
        let Token::TagToken(tag) = token else { continue };
        if tag.kind != StartTag {
            open.truncate(open.iter().rposition(|name| *name == tag.name).unwrap_or(open.len()));
        } else if open.len() == DEPTH_MAX {
            return true;
        } else if !VOID.contains(&&*tag.name) {
            open.push(tag.name);
        }
    }
    false
}

#[derive(Default)]
struct Tokens(RefCell<Vec<Token>>);

impl TokenSink for Tokens {
    type Handle = ();

    fn process_token(&self, token: Token, _line: u64) -> TokenSinkResult<()> {
        self.0.borrow_mut().push(token);
        TokenSinkResult::Continue
    }
}

/// Reads tag by tag, so that a caller can stop at a limit.
pub fn tokens(html: &str) -> impl Iterator<Item = Token> {
    let tokenizer = Tokenizer::new(Tokens::default(), TokenizerOpts::default());
    let input = BufferQueue::default();
    html.split_inclusive('>').map(Some).chain([None]).flat_map(move |piece| {
        if let Some(piece) = piece {
            input.push_back(piece.into());
            // The tokenizer only pauses for a sink that runs scripts.
            let _ = tokenizer.feed(&input);
        } else {
            tokenizer.end();
        }
        tokenizer.sink.0.take()
    })
}

/// What an element passes on to the text in it.
#[derive(Clone, Default)]
struct Inherited {
    format: LineFormat,
    is_hidden: bool,
    is_preformatted: bool,
}

#[derive(Default)]
struct Page {
    layout: Layout,
    line: FormattedLine,
    current: Inherited,
    ancestors: Vec<Inherited>,
}

impl Page {
    fn open(&mut self, tag: &Tag) {
        let name = &*tag.name;
        if name == "br" {
            self.end_line();
        }
        if VOID.contains(&name) {
            return;
        }
        self.separate(name);

        self.ancestors.push(self.current.clone());
        let style = attribute(tag, "style").unwrap_or_default().to_lowercase().replace(' ', "");
        self.current.is_preformatted |= name == "pre";
        self.current.is_hidden |= CROSSED_OUT.contains(&name)
            || style.contains("line-through")
            || style.contains("display:none")
            || attribute(tag, "hidden").is_some();
        if BLOCKS.contains(&name) {
            self.add_style(attribute(tag, "class").unwrap_or_default());
        }
        if INDENTING.contains(&name) {
            self.add_style(name);
        }
        for (property, value) in style.split(';').filter_map(|rule| rule.split_once(':')) {
            match (property, twips(value)) {
                ("padding-left" | "margin-left" | "text-indent", Some(twips)) => {
                    self.current.format.twips += twips
                }
                ("padding-left" | "margin-left" | "text-indent" | "padding" | "margin", _) => {
                    self.add_style(value)
                }
                _ => {}
            }
        }
    }

    /// Only a checksum is kept, since each line gets a copy.
    fn add_style(&mut self, style: &str) {
        if !style.is_empty() {
            let all = format!("{} {style}", self.current.format.style);
            self.current.format.style = crc(all.as_bytes()).to_string();
        }
    }

    fn close(&mut self, name: &str) {
        self.current = self.ancestors.pop().unwrap_or_default();
        self.separate(name);
        // Canvas puts a heading above the answer, whose words could be anything.
        if name == "h1" {
            self.add_fence();
        }
    }

    /// Sets a block apart from the text before or after it.
    fn separate(&mut self, name: &str) {
        if BLOCKS.contains(&name) && !self.line.text.is_empty() {
            self.end_line();
        }
        if name == "pre" {
            self.add_fence();
        }
    }

    fn add_fence(&mut self) {
        self.line.text += "```";
        self.end_line();
    }

    fn add_text(&mut self, text: &str) {
        if self.current.is_hidden {
            return;
        }
        let is_flowing = !self.current.is_preformatted;
        for sign in text.chars() {
            if sign == '\n' {
                self.line.is_reflowed |= is_flowing;
                self.end_line();
                continue;
            }
            if self.line.text.is_empty() {
                self.line.format = self.current.format.clone();
                self.line.is_reflowed = is_flowing && sign.is_ascii_whitespace();
            }
            self.line.text.push(if sign == '\u{a0}' { ' ' } else { sign });
        }
    }

    fn end_line(&mut self) {
        self.layout.lines.push(std::mem::take(&mut self.line));
    }
}

pub fn attribute<'t>(tag: &'t Tag, name: &str) -> Option<&'t str> {
    let found = tag.attrs.iter().find(|attribute| &*attribute.name.local == name)?;
    Some(&found.value)
}

/// A CSS length, such as the 30 or 40 pixels that an editor's indent button adds.
fn twips(length: &str) -> Option<usize> {
    let number = length.trim_end_matches(char::is_alphabetic);
    let twips_per_unit = match &length[number.len()..] {
        "px" | "" => 15,
        "pt" => 20,
        "em" | "rem" => 240,
        _ => return None,
    };
    let count: u16 = number.trim_end_matches(".0").parse().ok()?;
    Some(usize::from(count) * twips_per_unit)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_text_is_what_a_browser_shows_and_does_not_cross_out() {
        for (html, text) in [
            ("<p title='a > b'>x &lt; y < z", "x < y < z"),
            ("<p style='text-decoration: line-through'>old<p>new", "new"),
            ("<p><s>old<p>still old</s>new", "new"),
            ("<p title='line-through'>a<img style='text-decoration: line-through'>b", "ab"),
            ("<title>t</title><script>a<b; '<!--'</script><p hidden>x<p>&amp;lt;", "&lt;"),
            (
                "<div style='margin-left:30px'>a<br>b<p style='text-indent:2em'>c</div>d",
                "  a\n  b\n    c\nd",
            ),
        ] {
            assert_eq!(layout(html).expect(html).text(720).trim_end(), text);
        }
        assert!(layout(&"<div>".repeat(2 * DEPTH_MAX)).is_none());
    }
}
