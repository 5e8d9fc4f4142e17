//! Runs the Python listings of the levels, exactly as readers see them. `levels/play.py` holds two workers at their lines.

use crate::{POSTGRESQL, pages};
use fencelab::{
    explore::game::{Action, Game, Position, Stake, schedule_from_text, schedule_to_text},
    ids::Value,
    program,
    timeline::ast::{self, Goal, Property, Statement},
};
use fencelab_lesson::level::{Language, Level, LevelFile, Listing, Verdict, Version};
use fencelab_test_servers::{server::Server, system::redis};
use serde::{Deserialize, de::DeserializeOwned};
use serde_json::json;
use std::{
    collections::BTreeMap,
    fs,
    io::{BufRead, BufReader, Write},
    iter::zip,
    path::Path,
    process::{Child, ChildStdout, Command, Stdio},
    sync::LazyLock,
    thread,
};

/// Reading a level explores all its versions, so the tests share them.
static LEVELS: LazyLock<Vec<Level>> = LazyLock::new(read_levels);

fn read_levels() -> Vec<Level> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons/levels");
    let names = fs::read_dir(folder).expect("it's there").flatten();
    let names = names.map(|it| it.file_name().display().to_string());
    let read = |name: String| {
        let text = |name: &str| pages::text(&format!("levels/{name}"));
        let file: LevelFile = toml::from_str(&text(&name)).expect("it's a level");
        let helpers: Vec<_> = file.helpers().map(|it| (it.clone(), text(it))).collect();
        file.judge(&name, &helpers).expect("it has no mistake")
    };
    // The challenges are run in `scripts`.
    let is_review = |name: &String| name.ends_with(".toml") && !name.contains("-sql-");
    let all: Vec<_> = names.filter(is_review).map(read).collect();
    assert!(all.len() >= 12, "{} levels: are they still found?", all.len());
    all
}

fn python(version: &Version) -> &Listing {
    let found = version.listings.iter().find(|it| it.language == Language::Python);
    found.expect("each of our levels has Python")
}

type Stores = BTreeMap<String, Option<i64>>;

/// What the servers and the workers show after an action.
#[derive(Deserialize, Debug)]
struct Seen {
    lines: Vec<Option<usize>>,
    /// What each worker's function has returned. `None` before its end, and after an exception.
    returned: Vec<Option<bool>>,
    holder: Option<usize>,
    /// After a grant: its length in milliseconds, at least and at most.
    lease: Option<[i64; 2]>,
    stores: Stores,
    /// Whether the rows that the workers weren't asked about are unchanged at the end of the schedule.
    keeps_other_rows: bool,
}

/// A running `play.py`, with a Redis of its own. Starting one takes as long as dozens of schedules.
struct Player {
    python: Child,
    answers: BufReader<ChildStdout>,
    _redis: Server,
}

impl Player {
    fn start() -> Self {
        let redis = Server::start(&redis::SETUP);
        // The libraries are Debian's, which another Python wouldn't find.
        let mut python = Command::new("/usr/bin/python3")
            .arg(Path::new(env!("CARGO_MANIFEST_DIR")).join("suite/levels/play.py"))
            .args([redis.port(), POSTGRESQL.port()])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .expect("it's installed");
        let answers = BufReader::new(python.stdout.take().expect("it's piped"));
        Self { python, answers, _redis: redis }
    }

    fn play<T: DeserializeOwned>(&mut self, listing: &Listing, mut plan: serde_json::Value) -> T {
        plan["code"] = json!(listing.code);
        plan["helpers"] = json!(listing.helpers);
        plan["held"] = listing.steps.iter().map(|it| it[1]).collect();
        let plans = self.python.stdin.as_mut().expect("it's piped");
        plans.write_all(format!("{plan}\n").as_bytes()).expect("it reads");
        let mut answer = String::new();
        self.answers.read_line(&mut answer).expect("it's text");
        assert!(!answer.is_empty(), "this fails at {}:\n{}", plan["schedule"], listing.code);
        serde_json::from_str(&answer).expect("it's JSON")
    }
}

impl Drop for Player {
    fn drop(&mut self) {
        drop(self.python.stdin.take());
        let status = self.python.wait().expect("it ends after its input");
        assert!(status.success() || thread::panicking(), "play.py has failed");
    }
}

/// Whether the last action has done the damage. This looks only at the servers, not at the model's state.
fn is_damaged(level: &Level, version: &Version, schedule: &[Action], seen: &[Seen]) -> bool {
    let worker = |at: usize| match schedule[at] {
        Action::Step(worker) | Action::Fail(worker, _) => Some(worker),
        _ => None,
    };
    let (last, now) = (seen.len() - 1, &seen[seen.len() - 1]);
    match level.terms().expect("they were read").stake {
        Stake::Goals => {
            let parsed = program::parse(&version.program);
            let (cast, is_end) =
                (&parsed.scene().timeline.cast, now.lines.iter().all(Option::is_none));
            let is_missed = |goal: &Goal| {
                let value = now.stores[cast.store(goal.store).raw()].map(Value::Number);
                (goal.always || is_end) && !goal.comparison.holds(value, cast)
            };
            parsed.scene().timeline.goals.iter().any(is_missed)
        }
        Stake::Property(Property::JobRanTwice) => now.stores["jobs"] > Some(1),
        Stake::Property(Property::AcknowledgedWriteLost) => {
            let granted = |at| seen.iter().position(|it| it.holder == worker(at));
            let changes: Vec<_> =
                (1..seen.len()).filter(|at| seen[*at].stores != seen[at - 1].stores).collect();
            changes.windows(2).any(|pair| granted(pair[1]) < granted(pair[0]))
        }
        Stake::ForeignRelease => {
            let before = last.checked_sub(1).and_then(|it| seen[it].holder);
            before.zip(worker(last)).is_some_and(|(holder, by)| holder != by)
                && now.holder.is_none()
        }
        other => unreachable!("say how the servers show {other:?}"),
    }
}

/// Whether the workers, the lock and the rows are as in the model.
fn agrees(game: &Game, listing: &Listing, position: &Position, seen: &Seen) -> bool {
    let scene = game.scene();
    let lines: Vec<_> = position.workers.iter().map(|it| listing.line_of(it.line?)).collect();
    let lease = i64::from(scene.locks[0].lease.value.0);
    lines == seen.lines
        && seen.keeps_other_rows
        && position.grant.map(|it| it.holder.index()) == seen.holder
        && seen.lease.is_none_or(|[least, most]| (least..=most).contains(&lease))
        && position.rows.iter().all(|(store, _, row)| {
            seen.stores[scene.cast.store(*store).raw()] == row.value.map(Value::number)
        })
}

/// Whether each worker has returned true if it changed a row, and false if not. Only a lost message excuses an exception.
fn results_are_honest(schedule: &[Action], seen: &[Seen]) -> bool {
    let rows = |seen: &Seen| {
        let mut stores = seen.stores.clone();
        stores.remove("jobs");
        stores
    };
    (0..2).all(|worker| {
        let has_fault = |action: &Action| matches!(action, Action::Fail(own, _) if *own == worker);
        let is_own = |action: &Action| *action == Action::Step(worker) || has_fault(action);
        // The first action only takes the lock.
        let has_changed = (1..seen.len())
            .any(|at| is_own(&schedule[at]) && rows(&seen[at]) != rows(&seen[at - 1]));
        match seen[seen.len() - 1].returned[worker] {
            Some(returned) => returned == has_changed,
            None => schedule.iter().any(has_fault),
        }
    })
}

/// The shortest break, and schedules that make every action in every position. Both workers run the same listing, so A starts.
fn schedules(game: &Game) -> Vec<Vec<Action>> {
    let mut all = game.schedules().expect("it was explored");
    all.retain(|it| it.first() == Some(&Action::Step(0)));
    match game.shortest_break(&[]) {
        Some(shortest) => all.push(shortest),
        // Safe code has to get through each of them to the end.
        None => {
            for schedule in &mut all {
                while let Some(next) =
                    game.position(schedule).and_then(|it| it.actions.first().copied())
                {
                    schedule.push(next);
                }
            }
        }
    }
    all
}

/// What came of one schedule.
struct Comparison {
    has_damaged: bool,
    /// The first thing that the model doesn't predict, or else a wrong result.
    difference: Option<String>,
}

/// Plays each schedule only when it's asked for, so a test that looks for a difference stops at the first.
fn compare(
    player: &mut Player,
    level: &Level,
    version: &Version,
    listing: &Listing,
) -> impl Iterator<Item = Comparison> {
    let game = level.game(version).expect("it was explored");
    let mut previous: Vec<Action> = Vec::new();
    let mut seen: Vec<Seen> = Vec::new();
    schedules(&game).into_iter().map(move |schedule| {
        // Most schedules begin like the previous one, and those actions have been compared already.
        // The last action is never skipped, because its report says whether other rows have changed.
        let all_but_last = &schedule[..schedule.len() - 1];
        let skip = zip(all_but_last, &previous).take_while(|(own, other)| own == other).count();
        let text = schedule_to_text(&schedule);
        seen.truncate(skip);
        seen.extend(player.play::<Vec<Seen>>(listing, json!({ "schedule": text, "skip": skip })));
        let (mut has_damaged, mut difference) = (false, None);
        for count in skip + 1..=schedule.len() {
            let (schedule, seen) = (&schedule[..count], &seen[..count]);
            let position = game.position(schedule).expect("it's possible");
            let is_damaged = is_damaged(level, version, schedule, seen);
            has_damaged |= is_damaged;
            if is_damaged != position.is_broken
                || !agrees(&game, listing, &position, &seen[count - 1])
            {
                let (text, seen) = (schedule_to_text(schedule), &seen[count - 1]);
                difference
                    .get_or_insert(format!("after {text}: {seen:?}\nthe model: {position:?}"));
            }
        }
        if version.verdict == Verdict::Safe && !results_are_honest(&schedule, &seen) {
            difference.get_or_insert(format!("wrong results after {text}: {:?}", seen.last()));
        }
        previous = schedule;
        Comparison { has_damaged, difference }
    })
}

#[test]
fn each_listing_does_what_its_program_does() {
    let mut player = Player::start();
    for level in &*LEVELS {
        for version in &level.versions {
            let name = format!("{} {}", level.id, version.id);
            let mut has_damaged = false;
            for comparison in compare(&mut player, level, version, python(version)) {
                assert_eq!(comparison.difference, None, "{name}");
                has_damaged |= comparison.has_damaged;
            }
            assert_eq!(has_damaged, version.verdict == Verdict::Broken, "{name}");
        }
    }
}

fn fix(level: &Level) -> &Version {
    level.versions.iter().find(|version| version.verdict == Verdict::Safe).expect("it can be won")
}

fn fenced_levels() -> Vec<&'static Level> {
    let mut levels: Vec<_> = LEVELS.iter().collect();
    levels.retain(|level| {
        let Listing { code, helpers, .. } = python(fix(level));
        code.contains("AND fence") || helpers.contains("AND fence")
    });
    assert_eq!(levels.len(), 5, "the fixes that have a fence");
    levels
}

#[test]
fn a_fixed_listing_without_its_fence_does_damage() {
    let mut player = Player::start();
    for level in fenced_levels() {
        let mut listing = python(fix(level)).clone();
        for check in ["AND fence = %s", "AND fence <= %s", "AND fence < %s"] {
            listing.code = listing.code.replace(check, "AND 0 < %s");
            listing.helpers = listing.helpers.replace(check, "AND 0 < %s");
        }
        let mut comparisons = compare(&mut player, level, fix(level), &listing);
        assert!(comparisons.any(|it| it.has_damaged && it.difference.is_some()), "{}", level.id);
    }
}

#[test]
fn a_statement_without_its_row_and_a_lost_result_are_noticed() {
    let mut player = Player::start();
    let level = LEVELS.iter().find(|level| level.id.contains("gift-card")).expect("it's there");
    for (right, wrong, noticed) in [
        ("%s) WHERE id = %s", "%s) WHERE 0 < %s", "keeps_other_rows: false"),
        ("card WHERE id = %s", "card WHERE 0 < %s", "the model"),
        ("50 WHERE id = %s", "50 WHERE 0 < %s", "keeps_other_rows: false"),
        ("cur.rowcount == 1", "True", "wrong results"),
        ("release_quietly(lock)", "lock.release()", "wrong results"),
    ] {
        let mut listing = python(fix(level)).clone();
        listing.code = listing.code.replace(right, wrong);
        let first = compare(&mut player, level, fix(level), &listing).find_map(|it| it.difference);
        assert!(first.as_ref().is_some_and(|why| why.contains(noticed)), "{wrong}: {first:?}");
    }
}

#[test]
fn after_redis_has_lost_its_counter_a_fix_returns_false() {
    let mut player = Player::start();
    for level in fenced_levels() {
        let plan = json!({ "schedule": "11111111", "fence": 100 });
        let seen: Vec<Seen> = player.play(python(fix(level)), plan);
        let end = seen.last().expect("it has steps");
        assert!(end.returned[0] == Some(false), "{}: {end:?}", level.id);
        let mut stores = end.stores.iter().filter(|(name, _)| *name != "jobs");
        assert!(stores.all(|(name, value)| seen[0].stores[name] == *value), "{}", level.id);
    }
}

#[test]
fn a_long_pause_breaks_the_fixes_whose_page_replays_that() {
    let mut player = Player::start();
    let mut count = 0;
    for level in &*LEVELS {
        let version = fix(level);
        let Some(pause) = &version.pause else { continue };
        let seen: Vec<Seen> = player.play(python(version), json!({ "schedule": pause.schedule }));
        let schedule = schedule_from_text(&pause.schedule).expect("it's a schedule");
        assert!(is_damaged(level, version, &schedule, &seen), "{}", level.id);
        count += 1;
    }
    assert_eq!(count, 2);
}

/// A forced schedule takes no time, so it can't show that a watchdog renews a lease.
#[test]
fn a_slow_job_runs_twice_in_real_time_unless_it_is_fixed() {
    let level = LEVELS.iter().find(|it| it.id.contains("invoices")).expect("it's there");
    let jobs = |version: &Version| {
        let game = level.game(version).expect("it was explored");
        let length = game.scene().lines.iter().find_map(|line| match &line.statement {
            Statement::Do(_, ast::Action::Work(job)) => Some(job.length.value.0),
            _ => None,
        });
        Player::start().play::<Stores>(
            python(version),
            json!({ "job_seconds": length.expect("it has a job") / 1_000 }),
        )["jobs"]
    };
    thread::scope(|scope| {
        for version in &level.versions {
            let wanted = if version.verdict == Verdict::Safe { 1 } else { 2 };
            scope.spawn(move || assert_eq!(jobs(version), Some(wanted), "{}", version.id));
        }
    });
}
