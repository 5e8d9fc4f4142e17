//! Notices that the user expects an encrypted connection. We have no TLS, so we mustn't connect.

/// The values of a mode with which a client would also connect without encryption.
const OPTIONAL_MODES: [&str; 8] =
    ["0", "allow", "disable", "disabled", "false", "no", "prefer", "preferred"];

/// Parameters that turn encryption on or off, in small letters and without `_` and `-`.
const MODES: [&str; 8] =
    ["channelbinding", "gssencmode", "requiressl", "ssl", "sslaccept", "sslmode", "tls", "usessl"];

/// libpq's variables, each with the parameter that overrides it.
const VARIABLES: [(&str, &str); 4] = [
    ("PGSSLMODE", "sslmode"),
    ("PGREQUIRESSL", "sslmode"),
    ("PGCHANNELBINDING", "channelbinding"),
    ("PGGSSENCMODE", "gssencmode"),
];

/// Whether one of an address's parameters asks for encryption.
pub(crate) fn is_in_url(url: &str) -> bool {
    parameters(url).iter().any(|(name, value)| {
        // The others that begin so name a certificate, a key or a cipher.
        let is_certificate = name.starts_with("ssl") && name != "sslnegotiation";
        if MODES.contains(&&**name) { is_required(value) } else { is_certificate }
    })
}

/// The variable of PostgreSQL's clients that asks for encryption, unless the address overrides it.
pub(crate) fn variable_that_asks(
    url: &str,
    variable: &dyn Fn(&str) -> Option<String>,
) -> Option<&'static str> {
    let parameters = parameters(url);
    let asking = VARIABLES.into_iter().find(|(name, parameter)| {
        let is_overridden = parameters.iter().any(|(given, _)| given == parameter);
        !is_overridden
            && variable(name).is_some_and(|value| !value.is_empty() && is_required(&value))
    });
    asking.map(|(name, _)| name)
}

fn is_required(mode: &str) -> bool {
    !OPTIONAL_MODES.contains(&&*mode.trim().to_lowercase())
}

/// Each with its name as in [`MODES`].
fn parameters(url: &str) -> Vec<(String, String)> {
    let query = url.split_once('?').map_or("", |(_, query)| query);
    let pairs = form_urlencoded::parse(query.as_bytes());
    pairs
        .map(|(name, value)| (name.to_lowercase().replace(['_', '-'], ""), value.into_owned()))
        .collect()
}
