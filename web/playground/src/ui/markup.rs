//! Writes a static view as markup, without a browser and without waiting.

use html_escape::encode_double_quoted_attribute as escape;
use yew::virtual_dom::VNode;

/// Writes the elements and texts of a view without components.
pub fn write(out: &mut String, view: &VNode) {
    match view {
        VNode::VTag(tag) => {
            *out += "<";
            *out += tag.tag();
            for (name, value) in tag.attributes.iter() {
                *out += " ";
                *out += name;
                *out += "=\"";
                *out += &escape(value);
                *out += "\"";
            }
            *out += ">";
            if let Some(children) = tag.children() {
                write(out, children);
            }
            *out += "</";
            *out += tag.tag();
            *out += ">";
        }
        VNode::VText(text) => *out += &escape(&*text.text),
        VNode::VList(list) => list.iter().for_each(|view| write(out, view)),
        // A static view has none of these.
        VNode::VComp(_)
        | VNode::VPortal(_)
        | VNode::VRef(_)
        | VNode::VSuspense(_)
        | VNode::VRaw(_) => {}
    }
}

#[cfg(test)]
mod tests {
    use super::write;
    use yew::prelude::*;

    #[test]
    fn text_stays_text_and_lists_leave_no_trace() {
        let (name, texts) = ("<a \"b\" & c>", ["x", "y"]);
        let view = html! {
            <g class="fl-name" key="k"><text x="1" data-name={name}>{ name }</text>{ for texts }<line /></g>
        };
        let mut out = String::new();
        write(&mut out, &view);
        assert_eq!(
            out,
            "<g class=\"fl-name\"><text x=\"1\" data-name=\"&lt;a &quot;b&quot; &amp; c&gt;\">\
             &lt;a &quot;b&quot; &amp; c&gt;</text>xy<line></line></g>"
        );
    }
}
