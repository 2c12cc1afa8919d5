//! Patterns on the events of a path. `fixtures/bugs/limits/README.md` gives the syntax.

/// The names of the events in a path's initial state, and then in each step.
pub(crate) type Steps = [Vec<String>];

/// A list of patterns, one of which must match.
pub struct Trigger<'a, S>(pub &'a [S]);

impl<'a, S: AsRef<str>> Trigger<'a, S> {
    pub fn is_on(&self, path: &Steps) -> bool {
        self.matches(|sequence| {
            let mut rest = path.iter();
            sequence.split('<').all(|wanted| {
                rest.any(|step| fits(wanted, &|name, is_wanted| step.iter().any(|event| event == name) == is_wanted))
            })
        })
    }

    /// False if every pattern needs one of these events.
    pub fn is_possible_without(&self, events: &[&str]) -> bool {
        let is_possible = |name: &str, is_wanted: bool| !is_wanted || !events.contains(&name);
        self.matches(|sequence| sequence.split('<').all(|wanted| fits(wanted, &is_possible)))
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
