//! Reads the HTML in prose. Harmless tags are written anew, with the attributes that we know, and the rest gets a warning.
//!
//! Links and pictures become Markdown's own, so that they're checked and copied in the same way.

use super::{
    OPTIONS, Prose, marks,
    nesting::{Element, Piece, PlacedPiece},
    slips,
    tokens::{self, HtmlToken},
};
use crate::content::link;
use html5ever::tokenizer::{EndTag, Tag as HtmlTag};
use pulldown_cmark::{Event, LinkType, Parser, Tag, TagEnd};

const BLOCKS: &str = "blockquote caption center dd details div dl dt figcaption figure h1 h2 h3 h4 h5 h6 hr li ol p pre \
                      summary table tbody td tfoot th thead tr ul";

const INLINE: &str = "a abbr b bdi big br cite code del dfn em i img ins kbd mark q rp rt ruby s samp small span strike \
                      strong sub sup tt u var wbr";

/// What's in these is no text for readers.
const HIDDEN: &str = "iframe math script select style svg template textarea";

/// HTML lets authors leave out the ends of these.
const END_OPTIONAL: &str = "dd dt li p rp rt tbody td tfoot th thead tr";

/// The attributes that stay as they are, by their tags.
pub const ATTRIBUTES: [(&str, &[&str]); 6] = [
    ("abbr", &["title"]),
    ("details", &["open"]),
    ("li", &["value"]),
    ("ol", &["start", "reversed", "type"]),
    ("td", &["colspan", "rowspan"]),
    ("th", &["colspan", "rowspan", "scope"]),
];

/// The type of a link that was typed as `<a>`. Markdown has no other use for it here.
pub const LINK_TYPE: LinkType = LinkType::ShortcutUnknown;

/// The tags that a page may have.
pub fn kept_tags() -> impl Iterator<Item = &'static str> {
    BLOCKS.split(' ').chain(INLINE.split(' '))
}

fn is_in(list: &str, name: &str) -> bool {
    list.split(' ').any(|listed| listed == name)
}

/// The pieces of a block of HTML with these lines. `source` is the whole text.
pub fn block(lines: &[(usize, String)], source: &str, prose: &mut Prose) -> Vec<PlacedPiece> {
    let tokens = tokens::of(lines);
    let has_any = |list: &str| {
        tokens
            .iter()
            .any(|(_, token)| matches!(token, HtmlToken::Tag(tag) if is_in(list, &tag.name)))
    };
    if !has_any("pre code") && !has_any(HIDDEN) {
        for (line, token) in &tokens {
            if matches!(token, HtmlToken::Text(text) if has_markdown(text)) {
                prose.report(*line, slips::markdown_in_html());
            }
        }
    }
    let is_paragraph = !has_any(BLOCKS) && !has_any(HIDDEN);
    let mut pieces = read(tokens, source, prose);
    pieces.pop_if(
        |(_, last)| matches!(last, Piece::Event(Event::Text(text)) if text.trim().is_empty()),
    );
    if let Some((line, _)) = lines.first().filter(|_| is_paragraph) {
        pieces.insert(0, (*line, Event::Start(Tag::Paragraph).into()));
        pieces.push((*line, Event::End(TagEnd::Paragraph).into()));
    }
    pieces
}

/// The pieces of one tag in a sentence.
pub fn inline(line: usize, html: &str, source: &str, prose: &mut Prose) -> Vec<PlacedPiece> {
    if is_meant_as_text(html, source) {
        return vec![(line, Event::Text(html.to_owned().into()).into())];
    }
    read(tokens::of(&[(line, html.to_owned())]), source, prose)
}

/// Whether this only looks like a tag, as in `List<String>` or `GET <key>`: it has no values, and nothing ends it.
fn is_meant_as_text(html: &str, source: &str) -> bool {
    let inside = html.trim_start_matches('<').trim_end_matches('>').trim_end();
    let name = inside.split(char::is_whitespace).next().unwrap_or_default();
    let is_known = kept_tags().any(|kept| kept == inside)
        || is_in(HIDDEN, name)
        || is_in("BR HR", name)
        || name.starts_with("fencelab-");
    !is_known && !inside.contains(['=', '/', '!', '?']) && !source.contains(&format!("</{name}>"))
}

fn has_markdown(text: &str) -> bool {
    let mut events = Parser::new_ext(text.trim(), OPTIONS);
    // `1.` in a table's cell is a number, and `-` is a dash.
    let has_words = text.contains(char::is_alphabetic);
    let is_table_rule = text.contains('|') && text.contains("---");
    is_table_rule
        || has_words
            && events.any(|event| match event {
                Event::Start(tag) => !matches!(tag, Tag::Paragraph | Tag::HtmlBlock),
                event => matches!(event, Event::Code(_)),
            })
}

fn read(tokens: Vec<(usize, HtmlToken)>, source: &str, prose: &mut Prose) -> Vec<PlacedPiece> {
    let mut pieces = Vec::new();
    for (line, token) in tokens {
        let mut dropped = Vec::new();
        let own = match token {
            HtmlToken::Text(text) => vec![Event::Text(text.into()).into()],
            HtmlToken::Tag(tag) if tag.kind == EndTag => end(&tag.name, source, &mut dropped),
            HtmlToken::Tag(tag) => start(tag, &mut dropped),
            HtmlToken::Unreadable => {
                prose.report(line, slips::unreadable_html());
                continue;
            }
        };
        if !dropped.is_empty() {
            prose.report(line, slips::dropped_html(&marks::filled(&dropped.join(", "), &[])));
        }
        pieces.extend(own.into_iter().map(|piece| (line, piece)));
    }
    pieces
}

fn end(name: &str, source: &str, dropped: &mut Vec<String>) -> Vec<Piece> {
    if name == "br" {
        return vec![Event::HardBreak.into()];
    }
    if kept_tags().any(|kept| kept == name) || is_in(HIDDEN, name) {
        return vec![Piece::Close(name.to_owned())];
    }
    // Otherwise its start has the warning.
    if !source.to_ascii_lowercase().contains(&format!("<{name}")) {
        dropped.push(format!("`</{name}>`"));
    }
    Vec::new()
}

fn start(mut tag: HtmlTag, dropped: &mut Vec<String>) -> Vec<Piece> {
    let name = tag.name.to_string();
    let mut pieces = match &*name {
        "br" => vec![Event::HardBreak.into()],
        "hr" => vec![Event::Html("<hr>".into()).into()],
        "wbr" => vec![Event::InlineHtml("<wbr>".into()).into()],
        "img" => picture(&mut tag, dropped),
        "a" => vec![Piece::Open(anchor(&mut tag))],
        _ if kept_tags().any(|kept| kept == name) => vec![Piece::Open(element(&mut tag))],
        _ => {
            dropped.push(format!("`<{name}>`"));
            tag.attrs.clear();
            let hidden = Element { name: name.clone(), is_hidden: true, ..Element::default() };
            is_in(HIDDEN, &name).then_some(Piece::Open(hidden)).into_iter().collect()
        }
    };
    dropped.extend(
        tag.attrs.iter().map(|attribute| format!("`<{name} {}=…>`", &*attribute.name.local)),
    );
    if tag.self_closing && matches!(pieces[..], [Piece::Open(_)]) {
        pieces.push(Piece::Close(name));
    }
    pieces
}

/// Takes an attribute off a tag, if it has a value that we accept.
fn take_if(tag: &mut HtmlTag, name: &str, accepts: impl Fn(&str) -> bool) -> Option<String> {
    let at = tag
        .attrs
        .iter()
        .position(|attribute| &*attribute.name.local == name && accepts(attribute.value.trim()))?;
    Some(tag.attrs.remove(at).value.trim().to_owned())
}

fn take(tag: &mut HtmlTag, name: &str) -> Option<String> {
    take_if(tag, name, |_| true)
}

fn picture(tag: &mut HtmlTag, dropped: &mut Vec<String>) -> Vec<Piece> {
    let Some(source) = take_if(tag, "src", |source| !source.is_empty()) else {
        dropped.push("`<img>`".to_owned());
        return Vec::new();
    };
    let is_length =
        |length: &str| length.trim_end_matches("px").trim_end_matches('%').parse::<u16>().is_ok();
    let width = take_if(tag, "width", is_length).unwrap_or_default();
    if !width.is_empty() {
        // It follows from the width.
        take(tag, "height");
    }
    let start = Tag::Image {
        link_type: LINK_TYPE,
        dest_url: source.into(),
        title: take(tag, "title").unwrap_or_default().into(),
        // The only field that's free.
        id: width.trim_end_matches("px").to_owned().into(),
    };
    let description = Event::Text(take(tag, "alt").unwrap_or_default().into());
    [Event::Start(start), description, Event::End(TagEnd::Image)].map(Piece::from).into()
}

fn anchor(tag: &mut HtmlTag) -> Element {
    let mut element = Element { name: "a".to_owned(), needs_end: true, ..Element::default() };
    if let Some(address) =
        take_if(tag, "href", |address| !address.is_empty() && link::is_link(address))
    {
        let title = take(tag, "title").unwrap_or_default().into();
        let start =
            Tag::Link { link_type: LINK_TYPE, dest_url: address.into(), title, id: "".into() };
        element.start.push(Event::Start(start));
        element.end.push(Event::End(TagEnd::Link));
    }
    element
}

fn element(tag: &mut HtmlTag) -> Element {
    let name = tag.name.to_string();
    let is_side = |side: &str| is_in("left center right", &side.to_lowercase());
    let (written, align) = match &*name {
        "center" => ("div", Some("center".to_owned())),
        // The page has its title already.
        "h1" => ("h2", take_if(tag, "align", is_side)),
        name => (name, take_if(tag, "align", is_side)),
    };
    let mut start = format!("<{written}");
    if is_in("details div dl figure", written) {
        // The style sheet keeps these as narrow as the text, unlike our own.
        start += " class=\"authored\"";
    }
    // The policy forbids `style`, so the style sheet does this.
    start.extend(align.map(|side| format!(" data-align=\"{}\"", side.to_lowercase())));
    for attribute in ATTRIBUTES.iter().filter(|(of, _)| *of == name).flat_map(|(_, all)| *all) {
        if let Some(value) = take(tag, attribute) {
            let value = marks::filled(&value, &[]);
            let escaped = html_escape::encode_double_quoted_attribute(&value);
            start += &format!(" {attribute}=\"{escaped}\"");
        }
    }
    start.push('>');
    let mut end = format!("</{written}>");
    if name == "table" {
        start.insert_str(0, "<div class=\"wide table\" tabindex=\"0\">");
        end += "</div>";
    }
    let new = if is_in(BLOCKS, &name) { Element::block } else { Element::inline };
    Element { needs_end: !is_in(END_OPTIONAL, &name), ..new(&name, start, end) }
}
