//! Texts as lessons have them: in two languages, and with code in them.

mod colours;
mod comment;
mod formatted;
mod phrases;
mod table;
mod words;

pub use colours::{ColouredLine, Colours};
pub use comment::comment_start;
pub use formatted::{Formatted, Passage, Span};
pub use phrases::phrases;
pub use words::{Words, code_spans};
