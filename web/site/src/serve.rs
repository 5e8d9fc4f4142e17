//! The server of `cargo xtask serve`: shows a preview, and reads it again when a lesson or the bundle changes.

use fencelab_server::{Snapshot, WATCH_PAUSE, changed, changes, start_with};
use fencelab_site::{Plan, Preview, Problem};
use maud::{DOCTYPE, html};
use std::{
    io,
    path::Path,
    sync::{Arc, OnceLock, PoisonError, RwLock},
    thread,
};

/// Serves until standard input ends, which it also does when the program that started this one is killed.
pub fn until_input_ends(
    lessons: &Path,
    bundle: &Path,
    plan: impl Fn() -> Result<Plan, Problem>,
    port: u16,
) -> Result<(), Problem> {
    // It's the last file of a bundle to be written.
    let assets = bundle.join("assets.json");
    // Lessons show recipes and the tests' timelines, and the site has the manual.
    let watched = [
        lessons.to_owned(),
        lessons.with_file_name("recipes"),
        lessons.with_file_name("tests").join("timelines"),
        lessons.with_file_name("docs"),
        lessons.with_file_name("CHANGELOG.md"),
        lessons.with_file_name("CONTRIBUTING.md"),
        lessons.with_file_name("web").join("npm/package/README.md"),
        assets.clone(),
    ];
    let input = thread::spawn(|| io::copy(&mut io::stdin(), &mut io::sink()));
    let server = Server::start(port)?;
    // The files as they were at the last look, and at the last look that could be shown.
    let mut seen = None;
    let mut shown = Snapshot::new();
    while !input.is_finished() {
        let now = changes(&watched);
        let is_being_bundled = seen.is_some() && !assets.exists();
        if is_being_bundled || seen.as_ref() == Some(&now) {
            thread::sleep(WATCH_PAUSE);
            continue;
        }
        let sources: Vec<_> =
            changed(&shown, &now).into_iter().filter(|file| *file != assets).collect();
        let result = plan().and_then(|plan| server.show(lessons, &sources, plan));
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
    preview: Arc<OnceLock<RwLock<Preview>>>,
}

impl Server {
    /// Listens at once, and holds requests until the lessons are read. So a restart refuses none.
    fn start(port: u16) -> Result<Self, Problem> {
        let preview: Arc<OnceLock<RwLock<Preview>>> = Arc::default();
        let shown = Arc::clone(&preview);
        let files = move |name: &str| {
            let shown = shown.wait().read().unwrap_or_else(PoisonError::into_inner);
            shown.file(name).unwrap_or_else(|problem| Some(report(&problem).into_bytes()))
        };
        let address = start_with(files, port).map_err(|error| error.to_string())?;
        Ok(Self { address, preview })
    }

    fn show(&self, lessons: &Path, changed: &[&Path], plan: Plan) -> Result<(), Problem> {
        if let Some(preview) = self.preview.get() {
            preview.write().unwrap_or_else(PoisonError::into_inner).update(changed, plan)?;
            println!("Updated the site at {}", self.address);
        } else {
            let preview = Preview::read(lessons, plan)?;
            self.preview.get_or_init(|| RwLock::new(preview));
            println!("\nServing the site at {}  (Ctrl+C stops)", self.address);
        }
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
