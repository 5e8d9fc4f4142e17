//! Turns Markdown into HTML.

use crate::{
    content::prose::{OPTIONS, is_link},
    render::code,
};
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd, html};

/// Converts Markdown to HTML. HTML in it is shown as text. Headings are numbered throughout a page,
/// `s1`, `s2`, …, so that both languages have the same anchors.
pub fn to_html(markdown: &str, headings: &mut usize) -> String {
    // Whether this is the text of a link that isn't one.
    let mut is_text = false;
    // Of the block of code that this is in.
    let mut language = None;
    let is_chinese = is_chinese(markdown);
    let events = Parser::new_ext(markdown, OPTIONS).flat_map(|event| match event {
        Event::Html(text) | Event::InlineHtml(text) => vec![Event::Text(text)],
        Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(ref name))) => {
            language = Some(name.clone());
            vec![event]
        }
        Event::End(TagEnd::CodeBlock) => {
            language = None;
            vec![event]
        }
        Event::Text(ref text) => match &language {
            Some(language) => {
                vec![Event::Html(code::marked(text, language).into_string().into())]
            }
            None => vec![event],
        },
        Event::SoftBreak if is_chinese => vec![Event::Text("".into())],
        Event::Start(Tag::Link { ref dest_url, .. }) => {
            is_text = !is_link(dest_url);
            if is_text { Vec::new() } else { vec![event] }
        }
        Event::End(TagEnd::Link) if std::mem::take(&mut is_text) => Vec::new(),
        // Pages load nothing from elsewhere, so what's left of a picture is its description.
        Event::Start(Tag::Image { .. }) | Event::End(TagEnd::Image) => Vec::new(),
        // On a phone, a wide table may have to scroll by itself, also by keyboard.
        Event::Start(Tag::Table(_)) => {
            vec![Event::Html("<div class=\"wide table\" tabindex=\"0\">".into()), event]
        }
        Event::End(TagEnd::Table) => vec![event, Event::Html("</div>".into())],
        Event::Start(Tag::Heading { level, classes, attrs, .. }) => {
            *headings += 1;
            let id = Some(format!("s{headings}").into());
            vec![Event::Start(Tag::Heading { level, id, classes, attrs })]
        }
        other => vec![other],
    });
    let mut out = String::new();
    html::push_html(&mut out, events);
    // Browsers that translate the page leave code unchanged. Text can't contain `<`.
    out.replace("<code", "<code translate=\"no\"")
}

/// Whether this is Chinese prose, where a line break isn't a space.
fn is_chinese(markdown: &str) -> bool {
    markdown.chars().filter(|c| ('\u{4e00}'..='\u{9fff}').contains(c)).count() > markdown.len() / 20
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn html_in_the_prose_is_text() {
        let html = to_html("a <script>alert(1)</script>\n\n<img src=x onerror=y>\n", &mut 0);
        assert!(!html.contains("<script") && !html.contains("<img"), "{html}");
        assert!(html.contains("&lt;script&gt;"));
    }

    #[test]
    fn what_a_browser_would_run_is_no_link() {
        for url in [
            "javascript:alert(1)",
            " java\tscript:alert(1)",
            "JavaScript&colon;alert(1)",
            "data:text/html,x",
        ] {
            let html =
                to_html(&format!("[a](<{url}>) b <javascript:alert(1)> ![c](d.png)"), &mut 0);
            assert!(
                html.starts_with("<p>a b ") && !html.contains("<a") && !html.contains("<img"),
                "{html}"
            );
        }
        let html = to_html("[a](https://a.example/?b:c) [d](../e/#f)", &mut 0);
        assert_eq!(html.matches("<a href").count(), 2, "{html}");
    }

    #[test]
    fn headings_are_numbered_through_a_page() {
        let mut headings = 1;
        let html = to_html("## a\n\nb\n\n## c\n", &mut headings);
        assert!(html.contains("<h2 id=\"s2\">a") && html.contains("<h2 id=\"s3\">c"), "{html}");
    }
}
