//! Says which lines have moved along with a number. The editor marks the same lines.

use crate::{islands::lab::LabView, ui::spans::with_code};
use fencelab::{edit::reschedule::MovedLine, say, sim::EventKind};
use yew::prelude::*;

/// Any further lines are only counted.
const NAMED_MAX: usize = 3;

pub fn view(parts: &LabView) -> Html {
    let moved = parts.model.moved_lines();
    // During a drag, a sentence that comes and goes would move the picture.
    let is_shown = !moved.is_empty() && parts.model.drag.is_none();
    html! { <p class="fl-moved" hidden={!is_shown}>{ is_shown.then(|| with_code(&sentence(parts, moved))) }</p> }
}

fn sentence(parts: &LabView, moved: &[MovedLine]) -> String {
    let lang = parts.context.lang;
    let named: Vec<String> =
        moved.iter().take(NAMED_MAX).filter_map(|line| described(parts, *line)).collect();
    let named = named.join(parts.context.words().comma);
    match moved.len().saturating_sub(NAMED_MAX) {
        0 => say!(lang, zh: "跟着移动：{named}。", en: "Moved along: {named}."),
        more => {
            say!(lang, zh: "跟着移动：{named}，还有{more}行。", en: "Moved along: {named}, and {more} more.")
        }
    }
}

fn described(parts: &LabView, moved: MovedLine) -> Option<String> {
    let parsed = parts.model.document.parsed();
    let line = parsed.timeline.lines.iter().find(|line| line.number == moved.line)?;
    let step = line.span.of(parsed.text());
    let time = parts.layout.spell(moved.to);
    let mut own_events =
        parts.model.story.run.events.iter().filter(|event| event.line == Some(moved.line));
    if own_events.any(|event| matches!(event.kind, EventKind::WriteSkipped { .. })) {
        return Some(say!(parts.context.lang,
            zh: "`{step}`移到{time}（先查锁，没有锁就不写）",
            en: "`{step}` to {time} (it checks first, and sends nothing without the lock)"));
    }
    Some(say!(parts.context.lang, zh: "`{step}`移到{time}", en: "`{step}` to {time}"))
}
