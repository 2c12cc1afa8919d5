//! Warnings about bounds that have no effect without another bound. They need no search, so every command can give them.

use fencepost_engine::events::Fault;
use fencepost_engine::keys::{is_on, text};
use fencepost_registry::config::ResolvedConfig;
use fencepost_registry::terms;

/// `is_users` selects the keys.
pub(crate) fn without_effect(config: &ResolvedConfig, is_users: &dyn Fn(&str) -> bool) -> Vec<String> {
    let value_of = |key: &str| config.bound(key).as_ref().map(text);
    let mut warnings = Vec::new();
    for key in config.bounds.iter().filter(|key| is_users(&key.name) && is_on(&key.value)) {
        if let Some(needs) = key.only_with
            && !terms::meet(needs, &value_of)
        {
            warnings.push(format!("The key `{}` has no effect without `{}`.", key.name, needs.replace('|', "` or `")));
        }
    }
    warnings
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
