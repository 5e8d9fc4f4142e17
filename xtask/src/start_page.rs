//! The page that `serve` shows until the site is built: what's being built and, as soon as it can, a figure.

use crate::{
    element,
    run::{Outcome, root, run},
    wasm::Profile,
};
use fencelab_server::Server;
use std::{
    fs,
    path::PathBuf,
    sync::{Arc, Mutex, PoisonError},
};

const PAGE: &str = include_str!("../start/index.html");
const SCRIPT: &str = include_str!("../start/start.js");
/// The timeline of the course's front page. If it were compiled in, editing it would rebuild `xtask` and every module.
const TIMELINE: &str = "lessons/00-front/price.tl";

/// What is being built, in this order. The page has a list item for each.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Stage {
    Figure,
    Modules,
    Pages,
}

/// The server of the page.
pub struct StartPage {
    server: Server,
    stage: Arc<Mutex<Stage>>,
}

impl StartPage {
    /// Serves it at this port, or at the next free one.
    pub fn serve(port: u16) -> Outcome<Self> {
        let stage = Arc::new(Mutex::new(Stage::Figure));
        let shown = Arc::clone(&stage);
        let files =
            move |name: &str| file(name, *shown.lock().unwrap_or_else(PoisonError::into_inner));
        Ok(Self { server: Server::start(files, port)?, stage })
    }

    /// Says in the terminal and on the page that this stage begins.
    pub fn announce(&self, stage: Stage) {
        *self.stage.lock().unwrap_or_else(PoisonError::into_inner) = stage;
        let address = self.server.address();
        match stage {
            Stage::Figure => println!("\n1 of 3: compiling the figure. Open {address} now."),
            Stage::Modules => {
                println!("\nA figure can be dragged at {address}");
                println!("2 of 3: preparing the lab, the questions and the SQL checker.");
            }
            Stage::Pages => println!("\n3 of 3: compiling the program that makes the pages."),
        }
    }

    /// Frees the port, and returns its number.
    pub fn stop(self) -> u16 {
        self.server.stop()
    }
}

/// Builds the script of `<fencelab-timeline>`, which the page loads after [`Stage::Figure`]. Its module has to be compiled.
pub fn finish_figure() -> Outcome {
    element::TIMELINE.finish(Profile::Dev)?;
    let out = format!("--outfile={}", element_script().display());
    run(element::TIMELINE.bundler(Profile::Dev).args(["--format=esm", &out]))
}

fn element_script() -> PathBuf {
    Profile::Dev.folder().join("element.js")
}

fn file(name: &str, stage: Stage) -> Option<Vec<u8>> {
    match name {
        "start/stage.txt" => Some((stage as u8).to_string().into()),
        "start/start.js" => Some(SCRIPT.into()),
        "start/first.tl" => fs::read(root().join(TIMELINE)).ok(),
        "start/element.js" => fs::read(element_script()).ok(),
        // It stands in for every page. The server also tries a file's name as a folder's.
        _ if name.strip_suffix("index.html").is_some_and(|folder| !folder.contains('.')) => {
            Some(PAGE.into())
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_stands_in_for_pages_but_not_for_other_files() {
        for page in ["index.html", "zh/lab/index.html"] {
            assert_eq!(file(page, Stage::Figure), Some(PAGE.into()), "{page}");
        }
        for other in ["zh", "sw.js", "sw.js/index.html", "version.txt/index.html"] {
            assert_eq!(file(other, Stage::Figure), None, "{other}");
        }
    }

    #[test]
    fn its_timeline_is_there() {
        assert!(file("start/first.tl", Stage::Modules).is_some(), "{TIMELINE} has moved");
    }

    #[test]
    fn the_last_stage_is_the_last_item_of_the_page() {
        let last = PAGE.matches("<li>").count() - 1;
        assert_eq!(file("start/stage.txt", Stage::Pages), Some(last.to_string().into()));
    }
}
