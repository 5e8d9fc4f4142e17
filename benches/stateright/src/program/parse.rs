//! Reads a program. With its own reader, the model also checks Fencelab's conditions and loops.

use super::{
    Comparison, Condition, GOALS, Goal, Instruction, Program, Reply, STORES, Value, Write,
    store::{Policy, Settings},
};
use std::{cmp::Ordering, str::FromStr};

/// Where `stop` jumps to: behind every instruction.
const END: usize = usize::MAX;
/// Where `break` jumps to, until the end of its loop is known.
const BREAK: usize = END - 1;

impl FromStr for Program {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let lines = text.lines().filter_map(|line| line.split('#').next());
        let lines: Vec<&str> = lines.filter(|line| !line.trim().is_empty()).collect();
        let mut reader = Reader::default();
        for node in nodes(&lines) {
            reader.declare(&node).ok_or_else(|| format!("the model can't read {node:?}"))?;
        }
        Ok(Self { judges_harm: reader.program.goals.is_empty(), ..reader.program })
    }
}

/// A line, and what follows its colon or is indented below it.
#[derive(Debug)]
struct Node<'a> {
    words: Vec<&'a str>,
    body: Vec<Node<'a>>,
}

fn nodes<'a>(mut lines: &[&'a str]) -> Vec<Node<'a>> {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let mut all = Vec::new();
    while let [line, rest @ ..] = lines {
        let below;
        (below, lines) =
            rest.split_at(rest.iter().take_while(|it| indent(it) > indent(line)).count());
        let (head, tail) = line.split_once(':').unwrap_or((line, ""));
        let body = if tail.trim().is_empty() { nodes(below) } else { nodes(&[tail]) };
        all.push(Node { words: head.split_whitespace().collect(), body });
    }
    all
}

#[derive(Default)]
struct Reader<'a> {
    program: Program,
    stores: Vec<&'a str>,
    texts: Vec<&'a str>,
}

impl<'a> Reader<'a> {
    fn declare(&mut self, node: &Node<'a>) -> Option<()> {
        match node.words[..] {
            ["lock", _, "lease", _] => {}
            ["lock", _, "tokens", "sequence", "from", _, "unlogged"] => {
                self.program.unlogged = true
            }
            ["store", name, ref settings @ ..] if self.stores.len() < STORES => {
                let settings = self.settings(settings)?;
                self.stores.push(name);
                self.program.stores.push(settings);
            }
            ["worker", ref names @ ..] => {
                let mut code = Vec::new();
                self.block(&node.body, &mut code)?;
                self.program.workers.extend(vec![code; names.len()]);
            }
            [when @ ("always" | "finally"), store, sign, number]
                if self.program.goals.len() < GOALS.len() =>
            {
                let (store, comparison) = (self.store(&[store])?, comparison(sign, number)?);
                self.program.goals.push(Goal { always: when == "always", store, comparison });
            }
            _ => return None,
        }
        Some(())
    }

    fn settings(&mut self, words: &[&'a str]) -> Option<Settings> {
        Some(match words {
            [] => Settings::default(),
            ["=", value, rest @ ..] => {
                Settings { start: self.value(value)?, ..self.settings(rest)? }
            }
            [rest @ .., "watermark", "volatile"] => {
                Settings { volatile: true, ..self.settings(rest)? }
            }
            [rest @ .., "keeps", _] => Settings { keeps_lock: true, ..self.settings(rest)? },
            ["accepts", rule @ ..] => {
                Settings { policy: policy(&rule.join(" "))?, ..Settings::default() }
            }
            _ => return None,
        })
    }

    fn block(&mut self, nodes: &[Node<'a>], code: &mut Vec<Instruction>) -> Option<()> {
        let mut nodes = nodes.iter().peekable();
        while let Some(node) = nodes.next() {
            let start = code.len();
            match &node.words[..] {
                ["if", words @ ..] => {
                    code.push(Instruction::Jump(END));
                    self.block(&node.body, code)?;
                    let skip = code.len();
                    code.push(Instruction::Jump(END));
                    if let Some(other) = nodes.next_if(|it| it.words == ["else"]) {
                        self.block(&other.body, code)?;
                    }
                    code[start] = Instruction::Unless(condition(words)?, skip + 1);
                    code[skip] = Instruction::Jump(code.len());
                }
                ["repeat", times] => {
                    (0..times.parse::<u8>().ok()?)
                        .try_for_each(|_| self.block(&node.body, code))?;
                    let end = code.len();
                    for instruction in &mut code[start..] {
                        if let Instruction::Jump(to @ BREAK) = instruction {
                            *to = end;
                        }
                    }
                }
                ["work", _] | ["work", _, "renewing", "every", _] => {
                    code.extend([Instruction::StartJob, Instruction::EndJob]);
                }
                words => code.push(self.instruction(words)?),
            }
        }
        Some(())
    }

    fn instruction(&mut self, words: &[&'a str]) -> Option<Instruction> {
        Some(match words {
            ["acquire"] => Instruction::Acquire,
            ["try", "acquire"] => Instruction::TryAcquire,
            ["check" | "renew"] => Instruction::Check,
            ["release"] => Instruction::Release,
            ["retry"] => Instruction::Retry,
            ["stop"] => Instruction::Jump(END),
            ["break"] => Instruction::Jump(BREAK),
            ["raise", store @ ..] => Instruction::Raise(self.store(store)?),
            ["read", store @ .., "fenced"] => {
                Instruction::Read { store: self.store(store)?, fenced: true }
            }
            ["read", store @ ..] => Instruction::Read { store: self.store(store)?, fenced: false },
            ["write", value, options @ ..] => Instruction::Write(self.write(value, options)?),
            _ => return None,
        })
    }

    fn write(&mut self, value: &'a str, options: &[&'a str]) -> Option<Write> {
        let (adds, value) = (!value.starts_with('"'), self.value(value)?);
        let mut write = Write { value, adds, operation: 1, ..Write::default() };
        for option in options.chunks(2) {
            match *option {
                ["to", store] => write.store = self.store(&[store])?.try_into().ok()?,
                ["from", "read"] => write.from_read = true,
                ["min", min] => write.min = Some(min.parse().ok()?),
                ["operation", number] => write.operation = number.parse().ok()?,
                ["key", key] => write.key = Some(self.value(key)?),
                _ => return None,
            }
        }
        Some(write)
    }

    /// The store with this name. Without a name, the first one.
    fn store(&self, name: &[&str]) -> Option<usize> {
        self.stores.iter().position(|it| name.is_empty() || name == [*it])
    }

    fn value(&mut self, word: &'a str) -> Option<Value> {
        if let Ok(number) = word.trim_matches('"').parse() {
            return Some(Value::Number(number));
        }
        if !self.texts.contains(&word) {
            self.texts.push(word);
        }
        Some(Value::Text(self.texts.iter().position(|it| *it == word)?.try_into().ok()?))
    }
}

fn policy(rule: &str) -> Option<Policy> {
    Some(match rule {
        "any" => Policy::Any,
        "token > seen" => Policy::Greater,
        "token >= seen" => Policy::GreaterOrEqual,
        "token + operation > seen" => Policy::Operation,
        "token >= seen + key" => Policy::Keyed,
        "key once" => Policy::KeyOnce,
        "token = holder" => Policy::Holder,
        "version = read" => Policy::Version,
        "content = read" => Policy::Content,
        "absent" => Policy::Absent,
        _ => return None,
    })
}

fn condition(words: &[&str]) -> Option<Condition> {
    Some(match words {
        ["granted"] => Condition::Reply(Reply::Granted),
        ["denied"] => Condition::Reply(Reply::Denied),
        ["accepted"] => Condition::Reply(Reply::Accepted),
        ["rejected"] => Condition::Reply(Reply::Rejected),
        ["unanswered"] => Condition::Reply(Reply::Unanswered),
        ["empty"] => Condition::Empty,
        ["value", sign, number] => Condition::Value(comparison(sign, number)?),
        _ => return None,
    })
}

fn comparison(sign: &str, number: &str) -> Option<Comparison> {
    let test = match sign {
        "=" => Ordering::is_eq,
        "!=" => Ordering::is_ne,
        "<" => Ordering::is_lt,
        "<=" => Ordering::is_le,
        ">" => Ordering::is_gt,
        ">=" => Ordering::is_ge,
        _ => return None,
    };
    Some(Comparison(test, number.parse().ok()?))
}
