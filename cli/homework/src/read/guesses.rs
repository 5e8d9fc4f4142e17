//! Collects the files that aren't Unicode, so that the summary can say once how they were read.

use super::upload::Upload;
use crate::listing::first_few;
use fencelab::{printable::visible, say, wording::Lang};
use fencelab_files as files;
use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
};

/// For each guessed encoding, what was read in it.
#[derive(Default)]
pub struct Guesses(BTreeMap<&'static str, Vec<String>>);

impl Guesses {
    /// `guess` is `None` for a file in Unicode.
    pub fn add_file(&mut self, file: &Path, guess: Option<&'static str>) {
        self.add(files::name(file), guess);
    }

    /// The files in a folder or a zip, and their names.
    pub fn add_uploads(&mut self, download: &Path, uploads: &[Upload], lang: Lang) {
        let name = files::name(download);
        for encoding in uploads.iter().map(|upload| upload.name_guess).collect::<BTreeSet<_>>() {
            self.add(say!(lang, zh: "{name}里的文件名", en: "file names in {name}"), encoding);
        }
        for upload in uploads {
            self.add(visible(&upload.path.join("/")), upload.content.guess());
        }
    }

    fn add(&mut self, place: String, guess: Option<&'static str>) {
        if let Some(encoding) = guess {
            self.0.entry(encoding).or_default().push(place);
        }
    }

    /// One line, or nothing if all was Unicode.
    pub fn sentence(&self, lang: Lang) -> String {
        if self.0.is_empty() {
            return String::new();
        }
        let mut groups = Vec::new();
        for (encoding, places) in &self.0 {
            let places = first_few(places, lang);
            groups.push(say!(lang, zh: "{encoding}（{places}）", en: "{encoding} ({places})"));
        }
        let groups = groups.join(&say!(lang, zh: "、", en: ", "));
        say!(lang,
            zh: "不是Unicode的内容已按这些编码读取：{groups}。如果姓名是乱码，请把那个文件存成UTF-8编码，或者先解压。\n",
            en: "What isn't Unicode was read as {groups}. If names come out garbled, save that file as UTF-8, or unpack the zip first.\n")
    }
}
