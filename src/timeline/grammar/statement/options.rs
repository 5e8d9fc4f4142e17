//! Parses the options of an action, which may come in any order.

use crate::{
    ids::{KeyId, RowId, TaskId},
    time::Ms,
    timeline::{
        ast::{TokenChoice, Travel},
        grammar::{
            cursor::Cursor,
            error::{ParseError, error_at, set_flag_once, set_once},
            name_kind::NameKind,
            problem::Problem,
            symbols::SymbolTable,
        },
        words::{PieceKind, Spanned, Word, find_keyword, is_claim},
    },
    token::Token,
};

/// The options of a write, in any order. Only an addition has `min`, and only a guarded write has
/// `after`.
pub(crate) const WRITE_OPTIONS: [&str; 16] = [
    "min",
    "to",
    "row",
    "under",
    "delay",
    "with",
    "without",
    "operation",
    "key",
    "from",
    "task",
    "undoing",
    "lost",
    "reply",
    "copy",
    "after",
];

/// The options of `raise`, after the store.
pub(super) const RAISE_OPTIONS: [&str; 3] = ["row", "under", "with"];

/// The options of `read`, after the store.
pub(super) const READ_OPTIONS: [&str; 4] = ["row", "under", "fenced", "from"];

/// The options of a request to the lock service. Only a release has `unchecked`.
pub(super) const ASK_OPTIONS: [&str; 5] = ["delay", "lost", "reply", "copy", "unchecked"];

/// The options that say how a request travels. `retry` has no others.
pub(super) const TRAVEL_OPTIONS: [&str; 4] = ["delay", "lost", "reply", "copy"];

/// The options of `work`, after its length.
pub(crate) const WORK_OPTIONS: [&str; 5] = ["task", "under", "renewing", "while", "then"];

/// `reply lost`, `reply delay 2s`
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ReplyFault {
    Lost,
    Delayed(Spanned<Ms>),
}

/// The options of a statement, each given at most once.
#[derive(Default)]
pub(super) struct ActionOptions<'t> {
    pub store: Option<Word<'t>>,
    pub row: Option<RowId>,
    pub lock: Option<Word<'t>>,
    pub token: Option<TokenChoice>,
    pub min: Option<u32>,
    pub operation: Option<u32>,
    pub key: Option<KeyId>,
    pub from_read: bool,
    pub from_cache: bool,
    pub fenced: bool,
    pub task: Option<TaskId>,
    pub undoing: bool,
    pub renewing: Option<Spanned<Ms>>,
    pub while_held: bool,
    /// `then release`, and whether that is `unchecked`.
    pub release: Option<bool>,
    pub gap: Option<Spanned<Ms>>,
    pub delay: Option<Spanned<Ms>>,
    pub lost: bool,
    pub reply: Option<ReplyFault>,
    pub copy: Option<Spanned<Ms>>,
    pub unchecked: bool,
    /// Only the lock service's replies can be delayed.
    pub is_lock_request: bool,
}

impl<'t> ActionOptions<'t> {
    pub(super) fn travel(&self) -> Travel {
        Travel {
            delay: self.delay,
            lost: self.lost,
            reply_lost: self.reply == Some(ReplyFault::Lost),
            copy: self.copy,
        }
    }

    pub(super) fn reply_delay(&self) -> Option<Spanned<Ms>> {
        match self.reply? {
            ReplyFault::Delayed(delay) => Some(delay),
            ReplyFault::Lost => None,
        }
    }

    /// Parses all options. Only the `known` ones are allowed.
    pub(super) fn parse(
        &mut self,
        cursor: &mut Cursor<'t>,
        names: &mut SymbolTable,
        known: &[&'static str],
    ) -> Result<(), ParseError> {
        let mut taken = Vec::new();
        while cursor.has_more(known, &taken)
            && cursor.kind() == Some(PieceKind::Word)
            && !is_claim(cursor.peek().text)
        {
            let keyword = cursor.peek_keyword(known);
            if !known.contains(&keyword.text) {
                refuse_travel(cursor)?;
                return Err(cursor.unknown_setting(known));
            }

            cursor.accept(keyword);
            taken.push(keyword.text);
            self.parse_option(cursor, names, keyword, known)?;
        }
        Ok(())
    }

    /// Parses what follows the keyword of one option.
    fn parse_option(
        &mut self,
        cursor: &mut Cursor<'t>,
        names: &mut SymbolTable,
        keyword: Word<'t>,
        known: &[&'static str],
    ) -> Result<(), ParseError> {
        match keyword.text {
            "to" => set_once(&mut self.store, cursor.name(NameKind::Store)?, keyword),
            "row" => set_once(&mut self.row, names.row(cursor.name(NameKind::Row)?)?, keyword),
            "under" => set_once(&mut self.lock, cursor.name(NameKind::Lock)?, keyword),
            "min" => set_once(&mut self.min, cursor.count()?, keyword),
            "operation" => set_once(&mut self.operation, cursor.count()?, keyword),
            "key" => set_once(&mut self.key, names.key(cursor.value(&[])?), keyword),
            "task" => set_once(&mut self.task, names.task(cursor.name(NameKind::Task)?)?, keyword),
            "delay" => set_once(&mut self.delay, cursor.draggable_time("2s")?, keyword),
            "after" => set_once(&mut self.gap, cursor.draggable_time("2s")?, keyword),
            "renewing" => set_once(&mut self.renewing, parse_renewal_interval(cursor)?, keyword),
            "undoing" => set_flag_once(&mut self.undoing, keyword),
            "fenced" => set_flag_once(&mut self.fenced, keyword),
            "lost" => set_flag_once(&mut self.lost, keyword),
            "unchecked" => set_flag_once(&mut self.unchecked, keyword),
            "from" if known == READ_OPTIONS => {
                cursor.expect_keyword("cache")?;
                set_flag_once(&mut self.from_cache, keyword)
            }
            "from" => {
                cursor.expect_keyword("read")?;
                set_flag_once(&mut self.from_read, keyword)
            }
            "while" => {
                cursor.expect_keyword("held")?;
                set_flag_once(&mut self.while_held, keyword)
            }
            "reply" => {
                let fault = self.parse_reply_fault(cursor)?;
                set_once(&mut self.reply, fault, keyword)
            }
            "copy" => {
                cursor.expect_keyword("after")?;
                set_once(&mut self.copy, cursor.draggable_time("2s")?, keyword)
            }
            "then" => {
                cursor.expect_keyword("release")?;
                set_once(&mut self.release, cursor.eat_optional("unchecked")?, keyword)
            }
            "with" => {
                cursor.expect_keyword("token")?;
                set_once(&mut self.token, TokenChoice::Given(Token(cursor.number()?)), keyword)
            }
            "without" => {
                cursor.expect_keyword("token")?;
                set_once(&mut self.token, TokenChoice::Absent, keyword)
            }
            _ => Err(cursor.unknown_setting(known)),
        }
    }

    fn parse_reply_fault(&self, cursor: &mut Cursor) -> Result<ReplyFault, ParseError> {
        if !self.is_lock_request {
            cursor.expect_keyword("lost")?;
            return Ok(ReplyFault::Lost);
        }

        let is_lost = cursor.expect_one_of(&[("lost", true), ("delay", false)])?;
        if is_lost {
            return Ok(ReplyFault::Lost);
        }
        Ok(ReplyFault::Delayed(cursor.draggable_time("2s")?))
    }
}

/// Fails if an option such as `lost` follows a step that always arrives at once.
pub(super) fn refuse_travel(cursor: &Cursor) -> Result<(), ParseError> {
    let word = cursor.peek();
    if find_keyword(word.text, &TRAVEL_OPTIONS).is_some() {
        return Err(error_at(Problem::ArrivesAtOnce { word: word.text.into() }, word));
    }
    Ok(())
}

/// `every 10s`
fn parse_renewal_interval(cursor: &mut Cursor) -> Result<Spanned<Ms>, ParseError> {
    cursor.expect_keyword("every")?;
    let word = cursor.peek_amount(true);
    let interval = cursor.time("10s")?;
    if interval.value == Ms::ZERO {
        return Err(error_at(Problem::ZeroInterval { word: word.text.into() }, word));
    }
    Ok(interval)
}
