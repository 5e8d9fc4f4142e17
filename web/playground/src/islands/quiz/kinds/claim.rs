//! A colleague's claim: the code, and what the colleague says about it.

use super::props::QuestionProps;
use crate::ui::{listing, spans::with_code};
use fencelab_lesson::question::{Choice, Claim};
use yew::prelude::*;

/// What stands between the question and its options.
pub(super) fn view(props: &QuestionProps, claim: &Claim<String>) -> Html {
    html! {
        <>
            { code(props, claim) }
            <p class="fl-says" id={says_id(props)}>{ with_code(&format!("“{}”", claim.says)) }</p>
        </>
    }
}

/// What stands above the colleague's words. A self-test's result shows it, too.
pub fn code(props: &QuestionProps, claim: &Claim<String>) -> Html {
    // Without `..`, so that a new field has to find its place in this file.
    let Claim { code, colours, is_pseudocode, says: _, figure: _, proof: _, options: _ } = claim;
    let words = props.words();
    html! {
        if !code.is_empty() {
            <div class="fl-claim-code">
                <small>{ if *is_pseudocode { words.pseudocode } else { words.sql_that_ran } }</small>
                { listing::whole(code, colours) }
            </div>
        }
    }
}

/// The yes or no that an option begins with.
pub(super) fn verdict(
    props: &QuestionProps,
    claim: &Claim<String>,
    choice: &Choice<String>,
) -> Html {
    let agrees = claim.option(choice).is_some_and(|option| option.agrees);
    html! { <b>{ if agrees { props.words().yes } else { props.words().no } }</b> }
}

/// The id of the element with the colleague's words.
pub(super) fn says_id(props: &QuestionProps) -> String {
    format!("{}-says", props.stem_id())
}
