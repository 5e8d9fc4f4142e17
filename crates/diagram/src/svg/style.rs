//! Applies the site's style sheets to a shape, with the colours of one theme.

use roxmltree::Node;
use simplecss::{AttributeOperator, Element, PseudoClass, StyleSheet};

const LIGHT: &str = include_str!("../../styles/light.css");
const DARK: &str = include_str!("../../styles/dark.css");
const SHAPES: &str = include_str!("../../styles/diagram.css");

/// The colour theme of a file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Theme {
    /// Dark text on a light background.
    Light,
    /// Light text on a dark background.
    Dark,
}

/// The classes of hidden and interactive parts, which files leave out.
const NOT_IN_FILES: [&str; 4] = ["fl-hidden", "fl-stops-part", "fl-playhead-part", "fl-snap-part"];

/// The CSS properties that are also SVG attributes.
const PROPERTIES: [&str; 12] = [
    "fill",
    "font-family",
    "font-size",
    "font-weight",
    "paint-order",
    "stroke",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "stroke-opacity",
    "stroke-width",
    "text-anchor",
];

/// The style rules, in ascending order of precedence.
pub struct Styles {
    palette: Vec<(&'static str, String)>,
    sheet: StyleSheet<'static>,
}

impl Styles {
    pub fn new(theme: Theme) -> Self {
        let dark = if theme == Theme::Dark { DARK } else { "" };
        // The first value found wins, so dark colours go before light ones.
        let palette = variables(dark).chain(variables(LIGHT)).collect();
        Self { palette, sheet: StyleSheet::parse(SHAPES) }
    }

    /// The background colour of a diagram.
    pub fn ground(&self) -> &str {
        self.value("var(--panel)")
    }

    /// Whether files leave out this shape.
    pub fn hide(&self, shape: Node) -> bool {
        let classes = shape.attribute("class").unwrap_or_default();
        classes.split_whitespace().any(|class| NOT_IN_FILES.contains(&class))
    }

    /// The properties of a shape, with all variables resolved.
    pub fn of(&self, shape: Node) -> Vec<(&str, &str)> {
        let mut style: Vec<(&str, &str)> = Vec::new();
        for rule in self.sheet.rules.iter().filter(|rule| rule.selector.matches(&Shape(shape))) {
            for it in rule.declarations.iter().filter(|it| PROPERTIES.contains(&it.name)) {
                style.retain(|(name, _)| *name != it.name);
                let value = if it.value == "currentColor" { self.colour(shape) } else { it.value };
                style.push((it.name, self.value(value)));
            }
        }
        style
    }

    /// The `color` that a shape has or inherits.
    fn colour(&self, shape: Node) -> &'static str {
        for element in shape.ancestors().filter(Node::is_element) {
            let rules =
                self.sheet.rules.iter().filter(|rule| rule.selector.matches(&Shape(element)));
            let mut declarations = rules.flat_map(|rule| &rule.declarations);
            if let Some(colour) = declarations.rfind(|declaration| declaration.name == "color") {
                return colour.value;
            }
        }
        "var(--ink)"
    }

    /// Resolves a variable.
    fn value(&self, value: &'static str) -> &str {
        let name = value.strip_prefix("var(").and_then(|rest| rest.strip_suffix(')'));
        let known = self.palette.iter().find(|(known, _)| Some(*known) == name);
        known.map_or(value, |(_, value)| value)
    }
}

/// The variables that a style sheet sets, each with its value on one line.
fn variables(styles: &'static str) -> impl Iterator<Item = (&'static str, String)> {
    let lines = styles.split([';', '{', '}']).filter_map(|it| it.split_once(':'));
    lines.map(|(name, value)| (name.trim(), value.split_whitespace().collect::<Vec<_>>().join(" ")))
}

struct Shape<'a, 'input>(Node<'a, 'input>);

impl Element for Shape<'_, '_> {
    fn parent_element(&self) -> Option<Self> {
        self.0.parent_element().map(Self)
    }

    fn prev_sibling_element(&self) -> Option<Self> {
        self.0.prev_sibling_element().map(Self)
    }

    fn has_local_name(&self, name: &str) -> bool {
        self.0.tag_name().name() == name
    }

    fn attribute_matches(&self, name: &str, operator: AttributeOperator) -> bool {
        self.0.attribute(name).is_some_and(|value| operator.matches(value))
    }

    /// `:hover` and the like never match in a file.
    fn pseudo_class_matches(&self, _: PseudoClass) -> bool {
        false
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_value_needs_a_style_sheet() {
        for styles in [Theme::Light, Theme::Dark].map(Styles::new) {
            assert!(styles.sheet.rules.len() > 50, "the rules are read");
            let declarations = styles.sheet.rules.iter().flat_map(|rule| &rule.declarations);
            for it in declarations.filter(|it| PROPERTIES.contains(&it.name)) {
                let value = styles.value(it.value);
                assert!(!value.contains("var("), "{}: {value}", it.name);
            }
        }
    }
}
