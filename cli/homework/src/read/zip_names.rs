//! Reads the names in a zip. Windows writes them in the system's code page, and doesn't say which one that is.

use encoding_rs::{BIG5, EUC_JP, EUC_KR, Encoding, GBK};
use std::io::{Read, Seek};
use zip::{ZipArchive, read::ZipFile};

/// The encoding of those names in one zip that aren't UTF-8.
#[derive(Clone, Copy)]
pub enum CodePage {
    Chinese(&'static Encoding),
    /// The zip format's own, which the detector doesn't know.
    Ibm437,
}

impl CodePage {
    /// One system has written all names, and one name alone is too short for the detector.
    pub fn of<R: Read + Seek>(archive: &ZipArchive<R>) -> Self {
        let mut names = Vec::new();
        for entry in (0..archive.len()).flat_map(|index| archive.by_index_data(index)) {
            if str::from_utf8(entry.name_raw()).is_err() {
                names.extend(entry.name_raw());
                names.push(b'\n');
            }
        }

        let detected = fencelab_decode::decode(&names).encoding;
        if detected == BIG5 {
            Self::Chinese(BIG5)
        } else if [GBK, EUC_KR, EUC_JP].contains(&detected) {
            // These three use the same bytes. A student's zip may have no other name than 答案.sql to tell them apart.
            Self::Chinese(GBK)
        } else {
            Self::Ibm437
        }
    }

    /// An entry's name, and the encoding that it was read in, unless that's UTF-8.
    pub fn name_of<R: Read>(self, entry: &ZipFile<R>) -> (String, Option<&'static str>) {
        // Many archivers don't say that a name is UTF-8.
        if let Ok(name) = str::from_utf8(entry.name_raw()) {
            return (name.to_owned(), None);
        }
        match self {
            Self::Chinese(encoding) => {
                (encoding.decode(entry.name_raw()).0.into_owned(), Some(encoding.name()))
            }
            Self::Ibm437 => {
                let name = entry.name().unwrap_or(String::from_utf8_lossy(entry.name_raw()));
                (name.into_owned(), Some("IBM437"))
            }
        }
    }
}
