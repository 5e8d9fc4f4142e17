//! Makes quizzes of the `fencelab-quiz` blocks in a lesson's prose.

use crate::{
    content::{
        attachment, highlight,
        memo::Memo,
        name,
        prose::{Prose, QuizSource},
    },
    problem::Problem,
};
use fencelab::wording::Lang;
use fencelab_lesson::{
    Colours, Passage, Words, bilingual,
    question::{Kind, Question, Quiz},
};
use fencelab_quiz::{Mistake, PlacedQuestion, QuizBlock, read_for_lesson};
use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
};

/// The quizzes of a lesson's blocks.
#[derive(Default)]
pub struct BlockQuizzes<Text = Words> {
    quizzes: Vec<Quiz<Text>>,
    /// The file and line of each `QUIZ`, `QUESTION` and `QUESTION/OPTION`.
    pub places: BTreeMap<String, String>,
    /// By the question's id.
    pub written_ids: BTreeMap<String, WrittenIds>,
}

/// The ids that an author has written in one question of a block.
pub struct WrittenIds {
    pub question: Option<String>,
    /// The id that the question's position gives it.
    pub position: String,
    /// Each with the letter that the option's position gives it.
    pub options: BTreeMap<String, char>,
}

/// With two languages, each block is paired with the one in the same place of the other file. `prose` gets the warnings,
/// and what isn't proved.
pub fn read(lesson: &str, prose: &mut [Prose; 2], langs: &[Lang]) -> Result<BlockQuizzes, Problem> {
    if let [lang] = *langs {
        let only = of_prose(lesson, &mut prose[lang as usize], lang)?;
        return Ok(only.converted(|question| question.map(|_, text| Words::only(lang, text))));
    }

    let chinese = of_prose(lesson, &mut prose[Lang::Zh as usize], Lang::Zh);
    let english = of_prose(lesson, &mut prose[Lang::En as usize], Lang::En);
    let (chinese, english) = match (chinese, english) {
        (Err(first), Err(second)) => return Err(first.followed_by([second])),
        (chinese, english) => (chinese?, english?),
    };
    if let Some(place) =
        chinese.first_difference(&english).or_else(|| english.first_difference(&chinese))
    {
        return Err(Problem::new(bilingual!(
            zh: "zh.md和en.md里的测验要一一对应：题目、选项、id、误区、答案、有没有改法，以及预测题和动手题的时间线都要相同",
            en: "zh.md and en.md need the same quizzes: the same questions and options in the same order, with the same ids, beliefs and keys, a fix in both or in neither, and the same timelines in predictions and exercises",
        ))
        .at(place));
    }
    let mut translations = chinese.quizzes.iter().flat_map(|quiz| &quiz.items);
    Ok(english.converted(|question| paired(translations.next().unwrap_or(question), question)))
}

fn of_prose(lesson: &str, prose: &mut Prose, lang: Lang) -> Result<BlockQuizzes<String>, Problem> {
    static READ: Memo<Result<QuizBlock, Vec<Mistake>>> = Memo::new();
    let mut read = BlockQuizzes::default();
    let mut warnings = Vec::new();
    let mut proved = Vec::new();
    let mut mistakes = Vec::new();
    let mut count = 0;
    for QuizSource { id, line: fence, text, keeps_order } in &prose.quizzes {
        let place = |line: usize| prose.place(fence + line);
        let problem = |Mistake { line, message, kind }| {
            Problem::new(message).unproved_if(!kind.stops_build()).at(place(line))
        };
        let block = match READ.get(&(text, lang), || read_for_lesson(text, lang)) {
            Ok(block) => block,
            Err(found) => {
                mistakes.extend(found.into_iter().map(problem));
                continue;
            }
        };
        warnings.extend(block.unproved().into_iter().map(problem));
        warnings.extend(
            block
                .warnings
                .into_iter()
                .map(|found| Problem::warning(found.message).at(place(found.line))),
        );

        let mut items = Vec::new();
        for placed in block.questions {
            count += 1;
            let sentences = placed.proved.iter().cloned();
            proved.extend(sentences.map(|(line, sentence)| Problem::new(sentence).at(place(line))));
            let PlacedQuestion {
                mut question,
                has_own_id,
                own_option_ids,
                line,
                option_lines,
                language,
                ..
            } = placed;
            let written = WrittenIds {
                question: has_own_id.then(|| question.id.clone()),
                position: format!("{lesson}-q{count}"),
                options: own_option_ids,
            };
            // The review tells questions apart by their ids alone.
            if has_own_id {
                mistakes
                    .extend(name::check(&question.id).err().map(|problem| problem.at(place(line))));
            } else {
                question.id.clone_from(&written.position);
            }
            complete(&mut question, &language);
            for choice in question.choices_mut() {
                choice.keeps_place |= *keeps_order;
            }

            let mut found = Vec::from_iter(relative_link(&question));
            found.extend(include_pictures(&mut question, &prose.file));
            warnings.extend(found.into_iter().map(|warning| warning.at(place(line))));
            read.places.insert(question.id.clone(), place(line));
            for (choice, line) in question.choices().into_iter().zip(option_lines) {
                read.places.insert(format!("{}/{}", question.id, choice.id), place(line));
            }
            read.written_ids.insert(question.id.clone(), written);
            items.push(question);
        }
        read.places.insert(id.clone(), place(0));
        read.quizzes.push(Quiz { id: id.clone(), items });
    }
    Problem::refuse(mistakes)?;
    prose.problems.extend(warnings);
    prose.proved = proved;
    Ok(read)
}

/// The quiz of a block that is in no lesson.
pub fn alone(id: &str, text: &str, lang: Lang) -> Result<Quiz<String>, Mistake> {
    let block = fencelab_quiz::read(text, lang).map_err(|mut mistakes| mistakes.remove(0))?;
    if let Some(mistake) = block.unproved().into_iter().next() {
        return Err(mistake);
    }
    let mut items = Vec::new();
    for PlacedQuestion { mut question, language, .. } in block.questions {
        complete(&mut question, &language);
        items.push(question);
    }
    Ok(Quiz { id: id.to_owned(), items })
}

/// Adds what only a site has: a topic for the review, and the colours of code.
fn complete(question: &mut Question<String>, language: &str) {
    let belief = question.choices().into_iter().find_map(|choice| choice.belief.clone());
    question.misconception = belief.unwrap_or_else(|| question.id.clone());

    let Kind::Claim(claim) = &mut question.kind else { return };
    let patch = claim.fix.iter().flat_map(|fix| fix.patch.lines());
    let patched: String = patch.flat_map(|line| [&line[1..], "\n"]).collect();
    claim.colours = highlight::of_listings([(claim.code.as_str(), language), (&patched, language)]);
}

/// The review page, embeds and packages show a question too, so it carries its pictures with it. Returns a warning for
/// each that can't be read, and leaves its description.
fn include_pictures(question: &mut Question<String>, prose_file: &Path) -> Vec<Problem> {
    let folder = prose_file.parent().unwrap_or(prose_file);
    let mut warnings = Vec::new();
    let passages = question.formatted.iter_mut().flat_map(|text| &mut text.passages);
    for span in passages.flat_map(Passage::spans_mut) {
        let Some(link) = span.picture.take() else { continue };
        match attachment::inline_picture(&link, folder) {
            Ok(address) => span.picture = Some(address),
            Err(problem) => warnings.push(problem.warning_if(true)),
        }
    }
    warnings
}

fn relative_link(question: &Question<String>) -> Option<Problem> {
    let passages = question.formatted.iter().flat_map(|text| &text.passages);
    let mut links = passages.flat_map(Passage::spans).filter_map(|span| span.link.as_ref());
    let link = links.find(|link| !link.contains(':'))?;
    Some(Problem::warning(bilingual!(
        zh: "这道题也会出现在复习页和别人的网站上，“{link}”在那里打不开：请写完整的网址",
        en: "the review page and other sites show this question, too, and `{link}` leads nowhere there: write the full address",
    )))
}

impl BlockQuizzes {
    /// Moves them to the quizzes of `lesson.toml`.
    pub fn add_to(&mut self, quizzes: &mut BTreeMap<String, Quiz>) -> Result<(), Problem> {
        let mut taken: BTreeSet<String> = quizzes.values().flat_map(ids).cloned().collect();
        for quiz in self.quizzes.drain(..) {
            if let Some(id) = ids(&quiz).find(|id| taken.contains(*id)) {
                return Err(name::taken(id).at(&self.places[id]));
            }
            taken.extend(ids(&quiz).cloned());
            quizzes.insert(quiz.id.clone(), quiz);
        }
        Ok(())
    }
}

impl BlockQuizzes<String> {
    fn converted(self, mut convert: impl FnMut(&Question<String>) -> Question) -> BlockQuizzes {
        let quizzes = self
            .quizzes
            .into_iter()
            .map(|Quiz { id, items }| Quiz { id, items: items.iter().map(&mut convert).collect() });
        BlockQuizzes {
            quizzes: quizzes.collect(),
            places: self.places,
            written_ids: self.written_ids,
        }
    }

    /// The place of the first quiz or question that the other language doesn't have alike.
    fn first_difference(&self, other: &Self) -> Option<&String> {
        for (place, quiz) in self.quizzes.iter().enumerate() {
            let Some(twin) = other.quizzes.get(place) else { return self.places.get(&quiz.id) };
            for (place, question) in quiz.items.iter().enumerate() {
                if twin.items.get(place).is_none_or(|twin| structure(twin) != structure(question)) {
                    return self.places.get(&question.id);
                }
            }
        }
        None
    }
}

fn ids(quiz: &Quiz) -> impl Iterator<Item = &String> {
    quiz.items.iter().map(|question| &question.id).chain([&quiz.id])
}

/// A question without all that may differ between languages.
fn structure(question: &Question<String>) -> Question<()> {
    let mut bare = Question { formatted: Vec::new(), ..question.map(|_, _| ()) };
    for choice in bare.choices_mut() {
        choice.keeps_place = false;
    }
    if let Kind::Claim(claim) = &mut bare.kind {
        claim.colours = Colours::default();
    }
    bare
}

/// One question in both languages. The two have the same [`structure`], so their texts come in the same order.
fn paired(chinese: &Question<String>, english: &Question<String>) -> Question {
    let mut translations = chinese.texts().into_iter().map(|(_, text)| text);
    let mut question =
        english.map(|_, en| Words { zh: translations.next().unwrap_or_default(), en: en.clone() });

    for (choice, translation) in question.choices_mut().into_iter().zip(chinese.choices()) {
        choice.keeps_place |= translation.keeps_place;
    }
    question.formatted.extend_from_slice(&chinese.formatted);
    if let (Kind::Claim(claim), Kind::Claim(translation)) = (&mut question.kind, &chinese.kind) {
        claim.colours.0.extend_from_slice(&translation.colours.0);
    }
    question
}
