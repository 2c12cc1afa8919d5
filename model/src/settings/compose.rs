//! Finds Kafka's settings in the services of Docker Compose. As in `manifests`, the lists say what is understood.

use std::collections::HashMap;

use fencepost_bugs::KafkaRelease;

use super::manifests::{Reader, is_among};
use super::syntax::{Origin, Owner, Pair, Section, key_of_variable};
use super::table::{Scope, Setting};
use super::tree::Node;

/// The images whose start is understood, by the prefix of the variables that become settings.
const IMAGES: [(&str, &str); 2] = [
    (
        "KAFKA_",
        "apache/kafka apache/kafka-native confluentinc/cp-kafka confluentinc/cp-server confluentinc/confluent-local",
    ),
    ("KAFKA_CFG_", "bitnami/kafka bitnamilegacy/kafka"),
];
const FILE_KEYS: &str = "services version name volumes networks secrets configs";
const SERVICE_KEYS: &str = "image environment volumes container_name hostname ports expose networks network_mode \
    depends_on links extra_hosts restart healthcheck labels logging deploy user ulimits mem_limit cpus platform \
    profiles pull_policy stop_grace_period";
/// The ends of the names of other variables that change no setting of interest.
const INERT_VARIABLES: &str = "_ID _OPTS _PORT _USER _USERS _PASSWORD _PASSWORDS _LISTENER _KRAFT _DEBUG TZ";
/// The folders in which no image looks for settings. A node's log directories count too.
const INERT_MOUNTS: &str = "/var/lib/kafka /var/lib/kafka/data /tmp/kraft-combined-logs /tmp/kafka-logs /data \
    /bitnami/kafka/data /etc/kafka/secrets /etc/localtime";

/// The nodes of the files that were read, each with the prefix of its variables. A later file can override them.
pub(super) type Services = HashMap<String, &'static str>;

/// The repository and the tag.
fn parts(image: &str) -> (&str, &str) {
    let image = image.split('@').next().unwrap_or(image).trim_start_matches("docker.io/");
    let start = image.rfind('/').unwrap_or(0);
    image[start..].find(':').map_or((image, ""), |at| (&image[..start + at], &image[start + at + 1..]))
}

/// True for the last part of a known image's name, whoever publishes it.
fn is_kafka(repository: &str) -> bool {
    let mut known = IMAGES.iter().flat_map(|(_, all)| all.split(' '));
    known.any(|known| known.rsplit('/').next() == repository.rsplit('/').next())
}

/// The version of Kafka in an image's tag. A tag such as `latest` does not say what was pulled.
pub(super) fn release_of_image(image: &str) -> Option<String> {
    let (repository, tag) = parts(image);
    // Strimzi's own version comes first, and so can Scala's.
    let tag = tag.split_once("-kafka-").map_or(tag, |(_, rest)| rest);
    let tag = ["2.11-", "2.12-", "2.13-"].iter().find_map(|scala| tag.strip_prefix(scala)).unwrap_or(tag);
    let version = tag.split(|letter: char| !letter.is_ascii_digit() && letter != '.').next()?.trim_end_matches('.');
    // Debezium's image has Debezium's version.
    if !is_kafka(repository) || !version.contains('.') || repository.contains("debezium") {
        return None;
    }
    if repository.contains("confluent") || repository.contains("cp-") {
        return KafkaRelease::of_confluent(version).map(|_| format!("cp-{version}"));
    }
    Some(version.to_owned())
}

impl Reader<'_> {
    pub(super) fn compose(&mut self, file: &Node) {
        self.allow_only(Some(file), FILE_KEYS);
        let before = self.content.sections.len();
        for (name, service) in self.entries(file.get(&["services"])) {
            if self.is_new(service) && !self.entries(Some(service)).is_empty() {
                self.service(name, service);
            }
        }
        if self.content.sections.len() == before {
            self.content.sections.push(Section { owner: Owner::Other, pairs: Vec::new() });
        }
    }

    fn service(&mut self, name: &str, service: &Node) {
        let has = |keys: &str| keys.split(' ').any(|key| service.get(&[key]).is_some());
        let (repository, _) = parts(service.text_at(&["image"]).unwrap_or_default());
        let mut variables = self.variables(service.get(&["environment"]));
        let any = |test: &dyn Fn(&str) -> bool| {
            // Confluent's examples give a set-up service the value `ignored`.
            let keys = variables.iter().filter(|pair| pair.value != "ignored").map(|pair| key_of_variable(&pair.key));
            keys.flatten().any(|key| test(&key))
        };
        let is_overriding = !has("image build") && self.services.contains_key(name);
        let is_node = is_overriding
            || any(&|key| is_among(key, "process.roles node.id broker.id listeners advertised.listeners"))
            || is_kafka(repository) && !has("command entrypoint");
        let is_of_brokers = |setting: &Setting| matches!(setting.scope, Scope::Broker | Scope::Topic(_));
        let has_settings = any(&|key| Setting::named(key).is_some_and(is_of_brokers));
        if is_node {
            let of_image = IMAGES.iter().find(|(_, all)| is_among(repository, all)).map(|(prefix, _)| *prefix);
            let prefix = if is_overriding { self.services.get(name).copied() } else { of_image };
            if prefix.is_none() {
                self.content.skip(service.line, &format!("the image of the service {name}"));
            }
            self.services.insert(name.to_owned(), prefix.unwrap_or_default());
            self.image(service.get(&["image"]));
            self.allow_only(Some(service), SERVICE_KEYS);
            self.check_variables(&variables, prefix.unwrap_or_default());
            self.check_mounts(service, &variables);
        } else if has_settings || is_kafka(repository) || self.may_run_kafka(name, repository, service) {
            // A set-up service is no node, but it can create topics and change settings.
            self.content.skip(service.line, &format!("the service {name}"));
            if is_kafka(repository) && self.command(service).contains("server-start") {
                self.image(service.get(&["image"]));
            }
        }
        if is_node || has_settings {
            variables.retain(|pair| pair.key.starts_with("KAFKA_"));
            let owner = if is_node { Owner::Service { name: name.to_owned(), is_overriding } } else { Owner::Part };
            self.content.sections.push(Section { owner, pairs: variables });
        }
    }

    /// True if a service with another image may be a node, or may run Kafka's tools.
    fn may_run_kafka(&mut self, name: &str, repository: &str, service: &Node) -> bool {
        let words = [name, repository, &self.command(service)].join(" ").to_ascii_lowercase();
        let is_about_kafka = ["kafka", "broker", "controller", "topic"].iter().any(|word| words.contains(word));
        let is_known_tool = ["-ui", "zookeeper", "exporter", "-rest", "schema-registry", "kafdrop", "akhq"];
        service.get(&["extends"]).is_some()
            || is_about_kafka && !is_known_tool.iter().any(|end| repository.ends_with(end))
    }

    fn command(&mut self, service: &Node) -> String {
        let mut words = Vec::new();
        for node in ["entrypoint", "command"].into_iter().filter_map(|key| service.get(&[key])) {
            words.extend(node.text().filter(|text| self.spend(node.line, text.len())));
            words.extend(self.items(Some(node)).into_iter().filter_map(Node::text));
        }
        words.join(" ")
    }

    fn variables(&mut self, environment: Option<&Node>) -> Vec<Pair> {
        if environment.is_none_or(|list| list.items().is_empty()) {
            return self.pairs(environment);
        }
        if let Some(list) = environment.filter(|list| list.is_tagged) {
            self.content.skip(list.line, "a tag");
        }
        let variable = |item: &Node| {
            let text = item.text().unwrap_or("an item of environment");
            // Without a value, the variable comes from the shell.
            let (key, value) = text.split_once('=').unwrap_or((text, "$"));
            let mut pair = Pair::new(key, value, item.line, Origin::Plain);
            pair.allow_variable();
            pair
        };
        self.items(environment).into_iter().map(variable).collect()
    }

    fn check_variables(&mut self, variables: &[Pair], prefix: &str) {
        for Pair { key, line, .. } in variables {
            // An image ignores the variables of another, and takes Kafka's default instead.
            let is_setting =
                key.strip_prefix(prefix).is_some_and(|rest| !rest.starts_with("CFG_") && !rest.contains('$'));
            let is_inert = key.starts_with("CONFLUENT_") || INERT_VARIABLES.split(' ').any(|end| key.ends_with(end));
            if !is_setting && !is_inert {
                self.content.skip(*line, key);
            }
        }
    }

    fn check_mounts(&mut self, service: &Node, variables: &[Pair]) {
        let logs = variables.iter().filter(|pair| pair.key.contains("_LOG_DIR")).flat_map(|pair| pair.value.split(','));
        let logs: Vec<_> = logs.collect();
        for mount in self.items(service.get(&["volumes"])) {
            let short = mount.text().map(|text| text.split_once(':').unwrap_or(("", text)));
            let long =
                || (mount.text_at(&["source"]).unwrap_or_default(), mount.text_at(&["target"]).unwrap_or_default());
            let (source, target) = short.unwrap_or_else(long);
            let target = target.split(':').next().unwrap_or(target).trim_end_matches('/');
            // Bitnami's image looks for settings there, but a named volume starts without any.
            let is_own_volume = is_among(target, "/bitnami /bitnami/kafka") && !source.contains(['/', '.', '$']);
            if !(is_own_volume || is_among(target, INERT_MOUNTS) || logs.contains(&target)) {
                self.content.skip(mount.line, "a mount");
            }
        }
    }
}
