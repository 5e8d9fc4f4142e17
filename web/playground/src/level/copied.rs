//! What "Copy the code" hands out: the code and its helpers, below a comment on what was checked and what it assumes.

use super::{LevelData, words};
use fencelab::say;
use fencelab_lesson::level::{Language, Listing, Version};

pub fn text(data: &LevelData, version: &Version, listing: &Listing) -> String {
    let sign = match listing.language {
        Language::Python => "#",
        Language::Java => "//",
    };
    let mut sentences = checked(data, listing);
    sentences.extend(assumed(data, version, listing));
    let mut text = String::new();
    // An author's text may have several lines, and each has to be a comment.
    for line in sentences.iter().flat_map(|sentence| sentence.trim().split(['\n', '\r'])) {
        text += &format!("{sign} {line}\n");
    }
    text.push('\n');
    if !listing.helpers.is_empty() {
        text += &format!("{}\n\n", listing.helpers);
    }
    text + &listing.code
}

fn checked(data: &LevelData, listing: &Listing) -> Vec<String> {
    let LevelData { lang, level, .. } = data;
    let title = level.title.in_lang(*lang);
    let condition = level.condition(*lang);
    let must = level.must.in_lang(*lang);
    let mut lines = vec![
        say!(lang, zh: "来自Fencelab的关卡“{title}”。", en: "From the Fencelab level “{title}”."),
    ];
    lines.extend(data.home.as_ref().map(|home| format!("{home}levels/{}/", level.id)));
    lines.push(say!(lang,
        zh: "已检查两个进程的所有执行顺序，前提是{condition}：{must}",
        en: "Checked in every order of two workers' steps, as long as {condition}: {must}"));
    let source = &listing.source;
    if !source.is_empty() {
        lines.push(say!(lang,
            zh: "已对照库的源码核对，未实际运行：{source}",
            en: "Read against the library's source, not run: {source}"));
    } else if data.is_run && listing.language == Language::Python {
        lines.push(words::is_run(*lang));
    }
    lines
}

fn assumed(data: &LevelData, version: &Version, listing: &Listing) -> Vec<String> {
    let LevelData { lang, level, .. } = data;
    let mut items = vec![say!(lang,
        zh: "每个调用方用自己的数据库连接，自动提交，调用时没有开着的事务。",
        en: "It assumes autocommit, and a connection for each caller: no transaction is open around the call.")];
    if level.game(version).as_ref().is_some_and(words::compares_tokens) {
        items.push(say!(lang,
            zh: "Redis等锁服务不能丢失令牌计数器，否则新持有者会被拒绝，旧持有者反而可能写入。",
            en: "The lock service, such as Redis, must not lose its token counter: new holders would be rejected, and an old one could get in."));
    }
    items.extend(listing.notes.iter().map(|note| note.in_lang(*lang).to_owned()));
    items.iter().map(|item| format!("- {item}")).collect()
}
