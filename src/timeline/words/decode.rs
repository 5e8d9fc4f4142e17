//! Turns the bytes of a file into text, whichever editor saved it.

use super::lexer::{PieceKind, lex};
use crate::lang::{Lang, say};
use std::{error::Error, fmt};

/// Why the bytes of a file aren't a text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DecodeError {
    encoding: Encoding,
    line: u32,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Encoding {
    CodePage,
    NoByteOrderMark,
    BrokenUtf16,
    Utf32,
}

/// Decodes UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell and Notepad's "Unicode" write. The text
/// has no byte order mark. Its line ends stay as they are.
///
/// ```
/// assert_eq!(fencelab::timeline::decode(b"\xff\xfeA\0").as_deref(), Ok("A"));
/// ```
///
/// # Errors
/// For any other encoding. Guessing one could change names and values unnoticed.
pub fn decode(bytes: &[u8]) -> Result<String, DecodeError> {
    match bytes {
        [0xff, 0xfe, 0, 0, ..] | [0, 0, 0xfe, 0xff, ..] => Err(error_after("", Encoding::Utf32)),
        [0xff, 0xfe, rest @ ..] => utf16(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => utf16(rest, u16::from_be_bytes),
        [0xef, 0xbb, 0xbf, rest @ ..] | rest => utf8(rest),
    }
}

fn utf8(bytes: &[u8]) -> Result<String, DecodeError> {
    let Some(chunk) = bytes.utf8_chunks().next() else { return Ok(String::new()) };
    // ASCII in UTF-16 is valid UTF-8, with a zero on both sides of each character.
    let is_utf16 = bytes.windows(3).any(|window| matches!(window, [0, 1..=0x7f, 0]));
    match chunk.invalid() {
        [] if !is_utf16 => Ok(chunk.valid().to_owned()),
        _ if bytes.contains(&0) => Err(error_after("", Encoding::NoByteOrderMark)),
        _ => Err(error_after(chunk.valid(), Encoding::CodePage)),
    }
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, DecodeError> {
    let (pairs, odd) = bytes.as_chunks();
    let mut text = String::new();
    for c in char::decode_utf16(pairs.iter().copied().map(unit)) {
        text.push(c.map_err(|_| error_after(&text, Encoding::BrokenUtf16))?);
    }
    if odd.is_empty() { Ok(text) } else { Err(error_after(&text, Encoding::BrokenUtf16)) }
}

/// The error for what follows this much good text.
fn error_after(good: &str, encoding: Encoding) -> DecodeError {
    let ends = lex(good).iter().filter(|piece| piece.kind == PieceKind::Newline).count();
    DecodeError { encoding, line: u32::try_from(ends).unwrap_or(u32::MAX) }
}

impl DecodeError {
    /// The first line that can't be decoded, from 0.
    #[must_use]
    pub fn line(&self) -> u32 {
        self.line
    }

    /// The likely cause, and what to do about it.
    #[must_use]
    pub fn message(&self, lang: Lang) -> String {
        let line = self.line.saturating_add(1);
        match self.encoding {
            Encoding::CodePage => say!(lang,
                zh: "第{line}行不是UTF-8，可能是GBK或其他ANSI编码。请把文件存成UTF-8编码",
                en: "line {line} is not UTF-8, but probably GBK or another ANSI code page; save the file as UTF-8"),
            Encoding::NoByteOrderMark => say!(lang,
                zh: "文件里有零字节，可能是不带BOM的UTF-16。请把文件存成UTF-8编码",
                en: "the file has zero bytes, so it's probably UTF-16 without a byte order mark (BOM); save it as UTF-8"),
            Encoding::BrokenUtf16 => say!(lang,
                zh: "文件以UTF-16开头，但第{line}行不是UTF-16。请把文件存成UTF-8编码",
                en: "the file starts as UTF-16, but line {line} is not UTF-16; save the file as UTF-8"),
            Encoding::Utf32 => say!(lang,
                zh: "文件是UTF-32编码，请存成UTF-8编码",
                en: "the file is UTF-32; save it as UTF-8"),
        }
    }
}

impl fmt::Display for DecodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message(Lang::En))
    }
}

impl Error for DecodeError {}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "lock 锁\r\n甲 acquire  # 🔒\r\n";

    fn encoded(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn utf8_and_utf16_give_the_same_text() {
        let marked = format!("\u{feff}{TEXT}");
        let [little, big] =
            [u16::to_le_bytes, u16::to_be_bytes].map(|order| encoded(&marked, order));
        for bytes in [TEXT.as_bytes(), marked.as_bytes(), &little, &big] {
            assert_eq!(decode(bytes).as_deref(), Ok(TEXT));
        }
        assert_eq!(decode(b"").as_deref(), Ok(""));
        assert_eq!(decode(b"# a\0b\n").as_deref(), Ok("# a\0b\n"));
    }

    #[test]
    fn any_other_encoding_is_named() {
        let table: [(&[u8], u32, &str); 7] = [
            (b"lock L\r\n\xbc\xd7 acquire", 1, "GBK"),
            (&encoded("lock L", u16::to_le_bytes), 0, "BOM"),
            (&encoded("lock L", u16::to_be_bytes), 0, "BOM"),
            (&encoded("甲 acquire", u16::to_le_bytes), 0, "BOM"),
            (b"\xff\xfeA\0\n\0B", 1, "UTF-16"),
            (b"\xff\xfe\0\xd8A\0", 0, "UTF-16"),
            (b"\xff\xfe\0\0A\0\0\0", 0, "UTF-32"),
        ];
        for (bytes, line, encoding) in table {
            let error = decode(bytes).expect_err("it's no text");
            assert_eq!(error.line(), line, "{bytes:?}");
            for lang in Lang::ALL {
                assert!(error.message(lang).contains(encoding), "{}", error.message(lang));
            }
        }
    }
}
