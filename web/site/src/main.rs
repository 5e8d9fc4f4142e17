//! Writes this project's lessons as static pages, serves them, or checks them.

mod serve;

use fencelab_site::{Author, Bundle, Place, Plan, Problem, build, check};
use std::{
    path::{Path, PathBuf},
    process::ExitCode,
};

const HELP: &str = "\
Usage: fencelab-site --lessons DIR --bundle DIR --out DIR [--base BASE] [--source URL] [--live]
                                              writes the pages
       fencelab-site --lessons DIR --bundle DIR --serve PORT [--source URL]
                                              serves them as they change, until its input ends
       fencelab-site --lessons DIR --check    executes the lessons

BASE is where the site will be: /folder/ (otherwise /), or https://host/folder/. The page for addresses
that do not exist needs to know the folder, all others work anywhere. With the host there are a sitemap,
canonical links and a picture for shared links, too. URL is where the source code is, for the footer.
Open pages of a live site reload when it is built again.
";

#[derive(Default)]
struct Arguments {
    lessons: Option<PathBuf>,
    bundle: Option<PathBuf>,
    out: Option<PathBuf>,
    base: Option<String>,
    source: Option<String>,
    port: Option<u16>,
    check: bool,
    live: bool,
}

fn main() -> ExitCode {
    let Some(arguments) = arguments(std::env::args().skip(1)) else {
        eprint!("{HELP}");
        return ExitCode::from(2);
    };
    let Arguments { lessons, bundle, out, base, source, port, check: only_checks, live } =
        arguments;
    let result = match (lessons, bundle, out, port) {
        (Some(lessons), ..) if only_checks => {
            check(&lessons, Author::Project).map(|counts| println!("Checked: {counts}"))
        }
        (Some(lessons), Some(bundle), None, Some(port)) => {
            let plan = || plan(&bundle, "/", source.clone(), true);
            serve::until_input_ends(&lessons, &bundle, plan, port).map_err(|problem| vec![problem])
        }
        (Some(lessons), Some(bundle), Some(out), None) => {
            plan(&bundle, base.as_deref().unwrap_or("/"), source, live)
                .and_then(|plan| build(&lessons, &out, &plan))
                .map_err(|problem| vec![problem])
        }
        _ => {
            eprint!("{HELP}");
            return ExitCode::from(2);
        }
    };
    let Err(problems) = result else { return ExitCode::SUCCESS };
    for problem in problems {
        eprintln!("{problem}");
    }
    ExitCode::FAILURE
}

fn plan(bundle: &Path, base: &str, source: Option<String>, live: bool) -> Result<Plan, Problem> {
    let (bundle, place) = (Bundle::read(bundle)?, Place::parse(base)?);
    Ok(Plan { bundle, place, source, author: Author::Project, live })
}

fn arguments(mut words: impl Iterator<Item = String>) -> Option<Arguments> {
    let mut arguments = Arguments::default();
    while let Some(word) = words.next() {
        match word.as_str() {
            "--lessons" => arguments.lessons = Some(words.next()?.into()),
            "--bundle" => arguments.bundle = Some(words.next()?.into()),
            "--out" => arguments.out = Some(words.next()?.into()),
            "--base" => arguments.base = Some(words.next()?),
            "--source" => arguments.source = Some(words.next()?),
            "--serve" => arguments.port = Some(words.next()?.parse().ok()?),
            "--check" => arguments.check = true,
            "--live" => arguments.live = true,
            _ => return None,
        }
    }
    Some(arguments)
}
