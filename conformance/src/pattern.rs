//! Patterns for trace ids. `*` matches any sequence of characters, including `/`. Other characters match themselves.

/// True if `pattern` contains `*`.
#[must_use]
pub(crate) fn has_wildcard(pattern: &str) -> bool {
    pattern.contains('*')
}

/// True if `pattern` matches the whole of `id`.
#[must_use]
pub(crate) fn matches(pattern: &str, id: &str) -> bool {
    let mut parts = pattern.split('*');
    let first = parts.next().unwrap_or_default();
    let Some(mut rest) = id.strip_prefix(first) else {
        return false;
    };
    let Some(last) = parts.next_back() else {
        return rest.is_empty();
    };
    // Match each middle part at its first occurrence, which leaves the most text for the remaining parts.
    for part in parts {
        match rest.find(part) {
            Some(at) => rest = &rest[at + part.len()..],
            None => return false,
        }
    }
    rest.ends_with(last)
}

#[cfg(test)]
mod tests {
    use super::matches;

    #[test]
    fn a_pattern_without_a_wildcard_matches_only_itself() {
        assert!(matches("fencing/a", "fencing/a"));
        assert!(!matches("fencing/a", "fencing/ab"));
        assert!(!matches("fencing/ab", "fencing/a"));
    }

    #[test]
    fn a_wildcard_matches_zero_or_more_characters() {
        assert!(matches("fencing/*", "fencing/a/b"));
        assert!(matches("*late*", "late"));
        assert!(matches("*late*refused", "fencing/late-commit-refused"));
        assert!(!matches("*late*refused", "fencing/late-commit"));
    }

    #[test]
    fn the_ends_of_a_pattern_do_not_overlap() {
        assert!(!matches("ab*ba", "aba"));
        assert!(matches("ab*ba", "abba"));
    }
}
