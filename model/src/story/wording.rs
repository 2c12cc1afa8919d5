//! Refuses an expected event whose words the model does not use, because forbidding a typo would always pass.
//!
//! A model builds its sentences in code, so no list of them exists. The evidence is a step that has the words: in the story
//! itself, on a stored path, or on a seeded random walk. Outside the story, the step may concern another node, key or offset.

use fencepost_bugs::Bug;
use fencepost_engine::limits::Limits;
use fencepost_engine::path::Indices;
use fencepost_engine::plot::Sought;
use fencepost_engine::timeline::Phrase;
use fencepost_registry::config::Question;
use fencepost_registry::{ModelInstance, Registry};
use foldhash::{HashMap, HashSet};

use super::Story;
use crate::embedded::{Model, records};

/// The limit of each search of the story.
const STORY_STATES: u64 = 2000;
/// The steps of all random walks together, and of each.
const WALKED_STEPS: usize = 12_000;
const WALK_STEPS: usize = 40;
/// The highest offset or epoch of a model. A higher number stands only for itself.
const HIGHEST_NUMBER: u32 = 16;
const SUGGESTIONS: usize = 3;

/// The lines of the steps that were seen so far.
struct Seen<'a> {
    /// The nodes, the keys and the producers. The letters of a group can stand for each other.
    groups: [String; 3],
    wanted: &'a Phrase,
    lines: HashSet<String>,
    /// One line for each pattern.
    examples: HashMap<String, String>,
}

impl Story {
    /// The error has the lines that are closest to `phrase`.
    pub fn find_words(
        &self,
        phrase: &Phrase,
        instance: &dyn ModelInstance,
        registry: &Registry,
    ) -> Result<(), Vec<String>> {
        // The words of a bug are often gone from its fix.
        let unchanged = registry.configure(&self.in_bounds(&Question { rules: Vec::new(), ..self.given.clone() })).ok();
        let unchanged = unchanged.map(|config| config.instance).filter(|other| other.name() != instance.name());
        let designs: Vec<_> = [instance].into_iter().chain(unchanged.as_deref()).collect();
        if designs.iter().any(|design| self.has_words(phrase, *design)) {
            return Ok(());
        }
        let nodes = self.vocabulary.nodes.all.iter().filter(|node| node.len() == 1).map(|node| node.to_lowercase());
        let groups = [nodes.collect(), "klm".to_owned(), "pq".to_owned()];
        let mut seen = Seen { groups, wanted: phrase, lines: HashSet::default(), examples: HashMap::default() };
        if seen.on_stored_paths(instance.model(), registry) || seen.on_walks(&designs, registry) {
            return Ok(());
        }
        Err(seen.closest())
    }

    fn has_words(&self, phrase: &Phrase, instance: &dyn ModelInstance) -> bool {
        let limits = Limits { states: Some(STORY_STATES), ..Limits::default() };
        let sought = [Sought { phrase: phrase.clone(), from_line: 0 }];
        self.seek(instance, &limits, Vec::new(), &sought).sightings[0].with.is_some()
    }
}

impl Seen<'_> {
    fn on_stored_paths(&mut self, model: &str, registry: &Registry) -> bool {
        let mut stored: Vec<_> =
            Model::named(model).into_iter().flat_map(records).map(|one| (one.configuration, one.path)).collect();
        let findings = Bug::modelled_findings().filter(|finding| finding.protocol == model);
        stored.extend(findings.map(|finding| (finding.configuration.to_owned(), finding.path.to_owned())));
        stored.iter().any(|(configuration, path)| match (registry.resolve(configuration), path.parse()) {
            (Ok(instance), Ok(path)) => self.on(instance.as_ref(), &path),
            _ => false,
        })
    }

    /// The story's own designs get every other walk, and the registered configurations take turns.
    fn on_walks(&mut self, designs: &[&dyn ModelInstance], registry: &Registry) -> bool {
        let registered = registry.instances().filter(|other| other.model() == designs[0].model());
        let registered: Vec<&dyn ModelInstance> = registered.map(|other| &**other).collect();
        let turns = registered.iter().cycle().zip(designs.iter().cycle()).flat_map(|(other, own)| [other, own]);
        let mut steps = 0;
        for (number, instance) in (0..).zip(turns) {
            let path = instance.random_path(0, number, WALK_STEPS);
            if self.on(*instance, &path) {
                return true;
            }
            steps += path.0.len();
            if steps > WALKED_STEPS {
                break;
            }
        }
        false
    }

    /// True if a step of the path has the wanted words.
    fn on(&mut self, instance: &dyn ModelInstance, path: &Indices) -> bool {
        let wanted = Phrase::new(&self.pattern(self.wanted.as_str()));
        for line in instance.words_on(path).unwrap_or_default().into_iter().flatten() {
            if self.lines.contains(&line) {
                continue;
            }
            let pattern = self.pattern(&line);
            if wanted.is_in(&pattern) {
                return true;
            }
            self.examples.entry(pattern).or_insert_with(|| line.clone());
            self.lines.insert(line);
        }
        false
    }

    /// The text with the first letter of its group for each name, and with 0 for each small number.
    fn pattern(&self, text: &str) -> String {
        let letters: Vec<_> = text.to_lowercase().chars().collect();
        let same_word = |one: &char, other: &char| {
            one.is_alphabetic() && other.is_alphabetic() || one.is_ascii_digit() && other.is_ascii_digit()
        };
        let mut pattern = String::new();
        for word in letters.chunk_by(same_word).map(String::from_iter) {
            if word.parse().is_ok_and(|number: u32| number <= HIGHEST_NUMBER) {
                pattern.push('0');
            } else if let Some(group) = self.groups.iter().find(|group| word.len() == 1 && group.contains(&word)) {
                pattern += &group[..1];
            } else {
                pattern += &word;
            }
        }
        pattern
    }

    fn closest(&self) -> Vec<String> {
        let wanted = self.pattern(self.wanted.as_str());
        let mut all: Vec<_> =
            self.examples.iter().map(|(pattern, line)| (strsim::sorensen_dice(&wanted, pattern), line)).collect();
        all.sort_by(|one, other| other.0.total_cmp(&one.0).then(one.1.cmp(other.1)));
        all.into_iter().take(SUGGESTIONS).map(|(_, line)| line.clone()).collect()
    }
}
