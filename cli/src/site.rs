//! `learn`, `serve` and `build`: lessons as a site.

use crate::{
    Answer, UNMET, UNREADABLE, files, interrupt::clean_up_at_signal, message::list, output::Output,
    served::Served,
};
use fencelab::{say, wording::Lang};
use fencelab_lesson::bilingual;
use fencelab_server::{WATCH_PAUSE, changes};
use fencelab_site::{Author, Bundle, Place, Plan, Problem};
use std::{convert::Infallible, path::Path, thread};

/// The files that pages load, by name. `build.rs` says when there are none.
static BUNDLE: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/bundle.rs"));

/// Checks lessons and writes the site. Without `output`, it goes to a folder beside them.
pub fn build(lessons: &Path, output: Option<&Path>, base: &str, lang: Lang) -> Answer {
    let out = output.map_or_else(|| lessons.join("site"), Path::to_owned);
    let plan = match plan(Author::of(lessons), base, false) {
        Ok(plan) => plan,
        Err(problem) => return Answer::of_problem(problem, lang),
    };
    let problems = fencelab_site::problems(lessons, plan.author);
    let has_errors = problems.iter().any(Problem::stops_build);
    let mut err = list(problems, lang);
    if has_errors {
        return Answer { out: Output::default(), err, status: UNMET };
    }
    clean_up_at_signal(None);
    if let Err(problem) = fencelab_site::build(lessons, &out, &plan) {
        err += list([problem], lang);
        return Answer { out: Output::default(), err, status: UNREADABLE };
    }
    let out = files::name(&out);
    let told = match lang {
        Lang::Zh => format!("网站在{out}里，可以放到任何网站空间上。\n"),
        Lang::En => format!("The site is in {out}, ready for any web server.\n"),
    };
    Answer { out: told.into(), err, status: 0 }
}

/// Serves this project's course until it's stopped.
pub fn learn(port: u16, lang: Lang) -> Result<Infallible, Answer> {
    let failure = |problem| Answer::of_problem(problem, lang);
    let plan = plan(Author::Project, "/", false).map_err(failure)?;
    let served = Served::start(port, lang)?;
    if port != 0 && !served.address.ends_with(&format!(":{port}")) {
        tell(match lang {
            Lang::Zh => format!(
                "端口{port}已被占用，改用后面空闲的端口。学习进度按端口分开保存，这里看不到{port}上的进度。\n"
            ),
            Lang::En => format!(
                "Port {port} is taken, so the next free one is used. Progress is kept for each port: that of {port} won't show.\n"
            ),
        });
    }
    tell(say!(lang,
        zh: "正在生成课程，需要几秒钟……\n",
        en: "Making the course, which takes some seconds…\n"));
    fencelab_site::unpack_course(&served.folder.path().join("course"))
        .and_then(|lessons| fencelab_site::build(&lessons, &served.out, &plan))
        .map_err(failure)?;
    served.open();
    let front = format!("{}/{}/", served.address, lang.as_tag());
    let manual = format!("{}/en/manual/", served.address);
    tell(match lang {
        Lang::Zh => format!(
            "用浏览器打开 {front} （按Ctrl+C停止）\n从那里复制的链接和嵌入代码，只在这台电脑上有效。\n手册（英文）：{manual}\n"
        ),
        Lang::En => format!(
            "Open {front} in a browser  (Ctrl+C stops)\nLinks and snippets that you copy there work only on this machine.\nThe manual: {manual}\n"
        ),
    });
    loop {
        thread::park();
    }
}

/// Serves the lessons until it's stopped, and builds them again when a file changes.
pub fn serve(lessons: &Path, port: u16, lang: Lang) -> Result<Infallible, Answer> {
    // A folder with mistakes is built when they are mended, but nobody waits for one that isn't there.
    if let Err(error) = std::fs::read_dir(lessons) {
        return Err(Answer::failure(files::about(lessons, &files::reason(&error, lang), lang)));
    }
    let plan = plan(Author::of(lessons), "/", true)
        .map_err(|problem| Answer::of_problem(problem, lang))?;
    let served = Served::start(port, lang)?;
    let mut seen = None;
    loop {
        let now = changes(&[lessons.to_owned()]);
        if seen.as_ref() != Some(&now) {
            seen = Some(now);
            let report = again(lessons, &served.out, &plan, &served.address, lang);
            served.open();
            tell(report);
        }
        thread::sleep(WATCH_PAUSE);
    }
}

fn tell(text: impl Into<Output>) {
    // If nobody reads it, the pages are still served.
    let _ = text.into().print();
}

/// Builds the site again. Returns what's wrong, and where the pages are.
fn again(lessons: &Path, out: &Path, plan: &Plan, address: &str, lang: Lang) -> Output {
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
    let mut out = Output::from("\n".to_owned());
    out += list(problems, lang);
    out += format!("{state}\n").as_str();
    out
}

fn plan(author: Author, base: &str, live: bool) -> Result<Plan, Problem> {
    if let Some(why) = option_env!("FENCELAB_WHY_NO_BUNDLE") {
        return Err(Problem::new(bilingual!(
            zh: "这个fencelab编译时没有带上页面的脚本（{why}），不能生成网页。请用发布的版本，\
                 或者装好rustup和Node 26以上版本，再给原来的cargo install命令加上--force重新安装",
            en: "this `fencelab` can't make pages, because it was built without their scripts ({why}). Take one from \
                 a release. Or, with rustup and Node 26 or newer, repeat your `cargo install` with --force",
        )));
    }
    let files = BUNDLE.iter().map(|(name, bytes)| ((*name).to_owned(), (*bytes).into()));
    let bundle = Bundle::new(files.collect())?;
    Ok(Plan { bundle, place: Place::parse(base)?, source: None, author, live })
}
