//! The list of diagnostics, each with a link to its position and a button for its fix.

use super::{notes::NotesProps, pasted, suggest::write};
use crate::ui::{
    list::each,
    words::{at_line, colon, words},
};
use fencelab::{
    program::{Diagnostic, Document},
    timeline::Severity,
    wording::Lang,
};
use yew::prelude::*;

pub fn view(props: &NotesProps) -> Html {
    let problems = props.document.diagnostics.iter().enumerate();
    let problems = problems.map(|(place, diagnostic)| problem(props, place, diagnostic));
    let problems: Vec<Html> = if pasted::is_other_code(&props.document) {
        vec![pasted::problem(props.context.lang)]
    } else {
        problems.collect()
    };
    html! { <ul class="fl-problems" id={super::id(&props.context, "problems")}>{ each(problems.into_iter()) }</ul> }
}

/// Says on a dimmed picture why it's dimmed: the list may be a screen away. Screen readers have the list.
pub fn first_error(document: &Document, lang: Lang) -> Html {
    let Some(error) = document.errors().next() else { return html! { <span /> } };
    let message = if pasted::is_other_code(document) {
        words(lang).other_code.to_owned()
    } else {
        error.message(lang)
    };
    html! { <p aria-hidden="true">{ at_line(error.line, lang) }{ colon(lang) }{ message }</p> }
}

fn problem(props: &NotesProps, place: usize, diagnostic: &Diagnostic) -> Html {
    let lang = props.context.lang;
    let class = match diagnostic.severity {
        Severity::Error => "fl-problem fl-error",
        Severity::Warning => "fl-problem fl-warning",
    };
    html! {
        <li key={place} {class} data-code={diagnostic.code()}>
            <strong>{ way(props, diagnostic) }{ colon(lang) }{ diagnostic.message(lang) }</strong>
            <span class="fl-help">{ diagnostic.help(lang) }</span>
            <span class="fl-fix">{ fix(props, diagnostic) }</span>
        </li>
    }
}

/// The line number, as a button that moves the caret to the diagnostic.
fn way(props: &NotesProps, diagnostic: &Diagnostic) -> Html {
    let line = at_line(diagnostic.line, props.context.lang);
    if props.context.act.is_none() {
        return html! { <span>{ line }</span> };
    }
    let (document, field) = (props.document.clone(), props.field.clone());
    let start = diagnostic.span.start;
    let onclick = Callback::from(move |_: MouseEvent| field.go_to(&document, start));
    html! { <button type="button" class="fl-way" {onclick}>{ line }</button> }
}

fn fix(props: &NotesProps, diagnostic: &Diagnostic) -> Html {
    let label = diagnostic.fix_label(props.context.lang);
    match (label, diagnostic.fix.clone()) {
        (Some(label), Some(edit)) => {
            html! { <button type="button" onclick={write(&props.document, edit, &props.field, &props.context)}>{ label }</button> }
        }
        _ => html! { <span /> },
    }
}
