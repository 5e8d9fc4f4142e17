//! Turns the bytes of a file into text. The tables of encodings are large, so no WebAssembly module uses this crate.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};
use fencelab::{say, text::LineIndex, wording::Lang};

/// What some bytes say in their most likely encoding.
pub struct Decoded {
    /// Has no byte order mark. Its line ends are the file's.
    pub text: String,
    /// The encoding that a byte order mark names, or else the detected one.
    pub encoding: &'static Encoding,
    /// Whether some bytes mean nothing in that encoding. The text has U+FFFD in their place.
    pub is_damaged: bool,
}

impl Decoded {
    /// The encoding's name, if it's a legacy code page such as GBK. The same bytes are valid in several of those.
    #[must_use]
    pub fn guess(&self) -> Option<&'static str> {
        let is_unicode = [UTF_8, UTF_16LE, UTF_16BE].contains(&self.encoding);
        (!is_unicode).then(|| self.encoding.name())
    }

    /// The text, if it's whole.
    ///
    /// # Errors
    /// If the bytes are no text, or a damaged one.
    pub fn undamaged(self) -> Result<String, DecodeError> {
        let Self { text, encoding, is_damaged } = self;
        if text.contains('\0') {
            return Err(DecodeError::ZeroBytes);
        }
        if is_damaged {
            let offset = text.find(char::REPLACEMENT_CHARACTER).unwrap_or(0);
            return Err(DecodeError::Damaged {
                line: LineIndex::new(&text).line_at(offset),
                encoding,
            });
        }
        Ok(text)
    }
}

/// Detects the encoding of any bytes, and decodes them.
#[must_use]
pub fn decode(bytes: &[u8]) -> Decoded {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    let detected = detector.guess(None, Utf8Detection::Allow);
    let (text, encoding, is_damaged) = detected.decode(bytes);
    Decoded { text: text.into_owned(), encoding, is_damaged }
}

/// The text in any encoding.
///
/// # Errors
/// If the bytes are no text, or a damaged one.
pub fn text(bytes: &[u8]) -> Result<String, DecodeError> {
    decode(bytes).undamaged()
}

/// The text in UTF-8, or in UTF-16 with a byte order mark. Use this for a text that's rewritten or published, where a
/// wrong guess would destroy characters unnoticed.
///
/// # Errors
/// As [`text`], and for any other encoding.
pub fn unicode_text(bytes: &[u8]) -> Result<String, DecodeError> {
    let decoded = decode(bytes);
    if decoded.guess().is_some() && !decoded.text.contains('\0') {
        let valid = bytes.utf8_chunks().next().map_or("", |chunk| chunk.valid());
        let line = LineIndex::new(valid).line_at(valid.len());
        return Err(DecodeError::Guessed { line, encoding: decoded.encoding });
    }
    decoded.undamaged()
}

/// Why some bytes aren't accepted as a text. Lines count from 1.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DecodeError {
    /// A binary file, UTF-32, or UTF-16 without a byte order mark.
    ZeroBytes,
    /// Some bytes mean nothing in the file's encoding.
    Damaged {
        /// The first line with such bytes.
        line: usize,
        /// The encoding of the rest.
        encoding: &'static Encoding,
    },
    /// The text had to be Unicode.
    Guessed {
        /// The first line that isn't UTF-8.
        line: usize,
        /// The detected encoding.
        encoding: &'static Encoding,
    },
}

impl DecodeError {
    /// The line to look at.
    #[must_use]
    pub fn line(&self) -> usize {
        match self {
            Self::ZeroBytes => 1,
            Self::Damaged { line, .. } | Self::Guessed { line, .. } => *line,
        }
    }

    /// The likely cause, and what to do about it.
    #[must_use]
    pub fn message(&self, lang: Lang) -> String {
        match self {
            Self::ZeroBytes => say!(lang,
                zh: "文件里有零字节，可能不是文本，也可能是UTF-32或不带BOM的UTF-16。请把文本存成UTF-8编码",
                en: "the file has zero bytes, so it isn't text, or it's UTF-32, or UTF-16 without a byte order mark (BOM); \
                     save the text as UTF-8"),
            Self::Damaged { line, encoding } => {
                let encoding = encoding.name();
                say!(lang,
                    zh: "文件看起来是{encoding}编码，但第{line}行不是。请检查这一行，再把文件存成UTF-8编码",
                    en: "the file seems to be {encoding}, but line {line} is not; check that line, and save the file as UTF-8")
            }
            Self::Guessed { line, encoding } => {
                let encoding = encoding.name();
                say!(lang,
                    zh: "第{line}行不是UTF-8，可能是{encoding}编码。请把文件存成UTF-8编码",
                    en: "line {line} is not UTF-8, but probably {encoding}; save the file as UTF-8")
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use encoding_rs::{BIG5, GBK, WINDOWS_1252};

    fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn utf8_and_utf16_give_the_same_text() {
        for written in ["", "lock L\n", "lock 锁\r\n甲 acquire  # 🔒\u{1b}$B\u{fffd}\r\n"] {
            let marked = format!("\u{feff}{written}");
            let little = utf16(&marked, u16::to_le_bytes);
            let big = utf16(&marked, u16::to_be_bytes);
            for bytes in [written.as_bytes(), marked.as_bytes(), &little, &big] {
                assert_eq!(unicode_text(bytes).as_deref(), Ok(written));
            }
        }
    }

    #[test]
    fn a_class_list_of_three_names_is_read() {
        for (encoding, names) in [
            (WINDOWS_1252, ["Ana Núñez", "Luis García", "María López"]),
            (WINDOWS_1252, ["Jürgen Müller", "Zoë Weiß", "João Gonçalves"]),
            (GBK, ["王建国", "李秀英", "张晓明"]),
            (BIG5, ["陳怡君", "林志明", "黃雅婷"]),
        ] {
            let list = format!("Name\r\n{}\r\n", names.join("\r\n"));
            let decoded = decode(&encoding.encode(&list).0);
            assert_eq!(decoded.guess(), Some(encoding.name()));
            assert_eq!(decoded.text, list);
        }
    }

    #[test]
    fn an_error_names_its_line_and_its_cause_in_both_languages() {
        let table: [(&[u8], usize, &str); 7] = [
            (b"lock L\r\n# \xcf\xc8\xc9\xcf\xb1\xa8", 2, "GBK"),
            (&utf16("lock L", u16::to_be_bytes), 1, "BOM"),
            (&utf16("é acquire", u16::to_le_bytes), 1, "BOM"),
            (b"\xff\xfe\0\0A\0\0\0", 1, "UTF-32"),
            (b"\xff\xfeA\0\n\0B", 2, "UTF-16LE"),
            (b"\xff\xfe\0\xd8A\0", 1, "UTF-16LE"),
            (b"\xef\xbb\xbfa\n\ncaf\xe9\n", 3, "UTF-8"),
        ];
        for (bytes, line, cause) in table {
            let error = unicode_text(bytes).expect_err("it's no Unicode text");
            assert_eq!(error.line(), line, "{bytes:?}");
            for lang in Lang::ALL {
                assert!(error.message(lang).contains(cause), "{}", error.message(lang));
            }
        }
    }
}
