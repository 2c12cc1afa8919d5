//! Tests of `fuzz::workload`.

use std::sync::atomic::AtomicBool;

use fencepost_conformance::implementation::replay_document;
use fencepost_conformance::replayer::Verdict;
use fencepost_conformance::target::Settings;
use fencepost_conformance::testing::fuzz::{Fuzzer, Workload};
use fencepost_conformance::testing::judges::judged;
use fencepost_conformance::testing::protocols::plant_panic;
use fencepost_conformance::testing::subjects::{BuiltIn, Subject as _};

#[test]
fn a_panic_of_the_reference_names_its_seed_and_leaves_a_trace_that_repeats_it() {
    let seed = plant_panic();
    for workload in Workload::ALL {
        let cancelled = AtomicBool::new(false);
        let mut target = BuiltIn.launch().unwrap();
        let mut fuzzer = Fuzzer {
            subject: &BuiltIn,
            hello: target.hello().unwrap(),
            target,
            workload,
            name: "kafka-4.4".to_owned(),
            design: fencepost_fixtures::Design::variant("kafka-4.4"),
            mutant: None,
            accepts_fixed: false,
            cancelled: &cancelled,
        };
        let campaign = fuzzer.run(&mut [0, seed].into_iter()).unwrap();
        assert_eq!((campaign.agreed.len(), campaign.differences.len()), (1, 1), "{workload}");
        let (fault, _) = judged(&fuzzer, &campaign, &[], None).fault.unwrap();
        assert_eq!(fault.message, format!("fencepost's reference panicked at step 2: planted (seed {seed})"));
        let saved = &campaign.differences[0];
        let again = replay_document(&saved.trace, &fuzzer.hello, fuzzer.target.as_mut(), Settings::default());
        assert!(matches!(saved.verdict, Verdict::Broken(_)) && again.verdict == saved.verdict, "{workload}");
    }
}
