//! Reads the models' sources, to check that handlers and their judges stay apart.

use std::path::Path;

use fencepost_model::registry::Registry;

/// The fields in which each model's observer keeps its history.
const HISTORY: [(&str, &str); 8] = [
    ("fencing", "fetched acknowledged grip"),
    ("compaction", "truth wrong due late ended"),
    ("replication", "committed acked wrong lost rounds unclean beyond last_lost"),
    ("consumer", "view kept seen heard counts warned base faults unclean ended"),
    ("classic", "fetched"),
    ("gaps", "history"),
    ("controller", "told history"),
    ("tiering", "history"),
];

/// The files and folders of the observers and the properties.
const JUDGES: &str = "monitor history faults properties promises violations";
/// Those that set up, schedule or describe a run. Every other file counts as a handler's.
const NEITHER: &str =
    "checker configurations corruptions display enabled events export labels lean outcome setting steps tests";

/// The only code in which a handler's file may name such a field. None of it writes history.
const READS: [(&str, &str); 11] = [
    // An output, and a local value with the same name.
    ("replication/broker.rs", "effect.acked"),
    ("replication/controller.rs", "elected.unclean"),
    // Accessors for the properties and the hashes.
    ("replication/broker.rs", "self.committed.iter()"),
    ("compaction/batch.rs", "self.records, self.due, self.late"),
    ("compaction/cleaner.rs", "truth: &self.truth"),
    // These decide which steps the environment can take.
    ("gaps/cluster.rs", "(&self.history.committed)"),
    ("consumer/cluster.rs", "self.ended == 0"),
    ("consumer/cluster.rs", "self.unclean ||"),
    // The clock.
    ("tiering/", "history.is_expired("),
    // Bounds with the same names.
    ("fencing/", "bounds.grip"),
    ("", "bounds.unclean"),
];

/// Returns each line of code below a model's folder with its file, without comments and unit tests.
fn lines(name: &str) -> Vec<(String, String)> {
    let path = Path::new("core/src/protocols").join(name);
    if let Ok(entries) = path.read_dir() {
        return entries
            .flat_map(|entry| lines(&format!("{name}/{}", entry.expect("an entry").file_name().display())))
            .collect();
    }
    let text = std::fs::read_to_string(path).expect("a source file");
    let code = text.lines().take_while(|line| *line != "mod tests {").filter_map(|line| line.split("//").next());
    code.map(|line| (name.to_owned(), line.to_owned())).collect()
}

fn is_among(file: &str, names: &str) -> bool {
    file.split(['/', '.']).any(|part| names.split(' ').any(|name| name == part))
}

fn is_judge(file: &str) -> bool {
    is_among(file, JUDGES) || file == "controller/cluster.rs"
}

#[test]
fn every_model_of_kafka_lists_its_history() {
    let shipped = Registry::shipped().protocols.into_iter().map(|entry| entry.name);
    assert!(shipped.filter(|name| !name.starts_with("tla-")).eq(HISTORY.map(|(model, _)| model)));
}

#[test]
fn no_handler_touches_the_history() {
    let mut found = Vec::new();
    for (model, fields) in HISTORY {
        for (file, line) in lines(model).into_iter().filter(|(file, _)| !is_judge(file) && !is_among(file, NEITHER)) {
            let reads = READS.iter().filter(|(own, _)| file.starts_with(own));
            let rest = reads.fold(line.clone(), |rest, (_, read)| rest.replace(read, ""));
            let mut members = rest
                .split('.')
                .skip(1)
                .filter_map(|part| part.split(|c: char| !c.is_alphanumeric() && c != '_').next());
            if members.any(|member| is_among(member, fields)) {
                found.push(format!("{file}: {}", line.trim()));
            }
        }
    }
    assert!(found.is_empty(), "derive this in the observer: {found:#?}");
}

#[test]
fn no_observer_or_property_reads_a_mutant() {
    let judging = HISTORY.into_iter().flat_map(|(model, _)| lines(model)).filter(|(file, _)| is_judge(file));
    let found: Vec<_> =
        judging.filter(|(_, line)| line.to_lowercase().contains("mutant") || line.contains("bugs.")).collect();
    assert!(found.is_empty(), "{found:#?}");
}

/// A released setting has only the first of a release's bugs.
#[test]
fn a_handler_of_a_model_with_several_bugs_asks_their_set() {
    let all = ["replication", "compaction", "controller", "tiering"].into_iter().flat_map(lines);
    let asks_one = |file: &str, line: &str| {
        ["mutant ==", "mutant !=", "mutant {"].iter().any(|text| line.contains(text))
            || file.starts_with("replication") && line.contains("setting.has(")
    };
    let found: Vec<_> = all.filter(|(file, line)| !is_among(file, NEITHER) && asks_one(file, line)).collect();
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn every_shipped_property_is_declared_for_the_caches() {
    for subject in Registry::shipped().protocols.iter().flat_map(|entry| &entry.subjects) {
        let obstacle = subject.state_space().and_then(|space| space.symbolic_obstacle()).unwrap_or_default();
        assert!(!obstacle.contains("declared_properties"), "{}: {obstacle}", subject.name());
    }
}
