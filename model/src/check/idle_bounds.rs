//! Warnings about bounds that have no effect without another bound. They need no search, so every command can give them.

use fencepost_engine::events::Fault;
use fencepost_engine::keys::{is_on, text};
use fencepost_registry::config::ResolvedConfig;
use fencepost_registry::terms;

/// A model, some of its keys, and what those need, in the syntax of [`terms`]. A key that enables a fault declares its
/// needs itself.
const NEEDS: &[(&str, &str, &str)] = &[
    ("replication", "fenced", "fences"),
    ("replication", "flushed", "lossy"),
    ("replication", "unnoticed restarts", "crashes"),
    ("replication", "pairs", "writes"),
    ("replication", "clean_starts", "stops"),
    ("replication", "idle_checkpoints", "checkpoints"),
    ("replication", "counts_epochs", "crashes"),
    ("consumer", "targets", "seeks"),
    ("consumer", "elected", "unclean"),
    ("consumer", "batch", "appends"),
    ("consumer", "committed", "commits"),
    ("consumer", "start.high", "start.alone=false"),
    ("compaction", "idempotent empty_transactions protocol", "producers"),
    ("compaction", "other_writes", "other"),
    ("compaction", "follower_cleans", "replicas=2"),
    ("compaction", "above_watermark", "truncations"),
    ("fencing", "wide_commits answers", "commits|transactions"),
    ("classic", "leader_epochs", "commits|transactions|standalone_commits"),
    ("controller", "replaces_disks", "disk_failures"),
    ("controller", "resizes", "reassignments"),
    ("gaps", "in_turn", "elections"),
];

/// `is_users` selects the keys.
pub(crate) fn without_effect(config: &ResolvedConfig, is_users: &dyn Fn(&str) -> bool) -> Vec<String> {
    let value_of = |key: &str| config.bound(key).as_ref().map(text);
    let unmet = NEEDS.iter().filter(|(model, _, needs)| *model == config.model() && !terms::meet(needs, &value_of));
    let keys = unmet.flat_map(|(_, keys, needs)| keys.split(' ').map(move |key| (key, needs.replace('|', "` or `"))));
    let set = keys.filter(|(key, _)| is_users(key) && config.bound(key).is_some_and(|value| is_on(&value)));
    set.map(|(key, needs)| format!("The key `{key}` has no effect without `{needs}`.")).collect()
}

/// The faults that other bounds rule out. A check reports them with the others that never occurred.
pub(crate) fn blocked_faults(config: &ResolvedConfig, is_users: &dyn Fn(&str) -> bool) -> Vec<String> {
    let faults = config.instance.observed().unwrap_or_default().faults.into_iter();
    let blocked = faults.filter(|fault| fault.enabled && fault.is_ruled_out() && is_users(&fault.key));
    blocked
        .map(|Fault { key, needs, .. }| {
            format!("The key `{key}` has no effect. It needs {}.", needs.unwrap_or("other bounds"))
        })
        .collect()
}
