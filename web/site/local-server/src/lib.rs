//! A small static file server, for local use only, and what notices that files have changed.

mod request;
mod watch;

use percent_encoding::percent_decode_str;
use request::{Request, read};
use std::{
    io::{BufReader, Error, ErrorKind, Write},
    net::{SocketAddr, TcpListener, TcpStream},
    path::Path,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    thread::{self, JoinHandle},
    time::Duration,
};
pub use watch::{Snapshot, WATCH_PAUSE, changed, changes};

/// How many ports are tried.
const PORTS: u16 = 20;

/// Serves `site` at this port, or at the next free one. Port 0 takes any free port. Returns the
/// address.
///
/// # Errors
/// When no port is free, or the system lets nobody listen.
pub fn start(site: &Path, port: u16) -> std::io::Result<String> {
    start_with(in_folder(site), port)
}

/// As [`start`], with files from a function instead of a folder. It gets a path below the site, such as
/// `en/index.html`.
///
/// # Errors
/// As [`start`].
pub fn start_with(
    files: impl Fn(&str) -> Option<Vec<u8>> + Send + Sync + 'static,
    port: u16,
) -> std::io::Result<String> {
    Ok(Server::start(files, port)?.address())
}

/// A server that can give up its port. Otherwise it runs until the program ends, even if this is dropped.
pub struct Server {
    socket: SocketAddr,
    is_stopped: Arc<AtomicBool>,
    listening: JoinHandle<()>,
}

impl Server {
    /// As [`start_with`].
    ///
    /// # Errors
    /// As [`start`].
    pub fn start(
        files: impl Fn(&str) -> Option<Vec<u8>> + Send + Sync + 'static,
        port: u16,
    ) -> std::io::Result<Self> {
        let listener = listen(port)?;
        let socket = listener.local_addr()?;
        let is_stopped = Arc::new(AtomicBool::new(false));
        let stop_flag = Arc::clone(&is_stopped);
        let listening = thread::spawn(move || accept_all(&listener, files, &stop_flag));
        Ok(Self { socket, is_stopped, listening })
    }

    /// Its address, such as `http://127.0.0.1:8080`.
    #[must_use]
    pub fn address(&self) -> String {
        format!("http://{}", self.socket)
    }

    /// Frees the port, and returns its number. Open connections get no more replies, so browsers connect again.
    #[must_use]
    pub fn stop(self) -> u16 {
        self.is_stopped.store(true, Ordering::SeqCst);
        // The listener waits for a connection. If this one fails, another has already ended it.
        let _ = TcpStream::connect(self.socket);
        // Even after a panic, the port is free.
        let _ = self.listening.join();
        self.socket.port()
    }
}

/// Gives the content of a file by its path below the site.
type Files<'a> = &'a dyn Fn(&str) -> Option<Vec<u8>>;

fn in_folder(site: &Path) -> impl Fn(&str) -> Option<Vec<u8>> + use<> {
    let site = site.to_path_buf();
    move |name| std::fs::read(site.join(name)).ok()
}

fn listen(port: u16) -> std::io::Result<TcpListener> {
    let last = port.saturating_add(PORTS);
    for candidate in port..=last {
        match TcpListener::bind(("127.0.0.1", candidate)) {
            Err(error) if error.kind() == ErrorKind::AddrInUse => {}
            result => return result,
        }
    }
    Err(Error::new(ErrorKind::AddrInUse, format!("ports {port} to {last} are taken")))
}

/// Gives each connection a thread, until the server is stopped.
fn accept_all(
    listener: &TcpListener,
    files: impl Fn(&str) -> Option<Vec<u8>> + Send + Sync + 'static,
    is_stopped: &Arc<AtomicBool>,
) {
    let files = Arc::new(files);
    for stream in listener.incoming().flatten() {
        if is_stopped.load(Ordering::SeqCst) {
            return;
        }
        let files = Arc::clone(&files);
        let is_stopped = Arc::clone(is_stopped);
        thread::spawn(move || {
            // A client that hangs up early gets no reply. Other connections continue.
            let _ = answer_all(stream, &*files, &is_stopped);
        });
    }
}

/// Replies to requests on a connection until the browser has no more.
fn answer_all(
    mut stream: TcpStream,
    site: Files<'_>,
    is_stopped: &AtomicBool,
) -> std::io::Result<()> {
    stream.set_read_timeout(Some(Duration::from_secs(10)))?;
    let mut reader = BufReader::new(stream.try_clone()?);
    loop {
        match read(&mut reader) {
            Ok(_) if is_stopped.load(Ordering::SeqCst) => return Ok(()),
            Ok(Some(request)) => {
                answer(&mut stream, site, &request)?;
                if request.is_last {
                    return Ok(());
                }
            }
            Err(error) if error.kind() == ErrorKind::InvalidData => {
                return stream.write_all(BAD_REQUEST);
            }
            end => return end.map(drop),
        }
    }
}

const BAD_REQUEST: &[u8] =
    b"HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";

fn answer(stream: &mut impl Write, site: Files<'_>, request: &Request) -> std::io::Result<()> {
    let Request { method, url, takes_brotli, .. } = request;
    let reply = match method.as_str() {
        _ if !is_own(&request.host) => Reply {
            status: "421 Misdirected Request",
            kind: "text/plain",
            body: b"This server answers at http://127.0.0.1 and http://localhost only.\n".to_vec(),
            ..Reply::default()
        },
        "GET" | "HEAD" => reply(site, url, *takes_brotli),
        _ => Reply { status: "405 Method Not Allowed", kind: "text/plain", ..Reply::default() },
    };
    let Reply { status, kind, location, is_packed, body } = reply;
    let location = location.map_or(String::new(), |to| format!("Location: {to}\r\n"));
    let packed = if is_packed { "Content-Encoding: br\r\n" } else { "" };
    // An asset is named after its content, so it never changes. Browsers check everything else
    // again, but may keep it for the back button.
    let cache = match url.starts_with("/assets/") && status.starts_with("200") {
        true => "public, max-age=31536000, immutable",
        false => "no-cache",
    };
    let head = format!(
        "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {}\r\n{location}{packed}\
         Cache-Control: {cache}\r\nVary: Accept-Encoding\r\nX-Content-Type-Options: nosniff\r\n\r\n",
        body.len()
    );
    stream.write_all(head.as_bytes())?;
    if method != "HEAD" {
        stream.write_all(&body)?;
    }
    stream.flush()
}

/// Whether this is a name of this machine. Another site could point its own name at this machine,
/// and the browser would then let it read the reply (DNS rebinding).
fn is_own(host: &str) -> bool {
    let with_port = host.rsplit_once(':').filter(|(_, port)| port.parse::<u16>().is_ok());
    let name = with_port.map_or(host, |(name, _)| name);
    ["127.0.0.1", "localhost"].iter().any(|own| name.eq_ignore_ascii_case(own))
}

#[derive(Default)]
struct Reply {
    status: &'static str,
    kind: &'static str,
    location: Option<String>,
    is_packed: bool,
    body: Vec<u8>,
}

fn reply(site: Files<'_>, url: &str, takes_brotli: bool) -> Reply {
    let path = url.split(['?', '#']).next().unwrap_or_default();
    let Some(name) = file_for(path) else { return not_found(site) };
    if let Some(file) = content(site, &name, takes_brotli) {
        return file;
    }
    let index = format!("{name}/index.html");
    let Some(page) = content(site, index.trim_start_matches('/'), takes_brotli) else {
        return not_found(site);
    };
    if path.ends_with('/') {
        return page;
    }
    // Add the slash, because relative links start at the page's folder.
    let location = Some(format!("/{}/", path.trim_matches('/')));
    let (status, kind) = ("301 Moved Permanently", "text/plain");
    Reply { status, kind, location, ..Reply::default() }
}

/// The content of a file, compressed if there is a compressed copy and the browser accepts it.
fn content(site: Files<'_>, name: &str, takes_brotli: bool) -> Option<Reply> {
    let packed = takes_brotli.then(|| site(&format!("{name}{PACKED}"))).flatten();
    let is_packed = packed.is_some();
    let body = packed.or_else(|| site(name))?;
    Some(Reply { status: "200 OK", kind: kind(Path::new(name)), location: None, is_packed, body })
}

/// What the name of a compressed copy ends with.
const PACKED: &str = ".br";

fn not_found(site: Files<'_>) -> Reply {
    let body = site("404.html").unwrap_or_default();
    let (status, kind) = ("404 Not Found", "text/html; charset=utf-8");
    Reply { status, kind, body, ..Reply::default() }
}

/// The file or folder for the path of a URL, if it's inside the site.
fn file_for(path: &str) -> Option<String> {
    // The decoder would let a `%` without its two digits stand.
    let is_escape = |rest: &str| rest.bytes().take(2).filter(u8::is_ascii_hexdigit).count() == 2;
    if !path.split('%').skip(1).all(is_escape) {
        return None;
    }
    let path = percent_decode_str(path.strip_prefix('/')?).decode_utf8().ok()?;
    let mut parts = Vec::new();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." => return None,
            // On Windows, `C:` would replace the whole path.
            _ if part.contains(['\\', '\0', ':']) => return None,
            _ => parts.push(part),
        }
    }
    Some(parts.join("/"))
}

fn kind(file: &Path) -> &'static str {
    // Cameras and Windows write `.JPG`.
    let extension = file.extension().unwrap_or_default().to_ascii_lowercase();
    match extension.to_str().unwrap_or_default() {
        "html" => "text/html; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "json" => "application/json",
        "wasm" => "application/wasm",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "jpg" | "jpeg" => "image/jpeg",
        "gif" => "image/gif",
        "webp" => "image/webp",
        "avif" => "image/avif",
        "mp4" => "video/mp4",
        "pdf" => "application/pdf",
        "zip" => "application/zip",
        "xml" => "application/xml",
        "csv" => "text/csv; charset=utf-8",
        "txt" | "tl" => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::Read;

    #[test]
    fn a_path_never_leaves_the_site() {
        let file = file_for;
        assert_eq!(file("/zh/a.html").as_deref(), Some("zh/a.html"));
        assert_eq!(file("/%7Ax//./b").as_deref(), Some("zx/b"));
        assert_eq!(file("//etc").as_deref(), Some("etc"));
        assert_eq!(file("/../etc"), None);
        assert_eq!(file("/%2e%2e/etc"), None);
        assert_eq!(file("/a%2f..%2f..%2fetc"), None);
        assert_eq!(file("/C:/Windows"), None);
        assert_eq!(file("/%"), None);
        assert_eq!(file("relative"), None);
    }

    #[test]
    fn another_host_gets_nothing() {
        assert!(is_own("127.0.0.1:8080") && is_own("localhost") && is_own("LOCALHOST:1"));
        for other in
            ["", "evil.example:8080", "127.0.0.1.evil.example", "localhost.evil.example:80"]
        {
            assert!(!is_own(other), "{other}");
        }
        let mut request = &b"GET / HTTP/1.1\r\nHost: evil.example:8080\r\n\r\n"[..];
        let request = read(&mut request).expect("nothing fails in memory").expect("there is one");
        let mut answered = Vec::new();
        answer(&mut answered, &|_| None, &request).expect("nothing fails in memory");
        assert!(answered.starts_with(b"HTTP/1.1 421 "));
    }

    #[test]
    fn what_comes_with_a_request_is_no_request_of_its_own() {
        let address = start(Path::new("/site"), 0).expect("some port is free");
        let address = address.trim_start_matches("http://");
        let mut stream = TcpStream::connect(address).expect("it listens");
        let inner = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n";
        write!(stream, "POST / HTTP/1.1\r\nHost: evil.example\r\n\r\n{inner}").expect("it is sent");
        let mut answers = Vec::new();
        // The connection may end before all of it was read.
        let _ = stream.read_to_end(&mut answers);
        assert_eq!(String::from_utf8_lossy(&answers).matches("HTTP/1.1 ").count(), 1);
    }

    #[test]
    fn a_stopped_server_leaves_its_port_and_its_connections_to_the_next() {
        let request = b"HEAD / HTTP/1.1\r\nHost: localhost\r\n\r\n";
        let first = Server::start(|_| None, 0).expect("some port is free");
        let address = first.address();
        let mut stream = TcpStream::connect(first.socket).expect("it listens");
        stream.write_all(request).expect("it is sent");
        stream.read_exact(&mut [0]).expect("it is answered");
        let port = first.stop();
        stream.write_all(request).expect("it is sent");
        let mut rest = String::new();
        stream.read_to_string(&mut rest).expect("the connection ends");
        assert!(!rest.contains("HTTP/1.1"), "{rest}");
        assert_eq!(start_with(|_| None, port).expect("it listens"), address);
    }

    #[test]
    fn a_malformed_request_gets_400() {
        let address = start(Path::new("/site"), 0).expect("some port is free");
        let address = address.trim_start_matches("http://");
        let mut stream = TcpStream::connect(address).expect("it listens");
        stream.write_all(b"GET /\r\n\r\n").expect("it is sent");
        let mut answer = String::new();
        stream.read_to_string(&mut answer).expect("it is answered");
        assert!(answer.starts_with("HTTP/1.1 400 "), "{answer}");
    }

    #[test]
    fn a_folder_is_its_page_and_needs_a_slash() {
        let site = |name: &str| (name == "en/index.html").then(|| b"page".to_vec());
        assert_eq!(reply(&site, "/en/?a", false).body, b"page");
        assert_eq!(reply(&site, "/en", false).location.as_deref(), Some("/en/"));
        assert_eq!(reply(&site, "/zh/", false).status, "404 Not Found");
    }

    #[test]
    fn attachments_have_their_types() {
        let kinds = ["a.JPG", "a.pdf", "a.mp4", "a.exe", "a"].map(|it| kind(Path::new(it)));
        let unknown = "application/octet-stream";
        assert_eq!(kinds, ["image/jpeg", "application/pdf", "video/mp4", unknown, unknown]);
    }

    #[test]
    fn only_who_understands_it_gets_the_packed_twin() {
        let site = std::env::temp_dir().join(format!("fencelab-server-{}", std::process::id()));
        std::fs::create_dir_all(&site).expect("a temporary folder");
        std::fs::write(site.join("index.html"), "whole").expect("written");
        std::fs::write(site.join("index.html.br"), "packed").expect("written");
        let [plain, small] =
            [false, true].map(|takes_brotli| reply(&in_folder(&site), "/", takes_brotli));
        std::fs::remove_dir_all(&site).expect("removed");
        assert_eq!((plain.is_packed, plain.body.as_slice()), (false, &b"whole"[..]));
        assert_eq!((small.is_packed, small.body.as_slice()), (true, &b"packed"[..]));
        assert_eq!(plain.kind, small.kind);
    }
}
