//! Splits a block into questions, and each question into its parts.

use super::{
    attributes,
    options::{self, DraftOption},
    passages,
    proofs::{self, DraftFix, DraftProof},
    verdict::begins_with_verdict,
};
use crate::{
    markdown::{
        Node, NodeKind,
        text::{joined, keep_between},
    },
    mistake::Mistake,
};
use fencelab_lesson::{Passage, Span, bilingual};
use std::collections::VecDeque;

/// A question as it's written.
pub struct Draft {
    pub line: usize,
    pub id: Option<String>,
    pub stem: Vec<Passage>,
    pub options: Vec<DraftOption>,
    pub explanation: Vec<Passage>,
    pub claim: Option<DraftClaim>,
}

/// What only a colleague's claim has.
pub struct DraftClaim {
    /// The listing right above the colleague's words. It may be empty.
    pub code: String,
    pub language: String,
    pub says: Vec<Span>,
    pub proof: DraftProof,
    pub fix: Option<DraftFix>,
}

/// The nodes of each question.
pub fn sections(nodes: Vec<Node>) -> Vec<Vec<Node>> {
    let mut sections: Vec<Vec<Node>> = Vec::new();
    for node in nodes {
        match sections.last_mut() {
            Some(section) if !matches!(node.kind, NodeKind::Heading(_)) => section.push(node),
            _ => sections.push(vec![node]),
        }
    }
    sections
}

impl Draft {
    /// Reads one of the [`sections`].
    pub fn read(mut nodes: Vec<Node>, warnings: &mut Vec<Mistake>) -> Result<Self, Mistake> {
        let line = nodes.first().map_or(1, |node| node.line);
        let id = take_id(&mut nodes)?;
        let mut proofs = proofs::take(&mut nodes)?;
        let fix_proof = proofs.extract_if(.., |proof| proof.is_fix).next();

        let start = options::start(&nodes).ok_or_else(|| no_options(line))?;
        let mut rest = VecDeque::from(nodes.split_off(start));
        let options = options::take(&mut rest)?;
        let mut above = nodes;
        let mut below = Vec::from(rest);
        proofs::check_none_is_misspelt(&below)?;

        let claim = match (proofs.pop(), fix_proof) {
            (Some(proof), fix_proof) => {
                let fix = proofs::take_fix(&mut below, fix_proof, &listings(&above))?;
                Some(DraftClaim::take(&mut above, proof, fix)?)
            }
            (None, Some(fix_proof)) => {
                return Err(Mistake::new(
                    fix_proof.line,
                    bilingual!(
                        zh: "有改法，却没有证明原来会出错：请再写一段不带`fix`的`timeline`或`program`",
                        en: "there's a fix, but nothing proves the claim wrong: add a `timeline` or `program` block without `fix`",
                    ),
                ));
            }
            (None, None) => {
                warnings.extend(unproved_claim(&above, &options));
                None
            }
        };

        embolden_title(&mut above);
        let stem = passages::of(above)?;
        if stem.is_empty() && claim.is_none() {
            let message = bilingual!(zh: "这道题没有题干：请写在选项的上面", en: "these options have no question: write it above them");
            return Err(Mistake::new(line, message));
        }
        Ok(Self { line, id, stem, options, explanation: passages::of(below)?, claim })
    }
}

impl DraftClaim {
    /// Takes the colleague's words and the listing off the end of what stands above the options.
    fn take(
        above: &mut Vec<Node>,
        proof: DraftProof,
        fix: Option<DraftFix>,
    ) -> Result<Self, Mistake> {
        let Some(NodeKind::Quotation { nodes, .. }) = above.pop().map(|node| node.kind) else {
            return Err(no_claim(proof.line));
        };
        let says = without_quotation_marks(passages::in_one_paragraph(passages::of(nodes)?));
        if says.is_empty() {
            return Err(no_claim(proof.line));
        }

        let mut claim = Self { code: String::new(), language: String::new(), says, proof, fix };
        let listing = above.pop_if(|node| matches!(node.kind, NodeKind::Code(..)));
        if let Some(NodeKind::Code(fence, code)) = listing.map(|node| node.kind) {
            // A stored answer has a checksum of the listing as it's trimmed here.
            claim.code = code.trim_end().to_owned();
            claim.language = fence.language;
        }
        Ok(claim)
    }
}

/// A heading with nothing but an id is no part of the stem.
fn take_id(nodes: &mut Vec<Node>) -> Result<Option<String>, Mistake> {
    let Some(Node { line, kind: NodeKind::Heading(spans) }) = nodes.first_mut() else {
        return Ok(None);
    };
    let attributes = attributes::take(spans, *line)?;
    if attributes.belief.is_some() {
        return Err(Mistake::new(
            *line,
            bilingual!(
                zh: "`belief`要写在错误选项的后面，标题后面只能写`{{#id}}`",
                en: "a `belief` belongs to a wrong option. A heading takes only `{{#id}}`",
            ),
        ));
    }
    if spans.is_empty() {
        nodes.remove(0);
    }
    Ok(attributes.id)
}

/// A heading that stands alone is the question itself.
fn embolden_title(stem: &mut [Node]) {
    let [Node { kind: NodeKind::Heading(spans), .. }, _, ..] = stem else { return };
    for span in spans {
        span.is_strong = true;
    }
}

fn listings(nodes: &[Node]) -> String {
    let codes = nodes.iter().filter_map(|node| match &node.kind {
        NodeKind::Code(_, code) => Some(code.as_str()),
        _ => None,
    });
    codes.collect()
}

/// The view adds its own.
fn without_quotation_marks(mut spans: Vec<Span>) -> Vec<Span> {
    let text = joined(&spans);
    for (open, close) in [('"', '"'), ('“', '”'), ('「', '」')] {
        let inside = text.strip_prefix(open).and_then(|rest| rest.strip_suffix(close));
        if inside.is_some_and(|inside| !inside.contains([open, close])) {
            keep_between(&mut spans, open.len_utf8(), text.len() - close.len_utf8());
        }
    }
    spans
}

/// A warning for a plain question that looks like a claim.
fn unproved_claim(above: &[Node], options: &[DraftOption]) -> Option<Mistake> {
    let quotation = above.last().filter(|node| matches!(node.kind, NodeKind::Quotation { .. }))?;
    options.iter().all(|option| begins_with_verdict(&option.spans)).then(|| Mistake::new(quotation.line, bilingual!(
        zh: "这个说法没有证明，所以答案没有核对过：请加一段`timeline`或`program`",
        en: "this claim has no proof, so its key isn't checked: add a `timeline` or `program` block",
    )))
}

fn no_options(line: usize) -> Mistake {
    Mistake::new(
        line,
        bilingual!(
            zh: "这道题没有选项：请写`- [ ] 错误选项`和`- [x] 正确选项`。每个标题都是一道题的开头，测验的标题和说明请写在代码块外面",
            en: "this question has no options: add `- [ ] a wrong one` and `- [x] the right one`. Each heading begins a question, so a title or an introduction goes above the block",
        ),
    )
}

fn no_claim(line: usize) -> Mistake {
    Mistake::new(
        line,
        bilingual!(
            zh: "这段证明要核对哪个说法？请把同事的话写成引用（`> …`），紧挨在选项上面。如果只是给读者看的代码，语言请写`text`",
            en: "which claim does this prove? Put the colleague's words into a quotation (`> …`) right above the options. If this code is only for readers, its language is `text`",
        ),
    )
}
