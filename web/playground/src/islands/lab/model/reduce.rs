//! Applies each action to the state of an editor.

use super::{Model, history::Streak};
use crate::islands::lab::action::{Action, Direction};
use fencelab::{edit::taps::Position, time::Ms};
use fencelab_diagram::{
    controls::Still,
    story::{Playback, StopId, lanes_of, walk},
};
use std::rc::Rc;
use yew::Reducible;

impl Reducible for Model {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut next = Rc::unwrap_or_clone(self);
        next.act(action);
        Rc::new(next)
    }
}

impl Model {
    pub(super) fn stand(&mut self, at: Option<Ms>) {
        self.stand = at.map(|at| Position { at, seen: self.story.seen_at(at) });
    }

    /// Steps to the next or previous event. After the last one comes the end, and after the end the first one.
    fn step(&mut self, direction: Direction) {
        let events = &self.story.run.events;
        let seen = self.stand.map_or(events.len() + 1, |stand| stand.seen);
        let seen = match direction {
            Direction::Back => seen.saturating_sub(1).max(1),
            Direction::On if self.stand.is_none() => 1,
            Direction::On => seen + 1,
        };
        let last = events.get(seen.saturating_sub(1));
        self.stand = last.map(|event| Position { at: event.at, seen });
        self.playback = None;
    }

    /// Plays as a figure does, and takes the playhead along.
    fn play(&mut self, playback: Option<Playback>) {
        self.playback = playback;
        self.stand =
            playback.map(|Playback { frame, .. }| Position { at: frame.now, seen: frame.told });
    }

    fn act(&mut self, action: Action) {
        let is_key = matches!(action, Action::Key(..));
        // A notice is about one action only, so the next one clears it. A key counts as the action that it triggers.
        // On a slow device, the focus event of one key arrives after the next key.
        let is_chosen = matches!(action, Action::Select(id) if self.slider.stop == Some(id));
        let goes_on = matches!(action, Action::Tick(..) | Action::Drop | Action::LetGo(..));
        if !is_key && !is_chosen && !goes_on {
            self.notice = None;
        }
        // Any other action also ends a streak of typing.
        let is_one_of_many = matches!(
            action,
            Action::Type(_) | Action::Set(..) | Action::SetUnselected(..) | Action::Open(_)
        );
        let is_unasked = matches!(
            action,
            Action::Tick(..) | Action::Found(_) | Action::Proved | Action::Explore(_)
        );
        if !is_key && !is_one_of_many && !is_unasked {
            self.history.end_streak();
        }
        match action {
            Action::Type(text) => {
                let lines = |text: &str| text.matches('\n').count();
                let is_whole_line = lines(&text) != lines(&self.text);
                self.has_typed = true;
                self.change(text, Some(Streak::Typing));
                if is_whole_line {
                    self.history.end_streak();
                }
            }
            Action::Apply(edit) => self.change(edit.apply(&self.text), None),
            Action::SetPolicy(store, policy) => self.set_policy(store, policy),
            Action::Tap(tap) => self.tap(&tap),
            Action::StartOver => self.start_over(),
            Action::Grab(id, at) => self.grab(id, Some(at)),
            Action::Pull(pull) => self.pull(|drag, handle| drag.pull(handle, pull)),
            Action::PickUp => self.pick_up(),
            Action::Nudge(by) => self.pull(|drag, handle| drag.nudge(handle, by)),
            Action::ToLimit(limit) => self.pull(|drag, handle| drag.at_end(handle, limit)),
            Action::Drop => self.end_drag(true),
            Action::Cancel => self.end_drag(false),
            Action::LetGo(id, keep) => {
                let mut drag = self.drag.iter();
                if drag.any(|drag| !drag.by_key && StopId::Handle(drag.id) == id) {
                    self.end_drag(keep);
                }
            }
            Action::Key(held, rest) => {
                let action = if self.drag.is_some() { held } else { rest };
                if let Some(action) = action {
                    self.act(*action);
                }
            }
            Action::Set(id, value) => {
                self.select(StopId::Handle(id));
                self.set(id, value);
            }
            Action::SetUnselected(id, value) => self.set(id, value),
            Action::AskLater(id, value) => self.ask_later(id, value),
            Action::Select(id) => self.select(id),
            Action::SelectLine(line) => self.select_line(line),
            Action::Walk(way) => {
                let (lanes, _) = lanes_of(self.story.timeline(), &self.story.run);
                let from = self.slider.stop;
                let to = from.and_then(|id| walk(&self.story.stops, id, way, &lanes));
                if let Some(id) = to {
                    self.select(id);
                }
            }
            Action::Redraw => {}
            Action::Delete => self.delete(),
            Action::Duplicate => self.duplicate(),
            Action::Stand(at) => {
                self.playback = None;
                self.stand(at);
            }
            Action::Step(direction) => self.step(direction),
            Action::StepBackFromMachines => {
                self.stand = Some(self.position());
                self.step(Direction::Back);
            }
            Action::Play(true) => {
                let narration = self.story.narration();
                let from_here = self.stand.and_then(|stand| Playback::after(stand.seen, narration));
                self.play(from_here.or_else(|| Playback::after(0, narration)));
            }
            Action::Play(false) => self.playback = None,
            Action::Tick(more, is_stepping) if self.is_playing() => {
                let narration = self.story.narration();
                self.play(Playback::play(self.playback, narration, more, is_stepping));
            }
            Action::Tick(..) => {}
            Action::Explore(is_open) => self.explore(is_open),
            Action::Found(example) => self.hear_answer(example),
            Action::Proved => self.is_proved = self.is_exploring,
            Action::ShowExample(example) => self.choose_example(Some(example)),
            Action::TakeExample => self.take_example(),
            Action::LeaveExample => self.choose_example(None),
            Action::Light(property) => self.lit = property,
            Action::Pin(true) => {
                self.end_drag(true);
                self.pinned = Some(Rc::new(Still::of(self.story.clone())));
                self.compare();
            }
            Action::Pin(false) => {
                self.pinned = None;
                self.difference = None;
            }
            // During a drag, undo and redo only cancel the drag.
            Action::Undo | Action::Redo if self.drag.is_some() => self.end_drag(false),
            Action::Undo => {
                let text = self.history.back(self.text.as_str().into());
                self.restore(text);
            }
            Action::Redo => {
                let text = self.history.forward(self.text.as_str().into());
                self.restore(text);
            }
            Action::Reset => self.open(self.original.to_string(), None),
            Action::Open(text) => {
                self.opened_count += 1;
                self.open(text, Some(Streak::Given));
            }
            Action::Follow(text) => self.open(text, None),
        }
    }
}
