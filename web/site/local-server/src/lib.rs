//! Serves a site on this machine only, and notices when files change. hyper speaks HTTP, and tower-http serves the files.

mod respond;
mod site;
#[cfg(test)]
mod tests;
mod watch;

use hyper::{server::conn::http1, service::service_fn};
use hyper_util::rt::{TokioIo, TokioTimer};
use site::Site;
use std::{
    io::{self, ErrorKind},
    net::{Ipv4Addr, SocketAddr},
    path::Path,
    sync::Arc,
    thread::{self, JoinHandle},
};
use tokio::{net::TcpListener, runtime, sync::Notify};
pub use watch::{Snapshot, WATCH_PAUSE, changed, changes};

/// How many ports are tried.
const PORTS: u16 = 20;

/// Serves `site` at this port, or at the next free one. Port 0 takes any free port. Returns the
/// address.
///
/// # Errors
/// When no port is free, or the system lets nobody listen.
pub fn start(site: &Path, port: u16) -> io::Result<String> {
    let site = site.to_path_buf();
    start_with(move |name| std::fs::read(site.join(name)).ok(), port)
}

/// As [`start`], with files from a function instead of a folder. It gets a path below the site, such as
/// `en/index.html`, and may block.
///
/// # Errors
/// As [`start`].
pub fn start_with(
    files: impl Fn(&str) -> Option<Vec<u8>> + Send + Sync + 'static,
    port: u16,
) -> io::Result<String> {
    Ok(Server::start(files, port)?.address())
}

/// A server that can give up its port. Otherwise it runs until the program ends, even if this is dropped.
pub struct Server {
    socket: SocketAddr,
    stop: Arc<Notify>,
    serving: JoinHandle<()>,
}

impl Server {
    /// As [`start_with`].
    ///
    /// # Errors
    /// As [`start`].
    pub fn start(
        files: impl Fn(&str) -> Option<Vec<u8>> + Send + Sync + 'static,
        port: u16,
    ) -> io::Result<Self> {
        let runtime = runtime::Builder::new_current_thread().enable_all().build()?;
        let listener = runtime.block_on(listen(port))?;
        let socket = listener.local_addr()?;
        runtime.spawn(accept_all(listener, Site::new(files)));

        let stop = Arc::new(Notify::new());
        let stopped = Arc::clone(&stop);
        // The thread ends by dropping the runtime, which closes the listener and all connections.
        let serving = thread::spawn(move || runtime.block_on(stopped.notified()));
        Ok(Self { socket, stop, serving })
    }

    /// Its address, such as `http://127.0.0.1:8080`.
    #[must_use]
    pub fn address(&self) -> String {
        format!("http://{}", self.socket)
    }

    /// Frees the port, and returns its number. Open connections are closed, so browsers connect again.
    #[must_use]
    pub fn stop(self) -> u16 {
        self.stop.notify_one();
        // Even after a panic, the port is free.
        let _ = self.serving.join();
        self.socket.port()
    }
}

async fn listen(port: u16) -> io::Result<TcpListener> {
    let last = port.saturating_add(PORTS);
    for candidate in port..=last {
        match TcpListener::bind(SocketAddr::from((Ipv4Addr::LOCALHOST, candidate))).await {
            Err(error) if error.kind() == ErrorKind::AddrInUse => {}
            result => return result,
        }
    }
    Err(io::Error::new(ErrorKind::AddrInUse, format!("ports {port} to {last} are taken")))
}

async fn accept_all(listener: TcpListener, site: Site) {
    let mut http = http1::Builder::new();
    // With a timer, hyper closes connections that stay idle.
    http.timer(TokioTimer::new());
    loop {
        let Ok((stream, _)) = listener.accept().await else { continue };
        // Otherwise the end of a body may wait 40 ms for the acknowledgement of its head.
        let _ = stream.set_nodelay(true);
        let site = site.clone();
        let service = service_fn(move |request| respond::to(request, site.clone()));
        tokio::spawn(http.serve_connection(TokioIo::new(stream), service));
    }
}
