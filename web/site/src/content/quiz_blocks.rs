//! Makes quizzes of the `fencelab-quiz` blocks in a lesson's prose.

use crate::{
    content::{
        highlight,
        memo::Memo,
        name,
        prose::{Prose, QuizSource},
    },
    problem::Problem,
};
use fencelab::wording::Lang;
use fencelab_lesson::{
    Passage, Words, bilingual,
    question::{Claim, Kind, Question, Quiz},
};
use fencelab_quiz::{Mistake, PlacedQuestion, QuizBlock, read_for_lesson};
use std::collections::BTreeMap;

/// The quizzes of a lesson's blocks.
#[derive(Default)]
pub struct BlockQuizzes {
    quizzes: Vec<Quiz>,
    /// The file and line of each `QUIZ`, `QUESTION` and `QUESTION/OPTION`.
    places: BTreeMap<String, String>,
}

/// With two languages, each block is paired with the one in the same place of the other file. `prose` gets the warnings.
pub fn read(lesson: &str, prose: &mut [Prose; 2], langs: &[Lang]) -> Result<BlockQuizzes, Problem> {
    let mut each = Vec::new();
    for lang in langs {
        each.push(of_prose(lesson, &mut prose[*lang as usize])?);
    }
    let Some(mut english) = each.pop() else { return Ok(BlockQuizzes::default()) };
    let Some(chinese) = each.pop() else { return Ok(english) };

    if let Some(place) =
        chinese.first_difference(&english).or_else(|| english.first_difference(&chinese))
    {
        return Err(Problem::new(bilingual!(
            zh: "zh.md和en.md里的测验要一一对应：题目、选项、id、误区、答案和有没有改法都要相同",
            en: "zh.md and en.md need the same quizzes: the same questions and options in the same order, with the same ids, beliefs and keys, and a fix in both or in neither",
        ))
        .at(place));
    }
    let translations = chinese.quizzes.into_iter().flat_map(|quiz| quiz.items);
    for (question, translation) in
        english.quizzes.iter_mut().flat_map(|quiz| &mut quiz.items).zip(translations)
    {
        add_chinese(question, translation);
    }
    Ok(english)
}

fn of_prose(lesson: &str, prose: &mut Prose) -> Result<BlockQuizzes, Problem> {
    static READ: Memo<Result<QuizBlock, Vec<Mistake>>> = Memo::new();
    let mut read = BlockQuizzes::default();
    let mut warnings = Vec::new();
    let mut count = 0;
    for QuizSource { id, line: fence, text } in &prose.quizzes {
        let place = |line: usize| prose.place(fence + line);
        let block = READ.get(text, || read_for_lesson(text)).map_err(|mut mistakes| {
            let first = mistakes.remove(0);
            Problem::new(first.message).at(place(first.line))
        })?;
        warnings.extend(
            block
                .warnings
                .into_iter()
                .map(|found| Problem::warning(found.message).at(place(found.line))),
        );

        let mut items = Vec::new();
        for placed in block.questions {
            count += 1;
            let PlacedQuestion { mut question, has_own_id, line, option_lines, language } = placed;
            // The review tells questions apart by their ids alone.
            if has_own_id {
                name::check(&question.id).map_err(|problem| problem.at(place(line)))?;
            } else {
                question.id = format!("{lesson}-q{count}");
            }
            complete(&mut question, &language);

            warnings.extend(relative_link(&question).map(|warning| warning.at(place(line))));
            read.places.insert(question.id.clone(), place(line));
            for (choice, line) in question.choices().into_iter().zip(option_lines) {
                read.places.insert(format!("{}/{}", question.id, choice.id), place(line));
            }
            items.push(question);
        }
        read.places.insert(id.clone(), place(0));
        read.quizzes.push(Quiz { id: id.clone(), items });
    }
    prose.problems.extend(warnings);
    Ok(read)
}

/// The quiz of a block that is in no lesson.
pub fn alone(id: &str, text: &str) -> Result<Quiz, Mistake> {
    let block = fencelab_quiz::read(text).map_err(|mut mistakes| mistakes.remove(0))?;
    let mut items = Vec::new();
    for PlacedQuestion { mut question, language, .. } in block.questions {
        complete(&mut question, &language);
        items.push(question);
    }
    Ok(Quiz { id: id.to_owned(), items })
}

/// Adds what only a site has: a topic for the review, and the colours of code.
fn complete(question: &mut Question, language: &str) {
    let belief = question.choices().into_iter().find_map(|choice| choice.belief.clone());
    question.misconception = belief.unwrap_or_else(|| question.id.clone());

    let Kind::Claim(claim) = &mut question.kind else { return };
    let patch = claim.fix.iter().flat_map(|fix| fix.patch.en.lines());
    let patched: String = patch.flat_map(|line| [&line[1..], "\n"]).collect();
    claim.colours =
        highlight::of_listings([(claim.code.en.as_str(), language), (&patched, language)]);
}

fn relative_link(question: &Question) -> Option<Problem> {
    let passages = question.formatted.iter().flat_map(|text| &text.passages);
    let mut links = passages.flat_map(Passage::spans).filter_map(|span| span.link.as_ref());
    let link = links.find(|link| !link.contains(':'))?;
    Some(Problem::warning(bilingual!(
        zh: "这道题也会出现在复习页和别人的网站上，“{link}”在那里打不开：请写完整的网址",
        en: "the review page and other sites show this question, too, and `{link}` leads nowhere there: write the full address",
    )))
}

impl BlockQuizzes {
    /// Adds them to the quizzes of `lesson.toml`. Returns their places.
    pub fn add_to(
        self,
        quizzes: &mut BTreeMap<String, Quiz>,
    ) -> Result<BTreeMap<String, String>, Problem> {
        for quiz in self.quizzes {
            let is_taken =
                |id: &&String| quizzes.values().any(|other| ids(other).any(|own| own == *id));
            if let Some(id) = ids(&quiz).find(is_taken) {
                return Err(name::taken(id).at(&self.places[id]));
            }
            quizzes.insert(quiz.id.clone(), quiz);
        }
        Ok(self.places)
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
fn structure(question: &Question) -> Question {
    let mut bare = Question { formatted: Vec::new(), ..question.clone() };
    for text in texts(&mut bare) {
        *text = Words::default();
    }
    if let Kind::Claim(claim) = &mut bare.kind {
        let options = std::mem::take(&mut claim.options);
        *claim =
            Claim { options, fix: claim.fix.as_ref().map(|_| Box::default()), ..Claim::default() };
    }
    bare
}

/// Both questions have the same [`structure`].
fn add_chinese(question: &mut Question, mut chinese: Question) {
    question.formatted.append(&mut chinese.formatted);
    for (text, translation) in texts(question).into_iter().zip(texts(&mut chinese)) {
        text.zh = std::mem::take(&mut translation.en);
    }

    let (Kind::Claim(claim), Kind::Claim(mut translation)) = (&mut question.kind, chinese.kind)
    else {
        return;
    };
    claim.colours.0.append(&mut translation.colours.0);
    let own_fix = claim.fix.iter_mut().flat_map(|fix| &mut fix.picture);
    let other_fix = translation.fix.into_iter().flat_map(|fix| fix.picture);
    for (picture, other) in
        claim.picture.iter_mut().zip(translation.picture).chain(own_fix.zip(other_fix))
    {
        picture.zh = other.en;
    }
}

/// All texts that a block gives a question, apart from its pictures.
fn texts(Question { stem, explain, kind, .. }: &mut Question) -> Vec<&mut Words> {
    let mut texts = vec![stem, explain];
    let mut choices = Vec::new();
    match kind {
        Kind::Claim(Claim { says, code, fix, options, .. }) => {
            texts.extend([says, code]);
            texts.extend(
                fix.iter_mut().flat_map(|fix| [&mut fix.patch, &mut fix.promise, &mut fix.limit]),
            );
            choices.extend(options.iter_mut().map(|option| &mut option.choice));
        }
        Kind::Choose(choose) => {
            choices.extend(choose.options.iter_mut().map(|option| &mut option.choice))
        }
        Kind::Change(_) | Kind::Order(_) => {}
    }
    texts.extend(choices.into_iter().flat_map(|choice| [&mut choice.text, &mut choice.feedback]));
    texts
}
