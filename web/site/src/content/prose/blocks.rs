//! Sorts the Markdown parser's events into blocks, and numbers headings and footnotes.

use super::{
    Block, Directive, Heading, Mark, OPTIONS, Placed, Prose, callouts, foreign, html,
    marks::{self, Line},
    nesting::{self, PlacedPiece},
    sentences, slips, title,
};
use crate::content::facts;
use fencelab::wording::Lang;
use fencelab_quiz::page::is_closed;
use pulldown_cmark::{
    CodeBlockKind, Event, HeadingLevel, LinkType, Parser, Tag, TagEnd, TextMergeWithOffset,
};

/// Adds the blocks and headings of these lines to `prose`. Without a `given_title`, the page names its own.
pub fn read(lines: &[Line], given_title: Option<&str>, lang: Lang, prose: &mut Prose) {
    let pieces = callouts::boxed(pieces(lines, prose), lang, prose);
    let mut events = sentences::finished(nesting::balanced(&pieces, prose), prose);
    match given_title {
        Some(given) => without_title(&mut events, given),
        None => prose.title = title::take(&mut events, prose),
    }
    let footnotes = take_footnotes(&mut events, prose);
    number_headings(&mut events, prose);
    let mut rest = events.as_slice();
    while let Some((at, directive)) =
        rest.windows(3).enumerate().find_map(|(at, three)| Some((at, directive(three, prose)?)))
    {
        prose.blocks.extend([Block::Markdown(rest[..at].to_vec()), Block::Directive(directive)]);
        rest = &rest[at + 3..];
    }
    prose.blocks.push(Block::Markdown(rest.to_vec()));
    prose.blocks.retain(|block| !matches!(block, Block::Markdown(events) if events.is_empty()));
    prose.blocks.extend(footnotes.into_iter().map(Block::Footnote));
    // Inside `<pre>`, even a line of its own is no paragraph.
    let found: Vec<usize> = prose.directives().map(|it| it.line).collect();
    prose.marks.iter_mut().for_each(|mark| mark.is_directive &= found.contains(&mark.line));
}

/// What the Markdown parser finds, with the HTML read.
fn pieces(lines: &[Line], prose: &mut Prose) -> Vec<PlacedPiece> {
    let (mut text, mut starts) = (String::new(), Vec::new());
    for line in lines {
        starts.push(text.len());
        text.extend([&line.text, "\n"]);
    }
    let mut pieces = Vec::new();
    let mut html_lines = Vec::new();
    for (event, range) in
        TextMergeWithOffset::new(Parser::new_ext(&text, OPTIONS).into_offset_iter())
    {
        let line = lines[starts.partition_point(|start| *start <= range.start) - 1].number;
        if let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = &event {
            let source = &text[range];
            if !is_closed(source) {
                prose.open_fence = Some(line);
            }
            for problem in slips::in_fence(source).into_iter().chain(foreign::in_fence(info)) {
                prose.report(line, problem);
            }
        }
        match event.into_static() {
            Event::Start(Tag::HtmlBlock) => html_lines.clear(),
            Event::Html(html) => html_lines.push((line, html.into_string())),
            Event::End(TagEnd::HtmlBlock) => pieces.extend(html::block(&html_lines, &text, prose)),
            Event::InlineHtml(tag) => pieces.extend(html::inline(line, &tag, &text, prose)),
            Event::TaskListMarker(is_done) => {
                pieces.push((line, Event::Text(if is_done { "☑ " } else { "☐ " }.into()).into()));
            }
            Event::Start(Tag::Link { link_type: LinkType::Email, dest_url, title, id }) => {
                let dest_url = format!("mailto:{dest_url}").into();
                let link = Tag::Link { link_type: LinkType::Autolink, dest_url, title, id };
                pieces.push((line, Event::Start(link).into()));
            }
            event => pieces.push((line, event.into())),
        }
    }
    pieces
}

/// Leaves out a first line that only repeats the page's title.
fn without_title(events: &mut Vec<Placed>, title: &str) {
    if let [
        (_, Event::Start(Tag::Heading { level: HeadingLevel::H1, .. })),
        (_, Event::Text(text)),
        (_, Event::End(_)),
        ..,
    ] = &events[..]
        && text.trim() == title.trim()
    {
        events.drain(..3);
    }
}

/// The directive, if these events are a paragraph with nothing else.
fn directive(events: &[Placed], prose: &Prose) -> Option<Directive> {
    let [(_, Event::Start(Tag::Paragraph)), (_, Event::Text(text)), (_, Event::End(_))] = events
    else {
        return None;
    };
    let mark = directive_mark(text, prose)?;
    let (name, argument) = facts::split(&mark.asked);
    Some(Directive { name, argument: argument.to_owned(), line: mark.line, steps: Vec::new() })
}

/// The directive that this whole text stands for.
pub fn directive_mark<'a>(text: &str, prose: &'a Prose) -> Option<&'a Mark> {
    prose.marks.get(marks::only_mark(text)?).filter(|mark| mark.is_directive)
}

/// Takes the footnotes' texts out, and labels each reference with its number. Returns them in that order.
fn take_footnotes(events: &mut Vec<Placed>, prose: &mut Prose) -> Vec<Vec<Placed>> {
    let (mut written, mut open) = (Vec::<(usize, String, Vec<Placed>)>::new(), None);
    for (line, event) in std::mem::take(events) {
        match (event, open) {
            (Event::Start(Tag::FootnoteDefinition(label)), _) => {
                open = Some(written.len());
                written.push((line, label.to_lowercase(), Vec::new()));
            }
            (Event::End(TagEnd::FootnoteDefinition), _) => open = None,
            (event, Some(at)) => written[at].2.push((line, event)),
            (event, None) => events.push((line, event)),
        }
    }
    let (mut labels, mut footnotes) = (Vec::new(), Vec::new());
    number_references(events, &mut labels);
    // A footnote may refer to another one.
    while let Some(label) = labels.get(footnotes.len()) {
        let at = written.iter().position(|it| it.1 == *label);
        let mut text = at.map(|at| written.remove(at).2).unwrap_or_default();
        number_references(&mut text, &mut labels);
        footnotes.push(text);
    }
    for (line, label, _) in written {
        prose.report(line, slips::unused_footnote(&label));
    }
    footnotes
}

fn number_references(events: &mut [Placed], labels: &mut Vec<String>) {
    for (_, event) in events {
        let Event::FootnoteReference(label) = event else { continue };
        let own = label.to_lowercase();
        let at = labels.iter().position(|it| *it == own).unwrap_or_else(|| {
            labels.push(own);
            labels.len() - 1
        });
        *label = (at + 1).to_string().into();
    }
}

fn number_headings(events: &mut [Placed], prose: &mut Prose) {
    for heading in events.split_inclusive_mut(|it| matches!(it.1, Event::End(TagEnd::Heading(_)))) {
        let Some(start) =
            heading.iter().position(|it| matches!(it.1, Event::Start(Tag::Heading { .. })))
        else {
            continue;
        };
        let [(line, Event::Start(Tag::Heading { level, id, .. })), inner @ .., (_, end)] =
            &mut heading[start..]
        else {
            continue;
        };
        if *level == HeadingLevel::H1 {
            let warning =
                if prose.title.is_some() { slips::second_title() } else { slips::title_in_toml() };
            prose.report(*line, warning);
            (*level, *end) = (HeadingLevel::H2, Event::End(TagEnd::Heading(HeadingLevel::H2)));
        }
        let last = inner.last_mut().filter(|_| *level == HeadingLevel::H2);
        let is_covered = last.is_some_and(|last| take_covered(&mut last.1));
        let chosen = inner.last_mut().and_then(|last| take_anchor(&mut last.1));
        let texts = inner.iter().filter_map(|(_, event)| match event {
            Event::Text(text) | Event::Code(text) => Some(marks::filled(text, &[])),
            _ => None,
        });
        let (text, own): (String, _) = (texts.collect(), format!("s{}", prose.headings.len() + 1));
        let slug = unique(&chosen.unwrap_or_else(|| slug(&text)), &prose.headings);
        *id = Some(own.clone().into());
        prose.headings.push(Heading {
            level: *level,
            text,
            id: own,
            former_ids: Vec::new(),
            slug,
            is_covered,
            line: *line,
        });
    }
}

/// Takes `{#name}` off the end of a heading.
fn take_anchor(last: &mut Event<'static>) -> Option<String> {
    let Event::Text(text) = last else { return None };
    let (before, name) = text.strip_suffix('}')?.rsplit_once("{#")?;
    let (before, name) = (before.trim_end().to_owned(), slug(name));
    *text = before.into();
    Some(name)
}

/// Takes `{.covered}` off the end of a heading. Returns whether it was there.
fn take_covered(event: &mut Event<'static>) -> bool {
    let Event::Text(text) = event else { return false };
    let Some(before) = text.strip_suffix("{.covered}") else { return false };
    *text = before.trim_end().to_owned().into();
    true
}

/// As GitHub makes it: <https://docs.github.com/en/get-started/writing-on-github/getting-started-with-writing-and-formatting-on-github/basic-writing-and-formatting-syntax#section-links>
pub fn slug(text: &str) -> String {
    let kept = |letter: char| match letter {
        _ if letter.is_whitespace() => Some('-'),
        _ => (letter.is_alphanumeric() || "-_".contains(letter)).then_some(letter),
    };
    text.trim().to_lowercase().chars().filter_map(kept).collect()
}

fn unique(slug: &str, others: &[Heading]) -> String {
    let numbered = (1..).map(|number: u32| format!("{slug}-{number}"));
    let mut all = [slug.to_owned()].into_iter().chain(numbered);
    all.find(|it| others.iter().all(|other| other.slug != *it)).unwrap_or_default()
}
