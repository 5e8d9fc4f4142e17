//! "What do I do in my system?" The page has the parts for all pairs of systems, and `web/loader/page/guide.ts` shows
//! those for the reader's.

use crate::{
    content::guide::{CodeLanguage, ELSEWHERE, Guide, Need, Pair},
    render::{markdown::short_text, package::Medium, recipe},
};
use fencelab::{pick, say, wording::Lang};
use maud::{Html, html};

/// The title and description of the page.
pub fn about(lang: Lang) -> (&'static str, &'static str) {
    match lang {
        Lang::Zh => (
            "我的系统该怎么做？",
            "选好锁在哪里、数据在哪里，就能拿到实测过的代码，挡住锁过期之后的迟到写入。",
        ),
        Lang::En => (
            "What do I do in my system?",
            "Say where your lock and your data are, and get tested code that stops a late write after the lock has expired.",
        ),
    }
}

/// Ends a question's or an incident's page, whose code may be for another system than the reader's.
pub fn invitation(path: &str, lang: Lang) -> Html {
    html! {
        @if path.starts_with("questions/") || path.starts_with("incidents/") {
            p { a href="../../field/" { (say!(lang,
                zh: "按你用的锁和存储，查看实测过的代码 →",
                en: "Get tested code for your own lock and store →")) } }
        }
    }
}

pub fn body(guide: &Guide, lang: Lang) -> Html {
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
            (procedure_questions(guide, lang))
            noscript { p { (say!(lang,
                zh: "没有JavaScript也能看：点下表里的系统名，每一页都有对应的语句。",
                en: "Without JavaScript, follow the links in the table below: each system's page has its statements.")) } }
            div role="status" { (what_was_run(guide, lang)) }
            @for step in &guide.steps {
                section hidden {
                    h2 { (step.title.in_lang(lang)) }
                    @for part in &step.parts {
                        div data-pairs=(pairs(guide, |pair| part.is_for(pair)))
                            data-need=[part.need.map(Need::id)] data-code=[part.code.map(CodeLanguage::id)] {
                            @if let Some(text) = &part.text { (short_text(text.in_lang(lang), Medium::Site, lang)) }
                            @if let Some(shown) = &part.recipe { (recipe::text(shown, Medium::Site, lang)) }
                            @if let Some(shown) = &part.program { (recipe::program(shown, part.excerpt.as_deref(), lang)) }
                        }
                    }
                }
            }
        }
        h2 #comparison { (say!(lang, zh: "各系统对照", en: "All systems compared")) }
    }
}

/// Asks for the procedure and its language, but only where a pair has more than one.
fn procedure_questions(guide: &Guide, lang: Lang) -> Html {
    let with_procedures = pairs(guide, |pair| guide.has_procedures(pair));
    let with_java =
        pairs(guide, |pair| guide.parts(pair).any(|part| part.code == Some(CodeLanguage::Java)));
    html! {
        fieldset.fl-switch hidden data-pairs=(with_procedures) aria-describedby="need-hint" {
            legend { (say!(lang, zh: "拿到锁以后做什么？", en: "What do you do under the lock?")) }
            (default_choice("need", Need::ReadThenWrite.id(), &say!(lang, zh: "先读后写", en: "Read, then write")))
            (choice("need", Need::SetValue.id(), &say!(lang, zh: "直接写一个值", en: "Set a value")))
            p #need-hint { (say!(lang,
                zh: "新值要根据旧值来算，比如扣款，选“先读后写”。新值和旧值无关，比如同步上游的数据，选“直接写一个值”。",
                en: "A debit reads first, because its new value depends on the old one. Copying a value from another system just sets it.")) }
        }
        fieldset.fl-switch hidden data-pairs=(with_java) {
            legend { (say!(lang, zh: "用哪种语言？", en: "In which language?")) }
            (default_choice("code", CodeLanguage::Python.id(), "Python"))
            (choice("code", CodeLanguage::Java.id(), "Java"))
        }
    }
}

fn default_choice(name: &str, value: &str, label: &str) -> Html {
    html! { label { input type="radio" name=(name) value=(value) checked; span { (label) } } }
}

fn choice(name: &str, value: &str, label: &str) -> Html {
    html! { label { input type="radio" name=(name) value=(value); span { (label) } } }
}

/// Lists pairs as the script reads them: `redis+mysql etcd+mysql`.
fn pairs(guide: &Guide, is_wanted: impl Fn(Pair<'_>) -> bool) -> String {
    let wanted = guide.pairs().filter(|pair| is_wanted(*pair));
    wanted.map(|Pair { lock, data }| format!("{lock}+{data}")).collect::<Vec<_>>().join(" ")
}

/// `tests/servers/` runs the procedures with the lock in Redis. Each recipe names its own servers.
fn what_was_run(guide: &Guide, lang: Lang) -> Html {
    let with_another_lock = pairs(guide, |pair| guide.has_procedures(pair) && pair.lock != "redis");
    html! {
        @for system in &guide.systems {
            @let shown_for = pairs(guide, |pair| guide.has_procedures(pair) && pair.data == system.id);
            @let servers = system.servers.join(pick!(lang, zh: "、", en: " and "));
            @if !shown_for.is_empty() {
                p hidden data-pairs=(shown_for) {
                    (say!(lang,
                        zh: "下面的写入代码在{servers}上实测过。测试中，进程会暂停到租约过期，也会被杀掉。",
                        en: "We've run the code that writes on {servers}, with processes that were paused past their lease or killed. "))
                    span data-pairs=(with_another_lock) { (say!(lang,
                        zh: "实测时锁在Redis里。你选的锁只单独测过，没有和这段代码一起跑过。",
                        en: "The lock was in Redis. We've run your lock's statements separately, but not with this code.")) }
                }
            }
        }
    }
}
