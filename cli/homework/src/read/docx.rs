//! Reads the text of a Word document: a zip of XML parts, whose relationships say which has the paragraphs.

mod attributes;
mod styles;

use super::layout::{DEFAULT_TAB_TWIPS, FormattedLine, Layout, LineFormat, TWIPS_PER_SPACE};
use attributes::{attribute, is_on, length};
use quick_xml::{
    Reader,
    events::{BytesStart, Event},
};
use std::io::{Cursor, Read};
use styles::{Indent, Styles};
use zip::ZipArchive;

const XML_BYTES_MAX: u64 = 16 << 20;

/// What's in these elements isn't shown: tracked deletions, earlier formats, and a text box's copy
/// for old versions of Word.
const HIDDEN: [&str; 5] = ["del", "moveFrom", "pPrChange", "rPrChange", "Fallback"];

#[derive(Default)]
pub struct WordDocument {
    /// A line for each paragraph, without what's crossed out.
    pub text: String,
    pub has_pictures: bool,
    pub layout: Layout,
    /// The same document with the indents of its paragraph styles, if those change its text.
    pub styled: Option<Box<Self>>,
}

/// `None` if it's damaged, has a password or is too large.
pub fn read(bytes: &[u8]) -> Option<WordDocument> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).ok()?;
    let main = related_part(&mut archive, "", "/officeDocument");
    let main = main.as_deref().unwrap_or("word/document.xml");
    let tab_twips = tab_twips(&mut archive, main).unwrap_or(DEFAULT_TAB_TWIPS);
    let xml = part(&mut archive, main)?;
    let mut document = parse(&xml, tab_twips, Styles::default())?;

    if xml.contains("pStyle")
        && let Some(styles) = read_styles(&mut archive, main)
    {
        let styled = parse(&xml, tab_twips, styles)?;
        if styled.text != document.text {
            document.styled = Some(Box::new(styled));
        }
    }
    Some(document)
}

fn read_styles(archive: &mut Package, main: &str) -> Option<Styles> {
    let name = related_part(archive, main, "/styles")?;
    Styles::parse(&part(archive, &name)?)
}

type Package<'b> = ZipArchive<Cursor<&'b [u8]>>;

fn part(archive: &mut Package, name: &str) -> Option<String> {
    let entry = archive.by_name(name).ok()?;
    if entry.size() > XML_BYTES_MAX {
        return None;
    }
    let mut xml = String::new();
    entry.take(XML_BYTES_MAX + 1).read_to_string(&mut xml).ok()?;
    Some(xml)
}

/// The name of the part that `source` has this kind of relationship to. The package itself has an empty name.
fn related_part(archive: &mut Package, source: &str, kind: &str) -> Option<String> {
    let (folder, name) = source.split_at(source.rfind('/').map_or(0, |slash| slash + 1));
    let xml = part(archive, &format!("{folder}_rels/{name}.rels"))?;
    let relationship = find_element(&xml, |element| {
        attribute(element, "Type").is_some_and(|own| own.ends_with(kind))
    })?;
    let target = attribute(&relationship, "Target")?;
    Some(match target.strip_prefix('/') {
        Some(absolute) => absolute.to_owned(),
        None => format!("{folder}{}", target.trim_start_matches("./")),
    })
}

/// Tab stops are closer together in Chinese Word.
fn tab_twips(archive: &mut Package, main: &str) -> Option<usize> {
    let name = related_part(archive, main, "/settings")?;
    let xml = part(archive, &name)?;
    let setting = find_element(&xml, |element| element.local_name().as_ref() == "defaultTabStop")?;
    length(&setting, "val").filter(|twips| *twips >= TWIPS_PER_SPACE)
}

fn find_element(xml: &str, is_wanted: impl Fn(&BytesStart) -> bool) -> Option<BytesStart<'_>> {
    let mut reader = Reader::from_str(xml);
    loop {
        match reader.read_event().ok()? {
            Event::Start(element) | Event::Empty(element) if is_wanted(&element) => {
                return Some(element);
            }
            Event::Eof => return None,
            _ => {}
        }
    }
}

fn parse(xml: &str, tab_twips: usize, styles: Styles) -> Option<WordDocument> {
    let mut reader = Reader::from_str(xml);
    reader.config_mut().expand_empty_elements = true;
    let mut parser = Parser { styles, ..Parser::default() };
    loop {
        match reader.read_event().ok()? {
            Event::Start(element) if HIDDEN.contains(&element.local_name().as_ref()) => {
                reader.read_to_end(element.name()).ok()?;
            }
            Event::Start(element) => parser.open(&element),
            Event::End(element) => parser.close(element.local_name().as_ref()),
            Event::Text(text) => parser.add_text(&text),
            Event::CData(text) => parser.add_text(&text),
            Event::GeneralRef(name) => {
                parser.add_text(&html_escape::decode_html_entities(&format!("&{};", &*name)));
            }
            Event::Eof => return Some(parser.finish(tab_twips)),
            _ => {}
        }
    }
}

/// Word keeps text in runs (`r`), each with one format.
#[derive(Default)]
struct Parser {
    document: WordDocument,
    line: FormattedLine,
    styles: Styles,
    paragraph_indent: Indent,
    is_in_shown_run: bool,
    is_in_text: bool,
}

impl Parser {
    fn open(&mut self, element: &BytesStart) {
        match element.local_name().as_ref() {
            "r" => self.is_in_shown_run = true,
            "t" => self.is_in_text = true,
            "strike" | "dstrike" | "vanish" if is_on(element) => self.is_in_shown_run = false,
            "tab" => self.add_to_run("\t"),
            "br" | "cr" if self.is_in_shown_run => {
                let style = self.line.format.style.clone();
                self.begin_line(LineFormat {
                    twips: self.paragraph_indent.of_other_lines(),
                    style,
                });
            }
            "noBreakHyphen" => self.add_to_run("-"),
            "ind" => self.set_indent(Indent::of(element)),
            "pStyle" => match attribute(element, "val").and_then(|id| self.styles.indent(&id)) {
                Some(indent) => self.set_indent(indent),
                None => self.set_unmeasured(element),
            },
            "ilvl" | "tabs" => self.set_unmeasured(element),
            "blip" | "imagedata" => self.document.has_pictures = true,
            _ => {}
        }
    }

    fn set_indent(&mut self, indent: Indent) {
        self.paragraph_indent = indent.or(self.paragraph_indent);
        self.line.format.twips = self.paragraph_indent.of_first_line();
    }

    fn set_unmeasured(&mut self, element: &BytesStart) {
        let value = attribute(element, "val").unwrap_or_default();
        self.line.format.style = format!("{} {value}", element.local_name().as_ref());
    }

    fn close(&mut self, name: &str) {
        match name {
            "r" => self.is_in_shown_run = false,
            "t" => self.is_in_text = false,
            "p" => {
                self.paragraph_indent = Indent::default();
                self.begin_line(LineFormat::default());
            }
            _ => {}
        }
    }

    fn begin_line(&mut self, format: LineFormat) {
        self.document.layout.lines.push(std::mem::take(&mut self.line));
        self.line.format = format;
    }

    fn finish(mut self, tab_twips: usize) -> WordDocument {
        self.document.layout.lines.push(self.line);
        WordDocument { text: self.document.layout.text(tab_twips), ..self.document }
    }

    fn add_text(&mut self, text: &str) {
        if self.is_in_text {
            self.add_to_run(&text.replace('\u{a0}', " "));
        }
    }

    fn add_to_run(&mut self, text: &str) {
        if self.is_in_shown_run {
            self.line.text += text;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_text_is_what_word_shows_and_does_not_cross_out() {
        let xml = r#"<w:document><w:body>
            <w:p><w:pPr><w:tabs><w:tab w:pos="9"/></w:tabs></w:pPr>
              <w:r><w:t>a &lt;</w:t></w:r><w:r><w:rPr><w:strike w:val="0"/></w:rPr><w:t> b</w:t></w:r>
              <w:r><w:rPr><w:strike/></w:rPr><w:t> OR TRUE</w:t></w:r>
              <w:del><w:r><w:delText>old</w:delText></w:r></w:del>
              <w:ins><w:r><w:br/><w:tab/><w:t>&#26032;</w:t></w:r></w:ins></w:p>
            <w:p/>
            <w:p><w:pPr><w:ind w:left="420"/></w:pPr><w:r><w:t>read</w:t><a:blip/></w:r></w:p>
            </w:body></w:document>"#;
        let document = parse(xml, 420, Styles::default()).expect("it's XML");
        assert_eq!(document.text, "a < b\n  新\n\n  read\n");
        assert!(document.has_pictures);
        assert!(parse("<w:p></w:r>", 420, Styles::default()).is_none());
    }
}
