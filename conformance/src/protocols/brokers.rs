//! Maps the broker names of a trace to the reference's ids. The adapters add the conversions that need this mapping.

use fencepost_fixtures::names::BrokerName;
use fencepost_reference::replica::names::BrokerId;

use crate::targets::Fault;

/// A broker's id is its position in the list of names.
#[derive(Clone, Debug)]
pub(crate) struct Brokers {
    names: Vec<BrokerName>,
}

impl Brokers {
    pub(crate) const fn new(names: Vec<BrokerName>) -> Self {
        Self { names }
    }

    pub(crate) fn ids(&self) -> impl Iterator<Item = BrokerId> + use<> {
        (0..).map(BrokerId).take(self.names.len())
    }

    pub(crate) fn id(&self, name: &BrokerName) -> Result<BrokerId, Fault> {
        let place = self.names.iter().position(|known| known == name);
        let id = place.and_then(|place| i32::try_from(place).ok());
        id.map(BrokerId).ok_or_else(|| Fault::broken(format!("there is no broker {name}")))
    }

    pub(super) fn name(&self, id: BrokerId) -> Result<BrokerName, Fault> {
        let name = usize::try_from(id.0).ok().and_then(|place| self.names.get(place)).cloned();
        name.ok_or_else(|| Fault::broken(format!("the reference returned an unknown broker id, {id}")))
    }
}
