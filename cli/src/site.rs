//! `serve` and `build`: lessons as a site.

use crate::{Answer, UNMET, check::list, files};
use fencelab::{printable::visible, wording::Lang};
use fencelab_server::{changes, start};
use fencelab_site::{Author, Bundle, Place, Plan, Problem};
use std::{io::Write, path::Path, thread::sleep, time::Duration};

/// The files that pages load, by name. There are none unless `cargo xtask release` has built this command.
static BUNDLE: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/bundle.rs"));

/// A port that hardly anything else uses, and that needs no rights.
const OTHER_PORT: u16 = 8474;

/// Checks lessons and writes the site. Without `output`, it goes to a folder beside them.
pub fn build(lessons: &Path, output: Option<&Path>, base: &str, lang: Lang) -> Answer {
    let out = output.map_or_else(|| lessons.join("site"), Path::to_owned);
    let plan = match plan(lessons, base, false) {
        Ok(plan) => plan,
        Err(problem) => return Answer::failure(list(&[problem], lang)),
    };
    let problems = fencelab_site::problems(lessons, plan.author);
    let err = list(&problems, lang);
    if !problems.iter().all(Problem::is_warning) {
        return Answer { out: String::new(), err, status: UNMET };
    }
    if let Err(problem) = fencelab_site::build(lessons, &out, &plan) {
        return Answer::failure(err + &list(&[problem], lang));
    }
    let out = files::name(&out);
    let told = match lang {
        Lang::Zh => format!("网站在{out}里，可以放到任何网站空间上。\n"),
        Lang::En => format!("The site is in {out}, ready for any web server.\n"),
    };
    Answer { out: told, err, status: 0 }
}

/// Serves the lessons until it's stopped, and builds them again when a file changes.
pub fn serve(lessons: &Path, port: u16, lang: Lang) -> Answer {
    // A folder with mistakes is built when they are mended, but nobody waits for one that isn't there.
    if let Err(error) = std::fs::read_dir(lessons) {
        return Answer::failure(files::about(lessons, &files::reason(&error, lang), lang));
    }
    let plan = match plan(lessons, "/", true) {
        Ok(plan) => plan,
        Err(problem) => return Answer::failure(list(&[problem], lang)),
    };
    let served = tempfile::Builder::new().prefix("fencelab-").tempdir().and_then(|folder| {
        let out = folder.path().join("site");
        let address = start(&out, port)?;
        Ok((folder, out, address))
    });
    let (_folder, out, address) = match served {
        Ok(served) => served,
        Err(error) => {
            let why = files::reason(&error, lang);
            let advice = match lang {
                Lang::Zh => format!("换一个端口试试：--port {OTHER_PORT}"),
                Lang::En => format!("try another port: --port {OTHER_PORT}"),
            };
            return Answer::failure(format!("fencelab: 127.0.0.1:{port}: {why}\n{advice}\n"));
        }
    };
    let mut seen = None;
    loop {
        let now = changes(&[lessons.to_owned()]);
        if seen.as_ref() != Some(&now) {
            seen = Some(now);
            let told = again(lessons, &out, &plan, &address, lang);
            // If nobody reads it, the pages are still served.
            let _ = std::io::stdout().lock().write_all(visible(&told).as_bytes());
        }
        sleep(Duration::from_millis(100));
    }
}

/// Builds the site again. Returns what's wrong, and where the pages are.
fn again(lessons: &Path, out: &Path, plan: &Plan, address: &str, lang: Lang) -> String {
    let built = fencelab_site::build(lessons, out, plan);
    let state = match (&built, out.exists(), lang) {
        (Ok(()), _, Lang::Zh) => format!("课程在{address}（按Ctrl+C停止）"),
        (Ok(()), _, Lang::En) => format!("Your lessons are at {address}  (Ctrl+C stops)"),
        (Err(_), true, Lang::Zh) => format!("改好之前，{address}仍是上一个版本。"),
        (Err(_), true, Lang::En) => {
            format!("Until this is mended, {address} shows the last version.")
        }
        (Err(_), false, Lang::Zh) => format!("改好并保存以后，课程就在{address}。"),
        (Err(_), false, Lang::En) => {
            format!("Mend this and save: then your lessons are at {address}")
        }
    };
    let problems = match built {
        Ok(()) => fencelab_site::problems(lessons, plan.author),
        Err(problem) => vec![problem],
    };
    format!("\n{}{state}\n", list(&problems, lang))
}

fn plan(lessons: &Path, base: &str, live: bool) -> Result<Plan, Problem> {
    if BUNDLE.is_empty() {
        return Err(Problem::new(
            "this `fencelab` can't make pages, because it was built without their scripts: take one from a release, \
             or make one with `cargo xtask release`",
            "这个fencelab编译时没有带上页面的脚本，不能生成网页：请用发布的版本，或者用cargo xtask release编译",
        ));
    }
    let files = BUNDLE.iter().map(|(name, bytes)| ((*name).to_owned(), (*bytes).into()));
    let bundle = Bundle::new(files.collect())?;
    Ok(Plan { bundle, place: Place::parse(base)?, source: None, author: Author::of(lessons), live })
}
