//! Makes a box with a label of each callout: a quote that begins with `[!NOTE]`, or what [`containers`] has marked.

use super::{
    Prose, containers,
    nesting::{CALLOUT, Element, Piece, PlacedPiece},
    slips,
};
use fencelab::wording::Lang;
use pulldown_cmark::{BlockQuoteKind, Event, Tag, TagEnd};
use std::iter::Peekable;

/// The name of the element of a callout's first line. No tag has it.
const LABEL: &str = "[!…]";

struct Kind {
    /// What other tools call it.
    names: &'static [&'static str],
    /// Its colour in the style sheet.
    tone: &'static str,
    zh: &'static str,
    en: &'static str,
}

const NOTE: Kind = Kind { names: &["note", "seealso"], tone: "note", zh: "说明", en: "Note" };

const KINDS: &[Kind] = &[
    NOTE,
    Kind { names: &["info"], tone: "note", zh: "信息", en: "Info" },
    Kind { names: &["important"], tone: "note", zh: "重要", en: "Important" },
    Kind { names: &["abstract", "summary", "tldr"], tone: "note", zh: "摘要", en: "Summary" },
    Kind { names: &["question", "help", "faq"], tone: "note", zh: "问题", en: "Question" },
    Kind { names: &["example"], tone: "note", zh: "示例", en: "Example" },
    Kind { names: &["quote", "cite"], tone: "note", zh: "引用", en: "Quote" },
    Kind { names: &["todo"], tone: "note", zh: "待办", en: "To do" },
    Kind { names: &["details"], tone: "note", zh: "详情", en: "Details" },
    Kind { names: &["tip", "hint"], tone: "tip", zh: "提示", en: "Tip" },
    Kind { names: &["success", "check", "done"], tone: "tip", zh: "成功", en: "Success" },
    Kind { names: &["warning", "warn", "attention"], tone: "warning", zh: "警告", en: "Warning" },
    Kind { names: &["caution"], tone: "danger", zh: "注意", en: "Caution" },
    Kind { names: &["danger"], tone: "danger", zh: "危险", en: "Danger" },
    Kind { names: &["error", "bug"], tone: "danger", zh: "错误", en: "Error" },
    Kind { names: &["failure", "fail", "missing"], tone: "danger", zh: "失败", en: "Failure" },
];

/// `[!tip]- Title`
struct Head {
    name: String,
    /// Whether it's open at first, if it can be folded.
    is_open: Option<bool>,
    /// As far as it's plain text.
    title: String,
}

impl Head {
    fn parse(text: &str) -> Option<Self> {
        let (name, rest) = text.strip_prefix("[!")?.split_once(']')?;
        let name = name.to_lowercase();
        let (is_open, title) = match rest.split_at_checked(1) {
            Some(("+", title)) => (Some(true), title),
            Some(("-", title)) => (Some(false), title),
            _ => ((name == "details").then_some(false), rest),
        };
        Some(Self { name, is_open, title: title.trim_start().to_owned() })
    }
}

/// The pieces, with an element for each callout.
pub fn boxed(pieces: Vec<PlacedPiece>, lang: Lang, prose: &mut Prose) -> Vec<PlacedPiece> {
    let mut out: Vec<PlacedPiece> = Vec::new();
    let mut pieces = pieces.into_iter().peekable();
    while let Some((line, piece)) = pieces.next() {
        let (
            Some((_, Piece::Event(Event::Start(Tag::Paragraph)))),
            Piece::Event(Event::Text(text)),
        ) = (out.last(), &piece)
        else {
            out.push((line, piece));
            continue;
        };
        if text.starts_with(containers::CLOSE) {
            out.pop();
            pieces.next();
            out.push((line, Piece::Close(CALLOUT.to_owned())));
            continue;
        }
        let is_quote =
            matches!(out[..], [.., (_, Piece::Event(Event::Start(Tag::BlockQuote(_)))), _]);
        let marked = text.strip_prefix(containers::OPEN);
        let Some(head) = marked.or(is_quote.then_some(&**text)).and_then(Head::parse) else {
            out.push((line, piece));
            continue;
        };
        out.pop();
        if marked.is_none() {
            // It stays a quote, since slides show those. Its kind tells the page to draw only the box.
            out.pop();
            out.push((line, Event::Start(Tag::BlockQuote(Some(BlockQuoteKind::Note))).into()));
        }
        let title = take_title(&mut pieces);
        let kind =
            KINDS.iter().find(|kind| kind.names.contains(&&*head.name)).unwrap_or_else(|| {
                prose.report(line, slips::unknown_callout(&head.name));
                &NOTE
            });
        let (mut callout, label) = elements(kind, head.is_open);
        callout.needs_end = marked.is_some();
        let words = Event::Text(label_text(kind, &head, !title.is_empty(), lang).into());
        out.extend(
            [Piece::Open(callout), Piece::Open(label), words.into()].map(|piece| (line, piece)),
        );
        out.extend(title);
        out.push((line, Piece::Close(LABEL.to_owned())));
        if !matches!(pieces.next(), Some((_, Piece::Event(Event::End(_))))) {
            out.push((line, Event::Start(Tag::Paragraph).into()));
        }
    }
    out
}

/// The box, and its label.
fn elements(kind: &Kind, is_open: Option<bool>) -> (Element, Element) {
    let (tag, label_tag) = if is_open.is_some() { ("details", "summary") } else { ("div", "p") };
    let open = if is_open == Some(true) { " open" } else { "" };
    let start = format!("<{tag} class=\"callout callout-{}\"{open}>", kind.tone);
    let label_start = format!("<{label_tag} class=\"callout-label\">");
    (
        Element::block(CALLOUT, start, format!("</{tag}>")),
        Element::block(LABEL, label_start, format!("</{label_tag}>")),
    )
}

/// Takes the rest of the first line.
fn take_title(pieces: &mut Peekable<impl Iterator<Item = PlacedPiece>>) -> Vec<PlacedPiece> {
    let mut title = Vec::new();
    let mut depth = 0;
    while let Some(next) = pieces.next_if(|(_, next)| depth > 0 || !ends_title(next)) {
        match next.1 {
            Piece::Event(Event::Start(_)) => depth += 1,
            Piece::Event(Event::End(_)) => depth -= 1,
            _ => {}
        }
        title.push(next);
    }
    title
}

fn ends_title(piece: &Piece) -> bool {
    matches!(
        piece,
        Piece::Event(Event::SoftBreak | Event::HardBreak | Event::End(TagEnd::Paragraph))
    )
}

/// The kind in words, so that it doesn't depend on colour, and the start of the title.
fn label_text(kind: &Kind, head: &Head, title_goes_on: bool, lang: Lang) -> String {
    let (label, colon) = match lang {
        Lang::Zh => (kind.zh, "："),
        Lang::En => (kind.en, ": "),
    };
    if head.title.is_empty() && !title_goes_on {
        label.to_owned()
    } else if head.name == "details" || head.title.eq_ignore_ascii_case(label) {
        head.title.clone()
    } else {
        format!("{label}{colon}{}", head.title)
    }
}
