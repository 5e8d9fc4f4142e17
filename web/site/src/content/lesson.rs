//! Reads a lesson: a folder with the prose in each language, and perhaps `lesson.toml` and timelines.

mod file;

pub use file::{Card, Source};

use crate::{
    content::{
        attachment::{Attachment, Attachments, attach},
        connections::{self, Connections},
        figure::{self, BlockFigure, Figure},
        files::{Root, name_of},
        folder::Folder,
        layout::{self, SELF_TEST},
        name::{is_name, twice},
        prose::{Directive, Heading, Prose},
        questions::{self, ClaimFiles, QuizFile},
        quiz_blocks::{self, WrittenIds},
        replaced::Successors,
        spot,
        sql::{self, Statement},
    },
    problem::{Problem, keep},
};
use fencelab::wording::Lang;
use fencelab_diagram::controls::Setup;
use fencelab_lesson::{
    Words, bilingual,
    question::{Claim, Kind, Question, Quiz, interview::Interview},
};
use file::{Feedback, File};
use pulldown_cmark::{Event, Tag};
use std::{
    collections::{BTreeMap, BTreeSet},
    path::PathBuf,
};

/// A lesson with everything that belongs to it.
pub struct Lesson {
    /// The name of its folder and its pages.
    pub id: String,
    /// Its `lesson.toml` or, if it has none, its prose in the site's first language.
    pub file: PathBuf,
    /// Whether it has a `lesson.toml`.
    pub has_toml: bool,
    /// Whether its description comes from its prose. That may have none.
    pub is_described_by_prose: bool,
    /// Whether its title comes from its prose.
    pub is_titled_by_prose: bool,
    /// Its title.
    pub title: Words,
    /// Its description, in a sentence or two.
    pub description: Words,
    /// Other words that people search for when they need this page.
    pub search: Words,
    /// How many minutes it takes.
    pub minutes: u32,
    /// Whether it's a self-test: a quiz outside the numbered course, whose feedback comes at the end.
    pub is_self_test: bool,
    /// For a self-test that closes the course, the id of the one that its result is compared with.
    pub follows: Option<String>,
    /// The texts of the timelines in its `lesson.toml`, by name.
    pub timelines: BTreeMap<String, String>,
    /// The files that they come from.
    pub timeline_files: BTreeMap<String, PathBuf>,
    /// What its author chose for their figures, by name.
    pub figures: BTreeMap<String, Figure>,
    /// The figures of its `timeline` blocks in each language, by name.
    pub block_figures: [BTreeMap<String, BlockFigure>; 2],
    /// Predictions: questions that are asked before a timeline is run, by name.
    pub predictions: BTreeMap<String, Question>,
    /// Those of them that other sites embed with another timeline, as they're embedded.
    pub embedded_predictions: BTreeMap<String, Question>,
    /// For a prediction that covers whole sections, the name of the first one that it leaves open.
    pub covers_until: BTreeMap<String, String>,
    /// Its quizzes, by name.
    pub quizzes: BTreeMap<String, Quiz>,
    /// Where its prose has the quizzes, questions and options that are in code blocks.
    pub(super) block_places: BTreeMap<String, String>,
    /// For each question in a code block, the ids that its author has written.
    pub(super) written_ids: BTreeMap<String, WrittenIds>,
    /// The proofs of the claims in `lesson.toml`, by the question's id.
    claim_files: BTreeMap<String, ClaimFiles>,
    /// Which of its questions have replaced which.
    pub successors: Successors,
    /// The ids of levels that it no longer shows, for attempts that began with them.
    pub former_levels: Vec<String>,
    /// Those of them whose star is still the lesson's star.
    pub former_stars: Vec<String>,
    /// The ids of predictions that it no longer shows. Other sites may still embed them.
    pub former_predictions: Vec<String>,
    /// The names of the sections to which `#s1`, `#s2`, … lead, whatever their order is now.
    former_sections: Vec<String>,
    /// For a belief that it borrows from the course, the name of its own figure that takes the place of the course's.
    pub belief_figures: BTreeMap<String, String>,
    /// A question to answer in one's own words.
    pub interview: Option<Interview<Words>>,
    /// Cards with what to remember.
    pub cards: Vec<Card>,
    /// SQL statements that a database executes, by name.
    pub statements: BTreeMap<String, Statement>,
    /// Figures in which the reader picks whose statement runs next, by name.
    pub connections: BTreeMap<String, Connections>,
    /// The sources of its facts.
    pub sources: Vec<Source>,
    /// The pictures and downloads of its prose.
    pub attachments: Attachments,
    /// In each language. It's empty in one that the site doesn't have.
    prose: [Prose; 2],
}

impl Lesson {
    /// Whether this is the front page: a lesson like any other, except for its place.
    pub fn is_front(&self) -> bool {
        self.id == FRONT
    }

    pub fn prose(&self, lang: Lang) -> &Prose {
        &self.prose[lang as usize]
    }

    pub fn prose_mut(&mut self, lang: Lang) -> &mut Prose {
        &mut self.prose[lang as usize]
    }

    /// Reads the prose in one language again. Returns `false`, and keeps the old prose, if it can't be read or has other
    /// `{{…}}` than before: the order of answers and the class depend on those.
    pub fn reread_prose(&mut self, lang: Lang, root: &Root) -> bool {
        let file = self.prose(lang).file.clone();
        let Ok(mut new) = read_prose(file, Some(&self.title), lang, root, &mut self.attachments)
        else {
            return false;
        };
        let old_marks = self.prose(lang).marks().iter().map(|mark| &mark.asked);
        let has_blocks = !self.block_places.is_empty() || !new.quizzes.is_empty();
        let has_figures =
            !self.block_figures[lang as usize].is_empty() || !new.figure_sources().is_empty();
        let is_named_by_prose = self.is_described_by_prose || self.is_titled_by_prose;
        if has_blocks
            || has_figures
            || is_named_by_prose
            || !old_marks.eq(new.marks().iter().map(|mark| &mark.asked))
        {
            return false;
        }
        new.name_sections(&self.former_sections);
        *self.prose_mut(lang) = new;
        true
    }

    /// The attachments of the prose in one language, by their paths.
    pub fn attachments_in(&self, lang: Lang) -> impl Iterator<Item = (&String, &Attachment)> {
        self.attachments.iter().filter(move |(path, _)| {
            self.prose(lang).events().any(|(_, event)| {
                matches!(event, Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) if **dest_url == ***path)
            })
        })
    }

    /// The heading at which the cover of this guess ends, if its author named one that the cover can reach.
    pub fn end_of_cover(&self, guess: &Directive, lang: Lang) -> Option<&Heading> {
        let name = self.covers_until.get(&guess.argument)?;
        self.prose(lang).sections_after(guess).find(|heading| heading.slug == *name)
    }

    /// All its questions.
    pub fn items(&self) -> impl Iterator<Item = &Question> {
        self.quizzes.values().flat_map(|quiz| &quiz.items)
    }

    /// Whether the quiz or the question with this id is from a code block. Those were proved when they were read.
    pub fn is_in_block(&self, id: &str) -> bool {
        self.block_places.contains_key(id)
    }

    /// Its questions in `lesson.toml`.
    pub fn items_of_toml(&self) -> impl Iterator<Item = &Question> {
        self.items().filter(|item| !self.is_in_block(&item.id))
    }

    /// The id of each claim in `lesson.toml`, the claim, and its proofs.
    pub fn claims_of_toml(&self) -> impl Iterator<Item = (&str, &Claim, &ClaimFiles)> {
        self.items().filter_map(|item| match &item.kind {
            Kind::Claim(claim) => Some((item.id.as_str(), claim, self.claim_files.get(&item.id)?)),
            _ => None,
        })
    }

    /// The file and line of `QUESTION` or `QUESTION/OPTION`.
    pub fn place_of(&self, path: &str) -> String {
        let of_figure = self.block_figure(path, Lang::En).map(|(_, figure)| &figure.place);
        self.block_places
            .get(path)
            .or(of_figure)
            .cloned()
            .unwrap_or_else(|| spot::of(&self.file, path))
    }

    pub fn items_mut(&mut self) -> impl Iterator<Item = &mut Question> {
        self.quizzes.values_mut().flat_map(|quiz| &mut quiz.items)
    }

    /// All its questions, and then its guesses.
    pub fn items_and_guesses(&self) -> impl Iterator<Item = &Question> {
        self.items().chain(self.predictions.values())
    }

    /// Turns `figure = "NAME"` into `PAGE/NAME`, because the review shows a question away from its page.
    pub fn qualify_figures(&mut self) {
        let page = self.id.clone();
        let qualify = |name: &mut String| {
            if !name.contains('/') {
                *name = format!("{page}/{name}");
            }
        };
        for item in self.items_mut() {
            for choice in item.choices_mut() {
                choice.figure.iter_mut().for_each(qualify);
            }
            if let Kind::Claim(claim) = &mut item.kind {
                claim.figure.iter_mut().for_each(qualify);
                claim.fix.iter_mut().flat_map(|fix| &mut fix.figure).for_each(qualify);
            }
        }
    }

    /// The questions on its page. The others are for reviews.
    pub fn asked(&self) -> impl Iterator<Item = &Question> {
        let shown: BTreeSet<&str> =
            self.prose.iter().flat_map(|prose| prose.shown("quiz")).collect();
        let asked = self.quizzes.values().filter(move |quiz| shown.contains(quiz.id.as_str()));
        asked.flat_map(|quiz| &quiz.items)
    }

    /// The figure of the block with this name. If only the other language has it, its embed shows that one.
    pub fn block_figure(&self, name: &str, lang: Lang) -> Option<(&String, &BlockFigure)> {
        let in_any_language =
            || self.block_figures.iter().find_map(|figures| figures.get_key_value(name));
        self.block_figures[lang as usize].get_key_value(name).or_else(in_any_language)
    }

    /// What its author chose for the figure of a timeline.
    ///
    /// # Errors
    /// When the timeline lacks what they chose.
    pub fn setup(&self, name: &str, text: &str, lang: Lang) -> Result<Setup, Problem> {
        if let Some((_, figure)) = self.block_figure(name, lang) {
            return Ok(figure.setup.clone());
        }
        self.apply(&self.figure(name), &format!("figures.{name}"), text, lang)
    }

    /// The same where another site embeds the figure.
    ///
    /// # Errors
    /// As [`Self::setup`].
    pub fn embedded_setup(&self, name: &str, text: &str, lang: Lang) -> Result<Setup, Problem> {
        let figure = self.figure(name);
        if !figure.has_own_embed() {
            return self.setup(name, text, lang);
        }
        self.apply(&figure.embedded(), &format!("figures.{name}.embed"), text, lang)
    }

    /// The choices for a timeline's figure. An author may have made none.
    pub fn figure(&self, name: &str) -> Figure {
        self.figures.get(name).cloned().unwrap_or_default()
    }

    /// `table` is where `lesson.toml` has these choices.
    fn apply(
        &self,
        chosen: &Figure,
        table: &str,
        text: &str,
        lang: Lang,
    ) -> Result<Setup, Problem> {
        chosen
            .setup(text, &self.timelines, lang)
            .map(|setup| figure::complete(text, setup))
            .map_err(|why| why.at(spot::of(&self.file, table)))
    }
}

/// The folder of the front page.
const FRONT: &str = "00-front";

/// Checks that a lesson's address can't be that of another page. The number is its place in the list, too.
pub fn is_numbered(lesson: &Lesson) -> Result<(), Problem> {
    let id = &lesson.id;
    if id.starts_with(|first: char| first.is_ascii_digit()) {
        return Ok(());
    }
    let problem = match id.as_str() {
        _ if lesson.is_self_test && id.starts_with(SELF_TEST) => return Ok(()),
        _ if lesson.is_self_test => Problem::new(bilingual!(
            zh: "自测的文件夹要以{SELF_TEST}或数字开头：请改名",
            en: "a self-test's folder has to begin with `{SELF_TEST}` or a number: rename it",
        )),
        _ if id.starts_with(SELF_TEST) && !lesson.has_toml => Problem::new(bilingual!(
            zh: "要做成自测，请在旁边新建lesson.toml，写上feedback = \"end\"",
            en: "to make this a self-test, create a lesson.toml beside it, with the line `feedback = \"end\"`",
        )),
        _ if id.starts_with(SELF_TEST) => Problem::new(bilingual!(
            zh: "自测要在这个文件的开头写上feedback = \"end\"",
            en: "a self-test needs `feedback = \"end\"` at the top of this file",
        )),
        "teach" => Problem::new(bilingual!(
            zh: "带幻灯片的课要放在teach/class里：请把这些文件从teach移过去",
            en: "a class needs a folder of its own: move its files from teach into teach/class",
        )),
        _ => Problem::new(bilingual!(
            zh: "文件夹的名字要以数字开头：01-{id}",
            en: "the folder's name has to begin with a number: 01-{id}",
        )),
    };
    Err(problem.at(lesson.file.display()))
}

/// Reads the files in a lesson's folder. `lesson_reader` then adds the figures and the title that its prose has.
/// A question with a mistake is left out and added to `problems`, so that the mistakes behind it are found too.
pub fn read_files(
    path: PathBuf,
    root: &Root,
    langs: &[Lang],
    problems: &mut Vec<Problem>,
) -> Result<Lesson, Problem> {
    let folder = Folder { path, root, langs };
    let toml: Option<File> = root.optional(&folder.file())?;
    let has_toml = toml.is_some();
    let mut file = toml.unwrap_or_default();
    file.add_former(root.optional(&folder.path.join("former.toml"))?.unwrap_or_default());
    let path = match langs
        .iter()
        .map(|lang| layout::prose(&folder.path, *lang))
        .find(|path| path.is_file())
    {
        Some(prose) if !has_toml => prose,
        _ => folder.file(),
    };
    let id = name_of(&folder.path);
    if let Some(own) = file.id.filter(|own| *own != id) {
        return Err(Problem::new(bilingual!(
            zh: "id是{own}，文件夹却叫{id}：改成一样，或者删掉id",
            en: "id is `{own}`, but the folder is {id}: give both the same name, or leave out the id",
        ))
        .at(spot::of(&path, "id")));
    }
    is_name(&path, &id)?;
    let (mut timelines, mut timeline_files) = (BTreeMap::new(), BTreeMap::new());
    let texts = Problem::gather(file.timelines.values().map(|file| folder.timeline(file)))?;
    for ((name, file), text) in file.timelines.into_iter().zip(texts) {
        is_name(&path, &name)?;
        timelines.insert(name.clone(), text);
        timeline_files.insert(name, folder.path(&file));
    }
    if let Some(name) = file.figures.keys().find(|name| !timelines.contains_key(*name)) {
        return Err(Problem::new(bilingual!(
            zh: "没有时间线{name}：写到[timelines]里",
            en: "there is no timeline `{name}`: add it to [timelines]",
        ))
        .at(spot::of(&path, &format!("figures.{name}"))));
    }
    let mut figures = file.figures;
    figure::share_names(&file.names, &timelines, &mut figures)
        .map_err(|why| why.at(spot::of(&path, "names")))?;
    let mut predictions = BTreeMap::new();
    let mut embedded_predictions = BTreeMap::new();
    let mut covers_until = BTreeMap::new();
    for predict in file.predict {
        if let Some(section) = &predict.covers_until {
            covers_until.insert(predict.id.clone(), section.clone());
        }
        if let Some(embedded) = predict.embedded() {
            let item = questions::predict(&folder, embedded, &figures, &timelines)?;
            embedded_predictions.insert(item.id.clone(), item);
        }
        let item = questions::predict(&folder, predict, &figures, &timelines);
        let Some(item) = keep(item, problems) else { continue };
        is_name(&path, &item.id)?;
        if let Some(item) = predictions.insert(item.id.clone(), item) {
            return Err(twice(&path, &item.id));
        }
    }
    let successors = Successors(file.quiz.iter().flat_map(QuizFile::successors).collect());
    let mut quizzes = BTreeMap::new();
    let mut claim_files = BTreeMap::new();
    let read = file.quiz.into_iter().map(|quiz| questions::quiz(&folder, quiz, &mut claim_files));
    for quiz in Problem::gather(read)? {
        let items = quiz.items.iter().map(|item| &item.id);
        items.chain([&quiz.id]).try_for_each(|name| is_name(&path, name))?;
        if let Some(quiz) = quizzes.insert(quiz.id.clone(), quiz) {
            return Err(twice(&path, &quiz.id));
        }
    }
    successors.connect(&mut quizzes, &path)?;
    let points = file.interview.iter().flat_map(|interview| &interview.points);
    for (place, point) in points.clone().enumerate() {
        is_name(&path, &point.id)?;
        if points.clone().take(place).any(|earlier| earlier.id == point.id) {
            return Err(twice(&path, &point.id));
        }
    }
    let mut statements = BTreeMap::new();
    for statement in file.sql {
        statements.extend(keep(sql::read(&folder, statement), problems));
    }
    let mut connections = BTreeMap::new();
    for (name, figure) in file.connections {
        is_name(&path, &name)?;
        if statements.contains_key(&name) || timelines.contains_key(&name) {
            return Err(twice(&path, &name));
        }
        connections.insert(name.clone(), connections::read(&folder, &name, figure)?);
    }
    let (mut prose, mut attachments) = (<[Prose; 2]>::default(), Attachments::new());
    for lang in langs.iter().copied() {
        let path = layout::prose(&folder.path, lang);
        if !path.exists() {
            return Err(layout::no_prose(&folder.path, Some(lang), root));
        }
        prose[lang as usize] = read_prose(path, file.title.as_ref(), lang, root, &mut attachments)?;
        prose[lang as usize].name_sections(&file.former_sections);
    }
    let mut blocks = keep(quiz_blocks::read(&id, &mut prose, langs), problems).unwrap_or_default();
    blocks.add_to(&mut quizzes)?;
    let File { title, description, search, minutes, cards, source: sources, .. } = file;
    Ok(Lesson {
        id,
        file: path,
        has_toml,
        is_described_by_prose: description.is_none(),
        is_titled_by_prose: title.is_none(),
        title: title.unwrap_or_default(),
        description: description.unwrap_or_default(),
        search,
        minutes,
        is_self_test: file.feedback == Some(Feedback::End),
        follows: file.follows,
        timelines,
        timeline_files,
        figures,
        block_figures: [BTreeMap::new(), BTreeMap::new()],
        predictions,
        embedded_predictions,
        covers_until,
        quizzes,
        block_places: blocks.places,
        written_ids: blocks.written_ids,
        claim_files,
        successors,
        former_levels: file.former_levels,
        former_stars: file.former_stars,
        former_predictions: file.former_predictions,
        former_sections: file.former_sections,
        belief_figures: file.belief_figures,
        interview: file.interview,
        cards,
        statements,
        connections,
        sources,
        attachments,
        prose,
    })
}

fn read_prose(
    file: PathBuf,
    title: Option<&Words>,
    lang: Lang,
    root: &Root,
    attachments: &mut Attachments,
) -> Result<Prose, Problem> {
    let text = root.text(&file)?;
    let mut prose = match title {
        Some(title) => Prose::parse(file.clone(), &text, title.in_lang(lang), lang),
        None => Prose::parse_with_own_title(file.clone(), &text, lang),
    };
    attach(&mut prose, file.parent().unwrap_or(&file), attachments)?;
    Ok(prose)
}
