//! A temporary folder whose site is served, and that is deleted when the command is stopped.

use crate::{Answer, files, interrupt::clean_up_at_signal};
use fencelab::wording::Lang;
use std::{
    fs,
    path::PathBuf,
    sync::{Arc, OnceLock},
};
use tempfile::TempDir;

/// A port that hardly anything else uses, and that needs no rights.
const OTHER_PORT: u16 = 8474;

pub struct Served {
    pub folder: TempDir,
    /// Where the site has to be written.
    pub out: PathBuf,
    pub address: String,
    is_built: Arc<OnceLock<()>>,
}

impl Served {
    /// Starts to serve, at this port or the next free one. Requests wait for [`Self::open`].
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
        let is_built = Arc::new(OnceLock::new());
        let (site, built) = (out.clone(), Arc::clone(&is_built));
        let files = move |name: &str| {
            built.wait();
            fs::read(site.join(name)).ok()
        };
        let address = fencelab_server::start_with(files, port).map_err(|error| {
            let why = files::reason(&error, lang);
            let advice = match lang {
                Lang::Zh => format!("换一个端口试试：--port {OTHER_PORT}"),
                Lang::En => format!("try another port: --port {OTHER_PORT}"),
            };
            Answer::failure(format!("fencelab: 127.0.0.1:{port}: {why}\n{advice}\n"))
        })?;
        clean_up_at_signal(Some(folder.path().to_owned()));
        Ok(Self { folder, out, address, is_built })
    }

    /// Answers requests from now on. Before the first build has ended, a restored tab would get an empty page.
    pub fn open(&self) {
        self.is_built.get_or_init(|| ());
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::{
        io::{Read, Write},
        net::TcpStream,
        time::Duration,
    };

    #[test]
    fn an_early_request_waits_for_the_site() {
        let served = Served::start(0, Lang::En).ok().expect("some port is free");
        let host = served.address.trim_start_matches("http://");
        let mut stream = TcpStream::connect(host).expect("it listens");
        let request = b"GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
        stream.write_all(request).expect("it is sent");
        stream.set_read_timeout(Some(Duration::from_millis(100))).expect("a timeout");
        stream.read(&mut [0]).expect_err("there's no answer yet");

        fs::create_dir(&served.out).expect("a folder");
        fs::write(served.out.join("index.html"), "the course").expect("a page");
        served.open();
        let mut answer = String::new();
        stream.set_read_timeout(None).expect("no timeout");
        stream.read_to_string(&mut answer).expect("it is answered");
        assert!(answer.ends_with("the course"), "{answer}");
    }
}
