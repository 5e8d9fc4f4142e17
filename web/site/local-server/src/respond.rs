//! Answers one request: checks its `Host`, lets [`ServeDir`] find the file, and adds our headers.

use crate::site::Site;
use http_body_util::Either;
use hyper::{
    Request, Response, StatusCode, Uri,
    body::Incoming,
    header::{CACHE_CONTROL, CONTENT_TYPE, HOST, HeaderMap, HeaderValue, X_CONTENT_TYPE_OPTIONS},
    http::uri::Authority,
};
use std::convert::Infallible;
use tower_http::services::{ServeDir, fs::ServeFileSystemResponseBody as FileBody};
use tower_service::Service;

const OTHER_HOST: &str = "This server answers at http://127.0.0.1 and http://localhost only.\n";

/// The response to a request.
pub async fn to(
    request: Request<Incoming>,
    site: Site,
) -> Result<Response<Either<FileBody, String>>, Infallible> {
    if !has_own_host(request.headers()) {
        let mut response = Response::new(Either::Right(OTHER_HOST.to_owned()));
        *response.status_mut() = StatusCode::MISDIRECTED_REQUEST;
        return Ok(response);
    }

    let path = request.uri().path();
    let is_asset = path.starts_with("/assets/");
    // A browser would take a redirect to `//en/` for one to the host `en`.
    let may_redirect = !path.starts_with("//");
    let mut files = ServeDir::with_backend("", site)
        .precompressed_br()
        .redirect_to_trailing_slash(may_redirect);
    let mut response = files.call(request).await?;
    if response.status() == StatusCode::NOT_FOUND {
        let mut request = Request::new(());
        *request.uri_mut() = Uri::from_static("/404.html");
        response = files.call(request).await?;
        *response.status_mut() = StatusCode::NOT_FOUND;
    }

    // An asset is named after its content, so it never changes. Browsers check everything else
    // again, but may keep it for the back button.
    let is_immutable = is_asset && response.status().is_success();
    let cache = if is_immutable { "public, max-age=31536000, immutable" } else { "no-cache" };
    let headers = response.headers_mut();
    headers.insert(CACHE_CONTROL, HeaderValue::from_static(cache));
    headers.insert(X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    if let Some(media_type) = text_type_with_charset(headers) {
        headers.insert(CONTENT_TYPE, media_type);
    }
    Ok(response.map(Either::Left))
}

/// Whether the request is for a name of this machine. Another site could point its own name at this machine,
/// and the browser would then let it read the reply (DNS rebinding).
fn has_own_host(headers: &HeaderMap) -> bool {
    let hosts = Vec::from_iter(headers.get_all(HOST));
    let [host] = hosts[..] else { return false };
    let Ok(authority) = Authority::try_from(host.as_bytes()) else { return false };
    ["127.0.0.1", "localhost"].iter().any(|own| authority.host().eq_ignore_ascii_case(own))
}

/// The response's media type with UTF-8 as its charset, if it's a text. Otherwise browsers garble a Chinese `.txt` file.
fn text_type_with_charset(headers: &HeaderMap) -> Option<HeaderValue> {
    let subtype = headers.get(CONTENT_TYPE)?.to_str().ok()?.strip_prefix("text/")?;
    HeaderValue::try_from(format!("text/{subtype}; charset=utf-8")).ok()
}
