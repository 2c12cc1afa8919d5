//! Checks that the mutants in log selection and in finishing a round have an observable effect
//! (docs/protocols/compaction.md 5.1).

use fencepost_reference::storage::fs::{FileSystem, read_all};
use fencepost_reference::storage::log_config::LogConfig;
use fencepost_reference::storage::mutant::Mutant;
use fencepost_reference::storage::names::{Millis, Offset};
use fencepost_reference::storage::rules::Rules;
use fencepost_reference::storage::segment_files::FileKind;

use super::support::{Driven, config};

fn with(mutant: Option<Mutant>) -> Driven {
    Driven::new(mutant.into_iter().fold(Rules::kafka_4_4(), Rules::with), 100)
}

fn write_checkpoint(driven: &Driven, offset: i64) {
    let path = std::path::Path::new("/logs/cleaner-offset-checkpoint");
    driven.fs.create(path).expect("created");
    driven.fs.append(path, format!("0\n1\nt 0 {offset}\n").as_bytes()).expect("written");
}

/// Runs the scenario of the mutant `scenario` with `mutant` enabled, and describes the result.
fn seen(scenario: Mutant, mutant: Option<Mutant>) -> String {
    let mut driven = with(mutant);
    driven.put("a", Some("1"));
    match scenario {
        Mutant::CleansAboveHighWatermark => {
            driven.partition.roll().expect("rolled");
            format!("{}", driven.round().is_some())
        }
        Mutant::BoundBelowFirstDirty => {
            // The first dirty offset is in the active segment, above the last stable offset (KAFKA-9826).
            driven.settle();
            driven.put("b", Some("1"));
            driven.settle();
            driven.put("c", Some("1"));
            write_checkpoint(&driven, 2);
            driven.partition.set_high_watermark(Offset(1));
            let chosen = fencepost_reference::storage::cleaner_manager::log_to_clean(
                driven.partition.log(),
                driven.partition.first_dirty().expect("read"),
                driven.partition.now(),
            );
            format!("{:?}", chosen.expect("chosen").upper_bound)
        }
        Mutant::CheckpointNotReset => {
            driven.settle();
            write_checkpoint(&driven, 99);
            format!("{:?}", driven.round().map(|round| round.chosen.first_dirty))
        }
        Mutant::CorrectedCheckpointNotWritten => {
            driven.partition.set_config(LogConfig { min_cleanable_dirty_ratio: 1.0, ..config() });
            write_checkpoint(&driven, 99);
            let _ = driven.round();
            let bytes = read_all(&*driven.fs, std::path::Path::new("/logs/cleaner-offset-checkpoint"));
            format!("{:?}", bytes.expect("read"))
        }
        Mutant::UncleanableNotMarked => {
            driven.settle();
            let path = driven.partition.log().segments().next().expect("a segment").path(FileKind::Log);
            driven.fs.damage(&path, |bytes| bytes[16] = 9);
            let _ = driven.partition.clean();
            format!("{}", driven.partition.clean().is_ok_and(|round| round.is_some()))
        }
        Mutant::MaxCompactionLagIgnored => {
            let lazy = LogConfig { min_cleanable_dirty_ratio: 1.0, max_compaction_lag_ms: Millis(1000), ..config() };
            driven.partition.set_config(lazy);
            driven.settle();
            driven.clock(9000);
            format!("{}", driven.round().is_some())
        }
        other => panic!("no scenario for the mutant {other}"),
    }
}

#[test]
fn each_mutant_in_selecting_a_log_or_finishing_a_round_is_observable() {
    for mutant in [
        Mutant::CleansAboveHighWatermark,
        Mutant::BoundBelowFirstDirty,
        Mutant::CheckpointNotReset,
        Mutant::CorrectedCheckpointNotWritten,
        Mutant::UncleanableNotMarked,
        Mutant::MaxCompactionLagIgnored,
    ] {
        assert_ne!(seen(mutant, None), seen(mutant, Some(mutant)), "{mutant}");
    }
}
