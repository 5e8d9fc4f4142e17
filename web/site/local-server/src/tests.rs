//! Sends requests to a running server.

use super::*;
use std::{
    io::{Read, Write},
    net::TcpStream,
};

/// Each file's content is its name.
fn files(name: &str) -> Option<Vec<u8>> {
    assert!(!name.contains("..") && !name.starts_with('/'), "{name} is outside the site");
    let names = "index.html en/index.html en/index.html.br 404.html assets/a.wasm assets/a.js 锁.txt a.JPG a.pdf";
    names.split(' ').any(|known| known == name).then(|| name.into())
}

/// All that a new server answers to these bytes.
fn exchange(request: &str) -> String {
    let server = Server::start(files, 0).expect("some port is free");
    let mut stream = TcpStream::connect(server.socket).expect("it listens");
    stream.write_all(request.as_bytes()).expect("it is sent");
    let mut response = String::new();
    stream.read_to_string(&mut response).expect("it is answered");
    response
}

fn get_with(path: &str, headers: &str) -> String {
    exchange(&format!("GET {path} HTTP/1.1\r\n{headers}Connection: close\r\n\r\n"))
}

fn get(path: &str) -> String {
    get_with(path, "Host: localhost\r\n")
}

#[track_caller]
fn assert_response(response: &str, status: u16, body: &str) {
    assert!(response.starts_with(&format!("HTTP/1.1 {status} ")), "{response}");
    assert!(response.ends_with(&format!("\r\n\r\n{body}")), "{response}");
}

#[track_caller]
fn assert_header(response: &str, header: &str) {
    assert!(response.lines().any(|line| line == header), "no `{header}` in {response}");
}

#[test]
fn a_folder_is_its_page_and_needs_a_slash() {
    assert_response(&get("/"), 200, "index.html");
    assert_response(&get("/en/?a"), 200, "en/index.html");
    assert_response(&get("/en"), 307, "");
    assert_header(&get("/en?a"), "location: /en/?a");
    assert_response(&get("//en"), 200, "en/index.html");
}

#[test]
fn a_path_that_is_missing_or_outside_the_site_gets_the_404_page() {
    for path in ["/zh/", "/%", "/%ff", "/../a", "/%2e%2e/a", "/en%2f..%2f..%2fa", "/%2fa.pdf"] {
        assert_response(&get(path), 404, "404.html");
    }
}

#[test]
fn another_host_gets_nothing() {
    for own in ["127.0.0.1:8080", "localhost", "LOCALHOST:1"] {
        assert_response(&get_with("/", &format!("Host: {own}\r\n")), 200, "index.html");
    }
    for headers in [
        "",
        "Host: other.example:8080\r\n",
        "Host: 127.0.0.1.other.example\r\n",
        "Host: localhost.other.example:80\r\n",
        "Host: localhost\r\nHost: other.example\r\n",
    ] {
        assert!(get_with("/", headers).starts_with("HTTP/1.1 421 "), "{headers}");
    }
}

#[test]
fn a_malformed_request_and_an_upload_are_refused() {
    assert_response(&exchange("GET /\r\n\r\n"), 400, "");
    let upload = "POST / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    assert_response(&exchange(upload), 405, "");
}

#[test]
fn files_have_their_media_types() {
    for (path, media_type) in [
        ("/", "text/html; charset=utf-8"),
        ("/%E9%94%81.txt", "text/plain; charset=utf-8"),
        ("/assets/a.js", "text/javascript; charset=utf-8"),
        ("/assets/a.wasm", "application/wasm"),
        ("/a.JPG", "image/jpeg"),
        ("/a.pdf", "application/pdf"),
    ] {
        let response = get(path);
        assert_header(&response, &format!("content-type: {media_type}"));
        assert_header(&response, "x-content-type-options: nosniff");
    }
}

#[test]
fn only_assets_are_cached_for_good() {
    assert_header(&get("/assets/a.js"), "cache-control: public, max-age=31536000, immutable");
    assert_header(&get("/assets/missing.js"), "cache-control: no-cache");
    assert_header(&get("/en/"), "cache-control: no-cache");
}

#[test]
fn a_browser_that_takes_brotli_gets_the_compressed_copy() {
    let headers = "Host: localhost\r\nAccept-Encoding: gzip, br\r\n";
    let response = get_with("/en/", headers);
    assert_response(&response, 200, "en/index.html.br");
    assert_header(&response, "content-encoding: br");
    assert_header(&response, "content-type: text/html; charset=utf-8");
    assert_response(&get_with("/", headers), 200, "index.html");
}

#[test]
fn a_stopped_server_closes_its_connections_and_leaves_its_port_to_the_next() {
    let first = Server::start(files, 0).expect("some port is free");
    let address = first.address();
    assert!(address.starts_with("http://127.0.0.1:"), "{address}");
    let mut stream = TcpStream::connect(first.socket).expect("it listens");
    stream.write_all(b"HEAD / HTTP/1.1\r\nHost: localhost\r\n\r\n").expect("it is sent");
    stream.read_exact(&mut [0]).expect("it is answered");

    let port = first.stop();
    stream.set_read_timeout(Some(std::time::Duration::from_secs(10))).expect("a timeout");
    stream.read_to_end(&mut Vec::new()).expect("the connection ends");
    assert_eq!(start_with(files, port).expect("it listens"), address);
}
