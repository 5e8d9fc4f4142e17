//! Reads the files of a book: whole texts of a reasonable size, and nothing from outside its folder.

use crate::problem::Problem;
use fencelab::timeline::limits::TEXT_BYTES_MAX;
use serde::de::DeserializeOwned;
use std::{
    collections::BTreeMap,
    io::{Error, ErrorKind},
    path::{Path, PathBuf},
};

/// The folder that everything is in. In a lesson, `/…` starts here.
pub struct Root {
    path: PathBuf,
    /// The same, with all links followed.
    real: PathBuf,
}

impl Root {
    /// This folder.
    pub fn new(path: PathBuf) -> Result<Self, Problem> {
        let real = path.canonicalize().map_err(|error| unreadable(&path, &error))?;
        Ok(Self { path, real })
    }

    /// The path of a file whose name starts here.
    pub fn join(&self, name: impl AsRef<Path>) -> PathBuf {
        self.path.join(name)
    }

    /// The text of a file, whatever program has saved it: with `\n` at the ends of lines, and without a mark at its
    /// start.
    pub fn text(&self, file: &Path) -> Result<String, Problem> {
        let about = |error: Error| unreadable(file, &error);
        let real = file.canonicalize().map_err(about)?;
        if !real.starts_with(&self.real) {
            let folder = self.path.display();
            return Err(Problem::new(
                format!("this leads out of {folder}: copy the file into that folder"),
                format!("这个文件在{folder}外面：请复制到里面来"),
            )
            .at(file.display()));
        }
        let data = real.metadata().map_err(about)?;
        if !data.is_file() {
            return Err(Problem::new("this is not a file", "这不是文件").at(file.display()));
        }
        if data.len() > TEXT_BYTES_MAX as u64 {
            return Err(Problem::new(
                format!("too long: {TEXT_BYTES_MAX} bytes at most"),
                format!("太长了，最多{TEXT_BYTES_MAX}字节"),
            )
            .at(file.display()));
        }
        decoded(std::fs::read(&real).map_err(about)?)
            .map_err(|line| not_text().at(format!("{}:{line}", file.display())))
    }

    /// The contents of a TOML file.
    pub fn data<T: DeserializeOwned>(&self, file: &Path) -> Result<T, Problem> {
        parsed(file, &self.text(file)?)
    }
}

/// The contents of a TOML file with this text.
pub fn parsed<T: DeserializeOwned>(file: &Path, text: &str) -> Result<T, Problem> {
    toml::from_str(text).map_err(|error| {
        let start = error.span().map_or(0, |span| span.start);
        let line = text.get(..start).unwrap_or_default().matches('\n').count();
        // Authors don't know Rust's types.
        let why = error.message().trim_end();
        let why = why.replace("expected u32", "expected a whole number without quotes");
        let why = why.replace(
            "invalid type: map, expected a sequence",
            "two brackets are needed here: write [[quiz]], not [quiz]",
        );
        // A word processor's quotes.
        let is_curly =
            text.lines().nth(line).is_some_and(|it| it.contains(['“', '”']) && !it.contains('"'));
        let why = if is_curly { "write \"…\" instead of “…”".to_owned() } else { why };
        // What's missing in the whole file isn't missing in its first line.
        let shown = text.lines().nth(line).filter(|_| start > 0).unwrap_or_default().trim();
        let shown = match shown.char_indices().nth(SHOWN_MAX) {
            Some((end, _)) => format!(": {}…", &shown[..end]),
            None if shown.is_empty() => String::new(),
            None => format!(": {shown}"),
        };
        Problem::new(format!("{why}{shown}"), format!("TOML有误（{why}）{shown}")).at(format!(
            "{}:{}",
            file.display(),
            line + 1
        ))
    })
}

/// How much of a line is shown, in characters.
const SHOWN_MAX: usize = 60;

/// The text, or the number of the first line that isn't UTF-8.
fn decoded(bytes: Vec<u8>) -> Result<String, usize> {
    let text = String::from_utf8(bytes).map_err(|error| {
        let good = &error.as_bytes()[..error.utf8_error().valid_up_to()];
        good.iter().filter(|byte| **byte == b'\n').count() + 1
    })?;
    let text = text.strip_prefix('\u{feff}').unwrap_or(&text);
    Ok(text.replace("\r\n", "\n").replace('\r', "\n"))
}

fn not_text() -> Problem {
    Problem::new(
        "this is not UTF-8: save the file in that encoding",
        "不是UTF-8，请把文件存成UTF-8编码",
    )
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
        ErrorKind::NotFound => Problem::new(
            "there is no such file or folder: correct the name, or make it",
            "没有这个文件或文件夹：改名字，或者新建一个",
        ),
        ErrorKind::PermissionDenied => Problem::new("permission denied", "没有权限"),
        _ => error.to_string().into(),
    };
    problem.at(file.display())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_the_same_from_every_editor() {
        for bytes in ["a\nb\n", "a\r\nb\r\n", "\u{feff}a\nb\n", "a\rb\r"] {
            assert_eq!(decoded(bytes.into()).as_deref(), Ok("a\nb\n"), "{bytes:?}");
        }
        assert_eq!(decoded(b"a\ncaf\xe9\n".to_vec()), Err(2), "Latin-1");
        assert_eq!(decoded(b"\xff\xfea\0".to_vec()), Err(1), "UTF-16");
    }

    #[test]
    fn a_mistake_in_toml_is_shown_with_its_line() {
        let problem = |text: &str| match parsed::<BTreeMap<String, u32>>(Path::new("x"), text) {
            Ok(_) => String::new(),
            Err(problem) => problem.in_lang(fencelab::wording::Lang::En),
        };
        for (text, told) in [
            ("a = 1\nb = “2”\n", "instead of “…”: b = “2”"),
            ("a = 1\nb = \"2\"\n", "invalid type"),
            ("a = 1\nb\n", ": b"),
        ] {
            let problem = problem(text);
            assert!(problem.starts_with("x:2: ") && problem.contains(told), "{problem}");
        }
    }
}
