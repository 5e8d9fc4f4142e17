//! Turns the HTML of an LMS's editor into the text that it shows.

const BLOCKS: [&str; 13] =
    ["blockquote", "div", "h1", "h2", "h3", "h4", "h5", "h6", "li", "p", "pre", "td", "tr"];

/// What's in these isn't shown, or is crossed out.
const HIDDEN: [&str; 6] = ["del", "s", "script", "strike", "style", "title"];

/// Whether a text is HTML.
pub fn is_html(text: &str) -> bool {
    text.trim_start().starts_with('<')
}

/// The text, with a Markdown fence around each code block.
pub fn text(html: &str) -> String {
    let mut text = String::new();
    // The element that hides the text, and how many of its kind are open.
    let mut hiding = String::new();
    let mut hidden_depth: usize = 0;
    for part in without_comments(html).split('<').skip(1) {
        let is_tag =
            part.starts_with(|sign: char| sign.is_ascii_alphabetic() || "/!?".contains(sign));
        let Some((tag, content)) = part.split_once('>').filter(|_| is_tag) else {
            if hidden_depth == 0 {
                text.extend(["<", part]);
            }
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
        let is_crossed_out = tag.contains("line-through") && name != "br";
        if hidden_depth == 0 {
            hiding = if is_crossed_out || HIDDEN.contains(&&*name) {
                name.clone()
            } else {
                String::new()
            };
        }
        if !hiding.is_empty() && name == hiding {
            hidden_depth = if tag.starts_with('/') {
                hidden_depth.saturating_sub(1)
            } else {
                hidden_depth + 1
            };
        }
        if hidden_depth == 0 {
            text.push_str(content);
        }
    }
    html_escape::decode_html_entities(&text).replace('\u{a0}', " ")
}

/// Each becomes an empty tag, since a comment may have `<` and `>`.
fn without_comments(html: &str) -> String {
    let mut parts = html.split("<!--");
    let mut rest = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        rest.extend(["<!>", part.split_once("-->").map_or("", |(_, after)| after)]);
    }
    rest
}

/// The spaces that a tag's style stands for. An editor's indent button adds 30 or 40 pixels.
fn indent(tag: &str) -> usize {
    let value = ["padding-left:", "margin-left:"].iter().find_map(|name| tag.split_once(name));
    let pixels = value.and_then(|(_, rest)| rest.split_once("px")?.0.trim().parse::<u8>().ok());
    usize::from(pixels.unwrap_or(0) / 15)
}
