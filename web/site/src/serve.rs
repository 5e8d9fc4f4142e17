//! The server of `cargo xtask serve`: shows a preview, and reads it again when a lesson or the bundle changes.

use fencelab_server::{Snapshot, changed, changes, start_with};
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
    // It's the last file of a bundle to be written.
    let assets = bundle.join("assets.json");
    // Lessons show recipes and the tests' timelines.
    let watched = [
        lessons.to_owned(),
        lessons.with_file_name("recipes"),
        lessons.with_file_name("tests").join("timelines"),
        assets.clone(),
    ];
    let input = thread::spawn(|| io::copy(&mut io::stdin(), &mut io::sink()));
    let mut server: Option<Server> = None;
    // The files as they were at the last look, and at the last look that could be shown.
    let mut seen = None;
    let mut shown = Snapshot::new();
    while !input.is_finished() {
        let now = changes(&watched);
        if seen.as_ref() == Some(&now) {
            thread::sleep(PAUSE);
            continue;
        }
        let result = match &server {
            Some(server) => {
                let sources: Vec<_> =
                    changed(&shown, &now).into_iter().filter(|file| *file != assets).collect();
                plan().and_then(|plan| server.update(&sources, plan))
            }
            None => match plan().and_then(|plan| Preview::read(lessons, plan)) {
                Ok(preview) => {
                    server = Some(Server::start(preview, port)?);
                    Ok(())
                }
                Err(problem) => Err(problem),
            },
        };
        match result {
            Ok(()) => shown.clone_from(&now),
            Err(problem) => eprintln!("{problem}\nThe site will be updated when this is mended."),
        }
        seen = Some(now);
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

    fn update(&self, changed: &[&Path], plan: Plan) -> Result<(), Problem> {
        self.preview.write().unwrap_or_else(PoisonError::into_inner).update(changed, plan)?;
        println!("Updated the site at {}", self.address);
        Ok(())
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
