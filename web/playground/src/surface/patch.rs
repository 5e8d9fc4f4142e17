//! Makes the page show a shape, by changing only what differs from the shape before it.

use fencelab_diagram::{
    layout::rounded,
    paint::shape::{Shape, ShapeData, Value},
};
use std::{cell::RefCell, ops::Range};
use wasm_bindgen::prelude::*;
use web_sys::{Element, Node};

// The same as `web_sys` has, for texts that JavaScript has already: decoding one takes longer than setting it.
#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(extends = Element, extends = Node)]
    type Drawn;
    #[wasm_bindgen(js_namespace = document, js_name = createElementNS)]
    fn create(namespace: &JsValue, tag: &JsValue) -> Drawn;
    #[wasm_bindgen(method, js_name = setAttribute)]
    fn set_text(this: &Drawn, name: &JsValue, text: &str);
    #[wasm_bindgen(method, js_name = setAttribute)]
    fn set_number(this: &Drawn, name: &JsValue, number: f64);
    #[wasm_bindgen(method, js_name = insertBefore)]
    fn insert(this: &Drawn, child: &Drawn, before: Option<&Node>);
}

/// The element that shows a shape, and one entry for each child of that shape.
pub(super) struct Elements {
    own: Drawn,
    children: Vec<Elements>,
}

impl Elements {
    pub(super) fn node(&self) -> &Node {
        self.own.as_ref()
    }

    pub(super) fn children(&self) -> &[Self] {
        &self.children
    }
}

/// Draws the outermost shape, with the elements of the one before it.
pub(super) fn draw(shape: &Shape, before: Option<(Shape, Elements)>) -> Elements {
    let namespace = match shape.data().tag {
        "svg" => "http://www.w3.org/2000/svg",
        _ => "http://www.w3.org/1999/xhtml",
    };
    match before {
        Some((old, mut elements)) if is_same(&old, shape) => {
            update(&mut elements, shape.data(), old.data(), namespace);
            elements
        }
        _ => build(shape.data(), namespace),
    }
}

fn build(shape: &ShapeData, namespace: &'static str) -> Elements {
    let own = create(&known(namespace), &known(shape.tag));
    let mut elements = Elements { own, children: Vec::with_capacity(shape.children.len()) };
    set_attributes(&elements.own, &shape.attributes, &[]);
    if !shape.text.is_empty() {
        elements.own.set_text_content(Some(&shape.text));
    }
    set_children(&mut elements, &shape.children, &[], namespace);
    elements
}

fn update(elements: &mut Elements, new: &ShapeData, old: &ShapeData, namespace: &'static str) {
    set_attributes(&elements.own, &new.attributes, &old.attributes);
    if new.text != old.text {
        elements.own.set_text_content(Some(&new.text));
    }
    set_children(elements, &new.children, &old.children, namespace);
}

/// No element is ever moved, since it would lose the focus and the pointer. One that has changed its order is made anew.
fn set_children(parent: &mut Elements, new: &[Shape], mut old: &[Shape], namespace: &'static str) {
    // The elements before `place` show new shapes, and the others show what's left of `old`.
    for (place, child) in new.iter().enumerate() {
        if let Some(gone) = old.iter().position(|candidate| is_same(candidate, child)) {
            remove(&mut parent.children, place..place + gone);
            update(&mut parent.children[place], child.data(), old[gone].data(), namespace);
            old = &old[gone + 1..];
        } else {
            let built = build(child.data(), namespace);
            let next = parent.children.get(place).map(Elements::node);
            parent.own.insert(&built.own, next);
            parent.children.insert(place, built);
        }
    }
    remove(&mut parent.children, new.len()..new.len() + old.len());
}

fn remove(siblings: &mut Vec<Elements>, places: Range<usize>) {
    if places.is_empty() {
        return;
    }
    for gone in siblings.drain(places) {
        gone.own.remove();
    }
}

fn is_same(one: &Shape, other: &Shape) -> bool {
    one.data().key == other.data().key && is_same_name(one.data().tag, other.data().tag)
}

/// Equal names nearly always have the same address.
fn is_same_name(one: &'static str, other: &'static str) -> bool {
    std::ptr::eq(one, other) || one == other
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
