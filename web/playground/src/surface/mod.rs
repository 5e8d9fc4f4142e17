//! Shows a shape within a Yew view, and passes on what a reader does with its targets.

pub mod grip;
mod patch;
pub mod pointer;
pub mod viewport;

use fencelab_diagram::paint::{
    Target,
    shape::{Shape, ShapeData},
};
use patch::Elements;
use std::{cell::RefCell, rc::Rc};
use wasm_bindgen::JsCast;
use web_sys::Node;
use yew::{
    prelude::*,
    virtual_dom::{Listener, ListenerKind, VNode, VTag, VText},
};

/// What a reader does with a shape.
#[derive(Clone, Copy)]
pub enum Input<'a> {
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
    Click,
}

/// Gets each input once for each target that it happens in, the innermost first.
pub type ShapeListener = Rc<dyn Fn(Target, Input)>;

/// A place in a view that shows shapes. It keeps the last one, in order to change only what differs.
#[derive(Clone, Default)]
pub struct Surface(Rc<RefCell<Option<Shown>>>);

struct Shown {
    shape: Shape,
    elements: Elements,
    listener: Option<ShapeListener>,
}

/// A surface for one place of a component's view.
#[hook]
pub fn use_surface() -> Surface {
    Surface(use_mut_ref(|| None))
}

impl Surface {
    /// Returns `wrapper`, an element without listeners, with the shape as its last child.
    ///
    /// The page changes at once. Yew puts effects and child components off to a later task when it has been busy for
    /// a frame, and the reader would see a picture that's old or empty.
    pub fn show(&self, mut wrapper: Html, shape: Shape, listener: Option<ShapeListener>) -> Html {
        let VNode::VTag(tag) = &mut wrapper else { return wrapper };
        let tag = Rc::make_mut(tag);
        if !cfg!(feature = "csr") {
            tag.add_child(static_view(&shape));
            return wrapper;
        }

        // No input is passed on while the page changes: removing an element may send `focusout`, which the reader didn't do.
        let before = self.0.take().map(|shown| (shown.shape, shown.elements));
        let elements = patch::draw(&shape, before);
        tag.add_child(VNode::VRef(elements.node().clone()));
        self.0.replace(Some(Shown { shape, elements, listener }));

        let mut listeners: Vec<Option<Rc<dyn Listener>>> = Vec::new();
        for (kind, read) in EVENTS {
            listeners.push(Some(Rc::new(WrapperListener { surface: self.clone(), kind, read })));
        }
        tag.set_listeners(listeners.into());
        wrapper
    }

    /// The listener, and the targets that this node is in, the innermost last.
    fn receivers(&self, node: &Node) -> Option<(ShapeListener, Vec<Target>)> {
        let shown = self.0.borrow();
        let Shown { shape, elements, listener } = shown.as_ref()?;
        let mut shapes = std::slice::from_ref(shape);
        let mut siblings = std::slice::from_ref(elements);

        let mut targets = Vec::new();
        while let Some(place) = siblings.iter().position(|own| own.node().contains(Some(node))) {
            let ShapeData { target, children, .. } = shapes[place].data();
            targets.extend(*target);
            shapes = children;
            siblings = siblings[place].children();
        }
        Some((listener.clone()?, targets))
    }
}

/// A shape as a view that takes no input: for static pages, and for what never changes.
pub fn static_view(shape: &Shape) -> Html {
    let ShapeData { tag, attributes, text, children, .. } = shape.data();
    let mut tag = VTag::new(*tag);
    for (name, value) in attributes {
        tag.add_attribute(name, value.text().into_owned());
    }
    for child in children {
        tag.add_child(static_view(child));
    }
    if let Some(content) = tag.children_mut().filter(|_| !text.is_empty()) {
        *content = VText::new(text.to_string()).into();
    }
    tag.into()
}

/// Makes the kind: the code that clones one has a case for each of a hundred kinds.
type Kind = fn() -> ListenerKind;
type Read = fn(&Event) -> Input<'_>;

/// They all bubble, so the wrapper listens for every shape.
const EVENTS: [(Kind, Read); 9] = [
    (|| ListenerKind::onpointerdown, |event| Input::Down(event.unchecked_ref())),
    (|| ListenerKind::onpointermove, |event| Input::Move(event.unchecked_ref())),
    (|| ListenerKind::onpointerup, |_| Input::Up),
    (|| ListenerKind::onlostpointercapture, |_| Input::Lost),
    (|| ListenerKind::onpointercancel, |_| Input::Cancel),
    (|| ListenerKind::onfocusin, |_| Input::Focus),
    (|| ListenerKind::onfocusout, |_| Input::Blur),
    (|| ListenerKind::onkeydown, |event| Input::Key(event.unchecked_ref())),
    (|| ListenerKind::onclick, |_| Input::Click),
];

struct WrapperListener {
    surface: Surface,
    kind: Kind,
    read: Read,
}

impl Listener for WrapperListener {
    fn kind(&self) -> ListenerKind {
        (self.kind)()
    }

    fn handle(&self, event: Event) {
        let Some(node) = event.target().map(JsCast::unchecked_into::<Node>) else { return };
        // The listener may cause a render, so the surface mustn't be borrowed meanwhile.
        let Some((listener, targets)) = self.surface.receivers(&node) else { return };
        for target in targets.into_iter().rev() {
            listener(target, (self.read)(&event));
        }
    }

    fn passive(&self) -> bool {
        false
    }
}
