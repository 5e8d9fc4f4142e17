//! Describes the elements of a drawing or a long list: what has hundreds of elements, and changes with each step of
//! a drag.
//!
//! Yew's `html!` costs a dozen allocations and several hundred bytes of download for each element, and prints every number
//! before it can be compared. A [`Shape`] keeps its numbers, and a page touches only what has changed.

use super::Target;
use crate::layout::rounded;
use std::borrow::Cow;

/// An element, with all that's in it. It is one pointer, so that a chain of calls moves little.
#[must_use]
pub struct Shape(Box<ShapeData>);

/// What a shape consists of, for those who show it.
pub struct ShapeData {
    /// The name of the element.
    pub tag: &'static str,
    /// What tells it from its siblings.
    pub key: Option<u64>,
    /// The attributes, in the order in which they were added.
    pub attributes: Vec<(&'static str, Value)>,
    /// A shape has a text or children, never both: browsers that translate a page replace its text nodes.
    pub text: Cow<'static, str>,
    /// The children, from back to front.
    pub children: Vec<Shape>,
    /// What it stands for, if it takes input.
    pub target: Option<Target>,
}

/// The value of an attribute.
#[derive(PartialEq)]
pub enum Value {
    /// Any text.
    Text(Cow<'static, str>),
    /// A length in pixels, or a whole number.
    Number(f64),
    /// A path: where it starts, and how it goes on from there.
    Path(f64, f64, &'static str),
}

impl Value {
    /// The value as an attribute spells it.
    #[must_use]
    pub fn text(&self) -> Cow<'_, str> {
        match *self {
            Self::Text(ref text) => Cow::Borrowed(text),
            Self::Number(number) => px(number).into(),
            Self::Path(x, y, way) => ["M", &px(x), " ", &px(y), way].concat().into(),
        }
    }
}

// Each of these is called from hundreds of places, and inlined it would be downloaded as often.
impl Shape {
    /// An empty element.
    #[inline(never)]
    pub fn new(tag: &'static str) -> Self {
        Self(Box::new(ShapeData {
            tag,
            key: None,
            attributes: Vec::new(),
            text: Cow::Borrowed(""),
            children: Vec::new(),
            target: None,
        }))
    }

    /// Tells it from its siblings. It keeps its element, and with that the focus and the pointer, as long as it keeps
    /// its order among them.
    #[inline(never)]
    pub fn key(mut self, key: u64) -> Self {
        self.0.key = Some(key);
        self
    }

    #[inline(never)]
    fn set(mut self, name: &'static str, value: Value) -> Self {
        // Few elements have more, and growing would copy them.
        if self.0.attributes.is_empty() {
            self.0.attributes.reserve(6);
        }
        self.0.attributes.push((name, value));
        self
    }

    /// Adds an attribute with a fixed text.
    #[inline(never)]
    pub fn word(self, name: &'static str, word: &'static str) -> Self {
        self.set(name, Value::Text(word.into()))
    }

    /// Adds an attribute.
    #[inline(never)]
    pub fn attribute(self, name: &'static str, text: String) -> Self {
        self.set(name, Value::Text(text.into()))
    }

    /// Adds a length, which is shown to a tenth of a pixel.
    #[inline(never)]
    pub fn px(self, name: &'static str, length: f64) -> Self {
        self.set(name, Value::Number(length))
    }

    /// Adds a whole number.
    pub fn number(self, name: &'static str, number: u32) -> Self {
        self.px(name, number.into())
    }

    /// Adds `true` or `false`.
    pub fn whether(self, name: &'static str, is_so: bool) -> Self {
        self.word(name, if is_so { "true" } else { "false" })
    }

    /// Sets its classes, unless there are none.
    #[inline(never)]
    pub fn class(self, class: &'static str) -> Self {
        if class.is_empty() { self } else { self.word("class", class) }
    }

    /// Hides it with a class, which keeps its element.
    pub fn shown_if(self, is_shown: bool) -> Self {
        self.class(if is_shown { "" } else { "fl-hidden" })
    }

    /// Sets its text.
    #[inline(never)]
    pub fn says(mut self, text: impl Into<Cow<'static, str>>) -> Self {
        self.0.text = text.into();
        self
    }

    /// Adds a child.
    #[inline(never)]
    pub fn with(mut self, child: Self) -> Self {
        self.0.children.push(child);
        self
    }

    /// Adds children.
    pub fn with_all(mut self, children: impl IntoIterator<Item = Self>) -> Self {
        for child in children {
            self = self.with(child);
        }
        self
    }

    /// Says what it stands for. It takes the input of everything in it, too.
    pub fn target(mut self, target: Target) -> Self {
        self.0.target = Some(target);
        self
    }

    /// Removes each shape in it, at any depth, for which `is_unwanted` holds.
    pub(super) fn prune(&mut self, is_unwanted: fn(&ShapeData) -> bool) {
        self.0.children.retain(|child| !is_unwanted(child.data()));
        for child in &mut self.0.children {
            child.prune(is_unwanted);
        }
    }

    /// Moves all its children into a group with this class.
    pub(super) fn grouped(mut self, class: &'static str) -> Self {
        let children = std::mem::take(&mut self.0.children);
        self.with(group().class(class).with_all(children))
    }

    /// What it consists of.
    #[must_use]
    pub fn data(&self) -> &ShapeData {
        &self.0
    }
}

/// An empty `g`.
#[inline(never)]
pub fn group() -> Shape {
    Shape::new("g")
}

/// A line from one point to another.
#[inline(never)]
pub fn line(x1: f64, y1: f64, x2: f64, y2: f64) -> Shape {
    Shape::new("line").px("x1", x1).px("y1", y1).px("x2", x2).px("y2", y2)
}

/// A rectangle, from its upper left corner. A hidden picture has no width, and browsers report a negative one.
#[inline(never)]
pub fn rect(x: f64, y: f64, width: f64, height: f64) -> Shape {
    Shape::new("rect").px("x", x).px("y", y).px("width", width.max(0.0)).px("height", height)
}

/// A circle around a point.
#[inline(never)]
pub fn circle(x: f64, y: f64, radius: f64) -> Shape {
    Shape::new("circle").px("cx", x).px("cy", y).px("r", radius)
}

/// The place for a text in a drawing.
#[inline(never)]
pub fn text(x: f64, y: f64) -> Shape {
    Shape::new("text").px("x", x).px("y", y)
}

/// A path that starts at a point, and goes on by relative commands.
#[inline(never)]
pub fn path(x: f64, y: f64, way: &'static str) -> Shape {
    Shape::new("path").set("d", Value::Path(x, y, way))
}

/// Formats a length for an attribute, to a tenth of a pixel. The digits are written here: the general code for
/// fractions would add a lot to the download, and `format!` is slow.
#[must_use]
pub fn px(value: f64) -> String {
    fn digits(text: &mut String, number: u64) {
        if number >= 10 {
            digits(text, number / 10);
        }
        text.push(char::from(b'0' + (number % 10) as u8));
    }
    let tenths = rounded(value * 10.0);
    let mut text = String::with_capacity(8);
    if tenths < 0 {
        text.push('-');
    }
    digits(&mut text, tenths.unsigned_abs() / 10);
    if tenths % 10 != 0 {
        text.push('.');
        digits(&mut text, tenths.unsigned_abs() % 10);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lengths_are_printed_to_a_tenth() {
        assert_eq!(
            [0.0, 12.0, 12.34, -0.06, -3.96, 719.96].map(px),
            ["0", "12", "12.3", "-0.1", "-4", "720"]
        );
    }
}
