//! Reads the head of a request from a connection. `httparse` parses it.

use httparse::Status;
use std::io::{BufRead, Error, ErrorKind, Read, Result};

/// Maximum size of a request, in bytes. No browser sends this server a longer one.
const REQUEST_MAX: u64 = 16 * 1024;

/// Maximum number of its headers.
const HEADERS_MAX: usize = 100;

/// The parts of a request that matter here.
pub struct Request {
    pub method: String,
    pub url: String,
    pub host: String,
    pub takes_brotli: bool,
    /// The connection ends after the reply.
    pub is_last: bool,
}

/// The next request, or `None` if the client has hung up.
///
/// # Errors
/// [`ErrorKind::InvalidData`] if it's malformed or too long; otherwise those of the connection.
pub fn read(reader: &mut impl BufRead) -> Result<Option<Request>> {
    let (mut reader, mut head) = (reader.take(REQUEST_MAX), Vec::new());
    // Line by line, so that the next request stays in the reader.
    while reader.read_until(b'\n', &mut head)? > 0 {
        let mut headers = [httparse::EMPTY_HEADER; HEADERS_MAX];
        let mut parsed = httparse::Request::new(&mut headers);
        match parsed.parse(&head) {
            Ok(Status::Complete(_)) => return Ok(Some(Request::from(&parsed))),
            Ok(Status::Partial) => {}
            Err(error) => return Err(Error::new(ErrorKind::InvalidData, error)),
        }
    }
    if reader.limit() == 0 { Err(ErrorKind::InvalidData.into()) } else { Ok(None) }
}

impl From<&httparse::Request<'_, '_>> for Request {
    fn from(parsed: &httparse::Request) -> Self {
        // A repeated header is a list, so two hosts are nobody's name.
        let header = |name: &str| {
            let all = parsed.headers.iter().filter(|it| it.name.eq_ignore_ascii_case(name));
            all.map(|it| String::from_utf8_lossy(it.value)).collect::<Vec<_>>().join(",")
        };
        let lists = |name: &str, word: &str| {
            let is_word = |it: &str| it.trim().eq_ignore_ascii_case(word);
            header(name).split(',').any(|it| it.split(';').next().is_some_and(is_word))
        };
        let method = parsed.method.unwrap_or_default();
        // A body isn't read, and must not be taken for another request.
        let may_have_body = !["GET", "HEAD"].contains(&method)
            || !["", "0"].contains(&&*header("content-length"))
            || !header("transfer-encoding").is_empty();
        Self {
            method: method.to_owned(),
            url: parsed.path.unwrap_or_default().to_owned(),
            host: header("host"),
            takes_brotli: lists("accept-encoding", "br"),
            is_last: may_have_body || parsed.version == Some(0) || lists("connection", "close"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_is_read_to_its_end_and_the_next_one_after_it() {
        let mut two = &b"GET /a HTTP/1.1\r\nAccept-Encoding: gzip, br;q=0.9\r\n\r\n\
                         GET /b HTTP/1.1\r\nConnection: close\r\n\r\n"[..];
        let mut next = || read(&mut two).expect("nothing fails in memory");
        let first = next().expect("there is a request");
        assert_eq!((first.url.as_str(), first.takes_brotli, first.is_last), ("/a", true, false));
        let second = next().expect("there is another");
        assert_eq!((second.url.as_str(), second.takes_brotli, second.is_last), ("/b", false, true));
        assert!(next().is_none());
    }

    #[test]
    fn a_request_with_a_body_is_the_last() {
        for head in ["GET / HTTP/1.1\r\nContent-Length: 5", "PUT / HTTP/1.1", "GET / HTTP/1.0"] {
            let request = read(&mut format!("{head}\r\n\r\n").as_bytes()).expect("it is valid");
            assert!(request.is_some_and(|it| it.is_last), "{head}");
        }
    }

    #[test]
    fn a_request_has_a_maximum_size() {
        let long = format!("GET /{} HTTP/1.1\r\n\r\n", "a".repeat(20_000));
        let error = read(&mut long.as_bytes()).err().map(|it| it.kind());
        assert_eq!(error, Some(ErrorKind::InvalidData));
    }
}
