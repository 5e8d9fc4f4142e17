//! The sentences of "Check my SQL".

fencelab_lesson::texts! {
    /// The fixed texts.
    pub fn words() -> Words {
        // Around the editor.
        title = { zh: "脚本和检查结果", en: "Your script and its verdict" },
        how_to_write = { zh: "怎么写", en: "How to write it" },
        script_is_of_figure = { zh: "改动会存成草稿，在“打开”里。", en: "Your changes become a draft under “Open”." },
        back_to_figure = { zh: "← 回到图", en: "← Back to the figure" },
        script_is_linked = {
            zh: "这是链接里的脚本，你自己的草稿还在。",
            en: "This script is from a link. Your own draft is still there.",
        },
        script_is_sample = {
            zh: "这是例子，改动会另存为一份草稿。你自己的草稿还在。",
            en: "This is an example, and your changes to it become a new draft. Your own draft is still there.",
        },
        format = {
            zh: "先写建表语句，再给每个请求写一行`-- worker`，下面是它们要执行的语句。然后按“试遍所有顺序”。“安全”是说：不管谁暂停多久，结果都和大家轮流执行时一样。语句在你的浏览器里执行，不会发送出去。",
            en: "First the tables, then a `-- worker` line for each request, and below it the statements that it runs. Then try every order. “Safe” means that whatever the pauses, it ends as if the workers had taken turns. Your statements run in this browser, and aren't sent anywhere.",
        },
        one_fault = { zh: "可能有一次崩溃或响应丢失", en: "One crash or lost answer can happen" },
        short_pauses = { zh: "假设暂停不会超过租约", en: "Assume that no pause outlasts a lease" },

        // The replay.
        results = { zh: "结果和正确的结果", en: "The result and the right one" },
        rows = { zh: "这一步之后的行", en: "The rows after this step" },

        // The way to a server.
        ask_server = { zh: "到你自己的数据库上检查", en: "Check it on your own server" },
        about_server = {
            zh: "这个页面用的是SQLite，它下不了结论。Fencelab的命令行工具能在你的数据库上原样执行这些语句。下载脚本，在它所在的目录里运行：",
            en: "This page runs SQLite, which can't decide this. Fencelab's command runs your statements on your server, as they're written. Download the script, and run this in its folder:",
        },
        copy = { zh: "复制命令", en: "Copy the command" },
        use_test_server = {
            zh: "命令会新建一个数据库，用完就删。请用测试服务器。安装方法见Fencelab的README。",
            en: "It makes a database of its own, and drops it afterwards. Use a test server. Fencelab's README says how to install the command.",
        },
    }

    pub fn download(file: &str) = { zh: "下载{file}", en: "Download {file}" },
}
