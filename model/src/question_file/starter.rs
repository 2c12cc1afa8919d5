//! What the question file of a model's starter bounds guards, what it misses, and one change that makes it fail.

use std::fmt::Write;

use fencepost_engine::harness::{LATEST_STARTER, THREE_BROKER_STARTER};
use fencepost_registry::config::ResolvedConfig;
use fencepost_registry::names::Name;

use crate::embedded::{Model, Starter};

/// No fenced broker returns in these bounds, so an unclean election has no candidate.
const WITH_THREE_BROKERS: Starter = Starter { property: "isr-has-committed", unsafe_change: "--rule KIP-279=undone" };

impl Starter {
    /// Returns `None` if the configuration has other bounds.
    pub(crate) fn of(config: &ResolvedConfig) -> Option<&'static Self> {
        let question = config.question();
        if !question.has_starter_bounds() {
            return None;
        }
        if question.parts().bounds == THREE_BROKER_STARTER {
            return Some(&WITH_THREE_BROKERS);
        }
        Model::named(config.model()).map(|model| &model.starter)
    }

    /// The comment at the top of the file of the configuration `name`.
    pub(crate) fn introduction(&self, name: Name<'_>) -> String {
        let mut out = format!(
            "# With the starter bounds and Kafka 4.4's rules, this question passes. One unsafe change violates {}:\n\
             #   fencepost-model check --config FILE {}\n\
             # After you edit the file, try such a change again. If the question still passes, it guards nothing.\n",
            self.property, self.unsafe_change
        );
        out.push_str("# It misses the findings in Kafka 4.4, so run `hunt` too.\n");
        if name.bounds == THREE_BROKER_STARTER {
            let _ = writeln!(
                out,
                "# These bounds avoid the finding lost-ack, because the first leader writes nothing. To see it, add\n\
                 #   --set writes=1,0,0 --set fences=0\n\
                 # No replica joins the ISR, and no election can be unclean, so check the bounds `{LATEST_STARTER}` too."
            );
        } else if name.bounds != LATEST_STARTER {
            let _ = writeln!(out, "# For a new question, start from the bounds `{LATEST_STARTER}`.");
        }
        out + "\n"
    }
}
