//! Actions: everything a reader can do in an editor.

use crate::explorer::Example;
use fencelab::{
    edit::taps::Tap, ids::StoreId, store::Policy, time::Ms, timeline::Edit, verdict::Property,
};
use fencelab_diagram::story::{HandleId, StopId, Way};

/// One action.
#[derive(Clone, PartialEq, Debug)]
pub enum Action {
    /// Replaces the text with what was typed.
    Type(String),
    /// Applies a diagnostic's fix, or another edit of the current text.
    Apply(Edit),
    /// Sets the policy of a store.
    SetPolicy(StoreId, Policy),
    /// Does what a button of the board says.
    Tap(Tap),
    /// Deletes all steps.
    StartOver,
    /// Starts dragging a handle by pointer, at this time on the axis.
    Grab(HandleId, i64),
    /// Drags it.
    Pull(Pull),
    /// Starts moving the selected handle by keyboard.
    PickUp,
    /// Moves it by this many milliseconds.
    Nudge(i64),
    /// Moves it to an end of the axis.
    ToLimit(Limit),
    /// Ends the drag and keeps the new number.
    Drop,
    /// Ends the drag and restores the old number.
    Cancel,
    /// The pointer dragging this stop is gone: `true` keeps the new number, `false` restores the old one.
    LetGo(StopId, bool),
    /// A key press: the action during a drag, and the action otherwise. Only the model knows which applies: on
    /// a slow device the next key arrives before the view is redrawn.
    Key(Option<Box<Action>>, Option<Box<Action>>),
    /// Sets a number from its field.
    Set(HandleId, Ms),
    /// Sets a number, and keeps the selection.
    SetUnselected(HandleId, Ms),
    /// Takes the offer to move a denied request for the lock.
    AskLater(HandleId, Ms),
    /// Selects a stop.
    Select(StopId),
    /// Selects the stop of this line, to which the caret has moved.
    SelectLine(u32),
    /// Selects the next stop in this direction.
    Walk(Way),
    /// Changes nothing, but has the focus move where it is wanted.
    Redraw,
    /// Deletes the line of the selected stop.
    Delete,
    /// Duplicates the line of the selected stop, one second later.
    Duplicate,
    /// Moves the playhead to this time; `None` is the end.
    Stand(Option<Ms>),
    /// Steps to the next or previous event.
    Step(Direction),
    /// Steps to the event before the one that the machines show. Leases may expire after that one.
    StepBackFromMachines,
    /// Starts or stops playback.
    Play(bool),
    /// Plays on for this many milliseconds of real time, and whether with less motion.
    Tick(u32, bool),
    /// Opens the answer about every order, or closes it.
    Explore(bool),
    /// A search has ended, with this example.
    Found(Option<Example>),
    /// That search has proved the text safe.
    Proved,
    /// Shows an order that the reader has asked for.
    ShowExample(Example),
    /// Makes that order the text.
    TakeExample,
    /// Shows the text's own run again.
    LeaveExample,
    /// Highlights the events blamed for this property, and the causes that led to them; `None` highlights
    /// those of the first violation.
    Light(Option<Property>),
    /// Pins the current run for comparison, or unpins it.
    Pin(bool),
    /// Undoes the last change.
    Undo,
    /// Redoes it.
    Redo,
    /// Restores the lesson's text.
    Reset,
    /// Replaces the text with another one.
    Open(String),
    /// Takes over a text from another tab, or from the explorer, as an undo step of its own.
    Follow(String),
}

/// A direction to step in.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Direction {
    /// To the previous event.
    Back,
    /// To the next event.
    On,
}

/// The limit of a drag.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Limit {
    /// The smallest valid number.
    Least,
    /// The end of the time axis or, for a number that can't get higher, of time.
    Greatest,
}

/// Where a drag moves its handle.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Pull {
    /// The time under the pointer, in milliseconds; it may lie outside the axis.
    pub to: i64,
    /// The end of that axis. A drag can make it longer.
    pub end: Ms,
    /// How close an edge must be to snap to it; `None` turns snapping off.
    pub reach: Option<Ms>,
}
