//! The table's column `stamp`: the grade that we gave, and a checksum of the work that it was for.
//! With it, the next run can tell an instructor's correction from a new submission.

use crate::judge::grade::GradeKind;
use std::fmt;

#[derive(Clone, Copy)]
pub struct Stamp {
    pub kind: GradeKind,
    pub checksum: u32,
}

impl Stamp {
    /// Reads `pass-1a2b3c4d`.
    pub fn parse(cell: &str) -> Option<Self> {
        let (name, checksum) = cell.split_once('-')?;
        let kind = GradeKind::ALL.into_iter().find(|kind| kind.name() == name)?;
        Some(Self { kind, checksum: u32::from_str_radix(checksum, 16).ok()? })
    }
}

impl fmt::Display for Stamp {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}-{:08x}", self.kind.name(), self.checksum)
    }
}
