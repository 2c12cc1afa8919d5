//! The pages of the violations in a JSON report of `hunt` or `check`. A fixed or an added one is compared with the other design.

use std::error::Error;
use std::path::Path;

use fencepost_fixtures::program::read_text;
use fencepost_registry::Registry;
use fencepost_registry::names::Name;
use serde::Deserialize;

use super::catalogue::{Counterexample, Sides};
use super::own::{OwnPages, PlainRun};
use crate::cause::Diagnoser;
use crate::hunt::baseline::Effect;

const MAX_MIB: u64 = 64;

#[derive(Deserialize)]
#[serde(expecting = "a JSON report of `hunt` or `check`")]
struct Report {
    verdicts: Vec<Verdict>,
    #[serde(default)]
    fixed: Vec<Verdict>,
}

#[derive(Deserialize)]
struct Verdict {
    configuration: String,
    property: String,
    path: Option<String>,
    change: Option<Effect>,
    other_configuration: Option<String>,
    /// Set for endless work, which no state of the path shows.
    stall: Option<serde::de::IgnoredAny>,
}

/// True for a JSON file with verdicts. A trace or a question can be written in JSON too.
pub(crate) fn is_report(argument: &str) -> bool {
    let file = Path::new(argument);
    file.is_file() && read_text(file, MAX_MIB).is_ok_and(|text| text.starts_with('{') && text.contains("\"verdicts\":"))
}

impl OwnPages {
    /// Adds the violations that a change does not leave as they are. Causes are named while `has_time` says so.
    pub(crate) fn add_report(
        &mut self,
        file: &Path,
        has_time: &dyn Fn() -> bool,
        registry: &Registry,
    ) -> Result<(), Box<dyn Error>> {
        let Report { verdicts, fixed } = serde_json::from_str(&read_text(file, MAX_MIB)?)?;
        for verdict in fixed.into_iter().chain(verdicts).filter(|one| one.change != Some(Effect::Unchanged)) {
            let Some(path) = &verdict.path else { continue };
            let (instance, path) = (registry.resolve(&verdict.configuration)?, path.parse()?);
            instance.violated(&path)?;
            let (lead, sides) = match verdict.change {
                Some(Effect::Fixed) => ("Fixed: ", Some(Sides { own: "without the change", other: "with the change" })),
                Some(Effect::Added) => ("Added: ", Some(Sides { own: "with the change", other: "without the change" })),
                Some(_) => ("Undecided: ", None),
                None => ("", None),
            };
            if verdict.stall.is_some() {
                let result = vec!["After these steps, a fair run never finishes its work.".to_owned()];
                let run = PlainRun::new(&instance, path, Some(format!("{lead}Endless work")), Vec::new(), result);
                self.add_plain(Some(file), run);
                continue;
            }
            let id = instance.properties()[instance.find_property(&verdict.property)?].id;
            if instance.timeline(&path).is_none_or(|timeline| timeline.verdict(id).is_none()) {
                return Err(
                    format!("its path no longer violates {id} in {}; write the report again", instance.name()).into()
                );
            }
            let cause = has_time().then(|| Diagnoser::quick(registry).diagnose_path(instance.as_ref(), &path, id));
            let mut page = Counterexample::of_steps(&instance, &path, id, None, cause.flatten());
            if let Some((other, sides)) = verdict.other_configuration.zip(sides) {
                if Name::of(&other).protocol != Name::of(instance.name()).protocol {
                    return Err(format!("{other} has another model than {}", instance.name()).into());
                }
                page.compared = Some((registry.resolve(&other)?, sides));
            }
            let title = format!("{lead}{}", page.title);
            self.add(Some(file), Some(&title), vec![page]);
        }
        Ok(())
    }
}
