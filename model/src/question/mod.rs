//! What `check` and `hunt` are asked, and what fails them.
//!
//! Flags, the suffixes of a name, a question file and a story all build one [`Request`]. Both commands find violations,
//! compare them with the baseline, and pass each to [`Policy::judge`].
//!
//! | module | subject |
//! |---|---|
//! | `expected` | what a file says under `expect` |
//! | `policy` | which harms fail a run |
//! | `unsafe_rules` | the rules that we know to do harm |
//! | `change` | the user's changes, and whether one takes effect |
//! | `words` | what a change does, in sentences |

pub(crate) mod change;
mod expected;
pub(crate) mod policy;
mod unsafe_rules;
mod words;

use std::path::PathBuf;

use fencepost_registry::Registry;
use fencepost_registry::config::{Question, ResolvedConfig};

pub(crate) use self::expected::{Accepted, COST_NAMES, Expected, ExpectedVerdict, OLD_BUG, harm_name};
pub(crate) use self::policy::{FailOn, Harm, Policy, Ruling, Standing, Violation, is_among};
pub(crate) use self::unsafe_rules::UnsafeRule;
pub(crate) use self::words::{change_in_words, name_of_change};
use crate::story::Story;

/// A design, its baseline, its bounds and the policy that judges it.
///
/// `check` searches the bounds of `config`. `hunt` takes the bounds of `given` as pins, and chooses all others.
#[derive(Clone)]
pub struct Request {
    /// The design and its bounds as the user wrote them, with the flags.
    pub(crate) given: Question,
    /// That question with every key. For a hunt, it has no pins, because those may be valid only in a larger size.
    pub(crate) config: ResolvedConfig,
    /// The steps that narrow those bounds.
    pub(crate) story: Option<Story>,
    /// The design without the user's rules, mutant and Kafka settings. `None` if it has none of them.
    pub baseline: Option<Question>,
    pub(crate) expected: Expected,
    pub policy: Policy,
    /// The question file that it comes from.
    pub(crate) file: Option<PathBuf>,
    /// That file's `title`.
    pub(crate) title: Option<String>,
    /// The name that the user typed and the keys that differ from it, unless the result's heading says the same.
    pub(crate) asked: Option<String>,
    /// Its design in the user's words, as in "Kafka 4.4 with KIP-279 undone". Without a file, it starts with the typed name.
    pub(crate) design: String,
    /// What its name stands for, if that is not obvious.
    pub(crate) note: Option<String>,
    /// For a file, its name and the flags, as another command takes them. Otherwise empty.
    pub(crate) arguments: String,
}

impl Request {
    /// Every spelling of a question ends here. The caller adds the story and the words.
    pub(crate) fn new(given: Question, config: ResolvedConfig, expected: Expected, registry: &Registry) -> Self {
        let baseline = change::baseline_of(&given, &config, registry);
        let policy = Policy::new(&given, &config, &expected, registry);
        Self {
            given,
            config,
            story: None,
            baseline,
            expected,
            policy,
            file: None,
            title: None,
            asked: None,
            design: String::new(),
            note: None,
            arguments: String::new(),
        }
    }

    /// Another design within the bounds of the request's story, if it has one.
    pub(crate) fn in_story(&self, design: &Question) -> Question {
        self.story.as_ref().map_or_else(|| design.clone(), |story| story.in_bounds(design))
    }
}
