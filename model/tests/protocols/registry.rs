//! The registry's protocols and its conditions on bounds.

use fencepost_classic::Classic;
use fencepost_compaction::Compaction;
use fencepost_consumer::Consumer;
use fencepost_controller::Controller;
use fencepost_engine::parity::compare_path;
use fencepost_engine::protocol::{Catalogue, Configuration};
use fencepost_engine::simulate::random_path;
use fencepost_fencing::Fencing;
use fencepost_gaps::Gaps;
use fencepost_registry::shipped::Shipped;
use fencepost_registry::terms;
use fencepost_replication::Replication;
use fencepost_tiering::Tiering;
use fencepost_tla::{self as tla, Tla, async_isr::AsyncIsr};

fn steps_alike<P: Catalogue>() {
    for Configuration { name, protocol, .. } in P::configurations() {
        for seed in 0..12 {
            assert_eq!(compare_path(&protocol, &random_path(&protocol, seed, 0, 40)), Ok(()), "{name}");
        }
    }
}

fn is_refused<P: Catalogue>() {
    for Configuration { name, protocol, .. } in P::configurations() {
        let result = compare_path(&protocol, &random_path(&protocol, 0, 0, 1));
        assert!(result.is_err_and(|error| error.contains("cannot express")), "{name}");
    }
}

#[test]
fn every_configuration_steps_alike_in_an_actor_model_or_is_refused() {
    let tests: [fn(); _] = [
        steps_alike::<Fencing>,
        steps_alike::<Compaction>,
        is_refused::<Replication>,
        is_refused::<Consumer>,
        steps_alike::<Tla<tla::variants::Replication>>,
        steps_alike::<Tla<AsyncIsr>>,
        steps_alike::<Classic>,
        steps_alike::<Gaps>,
        is_refused::<Controller>,
        steps_alike::<Tiering>,
    ];
    assert_eq!(tests.len(), Shipped::all().len());
    for test in tests {
        test();
    }
}

#[test]
fn terms_follow_their_description() {
    let values = [("zero", "0"), ("two", "2"), ("list", "0,1"), ("word", "Steps"), ("unset", "none"), ("many", "any")];
    let value_of = |key: &str| values.iter().find(|(name, _)| *name == key).map(|(_, value)| (*value).to_owned());
    for met in ["", "two list", "!unset", "zero|two", "two>1", "many>6", "word=steps", "absent", "!absent"] {
        assert!(terms::meet(met, &value_of), "{met}");
    }
    for unmet in ["two zero", "zero|unset", "two>2", "unset>0", "word=step", "!two"] {
        assert!(!terms::meet(unmet, &value_of), "{unmet}");
    }
}
