//! Why a script isn't proved, and how to get it onto the list. A test follows each piece of advice.

use super::hint::unused_result;
use crate::{
    explain::doubt::{Doubt, DoubtKind, TableFeature},
    script::value::Value,
};
use fencelab::{say, wording::Lang};

/// The reason in one sentence, and the advice for whoever can change the script or its tables.
pub(super) fn reason_and_advice(doubt: &Doubt, lang: Lang) -> [String; 2] {
    let all = sentences(doubt, lang);
    let end = match lang {
        Lang::Zh => "。",
        Lang::En => ". ",
    };
    let reason = all.split_inclusive(end).next().unwrap_or_default();
    [reason.trim_end(), &all[reason.len()..]].map(str::to_owned)
}

fn sentences(Doubt { line, kind }: &Doubt, lang: Lang) -> String {
    match kind {
        DoubtKind::NotAtomic => say!(lang,
            zh: "第{line}行带有子查询、连接或聚合。在PostgreSQL和MySQL上，它读到的行可能在它写入前就变了。去掉它：要防重复，有唯一索引就够了，写普通的INSERT … VALUES；或者把要检查的数存在一行里，在事务里按主键用SELECT … FOR UPDATE读它。",
            en: "line {line} has a subquery, a join or an aggregate. On PostgreSQL and MySQL, the rows that it reads can change before it writes. Take that out. Against duplicates, a unique index is enough, with a plain INSERT … VALUES. Or keep what you check in one row, and read that by its key with SELECT … FOR UPDATE in a transaction."),
        DoubtKind::UnlockedRead => say!(lang,
            zh: "第{line}行是事务加锁之后的普通SELECT。在PostgreSQL和MySQL上，它不加锁，读到的也可能是旧值。如果它按主键读一行，加上FOR UPDATE。如果是计数或连接，加了也没用：改用唯一索引，或者把数存在被锁住的那一行里。",
            en: "line {line} is a plain SELECT after its transaction's first lock. On PostgreSQL and MySQL, it locks nothing, and may see older rows. If it reads one row by its key, add FOR UPDATE. That won't help a count or a join: use a unique index instead, or keep the count in the locked row."),
        DoubtKind::ReusedColumn(column) => say!(lang,
            zh: "第{line}行先给`{column}`赋值，后面又用到它。MySQL用新值，PostgreSQL用旧值。把`{column}`的赋值放到最后；如果两列互相用到，先在事务里用SELECT … FOR UPDATE读出旧值。",
            en: "line {line} sets `{column}` and then uses it. MySQL takes the new value there, and PostgreSQL the old one. Set `{column}` last. If two columns use each other, read their old values first, with SELECT … FOR UPDATE in a transaction."),
        DoubtKind::Replace => say!(lang,
            zh: "第{line}行遇到冲突会删除别的行，各数据库的做法不一样。改用按主键的UPDATE，或者INSERT。",
            en: "line {line} may delete rows that are in its way, which servers do differently. Use INSERT, or UPDATE the row by its key."),
        DoubtKind::SeveralRows => say!(lang,
            zh: "第{line}行可能返回不同的行，用哪一行由数据库决定。按主键查询；或者用ORDER BY排序，只用NOT NULL的整数列，并以主键结尾。",
            en: "line {line} can return one of several rows, and the server chooses whose values are used. Select by a key. Or ORDER BY whole numbers that are NOT NULL, and end with the primary key."),
        DoubtKind::NewRows => say!(lang,
            zh: "第{line}行要锁哪些行，取决于别的客户端写了什么。在PostgreSQL上，它会漏掉别人刚写入、还没提交的行。用不变的主键指定一行，例如`WHERE id = :id`。要改它就用UPDATE，不要删了再插入。",
            en: "which rows line {line} locks depends on what other workers write. On PostgreSQL, it misses those that they haven't committed yet. Name one row by a key that nobody changes, as in `WHERE id = :id`. To change that row, UPDATE it rather than replacing it."),
        DoubtKind::GeneratedId => say!(lang,
            zh: "第{line}行依赖自动生成的id。在PostgreSQL和MySQL上，id会跳号，id小的事务也可能后提交。改由每个请求自带id；如果只有结果用到它，用`-- result`去掉这一列。",
            en: "line {line} depends on a generated id. On PostgreSQL and MySQL, ids have gaps, and a lower one can commit last. Give each request an id of its own. If only the result has the id, leave it out with `-- result`."),
        DoubtKind::NobodySucceeds => say!(lang,
            zh: "没有客户端能过第{line}行，等于什么都没测到：它一行也没找到或没改动，或者违反了约束。检查它的WHERE和初始数据；如果本来就可以没有，在行尾写`-- 0 rows is fine`。",
            en: "no worker succeeds, so nothing was tested. Line {line} finds or changes no row, or violates a constraint. Check its WHERE and the rows of the setup. If it needs no row, end it with `-- 0 rows is fine`."),
        DoubtKind::NoKey(table) => say!(lang,
            zh: "第{line}行没有用完整的唯一键指定`{table}`的一行，而数据库是一行一行加锁的。给表一个主键，每条语句用`WHERE id = :id`指定一行。",
            en: "line {line} doesn't name one row of `{table}` by a whole unique key, and servers lock rows one by one. Give the table a primary key, and name one row in each statement, as in `WHERE id = :id`."),
        DoubtKind::Deadlock(write) => say!(lang,
            zh: "从第{line}行开始的这一步可能遇到死锁，重试时第{write}行的写入会再执行一次。把这些写入放进同一个事务。",
            en: "the step that begins on line {line} can meet a deadlock, and the retry would repeat the write on line {write}. Put all the writes into one transaction."),
        DoubtKind::ZeroRows => say!(lang,
            zh: "第{line}行没匹配到行就不加锁，事务却继续执行。先按主键用SELECT … FOR UPDATE锁住这一行，或者删掉`-- 0 rows is fine`。",
            en: "if line {line} matches no row, it locks nothing, and its transaction still goes on. Lock that row first, by its key with SELECT … FOR UPDATE, or remove `-- 0 rows is fine`."),
        DoubtKind::Misfit { column, value: Value::Null, .. } => say!(lang,
            zh: "执行第{line}行时`{column}`是NULL，PostgreSQL和MySQL不允许这样。给它一个值。",
            en: "on line {line}, `{column}` is NULL, which PostgreSQL and MySQL don't allow there. Give it a value."),
        DoubtKind::Misfit { column, type_name, value } => say!(lang,
            zh: "执行第{line}行时`{column}`是{value}，`{type_name}`存不下，数据库会报错或改掉这个值。换一个存得下的类型，令牌要用`bigint`。",
            en: "on line {line}, `{column}` is {value}, which doesn't fit `{type_name}`. A server would refuse or change it. Choose a type that holds it: a token needs `bigint`."),
        DoubtKind::IgnoredError => say!(lang,
            zh: "第{line}行的IGNORE跳过的不只是重复的行，MySQL可能改掉值再插入。删掉IGNORE。",
            en: "the IGNORE on line {line} skips a row that is no duplicate, and MySQL may insert other values instead. Remove IGNORE."),
        DoubtKind::Overflow => say!(lang,
            zh: "第{line}行的计算可能超出类型的范围，数据库会报错。改用不带UNSIGNED的`bigint`。",
            en: "a calculation on line {line} may leave the range of its type, where a server fails. Use `bigint` without UNSIGNED."),
        DoubtKind::Collation(one, other) => {
            let [one, other] = [one, other].map(|text| Value::Text(text.clone()));
            say!(lang,
                zh: "第{line}行比较文本，而{one}和{other}算不算相等，取决于数据库的排序规则。先在你的代码里统一大小写、重音和末尾的空格。",
                en: "line {line} compares texts, and whether {one} equals {other} depends on the server's collation. Have your code normalise case, accents and trailing spaces first.")
        }
        DoubtKind::TextOrder => say!(lang,
            zh: "第{line}行比较文本的大小，结果取决于数据库的排序规则。改用整数。",
            en: "line {line} compares texts by their order, which depends on the server's collation. Use whole numbers."),
        DoubtKind::Decimal => say!(lang,
            zh: "第{line}行要比较或舍入算出来的小数。SQLite用浮点数计算，PostgreSQL和MySQL是精确的。改用整数，例如以分为单位。",
            en: "line {line} compares or rounds a computed decimal. SQLite computes with floats, and PostgreSQL and MySQL exactly. Use whole numbers, such as cents."),
        DoubtKind::MixedTypes => say!(lang,
            zh: "第{line}行混用了文本和数字，各数据库的转换不一样。两边用同一种类型。",
            en: "line {line} mixes a text and a number, which servers convert differently. Give both the same type."),
        DoubtKind::ColumnType(name) => say!(lang,
            zh: "第{line}行依赖`{name}`，而SQLite对它的类型的处理，可能和PostgreSQL、MySQL不一样。改用`bigint`、`decimal(10,2)`或`varchar(40)`，不加别的选项。时间可以按秒存进`bigint`，再和`:now`比较。",
            en: "line {line} depends on `{name}`, whose type SQLite may not treat as a server does. Use a plain `bigint`, `decimal(10,2)` or `varchar(40)`. For a time, keep seconds in a `bigint`, and compare them with `:now`."),
        DoubtKind::Clock(column) => say!(lang,
            zh: "第{line}行用到`{column}`，数据库会自动往这一列写当前时间，SQLite却不会。改用`bigint`列，自己写入`:now`；要发现改动，用整数版本号。",
            en: "line {line} uses `{column}`, which a server sets to the current time, and SQLite doesn't here. Store `:now` in a `bigint` instead or, to notice a change, count versions in a whole number."),
        DoubtKind::TableOption(table, option) => say!(lang,
            zh: "第{line}行用到的表`{table}`带有`{option}`，它在各数据库上的效果不一定相同。用不带它的表来检查，而且实际的表也要一样。",
            en: "line {line} uses the table `{table}`, whose `{option}` may not work alike on every server. Do without that, here and in your real table."),
        DoubtKind::ServerDependent(word @ ("GREATEST" | "LEAST" | "CONCAT")) => say!(lang,
            zh: "第{line}行的`{word}`遇到了NULL，结果取决于数据库：PostgreSQL跳过NULL，MySQL返回NULL。先用COALESCE把NULL换掉。",
            en: "`{word}` on line {line} meets a NULL, so it depends on the server: PostgreSQL skips it, and MySQL returns NULL. Replace the NULL first, with COALESCE."),
        DoubtKind::ServerDependent(word) => say!(lang,
            zh: "第{line}行的`{word}`在PostgreSQL和MySQL上结果不同。在你的代码里算好，作为客户端的值传进来；拼接文本用CONCAT。",
            en: "`{word}` on line {line} depends on the server: PostgreSQL and MySQL compute different values. Compute it in your code, and give each worker the value. To join texts, use CONCAT."),
        DoubtKind::Unlisted(word) => say!(lang,
            zh: "第{line}行的`{word}`在各数据库上是否一样，我们没有验证过。只用比较、+、-、*、CASE、COALESCE、GREATEST和LEAST，其余的在你的代码里算好，作为客户端的值传进来。",
            en: "we haven't shown that `{word}` on line {line} works alike on every server. Use comparisons, +, -, *, CASE, COALESCE, GREATEST and LEAST. Compute the rest in your code, and give each worker the value."),
        DoubtKind::DeadlockUntried => say!(lang,
            zh: "从第{line}行开始的这一步可能遇到死锁，而SQLite试不出死锁。`--deny deadlock`要和`--on`一起用。",
            en: "the step that begins on line {line} may meet a deadlock, which SQLite can't try. Use `--deny deadlock` together with `--on`."),
        DoubtKind::RealClock(words) => say!(lang,
            zh: "第{line}行的`{words}`读的是真实的时钟，我们拨不动它，所以没有试过租约过期。改用`now()`；定时任务请写成一个worker。",
            en: "`{words}` on line {line} reads the real clock, which we can't set, so no lease has expired. Write `now()` instead, and give a scheduled job a `-- worker` line of its own."),
        DoubtKind::NeverExpired { column, reads_clock: false } => say!(lang,
            zh: "这次检查中，租约从未过期。第{line}行的`{column}`像是到期时间，可它用的时间不随暂停变化，多半来自worker那一行。如果确实是到期时间，改用`:now`（秒）、`:now * 1000`（毫秒）或服务器的`now()`（时间类型的列），我们才能让时间前进。如果它存的是日期或任期，就不要改成时钟，直接写`SET {column} = :x … WHERE {column} < :x`。",
            en: "the lease never expired in this check. `{column}` on line {line} looks like its deadline, but no pause moves that time, most likely because it comes from a worker's line. If it is a deadline, write `:now` for seconds, `:now * 1000` for milliseconds, or your server's `now()` for a timestamp, so that we can let time pass. If the column holds a day or a term, use no clock, and write exactly `SET {column} = :x … WHERE {column} < :x`."),
        DoubtKind::NeverExpired { column, reads_clock: true } => say!(lang,
            zh: "这次检查中，租约从未过期。持有者暂停再久，别的客户端也过不了第{line}行。写入和比较`{column}`要用同一个时钟（`:now`或`now()`）和同一个单位，其他条件也不能挡住接管。如果靠定时任务回收，把它写成一个worker。",
            en: "the lease never expired in this check. However long its holder was paused, no other worker got past line {line}. Set and compare `{column}` with one clock (`:now` or `now()`) and in one unit, and check that no other condition blocks a takeover. If a reaper frees the lock, add it as a worker."),
        DoubtKind::UnusedResult(column) => unused_result(*line, column.as_deref(), lang),
        DoubtKind::UnmarkedLease => say!(lang,
            zh: "第{line}行像是在领取租约，而把它当作加锁来检查，脚本通不过。请在它后面写`-- takes the lock`，再检查一次，就能看到详细情况。",
            en: "line {line} seems to take a lease, and with that as its lock, the script doesn't pass. End that statement with `-- takes the lock`, and check again to see the details."),
        DoubtKind::NeverReleased => say!(lang,
            zh: "锁没有释放，客户端执行完以后，执行第{line}行的连接还持有锁。连接回到连接池以后，别的客户端会一直拿不到这把锁。每加一次锁，就要释放一次：MySQL用`RELEASE_LOCK`，PostgreSQL用`pg_advisory_unlock`。如果你的代码是靠关闭连接来释放的，也请在脚本末尾写出释放的语句。",
            en: "a lock is never released, so the connection that runs line {line} still holds it when its worker is done. In a pool, that connection stays open, and blocks every other worker. Release each lock as often as you take it, with `RELEASE_LOCK` or `pg_advisory_unlock`. If your code closes the connection instead, end the script with that release."),
        DoubtKind::HiddenRows(table, feature) => hidden_rows(table, *feature, lang),
    }
}

fn hidden_rows(table: &str, feature: TableFeature, lang: Lang) -> String {
    match feature {
        TableFeature::RowSecurity => say!(lang,
            zh: "表`{table}`启用了行级安全（row security），我们看到的行可能和你的应用看到的不一样。建表时去掉`ENABLE ROW LEVEL SECURITY`，把策略的条件写进WHERE。",
            en: "the table `{table}` has row security, so we may not see or restore the rows that your application sees. Leave `ENABLE ROW LEVEL SECURITY` out of the setup, and put the policy's condition into WHERE."),
        TableFeature::SystemVersioning => say!(lang,
            zh: "表`{table}`带有系统版本（system versioning），我们还原不了它的历史。建表时去掉`WITH SYSTEM VERSIONING`。",
            en: "the table `{table}` has system versioning, and we can't restore its history between orders. Leave `WITH SYSTEM VERSIONING` out of the setup."),
        TableFeature::Rule => say!(lang,
            zh: "表`{table}`带有规则（rule），它也会改写我们还原数据的语句。改用触发器。",
            en: "the table `{table}` has a rule, which would also rewrite our statements that restore it. Use a trigger instead."),
        TableFeature::MaterializedView => say!(lang,
            zh: "脚本会刷新物化视图`{table}`，我们还原不了它。改用普通的表或视图。",
            en: "the script refreshes the materialized view `{table}`, which we can't restore between orders. Use a plain table or view instead."),
        TableFeature::Foreign => say!(lang,
            zh: "`{table}`是外部表，我们还原不了它。改用普通的表。",
            en: "`{table}` is a foreign table, which we can't restore between orders. Use a plain table instead."),
    }
}
