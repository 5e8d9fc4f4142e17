//! Reads input files, and writes output files atomically.

use fencelab::{pick, printable::visible, say, timeline::limits::TEXT_BYTES_MAX, wording::Lang};
use same_file::Handle;
#[cfg(unix)]
use std::os::unix::fs::{MetadataExt, fchown};
use std::{
    fs::{self, File},
    io::{self, ErrorKind, Read, Write},
    path::{Path, PathBuf},
};

/// What a file says.
pub struct FileText {
    /// Has the byte order mark of a UTF-8 file.
    pub text: String,
    /// The encoding that it was read in, if it isn't Unicode. The user has to be told, since that may be wrong.
    pub guess: Option<&'static str>,
}

/// The text of a file, or of standard input for `-`.
///
/// # Errors
/// Says why it can't be opened, that it's too long, or where it can't be decoded. The caller names the file.
pub fn read(file: &Path, lang: Lang) -> Result<FileText, String> {
    let bytes = bytes_or_reason(file, lang)?;
    let decoded = fencelab_decode::decode(&bytes);
    let guess = decoded.guess();
    let text = decoded.undamaged().map_err(|error| error.message(lang))?;
    Ok(FileText { text: with_mark_of(&bytes, text), guess })
}

/// Tells the user which encoding a file was read in.
pub fn about_guess(encoding: &str, lang: Lang) -> String {
    say!(lang,
        zh: "文件不是Unicode编码，已按{encoding}读取。如果出现乱码，请把它存成UTF-8编码",
        en: "the file isn't Unicode, and was read as {encoding}; if its text comes out garbled, save it as UTF-8")
}

/// The bytes of a file, or of standard input for `-`.
///
/// # Errors
/// Names the file and says why it can't be opened, or that it's too long.
pub fn bytes(file: &Path, lang: Lang) -> Result<Vec<u8>, String> {
    bytes_or_reason(file, lang).map_err(|why| about(file, &why, lang))
}

fn bytes_or_reason(file: &Path, lang: Lang) -> Result<Vec<u8>, String> {
    let read = match is_standard_input(file) {
        true => up_to_the_limit(io::stdin().lock()),
        false => File::open(file).and_then(up_to_the_limit),
    };
    let bytes = read.map_err(|error| reason(&error, lang))?;
    if bytes.len() > TEXT_BYTES_MAX {
        return Err(match lang {
            Lang::Zh => format!("文本太长，最多{TEXT_BYTES_MAX}字节"),
            Lang::En => format!("the text is too long; at most {TEXT_BYTES_MAX} bytes"),
        });
    }
    Ok(bytes)
}

/// The text in the bytes of a file that will be rewritten, so that a wrong guess at its encoding would destroy it.
///
/// # Errors
/// Names the file and its likely encoding.
pub fn unicode_text(file: &Path, bytes: &[u8], lang: Lang) -> Result<String, String> {
    let text = fencelab_decode::unicode_text(bytes);
    let text = text.map_err(|error| about(file, &error.message(lang), lang))?;
    Ok(with_mark_of(bytes, text))
}

/// Spans in JSON count the bytes of a UTF-8 file, with its byte order mark.
fn with_mark_of(bytes: &[u8], text: String) -> String {
    let mark = "\u{feff}";
    if bytes.starts_with(mark.as_bytes()) { format!("{mark}{text}") } else { text }
}

/// Reads one byte more than a timeline may have, to find out whether it's too long.
fn up_to_the_limit(from: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    from.take(TEXT_BYTES_MAX as u64 + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Replaces a file, or creates it. If anything fails, the old text is still there.
///
/// # Errors
/// Names the file and says why it can't be written.
pub fn write(file: &Path, text: &str, lang: Lang) -> Result<(), String> {
    replace(file, text).map_err(|error| {
        let why = match (error.kind(), lang) {
            (ErrorKind::NotFound, Lang::Zh) => "没有这个目录，请先创建".to_owned(),
            (ErrorKind::NotFound, Lang::En) => "there's no such folder; create it first".to_owned(),
            (ErrorKind::PermissionDenied, Lang::Zh) => {
                "没有权限写这个文件或它所在的目录".to_owned()
            }
            (ErrorKind::PermissionDenied, Lang::En) => {
                "no permission to write the file or its folder".to_owned()
            }
            _ => reason(&error, lang),
        };
        about(file, &why, lang)
    })
}

/// Writes a temporary file next to it and then renames that, so that neither a full disk nor a
/// crash leaves half a file. Another hard link to the old file keeps the old text.
fn replace(file: &Path, text: &str) -> io::Result<()> {
    // Open it to find out whether it's writable: renaming doesn't check that.
    let old = match File::options().write(true).open(file) {
        // A terminal, a pipe, `/dev/null`.
        Ok(mut old) if !old.metadata()?.is_file() => return old.write_all(text.as_bytes()),
        Ok(old) => Some(old.metadata()?),
        Err(error) if error.kind() == ErrorKind::NotFound => None,
        Err(error) => return Err(error),
    };
    let target = behind_links(file);
    let folder = target.parent().filter(|it| !it.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let mut new = tempfile::Builder::new()
        .prefix(".fencelab-")
        .make_in(folder, |path| File::create_new(path))?;
    if let Some(old) = old {
        // Only root can change the owner. For everyone else, it's nearly always the same owner.
        #[cfg(unix)]
        let _ = fchown(new.as_file(), Some(old.uid()), Some(old.gid()));
        new.as_file().set_permissions(old.permissions())?;
    }
    new.write_all(text.as_bytes())?;
    new.as_file().sync_all()?;
    new.persist(target)?;
    Ok(())
}

/// The target of a symbolic link, which may not exist yet. Returns any other path unchanged.
fn behind_links(path: &Path) -> PathBuf {
    match fs::read_link(path) {
        Ok(to) => behind_links(&path.with_file_name(to)),
        Err(_) => path.to_owned(),
    }
}

/// The reason for an error: common ones in the reader's language, others as the system reports
/// them.
pub fn reason(error: &io::Error, lang: Lang) -> String {
    let known = match error.kind() {
        ErrorKind::NotFound => pick!(lang, zh: "没有这个文件", en: "there is no such file"),
        ErrorKind::PermissionDenied => pick!(lang, zh: "没有权限", en: "permission denied"),
        ErrorKind::IsADirectory => pick!(lang,
            zh: "这是目录，不是文件",
            en: "this is a folder, not a file",
        ),
        ErrorKind::StorageFull => pick!(lang, zh: "磁盘已满", en: "the disk is full"),
        _ => return error.to_string(),
    };
    known.to_owned()
}

/// A file's name on one line, with control characters made visible.
pub fn name(file: &Path) -> String {
    visible(&file.display().to_string()).replace('\n', "␊")
}

/// A file's extension, in small letters.
pub fn extension(file: &Path) -> String {
    file.extension().unwrap_or_default().to_string_lossy().to_lowercase()
}

/// A message about a file.
pub fn about(file: &Path, what: &str, lang: Lang) -> String {
    let file = name(file);
    match lang {
        Lang::Zh => format!("fencelab：{file}：{what}\n"),
        Lang::En => format!("fencelab: {file}: {what}\n"),
    }
}

/// Whether the path is standard input: `-` or `/dev/stdin`.
pub fn is_standard_input(file: &Path) -> bool {
    file == Path::new("-") || file == Path::new("/dev/stdin")
}

/// Whether the path is standard output: `-` or `/dev/stdout`.
pub fn is_standard_output(file: &Path) -> bool {
    file == Path::new("-") || file == Path::new("/dev/stdout")
}

/// Whether writing to `output` would overwrite `input`, even if their paths differ.
pub fn is_the_same(input: &Path, output: &Path) -> bool {
    // Open regular files only: one terminal can be both, and a pipe would lose its writer.
    if !output.is_file() {
        return false;
    }
    let input = match is_standard_input(input) {
        true => Handle::stdin(),
        false if input.is_file() => Handle::from_path(input),
        false => return false,
    };
    matches!((input, Handle::from_path(output)), (Ok(input), Ok(output)) if input == output)
}
