//! Writes a picture as SVG: as an element for a page, or as a file that stands alone.

mod file;
mod markup;
mod poster;
mod style;

pub use file::stand_alone;
pub use markup::markup;
pub use poster::Poster;
pub use style::Theme;
