//! A report in words, in both languages.

use crate::{
    check::{Report, Settings},
    clue::Clue,
    database::Limit,
    doubt::{Doubt, DoubtKind},
    example::{Cause, EventKind, Example},
};
use fencelab::{printable::visible, say, wording::Lang};

/// The answer, in one or two sentences.
#[must_use]
pub fn answer(report: &Report, lang: Lang) -> String {
    visible(&if let Some(example) = &report.example {
        let what = cause(&example.cause, lang);
        let why = report.clue.as_ref().map(|found| clue(found, lang)).unwrap_or_default();
        say!(lang, zh: "可能出错：{what}{why}", en: "It can go wrong: {what}{why}")
    } else if let Some(found) = &report.doubt {
        let why = doubt(found, lang);
        say!(lang, zh: "不能证明安全：{why}", en: "Not proved safe: {why}")
    } else if let Some((reached, line)) = report.limit {
        let why = limit(reached, report.settings, lang);
        let place = line.map_or_else(
            String::new,
            |line| say!(lang, zh: "（第{line}行）", en: " on line {line}"),
        );
        say!(lang, zh: "提前停止{place}：{why}。这不是结论。", en: "Stopped early{place}: {why}. That's no verdict.")
    } else {
        safe(report, lang)
    })
}

fn safe(report: &Report, lang: Lang) -> String {
    let Report { states, settings, .. } = report;
    let verdict = if settings.short_pauses {
        say!(lang, zh: "只在暂停不超过租约时安全", en: "Safe only as long as no pause outlasts a lease")
    } else {
        say!(lang, zh: "不管暂停多久都安全", en: "Safe whatever the pauses")
    };
    let faults = faults(*settings, lang);
    say!(lang,
        zh: "{verdict}：{faults}，每种顺序的结果都像大家轮流执行的一样（检查了{states}个状态）。",
        en: "{verdict}: {faults}, every order ends as if the lock had held ({states} states checked).")
        + &unexercised(report, lang)
}

/// What may make a safe answer say less than it seems to.
fn unexercised(report: &Report, lang: Lang) -> String {
    let successes = report.successes_max.map(|most| {
        say!(lang,
        zh: "注意：最多只有{most}个worker能执行到最后，其余的都被拒绝。",
        en: " Note that no more than {most} of the workers ever succeed: the others are rejected.")
    });
    let result = report.result_never_changes.then(|| say!(lang,
        zh: "注意：结果始终和开始时一样，请检查初始数据和结果的查询。",
        en: " Note that the result is always what it was at the start: check the setup and the result's query."));
    successes.into_iter().chain(result).collect()
}

/// If only the order of the workers is wrong, what to do where that doesn't matter.
#[must_use]
pub fn other_order(example: &Example, lang: Lang) -> Option<String> {
    let order = visible(&example.other_order.as_ref()?.join(", "));
    Some(say!(lang,
        zh: "按{order}的顺序轮流执行也是这个结果，可拿到锁的顺序不是这样。如果不同的只是自增id这类无关紧要的列，用`-- result`把它们去掉。",
        en: "That's the result of the order {order}, which isn't how they got the lock. If the difference doesn't matter, as with generated ids, leave those columns out with `-- result`."))
}

fn faults(Settings { faults, crashes, lost_answers, .. }: Settings, lang: Lang) -> String {
    let kinds = match (crashes, lost_answers) {
        (true, true) if faults > 0 => say!(lang, zh: "崩溃或响应丢失", en: "crash or lost answer"),
        (true, false) if faults > 0 => say!(lang, zh: "崩溃", en: "crash"),
        (false, true) if faults > 0 => say!(lang, zh: "响应丢失", en: "lost answer"),
        _ => return say!(lang, zh: "只要没有崩溃和响应丢失", en: "without crashes or lost answers"),
    };
    match faults {
        1 => say!(lang, zh: "即使有1次{kinds}", en: "with up to one {kinds}"),
        _ => say!(lang, zh: "即使有{faults}次{kinds}", en: "with a {kinds} up to {faults} times"),
    }
}

fn cause(cause: &Cause, lang: Lang) -> String {
    match cause {
        Cause::LostAnswer(worker, line) => say!(lang,
            zh: "{worker}没有收到第{line}行的响应，又发了一次，结果就错了。",
            en: "{worker} gets no answer to line {line} and sends it again, and the result is wrong."),
        Cause::Crash(worker, line) => say!(lang,
            zh: "{worker}执行完第{line}行就崩溃了，拿新令牌从头再来，结果就错了。",
            en: "{worker} crashes after line {line} and starts over with a new token, and the result is wrong."),
        Cause::LateWrite(worker, line) => say!(lang,
            zh: "{worker}的租约已经过期，第{line}行却照样写入了。",
            en: "{worker}'s lease has expired, but its write on line {line} still gets through."),
        Cause::AlwaysRejected(worker, line) => say!(lang,
            zh: "即使没有人打扰，{worker}也会在第{line}行被拒绝，它的事没有做完。",
            en: "{worker} is rejected on line {line} even when nobody disturbs it, so its work isn't done."),
        Cause::WrongSuccess(worker) => say!(lang,
            zh: "{worker}成功了，可是锁一直有效的话，它应该被拒绝。",
            en: "{worker} succeeds, but if the lock had held, it would have been rejected."),
        Cause::Pause => say!(lang,
            zh: "有worker暂停到租约过期，结果就错了。",
            en: "a worker is paused until its lease expires, and the result is wrong."),
        Cause::Script => say!(lang,
            zh: "即使没有人暂停，结果也是错的。",
            en: "the result is wrong even if nobody is paused."),
    }
}

fn clue(clue: &Clue, lang: Lang) -> String {
    match clue {
        Clue::TokenNotStored => say!(lang,
            zh: "它比较了令牌，可是从来没有哪一行存下过令牌。",
            en: " It compares the token, but no row ever stores one."),
        Clue::NullColumn(column) => say!(lang,
            zh: "有的行里`{column}`是NULL，和NULL比较永远不成立。",
            en: " `{column}` is NULL in some row, and a comparison with NULL is never true."),
    }
}

fn doubt(Doubt { line, kind }: &Doubt, lang: Lang) -> String {
    match kind {
        DoubtKind::NotAtomic => say!(lang,
            zh: "第{line}行带有子查询、连接或聚合。在PostgreSQL和MySQL上，它读到的行可能在它写入前就变了。改用唯一索引；或者把要检查的数存在一行里，在事务里用不带子查询的SELECT … FOR UPDATE读它。",
            en: "line {line} has a subquery, a join or an aggregate. On PostgreSQL and MySQL, the rows that it reads can change before it writes. Use a unique index. Or keep what you check in one row, and read that with a plain SELECT … FOR UPDATE in a transaction."),
        DoubtKind::UnlockedRead => say!(lang,
            zh: "第{line}行是事务加锁之后的普通SELECT。在PostgreSQL和MySQL上，它不加锁，读到的也可能是旧值。如果只读一行，给它加上FOR UPDATE；如果是计数，把数存在被锁住的那一行里。",
            en: "line {line} is a plain SELECT after its transaction's first lock. On PostgreSQL and MySQL, it locks nothing, and may see older rows. If it reads one row, add FOR UPDATE. If it counts, keep the count in the locked row."),
        DoubtKind::ReusedColumn(column) => say!(lang,
            zh: "第{line}行先给`{column}`赋值，后面又用到它。MySQL用新值，PostgreSQL用旧值。把`{column}`的赋值放到最后。",
            en: "line {line} sets `{column}` and then uses it. MySQL takes the new value there, and PostgreSQL the old one. Set `{column}` last."),
        DoubtKind::Replace => say!(lang,
            zh: "第{line}行遇到冲突会删除别的行，各数据库的做法不一样。改用UPDATE或INSERT。",
            en: "line {line} may delete rows that are in its way, which servers do differently. Use UPDATE or INSERT."),
        DoubtKind::SeveralRows => say!(lang,
            zh: "第{line}行可能返回不同的行，后面的语句用哪一行由数据库决定。按主键查询且不写LIMIT，或者加上ORDER BY。",
            en: "line {line} can return one of several rows, and the server chooses whose values are used. Select by a key without LIMIT, or add ORDER BY."),
        DoubtKind::NewRows => say!(lang,
            zh: "第{line}行要锁哪些行，取决于别的worker写了什么。在PostgreSQL上，它会漏掉别人刚写入、还没提交的行。改成按主键每次改一行，或者用唯一索引。",
            en: "which rows line {line} locks depends on what other workers write. On PostgreSQL, it misses those that they haven't committed yet. Change one row at a time by its key, or use a unique index."),
        DoubtKind::GeneratedId => say!(lang,
            zh: "第{line}行生成的id后面还要用。在PostgreSQL和MySQL上，生成id不加锁，id小的事务可能后提交。先用FOR UPDATE锁住要改的那一行，再插入。",
            en: "line {line} generates an id that is used later. PostgreSQL and MySQL lock nothing for that, so a lower id can commit last. Before inserting, lock the row that you update with FOR UPDATE."),
        DoubtKind::NobodySucceeds => say!(lang,
            zh: "没有worker能过第{line}行，等于什么都没测到：它一行也没找到或没改动，或者违反了约束。检查它的WHERE和初始数据。",
            en: "no worker succeeds, so nothing was tested. Line {line} finds or changes no row, or violates a constraint. Check its WHERE and the rows of the setup."),
    }
}

fn limit(limit: Limit, settings: Settings, lang: Lang) -> String {
    match limit {
        Limit::Instructions => {
            let (one, all) = (Limit::STATEMENT_INSTRUCTIONS, Limit::ALL_INSTRUCTIONS);
            say!(lang,
                zh: "超过了指令数上限（每条语句{one}条，总共{all}条）",
                en: "the limit on instructions was reached ({one} for a statement, {all} in all)")
        }
        Limit::Memory => {
            let (row, all) = (Limit::VALUE_BYTES, Limit::DATABASE_BYTES);
            say!(lang,
                zh: "超过了内存上限（每行{row}字节，数据库{all}字节）",
                en: "the limit on memory was reached ({row} bytes for a row, {all} for the database)")
        }
        Limit::Rows => {
            let most = Limit::ROWS;
            say!(lang, zh: "超过了行数上限（{most}行）", en: "the limit on rows was reached ({most})")
        }
        Limit::Time => {
            let most = Limit::STATEMENT_MILLISECONDS;
            say!(lang, zh: "超过了时间上限（每条语句{most}毫秒）", en: "the limit on time was reached ({most} ms for a statement)")
        }
        Limit::States => {
            let most = settings.states_max;
            say!(lang, zh: "超过了状态数上限（{most}个）", en: "the limit on states was reached ({most})")
        }
    }
}

/// What a worker does, or what happens to it: without its name.
#[must_use]
pub fn event(kind: &EventKind, lang: Lang) -> String {
    visible(&match kind {
        EventKind::Granted { token, is_again: false } => {
            say!(lang, zh: "拿到锁，令牌{token}", en: "gets the lock, with token {token}")
        }
        EventKind::Granted { token, is_again: true } => {
            say!(lang, zh: "从头再来，令牌{token}", en: "starts over, with token {token}")
        }
        EventKind::Expired => {
            say!(lang, zh: "暂停，租约过期", en: "is paused, and its lease expires")
        }
        EventKind::Ran { text, writes, rows, returned, violated, .. } => {
            let plural = if *rows == 1 { "" } else { "s" };
            let outcome = match violated {
                Some(message) => message.clone(),
                None if *writes => say!(lang, zh: "改了{rows}行", en: "{rows} row{plural} changed"),
                None => say!(lang, zh: "查到{rows}行", en: "{rows} row{plural} found"),
            };
            let named = returned.iter().filter(|(name, _)| name.starts_with(char::is_alphabetic));
            let values: String = named.map(|(name, value)| format!(", {name} = {value}")).collect();
            format!("{text}  → {outcome}{values}").replace('\n', "␊")
        }
        EventKind::Rejected { rolls_back: false } => say!(lang, zh: "被拒绝", en: "is rejected"),
        EventKind::Rejected { rolls_back: true } => {
            say!(lang, zh: "被拒绝，回滚", en: "is rejected, and rolls back")
        }
        EventKind::Succeeded => say!(lang, zh: "成功", en: "succeeds"),
        EventKind::AnswerLost => {
            say!(lang, zh: "没有收到响应，会再发一次", en: "gets no answer, and will send it again")
        }
        EventKind::Crashed => say!(lang, zh: "崩溃", en: "crashes"),
    })
}

/// The titles of an example's result, and of the right one.
#[must_use]
pub fn result_titles(example: &Example, lang: Lang) -> [String; 2] {
    let order = visible(&example.right_order.join(", "));
    [
        say!(lang, zh: "结果", en: "result"),
        say!(lang, zh: "锁一直有效时（{order}）", en: "if the lock had held ({order})"),
    ]
}

/// What every answer relies on.
#[must_use]
pub fn rules(lang: Lang) -> String {
    say!(lang,
        zh: "规则：语句没有找到或没有改动任何行，或者违反约束，worker就回滚并停止，所以你的代码要检查行数（MySQL要数匹配的行，而不是值变了的行）。没成功的worker最后拿新令牌重来一次。令牌按加锁顺序递增。按PostgreSQL和MySQL的默认隔离级别判断，语句由SQLite执行。",
        en: "Rules: If a statement finds or changes no row, or violates a constraint, its worker rolls back and stops, so your code has to check the row count (on MySQL, that of matched rows). A worker that didn't succeed runs again at the end, with a new token. Tokens grow with each grant. SQLite runs the statements, and the default isolation of PostgreSQL and MySQL is assumed.")
}
