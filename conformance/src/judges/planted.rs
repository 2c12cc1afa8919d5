//! Judges the reference with a planted bug by the promises alone, for the workspace's tests.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::atomic::AtomicBool;
use std::sync::{Mutex, OnceLock};

use fencepost_fixtures::{Design, Protocol, corpus};

use super::campaign::{Entrant, Tournament};
use super::{Excuses, Mode, Venue};
use crate::replay::bugs::records_a_bug;
use crate::replay::document::replay_document;
use crate::saving::Output;
use crate::subjects::{BuiltIn, Instances, Subject as _};
use crate::targets::Settings;

/// The first promise that the design breaks in these built-in traces of a log, or in the histories of `count` seeds. The history is
/// saved in `folder`.
pub fn first_broken_promise(
    design: &Design,
    traces: &BTreeSet<String>,
    protocol: Protocol,
    count: u64,
    folder: &Path,
) -> Option<&'static str> {
    let mut reference = BuiltIn.start().expect("the reference starts");
    reference.hello.assume_own_cleaner();
    let hello = &reference.hello;
    let settings = Settings::of(design);
    if protocol == Protocol::Compaction {
        for trace in traces.iter().filter_map(|id| corpus::find(id)).filter(|trace| !records_a_bug(trace)) {
            let verdict = replay_document(&trace, hello, reference.target.as_mut(), settings).verdict;
            if let Some(promise) = verdict.promises().next() {
                return Some(promise.name());
            }
        }
    }
    let cancelled = AtomicBool::new(false);
    let entrant = |mode| {
        let venue = Venue {
            jobs: 1,
            hello,
            settings,
            excuses: Excuses::default(),
            named: Vec::new(),
            allowed: &[],
            live: None,
            cancelled: &cancelled,
            pace: Mutex::default(),
            has_own_assignor: OnceLock::new(),
            fetches_at_once: OnceLock::new(),
        };
        Entrant { mode, venue, count }
    };
    let entrants: Vec<_> = Mode::all().into_iter().filter(|mode| mode.protocol() == protocol).map(entrant).collect();
    let instances = &Instances::new(&BuiltIn);
    let tournament = Tournament { instances, first_seed: 0, fails_fast: true, on_seed: &|| {}, on_shrinking: &|| {} };
    let standings = tournament.play(&entrants, &mut Output { folder, errors: Vec::new() });
    let mut results = standings.judged.iter().flat_map(|judged| &judged.promises);
    results.find(|result| result.broken > 0).map(|result| result.promise.name)
}
