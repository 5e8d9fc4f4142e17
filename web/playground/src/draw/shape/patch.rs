//! Makes the page show a shape, by changing only what differs from the shape before it.

use super::{Parts, Shape, Value};
use crate::draw::layout::rounded;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use web_sys::{Element, Node};

// The same as `web_sys` has, for texts that JavaScript has already: decoding one takes longer than setting it.
#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(extends = Element, extends = Node)]
    pub type Drawn;
    #[wasm_bindgen(js_namespace = document, js_name = createElementNS)]
    fn create(namespace: &JsValue, tag: &JsValue) -> Drawn;
    #[wasm_bindgen(method, js_name = setAttribute)]
    fn set_text(this: &Drawn, name: &JsValue, text: &str);
    #[wasm_bindgen(method, js_name = setAttribute)]
    fn set_number(this: &Drawn, name: &JsValue, number: f64);
    #[wasm_bindgen(method, js_name = insertBefore)]
    fn insert(this: &Drawn, child: &Drawn, before: &JsValue);
}

/// Draws the outermost shape, with the elements of the one before it. Returns its element.
pub(super) fn draw(shape: &mut Shape, before: Option<Shape>) -> Node {
    let namespace = match shape.0.tag {
        "svg" => "http://www.w3.org/2000/svg",
        _ => "http://www.w3.org/1999/xhtml",
    };
    let before = before.filter(|before| is_same(before, shape));
    let node: &Node = patch(shape, before, namespace).as_ref();
    node.clone()
}

fn is_same(one: &Shape, other: &Shape) -> bool {
    one.0.key == other.0.key && is_same_name(one.0.tag, other.0.tag)
}

/// Equal names nearly always have the same address.
fn is_same_name(one: &'static str, other: &'static str) -> bool {
    std::ptr::eq(one, other) || one == other
}

fn patch<'s>(shape: &'s mut Shape, before: Option<Shape>, namespace: &'static str) -> &'s Drawn {
    let Parts { tag, attributes, text, children, element, .. } = &mut *shape.0;
    let mut before = before.unwrap_or_else(|| Shape::new(tag));
    let old = &mut *before.0;
    let drawn = old.element.take().unwrap_or_else(|| create(&known(namespace), &known(tag)));
    set_attributes(&drawn, attributes, &old.attributes);
    if *text != old.text {
        drawn.set_text_content(Some(text));
    }
    if !(children.is_empty() && old.children.is_empty()) {
        set_children(&drawn, children, std::mem::take(&mut old.children), namespace);
    }
    element.insert(drawn)
}

type Attributes = [(&'static str, Value)];

fn set_attributes(drawn: &Drawn, new: &Attributes, old: &Attributes) {
    let mut kept = 0;
    for (place, (name, value)) in new.iter().enumerate() {
        let before = match old.get(place) {
            Some((other, value)) if is_same_name(name, other) => Some(value),
            _ => find(old, name),
        };
        kept += usize::from(before.is_some());
        match *value {
            _ if before == Some(value) => {}
            // JavaScript prints tenths as `px` does.
            #[expect(clippy::cast_precision_loss, reason = "it has been a float")]
            Value::Number(it) => drawn.set_number(&known(name), rounded(it * 10.0) as f64 / 10.0),
            _ => drawn.set_text(&known(name), &value.text()),
        }
    }
    if kept < old.len() {
        for (name, _) in old.iter().filter(|(name, _)| find(new, name).is_none()) {
            // It fails only for a name that couldn't have been set.
            let _ = drawn.remove_attribute(name);
        }
    }
}

fn find<'a>(attributes: &'a Attributes, name: &str) -> Option<&'a Value> {
    attributes.iter().find(|(it, _)| *it == name).map(|(_, value)| value)
}

/// No element is ever moved, since it would lose the focus and the pointer. One that has changed its order is made anew.
fn set_children(drawn: &Drawn, new: &mut [Shape], old: Vec<Shape>, namespace: &'static str) {
    let mut old = old.into_iter();
    for child in new {
        if let Some(gone) = old.as_slice().iter().position(|it| is_same(it, child)) {
            for _ in 0..gone {
                remove(old.next());
            }
            patch(child, old.next(), namespace);
        } else {
            let next = old.as_slice().first().and_then(|next| next.0.element.as_ref());
            drawn.insert(patch(child, None, namespace), next.map_or(&JsValue::NULL, AsRef::as_ref));
        }
    }
    for gone in old {
        remove(Some(gone));
    }
}

fn remove(shape: Option<Shape>) {
    if let Some(drawn) = shape.and_then(|shape| shape.0.element) {
        drawn.remove();
    }
}

/// The name of a tag or an attribute as a JavaScript string, which is made once.
fn known(name: &'static str) -> JsValue {
    thread_local! {
        static KNOWN: RefCell<Vec<(&'static str, JsValue)>> = const { RefCell::new(Vec::new()) };
    }
    KNOWN.with_borrow_mut(|known| {
        let address = |it: &str| (it.as_ptr(), it.len());
        let found = known.binary_search_by_key(&address(name), |(it, _)| address(it));
        let place = found.unwrap_or_else(|place| {
            known.insert(place, (name, name.into()));
            place
        });
        known[place].1.clone()
    })
}
