//! The `SELECT`s on the list.

use super::{
    parser::{Parsed, Parser},
    term::{Pin, Term, Type, names_one_row},
};
use crate::{embedded::schema::TableSchema, explain::doubt::DoubtKind};
use std::mem::replace;

/// Who chooses the first row that a statement returns.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum RowChoice {
    /// Nobody: there's at most one, or their order is fixed.
    One,
    /// The server. We see all rows, so we can tell whether it matters.
    #[default]
    Open,
    /// The server, and a `LIMIT` hides the others.
    Limited,
}

/// An item after `SELECT` or `RETURNING`.
pub(super) struct ReturnedItem {
    pub(super) name: Option<String>,
    pub(super) term: Term,
}

pub(super) struct Selection<'s> {
    pub(super) tables: Vec<&'s TableSchema>,
    pub(super) returned: Vec<ReturnedItem>,
    pub(super) choice: RowChoice,
    pub(super) condition: Option<Term>,
    pub(super) is_grouped: bool,
    pub(super) is_ordered: bool,
}

impl<'s> Parser<'_, 's> {
    pub(super) fn select(&mut self) -> Parsed<Selection<'s>> {
        self.expect("SELECT")?;
        let outer_aggregate = replace(&mut self.has_aggregate, false);
        let is_distinct = self.eat("DISTINCT");
        let returned = self.returned()?;
        let tables = self.tables_after_from()?;
        let condition = self.optional_where()?;
        let groups = if self.eat("GROUP BY") { self.list(Self::column)? } else { Vec::new() };
        let having = if self.eat("HAVING") { Some(self.condition()?) } else { None };
        let order = if self.eat("ORDER BY") { self.list(Self::sort_key)? } else { Vec::new() };
        let limit = if self.eat("LIMIT") { Some(self.name()?) } else { None };
        self.eat("FOR UPDATE");
        let is_aggregated = replace(&mut self.has_aggregate, outer_aggregate) || !groups.is_empty();
        let terms = returned.iter().map(|item| &item.term);
        if is_aggregated {
            self.check_grouping(terms.clone().chain(&having), &groups)?;
        }
        for term in terms.filter(|_| is_distinct).chain(&groups) {
            self.facts.compare(std::slice::from_ref(term));
        }
        let pins = condition.as_ref().map_or(&[][..], |condition| &condition.pins);
        let is_fixed = match tables[..] {
            _ if is_aggregated => groups.is_empty(),
            [] => true,
            [table] => names_one_row(table, pins) || self.is_total_order(table, pins, &order),
            _ => false,
        };
        let choice = match limit {
            _ if is_fixed => RowChoice::One,
            Some(_) => RowChoice::Limited,
            None => RowChoice::Open,
        };
        let is_grouped = is_aggregated || is_distinct;
        Ok(Selection {
            tables,
            returned,
            choice,
            condition,
            is_grouped,
            is_ordered: !order.is_empty(),
        })
    }

    /// With each `*` spelled out.
    pub(super) fn returned(&mut self) -> Parsed<Vec<ReturnedItem>> {
        let lists = self.list(Self::returned_items)?;
        Ok(lists.into_iter().flatten().collect())
    }

    /// One item, or those of a `*`.
    fn returned_items(&mut self) -> Parsed<Vec<ReturnedItem>> {
        let is_qualified_star = self
            .tokens
            .get(self.place + 1..)
            .is_some_and(|rest| matches!(rest, [dot, star, ..] if dot.is(".") && star.is("*")));
        self.place += 2 * usize::from(is_qualified_star);
        if !self.eat("*") {
            let term = self.expression()?;
            let name = self.alias()?.or_else(|| term.column().cloned());
            return Ok(vec![ReturnedItem { name, term }]);
        }
        let columns = self.tables.iter().flat_map(|table| &table.columns);
        let terms = columns.filter_map(|column| self.column_of(&self.tables, &column.name));
        Ok(terms.map(|term| ReturnedItem { name: term.column().cloned(), term }).collect())
    }

    fn tables_after_from(&mut self) -> Parsed<Vec<&'s TableSchema>> {
        if self.eat("FROM DUAL") || !self.eat("FROM") {
            return Ok(Vec::new());
        }
        let mut tables = vec![self.table()?];
        let joins = [",", "JOIN", "INNER JOIN", "CROSS JOIN", "LEFT JOIN", "LEFT OUTER JOIN"];
        while self.eat_any(&joins) {
            tables.push(self.table()?);
            if self.eat("ON") {
                self.condition()?;
            }
        }
        Ok(tables)
    }

    fn sort_key(&mut self) -> Parsed<Term> {
        let term = self.expression()?;
        self.eat_any(&["ASC", "DESC"]);
        Ok(term)
    }

    /// Beside an aggregate, only the columns of `GROUP BY` have one value.
    fn check_grouping<'t>(
        &self,
        terms: impl Iterator<Item = &'t Term>,
        groups: &[Term],
    ) -> Parsed<()> {
        let mut columns = terms.flat_map(|term| &term.columns);
        match columns.find(|column| groups.iter().all(|group| group.column() != Some(column))) {
            Some(_) => Err(DoubtKind::SeveralRows),
            None => Ok(()),
        }
    }

    /// Whether every server sorts the rows alike: by whole numbers, without NULLs or ties.
    fn is_total_order(&mut self, table: &TableSchema, pins: &[Pin], order: &[Term]) -> bool {
        let mut fixed = pins.to_vec();
        for term in order {
            self.facts.use_term(term);
            let column = term.column().and_then(|name| table.column(name));
            let is_whole = [Type::Whole, Type::Unsigned].contains(&term.kind);
            let Some(column) = column.filter(|column| is_whole && column.is_not_null) else {
                return false;
            };
            fixed.push(Pin { column: column.name.clone(), value: String::new(), span: 0..0 });
        }
        names_one_row(table, &fixed)
    }
}
