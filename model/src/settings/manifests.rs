//! Finds Kafka's settings in the YAML of Docker Compose, of a Kubernetes `ConfigMap`, and of Strimzi.

use super::syntax::{self, Origin, Owner, Pair, Section};
use super::tree::Node;

/// The last part of the names of Kafka's container images.
const IMAGES: [&str; 5] = ["kafka", "kafka-native", "cp-kafka", "cp-server", "confluent-local"];

/// Empty if the document is of no known kind.
pub(super) fn sections(document: &Node) -> Vec<Section> {
    let kind = document.text_at(&["kind"]).unwrap_or_default();
    let items = if kind.ends_with("List") { document.get(&["items"]) } else { None };
    items.map_or_else(|| of_object(document), |list| list.items().iter().flat_map(|item| of_object(item)).collect())
}

fn of_object(object: &Node) -> Vec<Section> {
    let is_strimzi = object.text_at(&["apiVersion"]).is_some_and(|version| version.starts_with("kafka.strimzi.io/"));
    match object.text_at(&["kind"]) {
        Some("Kafka") if is_strimzi => {
            let mut pairs = pairs(object.get(&["spec", "kafka", "config"]));
            // The disks belong to the node pools.
            pairs.push(Pair::new("log.dirs", "", object.line, Origin::Unresolved));
            // The operator writes the brokers' setting for this section.
            if let Some(tiering) = object.get(&["spec", "kafka", "tieredStorage"]) {
                pairs.push(Pair::new("remote.log.storage.system.enable", "true", tiering.line, Origin::Plain));
            }
            vec![Section { owner: Owner::Node { is_whole: true }, pairs }]
        }
        Some("KafkaTopic") if is_strimzi => Vec::from_iter(topic(object)),
        Some("ConfigMap") => config_map(object),
        Some(_) => Vec::new(),
        None => entries(object.get(&["services"])).into_iter().filter_map(|(_, node)| service(node)).collect(),
    }
}

fn topic(object: &Node) -> Option<Section> {
    let name = object.text_at(&["spec", "topicName"]).or_else(|| object.text_at(&["metadata", "name"]))?;
    let mut pairs = pairs(object.get(&["spec", "config"]));
    pairs.extend(object.get(&["spec", "replicas"]).map(|replicas| pair("replication.factor", replicas)));
    Some(Section { owner: Owner::Topic(name.to_owned()), pairs })
}

/// An entry is a whole file, or one variable. A pod can have further variables.
fn config_map(object: &Node) -> Vec<Section> {
    let (mut sections, mut variables) = (Vec::new(), Vec::new());
    for (key, node) in entries(object.get(&["data"])) {
        let text = node.text().unwrap_or_default();
        if [".properties", ".config", ".conf", ".env"].iter().any(|end| key.ends_with(end)) {
            let mut own = syntax::sections(text).unwrap_or_default();
            for pair in own.iter_mut().flat_map(|section| &mut section.pairs) {
                pair.line += node.line - 1;
                pair.allow_variable();
            }
            sections.extend(own);
        } else if !text.trim_end().contains('\n') {
            variables.push(pair(key, node));
        }
    }
    sections.push(Section { owner: Owner::Part, pairs: variables });
    sections
}

/// Returns `None` unless the service runs a Kafka node.
fn service(service: &Node) -> Option<Section> {
    let environment = service.get(&["environment"]);
    let mut pairs = pairs(environment);
    for item in environment.map_or(&[][..], Node::items) {
        let text = item.text().unwrap_or_default();
        // Without a value, the variable comes from the shell.
        let (key, value) = text.split_once('=').unwrap_or((text, "$"));
        pairs.push(Pair::new(key, value, item.line, Origin::Plain));
    }
    pairs.retain(|pair| pair.key.starts_with("KAFKA_"));
    pairs.iter_mut().for_each(Pair::allow_variable);
    let image = service.text_at(&["image"]).unwrap_or_default().rsplit('/').next()?.split([':', '@']).next()?;
    let is_node = |pair: &Pair| ["_PROCESS_ROLES", "_NODE_ID", "_BROKER_ID"].iter().any(|end| pair.key.ends_with(end));
    let mounts = service.get(&["volumes"]).map_or(&[][..], Node::items).iter();
    let mut targets = mounts.filter_map(|mount| mount.text().or_else(|| mount.text_at(&["target"])));
    let has_more = ["env_file", "extends", "command", "entrypoint", "configs", "build"]
        .iter()
        .any(|key| service.get(&[key]).is_some())
        || targets.any(|target| target.contains("properties") || target.contains("config"));
    let owner = Owner::Node { is_whole: !has_more && !pairs.is_empty() };
    (IMAGES.contains(&image) || pairs.iter().any(is_node)).then_some(Section { owner, pairs })
}

fn entries(map: Option<&Node>) -> Vec<(&str, &Node)> {
    map.map(Node::entries).unwrap_or_default()
}

fn pairs(map: Option<&Node>) -> Vec<Pair> {
    entries(map).into_iter().map(|(key, value)| pair(key, value)).collect()
}

fn pair(key: &str, value: &Node) -> Pair {
    let items: Option<Vec<_>> = value.items().iter().map(|item| item.text()).collect();
    let list = items.filter(|items| !items.is_empty()).map(|items| items.join(","));
    let mut pair = match value.text().or(list.as_deref()) {
        Some(text) => Pair::new(key, text, value.line, Origin::Plain),
        None => Pair::new(key, "", value.line, Origin::Unresolved),
    };
    pair.allow_variable();
    pair
}
