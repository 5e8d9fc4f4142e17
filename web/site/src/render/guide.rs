//! "What do I do in my system?" The page has the parts for all pairs of systems, and `web/loader/page/guide.ts` shows
//! those for the reader's.

use crate::{
    content::guide::{ELSEWHERE, Guide, Pair},
    render::{markdown::short_text, package::Medium, recipe},
};
use fencelab::{say, wording::Lang};
use maud::{Markup, html};

/// The title and description of the page.
pub fn about(lang: Lang) -> (&'static str, &'static str) {
    match lang {
        Lang::Zh => (
            "我的系统该怎么做？",
            "选好锁在哪里、数据在哪里，就能拿到实测过的语句，挡住锁过期之后的迟到写入。",
        ),
        Lang::En => (
            "What do I do in my system?",
            "Say where your lock and your data are, and get tested statements that stop a late write after the lock has expired.",
        ),
    }
}

/// Ends a question's or an incident's page, whose code may be for another system than the reader's.
pub fn invitation(path: &str, lang: Lang) -> Markup {
    html! {
        @if path.starts_with("questions/") || path.starts_with("incidents/") {
            p { a href="../../field/" { (say!(lang,
                zh: "按你用的锁和存储，查看实测过的语句 →",
                en: "Get tested statements for your own lock and store →")) } }
        }
    }
}

pub fn body(guide: &Guide, lang: Lang) -> Markup {
    html! {
        div data-guide {
            (short_text(guide.opening.in_lang(lang), Medium::Site, lang))
            fieldset.fl-switch {
                legend { (say!(lang, zh: "锁在哪里？", en: "Where is your lock?")) }
                @for system in &guide.systems { (choice("lock", &system.id, &system.name)) }
            }
            fieldset.fl-switch {
                legend { (say!(lang, zh: "要保护的数据在哪里？", en: "Where is the data that it protects?")) }
                @for system in &guide.systems { (choice("data", &system.id, &system.name)) }
                (choice("data", ELSEWHERE, &say!(lang, zh: "别处", en: "somewhere else")))
            }
            noscript { p { (say!(lang,
                zh: "没有JavaScript也能看：点下表里的系统名，每一页都有对应的语句。",
                en: "Without JavaScript, follow the links in the table below: each system's page has its statements.")) } }
            div role="status" { (what_was_run(guide, lang)) }
            @for step in &guide.steps {
                section hidden data-pairs=(pairs(guide, |pair| step.parts.iter().any(|part| part.is_for(pair)))) {
                    h2 { (step.title.in_lang(lang)) }
                    @for part in &step.parts {
                        div data-pairs=(pairs(guide, |pair| part.is_for(pair))) {
                            @if let Some(text) = &part.text { (short_text(text.in_lang(lang), Medium::Site, lang)) }
                            @if let Some(shown) = &part.recipe { (recipe::text(shown, Medium::Site, lang)) }
                        }
                    }
                }
            }
        }
        h2 #comparison { (say!(lang, zh: "各系统对照", en: "All systems compared")) }
    }
}

fn choice(name: &str, value: &str, label: &str) -> Markup {
    html! { label { input type="radio" name=(name) value=(value); span { (label) } } }
}

/// Lists pairs as the script reads them: `redis+mysql etcd+mysql`.
fn pairs(guide: &Guide, is_wanted: impl Fn(Pair<'_>) -> bool) -> String {
    let wanted = guide.pairs().filter(|pair| is_wanted(*pair));
    wanted.map(|Pair { lock, data }| format!("{lock}+{data}")).collect::<Vec<_>>().join(" ")
}

/// `tests/servers/suite/programs.rs` runs each system with both the lock and the data.
fn what_was_run(guide: &Guide, lang: Lang) -> Markup {
    let never_run = pairs(guide, |pair| {
        pair.lock != pair.data
            && pair.data != ELSEWHERE
            && guide.runs.iter().all(|run| run.pair() != pair)
    });
    html! {
        @for run in &guide.runs {
            @let [lock, data] = &run.servers;
            p hidden data-pairs=(pairs(guide, |pair| pair == run.pair())) { (say!(lang,
                zh: "这个组合我们实测过：锁在{lock}，数据在{data}。",
                en: "We've run this pair together, with the lock in {lock} and the data in {data}.")) }
        }
        p hidden data-pairs=(pairs(guide, |pair| pair.lock == pair.data)) { (say!(lang,
            zh: "这个组合我们实测过：锁和数据在同一台服务器上。",
            en: "We've run this pair together, with the lock and the data on one server.")) }
        p hidden data-pairs=(never_run) { (say!(lang,
            zh: "这个组合我们没有放在一起跑过。每段代码只在它注明的服务器上单独测过。",
            en: "We haven't run this pair together. Each recipe was run by itself, on the server that it names.")) }
    }
}
