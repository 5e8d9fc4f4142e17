//! The statements and settings that fit a timeline, for a reader who has to type and doesn't know the language.
//!
//! They come from the reader's text alone, so they don't give the solution away, and some of them won't help.

use super::exercise::{Change, ChangeKind};
use fencelab::{
    Run,
    edit::insert,
    ids::{ClientId, RowId, StoreId},
    pick,
    store::Policy,
    time::Ms,
    timeline::{
        Edit, Parsed,
        ast::{Action, AskKind, Line, LockFault, ReadHow, Span, Statement, StoreFault, Write},
        parse, set_policy, spell_name,
    },
    wording::Lang,
};

/// One change to the text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Suggestion {
    /// What it does, in a few words.
    pub meaning: &'static str,
    /// The statement or the setting.
    pub code: String,
    /// The whole text with it.
    pub text: String,
}

impl<Text> Change<Text> {
    /// What the reader could add to this text. Suggestions with the same meaning are next to each other.
    #[must_use]
    pub fn suggestions(&self, parsed: &Parsed, lang: Lang) -> Vec<Suggestion> {
        if self.controls.closed || !parsed.is_readable() {
            return Vec::new();
        }
        let mut list = List { parsed, run: fencelab::run(&parsed.timeline), lang, all: Vec::new() };
        match self.kind {
            ChangeKind::Fix => {
                list.add_policies();
                parsed.timeline.lines.iter().for_each(|line| list.add_guards(line));
            }
            ChangeKind::Break => {
                parsed.timeline.lines.iter().for_each(|line| list.add_faults(line))
            }
            ChangeKind::Place => {}
        }

        let meanings: Vec<_> = list.all.iter().map(|suggestion| suggestion.meaning).collect();
        list.all.sort_by_key(|suggestion| {
            meanings.iter().position(|other| *other == suggestion.meaning)
        });
        list.all
    }
}

struct List<'p> {
    parsed: &'p Parsed,
    run: Run,
    lang: Lang,
    all: Vec<Suggestion>,
}

impl List<'_> {
    fn add_policies(&mut self) {
        let timeline = &self.parsed.timeline;
        let lang = self.lang;
        let is_repeated = self.repeats_a_write();
        for (store, spec) in (0..).map(StoreId).zip(&timeline.stores) {
            let writes = || self.writes().filter(move |(_, write)| write.store == store);
            let policies = [
                (
                    Policy::GreaterOrEqual,
                    !timeline.locks.is_empty(),
                    pick!(lang, zh: "存储拒绝过时的令牌", en: "the store rejects older tokens"),
                ),
                (
                    Policy::Version,
                    writes().any(|(_, write)| write.from_read),
                    pick!(lang, zh: "读过之后被改过，存储就拒绝", en: "the store rejects a write if the row has changed since its read"),
                ),
                (
                    Policy::KeyOnce,
                    is_repeated || writes().any(|(_, write)| write.key.is_some()),
                    pick!(lang, zh: "每个幂等键，存储只执行一次", en: "the store applies each key only once"),
                ),
            ];
            for (policy, fits, meaning) in policies {
                if !fits || policy == spec.policy.value {
                    continue;
                }
                let code = format!(
                    "store {} accepts {policy}",
                    spell_name(timeline.cast.store(store).raw())
                );
                self.add(meaning, code, set_policy(self.parsed, store, policy));
            }
        }
    }

    fn add_guards(&mut self, line: &Line) {
        let lang = self.lang;
        let timeline = &self.parsed.timeline;
        let has_lock = !timeline.locks.is_empty();
        match &line.statement {
            Statement::Do(client, Action::Ask(ask)) if ask.kind == AskKind::Acquire => {
                let meaning = pick!(lang, zh: "先出示令牌，不写数据", en: "show the token to the store, without writing");
                if let Some(target) = self.target_to_raise(*client) {
                    self.add_below(meaning, line, &format!("{} raise{target}", self.name(*client)));
                }
            }
            Statement::Do(_, Action::Read { how: ReadHow::Plain, .. }) if has_lock => {
                let meaning =
                    pick!(lang, zh: "读的时候也出示令牌", en: "show the token when reading, too");
                self.add_option(meaning, line, "fenced");
            }
            Statement::Do(_, Action::Write(write)) => {
                if has_lock {
                    let meaning = pick!(lang, zh: "写之前问锁是否还在自己手里", en: "ask the lock service before writing");
                    self.add_check(meaning, line);
                }
                if write.adds && write.value.number() < 0 && write.min.is_none() {
                    self.add_option(
                        pick!(lang, zh: "存储不会减到0以下", en: "the store never goes below 0"),
                        line,
                        "min 0",
                    );
                }
                if write.key.is_none() && self.repeats_a_write() {
                    let key = format!("key \"request-{}\"", line.number + 1);
                    self.add_option(pick!(lang, zh: "给请求一个幂等键", en: "give the request an idempotency key"), line, &key);
                }
            }
            Statement::Do(_, Action::Work(job)) if job.renewing.is_none() => {
                if let Some(lock) = job.lock {
                    let interval =
                        Ms((timeline.locks[lock.index()].lease.value.0 / 3_000).max(1) * 1_000);
                    let meaning =
                        pick!(lang, zh: "任务期间不断续期", en: "renew the lock during the job");
                    self.add_option(meaning, line, &format!("renewing every {interval}"));
                }
            }
            Statement::LockFault(_, LockFault::Restore { bump: 0 }, _) => {
                self.add_option(
                    pick!(lang, zh: "恢复后跳过一些号", en: "skip some tokens after the restore"),
                    line,
                    "bump 1000",
                );
            }
            Statement::StoreFault(_, StoreFault::Restore { raising: false }) => {
                self.add_option(
                    pick!(lang, zh: "恢复时保留水位", en: "keep the watermark in the restore"),
                    line,
                    "raising",
                );
            }
            _ => {}
        }
    }

    fn add_faults(&mut self, line: &Line) {
        let lang = self.lang;
        let timeline = &self.parsed.timeline;
        let leases = timeline
            .locks
            .iter()
            .map(|lock| lock.lease.value)
            .filter(|lease| *lease != Ms::FOREVER);
        let long = Ms(leases.max().map_or(10_000, |lease| lease.0.saturating_mul(2))).min(Ms::MAX);
        match &line.statement {
            Statement::Do(client, Action::Ask(ask)) if ask.kind == AskKind::Acquire => {
                let meaning = pick!(lang, zh: "卡住一段时间，比如GC", en: "freeze for a while, as in a garbage collection");
                self.add_below(meaning, line, &format!("{} pause {long}", self.name(*client)));
                let lock = spell_name(timeline.cast.lock(ask.lock).raw());
                let meaning = pick!(lang, zh: "从节点接手，丢掉最近的变更", en: "a replica takes over, without the latest changes");
                self.add_below(meaning, line, &format!("{lock} failover losing 1s"));
            }
            Statement::Do(client, _) if let Some(write) = write_of(line) => {
                if write.travel.delay.is_none() {
                    let meaning =
                        pick!(lang, zh: "请求在路上耽搁", en: "the request is slow to arrive");
                    self.add_option(meaning, line, &format!("delay {long}"));
                }
                let meaning = pick!(lang, zh: "重发上一次写入", en: "send the last write again");
                self.add_below(meaning, line, &format!("{} retry", self.name(*client)));
            }
            _ => {}
        }
    }

    fn writes(&self) -> impl Iterator<Item = (ClientId, &Write)> {
        self.parsed
            .timeline
            .lines
            .iter()
            .filter_map(|line| line.statement.subject().zip(write_of(line)))
    }

    fn repeats_a_write(&self) -> bool {
        let mut lines = self.parsed.timeline.lines.iter();
        lines.any(|line| matches!(line.statement, Statement::Do(_, Action::Retry(_))))
            || self.writes().any(|(_, write)| write.travel.copy.is_some())
    }

    /// What follows `raise` for the row of this client's first write.
    fn target_to_raise(&self, client: ClientId) -> Option<String> {
        let cast = &self.parsed.timeline.cast;
        let (_, write) = self.writes().find(|(writer, _)| *writer == client)?;
        let mut target = format!(" {}", spell_name(cast.store(write.store).raw()));
        if write.row != RowId(0) {
            target += &format!(" row {}", spell_name(cast.row(write.row).raw()));
        }
        Some(target)
    }

    fn name(&self, client: ClientId) -> String {
        spell_name(self.parsed.timeline.cast.client(client).raw()).to_string()
    }

    fn add_below(&mut self, meaning: &'static str, line: &Line, statement: &str) {
        let lines = &self.parsed.timeline.lines;
        let is_there = lines.iter().any(|other| other.span.of(self.parsed.text()) == statement);
        let start =
            lines.iter().zip(&self.run.starts).find(|(other, _)| other.number == line.number);
        let edit = start
            .filter(|_| !is_there)
            .map(|(_, at)| insert(self.parsed, &self.run, statement, *at));
        self.add(meaning, statement.to_owned(), edit);
    }

    fn add_option(&mut self, meaning: &'static str, line: &Line, option: &str) {
        self.add_in_place(meaning, line, format!("{} {option}", line.span.of(self.parsed.text())));
    }

    fn add_check(&mut self, meaning: &'static str, line: &Line) {
        let text = self.parsed.text();
        let pieces = self.parsed.pieces.iter().filter(|piece| piece.span.start > line.span.start);
        let mut words = pieces.take_while(|piece| piece.span.end <= line.span.end);
        if let Some(verb) = words.find(|piece| piece.span.of(text) == "write") {
            let name = Span { end: verb.span.start, ..line.span }.of(text);
            let write = Span { start: verb.span.start, ..line.span }.of(text);
            self.add_in_place(meaning, line, format!("{name}check then {write}"));
        }
    }

    fn add_in_place(&mut self, meaning: &'static str, line: &Line, statement: String) {
        self.add(meaning, statement.clone(), Some(Edit { span: line.span, text: statement }));
    }

    /// Not every statement fits every lock and store, and the parser knows which do.
    fn add(&mut self, meaning: &'static str, code: String, edit: Option<Edit>) {
        let Some(text) = edit.map(|edit| edit.apply(self.parsed.text())) else { return };
        if self.all.iter().all(|other| other.code != code) && parse(&text).is_readable() {
            self.all.push(Suggestion { meaning, code, text });
        }
    }
}

fn write_of(line: &Line) -> Option<&Write> {
    match &line.statement {
        Statement::Do(_, Action::Write(write)) => Some(write),
        Statement::Do(_, Action::CheckThenWrite(guarded) | Action::RenewThenWrite(guarded)) => {
            Some(&guarded.write)
        }
        _ => None,
    }
}
