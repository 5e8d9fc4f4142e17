//! `[quiz.items.fix]`: the fix of a wrong claim, as its author writes it.

use super::proofs::{ClaimFiles, FixFiles, read_proof};
use crate::{
    content::{folder::Folder, highlight, pseudocode},
    problem::Problem,
};
use fencelab::wording::Lang;
use fencelab_lesson::{
    Words,
    level::whole_diff,
    question::{Claim, Fix},
};
use fencelab_quiz::proof::{FixProofs, Proof};
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields, expecting = "a table with `code`, `promise` and `proof`")]
pub struct FixFile {
    code: Words,
    promise: Words,
    #[serde(default)]
    limit: Words,
    link: Option<String>,
    proof: String,
    without: Option<String>,
    property: Option<String>,
    short_pauses: Option<bool>,
    #[serde(default)]
    faults: Vec<String>,
    figure: Option<String>,
}

impl FixFile {
    /// Gives a claim its fix. `language` is that of the claim's listing.
    pub fn add_to(
        self,
        claim: &mut Claim,
        files: &mut ClaimFiles,
        language: &str,
        folder: &Folder<'_>,
    ) -> Result<(), Problem> {
        let proofs = self.proofs(&files.proofs.proof, folder)?;
        let is_sql = proofs.with.is_sql;
        let listings = Lang::ALL.map(|lang| self.code.in_lang(lang));
        files.proofs.fix = Some(proofs);
        files.fix = Some(FixFiles {
            with: folder.path(&self.proof),
            without: self
                .without
                .as_ref()
                .map_or(files.proof_file.clone(), |file| folder.path(file)),
            statements: listings
                .iter()
                .map(|listing| pseudocode::statements_in(listing, language))
                .collect(),
        });

        // SQL within other code has the colours of SQL.
        let sql = listings.map(|listing| pseudocode::sql_lines(listing, language));
        let sql = sql.iter().map(|lines| (lines.as_str(), "sql"));
        let colours =
            highlight::of_listings(sql.chain(listings.map(|listing| (listing, language))));
        for line in colours.0 {
            if claim.colours.pieces(&line[0]).is_none() {
                claim.colours.0.push(line);
            }
        }

        let patch = |lang| whole_diff(claim.code.in_lang(lang), self.code.in_lang(lang));
        claim.fix = Some(Box::new(Fix {
            patch: Words::of(patch),
            // The check makes sure that an SQL proof runs each statement.
            is_pseudocode: !(is_sql && language == "sql"),
            promise: self.promise,
            limit: self.limit,
            link: self.link,
            figure: self.figure,
            picture: None,
        }));
        Ok(())
    }

    fn proofs(&self, of_claim: &Proof, folder: &Folder<'_>) -> Result<FixProofs, Problem> {
        let with = Proof {
            property: self.property.clone(),
            short_pauses: self.short_pauses.unwrap_or(of_claim.short_pauses),
            faults: self.faults.clone(),
            ..read_proof(folder, &self.proof)?
        };
        let without = match &self.without {
            Some(file) => read_proof(folder, file)?,
            None => of_claim.clone(),
        };
        Ok(FixProofs { with, without, has_limit: self.limit != Words::default() })
    }
}
