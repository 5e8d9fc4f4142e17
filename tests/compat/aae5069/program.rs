//! A program for what release aae5069 added. It spells out types and fields, since cargo-semver-checks doesn't compare types.

use fencelab::{
    Headline,
    explore::{
        self, Answer, Bound, Finding, Options, PolicyReport, Problem, Reason, Reductions, Report,
        game::{self, Action, Doing, Fault, Game, Position, Stake, Terms, WorkerState},
    },
    ids::StoreId,
    program::{self, Diagnostic, Document, Instruction, Program, Reply, Worker},
    store::Policy,
    time::Ms,
    timeline::{self, DecodeError, Severity, ast::Goal},
    token::Token,
    verdict::Impact,
    wording::{self, Lang},
};
use std::ops::ControlFlow;

const BROKEN: &str = include_str!("programs/check-stock.tl");
const SAFE: &str = include_str!("programs/raise-first.tl");

fn go_on(_states: u32) -> ControlFlow<()> {
    ControlFlow::Continue(())
}

#[test]
fn reads_programs() {
    assert!(program::is_program(BROKEN));
    let parsed: program::Parsed = program::parse(BROKEN);
    let program: &Program = parsed.program().expect("it has no errors");
    let workers: &[Worker] = &program.workers;
    assert_eq!([workers[0].name.as_str(), workers[1].name.as_str()], ["A", "B"]);
    assert!(
        matches!(&workers[0].code[0], Instruction::Do { line: 5, text, tries: false, .. } if text == "acquire")
    );
    assert!(program.scene.contains("lock L"));
    assert!(timeline::parse(&program.in_turn()).is_readable());
    let goals: &[Goal] = parsed.scene().goals();
    assert!(matches!(goals, [Goal { always: true, store: StoreId(0), .. }]));
    assert!(program::format("store S\nworker A:\n\tread\n").contains("\n  read\n"));

    let mistaken = Document::parse("lock L\nworker A\n  acquire\n");
    assert!(mistaken.is_program && !mistaken.is_readable());
    let mistake: &Diagnostic = mistaken.errors().next().expect("the colon is missing");
    assert_eq!(mistake.code(), "missing-colon");
    assert_eq!((mistake.severity, mistake.line), (Severity::Error, 1));
    assert_ne!(mistake.message(Lang::Zh), mistake.message(Lang::En));
    assert!(program::CODES.contains(&mistake.code()));

    let decoded: Result<String, DecodeError> = timeline::decode(b"\xff\xfeA\0");
    assert_eq!(decoded.ok().as_deref(), Some("A"));
    assert_eq!(timeline::parse_time("10 s"), Ok(Ms(10_000)));
}

#[test]
fn runs_a_program_in_turn() {
    let document = Document::parse(BROKEN);
    let parsed = document.timeline();
    let run = fencelab::run(&parsed.timeline);
    assert!(Document::passes(&parsed, &run));
    let headline: Headline = Headline::of(&parsed, &run);
    assert!(!headline.cut && headline.impact() != Impact::Harm);
    let sentence: String = wording::headline(&headline, &parsed.timeline.cast, Lang::En);
    assert!(!sentence.is_empty());
}

#[test]
fn explores_programs() {
    let options = Options::default();
    let parsed = timeline::parse(BROKEN);
    let report: Report = explore::report(&parsed, options, &mut go_on).expect("it has no errors");
    assert_eq!(report.answer, Answer::Broken);
    let finding: &Finding = &report.broken[0];
    assert_eq!(finding.problem, Problem::Goal(0));
    let example = timeline::parse(&finding.text);
    let headline = Headline::of(&example, &fencelab::run(&example.timeline));
    assert_eq!(headline.as_text(), "goal-missed");
    let _: (Option<Reason>, &[Bound], u64, u32) =
        (report.reason, &report.bounds, report.orders, report.states);
    let _: [&[Finding]; 2] = [&report.harm, &report.possible];
    let [zh, en]: [String; 2] = Lang::ALL.map(|lang| wording::report::answer(&report, lang));
    assert_ne!(zh, en);

    let parsed = timeline::parse(SAFE);
    let report = explore::report_with(&parsed, options, Reductions::NONE, &mut go_on);
    assert!(matches!(report, Some(Report { answer: Answer::Safe, complete: true, .. })));
    let table: Vec<PolicyReport> =
        explore::policy_reports(&parsed, StoreId(0), options, &mut go_on).unwrap_or_default();
    let unchecked = table.iter().find(|row| row.policy == Policy::Any).expect("it's a policy");
    assert_eq!(unchecked.report.answer, Answer::Broken);
}

#[test]
fn plays_a_level() {
    let terms = Terms::new(Stake::Goals, false, vec![Fault::ReplyLost]);
    let game: Game = Game::new(BROKEN, terms).expect("it's a program");
    assert_eq!(game.answer(), Answer::Broken);
    let schedule: Vec<Action> = game::schedule_from_text("1x2").expect("it's a schedule");
    assert_eq!(schedule, [Action::Step(0), Action::Expire, Action::Step(1)]);
    assert_eq!(game::schedule_to_text(&[Action::Fail(1, Fault::RequestLost)]), "q2");

    let position: Position = game.position(&schedule).expect("it can be played");
    let worker: &WorkerState = &position.workers[1];
    assert_eq!((worker.doing, worker.line), (Doing::Ready, Some(6)));
    assert_eq!((worker.token, worker.reply), (Some(Token(2)), Some(Reply::Granted)));
    assert!(!position.is_broken && position.actions.contains(&Action::Step(0)));

    let shortest: Vec<Action> = game.shortest_break(&[]).expect("it can be broken");
    assert!(game.position(&shortest).is_some_and(|end| end.is_broken));
    let (text, _): (String, Ms) = game.timeline(&shortest).expect("some times fit");
    assert!(timeline::parse(&text).is_readable());
    assert!(game.position(&game.in_turn()).is_some_and(|end| !end.is_broken));
    assert_eq!(Stake::named("foreign-release"), Some(Stake::ForeignRelease));
}
