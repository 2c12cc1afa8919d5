//! The API versions that a broker offers, limited by `--max-version`.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::str::FromStr;
use std::sync::{Arc, Mutex};

use kafka_protocol::messages::{ApiKey, ApiVersionsResponse};

use super::error::{Error, Result};
use super::response::api_name;
use crate::targets::sync::lock;

/// The keys and versions of the requests whose response could not be decoded. `None` if the run keeps using them.
pub(super) type Invalid = Option<Arc<Mutex<BTreeSet<(i16, i16)>>>>;

/// The highest version of one API that the client may use.
#[derive(Clone, Copy, Debug)]
pub(crate) struct VersionCap {
    key: i16,
    /// -1 if the client must not use the API.
    highest: i16,
}

impl std::fmt::Display for VersionCap {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let version = if self.highest < 0 { "off".to_owned() } else { self.highest.to_string() };
        write!(out, "{}={version}", api_name(self.key))
    }
}

impl FromStr for VersionCap {
    type Err = String;

    fn from_str(text: &str) -> std::result::Result<Self, String> {
        let (name, version) = text.split_once('=').ok_or("expected API=VERSION, such as CreateTopics=6")?;
        let key = ApiKey::iter().map(|key| key as i16).find(|key| api_name(*key).eq_ignore_ascii_case(name));
        let key = key.ok_or_else(|| format!("`{name}` is not the name of a Kafka API, such as CreateTopics"))?;
        let highest = if version == "off" { Ok(-1) } else { version.parse::<u8>().map(i16::from) };
        Ok(Self { key, highest: highest.map_err(|_| format!("`{version}` is neither a version number nor `off`"))? })
    }
}

impl VersionCap {
    pub(super) fn highest(caps: &[Self], key: i16) -> i16 {
        caps.iter().filter(|cap| cap.key == key).map(|cap| cap.highest).min().unwrap_or(i16::MAX)
    }
}

#[derive(Default)]
pub(super) struct Versions {
    pub(super) offered: ApiVersionsResponse,
    pub(super) caps: Vec<VersionCap>,
    pub(super) invalid: Invalid,
}

impl Versions {
    /// The highest of `wanted` that the broker supports and the user allows.
    pub(super) fn choose(&self, key: i16, wanted: RangeInclusive<i16>) -> Result<i16> {
        let name = || api_name(key);
        let Some(api) = self.offered.api_keys.iter().find(|api| api.api_key == key) else {
            return Err(Error::MissingApi(format!("the broker lacks {}", name())));
        };
        let (lowest, highest) = wanted.into_inner();
        let mut shared = lowest.max(api.min_version)..=highest.min(api.max_version);
        let problem = if shared.is_empty() { "the broker lacks" } else { "--max-version excludes" };
        let cap = VersionCap::highest(&self.caps, key);
        let is_valid = |version: &i16| self.invalid.as_ref().is_none_or(|all| !lock(all).contains(&(key, *version)));
        let valid = shared.clone().rfind(|version| *version <= cap && is_valid(version));
        valid.or_else(|| shared.rfind(|version| *version <= cap)).ok_or_else(|| {
            let up_to = if highest > lowest { format!(" to v{highest}") } else { String::new() };
            Error::MissingApi(format!("{problem} {} v{lowest}{up_to}", name()))
        })
    }

    /// The cluster's level of a feature such as `transaction.version`, or 0 if it reports none.
    pub(super) fn feature_level(&self, name: &str) -> i16 {
        let feature = self.offered.finalized_features.iter().find(|feature| feature.name.as_str() == name);
        feature.map_or(0, |feature| feature.max_version_level)
    }
}
