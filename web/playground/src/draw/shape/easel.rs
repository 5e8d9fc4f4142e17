//! Shows a shape within a Yew view, and passes on to its parts what a reader does with them.

use super::{Shape, patch};
use std::{cell::RefCell, rc::Rc};
use wasm_bindgen::JsCast;
use web_sys::Node;
use yew::{
    prelude::*,
    virtual_dom::{Listener, ListenerKind, VNode},
};

/// What a reader does with a shape.
#[derive(Clone, Copy)]
pub enum Heard<'a> {
    Down(&'a PointerEvent),
    Move(&'a PointerEvent),
    Up,
    /// The shape no longer has the pointer captured.
    Lost,
    /// The browser took over the pointer, to scroll or for a gesture.
    Cancel,
    Focus,
    Blur,
    Key(&'a KeyboardEvent),
    Click(&'a MouseEvent),
}

pub(super) type Hear = Rc<dyn Fn(Heard)>;

/// Keeps the last shape that was shown, with its elements.
#[derive(Clone, Default)]
pub struct Easel(Rc<RefCell<Option<Shape>>>);

/// An easel for one place of a component's view.
#[hook]
pub fn use_easel() -> Easel {
    Easel(use_mut_ref(|| None))
}

impl Easel {
    /// Returns `wrapper`, an element without listeners, with the shape as its last child.
    ///
    /// The page changes at once. Yew puts effects and child components off to a later task when it has been busy for
    /// a frame, and the reader would see a picture that's old or empty.
    pub fn show(&self, mut wrapper: Html, mut shape: Shape) -> Html {
        let VNode::VTag(tag) = &mut wrapper else { return wrapper };
        let tag = Rc::make_mut(tag);
        if !cfg!(feature = "csr") {
            tag.add_child(shape.html());
            return wrapper;
        }
        // Meanwhile nothing is heard: removing an element may send `focusout`, which the reader didn't do.
        tag.add_child(VNode::VRef(patch::draw(&mut shape, self.0.take())));
        self.0.replace(Some(shape));
        let mut ears: Vec<Option<Rc<dyn Listener>>> = Vec::new();
        for (kind, read) in EVENTS {
            ears.push(Some(Rc::new(Ear { easel: self.clone(), kind, read })));
        }
        tag.set_listeners(ears.into());
        wrapper
    }

    /// The listeners of the shapes that this node is in, the innermost last.
    fn listeners(&self, node: Option<Node>) -> Vec<Hear> {
        let (shown, mut found) = (self.0.borrow(), Vec::new());
        let mut shapes = shown.as_slice();
        let has_it = |shape: &&Shape| {
            shape.0.element.as_ref().is_some_and(|element| element.contains(node.as_ref()))
        };
        while let Some(shape) = shapes.iter().find(has_it) {
            found.extend(shape.0.hear.clone());
            shapes = &shape.0.children;
        }
        found
    }
}

/// Makes the kind: the code that clones one has a case for each of a hundred kinds.
type Kind = fn() -> ListenerKind;
type Read = fn(&Event) -> Heard<'_>;

/// They all bubble, so the wrapper listens for every shape.
const EVENTS: [(Kind, Read); 9] = [
    (|| ListenerKind::onpointerdown, |event| Heard::Down(event.unchecked_ref())),
    (|| ListenerKind::onpointermove, |event| Heard::Move(event.unchecked_ref())),
    (|| ListenerKind::onpointerup, |_| Heard::Up),
    (|| ListenerKind::onlostpointercapture, |_| Heard::Lost),
    (|| ListenerKind::onpointercancel, |_| Heard::Cancel),
    (|| ListenerKind::onfocusin, |_| Heard::Focus),
    (|| ListenerKind::onfocusout, |_| Heard::Blur),
    (|| ListenerKind::onkeydown, |event| Heard::Key(event.unchecked_ref())),
    (|| ListenerKind::onclick, |event| Heard::Click(event.unchecked_ref())),
];

struct Ear {
    easel: Easel,
    kind: Kind,
    read: Read,
}

impl Listener for Ear {
    fn kind(&self) -> ListenerKind {
        (self.kind)()
    }

    fn handle(&self, event: Event) {
        let target = event.target().map(JsCast::unchecked_into);
        for hear in self.easel.listeners(target).iter().rev() {
            hear((self.read)(&event));
        }
    }

    fn passive(&self) -> bool {
        false
    }
}
