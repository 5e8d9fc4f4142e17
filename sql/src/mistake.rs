//! What keeps a text from being checked: its line, its cause and a way out, in both languages.

use crate::{
    file::{STATEMENTS_MAX, TEXT_BYTES_MAX},
    statement::{Statement, UNREPEATABLE},
};
use fencelab::{printable::visible, say, wording::Lang};

/// A mistake in a text. It's never a verdict.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mistake {
    /// From 1.
    pub line: u32,
    /// An answer was checked, and the line is one of its exercise.
    pub is_in_exercise: bool,
    problem: Problem,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Problem {
    TextTooLong,
    TooManyStatements,
    Unclosed(String),
    /// Near this word. Empty at the end of a statement.
    Syntax(String),
    Placeholder(String),
    Unsupported(String),
    WorkerLine,
    WorkerCount(usize),
    LateWorker,
    Twice(String),
    NoScript,
    NoCommit,
    NoBegin,
    ResultIsNoQuery,
    TokenIsTaken,
    /// Its name, and those that there are.
    UnknownValue(String, Vec<String>),
    UnknownColumn(String),
    UnknownTable(String),
    /// SQLite's message.
    Other(String),
}

impl Problem {
    pub(crate) fn unsupported(words: &str) -> Self {
        Self::Unsupported(words.to_owned())
    }

    pub(crate) fn at(self, line: u32) -> Mistake {
        Mistake { line, is_in_exercise: false, problem: self }
    }
}

impl Mistake {
    /// What SQLite's message about this statement means.
    pub(crate) fn of_sqlite(message: &str, statement: &Statement) -> Self {
        let after = |words| message.split_once(words).map(|(_, rest): (_, &str)| rest.to_owned());
        let near =
            message.strip_prefix("near \"").and_then(|rest| rest.strip_suffix("\": syntax error"));
        let (word, problem): (_, fn(String) -> Problem) = if let Some(word) = near {
            (word.to_owned(), Problem::Syntax)
        } else if message == "incomplete input" {
            (String::new(), Problem::Syntax)
        } else if let Some(column) = after("no such column: ").or(after("has no column named ")) {
            (column.split(" - ").next().unwrap_or_default().to_owned(), Problem::UnknownColumn)
        } else if let Some(table) = after("no such table: ") {
            (table.trim_start_matches("main.").to_owned(), Problem::UnknownTable)
        } else if let Some(function) = after("no such function: ") {
            (function, |name| Problem::Unsupported(format!("{}()", name.to_uppercase())))
        } else {
            (message.to_owned(), Problem::Other)
        };
        let line = statement.line_of(&word);
        problem(word).at(line)
    }

    /// As in JSON.
    #[must_use]
    pub fn code(&self) -> &'static str {
        match self.problem {
            Problem::TextTooLong | Problem::TooManyStatements => "sql-too-long",
            Problem::Unclosed(_) | Problem::Syntax(_) | Problem::NoCommit | Problem::NoBegin => {
                "sql-syntax"
            }
            Problem::Placeholder(_) | Problem::UnknownValue(..) | Problem::TokenIsTaken => {
                "sql-value"
            }
            Problem::Unsupported(_) => "sql-unsupported",
            Problem::WorkerLine
            | Problem::WorkerCount(_)
            | Problem::LateWorker
            | Problem::Twice(_)
            | Problem::NoScript
            | Problem::ResultIsNoQuery => "sql-format",
            Problem::UnknownColumn(_) | Problem::UnknownTable(_) => "sql-name",
            Problem::Other(_) => "sql-error",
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
            Problem::Placeholder(text) => {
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
                say!(lang, zh: "这个worker写在了脚本后面", en: "this worker comes after the script has begun")
            }
            Problem::Twice(name) => {
                say!(lang, zh: "`{name}`出现了两次", en: "`{name}` is there twice")
            }
            Problem::NoScript => {
                say!(lang, zh: "worker没有语句可执行", en: "the workers have no statement to run")
            }
            Problem::NoCommit => {
                say!(lang, zh: "这个事务没有提交", en: "this transaction is never committed")
            }
            Problem::NoBegin => {
                say!(lang, zh: "这里没有可提交的事务", en: "there's no transaction to commit")
            }
            Problem::ResultIsNoQuery => {
                say!(lang, zh: "`-- result`后面只能写查询", en: "only queries can follow `-- result`")
            }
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
        })
    }

    /// A way out.
    #[must_use]
    pub fn help(&self, lang: Lang) -> String {
        visible(&match &self.problem {
            Problem::TextTooLong | Problem::TooManyStatements => {
                say!(lang, zh: "只留下持锁时执行的语句，和它们用到的几行数据", en: "keep only the statements that run under the lock, and a few rows for them")
            }
            Problem::Unclosed(_) => {
                say!(lang, zh: "补上结尾。字符串里的单引号写两次，例如'it''s'", en: "close it; within a string, write a quote twice, as in 'it''s'")
            }
            Problem::Syntax(word) if ["LIMIT", "ORDER"].contains(&&*word.to_uppercase()) => {
                say!(lang,
                zh: "UPDATE和DELETE不能带ORDER BY或LIMIT：先用SELECT查出id。表名order要加反引号",
                en: "UPDATE and DELETE take no ORDER BY or LIMIT here, so select the id first; a table named order needs backticks")
            }
            Problem::Syntax(word)
                if ["INSERT", "UPDATE", "SELECT", "CREATE"].contains(&&*word.to_uppercase()) =>
            {
                say!(lang, zh: "前一条语句的结尾可能少了分号", en: "the statement before it may lack its semicolon")
            }
            Problem::Syntax(word) if ["AND", "OR", "WHERE"].contains(&&*word.to_uppercase()) => {
                say!(lang,
                zh: "看看它前面：是不是多了分号或逗号，或者少了一个值",
                en: "look just before it for a semicolon or a comma too many, or a missing value")
            }
            Problem::Syntax(word) if word.eq_ignore_ascii_case("ISNULL") => {
                say!(lang, zh: "写成`列 IS NULL`", en: "write `column IS NULL`")
            }
            Problem::Syntax(word) if word == "<" => {
                say!(lang, zh: "如果这是MyBatis的XML，删掉标签，只留SQL", en: "if this is MyBatis' XML, remove the tags and keep the SQL")
            }
            Problem::Syntax(word) if word.eq_ignore_ascii_case("VALUES") => say!(lang,
                zh: "检查逗号和括号。在ON CONFLICT后面，VALUES(列)写成excluded.列",
                en: "check the commas and parentheses; after ON CONFLICT, write excluded.column for VALUES(column)"),
            Problem::Syntax(_) => {
                say!(lang, zh: "检查拼写、逗号和括号。语句之间用分号隔开，UPDATE的表不要起别名", en: "check the spelling, commas, parentheses and semicolons, and give an UPDATE's table no alias")
            }
            Problem::Placeholder(_) => {
                say!(lang, zh: "写出值的名字，例如:id、#{{id}}或%(id)s", en: "name the value, as in :id, #{{id}} or %(id)s")
            }
            Problem::Unsupported(words) => instead_of(words, lang),
            Problem::WorkerLine => {
                say!(lang, zh: "例如`-- worker A: id = 7, name = 'Li'`", en: "for example: `-- worker A: id = 7, name = 'Li'`")
            }
            Problem::WorkerCount(_) => say!(lang,
                zh: "在建表语句和脚本之间，每个请求写一行，例如`-- worker A: id = 7`",
                en: "between the tables and the script, write a line such as `-- worker A: id = 7` for each request"),
            Problem::LateWorker | Problem::NoScript => {
                say!(lang, zh: "所有worker执行同一个脚本：先列出worker，再写语句", en: "all workers run the same script: list the workers first, and then its statements")
            }
            Problem::Twice(_) => {
                say!(lang, zh: "删掉一个，或者改名", en: "remove one, or rename it")
            }
            Problem::NoCommit => {
                say!(lang, zh: "在它的最后一条语句后面加上`COMMIT;`", en: "add `COMMIT;` after its last statement")
            }
            Problem::NoBegin => {
                say!(lang, zh: "在前面加上`BEGIN;`，或者删掉这一行", en: "add `BEGIN;` above, or remove this line")
            }
            Problem::ResultIsNoQuery => {
                say!(lang, zh: "把这条语句移到`-- result`前面", en: "move this statement above `-- result`")
            }
            Problem::TokenIsTaken => {
                say!(lang, zh: "换个名字，例如`SELECT token AS stored`", en: "choose another name, as in `SELECT token AS stored`")
            }
            Problem::UnknownValue(_, known) if known.is_empty() => {
                say!(lang, zh: "只有worker的语句能用值，这里请直接写出来", en: "only the workers' statements have values, so write it out here")
            }
            Problem::UnknownValue(_, known) => {
                let known =
                    known.iter().map(|name| format!(":{name}")).collect::<Vec<_>>().join(", ");
                say!(lang, zh: "可以用{known}。先用SELECT查出的列也是值", en: "there are {known}; the columns of an earlier SELECT become values, too")
            }
            Problem::UnknownColumn(name) if name.starts_with('"') => {
                say!(lang, zh: "字符串用单引号", en: "a string needs single quotes")
            }
            Problem::UnknownColumn(name) => say!(lang,
                zh: "如果是值，写:{name}。要加一列，写`ALTER TABLE … ADD {name} bigint NOT NULL DEFAULT 0;`",
                en: "for a value, write :{name}; for a new column, `ALTER TABLE … ADD {name} bigint NOT NULL DEFAULT 0;`"),
            Problem::UnknownTable(name) => {
                say!(lang, zh: "检查拼写，或者加上`CREATE TABLE {name} (…);`", en: "check its spelling, or add `CREATE TABLE {name} (…);`")
            }
            Problem::Other(message) if message.contains("NOT NULL column") => {
                say!(lang, zh: "给新列一个默认值，例如`DEFAULT 0`", en: "give the new column a default, such as `DEFAULT 0`")
            }
            Problem::Other(message)
                if message.contains("duplicate column") || message.contains("already exists") =>
            {
                say!(lang, zh: "已经有这个名字了：删掉这条语句，或者换个名字", en: "it's there already: remove this statement, or choose another name")
            }
            Problem::Other(message) if message.contains("add a UNIQUE") => {
                instead_of("ADD UNIQUE", lang)
            }
            Problem::Other(message) if message.contains("unknown database") => {
                say!(lang, zh: "删掉表名前面的库名或schema名", en: "remove the schema's name in front of the table's")
            }
            Problem::Other(_) => {
                say!(lang, zh: "对照建表语句改一改，只用SQLite也有的写法", en: "compare it with your tables, and use only SQL that SQLite has, too")
            }
        })
    }
}

/// What to write in place of something that we don't run.
fn instead_of(words: &str, lang: Lang) -> String {
    let is_unrepeatable =
        words.strip_suffix("()").is_some_and(|name| UNREPEATABLE.contains(&&*name.to_lowercase()));
    match words {
        _ if is_unrepeatable || words.starts_with("CURRENT_") || words == "LOCALTIMESTAMP" => {
            say!(lang,
            zh: "每种顺序都要能重放，所以没有时钟和随机数。建表语句里用到它的列，整列删掉；脚本里的，换成worker那一行给的值，例如now = 100",
            en: "each order has to be repeatable, so there's no clock and no chance: in a table, remove the whole column; in the script, give each worker a value such as now = 100")
        }
        "ON DUPLICATE KEY UPDATE" => say!(lang,
            zh: "只想跳过重复的行，用`INSERT IGNORE`；要更新它，写`ON CONFLICT (唯一的列) DO UPDATE SET … WHERE …`",
            en: "to skip a duplicate, use `INSERT IGNORE`; to update it, write `ON CONFLICT (key) DO UPDATE SET … WHERE …`"),
        "::" => {
            say!(lang, zh: "删掉这个类型转换，或者写`CAST(… AS 类型)`", en: "leave the cast out, or write `CAST(… AS type)`")
        }
        "SKIP LOCKED" | "FOR UPDATE NOWAIT" | "FOR SHARE" | "FOR NO KEY UPDATE"
        | "LOCK IN SHARE MODE" | "LOCK" => {
            say!(lang, zh: "在事务里用普通的`SELECT … FOR UPDATE`", en: "use a plain `SELECT … FOR UPDATE` in a transaction")
        }
        "AUTO_INCREMENT" | "BIGSERIAL" | "AS IDENTITY" => {
            say!(lang, zh: "写`id INTEGER PRIMARY KEY`，它会自动编号", en: "write `id INTEGER PRIMARY KEY`, which numbers its rows by itself")
        }
        "ADD CONSTRAINT" | "ADD UNIQUE" | "ADD PRIMARY KEY" => {
            say!(lang, zh: "唯一约束写成`CREATE UNIQUE INDEX 名字 ON 表 (列);`。其他约束写进CREATE TABLE，或者把条件写进WHERE", en: "for a unique key, write `CREATE UNIQUE INDEX name ON table (column)`; put any other constraint into CREATE TABLE, or its condition into WHERE")
        }
        "ALTER COLUMN" | "MODIFY COLUMN" => {
            say!(lang, zh: "加一个新列，或者用COALESCE处理NULL", en: "add a new column, or handle NULL with COALESCE")
        }
        "ROLLBACK" | "IF" | "SAVEPOINT" => say!(lang,
            zh: "条件写在WHERE里：语句没有找到或没有改动任何行，worker就自动回滚并停止",
            en: "put the condition into WHERE: if a statement finds or changes no row, its worker rolls back and stops"),
        _ if words.starts_with("BEGIN") || words.starts_with("START") => {
            say!(lang, zh: "只写`BEGIN;`：检查的是默认隔离级别", en: "write just `BEGIN;`: the check is about the default isolation level")
        }
        _ if words.ends_with("()") => {
            say!(lang, zh: "用CASE、COALESCE、GREATEST或LEAST，或者在worker那一行给一个值", en: "use CASE, COALESCE, GREATEST or LEAST, or give each worker a value")
        }
        _ => say!(lang,
            zh: "只能用表和索引，以及SELECT、INSERT、UPDATE、DELETE、BEGIN和COMMIT",
            en: "use only tables and indexes, and SELECT, INSERT, UPDATE, DELETE, BEGIN and COMMIT"),
    }
}
