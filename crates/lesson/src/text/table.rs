//! Tables of interface texts.

/// Declares fixed texts as the fields of a struct, with a function that returns them in one language.
/// A text with values in it is a function, which takes the language last.
///
/// ```
/// # use fencelab::wording::Lang;
/// fencelab_lesson::texts! {
///     /// The texts of a door.
///     pub fn words() -> Words {
///         push = { zh: "推", en: "Push" },
///         sides: [&'static str; 2] = { zh: ["里", "外"], en: ["in", "out"] },
///     }
///
///     pub fn room(number: u32) = { zh: "{number}号房", en: "Room {number}" },
/// }
/// assert_eq!(words(Lang::En).push, "Push");
/// assert_eq!(room(4, Lang::Zh), "4号房");
/// ```
#[macro_export]
macro_rules! texts {
    (@type) => { &'static str };
    (@type $type:ty) => { $type };
    (
        $(#[$doc:meta])*
        pub fn $function:ident() -> $table:ident {
            $($(#[$note:meta])* $field:ident $(: $type:ty)? = { zh: $zh:expr, en: $en:expr $(,)? },)*
        }
        $($(#[$about:meta])* pub fn $sentence:ident($($value:ident: $kind:ty),+) = { $($formats:tt)* },)*
    ) => {
        $(#[$doc])*
        #[allow(missing_docs, reason = "the two texts of a field say what it is")]
        pub struct $table {
            $($(#[$note])* pub $field: $crate::texts!(@type $($type)?),)*
        }

        $(#[$doc])*
        #[must_use]
        pub fn $function(lang: fencelab::wording::Lang) -> &'static $table {
            match lang {
                fencelab::wording::Lang::Zh => &$table { $($field: $zh,)* },
                fencelab::wording::Lang::En => &$table { $($field: $en,)* },
            }
        }

        $(
            $(#[$about])*
            pub fn $sentence($($value: $kind,)+ lang: fencelab::wording::Lang) -> String {
                fencelab::say!(lang, $($formats)*)
            }
        )*
    };
}
