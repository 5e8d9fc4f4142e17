//! `new`: makes a folder of lessons with a first one, which is one Markdown file, or with a copy of one of ours.

use crate::{Answer, files};
use fencelab::wording::Lang;
use fencelab_site::{LessonCopy, copy_lesson};
use std::path::{Path, PathBuf};

/// The folder of the first lesson.
const FIRST: &str = "01-first";

/// Makes the folder. Says what to do next.
pub fn lessons(folder: &Path, lang: Lang) -> Answer {
    let text = match lang {
        Lang::Zh => include_str!("../../web/site/template/zh.md"),
        Lang::En => include_str!("../../web/site/template/en.md"),
    };
    let file = Path::new(FIRST).join(format!("{}.md", lang.as_tag()));
    let first = files::name(&folder.join(&file));
    let made = match lang {
        Lang::Zh => format!("第一课在{first}里。"),
        Lang::En => format!("Your first lesson is in {first}. "),
    };
    write(folder, FIRST, [(file, text.to_owned())], lang)
        .map_or_else(Answer::failure, |()| next(&made, folder, lang))
}

/// Adds a copy of one of our lessons to the folder. `only` is the language that was asked for.
pub fn copy(lesson: &str, folder: &Path, only: Option<Lang>, lang: Lang) -> Answer {
    let LessonCopy { id, langs, files: all, .. } = match copy_lesson(lesson, folder, only) {
        Ok(copy) => copy,
        Err(problem) => return Answer::of_problem(problem, lang),
    };
    let prose: Vec<_> = langs.iter().map(|it| format!("{}.md", it.as_tag())).collect();
    let copy = files::name(&folder.join(id));
    let mut made = match lang {
        Lang::Zh => format!(
            "副本在{copy}里，正文是{}。正文末尾的署名（CC BY 4.0）请保留。\n",
            prose.join("和")
        ),
        Lang::En => format!(
            "Your copy is in {copy}, with its text in {}. Please keep the credit at the end (CC BY 4.0).\n",
            prose.join(" and ")
        ),
    };
    if id.starts_with("teach/") {
        made += match lang {
            Lang::Zh => {
                "幻灯片由这份正文生成，图来自旁边的几课，试卷来自teach/variants.toml。在页脚点“用它来讲课”就能找到。\n"
            }
            Lang::En => {
                "The slides are made from that text, with figures from the lessons in the folder. The tests come from teach/variants.toml. \
                         On the site, both are under “Teach with it” in the footer.\n"
            }
        };
    }
    if langs.len() > 1 && only.is_none() {
        made += match lang {
            Lang::Zh => "只要中文，就删掉各课的en.md。\n",
            Lang::En => "For English alone, delete zh.md in each lesson.\n",
        };
    }
    write(folder, id, all, lang).map_or_else(Answer::failure, |()| next(&made, folder, lang))
}

/// Writes the files of a new lesson. Those outside its own folder may be there already, and then stay.
fn write(
    folder: &Path,
    id: &str,
    all: impl IntoIterator<Item = (PathBuf, String)>,
    lang: Lang,
) -> Result<(), String> {
    if folder.join(id).exists() {
        let what = match lang {
            Lang::Zh => "已经有了，请换一个文件夹",
            Lang::En => "this is there already; choose another folder",
        };
        return Err(files::about(&folder.join(id), what, lang));
    }
    for (file, text) in all.into_iter().map(|(name, text)| (folder.join(name), text)) {
        let parent = file.parent().unwrap_or(folder);
        std::fs::create_dir_all(parent)
            .map_err(|error| files::about(parent, &files::reason(&error, lang), lang))?;
        if !file.exists() {
            files::write(&file, &text, lang)?;
        }
    }
    Ok(())
}

/// Says what was made, and how to see it.
fn next(made: &str, folder: &Path, lang: Lang) -> Answer {
    let folder = files::name(folder);
    // As it was called here: it may not be on the path.
    let program = std::env::args().next().unwrap_or_else(|| "fencelab".to_owned());
    let [program, folder] = [program, folder].map(|it| match it.contains(' ') {
        true => format!("\"{it}\""),
        false => it,
    });
    let see = match lang {
        Lang::Zh => "在浏览器里看：",
        Lang::En => "To see it in a browser:",
    };
    Answer::new(format!("{made}{see}\n\n  {program} serve {folder}\n"), 0)
}
