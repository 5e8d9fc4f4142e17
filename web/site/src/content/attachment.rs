//! Pictures and downloads that the prose of a lesson takes from its folder.
//!
//! None of them can run a script in the site. An SVG is never published as a file, only inside an `<img>`, where browsers
//! run nothing. Whatever is published has a name and an ending that we chose, so no server takes it for a page or a program.

use crate::{
    content::{
        files::{Root, hash},
        link::{self, Target},
        prose::{Block, Prose, html},
    },
    problem::Problem,
};
use base64::{Engine, engine::general_purpose::STANDARD};
use fencelab_lesson::bilingual;
use imagesize::{ImageSize, ImageType};
use pulldown_cmark::{Event, Tag};
use std::{collections::BTreeMap, path::Path};

/// A file beside a lesson's page.
pub struct Attachment {
    /// The name that its author gave it.
    pub name: String,
    pub bytes: Vec<u8>,
    /// Of a picture, so that the text doesn't jump when it arrives.
    pub size: Option<ImageSize>,
}

/// By their paths, from the page on.
pub type Attachments = BTreeMap<String, Attachment>;

/// The folder of downloads. Browsers don't store them in advance.
pub const DOWNLOADS: &str = "downloads";

const MEGABYTE: usize = 1 << 20;
const PICTURE_BYTES_MAX: usize = 10 * MEGABYTE;
/// For an SVG, and for a question's picture, which are part of the page.
const INLINE_BYTES_MAX: usize = 2 * MEGABYTE;
const DOWNLOAD_BYTES_MAX: usize = 100 * MEGABYTE;

/// Endings that a download keeps on the server. Any other has to be text, and is published as `.txt`.
const KEPT: &str = "pdf zip gz tgz tar 7z rar doc docx ppt pptx xls xlsx odt odp ods epub png jpg jpeg gif webp mp3 m4a mp4 webm";

/// Endings of files that run their scripts when a reader opens them.
const RUN: &str = "html htm xhtml xht shtml mht mhtml hta svg svgz";

/// Reads the files that the prose shows or links to, and gives its links the addresses that they have in the site. One that
/// can't be read is reported, and its text stays.
pub fn attach(prose: &mut Prose, folder: &Path, all: &mut Attachments) -> Result<(), Problem> {
    let (root, mut problems) = (Root::new(folder.to_owned())?, Vec::new());
    for (line, event) in prose.blocks.iter_mut().flat_map(Block::events_mut) {
        // HTML often names files of the site that it was written for, and folders with such tags have always built.
        let is_html = matches!(event, Event::Start(Tag::Link { link_type, .. } | Tag::Image { link_type, .. })
            if *link_type == html::LINK_TYPE);
        let (to, address) = match event {
            Event::Start(Tag::Image { dest_url, .. }) => (picture(dest_url, &root, all), dest_url),
            Event::Start(Tag::Link { dest_url, .. }) => (linked(dest_url, &root, all), dest_url),
            _ => continue,
        };
        *address = to
            .unwrap_or_else(|problem| {
                let is_warning = problem.is_warning() || is_html || prose.indented.contains(line);
                problems.push((*line, problem.warning_if(is_warning)));
                String::new()
            })
            .into();
    }
    problems.into_iter().for_each(|(line, problem)| prose.report(line, problem));
    Ok(())
}

/// Adds the picture that a link below `root` names. Returns its address, from the page on.
pub fn picture(link: &str, root: &Root, all: &mut Attachments) -> Result<String, Problem> {
    let is_svg = ending(&link::split(link).0) == "svg";
    let most = if is_svg { INLINE_BYTES_MAX } else { PICTURE_BYTES_MAX };
    let (file, format) = read_picture(link, root, most)?;
    Ok(if format == "svg" {
        data_address(&file, format)
    } else {
        add(file, "pictures", format, all)
    })
}

/// Returns a `data:` address of the picture that a link below `folder` names.
pub fn inline_picture(link: &str, folder: &Path) -> Result<String, Problem> {
    let (file, format) = read_picture(link, &Root::new(folder.to_owned())?, INLINE_BYTES_MAX)?;
    Ok(data_address(&file, format))
}

fn data_address(picture: &Attachment, format: &str) -> String {
    let media_type = match format {
        "svg" => "svg+xml",
        "jpg" => "jpeg",
        other => other,
    };
    format!("data:image/{media_type};base64,{}", STANDARD.encode(&picture.bytes))
}

/// A picture of at most this size, and the ending of its format.
fn read_picture(
    link: &str,
    root: &Root,
    most: usize,
) -> Result<(Attachment, &'static str), Problem> {
    if link::target(link) != Target::Relative || link.starts_with("//") {
        return Err(elsewhere(link));
    }
    let (name, bytes) = read(link, root, most)?;
    let is_svg = ending(&name) == "svg" && String::from_utf8_lossy(&bytes).contains("<svg");
    let format = match imagesize::image_type(&bytes) {
        _ if is_svg => "svg",
        Ok(ImageType::Png) => "png",
        Ok(ImageType::Jpeg) => "jpg",
        Ok(ImageType::Gif) => "gif",
        Ok(ImageType::Webp) => "webp",
        Ok(ImageType::Bmp) => "bmp",
        _ => {
            return Err(Problem::new(bilingual!(
                zh: "“{name}”不是浏览器都能显示的图片：请存成PNG、JPEG、GIF、WebP或SVG",
                en: "`{name}` isn't a picture that every browser shows: save it as PNG, JPEG, GIF, WebP or SVG",
            )));
        }
    };
    let size = imagesize::blob_size(&bytes).ok();
    Ok((Attachment { name, bytes, size }, format))
}

fn linked(link: &str, root: &Root, all: &mut Attachments) -> Result<String, Problem> {
    match link::target(link) {
        Target::Computer => return Err(elsewhere(link)),
        Target::Relative if !link.starts_with("www.") => {}
        _ => return Ok(link.to_owned()),
    }
    let path = link::split(link).0;
    // `Makefile` has no ending either.
    let is_file = !path.ends_with(".md") && root.join(&path).is_file();
    if let Some(page) = link::to_page(link).filter(|_| !is_file) {
        return Ok(page);
    }
    // Notes from another tool link to their neighbours, which didn't come along.
    let is_note = ["md", "markdown", "mdx", "htm", "html"].contains(&&*ending(&path));
    if is_note
        && (path.starts_with(['/', '~']) || path.contains("..") || !root.join(&path).is_file())
    {
        return Err(Problem::new(bilingual!(
            zh: "“{path}”不是本站的页面，只保留链接的文字：请写完整的网址，或者链接到某一课",
            en: "`{path}` is no page of this site, so only the link's text stays: write its whole address, or link to a lesson",
        ))
        .warning_if(true));
    }
    let (name, bytes) = read(link, root, DOWNLOAD_BYTES_MAX)?;
    let own = ending(&name);
    let kept = KEPT.split(' ').find(|it| *it == own);
    let is_text = !bytes.contains(&0) || fencelab_decode::text(&bytes).is_ok();
    if RUN.split(' ').any(|it| it == own) || kept.is_none() && !is_text {
        return Err(Problem::new(bilingual!(
            zh: "“{name}”这类文件可能运行脚本或程序，不能发布：请压缩成.zip，或者存成PDF",
            en: "a file like `{name}` could run scripts or programs, so it isn't published: put it into a .zip, or save it as a PDF",
        )));
    }
    Ok(add(Attachment { name, bytes, size: None }, DOWNLOADS, kept.unwrap_or("txt"), all))
}

/// The name and the content of a file in the lesson's folder.
fn read(link: &str, root: &Root, most: usize) -> Result<(String, Vec<u8>), Problem> {
    let (path, _) = link::split(link);
    if path.starts_with(['/', '~']) || path.split('/').any(|name| name == "..") {
        return Err(elsewhere(link));
    }
    // Such as `.env`.
    if path.split('/').any(|name| name.starts_with('.') && name != ".") {
        return Err(Problem::new(bilingual!(
            zh: "“{path}”是隐藏文件，不能发布：请改名",
            en: "`{path}` is hidden, so it isn't published: rename it",
        )));
    }
    let bytes = root.bytes(&root.join(&path), most).map_err(|why| why.about(&path))?;
    Ok((path.rsplit('/').next().unwrap_or_default().to_owned(), bytes))
}

fn elsewhere(link: &str) -> Problem {
    // A pasted picture is its own address.
    let link: String = link.chars().take(80).collect();
    Problem::new(bilingual!(
        zh: "“{link}”不在这一课的文件夹里，页面不从别处加载文件：把文件复制进来，再写它的名字",
        en: "`{link}` isn't in this lesson's folder, and pages load nothing from elsewhere: copy the file there, and write its name",
    ))
}

fn ending(name: &str) -> String {
    name.rsplit_once('.').map(|it| it.1.to_lowercase()).unwrap_or_default()
}

/// Returns its path. That has only characters which every server, zip file and address takes as they are.
fn add(file: Attachment, folder: &str, ending: &str, all: &mut Attachments) -> String {
    let stem = file.name.split('.').next().unwrap_or_default();
    let words = stem.split(|it: char| !it.is_ascii_alphanumeric()).filter(|it| !it.is_empty());
    let stem: String = words.map(|word| format!("{word}-")).collect();
    let path = format!("{folder}/{stem:.60}{}.{ending}", hash(&file.bytes));
    all.insert(path.clone(), file);
    path
}
