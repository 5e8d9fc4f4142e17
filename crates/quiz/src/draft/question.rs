//! Splits a block into questions, and each question into its parts.

use super::{
    attributes,
    options::{self, DraftOption},
    passages,
    proofs::{self, DraftFix, DraftProof, Role},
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
    pub kind: DraftKind,
}

/// What is executed.
pub enum DraftKind {
    Plain,
    Claim(Box<DraftClaim>),
    Prediction(DraftProof),
    Exercise { start: DraftProof, solution: DraftProof },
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
        let [main, fix, solution] = [Role::Main, Role::Fix, Role::Solution]
            .map(|role| proofs.extract_if(.., |proof| proof.role == role).next());

        let mut options = Vec::new();
        let mut below;
        let kind;
        if let Some(start) = options::start(&nodes) {
            let mut rest = VecDeque::from(nodes.split_off(start));
            options = options::take(&mut rest)?;
            below = Vec::from(rest);
            proofs::check_none_is_misspelt(&below)?;
            if let Some(solution) = solution {
                return Err(solution_with_options(solution.line));
            }
            if let Some(board) = main.iter().chain(&fix).find(|proof| proof.has_machines) {
                return Err(machines_with_options(board.line));
            }
            kind = DraftKind::with_options(main, fix, &options, &mut nodes, &mut below)?;
        } else {
            let (start, solution) = timelines_of_exercise(main, fix, solution, line)?;
            let first_line = start.line.min(solution.line);
            below = nodes.extract_if(.., |node| node.line > first_line).collect();
            kind = DraftKind::Exercise { start, solution };
        }
        if matches!(kind, DraftKind::Plain) {
            warnings.extend(unproved_claim(&nodes, &options));
            warnings.extend(unproved_prediction(&options));
        }

        embolden_title(&mut nodes);
        let stem = passages::of(nodes)?;
        match kind {
            DraftKind::Plain | DraftKind::Prediction(_) if stem.is_empty() => {
                let message = bilingual!(zh: "这道题没有题干：请写在选项的上面", en: "these options have no question: write it above them");
                Err(Mistake::new(line, message))
            }
            DraftKind::Exercise { start, .. } if stem.is_empty() => {
                let message = bilingual!(zh: "这道题没有说要做什么：请写在时间线的上面", en: "this exercise has no task: write it above the timeline");
                Err(Mistake::new(start.line, message))
            }
            kind => Ok(Self { line, id, stem, options, explanation: passages::of(below)?, kind }),
        }
    }
}

impl DraftKind {
    /// A claim takes its parts out of the nodes `above` and `below` the options.
    fn with_options(
        main: Option<DraftProof>,
        fix: Option<DraftProof>,
        options: &[DraftOption],
        above: &mut Vec<Node>,
        below: &mut Vec<Node>,
    ) -> Result<Self, Mistake> {
        let is_prediction = options.iter().any(DraftOption::has_expectation);
        match (main, fix) {
            (None, None) => Ok(Self::Plain),
            (None, Some(fix)) => Err(Mistake::new(
                fix.line,
                bilingual!(
                    zh: "有改法，却没有证明原来会出错：请再写一段不带`fix`的`timeline`或`program`",
                    en: "there's a fix, but nothing proves the claim wrong: add a `timeline` or `program` block without `fix`",
                ),
            )),
            (Some(_), Some(fix)) if is_prediction => Err(fix_without_claim(fix.line)),
            (Some(story), None) if is_prediction => Ok(Self::Prediction(story.into_timeline()?)),
            (Some(proof), fix) => {
                let fix = proofs::take_fix(below, fix, &listings(above))?;
                let claim = DraftClaim::take(above, proof, fix)?;
                check_one_key(options)?;
                Ok(Self::Claim(Box::new(claim)))
            }
        }
    }
}

/// The start and the solution of a question without options, which begins in this line.
fn timelines_of_exercise(
    start: Option<DraftProof>,
    fix: Option<DraftProof>,
    solution: Option<DraftProof>,
    line: usize,
) -> Result<(DraftProof, DraftProof), Mistake> {
    match (start, fix, solution) {
        (Some(start), None, Some(solution)) => {
            Ok((start.into_timeline()?, solution.into_timeline()?))
        }
        (_, Some(fix), Some(_)) => Err(fix_without_claim(fix.line)),
        (None, None, Some(solution)) => Err(Mistake::new(
            solution.line,
            bilingual!(
                zh: "有解法，却没有起点：请在上面再写一段`timeline`，用`expect`行写出目标",
                en: "there's a solution, but nothing to start from: add a `timeline` block above it, with the goals as `expect` lines",
            ),
        )),
        (Some(_), _, None) => Err(Mistake::new(
            line,
            bilingual!(
                zh: "这道题没有选项，也没有解法：选择题请写`- [ ] 错误选项`和`- [x] 正确选项`，动手题请再写一段`timeline solution`",
                en: "this question has no options, and no solution: add `- [ ] a wrong one` and `- [x] the right one` or, for an exercise, a `timeline solution` block",
            ),
        )),
        (None, _, None) => Err(no_options(line)),
    }
}

/// A proof says yes or no, and can't tell which of two reasons is right.
fn check_one_key(options: &[DraftOption]) -> Result<(), Mistake> {
    let Some(second) = options.iter().filter(|option| option.is_right).nth(1) else {
        return Ok(());
    };
    Err(Mistake::new(
        second.line,
        bilingual!(
            zh: "这是第二个`[x]`：判断同事说法的题只能有一个正确选项",
            en: "this is a second `[x]`: only one option of a claim can be right",
        ),
    ))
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

/// A warning for a plain question that looks like a prediction.
fn unproved_prediction(options: &[DraftOption]) -> Option<Mistake> {
    let option =
        options.iter().find(|option| option.spans.len() > 1 && option.has_expectation())?;
    Some(Mistake::new(
        option.line,
        bilingual!(
            zh: "这道题没有`timeline`，所以这条预期没有执行，读者还会看到它：请加上时间线",
            en: "this question has no `timeline` block, so this expectation isn't checked, and readers see it: add the timeline",
        ),
    ))
}

fn solution_with_options(line: usize) -> Mistake {
    Mistake::new(
        line,
        bilingual!(
            zh: "动手题没有选项：请删掉选项或这段解法。如果这是下一道题，请用标题（## …）开头",
            en: "an exercise has no options: take out those, or this solution. If it belongs to the next question, begin that with a heading (## …)",
        ),
    )
}

fn machines_with_options(line: usize) -> Mistake {
    let message = bilingual!(zh: "`machines`只用于动手题：请删掉它，或者把选项换成一段`timeline solution`", en: "only an exercise can have `machines`: take out that word, or replace the options by a `timeline solution`");
    Mistake::new(line, message)
}

fn fix_without_claim(line: usize) -> Mistake {
    let message = bilingual!(zh: "只有判断同事说法的题才有改法：请删掉这一段", en: "only a claim can have a fix: take out this block");
    Mistake::new(line, message)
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
            zh: "这段证明要核对哪个说法？请把同事的话写成引用（`> …`），紧挨在选项上面。如果这是预测题，每个选项都要以预期结尾，例如`expect A accepted`。如果只是给读者看的代码，语言请写`text`",
            en: "which claim does this prove? Put the colleague's words into a quotation (`> …`) right above the options. For a prediction, end each option with an expectation, such as `expect A accepted`. If this code is only for readers, its language is `text`",
        ),
    )
}
