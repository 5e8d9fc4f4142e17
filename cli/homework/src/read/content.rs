//! What a student's file holds: a text, or the reason why we can't read it.

use super::{
    blackboard,
    checksum::{StampEncoding, crc},
    docx::{self, WordDocument},
    html,
    layout::Layout,
    workbook,
};
use fencelab::{say, text::with_unix_line_ends, timeline::limits::TEXT_BYTES_MAX, wording::Lang};
use fencelab_files as files;
use std::{
    io::{self, Read},
    path::Path,
};

/// Archives that we can't unpack.
pub const OTHER_ARCHIVES: [&str; 5] = ["7z", "gz", "rar", "tar", "tgz"];

/// Documents that we can't read.
pub const DOCUMENTS: [&str; 10] =
    ["doc", "odt", "pages", "pdf", "ppt", "pptx", "rtf", "wps", "xls", "xlsx"];

pub const PICTURES: [&str; 10] =
    ["bmp", "gif", "heic", "jpeg", "jpg", "mov", "mp4", "png", "tiff", "webp"];

/// These may be larger than an answer: a whole class's list, or a document with screenshots.
const LARGE_FORMATS: [&str; 5] = ["csv", "docx", "tsv", "yaml", "yml"];
const LARGE_BYTES_MAX: usize = 64 << 20;

pub enum Body {
    /// Its lines end in `\n`.
    Text(String),
    /// Why we can't read something that may well be the answer, such as a PDF.
    Document(String),
    /// Why we can't read something that usually only comes with an answer, such as a screenshot.
    Attachment(String),
}

pub struct Content {
    pub body: Body,
    /// Changes when the student hands in something else.
    pub checksum: u32,
    /// How the checksums of its parts are made, if it's a file that isn't Unicode.
    pub stamp_encoding: Option<StampEncoding>,
    /// Whether the text is from a document that also has pictures.
    pub has_pictures: bool,
    /// How a Word document's lines were indented.
    pub layout: Layout,
    /// A Word document with the indents of its paragraph styles, if it has any.
    pub styled: Option<Box<Self>>,
    /// The bytes of a workbook. They're parsed only where a table is expected.
    pub workbook: Option<Vec<u8>>,
    /// The student's name and id, if a platform has written them above the text.
    pub sender: Option<String>,
}

impl Content {
    pub fn text(text: &str) -> Self {
        Self::new(Body::Text(text.to_owned()), text.as_bytes())
    }

    /// For a file whose bytes we haven't got.
    pub fn unreadable(why: String) -> Self {
        Self::new(Body::Document(why), &[])
    }

    fn new(body: Body, bytes: &[u8]) -> Self {
        Self {
            body,
            checksum: crc(bytes),
            stamp_encoding: None,
            has_pictures: false,
            layout: Layout::default(),
            styled: None,
            workbook: None,
            sender: None,
        }
    }

    /// Reads the file with this name.
    ///
    /// # Errors
    /// The reader's.
    pub fn read(name: &str, reader: impl Read, lang: Lang) -> io::Result<Self> {
        let extension = files::extension(Path::new(name));
        if workbook::EXTENSIONS.contains(&&*extension) {
            return Ok(Self::of_workbook(&extension, workbook::load(reader)?, lang));
        }

        let is_large = LARGE_FORMATS.contains(&&*extension);
        let size_max = if is_large { LARGE_BYTES_MAX } else { TEXT_BYTES_MAX };
        let mut bytes = Vec::new();
        reader.take(size_max as u64 + 1).read_to_end(&mut bytes)?;
        if let Some(body) = unreadable_format(&extension, &bytes, lang) {
            return Ok(Self::new(body, &bytes));
        }
        if bytes.len() > size_max {
            return Ok(Self::new(Body::Document(too_long_message(size_max, lang)), &bytes));
        }
        if extension == "docx" {
            return Ok(Self::of_docx(&bytes, lang));
        }
        Ok(Self::of_bytes(&extension, &bytes, lang))
    }

    fn of_bytes(extension: &str, bytes: &[u8], lang: Lang) -> Self {
        // A damaged character in a comment doesn't keep an answer from being graded.
        let decoded = fencelab_decode::decode(bytes);
        if decoded.text.contains('\0') || decoded.is_damaged && bytes.contains(&0) {
            let why = say!(lang,
                zh: "这不是文本文件，或者是不带BOM的UTF-16。",
                en: "This isn't a text file, or it's UTF-16 without a byte order mark (BOM).");
            return Self::new(Body::Attachment(why), bytes);
        }

        let mut content = Self::of_text_file(extension, &decoded.text);
        content.stamp_encoding = StampEncoding::of(bytes, &decoded);
        if let Some(encoding) = content.stamp_encoding {
            content.checksum = Self::of_text_file(extension, &encoding.text(bytes)).checksum;
        }
        content
    }

    fn of_workbook(extension: &str, bytes: Vec<u8>, lang: Lang) -> Self {
        let why = say!(lang,
            zh: ".{extension}文件不能当作一名学生的答案。如果它是全班的答案表，请在命令里单独写它的路径。",
            en: "A .{extension} file isn't read as one student's answer. If it's a list of the class's answers, name it by itself in the command.");
        // The stamps in existing tables cover only this much of the file.
        let content = Self::new(Body::Document(why), &bytes[..bytes.len().min(TEXT_BYTES_MAX + 1)]);
        Self { stamp_encoding: workbook::stamp_encoding(&bytes), workbook: Some(bytes), ..content }
    }

    fn of_docx(bytes: &[u8], lang: Lang) -> Self {
        let Some(document) = docx::read(bytes) else {
            let why = say!(lang,
                zh: "这个.docx文件已损坏、有密码或者太大，读不了。",
                en: "This .docx file can't be read: it's damaged, has a password, or is too large.");
            return Self::new(Body::Document(why), bytes);
        };
        Self::of_word_document(document, bytes)
    }

    fn of_word_document(document: WordDocument, bytes: &[u8]) -> Self {
        Self {
            styled: document.styled.map(|styled| Box::new(Self::of_word_document(*styled, bytes))),
            has_pictures: document.has_pictures,
            layout: document.layout,
            ..Self::new(Body::Text(document.text), bytes)
        }
    }

    fn of_text_file(extension: &str, text: &str) -> Self {
        let text = &with_unix_line_ends(text);
        match blackboard::read(text).filter(|_| extension == "txt") {
            Some(receipt) => Self { sender: Some(receipt.sender), ..Self::text(&receipt.answer) },
            None => Self::text(text),
        }
    }

    pub fn as_text(&self) -> Option<&str> {
        match &self.body {
            Body::Text(text) => Some(text),
            Body::Document(_) | Body::Attachment(_) => None,
        }
    }

    /// The encoding of a file that isn't Unicode.
    pub fn guess(&self) -> Option<&'static str> {
        self.stamp_encoding.map(StampEncoding::guess)
    }

    pub fn is_document(&self) -> bool {
        matches!(self.body, Body::Document(_))
    }

    pub fn is_empty(&self) -> bool {
        self.as_text().is_some_and(|text| text.trim().is_empty()) && !self.has_pictures
    }
}

/// `None` if files with this extension may have a text.
fn unreadable_format(extension: &str, bytes: &[u8], lang: Lang) -> Option<Body> {
    if OTHER_ARCHIVES.contains(&extension) {
        return Some(Body::Document(say!(lang,
            zh: "只能读zip压缩包，.{extension}请先解压。",
            en: "Only zip archives are read. Unpack this .{extension} file first.")));
    }
    // Platforms export typed answers as HTML under this extension.
    if extension == "doc" && html::is_html(&with_unix_line_ends(&String::from_utf8_lossy(bytes))) {
        return None;
    }
    let why = say!(lang,
        zh: "读不了.{extension}文件，需要链接、纯文本或.docx文件。",
        en: "A .{extension} file can't be read. It has to be a link, plain text or a .docx file.");
    if PICTURES.contains(&extension) {
        return Some(Body::Attachment(why));
    }
    DOCUMENTS.contains(&extension).then_some(Body::Document(why))
}

pub fn too_long_message(size_max: usize, lang: Lang) -> String {
    say!(lang,
        zh: "文件太长，最多{size_max}字节。",
        en: "The file is too long; at most {size_max} bytes.")
}

pub fn io_error_message(error: &io::Error, lang: Lang) -> String {
    let why = files::reason(error, lang);
    say!(lang, zh: "文件读不了：{why}。", en: "The file can't be read: {why}.")
}
