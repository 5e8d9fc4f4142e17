//! Turns the captions of a text into the steps of a case.

use super::story_end;
use fencelab::{Run, printable::visible, sim::EventId, time::Ms, timeline::Parsed};
use std::collections::BTreeMap;

/// The steps that a text's captions make, in the order in which they happen. A paused client's line may come last.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Captions {
    /// For each step, the last event that its picture shows.
    pub events: Vec<EventId>,
    /// What each step says.
    pub texts: Vec<String>,
}

impl Captions {
    /// The steps of this text and its run.
    #[must_use]
    pub fn of(parsed: &Parsed, run: &Run) -> Self {
        let mut steps: BTreeMap<EventId, String> = BTreeMap::new();
        for caption in &parsed.figure().captions {
            let Some(event) = event_of_line(parsed, run, caption.line) else { continue };
            // Two steps can't have one picture, so a line without an event of its own may add to another's step.
            let text = steps.entry(event).or_default();
            if !text.is_empty() {
                text.push(' ');
            }
            text.push_str(&visible(caption.text.trim()));
        }
        let (events, texts) = steps.into_iter().unzip();
        Self { events, texts }
    }

    /// What the step at this event says, if there is one.
    #[must_use]
    pub fn text_at(&self, event: EventId) -> Option<&str> {
        let place = self.events.binary_search(&event).ok()?;
        Some(&self.texts[place])
    }
}

/// The last thing that a line does at the moment when it runs, so a request that takes no time has its answer. A line
/// that does nothing, such as a crashed client's, shows what has happened by its time. So does an `expect` line.
fn event_of_line(parsed: &Parsed, run: &Run, line: u32) -> Option<EventId> {
    let mut own = run.events.iter().filter(|event| event.line == Some(line));
    if let Some(first) = own.next() {
        let last = own.take_while(|event| event.at == first.at).last();
        return Some(last.unwrap_or(first).id);
    }

    let time = time_of_line(parsed, run, line)?;
    let seen = run.events.partition_point(|event| event.at <= time);
    run.events.get(seen.saturating_sub(1)).map(|event| event.id)
}

fn time_of_line(parsed: &Parsed, run: &Run, line: u32) -> Option<Ms> {
    let timeline = &parsed.timeline;
    if let Ok(place) = timeline.lines.binary_search_by_key(&line, |line| line.number) {
        return Some(run.starts.get(place).copied().unwrap_or(run.end));
    }
    let expect = timeline.expects.iter().find(|expect| expect.number == line)?;
    Some(expect.kind.time().unwrap_or_else(|| story_end(run)))
}
