//! "Add a step": the menu of statements that can be added at a free spot of the picture. It stands beside that spot.

mod rename;

use super::{
    LabView,
    action::Action,
    change::{
        inspector::{self, lease_handle},
        number::Number,
    },
    context::{Context, Want},
    machines::start_over_button,
    model::Model,
};
use crate::ui::list::each;
use fencelab::{
    edit::suggestion::{Suggestion, SuggestionKind, suggestions},
    ids::{Cast, ClientId, LockId, StoreId},
    sim::Place,
    time::Ms,
    wording,
};
use fencelab_diagram::{
    paint::{Spot, shape::px},
    story::{Lane, lane_of_place},
};
use rename::RenameMenu;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// How long after the story's last step the next one is, unless the reader says otherwise.
const NEXT_STEP: Ms = Ms(1_000);

/// The button that opens this menu.
pub(super) fn add_button(parts: &LabView) -> Html {
    let LabView { model, props, .. } = *parts;
    let context = parts.context.clone();
    let spot = next_spot(model).filter(|_| model.is_current() && !props.still);
    let onclick = Callback::from(move |_: MouseEvent| {
        context.want.set(Want::Menu);
        context.tell(Action::LeaveExample);
        context.tell(Action::Spot(spot));
    });
    html! {
        <button type="button" name="add" hidden={model.document.is_program()} disabled={spot.is_none()} {onclick}>{ parts.context.words().add_step }</button>
    }
}

/// The row below the text.
pub(super) fn foot(parts: &LabView) -> Html {
    let LabView { model, props, .. } = *parts;
    let words = parts.context.words();
    html! {
        <div class="fl-lab-foot">
            <RenameMenu document={model.settled_document().clone()} shows_values={parts.case.is_none()} context={parts.context.clone()} />
            { start_over_button(parts) }
            { add_button(parts) }
            // In a new tab, since a frame or a browser without storage would lose the text.
            <a href={props.syntax.clone()} hidden={props.syntax.is_none()} target="_blank" rel="noopener">{ words.syntax }</a>
        </div>
    }
}

/// After the last step, in the lane of the selected client or else the first.
fn next_spot(model: &Model) -> Option<Spot> {
    let story = &model.story;
    let selected = model.slider.stop.and_then(|id| story.stop(id)).map(|stop| stop.lane);
    let lane = selected.filter(|lane| matches!(lane, Lane::Client(_)));
    let lane = lane.or_else(|| places(model).first().copied().map(lane_of_place))?;
    let last = story.run.starts.iter().max().filter(|_| model.example.is_none());
    Some(Spot { lane, at: last.map_or(Ms::ZERO, |last| last.plus(NEXT_STEP)) })
}

/// Everything that can do something, the clients first.
fn places(model: &Model) -> Vec<Place> {
    /// A timeline with more has its steps added by a click in a lane.
    const EACH_MAX: usize = 6;
    let cast = model.story.cast();
    let clients =
        (0..).map(|id| Place::Client(ClientId(id))).take(cast.clients.len().min(EACH_MAX));
    let locks = (0..).map(|id| Place::Lock(LockId(id))).take(cast.locks.len().min(EACH_MAX));
    let stores = (0..).map(|id| Place::Store(StoreId(id))).take(cast.stores.len().min(EACH_MAX));
    clients.chain(locks).chain(stores).collect()
}

fn name_of(place: Place, cast: &Cast) -> &str {
    match place {
        Place::Client(client) => cast.client(client).raw(),
        Place::Lock(lock) => cast.lock(lock).raw(),
        Place::Store(store) => cast.store(store).raw(),
    }
}

/// The length of the lease, in the lane of a lock that has been granted.
fn lease_field(model: &Model, context: &Context, place: Place) -> Option<Html> {
    let Place::Lock(lock) = place else { return None };
    let line = model.story.timeline().locks.get(lock.index())?.line;
    Some(inspector::field(model, context, lease_handle(&model.story, line)?))
}

/// Buttons that move the spot to another lane.
fn lane_buttons(model: &Model, context: &Context, spot: Spot) -> Html {
    let buttons = places(model).into_iter().map(|place| {
        let name = name_of(place, model.story.cast()).to_owned();
        let (context, moved) = (context.clone(), Spot { lane: lane_of_place(place), ..spot });
        let onclick = Callback::from(move |_: MouseEvent| context.tell(Action::Spot(Some(moved))));
        let is_chosen = place == spot.lane.place();
        html! { <button type="button" aria-pressed={is_chosen.to_string()} {onclick}>{ name }</button> }
    });
    html! { <div class="fl-designs" role="group" aria-label={context.words().who}>{ each(buttons) }</div> }
}

pub fn view(model: &Model, context: &Context) -> Html {
    let Some(spot) = model.spot else { return html! { <span /> } };
    let (words, story, lang) = (context.words(), &model.story, context.lang);
    let place = wording::place(spot.lane.place(), story.cast(), lang);
    let mut list = suggestions(&story.parsed, &story.run, spot.lane.place(), spot.at);
    // Nobody would look for a further client under the lock's name.
    if matches!(spot.lane, Lane::Client(_)) && !story.timeline().locks.is_empty() {
        let of_lock = suggestions(&story.parsed, &story.run, Place::Lock(LockId(0)), spot.at);
        list.extend(
            of_lock.into_iter().find(|step| step.kind == SuggestionKind::NewClientAcquires),
        );
    }
    let items = list.iter().map(|suggestion| item(model, context, suggestion));
    html! {
        // Safari gives a tapped button no focus. Then the menu gets it, and so stays open.
        <div class="fl-menu" role="group" tabindex="-1" aria-label={[words.add_to, &place].concat()} onkeydown={keys(context)}
            onfocusout={left(context)}>
            <button type="button" name="close" aria-label={words.close} onclick={close(context)}>{ "✕" }</button>
            { lane_buttons(model, context, spot) }
            <div>{ lease_field(model, context, spot.lane.place()) }</div>
            <Number name={words.at_moment} value={spot.at} has_minutes={story.parsed.figure().has_minutes} {lang} give={move_to(context, spot)} />
            <ul>{ each(items) }</ul>
        </div>
    }
}

fn item(model: &Model, context: &Context, suggestion: &Suggestion) -> Html {
    let (context_now, statement) = (context.clone(), suggestion.statement.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        context_now.want.set(Want::Stop);
        context_now.tell(Action::Add(statement.clone()));
    });
    let label = wording::suggestion(suggestion, model.story.cast(), context.lang);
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
    let [own, spot, stage] = [menu.as_ref(), &find(".fl-spot circle")?, &find(".fl-menu-part")?]
        .map(Element::get_bounding_client_rect);
    let bottom = web_sys::window()?.inner_height().ok()?.as_f64()?;
    let left = spot.right().min(stage.right() - own.width()).max(stage.left());
    let top = spot.bottom().min(bottom - own.height() - EDGE).max(EDGE);
    for (side, at) in [("--left", left - stage.left()), ("--top", top - stage.top())] {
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
