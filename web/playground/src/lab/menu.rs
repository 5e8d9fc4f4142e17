//! The menu of statements that can be added at the selected free spot. It stands beside that spot.

use super::{model::Model, number::Number};
use crate::{
    draw::{
        action::{Action, Spot},
        context::{Context, Want},
        shape::px,
    },
    ui::list::each,
};
use fencelab::{
    edit::suggestion::{Suggestion, suggestions},
    time::Ms,
    wording,
};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

pub fn view(model: &Model, context: &Context) -> Html {
    let Some(spot) = model.spot else { return html! { <span /> } };
    let (words, picture, lang) = (context.words(), &model.picture, context.lang);
    let place = wording::place(spot.lane.place(), picture.cast(), lang);
    let list = suggestions(&picture.parsed, &picture.run, spot.lane.place(), spot.at);
    let items = list.iter().map(|suggestion| item(model, context, suggestion));
    html! {
        <div class="fl-menu" role="group" aria-label={[words.add_to, &place].concat()} onkeydown={keys(context)}
            onfocusout={left(context)}>
            <p class="fl-title">{ words.add_to }{ place }</p>
            <Number name={words.at_moment} value={spot.at} unit={words.seconds} give={move_to(context, spot)} />
            <ul>{ each(items) }</ul>
            <button type="button" class="fl-quiet" onclick={close(context)}>{ words.close }</button>
        </div>
    }
}

fn item(model: &Model, context: &Context, suggestion: &Suggestion) -> Html {
    let (context_now, statement) = (context.clone(), suggestion.statement.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        context_now.want.set(Want::Stop);
        context_now.tell(Action::Add(statement.clone()));
    });
    let label = wording::suggestion(suggestion, model.picture.cast(), context.lang);
    html! {
        <li key={suggestion.statement.clone()}>
            <button type="button" {onclick}>{ label }<code translate="no">{ &suggestion.statement }</code></button>
        </li>
    }
}

/// Moves the menu beside its spot, as far as the window has room there. The page's policy forbids `style`
/// attributes, but not this. `find` finds an element of the editor.
pub fn place(find: impl Fn(&str) -> Option<Element>) -> Option<()> {
    const EDGE: f64 = 8.0;
    let menu = find(".fl-menu")?.unchecked_into::<HtmlElement>();
    let [own, spot, stage] = [menu.as_ref(), &find(".fl-spot circle")?, &find(".fl-view")?]
        .map(Element::get_bounding_client_rect);
    let bottom = web_sys::window()?.inner_height().ok()?.as_f64()?;
    let left = spot.right().min(stage.right() - own.width()).max(stage.left());
    let top = spot.bottom().min(bottom - own.height() - EDGE).max(EDGE);
    for (side, at) in [("left", left - stage.left()), ("top", top - stage.top())] {
        menu.style().set_property(side, &[&px(at), "px"].concat()).ok()?;
    }
    Some(())
}

/// Moves the spot to another time, without dragging.
fn move_to(context: &Context, spot: Spot) -> Callback<Ms> {
    let context = context.clone();
    Callback::from(move |at: Ms| context.tell(Action::Spot(Some(Spot { at, ..spot }))))
}

fn close(context: &Context) -> Callback<MouseEvent> {
    let context = context.clone();
    Callback::from(move |_| leave(&context))
}

fn keys(context: &Context) -> Callback<KeyboardEvent> {
    let context = context.clone();
    Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            leave(&context);
        }
    })
}

/// Closes the menu when the focus goes elsewhere.
fn left(context: &Context) -> Callback<FocusEvent> {
    let context = context.clone();
    Callback::from(move |event: FocusEvent| {
        let to = event.related_target().and_then(|to| to.dyn_into::<Element>().ok());
        // An action has set where the focus goes next, and closes the menu itself.
        let stays = to.is_some_and(|to| matches!(to.closest(".fl-menu"), Ok(Some(_))));
        if !stays && context.want.get() == Want::Nothing {
            context.tell(Action::Spot(None));
        }
    })
}

fn leave(context: &Context) {
    context.want.set(Want::Stop);
    context.tell(Action::Spot(None));
}
