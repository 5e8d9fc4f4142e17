//! What a reader takes along after a win.

use super::{ChallengeData, Parts};
use crate::ui::{list::each, listing, spans::with_code};
use fencelab::{say, wording::Lang};
use yew::prelude::*;

pub fn buttons(parts: &Parts) -> Html {
    let Parts { state, data, lang, .. } = *parts;
    let verdict = state.verdict.as_ref();
    let text = verdict.map(|verdict| copied(data, &verdict.remarks[0].says, &verdict.runnable));
    let label = say!(lang, zh: "复制脚本", en: "Copy the script");
    let copy = parts.asking("copy", label, "fencelab-level-copy", text.unwrap_or_default());
    html! { <>{ copy }{ data.onward.view(data.home.as_deref(), "fl-onward") }</> }
}

/// Why it works, what the reader's own code has to do, and the fixes that the reader hasn't written.
pub fn lesson(Parts { state, data, lang, .. }: &Parts) -> Html {
    let fixes = data.challenge.fixes.iter().filter(|fix| !is_same(&fix.script, &state.script));
    let fixes = fixes.map(|fix| {
        let title = &fix.title;
        let title = say!(lang, zh: "这样也行：{title}", en: "This works, too. {title}:");
        html! { <li><b>{ title }</b>{ listing::whole(&fix.script, &data.colours) }</li> }
    });
    html! {
        <>
            <p>{ with_code(&data.challenge.explain) }</p>
            <p class="fl-sql-counts">{ with_code(&row_counts(*lang)) }</p>
            <ul class="fl-sql-fixes">{ each(fixes) }</ul>
        </>
    }
}

/// Apart from spacing, case and semicolons.
fn is_same(one: &str, other: &str) -> bool {
    let letters = |text: &str| -> Vec<u8> {
        let kept = text.bytes().filter(|byte| !byte.is_ascii_whitespace() && *byte != b';');
        kept.map(|byte| byte.to_ascii_lowercase()).collect()
    };
    letters(one) == letters(other)
}

fn row_counts(lang: Lang) -> String {
    say!(lang,
        zh: "只试了这一关的几组行和请求。语句的行数是0，或者违反了约束，就要回滚，不要报告成功。MySQL要数匹配的行：Java驱动默认如此，其他驱动要设置`CLIENT_FOUND_ROWS`。",
        en: "Only this level's sets of rows and requests were tried. At a row count of 0 or a violated constraint, roll back, and don't report success. On MySQL, count matched rows: Java's driver does, and others need `CLIENT_FOUND_ROWS`.")
}

/// The script, below a comment on what was checked and what it assumes.
pub fn copied(
    ChallengeData { lang, challenge, .. }: &ChallengeData,
    says: &str,
    script: &str,
) -> String {
    let title = &challenge.title;
    let comment = [
        say!(lang, zh: "来自Fencelab的关卡“{title}”。", en: "From the Fencelab level “{title}”."),
        says.to_owned(),
        row_counts(*lang),
        say!(lang,
            zh: "前提是默认的隔离级别，事务之外自动提交，令牌按加锁顺序递增。CREATE和ALTER只执行一次。",
            en: "It assumes the default isolation level, autocommit outside of transactions, and tokens that grow with each grant. CREATE and ALTER run once."),
    ];
    let mut text = String::new();
    // An author's title may have several lines, and each has to be a comment.
    for line in comment.iter().flat_map(|sentence| sentence.split(['\n', '\r'])) {
        text += &format!("-- {line}\n");
    }
    format!("{text}\n{script}\n")
}
