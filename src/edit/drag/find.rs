//! Finds the drag handles of a run: which number of the text is where in the picture.

use super::{Handle, HandleKind};
use crate::{
    Run,
    ids::{ClientId, LockId, StoreId},
    sim::{Event, EventId, EventKind, Place},
    time::Ms,
    timeline::ast::{
        Action, Ask, ClientFault, Line, LockFault, Span, Spanned, Statement, Timeline, Travel, When,
    },
};

/// All drag handles of a timeline, in the order of the text. A number whose event didn't happen in
/// this run has no handle.
#[must_use]
pub fn handles(timeline: &Timeline, run: &Run) -> Vec<Handle> {
    let mut finder = Finder::new(run);
    for (index, line) in timeline.lines.iter().enumerate() {
        finder.start(line, run.starts.get(index).copied().unwrap_or_default());
        match &line.statement {
            Statement::Do(client, action) => finder.action(line, *client, action),
            Statement::ClientFault(client, ClientFault::Crash { length, .. })
                if length.span != Span::default() =>
            {
                finder.pause(line, *client, *length);
            }
            Statement::LockFault(lock, LockFault::NodeCrash { length, .. }, span)
                if *span != Span::default() =>
            {
                finder.node_crash(line, *lock, Spanned { value: *length, span: *span });
            }
            _ => {}
        }
    }
    finder.locks(timeline);
    finder.stores(timeline);
    finder.found.sort_by_key(|handle| (handle.span.start, handle.span.end, handle.kind as u32));
    finder.found
}

struct Finder<'r> {
    run: &'r Run,
    /// The events of each line.
    of_line: Vec<Vec<EventId>>,
    /// For each event that starts a pause or a job, or sends a write: the event that ends it.
    end_of: Vec<Option<EventId>>,
    /// For each event that sends a write: the reply to its copy.
    copy_of: Vec<Option<EventId>>,
    found: Vec<Handle>,
}

impl<'r> Finder<'r> {
    fn new(run: &'r Run) -> Self {
        let mut of_line: Vec<Vec<EventId>> = Vec::new();
        let mut end_of = vec![None; run.events.len()];
        let mut copy_of = end_of.clone();
        for event in &run.events {
            if let Some(line) = event.line {
                let line = line as usize;
                if of_line.len() <= line {
                    of_line.resize(line + 1, Vec::new());
                }
                of_line[line].push(event.id);
            }
            if let (EventKind::JobEnded { finished: true, .. }, Some(started)) =
                (event.kind, event.causes.first())
            {
                end_of[started.index()] = Some(event.id);
            }
            if matches!(event.kind, EventKind::Resumed { .. } | EventKind::Restarted { .. }) {
                // Of its causes, find the one that started the pause.
                for cause in &event.causes {
                    if let Some(end) = end_of.get_mut(cause.index()) {
                        *end = Some(event.id);
                    }
                }
            }
        }
        for message in &run.messages {
            let answers = if message.request.copy { &mut copy_of } else { &mut end_of };
            if let Some(answer) = answers.get_mut(message.sent.index()) {
                *answer = message.answered;
            }
        }
        Self { run, of_line, end_of, copy_of, found: Vec::new() }
    }

    /// The first matching event of a line.
    fn happened(&self, line: u32, fits: impl Fn(&EventKind) -> bool) -> Option<&'r Event> {
        let mut events = self.of_line.get(line as usize)?.iter();
        events.find_map(|id| self.run.event(*id).filter(|event| fits(&event.kind)))
    }

    /// For each of `count` locks or stores, the first event that `of` assigns to it.
    fn first_of(
        &self,
        count: usize,
        of: fn(&EventKind) -> Option<usize>,
    ) -> Vec<Option<&'r Event>> {
        let mut first = vec![None; count];
        for event in &self.run.events {
            if let Some(first @ None) = of(&event.kind).and_then(|place| first.get_mut(place)) {
                *first = Some(event);
            }
        }
        first
    }

    /// Adds a handle at `at`. `event` moves with it if it happened at that time.
    fn note(
        &mut self,
        kind: HandleKind,
        place: Place,
        number: Number,
        at: Ms,
        event: Option<EventId>,
    ) {
        let Number { line, span, around, value } = number;
        let anchor = at.minus(value);
        // A lease can't have a length of zero.
        let min = if kind == HandleKind::LeaseEnd { Ms(1) } else { Ms::ZERO };
        // Outcomes are looked for past the end of the picture, and up to at least twice the number.
        let end = self.run.end;
        let room = end.plus(Ms(end.0 / 2)).max(Ms(10_000));
        let max = room.minus(anchor).max(value.plus(value)).max(min);
        let event = event.filter(|id| self.run.event(*id).is_some_and(|event| event.at == at));
        let handle = Handle { kind, place, line, span, around, value, anchor, at, min, max, event };
        self.found.push(handle);
    }

    /// A line that waits starts when its event happens, so it has no handle of its own.
    fn start(&mut self, line: &Line, at: Ms) {
        if line.statement.waits() {
            return;
        }
        let number = match line.when {
            When::At(number) | When::After(number) => Number::written(line.number, number),
            When::Next(span) => {
                // Replace the time if there is one. Otherwise, add spaces after the new number.
                let around = if span.start == span.end { ["", "  "] } else { ["", ""] };
                Number { line: line.number, span, around: Some(around), value: at }
            }
        };
        let place = match line.statement {
            Statement::LockFault(lock, ..) => Place::Lock(lock),
            Statement::StoreFault(store, _) => Place::Store(store),
            _ => Place::Client(line.statement.subject().unwrap_or_default()),
        };
        let event = self.happened(line.number, |_| true).map(|event| event.id);
        self.note(HandleKind::Start, place, number, at, event);
    }

    /// The end of a pause, or of a crash.
    fn pause(&mut self, line: &Line, client: ClientId, length: Spanned<Ms>) {
        let begins =
            |kind: &EventKind| matches!(kind, EventKind::Paused { .. } | EventKind::Crashed { .. });
        if let Some(event) = self.happened(line.number, begins) {
            let end = self.end_of[event.id.index()];
            let (number, at) = (Number::written(line.number, length), event.at.plus(length.value));
            self.note(HandleKind::PauseEnd, Place::Client(client), number, at, end);
        }
    }

    /// When a node of a lock is back.
    fn node_crash(&mut self, line: &Line, lock: LockId, length: Spanned<Ms>) {
        if let Some(event) = self.happened(line.number, |_| true) {
            let (number, at) = (Number::written(line.number, length), event.at.plus(length.value));
            self.note(HandleKind::PauseEnd, Place::Lock(lock), number, at, None);
        }
    }

    fn action(&mut self, line: &Line, client: ClientId, action: &Action) {
        let place = Place::Client(client);
        match action {
            Action::Pause(length) if length.span != Span::default() => {
                self.pause(line, client, *length);
            }
            Action::Work(job) => {
                let starts = |kind: &EventKind| matches!(kind, EventKind::JobStarted { .. });
                if let Some(event) = self.happened(line.number, starts) {
                    // Pauses make it end later than planned.
                    let end = self.end_of[event.id.index()].and_then(|id| self.run.event(id));
                    let at = end.map_or(event.at.plus(job.length.value), |end| end.at);
                    let number = Number::written(line.number, job.length);
                    self.note(HandleKind::JobEnd, place, number, at, end.map(|end| end.id));
                }
            }
            Action::CheckThenWrite(guarded) | Action::RenewThenWrite(guarded) => {
                let said_yes = |kind: &EventKind| {
                    matches!(
                        kind,
                        EventKind::Checked { holds: true, .. } | EventKind::Renewed { .. }
                    )
                };
                if let (Some(gap), Some(event)) =
                    (guarded.gap, self.happened(line.number, said_yes))
                {
                    let sent = self.happened(line.number, is_sent).map(|event| event.id);
                    let number = Number::written(line.number, gap);
                    self.note(HandleKind::Gap, place, number, event.at.plus(gap.value), sent);
                }
                self.travel(line, guarded.write.travel);
            }
            Action::Write(write) => self.travel(line, write.travel),
            Action::Retry(travel) => self.travel(line, *travel),
            Action::Ask(ask) => self.ask(line, client, ask),
            _ => {}
        }
    }

    /// The arrival of a line's write, and of its copy.
    fn travel(&mut self, line: &Line, travel: Travel) {
        let Some(event) = self.happened(line.number, is_sent) else { return };
        let EventKind::WriteSent { request, arrives_at } = event.kind else { return };
        let place = Place::Store(request.store);
        let end = Span { start: line.span.end, end: line.span.end };
        let number = match travel.delay {
            Some(delay) => Some(Number::written(line.number, delay)),
            // A lost write has no arrival to drag.
            None if travel.lost => None,
            None => Some(Number {
                line: line.number,
                span: end,
                around: Some([" delay ", ""]),
                value: Ms::ZERO,
            }),
        };
        if let Some(number) = number {
            self.note(HandleKind::Delay, place, number, arrives_at, self.end_of[event.id.index()]);
        }
        if let Some(after) = travel.copy {
            let number = Number::written(line.number, after);
            let answered = self.copy_of[event.id.index()];
            self.note(HandleKind::Copy, place, number, arrives_at.plus(after.value), answered);
        }
    }

    /// The arrival of a request to the lock service, of its copy, and of the answer.
    fn ask(&mut self, line: &Line, client: ClientId, ask: &Ask) {
        let lock = Place::Lock(ask.lock);
        let sent = self.happened(line.number, |kind| matches!(kind, EventKind::AskSent { .. }));
        let sent_at = sent.map(|event| event.at);
        let arrives_at = sent.and_then(|event| event.kind.until());
        let served = self.happened(line.number, |kind| kind.place() == lock);
        let numbers = [
            (HandleKind::Delay, lock, ask.travel.delay, sent_at),
            (HandleKind::Copy, lock, ask.travel.copy, arrives_at),
            (
                HandleKind::ReplyDelay,
                Place::Client(client),
                ask.reply_delay,
                served.map(|event| event.at),
            ),
        ];
        for (kind, place, number, from) in numbers {
            let (Some(number), Some(from)) = (number, from) else { continue };
            let at = from.plus(number.value);
            let of_line = self.of_line.get(line.number as usize).into_iter().flatten();
            let mut events = of_line.filter_map(|id| self.run.event(*id));
            let moves = events.rfind(|event| event.at == at && event.kind.place() == place);
            let moves = moves.map(|event| event.id);
            self.note(kind, place, Number::written(line.number, number), at, moves);
        }
    }

    /// Skips locks without a line of their own: they have no number to change.
    fn locks(&mut self, timeline: &Timeline) {
        let mut leases = vec![None; timeline.locks.len()];
        for lease in self.run.leases.iter().rev() {
            if let Some(first) = leases.get_mut(lease.lock.index()) {
                *first = Some(lease);
            }
        }
        let expired = self.first_of(timeline.locks.len(), |kind| match kind {
            EventKind::LeaseExpired { lock, .. } => Some(lock.index()),
            _ => None,
        });
        for ((spec, lease), expired) in timeline.locks.iter().zip(leases).zip(expired) {
            let is_written = spec.lease.span != Span::default()
                && spec.lease.value != Ms::FOREVER
                && spec.half_of.is_none();
            if let Some(lease) = lease.filter(|_| is_written) {
                let place = Place::Client(lease.client);
                let number = Number::written(spec.line, spec.lease);
                let end = lease.from.plus(spec.lease.value);
                self.note(HandleKind::LeaseEnd, place, number, end, expired.map(|event| event.id));
            }
            if let (Some(delay), Some(event)) = (spec.lock_delay, expired) {
                let number = Number::written(spec.line, delay);
                let at = event.at.plus(delay.value);
                self.note(HandleKind::LockDelay, event.kind.place(), number, at, None);
            }
        }
    }

    fn stores(&mut self, timeline: &Timeline) {
        let checked = self.first_of(timeline.stores.len(), |kind| match kind {
            EventKind::WriteChecked { request } => Some(request.store.index()),
            _ => None,
        });
        let sent_on = self.first_of(timeline.stores.len(), |kind| match kind {
            EventKind::WriteForwarded { from, .. } => Some(from.index()),
            _ => None,
        });
        let stores = (0..).map(StoreId).zip(&timeline.stores);
        for ((store, spec), (checked, sent_on)) in stores.zip(checked.into_iter().zip(sent_on)) {
            if let (Some(gap), Some(event)) = (spec.gap, checked) {
                let number = Number::written(spec.line, gap);
                let at = event.at.plus(gap.value);
                self.note(HandleKind::StoreGap, Place::Store(store), number, at, None);
            }
            let forward = spec.forwards.and_then(|forward| Some((forward.to, forward.after?)));
            if let (Some((to, after)), Some(event)) = (forward, sent_on) {
                let number = Number::written(spec.line, after);
                let at = event.at.plus(after.value);
                let end = self.end_of[event.id.index()];
                self.note(HandleKind::Forward, Place::Store(to), number, at, end);
            }
        }
    }
}

/// A number of the text, or the place where one can be added.
struct Number {
    line: u32,
    span: Span,
    around: Option<[&'static str; 2]>,
    value: Ms,
}

impl Number {
    fn written(line: u32, number: Spanned<Ms>) -> Self {
        Self { line, span: number.span, around: None, value: number.value }
    }
}

fn is_sent(kind: &EventKind) -> bool {
    matches!(kind, EventKind::WriteSent { .. })
}
