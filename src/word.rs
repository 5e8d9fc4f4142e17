//! Enums whose variants are fixed words in the timeline language or in JSON.

use std::{error::Error, fmt};

/// The error for a text that is none of the words of a type.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct UnknownWord {
    /// The words that would be valid.
    pub known: &'static [&'static str],
}

impl fmt::Display for UnknownWord {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "expected one of: {}", self.known.join(", "))
    }
}

impl Error for UnknownWord {}

/// Defines an enum and the text of each variant, for printing and parsing:
/// `words! { pub enum Colour; Red = "red", Green = "green", }`.
/// Exported for Fencelab's other crates.
#[doc(hidden)]
#[macro_export]
macro_rules! words {
    (
        $(#[$meta:meta])*
        pub enum $type:ident;
        $($(#[$doc:meta])* $name:ident = $text:literal,)*
    ) => {
        $(#[$meta])*
        pub enum $type {
            $($(#[$doc])* $name,)*
        }

        impl $type {
            /// All variants, in the order they are declared.
            pub const ALL: [Self; [$($text),*].len()] = [$(Self::$name),*];

            /// The text of this variant.
            #[must_use]
            pub fn as_text(self) -> &'static str {
                match self {
                    $(Self::$name => $text,)*
                }
            }
        }

        impl std::fmt::Display for $type {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.pad(self.as_text())
            }
        }

        /// Parses what [`Self::as_text`] returns.
        impl std::str::FromStr for $type {
            type Err = $crate::UnknownWord;

            fn from_str(text: &str) -> Result<Self, Self::Err> {
                let found = Self::ALL.into_iter().find(|it| it.as_text() == text);
                found.ok_or($crate::UnknownWord { known: &[$($text),*] })
            }
        }
    };
}
pub(crate) use words;

#[cfg(test)]
mod tests {
    use crate::{store::Policy, timeline::ast::Property};

    #[test]
    fn what_is_written_is_read_and_anything_else_is_told_what_there_is() {
        for policy in Policy::ALL {
            assert_eq!(policy.to_string().parse(), Ok(policy));
        }
        let error = "tokens-lost".parse::<Property>().expect_err("there is no such property");
        assert!(error.to_string().starts_with("expected one of: acknowledged-write-lost, "));
    }
}
