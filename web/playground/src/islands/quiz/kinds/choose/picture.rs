//! The picture of a question. It keeps the outcome to itself.

use super::deciding;
use crate::{
    islands::quiz::kinds::props::QuestionProps,
    surface::{static_view, viewport::use_view},
    ui::translatable::translatable,
};
use fencelab::{
    sim::{EventId, EventKind},
    timeline::parse,
    wording::Lang,
};
use fencelab_diagram::{
    controls::Slider,
    layout::{Axis, Layout},
    paint::{self, Canvas, shape::Shape},
    story::{Reveal, Story},
    svg::markup,
};
use fencelab_lesson::question::Choose;
use std::rc::Rc;
use yew::prelude::*;

/// Its width, which fits a phone. The style sheet scales it.
const WIDTH: f64 = 360.0;

/// A run, and its deciding moment.
#[derive(PartialEq)]
pub struct QuestionPicture {
    story: Story,
    /// The first event whose result the question leaves open.
    pub deciding: EventId,
}

impl QuestionPicture {
    /// For a question whose answers are all about one timeline.
    pub fn of(choose: &Choose<String>) -> Self {
        let text = choose.timeline.as_deref().unwrap_or_default();
        Self::new(text, &choose.names, &choose.all_expects(), false)
    }

    /// `expects` are the lines of all options. `is_one_of_several` is for a schedule, whose options are timelines.
    pub fn new(
        text: &str,
        names: &[(String, String)],
        expects: &str,
        is_one_of_several: bool,
    ) -> Self {
        let story = Story::with_names(text, names);
        let timeline = story.timeline();
        let run = &story.run;
        let all = parse(&format!("{text}\n{expects}")).timeline.expects;
        let claims = all.iter().skip(timeline.expects.len()).map(|expect| expect.kind);
        let moments = [
            deciding::of_claims(timeline, run, claims),
            deciding::contested(run).filter(|_| is_one_of_several),
        ];
        let deciding = moments.into_iter().flatten().min().unwrap_or(EventId(0));
        Self { story, deciding }
    }

    fn draw(&self, reveal: Reveal, lang: Lang) -> Shape {
        let story = &self.story;
        let times = reveal.moments(&story.run);
        let axis = if reveal.is_question() { Axis::OpenEnded(times) } else { Axis::Moments(times) };
        let layout = Layout::of_figure(&story.parsed, &story.run, WIDTH, &axis, None);
        paint::question(&Canvas::new(story, &Slider::default(), &layout, lang, reveal))
    }

    pub fn view(&self, lang: Lang) -> Html {
        html! { <span class="fl-asked-picture">{ static_view(&self.draw(Reveal::Before(self.deciding), lang)) }</span> }
    }
}

/// The `svg` element for a test sheet. All results after the first pause stay open. A later moment would depend on the
/// student's numbers, and so hint at the answer.
#[must_use]
pub fn question_svg(text: &str, lang: Lang) -> String {
    let story = Story::with_names(text, &[]);
    let pause =
        story.run.events.iter().find(|event| matches!(event.kind, EventKind::Paused { .. }));
    let deciding = pause.map(|pause| pause.id).or_else(|| deciding::contested(&story.run));
    let asked = QuestionPicture { story, deciding: deciding.unwrap_or(EventId(0)) };

    markup(&asked.draw(Reveal::Before(asked.deciding), lang))
}

/// The properties of a prediction's picture.
#[derive(PartialEq, Properties)]
pub struct GuessProps {
    pub question: QuestionProps,
    pub asked: Rc<QuestionPicture>,
}

/// The picture of a prediction. It has the axis and the width of the figure that goes on from it.
#[component]
pub fn GuessPicture(GuessProps { question: props, asked }: &GuessProps) -> Html {
    let axis = use_memo(props.question().id.clone(), |_| {
        props.quiz.host.axis(asked.story.parsed.text(), props.question().names())
    });
    let place = use_node_ref();
    let layout = axis.layout(&asked.story, use_view(&place, WIDTH).width).without_track();
    let slider = Slider::default();
    let mut canvas = Canvas::new(
        &asked.story,
        &slider,
        &layout,
        props.quiz.lang,
        Reveal::Before(asked.deciding),
    );
    // Any note may give the answer away.
    canvas.outdated_from = Some(0);
    translatable(
        html! { <div class="fl-guess-picture" ref={place}>{ static_view(&paint::question(&canvas)) }</div> },
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    const LATE: &str = "lock L lease 10s tokens from 41\nstore S accepts token > seen\n0s A acquire\n\
        1s A pause 20s\n2s A write \"a\"\n11s B acquire\n12s B write \"b\"\n";

    fn drawn(text: &str, claims: &str, is_solved: bool) -> String {
        let story = QuestionPicture::new(text, &[], claims, false);
        let reveal = if is_solved { Reveal::All } else { Reveal::Before(story.deciding) };
        markup(&story.draw(reveal, Lang::En))
    }

    #[test]
    fn neither_shapes_nor_words_tell_the_outcome() {
        let guarded = LATE.replace("B write", "B check then write");
        let retried = "lock L tokens from 1\nstore S accepts token > seen\n0s A acquire\n1s A write \"a\"\n2s A retry";
        let added = format!("{}\n3s A write +2", retried.replace("\"a\"", "+1"));
        let restored = format!("{LATE}5s S snapshot\n15s S restore");
        let restarted = format!("{LATE}5s L restart");
        for (text, from, to, claims) in [
            (&*guarded, "from 41", "from 41 lock-delay 5s", "expect L holder = B at 11.5s"),
            (&added, ">", ">=", "expect S = \"3\""),
            (&restarted, "from 41", "sequence from 41 ahead 32", "expect B accepted"),
            (&restored, "S restore", "S restore raising", "expect A rejected"),
            (retried, ">", ">=", "expect effect-doubled violated"),
        ] {
            let other = text.replace(from, to);
            assert_eq!(drawn(text, claims, false), drawn(&other, claims, false), "{claims}");
            assert_ne!(drawn(text, claims, true), drawn(&other, claims, true), "{claims}");
        }
    }

    #[test]
    fn what_comes_before_the_deciding_moment_is_told() {
        for claims in
            ["expect A rejected", "expect S = \"a\"", "expect acknowledged-write-lost holds"]
        {
            let open = drawn(LATE, claims, false);
            assert!(open.contains("\"fl-water\"") && open.contains("fl-request fl-open"), "{open}");
            assert!(!open.contains("reject") && !open.contains("fl-no\""), "{open}");
            let unchecked = drawn(&LATE.replace("token > seen", "any"), claims, false);
            assert_eq!(unchecked.matches("fl-value").count(), 1, "only B's value is there");
            assert!(!unchecked.contains("lost") && !unchecked.contains("line-through"));
        }
    }

    #[test]
    fn a_lease_whose_end_is_open_does_not_seem_to_have_ended() {
        let text = "lock L lease 10s\n0s A acquire\n5s B acquire\n8s A release";
        let open = drawn(text, "expect L holder = A at 6s", false);
        assert!(open.contains("fl-unknown") && !open.contains("fl-belief"), "{open}");
    }

    #[test]
    fn a_sheet_tells_nothing_after_the_pause() {
        for text in [LATE, &LATE.replace("20s", "5s")] {
            let svg = question_svg(text, Lang::En);
            assert!(svg.contains("paused") && svg.contains("fl-unknown"), "{svg}");
            for result in ["\"fl-water\"><rect", "fl-value"] {
                assert!(drawn(text, "expect A rejected", true).contains(result), "{result}");
                assert!(!svg.contains(result), "{svg}");
            }
        }
    }

    #[test]
    fn a_revoked_lease_is_not_called_expired() {
        let claim = "expect A rejected";
        assert!(drawn(LATE, claim, true).contains("unaware"));
        assert!(!drawn(&format!("{LATE}5s L revoke"), claim, true).contains("unaware"));
    }

    #[test]
    fn an_empty_timeline_has_a_picture() {
        assert!(drawn("", "expect tokens-regressed holds", true).contains("<svg"));
    }
}
