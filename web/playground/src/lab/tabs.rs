//! The tabs of the editor: what readers need now and then, one part at a time.

use super::{keys_list, model::Model, moment, options, share, trace::Trace, verdicts};
use crate::{
    draw::{context::Context, diagram, shape::Easel},
    ui::list::each,
};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// A tab.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tab {
    Verdicts,
    Trace,
    Moment,
    Settings,
    Keys,
    Share,
}

impl Tab {
    /// The tabs with their ids, in the order of their names in [`crate::ui::words::Words::tabs`].
    const ALL: [(Self, &'static str); 6] = [
        (Self::Verdicts, "verdicts"),
        (Self::Trace, "trace"),
        (Self::Moment, "moment"),
        (Self::Settings, "settings"),
        (Self::Keys, "keys"),
        (Self::Share, "share"),
    ];

    /// Whether the part is always drawn: it is on paper and in the static page, too.
    fn stays(self) -> bool {
        matches!(self, Self::Verdicts | Self::Trace)
    }
}

/// What the parts need besides the model.
pub struct Tabs<'a> {
    /// The open tab.
    pub open: &'a UseStateHandle<Tab>,
    /// The speed of playback, in percent.
    pub speed: &'a UseStateHandle<u32>,
    /// The name of the timeline.
    pub name: &'a str,
    /// Shows the verdicts.
    pub verdicts: &'a Easel,
}

pub fn view(model: &UseReducerHandle<Model>, context: &Context, tabs: &Tabs) -> Html {
    let panels = Tab::ALL.iter().zip(context.words().tabs).map(|((tab, id), name)| {
        let is_open = if context.act.is_some() { **tabs.open == *tab } else { tab.stays() };
        html! {
            <div key={*id} class={if tab.stays() { "fl-panel fl-stays" } else { "fl-panel" }} hidden={!is_open}
                role="tabpanel" id={panel_id(context, id)} aria-label={name}>
                <h3 class="fl-title">{ name }</h3>
                { if is_open || tab.stays() { part(*tab, model, context, tabs) } else { html! { <div><span /></div> } } }
            </div>
        }
    });
    html! {
        <>
            <div class="fl-tabs-part">{ context.controls(|| row(context, tabs)) }</div>
            <div class="fl-panels">{ each(panels) }</div>
        </>
    }
}

fn panel_id(context: &Context, id: &str) -> String {
    [context.id.as_str(), "-", id].concat()
}

fn part(tab: Tab, model: &UseReducerHandle<Model>, context: &Context, tabs: &Tabs) -> Html {
    let part = match tab {
        Tab::Verdicts => {
            return tabs.verdicts.show(html! { <div /> }, verdicts::view(model, context));
        }
        Tab::Trace => html! {
            <Trace picture={model.calm_picture().clone()} at={model.stand.map(|stand| stand.at)}
                blamed={model.calm_picture().blamed(model.lit)} context={context.clone()} />
        },
        Tab::Moment => moment::view(model, context, tabs.speed),
        Tab::Settings => options::view(model, context),
        Tab::Keys => html! { <>{ keys_list::view(context) }{ diagram::legend(context) }</> },
        Tab::Share => share::files(tabs.name, model, context),
    };
    html! { <div>{ part }</div> }
}

/// The row of tabs. Only the open one is reached by Tab; arrow keys go to the others.
fn row(context: &Context, tabs: &Tabs) -> Html {
    let all = Tab::ALL.iter().zip(context.words().tabs).map(|((tab, id), name)| {
        let (is_open, setter) = (**tabs.open == *tab, tabs.open.setter());
        let onclick = Callback::from(move |_: MouseEvent| setter.set(*tab));
        html! {
            <button key={*id} type="button" role="tab" data-tab={*id} tabindex={if is_open { "0" } else { "-1" }}
                aria-selected={is_open.to_string()} aria-controls={panel_id(context, id)} {onclick}>{ name }</button>
        }
    });
    html! { <div class="fl-tabs" role="tablist" aria-label={context.words().more} onkeydown={Callback::from(walk)}>{ each(all) }</div> }
}

/// Opens another tab by key.
fn walk(event: KeyboardEvent) {
    let Some(tab) = event.target_dyn_into::<Element>() else { return };
    let Some(row) = tab.parent_element() else { return };
    let (first, last) = (row.first_element_child(), row.last_element_child());
    let to = match event.key().as_str() {
        "ArrowLeft" => tab.previous_element_sibling().or(last),
        "ArrowRight" => tab.next_element_sibling().or(first),
        "Home" => first,
        "End" => last,
        _ => return,
    };
    event.prevent_default();
    if let Some(to) = to {
        let to = to.unchecked_into::<HtmlElement>();
        to.click();
        // A button can always have the focus.
        let _ = to.focus();
    }
}
