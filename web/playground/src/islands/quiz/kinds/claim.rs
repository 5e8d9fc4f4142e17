//! A colleague's claim: the code, and what the colleague says about it.

use super::{props::QuestionProps, words};
use crate::ui::listing;
use fencelab_lesson::question::{Choice, Claim, Fix};
use yew::prelude::*;

/// What stands between the question and its options.
pub(super) fn view(props: &QuestionProps, claim: &Claim<String>) -> Html {
    html! {
        <>
            { code(props, claim) }
            <p class="fl-says" id={says_id(props)}>{ props.quoted(&claim.says) }</p>
        </>
    }
}

/// The listing, if there is one.
pub(super) fn code(props: &QuestionProps, claim: &Claim<String>) -> Html {
    // Without `..`, so that a new field has to find its place in this file.
    #[rustfmt::skip]
    let Claim { code, colours, is_pseudocode, says: _, figure: _, picture: _, fix: _, options: _ } = claim;
    html! { if !code.is_empty() { { framed(props, *is_pseudocode, listing::whole(code, colours)) } } }
}

/// The listing with the lines that its fix changes.
pub(super) fn patch(props: &QuestionProps, claim: &Claim<String>, fix: &Fix<String>) -> Html {
    framed(props, fix.is_pseudocode, listing::diff(&fix.patch, &claim.colours))
}

fn framed(props: &QuestionProps, is_pseudocode: bool, listing: Html) -> Html {
    let label = if is_pseudocode { props.words().pseudocode } else { props.words().sql_that_ran };
    html! { <div class="fl-claim-code"><small>{ label }</small>{ listing }</div> }
}

/// The yes or no that an option begins with.
pub(super) fn verdict(
    props: &QuestionProps,
    claim: &Claim<String>,
    choice: &Choice<String>,
) -> Html {
    let agrees = claim.option(choice).is_some_and(|option| option.agrees);
    html! { <b>{ words::verdict(agrees, props.quiz.lang) }</b> }
}

/// The id of the element with the colleague's words.
pub(super) fn says_id(props: &QuestionProps) -> String {
    format!("{}-says", props.stem_id())
}
