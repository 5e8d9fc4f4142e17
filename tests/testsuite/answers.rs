//! What the explorer answers for each kind of statement, and how it tells it.

use fencelab::{
    explore::{
        Answer::{self, Broken, NothingToBreak, Safe},
        Bound, Explorer, Options, Problem, Reason, Report, report,
    },
    timeline::{ast::Property, parse},
    wording::{Lang, report as words},
};
use std::ops::ControlFlow;

fn with(text: &str, options: Options) -> Report {
    report(&parse(text), options, &mut |_| ControlFlow::Continue(()))
        .ok_or(text)
        .expect("it has no errors")
}

fn tried(text: &str) -> Report {
    with(text, Options::default())
}

fn short_pauses() -> Options {
    Options { short_pauses: true, ..Options::default() }
}

/// Two workers that do these statements, which `; ` separates.
fn program(scene: &str, statements: &str) -> String {
    format!("{scene}\nworker A, B:\n  {}\n", statements.replace("; ", "\n  "))
}

#[track_caller]
fn assert_answers(options: Options, cases: &[(String, Answer)]) {
    let wrong: Vec<_> = cases
        .iter()
        .map(|(text, right)| (text, right, with(text, options).answer))
        .filter(|it| *it.1 != it.2)
        .collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_fence_holds_only_if_tokens_are_in_order_and_it_comes_last() {
    let writes = |lock: &str, store: &str| {
        program(
            &format!("lock L {lock}\nstore S accepts token >= seen {store}"),
            "acquire; write \"x\" to S; release",
        )
    };
    assert_answers(
        Options::default(),
        &[
            (writes("", ""), Safe),
            (writes("queue", ""), Safe),
            (writes("lock-delay 5s", ""), Safe),
            (writes("on 3 nodes", ""), Broken),
            (writes("tokens client-time\nclient B clock -1m", ""), Broken),
            (writes("tokens from 255 bits 8 refuse", ""), Broken),
            (writes("", "gap 2s"), Broken),
            (writes("", "forwards to Db after 2s\nstore Db"), Broken),
            (writes("", "forwards to Db after 2s in order\nstore Db"), Safe),
        ],
    );
    assert_eq!(
        tried(&writes("tokens client-time", "gap 1s")).bounds,
        [Bound::ClockValues, Bound::Gap]
    );
}

#[test]
fn a_watchdog_helps_only_while_pauses_are_short() {
    let job = |work: &str| program("lock L lease 30s", &format!("acquire; {work}; release"));
    let cases = [
        (job("work 20s"), Safe),
        (job("work 40s"), Broken),
        (job("work 20s; work 20s"), Broken),
        (job("work 20s; renew; work 20s"), Safe),
        (job("work 40s renewing every 10s"), Safe),
        (job("work 40s renewing every 35s"), Broken),
        (job("work 40s while held"), Safe),
        (job("repeat 7: work 5s renewing every 10s"), Broken),
        (job("work 25s; work 20s renewing every 10s"), Broken),
        (job("work 15s; work 20s renewing every 10s"), Safe),
        (job("work 40s renewing every 10s; work 25s"), Broken),
        (job("work 32s renewing every 10s; work 25s"), Safe),
    ];
    assert_answers(short_pauses(), &cases);
    assert_answers(Options::default(), &cases.map(|it| (it.0, Broken)));
}

#[test]
fn the_answer_is_the_same_for_any_numbers() {
    let mut cases = Vec::new();
    for lease in ["50ms", "1s", "30s", "1h", "13h"] {
        for work in [
            "work 1ms",
            "work 40s",
            "work 40s renewing every 100s",
            "work 2h renewing every 10m",
            "check; if denied: stop",
        ] {
            let scene = format!("lock L lease {lease}\nstore S\nfinally S != 1");
            let text =
                program(&scene, &format!("acquire; read; {work}; write +1 from read; release"));
            cases.push((text, Broken));
        }
    }
    assert_answers(Options::default(), &cases);
}

#[test]
fn a_node_that_stays_away_for_a_lease_does_no_harm() {
    let text = |down| {
        format!(
            "lock L on 3 nodes lease 10s\n0s A acquire\n0s A work 2s then release\n3s L node 1 crash {down}\n3s L node 2 crash {down}\n30s B acquire\n30s B work 2s"
        )
    };
    assert_answers(short_pauses(), &[(text("1s"), Broken), (text("11s"), Safe)]);
    assert_eq!(with(&text("11s"), short_pauses()).bounds, [Bound::Lengths]);
}

#[test]
fn an_example_has_no_pause_that_it_can_do_without() {
    let cron = tried(include_str!("../cases/programs/cron.broken.tl"));
    let lines = "0s  A acquire\n1s  A write +1\n2s  A release\n3s  B acquire\n4s  B write +1\nexpect Sent = \"2\"\n";
    assert!(cron.broken[0].text.ends_with(lines), "{}", cron.broken[0].text);
    let checked = tried(&program("lock L\nstore S", "acquire; check; if granted: write \"x\""));
    assert!(checked.broken[0].text.contains("expect L holder = A at 1s"), "{checked:?}");
}

#[test]
fn an_exercises_goals_decide_and_other_harm_is_told() {
    let text = program("store S\nalways S <= 2", "read; write +1 from read");
    let explorer = Explorer::new(Options::default()).for_exercise();
    let report =
        explorer.report(&parse(&text), &mut |_| ControlFlow::Continue(())).expect("it's readable");
    assert_eq!(
        (report.answer, report.harm[0].problem),
        (Safe, Problem::Property(Property::AcknowledgedWriteLost))
    );
    assert!(
        words::answer(&report, Lang::En).ends_with("But this can happen: acknowledged write lost.")
    );
    assert_eq!(
        tried(&program("store S\nalways S >= 0\nalways S > 0", "write +1")).broken[0].problem,
        Problem::Goal(1)
    );
}

#[test]
fn faults_break_a_retry_unless_the_store_knows_its_key() {
    let text = |again| {
        format!(
            "store S accepts key once\nworker A:\n  write +1 key \"a\" task pay\n  if unanswered: {again}"
        )
    };
    let hopes = "store Runs accepts absent\nstore Sent\nalways Sent <= 1";
    assert_answers(
        Options { faults: 1, ..Options::default() },
        &[
            (text("retry"), Safe),
            (text("write +1 key \"b\" task pay"), Broken),
            (program(hopes, "write \"x\" to Runs; if rejected: stop; write +1 to Sent"), Broken),
        ],
    );
}

#[test]
fn a_change_is_applied_twice_only_if_it_repeats_an_unanswered_one() {
    for (first, second, is_doubled) in [
        ("reply lost", "-10 task pay", true),
        ("delay 5s", "-10 task pay", true),
        ("", "-10 task pay", false),
        ("lost", "-10 task pay", false),
        ("reply lost", "-3 task pay", false),
        ("reply lost", "-10 task tip", false),
    ] {
        let verdict = if is_doubled { "violated" } else { "holds" };
        let text = format!(
            "store S = \"100\" accepts key once\nA write -10 task pay key \"a\" {first}\nA write {second} key \"b\"\nexpect effect-doubled {verdict}"
        );
        let parsed = parse(&text);
        assert!(parsed.is_readable() && fencelab::run(&parsed.timeline).all_passed(), "{text}");
    }
}

#[test]
fn clients_that_wait_in_vain_or_leave_are_named() {
    let both = "lock X\nlock Y\nA acquire X\nA acquire Y\nA release X\nA release Y\nB acquire Y\nB acquire X";
    for (text, reason) in [
        (both, Reason::Deadlock),
        (include_str!("../../lessons/questions/03-crashed/stuck.tl"), Reason::Starved),
        (include_str!("../../lessons/questions/08-pooler/stuck.tl"), Reason::Starved),
        (include_str!("../timelines/incidents/b18-stuck.without.tl"), Reason::Starved),
        ("lock L\nA acquire\nA release lost\nB acquire", Reason::Starved),
        ("lock L\nA acquire\nA release lost\nB acquire\nA release", Reason::Open),
        ("lock L\nA acquire\n10s B acquire\nA release\nC acquire", Reason::Open),
        ("lock L\nstore S\nA acquire\nB acquire\nA write +1", Reason::Open),
    ] {
        let report = tried(text);
        assert_eq!((report.answer, report.reason), (NothingToBreak, Some(reason)), "{text}");
        assert!(words::answer(&report, Lang::Zh).starts_with("不能证明安全"));
    }
    let workers = tried(
        "lock X\nlock Y\nworker A:\n  acquire X\n  acquire Y\nworker B:\n  acquire Y\n  acquire X",
    );
    assert_eq!((workers.answer, workers.broken[0].problem), (Broken, Problem::Deadlock));
    assert!(words::answer(&workers, Lang::En).starts_with("It can go wrong: Deadlock: A waits"));
}

#[test]
fn short_pauses_are_not_assumed_of_a_timeline_that_a_long_one_breaks() {
    let report = with(
        "lock L\nstore S\nA acquire\nA pause 30s\nA write \"a\"\n10s B acquire\nB write \"b\"",
        short_pauses(),
    );
    assert_eq!((report.answer, report.options.short_pauses), (Broken, false));
}

#[test]
fn a_fix_of_a_program_does_more_than_reject_everything() {
    let fixed = |text: &str| {
        Explorer::new(Options::default()).remedy(&parse(text), &mut |_| ControlFlow::Continue(()))
    };
    let text = include_str!("../cases/programs/check-stock.broken.tl");
    assert_eq!(fixed(text).map(|it| it.text), Some(text.replace("  read\n", "  raise\n  read\n")));
    let without_lock = fixed(&program("store S\nalways S <= 1", "write +1"));
    assert!(without_lock.is_none_or(|remedy| !remedy.text.contains("token")));
}

#[test]
fn a_worker_that_ignores_a_denial_does_its_job() {
    let job = |then| program("lock L", &format!("try acquire; {then}work 2s; release"));
    assert_answers(short_pauses(), &[(job(""), Broken), (job("if denied: stop; "), Safe)]);
}

#[test]
fn a_job_that_outlasts_its_lease_needs_no_pause() {
    let text = program(
        "lock L lease 30s\nstore S\nalways S <= 1",
        "try acquire; if denied: stop; work 40s; write +1; release",
    );
    let example = &tried(&text).broken[0].text;
    assert!(!example.contains("pause"), "{example}");
}

#[test]
fn harm_is_shown_even_at_the_limits_of_the_clock() {
    // A timeline ends after a day, and its shortest time is a millisecond.
    for (lease, work, (bound, shown)) in [
        ("24h", "work 40s", (Bound::SkippedTime, ["lease 24h", "L clock +24h"])),
        ("1ms", "check L; check L; if denied: stop", (Bound::Scaled, ["lease 1s", "lease 10000s"])),
    ] {
        let scene = format!("lock L lease {lease}\nlock M # 10s\nstore S\nfinally S != 1");
        let work = work.replace("40s", "40s under L");
        let code =
            format!("acquire L; read S under L; {work}; write +1 from read under L; release L");
        let report = tried(&program(&scene, &code));
        assert_eq!((report.answer, report.bounds), (Broken, vec![bound]));
        let example = &report.broken[0].text;
        assert!(shown.iter().all(|it| example.contains(it)), "{example}");
    }
}

#[test]
fn an_order_that_is_hard_to_time_needs_only_more_states() {
    let unfit = include_str!("../cases/timing/lockout-does-not-fit.tl");
    let late = include_str!("../cases/timing/only-a-late-order-fits.tl");
    for (text, right) in [(unfit, Safe), (late, Broken)] {
        let small = with(text, Options { states_max: 1_000, ..Options::default() });
        assert_eq!(small.answer, Answer::Stopped);
        assert!(!small.bounds.contains(&Bound::Unconfirmed));
        // The first text splits a lock whose half nobody asks. Only a design's answer would stop at that.
        let explorer = Explorer::new(Options::default()).for_exercise();
        let report = explorer.report(&parse(text), &mut |_| ControlFlow::Continue(()));
        assert_eq!(report.map(|report| report.answer), Some(right));
    }
}

#[test]
fn a_fence_that_was_deleted_is_not_called_safe() {
    let report = tried(include_str!("../timelines/incidents/b04-collected-slot.without.tl"));
    assert_eq!((report.answer, report.reason), (NothingToBreak, Some(Reason::FenceLost)));
    assert_eq!(
        tried(include_str!("../timelines/incidents/b04-collected-slot.with.tl")).answer,
        Safe
    );
}

#[test]
fn a_worker_that_ignores_a_denial_does_its_job_in_turn_too() {
    let text = program("lock L", "try acquire; work 2s task daily");
    let own = fencelab::program::parse(&text).program().expect("it has no errors").in_turn();
    let run = fencelab::run(&parse(&own).timeline);
    let twice = run.verdicts.iter().any(|it| it.property == Property::JobRanTwice && !it.holds());
    assert!(twice && run.all_passed(), "{own}");
}

#[test]
fn a_lease_keeps_its_length_unless_something_touches_it() {
    let watchdog =
        with(include_str!("../cases/timing/another-workers-watchdog.tl"), short_pauses());
    let clock = with(include_str!("../cases/timing/one-nodes-clock.tl"), short_pauses());
    let idle = tried(include_str!("../cases/timing/watchdog-without-lock.tl"));
    let failover = tried(include_str!("../cases/timing/failover-loses-nothing.tl"));
    for report in [watchdog, clock, idle, failover] {
        assert!(report.complete && report.broken.is_empty(), "{report:?}");
        assert!(report.bounds.contains(&Bound::Lengths));
    }
}

#[test]
fn a_safe_answer_says_what_no_order_has_exercised() {
    let scene = "lock L\nstore S accepts token > seen\nstore T";
    let locked_out =
        "read S; if value > 0: write +1 to T; write \"x\" to S; if accepted: write +2 to T";
    let report = tried(&program(&format!("{scene}\nalways T = 0"), locked_out));
    assert_eq!((report.answer, report.unreached()), (Safe, [6, 8].as_slice()));
    let [en, zh] = [Lang::En, Lang::Zh].map(|lang| words::answer(&report, lang));
    assert!(en.ends_with("But no write was ever accepted. No order reached lines 7, 9."), "{en}");
    assert!(zh.ends_with("但没有任何写入被接受过。没有哪种顺序执行到第7、9行。"), "{zh}");

    // Only B gets there, and only in the second round.
    let second = "repeat 2:\n    read\n    if value = 3: write +0\n    write +1";
    let report = tried(&program("store S\nalways S >= 0", second));
    assert!(report.answer == Safe && report.caveats.is_empty());

    // Any of them may be the one that comes late.
    let block = |name| format!("worker {name}:\n  try acquire\n  if denied: write +1\n");
    let alike = ["A", "B", "C"].map(block).concat();
    let report = tried(&format!("lock L\nstore S\n{alike}always S >= 0"));
    assert_eq!((report.answer, report.caveats), (Safe, Vec::new()));
}

#[test]
fn the_answer_says_when_short_pauses_are_not_assumed() {
    let text =
        "lock L\nstore S\nA acquire\nA pause 30s\nA write \"a\"\n10s B acquire\nB write \"b\"";
    let is_told =
        |report| words::answer(&report, Lang::En).contains("Short pauses weren't assumed");
    assert!(is_told(with(text, short_pauses())));
    assert!(!is_told(tried(text)));
    assert!(!is_told(with(&text.replace("30s", "1s"), short_pauses())));
}

#[test]
fn a_text_with_errors_is_never_safe_and_never_passes() {
    let timeline = "lock L\nstore S accepts token > seen\nA acquire\nA write \"a\"\n10s B acquire\nB write \"b\"\n";
    let workers = program("store S\nalways S >= 0", "write +1");
    for (text, typo) in [(timeline, "B wirte \"c\"\n"), (&workers, "  wirte -5\n")] {
        assert!(fencelab::check(text, Options::default()).is_ok_and(|check| check.passed));
        let text = format!("{text}{typo}");
        assert_eq!(
            report(&parse(&text), Options::default(), &mut |_| ControlFlow::Continue(())),
            None
        );
        let error = fencelab::check(&text, Options::default()).expect_err("it has a typo");
        assert!(
            error.to_string().starts_with(&format!("line {}: ", text.lines().count())),
            "{error}"
        );
    }
    for failing in ["lock L\nA acquire -> denied", "store S\nA write -1\nalways S >= 0"] {
        assert!(fencelab::check(failing, Options::default()).is_ok_and(|check| !check.passed));
    }
}

#[test]
fn a_retry_that_adds_again_after_a_lost_answer_doubles_the_effect() {
    let alone = |statements: &str| {
        let block = statements.replace("; ", "\n  ");
        format!("store S = \"0\" accepts version = read\nworker A:\n  {block}\n")
    };
    let add = "read; write +1 from read";
    let add_in_block = "  read;   write +1 from read";
    let retries = alone(&format!("repeat 2:; {add_in_block};   if accepted: break"));
    let one_fault = Options { faults: 1, ..Options::default() };
    assert_answers(
        one_fault,
        &[
            (retries.clone(), Broken),
            (alone(&format!("{add}; if unanswered:; {add_in_block}")), Broken),
            (alone(&format!("{add}; work 1s; if accepted: stop; {add}")), Broken),
            // These mean to add twice.
            (alone(&format!("repeat 2:; {add_in_block}")), Safe),
            (alone(&format!("{add}; if rejected: stop; {add}")), Safe),
            // These add again only if the first attempt has failed.
            (alone(&format!("{add}; if rejected:; {add_in_block}")), Safe),
            (
                alone(&format!("{add}; if accepted: stop; read; if value = 0: write +1 from read")),
                Safe,
            ),
        ],
    );
    let own_loss = retries.replace("from read", "from read reply lost");
    assert_answers(Options::default(), &[(retries.clone(), Safe), (own_loss, Broken)]);

    let example = &with(&retries, one_fault).broken[0];
    assert_eq!(example.problem, Problem::Property(Property::EffectDoubled));
    assert_eq!(example.text.matches("key \"retry-1\"").count(), 2, "{}", example.text);
}

#[test]
fn a_fault_can_lose_the_answer_to_any_request_of_a_program() {
    let one_fault = Options { faults: 1, only_clients_fail: true, ..Options::default() };
    let scene = "lock L\nstore S accepts token >= seen\nstore GaveUp\nalways GaveUp = 0";
    let after =
        |request: &str| program(scene, &format!("{request}; if unanswered: write +1 to GaveUp"));
    for (request, shown) in [
        ("try acquire", "A acquire reply lost"),
        ("acquire; renew", "A renew reply lost"),
        ("acquire; release", "A release reply lost"),
        ("acquire; check", "# A check: reply lost"),
        ("acquire; mint", "L skip 1  # A mint: reply lost"),
        ("acquire; raise S", "# reply lost"),
        ("read S", "A partition from S"),
        ("acquire; read S fenced", "A raise"),
    ] {
        assert_eq!(tried(&after(request)).answer, Safe, "{request}");
        let report = with(&after(request), one_fault);
        assert_eq!(report.answer, Broken, "{request}");
        assert!(report.broken[0].text.contains(shown), "{request}: {}", report.broken[0].text);
    }
    // It asks until it hears of a grant, and the lost one has used up a token.
    assert_eq!(with(&after("acquire"), one_fault).answer, Safe);
    let one_token = "lock L tokens from 255 bits 8 refuse\nworker A:\n  acquire\n";
    assert_eq!([tried(one_token).answer, with(one_token, one_fault).answer], [Safe, Broken]);
}

#[test]
fn a_fenced_worker_still_has_to_notice_a_read_without_an_answer() {
    let one_fault = Options { faults: 1, only_clients_fail: true, ..Options::default() };
    let adds = |guard: &str| {
        let scene = "lock L\nstore S = \"5\" accepts token > seen\nalways S >= 5\nallow acknowledged-write-lost";
        program(scene, &format!("acquire; read; {guard}write +1 from read; release"))
    };
    assert_answers(one_fault, &[(adds(""), Broken), (adds("if unanswered: stop; "), Safe)]);
}

#[test]
fn a_learners_safe_answer_has_no_count_but_keeps_a_limit_on_faults() {
    let text = "lock L\nstore S accepts token > seen\n0s A acquire\n1s A write \"a\"\n11s B acquire\n12s B write \"b\"";
    let short = |faults, lang| {
        let options = Options { faults, only_clients_fail: true, ..Options::default() };
        words::short_answer(&with(text, options), lang)
    };
    assert!(short(0, Lang::En).starts_with("Safe in every order: "));
    assert!(short(0, Lang::Zh).starts_with("任何顺序都安全："));
    assert!(short(1, Lang::En).contains("with up to 1 fault"));
}

#[test]
fn a_safe_answer_names_the_release_of_anothers_lock() {
    let text = include_str!("../cases/passes/deleted-lock.warns.tl");
    for (text, catch) in [
        (text, "But A releases B's lock"),
        (
            &text.replace("12s  A", "5s  A"),
            "But `release unchecked` can release another client's lock.",
        ),
        (&text.replace(" unchecked", ""), "and no other harm is done."),
    ] {
        let report = tried(text);
        let says = words::answer(&report, Lang::En);
        assert!(report.answer == Safe && says.contains(catch), "{says}");
        assert_eq!(says.contains("no other harm"), !text.contains("unchecked"), "{says}");
    }
}

#[test]
fn a_job_that_ran_twice_only_by_its_name_is_explained() {
    let text = include_str!("../cases/passes/leader-terms.says.tl");
    let says = words::long_answer(&with(text, short_pauses()), Lang::En);
    assert!(says.contains("A named task may run only once."), "{says}");
    assert!(says.contains("without `task reconcile`"), "{says}");

    let unnamed = text.replace(" task reconcile", "");
    assert_eq!(with(&unnamed, short_pauses()).answer, Safe);
    let overlap = tried(&unnamed);
    assert_eq!(overlap.answer, Broken);
    assert!(words::long_answer(&overlap, Lang::En).ends_with("add `allow job-ran-twice`."));
}

#[test]
fn a_lease_or_a_token_of_its_own_is_never_called_safe() {
    let story = "lock L\nstore S  accepts token >= seen\n0s A acquire\n1s A raise\n2s A check\n3s A write \"a\"\n\
        11s B acquire\n12s B write \"b\"\n";
    assert_eq!(tried(story).answer, Safe);
    for (plain, own) in [("A acquire", "A acquire lease 5s"), ("A raise", "A raise with token 1")] {
        let text = story.replace(plain, own);
        let report = tried(&text);
        assert_eq!((report.answer, report.reason), (NothingToBreak, Some(Reason::NotModelled)));
        assert_eq!(tried(&text.replace("token >= seen", "any")).answer, Broken);
    }
}
