//! Reads `sasl.jaas.config` as Kafka's `JaasConfig` does, which uses Java's `StreamTokenizer`.

use std::iter::Peekable;
use std::str::Chars;

#[derive(PartialEq)]
enum Token {
    Text(String),
    Equals,
    Semicolon,
}

/// Returns the option `wanted` from a JAAS entry `MODULE FLAG name="value" ...;`. If it repeats, the last value counts.
pub fn option(jaas: &str, wanted: &str) -> Option<String> {
    let tokens = tokens(jaas)?;
    let entry = tokens.split(|token| *token == Token::Semicolon).next()?;
    let mut found = None;
    for option in entry.get(2..)?.chunks(3) {
        let [Token::Text(name), Token::Equals, Token::Text(value)] = option else { return None };
        if name == wanted {
            found = Some(value.clone());
        }
    }
    found
}

/// Returns `None` if a quote is not closed.
fn tokens(mut rest: &str) -> Option<Vec<Token>> {
    let mut tokens = Vec::new();
    loop {
        rest = rest.trim_start_matches(|character| character <= ' ');
        let mut characters = rest.chars();
        let Some(first) = characters.next() else { return Some(tokens) };
        let after = characters.as_str();
        rest = match first {
            '/' if after.starts_with('*') => after[1..].split_once("*/").map_or("", |(_, rest)| rest),
            '/' => after.split_once(['\n', '\r']).map_or("", |(_, rest)| rest),
            '=' | ';' => {
                tokens.push(if first == '=' { Token::Equals } else { Token::Semicolon });
                after
            }
            '"' | '\'' => {
                let mut escaped = false;
                let end = after.find(|character| {
                    let closes = character == first && !escaped;
                    escaped = character == '\\' && !escaped;
                    closes
                })?;
                tokens.push(Token::Text(unescape(&after[..end])));
                &after[end + 1..]
            }
            _ => {
                let end = rest.find(|character| character <= ' ' || "=;/\"'".contains(character)).unwrap_or(rest.len());
                tokens.push(Token::Text(rest[..end].to_owned()));
                &rest[end..]
            }
        };
    }
}

fn unescape(quoted: &str) -> String {
    let mut characters = quoted.chars().peekable();
    let mut text = String::new();
    while let Some(character) = characters.next() {
        text.extend(if character == '\\' { escape(&mut characters) } else { Some(character) });
    }
    text
}

fn escape(characters: &mut Peekable<Chars<'_>>) -> Option<char> {
    Some(match characters.next()? {
        'a' => '\x07',
        'b' => '\x08',
        'f' => '\x0c',
        'n' => '\n',
        'r' => '\r',
        't' => '\t',
        'v' => '\x0b',
        first @ '0'..='7' => {
            let more = std::iter::from_fn(|| characters.next_if(|digit| digit.is_digit(8)));
            let digits: String = std::iter::once(first).chain(more.take(if first <= '3' { 2 } else { 1 })).collect();
            u8::from_str_radix(&digits, 8).ok()?.into()
        }
        other => other,
    })
}
