//! Turns a diagram into a standalone SVG file, for slides, for print and for programs that don't support style
//! sheets. The `fencelab` command and the page's export both call it.
//!
//! On a page, shapes get their colours and fonts from `web/styles/`. Here, every matching rule is written to the
//! shape itself, as plain attributes with plain values: some programs understand nothing else.

use super::style::{Styles, Theme};
use html_escape::encode_double_quoted_attribute as escape;
use roxmltree::{Document, Node};
use std::fmt::Write;

/// Returns the SVG file. `drawing` is the `svg` element of a diagram, from a page or from
/// [`markup`](super::markup()); `title` describes it.
///
/// # Errors
/// If `drawing` is not well-formed XML.
pub fn stand_alone(drawing: &str, title: &str, theme: Theme) -> Result<String, roxmltree::Error> {
    let document = Document::parse(drawing)?;
    let (svg, styles) = (document.root_element(), Styles::new(theme));
    let mut out = "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\"".to_owned();
    for name in ["width", "height", "viewBox"] {
        attribute(&mut out, name, svg.attribute(name).unwrap_or_default());
    }
    for (name, value) in styles.of(svg) {
        attribute(&mut out, name, value);
    }
    out += "><title>";
    out += &escape(title);
    out += "</title><rect width=\"100%\" height=\"100%\"";
    attribute(&mut out, "fill", styles.ground());
    out += "/>";
    svg.children().for_each(|child| write(&mut out, child, &styles));
    out += "</svg>\n";
    Ok(out)
}

fn write(out: &mut String, node: Node, styles: &Styles) {
    if let Some(text) = node.text().filter(|_| node.is_text()) {
        *out += &escape(text);
        return;
    }
    if !node.is_element() || styles.hide(node) {
        return;
    }
    let style = styles.of(node);
    let name = node.tag_name().name();
    let _ = write!(out, "<{name}");
    // A style rule overrides an attribute.
    let is_own = |name: &str| is_plain(name) && style.iter().all(|(it, _)| *it != name);
    for own in node.attributes().filter(|own| is_own(own.name())) {
        attribute(out, own.name(), own.value());
    }
    for (name, value) in style {
        attribute(out, name, value);
    }
    if !node.has_children() {
        *out += "/>";
        return;
    }
    *out += ">";
    node.children().for_each(|child| write(out, child, styles));
    let _ = write!(out, "</{name}>");
}

/// Whether the attribute describes the shape itself, not its role on a page.
fn is_plain(attribute: &str) -> bool {
    let page = ["class", "role", "tabindex", "style"];
    !page.contains(&attribute)
        && !["aria-", "data-", "on"].iter().any(|it| attribute.starts_with(it))
}

fn attribute(out: &mut String, name: &str, value: &str) {
    let _ = write!(out, " {name}=\"{}\"", escape(value));
}

#[cfg(test)]
mod tests {
    use super::*;

    const DRAWING: &str = "<svg class=\"fl-svg\" width=\"9\" height=\"9\" viewBox=\"0 0 9 9\" aria-label=\"x\">\
        <g class=\"fl-bar\" data-colour=\"1\"><rect x=\"1\" fill=\"url(#h)\" /><text>a &lt; b</text></g>\
        <g class=\"fl-ask\"><rect fill=\"url(#h)\" /></g>\
        <g class=\"fl-stops-part\"><circle /></g><text class=\"fl-hidden\">c</text></svg>";

    #[test]
    fn rules_become_attributes_and_what_belongs_to_the_page_is_left_out() {
        let file = stand_alone(DRAWING, "\"A\" & B", Theme::Dark).expect("it is well-formed");
        assert!(file.contains("<title>&quot;A&quot; &amp; B</title>"));
        assert!(file.contains("<rect x=\"1\" fill=\"#66d9e0\"/>"), "its worker's colour: {file}");
        assert!(file.contains(">a &lt; b</text>"));
        assert!(file.contains("<rect fill=\"url(#h)\"/>"), "what no rule sets stays: {file}");
        for part in ["class", "data-", "aria-", "circle", ">c<", "var(", "currentColor", "style"] {
            assert!(!file.contains(part), "{part}: {file}");
        }
        assert!(stand_alone("<svg", "", Theme::Light).is_err());
    }
}
