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

#[cfg(test)]
mod tests {
    #[test]
    fn terms_follow_their_description() {
        let values =
            [("zero", "0"), ("two", "2"), ("list", "0,1"), ("word", "Steps"), ("unset", "none"), ("many", "any")];
        let value_of = |key: &str| values.iter().find(|(name, _)| *name == key).map(|(_, value)| (*value).to_owned());
        for met in ["", "two list", "!unset", "zero|two", "two>1", "many>6", "word=steps", "absent", "!absent"] {
            assert!(super::meet(met, &value_of), "{met}");
        }
        for unmet in ["two zero", "zero|unset", "two>2", "unset>0", "word=step", "!two"] {
            assert!(!super::meet(unmet, &value_of), "{unmet}");
        }
    }
}
