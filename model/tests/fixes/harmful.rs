//! The rules that do harm, and planted bugs. The comparison must find each of them.

use fencepost_bugs::{Bug, Cost};
use fencepost_engine::comparison::{Avoided, Harmful, Scope};
use fencepost_engine::limits::Limits;

use crate::rules::{patch_rule, rules_of};
use crate::{REGISTRY, compared, comparison, graph};

/// The lines of a list in this folder, each split into `N` fields.
fn rows<const N: usize>(text: &str) -> impl Iterator<Item = [&str; N]> {
    let lines = text.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.map(|line| line.splitn(N, ' ').collect::<Vec<_>>().try_into().expect("all fields"))
}

/// The harms that only `changed` has after the events of its path.
fn harms_along(baseline: &str, changed: &str, path: &str) -> Vec<Harmful> {
    let [before, after] = [baseline, changed].map(|name| REGISTRY.resolve(name).expect("a configuration"));
    let Ok(script) = after.stored_script(&path.parse().expect("a path")) else { return Vec::new() };
    let limits = Limits::default();
    let scope = Scope { along: Some(&script), ..Scope::whole(&limits) };
    let [before, after] = [before, after].map(|instance| instance.graph(&scope).expect("there is no limit"));
    comparison(baseline, &before, &after).harms
}

/// If a path is missing or stale, the test searches the cost's bounds, and prints the line to store.
#[test]
fn each_cost_has_its_harm_on_a_stored_path_or_in_its_bounds() {
    let mut unused: Vec<_> = rows(include_str!("../../data/hunt/cost-paths.txt")).collect();
    let mut problems = Vec::new();
    for cost in Cost::all() {
        let (Some(bounds), Some(harm)) = (&cost.bounds, &cost.harm) else { continue };
        let baseline = format!("{}/latest/{bounds}", cost.model);
        let change = format!(":rule.{}", cost.rule);
        let changed = format!("{baseline}{change}");
        let is_listed = |found: &Harmful| found.to_string().starts_with(harm);
        let stored = unused
            .iter()
            .position(|[name, path]| *name == changed && harms_along(&baseline, name, path).iter().any(is_listed));
        if let Some(index) = stored {
            unused.remove(index);
        } else if let Some(found) = compared(&baseline, &change).into_iter().find(is_listed) {
            // No path shows that the baseline keeps a property in every state, so such a harm can need this search.
            let is_replayed = harms_along(&baseline, &changed, &found.path.to_string()).iter().any(is_listed);
            if is_replayed || found.avoided != Avoided::InTheBounds {
                problems.push(format!("add to model/data/hunt/cost-paths.txt: {changed} {}", found.path));
            }
        } else {
            problems.push(format!("{changed} lacks the harm `{harm}`"));
        }
    }
    problems
        .extend(unused.iter().map(|[name, path]| format!("remove from model/data/hunt/cost-paths.txt: {name} {path}")));
    assert!(problems.is_empty(), "\n{}", problems.join("\n"));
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
fn each_listed_change_does_its_harm() {
    let mut missed = Vec::new();
    for [name, change, expected] in rows(include_str!("harmful.txt")) {
        let result = match change.strip_prefix('+') {
            Some(mutant) => {
                let (design, bounds) = name.rsplit_once('/').expect("a configuration");
                comparison(name, &graph(name), &graph(&format!("{design}+{mutant}/{bounds}"))).harms
            }
            None => compared(name, &format!(":rule.{change}")),
        };
        let mut found: Vec<_> = result.iter().map(ToString::to_string).collect();
        found.extend(result.is_empty().then(|| "is harmless".to_owned()));
        println!("{name} {change} {found:#?}");
        if !found.iter().any(|harm| harm.starts_with(expected)) {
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
