//! Reads a `-- worker` line.

use super::{
    comment::{
        NEVER, NO_LOCK, RESULT, TAKES_LOCK, WORKER, is_misspelling, is_within_one_slip,
        near_comment,
    },
    lex::{Dialect, Kind, Token, tokens, tokens_of_file},
    mistake::{Mistake, Problem},
    value::{Value, Values},
};

/// The first words of statements that change the schema or frame a migration.
const MIGRATING: [&str; 11] = [
    "CREATE", "ALTER", "DROP", "RENAME", "COMMENT", "GRANT", "REVOKE", "SET", "PRAGMA", "BEGIN",
    "COMMIT",
];

/// The words up to a comma in a sloppy worker's line, as in `-- worker A (cron)`. More words make a sentence.
const WORDS_MAX: usize = 3;

/// A request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Worker {
    /// As in the text.
    pub name: String,
    /// Its values.
    pub values: Values,
}

/// Whether SQL is meant as a script, even one with a typo.
///
/// A migration may have a comment such as `-- worker heartbeats, leases`. So a script also has more than changes of
/// the schema below that comment, and either several workers or something that only scripts have, such as `-- result`.
#[must_use]
pub fn is_script(text: &str) -> bool {
    let (tokens, mistakes) = tokens_of_file(None, text);
    // A quote that is never closed hides the comments after it.
    if mistakes.iter().any(|mistake| matches!(mistake.problem, Problem::Unclosed(_))) {
        let comments = text.lines().filter_map(|line| line.trim_start().strip_prefix("--"));
        return comments.filter(|text| is_about_workers(text)).map(count_names).sum::<usize>() >= 2;
    }

    let is_worker_line =
        |token: &Token| token.kind == Kind::Comment && is_about_workers(&token.text);
    let Some(first) = tokens.iter().position(is_worker_line) else { return false };
    let below = &tokens[first..];
    let worker_lines = || below.iter().filter(|token| is_worker_line(token));

    let has_work = below.split(|token| token.is(";")).any(|statement| {
        let keyword = statement.iter().find(|token| token.kind != Kind::Comment);
        keyword.is_some_and(|keyword| !keyword.is_any(&MIGRATING))
    });
    let has_special_comment = tokens.iter().any(|token| {
        let special = [RESULT, NEVER, NO_LOCK, TAKES_LOCK];
        token.kind == Kind::Comment && near_comment(&token.text, &special).is_some()
    });
    let is_given = |name: &str| {
        worker_lines().any(|line| line.text.contains(['=', '＝']) && line.text.contains(name))
    };
    let mut values = below.iter().filter(|token| token.kind == Kind::Value);
    let has_our_value = values.any(|value| value.text == "token" || is_given(&value.text));
    let names: usize = worker_lines().map(|line| count_names(&line.text)).sum();

    has_work && (has_special_comment || has_our_value || names >= 2)
}

/// Whether a comment's first word is "worker" or "workers", even a misspelt one.
fn is_about_workers(comment: &str) -> bool {
    let mut words = comment.split(|sign: char| !sign.is_alphanumeric() && sign != '_');
    let first = words.find(|word| !word.is_empty()).unwrap_or_default().to_lowercase();
    [WORKER, "workers"].contains(&first.as_str()) || is_misspelling(&first, WORKER)
}

/// How many names a comment about workers lists, whether or not it can be read. A sentence lists none.
fn count_names(comment: &str) -> usize {
    let list = comment.split([':', '：']).next().unwrap_or_default();
    let names = || list.split([',', '，', '、']);
    let is_sentence = names().any(|name| name.split_whitespace().count() > WORDS_MAX);
    if is_sentence { 0 } else { names().count() }
}

/// The workers of `-- worker A, B: id = 7`. `None` for any other comment.
pub(crate) fn workers(
    comment: &Token,
    dialect: Option<Dialect>,
) -> Result<Option<Vec<Worker>>, Mistake> {
    let Some((keyword, rest)) = comment.text.trim().split_once(char::is_whitespace) else {
        return Ok(None);
    };
    let (names, values) = rest.split_once([':', '：']).unwrap_or((rest, ""));
    let names: Vec<_> = names.split([',', '，', '、']).map(str::trim).collect();
    let is_name = |name: &&str| {
        !name.is_empty()
            && name.chars().all(|letter| letter.is_alphanumeric() || "_-".contains(letter))
    };
    let malformed = Problem::WorkerLine.at(comment.line);
    if !keyword.eq_ignore_ascii_case(WORKER) {
        return Ok(None);
    }
    if !names.iter().all(is_name) {
        // Without a value, it may be a sentence about workers.
        return if rest.contains(['=', '＝']) { Err(malformed) } else { Ok(None) };
    }
    let mut all = Values::new();
    let (mut tokens, mistakes) = tokens(values, comment.line);
    if let Some(mistake) = mistakes.into_iter().next() {
        return Err(mistake);
    }
    tokens.retain(|token| token.kind != Kind::Comment);
    for assignment in
        tokens.split(|token| token.is_any(&[",", ";"])).filter(|tokens| !tokens.is_empty())
    {
        let (name, value) = assigned(assignment, dialect).ok_or_else(|| malformed.clone())?;
        if all.insert(name.clone(), value).is_some() {
            return Err(Problem::Twice(name).at(comment.line));
        }
    }
    Ok(Some(
        names
            .into_iter()
            .map(|name| Worker { name: name.to_owned(), values: all.clone() })
            .collect(),
    ))
}

/// Whether a remark is meant as a worker's line, so that its statements would go to the wrong worker.
///
/// `-- wroker C` is. But `-- workers C, D` and `-- worker: C` begin as a sentence may, so they have to
/// name a worker that isn't `known`, and either give it values or spell its name as no plain word.
pub(crate) fn is_misspelt_worker_line(remark: &Token, known: &[Worker]) -> bool {
    let is_commented_out = remark.text.trim_start().starts_with("-- ");
    let (keyword, rest) = split_first_word(&remark.text);
    let corrected = workers(&Token { text: format!("{WORKER} {rest}"), ..remark.clone() }, None);
    let is_misspelt = is_misspelling(keyword, WORKER);
    if is_commented_out || !(is_misspelt || is_within_one_slip(&keyword.to_lowercase(), WORKER)) {
        return false;
    }
    if is_misspelt && corrected != Ok(None) {
        return true;
    }

    // A dash begins a remark, as in `-- worker C -- monthly fee`, unless it's inside a name.
    let before_dash = rest.split(" -").next().unwrap_or_default();
    let list = before_dash.split([':', '：', '(', '（', '—']).next().unwrap_or_default();
    let words = list.split(|sign: char| !sign.is_alphanumeric() && !"_-".contains(sign));
    // In `-- worked OK`, the capitals would pass for a worker's name.
    let is_name =
        |word: &&str| word.contains(char::is_alphanumeric) && *word != "and" && *word != "OK";
    let names: Vec<_> = words.filter(is_name).collect();
    let is_new = |name: &&str| known.iter().all(|worker| !worker.name.eq_ignore_ascii_case(name));
    // `-- worker C, the reaper` introduces a worker, unlike `-- worker C would come too late`.
    let introduces = |name: &str| name.len() == 1 && is_label(name) && is_new(&name);
    if rest.split_once([',', '，']).is_some_and(|(name, _)| introduces(name)) {
        return true;
    }

    let has_new_name = names.iter().any(is_new);
    let has_values = corrected.iter().flatten().flatten().any(|worker| !worker.values.is_empty());
    has_new_name && (has_values || names.into_iter().all(is_label))
}

/// The first word and what follows it, without the signs before either. A capital after a small letter
/// begins a word, as in `workerC`.
fn split_first_word(text: &str) -> (&str, &str) {
    let is_sign = |sign: char| !sign.is_alphanumeric();
    let text = text.trim_start_matches(is_sign);
    let mut previous = ' ';
    let end = text.find(|letter: char| {
        let begins_word = previous.is_lowercase() && letter.is_uppercase();
        previous = letter;
        begins_word || !letter.is_ascii_alphabetic()
    });
    let (word, rest) = text.split_at(end.unwrap_or(text.len()));
    (word, rest.trim_start_matches(is_sign))
}

/// `C`, `c`, `Reaper` or `w3`, unlike `compete` or `3`.
fn is_label(name: &str) -> bool {
    let stands_out =
        name.len() == 1 || name.contains(|sign: char| sign.is_uppercase() || sign.is_numeric());
    stands_out && name.starts_with(|first: char| first.is_ascii_alphabetic())
}

/// `id = 7`
fn assigned(tokens: &[Token], dialect: Option<Dialect>) -> Option<(String, Value)> {
    let [name, equals, literal @ ..] = tokens else { return None };
    let name = if name.kind == Kind::Value { name.text.clone() } else { name.name()? };
    let value = match literal {
        _ if !equals.is("=") => return None,
        [text] if text.kind == Kind::String => Value::Text(text.text.clone()),
        [text] if text.text.starts_with('"') => Value::Text(text.text.trim_matches('"').to_owned()),
        [word] if word.is("NULL") => Value::Null,
        // PostgreSQL takes a text for a boolean, but no number.
        [word] if word.is_any(&["TRUE", "FALSE"]) && dialect == Some(Dialect::Postgresql) => {
            Value::Text(word.text.to_lowercase())
        }
        [word] if word.is_any(&["TRUE", "FALSE"]) => Value::Integer(word.is("TRUE").into()),
        [_, more @ ..] if more.iter().all(|token| !token.has_space_before) => {
            number(&literal.iter().map(|token| &*token.text).collect::<String>())?
        }
        _ => return None,
    };
    Some((name, value))
}

pub(crate) fn number(text: &str) -> Option<Value> {
    if text.contains('.') {
        return text.parse().ok().map(|number: f64| Value::Real(number.to_bits()));
    }
    text.parse().ok().map(Value::Integer)
}
