//! The one thing in a figure that can be dragged: a slider for mouse, finger and keyboard.

use crate::{
    diagram::{
        controls::{Surface, capture, is_captured},
        px,
    },
    layout::{Layout, text_width},
    room::{Area, Room},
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
    pub fn view(&self, layout: &Layout, room: &Room, svg: &NodeRef) -> Html {
        let label = self.take_room(layout, room);
        let Some(act) = &self.act else { return html! { <g /> } };
        let (handle, (least, most), [name, value]) =
            (self.handle, self.limits, self.spoken.clone());
        let (x, y) = self.place(layout);
        let reach = (x - layout.x(handle.at)).max(22.0);
        let class = classes!(
            "fl-handle",
            self.is_held.then_some("fl-held-now"),
            self.is_used.then_some("fl-used")
        );
        let drag =
            |down| drag(Surface { layout: layout.clone(), svg: svg.clone() }, act.clone(), down);
        let end = act.reform(|_: PointerEvent| Gesture::Drop);
        html! {
            <g {class} role="slider" tabindex="0" data-handle={handle.kind.as_text()} aria-label={name}
                aria-valuemin={least.0.to_string()} aria-valuemax={most.0.to_string()}
                aria-valuenow={handle.value.0.to_string()} aria-valuetext={value}
                onpointerdown={drag(true)} onpointermove={drag(false)}
                onpointerup={end.clone()} onpointercancel={end.clone()} onlostpointercapture={end}
                onkeydown={self.keys(act.clone())}>
                <circle class="fl-pulse" cx={px(x)} cy={px(y)} r="18" />
                <circle cx={px(x)} cy={px(y)} r="12" />
                <g><text x={px(label)} y={px(y - 20.0)}>{ &self.label }</text></g>
                <path d={format!("M{} {}m-3 -5l-5 5l5 5m6 -10l5 5l-5 5", px(x), px(y))} />
                <rect class="fl-reach" x={px(x - reach)} y={px(y - 22.0)} width={px(2.0 * reach)} height="44" />
            </g>
        }
    }

    /// The keys of a slider.
    fn keys(&self, act: Callback<Gesture>) -> Callback<KeyboardEvent> {
        let (value, step, (least, most)) = (self.handle.value, self.step, self.limits);
        Callback::from(move |event: KeyboardEvent| {
            if event.ctrl_key() || event.meta_key() || event.alt_key() {
                return;
            }
            let by = if event.shift_key() { 10 * step } else { step };
            let to = match event.key().as_str() {
                "ArrowLeft" | "ArrowDown" => value.minus(Ms(by)),
                "ArrowRight" | "ArrowUp" => value.plus(Ms(by)),
                "PageDown" => value.minus(Ms(10 * step)),
                "PageUp" => value.plus(Ms(10 * step)),
                "Home" => least,
                "End" => most,
                _ => return,
            };
            event.prevent_default();
            act.emit(Gesture::Set(to));
        })
    }
}

fn drag(surface: Surface, act: Callback<Gesture>, down: bool) -> Callback<PointerEvent> {
    Callback::from(move |event: PointerEvent| {
        if down {
            capture(&event);
        } else if !is_captured(&event) {
            return;
        }
        let at = surface.time(&event);
        act.emit(if down { Gesture::Grab(at) } else { Gesture::Pull(at) });
    })
}
