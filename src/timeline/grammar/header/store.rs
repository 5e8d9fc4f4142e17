//! Parses the settings of a `store` line, such as `store S  accepts token > seen`.

use super::setting::setting_error;
use crate::{
    ids::{LockId, RowId, StoreId, Value},
    store::{Policy, Scope, Start},
    time::Ms,
    timeline::{
        ast::{Forward, StoreSpans, StoreSpec},
        grammar::{
            cursor::Cursor,
            error::{Diagnostic, ParseError, error_at, set_once},
            name_kind::NameKind,
            problem::Problem,
            symbols::{Link, SymbolTable},
        },
        words::{PieceKind, Span, Spanned, Word, closest_match},
    },
    token::Token,
};

pub(super) const STORE_SETTINGS: [&str; 6] =
    ["accepts", "watermark", "rows", "keeps", "gap", "forwards"];

/// Parses what follows the name.
pub(super) fn parse_store_header(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    name: Word,
) -> Result<(), ParseError> {
    let mut settings = StoreHeader::default();
    let result = settings.parse(cursor, names);
    let default_policy = Spanned { value: Policy::Any, span: Span::default() };
    let StoreHeader { policy, watermark, rows, data, keeps, gap, forwards, spans } = settings;
    let watermark = watermark.unwrap_or_default();
    let forward = forwards.map(|(_, forward)| forward);
    let spec = StoreSpec {
        policy: policy.unwrap_or(default_policy),
        scope: watermark.scope,
        start: watermark.start,
        volatile: watermark.volatile,
        rows,
        data,
        keeps: keeps.map(|(_, span)| Spanned { value: LockId::default(), span }),
        gap,
        forwards: forward,
        line: name.line,
        spans,
    };

    let id = names.declare_store(name, spec)?;
    if let Some((lock, _)) = keeps {
        names.link(Link::Keep(id), lock);
    }
    if let Some((to, _)) = forwards {
        names.link(Link::Forward(id), to);
    }
    result
}

#[derive(Clone, Copy, Default)]
struct Watermark {
    scope: Scope,
    start: Start,
    volatile: bool,
}

#[derive(Default)]
struct StoreHeader<'t> {
    policy: Option<Spanned<Policy>>,
    watermark: Option<Watermark>,
    rows: Option<Vec<RowId>>,
    data: Vec<(RowId, Value)>,
    /// The lock is looked up once all locks are known. The span covers the setting.
    keeps: Option<(Word<'t>, Span)>,
    gap: Option<Spanned<Ms>>,
    /// The store it forwards to is looked up once all stores are known.
    forwards: Option<(Word<'t>, Forward)>,
    spans: StoreSpans,
}

impl<'t> StoreHeader<'t> {
    fn parse(
        &mut self,
        cursor: &mut Cursor<'t>,
        names: &mut SymbolTable,
    ) -> Result<(), ParseError> {
        let mut taken = Vec::new();
        cursor.complete_with(&STORE_SETTINGS);
        self.first_value(cursor, names, RowId(0))?;
        while cursor.has_more(&STORE_SETTINGS, &taken) {
            let word = cursor.peek_keyword(&STORE_SETTINGS);
            if !STORE_SETTINGS.contains(&word.text) {
                return Err(setting_error(cursor, &STORE_SETTINGS));
            }
            taken.push(cursor.accept(word).text);
            match word.text {
                "accepts" => set_once(&mut self.policy, policy(cursor)?, word),
                "watermark" => set_once(&mut self.watermark, watermark(cursor)?, word),
                "rows" => {
                    let rows = self.parse_rows(cursor, names)?;
                    set_once(&mut self.rows, rows, word)
                }
                "keeps" => {
                    let lock = cursor.name(NameKind::Lock)?;
                    set_once(&mut self.keeps, (lock, word.span.to(lock.span)), word)
                }
                "gap" => set_once(&mut self.gap, cursor.draggable_time("gap 2s")?, word),
                "forwards" => set_once(&mut self.forwards, forwards(cursor)?, word),
                _ => Err(setting_error(cursor, &STORE_SETTINGS)),
            }?;
            if let Some(span) = self.span(word.text) {
                *span = word.span.to(cursor.end_of_last());
            }
        }
        Ok(())
    }

    /// `X Y = "5"`: the names of the rows that exist. The row without a name exists, too, if it has
    /// a first value.
    fn parse_rows(
        &mut self,
        cursor: &mut Cursor,
        names: &mut SymbolTable,
    ) -> Result<Vec<RowId>, ParseError> {
        let unnamed = self.data.first().map(|(row, _)| *row);
        let mut rows = Vec::new();
        // After a name without quotes, `"5"` is more likely its value, which lacks the `=`.
        let has_quotes = cursor.kind() == Some(PieceKind::Quoted);
        while rows.is_empty()
            || cursor.eat_kind(PieceKind::Comma)
            || cursor.kind() == Some(PieceKind::Quoted) && has_quotes
            || cursor.kind() == Some(PieceKind::Word)
                && !STORE_SETTINGS.contains(&cursor.peek().text)
        {
            let row = names.add_row(cursor.name(NameKind::Row)?, true)?;
            self.first_value(cursor, names, row)?;
            rows.push(row);
        }
        rows.extend(unnamed);
        Ok(rows)
    }

    /// `= "10"`, if that's next: what the row holds at the start.
    fn first_value(
        &mut self,
        cursor: &mut Cursor,
        names: &mut SymbolTable,
        row: RowId,
    ) -> Result<(), ParseError> {
        if cursor.at_keyword("=") {
            let equals = cursor.take();
            let value = names.value(cursor.value_or_number(&STORE_SETTINGS)?);
            if self.data.iter().any(|(earlier, _)| *earlier == row) {
                return Err(error_at(Problem::GivenTwice { word: "=".into() }, equals));
            }
            self.data.push((row, value));
        }
        Ok(())
    }

    /// The span of the setting with this keyword, if it's kept.
    fn span(&mut self, keyword: &str) -> Option<&mut Span> {
        Some(match keyword {
            "accepts" => &mut self.spans.policy,
            "watermark" => &mut self.spans.watermark,
            "gap" => &mut self.spans.gap,
            _ => return None,
        })
    }
}

fn policy(cursor: &mut Cursor) -> Result<Spanned<Policy>, ParseError> {
    let (text, span) = cursor.rest_until(&STORE_SETTINGS);
    offer_rest(*cursor, &text, span);
    // `token+operation` is one word.
    let unspaced = |text: &str| text.replace(' ', "");
    let typed = unspaced(&text);
    if let Some(value) = Policy::ALL.into_iter().find(|policy| unspaced(policy.as_text()) == typed)
    {
        cursor.accept(Word { text: value.as_text(), span, ..cursor.peek() });
        return Ok(Spanned { value, span });
    }

    let unknown = Diagnostic::new(
        Problem::UnknownPolicy { text: text.as_str().into() },
        cursor.peek().line,
        span,
    );
    let meant = closest_match(&text, &Policy::ALL.map(Policy::as_text)).map(str::to_owned);
    Err(unknown.with_fix_if_any(span, meant).into())
}

/// At the end of the line, offers the rest of each policy that starts with `begun`.
fn offer_rest(mut cursor: Cursor, begun: &str, span: Span) {
    cursor.take_to(span);
    for policy in Policy::ALL {
        let rest = policy.as_text().strip_prefix(begun).unwrap_or_default();
        match rest.strip_prefix(' ') {
            Some(rest) => cursor.complete_with(&[rest]),
            None if begun.is_empty() => cursor.complete_with(&[rest]),
            None => {}
        }
    }
}

/// `null`, `from 40`, `shared`, `per-lock`, `volatile`: one or more of these.
fn watermark(cursor: &mut Cursor) -> Result<Watermark, ParseError> {
    let mut watermark = Watermark::default();
    let mut is_first = true;
    loop {
        if cursor.eat("null") {
            watermark.start = Start::Null;
        } else if cursor.eat("from") {
            watermark.start = Start::Seen(Token(cursor.number()?));
        } else if cursor.eat("shared") {
            watermark.scope = Scope::Shared;
        } else if cursor.eat("per-lock") {
            watermark.scope = Scope::Lock;
        } else if cursor.eat("volatile") {
            watermark.volatile = true;
        } else if is_first {
            return Err(setting_error(cursor, &["null", "from", "shared", "per-lock", "volatile"]));
        } else {
            return Ok(watermark);
        }
        is_first = false;
    }
}

/// `to S`, `to S after 2s`, `to S in order`
fn forwards<'t>(cursor: &mut Cursor<'t>) -> Result<(Word<'t>, Forward), ParseError> {
    if !cursor.eat("to") {
        return Err(setting_error(cursor, &["to"]));
    }
    let to = cursor.name(NameKind::Store)?;
    let after = if cursor.eat("after") { Some(cursor.draggable_time("after 2s")?) } else { None };
    let in_order = cursor.eat("in");
    if in_order && !cursor.eat("order") {
        return Err(setting_error(cursor, &["order"]));
    }
    Ok((to, Forward { to: StoreId::default(), after, in_order }))
}
