//! The sentences around an SQL script.

fencelab_lesson::texts! {
    /// The fixed texts.
    pub fn words() -> Words {
        // The editor.
        back_to_draft = { zh: "回到我的草稿", en: "Back to my draft" },
        script_field = { zh: "SQL脚本", en: "SQL script" },
        stop = { zh: "停止", en: "Stop" },
        try_every_order = { zh: "试遍所有顺序", en: "Try every order" },

        // The verdict.
        before_change = { zh: "修改之前：", en: "Before your change: " },
        checking = {
            zh: "正在尝试所有顺序……第一次要先加载SQLite。",
            en: "Trying every order… The first time, SQLite has to load.",
        },
        stopped = { zh: "已停止，没有结论。", en: "Stopped, so there's no verdict." },
        failed = {
            zh: "检查没能运行。第一次使用要联网下载SQLite，请再试一次。",
            en: "The check couldn't run. The first time, it needs the network to load SQLite. Try again.",
        },
        keep_tables = { zh: "保留原有的表和列", en: "keep the tables and columns that are there" },

        // The replay.
        back = { zh: "上一步", en: "Back" },
        press_next = { zh: "点“下一步”，看这些行怎样变化。", en: "Press “Next”, and watch the rows change." },
    }

    pub fn mistake(line: usize, message: &str) = { zh: "第{line}行：{message}", en: "Line {line}: {message}" },
    pub fn mistake_count(count: usize) = { zh: "有{count}处错误。", en: "There are {count} mistakes. " },
    pub fn no_result(message: &str) = {
        zh: "改了表之后，结果查不出来了：{message}",
        en: "After your changes to the tables, the result can't be read: {message}",
    },
    pub fn go_to_line(line: usize) = { zh: "跳到第{line}行", en: "Go to line {line}" },
    pub fn on_line(line: usize) = { zh: "第{line}行", en: "line {line}" },
    pub fn next(shown: usize, all: usize) = { zh: "下一步 {shown}/{all}", en: "Next {shown}/{all}" },
}
