//! The prose of a lesson: Markdown, with directives such as `{{timeline seed}}` alone on their lines, and facts such as
//! `{{token seed A}}` in sentences.

mod blocks;
mod callouts;
mod containers;
mod figures;
mod foreign;
mod front_matter;
pub mod html;
mod marks;
mod nesting;
mod quizzes;
mod sentences;
pub mod slips;
mod steps;
mod title;
mod tokens;
mod urls;

pub use blocks::slug;
pub use figures::FigureSource;
pub use quizzes::QuizSource;

use crate::{content::facts, problem::Problem};
use fencelab::wording::Lang;
use pulldown_cmark::{CowStr, Event, HeadingLevel, Options, Tag, TagEnd};
use std::{collections::BTreeMap, ops::Range, path::PathBuf};

const OPTIONS: Options = Options::ENABLE_TABLES
    .union(Options::ENABLE_STRIKETHROUGH)
    .union(Options::ENABLE_FOOTNOTES)
    .union(Options::ENABLE_TASKLISTS);

/// A parsed Markdown file.
#[derive(Default)]
pub struct Prose {
    pub file: PathBuf,
    /// In their texts, a placeholder stands for each fact: [`Self::filled`] replaces it.
    pub blocks: Vec<Block>,
    pub headings: Vec<Heading>,
    /// Its `fencelab-quiz` blocks. Among the blocks, each is a `{{quiz …}}`.
    pub quizzes: Vec<QuizSource>,
    /// Its front matter, with the lines above it.
    front_matter: String,
    /// The title that it gives itself, with a placeholder for each fact.
    title: Option<String>,
    /// The line of a code block that never ends.
    open_fence: Option<usize>,
    /// Every `{{…}}` outside of code and comments.
    marks: Vec<Mark>,
    /// Formulas and other tools' templates, as they were typed.
    foreign: Vec<String>,
    /// The lines in callouts of MkDocs. Plain Markdown takes them for code, so folders with dead links there have always built.
    pub indented: Vec<usize>,
    /// What was wrong or doubtful when it was read.
    pub problems: Vec<Problem>,
    /// What was proved about the claims in its code blocks.
    pub proved: Vec<Problem>,
}

/// An event of the Markdown parser, and its line in the file, from 1.
pub type Placed = (usize, Event<'static>);

/// A part of the prose.
#[derive(Clone)]
pub enum Block {
    /// Markdown between two directives.
    Markdown(Vec<Placed>),
    Directive(Directive),
    /// The items of the list that makes the directive before it a case.
    Steps(Vec<Placed>),
    /// The text of a footnote. Footnotes come last, in the order of their numbers.
    Footnote(Vec<Placed>),
}

/// `{{name argument}}`
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Directive {
    pub name: String,
    pub argument: String,
    pub line: usize,
    /// The marks in the list below it, if it's a case.
    pub steps: Vec<StepMark>,
}

/// `{{step A pause}}`
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StepMark {
    pub event: String,
    pub line: usize,
}

/// What stands between `{{` and `}}`.
pub struct Mark {
    pub asked: String,
    pub line: usize,
    is_directive: bool,
}

impl Mark {
    /// The event that it names, if it's the mark of a step.
    fn step_event(&self) -> Option<&str> {
        let (name, event) = facts::split(&self.asked);
        (name == facts::STEP).then_some(event)
    }

    fn is_fact(&self) -> bool {
        !self.is_directive && self.step_event().is_none()
    }
}

/// A heading.
pub struct Heading {
    pub level: HeadingLevel,
    pub text: String,
    /// `s1`, `s2`, … or, on a page with `former_sections`, its slug.
    pub id: String,
    /// The numbers that it had when the page was published with them.
    pub former_ids: Vec<String>,
    /// The anchor that GitHub and Markdown editors give it, or the one in its `{#…}`.
    pub slug: String,
    /// Whether it ends with `{.covered}`: its section stays closed until the reader opens it.
    pub is_covered: bool,
    pub line: usize,
}

impl Block {
    /// Its events. A directive has none.
    pub fn events(&self) -> &[Placed] {
        match self {
            Self::Markdown(events) | Self::Steps(events) | Self::Footnote(events) => events,
            Self::Directive(_) => &[],
        }
    }

    pub fn events_mut(&mut self) -> &mut [Placed] {
        match self {
            Self::Markdown(events) | Self::Steps(events) | Self::Footnote(events) => events,
            Self::Directive(_) => &mut [],
        }
    }
}

impl Prose {
    /// Parses the text of a file, for a page with this title. That never fails: mistakes are in [`Self::problems`].
    pub fn parse(file: PathBuf, text: &str, title: &str, lang: Lang) -> Self {
        Self::read(file, text, Some(title), lang)
    }

    /// The same for a page that has its title in its text.
    pub fn parse_with_own_title(file: PathBuf, text: &str, lang: Lang) -> Self {
        Self::read(file, text, None, lang)
    }

    fn read(file: PathBuf, text: &str, title: Option<&str>, lang: Lang) -> Self {
        let mut prose = Self { file, ..Self::default() };
        let lines = marks::replace(text, &mut prose);
        blocks::read(&lines, title, lang, &mut prose);
        steps::read(&mut prose);
        quizzes::take(&mut prose);
        prose
    }

    /// Gives each heading its slug as its id. `former` are the slugs to which `#s1`, `#s2`, … lead from now on.
    pub fn name_sections(&mut self, former: &[String]) {
        if former.is_empty() {
            return;
        }
        for (_, event) in self.blocks.iter_mut().flat_map(Block::events_mut) {
            if let Event::Start(Tag::Heading { id: Some(id), .. }) = event
                && let Some(heading) = self.headings.iter().find(|heading| heading.id == **id)
            {
                *id = heading.slug.clone().into();
            }
        }
        for heading in &mut self.headings {
            heading.id.clone_from(&heading.slug);
        }
        for (number, slug) in (1..).zip(former) {
            match self.headings.iter_mut().find(|heading| heading.slug == *slug) {
                Some(heading) => heading.former_ids.push(format!("s{number}")),
                None => self.report(1, slips::no_former_section(slug)),
            }
        }
    }

    /// A line of its file, for messages.
    pub fn place(&self, line: usize) -> String {
        format!("{}:{line}", self.file.display())
    }

    /// Adds a problem in this line.
    pub fn report(&mut self, line: usize, problem: Problem) {
        let problem = problem.at(self.place(line));
        if self.problems.last() != Some(&problem) {
            self.problems.push(problem);
        }
    }

    pub fn directives(&self) -> impl Iterator<Item = &Directive> {
        self.blocks.iter().filter_map(|block| match block {
            Block::Directive(directive) => Some(directive),
            Block::Markdown(_) | Block::Steps(_) | Block::Footnote(_) => None,
        })
    }

    /// The arguments of its directives with this name.
    pub fn shown<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        self.directives().filter(move |it| it.name == name).map(|it| it.argument.as_str())
    }

    /// The id of the level that ends this prose, apart from footnotes.
    pub fn closing_level(&self) -> Option<&str> {
        let is_content = |block: &&Block| match block {
            Block::Directive(_) => true,
            Block::Markdown(events) | Block::Steps(events) => !events.is_empty(),
            Block::Footnote(_) => false,
        };
        let Block::Directive(last) = self.blocks.iter().rfind(is_content)? else { return None };
        (last.name == "level").then_some(last.argument.as_str())
    }

    /// The `##` headings between this directive and the next.
    pub fn sections_after(&self, directive: &Directive) -> impl Iterator<Item = &Heading> {
        let next = self.directives().find(|other| other.line > directive.line);
        let lines = directive.line..next.map_or(usize::MAX, |next| next.line);
        let sections = self.headings.iter().filter(|heading| heading.level == HeadingLevel::H2);
        sections.filter(move |heading| lines.contains(&heading.line))
    }

    /// The lines of a heading's section, with its subsections.
    pub fn lines_of(&self, heading: &Heading) -> Range<usize> {
        let mut headings = self.headings.iter();
        let next = headings.find(|other| other.line > heading.line && other.level <= heading.level);
        heading.line..next.map_or(usize::MAX, |next| next.line)
    }

    /// Whether this line is in a covered section.
    pub fn is_covered(&self, line: usize) -> bool {
        let parts = self.blocks.iter().flat_map(|block| outermost(block.events()));
        let start = parts.filter(|part| starts_section(part) && part[0].0 <= line).last();
        start.is_some_and(|start| self.covers(start))
    }

    /// Whether these events are the heading of a covered section.
    pub fn covers(&self, events: &[Placed]) -> bool {
        let is_its = |heading: &Heading| heading.is_covered && heading.line == events[0].0;
        is_section(events) && self.headings.iter().any(is_its)
    }

    /// Its directives, facts and marks of steps.
    pub fn marks(&self) -> &[Mark] {
        &self.marks
    }

    pub fn facts(&self) -> impl Iterator<Item = &Mark> {
        self.marks.iter().filter(|mark| mark.is_fact())
    }

    pub fn events(&self) -> impl Iterator<Item = &Placed> {
        self.blocks.iter().flat_map(Block::events)
    }

    /// Whether this link was typed as `<a>`.
    pub fn is_html_link(&self, line: usize, to: &str) -> bool {
        self.events().any(|(own_line, event)| {
            *own_line == line && matches!(event, Event::Start(Tag::Link { link_type: html::LINK_TYPE, dest_url, .. }) if **dest_url == *to)
        })
    }

    /// The line and the address of each link.
    pub fn links(&self) -> impl Iterator<Item = (usize, &str)> {
        self.events().filter_map(|(line, event)| match event {
            Event::Start(Tag::Link { dest_url, .. }) => Some((*line, &**dest_url)),
            _ => None,
        })
    }

    /// Its blocks, with the facts from the runs of these timelines. The Markdown is parsed already, so a value stays text.
    ///
    /// # Errors
    /// The first fact that can't be filled in.
    pub fn filled(
        &self,
        timelines: &BTreeMap<String, String>,
        lang: Lang,
    ) -> Result<Vec<Block>, Problem> {
        let value = |mark: &Mark| {
            if !mark.is_fact() {
                return Ok(String::new());
            }
            facts::told(&mark.asked, timelines, lang).map_err(|why| why.at(self.place(mark.line)))
        };
        let values = self.marks.iter().map(value).collect::<Result<Vec<_>, _>>()?;
        let fill = |text: &mut CowStr<'static>| *text = marks::filled(text, &values).into();
        let mut blocks = self.blocks.clone();
        for (_, event) in blocks.iter_mut().flat_map(Block::events_mut) {
            match event {
                Event::Text(text) | Event::Code(text) => fill(text),
                Event::Start(
                    Tag::Link { dest_url, title, .. } | Tag::Image { dest_url, title, .. },
                ) => {
                    fill(dest_url);
                    fill(title);
                }
                _ => {}
            }
        }
        Ok(blocks)
    }
}

/// Splits events into paragraphs, headings, lists, quotes and so on, without looking inside those.
pub fn outermost(events: &[Placed]) -> impl Iterator<Item = &[Placed]> {
    let mut depth = 0;
    events.split_inclusive(move |(_, event)| {
        depth +=
            i32::from(matches!(event, Event::Start(_))) - i32::from(matches!(event, Event::End(_)));
        depth == 0
    })
}

/// Whether these events begin with a `##` heading.
pub fn is_section(events: &[Placed]) -> bool {
    matches!(events.first(), Some((_, Event::Start(Tag::Heading { level: HeadingLevel::H2, .. }))))
}

/// Whether these events begin with what ends a covered section: a `##` heading or a rule.
pub fn starts_section(events: &[Placed]) -> bool {
    is_section(events) || matches!(events.first(), Some((_, Event::Rule)))
}

/// The words of these events, with a space wherever a line or a block ends.
pub fn plain(events: &[Placed]) -> String {
    let words = events.iter().map(|(_, event)| match event {
        Event::Text(text) | Event::Code(text) => &**text,
        Event::SoftBreak
        | Event::HardBreak
        | Event::Html(_)
        | Event::End(TagEnd::Paragraph | TagEnd::Item | TagEnd::TableCell) => " ",
        _ => "",
    });
    words.collect()
}
