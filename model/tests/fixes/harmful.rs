//! The rules that do harm, and planted bugs. The comparison must find each of them.

use fencepost_bugs::{Bug, Cost};
use fencepost_engine::comparison::Harmful;

use crate::rules::{patch_rule, rules_of};
use crate::{compared, comparison, graph};

/// Each configuration with its change and the start of the expected harm: the costs of our rules, and the planted bugs.
fn entries() -> Vec<[String; 3]> {
    let costs = Cost::all().iter().filter_map(|cost| {
        Some([format!("{}/latest/{}", cost.model, cost.bounds.as_ref()?), cost.rule.clone(), cost.harm.clone()?])
    });
    let text = std::fs::read_to_string("tests/fixes/harmful.txt").expect("the list exists");
    let lines = text.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let fields = |line: &str| line.splitn(3, ' ').map(str::to_owned).collect::<Vec<_>>().try_into();
    costs.chain(lines.map(|line| fields(line).expect("three fields"))).collect()
}

/// True for a rule that no patch and no fixed variant may have.
pub(crate) fn is_unsafe(rule: &str) -> bool {
    Cost::all().iter().any(|cost| cost.rule == rule && cost.is_unsafe)
}

/// True if the table of costs has this harm of one of our fixes.
pub(crate) fn is_recorded(model: &str, rule: &str, harmful: &Harmful) -> bool {
    let harm = harmful.harm.to_string();
    let mut costs = Cost::all().iter().filter(|cost| cost.model == model && cost.rule == rule);
    costs.any(|cost| cost.harm.as_ref().is_some_and(|start| harm.starts_with(start)))
}

#[test]
#[ignore = "runs in the regression run"]
fn each_listed_change_does_its_harm() {
    let mut missed = Vec::new();
    for [name, change, expected] in entries() {
        let result = match change.strip_prefix('+') {
            Some(mutant) => {
                let (design, bounds) = name.rsplit_once('/').expect("a configuration");
                comparison(&name, &graph(&name), &graph(&format!("{design}+{mutant}/{bounds}"))).harms
            }
            None => compared(&name, &format!(":rule.{change}")),
        };
        let mut found: Vec<_> = result.iter().map(ToString::to_string).collect();
        found.extend(result.is_empty().then(|| "is harmless".to_owned()));
        println!("{name} {change} {found:#?}");
        if !found.iter().any(|harm| harm.starts_with(&expected)) {
            missed.push(format!("{name} with {change}: {}", found.join("\n  ")));
        }
    }
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}

#[test]
fn no_patch_and_no_fixed_variant_has_a_harmful_rule() {
    for model in crate::MODELS {
        assert_eq!(rules_of(model, "fixed").iter().find(|rule| is_unsafe(rule)), None);
    }
    for finding in Bug::findings().filter(|one| one.patch.is_some() && one.patch_withdrawn.is_none()) {
        assert!(patch_rule(finding).is_none_or(|rule| !is_unsafe(&rule)), "{}", finding.name);
    }
}

#[test]
fn a_rule_that_loses_records_or_needs_one_that_does_is_unsafe() {
    for cost in Cost::all() {
        let loses = cost.harm.as_deref() == Some("loses a record") || cost.it.contains("lost records");
        assert!(cost.is_unsafe || !loses, "{}", cost.rule);
    }
    let has_unsafe_rule = |finding: &Bug| patch_rule(finding).is_some_and(|rule| is_unsafe(&rule));
    for finding in Bug::findings().filter(|finding| finding.rule.is_some()) {
        let loses = finding.patch_withdrawn.is_some_and(|why| why.contains("lose") || why.contains("Kafka keeps"));
        let needs_unsafe = finding.patch_needs.iter().filter_map(|name| Bug::named(name)).any(has_unsafe_rule);
        assert!(has_unsafe_rule(finding) || !(loses || needs_unsafe), "{}", finding.name);
    }
}

#[test]
fn the_release_is_no_worse_than_itself() {
    let name = "controller/latest/general:brokers=2:replicas=2:down=B:settings=1:crashes=1:lossy=true";
    assert!(compared(name, "").is_empty());
}
