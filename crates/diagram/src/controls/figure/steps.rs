//! Which step of its case a figure shows, and which steps are still true of it.

mod truth;

use super::Figure;
use crate::{
    controls::Setup,
    story::{Captions, Story, stop_events},
};
use fencelab::sim::EventId;
use std::rc::Rc;
use truth::true_steps;

/// A step of a case, as the picture needs it.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct StepNumber {
    /// Where it's drawn.
    pub event: EventId,
    /// Whether the reader is at this step.
    pub is_current: bool,
}

/// A setup whose steps are this story's captions, if it uses those. They would tell an outcome that's hidden.
pub(super) fn with_captions(mut setup: Rc<Setup>, story: &Story) -> Rc<Setup> {
    if setup.uses_captions {
        let captions =
            if setup.hides_outcome { Captions::default() } else { story.captions.clone() };
        let own = Rc::make_mut(&mut setup);
        own.steps = captions.events;
        own.step_texts = captions.texts;
    }
    setup
}

/// Whether its steps are captions. Such a figure starts with an empty picture.
pub fn is_narrated(figure: &Figure) -> bool {
    figure.setup.uses_captions && !figure.setup.steps.is_empty()
}

/// The number of the step that a narrated figure shows: 0 before the first, and `None` for the whole picture.
pub fn shown_number(figure: &Figure) -> Option<usize> {
    let is_stepping =
        is_narrated(figure) && figure.playing.is_some() && figure.story == figure.original;
    is_stepping.then(|| current(figure).map_or(0, |place| place + 1))
}

/// The numbers of a story's captions, for a picture that isn't a figure. The one at the `current` event stands out.
pub fn of_captions(story: &Story, current: Option<EventId>) -> Vec<StepNumber> {
    let events = story.captions.events.iter();
    events.map(|&event| StepNumber { event, is_current: current == Some(event) }).collect()
}

/// The place of the step that the picture shows, from 0.
pub fn current(figure: &Figure) -> Option<usize> {
    let reached = figure.playing?.about?;
    figure.narration().steps.iter().position(|step| *step == reached)
}

/// Whether the picture is at its last step, after which nothing matters. It then shows the whole run, with its verdict.
pub fn is_at_end(figure: &Figure) -> bool {
    let steps = &figure.setup.steps;
    current(figure).is_some_and(|place| {
        place + 1 == steps.len()
            && stop_events(&figure.story.run).all(|event| event.id <= steps[place])
    })
}

/// The numbers that the picture carries.
pub fn numbers(figure: &Figure) -> Vec<StepNumber> {
    let current = current(figure);
    let steps = true_steps(figure).into_iter().enumerate();
    steps.map(|(place, event)| StepNumber { event, is_current: current == Some(place) }).collect()
}

/// How many steps, from the first on, are still true.
pub fn true_count(figure: &Figure) -> usize {
    true_steps(figure).len()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::controls::Act;
    use crate::controls::{Gesture, Setting};
    use fencelab::{store::Policy, time::Ms};
    use fencelab_lesson::step_events;

    const LATE: &str = "lock L tokens from 41\nstore S accepts any\n0s A acquire\n1s A pause 18s\n\
                        2s A write \"a\"\n11s B acquire\n13s B write \"b\"\n";

    fn setup(text: &str, steps: &[&str]) -> Setup {
        Setup { steps: step_events(text, steps).expect("they happen"), ..Setup::default() }
    }

    fn figure(text: &str, setup: Setup) -> Rc<Figure> {
        Rc::new(Figure::new(text, Rc::new(setup)))
    }

    fn case() -> Rc<Figure> {
        figure(LATE, setup(LATE, &["A acquire", "A pause", "B write", "A write"]))
    }

    fn dragged_to(figure: &Rc<Figure>, value: u32) -> Rc<Figure> {
        figure.clone().reduce(Act::Grip(Gesture::Set(Ms(value))))
    }

    #[test]
    fn a_drag_that_tells_the_same_story_keeps_each_step_and_moves_its_number() {
        // With the longest pause, B's lease expires before A writes.
        for length in [13_000, 17_900, 20_200] {
            let dragged = dragged_to(&case(), length);
            let last = numbers(&dragged)[3].event;
            assert_eq!(dragged.story.run.events[last.index()].at, Ms(1_000 + length));
        }
    }

    #[test]
    fn a_step_that_names_a_time_is_outdated_once_its_event_moves() {
        for (sentence, count) in
            [("At 19 s, A writes.", 1), ("第19秒，A写入。", 1), ("A saves 95 sales.", 2)]
        {
            let step_texts = vec!["B writes at 13s.".to_owned(), sentence.to_owned()];
            let case = figure(LATE, Setup { step_texts, ..setup(LATE, &["B write", "A write"]) });
            assert_eq!(true_count(&dragged_to(&case, 17_000)), count, "{sentence}");
        }
    }

    #[test]
    fn a_write_is_another_step_once_its_lease_has_expired() {
        let text = LATE.replace("18s", "4s");
        let case = figure(&text, setup(&text, &["A pause", "A write"]));
        assert_eq!(true_count(&dragged_to(&case, 8_000)), 2);
        assert_eq!(true_count(&dragged_to(&case, 9_500)), 1);
    }

    #[test]
    fn a_write_is_another_step_once_the_store_ignores_its_operation_number() {
        let text = "lock L\nstore S accepts token + operation > seen\n0s B acquire\n1s B write \"a\" operation 1";
        let accepts = Some(vec![Policy::Greater, Policy::Operation]);
        let case = figure(text, Setup { accepts, ..setup(text, &["B acquire", "B write"]) });
        assert_eq!(true_count(&case.reduce(Act::Switch(Setting::Checks(Policy::Greater)))), 1);
    }

    #[test]
    fn a_later_backup_changes_the_story_only_from_its_restore_on() {
        let text =
            "lock L\nstore S\n0s drag L snapshot\n1s A acquire\n2s A write \"a\"\n21s L restore";
        let case = figure(text, setup(text, &["A write", "L restore"]));
        assert_eq!(true_count(&dragged_to(&case, 500)), 2);
        assert_eq!(true_count(&dragged_to(&case, 1_500)), 1);
    }

    #[test]
    fn playing_stops_at_the_steps_and_nowhere_else() {
        let mut figure = case().reduce(Act::Play(false));
        let mut seen = Vec::new();
        while figure.is_playing() {
            seen.push((current(&figure), is_at_end(&figure)));
            figure = figure.reduce(Act::Tick(100, false));
        }
        seen.dedup();
        assert_eq!(seen, [(Some(0), false), (Some(1), false), (Some(2), false), (Some(3), true)]);

        let again = figure.reduce(Act::ShowStep(3, true)).reduce(Act::Play(true));
        assert_eq!(current(&again), Some(0));
    }

    #[test]
    fn a_change_outdates_the_steps_from_there_on_and_a_tap_restores_them() {
        let dragged = case().reduce(Act::Grip(Gesture::Set(Ms(3_000))));
        assert_eq!(true_count(&dragged), 2);
        assert_eq!(current(&dragged.clone().reduce(Act::Step(true))), None);
        let fenced = case().reduce(Act::Switch(Setting::Checks(Policy::GreaterOrEqual)));
        assert_eq!(true_count(&fenced), 2);
        let edited = Rc::new(Rc::unwrap_or_clone(case()).retold(&LATE.replace("13s", "14s")));
        assert_eq!(true_count(&edited), 0);

        for changed in [dragged, fenced, edited] {
            let restored = changed.reduce(Act::ShowStep(2, true));
            assert_eq!(
                (restored.text(), current(&restored), true_count(&restored)),
                (LATE, Some(2), 4)
            );
        }
    }
}
