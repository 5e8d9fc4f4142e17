//! What stands below the sentence of an answer: what to do next and, folded away, the rest.

use super::{
    Example, ExplorerProps, Host, Request, button,
    explored::{Change, Explored, Finding, PolicyRow},
    words::{self, words},
};
use crate::ui::{list::each, spans::with_code};
use fencelab::{explore::Answer, program::is_program, wording::Lang};
use web_sys::Element;
use yew::prelude::*;

pub struct AnswerView<'a> {
    pub props: &'a ExplorerProps,
    pub explored: &'a Explored,
    /// The last fix that the reader took.
    pub taken_fix: &'a UseStateHandle<Option<Change>>,
    pub is_table_open: &'a UseStateHandle<bool>,
}

pub fn view(parts: &AnswerView) -> Html {
    let is_question = parts.props.host == Host::Question;
    html! {
        <>
            <div>{ (!is_question).then(|| offers(parts)) }</div>
            <div>{ other_orders(parts) }</div>
            <div>{ (!is_question).then(|| table(parts)) }</div>
        </>
    }
}

/// A finding as the picture shows it. `policy` is the check that it needs in place of the text's own.
pub fn shown(finding: &Finding, policy: Option<&str>, lang: Lang) -> Example {
    let problem = finding.name.in_lang(lang);
    let title = match policy {
        Some(policy) => words::under(policy, problem, lang),
        // The headline below the title says which goal is missed.
        None if finding.is_missed_goal() => words(lang).shortest_wrong.to_owned(),
        None => words::shortest(problem, lang),
    };
    Example { text: finding.text.clone(), title }
}

/// Other texts that the reader may want to go on with.
fn offers(AnswerView { props, explored, taken_fix, .. }: &AnswerView) -> Html {
    let lang = props.lang;
    let mut offers = Vec::new();
    if let Some(advice) = explored.fix.as_ref().or(explored.from_read.as_ref()) {
        let (setter, fix, text) = (taken_fix.setter(), explored.fix.clone(), advice.text.clone());
        // A timeline's figure can't turn into a program, so the lab opens that.
        let needs_lab = props.host == Host::Figure && is_program(&text) && !is_program(&props.text);
        let onclick = props.request.reform(move |_| {
            setter.set(fix.clone());
            if needs_lab { Request::OpenProgram(text.clone()) } else { Request::Fix(text.clone()) }
        });
        let label =
            if explored.fix.is_some() { words(lang).change } else { words(lang).try_from_read };
        offers.push(offer(advice, button(label, onclick), lang));
    } else if let Some(taken) = &***taken_fix
        && taken.text == *props.text
        && explored.answer != Answer::Broken
    {
        offers.push(offer(taken, words(lang).changed.into(), lang));
    } else if props.points_to_cases && explored.answer == Answer::Broken {
        offers.push(html! { <p>{ words(lang).no_fix }</p> });
    }
    if let Some(program) = &explored.program {
        let text = program.text.clone();
        let onclick = props.request.reform(move |_| Request::OpenProgram(text.clone()));
        offers.push(offer(program, button(words(lang).as_program, onclick), lang));
    }
    each(offers.into_iter())
}

fn offer(change: &Change, end: Html, lang: Lang) -> Html {
    html! { <p class="fl-tried-fix"><span>{ with_code(change.sentence.in_lang(lang)) }</span>{ " " }{ end }</p> }
}

/// Buttons that each put an order into the picture.
fn other_orders(AnswerView { props, explored, .. }: &AnswerView) -> Html {
    let lang = props.lang;
    let harmful = explored.broken.iter().chain(&explored.harm);
    let count = harmful.clone().count();
    let harmful = each(harmful.map(|finding| choice(props, finding, None)));
    let has_first = explored.first_example().is_some();
    let near = explored.near.as_ref().map(|near| {
        let example =
            Example { text: near.text.clone(), title: near.sentence.in_lang(lang).to_owned() };
        let onclick = props.request.reform(move |_| Request::Show(example.clone()));
        html! { <p class="fl-tried-list">{ button(words(lang).near, onclick) }</p> }
    });
    let causes = (!explored.possible.is_empty()).then(|| {
        let causes = explored.possible.iter().map(|finding| choice(props, finding, None));
        html! { <p class="fl-tried-list">{ words(lang).causes }{ " " }{ each(causes) }</p> }
    });
    // Harm that a safe text allows stays in sight.
    let (in_sight, folded) = match (count, has_first) {
        (0, _) => (None, None),
        (_, false) => (
            Some(
                html! { <p class="fl-tried-list">{ words(lang).other_harm }{ " " }{ harmful }</p> },
            ),
            None,
        ),
        (_, true) => (
            None,
            Some(html! { <p class="fl-tried-list">{ words(lang).harm }{ " " }{ harmful }</p> }),
        ),
    };
    let folded: Vec<Html> = folded.into_iter().chain(near).chain(causes).collect();
    let folded = (!folded.is_empty()).then(|| {
        html! { <details><summary>{ words(lang).other_orders }</summary>{ each(folded.into_iter()) }</details> }
    });
    each(in_sight.into_iter().chain(folded))
}

fn choice(props: &ExplorerProps, finding: &Finding, policy: Option<&str>) -> Html {
    let example = shown(finding, policy, props.lang);
    let onclick = props.request.reform(move |_| Request::Show(example.clone()));
    button(finding.name.in_lang(props.lang), onclick)
}

/// What can go wrong under each policy. It's found out when somebody wants to know.
fn table(AnswerView { props, explored, is_table_open, .. }: &AnswerView) -> Html {
    let lang = props.lang;
    let setter = is_table_open.setter();
    let ontoggle = Callback::from(move |event: Event| {
        setter.set(event.target_unchecked_into::<Element>().has_attribute("open"));
    });
    let caption = explored.policies.first().map(|row| {
        let given = props.names.iter().find(|(name, _)| *name == row.store);
        words::of_store(given.map_or(&row.store, |(_, given)| given), lang)
    });
    let caption = caption.or_else(|| explored.has_table.then(|| words(lang).no_store.to_owned()));
    html! {
        <details open={***is_table_open} {ontoggle}>
            <summary>{ words(lang).table }</summary>
            <table>
                <caption>{ caption.unwrap_or_default() }</caption>
                <tbody>{ each(explored.policies.iter().map(|row| self::row(props, row))) }</tbody>
            </table>
        </details>
    }
}

fn row(props: &ExplorerProps, row: &PolicyRow) -> Html {
    let lang = props.lang;
    let (name, is_current) = (row.name.in_lang(lang), row.text == *props.text);
    let said = if !row.fits {
        words(lang).unfit.into()
    } else if row.answer == Answer::Broken {
        each(row.broken.iter().map(|finding| choice(props, finding, Some(name))))
    } else {
        words::row_answer(row.answer, lang).into()
    };
    html! {
        <tr key={row.policy.clone()} data-policy={row.policy.clone()} aria-current={is_current.then_some("true")}>
            <th scope="row">{ if is_current { words::current(name, lang) } else { name.to_owned() } }</th>
            <td data-answer={row.fits.then(|| row.answer.as_text())}>{ said }</td>
        </tr>
    }
}
