//! The row at the bottom of the lab.

use super::{LabView, action::Action, rename::RenameMenu};
use crate::machines::words::words;
use fencelab::time::Ms;
use yew::prelude::*;

pub(super) fn view(parts: &LabView) -> Html {
    let LabView { model, props, context, .. } = *parts;
    let has_begun = !model.has_no_steps() || model.position().at > Ms::ZERO;
    let start_over = (model.takes_statements() && has_begun).then_some(Action::StartOver);
    html! {
        <div class="fl-lab-foot">
            <RenameMenu document={model.settled_document().clone()} shows_values={parts.case.is_none()} context={context.clone()} />
            { parts.button("start-over", words(context.lang).start_over, start_over) }
            // In a new tab, since a frame or a browser without storage would lose the text.
            <a href={props.syntax.clone()} hidden={props.syntax.is_none()} target="_blank" rel="noopener">{ context.words().syntax }</a>
        </div>
    }
}
