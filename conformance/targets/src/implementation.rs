//! The traits through which the runner starts an implementation and reaches its target for each protocol.

use fencepost_fixtures::compaction::Compaction;
use fencepost_fixtures::consumer::Consumer;
use fencepost_fixtures::fencing::Fencing;
use fencepost_fixtures::replication::Replication;

use super::{Fault, Hello, Target};

/// An implementation's target for one protocol, or `None` if it lacks the protocol. The box lets an implementation make a
/// new target on each call.
#[doc(hidden)]
pub type ProtocolTarget<'a, V> = Option<Box<dyn Target<V> + 'a>>;

/// An implementation of one or more protocols, with one target per protocol.
pub trait Implementation: Send {
    /// Returns the implementation's name and its capabilities in all its protocols.
    fn hello(&mut self) -> Result<Hello, Fault>;

    /// Returns the target for fencing traces, if there is one.
    fn fencing(&mut self) -> ProtocolTarget<'_, Fencing> {
        None
    }

    /// Returns the target for compaction traces, if there is one.
    fn compaction(&mut self) -> ProtocolTarget<'_, Compaction> {
        None
    }

    /// Returns the target for replication traces, if there is one.
    fn replication(&mut self) -> ProtocolTarget<'_, Replication> {
        None
    }

    /// Returns the target for consumer traces, if there is one.
    fn consumer(&mut self) -> ProtocolTarget<'_, Consumer> {
        None
    }

    /// Shuts down after the last trace. An error here does not fail any trace.
    fn bye(&mut self) -> Result<(), Fault> {
        Ok(())
    }
}

macro_rules! only {
    ($name:ident, $protocol:ident, $method:ident) => {
        #[doc = concat!("An implementation that has only the `", stringify!($method), "` protocol.")]
        #[derive(Debug)]
        pub struct $name<T>(pub T);

        impl<T: Target<$protocol> + Send> Implementation for $name<T> {
            fn hello(&mut self) -> Result<Hello, Fault> {
                let mut hello = self.0.hello()?;
                if self.0.has_own_cleaner() {
                    hello.assume_own_cleaner();
                }
                Ok(hello)
            }

            fn $method(&mut self) -> ProtocolTarget<'_, $protocol> {
                Some(Box::new(&mut self.0))
            }

            fn bye(&mut self) -> Result<(), Fault> {
                self.0.bye()
            }
        }
    };
}

only!(FencingOnly, Fencing, fencing);
only!(CompactionOnly, Compaction, compaction);
only!(ReplicationOnly, Replication, replication);
only!(ConsumerOnly, Consumer, consumer);
