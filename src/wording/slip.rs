//! Sentences for a slip, which keeps a text from proving anything.

use super::{Lang, say};
use crate::{
    printable::Printable,
    timeline::{
        Quote, Slip,
        ast::{Misspelling, NoEffect},
        diagnostics::no_effect_message,
        words::unquoted,
    },
};

/// Why a text in which nothing goes wrong isn't called safe.
pub(crate) fn not_proved_for(slip: &Slip, lang: Lang) -> String {
    let why = match slip {
        Slip::Name(name) => misspelling(name, lang),
        Slip::Goal(goal) => unwritten_goal(goal, lang),
        Slip::NoEffect(line) => no_effect(line, lang),
    };
    say!(lang, zh: "不能证明安全：{why}", en: "Not proved safe: {why}")
}

/// Which name is in doubt, as the second half of a sentence.
pub(super) fn misspelling(name: &Misspelling, lang: Lang) -> String {
    let typed = Printable(unquoted(&name.typed));
    let meant = Printable(unquoted(&name.meant));
    say!(lang,
        zh: "“{typed}”像是“{meant}”写错了，现在算作另一个名字。",
        en: "“{typed}” looks like a misspelling of “{meant}”, and counts as another name.")
}

/// Which line tests nothing and why, as the second half of a sentence.
pub(super) fn no_effect(found: &NoEffect, lang: Lang) -> String {
    let line = found.line + 1;
    let [why, _] = no_effect_message(found.kind, &Quote::from(found.name.as_str()), lang);
    say!(lang, zh: "第{line}行，{why}。", en: "in line {line}, {why}.")
}

fn unwritten_goal(goal: &str, lang: Lang) -> String {
    let goal = Printable(goal);
    say!(lang,
        zh: "没有谁写`{goal}`检查的数据，这个目标什么也没检查。目标里的存储和行要和write一致。",
        en: "nobody writes to the row that `{goal}` is about, so that goal checks nothing. Name the same store and row \
             as the writes do.")
}
