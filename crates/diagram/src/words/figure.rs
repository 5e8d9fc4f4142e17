//! The texts of a figure.

use super::faults::{lock_fault, store_fault};
use fencelab::{
    edit::drag::{Handle, HandleKind},
    say,
    sim::Place,
    store::Policy,
    time::Ms,
    timeline::ast::{Action as Do, Ask, AskKind, ClientFault, LockFault, Statement, Timeline},
    wording::{self, Lang},
};

fencelab_lesson::texts! {
    /// Texts that are the same in each figure.
    pub fn words() -> Words {
        play = { zh: "播放", en: "Play" },
        pause = { zh: "暂停", en: "Pause" },
        step = { zh: "单步", en: "Step" },
        stop = { zh: "停止", en: "Stop" },
        show_all = { zh: "看全图", en: "Show all" },
        reset = { zh: "重置", en: "Reset" },
        edit = { zh: "编辑", en: "Edit" },
        text_name = { zh: "时间线的文本", en: "The timeline's text" },
        picture_is_old = { zh: "文本有错误，图仍是上一个正确版本。", en: "The text has a mistake, so the picture still shows the last version without one." },
        retold = { zh: "这是你改过的故事。", en: "You've edited this story." },
        lab = { zh: "在演练场中打开", en: "Open in the lab" },
        explore = { zh: "试着让它出错", en: "Try to break it" },
        own = { zh: "你上次的版本", en: "Your last version" },
        more = { zh: "更多", en: "More" },
        older = { zh: "拒绝过时令牌", en: "reject older tokens" },
        unfixed = { zh: "原来的做法", en: "as it was" },
        when = { zh: "到哪里结果会变？", en: "When does the outcome change?" },
        same = { zh: "拖到哪里，结果都一样。", en: "The outcome stays the same." },
        no_better = { zh: "结果不会更好，也不会更坏。", en: "The story ends no better and no worse." },
        watch = { zh: "播放，看每一步。", en: "Play it, and watch each step." },
        be_the_workers = { zh: "客户端由你来扮演。每点一下，就走一步。", en: "You're the workers. Each tap is one step." },
        playhead = { zh: "时刻游标", en: "Playhead" },
        /// Where the playhead is until a reader moves it.
        at_the_end = { zh: "结束时", en: "the end" },
        /// What a screen reader calls a picture.
        diagram_name = { zh: "时空图", en: "Space-time diagram" },
        /// Must be short: it is shown in the diagram, even on a phone, and in lists.
        only_a_part = { zh: "内容太多，只显示一部分", en: "Too much to show: this is only a part" },
    }

    /// What a list of policies is about.
    pub fn checks(store: &str) = { zh: "{store}检查什么", en: "What {store} checks" },
}

/// What to drag.
pub fn to_drag(handle: &Handle, timeline: &Timeline, lang: Lang) -> String {
    let cast = &timeline.cast;
    let (who, action) = match (statement(handle, timeline), handle.place) {
        (Some(Statement::Do(client, action)), _) => (cast.client(*client), Some(action)),
        (_, Place::Client(client)) => (cast.client(client), None),
        (_, Place::Store(store)) => (cast.store(store), None),
        (_, Place::Lock(lock)) => (cast.lock(lock), None),
    };
    match (handle.kind, action) {
        (HandleKind::PauseEnd, None) => {
            let who = match statement(handle, timeline) {
                Some(Statement::LockFault(_, LockFault::NodeCrash { node, .. }, _)) => {
                    say!(lang, zh: "节点{node}", en: "node {node}")
                }
                _ => who.to_string(),
            };
            say!(lang, zh: "拖动{who}崩溃后重启的时刻。", en: "Drag the moment at which {who} restarts after its crash.")
        }
        (HandleKind::PauseEnd, _) => {
            say!(lang, zh: "拖动{who}暂停的右端。", en: "Drag the end of {who}'s pause.")
        }
        (HandleKind::JobEnd, _) => {
            say!(lang, zh: "拖动{who}任务的右端。", en: "Drag the end of {who}'s job.")
        }
        (HandleKind::LeaseEnd, _) => {
            say!(lang, zh: "拖动租约的右端。", en: "Drag the end of the lease.")
        }
        (HandleKind::Delay | HandleKind::Copy | HandleKind::ReplyDelay, _) => {
            say!(lang, zh: "拖动{who}的消息到达的时刻。", en: "Drag the arrival of {who}'s message.")
        }
        (HandleKind::Start, Some(Do::Read { .. })) => {
            say!(lang, zh: "左右拖动{who}的读取。", en: "Drag {who}'s read.")
        }
        (HandleKind::Start, Some(Do::Write(_) | Do::CheckThenWrite(_) | Do::RenewThenWrite(_))) => {
            say!(lang, zh: "左右拖动{who}的写入。", en: "Drag {who}'s write.")
        }
        (HandleKind::Start, Some(Do::Ask(Ask { kind: AskKind::Acquire, .. }))) => {
            say!(lang, zh: "左右拖动{who}加锁的时刻。", en: "Drag {who}'s lock request.")
        }
        (HandleKind::Start, Some(Do::Pause(_))) => {
            say!(lang, zh: "左右拖动{who}的暂停。", en: "Drag {who}'s pause.")
        }
        (HandleKind::Start, None) => {
            to_drag_fault(statement(handle, timeline), &who.to_string(), lang)
        }
        _ => say!(lang, zh: "拖动滑块。", en: "Drag the slider."),
    }
}

/// A fault is called as the picture calls it.
fn to_drag_fault(statement: Option<&Statement>, who: &str, lang: Lang) -> String {
    let word = match statement {
        Some(Statement::LockFault(_, fault, _)) => lock_fault(*fault, lang),
        Some(Statement::StoreFault(_, fault)) => store_fault(*fault, lang),
        Some(Statement::ClientFault(_, fault)) => {
            return match fault {
                ClientFault::Crash { .. } => {
                    say!(lang, zh: "左右拖动{who}崩溃的时刻。", en: "Drag the moment at which {who} crashes.")
                }
                ClientFault::Partition { .. } => {
                    say!(lang, zh: "左右拖动{who}断网的时刻。", en: "Drag the moment at which {who} is cut off.")
                }
                ClientFault::Heal => {
                    say!(lang, zh: "左右拖动{who}连上的时刻。", en: "Drag the moment at which {who} reconnects.")
                }
                ClientFault::Clock { .. } => {
                    say!(lang, zh: "左右拖动{who}时钟跳变的时刻。", en: "Drag the moment at which {who}'s clock jumps.")
                }
            };
        }
        _ => return say!(lang, zh: "拖动滑块。", en: "Drag the slider."),
    };
    say!(lang, zh: "左右拖动“{word}”的时刻。", en: "Drag the moment of “{word}”.")
}

fn statement<'a>(handle: &Handle, timeline: &'a Timeline) -> Option<&'a Statement> {
    timeline.lines.iter().find(|line| line.number == handle.line).map(|line| &line.statement)
}

/// The number of the handle, as people say it.
pub fn value(handle: &Handle, timeline: &Timeline, lang: Lang) -> String {
    let time = time(handle.value, lang);
    let is_fault = !matches!(statement(handle, timeline), Some(Statement::Do(..)));
    match handle.kind {
        HandleKind::PauseEnd if is_fault => say!(lang, zh: "宕机{time}", en: "down for {time}"),
        HandleKind::PauseEnd => say!(lang, zh: "暂停{time}", en: "pause of {time}"),
        HandleKind::JobEnd => say!(lang, zh: "任务{time}", en: "job of {time}"),
        HandleKind::LeaseEnd => say!(lang, zh: "租约{time}", en: "lease of {time}"),
        HandleKind::Start => say!(lang, zh: "在{time}", en: "at {time}"),
        _ => say!(lang, zh: "{time}后", en: "after {time}"),
    }
}

/// `14 s` in English, with a space that never breaks.
pub fn time(time: Ms, lang: Lang) -> String {
    let text = time.to_string();
    let number = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    match lang {
        Lang::Zh => text,
        Lang::En => [number, "\u{a0}", &text[number.len()..]].concat(),
    }
}

/// What a policy does, for a switch.
pub fn policy(policy: Policy, lang: Lang) -> &'static str {
    match policy {
        Policy::Greater | Policy::GreaterOrEqual => words(lang).older,
        _ => wording::policy(policy, lang),
    }
}
