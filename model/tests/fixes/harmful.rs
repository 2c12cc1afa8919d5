//! The rules that do harm, and planted bugs. The comparison must find each of them.

use fencepost_bugs::Bug;
use fencepost_engine::comparison::Harmful;

use crate::rules::{patch_rule, rules_of};
use crate::{compared, comparison, graph};

fn entries() -> Vec<[String; 4]> {
    let text = std::fs::read_to_string("tests/fixes/harmful.txt").expect("the list exists");
    let lines = text.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let fields = |line: &str| line.splitn(4, ' ').map(str::to_owned).collect::<Vec<_>>().try_into();
    lines.map(|line| fields(line).expect("four fields")).collect()
}

fn is_listed(wanted: &str, model: &str, rule: &str) -> bool {
    entries().iter().any(|[kind, name, own, _]| kind == wanted && name.starts_with(model) && own == rule)
}

/// True for a rule that no patch may have.
pub(crate) fn has_a_cost(model: &str, rule: &str) -> bool {
    is_listed("harmful", model, rule) || is_listed("released", model, rule)
}

/// True if the list gives a reason for this harm of one of our fixes.
pub(crate) fn is_recorded(model: &str, rule: &str, harmful: &Harmful) -> bool {
    let harm = harmful.harm.to_string();
    entries().iter().any(|[kind, name, own, start]| {
        ["traded", "hunted"].contains(&kind.as_str())
            && name.starts_with(model)
            && own == rule
            && harm.starts_with(start)
    })
}

#[test]
fn each_listed_change_does_its_harm() {
    let mut missed = Vec::new();
    for [_, name, change, expected] in entries().into_iter().filter(|[kind, ..]| kind != "hunted") {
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
        assert_eq!(rules_of(model, "fixed").iter().find(|rule| is_listed("harmful", model, rule)), None);
    }
    for finding in Bug::findings().filter(|one| one.patch.is_some() && one.patch_withdrawn.is_none()) {
        assert!(patch_rule(finding).is_none_or(|rule| !has_a_cost(finding.protocol, &rule)), "{}", finding.name);
    }
}

#[test]
fn the_release_is_no_worse_than_itself() {
    let name = "controller/latest/general:brokers=2:replicas=2:down=B:settings=1:crashes=1:lossy=true";
    assert!(compared(name, "").is_empty());
}
