//! Reads the text and the attributes of the npm package's `<fencelab-timeline>`. No build has checked them.

use super::{NOTHING, Setup, Task, check_tasks, options::FigureOptions, planned};
use fencelab::{
    program::{is_program, timeline_pitfalls},
    say,
    timeline::{Diagnostic, Edit, Severity, parse},
    wording::Lang,
};

/// What separates the items of a list in an attribute.
const SEPARATORS: [char; 5] = [',', '，', ';', '；', '\n'];

/// Why an element can't show its figure.
#[derive(PartialEq, Debug, Default)]
pub struct Mistake {
    /// What is wrong, and where.
    pub message: String,
    /// The line with the mistake. Empty if it's in no line.
    pub line: String,
    /// What to do about it. May be empty.
    pub help: String,
}

impl From<String> for Mistake {
    fn from(message: String) -> Self {
        Self { message, ..Self::default() }
    }
}

/// A mistake in a text that a reader is editing.
#[derive(Clone, PartialEq, Debug)]
pub struct TextMistake {
    /// What is wrong, and in which line.
    pub message: String,
    /// What to do about it.
    pub help: String,
    /// Whether the text runs all the same.
    pub is_warning: bool,
    /// The likely fix, with the label of its button.
    pub repair: Option<(String, Edit)>,
}

/// The errors and warnings of a text in an element's text area.
#[must_use]
pub fn text_mistakes(text: &str, lang: Lang) -> Vec<TextMistake> {
    let parsed = parse(text);
    if !parsed.is_readable() && is_program(text) {
        return vec![TextMistake {
            message: say!(lang, zh: "这是程序（有`worker`），而图只能画时间线", en: "This is a program (it has `worker`), but a figure needs a timeline"),
            help: say!(lang, zh: "每行写一个事件，例如`0s A acquire`", en: "write one event in each line, as in `0s A acquire`"),
            is_warning: false,
            repair: None,
        }];
    }

    let mistakes = parsed.diagnostics.iter().map(|diagnostic| TextMistake {
        message: with_line_number(diagnostic, lang),
        help: diagnostic.help(lang),
        is_warning: diagnostic.severity == Severity::Warning,
        repair: diagnostic.fix_label(lang).zip(diagnostic.fix.clone()),
    });
    mistakes.collect()
}

fn with_line_number(diagnostic: &Diagnostic, lang: Lang) -> String {
    let number = diagnostic.line + 1;
    let what = diagnostic.message(lang);
    say!(lang, zh: "第{number}行：{what}", en: "Line {number}: {what}")
}

/// The setup of an element with this text and these attributes.
///
/// # Errors
/// All mistakes in the text or, if it has none, the first one in the attributes.
pub fn element_setup(
    text: &str,
    attribute: &dyn Fn(&str) -> Option<String>,
    lang: Lang,
) -> Result<Setup, Vec<Mistake>> {
    check_text(text, "", lang)?;
    if let Some(fixed) = attribute("fixed") {
        check_text(&fixed, &say!(lang, zh: "fixed：", en: "fixed: "), lang)?;
    }
    read_attributes(text, attribute, lang).map_err(|message| vec![message.into()])
}

/// What makes the figure of a valid text tell another story than its author probably meant. Readers don't see these.
#[must_use]
pub fn element_warnings(text: &str, lang: Lang) -> Vec<Mistake> {
    let parsed = parse(text);
    let mut warnings = Vec::new();
    for pitfall in timeline_pitfalls(&parsed) {
        warnings.push(Mistake {
            message: pitfall.message(lang),
            line: parsed.whole_line(pitfall.line).of(text).trim().to_owned(),
            help: pitfall.help(lang),
        });
    }
    warnings
}

/// Each message begins with `prefix`.
fn check_text(text: &str, prefix: &str, lang: Lang) -> Result<(), Vec<Mistake>> {
    let parsed = parse(text);
    if parsed.is_readable() {
        return Ok(());
    }
    if is_program(text) {
        let message = say!(lang,
            zh: "{prefix}这是程序（有`worker`），而图只能画时间线。运行`fencelab explore 文件名`，把它输出的时间线贴到这里",
            en: "{prefix}This is a program (it has `worker`), but a figure needs a timeline. Run `fencelab explore FILE`, and paste the timeline that it prints.");
        return Err(vec![message.into()]);
    }
    let mut mistakes = Vec::new();
    for diagnostic in parsed.diagnostics.iter().filter(|found| found.severity == Severity::Error) {
        mistakes.push(Mistake {
            message: format!("{prefix}{}", with_line_number(diagnostic, lang)),
            line: parsed.whole_line(diagnostic.line).of(text).trim().to_owned(),
            help: help(diagnostic, lang),
        });
    }
    if prefix.is_empty() && !text.trim().contains('\n') {
        let message = say!(lang,
            zh: "整段文本只有一行。如果是JSX或模板去掉了换行，请改用`text`属性",
            en: "The whole text is one line. If JSX or a template has joined its lines, use the attribute `text`");
        mistakes.push(message.into());
    }
    Err(mistakes)
}

/// The likely fix, and then the advice for all such mistakes.
fn help(diagnostic: &Diagnostic, lang: Lang) -> String {
    let advice = diagnostic.help(lang);
    match diagnostic.fix_label(lang) {
        Some(fix) => say!(lang, zh: "{fix}？\n{advice}", en: "{fix}?\n{advice}"),
        None => advice,
    }
}

fn read_attributes(
    text: &str,
    attribute: &dyn Fn(&str) -> Option<String>,
    lang: Lang,
) -> Result<Setup, String> {
    let fix = match (attribute("fix"), attribute("fixed")) {
        (None, None) => None,
        (Some(label), Some(fixed)) => Some((label, fixed)),
        _ => {
            return Err(say!(lang,
                zh: "`fixed`写修好的时间线，`fix`写按钮的名字：两个都要有",
                en: "`fixed` is the solved timeline and `fix` the button to it: write both"));
        }
    };
    let options = FigureOptions {
        handle: attribute("handle"),
        store: attribute("store"),
        accepts: attribute("accepts").map(|list| items(&list).map(str::to_owned).collect()),
        fix,
        say: attribute("say").unwrap_or_default(),
        ask: attribute("ask").unwrap_or_default(),
        names: names(&attribute("names").unwrap_or_default(), lang)?,
    };
    let chosen = options.setup(text).map_err(|words| words.in_lang(lang).to_owned())?;
    // React and Vue may write `machines={false}` as a text.
    if attribute("machines").is_some_and(|value| value != "false") {
        return with_machines(text, chosen, attribute, lang);
    }

    let wants_buttons = chosen.accepts.as_ref().is_some_and(|rules| !rules.is_empty());
    let hides_outcome =
        attribute("verdict").is_some_and(|value| value.eq_ignore_ascii_case("hidden"));
    let setup =
        planned(text, Setup { is_standalone: true, uses_captions: true, hides_outcome, ..chosen });
    if wants_buttons && setup.fix.is_none() && setup.store.is_none() {
        return Err(say!(lang,
            zh: "accepts：时间线里没有存储，先加一行`store S`",
            en: "accepts: the timeline has no store. Add a line such as `store S`"));
    }
    Ok(setup)
}

fn with_machines(
    text: &str,
    chosen: Setup,
    attribute: &dyn Fn(&str) -> Option<String>,
    lang: Lang,
) -> Result<Setup, String> {
    let mut of_figures = ["handle", "fix", "verdict"].into_iter();
    if let Some(name) = of_figures.find(|name| attribute(name).is_some()) {
        return Err(say!(lang,
            zh: "`{name}`不能和`machines`一起用：请删掉一个",
            en: "`{name}` doesn't work together with `machines`: delete one"));
    }

    let mut tasks = Task::all_of(text, &chosen.names, lang);
    let mut solutions = (1..).map_while(|number| attribute(&format!("solution-{number}")));
    for task in &mut tasks {
        task.solution = solutions.next();
        if task.solution.is_none() {
            break;
        }
    }
    if solutions.next().is_some() {
        return Err(say!(lang,
            zh: "解法比任务多：每个`timeline solution`对应一行`expect`，而且起点不能已经符合所有的`expect`行",
            en: "there are more solutions than tasks: each `timeline solution` needs an `expect` line, and the start mustn't meet them all"));
    }
    check_tasks(text, &tasks).map_err(|words| words.in_lang(lang).to_owned())?;
    Ok(Setup { tasks, has_machines: true, is_standalone: true, handle: Some(NOTHING), ..chosen })
}

fn items(list: &str) -> impl Iterator<Item = &str> {
    list.split(SEPARATORS).map(str::trim).filter(|item| !item.is_empty())
}

fn names(list: &str, lang: Lang) -> Result<Vec<(String, String)>, String> {
    let mut names = Vec::new();
    for item in items(list) {
        let Some((name, shown)) = item.split_once(['=', '＝']) else {
            return Err(say!(lang,
                zh: "names：“{item}”里没有等号。写法是`S=数据库, A=进程A`",
                en: "names: `{item}` has no `=`. Write `S=the database, A=worker A`"));
        };
        names.push((name.trim().to_owned(), shown.trim().to_owned()));
    }
    Ok(names)
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencelab::store::Policy;

    const LATE: &str = "lock L  lease 10s\nstore S\n0s A acquire\n1s A pause 7s\n2s A write \"A\"\n\
                        11s B acquire\n12s B write \"B\"";

    fn read(text: &str, attributes: &[(&str, &str)], lang: Lang) -> Result<Setup, Vec<Mistake>> {
        let attribute = |wanted: &str| {
            let found = attributes.iter().find(|(name, _)| *name == wanted);
            found.map(|(_, value)| (*value).to_owned())
        };
        element_setup(text, &attribute, lang)
    }

    fn messages(text: &str, attributes: &[(&str, &str)]) -> String {
        let mistakes = read(text, attributes, Lang::En).expect_err("there is a mistake");
        mistakes.into_iter().map(|mistake| mistake.message + "\n").collect()
    }

    #[test]
    fn without_attributes_the_pause_is_dragged_and_the_check_is_a_button() {
        let setup = read(LATE, &[], Lang::En).expect("it is right");
        assert_eq!(setup.handle.map(|handle| handle.line), Some(3));
        assert_eq!(setup.accepts, Some(vec![Policy::Any, Policy::GreaterOrEqual]));
    }

    #[test]
    fn the_slider_ends_where_a_client_would_write_although_it_was_denied() {
        let text = LATE.replace("lease 10s", "lease 10s drag");
        let (_, last) =
            read(&text, &[], Lang::En).expect("it is right").limits.expect("it has a slider");
        assert_eq!(last.to_string(), "11s");
    }

    #[test]
    fn the_buttons_have_the_check_that_prevents_the_harm() {
        let twice = "store Pay = 0\n0s A write +5 key \"k\" reply lost\n3s A retry";
        let race = "store S = 9\nA read\nB read\nA write -1 from read\nB write -1 from read";
        for (text, check) in [(twice, Policy::KeyOnce), (race, Policy::Version)] {
            let setup = read(text, &[], Lang::En).expect("it is right");
            assert_eq!(setup.accepts, Some(vec![Policy::Any, check]));
        }
    }

    #[test]
    fn lists_are_read_as_people_type_them() {
        let attributes = [
            ("names", "S＝数据库， A = 进程A;\n"),
            ("accepts", "any,token>seen, "),
            ("handle", ""),
        ];
        let setup = read(LATE, &attributes, Lang::Zh).expect("it is right");
        let names = [("S", "数据库"), ("A", "进程A")].map(|(old, new)| (old.into(), new.into()));
        assert_eq!(setup.names, names);
        assert_eq!(setup.accepts, Some(vec![Policy::Any, Policy::Greater]));
        assert_eq!(setup.handle, Some(NOTHING));
    }

    #[test]
    fn each_mistake_has_its_line_in_both_languages() {
        let text = LATE.replace("A acquire", "A aquire").replace("7s", "7");
        for (lang, places) in [(Lang::En, ["Line 3: ", "Line 4: "]), (Lang::Zh, ["第3行", "第4行"])]
        {
            let mistakes = read(&text, &[], lang).expect_err("two lines are wrong");
            let lines: Vec<_> = mistakes.iter().map(|mistake| mistake.line.as_str()).collect();
            assert_eq!(lines, ["0s A aquire", "1s A pause 7"]);
            assert!(mistakes[0].help.lines().next().is_some_and(|fix| fix.contains("acquire")));
            for (mistake, place) in mistakes.iter().zip(places) {
                assert!(mistake.message.starts_with(place), "{mistake:?}");
            }
        }
    }

    #[test]
    fn a_program_and_joined_lines_are_named_as_the_cause() {
        assert!(messages("lock L\nworker A, B:\n  acquire", &[]).starts_with("This is a program"));
        assert!(messages(&LATE.replace('\n', " "), &[]).contains("use the attribute `text`"));
    }

    #[test]
    fn the_machines_take_no_attribute_of_the_slider() {
        assert!(read(LATE, &[("machines", "")], Lang::En).expect("it is right").has_machines);
        assert!(!read(LATE, &[("machines", "false")], Lang::En).expect("it is right").has_machines);
        let said = messages(LATE, &[("machines", ""), ("handle", "A pause")]);
        assert!(said.starts_with("`handle` doesn't work together with `machines`"), "{said}");
    }

    #[test]
    fn an_attribute_that_would_do_nothing_is_a_mistake() {
        for (attribute, expected) in [
            (("handle", "C pause"), "handle: there is no `C pause`"),
            (("store", "Db"), "store: `Db` is not in the timeline"),
            (("names", "Db=orders"), "names: `Db` is not in the timeline"),
            (("names", "S"), "names: `S` has no `=`"),
            (("accepts", "any, newer"), "accepts: `newer` is not one of"),
            (("fix", "raise first"), "write both"),
            (("fixed", "lock L\nA aquire"), "fixed: Line 2"),
        ] {
            let said = messages(LATE, &[attribute]);
            assert!(said.contains(expected), "{attribute:?}: {said}");
        }
        assert!(messages("lock L\nA acquire", &[("accepts", "any")]).contains("has no store"));
    }
}
