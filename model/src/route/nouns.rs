//! The nouns that reports use for bounds, such as "elections". Each counts some keys, and leads a user back to them.

use fencepost_bugs::names::is_id;
use fencepost_engine::events::Observed;
use fencepost_engine::keys::{ANY_NAME, About, text};
use fencepost_engine::nouns::Noun;
use fencepost_engine::program;
use fencepost_registry::Registry;
use fencepost_registry::config::{Question, QuestionError, ResolvedConfig};
use fencepost_registry::shipped::Shipped;
use strum::VariantArray;

/// The keys of the faults that a reader most likely takes for granted, in that order.
const MAIN_FAULTS: [&str; 9] =
    ["crashes", "unclean", "fails", "sessions", "fail_overs", "elections", "truncations", "restarts", "leaves"];

/// The keys that count the noun, and then the others that limit it.
pub fn keys_of(config: &ResolvedConfig, noun: Noun) -> Vec<&About> {
    let counting = config.bounds.iter().filter(|key| key.counts == Some(noun));
    let limiting = config.bounds.iter().filter(|key| key.limits.contains(&noun) || key.caps == Some(noun));
    counting.chain(limiting).collect()
}

/// The nouns that a model has. One that is named after a noun has exactly one of those things, and so no key for them.
pub fn nouns_of(config: &ResolvedConfig) -> impl Iterator<Item = Noun> {
    let has = |noun: &Noun| !keys_of(config, *noun).is_empty() || inflected(noun.words(), false) == config.model();
    Noun::VARIANTS.iter().copied().filter(has)
}

/// Resolves the endings `(s)` and `(es)`.
pub fn inflected(words: &str, is_plural: bool) -> String {
    let [short, long] = if is_plural { ["s", "es"] } else { [""; 2] };
    words.replace("(s)", short).replace("(es)", long)
}

/// A key's numbers, of which a list has one for each broker that exists.
fn numbers(config: &ResolvedConfig, key: &About) -> Vec<u64> {
    let brokers = config.bound("brokers").and_then(|count| usize::try_from(count.as_u64()?).ok());
    text(&key.value).split(',').filter_map(|part| part.parse().ok()).take(brokers.unwrap_or(usize::MAX)).collect()
}

/// The value of the key with this name, summed over all brokers.
pub(crate) fn total(config: &ResolvedConfig, name: &str) -> u64 {
    config.bounds.iter().filter(|key| key.name == name).flat_map(|key| numbers(config, key)).sum()
}

/// The sizes of a run and the faults that occurred in it, as in `2 brokers`, `3 records` and `ISR shrinks`.
pub(crate) fn tried(config: &ResolvedConfig, seen: &Observed) -> Vec<String> {
    let has_occurred = |key: &&About| {
        let mut own = seen.faults.iter().filter(|fault| fault.key == key.name).peekable();
        own.peek().is_none() || own.any(|fault| seen.has(fault))
    };
    let counted: Vec<_> = config.bounds.iter().filter(|key| key.counts.is_some()).filter(has_occurred).collect();
    let sizes = Noun::VARIANTS.iter().filter_map(|noun| size(config, *noun, &counted));
    // An unclean election ends some promises, so it is also named.
    let is_counted = |name: &str| name != "unclean" && counted.iter().any(|key| key.name == name);
    let others = seen.words(&|fault| seen.has(fault) && !is_counted(&fault.key));
    sizes.chain(others.into_iter().map(str::to_owned)).collect()
}

/// The number of these things that the `counted` keys allow, as in `3 records`. `None` if they allow none.
fn size(config: &ResolvedConfig, noun: Noun, counted: &[&About]) -> Option<String> {
    let keys: Vec<_> = counted.iter().filter(|key| key.counts == Some(noun)).collect();
    if keys.iter().any(|key| key.value == ANY_NAME) {
        return Some(format!("any number of {}", inflected(noun.words(), true)));
    }
    let mut count: u64 = keys.iter().flat_map(|key| numbers(config, key)).sum();
    for cap in config.bounds.iter().filter(|key| key.caps == Some(noun)) {
        count = count.min(total(config, &cap.name));
    }
    if count == 0 {
        return None;
    }
    let remark = if keys.iter().any(|key| spares_leader(config, key)) { " (none at the first leader)" } else { "" };
    Some(format!("{count} {}{remark}", inflected(noun.words(), count > 1)))
}

/// True if the key has a number per broker, and that of the first leader is 0.
fn spares_leader(config: &ResolvedConfig, key: &About) -> bool {
    let leader = config.bound("start.leader").and_then(|name| "ABCD".find(name.as_str()?));
    key.value.is_array() && leader.is_some_and(|at| numbers(config, key).get(at) == Some(&0))
}

/// The faults that did not occur, with the main ones first.
pub(crate) fn not_tried(seen: &Observed) -> Vec<&'static str> {
    let mut absent: Vec<_> = seen.faults.iter().filter(|fault| !seen.has(fault)).collect();
    absent.sort_by_key(|fault| MAIN_FAULTS.iter().position(|key| *key == fault.key).unwrap_or(usize::MAX));
    absent.iter().map(|fault| fault.words).collect()
}

/// Replaces the error about an unknown bound, if its name is a word for some keys, and that about a mutant's ticket.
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
    advice().or_else(|| mutant_advice(&error, question)).unwrap_or(error)
}

/// For an unknown rule that is the ticket of a planted bug.
fn mutant_advice(error: &QuestionError, question: &Question) -> Option<QuestionError> {
    let name = question.parts();
    let mutants = (Shipped::named(name.protocol)?.mutants)();
    let is_unknown = |key: &str| is_id(key) && error.to_string().contains(&format!("no rule `{key}`"));
    let (ticket, _) = question.rules.iter().find(|(key, _)| is_unknown(key))?;
    let mentions = |summary: &str| {
        summary.split(|c: char| !c.is_alphanumeric() && c != '-').any(|word| word.eq_ignore_ascii_case(ticket))
    };
    let (mutant, _) = mutants.iter().find(|(_, summary)| mentions(summary))?;
    Some(QuestionError::Invalid(format!(
        "there is no rule `{ticket}`, but a mutant plants that bug. Name the design {}/{}+{mutant}",
        name.protocol, name.variant
    )))
}

/// The keys of the noun, or else of the faults or the descriptions that have these words.
pub fn meant_keys<'a>(config: &'a ResolvedConfig, name: &str) -> Option<Vec<&'a About>> {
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
    if let Some(noun) = nouns_of(config).find(|noun| is_noun(&inflected(noun.words(), false))) {
        return Some(keys_of(config, noun));
    }
    let by_fault = |key: &&About| faults.iter().any(|fault| fault.key == key.name && mentions(fault.words));
    let by_help = config.bounds.iter().filter(|key| mentions(&key.help));
    [config.bounds.iter().filter(by_fault).collect::<Vec<_>>(), by_help.collect()]
        .into_iter()
        .find(|keys| !keys.is_empty())
}
