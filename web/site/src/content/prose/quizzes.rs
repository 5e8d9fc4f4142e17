//! Takes the `fencelab-quiz` blocks out of the prose, and leaves a directive in the place of each.

use super::{Block, Directive, Placed, Prose, outermost, plain};
use crate::problem::Problem;
use fencelab_lesson::bilingual;
use fencelab_quiz::page::{Fence, QUIZ, Word};
use pulldown_cmark::{CodeBlockKind, Event, Tag};

/// A block that hasn't been read yet.
pub struct QuizSource {
    /// The id of its quiz.
    pub id: String,
    /// The line of its fence.
    pub line: usize,
    pub text: String,
    /// Whether its fence says `order=written`.
    pub keeps_order: bool,
}

pub fn take(prose: &mut Prose) {
    for block in std::mem::take(&mut prose.blocks) {
        match block {
            Block::Markdown(events) => split(&events, prose),
            other => prose.blocks.push(other),
        }
    }

    // Readers would see such a block as code, with its answers.
    let left: Vec<_> =
        prose.events().filter_map(|placed| Some((placed.0, fence_of(placed)?))).collect();
    for (line, fence) in left {
        if fence.language == QUIZ || fence.misspells_quiz() {
            prose.report(line, Problem::new(bilingual!(
                zh: "测验的语言要写`{QUIZ}`，而且不能放在列表、引用或提示框里",
                en: "a quiz has the language `{QUIZ}`, and can't stand inside a list, a quotation or a callout",
            )));
        }
    }
}

fn split(events: &[Placed], prose: &mut Prose) {
    let mut before = Vec::new();
    for part in outermost(events) {
        let Some(fence) = fence_of(&part[0]).filter(|fence| fence.language == QUIZ) else {
            before.extend_from_slice(part);
            continue;
        };
        if !before.is_empty() {
            prose.blocks.push(Block::Markdown(std::mem::take(&mut before)));
        }

        let line = part[0].0;
        let id = format!("quiz-{}", prose.quizzes.len() + 1);
        let is_order =
            |word: &Word| word.name == "order" && word.value.as_deref() == Some("written");
        let keeps_order = fence.words.iter().any(is_order);
        if let Some(Word { name, .. }) = fence.words.iter().find(|word| !is_order(word)) {
            prose.report(
                line,
                Problem::warning(bilingual!(
                    zh: "在课里，`{name}`不起作用。这个测验叫{id}",
                    en: "`{name}` is ignored in a lesson. This quiz is called {id}",
                )),
            );
        }
        let directive =
            Directive { name: "quiz".to_owned(), argument: id.clone(), line, steps: Vec::new() };
        prose.blocks.push(Block::Directive(directive));
        prose.quizzes.push(QuizSource { id, line, text: plain(part), keeps_order });
    }
    if !before.is_empty() {
        prose.blocks.push(Block::Markdown(before));
    }
}

pub fn fence_of((_, event): &Placed) -> Option<Fence> {
    match event {
        Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => Some(Fence::read(info)),
        _ => None,
    }
}
