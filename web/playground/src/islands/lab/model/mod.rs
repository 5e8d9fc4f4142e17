//! The state of the lab and the actions that change it. You can test it without a browser.
//!
//! Only the text is edited. Everything else is computed from it, or is view state such as selection and playhead.

#[cfg(test)]
mod board_tests;
mod drag;
mod examples;
mod history;
mod numbers;
mod reduce;
mod selection;
mod taps;
#[cfg(test)]
mod tests;

pub use drag::Drag;

use super::action::Limit;
use crate::explorer::Example;
use fencelab::{
    edit::{
        compare::{Difference, compare},
        delete,
        drag::HandleKind,
        duplicate,
        taps::Position,
    },
    program::Document,
    sim::Event,
    time::Ms,
    timeline::{Code, Edit, Parsed, is_newline, parse_as_typed},
    verdict::Property,
};
use fencelab_diagram::{
    controls::{Slider, Still},
    layout::{Layout, View},
    story::{HandleId, Playback, StopId, Story},
};
use fencelab_lesson::has_tokens;
use history::{History, Streak};
use numbers::ChangedNumber;
use std::rc::Rc;

/// Feedback on the reader's last action.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Notice {
    /// This number has reached its limit.
    Stopped(HandleKind, Limit),
    /// The event follows from other events and can't be moved by itself.
    Follows,
    /// The event has no line of its own to delete or duplicate.
    NoLine,
}

/// The state of one editor.
#[derive(Clone, PartialEq, Debug)]
pub struct Model {
    /// The current text, valid or not.
    pub text: String,
    /// The lesson's text.
    pub original: Rc<str>,
    /// The parsed text, with its diagnostics.
    pub document: Rc<Document>,
    /// The last valid text, with its run.
    pub story: Rc<Story>,
    /// The run of the reader's last valid text, kept while [`Self::picture`] shows an example.
    pub(super) own_story: Rc<Story>,
    /// The drag in progress.
    pub drag: Option<Drag>,
    /// The selected stop, with the values at which the outcome changes.
    pub slider: Slider,
    /// The position of the playhead; `None` is the end.
    pub stand: Option<Position>,
    /// The story from before "Start over", or at first the page's. Workers write what they wrote there.
    earlier_story: Rc<Parsed>,
    /// Counts the texts that were opened, as opposed to typed or tapped.
    pub opened_count: u32,
    /// How far the story is, while it plays.
    pub playback: Option<Playback>,
    /// Whether the answer about every order is open.
    pub is_exploring: bool,
    /// Whether that answer is "safe", and about this very text.
    pub is_proved: bool,
    /// The order that the picture shows in place of the text's own.
    pub example: Option<Rc<Example>>,
    /// Whether the text has changed since that order was found.
    pub is_example_old: bool,
    /// The example of the last answer, also while the reader has gone back to their own run.
    found: Option<Rc<Example>>,
    /// Whether the picture shows each answer's example.
    follows_examples: bool,
    /// Whether the example came with a link, and so outlasts the first answer.
    is_example_from_link: bool,
    /// The property whose blamed events are highlighted.
    pub lit: Option<Property>,
    /// The pinned run to compare with.
    pub pinned: Option<Rc<Still>>,
    /// The first events that differ: in the pinned run, and in this one.
    pub difference: Option<Difference>,
    /// Feedback on the last action.
    pub notice: Option<Notice>,
    /// What the reader wrote before the page replaced it. Undoing brings it back, after a reload, too.
    pub replaced: Option<Rc<str>>,
    /// Whether the reader has typed since.
    has_typed: bool,
    history: History,
    changed_number: Option<Rc<ChangedNumber>>,
    /// Whether the model edits a figure, which draws tokens only if the text uses them.
    is_of_figure: bool,
}

impl Model {
    /// An editor for a lesson's text, opened with `text`: the original or the reader's own version.
    #[must_use]
    pub fn new(original: &str, text: &str) -> Self {
        let document = Rc::new(Document::parse(text));
        let shown =
            if document.is_readable() { &*document } else { &readable_part(&document, original) };
        let story = Rc::new(Story::of_document(shown));
        let mut model = Self {
            text: text.to_owned(),
            original: original.into(),
            document,
            own_story: story.clone(),
            story,
            drag: None,
            slider: Slider::default(),
            stand: None,
            earlier_story: Rc::new(parse_as_typed(original)),
            opened_count: 0,
            playback: None,
            is_exploring: false,
            is_proved: false,
            example: None,
            is_example_old: false,
            found: None,
            follows_examples: false,
            is_example_from_link: false,
            lit: None,
            pinned: None,
            difference: None,
            notice: None,
            replaced: None,
            has_typed: false,
            history: History::default(),
            changed_number: None,
            is_of_figure: false,
        };
        model.look_again();
        model
    }

    /// The same editor in the place of a figure that has this slider. `typed` is what the reader had left unfinished.
    pub(crate) fn of_figure(mut self, slider: Option<HandleId>, typed: Option<String>) -> Self {
        self.is_of_figure = true;
        self.show(self.text.clone());
        if let Some(slider) = slider {
            self.select(StopId::Handle(slider));
        }
        if let Some(typed) = typed {
            self.change(typed, None);
        }
        self
    }

    /// Whether the text is valid, so that the diagram matches it.
    #[must_use]
    pub fn is_current(&self) -> bool {
        self.document.is_readable()
    }

    /// Whether the board can add a step: only to a timeline without errors.
    #[must_use]
    pub fn takes_statements(&self) -> bool {
        self.is_current() && !self.story.is_of_other_text()
    }

    /// Whether the text is a timeline in which nothing happens yet.
    #[must_use]
    pub fn has_no_steps(&self) -> bool {
        self.takes_statements() && self.story.timeline().lines.is_empty()
    }

    /// Whether the playhead moves by itself.
    #[must_use]
    pub fn is_playing(&self) -> bool {
        self.playback.is_some()
    }

    /// What has just happened, at the playhead.
    #[must_use]
    pub fn last_event(&self) -> Option<&Event> {
        match self.playback {
            Some(playback) => self.story.run.event(playback.about?),
            None => self.story.run.events.get(self.stand?.seen.checked_sub(1)?),
        }
    }

    /// The text, as it was before a drag that's still going on.
    #[must_use]
    pub fn settled_text(&self) -> &str {
        self.drag.as_ref().map_or(&self.text, |drag| drag.document.parsed().text())
    }

    /// The document of [`Self::settled_text`].
    #[must_use]
    pub fn settled_document(&self) -> &Rc<Document> {
        self.drag.as_ref().map_or(&self.document, |drag| &drag.document)
    }

    /// The run of [`Self::settled_text`]. The list of events shows it, since nobody reads that during a drag.
    #[must_use]
    pub fn settled_story(&self) -> &Rc<Story> {
        self.drag.as_ref().map_or(&self.story, |drag| &drag.story)
    }

    /// Whether there is something to undo.
    #[must_use]
    pub fn can_undo(&self) -> bool {
        self.history.can_undo()
    }

    /// Whether there is something to redo.
    #[must_use]
    pub fn can_redo(&self) -> bool {
        self.history.can_redo()
    }

    /// The end of the time axis. Compared runs share one axis.
    #[must_use]
    pub fn axis_end(&self) -> Ms {
        let own = self.drag.as_ref().map_or_else(|| self.story.axis_end(), |drag| drag.axis_end);
        let pinned = self.pinned.as_ref().map_or(Ms::ZERO, |pinned| pinned.story.axis_end());
        own.max(pinned).max(Position::of(&self.story.parsed, &self.story.run).at)
    }

    /// The layout of the diagram. Its width is fixed during a drag, even if the number of events changes, so that the
    /// handle stays under the pointer.
    #[must_use]
    pub fn layout(&self, view: View) -> Layout {
        let Story { parsed, run, .. } = &*self.story;
        let layout = Layout::new(parsed, run, view, self.axis_end());
        match &self.drag {
            Some(drag) => layout.as_wide_as(&drag.story.run),
            None if self.story.is_of_other_text() => layout.with_playhead_only(),
            None => layout,
        }
    }

    /// The selected line of the text.
    #[must_use]
    pub fn selected_line(&self) -> Option<u32> {
        match self.slider.stop? {
            StopId::Handle(id) => Some(id.line),
            StopId::Event(event) => self.story.line_of(event),
        }
    }

    /// The run for views that are slow to draw: in a long timeline, they don't change during a drag.
    #[must_use]
    pub fn calm_story(&self) -> &Rc<Story> {
        match &self.drag {
            Some(drag) if drag.story.is_long() => &drag.story,
            _ => &self.story,
        }
    }

    /// The text that belongs to [`Self::calm_story`].
    #[must_use]
    pub fn calm_document(&self) -> &Rc<Document> {
        match &self.drag {
            Some(drag) if drag.story.is_long() => &drag.document,
            _ => &self.document,
        }
    }

    /// The line to highlight in the text: that of the playhead or else the selected one, if the picture matches the text.
    #[must_use]
    pub fn lit_line(&self) -> Option<u32> {
        let line = match self.last_event() {
            Some(event) => self.story.line_of(event.id),
            None => self.selected_line(),
        };
        line.filter(|_| self.is_current())
    }

    fn show(&mut self, text: String) {
        let mut document = Document::parse(&text);
        self.text = text;
        // A slider or a field moves lines without sorting them, so times that go backward are then no sign of a typo.
        if let Document::Timeline(_, diagnostics) = &mut document
            && (self.is_of_figure || !self.moved_lines().is_empty())
        {
            diagnostics.retain(|found| found.code() != Code::OutOfOrder);
        }
        self.document = Rc::new(document);
        if self.is_current() {
            let mut story = Story::of_document(&self.document);
            story.draws_tokens = !self.is_of_figure || has_tokens(story.timeline());
            self.own_story = Rc::new(story);
        }
        // An example stays until the next answer, so that the picture doesn't change twice.
        self.is_example_old = self.example.is_some();
        self.is_example_from_link = false;
        self.found = None;
        self.is_proved = false;
        self.draw();
    }

    /// Brings the picture up to date, and what depends on it.
    fn draw(&mut self) {
        if self.is_current() {
            self.story = match &self.example {
                Some(example) => Rc::new(Story::of_example(&example.text, &self.document)),
                None => self.own_story.clone(),
            };
        }
        if let Some(stand) = &mut self.stand {
            stand.seen = self.story.seen_at(stand.at);
        }
        self.compare();
    }

    fn compare(&mut self) {
        self.difference = self.pinned.as_ref().and_then(|pinned| {
            let [one, other] = [&pinned.story, &self.story];
            compare((&one.run, one.cast()), (&other.run, other.cast()))
        });
    }

    /// Changes the text as an undo step. Changes of one streak are one step.
    fn change(&mut self, text: String, streak: Option<Streak>) {
        // A drag ends where it is, as a change of its own.
        self.end_drag(true);
        if text == self.text {
            return;
        }
        self.history.change(self.text.as_str().into(), streak);
        let before = self.own_story.clone();
        self.show(text);
        let is_typed_or_given = matches!(streak, Some(Streak::Typing | Streak::Given));
        if is_typed_or_given && selection::is_other_story(&before, &self.own_story) {
            self.slider.stop = None;
        }
        self.look_again();
    }

    /// Starts dragging a handle: by pointer at a time of the axis, or by keyboard.
    fn grab(&mut self, id: HandleId, at: Option<i64>) {
        if !self.is_current() || self.drag.is_some() {
            return;
        }
        let Some(handle) = self.story.handle(id).copied() else { return };
        self.select(StopId::Handle(id));
        let end = self.axis_end();
        self.drag =
            Some(Drag::new(&self.story, &handle, &self.slider.flips, &self.document, at, end));
    }

    /// Moves the dragged handle to the number that `to` computes.
    fn pull(&mut self, to: impl FnOnce(&mut Drag, &fencelab::edit::drag::Handle) -> Ms) {
        let Some(drag) = &mut self.drag else { return };
        let Some(handle) = self.story.handle(drag.id) else { return };
        let value = to(drag, handle);
        let kind = drag.id.kind;
        self.notice = drag.limit.map(|limit| Notice::Stopped(kind, limit));
        if value != handle.value {
            let text = self.reschedule(*handle, value);
            self.show(text);
        }
    }

    fn end_drag(&mut self, keep: bool) {
        let Some(drag) = self.drag.take() else { return };
        let before = drag.document.parsed().text();
        if !keep {
            self.show(before.to_owned());
        } else if self.text != before {
            self.history.remember(before.into());
        }
        self.history.end_streak();
        self.look_again();
    }

    /// Replaces the text as an undo step, and cancels any drag.
    fn open(&mut self, text: String, streak: Option<Streak>) {
        self.end_drag(false);
        let is_own = *self.text != *self.original && (self.has_typed || self.replaced.is_none());
        if streak.is_some() && is_own && !self.history.goes_on(streak) {
            self.replaced = Some(self.text.as_str().into());
        }
        self.has_typed = false;
        self.change(text, streak);
    }

    /// The same editor, with what the page had replaced before a reload.
    pub(crate) fn after(mut self, replaced: Option<String>) -> Self {
        if let Some(text) = replaced {
            self.history.remember(text.as_str().into());
            self.replaced = Some(text.into());
        }
        self
    }

    /// Applies the rest of a permalink: the pinned text and the position of the playhead.
    pub(crate) fn at(mut self, pinned: Option<&str>, stand: Option<Ms>) -> Self {
        self.pinned = pinned.map(|text| Rc::new(Still::read(text)));
        self.compare();
        self.stand(stand);
        self
    }

    fn restore(&mut self, text: Option<Rc<str>>) {
        if let Some(text) = text {
            self.show(text.to_string());
            self.look_again();
        }
    }

    fn pick_up(&mut self) {
        match self.slider.handle() {
            Some(id) => self.grab(id, None),
            None => self.notice = Some(Notice::Follows),
        }
    }

    fn add_line(&mut self, edit: &Edit) {
        let line = self.document.parsed().line_of(edit.span.start)
            + u32::from(edit.text.starts_with(is_newline));
        self.change(edit.apply(&self.text), None);
        let mut stops = self.story.stops.iter();
        let added = stops.find(|stop| match stop.id {
            StopId::Handle(id) => id.line == line && id.kind == HandleKind::Start,
            StopId::Event(_) => false,
        });
        if let Some(id) = added.map(|stop| stop.id) {
            self.select(id);
        }
    }

    fn delete(&mut self) {
        let line = self.selected_line();
        let edit = line.and_then(|line| delete(&self.story.parsed, line));
        match edit.filter(|_| self.is_current()) {
            Some(edit) => self.change(edit.apply(&self.text), None),
            None => self.notice = self.is_current().then_some(Notice::NoLine),
        }
    }

    fn duplicate(&mut self) {
        let line = self.selected_line();
        let Story { parsed, run, .. } = &*self.story;
        let edit = line.and_then(|line| duplicate(parsed, run, line, LATER));
        match edit.filter(|_| self.is_current()) {
            Some(edit) => self.add_line(&edit),
            None => self.notice = self.is_current().then_some(Notice::NoLine),
        }
    }
}

/// What to draw for a saved text with mistakes: its other lines or, if those tell no story, the lesson's text.
fn readable_part(faulty: &Document, original: &str) -> Document {
    let is_faulty = |number: u32| faulty.errors().any(|error| error.line == number);
    let lines = (0..).zip(faulty.parsed().text().lines());
    let kept: Vec<&str> =
        lines.map(|(number, line)| if is_faulty(number) { "" } else { line }).collect();
    let rest = Document::parse(&kept.join("\n"));
    let has_story = rest.is_readable() && !rest.timeline().timeline.lines.is_empty();
    if has_story { rest } else { Document::parse(original) }
}

/// How much later the duplicate of a line happens.
const LATER: Ms = Ms(1_000);
