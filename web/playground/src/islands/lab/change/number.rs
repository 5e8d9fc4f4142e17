//! A number field for a duration. Re-rendering (playback, a spoken outcome, a new run) keeps what is
//! being typed.

use crate::ui::{translatable::translatable, words::words};
use fencelab::{
    time::Ms,
    timeline::{parse_time, spell_time},
    wording::Lang,
};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const HOUR: Ms = Ms(3_600_000);

/// The properties of the field.
#[derive(Clone, PartialEq, Properties)]
pub struct NumberProps {
    /// The name of the duration.
    pub name: AttrValue,
    /// The duration.
    pub value: Ms,
    /// The minimum that the field offers.
    #[prop_or(Ms::ZERO)]
    pub min: Ms,
    /// Whether the story counts in minutes or hours. The field then has its units in it, as in `8h1s`.
    pub has_minutes: bool,
    /// The language.
    pub lang: Lang,
    /// Whether this is the number of the selected stop.
    #[prop_or_default]
    pub is_chosen: bool,
    /// Whether the field is disabled.
    #[prop_or_default]
    pub disabled: bool,
    /// Receives the new duration once it is committed.
    pub give: Callback<Ms>,
}

/// The number field, with its label.
#[component]
pub fn Number(props: &NumberProps) -> Html {
    let typed = use_state(|| None::<String>);
    let oninput = {
        let typed = typed.setter();
        Callback::from(move |event: InputEvent| typed.set(written(&event)))
    };
    let onchange = {
        let (typed, give) = (typed.setter(), props.give.clone());
        Callback::from(move |event: Event| {
            if let Some(value) = written(&event).and_then(|text| milliseconds(&text)) {
                give.emit(value);
            }
            typed.set(None);
        })
    };
    // If the number is unchanged, restore its original format.
    let onblur = {
        let typed = typed.setter();
        Callback::from(move |_: FocusEvent| typed.set(None))
    };
    let onfocus = select_on_focus();
    let has_units = props.has_minutes || props.value >= HOUR;
    let spell = if has_units { spell_time } else { seconds };
    let value = (*typed).clone().unwrap_or_else(|| spell(props.value));
    let words = words(props.lang);
    let less = props.value.minus(step(props.value.minus(Ms(1)))).max(props.min);
    let more = props.value.plus(step(props.value)).min(Ms::MAX);
    translatable(html! {
        <div class={classes!("fl-number", props.is_chosen.then_some("fl-on"))}>
            <span aria-hidden="true">{ &props.name }</span>
            { step_button(props, "−", words.less, less) }
            <input type={if has_units { "text" } else { "number" }} inputmode={(!has_units).then_some("decimal")}
                step="any" {value} min={seconds(props.min)} aria-label={props.name.clone()} autocapitalize="off"
                disabled={props.disabled} {oninput} {onchange} {onfocus} {onblur} />
            <span hidden={has_units}>{ words.seconds }</span>
            { step_button(props, "+", words.further, more) }
        </div>
    })
}

/// Selects a field's number when it gets the focus, so that what is typed replaces it.
pub fn select_on_focus() -> Callback<FocusEvent> {
    Callback::from(|event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select())
}

/// How much a tap adds to a duration.
fn step(value: Ms) -> Ms {
    match value.0 / 60_000 {
        0 => Ms(1_000),
        1..10 => Ms(10_000),
        10..120 => Ms(60_000),
        _ => HOUR,
    }
}

/// For fingers. A keyboard has the arrow keys.
fn step_button(props: &NumberProps, sign: &'static str, label: &'static str, to: Ms) -> Html {
    let disabled = props.disabled || to == props.value;
    html! { <button type="button" tabindex="-1" aria-label={label} {disabled} onclick={props.give.reform(move |_| to)}>{ sign }</button> }
}

fn written(event: &Event) -> Option<String> {
    event.target_dyn_into::<HtmlInputElement>().map(|field| field.value())
}

/// Formats seconds without trailing zeros.
fn seconds(value: Ms) -> String {
    let text = format!("{}.{:03}", value.0 / 1_000, value.0 % 1_000);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Parses a number of seconds, or a time with its units; `None` if it isn't a valid duration.
fn milliseconds(text: &str) -> Option<Ms> {
    let text = text.trim();
    let has_unit = text.contains(char::is_alphabetic);
    parse_time(&if has_unit { text.to_owned() } else { format!("{text}s") }).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seconds_are_read_and_written_exactly() {
        for ms in [0, 1, 100, 1_500, 30_000, 86_400_000] {
            assert_eq!(milliseconds(&seconds(Ms(ms))), Some(Ms(ms)));
        }
        assert_eq!(seconds(Ms(1_500)), "1.5");
        assert_eq!(milliseconds(" 5 "), Some(Ms(5_000)));
        assert_eq!(milliseconds("8h1s"), Some(Ms(28_801_000)));
        assert_eq!(milliseconds("30分钟"), Some(Ms(1_800_000)));
        assert_eq!(milliseconds("1h30"), None);
        assert_eq!(milliseconds("-1"), None);
        assert_eq!(milliseconds(""), None);
        assert_eq!(milliseconds("1e3"), None);
    }
}
