//! What a reader does with a slider, and which number that asks for.

use fencelab::{edit::drag::Handle, time::Ms};

/// What a reader does with a grip.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Gesture {
    /// Starts dragging, at this time on the axis.
    Grab(i64),
    /// Drags to this time on the axis.
    Pull(i64),
    /// Ends the drag.
    Drop,
    /// Sets the number.
    Set(Ms),
}

impl Gesture {
    /// The number that the reader asks for, if any. `grab` keeps the distance between pointer and handle during a drag.
    pub fn value(self, grab: &mut Option<i64>, handle: &Handle, step: u32) -> Option<Ms> {
        match self {
            Self::Grab(at) => *grab = Some(at - i64::from(handle.at.0)),
            Self::Drop => *grab = None,
            Self::Set(value) => return Some(value),
            Self::Pull(to) => {
                let step = i64::from(step.max(1));
                let value = (to - (*grab)? - i64::from(handle.anchor.0)).max(0);
                return Some(Ms(
                    u32::try_from((value + step / 2) / step * step).unwrap_or(u32::MAX)
                ));
            }
        }
        None
    }
}
