//! Finds the callouts of VuePress (`::: tip`) and MkDocs (`!!! tip`), whose ends the Markdown parser can't see.
//!
//! Each gets a paragraph that opens it, in GitHub's spelling, and one that closes it. What's between them is plain Markdown.

use super::marks::Code;

/// Begins the paragraph that opens a callout.
pub const OPEN: char = '\u{10fffb}';
/// Is the paragraph that closes a callout.
pub const CLOSE: char = '\u{10fffc}';

/// A line, and its number in the file.
pub type Numbered = (usize, String);

pub fn joined(lines: &[Numbered]) -> String {
    lines.iter().map(|(_, line)| line.as_str()).collect::<Vec<_>>().join("\n")
}

/// The lines, with those paragraphs in place of the other tools' signs. Adds the numbers of MkDocs' lines to `indented`.
pub fn marked(lines: &[Numbered], indented: &mut Vec<usize>) -> Vec<Numbered> {
    let code = Code::of(&joined(lines));
    let mut out = Vec::new();
    // The indent of each `:::` that's still open.
    let mut open = Vec::new();
    let mut offset = 0;
    let mut body_end = 0;
    for (at, (number, line)) in lines.iter().enumerate() {
        let text = line.trim_start_matches([' ', '\t']);
        let indent = &line[..line.len() - text.len()];
        let is_code = code.contains(offset + indent.len());
        offset += line.len() + 1;
        let paragraph =
            |text: String| [String::new(), text, String::new()].map(|text| (*number, text));
        if at < body_end {
            continue;
        }
        if is_code {
            out.push((*number, line.clone()));
        } else if let Some(head) = vuepress_head(text) {
            open.push(indent);
            out.extend(paragraph(format!("{indent}{OPEN}{head}")));
        } else if after_colons(text) == Some("")
            && let Some(indent) = open.pop()
        {
            out.extend(paragraph(format!("{indent}{CLOSE}")));
        } else if let Some(head) = mkdocs_head(text) {
            let body = indented_body(&lines[at + 1..], indent);
            body_end = at + 1 + body.len();
            out.extend(paragraph(format!("{indent}{OPEN}{head}")));
            indented.extend(body.iter().map(|(number, _)| *number));
            out.extend(marked(&body, indented));
            out.extend(paragraph(format!("{indent}{CLOSE}")));
        } else {
            out.push((*number, line.clone()));
        }
    }
    out
}

fn after_colons(text: &str) -> Option<&str> {
    Some(text.strip_prefix(":::")?.trim_start_matches(':').trim())
}

/// `::: tip Title`, or Docusaurus' `:::tip[Title]`.
fn vuepress_head(text: &str) -> Option<String> {
    let (kind, title) = split_kind(after_colons(text)?)?;
    let title = title.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')).unwrap_or(title);
    Some(format!("[!{kind}] {title}"))
}

/// `!!! tip "Title"`. `???` is folded, and `???+` can be folded. So can a tab, `=== "Title"`.
fn mkdocs_head(text: &str) -> Option<String> {
    if let Some(title) =
        text.strip_prefix("=== \"").and_then(|rest| rest.trim_end().strip_suffix('"'))
    {
        return Some(format!("[!details]+ {title}"));
    }
    let (rest, fold) = [("!!!", ""), ("???+", "+"), ("???", "-")]
        .into_iter()
        .find_map(|(sign, fold)| Some((text.strip_prefix(sign)?, fold)))?;
    let (kind, rest) = split_kind(rest.trim())?;
    // These only say where MkDocs puts the box.
    let title = rest.trim_start_matches("inline end").trim_start_matches("inline").trim();
    let quoted = title.strip_prefix(['"', '“']).and_then(|rest| rest.strip_suffix(['"', '”']));
    Some(format!("[!{kind}]{fold} {}", quoted.unwrap_or(title)))
}

fn split_kind(text: &str) -> Option<(&str, &str)> {
    let rest =
        text.trim_start_matches(|letter: char| letter.is_ascii_alphanumeric() || letter == '-');
    let kind = &text[..text.len() - rest.len()];
    kind.starts_with(char::is_alphabetic).then_some((kind, rest.trim()))
}

/// The first lines that are indented one step further than `indent`, without that step.
fn indented_body(lines: &[Numbered], indent: &str) -> Vec<Numbered> {
    let outdented = |(number, line): &Numbered| {
        if line.trim().is_empty() {
            return Some((*number, String::new()));
        }
        let rest = line.strip_prefix(indent)?;
        let text = rest.strip_prefix("    ").or_else(|| rest.strip_prefix('\t'))?;
        Some((*number, format!("{indent}{text}")))
    };
    lines.iter().map_while(outdented).collect()
}
