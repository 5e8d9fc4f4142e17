//! What a player sees after some actions.

use super::{action::Action, board::Board};
use crate::{
    explore::{search::Model, timed::Transition},
    ids::{ClientId, LockId, RowId, StoreId, Value},
    lease::Grant,
    program::{Instruction, Program, Reply},
    sim::{Event, EventKind, Task},
    store::Row,
    time::Ms,
    token::Token,
};

/// The state of a game.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Position {
    /// What the player can do now. Nothing, once it's broken.
    pub actions: Vec<Action>,
    /// In the order of the scene's clients.
    pub workers: Vec<WorkerState>,
    /// The valid grant of the first lock.
    pub grant: Option<Grant>,
    /// Each store's row without a name, and its other rows that hold something.
    pub rows: Vec<(StoreId, RowId, Row)>,
    /// What the last action did. Their times mean nothing.
    pub events: Vec<Event>,
    /// What's at stake is violated.
    pub is_broken: bool,
}

/// One worker.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct WorkerState {
    /// The line of the program that it runs next, or whose job it's doing, from 0. `None` when it's done.
    pub line: Option<u32>,
    /// Whether it can go on.
    pub doing: Doing,
    /// Its latest token.
    pub token: Option<Token>,
    /// The line and the result of each read that was served.
    pub reads: Vec<(u32, Option<Value>)>,
    /// The answer to its last request.
    pub reply: Option<Reply>,
}

/// What a worker is doing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Doing {
    /// It's about to run its line.
    Ready,
    /// It needs a lock that it can't get now.
    Waiting,
    /// It's in the middle of a job, or of a `wait`.
    Working,
    /// It has nothing left to do.
    Done,
}

impl Position {
    pub(super) fn of(board: &mut Board, program: &Program) -> Option<Self> {
        let actions = board.possible();
        let transitions = Transition::all(board.timed.world, &board.choices.concat())?;
        let last = &transitions[transitions.len() - board.choices.last().map_or(0, Vec::len)..];
        let (world, state) = (&*board.timed.world, board.world_state());
        let timeline = &world.rules.scenario.timeline;
        let mut rows = Vec::new();
        for (store, machine) in (0..).map(StoreId).zip(world.stores(state)) {
            let all = (0..).map(RowId).take(timeline.cast.rows.len().max(1));
            let all = all.map(|row| (store, row, machine.row(row)));
            rows.extend(all.filter(|it| it.1 == RowId(0) || it.2 != Row::default()));
        }
        let clients = (0..).map(ClientId).take(timeline.clients.len());
        Some(Self {
            workers: clients
                .map(|it| WorkerState::of(it, board, program, &transitions, &actions))
                .collect(),
            grant: world.service(state).part.leases.holder(Ms::ZERO, LockId(0)),
            rows,
            events: last.iter().flat_map(|it| it.events.clone()).collect(),
            is_broken: board.is_broken(),
            actions,
        })
    }
}

impl WorkerState {
    fn of(
        client: ClientId,
        board: &Board,
        program: &Program,
        transitions: &[Transition],
        actions: &[Action],
    ) -> Self {
        let (world, index) = (&board.timed.world, client.index());
        let (scenario, actor) = (world.rules.scenario, world.actor(board.world_state(), index));
        let has_job = actor.pending.iter().any(|task| matches!(task, Task::EndJob { .. }));
        let line = next_line(board, &board.init_state(), index, program);
        let is_stuck = !board.is_broken() && !actions.contains(&Action::Step(index));
        let doing = match line {
            None => Doing::Done,
            Some(_) if has_job || actor.sleeps => Doing::Working,
            Some(_) if is_stuck => Doing::Waiting,
            Some(_) => Doing::Ready,
        };
        let read = |event: &Event| match event.kind {
            EventKind::ReadServed { client: reader, value, .. } if reader == client => {
                Some((scenario.steps[event.line? as usize].line, value))
            }
            _ => None,
        };
        Self {
            line,
            doing,
            token: actor.client.machine.belief(LockId(0)).and_then(|it| it.token),
            reads: transitions.iter().flat_map(|it| &it.events).filter_map(read).collect(),
            reply: actor.worker.reply,
        }
    }
}

/// The line that a worker runs next in this state of the board, or whose job it's doing. `None` when it's done.
pub(super) fn next_line(
    board: &Board,
    state: &[u32],
    worker: usize,
    program: &Program,
) -> Option<u32> {
    let world = &board.timed.world;
    let scenario = world.rules.scenario;
    let name = scenario.timeline.cast.clients.get(worker)?;
    let actor = world.actor(Board::world_part(state), worker);
    let code = program.workers.iter().find(|it| it.name == *name).map(|it| &it.code);
    let job = actor.pending.iter().find(|it| matches!(it, Task::EndJob { .. }));
    let awaited = job.map(|it| it.line()).or(actor.queued.first().copied());
    match (awaited, code.and_then(|it| it.get(actor.worker.at))) {
        (Some(step), _) => Some(scenario.steps[step].line),
        (
            _,
            Some(
                Instruction::Do { line, .. }
                | Instruction::Check { line, .. }
                | Instruction::Wait { line, .. },
            ),
        ) => Some(*line),
        (_, Some(Instruction::Unless(..) | Instruction::Jump(_)) | None) => None,
    }
}
