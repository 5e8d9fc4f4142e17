//! The one thing in a figure that can be dragged: a slider for mouse, finger and keyboard.

use crate::draw::{
    diagram::controls::{capture, is_captured, time},
    layout::{Layout, text_width},
    room::{Area, Room},
    shape::{Heard, Shape, circle, group, path, rect, text},
};
use fencelab::{edit::drag::Handle, time::Ms};
use yew::prelude::*;

/// Free pixels on each side of the label: browsers add space between Chinese and Latin letters.
const AIR: f64 = 7.0;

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

/// A handle, and how it's shown.
pub struct Grip<'a> {
    pub handle: &'a Handle,
    /// The length of the bar that starts at the handle and moves with it. All of it can be grabbed.
    pub bar: Ms,
    /// The lowest and the highest number.
    pub limits: (Ms, Ms),
    /// The step of an arrow key, in milliseconds.
    pub step: u32,
    /// What's written above it.
    pub label: String,
    /// Its name and its value, for screen readers.
    pub spoken: [String; 2],
    pub is_held: bool,
    /// Until it's used, it beckons.
    pub is_used: bool,
    /// `None` in a static picture.
    pub act: Option<Callback<Gesture>>,
}

impl Grip<'_> {
    fn place(&self, layout: &Layout) -> (f64, f64) {
        (layout.x(self.handle.at.plus(Ms(self.bar.0 / 2))), layout.place_y(self.handle.place))
    }

    /// Keeps other texts away. Returns the x of the label's middle: above the grip, or behind the lane's name.
    fn take_room(&self, layout: &Layout, room: &Room) -> f64 {
        let ((x, y), half) = (self.place(layout), text_width(&self.label, 13.0) / 2.0 + AIR);
        let left = (x - half).min(layout.width - 2.0 * half).max(0.0);
        let left = room.fit(left, f64::MAX, y - 24.0, 2.0 * half).unwrap_or(left);
        room.take(Area::around(x, y, 14.0));
        left + half
    }

    /// Draws it.
    pub fn view(&self, layout: &Layout, room: &Room) -> Shape {
        let label = self.take_room(layout, room);
        let Some(act) = &self.act else { return group() };
        let (handle, (least, most), [name, value]) =
            (self.handle, self.limits, self.spoken.clone());
        let (x, y) = self.place(layout);
        let reach = (x - layout.x(handle.at)).max(22.0);
        let class = match (self.is_held, self.is_used) {
            (true, true) => "fl-handle fl-held-now fl-used",
            (true, false) => "fl-handle fl-held-now",
            (false, true) => "fl-handle fl-used",
            (false, false) => "fl-handle",
        };
        group()
            .word("role", "slider")
            .word("tabindex", "0")
            .word("data-handle", handle.kind.as_text())
            .attribute("aria-label", name)
            .number("aria-valuemin", least.0)
            .number("aria-valuemax", most.0)
            .number("aria-valuenow", handle.value.0)
            .attribute("aria-valuetext", value)
            .class(class)
            .with(circle(x, y, 18.0).class("fl-pulse"))
            .with(circle(x, y, 12.0))
            .with(group().with(text(label, y - 20.0).says(self.label.clone())))
            .with(path(x, y, "m-3 -5l-5 5l5 5m6 -10l5 5l-5 5"))
            .with(rect(x - reach, y - 22.0, 2.0 * reach, 44.0).class("fl-reach"))
            .hears(self.listener(layout.clone(), act.clone()))
    }

    fn listener(&self, layout: Layout, act: Callback<Gesture>) -> impl Fn(Heard) + use<> {
        let (value, step, limits) = (self.handle.value, self.step, self.limits);
        move |heard| {
            act.emit(match heard {
                Heard::Down(event) => {
                    capture(event);
                    Gesture::Grab(time(event, &layout))
                }
                Heard::Move(event) if is_captured(event) => Gesture::Pull(time(event, &layout)),
                Heard::Up | Heard::Cancel | Heard::Lost => Gesture::Drop,
                Heard::Key(event) => {
                    let Some(to) = slid(event, value, step, limits) else { return };
                    event.prevent_default();
                    Gesture::Set(to)
                }
                _ => return,
            });
        }
    }
}

/// The number after a key of a slider.
fn slid(event: &KeyboardEvent, value: Ms, step: u32, (least, most): (Ms, Ms)) -> Option<Ms> {
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return None;
    }
    let by = if event.shift_key() { 10 * step } else { step };
    Some(match event.key().as_str() {
        "ArrowLeft" | "ArrowDown" => value.minus(Ms(by)),
        "ArrowRight" | "ArrowUp" => value.plus(Ms(by)),
        "PageDown" => value.minus(Ms(10 * step)),
        "PageUp" => value.plus(Ms(10 * step)),
        "Home" => least,
        "End" => most,
        _ => return None,
    })
}
