//! What came of trying every order of events, and what was assumed.

use super::{Lang, fault_kinds, pick, property, say};
use crate::{
    explore::{Answer, Explored, Explorer, FaultKind, Fix, Near, Options, Unsupported},
    ids::Cast,
    run::run,
    timeline::{
        ast::{Property, Timeline},
        parse,
    },
};

/// The answer to "Can it still go wrong?"
#[must_use]
pub fn explored(explored: &Explored, lang: Lang) -> String {
    match explored.answer {
        Answer::Broken => {
            let (first, others) = (explored.broken.first(), explored.broken.iter().skip(1));
            let shown = first.map_or_else(Vec::new, |example| violated(&example.text));
            let others = others.filter(|example| shown.contains(&example.property));
            let names =
                first.into_iter().chain(others).map(|example| property(example.property, lang));
            let names = names.collect::<Vec<_>>().join(pick!(lang, zh: "、", en: ", "));
            can_go_wrong(&names, explored.complete, lang)
        }
        Answer::Safe => {
            does_no_harm(&in_every_order(&explored.options, Some(explored.states), &[], lang), lang)
        }
        Answer::Stopped => {
            let states = grouped(explored.states.into());
            say!(
                lang,
                zh: "提前停止：试到第{states}个状态，还没有出错。这不能证明它安全。",
                en: "Stopped early, at state {states}. Nothing went wrong so far, but that's no proof."
            )
        }
        Answer::NothingToBreak => say!(
            lang,
            zh: "没有可破坏的：哪种顺序都没有出错，但这条时间线不足以证明它安全。",
            en: "Nothing to break: no order goes wrong, but this timeline doesn't prove the design safe."
        ),
    }
}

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
#[must_use]
pub fn assumptions(options: &Options, timeline: &Timeline, lang: Lang) -> Vec<&'static str> {
    assumed(options, false, !timeline.expects.is_empty(), lang)
}

pub(super) fn assumed(
    options: &Options,
    is_program: bool,
    has_expects: bool,
    lang: Lang,
) -> Vec<&'static str> {
    let Options { short_pauses, clocks_agree, in_order, .. } = *options;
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

/// Which faults were tried in a timeline, besides its own, and what was not.
#[must_use]
pub fn faults(options: &Options, lang: Lang) -> String {
    let kinds: Vec<_> = Explorer::new(*options).fault_kinds(false).iter().collect();
    fault_kinds::tried(options.faults, &kinds, false, lang)
}

/// The change after which nothing can go wrong.
#[must_use]
pub fn fix(fix: &Fix, cast: &Cast, lang: Lang) -> String {
    let names: Vec<_> = fix.stores.iter().map(|store| cast.store(*store).to_string()).collect();
    let check = match names.join(pick!(lang, zh: "、", en: " and ")) {
        names if names.is_empty() => names,
        names => {
            let rejects = if fix.stores.len() > 1 { "reject" } else { "rejects" };
            say!(
                lang,
                zh: "让{names}拒绝过时令牌（`accepts token >= seen`）",
                en: "{names} {rejects} older tokens (`accepts token >= seen`)"
            )
        }
    };
    let raise = match &*fix.clients {
        [] => String::new(),
        [client] => {
            let client = cast.client(*client);
            say!(
                lang,
                zh: "让{client}在读取之前先抬高水位",
                en: "{client} raises the watermark before reading"
            )
        }
        _ => pick!(
            lang,
            zh: "让每个客户端在读取之前先抬高水位",
            en: "everyone raises the watermark before reading"
        )
        .to_owned(),
    };
    let and = match check.is_empty() || raise.is_empty() {
        true => "",
        false => pick!(lang, zh: "，并", en: ", and "),
    };
    say!(
        lang,
        zh: "改法：{check}{and}{raise}。",
        en: "The fix: {check}{and}{raise}."
    )
}

/// What is said if something can only go wrong once writes have `from read`.
#[must_use]
pub fn from_read(lang: Lang) -> &'static str {
    pick!(
        lang,
        zh: "这里假定写入的内容和读到的无关。如果有关，就要给写入加上`from read`，那样仍可能出错。",
        en: "This is about writes that don't depend on what was read. If yours do, say `from read`: then it can still go wrong."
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

/// A line that the explorer can't handle.
#[must_use]
pub fn unsupported(unsupported: &Unsupported, lang: Lang) -> String {
    let line = unsupported.line + 1;
    say!(
        lang,
        zh: "从第{line}行起：文本有错误，改正后才能试遍所有顺序。",
        en: "Line {line} and below: this text has errors. Fix them to try every order."
    )
}

fn checked(states: u32, lang: Lang) -> String {
    let (plural, states) = (if states == 1 { "" } else { "s" }, grouped(states.into()));
    say!(lang, zh: "检查了{states}个状态", en: "{states} state{plural} checked")
}

/// A number with a comma after every three digits.
fn grouped(number: u64) -> String {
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
