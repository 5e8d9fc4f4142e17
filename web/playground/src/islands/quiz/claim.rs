//! A colleague's claim: the code, and what the colleague says about it.

use super::words::Word;
use crate::ui::{listing, spans::with_code};
use fencelab::wording::Lang;
use fencelab_lesson::ClaimView;
use yew::prelude::*;

/// `stem` is the id of the question's text.
pub fn view(claim: &ClaimView, stem: &str, lang: Lang) -> Html {
    html! {
        <>
            { code(claim, lang) }
            <p class="fl-says" id={says_id(stem)}>{ with_code(&format!("“{}”", claim.says)) }</p>
        </>
    }
}

pub fn code(claim: &ClaimView, lang: Lang) -> Html {
    let label = if claim.is_pseudocode { Word::Pseudocode } else { Word::SqlThatRan };
    html! {
        if !claim.code.is_empty() {
            <div class="fl-claim-code">
                <small>{ label.in_lang(lang) }</small>
                { listing::whole(&claim.code, &claim.colours) }
            </div>
        }
    }
}

/// The id of the element with the colleague's words.
pub fn says_id(stem: &str) -> String {
    format!("{stem}-says")
}
