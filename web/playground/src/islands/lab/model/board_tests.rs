//! The lab's board as a model: whatever a reader does, it shows a fresh run of the text, and no draft is lost.

use super::Model;
use crate::{
    explorer::Example,
    islands::lab::{
        LabProps,
        action::Action,
        autosave::{Autosave, first_model},
    },
    opener::{DraftWriter, LabPage},
    ui::storage::Area,
};
use fencelab::{
    edit::taps::{Tap, WorkerAction},
    ids::{ClientId, LockId},
    time::Ms,
    timeline::parse,
    wording::Lang,
};
use fencelab_diagram::{
    controls::Slider,
    layout::View,
    paint::{self, Canvas},
    story::Reveal,
    svg,
};
use fencelab_lesson::record::key;
use std::{cell::RefCell, rc::Rc};
use yew::Reducible;

const START: &str = include_str!("../../../../../../lessons/lab/start.en.tl");

/// One browser tab, with the model and the autosave wired as in `LabIsland`.
struct Tab {
    model: Rc<Model>,
    autosave: Autosave,
    writer: Rc<RefCell<DraftWriter>>,
}

impl Tab {
    fn open() -> Self {
        let props =
            LabProps { cases: Some(Rc::default()), ..LabProps::new("lab", "lab", START, Lang::En) };
        let model = first_model(&props);
        let writer =
            Rc::new(RefCell::new(DraftWriter::new(LabPage::Timeline, vec![props.text.clone()])));
        let autosave = Autosave::new(&props, &model, writer.clone());
        Self { model: Rc::new(model), autosave, writer }
    }

    fn reload(&mut self) {
        self.writer.borrow_mut().park();
        *self = Self::open();
    }

    fn act(&mut self, action: Action) {
        self.autosave.prepare(&action);
        self.model = self.model.clone().reduce(action);
        self.autosave.follow(&self.model);
    }

    fn allowed_taps(&self) -> Vec<Tap> {
        let shown = self.model.shown_story();
        let taps = shown.taps();
        let mut all =
            vec![Tap::Wait, Tap::UntilExpiry, Tap::AddWorker, Tap::Lease(LockId(0), Ms(5_000))];
        for (worker, name) in (0..).map(ClientId).zip(taps.workers()) {
            let actions =
                [taps.actions(worker), taps.actions(worker), taps.rare_actions(worker)].concat();
            all.extend(actions.into_iter().map(|action| Tap::Worker(name.clone(), action)));
            all.push(Tap::RemoveWorker(name.clone()));
        }
        all.retain(|tap| taps.allows(tap));
        all
    }
}

fn drafts() -> Vec<String> {
    let entries = Area::Browser.entries(|key| key::time_of_draft(LabPage::Timeline, key).is_some());
    entries.into_iter().map(|(_, text)| text).collect()
}

/// The picture and every sentence of a story.
fn drawn_and_told(model: &Model) -> String {
    let story = &model.story;
    let layout = model.layout(View::whole(720.0));
    let slider = Slider::default();
    let picture = paint::view(&Canvas::new(story, &slider, &layout, Lang::En, Reveal::All));
    let events: String =
        story.run.events.iter().map(|event| story.event_sentence(event, Lang::En)).collect();
    [svg::markup(&picture), story.sentence(Lang::En), events].concat()
}

/// The boxes and the sentence are drawn from the run and the position alone.
#[track_caller]
fn assert_as_fresh(model: &Model) {
    let text = &model.text;
    let fresh = Model::new(START, text);
    assert!(model.is_current(), "{text}");
    assert_eq!(model.position(), fresh.position(), "{text}");
    assert_eq!(model.story.run.events, fresh.story.run.events, "{text}");

    let shown = drawn_and_told(model);
    assert_eq!(shown, drawn_and_told(&fresh), "{text}");
    let has_day = ["86400s", "8639", "24h"].iter().any(|day| shown.contains(day));
    assert!(!has_day, "an open end has no time:\n{text}\n{shown}");
}

#[test]
fn after_any_taps_typing_undo_and_reloads_the_board_is_the_texts_and_no_draft_is_lost() {
    for seed in 1..=12_u64 {
        Area::Browser.clear();
        Area::Tab.clear();
        let mut state = seed;
        let mut below = |count: usize| {
            state = state
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1_442_695_040_888_963_407);
            usize::try_from(state >> 33).expect("it has 31 bits") % count
        };

        let mut tab = Tab::open();
        let mut is_own_work = false;
        let mut put_aside: Vec<String> = Vec::new();
        for _ in 0..30 {
            let before = tab.model.text.clone();
            let was_draft = drafts().contains(&before);
            let choice = below(16);
            match choice {
                0 | 1 => tab.act(Action::StartOver),
                2 => {
                    tab.act(Action::Follow(before.replace("accepts any", "accepts token >= seen")))
                }
                3 => tab.act(Action::Undo),
                4 => {
                    tab.reload();
                    assert_eq!(tab.model.text, before);
                    // The reader goes on with this draft.
                    put_aside.retain(|text| *text != before);
                }
                5 => {
                    let later = tab.model.position().at.plus(Ms(2_000));
                    tab.act(Action::Type(format!("{before}{later} Database snapshot\n")));
                }
                _ => {
                    let taps = tab.allowed_taps();
                    tab.act(Action::Tap(taps[below(taps.len())].clone()));
                }
            }

            if tab.model.text != before {
                let is_put_aside = choice <= 1 || (choice == 2 && is_own_work);
                if is_put_aside && was_draft {
                    put_aside.push(before);
                }
                is_own_work = choice >= 5;
            }
            assert_as_fresh(&tab.model);
            let drafts = drafts();
            assert!(
                !is_own_work || drafts.contains(&tab.model.text),
                "seed {seed}:\n{}",
                tab.model.text
            );
            for text in &put_aside {
                assert!(drafts.contains(text), "seed {seed} has lost this draft:\n{text}");
            }
        }
    }
}

#[test]
fn a_step_after_a_wait_and_a_reload_comes_after_that_wait() {
    let by = |name: &str, action| Action::Tap(Tap::Worker(name.to_owned(), action));
    let mut tab = Tab::open();
    for action in
        [Action::StartOver, by("A", WorkerAction::Acquire(LockId(0))), by("A", WorkerAction::Pause)]
    {
        tab.act(action);
    }
    for _ in 0..11 {
        tab.act(Action::Tap(Tap::Wait));
    }

    tab.reload();
    tab.act(by("B", WorkerAction::Acquire(LockId(0))));
    assert!(
        tab.model.text.ends_with("1s  A pause\n13s B acquire\nnow 13s\n"),
        "{}",
        tab.model.text
    );
    assert_eq!(parse(&tab.model.text).diagnostics, []);
}

#[test]
fn starting_over_keeps_the_fixed_story_and_makes_no_draft_of_its_own() {
    let mut tab = Tab::open();
    tab.act(Action::Tap(Tap::Wait));
    let tapped = tab.model.text.clone();
    let fixed = tapped.replace("accepts any", "accepts token >= seen");
    tab.act(Action::Follow(fixed.clone()));
    tab.act(Action::StartOver);
    assert_eq!(drafts(), [tapped, fixed]);
}

#[test]
fn the_example_of_a_link_outlasts_the_first_answer() {
    let example = |pause: &str| Example { text: START.replace("18s", pause), title: String::new() };
    let model = Rc::new(Model::new(START, START).on_example(example("20s")));
    assert!(model.is_exploring && model.story.parsed.text().contains("pause 20s"));

    let answered = model.reduce(Action::Found(Some(example("11s"))));
    assert!(answered.story.parsed.text().contains("pause 20s"));
    let answered_again = answered.reduce(Action::Found(Some(example("12s"))));
    assert!(answered_again.story.parsed.text().contains("pause 12s"));
}
