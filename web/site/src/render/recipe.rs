//! Shows a recipe, and what real servers answered to it.

use crate::{
    content::{
        attachment::DOWNLOADS,
        recipe::{Recipe, Results},
    },
    render::{code, markdown::short_text, package::Medium},
};
use fencelab::{pick, wording::Lang};
use maud::{Html, html};

/// A recipe with the servers that it ran on, its call, and its note. Its comments are in one language
/// only, but they hold its conditions, so they're left out only where a note replaces them.
pub fn text(Recipe { name, text, note, servers }: &Recipe, medium: Medium<'_>, lang: Lang) -> Html {
    let language = name.rsplit('.').next().unwrap_or_default();
    let code = |text: &str| code::block(text.trim(), language);
    let Some(note) = note else { return code(text) };
    let (comments, lines): (Vec<_>, Vec<_>) =
        text.lines().partition(|line| line.starts_with("--") || line.starts_with('#'));
    let call = comments.iter().find_map(|line| Some(line.split_once(" Call: ")?.1));
    let (_, file_name) = name.split_once('/').unwrap_or_default();
    let servers = servers.join(pick!(lang, zh: "、", en: " and "));
    html! {
        p.recipe-name {
            span translate="no" { (file_name) } " · " (pick!(lang, zh: "实测：", en: "run on ")) (servers)
        }
        (code(&lines.join("\n")))
        @if let Some(call) = call { (code::block(call.trim(), "sh")) }
        (short_text(note.in_lang(lang), medium, lang))
    }
}

/// The lines of a file that matter most, and then the whole file: folded, and as a download.
pub fn program(Recipe { name, text, .. }: &Recipe, excerpt: Option<&str>, lang: Lang) -> Html {
    let (_, file_name) = name.split_once('/').unwrap_or_default();
    let language = name.rsplit('.').next().unwrap_or_default();
    let download = pick!(lang, zh: "下载", en: "Download");
    html! {
        @if let Some(excerpt) = excerpt { (code::block(excerpt, language)) }
        div.recipe-file {
            details.covered {
                summary { span translate="no" { (file_name) } }
                (code::block(text.trim(), language))
            }
            a href={ "../../" (download_path(name)) } download aria-label={ (download) " " (file_name) } { (download) }
        }
    }
}

/// Where a file of `recipes/` is in the site.
pub fn download_path(name: &str) -> String {
    format!("{DOWNLOADS}/{name}")
}

/// A table of a server's answers.
pub fn results(Results { server, rows }: &Results, lang: Lang) -> Html {
    html! {
        div.wide.table tabindex="0" {
            table {
                caption { (pick!(lang, zh: "实测：", en: "As answered by ")) (server) }
                thead { tr {
                    th scope="col" { (pick!(lang, zh: "写过的令牌", en: "Last token")) }
                    th scope="col" { (pick!(lang, zh: "这次的令牌", en: "Your token")) }
                    th scope="col" { (pick!(lang, zh: "结果", en: "Your write")) }
                } }
                tbody {
                    @for (last, own, answer) in rows {
                        tr { td { (last) } td { (own) } td { (told(answer, lang)) } }
                    }
                }
            }
        }
    }
}

fn told(answer: &str, lang: Lang) -> &str {
    match answer {
        "accepted" => pick!(lang, zh: "接受", en: "accepted"),
        "stale" => pick!(lang, zh: "拒绝：令牌过时", en: "rejected: stale"),
        "duplicate" => pick!(lang, zh: "拒绝：这个令牌用过了", en: "rejected: this token was used"),
        other => other,
    }
}

#[cfg(test)]
mod tests;
