//! Conditions on bounds and settings. `model/causes/README.md` gives the syntax.

use serde_json::Value;

use crate::engine::keys::text;
use crate::registry::matches;

/// True if the values meet all the terms in `terms`. A term about a key without a value is met.
pub(crate) fn meet(terms: &str, value_of: &dyn Fn(&str) -> Option<Value>) -> bool {
    terms.split_whitespace().all(|term| term.split('|').any(|option| meets(option, value_of).unwrap_or(true)))
}

fn meets(term: &str, value_of: &dyn Fn(&str) -> Option<Value>) -> Option<bool> {
    if let Some(term) = term.strip_prefix('!') {
        return meets(term, value_of).map(|met| !met);
    }
    if let Some((key, least)) = term.split_once('>') {
        let number = |key: &str| Some(text(&value_of(key)?).parse::<u64>().ok());
        let least = least.parse().map_or_else(|_| number(least), |least| Some(Some(least)))?;
        return Some(number(key)?.zip(least).is_some_and(|(found, least)| found > least));
    }
    let (key, wanted) = term.split_once('=').map_or((term, None), |(key, wanted)| (key, Some(wanted)));
    let found = text(&value_of(key)?).to_ascii_lowercase();
    Some(found.split(',').any(|item| match wanted.map(str::to_ascii_lowercase) {
        Some(wanted) => matches(&wanted, item),
        None => !matches!(item, "0" | "false" | "none"),
    }))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    #[test]
    fn terms_follow_their_description() {
        let values = json!({"zero": 0, "two": 2, "list": [0, 1], "empty": [], "word": "offset-3", "unset": "none"});
        let meet = |terms| super::meet(terms, &|key| values.get(key).cloned());
        for met in ["", "two list", "!empty", "zero|two", "two>zero", "two>1", "word=offset-*", "absent", "!absent"] {
            assert!(meet(met), "{met}");
        }
        for unmet in ["two zero", "empty|unset", "two>2", "two>unset", "word=offset", "!two"] {
            assert!(!meet(unmet), "{unmet}");
        }
    }
}
