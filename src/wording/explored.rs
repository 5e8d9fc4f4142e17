//! What came of trying every order of events, and what was assumed.

use super::{Lang, fault_kinds, pick, say};
use crate::{
    explore::{FaultKind, Near, Options, Report},
    run::run,
    timeline::{ast::Property, parse},
};

/// The properties that this timeline violates.
pub(super) fn violated(text: &str) -> Vec<Property> {
    let verdicts = run(&parse(text).timeline).verdicts;
    verdicts.iter().filter(|verdict| !verdict.holds()).map(|verdict| verdict.property).collect()
}

pub(super) fn can_go_wrong(problems: &str, is_complete: bool, lang: Lang) -> String {
    let more = if is_complete {
        ""
    } else {
        pick!(lang, zh: "没有试完，可能还有别的。", en: " Not all orders were tried, so there may be more.")
    };
    say!(lang, zh: "可能出错：{problems}。{more}", en: "It can go wrong: {problems}.{more}")
}

pub(super) fn does_no_harm(safe: &str, lang: Lang) -> String {
    say!(
        lang,
        zh: "{safe}：不会丢写入，不会重复执行，也没有别的损害。",
        en: "{safe}: nothing is lost or done twice, and no other harm is done."
    )
}

/// How a safe answer begins. Readers take it to cover any pause, so it says when it doesn't. `only` are the kinds of
/// fault that were tried, if some weren't.
pub(super) fn in_every_order(
    options: &Options,
    states: Option<u32>,
    only: &[FaultKind],
    lang: Lang,
) -> String {
    let extent = states.map_or_else(String::new, |states| {
        let extent = checked(states, lang) + &fault_kinds::limit(options.faults, only, lang);
        say!(lang, zh: "（{extent}）", en: " ({extent})")
    });
    if options.short_pauses {
        say!(
            lang,
            zh: "只要暂停不超过租约，任何顺序都安全{extent}",
            en: "Safe in every order as long as no pause outlasts a lease{extent}"
        )
    } else {
        say!(lang, zh: "任何顺序都安全{extent}", en: "Safe in every order{extent}")
    }
}

/// What the answer relies on.
pub(super) fn assumed(report: &Report, lang: Lang) -> Vec<&'static str> {
    let Report { options, is_program, has_expects, has_own_clocks, .. } = *report;
    let Options { short_pauses, clocks_agree, in_order, .. } = options;
    let mut all = vec![
        match short_pauses {
            true => {
                pick!(lang, zh: "暂停和消息延迟都不超过租约", en: "No pause or slow message outlasts a lease.")
            }
            false => {
                pick!(lang, zh: "暂停和消息延迟可以任意长", en: "Pauses can be of any length, and messages can be that slow.")
            }
        },
        match clocks_agree {
            true if has_own_clocks => {
                pick!(lang, zh: "时钟的快慢和跳变以文本为准，任务、等待和续期间隔按真实时间算", en: "Clocks run and jump only as the text says. Jobs, waits and renewals go by the true time.")
            }
            true => pick!(lang, zh: "时钟一致", en: "Clocks agree."),
            false => pick!(lang, zh: "时钟可能不一致", en: "Clocks may disagree."),
        },
        match in_order {
            true => pick!(
                lang,
                zh: "同一客户端发给同一存储的消息按顺序到达",
                en: "What a client sends to a store arrives in order."
            ),
            false => pick!(lang, zh: "消息可能乱序到达", en: "Messages can overtake each other."),
        },
        match is_program {
            true => {
                pick!(lang, zh: "每个worker等到响应才做下一步", en: "A worker waits for each answer.")
            }
            false => pick!(
                lang,
                zh: "客户端等到锁才继续，等存储响应后才做下一步，除非时间线里不是这样",
                en: "A client waits for the lock, and for a store's answer, unless it doesn't in your timeline."
            ),
        },
    ];
    if has_expects {
        all.push(pick!(
            lang,
            zh: "expect行说的是时间线自己的次序，别的次序里没有检查",
            en: "The `expect` lines are about the timeline's own order, and weren't checked in the others."
        ));
    }
    all
}

/// What is said of [`FromRead::text`](crate::explore::FromRead::text).
#[must_use]
pub fn from_read(lang: Lang) -> &'static str {
    pick!(
        lang,
        zh: "加上`from read`，就能看到出错的顺序。",
        en: "With `from read`, you can see the order that goes wrong."
    )
}

/// What is said of a check that can't tell these writes apart.
#[must_use]
pub fn unfit(lang: Lang) -> &'static str {
    pick!(lang, zh: "不是每个写入都带了它要比较的东西", en: "Not every write carries what it compares.")
}

/// The one step that differs in the closest order that works.
#[must_use]
pub fn near(near: &Near, lang: Lang) -> String {
    let step = crate::printable::Printable(&near.step);
    match near.is_earlier {
        true => say!(
            lang,
            zh: "全看时机。如果`{step}`早一点发生，就不会出错：",
            en: "It's a matter of timing. If `{step}` comes earlier, nothing goes wrong:"
        ),
        false => say!(
            lang,
            zh: "全看时机。如果`{step}`晚一点发生，就不会出错：",
            en: "It's a matter of timing. If `{step}` comes later, nothing goes wrong:"
        ),
    }
}

fn checked(states: u32, lang: Lang) -> String {
    let (plural, states) = (if states == 1 { "" } else { "s" }, grouped(states.into()));
    say!(lang, zh: "检查了{states}个状态", en: "{states} state{plural} checked")
}

/// A number with a comma after every three digits.
pub(crate) fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (place, digit) in digits.char_indices() {
        if place > 0 && (digits.len() - place).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}
