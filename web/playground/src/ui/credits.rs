//! Shows what the page's attempt counts. `web/loader/attempt/screen.ts` is the other side.

use super::{props::from_json, words::words};
use fencelab::wording::Lang;
use fencelab_lesson::question::{Credit, Credits};
use web_sys::Element;
use yew::prelude::*;

/// The window gets this event when an attempt has changed.
pub const CREDITS_CHANGED: &str = "fencelab-credits";

/// The credits that a script has put on this element. `None` where no attempt is scored.
#[must_use]
pub fn credits_on(element: &Element) -> Option<Credits> {
    from_json(&element.get_attribute("data-credits")?)
}

/// The credits of a frame or a package.
pub fn credits_on_page() -> Option<Credits> {
    // Outside a browser, where islands are rendered to HTML, asking for the window panics.
    if cfg!(not(target_arch = "wasm32")) {
        return None;
    }
    let body = web_sys::window()?.document()?.body()?;
    credits_on(&body)
}

/// Says what counts, if that isn't the answer on the screen. `is_right` is `None` while the screen has no verdict.
pub fn credit_note(credit: Credit, is_right: Option<bool>, lang: Lang) -> Html {
    let words = words(lang);
    let text = match (is_right, credit) {
        (Some(true), Credit::Lost) => words.first_answer_was_wrong,
        (Some(true), Credit::Missed) => words.was_marked_wrong,
        (Some(false), Credit::Earned) => words.point_stays,
        _ => "",
    };
    paragraph(text)
}

/// Says why an exercise has no point. Unless it has only one try, giving up is the only way to lose that.
pub fn exercise_note(credit: Credit, is_solved: bool, has_one_try: bool, lang: Lang) -> Html {
    paragraph(match credit {
        Credit::Lost if has_one_try => words(lang).first_answer_was_wrong,
        Credit::Lost => words(lang).saw_solution,
        Credit::Missed if is_solved => words(lang).saw_solution,
        Credit::Missed | Credit::Unanswered | Credit::Earned => "",
    })
}

fn paragraph(text: &'static str) -> Html {
    html! { <p class="fl-credit" hidden={text.is_empty()}>{ text }</p> }
}
