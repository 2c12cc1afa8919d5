//! Conditions on a model's bounds. `fixtures/bugs/findings/README.md` gives the syntax.

use fencepost_engine::keys::ANY_NAME;

/// True if the values meet all the terms in `terms`. A term about a key without a value is met.
pub fn meet(terms: &str, value_of: &dyn Fn(&str) -> Option<String>) -> bool {
    terms.split_whitespace().all(|term| term.split('|').any(|option| meets(option, value_of).unwrap_or(true)))
}

fn meets(term: &str, value_of: &dyn Fn(&str) -> Option<String>) -> Option<bool> {
    if let Some(term) = term.strip_prefix('!') {
        return meets(term, value_of).map(|met| !met);
    }
    if let Some((key, least)) = term.split_once('>') {
        let least: u64 = least.parse().expect("a term compares with a number");
        let found = value_of(key)?;
        return Some(found == ANY_NAME || found.parse().is_ok_and(|found: u64| found > least));
    }
    let (key, wanted) = term.split_once('=').map_or((term, None), |(key, wanted)| (key, Some(wanted)));
    let found = value_of(key)?.to_ascii_lowercase();
    Some(found.split(',').any(|item| wanted.map_or(!matches!(item, "0" | "false" | "none"), |wanted| wanted == item)))
}
