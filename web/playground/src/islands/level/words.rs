//! The sentences of a level: what has just happened, hints, assumptions and labels. They mention no times, since the player has no clock.

mod event;

use super::{
    harm::{missed_goal, other_harm},
    state::{Blame, Notice, State},
};
use event::event;
use fencelab::{
    explore::game::{Action, Doing, Fault, Position, WorkerState},
    program::Reply,
    say,
    wording::Lang,
};
use fencelab_lesson::{
    level::{Level, Verdict},
    record::LevelStage,
};

fencelab_lesson::texts! {
    /// The fixed texts.
    pub fn words() -> Words {
        which_line = { zh: "哪一行有问题？点那一行。", en: "Which line is the problem? Tap it." },
        /// How this project's Python listings are run.
        is_run = {
            zh: "我们的测试在Redis和PostgreSQL上运行这段代码：r来自redis-py，db是自动提交的psycopg连接。",
            en: "Our tests run this code on Redis and PostgreSQL: r is from redis-py, and db is a psycopg connection with autocommit.",
        },

        // Around all stages.
        must_hold = { zh: "必须保证：", en: "Must hold: " },
        stage_review = { zh: "评审", en: "Review" },
        stage_break = { zh: "复现", en: "Break" },
        stage_fix = { zh: "修复", en: "Fix" },

        // The stages.
        order_is_shared = {
            zh: "下面是别人分享的步骤，不影响你自己的进度。",
            en: "Somebody shared this order of steps. Your own progress stays as it is.",
        },
        same_code_paused = {
            zh: "还是刚才那段代码，只是这次暂停比租约长。",
            en: " It's the same code, but now a pause outlasts the lease.",
        },
        still_breaks = { zh: "这个补丁还是会出错。", en: "This patch still breaks. " },
        nothing_gets_done = { zh: "不出错了，可是事情也没做成。", en: "Nothing breaks, but nothing gets done. " },
        back_to_review = { zh: "先不打回", en: "Back to the review" },
        approve = { zh: "批准", en: "Approve" },
        request_changes = { zh: "有bug，打回", en: "Request changes" },
        first_counts = {
            zh: "评审和补丁都只有第一次选择计入成绩。",
            en: "Only your first review and your first patch count for your score.",
        },
        now_fix_it = { zh: "去修复 →", en: "Now fix it →" },
        show_move = { zh: "提示下一步", en: "Show a move" },
        hint = { zh: "提示", en: "Hint" },
        undo = { zh: "撤销", en: "Undo" },
        restart = { zh: "重置", en: "Reset" },
        back_to_own = { zh: "回到我的进度", en: "Back to my own" },
        back_to_code = { zh: "回到代码", en: "Back to the code" },
        other_patches = { zh: "换个补丁", en: "Other patches" },
        back = { zh: "上一步", en: "Back" },
        approve_instead = { zh: "复现不了？改为批准", en: "Can't break it? Approve" },

        // The board.
        value_read = { zh: "读到", en: "read" },
        lock_free = { zh: "锁：空闲", en: "lock: free" },

        // The listing.
        code_language = { zh: "代码的语言", en: "Language of the code" },
        read_not_run = { zh: "代码已对照库的源码核对，未实际运行", en: "This code: read, not run" },

        // After a win.
        copy_code = { zh: "复制代码", en: "Copy the code" },
        open_in_lab = { zh: "在演练场中打开", en: "Open in the lab" },
        play_again = { zh: "再玩一次", en: "Play again" },
        helper_functions = { zh: "辅助函数", en: "Helper functions" },
        share_steps = { zh: "分享我的步骤", en: "Share my steps" },

        // The comment above copied code.
        assumes_autocommit = {
            zh: "每个调用方用自己的数据库连接，自动提交，调用时没有开着的事务。",
            en: "It assumes autocommit, and a connection for each caller: no transaction is open around the call.",
        },
        assumes_token_counter = {
            zh: "Redis等锁服务不能丢失令牌计数器，否则新持有者会被拒绝，旧持有者反而可能写入。",
            en: "The lock service, such as Redis, must not lose its token counter: new holders would be rejected, and an old one could get in.",
        },
    }

    /// The question that a fix under short pauses leaves open.
    pub fn if_paused(worker: &str) = { zh: "如果{worker}暂停了呢？", en: "And if {worker} is paused?" },
    pub fn right_as_long_as(condition: &str) = {
        zh: "这段代码是对的，前提是{condition}。任何执行顺序都不会出错。",
        en: "This code is right as long as {condition}: no order breaks it. ",
    },
    pub fn fixed_as_long_as(condition: &str) = {
        zh: "修好了，前提是{condition}。任何执行顺序都不会出错。",
        en: "Fixed as long as {condition}: no order breaks it. ",
    },
    pub fn next(shown: usize, all: usize) = { zh: "下一步 {shown}/{all}", en: "Next {shown}/{all}" },
    pub fn lock_held_by(holder: &str) = { zh: "锁：{holder}持有", en: "lock: held by {holder}" },
    pub fn watermark(token: &str) = { zh: "，水位 = {token}", en: ", watermark = {token}" },
    pub fn row_empty(name: &str) = { zh: "{name}：空", en: "{name}: empty" },
    pub fn from_level(title: &str) = { zh: "来自Fencelab的关卡“{title}”。", en: "From the Fencelab level “{title}”." },
    pub fn checked_as_long_as(condition: &str, must: &str) = {
        zh: "已检查两个客户端的所有执行顺序，前提是{condition}：{must}",
        en: "Checked in every order of two workers' steps, as long as {condition}: {must}",
    },
    pub fn read_against(source: &str) = {
        zh: "已对照库的源码核对，未实际运行：{source}",
        en: "Read against the library's source, not run: {source}",
    },
}

pub fn name(state: &State, worker: usize) -> String {
    state.game().and_then(|it| it.scene().cast.clients.get(worker).cloned()).unwrap_or_default()
}

/// The status line, and whether it's good or bad news.
pub fn said(state: &State) -> (String, &'static str) {
    let lang = state.data.lang;
    if let Some(notice) = state.notice {
        return (
            noticed(state, notice),
            if notice == Notice::DamagedLink { "bad" } else { "notice" },
        );
    }
    let Some(position) = &state.position else {
        return match state.progress.stage {
            _ if state.is_pointing => (String::new(), ""),
            LevelStage::Done => (state.data.level.explain.in_lang(lang).to_owned(), ""),
            LevelStage::Fix => (
                say!(lang, zh: "选一个补丁，我们会穷举所有执行顺序。", en: "Choose a patch. Every order of steps is tried against it."),
                "ask",
            ),
            LevelStage::Review | LevelStage::Break => (
                say!(lang, zh: "这个PR你会批准吗？", en: "Would you approve this pull request?"),
                "ask",
            ),
        };
    };
    let is_replay = state.replay().is_some();
    let Some(last) = state.schedule().and_then(|it| it.last().copied()) else {
        return match is_replay {
            true => (
                say!(lang, zh: "点“下一步”，看它怎样发生。", en: "Press Next to see it happen, line by line."),
                "ask",
            ),
            false if !state.data.level.faults.is_empty() => (
                say!(lang, zh: "两个客户端都在跑这段代码。谁先走，哪一步出故障，都由你定。把bug复现出来。", en: "Two workers run this code. You decide who goes next, and which step fails. Make it go wrong."),
                "ask",
            ),
            false => (
                say!(lang, zh: "两个客户端都在跑这段代码。你来安排执行顺序，把bug复现出来。", en: "Two workers run this code, and you decide who goes next. Make it go wrong."),
                "ask",
            ),
        };
    };
    let step = happened(state, position, last);
    let is_over = position.workers.iter().all(|it| it.doing == Doing::Done);
    match (position.is_broken, is_replay) {
        // The last step isn't to blame for what is missing at the end.
        (true, _) if is_over && let Some(missed) = missed_goal(state) => (
            say!(lang, zh: "两个都跑完了，结果不对。{missed}", en: "Both are done, and it went wrong: {missed}"),
            "bad",
        ),
        (true, true) => (say!(lang, zh: "出错了。{step}", en: "Broken: {step}"), "bad"),
        (true, false) => (say!(lang, zh: "复现成功！{step}", en: "You broke it! {step}"), "bad"),
        (false, true) if is_over && state.version().verdict == Verdict::Idle => {
            (state.version().unmet.in_lang(lang).to_owned(), "bad")
        }
        (false, false) if is_over && let Some(harm) = other_harm(state) => (
            say!(lang,
                zh: "你找到了另一个bug：{harm}不过这一关要复现的不是它。撤销几步，换个顺序试试。",
                en: "You found another bug: {harm} It isn't the one that this level asks for. Undo, and try another order."),
            "notice",
        ),
        (false, false) if is_over && !state.data.level.faults.is_empty() => (
            say!(lang, zh: "两个都跑完了，没有复现bug。撤销几步，想想哪一步出故障最麻烦。", en: "Both are done, and nothing broke. Undo, and think about which step could fail."),
            "notice",
        ),
        (false, false) if is_over => (
            say!(lang, zh: "两个都跑完了，这个顺序没有复现bug。撤销几步，换个顺序试试。", en: "Both are done, and this order didn't break it. Undo, and try another order."),
            "notice",
        ),
        (false, _) => (step, ""),
    }
}

fn happened(state: &State, position: &Position, last: Action) -> String {
    let lang = state.data.lang;
    if let (Action::Step(worker), []) = (last, &*position.events) {
        let name = name(state, worker);
        return match position.workers[worker].reply {
            Some(Reply::Granted) => {
                say!(lang, zh: "{name}问锁是不是自己的：此刻是。", en: "{name} asks whether the lock is its own: right now, yes.")
            }
            _ => {
                say!(lang, zh: "{name}得知锁不是自己的。", en: "{name} learns that the lock isn't its own.")
            }
        };
    }
    let sentences: Vec<_> =
        position.events.iter().filter_map(|it| event(state, position, it)).collect();
    sentences.join(&say!(lang, zh: "", en: " "))
}

fn noticed(state: &State, notice: Notice) -> String {
    let (lang, position) = (state.data.lang, state.position.as_ref());
    match notice {
        Notice::WronglyApproved if !state.data.level.faults.is_empty() => {
            say!(lang, zh: "先别合并：这段代码会出错。谁先走，哪一步出故障，都由你定，把它找出来。", en: "Don't merge yet: this code can go wrong. You decide who goes next, and which step fails.")
        }
        Notice::WronglyApproved => {
            say!(lang, zh: "先别合并：几个客户端同时执行这段代码，有一种顺序会出错。谁先走由你定，把它找出来。", en: "Don't merge yet: when several workers run this code, some order breaks it. You decide who goes next, so find it.")
        }
        Notice::Pointed(line, Blame::Weak) => {
            let line = line + 1;
            say!(lang, zh: "对，第{line}行会出事。谁先走由你定，让它真的发生。", en: "Yes, line {line} can break it. You decide who goes next: make it happen.")
        }
        Notice::Pointed(line, Blame::Bug) => {
            let line = line + 1;
            say!(lang, zh: "对，第{line}行有问题。卡在哪一步才会出事？谁先走由你定，试出来。", en: "Yes, line {line} is part of it. Now step the workers, and find where one has to be held up.")
        }
        Notice::Pointed(line, Blame::Harmless) => {
            let line = line + 1;
            let condition = state.data.level.condition(lang);
            say!(lang, zh: "只要{condition}，卡在第{line}行就不会出事。别的地方有没有问题，一步步试试看。", en: "As long as {condition}, a hold-up at line {line} does no harm. Step the workers, and see if anything else does.")
        }
        Notice::PointAgain => {
            say!(lang, zh: "关键不在这一行，再看看别的行。", en: "That line doesn't decide it. Try another one.")
        }
        Notice::Idea => idea(&state.data.level, lang),
        Notice::Hint(next) => {
            let next = action(state, next);
            say!(lang, zh: "提示：点“{next}”。", en: "Hint: press “{next}”.")
        }
        Notice::GoBack(1) => {
            say!(lang, zh: "从这里已经无法复现bug，撤销1步。", en: "You can't break it from here. Undo 1 step.")
        }
        Notice::GoBack(count) => {
            say!(lang, zh: "从这里已经无法复现bug，撤销{count}步。", en: "You can't break it from here. Undo {count} steps.")
        }
        Notice::Unbreakable => {
            let condition = state.data.level.condition(lang);
            say!(lang, zh: "只要{condition}，任何执行顺序都不会出错。", en: "No order breaks it, as long as {condition}.")
        }
        Notice::DamagedLink => say!(lang,
            zh: "这个链接不完整，或者关卡改过了，无法重放。请让对方重新复制一次。你自己的进度没有变。",
            en: "This link is incomplete, or the level has changed, so it can't be replayed. Ask for a new copy. Your own progress is as you left it."),
        Notice::Impossible(_) if state.is_broken() => {
            say!(lang, zh: "已经复现了，去修复吧。", en: "It's broken already. Now fix it.")
        }
        Notice::Impossible(Action::Step(worker) | Action::Fail(worker, _)) => {
            let name = name(state, worker);
            match position.map(|it| it.workers[worker].doing) {
                Some(Doing::Done) => say!(lang, zh: "{name}已经跑完了。", en: "{name} is done."),
                Some(Doing::Working) => {
                    say!(lang, zh: "任务比租约长：{name}做完之前，租约会先过期。", en: "The job outlasts the lease, so a lease expires before {name} can finish.")
                }
                _ => {
                    say!(lang, zh: "{name}在等锁。要等持有者释放，或者租约过期。", en: "{name} waits for the lock, until it's released or the lease expires.")
                }
            }
        }
        Notice::Impossible(_) if position.is_some_and(|it| it.grant.is_some()) => {
            say!(lang, zh: "还不会过期：这一关没有长时间的暂停，只有慢任务会耗尽租约。", en: "Not yet. There are no long pauses in this level, so only a slow job uses up a lease.")
        }
        Notice::Impossible(_) => {
            say!(lang, zh: "现在没有人持有锁。", en: "Nobody holds the lock now.")
        }
    }
}

/// The first hint. The general one fits right code, too.
fn idea(level: &Level, lang: Lang) -> String {
    match level.hint.in_lang(lang) {
        "" => say!(lang,
            zh: "A读到或确认过的事，等它写入时还成立吗？那时有谁在检查？",
            en: "Is what A has read or checked still true when it writes? Who checks then?"),
        hint => hint.to_owned(),
    }
}

/// The label of an action's button.
pub fn action(state: &State, action: Action) -> String {
    let lang = state.data.lang;
    let (Action::Step(worker) | Action::Fail(worker, _)) = action else {
        return say!(lang, zh: "让租约过期", en: "Let the lease expire");
    };
    let name = name(state, worker);
    match action {
        Action::Fail(_, Fault::ReplyLost) => {
            say!(lang, zh: "{name}执行，响应丢失", en: "Step {name}, lose the reply")
        }
        Action::Fail(..) => {
            say!(lang, zh: "{name}执行，请求丢失", en: "Step {name}, lose the request")
        }
        _ => say!(lang, zh: "{name}执行一步", en: "Step {name}"),
    }
}

/// A worker's title, and what it's doing.
pub fn worker(
    state: &State,
    place: usize,
    worker: &WorkerState,
    is_played: bool,
) -> (String, String) {
    let lang = state.data.lang;
    let line =
        worker.line.and_then(|it| state.listing(state.version()).line_of(it)).unwrap_or(0) + 1;
    let doing = match worker.doing {
        Doing::Done => say!(lang, zh: "已结束", en: "done"),
        Doing::Waiting => say!(lang, zh: "在等锁", en: "waits for the lock"),
        Doing::Working => say!(lang, zh: "第{line}行，任务进行中", en: "working on line {line}"),
        _ => say!(lang, zh: "下一步：第{line}行", en: "next: line {line}"),
    };
    (if is_played { action(state, Action::Step(place)) } else { name(state, place) }, doing)
}

/// What the level assumes.
pub fn assumed(level: &Level, lang: Lang) -> String {
    if level.short_pauses || !level.faults.is_empty() {
        let condition = level.condition(lang);
        return say!(lang, zh: "假设：{condition}。", en: "Assumed: {condition}. ");
    }
    say!(lang,
        zh: "假设：客户端可以在任何一行暂停任意久。没有别的故障。",
        en: "Assumed: a worker can be paused at any line, for any time. Nothing else fails. ")
}
