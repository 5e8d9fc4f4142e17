//! Cleans up when Ctrl+C or another signal stops a command that builds a site.

use std::{fs, path::PathBuf, process};

/// The exit status that shells give a program that Ctrl+C has stopped.
const INTERRUPTED: i32 = 130;

/// Has a signal delete the unfinished site, and the command's temporary folder if it has one.
pub fn clean_up_at_signal(temporary: Option<PathBuf>) {
    // The handler is refused where a signal is ignored, as under `nohup`. Then the folders stay.
    let _ = ctrlc::try_set_handler(move || {
        fencelab_site::stop_builds();
        if let Some(folder) = &temporary {
            let _ = fs::remove_dir_all(folder);
        }
        process::exit(INTERRUPTED);
    });
}
