//! The report of `findings --json`. `docs/reference/reports.md` describes its keys.

use fencepost_bugs::history::release_table;
use fencepost_bugs::{Bug, Status};
use serde_json::{Value, json};

use super::text::{by_feature, undecided};
use super::{Assessment, Entry, Given, Group, ReleaseSource};
use crate::bugs::runs;

pub(crate) fn report(assessments: &[Assessment], given: &Given) -> String {
    let files: Vec<_> =
        given.settings.files.iter().map(|(file, read_as)| json!({"file": file, "read_as": read_as})).collect();
    let releases: Vec<_> = assessments.iter().map(release).collect();
    let source = match &given.release_source {
        ReleaseSource::Flag => "--release",
        ReleaseSource::File(place) => place,
        ReleaseSource::Assumed => "assumed",
    };
    let mut report = json!({
        "releases": releases, "files": files, "ignored_keys": given.settings.ignored, "exit_code": 0,
        "has_topics": given.settings.has_topics(), "warnings": given.settings.warnings,
        "unread": given.settings.unread, "release_source": source, "version": env!("CARGO_PKG_VERSION"),
    });
    if let [old, new] = assessments {
        let names = |entries: Vec<&Entry>| entries.iter().map(|entry| entry.bug.name).collect::<Vec<_>>();
        let groups = by_feature(new.only_here(old), old.release).into_iter();
        report["change"] = json!({
            "fixed": names(old.only_here(new).collect()),
            "gained": names(new.only_here(old).collect()),
            "unknown": names(undecided(old, new).collect()),
            "gained_by_feature": groups.map(|(with, all)| json!({"feature": with, "names": names(all)})).collect::<Value>(),
        });
    }
    format!("{report:#}\n")
}

pub(crate) fn failure(error: &str, exit_code: u8) -> String {
    format!(
        "{:#}\n",
        json!({"releases": [], "error": error, "exit_code": exit_code, "version": env!("CARGO_PKG_VERSION")})
    )
}

fn release(assessment: &Assessment) -> Value {
    let entries = |group: Group| -> Vec<_> {
        let entries = assessment.entries.iter().filter(|one| !one.is_absent() && one.group() == group);
        entries.map(|one| entry(one, assessment)).collect()
    };
    let absent = assessment.entries.iter().filter(|one| one.is_absent() && one.finding().is_some());
    let unchecked = assessment.unchecked_fixes();
    let assumptions: Vec<_> =
        assessment.assumptions().iter().map(|(protocol, text)| format!("{protocol}: {text}")).collect();
    json!({
        "release": assessment.release.to_string(),
        "later_patches": assessment.later_patches.iter().map(ToString::to_string).collect::<Value>(),
        "permitted_losses": assessment.losses.permitted,
        "unknown_settings": assessment.losses.unknown,
        "findings": entries(Group::Findings),
        "fixed_later": entries(Group::FixedLater),
        "unfixed": entries(Group::Unfixed),
        "known_limits": entries(Group::Limits),
        "unchecked_fixes": unchecked.map(|one| json!({"name": one.bug.name, "returns_if": one.returns.unknown})).collect::<Value>(),
        "partly_fixed": assessment.partial_fixes().map(|(one, case)| json!({"name": one.bug.name, "uncovered": case})).collect::<Value>(),
        "absent": absent.map(|one| json!({"finding": one.bug.name, "reason": one.presence.grounds()})).collect::<Value>(),
        "not_modelled": assessment.not_modelled(),
        "assumptions": assumptions,
    })
}

fn entry(entry: &Entry, assessment: &Assessment) -> Value {
    let mut keys = match entry.bug.status {
        Status::Past => json!({
            "protocol": entry.bug.protocol, "since": entry.bug.since.to_string(), "unconfirmed": entry.bug.unconfirmed, "advice": entry.bug.advice,
            "uncovered": entry.bug.uncovered,
            "fixed_in": entry.bug.fixed_in.iter().map(ToString::to_string).collect::<Vec<_>>(),
            "returns_if": entry.returns.met.first().copied().or(entry.bug.return_conditions().next()),
            "return_conditions": entry.bug.return_conditions().collect::<Value>(), "returned_by": entry.returns.values,
            "show": assessment.counterexample(entry.bug),
        }),
        Status::Finding => finding(entry.bug),
        Status::Limit => json!({"protocol": entry.bug.protocol, "advice": entry.bug.advice, "show": entry.bug.name}),
    };
    let status = match entry.ruled_out {
        Some(_) => "ruled-out",
        None if entry.applies() => "applies",
        None => "no-evidence",
    };
    for (key, value) in [
        ("name", json!(entry.bug.name)),
        ("title", json!(entry.bug.title)),
        ("impact", json!(entry.bug.impact)),
        ("harm", json!(entry.bug.harm)),
        ("status", json!(status)),
        ("presence", json!(entry.presence.word())),
        ("grounds", json!(entry.presence.grounds())),
        ("evidence", entry.presence.evidence().iter().map(|one| one.id()).collect()),
        ("ruled_out_by", json!(entry.ruled_out)),
        ("settings", json!(entry.checks)),
    ] {
        keys[key] = value;
    }
    keys
}

fn finding(finding: &Bug) -> Value {
    let workaround = |works| -> Vec<_> {
        runs(finding.name).filter(|(_, run)| run.workaround == Some(works)).map(|(ran, _)| ran.to_string()).collect()
    };
    json!({
        "protocol": finding.protocol, "alias": finding.alias, "page": finding.page(), "in_client": finding.client,
        "conditions": finding.conditions, "cause": finding.cause, "workaround": finding.workaround, "fix": finding.fix,
        "fix_warning": finding.patch_withdrawn, "patch_review": finding.patch_review, "related": finding.related,
        "workaround_worked_on": workaround(true), "workaround_failed_on": workaround(false),
        "workaround_sets_up": finding.workaround_sets_up, "symptom": finding.actual, "symptoms": finding.symptoms,
        "kind": finding.kind, "likelihood": finding.likelihood, "takes": finding.takes,
        "root_cause": finding.root_cause, "same_cause_as": finding.same_cause_as,
        "upstream": finding.at_apache(), "searched": release_table().last_read.date, "jira": finding.tickets().next(),
        "changes": finding.changes, "fixed_in": finding.fixed_in.iter().map(ToString::to_string).collect::<Value>(),
    })
}
