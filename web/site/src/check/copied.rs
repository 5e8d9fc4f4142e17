//! Checks what readers copy from this project's own fixes. A listing says what to do when its write is turned away, and
//! "Get the tested code" leads to the listing's statements.

use crate::{
    check::report::Report,
    content::{
        book::Book,
        directive::{Shown, resolve},
        lesson::Lesson,
        link,
        pseudocode::{added_to, has_same_condition, statements_in},
        questions::ClaimFiles,
        recipe::Recipe,
        spot,
    },
};
use fencelab::wording::Lang;
use fencelab_lesson::{Words, bilingual, question::Fix};
use pulldown_cmark::{CodeBlockKind, Event, Tag};

pub fn check(book: &Book, report: &mut Report) {
    for (_, lesson) in book.prose() {
        for (id, claim, files) in lesson.claims_of_toml() {
            let Some(fix) = &claim.fix else { continue };
            for lang in book.langs.iter().copied() {
                let faults = [
                    ("code", fault_of_listing(fix, files, lang)),
                    ("link", fault_of_link(fix, files, book, lang)),
                ];
                for (field, fault) in faults {
                    let Some(message) = fault else { continue };
                    report.problem(spot::of(&lesson.file, &format!("{id}/fix/{field}")), message);
                }
            }
        }
    }
}

/// A proof's worker stops at 0 rows or a duplicate key by itself. The reader's code doesn't, so a comment has to say it.
fn fault_of_listing(fix: &Fix, files: &ClaimFiles, lang: Lang) -> Option<Words> {
    let statements = &files.fix.as_ref()?.statements[lang as usize];
    let verbs = statements.iter().filter_map(|statement| statement.split_whitespace().next());
    let writes: Vec<_> =
        verbs.filter(|verb| ["INSERT", "UPDATE", "DELETE"].contains(verb)).collect();

    let mut outcomes = Vec::new();
    if writes.iter().any(|verb| *verb != "INSERT") {
        outcomes.push(bilingual!(zh: "0行", en: "0 rows"));
    }
    // An INSERT that follows another write is the job's effect, and not its guard.
    if writes.first() == Some(&"INSERT") {
        outcomes.push(bilingual!(zh: "主键冲突", en: "Duplicate"));
    }

    let listing = || fix.patch.in_lang(lang).lines().filter(|line| !line.starts_with('-'));
    let mut words = outcomes.iter().map(|outcome| outcome.in_lang(lang));
    let missing = words.find(|word| !listing().any(|line| line.contains(word)))?;
    Some(bilingual!(
        zh: "读者会照抄这段代码：请加一条带“{missing}”的注释，写明这时该怎么办",
        en: "readers will copy this listing: add a comment with “{missing}” that says what to do then",
    ))
}

fn fault_of_link(fix: &Fix, files: &ClaimFiles, book: &Book, lang: Lang) -> Option<Words> {
    let to = fix.link.as_deref()?;
    let tag = lang.as_tag();
    let listings = listings_at(to, book, lang);
    if listings.is_empty() {
        return Some(bilingual!(
            zh: "{tag}/{to}没有代码：请链接到有这段代码的小节，或者删掉link",
            en: "{tag}/{to} shows no code: link to a section that has this fix, or take out `link`",
        ));
    }

    let shown: Vec<_> = listings
        .iter()
        .flat_map(|listing| statements_in(&listing.code, listing.language))
        .collect();
    let without = &files.proofs.fix.as_ref()?.without.text;
    let mut added = added_to(without, &files.fix.as_ref()?.statements[lang as usize]);
    let missing = added.find(|own| !shown.iter().any(|other| has_same_condition(own, other)))?;
    Some(bilingual!(
        zh: "{tag}/{to}没有这条语句，换了名字的也没有：{missing}",
        en: "{tag}/{to} doesn't have this statement, even with other names: {missing}",
    ))
}

struct Listing<'a> {
    code: String,
    language: &'a str,
}

impl Listing<'_> {
    fn of_recipe(recipe: &Recipe) -> Self {
        let languages = ["sql", "py", "java", "lua", "sh"];
        let ending = recipe.name.rsplit('.').next();
        let language = languages.into_iter().find(|language| Some(*language) == ending);
        Self { code: recipe.text.clone(), language: language.unwrap_or_default() }
    }
}

/// The code that a link leads to: that of a procedure in the guide, of a section, or of a whole page.
fn listings_at<'a>(to: &str, book: &'a Book, lang: Lang) -> Vec<Listing<'a>> {
    if let Some(need) = to.strip_prefix("field/?need=") {
        let parts = book.guide.iter().flat_map(|guide| &guide.steps).flat_map(|step| &step.parts);
        let needed = parts.filter(|part| part.need.is_some_and(|own| own.id() == need));
        return needed.filter_map(|part| part.program.as_ref()).map(Listing::of_recipe).collect();
    }

    let path = link::page(to, "");
    let page = book.prose().find(|(own, _)| Some(own) == path.as_ref());
    let (_, anchor) = link::split(to);
    page.map_or_else(Vec::new, |(_, page)| listings_of_section(page, &anchor, book, lang))
}

/// Without a heading of this name, the section is the whole page.
fn listings_of_section<'a>(
    page: &'a Lesson,
    anchor: &str,
    book: &'a Book,
    lang: Lang,
) -> Vec<Listing<'a>> {
    let prose = page.prose(lang);
    let heading = prose.headings.iter().find(|heading| heading.slug == anchor);
    let lines = heading.map_or(0..usize::MAX, |heading| prose.lines_of(heading));

    let mut listings = Vec::new();
    let mut events = prose.events().filter(|(line, _)| lines.contains(line));
    while let Some((_, event)) = events.next() {
        let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) = event else { continue };
        let mut code = String::new();
        while let Some((_, Event::Text(text))) = events.next() {
            code += text;
        }
        listings.push(Listing { code, language });
    }

    for directive in prose.directives().filter(|directive| lines.contains(&directive.line)) {
        if let Ok(Shown::Recipe(recipe)) = resolve(directive, page, book, lang) {
            listings.push(Listing::of_recipe(&recipe));
        }
    }
    listings
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::book::Author;
    use std::path::Path;

    fn fix_of<'b>(question: &str, book: &'b Book) -> (Fix, &'b ClaimFiles) {
        let mut claims = book.lessons.iter().flat_map(Lesson::claims_of_toml);
        let (_, claim, files) = claims.find(|(id, ..)| *id == question).expect(question);
        (*claim.fix.clone().expect("a fix"), files)
    }

    #[test]
    fn our_fixes_need_their_comments_and_a_link_to_their_statements() {
        let lessons = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
        let book = Book::read(&lessons, Author::Project).expect("it can be read");

        for (question, comment) in [
            ("uuid-price", "0 rows"),
            ("locked-seat", "0 rows"),
            ("settlement", "0 rows"),
            ("settlement", "Duplicate"),
        ] {
            let (mut fix, files) = fix_of(question, &book);
            assert_eq!(fault_of_listing(&fix, files, Lang::En), None, "{question}");
            fix.patch.en = fix.patch.en.replace(comment, "");
            let fault = fault_of_listing(&fix, files, Lang::En).expect(question);
            assert!(fault.en.contains(comment), "{}", fault.en);
            assert_eq!(fault_of_listing(&fix, files, Lang::Zh), None, "{question}");
        }

        for (question, to, message) in [
            ("again-after-zero", "06-limits/#retries", "shows no code"),
            ("counter-with-expiry", "field/redis/#mistakes", "shows no code"),
            ("uuid-price", "https://example.com/", "shows no code"),
            ("id-after-failover", "05-scope/#skip-numbers", "INSERT INTO token_ids"),
            ("colleague-renewal", "field/?need=set-value", "state <> 'refunded'"),
            ("export-job", "questions/job-table/#claim", "attempt = :mine"),
            ("pricing-leader", "questions/version/", "(fence, op)"),
        ] {
            let (mut fix, files) = fix_of(question, &book);
            assert_eq!(fault_of_link(&fix, files, &book, Lang::En), None, "{question}");
            fix.link = Some(to.to_owned());
            let fault = fault_of_link(&fix, files, &book, Lang::En).expect(question);
            assert!(fault.en.contains(message), "{}", fault.en);
        }
    }
}
