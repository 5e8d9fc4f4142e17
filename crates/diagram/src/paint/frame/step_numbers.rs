//! Draws the number of each step of a case at its event. Numbers are squares, because tokens are round.

use crate::{
    controls::steps::StepNumber,
    layout::room::Area,
    paint::{
        Canvas,
        shape::{Shape, group, rect, text},
    },
    story::{Lane, lane_of},
};
use fencelab::{
    ids::ClientId,
    sim::{Event, EventKind, Place},
    time::Ms,
};

/// Half the side of a square.
const HALF: f64 = 7.5;
/// How far a number is below its client's line. The client's words are above the line.
const BELOW_LINE: f64 = 17.5;
/// How far a number is to the right of the end of a job, where a knob may be.
const BESIDE_KNOB: f64 = 18.0;
/// How far a number may move sideways to find room, the nearest place first.
const SHIFTS: [f64; 9] = [0.0, 6.0, 12.0, 18.0, -18.0, 26.0, -26.0, 36.0, -36.0];

/// The group stays even without numbers. Otherwise the slider after it would be replaced in the middle of a drag.
pub fn view(canvas: &Canvas) -> Shape {
    let told = canvas.step_numbers.iter().filter(|step| canvas.reveal.tells(step.event));
    let squares = (1..).zip(told).filter_map(|(number, step)| square(canvas, number, *step));
    group().class("fl-case-numbers").word("aria-hidden", "true").with_all(squares)
}

fn square(canvas: &Canvas, number: u32, step: StepNumber) -> Option<Shape> {
    let event = canvas.run.event(step.event)?;
    let wanted = place(canvas, event)?;
    let last_x = canvas.layout.edge() - HALF;
    let places = SHIFTS.map(|shift| Area { x: (wanted.x + shift).min(last_x), ..wanted });
    // A note may fill the room below a lock's lane. The number then stands beside the event's word.
    let is_at_lock = matches!(lane(canvas, event), Lane::Lock(_));
    let higher = places.map(|area| Area { y: area.y - 2.0 * HALF, ..area });
    let mut choices = places.into_iter().chain(higher.into_iter().filter(|_| is_at_lock));
    let free = choices.find(|area| canvas.word_room.blocker(area).is_none());
    let area = free.unwrap_or(places[0]);

    let spaced = Area { across: HALF + 2.0, ..area };
    canvas.room.take(spaced);
    canvas.word_room.take(spaced);
    let frame = rect(area.x - HALF, area.y - HALF, 2.0 * HALF, 2.0 * HALF).px("rx", 3.0);
    let digits = text(area.x, area.y + 4.0).says(number.to_string());
    Some(group().whether("data-lit", step.is_current).with(frame).with(digits))
}

fn place(canvas: &Canvas, event: &Event) -> Option<Area> {
    // Side by side, two numbers wouldn't say which is which. A grant, say, also shows on the lock's lane.
    let moves_to_lock = matches!(event.kind.place(), Place::Lock(_)) && shares_spot(canvas, event);
    let lane = if moves_to_lock { lane_of(&event.kind) } else { lane(canvas, event) };
    let strip = canvas.layout.strip(lane)?;
    let x = canvas.layout.x(event.at);
    Some(match strip.lane {
        // A job's bar, with the knob at its end, is below the line.
        Lane::Client(_)
            if matches!(event.kind, EventKind::JobStarted { .. } | EventKind::JobEnded { .. }) =>
        {
            Area::around(x, strip.y - BELOW_LINE, HALF)
        }
        Lane::Client(client) if ends_job(canvas, client, event.at) => {
            Area::around(x + BESIDE_KNOB, strip.y + BELOW_LINE, HALF)
        }
        Lane::Client(_) => Area::around(x, strip.y + BELOW_LINE, HALF),
        // The event's own word stands right below the lock's bar.
        Lane::Lock(_) => Area::around(x, strip.bottom + HALF + 1.0, HALF),
        Lane::Row(..) => Area::around(x + 2.5 * HALF, strip.tank().1 - HALF - 3.0, HALF),
    })
}

/// Whether another step happens in the same lane, at about the same time.
fn shares_spot(canvas: &Canvas, event: &Event) -> bool {
    let mut steps = canvas.step_numbers.iter().filter_map(|step| canvas.run.event(step.event));
    steps.any(|other| {
        let distance = (canvas.layout.x(other.at) - canvas.layout.x(event.at)).abs();
        other.id != event.id && distance < HALF && lane(canvas, other) == lane(canvas, event)
    })
}

fn ends_job(canvas: &Canvas, worker: ClientId, at: Ms) -> bool {
    let mut events = canvas.run.events.iter().filter(|event| event.at == at);
    events.any(|event| matches!(event.kind, EventKind::JobEnded { client, .. } if client == worker))
}

/// The client's lane, unless the event happens without the client: an expiry, a fault, or the arrival of a slow write.
fn lane(canvas: &Canvas, event: &Event) -> Lane {
    let is_instant_answer = canvas.run.messages.iter().any(|message| {
        message.answered == Some(event.id)
            && message.from == message.until
            && !message.request.forwarded
    });
    let is_at_store =
        event.kind.request().is_some() && matches!(event.kind.place(), Place::Store(_));
    let is_expiry = matches!(event.kind, EventKind::LeaseExpired { .. });
    match event.kind.client() {
        Some(client) if is_instant_answer || !(is_at_store || is_expiry) => Lane::Client(client),
        _ => lane_of(&event.kind),
    }
}
