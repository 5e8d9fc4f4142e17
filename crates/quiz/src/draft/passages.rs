//! Turns parts of a block into the texts of a question.

use super::attributes;
use crate::{
    markdown::{Item, Node, NodeKind},
    mistake::Mistake,
};
use fencelab_lesson::{Formatted, Passage, Span, bilingual};

/// What readers see of these nodes.
pub fn of(nodes: impl IntoIterator<Item = Node>) -> Result<Vec<Passage>, Mistake> {
    let mut passages = Vec::new();
    for Node { line, kind } in nodes {
        match kind {
            NodeKind::Heading(spans) | NodeKind::Paragraph(spans) => {
                attributes::check_none_in(&spans, line)?;
                passages.push(Passage::Paragraph { spans });
            }
            NodeKind::Code(fence, _) if fence.is_proof() => {
                return Err(Mistake::new(
                    line,
                    bilingual!(
                        zh: "这段证明在选项、列表或引用里面，读者会看到它：请去掉前面的缩进",
                        en: "this proof is inside an option, a list or a quotation, where readers would see it: don't indent it",
                    ),
                ));
            }
            NodeKind::Code(_, code) => {
                passages.push(Passage::Listing { code: code.trim_end().to_owned() })
            }
            NodeKind::Quotation { nodes, .. } => {
                passages.extend(of(nodes)?.into_iter().map(quoted))
            }
            NodeKind::Table(rows, source) => passages.push(Passage::Table { rows, source }),
            NodeKind::List(items) => {
                for item in items {
                    passages.extend(of_item(item)?);
                }
            }
        }
    }
    Ok(passages)
}

fn quoted(passage: Passage) -> Passage {
    match passage {
        Passage::Paragraph { spans } => Passage::Quotation { spans },
        other => other,
    }
}

fn of_item(Item { line, marker, is_ticked, nodes }: Item) -> Result<Vec<Passage>, Mistake> {
    if is_ticked.is_some() {
        return Err(Mistake::new(
            line,
            bilingual!(
                zh: "这个选项和别的选项不在一起。如果这是下一道题，请用标题（## …）开头",
                en: "this option stands apart from the others. If it belongs to the next question, begin that with a heading (## …)",
            ),
        ));
    }
    let mut passages = of(nodes)?;
    if let Some(Passage::Paragraph { spans }) = passages.first_mut() {
        passages[0] = Passage::ListItem { marker, spans: std::mem::take(spans) };
    }
    Ok(passages)
}

/// The words of these passages as one paragraph.
pub fn in_one_paragraph(passages: Vec<Passage>) -> Vec<Span> {
    let mut all = Vec::new();
    for passage in passages {
        if !all.is_empty() {
            all.push(Span { text: " ".to_owned(), ..Span::default() });
        }
        match passage {
            Passage::Paragraph { spans }
            | Passage::Quotation { spans }
            | Passage::ListItem { spans, .. } => {
                all.extend(spans);
            }
            Passage::Listing { code } | Passage::Table { source: code, .. } => {
                all.push(Span { text: code, is_code: true, ..Span::default() })
            }
        }
    }
    all
}

/// As `lesson.toml` would have it: one line, with code between backticks.
pub fn plain(passages: &[Passage]) -> String {
    let marked = |span: Span| if span.is_code { format!("`{}`", span.text) } else { span.text };
    in_one_paragraph(passages.to_vec()).into_iter().map(marked).collect()
}

/// Makes the texts of one question, and collects its `formatted`.
#[derive(Default)]
pub struct Texts(pub Vec<Formatted>);

impl Texts {
    pub fn add(&mut self, passages: Vec<Passage>) -> String {
        let is_plain_span = |span: &Span| {
            !span.is_strong
                && !span.is_emphasised
                && span.link.is_none()
                && span.picture.is_none()
                && !span.text.contains('`')
        };
        let is_plain = match passages.as_slice() {
            [] => true,
            [Passage::Paragraph { spans }] => spans.iter().all(is_plain_span),
            _ => false,
        };

        let mut plain = plain(&passages);
        // A format is found by its plain text, and two pictures may have one description.
        if self.0.iter().any(|other| other.plain == plain && other.passages != passages) {
            plain = format!("{plain} ({})", self.0.len());
        }
        if !is_plain {
            self.0.push(Formatted { plain: plain.clone(), passages });
        }
        plain
    }
}
