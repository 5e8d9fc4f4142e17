//! Turns the words of a paragraph into spans. HTML stays text, and no link runs a script.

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
    has_line_break: bool,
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
            Event::Start(Tag::Image { dest_url, .. }) => {
                return self.open_link(&dest_url).or(Some(bilingual!(
                    zh: "测验不加载图片，这里只显示一个链接：请把图片放在测验的上面",
                    en: "a quiz loads no picture, so this is only a link: put the picture above the quiz",
                )));
            }
            Event::End(TagEnd::Link | TagEnd::Image) => _ = self.links.pop(),
            _ => {}
        }
        None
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
}

/// Browsers skip spaces and control characters in a scheme, so anything before a first colon counts as one.
fn is_harmless(address: &str) -> bool {
    let start = address.split(['/', '?', '#']).next().unwrap_or_default();
    let Some((scheme, _)) = start.split_once(':') else { return true };
    ["https", "http", "mailto"].contains(&scheme.to_lowercase().as_str())
}

/// Markdown ends bold after a sign only if a space follows, and Chinese has none: `**对。**有锁`.
fn with_missed_bold(span: Span) -> Vec<Span> {
    if span.is_code {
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
