//! `serve`: builds and serves the site. After a change it does only what that change needs.

use crate::{
    bundle,
    run::{Failure, Outcome, cargo, joined, root, run},
    setup, site,
    start_page::{self, Stage, StartPage},
    wasm::{self, Profile},
};
use fencelab_server::{WATCH_PAUSE, changed, changes};
use std::{
    path::Path,
    process::{Child, Stdio},
    thread::{self, sleep},
    time::Instant,
};

/// The files and folders that are compiled into the site's modules, or into the program that makes pages.
const COMPILED: [&str; 7] =
    ["Cargo.toml", "crates", "src", "web/modules", "web/npm/src", "web/playground", "web/site"];

/// What a change makes necessary. Each kind includes those before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Work {
    Style,
    Scripts,
    Compile,
}

/// The sources of the site, except for lessons: the server watches those itself.
fn sources() -> impl Iterator<Item = (&'static str, Work)> {
    let bundled = [
        ("crates/diagram/styles", Work::Style),
        ("web/styles", Work::Style),
        ("web/loader", Work::Scripts),
        ("web/service-worker", Work::Scripts),
    ];
    bundled.into_iter().chain(COMPILED.map(|path| (path, Work::Compile)))
}

/// Serves the site until it's stopped. If a build fails, the last good site stays.
pub fn serve(port: u16) -> Outcome {
    let root = root();
    let watched: Vec<_> = sources().map(|(path, _)| root.join(path)).collect();
    let mut seen = changes(&watched);
    let port = first_build(port)?;
    let mut server = Server::start(port)?;
    // What a failed build has left undone.
    let mut owed = None;
    loop {
        sleep(WATCH_PAUSE);
        server.check()?;
        let now = changes(&watched);
        let needed: Vec<Work> =
            changed(&seen, &now).into_iter().flat_map(|file| work_for(&root, file)).collect();
        seen = now;
        let Some(most) = needed.iter().copied().max() else { continue };
        let work = owed.take().map_or(most, |owed| most.max(owed));
        // A style shows at once, even if something has to be compiled as well.
        let style_first = work == Work::Compile && needed.contains(&Work::Style);
        if let Err(Failure(why)) = update(work, style_first, &mut server) {
            eprintln!("The build failed, and the last good site stays.\n{why}");
            owed = Some(work);
        }
    }
}

/// Builds all that `serve` needs, while a start page answers. Returns the port that it had, which is free again.
fn first_build(port: u16) -> Outcome<u16> {
    let start = Instant::now();
    let page = StartPage::serve(port)?;
    page.announce(Stage::Figure);
    setup::for_the_site()?;
    wasm::compile_for_site(Profile::Dev)?;
    beside_pages(|| {
        start_page::finish_figure()?;
        page.announce(Stage::Modules);
        finish_bundle()?;
        page.announce(Stage::Pages);
        Ok(())
    })?;
    println!("Built in {:.0} s.", start.elapsed().as_secs_f32());
    Ok(page.stop())
}

/// Compiles the program that makes pages, while `work` uses any core that cargo leaves idle.
fn beside_pages(work: impl FnOnce() -> Outcome) -> Outcome {
    let mut build = cargo();
    // With `--workspace`, dependencies get the features that they have in the tests, which then reuse them.
    build.args(["build", "--workspace", "--bin", site::WRITER, wasm::UNOPTIMISED]);
    thread::scope(|scope| {
        let compiling = scope.spawn(|| run(&mut build));
        work()?;
        joined(compiling)
    })
}

fn finish_bundle() -> Outcome {
    wasm::finish_for_site(Profile::Dev)?;
    bundle::all(Profile::Dev)
}

fn update(work: Work, style_first: bool, server: &mut Server) -> Outcome {
    if style_first {
        bundle::style_only(Profile::Dev)?;
    }
    match work {
        Work::Style => bundle::style_only(Profile::Dev),
        Work::Scripts => bundle::all(Profile::Dev),
        Work::Compile => {
            wasm::compile_for_site(Profile::Dev)?;
            beside_pages(finish_bundle)?;
            server.restart()
        }
    }
}

fn work_for(root: &Path, file: &Path) -> Vec<Work> {
    let around = sources().filter(|(path, _)| file.starts_with(root.join(path)));
    around.map(|(_, work)| work).collect()
}

/// The program that makes pages as browsers ask for them. It ends with its input, and so with this program.
struct Server {
    process: Child,
    port: u16,
}

impl Server {
    fn start(port: u16) -> Outcome<Self> {
        let mut command = site::writer(Profile::Dev, None);
        let process = command.args(["--serve", &port.to_string()]).stdin(Stdio::piped()).spawn()?;
        Ok(Self { process, port })
    }

    fn restart(&mut self) -> Outcome {
        self.process.kill()?;
        self.process.wait()?;
        *self = Self::start(self.port)?;
        Ok(())
    }

    /// Fails if it has ended.
    fn check(&mut self) -> Outcome {
        match self.process.try_wait()? {
            Some(status) => Err(Failure(format!("the server has stopped ({status})"))),
            None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_needs_only_its_own_work() {
        let work = |file: &str| work_for(Path::new("/a"), &Path::new("/a").join(file));
        assert_eq!(work("web/styles/site.css"), [Work::Style]);
        assert_eq!(work("crates/diagram/styles/diagram.css"), [Work::Style, Work::Compile]);
        assert_eq!(work("web/loader/main.ts"), [Work::Scripts]);
        assert_eq!(work("src/lib.rs"), [Work::Compile]);
        assert_eq!(work("lessons/02-timeline/en.md"), []);
    }
}
