//! The JavaScript API for the page's loader: mounts and destroys islands.

#[cfg(feature = "figure")]
use crate::{FigureIsland, figure};
#[cfg(feature = "workbench")]
use crate::{Given, QuizIsland, TimelineIsland, TimelineProps, lab, quiz};
#[cfg(feature = "level")]
use crate::{LevelIsland, level};
use std::sync::Once;
use wasm_bindgen::{JsError, JsValue, prelude::wasm_bindgen};
use web_sys::{CustomEvent, CustomEventInit, Element};
use yew::{AppHandle, Renderer};

/// A mounted island. It runs until it is destroyed.
#[wasm_bindgen]
pub struct Island(Handle);

enum Handle {
    #[cfg(feature = "figure")]
    Figure(AppHandle<FigureIsland>),
    #[cfg(feature = "workbench")]
    Timeline(AppHandle<TimelineIsland>, TimelineProps),
    #[cfg(feature = "workbench")]
    Quiz(AppHandle<QuizIsland>),
    #[cfg(feature = "level")]
    Level(AppHandle<LevelIsland>),
}

#[wasm_bindgen]
impl Island {
    /// Unmounts the island and removes its elements from the page.
    pub fn destroy(self) {
        match self.0 {
            #[cfg(feature = "figure")]
            Handle::Figure(app) => app.destroy(),
            #[cfg(feature = "workbench")]
            Handle::Timeline(app, _) => app.destroy(),
            #[cfg(feature = "workbench")]
            Handle::Quiz(app) => app.destroy(),
            #[cfg(feature = "level")]
            Handle::Level(app) => app.destroy(),
        }
    }

    /// Replaces the text in a workbench, as one undo step. Does nothing elsewhere.
    #[cfg(feature = "workbench")]
    pub fn open(&mut self, text: String) {
        if let Handle::Timeline(app, props) = &mut self.0 {
            props.given = Some(Given::after(props.given.as_ref(), text));
            app.update(props.clone());
        }
    }
}

/// Mounts a figure in `element` and replaces its content.
///
/// # Errors
/// If `props` lacks a field: says which.
#[cfg(feature = "figure")]
#[wasm_bindgen]
pub fn mount_figure(element: Element, props: &JsValue) -> Result<Island, JsError> {
    let props = figure::props::read(props)?;
    announce_panics();
    let app = Renderer::<FigureIsland>::with_root_and_props(element, props).render();
    Ok(Island(Handle::Figure(app)))
}

/// Mounts a workbench in `element` and replaces its content.
///
/// # Errors
/// If `props` lacks a field: says which.
#[cfg(feature = "workbench")]
#[wasm_bindgen]
pub fn mount_timeline(element: Element, props: &JsValue) -> Result<Island, JsError> {
    let props = lab::props::read(props)?;
    announce_panics();
    let app = Renderer::<TimelineIsland>::with_root_and_props(element, props.clone()).render();
    Ok(Island(Handle::Timeline(app, props)))
}

/// Mounts a quiz in `element` and replaces its content.
///
/// # Errors
/// If `props` lacks a field: says which.
#[cfg(feature = "workbench")]
#[wasm_bindgen]
pub fn mount_quiz(element: Element, props: &JsValue) -> Result<Island, JsError> {
    let props = quiz::props::read(props)?;
    announce_panics();
    let app = Renderer::<QuizIsland>::with_root_and_props(element, props).render();
    Ok(Island(Handle::Quiz(app)))
}

/// Mounts a level in `element` and replaces its content.
///
/// # Errors
/// If `props` lacks a field: says which.
#[cfg(feature = "level")]
#[wasm_bindgen]
pub fn mount_level(element: Element, props: &JsValue) -> Result<Island, JsError> {
    let props = level::props::read(props)?;
    announce_panics();
    let app = Renderer::<LevelIsland>::with_root_and_props(element, props).render();
    Ok(Island(Handle::Level(app)))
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
