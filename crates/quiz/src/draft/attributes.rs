//! Reads `{#id belief=ID}` at the end of a heading or an option.

use crate::{
    markdown::{
        fence::{Word, words},
        text::trimmed,
        typed::half_width,
    },
    mistake::Mistake,
};
use fencelab_lesson::{Span, bilingual};

#[derive(Default)]
pub struct Attributes {
    pub id: Option<String>,
    pub belief: Option<String>,
}

/// Takes the attributes off the end of these words. Other braces stay, as in `{1, 2}`.
pub fn take(spans: &mut Vec<Span>, line: usize) -> Result<Attributes, Mistake> {
    let mut attributes = Attributes::default();
    while let Some(inside) = take_braces(spans) {
        for word in words(&inside) {
            attributes.add(word, line)?;
        }
    }
    check_none_in(spans, line)?;
    Ok(attributes)
}

/// Attributes in the wrong place would be shown to readers, and may tell which option is wrong.
pub fn check_none_in(spans: &[Span], line: usize) -> Result<(), Mistake> {
    let has_attributes = |span: &Span| {
        let text: String =
            span.text.chars().filter(|sign| !sign.is_whitespace()).map(half_width).collect();
        !span.is_code && (text.contains("{#") || text.contains("belief="))
    };
    if !spans.iter().any(has_attributes) {
        return Ok(());
    }
    Err(Mistake::new(
        line,
        bilingual!(
            zh: "`{{#id belief=ID}}`要写在选项或标题的最后，两边的花括号都要有。要原样显示，就用反引号括起来",
            en: "`{{#id belief=ID}}` belongs at the very end of an option or a heading, with both braces. To show it as typed, put it between backticks",
        ),
    ))
}

fn take_braces(spans: &mut Vec<Span>) -> Option<String> {
    let last = spans.last_mut().filter(|span| !span.is_code)?;
    let (before, inside) = last.text.strip_suffix(['}', '｝'])?.rsplit_once(['{', '｛'])?;
    // MkDocs writes `{: #id }`.
    let inside = inside.trim_start_matches(':').trim().to_owned();
    let is_meant = inside.starts_with(['#', '＃'])
        || inside.starts_with("belief")
        || inside.contains(['=', '＝']);
    if !is_meant {
        return None;
    }

    last.text.truncate(before.len());
    *spans = trimmed(std::mem::take(spans));
    Some(inside)
}

impl Attributes {
    fn add(&mut self, Word { name, value }: Word, line: usize) -> Result<(), Mistake> {
        match (name.strip_prefix('#'), value) {
            (Some(id), None) => self.id = Some(checked_id(id, line)?),
            (None, Some(id)) if name == "belief" => self.belief = Some(checked_id(&id, line)?),
            _ => {
                return Err(Mistake::new(
                    line,
                    bilingual!(
                        zh: "不认识花括号里的`{name}`：这里只能写`{{#id belief=ID}}`。要原样显示，就用反引号括起来",
                        en: "`{name}` means nothing here: braces take `{{#id belief=ID}}`. To show them as typed, put them between backticks",
                    ),
                ));
            }
        }
        Ok(())
    }
}

fn checked_id(id: &str, line: usize) -> Result<String, Mistake> {
    let is_allowed = |sign: char| sign.is_alphanumeric() || sign == '-' || sign == '_';
    if !id.is_empty() && id.chars().all(is_allowed) {
        return Ok(id.to_owned());
    }
    Err(Mistake::new(
        line,
        bilingual!(
            zh: "“{id}”不能当id：只能用字母、数字和连字符",
            en: "“{id}” can't be an id: use letters, digits and hyphens",
        ),
    ))
}
