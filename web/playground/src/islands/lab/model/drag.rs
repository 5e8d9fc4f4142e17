//! A drag in progress: snapping, limits, and an axis that grows.
//!
//! The axis stays as it is until the handle comes near its end. From there on, the axis gets longer the farther the
//! pointer goes, and the handle keeps its distance to the pointer.

use crate::islands::lab::action::{Limit, Pull};
use fencelab::{
    edit::{drag::Handle, flip::Flip},
    program::Document,
    time::Ms,
};
use fencelab_diagram::{
    layout::{rounded, whole},
    story::{HandleId, Story},
};
use std::rc::Rc;

/// Dragged numbers are rounded to multiples of this, unless they snap to an edge.
const GRID: u32 = 100;

/// A drag in progress, by pointer or by key.
#[derive(Clone, PartialEq, Debug)]
pub struct Drag {
    /// The handle being dragged.
    pub id: HandleId,
    /// Whether the drag is by keyboard rather than by pointer.
    pub by_key: bool,
    /// The distance between pointer and handle, in milliseconds of the axis as it was at first.
    grab: i64,
    /// Where the axis begins to grow.
    edge: Ms,
    /// The end of the axis when the drag began.
    first_end: Ms,
    /// The parsed text before the drag.
    pub(super) document: Rc<Document>,
    /// The valid text and its run before the drag.
    pub(super) story: Rc<Story>,
    /// The end of the time axis.
    pub axis_end: Ms,
    /// The times of other events, which the handle snaps to.
    edges: Vec<Ms>,
    /// The edge that it has snapped to.
    pub snapped: Option<Ms>,
    /// The limit that stopped it.
    pub limit: Option<Limit>,
}

impl Drag {
    /// Starts dragging a handle, at the time `at` of the axis.
    pub(super) fn new(
        story: &Rc<Story>,
        handle: &Handle,
        flips: &[Flip],
        document: &Rc<Document>,
        at: Option<i64>,
        axis_end: Ms,
    ) -> Self {
        let run = &story.run;
        let ends = run.leases.iter().flat_map(|lease| [lease.until, lease.believed_until]);
        let mut edges: Vec<Ms> = run.events.iter().map(|event| event.at).chain(ends).collect();
        edges.retain(|edge| ![handle.at, Ms::FOREVER].contains(edge));
        edges.extend(flips.iter().map(|flip| flip.at));
        edges.sort_unstable();
        edges.dedup();
        Self {
            id: HandleId::of(handle),
            by_key: at.is_none(),
            grab: at.map_or(0, |at| at - i64::from(handle.at.0)),
            edge: handle.at.max(axis_end.minus(Ms(axis_end.0 / 10))),
            first_end: axis_end,
            document: document.clone(),
            story: story.clone(),
            axis_end,
            edges,
            snapped: None,
            limit: None,
        }
    }

    /// The new number after a pointer move.
    pub(super) fn pull(&mut self, handle: &Handle, pull: Pull) -> Ms {
        let wanted = self.grow(pull);
        let to = whole(wanted);
        self.snapped = pull.reach.and_then(|reach| self.nearest(to, reach));
        let value = match (self.snapped, pull.reach) {
            (Some(edge), _) => edge.minus(handle.anchor),
            (None, Some(_)) => on_grid(to.minus(handle.anchor)),
            (None, None) => to.minus(handle.anchor),
        };
        self.stop(handle, wanted - i64::from(handle.anchor.0), value)
    }

    /// Sets the length of the axis, and returns the time where the handle then is.
    fn grow(&mut self, pull: Pull) -> i64 {
        let first = i64::from(self.first_end.0).max(1);
        let place = pull.to * first / i64::from(pull.end.0).max(1) - self.grab;
        let beyond = f64::from(whole(place - i64::from(self.edge.0)).0);
        let rest = f64::from(self.first_end.minus(self.edge).0.max(self.first_end.0 / 20).max(1));
        // Slowly at first, and four times as long at the end of the picture.
        let grown = 1.0 + 3.0 * (beyond / rest) * (beyond / rest);
        let end = i64::from(whole(rounded(f64::from(self.first_end.0) * grown)).0);
        let wanted = place * end / first;
        self.axis_end = whole(end.max(wanted));
        wanted
    }

    /// The number moved by this many milliseconds.
    pub(super) fn nudge(&mut self, handle: &Handle, by: i64) -> Ms {
        self.snapped = None;
        let wanted = i64::from(handle.value.0) + by;
        let value = self.stop(handle, wanted, whole(wanted));
        self.keep_in_view(handle, value)
    }

    /// The number at an end of the axis.
    pub(super) fn at_end(&mut self, handle: &Handle, limit: Limit) -> Ms {
        let value = match limit {
            Limit::Least => handle.min,
            Limit::Greatest => self.axis_end.minus(handle.anchor).max(handle.min),
        };
        self.keep_in_view(handle, value)
    }

    /// After a key, the axis ends some way behind the handle.
    fn keep_in_view(&mut self, handle: &Handle, value: Ms) -> Ms {
        let room = Ms(self.first_end.0 / 12);
        self.axis_end = self.axis_end.max(handle.anchor.plus(value).plus(room));
        value
    }

    /// Clamps a number to the limits of its handle and of the language, and records which limit stopped it.
    fn stop(&mut self, handle: &Handle, wanted: i64, value: Ms) -> Ms {
        let greatest = Ms::MAX.minus(handle.anchor).max(handle.min);
        self.limit = if wanted < i64::from(handle.min.0) {
            Some(Limit::Least)
        } else if wanted > i64::from(greatest.0) {
            Some(Limit::Greatest)
        } else {
            None
        };
        value.clamp(handle.min, greatest)
    }

    fn nearest(&self, to: Ms, reach: Ms) -> Option<Ms> {
        let next = self.edges.partition_point(|edge| *edge < to);
        let around = [next.checked_sub(1), Some(next)].into_iter().flatten();
        let edges = around.filter_map(|place| self.edges.get(place)).copied();
        let near = edges.filter(|edge| edge.0.abs_diff(to.0) <= reach.0);
        near.min_by_key(|edge| edge.0.abs_diff(to.0))
    }
}

fn on_grid(value: Ms) -> Ms {
    Ms((value.0 + GRID / 2) / GRID * GRID)
}
