//! Decodes what students' editors and archivers write. Other commands refuse to guess an encoding, but an instructor
//! can't ask 800 students to save their files again.

use encoding_rs::{GB18030, WINDOWS_1252};
use fencelab::{timeline::DecodeError, wording::Lang};

/// The text in UTF-8, UTF-16, GBK or Windows-1252.
///
/// # Errors
/// Says why the bytes are none of these.
pub fn decode(bytes: &[u8], lang: Lang) -> Result<String, String> {
    fencelab::timeline::decode(bytes).or_else(|error: DecodeError| {
        if bytes.contains(&0) {
            return Err(error.message(lang));
        }
        Ok(chinese(bytes).unwrap_or_else(|| WINDOWS_1252.decode(bytes).0.into_owned()))
    })
}

/// The text in GBK, if it is that.
pub fn chinese(bytes: &[u8]) -> Option<String> {
    // The `ül` of Müller is valid GBK, too. But in common Chinese characters, both bytes are this high.
    let has_common_character = bytes.windows(2).any(|pair| pair.iter().all(|byte| *byte >= 0xa1));
    let text = GB18030.decode_without_bom_handling_and_without_replacement(bytes)?;
    has_common_character.then(|| text.into_owned())
}

/// A text as a browser's text field has it, which is what the page grades.
pub fn unix(text: &str) -> String {
    text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n")
}

pub fn checksum(bytes: &[u8]) -> u32 {
    let mut crc = flate2::Crc::new();
    crc.update(bytes);
    crc.sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chinese_and_western_code_pages_are_told_apart() {
        for (bytes, text) in [
            (&b"# \xcf\xc8\xc9\xcf\xb1\xa8"[..], "# 先上报"),
            (b"M\xfcller", "Müller"),
            (b"write \x93a\x94\n", "write “a”\n"),
            ("张三".as_bytes(), "张三"),
        ] {
            assert_eq!(decode(bytes, Lang::En).as_deref(), Ok(text));
        }
        assert!(decode(b"\x80\x81\0\xff", Lang::En).is_err());
    }
}
