//! The sentences of a challenge.

fencelab_lesson::texts! {
    /// The fixed texts.
    pub fn words() -> Words {
        // Around all stages.
        must_hold = { zh: "必须保证：", en: "Must hold: " },
        undo_restart = { zh: "撤销重置", en: "Undo reset" },
        restart = { zh: "重置", en: "Reset" },
        share_script = { zh: "分享我的脚本", en: "Share my script" },
        about_token = {
            zh: "`:token`是随锁发的令牌：41、42，依次递增。",
            en: "`:token` comes with the lock: 41, 42 and so on.",
        },
        rules = {
            zh: "SELECT没查到数据、UPDATE影响0行，或者违反约束时，客户端就回滚。等别人都做完，它再重新加锁，带着新令牌从头来一次。这代表一次新的决定：真实的代码要先重读数据，不能直接重发旧值。响应可能丢失的话，还要防止重复生效。",
            en: "A worker rolls back if one of its statements matches no row, or violates a constraint. It then waits until the other workers have finished, takes the lock again, and starts over, with a new token. That stands for a new decision: real code has to read again, and not just resend an old value. If a reply can get lost, it also has to recognize work that's done.",
        },
        small_print = { zh: "重试规则和建表语句", en: "How workers retry, and how the tables are defined" },

        // The editor.
        insert_keys = { zh: "插入到脚本里", en: "Insert into the script" },
        hint = { zh: "提示", en: "Hint" },
        show_solution = { zh: "看一种答案", en: "Show a solution" },
        hide_hints = { zh: "收起提示", en: "Hide the hints" },

        // The verdict.
        script_is_linked = {
            zh: "这是链接里的脚本，不影响你自己的草稿和成绩。",
            en: "This script is from a link. Your own draft and score stay as they are.",
        },

        // The tables.
        further_data = { zh: "换了一组数据，令牌也更大：", en: "Other rows and requests, with larger tokens:" },

        // The replay.
        edit_script = { zh: "修改脚本", en: "Edit the script" },
        result = { zh: "最后的结果", en: "How it ends" },
        right_result = { zh: "正确的结果", en: "How it should end" },

        // After a win.
        solved_earlier = {
            zh: "这一关你之前已经通过。编辑器里是你最后的草稿。",
            en: "You solved this earlier. The editor has your latest draft.",
        },
        copy_script = { zh: "复制脚本", en: "Copy the script" },
        guard = {
            zh: "下一条语句匹配到0条记录时，你的代码必须回滚并停止，否则后面的写入会照样执行。",
            en: "If the next statement matches no row, your code has to roll back and stop. Otherwise, the writes after it still run.",
        },
        row_counts = {
            zh: "只试了这一关的几组行和请求。语句的行数是0，或者违反了约束，就要回滚，不要报告成功。MySQL要数匹配的行：Java驱动默认如此，其他驱动要设置`CLIENT_FOUND_ROWS`。",
            en: "Only this level's sets of rows and requests were tried. At a row count of 0 or a violated constraint, roll back, and don't report success. On MySQL, count matched rows: Java's driver does, and others need `CLIENT_FOUND_ROWS`.",
        },
        assumes_defaults = {
            zh: "前提是默认的隔离级别，事务之外自动提交，令牌按加锁顺序递增。CREATE和ALTER只执行一次。",
            en: "It assumes the default isolation level, autocommit outside of transactions, and tokens that grow with each grant. CREATE and ALTER run once.",
        },
    }

    pub fn other_fix(title: &str) = { zh: "这样也行：{title}", en: "This works, too. {title}:" },
    pub fn from_level(title: &str) = { zh: "来自Fencelab的关卡“{title}”。", en: "From the Fencelab level “{title}”." },
}
