//! Splits HTML into tags and text, as a browser does, and keeps their lines.

use html5ever::tokenizer::{
    BufferQueue, StartTag, Tag, Token, TokenSink, TokenSinkResult, Tokenizer, TokenizerOpts,
    states::RawKind,
};
use std::cell::RefCell;

pub enum HtmlToken {
    Tag(Tag),
    /// At most one line.
    Text(String),
    /// A declaration such as `<?php … ?>`, or a tag without its `>`.
    Unreadable,
}

#[derive(Default)]
struct Sink(RefCell<Vec<Token>>);

impl TokenSink for Sink {
    type Handle = ();

    fn process_token(&self, token: Token, _line: u64) -> TokenSinkResult<()> {
        // In a script, `a<b` is no tag.
        let is_raw = matches!(&token, Token::TagToken(tag)
            if tag.kind == StartTag && !tag.self_closing && ["script", "style"].contains(&&*tag.name));
        self.0.borrow_mut().push(token);
        if is_raw { TokenSinkResult::RawData(RawKind::Rawtext) } else { TokenSinkResult::Continue }
    }
}

/// The tokens of these numbered lines, each with the line where it begins.
pub fn of(lines: &[(usize, String)]) -> Vec<(usize, HtmlToken)> {
    let tokenizer = Tokenizer::new(Sink::default(), TokenizerOpts::default());
    let input = BufferQueue::default();
    let mut tokens = Vec::new();
    // The line of a tag that goes on in the next one.
    let mut unfinished = None;
    for (line, html) in lines {
        input.push_back(html.as_str().into());
        // It only pauses for a sink that runs scripts.
        let _ = tokenizer.feed(&input);
        let mut is_finished = false;
        for token in tokenizer.sink.0.take() {
            let token = match token {
                Token::TagToken(tag) => HtmlToken::Tag(tag),
                Token::CharacterTokens(text) => HtmlToken::Text(text.to_string()),
                Token::CommentToken(_) | Token::DoctypeToken(_) => HtmlToken::Unreadable,
                Token::ParseError(_) | Token::NullCharacterToken | Token::EOFToken => continue,
            };
            is_finished = match &token {
                HtmlToken::Text(text) => text.ends_with('\n'),
                _ => !html.ends_with('\n'),
            };
            let start = unfinished.take().unwrap_or(*line);
            match (tokens.last_mut(), token) {
                (Some((last_line, HtmlToken::Text(last))), HtmlToken::Text(text))
                    if *last_line == start =>
                {
                    *last += &text
                }
                (_, token) => tokens.push((start, token)),
            }
        }
        if !is_finished && !html.trim().is_empty() {
            unfinished.get_or_insert(*line);
        }
    }
    tokens.extend(unfinished.map(|line| (line, HtmlToken::Unreadable)));
    tokens
}
