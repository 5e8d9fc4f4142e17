//! Reads a level as its author writes it, and applies its patches.

use super::{
    Language, Level, Listing, Verdict, Version,
    judge::{break_by_pause, can_be_won, deserves_approval, judge},
    listing,
    terms::{Mistake, terms},
};
use crate::text::Words;
use fencelab::{
    explore::game::{Game, Stake, Terms},
    program::{self, Program},
    say,
    timeline::Severity,
};
use serde::Deserialize;
use std::collections::BTreeMap;

/// The contents of a level's file.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LevelFile {
    /// Its heading in the list of levels. It may be empty.
    #[serde(default)]
    pub chapter: Words,
    /// The topic that a wrong answer makes due for review.
    pub misconception: Option<String>,
    title: Words,
    story: Words,
    must: Words,
    explain: Words,
    #[serde(default)]
    hint: Words,
    #[serde(default)]
    notes: Vec<Words>,
    #[serde(default)]
    questions: Vec<String>,
    #[serde(default)]
    names: BTreeMap<String, Words>,
    property: Option<String>,
    #[serde(default)]
    short_pauses: bool,
    #[serde(default)]
    faults: Vec<String>,
    /// `expect` lines that a fix has to meet when the workers run in turn.
    pub result: String,
    program: String,
    python: Option<ListingFile>,
    java: Option<ListingFile>,
    #[serde(default)]
    patches: Vec<PatchFile>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ListingFile {
    code: String,
    /// A piece of each further line that a reader may rightly blame.
    #[serde(default)]
    blame: Vec<String>,
    #[serde(default)]
    helpers: Vec<String>,
    #[serde(default)]
    notes: Vec<Words>,
    #[serde(default)]
    source: String,
}

/// A text, and what to put in its place.
type Replacement = [String; 2];

#[derive(Deserialize, Default)]
#[serde(deny_unknown_fields)]
struct PatchFile {
    id: String,
    title: Words,
    why: Words,
    /// Not optional: a patch that forgot it would get the verdict of the code without it.
    program: Vec<Replacement>,
    #[serde(default)]
    python: Vec<Replacement>,
    #[serde(default)]
    java: Vec<Replacement>,
}

impl LevelFile {
    /// The names of the helper files that it needs.
    pub fn helpers(&self) -> impl Iterator<Item = &String> {
        self.listings().flat_map(|(_, listing)| &listing.helpers)
    }

    fn listings(&self) -> impl Iterator<Item = (Language, &ListingFile)> {
        let files = Language::ALL.into_iter().zip([&self.python, &self.java]);
        files.filter_map(|(language, file)| Some((language, file.as_ref()?)))
    }

    /// Explores the level and each of its patches. `helpers` has the name and the text of each of [`Self::helpers`].
    ///
    /// # Errors
    /// The first mistake.
    pub fn judge(self, id: &str, helpers: &[(String, String)]) -> Result<Level, Mistake> {
        if self.listings().next().is_none() {
            return Err(Mistake::new("program", |lang| {
                say!(lang,
                zh: "没有给读者看的代码：加上[python]或[java]",
                en: "there's no code for readers: add [python] or [java]")
            }));
        }
        if !self.result.trim_start().starts_with("expect") {
            return Err(Mistake::new("result", |lang| {
                say!(lang,
                zh: "result要写成expect行：expect stock = \"0\"",
                en: "write the result as `expect` lines: expect stock = \"0\"")
            }));
        }
        let terms = terms(self.property.as_deref(), self.short_pauses, &self.faults)?;
        let mut versions = vec![self.version(&PatchFile::default(), &terms, helpers)?];
        for patch in &self.patches {
            if versions.iter().any(|it| it.id == patch.id) {
                return Err(Mistake::new(&patch.id, |lang| {
                    say!(lang,
                    zh: "每个补丁都要有自己的id",
                    en: "each patch needs an id of its own")
                }));
            }
            let within = |it: Mistake| match &*it.path {
                "result" => it,
                "" => Mistake { path: patch.id.clone(), ..it },
                path => Mistake { path: format!("{}/{path}", patch.id), ..it },
            };
            versions.push(self.version(patch, &terms, helpers).map_err(within)?);
        }
        can_be_won(&versions)?;
        deserves_approval(&versions[0], &terms)?;
        for (place, (_, file)) in self.listings().enumerate() {
            versions[0].listings[place].bug_lines = bug_lines(&versions, place, &file.blame)?;
        }
        let game = Game::new(&versions[0].program, terms);
        let workers = game.iter().flat_map(|game| game.scene().cast.clients.clone()).collect();
        let weak_lines = game.map(|game| game.weak_lines()).unwrap_or_default();
        let Self { title, story, must, explain, hint, questions, short_pauses, faults, .. } = self;
        let (id, property) = (id.to_owned(), self.property.unwrap_or_else(|| "goals".to_owned()));
        Ok(Level {
            id,
            title,
            story,
            must,
            explain,
            hint,
            weak_lines,
            workers,
            names: self.names.into_iter().collect(),
            property,
            short_pauses,
            faults,
            versions,
            questions,
        })
    }

    fn version(
        &self,
        patch: &PatchFile,
        terms: &Terms,
        helpers: &[(String, String)],
    ) -> Result<Version, Mistake> {
        let text = patched(&self.program, &patch.program, "program")?;
        let program = readable(&text, terms.stake)?;
        let mut listings = Vec::new();
        for (language, file) in self.listings() {
            let replacements = match language {
                Language::Python => &patch.python,
                Language::Java => &patch.java,
            };
            let pointed = patched(&file.code, replacements, language.as_text())?;
            let code = listing::code(&pointed);
            let diff = listing::diff(&listing::code(&file.code), &code);
            if diff.is_empty() && !patch.id.is_empty() {
                return Err(Mistake::new("", |lang| {
                    say!(lang,
                    zh: "这个补丁没有改{language}代码：加上{language} = [[\"原文\", \"新文\"]]",
                    en: "this patch doesn't change the {language} code: add {language} = [[\"old\", \"new\"]]")
                }));
            }
            let is_called = |name: &String| {
                let stem = name.rsplit('/').next().and_then(|it| it.split('.').next());
                file.helpers.contains(name) && stem.is_some_and(|it| code.contains(it))
            };
            let called: Vec<_> =
                helpers.iter().filter(|it| is_called(&it.0)).map(|it| &*it.1).collect();
            let steps = listing::steps(&pointed, &program, language)?;
            let helpers = listing::joined(&called, language);
            let notes = [self.notes.as_slice(), &file.notes].concat();
            let source = file.source.clone();
            listings.push(Listing {
                language,
                code,
                steps,
                diff,
                bug_lines: Vec::new(),
                helpers,
                notes,
                source,
            });
        }
        let (verdict, schedule, unmet) = judge(&text, terms, &self.result)?;
        let is_assumed_safe = verdict == Verdict::Safe && terms.short_pauses;
        let pause = if is_assumed_safe { break_by_pause(&text, terms) } else { None };
        let (id, title, why) = (patch.id.clone(), patch.title.clone(), patch.why.clone());
        Ok(Version { id, title, why, program: text, listings, verdict, schedule, unmet, pause })
    }
}

/// See [`Listing::bug_lines`]. `place` is that of the listing's language.
fn bug_lines(versions: &[Version], place: usize, blame: &[String]) -> Result<Vec<usize>, Mistake> {
    let Listing { code, language, .. } = &versions[0].listings[place];
    let path = format!("{}/blame", language.as_text());
    if versions[0].verdict == Verdict::Safe && !blame.is_empty() {
        return Err(Mistake::new(&path, |lang| {
            say!(lang,
            zh: "没有哪种顺序能弄坏这段代码：删掉blame，或者检查程序",
            en: "no order breaks this code: remove `blame`, or check the program")
        }));
    }
    let mut lines = Vec::new();
    for fix in versions.iter().filter(|version| version.verdict == Verdict::Safe) {
        lines.extend(listing::changed_lines(code, &fix.listings[place].code));
    }
    for piece in blame {
        let found = listing::lines_with(code, piece);
        if found.is_empty() {
            return Err(Mistake::new(&path, |lang| {
                say!(lang,
                zh: "没有哪一行代码含有{piece:?}：照原文抄，空格也要一样",
                en: "no line of the code has {piece:?}: copy it exactly, with its spaces")
            }));
        }
        lines.extend(found);
    }
    lines.sort_unstable();
    lines.dedup();
    Ok(lines)
}

fn patched(text: &str, replacements: &[Replacement], path: &str) -> Result<String, Mistake> {
    replacements.iter().try_fold(text.to_owned(), |text, [old, new]| {
        if !old.is_empty() && text.contains(old) {
            return Ok(text.replace(old, new));
        }
        Err(Mistake::new(path, |lang| {
            say!(lang,
            zh: "找不到要替换的{old:?}：照原文抄，空格也要一样",
            en: "there is no {old:?} to replace: copy it exactly, with its spaces")
        }))
    })
}

fn readable(text: &str, stake: Stake) -> Result<Program, Mistake> {
    let parsed = program::parse(text);
    if let Some(error) = parsed.diagnostics.iter().find(|it| it.severity == Severity::Error) {
        let line = text.lines().nth(error.line as usize).unwrap_or_default().trim();
        return Err(Mistake::new("program", |lang| {
            let (message, help) = (error.message(lang), error.help(lang));
            say!(lang, zh: "“{line}”：{message}：{help}", en: "`{line}`: {message}: {help}")
        }));
    }
    let scene = parsed.scene();
    let fits = |it: &&Program| {
        let is_worker = |name: &String| it.workers.iter().any(|it| it.name == *name);
        it.workers.len() == 2
            && scene.timeline.locks.len() <= 1
            && scene.timeline.cast.clients.iter().all(is_worker)
    };
    let Some(program) = parsed.program().filter(fits) else {
        return Err(Mistake::new("program", |lang| {
            say!(lang,
            zh: "关卡要有两个worker，最多一把锁：写成worker A, B:",
            en: "a level has two workers, and at most one lock: write `worker A, B:`")
        }));
    };
    if scene.timeline.goals.is_empty() == (stake == Stake::Goals) {
        return Err(Mistake::new("program", |lang| {
            say!(lang,
            zh: "要保证什么？在程序里写目标（always……），或者写property，两者不能同时写",
            en: "say what's at stake: either a goal in the program (`always …`), or a `property`, not both")
        }));
    }
    Ok(program.clone())
}
