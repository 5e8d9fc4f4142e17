//! Reads all content of a folder with lessons.

use crate::{
    content::{
        balance::balance,
        belief::{self, Belief},
        cases::{self, Case},
        class,
        field::{self, Note},
        files::Root,
        groups::Groups,
        guide::{self, Guide},
        layout,
        lesson::{self, Lesson},
        lesson_reader,
        level::{self, Filed},
        manual::Manual,
        question_ids,
        shelf::{self, Shelf},
        syntax::{self, Topic},
        takeaway::{self, Takeaway},
        variants::Variants,
    },
    problem::{Problem, keep},
};
use fencelab::wording::Lang;
use fencelab_lesson::Words;
use serde::Deserialize;
use std::path::{Path, PathBuf};

/// Whose lessons these are, and so what has to be there.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Author {
    /// This project's own: in both languages, and with something of every kind. They may use all files of the
    /// repository.
    Project,
    /// Anybody's: one lesson in one language is enough, and all files are in the folder.
    Anybody,
}

impl Author {
    /// Whose lessons are in this folder: this project's only in `lessons/` of its repository.
    #[must_use]
    pub fn of(folder: &Path) -> Self {
        let folder = folder.canonicalize().unwrap_or_default();
        let manifest =
            std::fs::read_to_string(folder.with_file_name("Cargo.toml")).unwrap_or_default();
        let manifest: toml::Table = manifest.parse().unwrap_or_default();
        let name = manifest.get("package").and_then(|package| package.get("name")?.as_str());
        let is_repository = name == Some("fencelab");
        if is_repository && folder.ends_with("lessons") { Self::Project } else { Self::Anybody }
    }
}

/// All content of the site.
pub struct Book {
    /// Whose it is.
    pub author: Author,
    /// Its languages. Each page is there in each of them.
    pub langs: Vec<Lang>,
    /// Where its files are.
    pub root: Root,
    /// The lessons and self-tests in their order, the front page first.
    pub lessons: Vec<Lesson>,
    /// Questions that people ask, each answered with a timeline.
    pub questions: Vec<Lesson>,
    /// How to use fencing tokens with systems that were run.
    pub systems: Vec<Lesson>,
    /// Incidents in real systems, replayed as timelines.
    pub incidents: Vec<Lesson>,
    /// The headings in the lists of questions and incidents.
    pub groups: Groups,
    /// What to do with each pair of systems.
    pub guide: Option<Guide>,
    /// Code to review, break and fix, in its order.
    pub levels: Vec<Filed>,
    /// What systems that weren't run use as a fencing token.
    pub notes: Vec<Note>,
    /// The glossary, in the order in which lessons introduce its terms.
    pub terms: Vec<Term>,
    /// Misconceptions.
    pub beliefs: Vec<Belief>,
    /// The incidents that the lab asks about.
    pub cases: Vec<Case>,
    /// The lab's timelines to start from.
    pub shelf: Option<Shelf>,
    /// The syntax reference.
    pub syntax: Vec<Topic>,
    /// The card after the last lesson.
    pub takeaway: Option<Takeaway>,
    /// A class for instructors.
    pub class: Option<Lesson>,
    /// Templates for questions that differ from student to student.
    pub variants: Option<Variants>,
    /// The manual, which only this project's site has.
    pub manual: Option<Manual>,
    /// The pages with texts from this project's course, which have to say so.
    pub borrowed: Vec<String>,
    /// The beliefs of this project's course that an author's options name.
    pub borrowed_beliefs: Vec<Belief>,
    /// The pages of this project's course whose figures follow an author's answers. They have no prose, and aren't built.
    pub borrowed_figures: Vec<Lesson>,
}

/// A glossary term.
#[derive(Deserialize)]
#[serde(from = "TermFile")]
pub struct Term {
    pub id: String,
    /// The term itself.
    pub name: Words,
    pub meaning: Words,
    /// Every developer knows the word, so a lesson needn't link it.
    pub is_common: bool,
    /// The address of the section that explains it, below the root of a language.
    pub explained_in: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TermFile {
    id: String,
    #[serde(default)]
    zh: String,
    #[serde(default)]
    en: String,
    meaning: Words,
    #[serde(default)]
    common: bool,
    explained_in: Option<String>,
}

impl From<TermFile> for Term {
    fn from(TermFile { id, zh, en, meaning, common, explained_in }: TermFile) -> Self {
        Self { id, name: Words { zh, en }, meaning, is_common: common, explained_in }
    }
}

impl Term {
    /// The term in one language.
    pub fn word(&self, lang: Lang) -> &str {
        self.name.in_lang(lang)
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Terms {
    term: Vec<Term>,
}

impl Book {
    /// Reads everything below `folder`.
    pub fn read(folder: &Path, author: Author) -> Result<Self, Problem> {
        let root = match author {
            Author::Project => Root::new(folder.join(".."))?,
            Author::Anybody => Root::new(folder.to_owned())?.borrowing(),
        };
        let lessons = layout::folders(folder, &root)?;
        let first = lessons.first().ok_or_else(|| layout::no_lessons(folder, &root))?;
        let langs = match author {
            Author::Project => Lang::ALL.to_vec(),
            Author::Anybody => layout::langs(&lessons),
        };
        if langs.is_empty() {
            return Err(layout::no_prose(first, None, &root));
        }
        let read_all = |folders: Vec<PathBuf>| -> Result<Vec<Lesson>, Problem> {
            let all = folders.into_iter().map(|path| lesson_reader::read(path, &root, &langs));
            let mut all = Problem::gather(all)?;
            question_ids::qualify_repeated(&mut all);
            balance(&mut all);
            Ok(all)
        };
        let below = |name: &str| read_all(layout::folders(&folder.join(name), &root)?);

        // These parts don't need each other, so a mistake in one hides none in the next.
        let mut problems = Vec::new();
        let lessons = keep(read_all(lessons), &mut problems).unwrap_or_default();
        if author == Author::Anybody {
            problems.extend(lessons.iter().filter_map(|lesson| lesson::is_numbered(lesson).err()));
        }
        let [mut questions, mut classes, systems, incidents] =
            ["questions", "teach", "systems", "incidents"]
                .map(|name| keep(below(name), &mut problems).unwrap_or_default());
        let levels = keep(level::read_all(&folder.join("levels"), &root), &mut problems);
        let terms = keep(terms(folder, &root), &mut problems);
        let beliefs = keep(belief::read(folder, &root), &mut problems);
        Problem::refuse(problems)?;

        for question in &mut questions {
            // The number is only its place in the list: links to it have to work for ever.
            question.id = question.id.trim_start_matches(|it: char| !it.is_alphabetic()).to_owned();
        }
        let mut class = classes.pop();
        if let Some(class) = &mut class {
            class::borrow(class, &lessons);
            balance(std::slice::from_mut(class));
        }
        let mut shelf = shelf::read(folder, &root)?;
        if let Some(shelf) = shelf.as_mut().filter(|_| !questions.is_empty()) {
            shelf.sections.insert(0, shelf::of_questions(&questions));
        }
        let syntax = syntax::read(folder, &root)?;
        if let Some(shelf) = shelf.as_mut().filter(|_| !syntax.is_empty()) {
            shelf.sections.push(shelf::of_syntax(&syntax));
        }
        let (groups, guide) = match author {
            Author::Project => {
                (root.optional(&folder.join("groups.toml"))?, guide::read(folder, &root)?)
            }
            Author::Anybody => (None, None),
        };
        let manual = if author == Author::Project { Manual::read(&root)? } else { None };
        let mut book = Self {
            manual,
            groups: groups.unwrap_or_default(),
            guide,
            lessons,
            questions,
            systems,
            incidents,
            levels: levels.unwrap_or_default(),
            author,
            class,
            takeaway: root.optional(&folder.join("takeaway.toml"))?,
            variants: root.optional(&folder.join("teach/variants.toml"))?,
            notes: field::read_all(&folder.join("field"), &root)?,
            terms: terms.unwrap_or_default(),
            borrowed: Vec::new(),
            beliefs: beliefs.unwrap_or_default(),
            borrowed_beliefs: Vec::new(),
            borrowed_figures: Vec::new(),
            cases: cases::read(folder, &root)?,
            shelf,
            syntax,
            langs,
            root,
        };
        belief::label_options(&book.beliefs, &mut book.lessons);
        book.prose_mut().for_each(Lesson::qualify_figures);
        Ok(book)
    }

    /// The author's belief with this id, or else the one that's borrowed.
    pub fn belief(&self, id: &str) -> Option<&Belief> {
        self.beliefs.iter().chain(&self.borrowed_beliefs).find(|belief| belief.id == id)
    }

    /// The page that has the figure `PAGE/NAME`, and the figure's name there.
    pub fn figure<'a>(&self, figure: &'a str) -> Option<(&Lesson, &'a str)> {
        let (id, name) = figure.split_once('/')?;
        let mut pages = self.prose().map(|(_, page)| page).chain(&self.borrowed_figures);
        let has_it = |page: &Lesson| {
            page.timeline(name, Lang::En).is_some() || page.connections.contains_key(name)
        };
        Some((pages.find(|page| page.id == id && has_it(page))?, name))
    }

    /// Reads one file of prose again. Returns whether that was all that its change needs.
    pub fn reread_prose(&mut self, file: &Path) -> bool {
        // What other authors borrow depends on their links.
        if self.author != Author::Project {
            return false;
        }
        let root = self.root.clone();
        for lesson in self.prose_mut() {
            if let Some(lang) = Lang::ALL.into_iter().find(|lang| lesson.prose(*lang).file == file)
            {
                return lesson.reread_prose(lang, &root);
            }
        }
        false
    }

    /// The front page, if it's a lesson.
    pub fn front(&self) -> Option<&Lesson> {
        self.lessons.iter().find(|lesson| lesson.is_front())
    }

    /// The lessons that have a number: all but the front page and the self-tests.
    pub fn course(&self) -> impl Iterator<Item = &Lesson> {
        self.lessons.iter().filter(|lesson| !lesson.is_front() && !lesson.is_self_test)
    }

    pub fn self_tests(&self) -> impl Iterator<Item = &Lesson> {
        self.lessons.iter().filter(|lesson| lesson.is_self_test)
    }

    /// The self-test that the front page offers.
    pub fn opening_test(&self) -> Option<&Lesson> {
        self.self_tests().find(|test| test.follows.is_none())
    }

    /// The self-test that the last lesson leads to.
    pub fn closing_test(&self) -> Option<&Lesson> {
        self.self_tests().find(|test| test.follows.is_some())
    }

    /// What has a SCORM package.
    pub fn packaged(&self) -> impl Iterator<Item = &Lesson> {
        self.self_tests().chain(self.course())
    }

    /// Whether there's a page for instructors. Any lesson has something for it: its SCORM packages.
    pub fn has_teach(&self) -> bool {
        self.packaged().next().is_some() || self.class.is_some() || self.variants.is_some()
    }

    /// The same pages as [`Self::prose`], in the same order.
    pub fn prose_mut(&mut self) -> impl Iterator<Item = &mut Lesson> {
        let lists =
            [&mut self.lessons, &mut self.questions, &mut self.systems, &mut self.incidents];
        lists.into_iter().flatten().chain(&mut self.class)
    }

    /// All pages with prose: lessons, questions, systems, incidents and the class, each with its path below the root of a language:
    /// `02-timeline/`.
    pub fn prose(&self) -> impl Iterator<Item = (String, &Lesson)> {
        let lessons = self.lessons.iter().map(|lesson| match lesson.is_front() {
            true => (String::new(), lesson),
            false => (format!("{}/", lesson.id), lesson),
        });
        let questions = self.questions.iter().map(|it| (format!("questions/{}/", it.id), it));
        let systems = self.systems.iter().map(|it| (format!("field/{}/", it.id), it));
        let incidents = self.incidents.iter().map(|it| (format!("incidents/{}/", it.id), it));
        let class = self.class.iter().map(|it| (format!("teach/{}/", it.id), it));
        lessons.chain(questions).chain(systems).chain(incidents).chain(class)
    }

    /// The list that a lesson belongs to.
    pub fn beside(&self, lesson: &Lesson) -> &[Lesson] {
        let class = self.class.as_slice();
        let mut lists = [&*self.questions, &*self.systems, &*self.incidents, class].into_iter();
        lists.find(|list| list.iter().any(|it| std::ptr::eq(it, lesson))).unwrap_or(&self.lessons)
    }

    /// The path of each page, below the root of a language.
    pub fn paths(&self) -> Vec<String> {
        let others = [
            ("", self.front().is_none()),
            ("glossary/", !self.terms.is_empty()),
            ("field/", !self.notes.is_empty()),
            ("questions/", !self.questions.is_empty()),
            ("incidents/", !self.incidents.is_empty()),
            ("levels/", !self.levels.is_empty()),
            ("lab/", self.shelf.is_some()),
            ("lab/sql/", self.shelf.is_some()),
            ("syntax/", !self.syntax.is_empty()),
            ("review/", true),
            ("search/", true),
            (takeaway::PATH, self.takeaway.is_some()),
            ("teach/", self.has_teach()),
            ("teach/slides/", self.class.is_some()),
        ];
        let others = others.into_iter().filter(|(_, is_there)| *is_there);
        let prose = self.prose().map(|(path, _)| path);
        let notes = self.notes.iter().map(Note::path);
        let levels = self.levels.iter().map(Filed::path);
        prose.chain(others.map(|(path, _)| path.to_owned())).chain(notes).chain(levels).collect()
    }
}

/// The glossary of these lessons. It may be empty.
pub fn terms(lessons: &Path, root: &Root) -> Result<Vec<Term>, Problem> {
    Ok(root.optional::<Terms>(&lessons.join("glossary.toml"))?.map_or(Vec::new(), |it| it.term))
}
