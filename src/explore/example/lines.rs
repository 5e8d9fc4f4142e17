//! Writes a schedule as the text of a timeline.

use super::{
    path::{Path, TransitionId},
    pauses::{Pause, Pausing, pauses},
    schedule::Schedule,
    statements::timed_statement,
};
use crate::{
    explore::{
        model::Kind,
        scenario::{Printer, Scenario, Step, given},
        search::Model,
        timed::{Delivery, Rank, Timer, running_timers},
    },
    ids::{ClientId, LockId},
    program::{
        LockView, Op, Reply,
        stand_in::{self, CHECK, TRY_ACQUIRE},
    },
    sim::EventKind,
    time::Ms,
    timeline::{
        ast::{Action, ClientFault, LockFault, Peer, Span, Statement, StoreFault},
        parse,
    },
};

/// A line of the timeline.
struct Line {
    at: Ms,
    /// The transition that the line belongs to. That orders the lines of one millisecond.
    transition: TransitionId,
    content: Content,
}

enum Content {
    Statement {
        statement: Statement,
        comment: Option<String>,
    },
    /// The whole line, for what a worker does and a timeline's client can't.
    Text(String),
}

impl From<Statement> for Content {
    fn from(statement: Statement) -> Self {
        Self::Statement { statement, comment: None }
    }
}

impl Line {
    fn is_action_of(&self, client: ClientId) -> bool {
        matches!(self.content, Content::Statement { statement: Statement::Do(own, _), .. } if own == client)
    }

    /// `width` is that of the widest time, so that the statements form a column.
    fn to_text(&self, scenario: &Scenario, width: usize) -> String {
        match &self.content {
            Content::Text(text) => format!("{text}\n"),
            Content::Statement { statement, comment } => {
                let statement = Printer(scenario).statement(statement);
                let comment = comment.as_ref().map_or(String::new(), |text| format!("  # {text}"));
                format!("{:width$}  {statement}{comment}\n", self.at.to_string())
            }
        }
    }
}

/// The whole timeline: the locks and stores of the original text, and then a line for each step and each pause.
pub(super) fn timeline_text(schedule: &Schedule, pausing: Pausing) -> String {
    let path = schedule.path;
    let scenario = path.scenario();

    let mut lines: Vec<Line> = path.ids().flat_map(|id| lines_of(schedule, id)).collect();
    for client in scenario.clients() {
        add_pauses(schedule, client, pausing, &mut lines);
    }
    lines.extend(requests_in_vain(schedule));
    lines.sort_by_key(|line| (line.at, line.transition));

    let width = lines.iter().map(|line| line.at.to_string().len()).max().unwrap_or(0);
    let mut text = scene(schedule) + "\n";
    text.extend(lines.iter().map(|line| line.to_text(scenario, width)));
    text
}

/// The text's locks and stores, with the gap that the schedule needs.
fn scene(schedule: &Schedule) -> String {
    let mut scene = schedule.path.scenario().scene.clone();
    let Some(gap) = schedule.timing.gap else { return scene };

    // The last store comes first, so that the places of the others stay the same.
    for store in parse(&scene).timeline.stores.iter().rev() {
        if let Some(Span { start, end }) = store.gap.map(|written| written.span) {
            scene.replace_range(start as usize..end as usize, &gap.to_string());
        }
    }
    scene
}

/// Adds a client's pauses, and moves the line that follows each pause into it:
///
/// ```text
/// 1s   A pause 11s     becomes     1s  A pause 11s
/// 12s  A write "a"                 2s  A write "a"
/// ```
///
/// A paused client does such a line when it wakes up, so the run stays the same. But now a reader can drag the pause's
/// end, and the write follows.
fn add_pauses(schedule: &Schedule, client: ClientId, pausing: Pausing, lines: &mut Vec<Line>) {
    let is_always_paused = pausing == Pausing::WheneverIdle;
    let mut previous: Option<WrittenPause> = None;

    for pause in pauses(schedule, client, pausing) {
        // A pause that follows another at once is moved into that one, like any other line.
        let written_at = match previous {
            Some(previous) if is_always_paused && previous.end == pause.start => {
                previous.written_at
            }
            _ => pause.start,
        };

        // A read whose answer gets lost is written as a partition, the read and a `heal`. Only the read would wait for the
        // pause's end, and so miss the partition.
        if unanswered_read(schedule.path, pause.idle.until).is_some() {
            previous = None;
        } else {
            let to = time_of_next_lines(schedule, &pause, written_at, pausing);
            move_next_lines(lines, client, &pause, to);
            previous = Some(WrittenPause { written_at, end: pause.end() });
        }

        let statement = Statement::Do(client, Action::Pause(given(pause.length)));
        lines.push(Line {
            at: written_at,
            transition: pause.idle.after,
            content: statement.into(),
        });
    }
}

#[derive(Clone, Copy)]
struct WrittenPause {
    /// The time on the pause's line.
    written_at: Ms,
    end: Ms,
}

/// The time to write on the lines that follow a pause.
fn time_of_next_lines(schedule: &Schedule, pause: &Pause, written_at: Ms, pausing: Pausing) -> Ms {
    match pausing {
        // The client must never be awake without a line to do, or it would look at its clock.
        Pausing::WheneverIdle => written_at,
        // A moved line would run first in its millisecond. If the path has something before it there, the line stays.
        Pausing::WhereNeeded if schedule.times[pause.idle.until.previous()] >= pause.end() => {
            pause.end()
        }
        Pausing::WhereNeeded => written_at.plus(schedule.timing.spacing).min(pause.end()),
    }
}

/// Gives another time to the lines that a client does when this pause ends.
fn move_next_lines(lines: &mut [Line], client: ClientId, pause: &Pause, to: Ms) {
    for line in lines {
        if line.at == pause.end()
            && line.transition >= pause.idle.until
            && line.is_action_of(client)
        {
            line.at = to;
        }
    }
}

/// The lines of one transition. Most transitions have none, since the simulator lets leases expire and messages arrive.
fn lines_of(schedule: &Schedule, id: TransitionId) -> Vec<Line> {
    let path = schedule.path;
    let transition = &path[id];
    let contents = match (transition.made.kind, transition.made.step) {
        (Kind::Pass(lock, _), _) if transition.expires_by_clock_jump => {
            vec![clock_jump(path, id, lock)]
        }
        (Kind::Step, _) if transition.events.is_empty() => {
            stand_in_line(schedule, id).map(Content::Text).into_iter().collect()
        }
        (Kind::Step, Some(step)) => step_lines(schedule, id, step),
        (Kind::Fault(step), _) => fault_lines(schedule, id, step),
        _ => Vec::new(),
    };

    let at = schedule.times[id];
    let mut lines: Vec<Line> =
        contents.into_iter().map(|content| Line { at, transition: id, content }).collect();
    if let Some([slow_down, speed_up]) = slow_forwarding(schedule, id) {
        lines.insert(0, slow_down);
        lines.push(speed_up);
    }
    lines
}

fn step_lines(schedule: &Schedule, id: TransitionId, step: usize) -> Vec<Content> {
    let path = schedule.path;
    let own_line = || Content::Statement {
        statement: timed_statement(schedule, id, step),
        comment: comment(path, id),
    };
    let Some(read) = unanswered_read(path, id) else { return vec![own_line()] };

    // A fenced read raises the watermark even if its answer gets lost, so the model has run a raise in its place.
    let is_raise_for_read =
        matches!(path.scenario().steps[step].action(), Some(Action::Raise { .. }));
    let raise = is_raise_for_read.then(own_line);
    raise.into_iter().chain(read.map(Content::from)).collect()
}

/// A fault that the explorer has added. After a crash come the writes that the client misses, which show that its task is
/// half done.
fn fault_lines(schedule: &Schedule, id: TransitionId, step: usize) -> Vec<Content> {
    let steps = &schedule.path.scenario().steps;
    let mut contents = vec![timed_statement(schedule, id, step).into()];
    for event in &schedule.path[id].events {
        if let EventKind::StepLost { task: Some(_), .. } = event.kind
            && let Some(missed) = event.line
        {
            contents.push(steps[missed as usize].statement.clone().into());
        }
    }
    contents
}

/// If the transition is a read whose answer gets lost: the lines that say so. A timeline needs a partition for that.
fn unanswered_read(path: Path, id: TransitionId) -> Option<[Statement; 3]> {
    if !path.get(id)?.made.loses_answer {
        return None;
    }
    let step = path.actor_before(id, path.client(id)?).next_step(path.scenario())?;
    let Statement::Do(client, Action::Read { store, .. }) = step.statement else { return None };

    let partition =
        ClientFault::Partition { from: vec![Peer::Store(store)], keeps_messages: false };
    Some([
        Statement::ClientFault(client, partition),
        step.statement.clone(),
        Statement::ClientFault(client, ClientFault::Heal),
    ])
}

/// What a step means to its worker, if the timeline's line doesn't say that.
fn comment(path: Path, id: TransitionId) -> Option<String> {
    let scenario = path.scenario();
    let step = path.step(id)?;

    let loses_answer = path[id].made.loses_answer;
    if loses_answer && matches!(step.action(), Some(Action::Raise { .. })) {
        return Some("reply lost".to_owned());
    }
    // In place of a `mint` without an answer, the model has run a fault of the lock that uses up the token.
    let is_lost_mint = loses_answer && matches!(step.statement, Statement::LockFault(..));
    if is_lost_mint {
        let name = scenario.timeline.cast.client(path.client(id)?).raw();
        return Some(format!("{name} mint: reply lost"));
    }

    let is_try_acquire = scenario.is_program && step.acquires().is_some() && !step.insists;
    let is_denied = path[id].has(|kind| Reply::of(kind) == Some(Reply::Denied));
    (is_try_acquire && is_denied).then(|| "try acquire: denied".to_owned())
}

/// Sets the lock's clock forward by one lease, which ends that lease at once.
fn clock_jump(path: Path, id: TransitionId, lock: LockId) -> Content {
    let timeline = &path.scenario().timeline;
    let lease = timeline.locks[timeline.whole(lock).index()].lease.value;
    let fault = LockFault::Clock { by_ms: lease.0.cast_signed() };

    // If clocks may differ, the jump is the story. Otherwise, it only stands for time that doesn't fit into a day.
    let is_story = path.world.rules.options.lets_clocks_jump();
    Content::Statement {
        statement: Statement::LockFault(lock, fault, Span::default()),
        comment: (!is_story).then(|| skipped_time(path, id, lock)),
    }
}

/// The pause or the wait that a jump of the lock's clock stands for.
fn skipped_time(path: Path, id: TransitionId, lock: LockId) -> String {
    let scenario = path.scenario();
    let lease = Printer(scenario).length(scenario.timeline.locks[lock.index()].lease);
    if let Some(holder) = path.holder_before(id, lock)
        && !holder.is_over(scenario)
        && holder.wants(scenario).is_none()
        && let Some(client) = scenario.client(holder.index)
    {
        return format!("= {} pause {lease}", scenario.timeline.cast.client(client).raw());
    }
    format!("= wait {lease}")
}

/// If a gateway forwards a write that takes longer than usual: two lines that make its store slow for just that write.
///
/// ```text
/// 1.5s  S slow 12s  # just before the write would arrive
/// 2s    S slow 0s   # once it has: later writes take their usual time
/// ```
fn slow_forwarding(schedule: &Schedule, id: TransitionId) -> Option<[Line; 2]> {
    let Schedule { path, times, timing } = schedule;
    let transition = &path[id];
    let request = transition.events.iter().find_map(|event| match &event.kind {
        EventKind::WriteForwarded { .. } => event.kind.request(),
        _ => None,
    })?;

    let timer = Timer::Forward(Delivery::new(transition.made.step?, request));
    let running = running_timers(path.world, &transition.after);
    let usual_delay = running.iter().find(|other| other.timer == timer)?.length;
    let usual_arrival = times[id].plus(usual_delay);
    let arrival = times[path.find_from(id, |later| later.ends == Some(timer))];
    if arrival <= usual_arrival {
        return None;
    }

    // Within a millisecond, messages come before lines. So the store has to slow down earlier, unless a line of that
    // millisecond sends the write.
    let is_sent_by_line = usual_delay == Ms::ZERO && transition.rank == Rank::Line;
    let lead = if is_sent_by_line { Ms::ZERO } else { Ms((timing.spacing.0 / 2).max(1)) };
    let slow = |at, by| {
        let statement = Statement::StoreFault(request.store, StoreFault::Slow { by });
        Line { at, transition: id, content: statement.into() }
    };
    Some([
        slow(usual_arrival.minus(lead), arrival.minus(usual_arrival)),
        slow(usual_arrival, Ms::ZERO),
    ])
}

/// The line for an instruction that the simulator doesn't run: a comment for a `wait`, and an expectation about the
/// holder for a `check`, or for a request that is turned away.
fn stand_in_line(schedule: &Schedule, id: TransitionId) -> Option<String> {
    let path = schedule.path;
    let scenario = path.scenario();
    let cast = &scenario.timeline.cast;
    let at = schedule.times[id];
    let client = path.client(id)?;
    let name = cast.client(client).raw();
    let actor = path.actor_before(id, client);
    let step = actor.next_step(scenario);

    // A `wait` has two transitions, and its comment goes with the first.
    if let Some(Action::Pause(length)) = step.and_then(Step::action) {
        let length = Printer(scenario).length(*length);
        return (!actor.sleeps).then(|| format!("# {at} {name} wait {length}"));
    }

    let leases = &path.world.service(&path[id].before).part.leases;
    let locks = LockView { leases, now: Ms::ZERO };
    let (lock, request, reply) = match actor.next_op(scenario)? {
        Op::Check(lock) => (lock, CHECK, locks.check(&actor.client.machine, lock)),
        Op::Try(_) => (step?.acquires()?, TRY_ACQUIRE, Reply::Denied),
        _ => (step?.acquires()?, "acquire", Reply::Denied),
    };
    let reply = if path[id].made.loses_answer { Reply::Unanswered } else { reply };
    let comment = stand_in::comment(name, request, reply);
    Some(format!("{}  # {comment}", locks.expect_holder(lock, at, cast)))
}

/// In the model, a client that waits for a lock makes no move. A run shows that it waits in vain only if it asks, so
/// such clients ask after the last transition.
fn requests_in_vain(schedule: &Schedule) -> Vec<Line> {
    let Schedule { path, times, .. } = schedule;
    let world = path.world;
    let scenario = path.scenario();
    let state =
        path.transitions.last().map_or_else(|| world.init_state(), |last| last.after.clone());
    let last_time = times[path.last()];

    let actors = 0..scenario.scripts.len();
    let is_everybody_stuck = actors.clone().all(|index| {
        world.waits_without_end(&state, index) || world.actor(&state, index).is_over(scenario)
    });

    let mut lines = Vec::new();
    for index in actors {
        // A client in a queue has asked already.
        let actor = world.actor(&state, index);
        let Some(step) = actor.next_step(scenario).filter(|_| actor.queued.is_empty()) else {
            continue;
        };
        let request =
            |at| Line { at, transition: path.end(), content: step.statement.clone().into() };
        if world.is_deadlocked(&state, index) {
            lines.push(request(last_time));
        } else if is_everybody_stuck {
            // A client that asks only once may have given up.
            lines.push(request(last_time.plus(Ms(1_000))));
            lines.push(request(last_time.plus(Ms(2_000))));
        }
    }
    lines
}
