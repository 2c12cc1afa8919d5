//! Patterns on the events of a path. `fixtures/bugs/limits/README.md` gives the syntax.

/// The names of the events in a path's initial state, and then in each step.
pub(crate) type Steps = [Vec<String>];

/// A list of patterns, one of which must match.
pub(crate) struct Trigger<'a, S>(pub(crate) &'a [S]);

impl<'a, S: AsRef<str>> Trigger<'a, S> {
    pub(crate) fn is_on(&self, path: &Steps) -> bool {
        self.matches(|sequence| {
            let mut rest = path.iter();
            sequence.split('<').all(|wanted| {
                rest.any(|step| fits(wanted, &|name, is_wanted| step.iter().any(|event| event == name) == is_wanted))
            })
        })
    }

    /// False if every pattern needs one of these events.
    pub(crate) fn is_possible_without(&self, events: &[&str]) -> bool {
        let is_possible = |name: &str, is_wanted: bool| !is_wanted || !events.contains(&name);
        self.matches(|sequence| sequence.split('<').all(|wanted| fits(wanted, &is_possible)))
    }

    #[cfg(test)]
    pub(super) fn names(&self) -> impl Iterator<Item = &'a str> + use<'a, S> {
        let names = self.0.iter().flat_map(|pattern| pattern.as_ref().split([',', '<', '+', '|'])).map(str::trim);
        names.map(|name| name.trim_prefix('!'))
    }

    fn matches(&self, has_sequence: impl Fn(&'a str) -> bool) -> bool {
        self.0.iter().any(|pattern| pattern.as_ref().split(',').all(&has_sequence))
    }
}

/// Evaluates the pattern of one step. `test` receives a name, and false if it is negated.
fn fits(pattern: &str, test: &dyn Fn(&str, bool) -> bool) -> bool {
    let is_met = |name: &str| name.strip_prefix('!').map_or_else(|| test(name, true), |name| test(name, false));
    pattern.split('+').all(|options| options.split('|').map(str::trim).any(is_met))
}

#[cfg(test)]
mod tests {
    use super::Trigger;

    #[test]
    fn patterns_follow_their_description() {
        let path = ["", "A B", "C", "A"].map(|step| step.split_whitespace().map(str::to_owned).collect());
        for pattern in ["A", "X|C", "A + B", "B < C < A", "A < A", "C, B", "C < A + !B", "X|A + B < C"] {
            assert!(Trigger(&[pattern]).is_on(&path), "{pattern}");
        }
        for pattern in ["", "X", "A + C", "C < B", "B < B", "A < A < A", "A, X", "B + !A", "a"] {
            assert!(!Trigger(&[pattern]).is_on(&path), "{pattern}");
        }
        assert!(Trigger(&["X", "C"]).is_on(&path) && !Trigger::<&str>(&[]).is_on(&path));
    }

    #[test]
    fn a_pattern_is_impossible_only_if_it_needs_a_missing_event() {
        for (pattern, is_possible) in [("A < B", false), ("A|B", true), ("A + !B", true), ("A, B", false)] {
            assert_eq!(Trigger(&[pattern]).is_possible_without(&["B"]), is_possible, "{pattern}");
        }
    }
}
