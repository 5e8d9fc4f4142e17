//! A temporary folder whose site is served, and that is deleted when the command is stopped.

use crate::{Answer, files};
use fencelab::wording::Lang;
use std::{
    fs,
    path::{Path, PathBuf},
    sync::Mutex,
};
use tempfile::TempDir;

/// A port that hardly anything else uses, and that needs no rights.
const OTHER_PORT: u16 = 8474;

/// The exit status that shells give a program that Ctrl+C has stopped.
const INTERRUPTED: i32 = 130;

/// Locked from a signal until the process ends.
static STOPPING: Mutex<()> = Mutex::new(());

pub struct Served {
    pub folder: TempDir,
    /// Where the site has to be written.
    pub out: PathBuf,
    pub address: String,
}

impl Served {
    /// Starts to serve, at this port or the next free one.
    pub fn start(port: u16, lang: Lang) -> Result<Self, Answer> {
        let folder = tempfile::Builder::new().prefix("fencelab-").tempdir().map_err(|_| {
            let why = match lang {
                Lang::Zh => "没法写入这个临时文件夹：请用环境变量TMPDIR（Windows上是TMP）另选一个",
                Lang::En => {
                    "this temporary folder can't be written to: name another in TMPDIR, or TMP on Windows"
                }
            };
            Answer::failure(files::about(&std::env::temp_dir(), why, lang))
        })?;
        let out = folder.path().join("site");
        let address = fencelab_server::start(&out, port).map_err(|error| {
            let why = files::reason(&error, lang);
            let advice = match lang {
                Lang::Zh => format!("换一个端口试试：--port {OTHER_PORT}"),
                Lang::En => format!("try another port: --port {OTHER_PORT}"),
            };
            Answer::failure(format!("fencelab: 127.0.0.1:{port}: {why}\n{advice}\n"))
        })?;
        let path = folder.path().to_owned();
        // This is refused where a signal is ignored, as under `nohup`. Then the folder stays.
        let _ = ctrlc::try_set_handler(move || stop(&path));
        Ok(Self { folder, out, address })
    }
}

impl Drop for Served {
    /// A build fails when its folder is deleted. After a signal, nobody should hear of that.
    fn drop(&mut self) {
        drop(STOPPING.lock());
    }
}

fn stop(folder: &Path) {
    let _stopping = STOPPING.lock();
    // A build may still be adding files.
    for _ in 0..20 {
        if fs::remove_dir_all(folder).is_ok() && !folder.exists() {
            break;
        }
    }
    std::process::exit(INTERRUPTED);
}
