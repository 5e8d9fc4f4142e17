//! The expressions on the list, from the weakest operator to the strongest.

use super::{
    parser::{Parsed, Parser},
    select::RowChoice,
    term::{Operand, Pin, Term, Type},
};
use crate::{
    explain::doubt::DoubtKind,
    script::{lex::Kind, value::Value, worker::number},
};

/// The lexer splits most signs. Longer ones come first.
const INEQUALITIES: [&str; 3] = ["< >", "<>", "! ="];
const ORDERINGS: [&str; 6] = ["< =", "> =", "<=", ">=", "<", ">"];

impl Parser<'_, '_> {
    pub(super) fn expression(&mut self) -> Parsed<Term> {
        let start = self.place;
        let mut left = self.conjunction()?;
        while self.eat("OR") {
            let right = self.conjunction()?;
            let pins = left.pins.iter().filter(|pin| right.pins.contains(pin)).cloned().collect();
            left = Term { pins, ..self.logic(start, &[left, right]) };
        }
        Ok(left)
    }

    /// An expression that is used as true or false.
    pub(super) fn condition(&mut self) -> Parsed<Term> {
        let term = self.expression()?;
        self.facts.test(&term);
        Ok(term)
    }

    fn conjunction(&mut self) -> Parsed<Term> {
        let start = self.place;
        let mut left = self.negation()?;
        while self.eat("AND") {
            let right = self.negation()?;
            let pins = [&left.pins[..], &right.pins].concat();
            left = Term { pins, ..self.logic(start, &[left, right]) };
        }
        Ok(left)
    }

    fn negation(&mut self) -> Parsed<Term> {
        let start = self.place;
        if !self.eat("NOT") {
            return self.comparison();
        }
        let inner = self.negation()?;
        Ok(self.logic(start, &[inner]))
    }

    fn logic(&mut self, start: usize, terms: &[Term]) -> Term {
        for term in terms {
            self.facts.test(term);
        }
        self.truth(start, terms)
    }

    /// A condition that begins at `start`, ends here, and depends on these terms.
    fn truth(&self, start: usize, terms: &[Term]) -> Term {
        let columns = terms.iter().flat_map(|term| term.columns.clone()).collect();
        Term { columns, ..Term::new(Type::Whole, start..self.place) }
    }

    /// A value that begins at `start`, ends here, and comes from these terms.
    fn made_of(&self, kind: Type, start: usize, terms: &[Term]) -> Term {
        let operands = terms.iter().flat_map(|term| term.operands.clone()).collect();
        let has_product = terms.iter().any(|term| term.has_product);
        Term { kind, operands, has_product, ..self.truth(start, terms) }
    }

    /// Whether `(a, b)` is next, rather than one expression in parentheses.
    fn sees_row(&self) -> bool {
        if !self.sees("(") || self.sees("( SELECT") {
            return false;
        }
        let mut depth = 0;
        for token in &self.tokens[self.place..] {
            depth += i32::from(token.is("(")) - i32::from(token.is(")"));
            if depth == 0 || depth == 1 && token.is(",") {
                return depth == 1;
            }
        }
        false
    }

    /// `(fence, operation) < (:token, 1)`. All servers compare such rows pair by pair, from the left.
    fn row_ordering(&mut self) -> Parsed<Term> {
        let start = self.place;
        let left = self.list_in_parentheses(Self::expression)?;
        if !self.eat_any(&ORDERINGS) || !self.sees_row() {
            return Err(DoubtKind::Unlisted("(…, …)".to_owned()));
        }
        let right = self.list_in_parentheses(Self::expression)?;

        for (one, other) in left.iter().zip(&right) {
            self.facts.order(&[one.clone(), other.clone()]);
        }
        Ok(self.truth(start, &[left, right].concat()))
    }

    fn comparison(&mut self) -> Parsed<Term> {
        if self.sees_row() {
            return self.row_ordering();
        }
        let start = self.place;
        let mut terms = vec![self.sum()?];
        let mut is_equality = false;
        if self.eat_any(&["IS NULL", "IS NOT NULL"]) {
            // That's the same for any type.
        } else if self.eat_any(&["IS TRUE", "IS NOT TRUE", "IS FALSE", "IS NOT FALSE"]) {
            self.facts.test(&terms[0]);
        } else if self.eat("=") {
            is_equality = true;
            terms.push(self.sum()?);
            self.facts.compare(&terms);
        } else if self.eat_any(&INEQUALITIES)
            || self.eat_any(&["IS DISTINCT FROM", "IS NOT DISTINCT FROM"])
        {
            terms.push(self.sum()?);
            self.facts.compare(&terms);
        } else if self.eat_any(&ORDERINGS) {
            terms.push(self.sum()?);
            self.facts.order(&terms);
        } else if self.eat_any(&["BETWEEN", "NOT BETWEEN"]) {
            terms.push(self.sum()?);
            self.expect("AND")?;
            terms.push(self.sum()?);
            self.facts.order(&terms);
        } else if self.sees("IN") || self.sees("NOT IN") {
            let is_negated = self.eat("NOT");
            self.expect("IN")?;
            let is_subquery = self.sees("( SELECT");
            terms.extend(self.members()?);
            is_equality = !is_negated && !is_subquery && terms.len() == 2;
            self.facts.compare(&terms);
        } else {
            return Ok(terms.remove(0));
        }
        let pins = if is_equality { self.pins(&terms[0], &terms[1]) } else { Vec::new() };
        Ok(Term { pins, ..self.truth(start, &terms) })
    }

    /// What `left = right` says about a column.
    fn pins(&self, left: &Term, right: &Term) -> Vec<Pin> {
        let mut pins = Vec::new();
        for (side, other) in [(left, right), (right, left)] {
            if let Some(column) = side.column().filter(|_| other.columns.is_empty()) {
                pins.push(Pin {
                    column: column.clone(),
                    value: self.text_of(other),
                    span: other.span.clone(),
                });
            }
        }
        pins
    }

    /// What follows `IN`.
    fn members(&mut self) -> Parsed<Vec<Term>> {
        if !self.sees("( SELECT") {
            return self.list_in_parentheses(Self::expression);
        }
        let (term, choice) = self.subquery()?;
        if choice == RowChoice::Limited {
            self.facts.doubt(DoubtKind::SeveralRows);
        }
        Ok(vec![term])
    }

    fn sum(&mut self) -> Parsed<Term> {
        let start = self.place;
        let mut left = self.product()?;
        loop {
            let subtracts = self.eat("-");
            if !subtracts && !self.eat("+") {
                return Ok(left);
            }
            let right = self.product()?;
            left = self.calculation(start, &[left, right], false);
            if subtracts && left.kind == Type::Unsigned {
                left.kind = Type::UnsignedDifference;
            }
        }
    }

    fn product(&mut self) -> Parsed<Term> {
        let start = self.place;
        let mut left = self.signed()?;
        while self.eat("*") {
            let right = self.signed()?;
            left = self.calculation(start, &[left, right], true);
        }
        Ok(left)
    }

    fn signed(&mut self) -> Parsed<Term> {
        let start = self.place;
        if !self.eat_any(&["-", "+"]) {
            return self.primary();
        }
        let inner = self.signed()?;
        Ok(self.number_from(start, &[inner]))
    }

    /// A number that is computed from these terms without any error of floating point.
    fn number_from(&mut self, start: usize, terms: &[Term]) -> Term {
        for term in terms {
            self.facts.use_term(term);
        }
        let kind = self.facts.common_type(terms);
        if kind == Type::Text {
            self.facts.doubt(DoubtKind::MixedTypes);
        }
        self.made_of(kind, start, terms)
    }

    fn calculation(&mut self, start: usize, terms: &[Term], is_product: bool) -> Term {
        let mut term = self.number_from(start, terms);
        term.has_product |= is_product;
        if !is_product {
            term.addends = terms.iter().flat_map(Term::as_addends).cloned().collect();
        }
        if term.kind.is_decimal() {
            term.kind = Type::ComputedDecimal;
        } else {
            self.facts.calculations.push(term.clone());
        }
        term
    }

    fn primary(&mut self) -> Parsed<Term> {
        let start = self.place;
        if let Some(value) = self.literal()? {
            let kind = Type::of(&value);
            let operands = vec![Operand::Literal(value)];
            return Ok(Term { operands, ..Term::new(kind, start..self.place) });
        }
        if let Some(value) = self.peek().filter(|token| token.kind == Kind::Value) {
            let known = self.context.values.get(&value.text).ok_or_else(|| self.unlisted())?;
            let earlier = self.tokens[..start].iter().filter(|token| token.kind == Kind::Value);
            let operands = vec![Operand::Value(earlier.count())];
            self.place += 1;
            return Ok(Term { operands, ..Term::new(known.kind.clone(), start..self.place) });
        }
        if self.sees("( SELECT") {
            let (term, choice) = self.subquery()?;
            if choice != RowChoice::One {
                self.facts.doubt(DoubtKind::SeveralRows);
            }
            Ok(term)
        } else if self.eat("EXISTS") {
            self.subquery()?;
            Ok(self.truth(start, &[]))
        } else if self.eat("(") {
            let inner = self.expression()?;
            self.expect(")")?;
            Ok(inner)
        } else if self.eat("CASE") {
            self.case(start)
        } else if self.tokens.get(start + 1).is_some_and(|next| next.is("(")) {
            self.call()
        } else {
            self.column()
        }
    }

    fn literal(&mut self) -> Parsed<Option<Value>> {
        let Some(token) = self.peek() else { return Ok(None) };
        let value = match token.kind {
            // In MySQL, a backslash begins an escape.
            Kind::String if token.text.contains('\\') => return Err(self.unlisted()),
            Kind::String => Value::Text(token.text.clone()),
            _ if token.is("NULL") => Value::Null,
            _ if token.is_any(&["TRUE", "FALSE"]) => Value::Integer(token.is("TRUE").into()),
            Kind::Word if token.text.starts_with(|letter: char| letter.is_ascii_digit()) => {
                return self.number().map(Some);
            }
            _ => return Ok(None),
        };
        self.place += 1;
        Ok(Some(value))
    }

    /// Digits, and perhaps a point and more digits.
    fn number(&mut self) -> Parsed<Value> {
        let mut text = self.name()?;
        if self.eat(".") {
            text = format!("{text}.{}", self.name()?);
        }
        let value = number(&text).filter(|_| !text.contains('e'));
        value.ok_or(DoubtKind::Unlisted(text))
    }

    /// Its first column, which is no column of the outer row.
    fn subquery(&mut self) -> Parsed<(Term, RowChoice)> {
        let start = self.place;
        self.expect("(")?;
        let selection = self.select()?;
        self.expect(")")?;
        self.has_subquery |= !selection.tables.is_empty();
        let any_column = Term::new(Type::Other("*".to_owned()), 0..0);
        let first = selection.returned.into_iter().next().map_or(any_column, |item| item.term);
        let term =
            Term { columns: Vec::new(), ..self.made_of(first.kind.clone(), start, &[first]) };
        Ok((term, selection.choice))
    }

    fn case(&mut self, start: usize) -> Parsed<Term> {
        let subject = if self.sees("WHEN") { None } else { Some(self.expression()?) };
        let mut tests = Vec::from_iter(subject.clone());
        let mut branches = Vec::new();
        while self.eat("WHEN") {
            tests.push(if subject.is_some() { self.expression()? } else { self.condition()? });
            self.expect("THEN")?;
            branches.push(self.expression()?);
        }
        if subject.is_some() {
            self.facts.compare(&tests);
        }
        if self.eat("ELSE") {
            branches.push(self.expression()?);
        }
        self.expect("END")?;
        Ok(self.choice(start, &tests, &branches))
    }

    /// One of the `branches`, depending on the `tests`.
    fn choice(&mut self, start: usize, tests: &[Term], branches: &[Term]) -> Term {
        let kind = self.facts.common_type(branches);
        let mut term = self.made_of(kind, start, branches);
        term.columns.extend(tests.iter().flat_map(|test| test.columns.clone()));
        term
    }

    fn call(&mut self) -> Parsed<Term> {
        let start = self.place;
        let unlisted = self.unlisted();
        let name = self.name()?;
        if name == "count" && self.eat("( * )") {
            return Ok(self.aggregate(Type::Whole, start, &[]));
        }
        // Its arguments aren't expressions.
        if name == "cast" {
            return Err(unlisted);
        }
        let arguments = self.list_in_parentheses(Self::expression)?;
        Ok(match (&*name, &arguments[..]) {
            ("coalesce" | "ifnull", _) => self.choice(start, &[], &arguments),
            ("if", [test, branches @ ..]) if branches.len() == 2 => {
                self.facts.test(test);
                self.choice(start, &arguments[..1], branches)
            }
            ("nullif", [_, _]) => {
                self.facts.compare(&arguments);
                self.choice(start, &arguments[1..], &arguments[..1])
            }
            ("greatest" | "least", [_, _, ..]) => {
                self.facts.order(&arguments);
                self.choice(start, &[], &arguments)
            }
            ("abs", [_]) => self.number_from(start, &arguments),
            ("concat", _) => self.concatenation(start, &arguments),
            ("count", [_]) => self.aggregate(Type::Whole, start, &[]),
            ("sum", [_]) => {
                let kind = self.calculation(start, &arguments, false).kind;
                self.aggregate(kind, start, &arguments)
            }
            ("min" | "max", [argument]) => {
                self.facts.order(&arguments);
                self.aggregate(argument.kind.clone(), start, &arguments)
            }
            _ => return Err(unlisted),
        })
    }

    fn concatenation(&mut self, start: usize, parts: &[Term]) -> Term {
        for part in parts {
            self.facts.use_term(part);
            // SQLite writes 0.5 where a server writes 0.50.
            if part.kind.is_decimal() {
                self.facts.doubt(DoubtKind::MixedTypes);
            }
        }
        self.made_of(Type::Text, start, parts)
    }

    fn aggregate(&mut self, kind: Type, start: usize, arguments: &[Term]) -> Term {
        self.has_aggregate = true;
        Term { columns: Vec::new(), ..self.made_of(kind, start, arguments) }
    }
}
