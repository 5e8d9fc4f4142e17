//! The texts of the interface. `fencelab::wording` describes events, verdicts and their reasons.

use fencelab::{edit::drag::HandleKind, ids::Cast, say, sim::Place, time::Ms, wording::Lang};

/// All interface texts in one language. Each field is named after its purpose.
#[expect(missing_docs, reason = "the two texts of each field say what it is")]
pub struct Words {
    pub editor: &'static str,
    pub text: &'static str,
    pub syntax: &'static str,
    pub in_turn: &'static str,
    pub unproved: &'static str,
    pub proved: &'static str,
    pub proved_despite_risk: &'static str,
    pub proved_despite_harm: &'static str,
    pub rejected_is_not_done: &'static str,
    pub nobody_reads: &'static str,
    pub goal_met: &'static str,
    pub goal_missed: &'static str,
    pub goal_open: &'static str,
    pub one_run: &'static str,
    pub text_only: &'static str,
    pub line: &'static str,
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
    pub changes_at: &'static str,
    pub comma: &'static str,
    pub no_flip: &'static str,
    pub no_flip_search: &'static str,
    pub follows: &'static str,
    pub no_line: &'static str,
    pub how: &'static str,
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
    pub not_saved: &'static str,
    pub cut: &'static str,
    pub more: &'static str,
    pub link: &'static str,
    pub explore: &'static str,
    pub add_step: &'static str,
    pub who: &'static str,
    pub no_steps: &'static str,
    pub steps_are_fixed: &'static str,
    pub rename: &'static str,
    pub done: &'static str,
    pub rename_needs_text: &'static str,
    pub worker: &'static str,
    pub lock: &'static str,
    pub store: &'static str,
    pub value: &'static str,
    pub title: &'static str,
    pub question: &'static str,
    pub note: &'static str,
    pub name_is_refused: &'static str,
    pub less: &'static str,
    pub further: &'static str,
    pub more_rules: &'static str,
    pub leave_example: &'static str,
    pub show_in_turn: &'static str,
    pub shares_example: &'static str,
    pub take_example: &'static str,
    pub see_sql: &'static str,
    pub case_is_edited: &'static str,
    pub below_picture: &'static str,
    /// In the order of `crate::lab::Panel`.
    pub panels: [&'static str; 3],
    /// The verdicts, this moment, the settings and the keys.
    pub more_titles: [&'static str; 4],
    pub share: &'static str,
    /// The word that the page knows each format by, its label, and what it's good for.
    pub formats: [(&'static str, &'static str, &'static str); 9],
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
    text: "时间线的文本",
    syntax: "语法",
    in_turn: "这里各客户端依次执行。",
    unproved: "这一次没出错，但不能证明安全。",
    proved: "每一种顺序都安全（假定见下）。",
    proved_despite_risk: "每一种顺序都安全（假定见下），看着危险的这一次也是。",
    proved_despite_harm: "每一种顺序都符合你写的目标（假定见下）。别的问题仍会发生：",
    rejected_is_not_done: "代码要检查结果，被拒绝就停下。之前没收到响应的写入，仍可能已经生效。",
    nobody_reads: "这里没有人读取，所以假定写入的内容和原来的值无关。如果你的程序是先读再算，请加上读取，写入也要带from read。",
    goal_met: "这一次达到了目标",
    goal_missed: "没有达到目标",
    goal_open: "没运行完，无法判定",
    one_run: "图上只是程序的一种执行顺序。按“试遍所有顺序”，每种顺序都会试一遍。",
    text_only: "这张图不能直接改，请改文本。",
    line: "第",
    other_code: "这像是代码，这里只读时间线和程序",
    paste_sql: "把其中的SQL和建表语句贴到这里：",
    check_sql: "检查我的SQL",
    passed: "这一次未出现的问题",
    show_events: "在图上标出",
    events_shown: "已标出",
    time: "时间",
    place: "位置",
    event: "事件",
    numbers: "数值",
    seconds: "秒",
    undo: "撤销",
    redo: "重做",
    reset: "重置",
    playhead: "时刻游标",
    earlier: "上一个事件",
    later: "下一个事件",
    to_the_end: "看结局",
    at_the_end: "结束时",
    changes_at: "临界点：",
    comma: "、",
    no_flip: "拖到哪里，结果都一样。",
    no_flip_search: "时间线太长，无法计算临界点。",
    follows: "这个事件由别的事件引起，不能单独移动。",
    no_line: "这个事件在文本里没有单独的一行，请改引起它的那一行。",
    how: "按空格键选中，再按←→移动；按?看全部按键。",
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
    not_saved: "浏览器不允许保存，或存储已满。你的改动可能丢失。",
    cut: "事件太多，只运行了前面一部分。",
    more: "更多工具",
    link: "复制链接",
    explore: "试遍所有顺序",
    add_step: "加一步",
    who: "谁",
    no_steps: "还没有步骤。从“加一步”开始。",
    steps_are_fixed: "这是带if的程序的一次运行，步骤已经固定。改了设置以后，程序可能走另一个分支，所以这里的结果不能代表它。",
    rename: "改名字",
    done: "完成",
    rename_needs_text: "文本里有错。改好以后才能改名字。",
    worker: "客户端",
    lock: "锁",
    store: "存储",
    value: "值",
    title: "标题",
    question: "问题",
    note: "批注",
    name_is_refused: "不能用这个：文本里已经有这个词，或者它带了引号。",
    less: "减少",
    further: "增加",
    more_rules: "更多",
    leave_example: "返回我的时间线",
    show_in_turn: "看正常情况",
    shares_example: "图中是找到的那种顺序，图片和要粘贴的代码也是它。链接和.tl文件里是你的文本。",
    take_example: "编辑图里的这个顺序",
    see_sql: "看对应的SQL",
    case_is_edited: "上面的按钮会保留你起的名字和下面的数字，但可能换掉别的改动。点“撤销”可以找回。",
    below_picture: "图下面显示什么",
    panels: ["修改", "文本", "经过"],
    more_titles: ["判定结果", "此刻", "设置", "按键与图例"],
    share: "分享",
    formats: [
        ("link", "复制链接", "别人打开就能接着改"),
        ("png", "图片（PNG）", "存成文件，贴到哪里都行"),
        ("iframe", "复制iframe", "嵌进任何网页，读者可以播放"),
        ("markdown", "复制Markdown代码块", "博客要装fencelab插件"),
        ("html", "复制HTML元素", "网页要引入npm包fencelab"),
        ("svg", "图片（SVG）", ""),
        ("tl", "时间线（.tl）", ""),
        ("trace", "事件记录（文本）", ""),
        ("json", "事件记录（JSON）", ""),
    ],
};

const EN: Words = Words {
    editor: "A timeline that you can edit",
    text: "The timeline as text",
    syntax: "Syntax",
    in_turn: "The workers take turns. ",
    unproved: "No harm in this run, but that proves nothing.",
    proved: "Every order is safe (assumptions below).",
    proved_despite_risk: "Every order is safe (see below), this risky-looking one too.",
    proved_despite_harm: "Your goals hold in every order (assumptions below). Other harm can still happen:",
    rejected_is_not_done: "Your code has to check for a rejection, and stop. An earlier, unanswered try may still have got in.",
    nobody_reads: "Nobody reads here, so this assumes that no write depends on the stored value. If yours do, add a read, and write “from read”.",
    goal_met: "goal met in this run",
    goal_missed: "goal missed",
    goal_open: "unknown: the run was cut short",
    one_run: "The picture shows just one run of this program. “Try every order” tries all the others.",
    text_only: "This picture can't be changed by itself. Edit the text.",
    line: "line",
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
    changes_at: "Outcome changes at ",
    comma: ", ",
    no_flip: "Wherever you drag this, the outcome stays the same.",
    no_flip_search: "This timeline is too long to find out where the outcome changes.",
    follows: "Another event causes this one, so you can't move it by itself.",
    no_line: "This event has no line of its own. Change the line that causes it.",
    how: "Press Space to pick it up, then ← → to move it. Press ? for all keys.",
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
    not_saved: "This browser doesn't allow saving, or its storage is full. You may lose your changes.",
    cut: "Too many events: only the first part was run.",
    more: "More tools",
    link: "Copy link",
    explore: "Try every order",
    add_step: "Add a step",
    who: "Who",
    no_steps: "No steps yet. Begin with “Add a step”.",
    steps_are_fixed: "This is one run of a program with an “if”, and its steps are fixed. After a change, the program might take another branch, so a result here says nothing about it.",
    rename: "Rename",
    done: "Done",
    rename_needs_text: "The text has a mistake. Correct that first, and then you can rename things.",
    worker: "Worker",
    lock: "Lock",
    store: "Store",
    value: "Value",
    title: "Title",
    question: "Question",
    note: "Note",
    name_is_refused: "That won't work: the text already has this word, or it contains a quotation mark.",
    less: "Less",
    further: "More",
    more_rules: "more",
    leave_example: "Back to my run",
    show_in_turn: "See a normal run",
    shares_example: "Pictures and code will show the order that was found, as the picture does now. The link and the .tl file have your own text.",
    take_example: "Edit the order in the picture",
    see_sql: "See it in SQL",
    case_is_edited: "These buttons keep your names and the numbers below, but may replace your other changes. Undo brings those back.",
    below_picture: "What's below the picture",
    panels: ["Change", "Text", "Events"],
    more_titles: ["Verdicts", "This moment", "Settings", "Keys and legend"],
    share: "Share",
    formats: [
        ("link", "Copy link", "others can go on from here"),
        ("png", "Picture (PNG)", "saves a file that works anywhere"),
        ("iframe", "Copy iframe", "for any web page; readers can play it"),
        ("markdown", "Copy Markdown block", "for a blog with the fencelab plugin"),
        ("html", "Copy HTML element", "for a page with the npm package fencelab"),
        ("svg", "Picture (SVG)", ""),
        ("tl", "Timeline (.tl)", ""),
        ("trace", "Trace as text", ""),
        ("json", "Trace as JSON", ""),
    ],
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

/// Why the picture is dimmed. `line` counts from 0.
#[must_use]
pub fn picture_is_old(line: u32, lang: Lang) -> String {
    let line = line + 1;
    say!(lang,
        zh: "第{line}行有错，图还是上一个正确的版本。",
        en: "Line {line} has a mistake, so this is the last picture without one.")
}

/// What a number of a case may be.
#[must_use]
pub fn out_of_range(label: &str, [min, max]: [&str; 2], unit: &str, lang: Lang) -> String {
    say!(lang,
        zh: "“{label}”可填{min}到{max}{unit}。图中仍是上一次的数字。",
        en: "“{label}” can be {min} to {max} {unit}. The picture still shows your last numbers.")
}

/// The title of a store's policies.
#[must_use]
pub fn store_checks(name: &str, lang: Lang) -> String {
    say!(lang, zh: "{name}检查什么", en: "What {name} checks")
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
        (HandleKind::LeaseEnd, Lang::Zh) => "租约（过期时间）".to_owned(),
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
