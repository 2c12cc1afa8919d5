//! The running instances of a subject, which the threads of a run share.

use std::sync::Mutex;

use super::{Instance, Subject};
use crate::targets::Fault;
use crate::targets::sync::lock;

/// An instance that has crashed or hung is not put back, so it costs only its own test.
pub(crate) struct Instances<'a> {
    subject: &'a dyn Subject,
    idle: Mutex<Vec<Instance<'a>>>,
}

impl<'a> Instances<'a> {
    pub(crate) fn new(subject: &'a dyn Subject) -> Self {
        Self { subject, idle: Mutex::default() }
    }

    /// Returns an idle instance, or starts one.
    pub(crate) fn take(&self) -> Result<Instance<'a>, Fault> {
        let idle = lock(&self.idle).pop();
        idle.map_or_else(|| self.subject.start(), Ok)
    }

    pub(crate) fn put_back(&self, instance: Instance<'a>) {
        lock(&self.idle).push(instance);
    }
}

impl Drop for Instances<'_> {
    fn drop(&mut self) {
        for mut instance in lock(&self.idle).drain(..) {
            // Every test already has its verdict. Only the smoke checks require that a driver exits cleanly.
            let _ = instance.target.bye();
        }
    }
}
