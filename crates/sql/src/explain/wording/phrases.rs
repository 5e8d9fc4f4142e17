//! Parts of sentences that several answers share.

use crate::rule::{limit::Limit, settings::Settings};
use fencelab::{say, wording::Lang};
use std::collections::BTreeSet;

/// `lines 1, 3 and 4`
pub(super) fn lines(numbers: &BTreeSet<u32>, lang: Lang) -> Option<String> {
    let numbers: Vec<_> = numbers.iter().map(u32::to_string).collect();
    let (last, others) = numbers.split_last()?;
    if others.is_empty() {
        return Some(say!(lang, zh: "第{last}行", en: "line {last}"));
    }
    let others = others.join(&say!(lang, zh: "、", en: ", "));
    Some(say!(lang, zh: "第{others}、{last}行", en: "lines {others} and {last}"))
}

pub(super) fn faults(
    Settings { faults, crashes, lost_answers, .. }: Settings,
    lang: Lang,
) -> String {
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

pub(super) fn limit(limit: Limit, settings: Settings, lang: Lang) -> String {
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
        Limit::TotalMemory => {
            let most = Limit::ALL_BYTES / 1_000_000;
            say!(lang,
                zh: "超过了总内存上限（数据库的所有版本和所有步骤共{most} MB）",
                en: "the limit on total memory was reached ({most} MB for all steps and versions of the database)")
        }
        Limit::Statements => {
            let most = settings.runs_max();
            say!(lang,
                zh: "超过了语句执行次数上限（{most}次，数据库大时更少）",
                en: "the limit on statements was reached ({most} runs, and fewer on a large database)")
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
        Limit::Orders => {
            let most = settings.states_max;
            say!(lang, zh: "顺序的数目超过了--states（{most}种）", en: "there are more orders than --states allows ({most})")
        }
        Limit::ServerTime => {
            let most = Limit::SERVER_SECONDS;
            say!(lang, zh: "一条语句过了{most}秒还没有结束", en: "a statement hasn't ended after {most} s")
        }
        Limit::Connection => {
            say!(lang, zh: "和服务器的连接断了", en: "the connection to the server was lost")
        }
        Limit::Unrepeatable => say!(lang,
            zh: "同样的顺序，两次的结果却不一样（脚本可能依赖随机数或行的先后：给LIMIT加上ORDER BY）",
            en: "the same order had different ends (if the script depends on the order of rows, give its LIMIT an ORDER BY)"),
        Limit::Interrupted => say!(lang, zh: "检查被中断了", en: "it was interrupted"),
    }
}
