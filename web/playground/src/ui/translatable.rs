//! Keeps changing text correct when the browser translates the page.
//!
//! Translators replace text nodes with their own. Yew would keep updating the old nodes, so the reader would still
//! see the translation of an old sentence; and Yew panics when it inserts something before a node that is gone.
//! Elements survive a translation. So Yew gets no text nodes: each text is set as the `textContent` of an element,
//! which replaces whatever is in there.

use std::{cell::RefCell, rc::Rc};
use wasm_bindgen::JsValue;
use yew::{
    prelude::*,
    virtual_dom::{AttributeOrProperty, Attributes, VNode, VTag},
};

/// Replaces the text nodes of a view. Every component that shows changing text returns this.
pub fn translatable(mut html: Html) -> Html {
    // Static HTML never changes.
    if cfg!(feature = "csr") {
        visit(&mut html);
    }
    html
}

fn visit(node: &mut VNode) {
    match node {
        VNode::VTag(tag) => {
            let tag = Rc::make_mut(tag);
            let Some(children) = tag.children_mut() else { return };
            if let VNode::VText(text) = children {
                let text = text.text.clone();
                *children = VNode::default();
                say(tag, &text);
            } else {
                visit(children);
            }
        }
        VNode::VList(list) => Rc::make_mut(list).iter_mut().for_each(visit),
        // A text beside elements gets an element of its own.
        VNode::VText(text) => {
            let mut span = VTag::new("span");
            say(&mut span, &text.text);
            *node = span.into();
        }
        _ => {}
    }
}

const TEXT: &str = "textContent";

/// `VTag::add_property` would make a hash map of the attributes, at every render.
fn say(tag: &mut VTag, text: &str) {
    let text = JsValue::from_str(text);
    let (keys, mut values) = match &mut tag.attributes {
        Attributes::Static(all) => {
            let keys = with_text((all.as_ptr().addr(), all.len()), &|place| all[place].0);
            (keys, all.iter().map(|(_, value)| Some(value.clone())).collect())
        }
        Attributes::Dynamic { keys, values } => {
            let keys = with_text((keys.as_ptr().addr(), keys.len()), &|place| keys[place]);
            (keys, std::mem::take(values).into_vec())
        }
        Attributes::IndexMap(_) => return tag.add_property(TEXT, text),
    };
    values.push(Some(AttributeOrProperty::Property(text)));
    tag.attributes = Attributes::Dynamic { keys, values: values.into() };
}

type Keys = &'static [&'static str];

/// The names in the static list with this address and length, and then [`TEXT`]. Yew compares attributes quickly only if
/// their names have the same address, so they are kept: once for each element in the source code.
fn with_text(list: (usize, usize), name: &dyn Fn(usize) -> &'static str) -> Keys {
    thread_local! {
        static KEPT: RefCell<Vec<((usize, usize), Keys)>> = const { RefCell::new(Vec::new()) };
    }
    KEPT.with_borrow_mut(|kept| {
        let place = kept.binary_search_by_key(&list, |(it, _)| *it).unwrap_or_else(|place| {
            let mut keys: Vec<&str> = (0..list.1).map(name).collect();
            keys.push(TEXT);
            kept.insert(place, (list, keys.leak()));
            place
        });
        kept[place].1
    })
}
