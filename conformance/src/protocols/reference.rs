//! The reference as an implementation of all four protocols.

use std::collections::BTreeSet;

use fencepost_fixtures::compaction::Compaction;
use fencepost_fixtures::consumer::Consumer;
use fencepost_fixtures::fencing::Fencing;
use fencepost_fixtures::replication::Replication;

use crate::protocols::compaction::adapter::ReferenceLog;
use crate::protocols::consumer::adapter::ReferenceConsumer;
use crate::protocols::fencing::adapter::ReferenceTarget;
use crate::protocols::replication::adapter::ReferenceCluster;
use crate::targets::implementation::{Implementation, Launcher};
use crate::targets::{Fault, Hello, Target};

/// The reference: its coordinator, its log, its brokers, and its client.
#[derive(Debug, Default)]
pub struct Reference {
    /// Its coordinator.
    pub coordinator: ReferenceTarget,
    /// Its log.
    pub log: ReferenceLog,
    /// Its brokers and controller.
    pub cluster: ReferenceCluster,
    /// Its client.
    pub client: ReferenceConsumer,
}

impl Implementation for Reference {
    fn hello(&mut self) -> Result<Hello, Fault> {
        let mut hello = self.coordinator.hello()?;
        for other in [self.log.hello()?, self.cluster.hello()?, self.client.hello()?] {
            hello.protocols.extend(other.protocols);
            hello.variants.extend(other.variants);
            hello.kinds.extend(other.kinds);
            hello.features.extend(other.features);
        }
        // A name that several protocols have is one name.
        let mut seen = BTreeSet::new();
        hello.variants.retain(|name| seen.insert(name.clone()));
        Ok(hello)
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
}

/// Starts the reference, in this process.
#[derive(Clone, Copy, Debug, Default)]
pub struct ReferenceLauncher;

impl Launcher for ReferenceLauncher {
    fn launch(&self) -> Result<Box<dyn Implementation>, Fault> {
        Ok(Box::new(Reference::default()))
    }
}
