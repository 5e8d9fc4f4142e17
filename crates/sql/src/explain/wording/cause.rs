//! Why an order goes wrong, in words.

use super::time::{assumed_retry, pauses_that_it_takes};
use crate::{
    explain::{
        cause::{AfterFault, Cause, Fault},
        clue::{Clue, Fence},
        damage::{Damage, DamageKind, NamedCells},
        early_commit::EarlyCommit,
        example::Example,
        place::Place,
        result_fix::ResultFix,
        stale::{OldSnapshot, StaleRead},
    },
    script::file::Lock,
};
use fencelab::{say, wording::Lang};

/// A longer row is cut off.
const CELLS_MAX: usize = 4;

/// The verdict about an order that goes wrong, and what else there is to say about its cause.
pub(super) fn verdict_and_reasons(
    example: &Example,
    slip: Option<&Clue>,
    lock: Lock,
    lang: Lang,
) -> (String, Vec<String>) {
    let cause = cause(example, lock, lang);
    let why = say!(lang, zh: "原因：{cause}", en: "Why: {cause}");
    let pauses = pauses_that_it_takes(example, lang);
    if let Some(fix) = &example.id_fix {
        // A worker's own new id looks like a stale read, and isn't one.
        let is_stale_read = matches!(example.cause, Cause::StaleRead(_));
        return (only_ids(fix, lang), if is_stale_read { Vec::new() } else { vec![why] });
    }

    let is_fault = matches!(example.cause, Cause::Crash(_) | Cause::LostAnswer(_));
    let (verdict, mut reasons) = if example.only_reports_differ {
        only_reports(why, pauses, lang)
    } else if let Some(pauses) = pauses.as_ref().filter(|_| is_fault) {
        (
            goes_wrong(example, &cause, lang),
            vec![say!(lang, zh: "如果{pauses}，就会这样。", en: "That happens if {pauses}.")],
        )
    } else if let Some(pauses) = pauses {
        (
            say!(lang, zh: "如果{pauses}，就可能出错。", en: "It can go wrong if {pauses}."),
            vec![why],
        )
    } else if let Some(short) = short_cause(&example.cause, lang) {
        (goes_wrong(example, &short, lang), vec![why])
    } else {
        (goes_wrong(example, &cause, lang), Vec::new())
    };
    reasons.extend(example.lock_timeout.as_ref().map(|Place { worker, line }| say!(lang,
        zh: "暂停期间，{worker}在第{line}行的`GET_LOCK`等锁超时，返回了0，{worker}却继续执行。要在这里停止，写成`SELECT 1 FROM dual WHERE GET_LOCK(…) = 1;`，你的代码也要这样检查。",
        en: "During the pause, {worker}'s `GET_LOCK` on line {line} times out and returns 0, but {worker} goes on. Have your code stop there, and write that as `SELECT 1 FROM dual WHERE GET_LOCK(…) = 1;`.")));
    reasons.extend(slip.map(|found| clue(found, lang)));
    if let Some(found) = example.damage.as_ref().filter(|damage| is_worth_adding(example, damage)) {
        let what = damage(found, lang);
        reasons.push(if matches!(example.cause, Cause::WriteAfterPause(_)) {
            say!(lang, zh: "最后{what}。", en: "In the end, {what}.")
        } else {
            say!(lang, zh: "这时{what}。", en: "At that point, {what}.")
        });
    }
    reasons.extend(advice(&example.cause, lang));
    reasons.extend(assumed_retry(example, lang));
    (verdict, reasons)
}

/// What to write. In English, it begins in mid-sentence.
pub(super) fn result_fix(fix: &ResultFix, lang: Lang) -> String {
    match fix {
        ResultFix::AddQueries(queries) => {
            let queries = queries.join(" ");
            say!(lang, zh: "加一行`-- result`，在它下面写`{queries}`。", en: "add the line `-- result`, and below it `{queries}`.")
        }
        ResultFix::RemoveColumns(names) => {
            let names = names.join("`, `");
            say!(lang, zh: "把`{names}`从`-- result`里去掉。", en: "take `{names}` out of your `-- result`.")
        }
    }
}

fn only_ids(fix: &ResultFix, lang: Lang) -> String {
    let advice = result_fix(fix, lang);
    say!(lang,
        zh: "可能出错，但这里不同的只有自动生成的id。如果它们无关紧要，{advice}",
        en: "It can go wrong, but here only generated ids differ. If they don't matter, {advice}")
}

fn only_reports(why: String, pauses: Option<String>, lang: Lang) -> (String, Vec<String>) {
    let verdict = match pauses {
        Some(pauses) => say!(lang,
            zh: "如果{pauses}，就可能出错，但错的只是谁报告成功：试过的每种顺序里，数据都是对的。",
            en: "It can go wrong if {pauses}, but only in who reports success: the rows are right in every order that we tried."),
        None => say!(lang,
            zh: "可能出错，但错的只是谁报告成功：试过的每种顺序里，数据都是对的。",
            en: "It can go wrong, but only in who reports success: the rows are right in every order that we tried."),
    };
    let consequence = say!(lang,
        zh: "如果你的代码在成功之后还要做别的事，比如发邮件或发货，就会多做一次。",
        en: "That matters if your code acts on a success, as by sending a mail or shipping an order.");
    (verdict, vec![why, consequence])
}

/// For a cause that has the same fix in every script.
fn advice(cause: &Cause, lang: Lang) -> Option<String> {
    match cause {
        Cause::SnapshotBeforeLock(_) => Some(say!(lang,
            zh: "PostgreSQL加锁以后，只会重新检查被锁住的那条记录，而咨询锁（advisory lock）不锁任何记录。请在`READ COMMITTED`事务里先加锁，再用单独的一条语句检查条件。如果是领取任务，也可以用UPDATE把任务的记录标为已领取，并在这条UPDATE的WHERE里要求它还没被领取。",
            en: "After locking, PostgreSQL rechecks only a locked row, and an advisory lock locks none. Take the lock first, and check the condition in a later statement of the same `READ COMMITTED` transaction. Or, to claim a job, mark its row with an UPDATE whose own WHERE requires it to be unmarked.")),
        Cause::OldSnapshot(_) => Some(say!(lang,
            zh: "在这个隔离级别下，拿到锁也不会刷新快照。请改用`READ COMMITTED`，先拿到大家都要用的锁，再读。",
            en: "At this isolation level, getting a lock doesn't renew the snapshot. Use `READ COMMITTED`, and read after taking a lock that all workers need.")),
        Cause::EarlyCommit(EarlyCommit { commit: Place { line, .. }, mark_line, .. }) => {
            Some(say!(lang,
            zh: "把第{mark_line}行移到第{line}行的`COMMIT`之前，让两次写入一起提交，再检查一次。",
            en: "Move line {mark_line} before the `COMMIT` on line {line}, so that both writes commit together, and check again."))
        }
        _ => None,
    }
}

fn goes_wrong(example: &Example, what: &str, lang: Lang) -> String {
    if example.further_data.is_some() {
        return say!(lang, zh: "换一组数据就会出错：{what}", en: "It can go wrong with other data: {what}");
    }
    say!(lang, zh: "可能出错：{what}", en: "It can go wrong: {what}")
}

/// For a cause whose whole sentence is too long for a verdict.
fn short_cause(cause: &Cause, lang: Lang) -> Option<String> {
    match cause {
        Cause::StaleRead(StaleRead { read: Place { worker, line }, write_line, .. }) => {
            Some(say!(lang,
            zh: "{worker}在第{write_line}行写入时，它在第{line}行读到的已经过时了。",
            en: "what {worker} has read on line {line} is stale when it writes on line {write_line}."))
        }
        Cause::EarlyCommit(EarlyCommit { commit: Place { worker, line }, .. }) => Some(say!(lang,
            zh: "{worker}在第{line}行提交得太早了。",
            en: "{worker} commits too early, on line {line}.")),
        Cause::MissedRows(Place { worker, line }, _)
        | Cause::SnapshotBeforeLock(Place { worker, line })
        | Cause::OldSnapshot(OldSnapshot { read: Place { worker, line }, .. }) => Some(say!(lang,
            zh: "{worker}在第{line}行没有看到别人刚写入的内容。",
            en: "{worker}'s line {line} doesn't see what another worker has just written.")),
        _ => None,
    }
}

/// Whether the other sentences leave the wrong row open.
fn is_worth_adding(example: &Example, damage: &Damage) -> bool {
    match example.cause {
        Cause::WrongWrite(_)
        | Cause::MissingWrite(_)
        | Cause::NoStatement
        | Cause::TooManySucceed
        | Cause::Unknown => false,
        Cause::RepeatedWrite(..)
        | Cause::MissedRows(..)
        | Cause::Race(_)
        | Cause::OldSnapshot(_)
        | Cause::SnapshotBeforeLock(_)
        | Cause::EarlyCommit(_)
        | Cause::WriteAfterJobEnd(..)
        | Cause::WriteAfterPause(_) => true,
        Cause::LateWrite(_) | Cause::StaleRead(_) => damage.kind == DamageKind::Forbidden,
        Cause::LostAnswer(ref fault) | Cause::Crash(ref fault) => {
            !matches!(fault.after, AfterFault::Twice(_) | AfterFault::TwiceInRetry(_))
        }
        Cause::AlwaysRejected(_) | Cause::WrongSuccess(_) => example.clue.is_none(),
    }
}

fn cause(example: &Example, lock: Lock, lang: Lang) -> String {
    let when = match (example.has_overlap, lock == Lock::Service) {
        _ if pauses_that_it_takes(example, lang).is_some() => String::new(),
        (false, true) => say!(lang, zh: "没有人暂停，", en: "even if nobody is paused, "),
        (false, false) => {
            say!(lang, zh: "客户端轮流执行，", en: "even if the workers take turns, ")
        }
        (true, true) => {
            say!(lang, zh: "有客户端暂停到租约过期，", en: "after a lease has expired, ")
        }
        (true, false) => say!(lang, zh: "客户端交错执行，", en: "when the workers overlap, "),
    };
    let what = example.damage.as_ref().map(|found| damage(found, lang)).unwrap_or_default();
    match &example.cause {
        Cause::LostAnswer(Fault { place: Place { worker, line }, is_commit, after }) => {
            let sequel = after_fault(*after, lang);
            if *is_commit {
                say!(lang,
                    zh: "{worker}在第{line}行之后提交了事务，却没有收到响应，又执行了一遍{sequel}。",
                    en: "{worker} commits after line {line}, gets no answer, and runs the transaction again{sequel}.")
            } else {
                say!(lang,
                    zh: "{worker}没有收到第{line}行的响应，又发了一次{sequel}。",
                    en: "{worker} gets no answer to line {line} and sends it again{sequel}.")
            }
        }
        Cause::Crash(Fault { place: Place { worker, line }, is_commit, after }) => {
            let sequel = after_fault(*after, lang);
            if *is_commit {
                say!(lang,
                    zh: "{worker}在第{line}行之后提交了事务，随即崩溃，从头再来{sequel}。",
                    en: "{worker} commits after line {line}, crashes and starts over{sequel}.")
            } else {
                say!(lang,
                    zh: "{worker}执行完第{line}行就崩溃了，从头再来{sequel}。",
                    en: "{worker} crashes after line {line} and starts over{sequel}.")
            }
        }
        Cause::WriteAfterJobEnd(
            Place { worker, line },
            Place { worker: ender, line: end_line },
        ) => say!(lang,
            zh: "{ender}已经在第{end_line}行终止了任务，{worker}却在第{line}行把它覆盖了。",
            en: "{ender} has ended the job on line {end_line}, but {worker} overwrites that on line {line}."),
        Cause::StaleRead(StaleRead {
            read: Place { worker, line },
            name,
            change: Place { worker: other, .. },
            ..
        }) if example.only_reports_differ => say!(lang,
            zh: "{worker}通过了第{line}行的检查，随后{other}才改了`{name}`。于是几个客户端都报告成功，而轮流执行时，其中一个会被拒绝。",
            en: "{worker} passes the check on line {line} before {other} changes `{name}`. So several workers succeed, although one of them is rejected if they take turns."),
        Cause::StaleRead(stale) => stale_read(stale, lang),
        Cause::OldSnapshot(OldSnapshot {
            read: Place { worker, line },
            snapshot_line,
            change: Place { worker: other, line: other_line },
        }) => say!(lang,
            zh: "{other}在第{other_line}行的写入已经提交，{worker}的第{line}行读的却还是第{snapshot_line}行取的快照。",
            en: "{other} has committed its write on line {other_line}, but {worker}'s line {line} still reads the snapshot that was taken on line {snapshot_line}."),
        Cause::SnapshotBeforeLock(Place { worker, line }) => say!(lang,
            zh: "第{line}行先取快照，后加锁。别的客户端恰好在这中间提交并释放了锁，{worker}就拿着旧快照加锁成功了。",
            en: "line {line} takes its snapshot first, and its lock afterwards. Another worker commits in between, so {worker} finds the lock free, and goes on with the old snapshot."),
        Cause::EarlyCommit(EarlyCommit {
            commit: Place { worker, line },
            mark_line,
            repeat: Place { worker: other, line: repeat_line },
        }) => say!(lang,
            zh: "{worker}还没执行第{mark_line}行，第{line}行的`COMMIT`就释放了锁。{other}看不出这件事已经做过，又执行了一次第{repeat_line}行。",
            en: "the `COMMIT` on line {line} frees {worker}'s locks before line {mark_line} has run. {other} can't tell that the work is done, and repeats the write on line {repeat_line}."),
        Cause::RepeatedWrite(Place { worker, line }, write_line) => say!(lang,
            zh: "{worker}在第{line}行被拒绝，从头再来，第{write_line}行就生效了两次。",
            en: "{worker} is rejected on line {line} and starts over, so line {write_line} takes effect twice."),
        Cause::MissedRows(Place { worker, line }, [rows, anew]) => say!(lang,
            zh: "{worker}在第{line}行等锁，等到以后却没有看到别人这期间的全部写入：它匹配了{rows}行，而不是{anew}行。",
            en: "{worker} waits for a lock on line {line}, and then doesn't see all that was written meanwhile: its row count is {rows} instead of {anew}."),
        Cause::LateWrite(Place { worker, line }) if lock == Lock::Statement => say!(lang,
            zh: "别的客户端已经拿到了锁，{worker}在第{line}行的写入却照样成功。",
            en: "another worker has taken the lock, but {worker}'s write on line {line} still gets through."),
        Cause::LateWrite(Place { worker, line }) => say!(lang,
            zh: "{worker}的租约已经过期，第{line}行却照样写入了。",
            en: "{worker}'s lease has expired, but its write on line {line} still gets through."),
        Cause::AlwaysRejected(Place { worker, line }) if example.damage.is_none() => say!(lang,
            zh: "{worker}已经写入了，却在第{line}行被拒绝，所以它会报告失败，再做一遍。",
            en: "{worker} has written, and is still rejected on line {line}, so it reports a failure and does it all again."),
        Cause::WriteAfterPause(Place { worker, line }) => say!(lang,
            zh: "{worker}暂停之后接着执行，第{line}行照样写入了。",
            en: "{worker} goes on after its pause, and still writes on line {line}."),
        Cause::AlwaysRejected(Place { worker, line }) if example.has_long_pause() => say!(lang,
            zh: "{worker}从头再来，却在第{line}行被拒绝，它的事再也没有做完。",
            en: "{worker} starts over, but is rejected on line {line}, so its work is never done."),
        Cause::AlwaysRejected(Place { worker, line }) => say!(lang,
            zh: "没有人打扰，{worker}也会在第{line}行被拒绝，它的事没有做完。",
            en: "{worker} is rejected on line {line} even when nobody disturbs it, so its work isn't done."),
        Cause::WrongSuccess(Place { worker, line }) => say!(lang,
            zh: "{when}{worker}本该被拒绝，却过了第{line}行，报告成功。",
            en: "{when}{worker} gets past line {line} and succeeds, although it should be rejected."),
        Cause::WrongWrite(Place { worker, line }) => say!(lang,
            zh: "{when}{worker}在第{line}行写入以后，{what}。",
            en: "{when}{worker} writes on line {line}, and then {what}."),
        Cause::MissingWrite(Place { worker, line }) => say!(lang,
            zh: "{when}{worker}执行完第{line}行就结束了，可是{what}。",
            en: "{when}{worker} ends on line {line} while {what}."),
        Cause::NoStatement => say!(lang,
            zh: "还没有语句执行，{what}。",
            en: "before any statement has run, {what}."),
        Cause::TooManySucceed => say!(lang,
            zh: "{when}几个客户端都报告成功，而轮流执行时，其中一个会被拒绝。",
            en: "{when}several workers succeed, although one of them is rejected if they take turns."),
        Cause::Race(line) => say!(lang,
            zh: "客户端同时发出语句，而第{line}行的读取和随后的写入或加锁不是一个原子步骤。",
            en: "the workers send their statements at the same moment, and line {line} doesn't read and then write or lock in one atomic step."),
        Cause::Unknown => format!("{when}{what}{}", say!(lang, zh: "。", en: ".")),
    }
}

fn after_fault(after: AfterFault, lang: Lang) -> String {
    match after {
        AfterFault::Twice(line) => {
            say!(lang, zh: "，第{line}行就生效了两次", en: ", so line {line} takes effect twice")
        }
        AfterFault::TwiceInRetry(line) => say!(lang,
            zh: "，被拒绝后从头再来，第{line}行就生效了两次",
            en: ", is rejected and starts over, so line {line} takes effect twice"),
        AfterFault::Rejected(line) => say!(lang,
            zh: "，重试却在第{line}行被拒绝，剩下的事再也没有做",
            en: ", but its retry is rejected on line {line}, and the rest is never done"),
        AfterFault::Other => String::new(),
    }
}

fn stale_read(stale: &StaleRead, lang: Lang) -> String {
    let StaleRead { read: Place { worker, line }, name, value, change, write_line } = stale;
    let Place { worker: other, line: other_line } = change;
    match value {
        Some((read, value)) if read != name => say!(lang,
            zh: "{worker}在第{line}行读到`{read}` = {value}，随后{other}在第{other_line}行改了`{name}`，{worker}却还按旧值在第{write_line}行写入。",
            en: "{worker} reads `{read}` = {value} on line {line}, {other} then changes `{name}` on line {other_line}, and {worker}'s write on line {write_line} still relies on the old value."),
        Some((_, value)) => say!(lang,
            zh: "{worker}在第{line}行读到`{name}` = {value}，随后{other}在第{other_line}行改了它，{worker}却还按旧值在第{write_line}行写入。",
            en: "{worker} reads `{name}` = {value} on line {line}, {other} then changes it on line {other_line}, and {worker}'s write on line {write_line} still relies on the old value."),
        None => say!(lang,
            zh: "{worker}通过了第{line}行的检查，随后{other}在第{other_line}行改了`{name}`，{worker}却还按过时的检查在第{write_line}行写入。",
            en: "{worker}'s check on line {line} passes, {other} then changes `{name}` on line {other_line}, and {worker}'s write on line {write_line} still relies on that check."),
    }
}

/// A clause about the wrong row.
fn damage(Damage { row, kind, query_line, .. }: &Damage, lang: Lang) -> String {
    let cells = cells(row);
    match kind {
        DamageKind::Cell(0, right) => {
            let (column, value) = &row[0];
            say!(lang,
                zh: "`{column}`是{value}，应该是{right}",
                en: "`{column}` is {value} instead of {right}")
        }
        DamageKind::Cell(place, right) => {
            let (key, id) = &row[0];
            let (column, value) = &row[*place];
            say!(lang,
                zh: "`{key}` = {id}的记录里`{column}`是{value}，应该是{right}",
                en: "the row with `{key}` = {id} has `{column}` = {value} instead of {right}")
        }
        DamageKind::Extra => {
            say!(lang, zh: "多了一条记录（{cells}）", en: "there's one row too many ({cells})")
        }
        DamageKind::Missing => {
            say!(lang, zh: "少了一条记录（{cells}）", en: "a row is missing ({cells})")
        }
        DamageKind::Forbidden => match query_line {
            Some(line) => say!(lang,
                zh: "你在第{line}行写的`-- never`查询查到了一条记录（{cells}）",
                en: "your `-- never` query on line {line} finds a row ({cells})"),
            None => say!(lang,
                zh: "表里出现了{cells}，这是绝不允许的",
                en: "the tables show {cells}, which must never happen"),
        },
    }
}

fn cells(row: &NamedCells) -> String {
    let shown = row.iter().take(CELLS_MAX).map(|(column, value)| format!("`{column}` = {value}"));
    let rest = (row.len() > CELLS_MAX).then(|| "…".to_owned());
    shown.chain(rest).collect::<Vec<_>>().join(", ")
}

fn clue(clue: &Clue, lang: Lang) -> String {
    match clue {
        Clue::TokenNotCompared => say!(lang,
            zh: "这条语句的WHERE没有比较令牌，数据库看不出它迟到了。",
            en: "Its WHERE doesn't compare the token, so the database can't tell that it's late."),
        Clue::EndedJobMatches(line) => say!(lang,
            zh: "在第{line}行的WHERE里加上它预期的状态，已终止的任务就匹配不到了。",
            en: "Add the state that line {line} expects to its WHERE, so that it doesn't match a job that has ended."),
        Clue::TokenNotStored => say!(lang,
            zh: "它比较了令牌，可是从来没有把令牌存进表里。",
            en: "It compares the token, but no row ever stores one."),
        Clue::ConditionHolds { token, column, value } => say!(lang,
            zh: "这时`{column}`是{value}，它的WHERE对令牌{token}仍然成立。",
            en: "`{column}` is {value} by then, and its WHERE still holds for token {token}."),
        Clue::FenceLowered(line, column) => say!(lang,
            zh: "在这之前，第{line}行把`{column}`改小了，较新的令牌就丢了。",
            en: "Before that, line {line} has lowered `{column}`, so the newer token is forgotten."),
        Clue::NullColumn(column) => say!(lang,
            zh: "有的行里`{column}`是NULL，和NULL比较永远不成立。",
            en: "`{column}` is NULL in some row, and a comparison with NULL is never true."),
        Clue::OwnToken(column) => say!(lang,
            zh: "`{column}`里已经是它自己的令牌，而这个条件不放行相等的令牌。",
            en: "`{column}` already has its own token, and the condition lets no equal token through."),
        Clue::Violation(message) => say!(lang,
            zh: "它违反了约束（{message}）。",
            en: "It violates a constraint ({message})."),
        Clue::ForUpdateWithoutTransaction => say!(lang,
            zh: "`FOR UPDATE`不在事务里，语句一结束锁就没了：把读和写放进`BEGIN;`和`COMMIT;`之间。",
            en: "`FOR UPDATE` has no transaction, so its lock ends with the statement: put the read and the write between `BEGIN;` and `COMMIT;`."),
        Clue::CommitBeforeWrite => say!(lang,
            zh: "`FOR UPDATE`的锁到`COMMIT`就释放了，写入却在那之后。",
            en: "The lock of `FOR UPDATE` ends at `COMMIT`, and the write comes after that."),
        Clue::LockMissesRow => say!(lang,
            zh: "`FOR UPDATE`只锁它找到的行，而且表要支持事务；等到锁以后，它也不一定重新挑选。先按主键锁住一行大家都要用的记录。",
            en: "`FOR UPDATE` locks only the rows that it finds, in a table with transactions, and may not choose them again after a wait. Lock a row that all workers need first, by its key."),
        Clue::PlainReadInTransaction => say!(lang,
            zh: "普通的SELECT在事务里也不加锁。",
            en: "A plain SELECT locks nothing, even in a transaction."),
        Clue::FenceAfterRead => say!(lang,
            zh: "栅栏只管这次写入，管不了之前的读。",
            en: "The fence guards that write, but not the read before it."),
        Clue::NewToken => say!(lang,
            zh: "重试拿的是新令牌，所以靠令牌认不出重试。",
            en: "The retry has a new token, so no token can tell that it's a retry."),
        Clue::ZeroRowsAllowed(line) => say!(lang,
            zh: "第{line}行没有匹配到记录，可是写了`-- 0 rows is fine`，它就继续执行了。",
            en: "Line {line} matches no row, but `-- 0 rows is fine` lets it go on."),
        Clue::NothingChanged(line) => say!(lang,
            zh: "第{line}行什么都没改，却匹配到了记录，所以客户端不会停下。",
            en: "Line {line} changes nothing, but it matches a row, so the worker doesn't stop."),
        Clue::ConditionFails(row) => {
            let cells = cells(row);
            say!(lang, zh: "对{cells}的记录，它的WHERE不成立。", en: "Its WHERE isn't true for the row with {cells}.")
        }
        Clue::UnusedValue(name) => say!(lang,
            zh: "脚本没有用到请求里的`:{name}`。",
            en: "The script never uses the request's `:{name}`."),
        Clue::QuotedValue(name) => say!(lang,
            zh: "`:{name}`加了引号，就只是一段文本。",
            en: "In quotes, `:{name}` is just a text."),
        Clue::OrBesideAnd => say!(lang,
            zh: "`AND`比`OR`先算，所以`OR`的每一边单独成立就够了。是不是少了括号？",
            en: "`AND` binds tighter than `OR`, so either side of `OR` is enough by itself. Are parentheses missing?"),
        Clue::AndInSet => say!(lang,
            zh: "`SET`的各列要用逗号隔开；写成`AND`，存进去的是真或假。",
            en: "`SET` separates its columns with commas. With `AND`, it stores true or false."),
        Clue::NotFenced(line, Fence::Owner) => say!(lang,
            zh: "这条写入看不出锁已经换了人。让第{line}行记下持有者，再在这条写入的WHERE里要求持有者正是自己，例如`AND owner = :me`。",
            en: "That write can't tell that the lock has moved on. Have line {line} store its holder, and ask for exactly that holder in the write's WHERE, as in `AND owner = :me`."),
        Clue::NotFenced(line, Fence::Token) => say!(lang,
            zh: "这条写入看不出锁已经换了人。让第{line}行每次把令牌加1，用`RETURNING`（MySQL用`LAST_INSERT_ID(token + 1)`）取回它。写入时存下令牌，并在WHERE里拒绝更小的。",
            en: "That write can't tell that the lock has moved on. Have line {line} count up a token, and get it with `RETURNING` or MySQL's `LAST_INSERT_ID(token + 1)`. Store it with the write, and reject a lower one in its WHERE."),
        Clue::NotFenced(line, Fence::ReturnedToken) => say!(lang,
            zh: "这条写入没有用到第{line}行返回的令牌。写入时存下令牌，并拒绝更小的：`SET fence = :token … WHERE … AND fence <= :token`。",
            en: "That write doesn't use the token that line {line} returns. Store it with the write, and reject a lower one: `SET fence = :token … WHERE … AND fence <= :token`."),
        Clue::NotFenced(line, Fence::Transaction) => say!(lang,
            zh: "这条写入看不出锁已经换了人。把它和一条UPDATE放进同一个事务：那条UPDATE改第{line}行的记录，条件是持有者仍是自己，例如`AND owner = :me`。",
            en: "That write can't tell that the lock has moved on. Put it into one transaction with an UPDATE of line {line}'s row that only its holder passes, as with `AND owner = :me`."),
        Clue::StaleNow(line) => say!(lang,
            zh: "第{line}行的`:now`是暂停之前读的：客户端读完时钟，还没发出语句就暂停了。",
            en: "Line {line} has a `:now` from before the pause: a client can be paused after it has read its clock, and before it sends the statement."),
        Clue::LockRowCompared(line) => say!(lang,
            zh: "第{line}行只是加锁，可是现在所有的表都参与比较。在文件末尾写上`-- result`，再在它下面用SELECT查出真正要紧的数据。",
            en: "Line {line} only takes the lock, but every table is compared. End the file with `-- result`, and below that a SELECT of the data that matters."),
        Clue::ReleaseFindsNoRow(line) => say!(lang,
            zh: "如果第{line}行只是释放锁，没匹配到记录也没关系：在行尾写上`-- 0 rows is fine`。",
            en: "If line {line} only gives the lock back, it needs no row: end it with `-- 0 rows is fine`."),
    }
}
