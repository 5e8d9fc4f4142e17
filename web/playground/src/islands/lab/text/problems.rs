//! The list of diagnostics, each with a link to its position and a button for its fix.

use super::{NotesProps, pasted};
use crate::{
    islands::lab::action::Action,
    ui::{list::each, spans::with_code, words::at_line},
};
use fencelab::timeline::{Diagnostic, Severity};
use fencelab_diagram::words::colon;
use yew::prelude::*;

pub(super) fn view(props: &NotesProps) -> Html {
    let problems = props.document.diagnostics().iter().enumerate();
    let problems = problems.map(|(place, diagnostic)| problem(props, place, diagnostic));
    let problems: Vec<Html> = if pasted::is_other_code(&props.document) {
        vec![pasted::problem(props.context.lang)]
    } else {
        problems.collect()
    };
    html! { <ul class="fl-problems">{ each(problems.into_iter()) }</ul> }
}

fn problem(props: &NotesProps, place: usize, diagnostic: &Diagnostic) -> Html {
    let lang = props.context.lang;
    let class = match diagnostic.severity {
        Severity::Error => "fl-problem fl-error",
        Severity::Warning => "fl-problem fl-warning",
    };
    html! {
        <li key={place} {class} data-code={diagnostic.code().as_text()}>
            <strong>{ way(props, diagnostic) }{ colon(lang) }{ with_code(&diagnostic.message(lang)) }</strong>
            <span class="fl-help">{ with_code(&diagnostic.help(lang)) }</span>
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
    let (document, editor) = (props.document.clone(), props.editor.clone());
    let start = diagnostic.span.start as usize;
    let onclick =
        Callback::from(move |_: MouseEvent| editor.select(document.parsed().text(), start..start));
    html! { <button type="button" class="fl-way" {onclick}>{ line }</button> }
}

/// The editor gets the focus, since the button is gone afterwards.
fn fix(props: &NotesProps, diagnostic: &Diagnostic) -> Option<Html> {
    let (label, edit) = diagnostic.fix_label(props.context.lang).zip(diagnostic.fix.clone())?;
    let NotesProps { document, editor, context, .. } = props.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        let end = edit.span.start as usize + edit.text.len();
        editor.select(&edit.apply(document.parsed().text()), end..end);
        context.tell(Action::Apply(edit.clone()));
    });
    Some(html! { <button type="button" {onclick}>{ with_code(&label) }</button> })
}
