//! Reads the task list of a question.

use super::{attributes, expectations, passages, verdict};
use crate::{
    limits::OPTIONS_MAX,
    markdown::{Item, Node, NodeKind},
    mistake::Mistake,
};
use fencelab_lesson::{Passage, Span, bilingual};
use std::collections::VecDeque;

/// An option as it's written.
pub struct DraftOption {
    pub line: usize,
    pub id: String,
    /// If its author has chosen its id, the letter that it would have otherwise.
    pub unused_letter: Option<char>,
    pub belief: Option<String>,
    pub is_right: bool,
    /// Its first paragraph.
    pub spans: Vec<Span>,
    /// What follows that.
    pub more: Vec<Passage>,
    pub feedback: Vec<Passage>,
}

/// Where the options begin. A plain list right above them is one that has lost a box.
pub fn start(nodes: &[Node]) -> Option<usize> {
    let first = nodes.iter().position(is_task_list)?;
    Some(first - nodes[..first].iter().rev().take_while(|node| is_list(node)).count())
}

fn is_list(node: &Node) -> bool {
    matches!(node.kind, NodeKind::List(_))
}

fn is_task_list(node: &Node) -> bool {
    matches!(&node.kind, NodeKind::List(items) if items.iter().any(|item| item.is_ticked.is_some()))
}

/// Takes the options off the front of these nodes. A quotation without indentation ends a list in Markdown, but not here.
pub fn take(nodes: &mut VecDeque<Node>) -> Result<Vec<DraftOption>, Mistake> {
    let mut options: Vec<DraftOption> = Vec::new();
    while let Some(node) = nodes.pop_front() {
        let is_between = nodes.front().is_some_and(is_task_list);
        match (node.kind, options.last_mut()) {
            (NodeKind::List(items), _) => {
                for item in items {
                    options.push(DraftOption::read(item, options.len())?);
                }
            }
            (NodeKind::Quotation { nodes, is_attached }, Some(last))
                if is_attached || is_between =>
            {
                last.feedback.extend(passages::of(nodes)?);
            }
            (kind, _) => {
                nodes.push_front(Node { kind, ..node });
                break;
            }
        }
    }
    check(&options)?;
    Ok(options)
}

impl DraftOption {
    fn read(Item { line, is_ticked, nodes, .. }: Item, place: usize) -> Result<Self, Mistake> {
        let Some(is_right) = is_ticked else {
            return Err(Mistake::new(
                line,
                bilingual!(
                    zh: "选项要以`- [ ]`或`- [x]`开头，后面写内容。如果这不是选项，请用一句话把它和选项隔开",
                    en: "an option begins with `- [ ]` or `- [x]`, and then has its words. If this is no option, put a sentence between it and them",
                ),
            ));
        };
        if place == OPTIONS_MAX {
            let message = bilingual!(zh: "一道题最多{OPTIONS_MAX}个选项", en: "a question can have at most {OPTIONS_MAX} options");
            return Err(Mistake::new(line, message));
        }

        let mut spans = Vec::new();
        let mut more = Vec::new();
        let mut feedback = Vec::new();
        for (place, node) in nodes.into_iter().enumerate() {
            match node.kind {
                NodeKind::Paragraph(first) if place == 0 => spans = first,
                NodeKind::Quotation { nodes, .. } => feedback.extend(passages::of(nodes)?),
                _ => more.extend(passages::of([node])?),
            }
        }
        let attributes = attributes::take(&mut spans, line)?;
        if spans.is_empty() && more.is_empty() {
            return Err(Mistake::new(
                line,
                bilingual!(zh: "这个选项是空的", en: "this option is empty"),
            ));
        }

        let letter = ('a'..).nth(place).unwrap_or_default();
        let unused_letter = attributes.id.is_some().then_some(letter);
        let id = attributes.id.unwrap_or_else(|| letter.to_string());
        Ok(Self {
            line,
            id,
            unused_letter,
            belief: attributes.belief,
            is_right,
            spans,
            more,
            feedback,
        })
    }

    /// Whether it ends with an expectation, as the options of a prediction do.
    pub fn has_expectation(&self) -> bool {
        expectations::take(&mut self.spans.clone()).is_some()
    }

    /// Takes off the `expect` lines that it ends with.
    pub fn take_expectations(&mut self) -> Result<String, Mistake> {
        let expects = expectations::take(&mut self.spans).ok_or_else(|| {
            Mistake::new(
                self.line,
                bilingual!(
                    zh: "预测题的每个选项都要以一条用反引号括起来的预期结尾，例如`expect A accepted`",
                    en: "each option of a prediction ends with an expectation between backticks, such as `expect A accepted`",
                ),
            )
        })?;
        if self.spans.is_empty() && self.more.is_empty() {
            return Err(Mistake::new(
                self.line,
                bilingual!(
                    zh: "读者看不到预期，所以这个选项是空的：请在它前面用文字说一遍",
                    en: "readers don't see the expectation, so this option is empty: say it in words first",
                ),
            ));
        }
        Ok(expects)
    }

    /// Takes off the yes or no that it begins with. Returns whether it agrees with the colleague.
    pub fn take_verdict(&mut self) -> Result<bool, Mistake> {
        verdict::take(&mut self.spans).ok_or_else(|| {
            Mistake::new(
                self.line,
                bilingual!(
                    zh: "这个选项认为同事说得对吗？请用“对。”或“不对。”开头（正确、错误、Yes、No、True、False也可以）",
                    en: "does this option agree with the colleague? Its very first word has to be “Yes.” or “No.” (or True, False, 对, 不对, 正确 or 错误)",
                ),
            )
        })
    }
}

fn check(options: &[DraftOption]) -> Result<(), Mistake> {
    let first_line = options.first().map_or(1, |option| option.line);
    if options.len() < 2 {
        let message = bilingual!(zh: "至少要有两个选项", en: "there's nothing to choose from: add a second option");
        return Err(Mistake::new(first_line, message));
    }

    if !options.iter().any(|option| option.is_right) {
        let message = bilingual!(zh: "哪个选项是对的？请给它写`[x]`", en: "which option is right? Mark it with `[x]`");
        return Err(Mistake::new(first_line, message));
    }
    if let Some(key) = options.iter().find(|option| option.is_right && option.belief.is_some()) {
        return Err(Mistake::new(
            key.line,
            bilingual!(
                zh: "标了`[x]`的选项不该带误区：删掉`belief`，或者把`[x]`移到别的选项",
                en: "the option with `[x]` can't state a mistaken belief: take out its `belief`, or move the `[x]`",
            ),
        ));
    }

    for (place, DraftOption { line, id, .. }) in options.iter().enumerate() {
        if options[..place].iter().any(|earlier| earlier.id == *id) {
            return Err(Mistake::new(
                *line,
                bilingual!(
                    zh: "已经有一个选项的id是`{id}`：请用`{{#…}}`换一个",
                    en: "another option has the id `{id}`: choose one of its own with `{{#…}}`",
                ),
            ));
        }
    }
    Ok(())
}
