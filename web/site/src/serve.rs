//! The server of `cargo xtask serve`: shows a preview, and reads it again when a lesson or the bundle changes.

use fencelab_server::{changes, start_with};
use fencelab_site::{Plan, Preview, Problem};
use maud::{DOCTYPE, html};
use std::{
    io,
    path::Path,
    sync::{Arc, PoisonError, RwLock},
    thread,
    time::Duration,
};

/// The time between two looks at the files.
const PAUSE: Duration = Duration::from_millis(100);

/// Serves until standard input ends, which it also does when the program that started this one is killed.
pub fn until_input_ends(
    lessons: &Path,
    bundle: &Path,
    plan: impl Fn() -> Result<Plan, Problem>,
    port: u16,
) -> Result<(), Problem> {
    // Lessons show recipes and the tests' timelines. The list of a bundle's files is written last.
    let watched = [
        lessons.to_owned(),
        lessons.with_file_name("recipes"),
        lessons.with_file_name("tests").join("timelines"),
        bundle.join("assets.json"),
    ];
    let input = thread::spawn(|| io::copy(&mut io::stdin(), &mut io::sink()));
    let mut seen = None;
    let mut server: Option<Server> = None;
    while !input.is_finished() {
        let now = Some(changes(&watched));
        if now == seen {
            thread::sleep(PAUSE);
            continue;
        }
        seen = now;
        match (plan().and_then(|plan| Preview::read(lessons, plan)), &server) {
            (Ok(preview), Some(server)) => server.show(preview),
            (Ok(preview), None) => server = Some(Server::start(preview, port)?),
            (Err(problem), Some(_)) => eprintln!("{problem}\nThe last good site stays."),
            (Err(problem), None) => eprintln!("{problem}\nMend this and save: then it's served."),
        }
    }
    Ok(())
}

struct Server {
    address: String,
    preview: Arc<RwLock<Preview>>,
}

impl Server {
    fn start(preview: Preview, port: u16) -> Result<Self, Problem> {
        let preview = Arc::new(RwLock::new(preview));
        let shown = Arc::clone(&preview);
        let files = move |name: &str| {
            let shown = shown.read().unwrap_or_else(PoisonError::into_inner);
            shown.file(name).unwrap_or_else(|problem| Some(report(&problem).into_bytes()))
        };
        let address = start_with(files, port).map_err(|error| error.to_string())?;
        println!("\nServing the site at {address}  (Ctrl+C stops)");
        Ok(Self { address, preview })
    }

    fn show(&self, preview: Preview) {
        *self.preview.write().unwrap_or_else(PoisonError::into_inner) = preview;
        println!("Updated the site at {}", self.address);
    }
}

/// Prints why a file can't be made. Returns a page that says the same, and reloads after the next change.
fn report(problem: &Problem) -> String {
    eprintln!("{problem}");
    let page = html! {
        (DOCTYPE)
        meta charset="utf-8";
        meta name="color-scheme" content="light dark";
        title { "Fencelab" }
        script type="module" src="/reload.js" {}
        p { (problem) }
    };
    page.into_string()
}
