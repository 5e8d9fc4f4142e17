//! What tests of mounted components do in a browser.

use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, Event, EventInit};

/// Waits for pending work: rendering, effects, and what they trigger.
pub async fn settle() {
    // A picture learns its width from a `ResizeObserver`, which reports only when the browser draws a frame.
    for _ in 0..3 {
        next_frame().await;
        wait(5).await;
    }
}

async fn next_frame() {
    let frame = js_sys::Promise::new(&mut |resolve, _| {
        let window = web_sys::window().expect("a browser has a window");
        window.request_animation_frame(&resolve).expect("it has frames");
    });
    JsFuture::from(frame).await.expect("the frame comes");
}

pub async fn wait(ms: i32) {
    let wait = js_sys::Promise::new(&mut |resolve, _| {
        let window = web_sys::window().expect("a browser has a window");
        window
            .set_timeout_with_callback_and_timeout_and_arguments_0(&resolve, ms)
            .expect("it can wait");
    });
    JsFuture::from(wait).await.expect("time passes");
}

/// Changes the page like a browser's translator.
pub fn translate(root: &Element) {
    const SCRIPT: &str = concat!(
        "const translate = ",
        include_str!("../../../e2e/translate.js"),
        "translate(root);"
    );
    let translate = js_sys::Function::new_with_args("root", SCRIPT);
    translate.call1(&JsValue::NULL, root).expect("it can be translated");
}

/// The text of an element, translated or not.
pub fn words(element: &Element) -> String {
    element.text_content().unwrap_or_default().replace(['\u{ab}', '\u{bb}'], "")
}

pub fn place() -> Element {
    let document = web_sys::window().and_then(|it| it.document()).expect("a page");
    let root = document.create_element("div").expect("a div");
    document.body().expect("a body").append_child(&root).expect("appended");
    root
}

pub fn find<T: JsCast>(root: &Element, selector: &str) -> T {
    let found = root.query_selector(selector).expect("a good selector");
    let found = found.expect(selector);
    found.dyn_into().expect("of the right kind")
}

pub fn event(kind: &str) -> Event {
    let init = EventInit::new();
    init.set_bubbles(true);
    Event::new_with_event_init_dict(kind, &init).expect("an event")
}

pub fn dispatch(element: &Element, event: &Event) {
    element.dispatch_event(event).expect("it is dispatched");
}
