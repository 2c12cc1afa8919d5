//! The fixes that have a rule.

use fencepost_bugs::Bug;
use fencepost_engine::keys::text;
use fencepost_registry::config::Question;

use crate::{MODELS, REGISTRY};

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Fix {
    /// `KEY=VALUE`.
    pub(crate) rule: String,
    /// The rules of the fixes that it needs.
    needs: Vec<String>,
    pub(crate) has_finding: bool,
}

/// The value of every rule in a variant, as `KEY=VALUE`.
pub(crate) fn rules_of(model: &str, variant: &str) -> Vec<String> {
    let question = Question { base: format!("{model}/{variant}/general"), ..Question::default() };
    let config = REGISTRY.configure(&question).expect("every model has these bounds");
    config.rules.iter().map(|rule| format!("{}={}", rule.name, text(&rule.value))).collect()
}

fn joined((key, value): (&str, &str)) -> String {
    format!("{key}={value}")
}

/// The rule that does what a finding's patch does.
pub(crate) fn patch_rule(finding: &Bug) -> Option<String> {
    finding.patch_rule.or(finding.rule).map(joined)
}

fn needs(finding: &Bug) -> Vec<String> {
    let needed = finding.patch_needs.iter().flat_map(|patch| {
        let other = Bug::findings().find(|other| other.patch == Some(patch)).expect("a finding has this patch");
        patch_rule(other).into_iter().chain(needs(other))
    });
    needed.collect()
}

impl Fix {
    /// The rules of findings that this model has, and any further rules of its fixed variant.
    pub(crate) fn all(model: &str) -> Vec<Self> {
        let kafka = rules_of(model, "latest");
        let mut fixes = Vec::new();
        for finding in Bug::findings() {
            let own = [finding.rule, finding.patch_rule].into_iter().flatten();
            let known = own.filter(|(key, _)| kafka.iter().any(|rule| rule.starts_with(&format!("{key}="))));
            fixes.extend(known.map(|rule| Self { rule: joined(rule), needs: needs(finding), has_finding: true }));
        }
        for rule in rules_of(model, "fixed") {
            if !kafka.contains(&rule) && fixes.iter().all(|fix| fix.rule != rule) {
                fixes.push(Self { rule, needs: Vec::new(), has_finding: false });
            }
        }
        fixes.sort();
        fixes.dedup();
        fixes
    }

    /// The end of a configuration's name that switches the fix on.
    pub(crate) fn changes(&self) -> String {
        std::iter::once(&self.rule).chain(&self.needs).flat_map(|rule| [":rule.", rule]).collect()
    }
}

#[test]
fn the_rule_of_every_finding_is_compared() {
    for finding in Bug::findings() {
        let (model, Some(rule)) = (finding.protocol, patch_rule(finding)) else { continue };
        assert!(MODELS.contains(&model) && Fix::all(model).iter().any(|fix| fix.rule == rule), "{}", finding.name);
    }
}
