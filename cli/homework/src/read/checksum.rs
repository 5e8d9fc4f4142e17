//! The checksums that tie a teacher's corrections to a student's work. Grade tables store them, so they never change.

use encoding_rs::{GB18030, WINDOWS_1252};
use std::borrow::Cow;

pub fn crc(bytes: &[u8]) -> u32 {
    let mut crc = flate2::Crc::new();
    crc.update(bytes);
    crc.sum()
}

/// The text that the checksum of a file covers, if that file isn't Unicode. Nobody sees this text, and it may be
/// garbled. The detected text won't do, because a better detector would lose corrections.
pub fn stamped_text(bytes: &[u8]) -> Cow<'_, str> {
    let has_high_pair = bytes.windows(2).any(|pair| pair.iter().all(|byte| *byte >= 0xa1));
    match GB18030.decode_without_bom_handling_and_without_replacement(bytes) {
        Some(text) if has_high_pair => text,
        _ => WINDOWS_1252.decode(bytes).0,
    }
}
