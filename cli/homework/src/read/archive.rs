//! Reads a zip and the zips in it, in memory and within limits. Nothing is written to the disk.

use super::{
    content::Content,
    upload::{self, Upload},
    zip_names::CodePage,
};
use fencelab::{say, wording::Lang};
use std::io::{Cursor, Read, Seek};
use zip::ZipArchive;

/// How many zips may be around a file, the download included.
const DEPTH_MAX: usize = 4;

/// How much a zip may hold, together with the zips in it.
#[derive(Clone, Copy)]
pub struct Limit {
    pub entries: usize,
    mebibytes: u64,
}

/// For all that a class has handed in.
pub const CLASS: Limit = Limit { entries: 20_000, mebibytes: 1024 };

/// For a zip in the download. If it's beyond that, the other students are still graded.
const STUDENT: Limit = Limit { entries: 1_000, mebibytes: 64 };

/// What has been unpacked so far.
#[derive(Clone, Copy, Default)]
pub struct Used {
    entries: usize,
    bytes: u64,
}

impl Used {
    /// Counts more, or says which limit that's beyond.
    fn add(&mut self, more: Self, limit: Limit, lang: Lang) -> Result<(), String> {
        let Limit { entries, mebibytes } = limit;
        let all_entries = self.entries + more.entries;
        let all_bytes = self.bytes.saturating_add(more.bytes);
        if all_entries > entries {
            return Err(say!(lang,
                zh: "压缩包里的文件超过{entries}个，请先解压。",
                en: "The zip has more than {entries} files. Unpack it first."));
        }
        if all_bytes > mebibytes << 20 {
            return Err(say!(lang,
                zh: "压缩包太大，解压后超过{mebibytes} MiB，请先解压。",
                en: "The zip is too large: more than {mebibytes} MiB when unpacked. Unpack it first."));
        }
        *self = Self { entries: all_entries, bytes: all_bytes };
        Ok(())
    }
}

/// The files in a class's download.
///
/// # Errors
/// Says that it's damaged, locked or too large.
pub fn of_class(reader: impl Read + Seek, lang: Lang) -> Result<Vec<Upload>, String> {
    let mut used = Used::default();
    let mut archive = open(reader, &mut used, CLASS, lang)?;
    uploads(&mut archive, &[], lang, &mut |path, bytes| {
        of_student(Cursor::new(bytes), path, &mut used, lang)
    })
}

/// The files in one student's zip, which is at `path`. If it can't be read, one upload that says why.
///
/// # Errors
/// Says that the class as a whole has become too large.
pub fn of_student(
    reader: impl Read + Seek,
    path: &[String],
    used_by_class: &mut Used,
    lang: Lang,
) -> Result<Vec<Upload>, String> {
    let mut used = Used::default();
    let read = nested(reader, path, &mut used, 2, lang);
    used_by_class.add(used, CLASS, lang)?;
    let mut all = read.unwrap_or_else(|why| vec![Upload::unreadable(path.to_vec(), why)]);
    all.push(Upload::folder(path));
    Ok(all)
}

fn nested(
    reader: impl Read + Seek,
    path: &[String],
    used: &mut Used,
    depth: usize,
    lang: Lang,
) -> Result<Vec<Upload>, String> {
    if depth > DEPTH_MAX {
        return Err(say!(lang,
            zh: "压缩包套了{DEPTH_MAX}层以上，请先解压。",
            en: "Zips are nested more than {DEPTH_MAX} deep. Unpack them first."));
    }
    let mut archive = open(reader, used, STUDENT, lang)?;
    uploads(&mut archive, path, lang, &mut |path, bytes| {
        nested(Cursor::new(bytes), path, used, depth + 1, lang)
    })
}

/// Checks the sizes that a zip declares before anything is unpacked. No entry is read beyond its own.
fn open<R: Read + Seek>(
    reader: R,
    used: &mut Used,
    limit: Limit,
    lang: Lang,
) -> Result<ZipArchive<R>, String> {
    let archive = ZipArchive::new(reader).map_err(|_| damaged_message(lang))?;
    let mut declared = Used { entries: archive.len(), bytes: 0 };
    for index in 0..archive.len() {
        let entry = archive.by_index_data(index).map_err(|_| damaged_message(lang))?;
        if entry.encrypted() {
            return Err(say!(lang,
                zh: "压缩包有密码，请先解压。",
                en: "The zip has a password. Unpack it first."));
        }
        declared.bytes = declared.bytes.saturating_add(entry.size());
    }
    used.add(declared, limit, lang)?;
    Ok(archive)
}

/// Reads the zip with this path and these bytes.
type Unpack<'a> = dyn FnMut(&[String], Vec<u8>) -> Result<Vec<Upload>, String> + 'a;

fn uploads<R: Read + Seek>(
    archive: &mut ZipArchive<R>,
    folder: &[String],
    lang: Lang,
    unpack: &mut Unpack,
) -> Result<Vec<Upload>, String> {
    let code_page = CodePage::of(archive);
    let mut all = Vec::new();
    for index in 0..archive.len() {
        let entry = archive.by_index(index).map_err(|_| damaged_message(lang))?;
        let (name, name_guess) = code_page.name_of(&entry);
        let first = all.len();
        let parts = name.split(['/', '\\']).filter(|part| !["", ".", ".."].contains(part));
        let has_junk = parts.clone().any(upload::is_junk);
        let mut path = folder.to_vec();
        path.extend(parts.take_while(|part| !upload::is_junk(part)).map(str::to_owned));
        // The checksum is compared when a read reaches the end, so each one asks for a byte more.
        let size = entry.size();
        if has_junk || entry.is_dir() {
            all.push(Upload::folder(&path));
        } else if entry.is_symlink() {
            all.push(Upload::unreadable(path, upload::special_file_message(lang)));
        } else if !upload::is_zip(&name) {
            let content = Content::read(&name, entry.take(size + 1), lang)
                .map_err(|_| damaged_message(lang))?;
            all.push(Upload::new(path, content));
        } else if let Err(why) =
            Used::default().add(Used { entries: 0, bytes: size }, STUDENT, lang)
        {
            all.push(Upload::unreadable(path, why));
        } else {
            let mut bytes = Vec::new();
            entry.take(size + 1).read_to_end(&mut bytes).map_err(|_| damaged_message(lang))?;
            all.extend(unpack(&path, bytes)?);
        }
        for upload in &mut all[first..] {
            upload.name_guess = upload.name_guess.or(name_guess);
        }
    }
    Ok(all)
}

fn damaged_message(lang: Lang) -> String {
    say!(lang,
        zh: "压缩包已损坏，或者用了不支持的压缩方式。请重新下载，或者先解压。",
        en: "The zip is damaged, or uses a compression that we can't read. Download it again, or unpack it first.")
}
