//! The way out of each mistake, in both languages. Following it must not lead to another mistake.

use super::{CLOCK_FUNCTIONS, Mistake, Problem, Remedy, UNREPEATABLE_FUNCTIONS};
use crate::script::comment::WORKER;
use fencelab::{printable::visible, say, wording::Lang};

impl Mistake {
    /// A way out.
    #[must_use]
    pub fn help(&self, lang: Lang) -> String {
        if let Some(remedy) = &self.remedy {
            return visible(&remedy.help(lang));
        }
        visible(&match &self.problem {
            Problem::TextTooLong | Problem::TooManyStatements => {
                say!(lang, zh: "只留下持锁时执行的语句，和它们用到的几行数据", en: "keep only the statements that run under the lock, and a few rows for them")
            }
            Problem::Unclosed(_) => {
                say!(lang, zh: "补上结尾。字符串里的单引号写两次，例如'it''s'", en: "close it; within a string, write a quote twice, as in 'it''s'")
            }
            Problem::Syntax(word) if ["LIMIT", "ORDER"].contains(&&*word.to_uppercase()) => {
                say!(lang,
                zh: "UPDATE和DELETE不能带ORDER BY或LIMIT：WHERE里有主键就删掉它们，否则先用SELECT查出id。表名order要加反引号",
                en: "UPDATE and DELETE take no ORDER BY or LIMIT here: leave them out if WHERE has a key, or else select the id first; a table named order needs backticks")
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
                say!(lang, zh: "改用`IS NULL`，例如`fence IS NULL`", en: "write `column IS NULL`")
            }
            Problem::Syntax(word) if word.eq_ignore_ascii_case("VALUE") => {
                say!(lang, zh: "写成`VALUES`", en: "write `VALUES`")
            }
            Problem::Syntax(word) if word.eq_ignore_ascii_case("MODIFY") => {
                instead_of("MODIFY COLUMN", lang)
            }
            Problem::Syntax(word) if word == "<" => {
                say!(lang, zh: "如果这是MyBatis的XML，删掉标签，只留SQL", en: "if this is MyBatis' XML, remove the tags and keep the SQL")
            }
            Problem::Syntax(word) if word.eq_ignore_ascii_case("VALUES") => say!(lang,
                zh: "检查逗号和括号。在ON CONFLICT后面，VALUES(列)写成excluded.列",
                en: "check the commas and parentheses; after ON CONFLICT, write excluded.column for VALUES(column)"),
            Problem::Syntax(_) => {
                say!(lang, zh: "检查拼写、逗号、括号和分号", en: "check the spelling, commas, parentheses and semicolons")
            }
            Problem::Placeholder { named_line: Some(line), .. } => say!(lang,
                zh: "给值起名字，写在worker那一行：{line}",
                en: "name the values, and put them on the workers' lines: {line}"),
            Problem::OutsideDatabase(_) => say!(lang,
                zh: "删掉它：脚本在专门为它新建的数据库里执行",
                en: "leave it out: the script runs in a new database of its own"),
            Problem::Server(_) => say!(lang,
                zh: "填入值以后，语句是原样发出的。数据库起初是空的，用到的表都要在第一个worker之前建好",
                en: "the statement is sent as it's written, with its values filled in, to a database that has only what the setup makes"),
            Problem::NoRight(message) if message.contains("log_bin_trust_function_creators") => {
                say!(lang,
                zh: "开着binlog时，只有管理员能创建触发器和函数。请以root连接，或者用--skip-log-bin启动测试服务器。触发器或函数的定义后面要紧跟分隔符",
                en: "with the binary log on, only an administrator can create triggers and functions: connect as root, or start the test server with --skip-log-bin. End each definition with the delimiter")
            }
            Problem::NoRight(_) => say!(lang,
                zh: "脚本只能操作专门为它新建的数据库，没有管理员权限。请删掉涉及其他数据库、账号或服务器设置的部分",
                en: "a script gets a new database of its own, and no administrator's rights: leave out what needs other databases, accounts or the server's settings"),
            Problem::OwnStatement(_) => say!(lang,
                zh: "建表时只保留脚本用得到的东西",
                en: "keep only what the script needs in the setup"),
            Problem::MisspeltComment(WORKER) => say!(lang,
                zh: "写`-- worker`，空一格再写名字，例如`-- worker A, B`或`-- worker C: id = 7`；如果只是普通注释，换个说法",
                en: "write `-- worker` and then the names, as in `-- worker A, B` or `-- worker C: id = 7`. If it's only a remark, use other words"),
            Problem::NearComment(words) | Problem::MisspeltComment(words) => say!(lang,
                zh: "原样写`-- {words}`；如果只是普通注释，换个说法",
                en: "write exactly `-- {words}` or, if it's only a remark, other words"),
            Problem::UnclearNever => say!(lang,
                zh: "在整个脚本下面单独写一行`-- never`，再从下一行起写SELECT；如果只是普通注释，换个说法",
                en: "put `-- never` on a line of its own below the whole script, and a SELECT on the next line. If it's only a remark, use other words"),
            Problem::LockInString(_) => say!(lang,
                zh: "不要用PREPARE，直接写出这条语句，我们才能给锁换一个专用的名字",
                en: "write that statement out, without PREPARE, so that the check can give the lock a name of its own"),
            Problem::VaryingResult(_) => say!(lang,
                zh: "时间和随机数没法比较：去掉这一列，或者只看它是不是NULL",
                en: "times and random values can't be compared: leave the column out, or ask whether it IS NULL"),
            Problem::Placeholder { .. } => {
                say!(lang, zh: "写出值的名字，例如:id、#{{id}}或%(id)s", en: "name the value, as in :id, #{{id}} or %(id)s")
            }
            Problem::Unsupported(words) => instead_of(words, lang),
            Problem::WorkerLine => {
                say!(lang, zh: "例如`-- worker A: id = 7, name = 'Li'`", en: "for example: `-- worker A: id = 7, name = 'Li'`")
            }
            Problem::WorkerCount(_) => say!(lang,
                zh: "在建表语句和脚本之间，每个请求写一行，例如`-- worker A: id = 7`",
                en: "between the tables and the script, write a line such as `-- worker A: id = 7` for each request"),
            Problem::LateWorker => say!(lang,
                zh: "把它和它的语句移到那些查询前面",
                en: "move it and its statements above those queries"),
            Problem::NoScript => say!(lang,
                zh: "先写worker，再在下面写它们的语句",
                en: "list the workers first, and then the statements that they run"),
            Problem::PauseLength => say!(lang,
                zh: "只写数字和单位（ms、s、m、h或d），例如`-- longest pause 10m`",
                en: "write only a number and its unit (ms, s, m, h or d), as in `-- longest pause 10m`"),
            Problem::MissingRole(_) => say!(lang,
                zh: "像题目那样，在每个worker的语句上面写出它的`-- worker`行",
                en: "keep the exercise's `-- worker` lines, each above its own statements"),
            Problem::MissingLockStatement => say!(lang,
                zh: "像题目那样，在加锁语句的分号后面写`-- takes the lock`",
                en: "put `-- takes the lock` after that statement's semicolon, as the exercise does"),
            Problem::MissingJobEnd => say!(lang,
                zh: "像题目那样，在那条语句的分号后面写`-- ends the job`",
                en: "put `-- ends the job` after that statement's semicolon, as the exercise does"),
            Problem::UnmarkedGrant => say!(lang,
                zh: "在分号后面加上这条注释，`:token`就是脚本自己取回的令牌。如果锁来自锁服务，就给返回的列换个名字，例如`token AS stored`",
                en: "add that comment after the semicolon, and `:token` is the one that your script returns. If a lock service grants your lock, rename the returned column instead, as in `token AS stored`"),
            Problem::TokenWithoutService => say!(lang,
                zh: "让加锁语句返回令牌，例如`RETURNING epoch AS token`",
                en: "have that statement return it, as in `RETURNING epoch AS token`"),
            Problem::Twice(_) => {
                say!(lang, zh: "删掉一个，或者改名", en: "remove one, or rename it")
            }
            Problem::NoCommit => {
                say!(lang, zh: "在它的最后一条语句后面加上`COMMIT;`", en: "add `COMMIT;` after its last statement")
            }
            Problem::NoBegin => {
                say!(lang, zh: "在前面加上`BEGIN;`，或者删掉这一行", en: "add `BEGIN;` above, or remove this line")
            }
            Problem::NoQuery(comment) => {
                say!(lang, zh: "把这条语句移到`-- {comment}`前面", en: "move this statement above `-- {comment}`")
            }
            Problem::StrayMark(_) => say!(lang,
                zh: "把它写在那条语句的分号后面，不要换行",
                en: "put it right after that statement's semicolon, on the same line"),
            Problem::ScriptInFurtherData => say!(lang,
                zh: "先写INSERT，再写worker；worker执行的是题目的脚本",
                en: "write the INSERTs first and the workers after them; they run the challenge's script"),
            Problem::TokenWithoutLock => say!(lang,
                zh: "令牌是随锁发的：删掉`-- no lock`，或者不用`:token`",
                en: "a token comes with a lock: remove `-- no lock`, or do without `:token`"),
            Problem::HiddenValue(name) => say!(lang,
                zh: "只查需要的列，或者给它改名，例如`{name} AS old_{name}`",
                en: "select only the columns that you need, or rename it, as in `{name} AS old_{name}`"),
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
                zh: "先检查拼写。如果是值，写:{name}。要加一列，写`ALTER TABLE … ADD {name} bigint NOT NULL DEFAULT 0;`",
                en: "check its spelling; for a value, write :{name}; for a new column, `ALTER TABLE … ADD {name} bigint NOT NULL DEFAULT 0;`"),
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
            Problem::Other(message) if message.contains("constraint failed") => say!(lang,
                zh: "对照表里的行看一看：已有的行也要满足每个约束",
                en: "compare it with the table's rows: those that are there have to meet each constraint, too"),
            Problem::Other(message) if message.contains("unknown database") => {
                say!(lang, zh: "删掉表名前面的库名或schema名", en: "remove the schema's name in front of the table's")
            }
            Problem::Other(_) => {
                say!(lang, zh: "对照建表语句改一改，只用SQLite也有的写法", en: "compare it with your tables, and use only SQL that SQLite has, too")
            }
        })
    }

    /// Each mistake's line, its cause and the way out.
    pub fn on_one_line(&self, lang: Lang) -> String {
        let mut all = Vec::new();
        for one in self.all() {
            let (line, message, help) = (one.line, one.message(lang), one.help(lang));
            all.push(say!(lang, zh: "第{line}行：{message}（{help}）", en: "line {line}: {message} ({help})"));
        }
        all.join(&say!(lang, zh: "；", en: "; ")).replace('\n', "␊")
    }
}

impl Remedy {
    fn help(&self, lang: Lang) -> String {
        match self {
            Self::Rewritten(statement) => {
                say!(lang, zh: "写成：{statement}", en: "write it like this: {statement}")
            }
            Self::ReturnsValues(statement) => say!(lang,
                zh: "不需要变量，返回的列自动成为值：{statement}",
                en: "you need no variable, since a returned column becomes a value: {statement}"),
            Self::UsesReturnedValue(line) => say!(lang,
                zh: "改用前面返回的列：{line}",
                en: "use the returned column instead: {line}"),
            Self::SeparateWrites => say!(lang,
                zh: "把每个写入写成单独的语句，一起放在`BEGIN;`和`COMMIT;`之间。没改动记录的语句会让worker停下；`RETURNING id`之后，用`:id`代替对WITH的查询",
                en: "make each write a statement of its own, all between `BEGIN;` and `COMMIT;`. One that changes no row stops its worker, and after `RETURNING id`, write `:id` in place of a query of the WITH"),
            Self::WholeSeconds => say!(lang,
                zh: "这里的时间都是整数秒：写`:now + 30`，不用INTERVAL，存时间的列用`bigint`",
                en: "times are whole seconds here: write `:now + 30` without INTERVAL, and keep times in `bigint` columns"),
        }
    }
}

/// What to write in place of something that we don't run.
fn instead_of(words: &str, lang: Lang) -> String {
    let function = words.strip_suffix("()").unwrap_or_default().to_lowercase();
    let is_clock = CLOCK_FUNCTIONS.contains(&&*function)
        || words.starts_with("CURRENT_")
        || words == "LOCALTIMESTAMP";
    match words {
        _ if is_clock => say!(lang,
            zh: "写`:now`，它是以秒计的当前时间，例如`expires_at = :now + 30`，不用INTERVAL。存时间的列用`bigint`",
            en: "write `:now`, which is the time in whole seconds, as in `expires_at = :now + 30` without INTERVAL, and keep times in `bigint` columns"),
        _ if UNREPEATABLE_FUNCTIONS.contains(&&*function) => say!(lang,
            zh: "每种顺序都要能重放，所以值不能随机。请直接写出值，或者在worker那一行给一个，例如me = 'a'",
            en: "each order has to be repeatable, so write the value out, or give each worker its own, such as me = 'a'"),
        "ON DUPLICATE KEY UPDATE" => say!(lang,
            zh: "只想跳过重复的行，用`INSERT IGNORE`；要更新它，写`ON CONFLICT (唯一的列) DO UPDATE SET … WHERE …`",
            en: "to skip a duplicate, use `INSERT IGNORE`; to update it, write `ON CONFLICT (key) DO UPDATE SET … WHERE …`"),
        "::" => {
            say!(lang, zh: "删掉这个类型转换：这里的值自带类型", en: "leave the cast out: values have their types here")
        }
        "SKIP LOCKED" | "FOR UPDATE NOWAIT" | "FOR SHARE" | "FOR NO KEY UPDATE"
        | "LOCK IN SHARE MODE" | "LOCK" => {
            say!(lang, zh: "在事务里用普通的`SELECT … FOR UPDATE`", en: "use a plain `SELECT … FOR UPDATE` in a transaction")
        }
        "AUTO_INCREMENT" | "BIGSERIAL" | "AS IDENTITY" => {
            say!(lang, zh: "写`id INTEGER PRIMARY KEY`，它会自动编号", en: "write `id INTEGER PRIMARY KEY`, which numbers its rows by itself")
        }
        "ADD CONSTRAINT" | "ADD FOREIGN KEY" => say!(lang,
            zh: "ALTER可以加UNIQUE、PRIMARY KEY和CHECK。外键请写进CREATE TABLE",
            en: "ALTER can add UNIQUE, PRIMARY KEY and CHECK; put a foreign key into CREATE TABLE"),
        "INDEX CONCURRENTLY" | "ON CONFLICT ON CONSTRAINT" => say!(lang,
            zh: "删掉`CONCURRENTLY`或`ON CONSTRAINT 名字`，不影响检查",
            en: "leave out `CONCURRENTLY` or `ON CONSTRAINT name`, which the check doesn't need"),
        "ALTER COLUMN" | "MODIFY COLUMN" => {
            say!(lang, zh: "加一个新列，用`ADD CHECK (…)`限制取值，或者用COALESCE处理NULL", en: "add a new column, limit its values with `ADD CHECK (…)`, or handle NULL with COALESCE")
        }
        "COPY" => say!(lang,
            zh: "用INSERT写入记录；pg_dump加上--inserts就会这样导出",
            en: "write the rows as an INSERT, as `pg_dump --inserts` does"),
        "ROLLBACK" | "IF" | "SAVEPOINT" => say!(lang,
            zh: "条件写在WHERE里：语句没有找到或没有改动任何行，worker就自动回滚并停止",
            en: "put the condition into WHERE: if a statement finds or changes no row, its worker rolls back and stops"),
        _ if words.starts_with("BEGIN") || words.starts_with("START") => {
            say!(lang, zh: "只写`BEGIN;`，并用`FOR UPDATE`锁住要读的行：检查的是默认隔离级别", en: "write just `BEGIN;`, and lock what you read with `FOR UPDATE`: the check is about the default isolation level")
        }
        _ if words.ends_with("()") => {
            say!(lang, zh: "用CASE、COALESCE、GREATEST或LEAST，或者在worker那一行给一个值", en: "use CASE, COALESCE, GREATEST or LEAST, or give each worker a value")
        }
        _ => say!(lang,
            zh: "只能用表和索引，以及SELECT、INSERT、UPDATE、DELETE、BEGIN和COMMIT",
            en: "use only tables and indexes, and SELECT, INSERT, UPDATE, DELETE, BEGIN and COMMIT"),
    }
}
