//! An implementation of one protocol or several, and how the runner gets one.

use fencepost_fixtures::compaction::Compaction;
use fencepost_fixtures::consumer::Consumer;
use fencepost_fixtures::fencing::Fencing;
use fencepost_fixtures::replication::Replication;

use super::{Fault, Hello, Target};

/// An implementation: a target for each protocol that it has.
pub trait Implementation: Send {
    /// Who this is, for all its protocols.
    fn hello(&mut self) -> Result<Hello, Fault>;

    /// Its target for fencing, if it has one.
    fn fencing(&mut self) -> Option<&mut dyn Target<Fencing>> {
        None
    }

    /// Its target for compaction, if it has one.
    fn compaction(&mut self) -> Option<&mut dyn Target<Compaction>> {
        None
    }

    /// Its target for replication, if it has one.
    fn replication(&mut self) -> Option<&mut dyn Target<Replication>> {
        None
    }

    /// Its target for consumers, if it has one.
    fn consumer(&mut self) -> Option<&mut dyn Target<Consumer>> {
        None
    }

    /// No more will be asked. A fault here costs no trace.
    fn bye(&mut self) -> Result<(), Fault> {
        Ok(())
    }
}

/// Starts implementations: one for each thread of a run, and another after a fault.
pub trait Launcher: Sync {
    /// Starts one.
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
