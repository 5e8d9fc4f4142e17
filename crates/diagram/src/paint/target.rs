//! What a shape stands for when a reader points at it, or presses a key in it. The page decides what happens then.

use crate::story::{HandleId, StopId};
use fencelab::{time::Ms, verdict::Property};

/// The meaning of a shape that takes input.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Target {
    /// The slider's thumb, or its knob in a lane.
    Grip,
    /// An event or a handle in an editor.
    Stop(StopId),
    /// The bar of a pause, which drags this handle.
    PauseBar(HandleId),
    /// All stops together.
    Stops,
    /// The playhead.
    Playhead,
    /// A button that moves the playhead to this time.
    Moment(Ms),
    /// A button that highlights the events to blame for this property.
    Verdict(Property),
}
