//! Turns the Markdown parser's events into HTML.

use crate::{
    content::{
        attachment::Attachments,
        link::is_link,
        prose::{Heading, Placed, Prose, html::LINK_TYPE},
    },
    render::{asides::Asides, code, package::Medium, sanitize::sanitized, workers::Workers},
};
use fencelab::{pick, wording::Lang};
use fencelab_lesson::phrases;
use maud::{Html, html};
use pulldown_cmark::{CodeBlockKind, CowStr, Event, Tag, TagEnd, html::push_html};

/// Writes the Markdown of one page.
pub struct Markdown<'a> {
    attachments: &'a Attachments,
    /// The headings that get further anchors.
    headings: &'a [Heading],
    pub asides: Asides<'a>,
    pub workers: Workers,
    pub medium: Medium<'a>,
    /// The footnotes that have been referred to.
    referred: Vec<String>,
    lang: Lang,
}

impl<'a> Markdown<'a> {
    pub fn new(attachments: &'a Attachments, headings: &'a [Heading], lang: Lang) -> Self {
        Self {
            attachments,
            headings,
            asides: Asides::default(),
            workers: Workers::default(),
            medium: Medium::Site,
            referred: Vec::new(),
            lang,
        }
    }

    pub fn html(&mut self, events: &[Placed]) -> Html {
        let raw = |markup: Html| Event::InlineHtml(markup.into_string().into());
        let (mut out, mut at) = (Vec::new(), 0);
        // What each open link ends with.
        let mut ends = Vec::new();
        let mut is_heading = false;
        // For each open quote, whether it's a callout, which has a box of its own.
        let mut quotes = Vec::new();
        while let Some((_, event)) = events.get(at) {
            at += 1;
            match event {
                Event::Start(Tag::CodeBlock(kind)) => {
                    let text = text_until(TagEnd::CodeBlock, events, &mut at);
                    let marked = code::marked(&text, &language(kind));
                    out.extend([event.clone(), raw(marked), Event::End(TagEnd::CodeBlock)]);
                }
                Event::Start(Tag::Image { link_type, dest_url, title, id }) => {
                    let text = text_until(TagEnd::Image, events, &mut at);
                    let width =
                        Some(&**id).filter(|width| *link_type == LINK_TYPE && !width.is_empty());
                    out.push(raw(self.picture(dest_url, &text, title, width)));
                }
                Event::Start(Tag::Link { dest_url, title, .. }) => {
                    if let Some(around) = self.asides.add(dest_url, title) {
                        out.push(Event::InlineHtml(around.before.into()));
                        ends.push(Some(Event::InlineHtml(around.after.into())));
                        continue;
                    }
                    let start = self.link(dest_url, event);
                    ends.push(start.as_ref().map(|_| Event::End(TagEnd::Link)));
                    out.extend(start);
                }
                Event::End(TagEnd::Link) => out.extend(ends.pop().flatten()),
                Event::Start(Tag::BlockQuote(kind)) => {
                    quotes.push(kind.is_some());
                    out.extend(kind.is_none().then(|| event.clone()));
                }
                Event::End(TagEnd::BlockQuote(_)) if quotes.pop() == Some(true) => {}
                Event::SoftBreak if is_in_chinese(&events[..at], &events[at..]) => {}
                // On a phone, a wide table may have to scroll by itself, also by keyboard.
                Event::Start(Tag::Table(_)) => {
                    out.extend([
                        Event::Html("<div class=\"wide table\" tabindex=\"0\">".into()),
                        event.clone(),
                    ]);
                }
                Event::End(TagEnd::Table) => {
                    out.extend([event.clone(), Event::Html("</div>".into())])
                }
                Event::Start(Tag::Heading { id, .. }) => {
                    is_heading = true;
                    out.extend([event.clone(), raw(self.anchors(id.as_deref()))]);
                }
                Event::End(TagEnd::Heading(_)) => {
                    is_heading = false;
                    out.push(event.clone());
                }
                Event::Text(text) if is_heading => out.push(raw(in_phrases(text))),
                // A link keeps its own colour.
                Event::Text(_) if ends.is_empty() => {
                    out.push(
                        self.workers.coloured(events, at - 1).map_or_else(|| event.clone(), raw),
                    );
                }
                Event::FootnoteReference(number) => out.push(raw(self.reference(number))),
                _ => out.push(event.clone()),
            }
        }
        let mut html = String::new();
        push_html(&mut html, out.into_iter());
        // Text can't contain `<`. Browsers that translate the page leave code unchanged, and the policy forbids `style`.
        let html = html.replace("<code", "<code translate=\"no\"");
        let html = ["<th", "<td"].iter().fold(html, |html, cell| {
            html.replace(&format!("{cell} style=\"text-align: "), &format!("{cell} data-align=\""))
        });
        let has_html =
            events.iter().any(|(_, event)| matches!(event, Event::Html(_) | Event::InlineHtml(_)));
        Html::from_already_escaped(if has_html { sanitized(&html) } else { html })
    }

    /// The footnotes of the page, in the order of their numbers.
    pub fn footnotes(&mut self, texts: &[&[Placed]]) -> Html {
        html! {
            ol.footnotes aria-label=(pick!(self.lang, zh: "脚注", en: "Footnotes")) {
                @for (number, text) in (1..).zip(texts) {
                    li id={ "fn:" (number) } {
                        (self.html(text))
                        a href={ "#fnref:" (number) } { (pick!(self.lang, zh: "返回正文", en: "Back to the text")) }
                    }
                }
            }
        }
    }

    fn reference(&mut self, number: &str) -> Html {
        let is_first = !self.referred.iter().any(|it| it == number);
        self.referred.push(number.to_owned());
        // No slug has a colon.
        let id = is_first.then(|| format!("fnref:{number}"));
        html! { sup { a id=[id] href={ "#fn:" (number) } role="doc-noteref" { "[" (number) "]" } } }
    }

    /// A heading's anchors besides its id.
    fn anchors(&self, id: Option<&str>) -> Html {
        let Some(heading) = self.headings.iter().find(|heading| Some(&*heading.id) == id) else {
            return html! {};
        };
        let slug = &heading.slug;
        let is_taken =
            self.headings.iter().any(|other| other.id == *slug || other.former_ids.contains(slug));
        html! {
            @if !slug.is_empty() && slug != "content" && !is_taken { span id=(slug) {} }
            @for former in &heading.former_ids { span id=(former) {} }
        }
    }

    /// The start of a link. What isn't the address of a page or a download stays text.
    fn link(&self, to: &str, start: &Event<'static>) -> Option<Event<'static>> {
        if let Some(file) = self.attachments.get(to) {
            let whole = html! { a href=(to) download=(file.name) {} }.into_string();
            return Some(Event::InlineHtml(whole.trim_end_matches("</a>").to_owned().into()));
        }
        if to.is_empty() || !is_link(to) {
            return None;
        }

        let mut start = start.clone();
        if let Event::Start(Tag::Link { dest_url, .. }) = &mut start {
            *dest_url = self.medium.address(to)?.into();
        }
        Some(start)
    }

    /// Pages load nothing from elsewhere. Of any other picture, its description is left.
    fn picture(&self, from: &str, description: &str, title: &str, width: Option<&str>) -> Html {
        let file = self.attachments.get(from);
        let size = file.and_then(|it| it.size).filter(|_| width.is_none());
        let width = width.map(str::to_owned).or(size.map(|size| size.width.to_string()));
        html! {
            @if file.is_some() || from.starts_with("data:image/") {
                img src=(from) alt=(description) title=[Some(title).filter(|it| !it.is_empty())]
                    width=[width] height=[size.map(|it| it.height)] loading="lazy";
            } @else {
                (description)
            }
        }
    }
}

/// Markdown from a data file, which has no directives, headings or attachments.
pub fn short_text(text: &str, medium: Medium<'_>, lang: Lang) -> Html {
    let prose = Prose::parse(std::path::PathBuf::new(), text, "", lang);
    let attachments = Attachments::new();
    let mut markdown = Markdown::new(&attachments, &[], lang);
    markdown.medium = medium;
    html! { @for block in &prose.blocks { (markdown.html(block.events())) } }
}

/// A heading that wraps only between its phrases, where the style sheet says `word-break: keep-all`.
pub fn in_phrases(text: &str) -> Html {
    html! {
        @for (place, phrase) in phrases(text).into_iter().enumerate() {
            @if place > 0 { wbr; }
            (phrase)
        }
    }
}

/// The text up to this end. Moves `at` past it.
fn text_until(end: TagEnd, events: &[Placed], at: &mut usize) -> String {
    let inner = events[*at..].iter().take_while(|it| it.1 != Event::End(end));
    let texts: Vec<_> = inner.map(|it| text_of(&it.1).map_or("", |it| it)).collect();
    *at += texts.len() + 1;
    texts.concat()
}

fn text_of<'e>(event: &'e Event<'static>) -> Option<&'e CowStr<'static>> {
    match event {
        Event::Text(text) | Event::Code(text) => Some(text),
        _ => None,
    }
}

/// The first word after the fence, in small letters.
fn language(kind: &CodeBlockKind<'_>) -> String {
    let CodeBlockKind::Fenced(words) = kind else { return String::new() };
    words.split(|it: char| !it.is_alphanumeric()).next().unwrap_or_default().to_lowercase()
}

/// Whether a line break has Chinese on either side. Then it isn't a space.
fn is_in_chinese(before: &[Placed], after: &[Placed]) -> bool {
    let last = before.iter().rev().find_map(|it| text_of(&it.1)?.chars().next_back());
    let next = after.iter().find_map(|it| text_of(&it.1)?.chars().next());
    last.into_iter()
        .chain(next)
        .any(|it| matches!(it, '\u{3000}'..='\u{9fff}' | '\u{ff00}'..='\u{ff65}'))
}
