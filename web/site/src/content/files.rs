//! Reads the files of a book: whole texts of a reasonable size, and nothing from outside its folder.

use crate::{
    content::{course, toml_file},
    problem::Problem,
};
use fencelab::{text::with_unix_line_ends, timeline::limits::TEXT_BYTES_MAX};
use fencelab_decode::{DecodeError, unicode_text};
use fencelab_lesson::{Words, bilingual};
use serde::de::DeserializeOwned;
use sha2::{Digest, Sha256};
use std::{
    collections::{BTreeMap, BTreeSet},
    io::{Error, ErrorKind},
    path::{Path, PathBuf},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

/// The folder that everything is in. In a lesson, `/…` starts here.
#[derive(Clone)]
pub struct Root {
    path: PathBuf,
    /// The same, with all links followed. `None` if it isn't on the disk.
    real: Option<PathBuf>,
    /// Whether a file that's missing here comes from this project's course, as a copy of one of its lessons needs it.
    borrows: bool,
    /// The files on the disk that it or a clone of it has read, with all links followed.
    read_files: Arc<Mutex<BTreeSet<PathBuf>>>,
}

impl Root {
    /// This folder.
    pub fn new(path: PathBuf) -> Result<Self, Problem> {
        let real = path.canonicalize().map_err(|error| unreadable(&path, &error))?;
        Ok(Self { path, real: Some(real), borrows: false, read_files: Arc::default() })
    }

    /// This project's repository, as far as the program contains it.
    pub fn course() -> Self {
        Self { path: PathBuf::new(), real: None, borrows: true, read_files: Arc::default() }
    }

    /// With the course's files behind its own.
    pub fn borrowing(self) -> Self {
        Self { borrows: true, ..self }
    }

    /// With only its own files.
    pub fn alone(&self) -> Self {
        Self { borrows: false, ..self.clone() }
    }

    /// The path of a file whose name starts here.
    pub fn join(&self, name: impl AsRef<Path>) -> PathBuf {
        self.path.join(name)
    }

    /// The path in the course that stands in for this one.
    fn borrowed<'a>(&self, path: &'a Path) -> Option<&'a Path> {
        let is_own = self.real.is_some() && path.exists();
        path.strip_prefix(&self.path).ok().filter(|_| self.borrows && !is_own)
    }

    pub fn has(&self, file: &Path) -> bool {
        self.borrowed(file).map_or_else(|| file.is_file(), |it| course::text(it).is_some())
    }

    /// What is in a folder, in the order that people expect: 1, 2, 10. Nothing if there's no such folder. Editors and macOS
    /// leave hidden copies, which don't count.
    pub fn list(&self, folder: &Path) -> Result<Vec<PathBuf>, Problem> {
        let mut paths: Vec<PathBuf> = match self.borrowed(folder) {
            Some(ours) => course::names(ours).iter().map(|name| folder.join(name)).collect(),
            None if !folder.is_dir() => Vec::new(),
            None => {
                let entries =
                    std::fs::read_dir(folder).map_err(|error| unreadable(folder, &error))?;
                entries.flatten().map(|entry| entry.path()).collect()
            }
        };
        paths.retain(|path| !name_of(path).starts_with('.'));
        paths.sort_by_cached_key(|path| (by_numbers(&name_of(path)), path.clone()));
        Ok(paths)
    }

    /// The text of a file, whatever program has saved it: with `\n` at the ends of lines, and without a mark at its
    /// start.
    pub fn text(&self, file: &Path) -> Result<String, Problem> {
        if let Some(text) = self.borrowed(file).and_then(course::text) {
            return Ok(text.to_owned());
        }
        decoded(&self.bytes(file, TEXT_BYTES_MAX)?).map_err(|error| {
            Problem::new(Words::of(|lang| error.message(lang))).at(format!(
                "{}:{}",
                file.display(),
                error.line()
            ))
        })
    }

    /// The content of a file of at most this size.
    pub fn bytes(&self, file: &Path, most: usize) -> Result<Vec<u8>, Problem> {
        let about = |error: Error| unreadable(file, &error);
        let real = file
            .canonicalize()
            .map_err(|error| misspelled(file).unwrap_or_else(|| about(error)))?;
        if !self.real.as_ref().is_some_and(|own| real.starts_with(own)) {
            let folder = self.path.display();
            return Err(Problem::new(bilingual!(
                zh: "这个文件在{folder}外面：请复制到里面来",
                en: "this leads out of {folder}: copy the file into that folder",
            ))
            .at(file.display()));
        }
        let data = real.metadata().map_err(about)?;
        if !data.is_file() {
            return Err(Problem::new(bilingual!(zh: "这不是文件", en: "this is not a file"))
                .at(file.display()));
        }
        if data.len() > most as u64 {
            let most = most >> 20;
            return Err(Problem::new(bilingual!(
                zh: "太大了，最多{most}MB",
                en: "too long: {most} MB at most",
            ))
            .at(file.display()));
        }
        self.read_files().insert(real.clone());
        std::fs::read(&real).map_err(about)
    }

    /// The files that have been read so far, with all links followed.
    pub fn read_files(&self) -> MutexGuard<'_, BTreeSet<PathBuf>> {
        self.read_files.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The contents of a TOML file.
    pub fn data<T: DeserializeOwned>(&self, file: &Path) -> Result<T, Problem> {
        toml_file::parse(file, &self.text(file)?)
    }

    /// The contents of a TOML file that a small site may not have.
    pub fn optional<T: DeserializeOwned>(&self, file: &Path) -> Result<Option<T>, Problem> {
        if self.has(file) { self.data(file).map(Some) } else { Ok(None) }
    }
}

/// The last part of a path.
pub fn name_of(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

/// A name whose numbers all have the same width.
fn by_numbers(name: &str) -> String {
    let pieces =
        name.as_bytes().chunk_by(|one, other| one.is_ascii_digit() == other.is_ascii_digit());
    let wide = |piece: &[u8]| match String::from_utf8_lossy(piece) {
        digits if piece[0].is_ascii_digit() => format!("{digits:0>20}"),
        text => text.into_owned(),
    };
    pieces.map(wide).collect()
}

/// Names a file whose name differs from a missing one's only in case, which Windows and macOS ignore, or in a second
/// ending, which they hide.
pub fn misspelled(missing: &Path) -> Option<Problem> {
    let wanted = name_of(missing);
    let mut names =
        std::fs::read_dir(missing.parent()?).ok()?.flatten().map(|it| name_of(&it.path()));
    let small = wanted.to_lowercase();
    let found = names.find(|name| {
        let (name, is_other) = (name.to_lowercase(), *name != wanted);
        is_other && (name == small || name.rsplit_once('.').is_some_and(|it| it.0 == small))
    })?;
    let problem = Problem::new(bilingual!(
        zh: "没有这个文件，倒是有“{found}”：把它改名为“{wanted}”",
        en: "there is no such file, but there's `{found}`: rename that to `{wanted}`",
    ));
    Some(problem.at(missing.display()))
}

fn decoded(bytes: &[u8]) -> Result<String, DecodeError> {
    Ok(with_unix_line_ends(&unicode_text(bytes)?))
}

/// Number of bytes kept of each hash: enough to tell versions of a file apart.
const HASH_BYTES: usize = 8;

/// The start of the SHA-256 of these bytes, in hex.
pub fn hash(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().take(HASH_BYTES).map(|byte| format!("{byte:02x}")).collect()
}

/// Every file below a folder, by its path there: `en/index.html`.
pub fn all(folder: &Path) -> Result<BTreeMap<String, Vec<u8>>, Problem> {
    let mut files = BTreeMap::new();
    collect(folder, "", &mut files)?;
    Ok(files)
}

fn collect(
    folder: &Path,
    name: &str,
    files: &mut BTreeMap<String, Vec<u8>>,
) -> Result<(), Problem> {
    for entry in std::fs::read_dir(folder).map_err(|error| unreadable(folder, &error))?.flatten() {
        let (path, own) = (entry.path(), entry.file_name());
        let name = format!("{name}{}", own.to_string_lossy());
        if path.is_dir() {
            collect(&path, &format!("{name}/"), files)?;
        } else {
            files.insert(name, std::fs::read(&path).map_err(|error| unreadable(&path, &error))?);
        }
    }
    Ok(())
}

/// Why a file can't be read: what happens often in words, anything else as the system says it.
pub fn unreadable(file: &Path, error: &Error) -> Problem {
    let problem = match error.kind() {
        ErrorKind::NotFound => Problem::new(bilingual!(
            zh: "没有这个文件或文件夹：改名字，或者新建一个",
            en: "there is no such file or folder: correct the name, or make it",
        )),
        ErrorKind::PermissionDenied => {
            Problem::new(bilingual!(zh: "没有权限", en: "permission denied"))
        }
        _ => error.to_string().into(),
    };
    problem.at(file.display())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_the_same_from_every_editor() {
        for bytes in [
            &b"a\nb\n"[..],
            b"a\r\nb\r\n",
            b"\xef\xbb\xbfa\nb\n",
            b"a\rb\r",
            b"\xff\xfea\0\r\0\n\0b\0\n\0",
        ] {
            assert_eq!(decoded(bytes).as_deref(), Ok("a\nb\n"), "{bytes:?}");
        }
        assert_eq!(decoded(b"a\ncaf\xe9\n").map_err(|it| it.line()), Err(2), "Latin-1");
    }

    #[test]
    fn names_are_in_the_order_of_their_numbers() {
        let mut names = ["10-a", "2-b", "02-a", "1-10", "1-9", "周10", "周2"];
        names.sort_by_key(|it| by_numbers(it));
        assert_eq!(names, ["1-9", "1-10", "02-a", "2-b", "10-a", "周2", "周10"]);
    }
}
