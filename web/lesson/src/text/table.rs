//! Tables of interface texts.

/// Declares a struct with a field for each text, and a function that returns its texts in one language.
///
/// ```
/// fencelab_lesson::texts! {
///     /// The texts of a door.
///     pub fn words() -> Words;
///
///     push = { zh: "推", en: "Push" },
///     sides: [&'static str; 2] = { zh: ["里", "外"], en: ["in", "out"] },
/// }
/// assert_eq!(words(fencelab::wording::Lang::En).push, "Push");
/// ```
#[macro_export]
macro_rules! texts {
    (@type) => { &'static str };
    (@type $type:ty) => { $type };
    (
        $(#[$doc:meta])*
        pub fn $function:ident() -> $table:ident;
        $($(#[$note:meta])* $field:ident $(: $type:ty)? = { zh: $zh:expr, en: $en:expr $(,)? },)*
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
    };
}
