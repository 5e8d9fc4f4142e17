//! The sentences around an SQL script.

use fencelab::{say, wording::Lang};

// The editor.

pub fn back_to_draft(lang: Lang) -> String {
    say!(lang, zh: "回到我的草稿", en: "Back to my draft")
}

pub fn script_field(lang: Lang) -> String {
    say!(lang, zh: "SQL脚本", en: "SQL script")
}

pub fn stop(lang: Lang) -> String {
    say!(lang, zh: "停止", en: "Stop")
}

pub fn try_every_order(lang: Lang) -> String {
    say!(lang, zh: "试遍所有顺序", en: "Try every order")
}

// The verdict.

pub fn before_change(lang: Lang) -> String {
    say!(lang, zh: "修改之前：", en: "Before your change: ")
}

pub fn checking(lang: Lang) -> String {
    say!(lang,
        zh: "正在尝试所有顺序……第一次要先加载SQLite。",
        en: "Trying every order… The first time, SQLite has to load.")
}

pub fn stopped(lang: Lang) -> String {
    say!(lang, zh: "已停止，没有结论。", en: "Stopped, so there's no verdict.")
}

pub fn go_to_line(line: usize, lang: Lang) -> String {
    say!(lang, zh: "跳到第{line}行", en: "Go to line {line}")
}

// The replay.

pub fn on_line(line: usize, lang: Lang) -> String {
    say!(lang, zh: "第{line}行", en: "line {line}")
}

pub fn back(lang: Lang) -> String {
    say!(lang, zh: "上一步", en: "Back")
}

pub fn next(shown: usize, all: usize, lang: Lang) -> String {
    say!(lang, zh: "下一步 {shown}/{all}", en: "Next {shown}/{all}")
}

pub fn press_next(lang: Lang) -> String {
    say!(lang, zh: "点“下一步”，看这些行怎样变化。", en: "Press “Next”, and watch the rows change.")
}
