//! The proofs of a claim in `lesson.toml`, and the files that they come from.

use crate::{
    content::{folder::Folder, memo::Memo, spot, sql_prover::Scripts},
    problem::Problem,
};
use fencelab_quiz::proof::{CheckedClaim, ClaimProofs, Part, Proof, Prover, Refusal, Spot};
use std::path::{Path, PathBuf};

/// What only the build has of a claim.
pub struct ClaimFiles {
    pub proofs: ClaimProofs,
    pub proof_file: PathBuf,
    pub fix: Option<FixFiles>,
}

/// What only the build has of a fix.
pub struct FixFiles {
    pub with: PathBuf,
    pub without: PathBuf,
    /// For each language, the SQL statements in the changed listing.
    pub statements: Vec<Vec<String>>,
}

/// A proof's file, without any assumptions.
pub fn read_proof(folder: &Folder<'_>, file: &str) -> Result<Proof, Problem> {
    let is_sql = Path::new(file).extension().is_some_and(|end| end.eq_ignore_ascii_case("sql"));
    Ok(Proof { text: folder.text(file)?, is_sql, ..Proof::default() })
}

impl ClaimFiles {
    pub fn prove(&self) -> CheckedClaim {
        static PROVED: Memo<CheckedClaim> = Memo::new();
        PROVED.get(&self.proofs, || Prover::with_sql(&Scripts).prove(&self.proofs))
    }

    /// Gives a refusal its place. `lesson` is the `lesson.toml`, and `key` the id of the question's right option.
    pub fn problem(
        &self,
        Refusal { part, flaw }: Refusal,
        lesson: &Path,
        question: &str,
        key: &str,
    ) -> Problem {
        let (table, field, file) = match (part, &self.fix) {
            (Part::Fix, Some(fix)) => ("fix/", "proof", &fix.with),
            (Part::WithoutFix, Some(fix)) => ("fix/", "without", &fix.without),
            (Part::Key, _) => ("", key, &self.proof_file),
            _ => ("", "proof", &self.proof_file),
        };
        let placed = |spot, message| {
            let place = match spot {
                Spot::Line(line) => format!("{}:{line}", file.display()),
                Spot::Field(name) => spot::of(lesson, &format!("{question}/{table}{name}")),
                Spot::Whole => spot::of(lesson, &format!("{question}/{table}{field}")),
            };
            Problem::new(message).unproved_if(!flaw.kind.stops_build()).at(place)
        };
        let later = flaw.later.into_iter().map(|later| placed(later.spot, later.message));
        placed(flaw.spot, flaw.message).followed_by(later)
    }
}
