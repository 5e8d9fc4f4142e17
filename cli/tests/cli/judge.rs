//! A page, `fencelab grade` and the proof of a fix judge an answer alike.

use crate::leases::{Change, changed};
use fencelab::{program::Document, wording::Lang};
use fencelab_lesson::{
    judge::{ANSWER_STATES_MAX, Exercise, Grade, Reason, Start},
    question::{self, Kind},
};

/// A story that goes wrong, its goal, and the standard fixes. The first fix is the author's solution.
pub struct Accident {
    pub start: &'static str,
    pub goal: &'static str,
    pub fixes: &'static [&'static [Change<'static>]],
}

const LATE: &str = "lock L lease 10s\nstore S accepts any\n0s A acquire\n1s A pause 15s\n11s B acquire\n\
    13s B write \"bob\"\n16s A write \"ann\"\n";
const STALE_READ: &str = "lock L lease 10s\nstore S = 0 accepts token >= seen\n0s A acquire\n1s A read\n2s A pause 11s\n\
    11s B acquire\n12s B read\n13s A write +1 from read\n15s B write +1 from read\n";
const SOLD: &str = "lock L lease 10s\nstore S = 1 accepts any\n0s A acquire\n2s A pause 15s\n11s B acquire\n\
    13s B write -1\n18s A write -1\n";
const RETRIED: &str = "store S = 0 accepts any\n0s A write +30 reply lost\n2s A retry\n";
const RESTORED: &str = "lock L lease 10s tokens from 1\nstore S accepts token >= seen\n0s L snapshot\n1s A acquire\n2s L restore\n\
    3s B acquire\n4s B write \"bob\"\n5s A write \"ann\"\n";

const NOTHING_LOST: &str = "expect acknowledged-write-lost holds";
const FENCES: &[&[Change]] = &[&[("any", "token >= seen")], &[("any", "token > seen")]];

pub const ACCIDENTS: [Accident; 7] = [
    Accident { start: LATE, goal: NOTHING_LOST, fixes: FENCES },
    Accident { start: LATE, goal: "expect S = \"bob\"", fixes: FENCES },
    Accident { start: LATE, goal: "expect A rejected", fixes: FENCES },
    Accident {
        start: STALE_READ,
        goal: NOTHING_LOST,
        fixes: &[
            &[("A read", "A read S fenced"), ("B read", "B read S fenced")],
            &[("token >= seen", "version = read")],
            &[("token >= seen", "content = read")],
            &[("1s A read", "1s A raise\n1s A read"), ("12s B read", "12s B raise\n12s B read")],
            &[(" from read", ""), ("1s A read\n", ""), ("12s B read\n", "")],
        ],
    },
    Accident { start: SOLD, goal: "expect oversold holds", fixes: &[&[("-1", "-1 min 0")]] },
    Accident {
        start: RETRIED,
        goal: "expect effect-doubled holds",
        fixes: &[&[("any", "key once"), ("+30", "+30 key \"pay\"")]],
    },
    Accident {
        start: RESTORED,
        goal: "expect S = \"bob\"",
        fixes: &[&[("restore", "restore bump 1000")], &[("3s B", "2s L skip 1000\n3s B")]],
    },
];

/// One exercise, as a quiz block and as a file.
pub struct Both {
    page: question::Change<String>,
    file: Exercise,
}

impl Both {
    pub fn new(start: &str, goal: &str, solution: &str) -> Self {
        let block = format!(
            "Do it.\n\n```timeline\n{start}{goal}\n```\n\n```timeline solution\n{solution}```\n"
        );
        let file = file_exercise(&format!("{start}{goal}\n"));
        Self { page: exercise_of(&block), file }
    }

    pub fn of(accident: &Accident) -> Self {
        Self::new(accident.start, accident.goal, &changed(accident.start, accident.fixes[0]))
    }

    /// The grade, on which the two have to agree.
    #[track_caller]
    pub fn grade(&self, answer: &str) -> Grade {
        let in_page = self.page.grade(answer);
        let in_file = self.file.grade(&Document::parse(answer));
        let [page, file] = [&in_page, &in_file].map(|grade| grade.message(Lang::En));
        assert_eq!(in_page.is_pass(), in_file.is_pass(), "{answer}\npage: {page}\ngrade: {file}");
        in_page
    }
}

pub fn file_exercise(text: &str) -> Exercise {
    Exercise::of_file(Start::new(Document::parse(text), false, ANSWER_STATES_MAX))
}

fn exercise_of(block: &str) -> question::Change<String> {
    let mut quiz = fencelab_quiz::read(block, Lang::En).expect(block);
    assert_eq!(quiz.unproved(), [], "{block}");
    let change = match quiz.questions.remove(0).question.kind {
        Kind::Change(change) => Some(change),
        _ => None,
    };
    change.expect("it's an exercise")
}

/// Whether this text is proved as the fix of the claim that nothing goes wrong in `start`.
pub fn is_proved_fix(start: &str, fix: &str) -> bool {
    let block = format!(
        "Look.\n\n> It never goes wrong.\n\n- [ ] Yes. It holds.\n- [x] No. It fails.\n\n```timeline\n{start}```\n\n\
         ```diff\n+fix()\n```\n\nNow it holds.\n\n```timeline fix\n{fix}```\n"
    );
    fencelab_quiz::read(&block, Lang::En).is_ok_and(|quiz| quiz.unproved().is_empty())
}

fn case(name: &str) -> Both {
    let path = format!("{}/../tests/cases/exercises/{name}.right.md", env!("CARGO_MANIFEST_DIR"));
    let text = std::fs::read_to_string(path).expect("it is there");
    let page = exercise_of(&fencelab_quiz::page::code_blocks(&text)[0].text);
    Both::new(&page.timeline, &page.goal, &page.solution)
}

/// The changes that make an answer, and a part of its grade's sentence.
#[track_caller]
fn assert_grades(exercise: &Both, answers: &[(&[Change], &str)]) {
    for (changes, wanted) in answers {
        let answer = changed(&exercise.page.timeline, changes);
        let said = exercise.grade(&answer).message(Lang::En);
        assert!(said.contains(wanted), "{answer}\n{said}\nwanted: {wanted}");
    }
}

const PASS: &str = "Goals met";

#[test]
fn each_standard_fix_passes_everywhere() {
    for accident in &ACCIDENTS {
        let exercise = Both::of(accident);
        for fix in accident.fixes {
            let answer = changed(accident.start, fix);
            let grade = exercise.grade(&answer);
            assert!(grade.is_pass(), "{answer}{}", grade.message(Lang::En));
            // A claim is about every order.
            assert!(
                !accident.goal.ends_with("holds") || is_proved_fix(accident.start, &answer),
                "{answer}"
            );
        }
    }
}

#[test]
fn lost_replies_repair_nothing() {
    let lost = [("\"bob\"", "\"bob\" reply lost"), ("\"ann\"", "\"ann\" reply lost")];
    assert!(!is_proved_fix(LATE, &changed(LATE, &lost)));
    assert_grades(
        &case("lost-replies"),
        &[(&lost, "whether `B write \"bob\"` or its reply gets lost")],
    );
}

#[test]
fn compare_and_set_passes_and_half_a_fix_comes_with_its_order() {
    let exercise = case("compare-and-set");
    assert_grades(
        &exercise,
        &[(&[("token >= seen", "version = read")], PASS), (&[(" from read", "")], PASS)],
    );

    let half = exercise.grade(&exercise.page.timeline.replace("B read", "B read S fenced"));
    let order = match half.reason() {
        Some(Reason::AnotherOrder(_, order)) => Some(order),
        _ => None,
    };
    let order = order.expect("it fails in another order");
    assert_eq!(fencelab_lesson::holds(order, "expect acknowledged-write-lost violated"), Ok(true));
    assert!(order.contains("B read fenced"), "{order}");
}

#[test]
fn a_repair_gets_the_same_work_done() {
    assert_grades(
        &Both::of(&ACCIDENTS[1]),
        &[
            (&[("any", "absent")], "When A, B run in turn, S ends with \"ann\" instead of \"bob\""),
            (&[("any", "token > seen"), ("13s B", "12s B raise\n13s B")], "Goal not met"),
            (&[("any", "token >= seen"), ("13s B", "13s B raise\n14s B")], PASS),
            (
                &[("any", "token >= seen"), ("\"ann\"", "\"ann\"\n20s B write \"bob\"")],
                "isn't part of the story",
            ),
        ],
    );
    let twice = LATE.replace("\"bob\"\n", "\"bob\"\n14s B write \"cy\"\n");
    let exercise = Both::new(&twice, NOTHING_LOST, &twice.replace("any", "token >= seen"));
    assert_grades(&exercise, &[(&[("any", "token > seen")], "new harm")]);
}

#[test]
fn other_times_are_no_repair_even_if_the_goal_is_about_one_run() {
    let expired = "lock L lease 10s\nstore S accepts any\n0s A acquire\n12s A write \"ann\"\n14s B acquire\n15s B write \"bob\"\n";
    let exercise = Both::new(
        expired,
        "expect non-holder-write-accepted holds",
        &expired.replace("A write", "A check then write"),
    );
    assert_grades(&exercise, &[(&[("12s A", "5s A")], "across the end of the lease")]);

    let slow_gateway = [
        ("any\n", "any\nstore G forwards to S gap 9s\n"),
        ("\"bob\"", "\"bob\" to G"),
        ("\"ann\"", "\"ann\" to S"),
    ];
    let fast_clock = [("any\n", "token > seen\nclient A rate 200%\n")];
    assert_grades(
        &Both::of(&ACCIDENTS[1]),
        &[(&slow_gateway, "moved against each other"), (&fast_clock, "clock of A")],
    );

    let counted =
        Both::new(STALE_READ, "expect S = \"2\"", &changed(STALE_READ, ACCIDENTS[3].fixes[4]));
    assert_grades(&counted, &[(&[("12s B read", "14s B read")], "moved against each other")]);
}

#[test]
fn a_design_is_not_broken_by_taking_a_guard_away() {
    let guarded = "lock L lease 10s\nstore S = 0 accepts token >= seen\n0s A acquire\n1s A read S fenced\n2s A pause 3s\n\
        3s A write +1 from read\n11s B acquire\n12s B read\n15s B write +1 from read\n";
    let exercise = Both::new(
        guarded,
        "expect acknowledged-write-lost violated",
        &guarded.replace("pause 3s", "pause 11s"),
    );
    assert_grades(
        &exercise,
        &[
            (&[("pause 3s", "pause 12s")], PASS),
            (
                &[
                    ("2s A pause 3s\n", ""),
                    ("3s A write +1 from read", "3s A write +1 from read delay 10s"),
                ],
                PASS,
            ),
            (&[("pause 3s", "pause 11s"), (" fenced", "")], "`A read S fenced` was changed"),
            (&[("token >= seen", "any")], "This line has to stay"),
            (&[("15s B", "4s S snapshot\n20s S restore\n15s B")], "damages a store"),
            (&[("15s B", "20s A write \"x\"\n15s B")], "isn't part of the story"),
        ],
    );
}

#[test]
fn students_may_do_what_the_solution_does_and_no_more() {
    let without_ann = LATE.replace("16s A write \"ann\"\n", "");
    let page = Both::new(LATE, NOTHING_LOST, &without_ann).page;
    assert!(page.grade(&without_ann).is_pass());
    assert!(page.grade(&LATE.replace("any", "token > seen")).is_pass());
    assert!(!page.grade(&LATE.replace("13s B write \"bob\"\n", "")).is_pass());
    assert!(!page.grade(&LATE.replace("any", "key once")).is_pass());
    assert_eq!(page.excused()[0].message(Lang::En), "`A write \"ann\"` was removed.");
    assert_eq!(Both::of(&ACCIDENTS[0]).page.excused(), []);
}

#[test]
fn a_typed_exercise_can_be_solved_by_tapping_its_suggestions() {
    for accident in &ACCIDENTS {
        let exercise = Both::of(accident);
        let tapped = |text: &String| {
            let suggestions = exercise.page.suggestions(&fencelab::timeline::parse(text), Lang::En);
            assert!(suggestions.len() <= 8, "{suggestions:#?}");
            suggestions.into_iter().map(|suggestion| suggestion.text).collect::<Vec<_>>()
        };
        let once = tapped(&accident.start.to_owned());
        let twice: Vec<_> = once.iter().flat_map(tapped).collect();
        let passes =
            once.iter().chain(&twice).filter(|text| exercise.grade(text).is_pass()).count();
        assert!(passes > 0 && passes < once.len() + twice.len(), "{}", accident.start);
    }
}

#[test]
fn a_task_is_not_solved_by_ignoring_the_lock_or_switching_the_check_off() {
    let board = "lock L lease 10s\nstore S accepts token >= seen\n";
    let late = format!("{board}0s A acquire\n11s A write \"a\"\n");
    let task = Exercise::task(board, "expect non-holder-write-accepted violated", Some(&late));
    let said = |text: &str| task.grade(&Document::parse(text)).message(Lang::En);

    assert!(said(&late).contains(PASS));
    assert!(said(&late.replace("11s A", "1s A release\n2s A")).contains("without the lock"));
    assert!(said(&late.replace("token >= seen", "any")).contains("has to stay"));
    assert!(said(&late.replace("\"a\"", "\"a\" with token 9")).contains("forges a token"));
}

#[test]
fn a_task_as_a_file_takes_any_steps_but_no_write_after_a_crash() {
    let board = "lock L lease 10s\nstore S\n";
    let task = file_exercise(&format!("{board}expect acknowledged-write-lost violated\n"));
    let said = |stop: &str| {
        let steps = format!(
            "0s A acquire\n1s A {stop}\n11s B acquire\n12s B write \"b\"\n13s A write \"a\"\n"
        );
        task.grade(&Document::parse(&format!("{board}{steps}"))).message(Lang::En)
    };
    assert!(said("pause 12s").contains(PASS) && said("crash 10s keeps token").contains(PASS));
    assert!(said("crash 10s").contains("A writes without the lock"));
}

#[test]
fn a_guard_that_only_fits_this_story_is_no_repair() {
    let shared_key = [("any", "key once"), ("-1", "-1 key \"k\"")];
    let first_writer_stays = [("any", "token = holder")];
    assert_grades(
        &Both::of(&ACCIDENTS[4]),
        &[(&shared_key, "share the key"), (&first_writer_stays, "lock holder rejected")],
    );

    let wallet = "store S = 50 accepts any\n0s A write -20 reply lost\n2s A retry\n";
    let keyed = changed(wallet, &[("any", "key once"), ("-20", "-20 key \"k\"")]);
    let exercise = Both::new(wallet, "expect effect-doubled holds", &keyed);
    assert_grades(&exercise, &[(&[("-20", "-20 min 30")], "isn't part of the story")]);

    let early = [("any", "token >= seen"), ("11s B", "5s B mint\n5s B raise\n11s B")];
    assert_grades(&Both::of(&ACCIDENTS[2]), &[(&early, "`B mint` comes before")]);
}

#[test]
fn a_retry_still_has_to_work_when_the_request_was_lost() {
    let refund = "lock L lease 10s\nstore S = 0 accepts any\n0s A acquire\n1s A write +20 reply lost\n3s A retry\n4s A release\n";
    let keyed = [("any", "key once"), ("+20", "+20 key \"k\"")];
    let released = [("any", "token = holder keeps L"), ("3s A", "2s A release\n3s A")];
    let fenced_out = [("any", "token >= seen"), ("3s A", "2s A mint\n2.5s A raise\n3s A")];
    let exercise = Both::new(refund, "expect effect-doubled holds", &changed(refund, &keyed));
    let refused = "retry is rejected too";
    assert_grades(
        &exercise,
        &[
            (&keyed, PASS),
            (&released, refused),
            (&fenced_out, refused),
            (&[("any", "token > seen")], PASS),
        ],
    );
}

#[test]
fn a_design_is_not_broken_by_a_write_that_lacks_its_read_or_knows_better() {
    let short = STALE_READ.replace("pause 11s", "pause 2s").replace("13s A write", "4s A write");
    let exercise = Both::new(
        &short,
        "expect acknowledged-write-lost violated",
        &short.replace("pause 2s", "pause 11s"),
    );
    let unread = "hasn't read since it got the lock";
    assert_grades(
        &exercise,
        &[
            (&[("12s B read", "16s B read")], unread),
            (&[("12s B read", "0.5s B read")], unread),
            (&[("15s B", "13s B crash 1s keeps token\n15s B")], unread),
        ],
    );

    let board = "lock L lease 10s\nstore S\n";
    let task = file_exercise(&format!("{board}expect non-holder-write-accepted violated\n"));
    let denied = Document::parse(&format!("{board}0s A acquire\n11s A renew\n12s A write \"a\"\n"));
    assert_eq!(task.grade(&denied).reason(), Some(&Reason::Unlocked("A".to_owned())));
}
