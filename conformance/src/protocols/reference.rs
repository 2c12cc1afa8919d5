//! The reference as an implementation of all four protocols.

use fencepost_fixtures::Protocol;
use fencepost_fixtures::compaction::Compaction;
use fencepost_fixtures::consumer::Consumer;
use fencepost_fixtures::fencing::Fencing;
use fencepost_fixtures::open::{self, Terms};
use fencepost_fixtures::replication::Replication;

use super::adapter::{self, Adapter};
use super::panics::contain;
use super::{compaction, consumer, fencing, replication};
use crate::targets::implementation::{Implementation, Launcher, OpenTarget};
use crate::targets::versions::{Borrowed, Narrowed};
use crate::targets::{Action, Answered, Decision, Fault, Hello, Input, Question, Ready, Reply, Reset, Target, v0};

/// Runs an [`Adapter`] as a target. A panic becomes a fault, after which the target needs a reset.
#[derive(Debug)]
pub(crate) struct Hosted<A>(Option<A>);

impl<A> Default for Hosted<A> {
    fn default() -> Self {
        Self(None)
    }
}

impl<V: Terms, A: Adapter<V>> Target<V> for Hosted<A> {
    fn hello(&mut self) -> Result<v0::Hello, Fault> {
        Ok(adapter::hello(&[V::PROTOCOL], A::FIRST_EPOCH).released())
    }

    fn reset(&mut self, reset: &Reset<'_, V>) -> Result<Ready, Fault> {
        self.0 = None;
        match contain(None, || A::start(reset.configure, reset.settings))? {
            Ok((started, prepared)) => {
                self.0 = Some(started);
                Ok(Ready::Ok(prepared))
            }
            Err(reason) => reason.skip(Ready::Skipped),
        }
    }

    fn step(&mut self, input: &Input<'_, V>) -> Result<Reply<V>, Fault> {
        let system = self.0.as_mut().ok_or_else(|| Fault::broken("a step came before the first reset"))?;
        contain(Some(input.at), || perform(system, input)).inspect_err(|_| self.0 = None)?
    }

    fn call(&mut self, question: &Question<'_, V>) -> Result<Decision<V>, Fault> {
        contain(None, || A::decide(question))?.or_else(|reason| reason.skip(Decision::Skipped))
    }
}

fn perform<V: Terms>(system: &mut impl Adapter<V>, input: &Input<'_, V>) -> Result<Reply<V>, Fault> {
    #[cfg(test)]
    assert!(
        input.at.step != 2 || !input.trace.to_string().ends_with(&super::panics::PANICKING_SEED.to_string()),
        "planted"
    );
    let mut reply = match input.action {
        Action::Observe => Reply::new(Answered::Nothing),
        Action::Setup(operation) => system.setup(operation)?,
        Action::Operation(operation) => system.step(operation, input)?,
    };
    if input.observe {
        reply.state = Some(system.observe(input.broker)?);
    }
    Ok(reply)
}

/// Defines the public target type for an [`Adapter`]. It has the released vocabulary.
macro_rules! reference_target {
    ($name:ident, $protocol:ident, $adapter:ty) => {
        #[doc = concat!("The reference as an in-process target for [`", stringify!($protocol), "`] traces.")]
        #[derive(Debug, Default)]
        pub struct $name {
            pub(crate) hosted: Hosted<$adapter>,
        }

        impl $name {
            /// Creates the target.
            #[must_use]
            pub fn new() -> Self {
                Self::default()
            }
        }

        impl Target<$protocol> for $name {
            fn hello(&mut self) -> Result<v0::Hello, Fault> {
                self.hosted.hello()
            }

            fn reset(&mut self, reset: &Reset<'_, $protocol>) -> Result<Ready, Fault> {
                Narrowed(&mut self.hosted).reset(reset)
            }

            fn step(&mut self, input: &Input<'_, $protocol>) -> Result<Reply<$protocol>, Fault> {
                Narrowed(&mut self.hosted).step(input)
            }

            fn call(&mut self, question: &Question<'_, $protocol>) -> Result<Decision<$protocol>, Fault> {
                Narrowed(&mut self.hosted).call(question)
            }

            fn plays_designs(&self) -> bool {
                true
            }
        }
    };
}

reference_target!(ReferenceTarget, Fencing, fencing::adapter::System);
reference_target!(ReferenceLog, Compaction, compaction::adapter::System);
reference_target!(ReferenceCluster, Replication, replication::adapter::Cluster);
reference_target!(ReferenceConsumer, Consumer, consumer::adapter::Cluster);

/// The reference implementation, with one target per protocol.
#[derive(Debug, Default)]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct Reference {
    /// The group coordinator, for fencing traces.
    pub coordinator: ReferenceTarget,
    /// The log and its cleaner, for compaction traces.
    pub log: ReferenceLog,
    /// The brokers and the controller, for replication traces.
    pub cluster: ReferenceCluster,
    /// The consumer and the brokers that it reads from, for consumer traces.
    pub client: ReferenceConsumer,
}

impl Implementation for Reference {
    fn hello(&mut self) -> Result<v0::Hello, Fault> {
        Ok(self.open_hello()?.released())
    }

    fn open_hello(&mut self) -> Result<Hello, Fault> {
        Ok(adapter::hello(&Protocol::ALL, fencing::adapter::System::FIRST_EPOCH))
    }

    fn fencing(&mut self) -> Option<&mut dyn Target<Fencing>> {
        Some(&mut self.coordinator)
    }

    fn compaction(&mut self) -> Option<&mut dyn Target<Compaction>> {
        Some(&mut self.log)
    }

    fn replication(&mut self) -> Option<&mut dyn Target<Replication>> {
        Some(&mut self.cluster)
    }

    fn consumer(&mut self) -> Option<&mut dyn Target<Consumer>> {
        Some(&mut self.client)
    }

    fn open_fencing(&mut self) -> OpenTarget<'_, open::fencing::Fencing> {
        Some(Box::new(Borrowed(&mut self.coordinator.hosted)))
    }

    fn open_compaction(&mut self) -> OpenTarget<'_, open::compaction::Compaction> {
        Some(Box::new(Borrowed(&mut self.log.hosted)))
    }

    fn open_consumer(&mut self) -> OpenTarget<'_, open::consumer::Consumer> {
        Some(Box::new(Borrowed(&mut self.client.hosted)))
    }

    fn open_replication(&mut self) -> OpenTarget<'_, open::replication::Replication> {
        Some(Box::new(Borrowed(&mut self.cluster.hosted)))
    }
}

/// Starts the reference implementation in this process.
#[derive(Clone, Copy, Debug, Default)]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct ReferenceLauncher;

impl Launcher for ReferenceLauncher {
    fn launch(&self) -> Result<Box<dyn Implementation>, Fault> {
        Ok(Box::new(Reference::default()))
    }
}
