//! Starts a server on a free port of 127.0.0.1, with a data folder of its own.

use crate::mysql_install;
use std::{
    env::temp_dir,
    io::{BufRead, BufReader, Write},
    net::TcpListener,
    os::unix::process::CommandExt,
    path::PathBuf,
    process::{self, Child, ChildStdout, Command, Stdio},
    sync::atomic::{AtomicU32, Ordering},
};

/// The servers' ports lie below those that the system hands out by itself. One of those could go to a connection, or to
/// etcd's listener for its peers, before its server has started.
const FIRST_PORT: u32 = 20_000;
const PORT_COUNT: u32 = 12_000;

/// How to run a server. The commands are for `sh`, and can use `$data` (an empty folder), `$port`,
/// `$peer_port` (another free one) and `$mysql` (the folder with MySQL's programs).
pub struct Setup {
    /// The system's name in addresses and in `recipes/`.
    pub name: &'static str,
    /// Fills the data folder.
    pub prepare: &'static str,
    /// Runs the server in the foreground.
    pub serve: &'static str,
    /// Succeeds once the server answers.
    pub ready: &'static str,
    /// The signal that ends it at once, without a chance to tidy up.
    pub crash: &'static str,
}

/// A running server. It's stopped and its data removed when this is dropped or its process ends,
/// even if that was killed.
pub struct Server {
    name: &'static str,
    port: u16,
    keeper: Child,
    output: BufReader<ChildStdout>,
}

/// What restarts a server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Restart {
    /// It still has its data.
    KeepingData,
    /// Its data is gone.
    LosingData,
    /// It still has its data, and there is a copy of it.
    SavingData,
    /// It has the data of that copy.
    RestoringData,
}

impl Server {
    /// Starts a server, and waits until it answers.
    #[must_use]
    pub fn start(setup: &Setup) -> Self {
        let port = free_port();
        let mut keeper = unprivileged("sh")
            .args(["-c", concat!(include_str!("path.sh"), include_str!("serve.sh"))])
            .env("PREPARE", setup.prepare)
            .env("SERVE", setup.serve)
            .env("READY", setup.ready)
            .env("CRASH", setup.crash)
            .env("port", port.to_string())
            .env("peer_port", free_port().to_string())
            .env("mysql", mysql_install::folder().join("bin"))
            .current_dir("/")
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            // Ctrl-C is for the tests. The keeper ends after them, and tidies up.
            .process_group(0)
            .spawn()
            .expect("there is a shell");
        let output = BufReader::new(keeper.stdout.take().expect("it's piped"));
        let mut server = Self { name: setup.name, port, keeper, output };
        server.wait_until_ready();
        server
    }

    fn wait_until_ready(&mut self) {
        let mut line = String::new();
        self.output.read_line(&mut line).expect("it's text");
        assert_eq!(line, "ready\n", "{} doesn't start", self.name);
    }

    /// Crashes and restarts the server, on the same port.
    pub fn restart(&mut self, how: Restart) {
        let word = match how {
            Restart::KeepingData => "keep",
            Restart::LosingData => "lose",
            Restart::SavingData => "save",
            Restart::RestoringData => "restore",
        };
        let keeper = self.keeper.stdin.as_mut().expect("it's piped");
        writeln!(keeper, "{word}").expect("the keeper runs");
        self.wait_until_ready();
    }

    /// The port of 127.0.0.1 that it listens on.
    #[must_use]
    pub fn port(&self) -> String {
        self.port.to_string()
    }

    /// Where a client finds it: `redis:6379`.
    #[must_use]
    pub fn address(&self) -> String {
        format!("{}:{}", self.name, self.port)
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        drop(self.keeper.stdin.take());
        self.keeper.wait().expect("the keeper ends after its input");
    }
}

/// A port that no other server of this run has had.
fn free_port() -> u16 {
    static TRIED: AtomicU32 = AtomicU32::new(0);
    // Runs that share a machine begin at different ports.
    let first = process::id() % PORT_COUNT * 500;
    loop {
        let offset = (first + TRIED.fetch_add(1, Ordering::Relaxed)) % PORT_COUNT;
        let port = u16::try_from(FIRST_PORT + offset).expect("it's below 32768");
        // A server that's still filling its data folder doesn't listen yet.
        let is_promised = data(&port.to_string()).exists();
        if !is_promised && TcpListener::bind(("127.0.0.1", port)).is_ok() {
            return port;
        }
    }
}

/// The data folder of the server on this port.
#[must_use]
pub fn data(port: &str) -> PathBuf {
    temp_dir().join(format!("fencelab-{port}/data"))
}

/// A command that doesn't run as root: PostgreSQL refuses to.
fn unprivileged(program: &str) -> Command {
    let id = Command::new("id").arg("-u").output().expect("there is `id`");
    if id.stdout != b"0\n" {
        return Command::new(program);
    }
    let mut command = Command::new("setpriv");
    command.args(["--reuid=nobody", "--regid=nogroup", "--clear-groups", program]);
    command
}
