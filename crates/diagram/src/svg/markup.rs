//! Writes shapes as markup.

use crate::paint::shape::{Shape, ShapeData};
use html_escape::encode_double_quoted_attribute as escape;

/// The elements of a shape, with the classes of `crates/diagram/styles/diagram.css`.
#[must_use]
pub fn markup(shape: &Shape) -> String {
    let mut out = String::new();
    write(&mut out, shape);
    out
}

fn write(out: &mut String, shape: &Shape) {
    let ShapeData { tag, attributes, text, children, .. } = shape.data();
    *out += &format!("<{tag}");
    for (place, (name, value)) in attributes.iter().enumerate() {
        // As on a page, the last value of an attribute counts. XML would refuse to have it twice.
        let is_replaced = attributes[place + 1..].iter().any(|(later, _)| later == name);
        if !is_replaced {
            *out += &format!(" {name}=\"{}\"", escape(&value.text()));
        }
    }
    *out += ">";

    *out += &escape(text);
    for child in children {
        write(out, child);
    }
    *out += &format!("</{tag}>");
}

#[cfg(test)]
mod tests {
    use super::markup;
    use crate::paint::shape::{group, path, text};

    #[test]
    fn everything_is_written_in_order() {
        let label = text(1.04, -2.0).shown_if(true).says("a < b");
        let shape = group().key(1).class("fl-mark").with(path(0.25, 3.0, "h4")).with(label);
        assert_eq!(
            markup(&shape),
            r#"<g class="fl-mark"><path d="M0.3 3h4"></path><text x="1" y="-2">a &lt; b</text></g>"#
        );
    }

    #[test]
    fn text_stays_text() {
        let name = "<a \"b\" & c>";
        let escaped = "&lt;a &quot;b&quot; &amp; c&gt;";
        let shape = group().word("data-name", name).says(name);
        assert_eq!(markup(&shape), format!("<g data-name=\"{escaped}\">{escaped}</g>"));
    }

    #[test]
    fn the_last_value_of_an_attribute_counts() {
        let shape = group().class("fl-mark").shown_if(false);
        assert_eq!(markup(&shape), r#"<g class="fl-hidden"></g>"#);
    }
}
