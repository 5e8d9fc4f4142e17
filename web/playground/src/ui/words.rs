//! The texts of the interface. `fencelab::wording` describes events, verdicts and their reasons.

use fencelab::{say, time::Ms, wording::Lang};

fencelab_lesson::texts! {
    /// All interface texts in one language. Each field is named after its purpose.
    pub fn words() -> Words {
        editor = { zh: "可编辑的时间线", en: "A timeline that you can edit" },
        text = { zh: "时间线的文本", en: "The timeline as text" },
        syntax = { zh: "语法", en: "Syntax" },
        in_turn = { zh: "这里各客户端依次执行。", en: "The workers take turns. " },
        unproved = { zh: "这一次没出错，但不能证明安全。", en: "No harm in this run, but that proves nothing." },
        proved = { zh: "每一种顺序都安全（假定见下）。", en: "Every order is safe (assumptions below)." },
        proved_despite_risk = {
            zh: "每一种顺序都安全（假定见下），看着危险的这一次也是。",
            en: "Every order is safe (see below), this risky-looking one too.",
        },
        proved_despite_harm = {
            zh: "每一种顺序都符合你写的目标（假定见下）。别的问题仍会发生：",
            en: "Your goals hold in every order (assumptions below). Other harm can still happen:",
        },
        rejected_is_not_done = {
            zh: "代码要检查结果，被拒绝就停下。之前没收到响应的写入，仍可能已经生效。",
            en: "Your code has to check for a rejection, and stop. An earlier, unanswered try may still have got in.",
        },
        proved_so_far = { zh: "到目前为止安全，但还有客户端在暂停。", en: "Safe so far, but a worker is still paused." },
        story_goes_on = {
            zh: "还有客户端在暂停，没有试它醒来以后要做的事。只看已有的步骤：",
            en: "A worker is still paused, and what it does after it wakes wasn't tried. For the steps so far: ",
        },
        nobody_reads = {
            zh: "这里没有人读取，所以假定写入的内容和原来的值无关。如果你的程序是先读再算，请加上读取，写入也要带from read。",
            en: "Nobody reads here, so this assumes that no write depends on the stored value. If yours do, add a read, and write “from read”.",
        },
        goal_met = { zh: "这一次达到了目标", en: "goal met in this run" },
        goal_missed = { zh: "没有达到目标", en: "goal missed" },
        goal_open = { zh: "没运行完，无法判定", en: "unknown: the run was cut short" },
        one_run = {
            zh: "图上只是程序的一种执行顺序。按“试遍所有顺序”，每种顺序都会试一遍。",
            en: "The picture shows just one run of this program. “Try every order” tries all the others.",
        },
        text_only = { zh: "这张图不能直接改，请改文本。", en: "This picture can't be changed by itself. Edit the text." },
        line = { zh: "第", en: "line" },
        other_code = {
            zh: "这像是代码，这里只读时间线和程序",
            en: "This looks like code, but only timelines and programs go here",
        },
        paste_sql = { zh: "把其中的SQL和建表语句贴到这里：", en: "Paste its SQL, with the table, here: " },
        check_sql = { zh: "检查我的SQL", en: "Check my SQL" },
        passed = { zh: "这一次未出现的问题", en: "Didn't happen in this run" },
        show_events = { zh: "在图上标出", en: "Show in the picture" },
        events_shown = { zh: "已标出", en: "Shown" },
        time = { zh: "时间", en: "Time" },
        place = { zh: "位置", en: "Place" },
        event = { zh: "事件", en: "Event" },
        numbers = { zh: "数值", en: "Numbers" },
        seconds = { zh: "秒", en: "s" },
        undo = { zh: "撤销", en: "Undo" },
        redo = { zh: "重做", en: "Redo" },
        reset = { zh: "重置", en: "Reset" },
        earlier = { zh: "上一个事件", en: "Previous event" },
        later = { zh: "下一个事件", en: "Next event" },
        to_the_end = { zh: "看结局", en: "To the end" },
        changes_at = { zh: "临界点：", en: "Outcome changes at " },
        comma = { zh: "、", en: ", " },
        no_flip = { zh: "拖到哪里，结果都一样。", en: "Wherever you drag this, the outcome stays the same." },
        no_flip_search = {
            zh: "时间线太长，无法计算临界点。",
            en: "This timeline is too long to find out where the outcome changes.",
        },
        follows = {
            zh: "这个事件由别的事件引起，不能单独移动。",
            en: "Another event causes this one, so you can't move it by itself.",
        },
        no_line = {
            zh: "这个事件在文本里没有单独的一行，请改引起它的那一行。",
            en: "This event has no line of its own. Change the line that causes it.",
        },
        how = {
            zh: "按空格键选中，再按←→移动；按?看全部按键。",
            en: "Press Space to pick it up, then ← → to move it. Press ? for all keys.",
        },
        duplicate = { zh: "复制这一行", en: "Duplicate" },
        delete = { zh: "删除", en: "Delete" },
        pin = { zh: "比较", en: "Compare" },
        unpin = { zh: "取消比较", en: "Stop comparing" },
        pinned = { zh: "之前：", en: "Before:" },
        now = { zh: "现在：", en: "Now:" },
        same = {
            zh: "两次运行目前没有区别。改一改设置，或者拖动一下，看从哪里开始不同。",
            en: "The two runs are the same so far. Change a setting or drag something to see where they differ.",
        },
        first_difference = { zh: "第一处不同", en: "First difference" },
        over = { zh: "（没有后续事件）", en: "(nothing more happens)" },
        play = { zh: "播放", en: "Play" },
        pause = { zh: "暂停", en: "Pause" },
        speed = { zh: "播放速度", en: "Speed" },
        zoom_in = { zh: "放大", en: "Zoom in" },
        zoom_out = { zh: "缩小", en: "Zoom out" },
        keys: &'static [(&'static str, &'static str)] = {
            zh: &[
                ("← →", "上一个、下一个事件"),
                ("↑ ↓", "上面、下面的泳道"),
                ("Home End", "第一个、最后一个事件"),
                ("空格", "选中可移动的事件；←→移动0.1秒，加Shift移动1秒，Home、End移到极限"),
                ("回车", "放下；没有选中时，输入数值"),
                ("Esc", "取消移动"),
                ("D", "复制这一行"),
                ("Delete", "删除这一行"),
                ("Ctrl+Z", "撤销；加Shift重做"),
                ("Alt", "拖动时按住，不吸附"),
            ],
            en: &[
                ("← →", "previous or next event"),
                ("↑ ↓", "lane above or below"),
                ("Home End", "first or last event"),
                (
                    "Space",
                    "pick up an event; then ← → moves it by 0.1 s, with Shift by 1 s, Home and End to its limits",
                ),
                ("Enter", "drop it; with nothing picked up, edit its number"),
                ("Esc", "cancel the move"),
                ("D", "duplicate the line"),
                ("Delete", "delete the line"),
                ("Ctrl+Z", "undo; with Shift, redo"),
                ("Alt", "hold while dragging to turn off snapping"),
            ],
        },
        /// Accepted, rejected, wrongly accepted, valid, the start of a line, the end of a duration, another outcome.
        legend: [&'static str; 3] = {
            zh: ["开始时刻，可拖动", "结束时刻，可拖动", "从这里起，结果不同"],
            en: ["when it starts: drag it", "when it ends: drag it", "the outcome changes here"],
        },
        first_answer_was_wrong = {
            zh: "这道题不得分：只算第一次作答，那次没答对。",
            en: "No point for this one: only your first answer counts, and that wasn't right.",
        },
        saw_solution = {
            zh: "这道题不得分，因为你看过解法。",
            en: "No point for this one, because you asked for the solution.",
        },
        was_marked_wrong = {
            zh: "这道题还没得分：作答时它被判为答错。再答一次就能得分。",
            en: "No point yet: this was marked wrong when you answered. Answer again to earn it.",
        },
        point_stays = { zh: "之前答对得的分仍然有效。", en: "You keep the point from your earlier answer." },
        not_saved = {
            zh: "浏览器不允许保存，或存储已满。你的改动可能丢失。",
            en: "This browser doesn't allow saving, or its storage is full. You may lose your changes.",
        },
        cut = { zh: "事件太多，只运行了前面一部分。", en: "Too many events: only the first part was run." },
        more = { zh: "更多工具", en: "More tools" },
        link = { zh: "复制链接", en: "Copy link" },
        explore = { zh: "试遍所有顺序", en: "Try every order" },
        no_steps = { zh: "还没有步骤。", en: "No steps yet." },
        steps_are_fixed = {
            zh: "这是带if的程序的一次运行，步骤已经固定。改了设置以后，程序可能走另一个分支，所以这里的结果不能代表它。",
            en: "This is one run of a program with an “if”, and its steps are fixed. After a change, the program might take another branch, so a result here says nothing about it.",
        },
        rename = { zh: "改名字", en: "Rename" },
        done = { zh: "完成", en: "Done" },
        rename_needs_text = {
            zh: "文本里有错。改好以后才能改名字。",
            en: "The text has a mistake. Correct that first, and then you can rename things.",
        },
        worker = { zh: "客户端", en: "Worker" },
        lock = { zh: "锁", en: "Lock" },
        store = { zh: "存储", en: "Store" },
        value = { zh: "值", en: "Value" },
        title = { zh: "标题", en: "Title" },
        question = { zh: "问题", en: "Question" },
        note = { zh: "批注", en: "Note" },
        name_is_refused = {
            zh: "不能用这个：文本里已经有这个词，或者它带了引号。",
            en: "That won't work: the text already has this word, or it contains a quotation mark.",
        },
        less = { zh: "减少", en: "Less" },
        further = { zh: "增加", en: "More" },
        more_rules = { zh: "更多", en: "more" },
        leave_example = { zh: "返回我的时间线", en: "Back to my run" },
        show_in_turn = { zh: "看正常情况", en: "See a normal run" },
        shares_example = {
            zh: "图中是找到的那种顺序，链接、图片和要粘贴的代码显示的也是它。.tl文件里是你的文本。",
            en: "The link, pictures and code will show the order that was found, as the picture does now. The .tl file has your own text.",
        },
        example_of_link = { zh: "链接里的那种顺序", en: "The order in the link" },
        events = { zh: "经过", en: "Events" },
        take_example = { zh: "编辑图里的这个顺序", en: "Edit the order in the picture" },
        see_sql = { zh: "看对应的SQL", en: "See it in SQL" },
        case_is_edited = {
            zh: "上面的按钮会保留你起的名字和下面的数字，但可能换掉别的改动。点“撤销”可以找回。",
            en: "These buttons keep your names and the numbers below, but may replace your other changes. Undo brings those back.",
        },
        below_picture = { zh: "图下面显示什么", en: "What's below the picture" },
        /// In the order of `crate::islands::lab::Panel`.
        panels: [&'static str; 3] = { zh: ["动手", "修改", "文本"], en: ["Play by hand", "Change", "Text"] },
        /// The verdicts, the settings and the keys.
        more_titles: [&'static str; 3] = {
            zh: ["判定结果", "设置", "按键与图例"],
            en: ["Verdicts", "Settings", "Keys and legend"],
        },
        share = { zh: "分享", en: "Share" },
        /// The word that the page knows each format by, its label, and what it's good for.
        formats: [(&'static str, &'static str, &'static str); 9] = {
            zh: [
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
            en: [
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
        },
    }

    /// A value at which the outcome changes, and what it then is.
    pub fn outcome_from(value: Ms, outcome: &str) = { zh: "{value}（{outcome}）", en: "{value} ({outcome})" },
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
