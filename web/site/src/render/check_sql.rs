//! The page "Check my SQL".

pub mod samples;

use crate::{problem::Problem, render::island};
use fencelab::{pick, wording::Lang};
use fencelab_playground::CheckSqlData;
use maud::{Html, html};

/// Below the root of a language.
pub const PATH: &str = "lab/sql/";

/// The title and description of the page.
pub fn about(lang: Lang) -> (&'static str, &'static str) {
    match lang {
        Lang::Zh => ("检查我的SQL", "贴上你的表和持锁时执行的语句，看看锁过期后它们还对不对。"),
        Lang::En => (
            "Check my SQL",
            "Paste your table and the statements that you run under a lock. Are they still right when it expires?",
        ),
    }
}

/// Other words that people search for.
pub fn search_words(lang: Lang) -> &'static str {
    pick!(lang,
        zh: "FOR UPDATE, SKIP LOCKED, NOWAIT, 重复领取, 认领, 行锁, 悲观锁",
        en: "FOR UPDATE, SKIP LOCKED, NOWAIT, claim, pessimistic, 重复领取",
    )
}

/// The content of the page.
pub fn body(lang: Lang) -> Result<Html, Problem> {
    let samples = samples::all(lang).map(|sample| sample.text).into();
    Ok(html! {
        h1.fl-said { (about(lang).0) }
        (island::check_sql(CheckSqlData::still(samples, format(lang), lang), lang)?)
    })
}

/// How to write a script: pieces of one, each with its meaning.
fn format(lang: Lang) -> Vec<(String, String)> {
    let parts = [
        (
            ":id  #{id}  %(id)s",
            pick!(lang,
                zh: "worker那一行给的值。SELECT查出的列也会成为值。",
                en: "A value from the worker's line. The columns that a SELECT returns become values, too.",
            ),
        ),
        (
            ":token",
            pick!(lang,
                zh: "这次加锁拿到的令牌：41、42，依次递增。把它存进那一行，再在WHERE里和存着的比较。如果要先读再写，读之前就得存。",
                en: "The token that came with the lock: 41, 42 and so on. Store it in the row, and compare it with the stored one in WHERE. If you read before you write, store it before you read.",
            ),
        ),
        (
            "WHERE",
            pick!(lang,
                zh: "没有if，条件都写在这里。一行都没有找到或改动，worker就回滚并停止。",
                en: "There's no if, so conditions go here. When no row is found or changed, the worker rolls back and stops.",
            ),
        ),
        (
            "BEGIN; … COMMIT;",
            pick!(lang,
                zh: "事务。普通的SELECT不加锁，写入和FOR UPDATE才加锁。",
                en: "A transaction. A plain SELECT locks nothing; a write or FOR UPDATE does.",
            ),
        ),
        (
            "-- result",
            pick!(lang,
                zh: "可以不写。在它后面写查询，就只比较查询的结果。否则比较所有的表，只存令牌的列除外。",
                en: "Optional. Only the queries after this line are compared. Without it, all tables are, except for columns that only hold tokens.",
            ),
        ),
        (
            "-- never",
            pick!(lang,
                zh: "可以不写。在它后面写查询，任何时候查到一行都算出错，例如负的余额。",
                en: "Optional. The queries after this line must never find a row, such as a negative balance.",
            ),
        ),
        (
            ":now",
            pick!(lang,
                zh: "当前时间，单位是秒。用它写租约，例如expires_at = :now + 30。暂停可以长到让租约过期。",
                en: "The time, in seconds. Write a lease with it, as in expires_at = :now + 30. A pause can outlast that lease.",
            ),
        ),
        (
            "…; -- takes the lock",
            pick!(lang,
                zh: "锁就在你的表里，这条语句负责加锁。它如果返回token列，那就是:token。",
                en: "The lock is in your own tables, and this statement takes it. If it returns a column called token, that's your :token.",
            ),
        ),
        (
            "-- worker reaper",
            pick!(lang,
                zh: "在语句后面再写一行worker，就开始另一种角色：它执行自己下面的语句。",
                en: "A worker's line below some statements starts another role, which runs the statements below its own line.",
            ),
        ),
        (
            "…; -- ends the job",
            pick!(lang,
                zh: "这条语句终止别的worker的任务，例如关闭超时的订单。任务不必再做完，它写入的值也不许被覆盖。",
                en: "This statement ends another worker's job for good, as when an order times out. The job needn't be finished, and nobody may overwrite what the statement has set.",
            ),
        ),
        (
            "-- no lock",
            pick!(lang,
                zh: "脚本外面没有锁。worker谁先谁后都对，也没有:token。",
                en: "Nothing locks the script. Any order of the workers is right, and there's no :token.",
            ),
        ),
        (
            "…; -- 0 rows is fine",
            pick!(lang,
                zh: "你的代码不检查这条语句的行数，0行也继续执行。",
                en: "Your code doesn't check this statement's row count, and goes on at 0 rows.",
            ),
        ),
    ];
    parts.map(|(code, meaning)| (code.to_owned(), meaning.to_owned())).into()
}
