//! Finishes the text outside of code: links bare addresses and pictures from elsewhere, and points out leftover markup.

use super::{Placed, Prose, foreign, marks, plain, slips, urls};
use crate::content::link::{self, Target};
use pulldown_cmark::{Event, LinkType, Tag, TagEnd};

pub fn finished(events: Vec<Placed>, prose: &mut Prose) -> Vec<Placed> {
    let mut out = Vec::new();
    let mut code_depth = 0;
    // For each open link and picture, whether it stays one.
    let mut links = Vec::new();
    let mut events = events.into_iter().peekable();
    while let Some((line, mut event)) = events.next() {
        code_depth += code_change(&event);
        match &mut event {
            Event::Start(Tag::Image { dest_url, .. })
                if is_remote(dest_url) && !marks::has_foreign(dest_url) =>
            {
                let address = with_scheme(dest_url);
                prose.report(line, slips::remote_picture(&address));
                let description = marks::restored(&plain(&picture_content(&mut events)), prose);
                let text = if description.trim().is_empty() { &address } else { &description };
                if links.is_empty() {
                    out.extend(link_events(&address, text).map(|event| (line, event)));
                } else {
                    out.push((line, Event::Text(text.clone().into())));
                }
                continue;
            }
            Event::Start(
                Tag::Link { dest_url, title, .. } | Tag::Image { dest_url, title, .. },
            ) => {
                *title = marks::restored(title, prose).into();
                // An address with a template leads nowhere. The template has its warning.
                let stays = !marks::has_foreign(dest_url);
                links.push(stays);
                if !stays {
                    continue;
                }
            }
            Event::End(TagEnd::Link | TagEnd::Image) if links.pop() == Some(false) => continue,
            Event::Text(text) | Event::Code(text) if code_depth > 0 => {
                *text = marks::restored(text, prose).into()
            }
            Event::Code(text) => *text = marks::restored(text, prose).into(),
            Event::Text(text) => {
                let ends_heading =
                    matches!(events.peek(), Some((_, Event::End(TagEnd::Heading(_)))));
                let text = text.replace(marks::LETTER, "");
                let checked = if ends_heading { without_heading_attributes(&text) } else { &text };
                if let Some(problem) = slips::in_text(checked)
                    .or_else(|| foreign::in_text(&marks::filled(checked, &[])))
                {
                    prose.report(line, problem);
                }
                out.extend(
                    text_events(&text, links.is_empty(), prose)
                        .into_iter()
                        .map(|event| (line, event)),
                );
                continue;
            }
            _ => {}
        }
        out.push((line, event));
    }
    out
}

/// 1 where code begins, and -1 where it ends.
fn code_change(event: &Event<'_>) -> i32 {
    match event {
        Event::Start(Tag::CodeBlock(_)) => 1,
        Event::End(TagEnd::CodeBlock) => -1,
        Event::Html(tag) | Event::InlineHtml(tag) => match tag.split([' ', '>']).next() {
            Some("<pre" | "<code" | "<kbd" | "<samp" | "<tt") => 1,
            Some("</pre" | "</code" | "</kbd" | "</samp" | "</tt") => -1,
            _ => 0,
        },
        _ => 0,
    }
}

/// Takes the events up to the end of the picture that has just begun.
fn picture_content(events: &mut impl Iterator<Item = Placed>) -> Vec<Placed> {
    let mut depth = 1;
    let inside = events.take_while(|(_, event)| {
        depth +=
            i32::from(matches!(event, Event::Start(_))) - i32::from(matches!(event, Event::End(_)));
        depth > 0
    });
    inside.collect()
}

/// `{#name}` and `{.covered}` are ours.
pub fn without_heading_attributes(text: &str) -> &str {
    let text = text.trim_end_matches("{.covered}").trim_end();
    text.rsplit_once("{#").filter(|_| text.ends_with('}')).map_or(text, |(before, _)| before)
}

fn text_events(mut text: &str, may_link: bool, prose: &Prose) -> Vec<Event<'static>> {
    let as_text = |text: &str| Event::Text(marks::restored(text, prose).into());
    let mut events = Vec::new();
    while let Some(found) = urls::first(text).filter(|_| may_link) {
        let typed = &text[found.clone()];
        events.push(as_text(&text[..found.start]));
        events.extend(link_events(&with_scheme(typed), typed));
        text = &text[found.end..];
    }
    events.push(as_text(text));
    events
}

fn is_remote(address: &str) -> bool {
    link::target(address) == Target::Web || address.starts_with("//")
}

fn with_scheme(address: &str) -> String {
    let address = address.replace(char::is_whitespace, "%20");
    if address.starts_with("//") || address.to_ascii_lowercase().starts_with("www.") {
        format!("https://{}", address.trim_start_matches('/'))
    } else {
        address
    }
}

fn link_events(address: &str, text: &str) -> [Event<'static>; 3] {
    let start = Tag::Link {
        link_type: LinkType::Autolink,
        dest_url: address.to_owned().into(),
        title: "".into(),
        id: "".into(),
    };
    [Event::Start(start), Event::Text(text.to_owned().into()), Event::End(TagEnd::Link)]
}
