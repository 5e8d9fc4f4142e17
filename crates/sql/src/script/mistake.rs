//! What keeps a text from being checked: its line, its cause and a way out, in both languages.

mod help;

use fencelab::{printable::visible, say, wording::Lang};

/// Of a script, with its migration.
pub(crate) const STATEMENTS_MAX: usize = 20;
pub(crate) const TEXT_BYTES_MAX: usize = 65_536;

/// Functions that read the clock. A column's default isn't shown to the authorizer, so words count.
pub(crate) const CLOCK_FUNCTIONS: [&str; 11] = [
    "clock_timestamp",
    "curdate",
    "date",
    "datetime",
    "julianday",
    "now",
    "strftime",
    "sysdate",
    "time",
    "unix_timestamp",
    "unixepoch",
];

/// The other functions whose result differs from call to call.
pub(crate) const UNREPEATABLE_FUNCTIONS: [&str; 8] = [
    "changes",
    "gen_random_uuid",
    "last_insert_rowid",
    "rand",
    "random",
    "randomblob",
    "total_changes",
    "uuid",
];

/// The first mistake in a text, with those that follow it. It's never a verdict.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mistake {
    /// From 1.
    pub line: u32,
    /// An answer was checked, and the line is one of its exercise.
    pub is_in_exercise: bool,
    pub(crate) problem: Problem,
    /// SQLite has refused its statement, which has words that only a server knows.
    pub(crate) has_server_syntax: bool,
    /// It takes the place of the problem's own way out.
    pub(crate) remedy: Option<Box<Remedy>>,
    later: Vec<Mistake>,
}

/// A way out that depends on the whole statement, and not only on the word that is wrong.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Remedy {
    /// This statement means the same, and SQLite runs it.
    Rewritten(String),
    /// The same, in place of one that sets variables. Later statements use its columns as values.
    ReturnsValues(String),
    /// This line uses such a column in place of a variable.
    UsesReturnedValue(String),
    /// A `WITH` has a write.
    SeparateWrites,
    /// It has an `INTERVAL`.
    WholeSeconds,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Problem {
    TextTooLong,
    TooManyStatements,
    Unclosed(String),
    /// Near this word. Empty at the end of a statement.
    Syntax(String),
    /// A value without a name.
    Placeholder {
        written: String,
        /// Its line, with names in place of the placeholders.
        named_line: Option<String>,
    },
    Unsupported(String),
    WorkerLine,
    WorkerCount(usize),
    LateWorker,
    Twice(String),
    NoScript,
    NoCommit,
    NoBegin,
    /// Below this comment.
    NoQuery(&'static str),
    /// This comment stands at the end of no statement.
    StrayMark(&'static str),
    PauseLength,
    /// An answer has no statements of its own for this worker, as its exercise has.
    MissingRole(String),
    /// An answer doesn't mark the statement that takes the lock, as its exercise does.
    MissingLockStatement,
    /// The same for the statement that ends the job.
    MissingJobEnd,
    /// A write returns a `token`, as a grant would, but lacks the comment that makes it one.
    UnmarkedGrant,
    ScriptInFurtherData,
    TokenIsTaken,
    TokenWithoutLock,
    /// A statement takes the lock, and none has returned a `token`.
    TokenWithoutService,
    /// A returned column has the name of this value of the request.
    HiddenValue(String),
    /// Its name, and those that there are.
    UnknownValue(String, Vec<String>),
    UnknownColumn(String),
    UnknownTable(String),
    /// SQLite's message.
    Other(String),
    /// These words would reach beyond the database that we make on a server.
    OutsideDatabase(String),
    /// A server's message.
    #[cfg_attr(target_arch = "wasm32", expect(dead_code, reason = "a browser has no server"))]
    Server(String),
    /// A server's message about a right that the script lacks.
    #[cfg_attr(target_arch = "wasm32", expect(dead_code, reason = "a browser has no server"))]
    NoRight(String),
    /// A server's message about a statement that reads or resets the tables.
    #[cfg_attr(target_arch = "wasm32", expect(dead_code, reason = "a browser has no server"))]
    OwnStatement(String),
    /// This column of the result differs between two equal runs.
    VaryingResult(String),
    /// A comment that is almost this one.
    NearComment(&'static str),
    /// The same, but a stored exercise may have it as a remark, and has to keep its grades.
    MisspeltComment(&'static str),
    /// No query stands below a `-- never`, or more of the script does.
    UnclearNever,
    /// A string that may be run calls this function of MySQL's named locks.
    #[cfg_attr(target_arch = "wasm32", expect(dead_code, reason = "a browser has no server"))]
    LockInString(String),
}

impl Problem {
    pub(crate) fn unsupported(words: &str) -> Self {
        Self::Unsupported(words.to_owned())
    }

    /// A script uses `:token` without a lock service.
    pub(crate) fn missing_token(has_lock_statement: bool) -> Self {
        if has_lock_statement { Self::TokenWithoutService } else { Self::TokenWithoutLock }
    }

    pub(crate) fn placeholder(written: String) -> Self {
        Self::Placeholder { written, named_line: None }
    }

    pub(crate) fn at(self, line: u32) -> Mistake {
        Mistake {
            line,
            is_in_exercise: false,
            problem: self,
            has_server_syntax: false,
            remedy: None,
            later: Vec::new(),
        }
    }
}

impl Mistake {
    /// A text with more is probably no SQL.
    pub(crate) const MOST: usize = 20;

    /// Fails if there's a mistake. They're sorted by line, and each is told once.
    pub(crate) fn any(mut all: Vec<Self>) -> Result<(), Self> {
        all.sort_by_key(|mistake| (mistake.is_in_exercise, mistake.line));
        let mut distinct = Vec::new();
        for mistake in all {
            if distinct.len() < Self::MOST && !distinct.contains(&mistake) {
                distinct.push(mistake);
            }
        }
        let mut distinct = distinct.into_iter();
        match distinct.next() {
            Some(first) => Err(Self { later: distinct.collect(), ..first }),
            None => Ok(()),
        }
    }

    /// This mistake, and the later ones of its text.
    pub fn all(&self) -> impl Iterator<Item = &Self> {
        [self].into_iter().chain(&self.later)
    }

    /// The same, about lines of the exercise.
    pub(crate) fn in_exercise(self) -> Self {
        let later = self.later.into_iter().map(Self::in_exercise).collect();
        Self { is_in_exercise: true, later, ..self }
    }

    /// As in JSON.
    #[must_use]
    pub fn code(&self) -> &'static str {
        match self.problem {
            Problem::TextTooLong | Problem::TooManyStatements => "sql-too-long",
            Problem::Unclosed(_) | Problem::Syntax(_) | Problem::NoCommit | Problem::NoBegin => {
                "sql-syntax"
            }
            Problem::Placeholder { .. }
            | Problem::UnknownValue(..)
            | Problem::TokenIsTaken
            | Problem::UnmarkedGrant
            | Problem::TokenWithoutLock
            | Problem::TokenWithoutService
            | Problem::HiddenValue(_) => "sql-value",
            Problem::Unsupported(_) | Problem::OutsideDatabase(_) | Problem::LockInString(_) => {
                "sql-unsupported"
            }
            Problem::WorkerLine
            | Problem::WorkerCount(_)
            | Problem::LateWorker
            | Problem::Twice(_)
            | Problem::NoScript
            | Problem::NoQuery(_)
            | Problem::StrayMark(_)
            | Problem::PauseLength
            | Problem::MissingRole(_)
            | Problem::MissingLockStatement
            | Problem::MissingJobEnd
            | Problem::VaryingResult(_)
            | Problem::NearComment(_)
            | Problem::MisspeltComment(_)
            | Problem::UnclearNever
            | Problem::ScriptInFurtherData => "sql-format",
            Problem::UnknownColumn(_) | Problem::UnknownTable(_) => "sql-name",
            Problem::Other(_)
            | Problem::Server(_)
            | Problem::NoRight(_)
            | Problem::OwnStatement(_) => "sql-error",
        }
    }

    /// What is wrong.
    #[must_use]
    pub fn message(&self, lang: Lang) -> String {
        visible(&match &self.problem {
            Problem::TextTooLong => {
                say!(lang, zh: "文本超过{TEXT_BYTES_MAX}字节", en: "the text is longer than {TEXT_BYTES_MAX} bytes")
            }
            Problem::TooManyStatements => {
                say!(lang, zh: "脚本超过{STATEMENTS_MAX}条语句", en: "the script has more than {STATEMENTS_MAX} statements")
            }
            Problem::Unclosed(sign) => {
                say!(lang, zh: "这个`{sign}`没有结束", en: "this `{sign}` is never closed")
            }
            Problem::Syntax(word) if word.is_empty() => {
                say!(lang, zh: "这条语句没有写完", en: "this statement ends too early")
            }
            Problem::Syntax(word) => {
                say!(lang, zh: "`{word}`附近有语法错误", en: "there's a syntax error near `{word}`")
            }
            Problem::Placeholder { written: text, .. } => {
                say!(lang, zh: "看不出`{text}`是哪个值", en: "`{text}` can't stand for a value here")
            }
            Problem::Unsupported(words) => {
                say!(lang, zh: "这里不能用`{words}`", en: "`{words}` can't be used here")
            }
            Problem::WorkerLine => {
                say!(lang, zh: "这一行worker读不懂", en: "this worker's line can't be read")
            }
            Problem::WorkerCount(count) => {
                say!(lang, zh: "需要2到4个worker，这里有{count}个", en: "it takes two to four workers, not {count}")
            }
            Problem::LateWorker => {
                say!(lang, zh: "这个worker写在了`-- result`或`-- never`后面", en: "this worker comes after `-- result` or `-- never`")
            }
            Problem::Twice(name) => {
                say!(lang, zh: "`{name}`出现了两次", en: "`{name}` is there twice")
            }
            Problem::NoScript => {
                say!(lang, zh: "这一行worker下面没有语句可执行", en: "the workers on this line have no statement to run")
            }
            Problem::NoCommit => {
                say!(lang, zh: "这个事务没有提交", en: "this transaction is never committed")
            }
            Problem::NoBegin => {
                say!(lang, zh: "这里没有可提交的事务", en: "there's no transaction to commit")
            }
            Problem::NoQuery(comment) => {
                say!(lang, zh: "`-- {comment}`后面只能写查询", en: "only queries can follow `-- {comment}`")
            }
            Problem::StrayMark(words) => say!(lang,
                zh: "看不出`-- {words}`说的是哪条语句",
                en: "it's unclear which statement `-- {words}` is about"),
            Problem::PauseLength => say!(lang,
                zh: "看不出`-- longest pause`后面是多长时间",
                en: "it's unclear how long this `-- longest pause` is"),
            Problem::MissingRole(worker) => say!(lang,
                zh: "看不出哪些语句是{worker}的",
                en: "it's unclear which statements are {worker}'s"),
            Problem::MissingLockStatement => say!(lang,
                zh: "看不出哪条语句是加锁",
                en: "it's unclear which statement takes the lock"),
            Problem::MissingJobEnd => say!(lang,
                zh: "看不出哪条语句终止任务",
                en: "it's unclear which statement ends the job"),
            Problem::UnmarkedGrant => say!(lang,
                zh: "这条语句后面好像少了`-- takes the lock`",
                en: "`-- takes the lock` seems to be missing after this statement"),
            Problem::TokenWithoutService => say!(lang,
                zh: "写了`-- takes the lock`，就没有锁服务来发`:token`",
                en: "with `-- takes the lock`, no lock service hands out a `:token`"),
            Problem::ScriptInFurtherData => {
                say!(lang, zh: "其他数据里不能有脚本", en: "further data can't have a script")
            }
            Problem::TokenWithoutLock => say!(lang,
                zh: "写了`-- no lock`，就没有`:token`",
                en: "with `-- no lock`, there's no `:token`"),
            Problem::HiddenValue(name) => say!(lang,
                zh: "这条语句返回`{name}`列，请求里也有`:{name}`，看不出后面指的是哪一个",
                en: "this returns a column `{name}`, and the request has a `:{name}`, so it's unclear which one is meant later"),
            Problem::TokenIsTaken => {
                say!(lang, zh: "`token`这个名字是锁的令牌", en: "the name `token` belongs to the lock's token")
            }
            Problem::UnknownValue(name, _) => {
                say!(lang, zh: "这里没有`:{name}`这个值", en: "there's no value `:{name}` here")
            }
            Problem::UnknownColumn(name) => {
                say!(lang, zh: "没有`{name}`这一列", en: "there's no column `{name}`")
            }
            Problem::UnknownTable(name) => {
                say!(lang, zh: "没有`{name}`这张表", en: "there's no table `{name}`")
            }
            Problem::Other(message) => {
                say!(lang, zh: "SQLite执行不了这条语句：{message}", en: "SQLite can't run this: {message}")
            }
            Problem::OutsideDatabase(words) => say!(lang,
                zh: "`{words}`会影响到这次检查的数据库之外",
                en: "`{words}` would reach beyond the database of this check"),
            Problem::Server(message) | Problem::NoRight(message) => {
                say!(lang, zh: "服务器报错：{message}", en: "the server says: {message}")
            }
            Problem::OwnStatement(message) => say!(lang,
                zh: "没能读取或还原这些表：{message}",
                en: "the tables couldn't be read or reset: {message}"),
            Problem::NearComment(words) | Problem::MisspeltComment(words) => say!(lang,
                zh: "这条注释很像`-- {words}`，但不完全一样",
                en: "this comment is almost `-- {words}`"),
            Problem::UnclearNever => say!(lang,
                zh: "看不出这个`-- never`禁止的是什么",
                en: "it's unclear what this `-- never` forbids"),
            Problem::LockInString(function) => say!(lang,
                zh: "字符串里的`{function}`会用到你的应用真正在用的锁",
                en: "`{function}` in a string would use your application's real lock"),
            Problem::VaryingResult(column) => say!(lang,
                zh: "结果里的`{column}`每次运行都不一样",
                en: "`{column}` in the result differs from run to run"),
        })
    }
}
