//! The checksums that tie a teacher's corrections to a student's work. Grade tables store them, so they never change.

use encoding_rs::{Encoding, GB18030, GBK, WINDOWS_1252};
use fencelab_decode::Decoded;

pub fn crc(bytes: &[u8]) -> u32 {
    let mut crc = flate2::Crc::new();
    crc.update(bytes);
    crc.sum()
}

/// How a file that isn't Unicode is read for its checksums. Nobody sees that reading, and it may be garbled. The detected
/// one won't do, because a better detector would lose corrections.
#[derive(Clone, Copy)]
pub struct StampEncoding {
    stamped: &'static Encoding,
    detected: &'static Encoding,
}

impl StampEncoding {
    /// `None` for Unicode.
    pub fn of(bytes: &[u8], decoded: &Decoded) -> Option<Self> {
        decoded.guess()?;
        let has_high_pair = bytes.windows(2).any(|pair| pair.iter().all(|byte| *byte >= 0xa1));
        let is_valid = GB18030.decode_without_bom_handling_and_without_replacement(bytes).is_some();
        let stamped = if has_high_pair && is_valid { GB18030 } else { WINDOWS_1252 };
        Some(Self { stamped, detected: decoded.encoding })
    }

    /// The name of the encoding that the file is really read in.
    pub fn guess(self) -> &'static str {
        self.detected.name()
    }

    /// The text that the checksum of these bytes covers.
    pub fn text(self, bytes: &[u8]) -> String {
        self.stamped.decode(bytes).0.into_owned()
    }

    /// The checksum of a part of the detected text, such as a cell.
    pub fn checksum_of_part(self, part: &str) -> u32 {
        // GBK is read as GB18030, but only the latter can write all that was read.
        let encoding = if self.detected == GBK { GB18030 } else { self.detected };
        crc(self.text(&encoding.encode(part).0).as_bytes())
    }
}
