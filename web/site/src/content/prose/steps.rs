//! Finds the cases in a page's prose. A case is a figure's directive, followed by a list with `{{step …}}` in each item.

use super::{Block, Placed, Prose, StepMark, marks, outermost, plain};
use crate::problem::Problem;
use fencelab_lesson::Words;
use pulldown_cmark::{Event, Tag};

/// Moves each such list into a block of its own, and gives the directive its marks.
pub fn read(prose: &mut Prose) {
    let mut blocks = Vec::new();
    for mut block in std::mem::take(&mut prose.blocks) {
        if let Some(Block::Directive(directive)) = blocks.last_mut()
            && ["timeline", "predict", "sql"].contains(&directive.name.as_str())
            && let Block::Markdown(events) = &mut block
            && let Some(items) = take_list(events, prose)
        {
            directive.steps = outermost(&items).filter_map(|item| only_mark(item, prose)).collect();
            blocks.push(Block::Steps(items));
        }

        if let Some(stray) = step_marks(block.events(), prose).first() {
            prose.report(stray.line, outside_of_case());
        }
        blocks.push(block);
    }
    prose.blocks = blocks;
}

/// If these events begin with a list of steps, removes it, and returns its items.
fn take_list(events: &mut Vec<Placed>, prose: &Prose) -> Option<Vec<Placed>> {
    let list = outermost(events).next()?;
    let [(_, Event::Start(Tag::List(_))), items @ .., _] = list else { return None };
    if step_marks(items, prose).is_empty() {
        return None;
    }

    let items = items.to_vec();
    let length = list.len();
    events.drain(..length);
    Some(items)
}

fn step_marks(events: &[Placed], prose: &Prose) -> Vec<StepMark> {
    let text = plain(events);
    let all = text.chars().filter_map(|letter| prose.marks.get(marks::mark_of(letter)?));
    all.filter_map(|mark| Some(StepMark { event: mark.step_event()?.to_owned(), line: mark.line }))
        .collect()
}

fn only_mark(item: &[Placed], prose: &mut Prose) -> Option<StepMark> {
    let problem = match &step_marks(item, prose)[..] {
        [mark] if !mark.event.is_empty() => return Some(mark.clone()),
        [] | [_] => Problem::new(Words {
            zh: "这一步没有写对应的事件：在末尾加上`{{step A write}}`这样的标记".to_owned(),
            en: "this step names no event: end it with a mark such as `{{step A write}}`"
                .to_owned(),
        }),
        _ => Problem::new(Words {
            zh: "这一步写了不止一个事件：只留最后一个`{{step …}}`，或者拆成几步".to_owned(),
            en: "this step names several events: keep the last `{{step …}}`, or split the step"
                .to_owned(),
        }),
    };
    prose.report(item[0].0, problem);
    None
}

fn outside_of_case() -> Problem {
    Problem::new(Words {
        zh: "`{{step …}}`要写在列表里，列表要紧跟在`{{timeline …}}`、`{{predict …}}`或`{{sql …}}`下面".to_owned(),
        en: "`{{step …}}` belongs in a list right below `{{timeline …}}`, `{{predict …}}` or `{{sql …}}`, with nothing in between".to_owned(),
    })
}
