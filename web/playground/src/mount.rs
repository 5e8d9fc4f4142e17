//! Mounts and destroys islands. The modules in `web/modules/` export these functions to the page's loader.

use crate::{
    ExplorerData, ExplorerIsland, FigureIsland, FigureProps, Given, LabIsland, LabProps, LevelData,
    LevelIsland, MachinesIsland, StepRequest,
    surface::viewport::WIDTH,
    ui::{props::read, translatable::translatable},
};
use fencelab::wording::Lang;
use fencelab_diagram::controls::{Mistake, element_setup, element_warnings, text_mistakes};
use js_sys::Array;
use serde::de::DeserializeOwned;
use std::{rc::Rc, sync::Once};
use wasm_bindgen::{JsError, JsValue, prelude::wasm_bindgen};
use web_sys::{CustomEvent, CustomEventInit, Element};
use yew::{AppHandle, BaseComponent, Callback, Html, Renderer, component, html};

/// A mounted island. It runs until it is destroyed.
#[wasm_bindgen]
pub struct Island(Box<dyn Mounted>);

#[wasm_bindgen]
impl Island {
    /// Unmounts the island and removes its elements from the page.
    pub fn destroy(self) {
        self.0.destroy();
    }

    /// Replaces the text in the lab, as one undo step, or the text that the explorer is about. Does nothing elsewhere.
    pub fn open(&mut self, text: String) {
        self.0.open(text);
    }
}

/// Not an enum: that would bring the code of every kind of island into the figure's module.
trait Mounted {
    fn destroy(self: Box<Self>);

    fn open(&mut self, _text: String) {}
}

impl<C: BaseComponent> Mounted for AppHandle<C> {
    fn destroy(self: Box<Self>) {
        AppHandle::destroy(*self);
    }
}

struct Lab {
    app: AppHandle<LabIsland>,
    props: LabProps,
}

impl Mounted for Lab {
    fn destroy(self: Box<Self>) {
        self.app.destroy();
    }

    fn open(&mut self, text: String) {
        self.props.given = Some(Given::after(self.props.given.as_ref(), text));
        self.app.update(self.props.clone());
    }
}

struct Explorer {
    app: AppHandle<ExplorerIsland>,
    props: ExplorerData,
}

impl Mounted for Explorer {
    fn destroy(self: Box<Self>) {
        self.app.destroy();
    }

    fn open(&mut self, text: String) {
        self.props.text = text;
        self.app.update(self.props.clone());
    }
}

/// Mounts an island in `element` and replaces its content.
///
/// # Errors
/// If `props` lacks a field or has a wrong one: says which.
pub fn mount<C>(element: Element, props: &JsValue) -> Result<Island, JsError>
where
    C: BaseComponent<Properties: DeserializeOwned>,
{
    Ok(Island(Box::new(start::<C>(element, read(props)?))))
}

/// [`mount`] for a figure, whose steps come from the page.
pub fn mount_figure(element: Element, props: &JsValue) -> Result<Island, JsError> {
    let mut props: FigureProps = read(props)?;
    // An element that isn't laid out has no width.
    if props.width <= 0.0 {
        props.width = WIDTH;
    }
    let steps = std::mem::take(&mut props.steps);
    Ok(Island(Box::new(start::<FigureIsland>(element, props.with_steps(steps)))))
}

#[component]
fn ElementIsland(props: &FigureProps) -> Html {
    translatable(if props.setup.has_machines {
        html! { <MachinesIsland ..props.clone() /> }
    } else {
        html! { <FigureIsland ..props.clone() /> }
    })
}

/// The figure of the npm package's element. It runs until it is destroyed.
pub struct ElementFigure {
    app: AppHandle<ElementIsland>,
    props: FigureProps,
}

impl ElementFigure {
    /// Unmounts the figure and removes its elements from the page.
    pub fn destroy(self) {
        self.app.destroy();
    }

    /// Shows a step of a narrated figure. 0 is the empty picture, and `None` the whole one.
    pub fn show_step(&mut self, step: Option<usize>) {
        let serial = self.props.requested_step.map_or(0, |last| last.serial.wrapping_add(1));
        self.props.requested_step = Some(StepRequest { step, serial });
        self.app.update(self.props.clone());
    }

    /// Hides the outcome or shows it again, and keeps what the reader has changed.
    pub fn hide_outcome(&mut self, is_hidden: bool) {
        Rc::make_mut(&mut self.props.setup).hides_outcome = is_hidden;
        self.app.update(self.props.clone());
    }
}

/// Mounts in `root` the figure of the npm package's element `host`, with that element's attributes. `now` is
/// what the reader had made of `text`, and `is_retold` says whether by typing.
///
/// # Errors
/// The author's mistakes, as an array of `[message, line, help]`.
pub fn mount_element(
    root: Element,
    host: &Element,
    text: String,
    now: Option<String>,
    is_retold: bool,
    is_chinese: bool,
    width: f64,
) -> Result<ElementFigure, JsValue> {
    announce_panics();
    let lang = if is_chinese { Lang::Zh } else { Lang::En };
    let setup = element_setup(&text, &|name| host.get_attribute(name), lang);
    let setup = setup.map_err(mistakes_for_script)?;
    for Mistake { message, line, help } in element_warnings(&text, lang) {
        web_sys::console::warn_1(&format!("<fencelab-timeline>: {message}\n{line}\n{help}").into());
    }

    // React and Vue may write `editable={false}` as a text.
    let is_editable = host.get_attribute("editable").is_some_and(|value| value != "false");
    let find_mistakes =
        is_editable.then(|| Callback::from(move |text: String| text_mistakes(&text, lang)));
    // Its shadow root keeps it apart from other figures, so it needs no name.
    let props = FigureProps::new("", "", &text, setup, lang);
    let props = FigureProps { width, now, is_retold, find_mistakes, ..props };
    Ok(ElementFigure { app: start::<ElementIsland>(root, props.clone()), props })
}

fn mistakes_for_script(mistakes: Vec<Mistake>) -> JsValue {
    let all = Array::new();
    for Mistake { message, line, help } in mistakes {
        all.push(&Array::of3(&message.into(), &line.into(), &help.into()));
    }
    all.into()
}

/// [`mount`] for the lab, which can be given another text.
pub fn mount_lab(element: Element, props: &JsValue) -> Result<Island, JsError> {
    let props: LabProps = read(props)?;
    let app = start::<LabIsland>(element, props.clone());
    Ok(Island(Box::new(Lab { app, props })))
}

/// [`mount`] for the explorer below a figure, which can be given another text.
pub fn mount_explorer(element: Element, props: &JsValue) -> Result<Island, JsError> {
    let props: ExplorerData = read(props)?;
    let app = start::<ExplorerIsland>(element, props.clone());
    Ok(Island(Box::new(Explorer { app, props })))
}

/// [`mount`] for a level, which has to be playable.
pub fn mount_level(element: Element, props: &JsValue) -> Result<Island, JsError> {
    let data: LevelData = read(props)?;
    if !data.can_be_played() {
        return Err(JsError::new("the island was not given good data: level.versions"));
    }
    Ok(Island(Box::new(start::<LevelIsland>(element, data.into()))))
}

fn start<C: BaseComponent>(element: Element, props: C::Properties) -> AppHandle<C> {
    announce_panics();
    Renderer::<C>::with_root_and_props(element, props).render()
}

/// Tells the page about a panic, so that it can say so. A panic stops all islands of the page, since they share
/// one module; the page's text stays.
fn announce_panics() {
    static ONCE: Once = Once::new();
    ONCE.call_once(|| {
        yew::set_custom_panic_hook(Box::new(|info| {
            let init = CustomEventInit::new();
            init.set_detail(&JsValue::from_str(&info.to_string()));
            let event = CustomEvent::new_with_event_init_dict("fencelab-panic", &init);
            if let (Some(window), Ok(event)) = (web_sys::window(), event) {
                // If a listener failed, there's nothing more to do here.
                let _ = window.dispatch_event(&event);
            }
        }));
    });
}
