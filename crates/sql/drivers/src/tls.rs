//! Notices that the user expects an encrypted connection. We have no TLS, so we mustn't connect.

use crate::{Environment, parameter::Parameter};

/// The values of a mode with which a client would also connect without encryption.
const OPTIONAL_MODES: [&str; 9] =
    ["0", "allow", "disable", "disabled", "false", "no", "off", "prefer", "preferred"];

/// Parameters that turn encryption on or off, spelled as by [`Parameter::key`].
const MODES: [&str; 13] = [
    "channelbinding",
    "encrypt",
    "gssencmode",
    "requiressl",
    "secure",
    "ssl",
    "sslaccept",
    "sslmode",
    "tls",
    "tlsmode",
    "usessl",
    "usetls",
    "verifyservercertificate",
];

/// How the parameters begin that name a certificate, a key or a cipher, or say how to check one.
const CERTIFICATES: [&str; 14] = [
    "certchain",
    "ciphersuites",
    "clientcertificate",
    "danger",
    "keystore",
    "pkcs12",
    "privkey",
    "rootcert",
    "serversslcert",
    "ssl",
    "tls",
    "trustcertificate",
    "truststore",
    "verifyca",
];

/// libpq's variables, each with the parameter that overrides it.
const VARIABLES: [(&str, &str); 4] = [
    ("PGSSLMODE", "sslmode"),
    ("PGREQUIRESSL", "sslmode"),
    ("PGCHANNELBINDING", "channelbinding"),
    ("PGGSSENCMODE", "gssencmode"),
];

/// Whether one of an address's parameters asks for encryption.
pub(crate) fn is_asked_for(parameters: &[Parameter]) -> bool {
    parameters.iter().any(asks)
}

pub(crate) fn asks(parameter: &Parameter) -> bool {
    let key = parameter.key();
    if MODES.contains(&&*key) {
        return is_required(&parameter.value);
    }
    // MySQL's connector for Python.
    if key == "ssldisabled" {
        return !parameter.value.eq_ignore_ascii_case("true");
    }
    key != "sslnegotiation" && CERTIFICATES.iter().any(|start| key.starts_with(start))
}

/// The variable of PostgreSQL's clients that asks for encryption, unless the address overrides it.
pub(crate) fn variable_that_asks(
    parameters: &[Parameter],
    variable: Environment,
) -> Option<&'static str> {
    let asking = VARIABLES.into_iter().find(|(name, parameter)| {
        let is_overridden = parameters.iter().any(|given| given.key() == *parameter);
        !is_overridden
            && variable(name).is_some_and(|value| !value.is_empty() && is_required(&value))
    });
    asking.map(|(name, _)| name)
}

fn is_required(mode: &str) -> bool {
    !OPTIONAL_MODES.contains(&&*mode.trim().to_lowercase())
}
