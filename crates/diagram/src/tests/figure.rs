//! Tests of a figure's state: what can be dragged and switched, and what that changes.

mod pictures;

use crate::{
    controls::{Act, Figure, Fix, Gesture, NOTHING, Setting, Setup},
    story::{HandleId, Narration, Playback, Revealed, Story, is_one_run, one_run_comment},
    words::to_drag,
};
use fencelab::{edit::drag::HandleKind, store::Policy, time::Ms, wording::Lang};
use std::rc::Rc;

const FIRST: &str = "lock L  lease 10s  tokens from 41\nstore S  accepts any\n\n0s   A acquire\n1s   A pause 7s\n\
                     2s   A write \"A\"\n11s  B acquire\n12s  B write \"B\"\n";

const UNCHECKED: Setting = Setting::Checks(Policy::Any);
const CHECKS: Setting = Setting::Checks(Policy::GreaterOrEqual);

fn figure(text: &str) -> Rc<Figure> {
    Rc::new(Figure::new(text, Rc::default()))
}

fn after(figure: Rc<Figure>, acts: &[Act]) -> Rc<Figure> {
    acts.iter().fold(figure, |figure, act| figure.reduce(*act))
}

fn outcome(figure: &Figure) -> &'static str {
    figure.story.run.outcome.as_text()
}

#[test]
fn the_handle_is_the_first_pause_that_matters() {
    let text = FIRST.replace("0s   A acquire", "0s   C pause 1s\n0s   A acquire");
    let found = figure(&text);
    let handle = found.handle().expect("there is one");
    assert_eq!((handle.kind, handle.line), (HandleKind::PauseEnd, 5));
}

#[test]
fn a_write_at_the_end_of_a_pause_is_in_time_once_that_pause_is_short() {
    let late =
        figure(&format!("{}16s A write \"A\"", FIRST.replace("7s\n2s   A write \"A\"", "15s")));
    assert_eq!(outcome(&late), "overwritten");
    let short = after(late, &[Act::Grip(Gesture::Set(Ms(1_000)))]);
    assert!(short.text().ends_with("\n2s A write \"A\""), "{}", short.text());
    assert_eq!(short.story.run.outcome, short.slider.flips[0].before);
    assert_ne!(outcome(&short), "overwritten");
}

#[test]
fn a_note_on_the_deciding_line_is_outdated_once_the_story_ends_otherwise() {
    let late = figure(&FIRST.replace("7s", "15s"));
    assert_eq!((outcome(&late), late.outdated_from()), ("overwritten", None));
    let later = after(late.clone(), &[Act::Grip(Gesture::Set(Ms(16_000)))]);
    assert_eq!(later.outdated_from(), None);
    let short = after(late.clone(), &[Act::Grip(Gesture::Set(Ms(1_000)))]);
    assert_eq!(short.outdated_from(), Some(4), "the pause's own note");
    assert_eq!(after(late, &[Act::Switch(CHECKS)]).outdated_from(), Some(5));
}

#[test]
fn a_note_is_outdated_on_a_step_that_is_moved_or_gets_another_answer() {
    let narration = "lock L lease 30s\nstore S = 0\n0s A acquire\n2s drag L failover losing 3s\n4s B acquire\n\
                 5s A write +1 key \"k\"\n6s B check then write +1 key \"k\"";
    let later = [Act::Grip(Gesture::Set(Ms(8_000)))];
    assert_eq!(after(figure(narration), &later).outdated_from(), Some(3));
    let slow = "lock L lease 3s drag\nstore S = 0\n0s A acquire\n4s B acquire\n\
                5s A write +1 key \"k\"\n6s B check then write +1 key \"k\"";
    assert_eq!(after(figure(slow), &later).outdated_from(), Some(3));
}

#[test]
fn a_crash_is_not_called_a_pause() {
    for (crash, line, who) in [("A crash 5s", 2, "A"), ("L node 3 crash 5s", 2, "node 3")] {
        let handle = Some(HandleId { kind: HandleKind::PauseEnd, line });
        let text = format!("lock L  on 5 nodes\n0s A acquire\n1s {crash}");
        let figure = Figure::new(&text, Rc::new(Setup { handle, ..Setup::default() }));
        let handle = figure.handle().expect("there is one");
        let said = to_drag(handle, figure.story.timeline(), Lang::En);
        assert_eq!(said, format!("Drag the moment at which {who} restarts after its crash."));
        assert!(figure.spoken_value(handle, Lang::En).starts_with("down for 5"));
    }
}

#[test]
fn the_track_ends_at_a_whole_step() {
    let at_end = after(figure(FIRST), &[Act::Grip(Gesture::Set(Ms::FOREVER))]);
    let value = at_end.handle().expect("there is one").value;
    assert!(value > Ms(12_000) && value.0.is_multiple_of(at_end.step()), "{value}");
}

#[test]
fn an_author_can_choose_that_nothing_is_dragged() {
    let setup = Setup { handle: Some(NOTHING), ..Setup::default() };
    assert_eq!(Figure::new(FIRST, Rc::new(setup)).handle(), None);
}

#[test]
fn dragging_changes_the_outcome_and_never_the_axis() {
    let start = figure(FIRST);
    let end = start.end;
    assert_eq!(outcome(&start), "in-order");
    let at = i64::from(start.handle().expect("there is one").at.0);
    let late = after(start, &[Act::Grip(Gesture::Grab(at)), Act::Grip(Gesture::Pull(14_020))]);
    assert_eq!((outcome(&late), late.end), ("overwritten", end));
    assert!(late.text().contains("pause 13s"), "{}", late.text());
    let far = after(late, &[Act::Grip(Gesture::Pull(999_999)), Act::Grip(Gesture::Drop)]);
    assert!(far.story.run.messages.iter().all(|it| it.until < end), "what happens is on the axis");
    assert_eq!(after(far, &[Act::Reset]).text(), FIRST);
}

#[test]
fn a_rule_keeps_the_readers_number() {
    let start = figure(FIRST);
    let switch = start.switch.clone().expect("there is one");
    assert_eq!(switch.policies, [Policy::Any, Policy::GreaterOrEqual]);
    let on = after(start, &[Act::Grip(Gesture::Set(Ms(13_000))), Act::Switch(CHECKS)]);
    assert_eq!(outcome(&on), "late-refused");
    assert_eq!(outcome(&after(on, &[Act::Switch(UNCHECKED)])), "overwritten");
}

#[test]
fn the_axis_has_room_for_a_number_that_the_reader_has_left() {
    let left = Figure::new(FIRST, Rc::default()).left_at(Some(&FIRST.replace("7s", "40s")));
    let handle = left.handle().expect("there is one");
    assert!(handle.value <= left.limits(handle).1, "{}", left.end);
}

/// The problem is that A writes late. The solution is another text, whose handle is on another line.
#[test]
fn the_switch_can_show_a_solution_with_the_readers_number() {
    let text = format!("# So it works.\n{}", FIRST.replace("accepts any", "accepts token > seen"));
    let id = |line| Some(HandleId { kind: HandleKind::PauseEnd, line });
    let fix = Some(Fix { label: "check".to_owned(), text, handle: id(5), has_own_slider: false });
    let setup = Rc::new(Setup { handle: id(4), fix, ..Setup::default() });
    let start = Rc::new(Figure::new(FIRST, setup.clone()));
    let late = after(start, &[Act::Grip(Gesture::Set(Ms(13_000)))]);
    assert_eq!((outcome(&late), late.setting()), ("overwritten", Some(Setting::Fixed(false))));
    let solved = after(late.clone(), &[Act::Switch(Setting::Fixed(true))]);
    assert_eq!(outcome(&solved), "late-refused");
    assert!(solved.text().contains("pause 13s"), "{}", solved.text());
    let left = Figure::new(FIRST, setup).left_at(Some(solved.text()));
    assert_eq!(left.setting(), Some(Setting::Fixed(true)), "it's found in the text");
    let early = after(solved, &[Act::Grip(Gesture::Set(Ms(2_000)))]);
    let back =
        after(early, &[Act::Switch(Setting::Fixed(false)), Act::Grip(Gesture::Set(Ms(13_000)))]);
    assert_eq!(back.text(), late.text());
}

#[test]
fn a_store_whose_check_changes_nothing_has_no_switch() {
    assert_eq!(
        figure("lock L\nstore S  accepts any\n\n0s  A acquire\n1s  A write \"a\"\n").switch,
        None
    );
    let chosen = Setup { accepts: Some(Vec::new()), ..Setup::default() };
    assert_eq!(Figure::new(FIRST, Rc::new(chosen)).switch, None, "nor one whose author wants none");
}

#[test]
fn its_names_are_used_in_sentences_and_not_in_the_text() {
    let names = vec![("S".to_owned(), "the database".to_owned())];
    let figure = Figure::new(FIRST, Rc::new(Setup { names, ..Setup::default() }));
    assert_eq!(figure.story.cast().stores, ["the database"]);
    assert_eq!(figure.text(), FIRST);
}

#[test]
fn playing_stops_at_each_event_that_matters_and_ends() {
    let figure = figure(FIRST);
    let run = &figure.story.run;
    let narration = Narration { run, steps: &[] };
    let played = |is_stepping| {
        let next = move |from: &Playback| Playback::play(Some(*from), narration, 33, is_stepping);
        std::iter::successors(Playback::play(None, narration, 0, is_stepping), next)
            .collect::<Vec<_>>()
    };
    let frames: Vec<_> = played(false).into_iter().map(|playback| playback.frame).collect();
    assert!(frames.len() < 600, "{}", frames.len());
    assert!(
        frames.windows(2).all(|pair| pair[0].now <= pair[1].now && pair[0].told <= pair[1].told)
    );
    for message in &run.messages {
        let answer = message.answered.expect("it has one").index();
        let travels = frames.iter().filter(|frame| frame.told == answer && frame.travelled > 0.0);
        let is_read = frames.iter().filter(|frame| frame.told == answer + 1);
        assert!(travels.count() > 10 && is_read.count() > 45, "{}", message.until);
    }
    let mut steps: Vec<u32> = played(true).iter().map(|playback| playback.frame.now.0).collect();
    steps.dedup();
    assert_eq!(steps, [0, 1_000, 8_000, 10_000, 11_000, 12_000]);
}

#[test]
fn steps_visit_each_stop_and_playing_goes_on_from_there() {
    let now = |figure: &Figure| figure.playing.map(|it| it.frame.now.0);
    let stepped = |count| after(figure(FIRST), &vec![Act::Step(false); count]);
    let moments: Vec<u32> = (1..20).map_while(|count| now(&stepped(count))).collect();
    assert_eq!(moments, [0, 1_000, 8_000, 8_000, 10_000, 11_000, 12_000]);
    let on = after(stepped(5), &[Act::Play(false)]);
    assert_eq!(now(&on), Some(10_000));
    assert_eq!(after(on.clone(), &[Act::Pause, Act::Play(false)]).playing, on.playing);
}

#[test]
fn a_timer_that_fires_late_undoes_nothing_that_the_reader_did() {
    let tick = Act::Tick(33, false);
    let playing = after(figure(FIRST), &[Act::Play(false), tick]);
    assert_ne!(after(playing.clone(), &[tick]).playing, playing.playing);
    for act in [Act::Pause, Act::Stop, Act::Step(false), Act::Reset, Act::Switch(CHECKS)] {
        let stopped = after(playing.clone(), &[act]);
        assert!(!stopped.is_playing(), "{act:?}");
        assert_eq!(after(stopped.clone(), &[tick]).playing, stopped.playing, "{act:?}");
    }
    assert_eq!(after(playing.clone(), &[Act::Reveal]).playing, playing.playing);
}

#[test]
fn a_name_from_the_text_keeps_its_small_letter() {
    let story =
        Story::with_names("lock L\npod-a acquire\nB acquire", &[("B".into(), "the job".into())]);
    for (sentence, lang, expected) in [
        ("pod-a wrote", Lang::En, "pod-a wrote"),
        ("the job wrote", Lang::En, "The job wrote"),
        ("the job写入", Lang::Zh, "the job写入"),
    ] {
        assert_eq!(story.capitalised(sentence.to_owned(), lang), expected);
    }
}

#[test]
fn events_mention_tokens_only_where_the_picture_draws_them() {
    let plain = "lock L  lease 10s\nstore S  accepts any\n0s A acquire\n1s A renew\n\
                 2s A write \"A\" key \"k\" delay 1s\n4s A crash 2s\n12s B acquire\n";
    let fenced = plain.replace("accepts any", "accepts token > seen");
    for (lang, token, key) in
        [(Lang::En, "token", "(key “k”)"), (Lang::Zh, "令牌", "（幂等键“k”）")]
    {
        assert!(!narration(plain, lang).contains(token), "{}", narration(plain, lang));
        assert!(narration(plain, lang).contains(key));
        assert!(narration(&fenced, lang).contains(token));
    }
}

fn narration(text: &str, lang: Lang) -> String {
    let story = &figure(text).story;
    story.run.events.iter().map(|event| story.event_sentence(event, lang)).collect()
}

#[test]
fn a_race_of_milliseconds_fills_its_axis() {
    let race = "lock L\nstore S = 9\n0ms A acquire\n1ms A read\n2ms B read\n10ms A write -1 from read\n12ms B write -1 from read";
    let figure = Figure::new(race, Rc::default());
    assert!(figure.end < Ms(30) && figure.step() == 1, "{}", figure.end);
}

#[test]
fn after_a_guess_it_goes_on_from_the_deciding_event_and_a_drag_ends_that() {
    let late = Figure::new(&FIRST.replace("7s", "18s"), Rc::default());
    let deciding = late.story.run.messages[0].answered;
    let asked = Rc::new(late.asked_at(deciding));
    let next = after(asked.clone(), &[Act::Reveal]);
    assert_eq!(next.revealed, deciding.map(Revealed::UpTo));
    let ended = after(next, &[Act::Reveal, Act::Reveal]);
    assert_eq!(ended.revealed, Some(Revealed::All));
    assert_eq!(Revealed::All.spotlight(&ended.story), ended.story.run.messages[1].answered);
    assert_eq!(after(asked, &[Act::Grip(Gesture::Set(Ms(2_000)))]).revealed, None);
}

#[test]
fn an_authors_sentence_is_not_said_of_a_text_from_the_lab() {
    let sentences = vec![("in-order".to_owned(), "B's price stays.".to_owned())];
    let figure = Figure::new(FIRST, Rc::new(Setup { sentences, ..Setup::default() }));
    assert_eq!(figure.sentence(Lang::En), "B's price stays.");
    let edited = figure.left_at(Some(&FIRST.replace("write \"B\"", "write \"C\"")));
    assert!(edited.sentence(Lang::En).starts_with("Only the current lock holder"));
}

#[test]
fn a_question_about_a_slider_is_not_asked_without_one() {
    let text = "ask \"How long?\"\nstore S\n0s A write \"a\"\n1s A pause 5s drag";
    let task = figure(text).task(Lang::En);
    assert_eq!(task.authors, "How long?");
    assert!(task.ours.starts_with("Drag ") && task.text().ends_with(". How long?"));

    let setup = Rc::new(Setup { handle: Some(NOTHING), ..Setup::default() });
    assert!(!Figure::new(text, setup).task(Lang::En).text().contains("How long?"));
}

#[test]
fn a_shared_run_is_recognised_by_each_comment_that_the_lab_has_written() {
    let earlier = [
        "# One run of a program, which a figure can't change",
        "# 这是程序的一次运行，只能播放，不能改",
    ];
    for comment in earlier.into_iter().chain(Lang::ALL.map(one_run_comment)) {
        assert!(is_one_run(&format!("{comment}\n{FIRST}")), "{comment}");
    }
    assert!(!is_one_run(&format!("# One run of a programme\n{FIRST}")));
}

#[test]
fn an_edited_story_says_so_and_no_slider_starts_a_job_before_its_request() {
    let text = "lock L lease 30s\n0s A acquire\n0s A work 20s\n8s B acquire\n8s B work 20s\n";
    let retold = Rc::new(Figure::new(FIRST, Rc::default()).retold(text));
    assert!(retold.task(Lang::En).ours.starts_with("You've edited"));

    let dragged = after(retold.clone(), &[Act::Grip(Gesture::Set(Ms(7_000)))]);
    assert!(dragged.story.run.starts[2] <= dragged.story.run.starts[3], "{}", dragged.text());
    assert_eq!(after(retold, &[Act::Reset]).text(), FIRST);
}

#[test]
fn an_edit_that_makes_a_worker_ask_too_early_gets_no_verdict() {
    let early = FIRST.replace("11s", "5s");
    let retold = Figure::new(FIRST, Rc::default()).retold(&early);
    assert!(retold.sentence(Lang::En).starts_with("B is denied the lock"));
    assert_eq!(figure(&early).new_denial(Lang::En), None);
}
