//! The nouns that reports use for bounds, such as "elections". Each counts some keys, and leads a user back to them.

use fencepost_engine::events::Observed;
use fencepost_engine::keys::{ANY_NAME, About, text};
use fencepost_engine::program;
use fencepost_registry::Registry;
use fencepost_registry::config::{Question, QuestionError, ResolvedConfig};

/// Models, a noun with its plural ending, the keys that it counts, and the other keys that limit it.
const NOUNS: &[[&str; 4]] = &[
    ["replication consumer controller gaps tiering", "broker(s)", "brokers", ""],
    ["replication consumer gaps tiering", "replica(s)", "", "brokers"],
    ["controller compaction", "replica(s)", "replicas", ""],
    ["compaction", "broker(s)", "", "replicas"],
    ["fencing classic", "member(s)", "members", ""],
    ["fencing classic", "consumer(s)", "", "members"],
    ["consumer", "consumer(s)", "", ""],
    ["compaction", "consumer(s)", "", "reader"],
    ["fencing classic", "partition(s)", "partitions other_partitions", ""],
    ["replication controller gaps tiering", "record(s)", "writes transactional", "start.records records uploaded"],
    ["consumer", "new batch(es)", "appends", "batch"],
    ["consumer", "record(s)", "", "appends batch start.ends offsets"],
    ["compaction", "record(s)", "offsets", ""],
    ["compaction", "key(s)", "keys", ""],
    ["compaction", "producer(s) with an id", "producers", ""],
    ["compaction", "point(s) in time", "clock", ""],
    ["compaction", "merged segment(s)", "", "rolls capacity"],
    ["fencing", "new target(s)", "targets", ""],
    ["fencing classic", "commit(s) per member", "commits", ""],
    ["fencing classic consumer", "transaction(s)", "transactions", ""],
    ["replication", "election(s)", "chosen preferred unclean", LAST_EPOCH],
    ["consumer", "election(s)", "clean unclean", ""],
    ["controller gaps tiering", "election(s)", "elections", "unclean"],
    ["replication controller", "fence(s)", "fences", "fenced"],
    ["replication controller gaps tiering", "crash(es)", "crashes", ""],
];
/// The key that ends all elections of `replication`.
const LAST_EPOCH: &str = "epochs";
/// The keys of the faults that a reader most likely takes for granted, in that order.
const MAIN_FAULTS: [&str; 9] =
    ["crashes", "unclean", "fails", "sessions", "fail_overs", "elections", "truncations", "restarts", "leaves"];

fn nouns_of(protocol: &str) -> impl Iterator<Item = &'static [&'static str; 4]> {
    NOUNS.iter().filter(move |[models, ..]| models.split(' ').any(|model| model == protocol))
}

fn keys_among<'a>(config: &'a ResolvedConfig, names: &'a str) -> impl Iterator<Item = &'a About> {
    names.split(' ').filter_map(|name| config.bounds.iter().find(|key| key.name == name))
}

/// Resolves the endings `(s)` and `(es)`.
pub(crate) fn inflected(words: &str, is_plural: bool) -> String {
    let [short, long] = if is_plural { ["s", "es"] } else { [""; 2] };
    words.replace("(s)", short).replace("(es)", long)
}

/// A key's numbers, of which a list has one for each broker that exists.
fn numbers(config: &ResolvedConfig, key: &About) -> Vec<u64> {
    let brokers = config.bound("brokers").and_then(|count| usize::try_from(count.as_u64()?).ok());
    text(&key.value).split(',').filter_map(|part| part.parse().ok()).take(brokers.unwrap_or(usize::MAX)).collect()
}

/// The sum of the keys with these names, over all brokers.
pub(crate) fn total(config: &ResolvedConfig, names: &str) -> u64 {
    keys_among(config, names).flat_map(|key| numbers(config, key)).sum()
}

/// The sizes of a run and the faults that occurred in it, as in `2 brokers`, `3 records` and `ISR shrinks`.
pub(crate) fn tried(config: &ResolvedConfig, seen: &Observed) -> Vec<String> {
    let has_occurred = |key: &&str| {
        let mut own = seen.faults.iter().filter(|fault| fault.key == *key).peekable();
        own.peek().is_none() || own.any(|fault| seen.has(fault))
    };
    let (mut words, mut counted) = (Vec::new(), Vec::new());
    for [_, noun, keys, others] in nouns_of(config.model()) {
        let keys = keys.split(' ').filter(has_occurred).collect::<Vec<_>>();
        let names = keys.join(" ");
        let most = if *others == LAST_EPOCH { total(config, LAST_EPOCH) } else { u64::MAX };
        let count = total(config, &names).min(most);
        let spares_leader = |key: &About| {
            let leader = config.bound("start.leader").and_then(|name| "ABCD".find(name.as_str()?));
            key.value.is_array() && leader.is_some_and(|at| numbers(config, key).get(at) == Some(&0))
        };
        let remark = if keys_among(config, &names).any(spares_leader) { " (none at the first leader)" } else { "" };
        if keys_among(config, &names).any(|key| key.value == ANY_NAME) {
            words.push(format!("any number of {}", inflected(noun, true)));
        } else if count > 0 {
            words.push(format!("{count} {}{remark}", inflected(noun, count > 1)));
        }
        // An unclean election ends some promises, so it is also named.
        counted.extend(keys.into_iter().filter(|key| *key != "unclean"));
    }
    let others = seen.words(&|fault| seen.has(fault) && !counted.contains(&fault.key.as_str()));
    words.into_iter().chain(others.into_iter().map(str::to_owned)).collect()
}

/// The faults that did not occur, with the main ones first.
pub(crate) fn not_tried(seen: &Observed) -> Vec<&'static str> {
    let mut absent: Vec<_> = seen.faults.iter().filter(|fault| !seen.has(fault)).collect();
    absent.sort_by_key(|fault| MAIN_FAULTS.iter().position(|key| *key == fault.key).unwrap_or(usize::MAX));
    absent.iter().map(|fault| fault.words).collect()
}

/// Replaces the error about an unknown bound, if its name is a word for some keys.
pub(crate) fn with_meant_keys(error: QuestionError, question: &Question, registry: &Registry) -> QuestionError {
    let advice = || {
        let config = registry.configure(&Question { base: question.base.clone(), ..Question::default() }).ok()?;
        let is_key = |name: &str| config.bounds.iter().chain(&config.rules).any(|key| key.is_named(name));
        let (name, _) = question.bounds.iter().find(|(name, _)| !is_key(name))?;
        // The error's own suggestion finds a key's singular.
        let keys = meant_keys(&config, name).filter(|_| !is_key(&format!("{name}s")))?;
        let names: Vec<_> = keys.iter().map(|key| key.name.as_str()).collect();
        let answer = match names.split_last() {
            None => format!("the {} model always has one", config.protocol),
            Some((only, [])) => format!("did you mean {only}?"),
            Some((last, others)) => format!("the bounds on {name} are {} and {last}", others.join(", ")),
        };
        let meanings: String = keys.iter().flat_map(|key| ["\n  ", &key.name, ": ", &key.help]).collect();
        let listing = format!("`{} check {} --print-config` lists the keys", program(), question.base);
        Some(QuestionError::Invalid(format!("there is no bound `{name}`; {answer}{meanings}\n{listing}")))
    };
    advice().unwrap_or(error)
}

/// The keys of the noun, or else of the faults or the descriptions that have these words.
pub(super) fn meant_keys<'a>(config: &'a ResolvedConfig, name: &str) -> Option<Vec<&'a About>> {
    let stems = |text: &str| -> String {
        let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
        words.map(|word| word.to_lowercase().trim_end_matches('s').trim_end_matches('e').to_owned() + " ").collect()
    };
    let wanted = Some(format!(" {}", stems(name))).filter(|words| words.len() > " in ".len())?;
    let mentions = |text: &str| format!(" {}", stems(text)).contains(&wanted);
    let faults = config.instance.observed().unwrap_or_default().faults;
    // A report can also say "new records", but "new replicas" are a fault.
    let is_fault = faults.iter().any(|fault| stems(fault.words) == stems(name));
    let is_noun = |noun: &str| mentions(noun) || !is_fault && mentions(&format!("new {noun}"));
    let noun = nouns_of(config.model()).find(|[_, noun, ..]| is_noun(&inflected(noun, false)));
    if let Some([_, _, counted, others]) = noun {
        return Some(keys_among(config, counted).chain(keys_among(config, others)).collect());
    }
    let by_fault = |key: &&About| faults.iter().any(|fault| fault.key == key.name && mentions(fault.words));
    let by_help = config.bounds.iter().filter(|key| mentions(&key.help));
    [config.bounds.iter().filter(by_fault).collect::<Vec<_>>(), by_help.collect()]
        .into_iter()
        .find(|keys| !keys.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::embedded::{MODELS, Model};
    use crate::route::designs;
    use fencepost_registry::names::Name;

    fn general(protocol: &str) -> ResolvedConfig {
        let question = Question { base: format!("{protocol}/fixed/general"), ..Question::default() };
        Registry::shipped().configure(&question).expect("every model has these bounds")
    }

    fn leads_to(config: &ResolvedConfig, words: &str, key: &str) -> bool {
        meant_keys(config, &words.replace(' ', "_")).is_some_and(|keys| keys.iter().any(|one| one.name == key))
    }

    #[test]
    fn every_noun_and_every_fault_that_a_report_prints_leads_to_its_keys() {
        for config in MODELS.iter().map(Model::name).map(general) {
            for [_, noun, counted, others] in nouns_of(config.model()) {
                let keys: Vec<_> = keys_among(&config, counted).chain(keys_among(&config, others)).collect();
                assert_eq!(keys.is_empty(), counted.is_empty() && others.is_empty(), "{}: {noun}", config.protocol);
                for (key, is_plural) in keys.iter().flat_map(|key| [(key, false), (key, true)]) {
                    assert!(leads_to(&config, &inflected(noun, is_plural), &key.name), "{noun}: {}", key.name);
                }
            }
            for fault in config.instance.observed().expect("it records events").faults {
                assert!(leads_to(&config, fault.words, &fault.key), "{}: {}", config.protocol, fault.words);
            }
        }
    }

    #[test]
    fn every_noun_above_a_kips_table_leads_to_the_key_that_it_counts() {
        for (name, wording) in designs().kips.values().flat_map(|kip| &kip.promises) {
            let config = general(Name::of(name).protocol);
            for (key, words) in wording.bounds.split('{').filter_map(|part| part.split_once("} ")) {
                let noun = inflected(&words[..=words.find(')').expect("a noun has an ending")], true);
                assert!(leads_to(&config, &noun, key), "{name}: {noun}");
            }
        }
    }
}
