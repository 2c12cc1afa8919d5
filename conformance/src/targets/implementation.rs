//! The traits through which the runner starts an implementation and reaches its target for each protocol.

use fencepost_fixtures::compaction::Compaction;
use fencepost_fixtures::consumer::Consumer;
use fencepost_fixtures::fencing::Fencing;
use fencepost_fixtures::replication::Replication;
use fencepost_fixtures::{Protocol, open};

use super::v0::Hello;
use super::versions::Widened;
use super::{Fault, Target};

/// The target through which the replayer reaches one protocol of an implementation.
pub(crate) type OpenTarget<'a, V> = Option<Box<dyn Target<V> + 'a>>;

/// An implementation of one or more protocols, with one target per protocol.
pub trait Implementation: Send {
    /// Returns the implementation's name and its capabilities in all its protocols.
    fn hello(&mut self) -> Result<Hello, Fault>;

    /// Returns the target for fencing traces, if there is one.
    fn fencing(&mut self) -> Option<&mut dyn Target<Fencing>> {
        None
    }

    /// Returns the target for compaction traces, if there is one.
    fn compaction(&mut self) -> Option<&mut dyn Target<Compaction>> {
        None
    }

    /// Returns the target for replication traces, if there is one.
    fn replication(&mut self) -> Option<&mut dyn Target<Replication>> {
        None
    }

    /// Returns the target for consumer traces, if there is one.
    fn consumer(&mut self) -> Option<&mut dyn Target<Consumer>> {
        None
    }

    /// Shuts down after the last trace. An error here does not fail any trace.
    fn bye(&mut self) -> Result<(), Fault> {
        Ok(())
    }

    // The replayer calls only the methods below. The reference and drivers override them to accept format version 1.

    #[doc(hidden)]
    fn open_hello(&mut self) -> Result<super::Hello, Fault> {
        Ok(super::Hello::of_released(&self.hello()?, self.compaction().is_some_and(|log| log.has_own_cleaner())))
    }

    /// See [`Target::plays_designs`].
    #[doc(hidden)]
    fn plays_designs(&mut self, protocol: Protocol) -> bool {
        match protocol {
            Protocol::Fencing => self.fencing().is_some_and(|target| target.plays_designs()),
            Protocol::Compaction => self.compaction().is_some_and(|target| target.plays_designs()),
            Protocol::Replication => self.replication().is_some_and(|target| target.plays_designs()),
            Protocol::Consumer => self.consumer().is_some_and(|target| target.plays_designs()),
        }
    }

    #[doc(hidden)]
    fn open_fencing(&mut self) -> OpenTarget<'_, open::fencing::Fencing> {
        Some(Box::new(Widened(self.fencing()?)))
    }

    #[doc(hidden)]
    fn open_compaction(&mut self) -> OpenTarget<'_, open::compaction::Compaction> {
        Some(Box::new(Widened(self.compaction()?)))
    }

    #[doc(hidden)]
    fn open_replication(&mut self) -> OpenTarget<'_, open::replication::Replication> {
        Some(Box::new(Widened(self.replication()?)))
    }

    #[doc(hidden)]
    fn open_consumer(&mut self) -> OpenTarget<'_, open::consumer::Consumer> {
        Some(Box::new(Widened(self.consumer()?)))
    }
}

/// Starts instances of an implementation: one per worker thread, and a new one after each fault.
pub trait Launcher: Sync {
    /// Starts a new instance.
    fn launch(&self) -> Result<Box<dyn Implementation>, Fault>;
}

impl<F: Fn() -> Result<Box<dyn Implementation>, Fault> + Sync> Launcher for F {
    fn launch(&self) -> Result<Box<dyn Implementation>, Fault> {
        self()
    }
}

macro_rules! only {
    ($name:ident, $protocol:ident, $method:ident) => {
        #[doc = concat!("An implementation that has only the `", stringify!($method), "` protocol.")]
        #[derive(Debug)]
        #[expect(clippy::exhaustive_structs, reason = "released")]
        pub struct $name<T>(pub T);

        impl<T: Target<$protocol> + Send> Implementation for $name<T> {
            fn hello(&mut self) -> Result<Hello, Fault> {
                self.0.hello()
            }

            fn $method(&mut self) -> Option<&mut dyn Target<$protocol>> {
                Some(&mut self.0)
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
