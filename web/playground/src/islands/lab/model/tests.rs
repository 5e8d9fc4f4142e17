//! Tests what each action does to the seed timeline.

use super::*;
use crate::islands::lab::action::{Action, Direction, Pull};
use fencelab::{ids::StoreId, sim::EventId, store::Policy, verdict::Outcome};
use fencelab_diagram::story::Way;
use std::assert_matches;
use yew::Reducible;

const SEED: &str = include_str!("../../../../../../tests/timelines/ok/seed.tl");

fn does(actions: impl IntoIterator<Item = Action>) -> Model {
    let mut model = Rc::new(Model::new(SEED, SEED));
    for action in actions {
        model = model.reduce(action);
    }
    Rc::unwrap_or_clone(model)
}

fn pause(model: &Model) -> HandleId {
    let pause = model.story.handles.iter().find(|it| it.kind == HandleKind::PauseEnd);
    HandleId::of(pause.expect("the seed has a pause"))
}

fn seed() -> Model {
    does([])
}

/// Drags to this time on the axis as it is in this state.
fn pull(model: &Model, to: i64, reach: Option<Ms>) -> Action {
    Action::Pull(Pull { to, end: model.axis_end(), reach })
}

fn drag_to(to: i64) -> Vec<Action> {
    let seed = seed();
    vec![Action::Grab(pause(&seed), 31_000), pull(&seed, to, Some(Ms(0)))]
}

#[test]
fn dragging_the_end_of_the_pause_changes_text_and_outcome_while_it_lasts() {
    let model = does(drag_to(6_000));
    assert!(model.text.contains("A pause 5s"));
    assert_eq!(model.story.run.outcome, Outcome::InOrder);
    assert_eq!(model.axis_end(), seed().axis_end(), "the axis stands still");
    assert!(!model.can_undo(), "nothing is committed yet");
}

#[test]
fn a_picture_stays_as_wide_while_something_is_dragged() {
    let renewals = "+500ms A renew\n".repeat(40);
    let text = format!("lock L lease 2s\nstore S\nA acquire\nA pause 30s\n{renewals}A release\n");
    let model = Rc::new(Model::new(&text, &text));
    let before = model.layout(View::whole(280.0));
    let (id, pull) = (pause(&model), pull(&model, 1_500, Some(Ms(0))));
    let model = model.reduce(Action::Grab(id, 31_000)).reduce(pull);
    let now = |model: &Model| model.layout(View::whole(280.0)).width;
    assert_eq!(now(&model), before.width);
    // The number of events has changed, so the width changes after the drag.
    assert_ne!(now(&model.reduce(Action::Drop)), before.width);
}

#[test]
fn the_axis_grows_under_a_handle_that_is_dragged_to_its_end() {
    let (seed, view) = (seed(), View::whole(720.0));
    let first = i64::from(seed.axis_end().0);
    let held = does([Action::Grab(pause(&seed), 31_000), pull(&seed, 31_000, None)]);
    assert_eq!((held.axis_end(), held.text.as_str()), (seed.axis_end(), SEED), "not yet");
    let mut model = Rc::new(held);
    for to in [first - 1_000, first - 500, first] {
        // The pointer is at the same x as `to` on the first axis.
        let x = seed.layout(view).x(Ms(u32::try_from(to).expect("a time")));
        let under_it = model.layout(view).time(x);
        let before = model.axis_end();
        let next = pull(&model, under_it, None);
        model = model.reduce(next);
        assert!(model.axis_end() > before, "{to}");
        let handle = model.story.handle(pause(&seed)).expect("it is held").at;
        let off = (model.layout(view).x(handle) - x).abs();
        assert!(off < 1.0, "{off} pixels from the pointer");
    }
    assert_eq!(model.axis_end(), Ms(4 * seed.axis_end().0));
    let next = pull(&model, 4 * 31_000, None);
    let back = model.clone().reduce(next);
    assert_eq!((back.axis_end(), back.text.as_str()), (seed.axis_end(), SEED));
    let fits = model.reduce(Action::Drop);
    assert_eq!(fits.axis_end(), fits.story.axis_end());
    assert!(fits.axis_end() > seed.axis_end());
}

#[test]
fn by_key_the_axis_grows_too_and_the_handle_stays_in_view() {
    let mut model = Rc::new(does([Action::Select(StopId::Handle(pause(&seed()))), Action::PickUp]));
    for _ in 0..3 {
        let before = model.axis_end();
        model = model.reduce(Action::ToLimit(Limit::Greatest));
        let at = model.story.handle(pause(&model)).expect("it is held").at;
        assert!(at == before && at < model.axis_end());
    }
}

#[test]
fn one_drag_is_one_undo() {
    let mut actions = drag_to(20_000);
    actions.extend(drag_to(6_000).into_iter().skip(1));
    actions.extend([Action::Drop, Action::Undo]);
    let model = does(actions);
    assert_eq!(model.text, SEED);
    assert!(!model.can_undo() && model.can_redo());
}

#[test]
fn a_cancelled_drag_leaves_nothing() {
    let model = does(drag_to(6_000).into_iter().chain([Action::Cancel]));
    assert_eq!(model.text, SEED);
    assert!(!model.can_undo() && !model.can_redo());
}

#[test]
fn a_grip_snaps_to_what_is_near_and_stops_at_its_limits() {
    let id = pause(&seed());
    let near = does([Action::Grab(id, 31_000), pull(&seed(), 10_150, Some(Ms(300)))]);
    assert_eq!(near.drag.as_ref().and_then(|drag| drag.snapped), Some(Ms(10_000)));
    assert!(near.text.contains("A pause 9s"));
    assert!(does(drag_to(-5_000)).text.contains("A pause 0s"));
    let free = does([Action::Grab(id, 31_000), pull(&seed(), 10_157, None)]);
    assert!(free.text.contains("A pause 9.157s"));
}

#[test]
fn picked_up_by_key_it_moves_and_is_one_undo() {
    let pick = Action::Select(StopId::Handle(pause(&seed())));
    let moved = [pick.clone(), Action::PickUp, Action::Nudge(-100), Action::Nudge(-1_000)];
    let model = does(moved.clone());
    assert!(model.text.contains("A pause 28.9s"));
    assert!(!model.can_undo(), "not yet committed");
    let done = Rc::new(model.clone()).reduce(Action::Drop);
    assert_eq!(done.clone().reduce(Action::Undo).text, SEED);
    assert!(!done.reduce(Action::Undo).can_undo());
    let given_up = Rc::new(model).reduce(Action::Cancel);
    assert_eq!(given_up.text, SEED);
    let least = does([pick.clone(), Action::PickUp, Action::ToLimit(Limit::Least)]);
    assert!(least.text.contains("A pause 0s"));
    let further = Rc::new(least).reduce(Action::Nudge(-100));
    assert_eq!(further.notice, Some(Notice::Stopped(HandleKind::PauseEnd, Limit::Least)));
    let beyond = does([pick, Action::PickUp, Action::Nudge(90_000_000)]);
    assert_eq!(beyond.notice, Some(Notice::Stopped(HandleKind::PauseEnd, Limit::Greatest)));
}

#[test]
fn a_line_without_a_time_gets_one_when_it_is_dragged() {
    let model = seed();
    let start = |line| HandleId { kind: HandleKind::Start, line };
    let b = model.story.parsed.text().lines().position(|line| line.contains("B acquire"));
    let b = start(u32::try_from(b.expect("B is in the seed")).expect("a small number"));
    let at = i64::from(model.story.handle(b).expect("it has a handle").at.0);
    let pull = |to| pull(&seed(), to, None);
    let model = does([Action::Grab(b, at), pull(at + 2_500), pull(at + 3_000), Action::Drop]);
    assert!(model.text.contains("14s  B acquire"), "{}", model.text);
    assert_eq!(Rc::new(model).reduce(Action::Undo).text, SEED);
}

#[test]
fn arrow_keys_walk_along_time_and_across_lanes() {
    let model = does([Action::Walk(Way::First)]);
    let mut seen = vec![model.slider.stop];
    let mut model = Rc::new(model);
    loop {
        let next = model.clone().reduce(Action::Walk(Way::Later));
        if next.slider.stop == model.slider.stop {
            break;
        }
        seen.push(next.slider.stop);
        model = next;
    }
    assert_eq!(seen.len(), model.story.stops.len(), "each stop is reached once");
    let lane =
        |model: &Model| model.slider.stop.and_then(|id| model.story.stop(id)).map(|it| it.lane);
    let down = does([Action::Walk(Way::First), Action::Walk(Way::Down)]);
    assert_ne!(lane(&down), lane(&does([Action::Walk(Way::First)])));
}

#[test]
fn an_event_that_follows_from_others_says_so() {
    let follows =
        seed().story.stops.iter().find(|it| matches!(it.id, StopId::Event(_))).map(|it| it.id);
    let focus = Action::Select(follows.expect("an expiry, say"));
    let model = does([focus.clone(), Action::PickUp, focus]);
    assert_eq!(model.notice, Some(Notice::Follows), "also where the focus comes after the key");
    assert!(model.drag.is_none());
}

/// On a slow device, a key arrives before the view shows the effect of the last one.
#[test]
fn a_key_means_what_it_means_now_and_not_in_the_picture_that_is_still_seen() {
    let key = |held: Action, rest: Action| Action::Key(Some(held.into()), Some(rest.into()));
    let left = || key(Action::Nudge(-1_000), Action::Walk(Way::Earlier));
    let space = || key(Action::Drop, Action::PickUp);
    let pause = StopId::Handle(pause(&seed()));
    let moved = does([Action::Select(pause), space(), left(), space()]);
    assert!(moved.text.contains("A pause 29s"), "{}", moved.text);
    let walked = does([Action::Select(pause), space(), space(), left()]);
    assert_eq!(walked.text, SEED);
    assert_ne!(walked.slider.stop, Some(pause));
    // The notice about the limit stays after the drop.
    let far = || key(Action::ToLimit(Limit::Least), Action::Walk(Way::First));
    let stopped = does([Action::Select(pause), space(), far(), left(), space()]);
    assert_eq!(stopped.notice, Some(Notice::Stopped(HandleKind::PauseEnd, Limit::Least)));
    // A pointer event doesn't end a drag by keyboard.
    assert!(does([Action::Select(pause), space(), Action::LetGo(pause, true)]).drag.is_some());
}

#[test]
fn a_line_can_be_repeated_and_taken_out() {
    let line = u32::try_from(SEED.lines().count()).expect("it's short");
    let added = does([Action::Type(format!("{SEED}14s B pause 2s\n")), Action::SelectLine(line)]);
    let again = Rc::new(added.clone()).reduce(Action::Duplicate);
    assert_eq!(again.text.matches("B pause 2s").count(), 2);
    let gone = Rc::new(added).reduce(Action::Delete);
    assert_eq!(gone.text, SEED);
}

#[test]
fn one_step_is_one_event() {
    let all = seed().story.run.events.len();
    let mut model = Rc::new(does([Action::Stand(Some(Ms::ZERO))]));
    let mut steps = 0;
    let first = model.stand.expect("it stands").seen;
    while model.stand.is_some() {
        model = model.reduce(Action::Step(Direction::On));
        steps += 1;
    }
    assert_eq!(first + steps - 1, all);
    let back = model.reduce(Action::Step(Direction::Back));
    assert_eq!(back.stand.map(|stand| stand.seen), Some(all));
}

#[test]
fn playing_comes_to_an_end_also_without_motion() {
    for is_stepping in [false, true] {
        let model = does([Action::Play(true), Action::Tick(5_000, is_stepping)]);
        assert!(model.is_playing() && model.stand.is_some_and(|stand| stand.at > Ms::ZERO));
        let over = Rc::new(model).reduce(Action::Tick(90_000, is_stepping));
        assert!(!over.is_playing() && over.stand.is_none());
    }
}

fn found() -> Action {
    let text = SEED.replace("pause 30s", "pause 11s");
    Action::Found(Some(Example { text, title: "The shortest".to_owned() }))
}

#[test]
fn an_example_takes_the_picture_but_never_the_text() {
    let shown = does([Action::Explore(true), found()]);
    assert!(shown.story.parsed.text().contains("pause 11s"));
    assert!(shown.text == SEED && !shown.can_undo() && !shown.takes_statements());
    for way_back in [Action::LeaveExample, Action::Explore(false)] {
        assert_eq!(Rc::new(shown.clone()).reduce(way_back).story.parsed.text(), SEED);
    }
}

#[test]
fn a_readers_run_that_already_does_the_harm_keeps_its_times() {
    let story = |pause: &str| {
        format!(
            "lock L\nstore S\n0s A acquire\n1s A pause {pause}\n2s A write \"a\"\n11s B acquire\n12s B write \"b\"\n"
        )
    };
    let shows_example = |pause| {
        let found = Action::Found(Some(Example { text: story("12s"), title: String::new() }));
        does([Action::Type(story(pause)), Action::Explore(true), found]).example.is_some()
    };
    assert_eq!(["45s", "5s"].map(shows_example), [false, true]);
}

#[test]
fn after_the_way_back_only_the_main_button_shows_an_example_again() {
    let left = does([Action::Explore(true), found(), Action::LeaveExample, found()]);
    assert_eq!(left.example, None);
    assert!(Rc::new(left).reduce(Action::Explore(true)).example.is_some());
    assert_eq!(does([found()]).example, None, "nobody has asked");
}

#[test]
fn a_proof_lasts_until_the_text_changes_or_another_answer_comes() {
    let proved = does([Action::Explore(true), Action::Found(None), Action::Proved]);
    assert!(proved.is_proved);
    for change in [Action::Type(format!("{SEED}# more")), found(), Action::Explore(false)] {
        assert!(!Rc::new(proved.clone()).reduce(change).is_proved);
    }
}

#[test]
fn an_example_that_was_taken_can_be_undone() {
    let taken = does([Action::Explore(true), found(), Action::TakeExample]);
    assert!(taken.text.contains("pause 11s") && taken.example.is_none());
    assert_eq!(Rc::new(taken).reduce(Action::Undo).text, SEED);
}

#[test]
fn a_pinned_run_is_compared_with_what_comes_after() {
    let model = does([Action::Pin(true), Action::SetPolicy(StoreId(0), Policy::Any)]);
    let found = model.difference.expect("they differ");
    let at =
        |story: &Story, id: Option<EventId>| id.and_then(|id| story.run.event(id)).map(|it| it.at);
    let pinned = model.pinned.clone().expect("it is pinned");
    assert_eq!(at(&pinned.story, found.one), Some(Ms(31_000)));
    assert_eq!(at(&model.story, found.other), Some(Ms(31_000)));
    let same = Rc::new(model).reduce(Action::Undo);
    assert_eq!(same.difference, None);
    assert!(same.reduce(Action::Pin(false)).pinned.is_none());
}

#[test]
fn flip_points_of_a_long_text_are_not_searched_for() {
    let long = format!("{SEED}# {}\n", "x".repeat(60_000));
    let model = Model::new(&long, &long);
    assert!(model.story.is_long() && model.slider.flips.is_empty());
    assert!(!seed().story.is_long() && !seed().slider.flips.is_empty());
}

#[test]
fn the_flip_points_of_the_pause_are_exact() {
    let flips: Vec<u32> = seed().slider.flips.iter().map(|flip| flip.value.0).collect();
    assert_eq!(flips, [9_000, 10_001]);
}

#[test]
fn without_a_check_the_result_of_b_is_overwritten() {
    let model = does([Action::SetPolicy(StoreId(0), Policy::Any)]);
    assert_matches!(model.story.run.outcome, Outcome::Overwritten { .. });
    assert!(model.text.contains("store S  accepts any\n"));
}

#[test]
fn a_saved_text_with_a_mistake_shows_its_other_lines() {
    let own = Model::new(SEED, "lock Mine\n0s Web acquire\n1s Web pasue 5s\n");
    assert!(!own.is_current());
    assert_eq!(own.story.cast().clients, ["Web"]);
    assert_eq!(Model::new(SEED, "SELECT 1;").story, seed().story);
}

#[test]
fn a_text_that_cannot_be_read_keeps_the_last_good_picture() {
    let model = does([Action::Type(SEED.replace("A pause", "A pasue"))]);
    assert!(!model.is_current());
    assert_eq!(model.story, seed().story);
    let fix = model.document.diagnostics()[0].fix.clone().expect("it is a slip of the hand");
    let mended = Rc::new(model).reduce(Action::Apply(fix));
    assert_eq!(mended.text, SEED);
    assert!(mended.is_current());
}

#[test]
fn typing_is_undone_as_a_whole_and_a_reset_can_be_undone() {
    let model =
        does([Action::Type(format!("{SEED}#")), Action::Type(format!("{SEED}# x")), Action::Reset]);
    assert_eq!(model.text, SEED);
    let undone = Rc::new(model).reduce(Action::Undo);
    assert_eq!(undone.text, format!("{SEED}# x"));
    assert_eq!(undone.reduce(Action::Undo).text, SEED);
}

#[test]
fn what_is_typed_is_undone_line_by_line_and_not_with_what_came_in_between() {
    let typed = |text: &str| Action::Type(format!("{SEED}{text}"));
    let lines = [typed("#"), typed("# a"), typed("# a\n"), typed("# a\n#"), typed("# a\n# b")];
    let undo = |times: usize| does(lines.clone().into_iter().chain(vec![Action::Undo; times]));
    assert_eq!(undo(1).text, format!("{SEED}# a\n"));
    assert_eq!(undo(2).text, SEED);
    let looked = [typed("# a"), Action::Stand(None), typed("# ab"), Action::Undo];
    assert_eq!(does(looked).text, format!("{SEED}# a"));
}

#[test]
fn to_undo_while_something_is_held_only_puts_it_back() {
    let id = pause(&seed());
    let start = [Action::Set(id, Ms(20_000)), Action::Grab(id, 21_000)];
    let pull = pull(&seed(), 6_000, None);
    let model = does(start.into_iter().chain([pull, Action::Undo]));
    assert!(model.text.contains("A pause 20s"), "{}", model.text);
    assert!(model.drag.is_none() && model.can_undo() && !model.can_redo());
}

/// Pressing the handle takes the focus from the number field, which then commits its value.
#[test]
fn a_number_that_is_given_while_its_grip_is_held_is_one_change() {
    let id = pause(&seed());
    let at = StopId::Handle(id);
    let given = [Action::Grab(id, 31_000), Action::Set(id, Ms(20_000)), Action::LetGo(at, true)];
    let model = does(given);
    assert!(model.text.contains("A pause 20s"));
    let back = Rc::new(model).reduce(Action::Undo);
    assert_eq!((back.text.as_str(), back.can_undo()), (SEED, false));
}

#[test]
fn texts_that_the_page_opens_in_a_row_are_one_undo() {
    let open = |text: &str| Action::Open(text.to_owned());
    let mine = format!("{SEED}# mine");
    let tried = [Action::Type(mine.clone()), open("lock A"), open("lock B"), Action::Undo];
    assert_eq!(does(tried).text, mine);
    let reset = [open("lock A"), Action::Reset, Action::Undo];
    assert_eq!(does(reset).text, "lock A");
}

#[test]
fn what_the_reader_wrote_is_remembered_until_they_write_something_else() {
    let open = |text: &str| Action::Open(text.to_owned());
    let written = |model: &Model| model.replaced.as_deref().map(str::to_owned);
    let model = does([Action::Type("lock Mine".to_owned()), open("lock A"), open("lock B")]);
    assert_eq!(written(&model).as_deref(), Some("lock Mine"));
    // After a reload.
    let again = Rc::new(Model::new(SEED, "lock B").after(written(&model)));
    let other = again.reduce(open("lock C"));
    assert_eq!(written(&other).as_deref(), Some("lock Mine"), "“lock B” wasn't theirs");
    let newer = other.reduce(Action::Type("lock Newer".to_owned())).reduce(open("lock D"));
    assert_eq!(written(&newer).as_deref(), Some("lock Newer"));
    let back = Rc::new(Model::new(SEED, "lock B").after(written(&model))).reduce(Action::Undo);
    assert_eq!(back.text, "lock Mine");
}

#[test]
fn a_program_is_run_in_turn_and_its_diagram_edits_nothing() {
    let program = include_str!("../../../../../../tests/cases/programs/cron.broken.tl");
    let model = does([
        Action::Type(program.to_owned()),
        Action::Pin(true),
        Action::PickUp,
        Action::Nudge(1_000),
        Action::Duplicate,
        Action::Delete,
        Action::Tap(fencelab::edit::taps::Tap::Wait),
    ]);
    assert_eq!((&*model.text, model.lit_line()), (program, None));
    assert_eq!(model.story.run.outcome.as_text(), "goal-missed");
    assert_eq!(model.pinned.expect("it was pinned").story.source().text(), program);
}

const LATE: &str = "lock L lease 10s\nstore S\n0s A acquire\n1s A pause 15s\n2s A write \"old\"\n11s B acquire\n13s B write \"new\"\n";

#[test]
fn the_field_the_drag_and_the_track_of_a_lease_agree() {
    let lease = HandleId { kind: HandleKind::LeaseEnd, line: 0 };
    let model = Rc::new(Model::new(LATE, LATE));
    let by_field = model.clone().reduce(Action::Set(lease, Ms(60_000)));
    let by_drag = model.reduce(Action::Grab(lease, 10_000)).reduce(Action::Nudge(50_000));
    assert_eq!(by_field.text, by_drag.text);
    assert_eq!(by_field.story.run.outcome, Outcome::InOrder);
    assert_eq!(by_field.moved_lines().iter().map(|moved| moved.line).collect::<Vec<_>>(), [5, 6]);
    assert_eq!(
        by_field.slider.flips.iter().map(|flip| flip.value.0).collect::<Vec<_>>(),
        [2_001, 13_000, 16_001]
    );
    assert_eq!(by_field.reduce(Action::Undo).moved_lines(), []);
}

#[test]
fn the_answer_for_a_number_does_not_depend_on_the_values_tried_before() {
    let model = Rc::new(Model::new(LATE, LATE));
    let id = pause(&model);
    assert_eq!(
        model.reduce(Action::Set(id, Ms::ZERO)).reduce(Action::Set(id, Ms(15_000))).text,
        LATE
    );
}

#[test]
fn a_typed_or_pasted_story_gets_the_most_useful_slider() {
    let typed = does((0..=LATE.len()).map(|end| Action::Type(LATE[..end].to_owned())));
    let pasted = does([Action::Walk(Way::First), Action::Type(LATE.to_owned())]);
    for model in [typed, pasted] {
        assert_eq!(model.slider.handle(), Some(pause(&model)));
    }

    let reworded = does([
        Action::Type(LATE.to_owned()),
        Action::SelectLine(5),
        Action::Type(LATE.replace("11s", "12s")),
    ]);
    assert_eq!(reworded.selected_line(), Some(5));
}

#[test]
fn the_track_of_a_text_with_a_goal_shows_where_that_is_missed() {
    let text = "lock L\nstore S = 1\nalways S >= 0\n0s A acquire\n1s A pause 15s drag\n2s A write -1\n11s B acquire\n12s B write -1 min 0\n";
    let model = Model::new(text, text);
    let of_figure = Slider::of(&model.story, None);
    for slider in [&model.slider, &of_figure] {
        let bands = slider.bands(&model.story, model.axis_end());
        let last = bands.last().expect("the track has bands");
        assert_eq!((last.from, last.outcome.as_text()), (Ms(12_001), "goal-missed"));
        assert_ne!(bands[0].impact(), last.impact());
    }
}

#[test]
fn a_story_that_no_time_changes_has_its_lease_selected() {
    let text = "lock L lease 8h\n0s A acquire\n8h1s B acquire\n";
    let selected = Model::new(text, text).slider.handle();
    assert_eq!(selected, Some(HandleId { kind: HandleKind::LeaseEnd, line: 0 }));
}

#[test]
fn the_slider_of_a_stuck_lock_is_its_lease() {
    let text = "lock L lease 8h\n0s A acquire\n5m A crash\n10m B acquire\n8h1s B acquire\n8h2s B work 10m\n";
    assert_eq!(
        Model::new(text, text).slider.handle(),
        Some(HandleId { kind: HandleKind::LeaseEnd, line: 0 })
    );
}

#[test]
fn the_lab_does_not_warn_of_the_order_of_lines_that_it_has_moved() {
    let text = format!("{LATE}17s A write \"older\"\n");
    let lease = HandleId { kind: HandleKind::LeaseEnd, line: 0 };
    let model = Rc::new(Model::new(&text, &text)).reduce(Action::Set(lease, Ms(60_000)));
    assert_eq!(model.document.diagnostics(), []);
    assert_eq!(Model::new("", &model.text).document.diagnostics().len(), 1);
}
