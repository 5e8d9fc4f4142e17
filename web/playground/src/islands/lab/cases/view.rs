//! The buttons and numbers of the case that the text comes from.

use super::{
    Case, CaseNumber, Design, Recognised,
    template::{self, Values},
};
use crate::{
    islands::lab::{
        LabView,
        action::Action,
        change::number::select_on_focus,
        context::Context,
        names::{Renames, renamed, renamed_in_prose},
    },
    ui::{events::PageEvent, list::each, translatable::translatable, words::out_of_range},
};
use fencelab_lesson::record::SqlDraft;
use std::{collections::BTreeMap, rc::Rc};
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub fn view(parts: &LabView) -> Option<Html> {
    let (Recognised { case, design, unrenamed, values, renames }, cases) =
        (parts.case.as_ref()?, parts.props.cases.clone()?);
    let place = cases.iter().position(|other| other.title == case.title)?;
    let design = case.designs.iter().position(|other| other.template == design.template)?;
    Some(
        html! { <Panel key={place} {cases} {place} {design} values={values.clone()} unrenamed={unrenamed.clone()}
        renames={renames.clone()} context={parts.context.clone()} /> },
    )
}

#[derive(PartialEq, Properties)]
struct PanelProps {
    cases: Rc<Vec<Case>>,
    /// The place of the case, and that of its design.
    place: usize,
    design: usize,
    unrenamed: String,
    values: Option<Values>,
    renames: Renames,
    context: Context,
}

#[component]
fn Panel(props: &PanelProps) -> Html {
    let PanelProps { context, values, renames, .. } = props;
    let case = &props.cases[props.place];
    let design = &case.designs[props.design];
    let in_text = template::numbers_in(&props.unrenamed, &design.template);
    // A design may lack a number. That one stays as the reader left it.
    let numbers = use_mut_ref(|| case.defaults());
    numbers.borrow_mut().extend(in_text.clone());
    let open = {
        let (renames, context) = (renames.clone(), context.clone());
        Callback::from(move |unrenamed: String| {
            context.tell(Action::Open(renamed(&unrenamed, &renames)))
        })
    };
    // The name of the field that's being typed in, and what it has.
    let typed = use_state_eq(|| None::<(String, String)>);

    let is_as_designed = values.as_ref().is_some_and(|values| values.rule.is_none());
    // On a slow device, the next key can come before the next render. So each callback reads the numbers when it's called.
    let buttons = case.designs.iter().enumerate().map(|(place, other)| {
        let (pattern, numbers, typed) = (other.template.clone(), numbers.clone(), typed.setter());
        let onclick = open.reform(move |_: MouseEvent| {
            typed.set(None);
            template::filled(&pattern, &Values { numbers: numbers.borrow().clone(), rule: None })
        });
        let is_chosen = is_as_designed && place == props.design;
        html! { <button type="button" aria-pressed={is_chosen.to_string()} {onclick}>{ &other.label }</button> }
    });
    let fields = case.numbers.iter().filter_map(|number| {
        let value = *in_text.get(&number.name)?;
        let (numbers, name) = (numbers.clone(), number.name.clone());
        let (unrenamed, pattern) = (props.unrenamed.clone(), design.template.clone());
        let give = open.reform(move |value| {
            numbers.borrow_mut().insert(name.clone(), value);
            template::with_numbers(&unrenamed, &pattern, &numbers.borrow())
        });
        Some(field(number, value, &typed, give))
    });
    let wrong = case.numbers.iter().find(|number| is_wrong(number, &typed)).map(|number| {
        let [min, max] = number.range.map(template::spelled);
        out_of_range(&number.label, [&min, &max], &number.unit, context.lang)
    });
    translatable(html! {
        <fieldset class="fl-case">
            <legend>{ &case.title }</legend>
            <div class="fl-designs">{ each(buttons) }</div>
            <p hidden={!is_as_designed}>{ renamed_in_prose(&design.note, renames) }{ " " }<span>{ sql_button(design, &numbers.borrow(), context) }</span></p>
            <p hidden={values.is_some()}>{ context.words().case_is_edited }</p>
            <div class="fl-fields">{ each(fields) }</div>
            <p role="status">{ wrong.unwrap_or_default() }</p>
        </fieldset>
    })
}

fn allowed(number: &CaseNumber, text: &str) -> Option<f64> {
    let [min, max] = number.range;
    let value = template::read(text).filter(|value| (min..=max).contains(value))?;
    (!number.is_whole || value.fract() == 0.0).then_some(value)
}

fn is_wrong(number: &CaseNumber, typed: &Option<(String, String)>) -> bool {
    typed
        .as_ref()
        .is_some_and(|(name, text)| *name == number.name && allowed(number, text).is_none())
}

fn field(
    number: &CaseNumber,
    value: f64,
    typed: &UseStateHandle<Option<(String, String)>>,
    give: Callback<f64>,
) -> Html {
    let own = typed.as_ref().filter(|(name, _)| *name == number.name).map(|(_, text)| text.clone());
    let value = own.unwrap_or_else(|| template::spelled(value));
    let oninput = {
        let (number, typed) = (number.clone(), typed.setter());
        Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            if let Some(value) = allowed(&number, &text) {
                give.emit(value);
            }
            typed.set(Some((number.name.clone(), text)));
        })
    };
    let onfocus = select_on_focus();
    let setter = typed.setter();
    let onblur = Callback::from(move |_: FocusEvent| setter.set(None));
    let [min, max] = number.range.map(template::spelled);
    // An iPhone's decimal keys have no minus.
    let inputmode = (number.range[0] >= 0.0).then_some("decimal");
    html! {
        <label key={number.name.clone()} class="fl-number">
            <span>{ &number.label }</span>
            <input type="number" {inputmode} step={if number.is_whole { "1" } else { "any" }} {min} {max} {value}
                aria-invalid={is_wrong(number, typed).then_some("true")} {oninput} {onfocus} {onblur} />
            <span>{ &number.unit }</span>
        </label>
    }
}

/// Leads to the same fix as SQL with the reader's numbers, if it has one. The page makes the link (web/loader/main.ts).
fn sql_button(design: &Design, numbers: &BTreeMap<String, f64>, context: &Context) -> Option<Html> {
    let values = Values { numbers: numbers.clone(), rule: None };
    let (script, start) = (template::filled(design.sql.as_ref()?, &values), design.start);
    let draft = SqlDraft { text: script, faults: start.faults, short_pauses: start.short_pauses };
    let onclick = Callback::from(move |_| PageEvent::SqlOpen(draft.clone()).send_to_window());
    Some(html! { <button type="button" name="sql" {onclick}>{ context.words().see_sql }</button> })
}
