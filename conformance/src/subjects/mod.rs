//! What a run tests. The reference, a driver and a broker are each a [`Subject`], so no judge tells them apart.
//!
//! `bootstrap` implements the trait for a broker's address.

mod instances;

use std::collections::BTreeSet;

use fencepost_fixtures::{Document, Protocol};

pub(crate) use self::instances::Instances;
use crate::protocols::reference::Reference;
use crate::replay::compatibility::Release;
use crate::replay::document::replay_document;
use crate::replay::verdict::Replay;
use crate::targets::driver::{Driver, DriverCommand};
use crate::targets::implementation::Implementation;
use crate::targets::{Abilities, Fault, FreeText, Hello, Live, Settings};

pub trait Subject: Sync {
    fn abilities(&self) -> Abilities;

    /// Starts a new instance. A run has one per thread, and starts another after each fault.
    fn launch(&self) -> Result<Box<dyn Implementation + '_>, Fault>;

    /// Starts a new instance, and asks for its description.
    fn start(&self) -> Result<Instance<'_>, Fault> {
        let mut target = self.launch()?;
        let hello = target.hello()?;
        Ok(Instance { target, hello })
    }

    /// The default of `--jobs`, if more than one test should run at a time.
    fn parallel_tests(&self) -> Option<usize> {
        None
    }

    /// False for a trace that is out of reach whatever `hello` says.
    fn can_play(&self, _trace: &Document) -> bool {
        true
    }

    /// Plays the trace once, and compares the responses with those in it.
    fn play(&self, trace: &Document, hello: &Hello, target: &mut dyn Implementation, settings: Settings<'_>) -> Replay {
        replay_document(trace, hello, target, settings)
    }

    /// Voids the result of a comparison with `release`, if the subject cannot be steered as that release needs.
    fn qualify(&self, _trace: &Document, _release: Release, judged: Replay) -> Replay {
        judged
    }

    /// The reason why it can play no history of this protocol, whatever `hello` says.
    fn lacks_histories(&self, _protocol: Protocol) -> Option<String> {
        None
    }

    /// What it can do in a history. `declared` is what it can do in a trace.
    fn hello_in_histories(&self, declared: &Hello) -> Hello {
        declared.clone()
    }

    /// `None` if it does nothing between two requests, and always responds alike.
    fn live(&self) -> Option<Live> {
        None
    }

    /// Ends the run, and removes what the run has created.
    fn close(self: Box<Self>) -> Account {
        Account::default()
    }
}

/// One running copy of a subject.
pub struct Instance<'a> {
    pub(crate) target: Box<dyn Implementation + 'a>,
    pub(crate) hello: Hello,
}

/// What a run has learned about its subject outside any test.
#[derive(Debug, Default)]
pub struct Account {
    /// The names of the operations that the subject has skipped.
    pub(crate) skipped: BTreeSet<String>,
    /// The reasons why the results cannot be trusted, such as a driver that has stopped working.
    pub(crate) faults: Vec<Fault>,
    /// The first exceptions that the subject has sent.
    pub(crate) exceptions: Vec<FreeText>,
    /// A warning about what the run could not remove.
    pub(crate) leftovers: Option<String>,
}

/// The reference implementation, which runs in this process.
pub struct BuiltIn;

impl Subject for BuiltIn {
    fn abilities(&self) -> Abilities {
        Abilities { changes_rules: true, ..Abilities::DRIVER }
    }

    fn launch(&self) -> Result<Box<dyn Implementation + '_>, Fault> {
        Ok(Box::new(Reference::default()))
    }

    /// Its instances share nothing, unlike the copies of a driver, which may use the same files or ports.
    fn parallel_tests(&self) -> Option<usize> {
        Some(crate::pool::cores())
    }
}

impl Subject for DriverCommand {
    fn abilities(&self) -> Abilities {
        Abilities::DRIVER
    }

    fn launch(&self) -> Result<Box<dyn Implementation + '_>, Fault> {
        Ok(Box::new(Driver::start(self.clone())?))
    }

    fn close(self: Box<Self>) -> Account {
        let journal = self.journal();
        let faults = Vec::from_iter(journal.fault());
        Account { skipped: journal.skipped(), faults, exceptions: journal.exceptions(), leftovers: None }
    }
}
