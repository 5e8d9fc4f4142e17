//! A hint in words.

use super::cause::result_fix;
use crate::{
    explain::{hint::Hint, place::Place},
    script::file::Lock,
};
use fencelab::{say, wording::Lang};

/// What an author has to hear first.
#[must_use]
pub fn hint(hint: &Hint, lock: Lock, lang: Lang) -> String {
    match hint {
        Hint::UnusedResult { line, column } => {
            let says = unused_result(*line, column.as_deref(), lang);
            say!(lang, zh: "注意：{says}", en: "Note that {says}")
        }
        Hint::CountedAttempts { line, columns, fix } => {
            let counter = &columns[0];
            let names = columns.join(&say!(lang, zh: "`和`", en: "` and `"));
            let advice = result_fix(fix, lang);
            say!(lang,
                zh: "这可能是误报：第{line}行每尝试一次就把`{counter}`加1，没做完的那次也算。余额或已完成工作的计数必须留在检查里。如果`{names}`只用来记录尝试，{advice}",
                en: "This may be a false alarm: line {line} adds 1 to `{counter}` for each attempt, even one that doesn't finish. A balance or a count of finished work has to stay in the check. But if you use `{names}` only to keep track of attempts, {advice}")
        }
        Hint::NeverExpires(line) => say!(lang,
            zh: "第{line}行的锁永不过期。持有者如果崩溃，别的客户端等再久也接不了手。",
            en: "The lock on line {line} never expires. If its holder crashes, no other worker takes over that work, however long it waits."),
        Hint::UnmarkedGrant(line) if lock == Lock::None => say!(lang,
            zh: "第{line}行像是在领取租约，请在它后面写`-- takes the lock`。只写`-- no lock`，任何先后顺序都算对，迟到的写入盖掉较新的也看不出来。",
            en: "Line {line} seems to take a lease: end it with `-- takes the lock`. With `-- no lock`, any order of the workers is right, even if a late write replaces a newer one."),
        Hint::UnmarkedGrant(line) => say!(lang,
            zh: "第{line}行像是在领取租约，请在它后面写`-- takes the lock`，再检查一次。没有这条注释，我们假定锁来自脚本外面的锁服务。",
            en: "Line {line} seems to take a lease: end it with `-- takes the lock`, and check again. We assumed a lock service around this script instead."),
        Hint::HoldsAsGrant(line) => say!(lang,
            zh: "第{line}行像是在领取租约，所以我们把它当作加锁又检查了一遍，也没有出错。如果它确实是你的锁，在它后面写`-- takes the lock`。",
            en: "Line {line} seems to take a lease, so we also checked the script with that as its lock, and it passes that way too. If it is your lock, end it with `-- takes the lock`."),
        Hint::AnyOrder => say!(lang,
            zh: "写了`-- no lock`，任何先后顺序都算对，迟到的写入盖掉较新的也看不出来。如果有一条语句是在领取租约，在它后面写`-- takes the lock`。",
            en: "With `-- no lock`, any order of the workers is right, even if a late write replaces a newer one. If a statement takes a lease, end it with `-- takes the lock`."),
        Hint::AssumedService => say!(lang,
            zh: "我们假定每个客户端先从锁服务拿锁。如果没有锁，加一行`-- no lock`；如果是某条语句在加锁，在它后面写`-- takes the lock`。",
            en: "We assumed a lock service around this script. If you have no lock, add the line `-- no lock`. If a statement takes your lock, end it with `-- takes the lock`."),
        Hint::IgnoredJobEnd(line) => say!(lang,
            zh: "第{line}行的注释没有生效。`-- ends the job`要一字不差，紧跟在写入语句的分号后面，而且这个worker要有自己单独的语句。",
            en: "The comment on line {line} had no effect. Write exactly `-- ends the job`, right after the semicolon of a write, in a worker that has statements of its own."),
        Hint::JobNeverEnded(line) => say!(lang,
            zh: "第{line}行从来没有终止过任务，所以超时没有试到。它的worker每次都在这里回滚并停止。请检查它的条件，并把必须照常执行的语句放到它前面，单独提交。",
            en: "Line {line} never ended a job, so the timeout wasn't tried. Its worker always rolled back and stopped there. Check its condition, and commit any statement that has to run anyway before it."),
        Hint::ReaperOverwritten {
            reaper: Place { worker: reaper, line: end_line },
            write: Place { worker, line },
        } => say!(lang,
            zh: "{reaper}在第{end_line}行写入以后，{worker}还能在第{line}行把它覆盖。如果超时的任务不该再变，把第{end_line}行末尾的注释写成`-- ends the job`，这种覆盖就算出错。",
            en: "{worker}'s line {line} can overwrite what {reaper} has written on line {end_line}. If that timeout is final, make `-- ends the job` the comment after line {end_line}, and such a write fails the check."),
        Hint::JobLeftUndone { reaper: Place { worker: reaper, line }, worker } => say!(lang,
            zh: "{reaper}在第{line}行写入以后，{worker}的任务再也做不完。如果任务本来就允许超时，把第{line}行末尾的注释写成`-- ends the job`。拦住{worker}的WHERE条件要保留。",
            en: "{reaper}'s line {line} leaves {worker}'s job undone. If a job may time out, make `-- ends the job` the comment after line {line}. Keep the conditions that stop {worker}."),
        Hint::LeftBehind {
            end: Place { worker: reaper, line: end_line },
            write: Place { worker, line },
            table,
        } => say!(lang,
            zh: "{reaper}在第{end_line}行终止任务以后，{worker}在第{line}行写入`{table}`的数据还留着。如果不允许这样，在`-- never`下面写一条查出它的SELECT。",
            en: "{worker}'s write to `{table}` on line {line} is left behind when {reaper} ends the job on line {end_line}. If that mustn't happen, select such rows below `-- never`."),
        Hint::OldHolderWins {
            write: Place { worker: old, line },
            rejection: Place { worker: new, line: rejecting_line },
        } => say!(lang,
            zh: "{new}接管了锁，却可能在第{rejecting_line}行被拒绝，因为旧持有者{old}在第{line}行抢先写入了。如果应该以新持有者为准，这条写入要在同一条语句或事务里，核对锁的那一行记录里还是自己的令牌。",
            en: "{new} can take over the lock and still be rejected on line {rejecting_line}, because the old holder {old} writes first, on line {line}. If the new holder has to win, that write has to find its own token in the lock's row, in the same statement or transaction."),
    }
}

/// Why a query has checked nothing, and how to change that. In English, it begins in mid-sentence.
pub(super) fn unused_result(line: u32, column: Option<&str>, lang: Lang) -> String {
    match column {
        Some(column) => say!(lang,
            zh: "第{line}行查出的`{column}`没有用到，不管它是多少，客户端都会继续执行。如果你的代码里有判断`{column}`的`if`，我们没有检查到。请把继续执行的条件写进SQL，例如在后面加一句`SELECT 1 WHERE :{column} = …;`，再检查一次。如果只是查有没有这一行，写`SELECT 1`；否则删掉这条查询。",
            en: "`{column}` from line {line} is never used, so the worker goes on whatever its value. If your code has an `if` on `{column}`, that wasn't checked. Put the condition for going on into the SQL, as in `SELECT 1 WHERE :{column} = …;` after that query, and check again. If the query only tests for a row, write `SELECT 1`. Otherwise, leave it out."),
        None => say!(lang,
            zh: "第{line}行的结果没有用到，不管查到什么，客户端都会继续执行。如果你的代码里有判断这个结果的`if`，我们没有检查到。请把继续执行的条件写进SQL：用`AS n`给要判断的列起名，在后面加一句`SELECT 1 WHERE :n …;`，再检查一次。如果只是查有没有这一行，写`SELECT 1`；否则删掉这条查询。",
            en: "the result of line {line} is never used, so the worker goes on whatever it is. If your code has an `if` on that result, that wasn't checked. Put the condition for going on into the SQL: name the column with `AS n`, add `SELECT 1 WHERE :n …;` after that query, and check again. If the query only tests for a row, write `SELECT 1`. Otherwise, leave it out."),
    }
}
