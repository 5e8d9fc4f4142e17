//! `[quiz.items.fix]`: the fix of a wrong claim, as its author writes it.

use crate::{
    content::{folder::Folder, highlight, pseudocode},
    problem::Problem,
};
use fencelab::{program::Document, wording::Lang};
use fencelab_lesson::{
    Words,
    level::whole_diff,
    question::{Claim, Fix, FixEvidence, Proof},
};
use fencelab_quiz::proof::picture_of_fix;
use serde::Deserialize;
use std::path::Path;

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

/// A proof's file, without any assumptions.
pub fn read_proof(folder: &Folder<'_>, file: String) -> Result<Proof, Problem> {
    Ok(Proof {
        text: folder.text(&file)?,
        is_sql: Path::new(&file).extension().is_some_and(|end| end.eq_ignore_ascii_case("sql")),
        file,
        ..Proof::default()
    })
}

impl FixFile {
    /// Gives a claim its fix. `language` is that of the claim's listing.
    pub fn add_to(
        self,
        claim: &mut Claim,
        language: &str,
        folder: &Folder<'_>,
    ) -> Result<(), Problem> {
        let evidence = self.evidence(&claim.proof, language, folder)?;
        let listings = Lang::ALL.map(|lang| self.code.in_lang(lang));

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

        let needs_picture = self.figure.is_none() && !evidence.with.is_sql;
        let accident = claim.picture.as_ref().map(|picture| picture.in_lang(Lang::En));
        let picture = needs_picture.then(|| Words::alike(&picture_of_fix(&evidence, accident)));
        let patch = |lang| whole_diff(claim.code.in_lang(lang), self.code.in_lang(lang));
        claim.fix = Some(Box::new(Fix {
            patch: Words::of(patch),
            // The check makes sure that an SQL proof runs each statement.
            is_pseudocode: !(evidence.with.is_sql && language == "sql"),
            promise: self.promise,
            limit: self.limit,
            link: self.link,
            figure: self.figure,
            picture,
            evidence,
        }));
        Ok(())
    }

    /// A fix may add to the trouble that its claim is about, but can't assume any of it away.
    fn evidence(
        &self,
        of_claim: &Proof,
        language: &str,
        folder: &Folder<'_>,
    ) -> Result<FixEvidence, Problem> {
        let with = read_proof(folder, self.proof.clone())?;
        let without = read_proof(folder, self.without.as_ref().unwrap_or(&of_claim.file).clone())?;

        let has_goals =
            !with.is_sql && !Document::parse(&with.text).parsed.timeline.goals.is_empty();
        let inherited = of_claim.property.clone().filter(|_| !has_goals);
        let property = self.property.clone().or(inherited);
        let mut faults = [&of_claim.faults[..], &self.faults].concat();
        faults.sort();
        faults.dedup();
        let with_terms = |proof: Proof| Proof {
            property: property.clone().filter(|_| !proof.is_sql),
            short_pauses: of_claim.short_pauses && self.short_pauses != Some(false),
            faults: faults.clone(),
            ..proof
        };

        let listings = Lang::ALL.map(|lang| self.code.in_lang(lang));
        let statements =
            listings.iter().map(|listing| pseudocode::statements_in(listing, language));
        Ok(FixEvidence {
            with: with_terms(with),
            without: with_terms(without),
            statements: statements.collect(),
            property,
        })
    }
}
