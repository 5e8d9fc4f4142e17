//! Finds the events that the steps of a case name, such as `A pause`, `lease expires` or `S rejects A`.

use crate::text::Words;
use fencelab::{
    Run,
    ids::Cast,
    sim::{Event, EventId, EventKind, Place},
    timeline::parse,
};

/// An error lists at most this many of a run's events.
const LISTED_MAX: usize = 30;

/// A step that the run doesn't bear out.
#[derive(PartialEq, Debug)]
pub struct WrongStep {
    /// Its place in the list, from 0.
    pub index: usize,
    /// What's wrong with it.
    pub message: Words,
}

/// For each step, the last event that its picture shows.
///
/// # Errors
/// The first step whose event doesn't happen, or doesn't happen after that of the step before.
pub fn step_events(timeline: &str, names: &[&str]) -> Result<Vec<EventId>, WrongStep> {
    let timeline = parse(timeline).timeline;
    let run = fencelab::run(&timeline);
    let all = named_events(&run, &timeline.cast);

    let mut events: Vec<EventId> = Vec::new();
    for (index, name) in names.iter().enumerate() {
        let Some(event) = find(&all, name) else {
            return Err(WrongStep { index, message: no_such_event(name, &all) });
        };
        if events.last().is_some_and(|previous| *previous >= event) {
            return Err(WrongStep { index, message: out_of_order(name, names[index - 1], &all) });
        }
        events.push(event);
    }

    // A write that takes no time is shown with its answer, unless the next step tells of that.
    for index in 0..events.len() {
        if let Some(answer) = instant_answer(&run, events[index])
            && events.get(index + 1).is_none_or(|next| answer < *next)
        {
            events[index] = answer;
        }
    }
    Ok(events)
}

fn instant_answer(run: &Run, sent: EventId) -> Option<EventId> {
    let message = run.messages.iter().find(|message| message.sent == sent)?;
    message.answered.filter(|_| message.from == message.until)
}

struct NamedEvent {
    id: EventId,
    name: String,
}

fn named_events(run: &Run, cast: &Cast) -> Vec<NamedEvent> {
    let named =
        |event: &Event| Some(NamedEvent { id: event.id, name: name_of(&event.kind, cast)? });
    run.events.iter().filter_map(named).collect()
}

/// `A renew` is A's first renewal, and `A renew 2` its second.
fn find(all: &[NamedEvent], typed: &str) -> Option<EventId> {
    let nth = |name: &str, index: usize| {
        let mut matching = all.iter().filter(|event| is_spelling_of(name, &event.name));
        matching.nth(index).map(|event| event.id)
    };
    nth(typed, 0).or_else(|| {
        let (name, number) = typed.rsplit_once(' ')?;
        nth(name, number.parse::<usize>().ok()?.checked_sub(1)?)
    })
}

/// Ignores quotes around a name, and the ending in `A writes` or `A crashes`.
fn is_spelling_of(typed: &str, name: &str) -> bool {
    let typed = typed.replace(['"', '“', '”'], "");
    typed.strip_prefix(name).is_some_and(|ending| ["", "s", "es"].contains(&ending))
}

/// Names use the words of the timeline language. What the picture doesn't show has no name.
fn name_of(event: &EventKind, cast: &Cast) -> Option<String> {
    let place = match event.place() {
        Place::Lock(lock) => cast.lock(lock),
        Place::Client(client) => cast.client(client),
        Place::Store(store) => cast.store(store),
    };
    let place = place.raw();
    let client = event.client().map(|client| cast.client(client).raw().to_owned());
    Some(match *event {
        EventKind::LeaseExpired { .. } => "lease expires".to_owned(),
        EventKind::LockFault { fault, .. } => format!("{place} {}", fault.kind()),
        EventKind::StoreFault { fault, .. } => format!("{place} {}", fault.kind()),
        EventKind::WriteChecked { .. } => format!("{place} checks {}", client?),
        EventKind::WriteAccepted { .. } => format!("{place} accepts {}", client?),
        EventKind::WriteReplayed { .. } => format!("{place} replays {}", client?),
        _ if event.rejected().is_some() => format!("{place} rejects {}", client?),
        _ if event.denied().is_some() => format!("{} denied", client?),
        _ => format!("{} {}", client?, client_verb(event)?),
    })
}

fn client_verb(event: &EventKind) -> Option<&'static str> {
    Some(match event {
        EventKind::Granted { .. } | EventKind::ToldWrongly { .. } => "acquire",
        EventKind::Queued { .. } => "queued",
        EventKind::Minted { .. } => "mint",
        EventKind::Renewed { .. } => "renew",
        EventKind::Released { .. } => "release",
        EventKind::Checked { .. } | EventKind::CheckUnanswered { .. } => "check",
        EventKind::Paused { .. } => "pause",
        EventKind::Resumed { .. } => "resumes",
        EventKind::Crashed { .. } => "crash",
        EventKind::Restarted { .. } => "restarts",
        EventKind::CutOff { .. } => "partition",
        EventKind::Reconnected { .. } => "heal",
        EventKind::ClockSet { .. } => "clock",
        EventKind::WriteSent { .. } => "write",
        EventKind::ReplyLost { .. } | EventKind::AnswerLost { .. } => "unanswered",
        EventKind::WriteSkipped { .. } | EventKind::JobSkipped { .. } => "skipped",
        EventKind::JobStarted { .. } => "work",
        EventKind::JobEnded { finished: true, .. } => "done",
        EventKind::Raised { .. } => "raise",
        EventKind::ReadServed { .. } => "read",
        _ => return None,
    })
}

/// The events in their order, each as a step would name it.
fn listed(all: &[NamedEvent]) -> String {
    let mut names = Vec::new();
    for (index, event) in all.iter().enumerate().take(LISTED_MAX) {
        names.push(
            match all[..index].iter().filter(|earlier| earlier.name == event.name).count() {
                0 => event.name.clone(),
                earlier => format!("{} {}", event.name, earlier + 1),
            },
        );
    }
    if all.len() > LISTED_MAX {
        names.push("…".to_owned());
    }
    names.join(", ")
}

fn no_such_event(name: &str, all: &[NamedEvent]) -> Words {
    let all = listed(all);
    Words {
        zh: format!("这条时间线里没有叫“{name}”的事件。发生的事件依次是：{all}"),
        en: format!("`{name}` names no event of this timeline. Its events are, in order: {all}"),
    }
}

fn out_of_order(name: &str, previous: &str, all: &[NamedEvent]) -> Words {
    let all = listed(all);
    Words {
        zh: format!("“{name}”不在上一步“{previous}”之后。发生的事件依次是：{all}"),
        en: format!(
            "`{name}` doesn't come after the step before, `{previous}`. The events are, in order: {all}"
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LATE: &str = "lock L\nstore S accepts token > seen\n0s A acquire\n1s A renew\n2s A renew\n\
                        3s A pause 20s\n4s A write \"a\"\n13s B acquire\n14s B write \"b\" delay 1s\n";

    fn shown(names: &[&str]) -> Vec<String> {
        let timeline = parse(LATE).timeline;
        let run = fencelab::run(&timeline);
        let events = step_events(LATE, names).expect("they all happen");
        let told = |event: &Event| {
            format!("{} {}", event.at, name_of(&event.kind, &timeline.cast).expect("a name"))
        };
        events.iter().map(|id| told(&run.events[id.index()])).collect()
    }

    #[test]
    fn a_step_finds_its_event_whatever_the_order_of_the_lines() {
        assert_eq!(
            shown(&["A renew 2", "\"A\" pauses", "lease expires", "B write", "A resumes"]),
            ["2s A renew", "3s A pause", "12s lease expires", "14s B write", "23s A resumes"]
        );
    }

    #[test]
    fn an_instant_write_has_its_answer_unless_the_next_step_names_that() {
        assert_eq!(shown(&["A write"]), ["23s S rejects A"]);
        assert_eq!(shown(&["A write", "S rejects A"]), ["23s A write", "23s S rejects A"]);
    }

    #[test]
    fn an_event_that_is_missing_or_out_of_order_is_an_error() {
        for (second, why) in [
            ("S accepts A", "names no event"),
            ("A renew 3", "names no event"),
            ("A renew 0", "names no event"),
            ("7", "names no event"),
            ("lease expires", "doesn't come after"),
            ("B acquire", "doesn't come after"),
        ] {
            let wrong = step_events(LATE, &["B acquire", second]).expect_err(second);
            assert_eq!(wrong.index, 1);
            assert!(wrong.message.en.contains(why), "{second}: {}", wrong.message.en);
            assert!(wrong.message.zh.contains("A acquire, A renew, A renew 2, A pause"));
        }
    }
}
