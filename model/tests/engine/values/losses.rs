//! The losses that settings permit.

use fencepost_bugs::KafkaRelease;
use fencepost_model::testing::settings::{KINDS, Settings};
use proptest::prelude::*;

/// Each setting's lines, from the safest to the least safe. An empty line leaves the setting out.
const LINES: [[&str; 3]; 5] = [
    ["acks=all", "", "acks=1"],
    ["default.replication.factor=3", "", "default.replication.factor=1"],
    ["unclean.leader.election.enable=false", "", "unclean.leader.election.enable=true"],
    ["min.insync.replicas=2", "", "min.insync.replicas=1"],
    ["eligible.leader.replicas.version=1", "", "eligible.leader.replicas.version=0"],
];

fn listed(head: &str, levels: [usize; 5], release: KafkaRelease) -> Vec<&'static str> {
    let mut settings = Settings::default();
    let lines = LINES.iter().zip(levels).map(|(lines, level)| lines[level]);
    let mut lines: Vec<_> = lines.collect();
    // Kafka ignores a feature in a node's file.
    let feature = format!("metadata.version=3.3\n{}", lines.pop().expect("a line"));
    settings.read("features", feature.as_bytes()).expect("a valid file");
    let text = format!("{head}\nnum.io.threads=8\n{}", lines.join("\n"));
    settings.read("file", text.as_bytes()).expect("a valid file");
    settings.losses(release, release).permitted.iter().map(|loss| loss.setting).collect()
}

proptest! {
    #[test]
    fn a_less_safe_setting_never_shortens_the_list(
        levels in prop::array::uniform5(0..3usize),
        changed in 0..5usize,
        head in prop::sample::select(vec!["", "node.id=1", "process.roles=broker", "process.roles=controller"]),
        release in prop::sample::select(vec!["0.10.2", "2.8", "3.9.1", "4.0", "4.4"]),
    ) {
        let release = KafkaRelease::named(release).expect("a release");
        let before = listed(head, levels, release);
        for level in levels[changed]..3 {
            let mut worse = levels;
            worse[changed] = level;
            let after = listed(head, worse, release);
            prop_assert!(before.iter().all(|setting| after.contains(setting)), "{before:?} became {after:?}");
            let setting = KINDS[changed].condition.split(' ').next().expect("a name");
            prop_assert!(level < 2 || after.contains(&setting), "{setting} is not in {after:?}");
        }
    }
}
