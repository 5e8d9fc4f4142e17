//! Tests stories that are told by tapping: each tap becomes a line, and the machines show what the simulator has.

use fencelab::{
    Run,
    edit::taps::{Position, Tap, Taps, WorkerAction, only_scene, without_steps},
    ids::{ClientId, LockId, RowId, StoreId},
    sim::{Event, Moment, next_tokens},
    time::Ms,
    timeline::{Parsed, format, parse},
    token::Token,
    wording::{self, Lang},
};

const SCENE: &str = "lock L  lease 10s  tokens from 41\nstore S\n";
const ACQUIRE: WorkerAction = WorkerAction::Acquire(LockId(0));
const RELEASE: WorkerAction = WorkerAction::Release(LockId(0));
const WRITE: WorkerAction = WorkerAction::Write(StoreId(0), RowId(0));
const READ: WorkerAction = WorkerAction::Read(StoreId(0), RowId(0));
const PAUSE: WorkerAction = WorkerAction::Pause;
const WAKE: WorkerAction = WorkerAction::Wake;

fn by(worker: &str, action: WorkerAction) -> Tap {
    Tap::Worker(worker.to_owned(), action)
}

struct Story {
    parsed: Parsed,
    run: Run,
    position: Position,
    earlier: Option<Parsed>,
}

impl Story {
    fn new(text: &str) -> Self {
        let parsed = parse(text);
        assert!(parsed.is_readable(), "{text}\n{:?}", parsed.diagnostics);
        let run = fencelab::run(&parsed.timeline);
        Self { position: Position::of(&parsed, &run), parsed, run, earlier: None }
    }

    fn taps(&self) -> Taps<'_> {
        Taps::new(
            &self.parsed,
            &self.run,
            self.position,
            self.earlier.as_ref().map(|earlier| &earlier.timeline),
        )
    }

    fn after(mut self, taps: &[Tap]) -> Self {
        for tap in taps {
            let tapped = self.taps().apply(tap).expect("the tap is allowed");
            let next = Self::new(&tapped.text);
            let position = tapped.midway.map_or(next.position, |at| Position::at(&next.run, at));
            self = Self { position, earlier: self.earlier, ..next };
        }
        self
    }

    fn cleared(self) -> Self {
        let cleared = Self::new(&without_steps(&self.parsed));
        Self { earlier: Some(self.parsed), ..cleared }
    }

    fn steps(&self) -> Vec<String> {
        let lines = self.parsed.timeline.lines.iter();
        let lines = lines.map(|line| self.parsed.whole_line(line.number).of(self.parsed.text()));
        lines.map(|line| Vec::from_iter(line.split_whitespace()).join(" ")).collect()
    }

    fn next_token(&self) -> Option<Token> {
        next_tokens(&self.parsed.timeline, &self.run.events, self.position.seen)[0]
    }
}

#[test]
fn seven_taps_lose_a_write() {
    let story = Story::new(SCENE).after(&[
        by("A", ACQUIRE),
        by("A", PAUSE),
        Tap::UntilExpiry,
        by("B", ACQUIRE),
        by("B", WRITE),
        by("A", WAKE),
        by("A", WRITE),
    ]);
    let expected = [
        "0s A acquire",
        "1s A pause 12s",
        "10s lease expires",
        "11s B acquire",
        "12s B write \"b1\"",
        "13s A resumes",
        "14s A write \"a1\"",
    ];
    assert_eq!(story.steps(), expected);
    assert_eq!(story.run.outcome.as_text(), "overwritten");
    assert_eq!(story.next_token(), Some(Token(43)));
}

#[test]
fn a_pause_lasts_until_wake_whatever_is_tapped_or_typed() {
    let story =
        Story::new(SCENE).after(&[by("A", ACQUIRE), by("A", PAUSE)]).after(&vec![Tap::Wait; 30]);
    assert_eq!(story.parsed.text(), format!("{SCENE}\n0s  A acquire\n1s  A pause\nnow 31s\n"));
    assert_eq!(format(story.parsed.text()).lines().last(), Some("now 31s"));
    assert!(!story.taps().allows(&by("A", WRITE)) && !story.taps().allows(&Tap::UntilExpiry));

    let typed = Story::new(&format!("{}90s B acquire", story.parsed.text()));
    assert_eq!(typed.position.at, Ms(90_000));
    assert!(typed.taps().allows(&by("A", WAKE)));
    assert_eq!(typed.run.end, Ms(100_000), "an open pause doesn't make the run last a day");

    let story = story.after(&[by("A", WAKE)]);
    assert_eq!(story.steps()[1..], ["1s A pause 31s", "32s A resumes"]);
}

#[test]
fn a_pause_without_a_length_ends_when_its_worker_resumes() {
    let ends = |steps: &str| {
        let story =
            Story::new(&format!("{SCENE}0s A acquire\n1s A pause\n2s A write \"a\"\n{steps}"));
        assert!(story.run.all_passed(), "{steps}");
        Vec::from_iter(story.run.pauses.iter().map(|pause| pause.until))
    };
    assert_eq!(ends("expect S empty"), [Ms::MAX]);
    assert_eq!(ends("20s A resumes\nexpect S = \"a\""), [Ms(20_000)]);
    let crashes = "5s A crash\n8s A restarts\n9s A pause\n12s A resumes\nexpect S empty";
    assert_eq!(ends(crashes), [Ms(5_000), Ms(8_000), Ms(12_000)]);
    assert!(!fencelab::program::Document::parse("lock L\nworker A:\n  wait\n").is_readable());
}

#[test]
fn a_client_may_be_called_now() {
    let story = Story::new("lock L\nnow acquire\nnow 5s");
    assert_eq!((story.taps().workers()[0].as_str(), story.position.at), ("now", Ms(5_000)));
}

#[test]
fn a_paused_worker_crashes_and_stays_down_until_it_restarts() {
    let story =
        Story::new(SCENE).after(&[by("A", ACQUIRE), by("A", PAUSE), by("A", WorkerAction::Crash)]);
    let story = story.after(&[Tap::UntilExpiry, by("B", ACQUIRE)]);
    assert_eq!(story.taps().actions(ClientId(0))[2], WorkerAction::Restart);

    let story = story.after(&[by("A", WorkerAction::Restart)]);
    let expected =
        ["1s A pause", "2s A crash 10s", "10s lease expires", "11s B acquire", "12s A restarts"];
    assert_eq!(story.steps()[1..], expected);
    assert!(!story.taps().allows(&by("A", WRITE)), "it has forgotten its token");

    let keeps = Story::new("lock L\nA acquire\nA crash keeps token")
        .after(&[by("A", WorkerAction::Restart)]);
    assert_eq!(keeps.steps()[1], "A crash 1s keeps token");
}

#[test]
fn a_slow_write_arrives_only_when_time_gets_there() {
    let slowly = WorkerAction::WriteSlowly(StoreId(0), RowId(0));
    let story = Story::new(SCENE).after(&[by("A", ACQUIRE), by("A", slowly)]);
    assert_eq!(story.position.at, Ms(1_000));
    let story = story.after(&[Tap::UntilExpiry, by("B", ACQUIRE), by("B", WRITE)]);
    assert_eq!((story.position.at, story.run.outcome.as_text()), (Ms(12_000), "overwritten"));
}

#[test]
fn a_new_worker_is_named_as_the_author_would() {
    for (names, new) in [
        ("client A\nclient B", "C"),
        ("", "C"),
        ("\"Client 1\" acquire", "Client 2"),
        ("web-01 acquire\nweb-02 acquire", "web-03"),
        ("客户端甲 acquire\n客户端乙 acquire", "客户端丙"),
        ("\"Worker A\" acquire", "Worker B"),
        ("Alice acquire\nBob acquire", "A"),
    ] {
        let story = Story::new(&format!("{SCENE}{names}"));
        let mut expected = story.taps().workers().to_vec();
        expected.push(new.to_owned());
        assert_eq!(story.after(&[Tap::AddWorker]).taps().workers(), expected);
    }

    let chinese = Story::new(&format!("{SCENE}client 客户端1\nclient 客户端2"));
    assert_eq!(chinese.taps().value(ClientId(1), StoreId(0), RowId(0)), "b1");
    let alone =
        Story { earlier: Some(parse(&format!("{SCENE}client \"Client 1\""))), ..Story::new(SCENE) };
    assert_eq!(alone.taps().workers(), ["Client 1"]);
}

#[test]
fn a_removed_worker_takes_its_lines_along() {
    let remove = |name: &str| Tap::RemoveWorker(name.to_owned());
    let story = Story::new(SCENE).after(&[
        Tap::AddWorker,
        by("C", ACQUIRE),
        Tap::UntilExpiry,
        by("A", ACQUIRE),
    ]);
    let story =
        Story::new(&format!("{}expect C doubts\n", story.parsed.text())).after(&[remove("C")]);
    assert_eq!(
        story.parsed.text(),
        format!("{SCENE}client A\nclient B\n\n11s A acquire\nnow 11s\n")
    );
    assert!(!story.taps().allows(&remove("B")), "a story needs two");
}

#[test]
fn a_longer_lease_moves_the_steps_that_waited_for_it() {
    let longer = [Tap::Lease(LockId(0), Ms(30_000))];
    let story = Story::new(SCENE)
        .after(&[by("A", ACQUIRE), Tap::UntilExpiry, by("B", ACQUIRE)])
        .after(&longer);
    assert_eq!(story.steps(), ["0s A acquire", "30s lease expires", "31s B acquire"]);
    assert_eq!(story.position.at, Ms(31_000));
    let shorter = story.after(&[Tap::Wait, Tap::Lease(LockId(0), Ms(5_000))]);
    assert!(shorter.parsed.text().ends_with("B acquire\nnow 7s\n"), "{}", shorter.parsed.text());
    assert_eq!(
        Story::new("lock L # mine").after(&longer).parsed.text(),
        "lock L  lease 30s # mine"
    );
}

#[test]
fn a_new_story_has_neither_the_time_nor_the_title_of_the_last() {
    let text = format!("title \"Lost\"\n# A is late.\n{SCENE}A acquire # first\nnow 5s\n");
    assert_eq!(only_scene(&parse(&text)), format!("{SCENE}client A\n"));
    assert_eq!(
        without_steps(&parse(&text)),
        format!("title \"Lost\"\n# A is late.\n{SCENE}client A\n")
    );
}

#[test]
fn a_typed_story_goes_on_after_its_last_step_with_its_own_values() {
    let typed = format!(
        "{SCENE}A acquire\nA pause 30s\nA write \"price 90\" delay 2s\nexpect S = \"price 90\""
    );
    let story = Story::new(&typed).after(&[by("B", ACQUIRE), by("A", WRITE)]);
    assert_eq!(story.steps()[3..], ["34s B acquire", "35s A write \"price 90\""]);
}

#[test]
fn a_tap_in_the_middle_moves_no_other_line_and_wake_cuts_a_pause_short() {
    let mut story = Story::new(&format!(
        "{SCENE}0s A acquire\n1s A pause 30s\n2s A write \"a\"\n20s B acquire"
    ));
    story.position = Position::at(&story.run, Ms(4_000));
    let story = story.after(&[Tap::Wait, by("A", WAKE), by("A", RELEASE)]);
    assert_eq!(
        story.steps()[1..],
        ["1s A pause 5s", "2s A write \"a\"", "7s A release", "20s B acquire"]
    );
}

#[test]
fn a_cleared_story_keeps_its_workers_and_what_they_write() {
    let text = "store Stock rows x = 5 y\n\"pod 1\" read row x\n\"pod 1\" write -1 row x from read\npod2 read row x\n\
                expect Stock row x = \"4\"\nalways Stock row x >= 0";
    let story = Story::new(text).cleared();
    assert_eq!(story.taps().workers(), ["pod 1", "pod2"]);
    assert_eq!((story.parsed.timeline.expects.len(), story.parsed.timeline.goals.len()), (0, 1));

    let [read, _, write, _, pause] = story.taps().actions(ClientId(1))[..] else {
        unreachable!("there are two rows, and no lock")
    };
    assert_eq!(pause, PAUSE);
    let story = story.after(&[by("pod2", read), by("pod2", write)]);
    assert_eq!(story.steps(), ["0s pod2 read row x", "1s pod2 write -1 row x from read"]);
}

#[test]
fn a_worker_writes_only_once_it_has_had_the_lock() {
    let story = Story::new(SCENE).after(&[by("B", ACQUIRE), by("A", ACQUIRE)]);
    assert_eq!(story.taps().actions(ClientId(0)), [ACQUIRE, WRITE, PAUSE, RELEASE]);
    assert!(story.taps().allows(&by("B", WRITE)));
    assert!(story.taps().apply(&by("A", WRITE)).is_none());
    assert!(Story::new("store S accepts version = read").taps().allows(&by("A", READ)));
}

#[test]
fn a_write_that_needs_a_read_waits_for_it_and_is_compared() {
    let story = Story::new("store S = 10 accepts version = read\nA read");
    assert!(!story.taps().allows(&by("B", WRITE)));
    let story = story.after(&[by("B", READ), by("A", WRITE), by("B", WRITE)]);
    assert_eq!(story.steps()[3], "3s B write \"b1\" from read");
    assert!(story.run.events.iter().any(|event| event.kind.rejected().is_some()));
}

#[test]
fn another_storys_values_are_not_repeated() {
    let earlier = Some(parse("store Database\nA write \"price 90\""));
    let story = Story { earlier, ..Story::new("store S") };
    assert_eq!(story.taps().value(ClientId(0), StoreId(0), RowId(0)), "a1");
}

#[test]
fn the_counter_is_the_simulators_at_each_event() {
    let counted = |text: &str| {
        let Story { parsed, run, .. } = Story::new(text);
        let at_each =
            (0..=run.events.len()).map(|seen| next_tokens(&parsed.timeline, &run.events, seen)[0]);
        let mut tokens: Vec<_> = at_each.map(|token| token.map(|token| token.0)).collect();
        tokens.dedup();
        tokens
    };
    let restored = "lock L tokens from 41\nL snapshot\nA acquire\nL restore\nL skip 5";
    assert_eq!(counted(restored), [41, 42, 41, 46].map(Some));
    assert_eq!(counted("lock L tokens log from 41\nA acquire\nA release"), [41, 43].map(Some));
    assert_eq!(counted("lock L tokens from 1 bits 1 refuse\nA acquire"), [Some(1), None]);

    // Waking and acquiring are one task of the simulator.
    let Story { parsed, run, .. } = Story::new("lock L tokens from 41\nA pause 5s\nA acquire");
    assert_eq!(next_tokens(&parsed.timeline, &run.events, 2), [Some(Token(41))]);
    assert_eq!(next_tokens(&parsed.timeline, &run.events, 3), [Some(Token(42))]);
}

#[test]
fn an_untouched_row_has_its_stores_watermark() {
    let Story { parsed, .. } = Story::new("store S accepts token > seen watermark from 42");
    let row = Moment::default().row_with_watermark(&parsed.timeline, StoreId(0), RowId(0));
    assert_eq!(row.watermark, Some(Token(42)));

    let shared = "lock L\nstore S accepts token > seen watermark shared\nA acquire\nA write \"a\" row x\n\
                  9s A read row y\nexpect S row y watermark = 1 at 5s";
    assert!(Story::new(shared).run.all_passed());
}

#[test]
fn any_taps_make_a_valid_story_whose_past_stays_as_it_was() {
    let scenes = [
        SCENE,
        "lock L lease 3s queue\nlock M lease forever\nstore S rows x y accepts key once\nstore T accepts token + operation > seen",
        "store S = 5 accepts version = read\n甲 write -1 min 0",
        "lock L on 3 nodes lease 4s\r\nstore S\r\nclient \"Client 1\"",
    ];
    let mut seed: usize = 127;
    for scene in scenes.repeat(12) {
        let mut story = Story::new(scene);
        for _ in 0..40 {
            let taps = story.taps();
            let mut allowed = vec![Tap::Wait, Tap::UntilExpiry, Tap::AddWorker];
            for (worker, name) in (0..).map(ClientId).zip(taps.workers()) {
                // The usual steps count twice, so that a story gets somewhere between its faults.
                let actions =
                    [taps.actions(worker), taps.actions(worker), taps.rare_actions(worker)];
                allowed.extend(actions.concat().into_iter().map(|action| by(name, action)));
            }
            for lock in (0..).map(LockId).take(story.parsed.timeline.locks.len()) {
                allowed
                    .extend(taps.lock_faults(lock).into_iter().map(|fault| Tap::Lock(lock, fault)));
            }
            let faults = taps.store_faults(StoreId(0));
            allowed.extend(faults.into_iter().map(|fault| Tap::Store(StoreId(0), fault)));
            allowed.retain(|tap| taps.allows(tap));
            seed = (seed * 75 + 74) % 65_537;
            let tap = allowed[seed % allowed.len()].clone();

            let times = |story: &Story, until| {
                let past = story.run.events.iter().filter(|event| event.at <= until);
                let place = |event: &Event| {
                    wording::place(event.kind.place(), &story.parsed.timeline.cast, Lang::En)
                };
                past.map(|event| (event.at, place(event))).collect::<Vec<_>>()
            };
            let workers = (0..).map(ClientId).zip(taps.workers().to_vec());
            let paused: Vec<_> = workers
                .filter(|(worker, _)| taps.moment().paused_until(*worker).is_some())
                .collect();
            let now = story.position.at;
            let had_steps = !story.parsed.timeline.lines.is_empty();
            let before = times(&story, now);
            story = story.after(std::slice::from_ref(&tap));
            let text = story.parsed.text();
            assert!(
                !had_steps || times(&story, now) == before,
                "{tap:?} changed the past:\n{text}"
            );
            assert_eq!(story.run.unmet_expectations().count(), 0, "{text}");
            assert!(story.position.at >= now, "{tap:?} went back in time:\n{text}");
            assert!(story.run.end < Ms(600_000), "{text}");
            let is_ended =
                |name: &str| tap == by(name, WAKE) || tap == by(name, WorkerAction::Crash);
            for (_, name) in paused.into_iter().filter(|(_, name)| !is_ended(name)) {
                assert!(story.taps().allows(&by(&name, WAKE)), "{name} woke:\n{text}");
            }
        }
    }
}
