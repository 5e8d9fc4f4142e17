//! What the explorer's panel says. The answers themselves come from the core.

use fencelab::{
    explore::{Answer, FaultKind},
    say,
    wording::Lang,
};

fencelab_lesson::texts! {
    /// The fixed texts.
    pub fn words() -> Words {
        title = { zh: "所有顺序", en: "Every order" },
        close = { zh: "关闭", en: "Close" },
        stop = { zh: "停止", en: "Stop" },
        failed = {
            zh: "没有试成：需要的文件没能加载。请检查网络。",
            en: "This couldn't be tried, because a file didn't load. Check your connection.",
        },
        again = { zh: "再试一次", en: "Try again" },
        try_from_read = { zh: "加上再检查", en: "Add it and check again" },
        no_fix = {
            zh: "没有找到能防住它的小改动。“打开”里的“你遇到了什么情况？”有常见的事故，每个都带修法。",
            en: "No small change was found that prevents this. Under “Open”, “What happened to you?” has common accidents, each with its fixes.",
        },
        change = { zh: "就这样改", en: "Apply this fix" },
        changed = { zh: "已改。", en: "Done." },
        as_program = { zh: "作为程序打开", en: "Open as a program" },
        other_orders = { zh: "看其他顺序", en: "See other orders" },
        harm = { zh: "会出的错：", en: "What can go wrong:" },
        other_harm = { zh: "不过，下面的问题仍可能发生：", en: "But this can still go wrong:" },
        near = { zh: "最接近的不出错的顺序", en: "The closest order that works" },
        causes = { zh: "还可能发生，但本身不造成损失：", en: "Also possible, but harmless by itself:" },
        table = { zh: "换一种检查会怎样？", en: "What would another check do?" },
        no_store = { zh: "这里没有存储，也就没有检查可换。", en: "There's no store here that could check anything." },
        unfit = {
            zh: "不适用：这里的写入没带它要比较的令牌、版本或键",
            en: "Doesn't apply: it compares a token, a version or a key that some write here lacks.",
        },
        assume = { zh: "假定", en: "Assume that" },
        clocks_agree = { zh: "时钟一致", en: "clocks agree" },
        in_order = { zh: "消息按顺序到达", en: "messages arrive in order" },
        clocks_differ = { zh: "时钟可以不一致", en: "clocks may differ" },
        out_of_order = { zh: "消息可以乱序", en: "messages in any order" },
        besides = { zh: "额外故障：", en: "Extra faults:" },
        kinds_of_fault = { zh: "故障的种类", en: "Kinds of fault" },
        shortest_wrong = { zh: "会出错的最短顺序", en: "The shortest order that goes wrong" },
    }

    pub fn shortest(problem: &str) = { zh: "最短的例子：{problem}", en: "The shortest example: {problem}" },
    pub fn overtaken(worker: &str) = {
        zh: "例如：{worker}卡住后被抢先，写入被拒绝",
        en: "For example, {worker} stalls, is overtaken, and has its write rejected",
    },
    pub fn under(check: &str, problem: &str) = { zh: "换成{check}：{problem}", en: "With {check}: {problem}" },
    pub fn of_store(store: &str) = { zh: "只换{store}的检查：", en: "With each check in {store}:" },
    pub fn current(check: &str) = { zh: "{check}（现在的）", en: "{check} (now)" },
}

pub fn trying(states: Option<u32>, lang: Lang) -> String {
    match states {
        Some(states) => {
            say!(lang, zh: "正在试每一种顺序……已到第{states}个状态", en: "Trying every order … {states} states so far")
        }
        None => say!(lang, zh: "正在试每一种顺序……", en: "Trying every order …"),
    }
}

pub fn stopped(states: Option<u32>, lang: Lang) -> String {
    let far =
        states.map(|states| say!(lang, zh: "试到第{states}个状态，", en: ", at state {states}"));
    let far = far.unwrap_or_default();
    say!(lang,
        zh: "提前停止：{far}还没有出错。这不能证明它安全。",
        en: "Stopped early{far}. Nothing went wrong so far, but that's no proof.")
}

/// An answer other than `broken`, in the table of checks.
pub fn row_answer(answer: Answer, lang: Lang) -> String {
    match answer {
        Answer::Safe => say!(lang, zh: "都安全", en: "safe"),
        Answer::Stopped => say!(lang, zh: "没试完", en: "not all tried"),
        Answer::NothingToBreak | Answer::Broken => {
            say!(lang, zh: "没发现问题，也未证明安全", en: "nothing found, nothing proved")
        }
    }
}

pub fn pauses(are_short: bool, lang: Lang) -> String {
    if are_short {
        say!(lang, zh: "暂停都比租约短", en: "no pause outlasts a lease")
    } else {
        say!(lang, zh: "暂停可以任意长", en: "pauses of any length")
    }
}

pub fn extra_faults(count: u8, lang: Lang) -> String {
    match count {
        0 => say!(lang, zh: "没有额外故障", en: "no extra faults"),
        1 => say!(lang, zh: "最多1个额外故障", en: "1 extra fault"),
        _ => say!(lang, zh: "最多{count}个额外故障", en: "{count} extra faults"),
    }
}

pub fn fault_count(count: u8, lang: Lang) -> String {
    match count {
        0 => say!(lang, zh: "无", en: "none"),
        _ => say!(lang, zh: "{count}个", en: "{count}"),
    }
}

pub fn fault_kind(kind: FaultKind, lang: Lang) -> String {
    match kind {
        FaultKind::Crash => say!(lang, zh: "客户端崩溃", en: "a client crashes"),
        FaultKind::ReplyLost => say!(lang, zh: "响应丢失", en: "a reply gets lost"),
        FaultKind::RequestLost => {
            say!(lang, zh: "写入丢失（只限程序）", en: "a write gets lost (programs only)")
        }
        FaultKind::Duplicate => say!(lang, zh: "写入重复送达", en: "a write arrives twice"),
        FaultKind::Failover => say!(lang, zh: "锁服务故障转移", en: "the lock service fails over"),
        FaultKind::Restart => {
            say!(lang, zh: "锁服务或存储重启", en: "the lock service or a store restarts")
        }
        other => other.as_text().to_owned(),
    }
}

pub fn assumptions(parts: &[String], lang: Lang) -> String {
    let parts = parts.join(&say!(lang, zh: "，", en: ", "));
    say!(lang, zh: "假定：{parts}", en: "Assumptions: {parts}")
}

/// Empty if nothing has changed.
pub fn reassumed(changed: &[String], lang: Lang) -> String {
    if changed.is_empty() {
        return String::new();
    }
    let changed = changed.join(&say!(lang, zh: "，", en: ", "));
    say!(lang, zh: "假定变了：{changed}。", en: "Now assuming: {changed}.")
}

pub fn rules(rules: &[&str], faults: &str, lang: Lang) -> String {
    let rules = rules.join(&say!(lang, zh: "；", en: " "));
    say!(lang, zh: "规则：{rules}。{faults}", en: "Rules: {rules} {faults}")
}
