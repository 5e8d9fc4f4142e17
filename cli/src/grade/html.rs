//! Turns the HTML of an LMS's editor into the text that it shows.

const BLOCKS: [&str; 12] =
    ["blockquote", "div", "h1", "h2", "h3", "h4", "h5", "h6", "li", "p", "pre", "tr"];

/// Whether a text is HTML.
pub fn is_html(text: &str) -> bool {
    text.trim_start().starts_with('<')
}

/// The text, with a Markdown fence around each code block.
pub fn text(html: &str) -> String {
    let mut text = String::new();
    for part in html.split('<').skip(1) {
        let is_tag = part.starts_with(|it: char| it.is_ascii_alphabetic() || "/!?".contains(it));
        let Some((tag, content)) = part.split_once('>').filter(|_| is_tag) else {
            text.extend(["<", part]);
            continue;
        };
        let name = tag.split_whitespace().next().unwrap_or_default().trim_matches('/');
        let name = name.to_ascii_lowercase();
        if name == "br" || BLOCKS.contains(&&*name) && !text.is_empty() && !text.ends_with('\n') {
            text.push('\n');
        }
        // Canvas puts a heading above the answer, whose words could be anything.
        let mark = match &*name {
            "pre" => "```\n",
            "h1" if tag.starts_with('/') => "```\n",
            _ => "",
        };
        text.push_str(mark);
        text.push_str(&" ".repeat(indent(tag)));
        if tag.starts_with('/') || !["title", "style", "script"].contains(&&*name) {
            text.push_str(content);
        }
    }
    html_escape::decode_html_entities(&text).replace('\u{a0}', " ")
}

/// The spaces that a tag's style stands for. An editor's indent button adds 30 or 40 pixels.
fn indent(tag: &str) -> usize {
    let value = ["padding-left:", "margin-left:"].iter().find_map(|name| tag.split_once(name));
    let pixels = value.and_then(|(_, rest)| rest.split_once("px")?.0.trim().parse::<u8>().ok());
    usize::from(pixels.unwrap_or(0) / 15)
}
