//! Delivers an old heartbeat again, as a request that timed out can arrive after its retry.
//!
//! Only a heartbeat with an older epoch and without a subscription is delivered. No coordinator can tell any other from
//! a new one. Nobody reads its response, and the coordinator may fence its sender. The sender's next request is a full
//! heartbeat, which shows a careful coordinator that the old one has misled it.

use super::group::{Group, Stop, required};
use super::history::{Name, Partitions};
use super::members::{Member, heartbeat_of};
use crate::assessment::situations::HEARTBEAT_REPEATED;

/// A heartbeat's epoch, and its owned partitions if it has that field.
type Sent = (i32, Option<Partitions>);

impl Member {
    /// The heartbeats that can arrive again. Those with owned partitions come first, and among them the newest.
    pub(super) fn old_heartbeats(&self) -> Vec<&Sent> {
        let mut old: Vec<_> = self.client.sent.iter().rev().filter(|(epoch, _)| *epoch < self.client.epoch).collect();
        old.sort_by_key(|(_, owned)| owned.is_none());
        old
    }

    /// A heartbeat that the member could have sent after it received new partitions, and before it took them up.
    pub(super) fn old_report(&self) -> Option<Sent> {
        let (epoch, owned) = self.client.before_grants.iter().rfind(|(epoch, _)| *epoch < self.client.epoch)?;
        Some((*epoch, Some(owned.clone())))
    }
}

impl Group<'_> {
    pub(super) fn late_heartbeat(&mut self, name: Name, skip: usize) -> Result<(), Stop> {
        let old = self.members[&name].old_heartbeats();
        self.arrive_late(name, old[skip % old.len()].clone())
    }

    pub(super) fn late_report(&mut self, name: Name) -> Result<(), Stop> {
        self.arrive_late(name, self.members[&name].old_report().expect("the step has no obstacle"))
    }

    fn arrive_late(&mut self, name: Name, (epoch, owned): Sent) -> Result<(), Stop> {
        let member = &self.members[&name];
        let before = member.known.clone();
        let held = member.client.owned.keys().copied();
        let mut omitted: Partitions =
            held.filter(|it| owned.as_ref().is_some_and(|owned| !owned.contains(it))).collect();

        self.assign()?;
        let Some(response) = self.send_heartbeat(heartbeat_of(name, epoch, owned.as_ref()))? else { return Ok(()) };
        self.count(HEARTBEAT_REPEATED);
        self.exchanges.last_mut().expect("the heartbeat was sent").remark =
            Some("an old heartbeat that arrives late; nobody reads the response");
        match response.ok().filter(|answer| answer.epoch.is_none_or(|epoch| epoch.0 >= 0)) {
            None => omitted.clear(),
            Some(answer) => {
                let epoch = required(answer.epoch, "heartbeat", "epoch")?.0;
                let assigned = answer.assigned.flatten().map(|all| self.recognize(name, &all));
                let member = self.member(name);
                member.known.epoch = epoch;
                member.known.assigned = assigned.unwrap_or_else(|| before.assigned.clone());
                member.known.owned = owned.unwrap_or_else(|| before.owned.clone());
                // KIP-848 keeps the epoch while more is being revoked, and nothing then fences a member that has not
                // really released.
                if epoch == member.client.epoch && !member.known.owned.is_subset(&member.known.assigned) {
                    member.client.owned.retain(|it, _| !omitted.contains(it) || member.known.assigned.contains(it));
                }
                self.note_causes(name, &before, false);
            }
        }

        let client = &mut self.member(name).client;
        (client.reported, client.lost) = (None, client.lost + 2);
        self.heartbeat(name, false)?;
        // The coordinator may have taken these partitions back and granted them again, and then refuses older commits.
        for partition in omitted {
            let grant = self.grants.len();
            if let Some(own) = self.member(name).client.owned.get_mut(&partition) {
                *own = grant;
                self.grants.push((partition, name));
            }
        }
        Ok(())
    }
}
