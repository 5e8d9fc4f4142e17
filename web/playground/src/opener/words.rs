//! What the list of drafts and examples says.

fencelab_lesson::texts! {
    /// The fixed texts.
    pub fn words() -> Words {
        open = { zh: "打开", en: "Open" },
        title = { zh: "打开草稿或示例", en: "Open a draft or an example" },
        close = { zh: "关闭", en: "Close" },
        search = { zh: "搜索示例", en: "Search the examples" },
        search_hint = { zh: "搜索：看门狗、SKIP LOCKED、Kafka……", en: "Search: watchdog, SKIP LOCKED, Kafka …" },
        yours = { zh: "你的", en: "Yours" },
        loading = { zh: "正在加载……", en: "Loading …" },
        failed = { zh: "示例没能加载。", en: "The examples could not be loaded." },
        again = { zh: "再试一次", en: "Try again" },
        unknown = { zh: "这里没有链接指向的示例。", en: "The example that this link opens is not here." },
        put_away = { zh: "你刚才的文本没有丢，在“打开”里。", en: "Your text isn't lost: it's under “Open”." },
        edited = { zh: "你在课文里改过的图", en: "A figure that you edited in a lesson" },
        delete = { zh: "删除", en: "Delete" },
    }

    pub fn found(count: usize) = { zh: "找到{count}条。", en: "{count} found." },
    pub fn draft_of(date: &str) = { zh: "草稿，{date}", en: "A draft of {date}" },
    pub fn sql_draft_of(date: &str) = { zh: "SQL草稿，{date}", en: "An SQL draft of {date}" },
    pub fn delete_draft(title: &str) = { zh: "删除“{title}”", en: "Delete “{title}”" },
    pub fn confirm_deletion(title: &str) = {
        zh: "删除草稿“{title}”？删除后无法恢复。",
        en: "Delete the draft “{title}”? You can't undo that.",
    },
}
