//! Finds Kafka's settings in the YAML of a Kubernetes `ConfigMap` and of Strimzi, and passes Docker Compose on.
//!
//! The lists here say what is understood. Everything else may set Kafka's settings, and is reported as unread.

use std::collections::HashSet;

use super::compose::{Services, release_of_image};
use super::syntax::{self, Content, Listing, Origin, Owner, Pair, Section};
use super::tree::Node;

/// The kinds of object that cannot change a setting.
const INERT_KINDS: &str = "Namespace Service ServiceAccount Role RoleBinding ClusterRole ClusterRoleBinding Ingress \
    NetworkPolicy PersistentVolumeClaim StorageClass PodDisruptionBudget PodMonitor ServiceMonitor KafkaUser";
/// The understood keys of Strimzi's `spec.kafka`, and of a node pool's `spec`.
const STRIMZI_KEYS: &str = "config tieredStorage version metadataVersion replicas roles listeners storage resources \
    rack logging metricsConfig authorization quotas jvmOptions jmxOptions readinessProbe livenessProbe";

/// Aliases can repeat a part of a file any number of times. Reading stops after this many bytes, plus a multiple of the
/// file's size.
const BUDGET_BYTES: usize = 8 << 20;
const BYTES_PER_ENTRY: usize = 64;

/// True if `word` is among the words of `list`.
pub(super) fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|known| known == word)
}

/// Reads the documents of one file.
pub(super) struct Reader<'a> {
    pub(super) content: Content,
    pub(super) services: &'a mut Services,
    seen: HashSet<*const Node>,
    budget_bytes: usize,
}

impl<'a> Reader<'a> {
    pub(super) fn new(file_bytes: usize, services: &'a mut Services) -> Self {
        let budget_bytes = BUDGET_BYTES + 16 * file_bytes;
        Self { content: Content::default(), services, seen: HashSet::new(), budget_bytes }
    }

    pub(super) fn object(&mut self, object: &Node) {
        if !self.is_new(object) || self.entries(Some(object)).is_empty() {
            return;
        }
        let is_strimzi = object.text_at(&["apiVersion"]).is_some_and(|api| api.starts_with("kafka.strimzi.io/"));
        match object.text_at(&["kind"]) {
            Some("Kafka") if is_strimzi => self.kafka(object),
            Some("KafkaNodePool") if is_strimzi => self.allow_only(object.get(&["spec"]), STRIMZI_KEYS),
            Some("KafkaTopic") if is_strimzi => self.topic(object),
            Some("ConfigMap") => self.config_map(object),
            Some(kind) if kind.ends_with("List") => {
                self.items(object.get(&["items"])).into_iter().for_each(|item| self.object(item));
            }
            Some(kind) if is_among(kind, INERT_KINDS) => {}
            Some(kind) => {
                self.content.skip(object.line, kind);
                for container in self.items(object.get(&["spec", "template", "spec", "containers"])) {
                    self.image(container.get(&["image"]));
                }
            }
            None if object.get(&["services"]).is_some() => self.compose(object),
            None => self.content.skip(object.line, "a document of an unknown kind"),
        }
    }

    fn kafka(&mut self, object: &Node) {
        let part = |key| object.get(&["spec", "kafka", key]);
        self.allow_only(object.get(&["spec", "kafka"]), STRIMZI_KEYS);
        if let Some(version) = part("version") {
            self.content.name_release(version.line, version.text().unwrap_or_default());
        }
        let mut pairs = self.pairs(part("config"));
        // The disks belong to the node pools.
        pairs.push(Pair::new("log.dirs", "", object.line, Origin::Unresolved));
        // The operator writes the brokers' setting for this section.
        if let Some(tiering) = part("tieredStorage") {
            pairs.push(Pair::new("remote.log.storage.system.enable", "true", tiering.line, Origin::Plain));
        }
        // Older operators required this section even for KRaft, and ignored it.
        let is_kraft = object.text_at(&["metadata", "annotations", "strimzi.io/kraft"]) == Some("enabled");
        if let Some(zookeeper) = object.get(&["spec", "zookeeper"]).filter(|_| !is_kraft) {
            pairs.push(Pair::new("zookeeper.connect", "", zookeeper.line, Origin::Unresolved));
        }
        self.content.sections.push(Section { owner: Owner::Node, pairs });
        if let Some(version) = part("metadataVersion") {
            let pairs = vec![self.pair("metadata.version", version)];
            self.content.sections.push(Section { owner: Owner::Features, pairs });
        }
    }

    fn topic(&mut self, object: &Node) {
        self.allow_only(object.get(&["spec"]), "topicName config replicas partitions");
        let name = object.text_at(&["spec", "topicName"]).or_else(|| object.text_at(&["metadata", "name"]));
        let name = name.filter(|name| self.spend(object.line, name.len()));
        let owner = Owner::Topic(name.map_or_else(|| format!("in line {}", object.line), str::to_owned), Listing::Own);
        let mut pairs = self.pairs(object.get(&["spec", "config"]));
        pairs.extend(object.get(&["spec", "replicas"]).map(|replicas| self.pair("replication.factor", replicas)));
        self.content.sections.push(Section { owner, pairs });
    }

    /// An entry is a whole file, or one variable. A pod can have further variables.
    fn config_map(&mut self, object: &Node) {
        self.allow_only(Some(object), "apiVersion kind metadata data immutable");
        let mut variables = Vec::new();
        for (key, node) in self.entries(object.get(&["data"])) {
            let text = node.text().unwrap_or_default();
            let ends = |list: &str| list.split(' ').any(|end| key.ends_with(end));
            let is_for_monitoring = key.contains("log4j") || key.contains("metrics") && ends(".yaml .yml");
            if is_for_monitoring || !self.spend(node.line, text.len()) {
                continue;
            }
            if ends(".properties .config .conf .env") {
                match syntax::content(text) {
                    Ok(own) => self.content.embed(own, node.line - 1),
                    Err(_) => self.content.skip(node.line, key),
                }
            } else if text.trim().contains(char::is_whitespace) && !key.ends_with("_OPTS") {
                // This can be a script, a command line or a file in another syntax.
                self.content.skip(node.line, key);
                variables.extend((!text.trim().contains('\n')).then(|| self.pair(key, node)));
            } else {
                variables.push(self.pair(key, node));
            }
        }
        self.content.sections.push(Section { owner: Owner::Part, pairs: variables });
    }

    pub(super) fn image(&mut self, image: Option<&Node>) {
        if let Some((line, release)) = image.and_then(|image| Some((image.line, release_of_image(image.text()?)?))) {
            self.content.name_release(line, &release);
        }
    }

    /// Reports the other keys of a map as unread. Compose's extensions, which start with `x-`, have no effect.
    pub(super) fn allow_only(&mut self, map: Option<&Node>, keys: &str) {
        for (key, node) in self.entries(map) {
            if !is_among(key, keys) && !key.starts_with("x-") {
                self.content.skip(node.line, key);
            }
        }
    }

    /// False for another alias of a node that was read.
    pub(super) fn is_new(&mut self, node: &Node) -> bool {
        self.seen.insert(node)
    }

    /// Returns false if the budget is used up.
    pub(super) fn spend(&mut self, line: usize, bytes: usize) -> bool {
        if (1..=bytes).contains(&self.budget_bytes) {
            self.content.skip(line, "the rest, because aliases repeat too much");
        }
        self.budget_bytes = self.budget_bytes.saturating_sub(bytes);
        self.budget_bytes > 0
    }

    pub(super) fn entries<'n>(&mut self, map: Option<&'n Node>) -> Vec<(&'n str, &'n Node)> {
        let Some(map) = map.filter(|_| self.budget_bytes > 0) else { return Vec::new() };
        if !map.is_plain_map() {
            self.content.skip(map.line, "a template or another value in place of a map");
        }
        let mut entries = map.entries();
        entries.retain(|(key, node)| self.spend(node.line, BYTES_PER_ENTRY + key.len()));
        entries
    }

    pub(super) fn items<'n>(&mut self, list: Option<&'n Node>) -> Vec<&'n Node> {
        let items = list.map_or(&[][..], Node::items).iter().map(|item| &**item);
        items.take_while(|item| self.spend(item.line, BYTES_PER_ENTRY + item.text().map_or(0, str::len))).collect()
    }

    pub(super) fn pairs(&mut self, map: Option<&Node>) -> Vec<Pair> {
        self.entries(map).into_iter().map(|(key, value)| self.pair(key, value)).collect()
    }

    fn pair(&mut self, key: &str, value: &Node) -> Pair {
        let items: Option<Vec<_>> = self.items(Some(value)).iter().map(|item| item.text()).collect();
        let list = items.filter(|items| !items.is_empty()).map(|items| items.join(","));
        if key.contains(['$', '{']) || value.has_keys() {
            self.content.skip(value.line, key);
        }
        let mut pair = match value.text().or(list.as_deref()).filter(|text| self.spend(value.line, text.len())) {
            Some(text) => Pair::new(key, text, value.line, Origin::Plain),
            None => Pair::new(key, "", value.line, Origin::Unresolved),
        };
        pair.allow_variable();
        pair
    }
}
