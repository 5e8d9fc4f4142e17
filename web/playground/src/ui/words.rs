//! The texts of the interface. `fencelab::wording` describes events, verdicts and their reasons.

use fencelab::{edit::drag::HandleKind, ids::Cast, say, sim::Place, time::Ms, wording::Lang};

/// All interface texts in one language. Each field is named after its purpose.
#[expect(missing_docs, reason = "the two texts of each field say what it is")]
pub struct Words {
    pub editor: &'static str,
    pub empty: &'static str,
    pub text: &'static str,
    pub syntax: &'static str,
    pub in_turn: &'static str,
    pub unproved: &'static str,
    pub show_run: &'static str,
    pub goal_met: &'static str,
    pub goal_missed: &'static str,
    pub goal_open: &'static str,
    pub one_run: &'static str,
    pub text_only: &'static str,
    pub line: &'static str,
    pub go_on: &'static str,
    pub unreadable: &'static str,
    pub other_code: &'static str,
    pub paste_sql: &'static str,
    pub check_sql: &'static str,
    pub passed: &'static str,
    pub show_events: &'static str,
    pub events_shown: &'static str,
    pub time: &'static str,
    pub place: &'static str,
    pub event: &'static str,
    pub numbers: &'static str,
    pub seconds: &'static str,
    pub undo: &'static str,
    pub redo: &'static str,
    pub reset: &'static str,
    pub playhead: &'static str,
    pub earlier: &'static str,
    pub later: &'static str,
    pub to_the_end: &'static str,
    pub at_the_end: &'static str,
    pub last_event: &'static str,
    pub changes_at: &'static str,
    pub comma: &'static str,
    pub no_flip: &'static str,
    pub no_flip_search: &'static str,
    pub follows: &'static str,
    pub no_line: &'static str,
    pub how: &'static str,
    pub add_here: &'static str,
    pub add_to: &'static str,
    pub at_moment: &'static str,
    pub duplicate: &'static str,
    pub delete: &'static str,
    pub close: &'static str,
    pub pin: &'static str,
    pub unpin: &'static str,
    pub pinned: &'static str,
    pub now: &'static str,
    pub same: &'static str,
    pub first_difference: &'static str,
    pub over: &'static str,
    pub play: &'static str,
    pub pause: &'static str,
    pub speed: &'static str,
    pub zoom_in: &'static str,
    pub zoom_out: &'static str,
    pub keys: &'static [(&'static str, &'static str)],
    /// Accepted, rejected, wrongly accepted, valid, the start of a line, the end of a duration, another outcome.
    pub legend: [&'static str; 3],
    pub restored: &'static str,
    pub not_saved: &'static str,
    pub cut: &'static str,
    /// The name of the row of tabs.
    pub more: &'static str,
    /// In the order of `crate::lab::tabs::Tab`.
    pub tabs: [&'static str; 6],
    pub link: &'static str,
    pub explore: &'static str,
    /// In the order of `crate::lab::share`.
    pub files: [&'static str; 5],
}

/// The interface texts of a language.
#[must_use]
pub fn words(lang: Lang) -> &'static Words {
    match lang {
        Lang::Zh => &ZH,
        Lang::En => &EN,
    }
}

const ZH: Words = Words {
    editor: "可编辑的时间线",
    empty: "空",
    text: "时间线的文本",
    syntax: "语法参考",
    in_turn: "各客户端依次执行时：",
    unproved: "这一次没出错，但不能证明安全。",
    show_run: "看依次执行的图",
    goal_met: "这一次达到了目标",
    goal_missed: "没有达到目标",
    goal_open: "没运行完，无法判定",
    one_run: "图上只是程序的一种执行顺序。按“试着让它出错”，每种顺序都会试一遍。",
    text_only: "程序要在文本里改。",
    line: "第",
    go_on: "可以接着写",
    unreadable: "文本有语法错误，图仍是上一个正确版本。",
    other_code: "这像是代码，这里只读时间线和程序",
    paste_sql: "把其中的SQL和建表语句贴到这里：",
    check_sql: "检查我的SQL",
    passed: "这一次未出现的问题",
    show_events: "在图上标出",
    events_shown: "已标出",
    time: "时间",
    place: "地点",
    event: "事件",
    numbers: "数值",
    seconds: "秒",
    undo: "撤销",
    redo: "重做",
    reset: "恢复原样",
    playhead: "时刻游标",
    earlier: "上一个事件",
    later: "下一个事件",
    to_the_end: "到最后",
    at_the_end: "结束时",
    last_event: "刚刚发生",
    changes_at: "临界点：",
    comma: "、",
    no_flip: "拖到哪里，结果都一样。",
    no_flip_search: "时间线太长，无法计算临界点。",
    follows: "这个事件由别的事件引起，不能单独移动。",
    no_line: "这个事件在文本里没有单独的一行，请改引起它的那一行。",
    how: "按空格键选中，再按←→移动；按?看全部按键。",
    add_here: "在此处添加…",
    add_to: "添加到",
    at_moment: "时刻",
    duplicate: "复制这一行",
    delete: "删除",
    close: "取消",
    pin: "比较",
    unpin: "取消比较",
    pinned: "之前：",
    now: "现在：",
    same: "两次运行目前没有区别。改一改设置，或者拖动一下，看从哪里开始不同。",
    first_difference: "第一处不同",
    over: "（没有后续事件）",
    play: "播放",
    pause: "暂停",
    speed: "播放速度",
    zoom_in: "放大",
    zoom_out: "缩小",
    keys: &[
        ("← →", "上一个、下一个事件"),
        ("↑ ↓", "上面、下面的泳道"),
        ("Home End", "第一个、最后一个事件"),
        ("空格", "选中可移动的事件；←→移动0.1秒，加Shift移动1秒，Home、End移到极限"),
        ("回车", "放下；没有选中时，输入数值"),
        ("Esc", "取消移动"),
        ("A", "在这里添加一行"),
        ("D", "复制这一行"),
        ("Delete", "删除这一行"),
        ("Ctrl+Z", "撤销；加Shift重做"),
        ("Alt", "拖动时按住，不吸附"),
    ],
    legend: ["开始时刻，可拖动", "结束时刻，可拖动", "从这里起，结果不同"],
    restored: "这是你上次修改的版本。",
    not_saved: "浏览器不允许保存，刷新后改动会丢失。",
    cut: "事件太多，只运行了前面一部分。",
    more: "更多",
    tabs: ["判定结果", "发生了什么", "此刻", "设置", "按键与图例", "导出"],
    link: "复制链接",
    explore: "试着让它出错",
    files: ["时间线（.tl）", "图片（SVG）", "图片（PNG）", "事件记录（文本）", "事件记录（JSON）"],
};

const EN: Words = Words {
    editor: "A timeline that you can edit",
    empty: "empty",
    text: "The timeline as text",
    syntax: "Syntax reference",
    in_turn: "One worker after the other: ",
    unproved: "no harm in this run, but that proves nothing.",
    show_run: "Show the workers in turn",
    goal_met: "goal met in this run",
    goal_missed: "goal missed",
    goal_open: "unknown: the run was cut short",
    one_run: "The picture shows just one run of this program. “Try to break it” tries every order.",
    text_only: "To change a program, edit its text.",
    line: "line",
    go_on: "Suggestions",
    unreadable: "The text has an error, so the picture still shows the last version without one.",
    other_code: "This looks like code, but only timelines and programs go here",
    paste_sql: "Paste its SQL, with the table, here: ",
    check_sql: "Check my SQL",
    passed: "Didn't happen in this run",
    show_events: "Show in the picture",
    events_shown: "Shown",
    time: "Time",
    place: "Place",
    event: "Event",
    numbers: "Numbers",
    seconds: "s",
    undo: "Undo",
    redo: "Redo",
    reset: "Reset",
    playhead: "Playhead",
    earlier: "Previous event",
    later: "Next event",
    to_the_end: "To the end",
    at_the_end: "the end",
    last_event: "Just now",
    changes_at: "Outcome changes at ",
    comma: ", ",
    no_flip: "Wherever you drag this, the outcome stays the same.",
    no_flip_search: "This timeline is too long to find out where the outcome changes.",
    follows: "Another event causes this one, so you can't move it by itself.",
    no_line: "This event has no line of its own. Change the line that causes it.",
    how: "Press Space to pick it up, then ← → to move it. Press ? for all keys.",
    add_here: "Add here …",
    add_to: "Add to ",
    at_moment: "at",
    duplicate: "Duplicate",
    delete: "Delete",
    close: "Cancel",
    pin: "Compare",
    unpin: "Stop comparing",
    pinned: "Before:",
    now: "Now:",
    same: "The two runs are the same so far. Change a setting or drag something to see where they differ.",
    first_difference: "First difference",
    over: "(nothing more happens)",
    play: "Play",
    pause: "Pause",
    speed: "Speed",
    zoom_in: "Zoom in",
    zoom_out: "Zoom out",
    keys: &[
        ("← →", "previous or next event"),
        ("↑ ↓", "lane above or below"),
        ("Home End", "first or last event"),
        (
            "Space",
            "pick up an event; then ← → moves it by 0.1 s, with Shift by 1 s, Home and End to its limits",
        ),
        ("Enter", "drop it; with nothing picked up, edit its number"),
        ("Esc", "cancel the move"),
        ("A", "add a line here"),
        ("D", "duplicate the line"),
        ("Delete", "delete the line"),
        ("Ctrl+Z", "undo; with Shift, redo"),
        ("Alt", "hold while dragging to turn off snapping"),
    ],
    legend: ["when it starts: drag it", "when it ends: drag it", "the outcome changes here"],
    restored: "This is your last version.",
    not_saved: "This browser doesn't allow saving. If you reload, you lose your changes.",
    cut: "Too many events: only the first part was run.",
    more: "More",
    tabs: ["Verdicts", "What happened", "This moment", "Settings", "Keys and legend", "Export"],
    link: "Copy link",
    explore: "Try to break it",
    files: ["Timeline (.tl)", "Picture (SVG)", "Picture (PNG)", "Trace as text", "Trace as JSON"],
};

/// What a screen reader calls a picture.
#[must_use]
pub fn diagram_name(lang: Lang) -> &'static str {
    match lang {
        Lang::Zh => "时空图",
        Lang::En => "Space-time diagram",
    }
}

/// Must be short: it is shown in the diagram, even on a phone, and in lists.
#[must_use]
pub fn only_a_part(lang: Lang) -> &'static str {
    match lang {
        Lang::Zh => "内容太多，只显示一部分",
        Lang::En => "Too much to show: this is only a part",
    }
}

/// The separator between a name and a statement about it.
#[must_use]
pub fn colon(lang: Lang) -> &'static str {
    match lang {
        Lang::Zh => "：",
        Lang::En => ": ",
    }
}

/// `Line 5`, for a line from 0.
#[must_use]
pub fn at_line(line: u32, lang: Lang) -> String {
    let line = line + 1;
    say!(lang, zh: "第{line}行", en: "Line {line}")
}

/// The title of a store's policies.
#[must_use]
pub fn store_checks(name: &str, lang: Lang) -> String {
    say!(lang, zh: "存储{name}检查什么", en: "store {name} checks")
}

/// A value at which the outcome changes, and what it then is.
#[must_use]
pub fn outcome_from(value: Ms, outcome: &str, lang: Lang) -> String {
    say!(lang, zh: "{value}（{outcome}）", en: "{value} ({outcome})")
}

/// The name of a number with a drag handle.
#[must_use]
pub fn handle_name(kind: HandleKind, place: Place, line: u32, cast: &Cast, lang: Lang) -> String {
    let line = line + 1;
    let who = match place {
        Place::Client(client) => cast.client(client),
        Place::Store(store) => cast.store(store),
        Place::Lock(lock) => cast.lock(lock),
    };
    match (kind, lang) {
        (HandleKind::PauseEnd, Lang::Zh) if matches!(place, Place::Lock(_)) => {
            format!("第{line}行{who}的节点停机时长")
        }
        (HandleKind::PauseEnd, Lang::En) if matches!(place, Place::Lock(_)) => {
            format!("How long {who}'s node is down (line {line})")
        }
        (HandleKind::PauseEnd, Lang::Zh) => format!("{who}的暂停时长"),
        (HandleKind::PauseEnd, Lang::En) => format!("Length of {who}'s pause"),
        (HandleKind::JobEnd, Lang::Zh) => format!("{who}的任务时长"),
        (HandleKind::JobEnd, Lang::En) => format!("Length of {who}'s job"),
        (HandleKind::LeaseEnd, Lang::Zh) => "租约时长".to_owned(),
        (HandleKind::LeaseEnd, Lang::En) => "Length of a lease".to_owned(),
        (HandleKind::Start, Lang::Zh) => format!("第{line}行{who}的开始时刻"),
        (HandleKind::Start, Lang::En) => format!("When {who} starts (line {line})"),
        (HandleKind::Gap, Lang::Zh) => format!("{who}从得到响应到写入的间隔"),
        (HandleKind::Gap, Lang::En) => format!("Time between {who}'s answer and its write"),
        (HandleKind::Delay, Lang::Zh) => format!("第{line}行的请求在路上的时长"),
        (HandleKind::Delay, Lang::En) => format!("How long the request travels (line {line})"),
        (HandleKind::Copy, Lang::Zh) => format!("第{line}行的副本晚到的时长"),
        (HandleKind::Copy, Lang::En) => format!("How much later the copy arrives (line {line})"),
        (HandleKind::ReplyDelay, Lang::Zh) => format!("第{line}行的响应在路上的时长"),
        (HandleKind::ReplyDelay, Lang::En) => format!("How long the answer travels (line {line})"),
        (HandleKind::LockDelay, Lang::Zh) => format!("到期后{who}暂不授予的时长"),
        (HandleKind::LockDelay, Lang::En) => {
            format!("How long nobody gets {who} after a lease expires")
        }
        (HandleKind::StoreGap, Lang::Zh) => format!("{who}从检查到写入的间隔"),
        (HandleKind::StoreGap, Lang::En) => format!("Time between {who}'s check and its write"),
        (HandleKind::Forward, Lang::Zh) => format!("转发到{who}的时长"),
        (HandleKind::Forward, Lang::En) => format!("How long it takes to reach {who}"),
    }
}
