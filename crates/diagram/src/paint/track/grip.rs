//! The one thing in a figure that can be dragged: a thumb on the track, for mouse, finger and keyboard, and the thing itself.

use crate::{
    controls::Figure,
    layout::{
        Layout, TEXT,
        room::Area,
        strips::{BAR, BELOW_LINE},
        text_width,
    },
    paint::{
        Canvas, Target, coloured,
        shape::{Shape, circle, group, path, rect, text},
        track,
    },
    story::{Reveal, Story},
    words,
};
use fencelab::{
    edit::drag::{Handle, HandleKind},
    ids::ClientId,
    sim::Place,
    time::Ms,
    wording::Lang,
};

/// Half the size of what a finger can hit.
const REACH: f64 = 22.0;

/// A handle, and how it's shown.
pub struct Grip<'a> {
    /// The number that it drags.
    pub handle: &'a Handle,
    /// The length of the bar that starts at the handle and moves with it. All of it can be grabbed.
    pub bar: Ms,
    /// The lowest and the highest number.
    pub limits: (Ms, Ms),
    /// The step of an arrow key, in milliseconds.
    pub step: u32,
    /// Its name and its value, for screen readers.
    pub spoken: [String; 2],
    /// Whether it's being dragged.
    pub is_held: bool,
    /// Until it's used, it beckons.
    pub is_used: bool,
    /// A static picture draws no grip, but its track ends where the grip would stop.
    pub is_static: bool,
}

impl<'a> Grip<'a> {
    /// The grip of a figure, if that has a slider.
    #[must_use]
    pub fn of(figure: &'a Figure, lang: Lang, is_static: bool) -> Option<Self> {
        let handle = figure.handle()?;
        let name =
            words::handle_name(handle.kind, handle.place, handle.line, figure.story.cast(), lang);
        Some(Self {
            handle,
            bar: Ms::ZERO,
            limits: figure.limits(handle),
            step: figure.step(),
            spoken: [name, figure.spoken_value(handle, lang)],
            is_held: figure.is_held(),
            is_used: figure.is_changed(),
            is_static,
        })
    }

    /// Draws it, unless the picture is static.
    pub(crate) fn view(&self, canvas: &Canvas) -> Shape {
        let Canvas { story, layout, lang, reveal, .. } = *canvas;
        if self.is_static {
            return group();
        }

        let (client, lane_y) = self.in_lane(story, layout);
        let (x, right) = (layout.x(self.handle.at), layout.x(self.handle.at.plus(self.bar)));
        canvas.room.take(Area::around(x, lane_y, 7.0));
        let knob = group()
            .class("fl-knob")
            .with(circle(x, lane_y, 7.0))
            .with(
                rect(x - REACH, lane_y - REACH, right - x + 2.0 * REACH, 2.0 * REACH)
                    .class("fl-reach"),
            )
            .target(Target::Grip);
        // While the story plays, the thing itself may not be there yet.
        let knob = group().with(knob).shown_if(reveal == Reveal::All);
        let thumb = self.thumb(layout, lang).target(Target::Grip);
        group().with(coloured(story.cast(), client).with(knob).with(thumb))
    }

    /// Draws only its thumb, for a picture that has the thing itself already.
    pub fn on_track(&self, story: &Story, layout: &Layout, lang: Lang) -> Shape {
        if self.is_static {
            return group();
        }

        let thumb = self.thumb(layout, lang).target(Target::Grip);
        coloured(story.cast(), self.in_lane(story, layout).0).with(thumb)
    }

    /// Whose it is, and the y of the thing itself.
    fn in_lane(&self, story: &Story, layout: &Layout) -> (Option<ClientId>, f64) {
        let event = self.handle.event.and_then(|id| story.run.event(id));
        match (self.handle.place, event) {
            (Place::Client(client), _) if self.handle.kind == HandleKind::JobEnd => {
                (Some(client), layout.place_y(self.handle.place) + BELOW_LINE)
            }
            (Place::Client(client), _) => (Some(client), layout.place_y(self.handle.place)),
            // An arrival is at the top of the value that it leaves.
            (Place::Store(_), Some(event)) if self.handle.kind != HandleKind::Start => {
                (event.kind.client(), layout.event_y(event) - BAR / 2.0 - 2.0)
            }
            (place, _) => (None, layout.place_y(place)),
        }
    }

    /// The thumb says the time at which it sits, or the length of a setting.
    fn thumb(&self, layout: &Layout, lang: Lang) -> Shape {
        let (handle, (least, most), [name, value]) =
            (self.handle, self.limits, self.spoken.clone());
        let (x, y) = (layout.x(handle.at), track::y(layout));
        let is_setting = track::name::setting(handle.kind, lang).is_some();
        let time = if is_setting { handle.value } else { handle.at };
        let is_in_minutes = layout.has_minutes && time >= Ms(60_000);
        let label = if is_in_minutes { layout.spell(time) } else { words::time(time, lang) };
        let half = text_width(&label, TEXT) / 2.0 + 13.0;
        // At the beginning of the track, it would hide the track's name.
        let x = x.max(layout.names + half + 1.0);
        let class = match (self.is_held, self.is_used) {
            (true, true) => "fl-handle fl-held-now fl-used",
            (true, false) => "fl-handle fl-held-now",
            (false, true) => "fl-handle fl-used",
            (false, false) => "fl-handle",
        };
        let pill = |grown: f64| {
            let radius = 13.0 + grown;
            rect(x - half - grown, y - radius, 2.0 * (half + grown), 2.0 * radius).px("rx", radius)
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
            .with(pill(3.0).class("fl-pulse"))
            .with(group().with(pill(0.0).class("fl-thumb")).with(text(x, y + 4.0).says(label)))
            .with(path(x - half + 10.0, y, "m0 -4l-4 4l4 4"))
            .with(path(x + half - 10.0, y, "m0 -4l4 4l-4 4"))
            .with(rect(x - half - 4.0, y - REACH, 2.0 * half + 8.0, 2.0 * REACH).class("fl-reach"))
    }
}
