//! Macros that declare an old name, and forward it to the new one.

macro_rules! types {
    ($($old:ident = $new:ty;)*) => {
        $(#[deprecated = concat!("use `", stringify!($new), "`")]
        pub type $old = $new;)*
    };
}
pub(super) use types;

macro_rules! functions {
    ($($old:ident($($argument:ident: $type:ty),*) -> $result:ty = $new:path;)*) => {
        $(#[deprecated = concat!("use `", stringify!($new), "`")]
        pub fn $old($($argument: $type),*) -> $result {
            $new($($argument),*)
        })*
    };
}
pub(super) use functions;
