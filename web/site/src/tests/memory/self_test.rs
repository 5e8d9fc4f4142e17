//! What the two forms of this project's self-test do to a reader's cards.

use super::{QuizFile, Reader, course::COURSE};
use fencelab_lesson::{question::Kind, review::CheckedAnswer};

fn forms() -> [&'static QuizFile; 2] {
    let mut forms =
        COURSE.pages.iter().filter(|file| file.self_test.is_some() && file.quiz.id == "claims");
    [(); 2].map(|()| forms.next().expect("two forms"))
}

/// Gets everything right, but for the `mistake`: a question's id, and the option if there is one.
fn take(reader: &mut Reader<'_>, form: &QuizFile, mistake: Option<(&str, Option<&str>)>) {
    let answers = form.quiz.items.iter().map(|item| {
        let mistake = mistake.filter(|(question, _)| *question == item.id);
        CheckedAnswer {
            item,
            option: mistake.and_then(|(_, option)| option),
            is_right: mistake.is_none(),
            is_lucky: false,
            is_in_review: false,
        }
    });
    reader.memory.finished_test(&answers.collect::<Vec<_>>(), &form.topics);
}

#[test]
fn each_wrong_option_names_a_belief_that_only_the_other_form_clears() {
    let [first, second] = forms();
    for (form, other) in [(first, second), (second, first)] {
        for item in &form.quiz.items {
            for choice in item.choices().into_iter().filter(|choice| !item.is_right(choice)) {
                let belief = choice.belief.as_ref().expect("a belief");
                let mut reader = Reader::new(&COURSE);
                take(&mut reader, form, Some((&item.id, Some(&choice.id))));
                assert_eq!(reader.named(), [belief]);

                take(&mut reader, form, None);
                assert_eq!(reader.named(), [belief]);
                let [next] = reader.due_tomorrow().try_into().expect("one question");
                assert!(
                    next.offers(belief)
                        && !form.quiz.items.contains(next)
                        && !other.quiz.items.contains(next)
                );

                take(&mut reader, other, None);
                assert!(reader.missed().is_empty(), "{belief}");
            }
        }
    }
}

#[test]
fn not_knowing_makes_a_topic_due_and_names_nothing() {
    for form in forms() {
        for item in &form.quiz.items {
            let mut reader = Reader::new(&COURSE);
            take(&mut reader, form, Some((&item.id, None)));
            assert!(reader.named().is_empty());
            assert_eq!(reader.missed(), [&item.misconception]);
        }
    }
}

#[test]
fn each_form_has_ten_claims_on_the_commonest_beliefs_without_the_words_of_the_course() {
    let beliefs = "expiry uuid renew-first application-check lasts-until-done lock-once look-first redlock keep-alive unlock \
        needs-lock is-owner consensus-excludes zk-no-timeout still-running unlock-in-transaction";
    for form in forms() {
        let items = &form.quiz.items;
        assert_eq!(items.len(), 10);
        for belief in beliefs.split(' ') {
            assert!(items.iter().any(|item| item.offers(belief)), "{belief}");
        }
        for item in items {
            let Kind::Claim(claim) = &item.kind else { unreachable!("{} is no claim", item.id) };
            let options = item.choices().into_iter().map(|choice| &choice.text);
            for text in options.chain([&item.stem, &claim.says, &claim.code]) {
                assert!(!text.contains("token") && !text.contains("watermark"), "{text}");
            }
        }
    }
}
