//! Makes figures of the `timeline` blocks in a lesson's prose. They're read as the Markdown plugins read them.

use crate::{
    content::{
        figure::BlockFigure,
        lesson::Lesson,
        memo::Memo,
        name,
        prose::{Block as ProseBlock, FigureSource, Prose},
    },
    problem::Problem,
};
use fencelab::wording::Lang;
use fencelab_diagram::{
    controls::{Setup, element_setup},
    story::Story,
};
use fencelab_lesson::{Words, bilingual};
use fencelab_quiz::page::{Block, CodeBlock, stray_solutions};
use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
};

/// The attributes that a site decides for all its figures.
const IGNORED: [&str; 4] = ["lang", "theme", "loading", "slide"];

/// Turns the lesson's blocks into figures. Its prose gets the warnings.
///
/// # Errors
/// All mistakes, in a lesson without `lesson.toml`. In any other, a block with a mistake stays code: earlier releases
/// showed every block as code, and their lessons still have to build.
pub fn read(lesson: &mut Lesson, langs: &[Lang]) -> Result<(), Problem> {
    Problem::gather(langs.iter().map(|&lang| {
        lesson.block_figures[lang as usize] = of_language(lesson, lang)?;
        Ok(())
    }))?;
    // With `lesson.toml`, the comparison of the languages warns of a difference.
    if langs.len() > 1 && !lesson.has_toml {
        check_pairs(lesson)?;
    }
    Ok(())
}

fn of_language(lesson: &mut Lesson, lang: Lang) -> Result<BTreeMap<String, BlockFigure>, Problem> {
    let mut figures = BTreeMap::new();
    let sources = lesson.prose(lang).figure_sources();
    if sources.is_empty() {
        return Ok(figures);
    }

    let covered = covered_lines(lesson, lang);
    let mut names = BTreeMap::new();
    let mut mistakes = Vec::new();
    let mut taken = names_of_other_parts(lesson);
    for stray in stray_solutions(sources.iter().map(|source| &source.code)) {
        lesson.prose_mut(lang).report(stray.line, stays_code(Problem::new(stray.message)));
    }
    // A block that stays code keeps its number, so that a typo in one block gives no other a new address.
    for (number, source) in (1..).zip(&sources).filter(|(_, source)| !source.code.is_solution()) {
        let line = source.code.line;
        if let Some(warning) = wrong_place(source, &covered) {
            lesson.prose_mut(lang).report(line, warning);
            continue;
        }
        let Some(block) = Block::read(&source.code, &[]) else { continue };
        let later = || sources[number..].iter().map(|source| &source.code);
        let has_machines = block.attribute("machines").is_some();
        let block = if has_machines { block.with_solutions(later()) } else { block };
        let name = block.attribute("id").unwrap_or_else(|| format!("figure-{number}"));
        match figure(&source.code, &block, &name, &taken, lesson.prose(lang)) {
            Ok(figure) => {
                report_warnings(&source.code, &block, &figure.setup, lesson.prose_mut(lang));
                names.insert(line, Some(name.clone()));
                names.extend(later().take(block.solutions.len()).map(|code| (code.line, None)));
                taken.insert(name.clone());
                figures.insert(name, figure);
            }
            Err(mistake) if lesson.has_toml => {
                lesson.prose_mut(lang).report(line, stays_code(mistake));
            }
            Err(mistake) => mistakes.push(mistake),
        }
    }
    lesson.prose_mut(lang).show_as_figures(names);
    Problem::refuse(mistakes)?;
    Ok(figures)
}

/// The names that the lesson's TOML and its quizzes have given to embeds and figures.
fn names_of_other_parts(lesson: &Lesson) -> BTreeSet<String> {
    let embeds = lesson.embeds().unwrap_or_default().into_keys();
    let mut names: BTreeSet<String> = embeds.chain(lesson.connections.keys().cloned()).collect();
    // The other language's block has the same name on purpose.
    names.retain(|name| lesson.block_figures.iter().all(|figures| !figures.contains_key(name)));
    names
}

/// The lines that each `covers_until` hides.
fn covered_lines(lesson: &Lesson, lang: Lang) -> Vec<Range<usize>> {
    let guesses = lesson.prose(lang).directives().filter(|directive| directive.name == "predict");
    guesses.filter_map(|guess| Some(guess.line..lesson.end_of_cover(guess, lang)?.line)).collect()
}

/// Why no figure can stand where this block does.
fn wrong_place(source: &FigureSource, covered: &[Range<usize>]) -> Option<Problem> {
    if source.is_nested {
        return Some(Problem::warning(bilingual!(
            zh: "列表、引用和提示框里不能放图，这里会显示成代码：把它移到外面。本来就是代码，就把语言改成`text`",
            en: "a figure can't stand inside a list, a quotation or a callout, so this is shown as code: move it out. If it's meant as code, give it the language `text`",
        )));
    }
    covered.iter().any(|lines| lines.contains(&source.code.line)).then(|| {
        Problem::warning(bilingual!(
            zh: "covers_until遮住的小节里不能放图，这里会显示成代码：把它往下移。本来就是代码，就把语言改成`text`",
            en: "a figure can't stand in what `covers_until` hides, so this is shown as code: move it down. If it's meant as code, give it the language `text`",
        ))
    })
}

fn figure(
    code: &CodeBlock,
    block: &Block,
    name: &str,
    taken: &BTreeSet<String>,
    prose: &Prose,
) -> Result<BlockFigure, Problem> {
    Problem::refuse(block.mistakes.iter().map(|mistake| {
        Problem::new(on_one_line(&mistake.message)).at(prose.place(code.line + mistake.line))
    }))?;

    let place = prose.place(code.line);
    name::check(name).map_err(|problem| problem.at(&place))?;
    if taken.contains(name) {
        return Err(name::taken(name).at(&place));
    }
    let setup = setup(&code.text, block).map_err(|problem| problem.at(&place))?;
    Ok(BlockFigure { text: code.text.clone(), setup, place })
}

fn setup(text: &str, block: &Block) -> Result<Setup, Problem> {
    // Finding the controls runs the timeline hundreds of times, and `serve` reads every lesson again after each change.
    static SETUPS: Memo<Result<Setup, Problem>> = Memo::new();
    SETUPS.get(&(text, &block.attributes, &block.solutions), || {
        // The language only words the mistakes.
        let in_lang = |lang| element_setup(text, &|name| block.attribute(name), lang);
        let first_mistake = |lang| {
            let mistakes = in_lang(lang).err().unwrap_or_default();
            mistakes.into_iter().next().unwrap_or_default().message
        };
        let setup = in_lang(Lang::En).map_err(|_| Problem::new(Words::of(first_mistake)))?;
        Ok(Setup { is_standalone: false, ..setup })
    })
}

fn report_warnings(code: &CodeBlock, block: &Block, setup: &Setup, prose: &mut Prose) {
    for warning in &block.warnings {
        prose.report(code.line + warning.line, Problem::warning(on_one_line(&warning.message)));
    }
    for name in IGNORED.into_iter().filter(|name| block.attribute(name).is_some()) {
        let message =
            bilingual!(zh: "在课里，`{name}`不起作用", en: "`{name}` is ignored in a lesson");
        prose.report(code.line, Problem::warning(message));
    }

    // A slider that we picked may have been picked because of that very write.
    let named_handle = block.attribute("handle").and(setup.handle);
    if let Some(write) = Story::with_names(&code.text, &[]).unmoved_write(named_handle) {
        let line = code.line + 1 + write.line as usize;
        prose.report(line, Problem::warning(Words::of(|lang| write.message(lang))));
    }
}

/// The check lists one problem in each line.
fn on_one_line(message: &Words) -> Words {
    Words {
        zh: message.zh.replace("？\n", "？").replace('\n', "。"),
        en: message.en.replace("?\n", "? ").replace('\n', ": "),
    }
}

fn stays_code(mistake: Problem) -> Problem {
    mistake.warning_if(true).after(&bilingual!(
        zh: "这个代码块画不成图，会显示成代码：",
        en: "this block is shown as code, not as a figure: ",
    ))
}

/// Each block needs one with the same name in the same place of the other language.
fn check_pairs(lesson: &Lesson) -> Result<(), Problem> {
    let [chinese, english] = [Lang::Zh, Lang::En].map(|lang| {
        let figures = &lesson.block_figures[lang as usize];
        let shown = lesson.prose(lang).shown("timeline");
        Vec::from_iter(shown.filter_map(|name| figures.get_key_value(name)))
    });
    let pairs = chinese.iter().zip(&english).take_while(|(zh, en)| zh.0 == en.0).count();
    let Some((_, unpaired)) = english.get(pairs).or(chinese.get(pairs)) else { return Ok(()) };
    Err(Problem::new(bilingual!(
        zh: "zh.md和en.md里的`timeline`代码块要一一对应：个数、顺序和id都要相同",
        en: "zh.md and en.md need the same `timeline` blocks, in the same order and with the same ids",
    ))
    .at(&unpaired.place))
}

impl Lesson {
    /// The name and the text of a timeline, from a file or from a block.
    pub fn timeline(&self, name: &str, lang: Lang) -> Option<(&String, &String)> {
        let of_block = self.block_figure(name, lang).map(|(name, figure)| (name, &figure.text));
        of_block.or_else(|| self.timelines.get_key_value(name))
    }

    /// The text of a timeline that the lesson is known to have.
    pub fn timeline_text(&self, name: &str, lang: Lang) -> &str {
        self.timeline(name, lang).map_or("", |(_, text)| text)
    }

    /// The texts of all its timelines in a language, by name.
    pub fn timelines_in(&self, lang: Lang) -> BTreeMap<String, String> {
        let mut timelines = self.timelines.clone();
        for (name, figure) in &self.block_figures[lang as usize] {
            timelines.insert(name.clone(), figure.text.clone());
        }
        timelines
    }

    /// Its prose, with the facts filled in.
    ///
    /// # Errors
    /// As [`Prose::filled`].
    pub fn filled_prose(&self, lang: Lang) -> Result<Vec<ProseBlock>, Problem> {
        self.prose(lang).filled(&self.timelines_in(lang), lang)
    }
}
