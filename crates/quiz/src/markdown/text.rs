//! Turns the words of a paragraph into spans. HTML stays text, no link runs a script, and no picture comes from
//! another site.

use fencelab_lesson::{Span, Words, bilingual};
use pulldown_cmark::{Event, LinkType, Tag, TagEnd};

/// Collects the spans of one paragraph.
#[derive(Default)]
pub struct SpanWriter {
    spans: Vec<Span>,
    strong_depth: usize,
    emphasis_depth: usize,
    /// The open links. One whose address is refused is `None`.
    links: Vec<Option<String>>,
    /// The address of the open picture, and how many spans came before it.
    picture: Option<(String, usize)>,
    has_line_break: bool,
}

pub fn formula_warning() -> Words {
    bilingual!(
        zh: "测验不排版公式，读者会看到公式的源码：请改用文字、`代码`或图片",
        en: "a quiz doesn't typeset formulas, so readers see this one's source: use words, `code` or a picture",
    )
}

impl SpanWriter {
    /// Returns a warning, if the event isn't shown as Markdown would show it.
    pub fn add(&mut self, event: Event<'_>) -> Option<Words> {
        match event {
            Event::Text(text) => self.write(&text, false),
            Event::Code(text) => self.write(&text, true),
            Event::InlineHtml(html) if !html.starts_with("<!--") => self.write(&html, false),
            Event::SoftBreak | Event::HardBreak => self.has_line_break = true,
            Event::Start(Tag::Strong) => self.strong_depth += 1,
            Event::End(TagEnd::Strong) => self.strong_depth -= 1,
            Event::Start(Tag::Emphasis) => self.emphasis_depth += 1,
            Event::End(TagEnd::Emphasis) => self.emphasis_depth -= 1,
            Event::Start(Tag::Link { link_type: LinkType::Email, dest_url, .. }) => {
                return self.open_link(&format!("mailto:{dest_url}"));
            }
            Event::Start(Tag::Link { dest_url, .. }) => return self.open_link(&dest_url),
            Event::Start(Tag::Image { dest_url, .. }) if is_on_own_site(&dest_url) => {
                // Keeps the space of a line's end out of the description.
                self.write("", false);
                self.picture = Some((dest_url.to_string(), self.spans.len()));
            }
            Event::Start(Tag::Image { dest_url, .. }) => {
                return self.open_link(&dest_url).or(Some(bilingual!(
                    zh: "测验不从别的网站加载图片，这里只显示一个链接：请把图片放到你的网站上，再写它的路径",
                    en: "a quiz loads no picture from another site, so this is only a link: put the picture on your site, and write its path",
                )));
            }
            Event::End(TagEnd::Image) if self.picture.is_some() => self.close_picture(),
            Event::InlineMath(formula) => return Some(self.write_formula(&formula, "$")),
            Event::DisplayMath(formula) => return Some(self.write_formula(&formula, "$$")),
            Event::End(TagEnd::Link | TagEnd::Image) => _ = self.links.pop(),
            _ => {}
        }
        None
    }

    fn write_formula(&mut self, formula: &str, sign: &str) -> Words {
        self.write(&format!("{sign}{}{sign}", formula.replace('\n', " ")), false);
        formula_warning()
    }

    /// Makes one span of the picture's description. Without one, its address has to do.
    fn close_picture(&mut self) {
        let Some((address, start)) = self.picture.take() else { return };
        let description = joined(&self.spans.split_off(start));
        let text = if description.trim().is_empty() { address.clone() } else { description };
        let link = self.links.last().cloned().flatten();
        self.spans.push(Span { text, link, picture: Some(address), ..Span::default() });
    }

    fn open_link(&mut self, address: &str) -> Option<Words> {
        let is_harmless = is_harmless(address);
        self.links.push(is_harmless.then(|| address.to_owned()));
        (!is_harmless).then(|| bilingual!(
            zh: "这个链接只显示成文字：网址只能是https:、http:、mailto:或相对路径",
            en: "this link is shown as plain text: its address has to be https:, http:, mailto: or relative",
        ))
    }

    fn write(&mut self, text: &str, is_code: bool) {
        // Chinese has no space where a line ends.
        let is_wide = |sign: char| sign >= '\u{2e80}';
        if std::mem::take(&mut self.has_line_break)
            && let Some(last) = self.spans.last()
            && !(last.text.ends_with(is_wide) && text.starts_with(is_wide))
        {
            self.write(" ", false);
        }

        let style = Span {
            text: String::new(),
            is_code,
            is_strong: self.strong_depth > 0,
            is_emphasised: self.emphasis_depth > 0,
            link: self.links.last().cloned().flatten(),
            picture: self.picture.as_ref().map(|(address, _)| address.clone()),
        };
        match self.spans.last_mut() {
            Some(last) if has_style(last, &style) => last.text += text,
            _ => self.spans.push(Span { text: text.to_owned(), ..style }),
        }
    }

    pub fn finish(self) -> Vec<Span> {
        trimmed(self.spans.into_iter().flat_map(with_missed_bold).collect())
    }
}

fn has_style(span: &Span, style: &Span) -> bool {
    span.is_code == style.is_code
        && span.is_strong == style.is_strong
        && span.is_emphasised == style.is_emphasised
        && span.link == style.link
        && span.picture == style.picture
}

/// Browsers skip spaces and control characters in a scheme, so anything before a first colon counts as one.
fn is_harmless(address: &str) -> bool {
    let start = address.split(['/', '?', '#']).next().unwrap_or_default();
    let Some((scheme, _)) = start.split_once(':') else { return true };
    ["https", "http", "mailto"].contains(&scheme.to_lowercase().as_str())
}

/// Whether an address is only a path. Browsers skip spaces and control characters, and read a backslash as a slash.
fn is_on_own_site(address: &str) -> bool {
    let read = address.replace(|sign: char| sign <= ' ', "").replace('\\', "/");
    let start = read.split(['/', '?', '#']).next().unwrap_or_default();
    !read.is_empty() && !read.starts_with("//") && !start.contains(':')
}

/// Markdown ends bold after a sign only if a space follows, and Chinese has none: `**对。**有锁`.
fn with_missed_bold(span: Span) -> Vec<Span> {
    if span.is_code || span.picture.is_some() {
        return vec![span];
    }
    let is_sign = |sign: char| !sign.is_alphanumeric();
    let is_missed = |inside: &str| {
        inside.trim() == inside && (inside.starts_with(is_sign) || inside.ends_with(is_sign))
    };

    let part = |text: &str, is_strong| Span {
        text: text.to_owned(),
        is_strong,
        link: span.link.clone(),
        picture: None,
        ..span
    };
    let mut spans = Vec::new();
    let mut rest = span.text.as_str();
    while let Some((before, opened)) = rest.split_once("**")
        && let Some((inside, after)) = opened.split_once("**")
        && is_missed(inside)
    {
        spans.push(part(before, span.is_strong));
        spans.push(part(inside, true));
        rest = after;
    }
    spans.push(part(rest, span.is_strong));
    spans
}

/// Without empty spans, and without spaces at either end.
pub fn trimmed(mut spans: Vec<Span>) -> Vec<Span> {
    let text = joined(&spans);
    keep_between(&mut spans, text.len() - text.trim_start().len(), text.trim_end().len());
    spans
}

/// The words, without any style.
pub fn joined(spans: &[Span]) -> String {
    spans.iter().map(|span| span.text.as_str()).collect()
}

/// Keeps the bytes from `start` to `end` of the [`joined`] words.
pub fn keep_between(spans: &mut Vec<Span>, start: usize, end: usize) {
    let mut offset = 0;
    for span in spans.iter_mut() {
        let length = span.text.len();
        let from = start.saturating_sub(offset).min(length);
        let to = end.saturating_sub(offset).clamp(from, length);
        span.text = span.text[from..to].to_owned();
        offset += length;
    }
    spans.retain(|span| !span.text.is_empty());
}

/// `None` if a comment never ends.
pub fn without_comments(html: &str) -> Option<String> {
    let mut shown = String::new();
    let mut rest = html;
    while let Some((before, comment)) = rest.split_once("<!--") {
        shown += before;
        (_, rest) = comment.split_once("-->")?;
    }
    Some(shown + rest)
}
