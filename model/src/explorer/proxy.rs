//! Corrects the responses of Stateright's explorer.
//!
//! Stateright reports only what its own search has found, and that search knows neither limits nor shortest paths. So it
//! never runs. Each state's properties are evaluated directly, and the status comes from [`super::search`].
//!
//! Stateright also calls a property safe that was switched off or never exercised. Such an entry gets the kind
//! `Undecided`. An entry can have a fourth item with its result in words, which `web/served.js` shows.

use std::sync::Arc;

use fencepost_engine::flags::PropertyFlags;
use fencepost_engine::path::Indices;
use fencepost_engine::timeline::Timeline;
use fencepost_registry::{ModelInstance, Property};
use minijinja::HtmlEscape;
use serde_json::{Value, json};

use super::own::slug_stem;
use super::pages::with_code;
use super::search::{Found, doubt};
use crate::cause::harm_rank;
use crate::check::path::first_violations;
use crate::check::scope::Unviolated;
use crate::render::scenario;

/// A configuration, opened at a path.
pub(crate) struct View {
    pub(crate) instance: Arc<dyn ModelInstance>,
    pub(crate) path: Indices,
    /// The id of the property that the pictures explain.
    pub(crate) property: Option<String>,
    /// The title of the user's question, or of the bug that the path shows.
    pub(crate) title: Option<String>,
    /// The slug of the page with the same steps.
    pub(crate) page: Option<String>,
    /// Its name in an address: the configuration's, and for a question file also `@` and a hash of that file.
    pub(crate) name: String,
    /// The arguments of the process that "Run to completion" starts.
    pub(crate) search: Vec<String>,
}

/// Changes to Stateright's files: a route, a text and its replacement.
const EDITS: [(&str, &str, &str); 19] = [
    // Our script checks the address and the server before the page shows anything. Its URLs are relative, so that several
    // explorers can share one port.
    ("app.js", "fetch(`/.", "request(`."),
    ("app.js", "window.onhashchange();", ""),
    ("app.js", "refreshStatus();", ""),
    ("app.js", "prevStep, svg})", "prevStep, svg, label})"),
    ("app.js", "step.svg = svg;", "step.svg = svg; step.label = label ?? '';"),
    ("app.js", "prevStep: step,", "prevStep: step, label: nextStep.label,"),
    ("", "text: progress,", "html: progress,"),
    ("app.js", "' Safety holds: '", "' Holds in this state: '"),
    ("", "onclick=\"runToCompletion()\"", "id=\"run\" data-bind=\"disable: status().isRunning\""),
    ("", "</button>", "</button> <button id=\"stop\" data-bind=\"visible: status().isRunning\">Stop</button>"),
    ("", "attr: {title: 'Recent path: ' + recentPath}", "attr: {id: 'progress'}"),
    ("", "data: status().properties,", "data: status().properties.filter((one) => one.discoveryPath),"),
    ("", "<!-- ko if: showCurrent", concat!(include_str!("web/others.html"), "<!-- ko if: showCurrent")),
    ("", "$data.icons + ' '", "$data.label"),
    // Number the explorer's list from -1, because its first two entries are not steps.
    ("", "<ol class", "<ol start=\"-1\" class"),
    ("", "<h1><a href=\"/\">", "<h1><a href=\"./\">"),
    ("", "<a href=\"https://docs.rs", "<a href=\"/index.html\">All counterexamples</a> <a href=\"https://docs.rs"),
    (
        "",
        "<section class=\"main-flex-right\">",
        concat!("<section class=\"main-flex-right\">", include_str!("web/command.html")),
    ),
    (
        "",
        "</head>",
        concat!("<link rel=\"icon\" href=\"data:,\"><style>", include_str!("web/explorer.css"), "</style></head>"),
    ),
];

impl View {
    pub(crate) fn new(instance: Arc<dyn ModelInstance>, path: Indices) -> Self {
        let search = vec![format!("--search={}", instance.name())];
        Self { name: instance.name().to_owned(), instance, path, property: None, title: None, page: None, search }
    }

    /// Two stories can have one configuration, so the address of a file's question also names that file's contents.
    pub(crate) fn name_file(&mut self, text: &str) {
        self.name = format!("{}@{}", self.instance.name(), slug_stem("file", text));
    }

    pub(super) fn heading(&self) -> String {
        self.title.iter().map(String::as_str).chain([self.instance.name()]).collect::<Vec<_>>().join(": ")
    }

    /// Edits one of Stateright's files. Its route is given without the leading slash.
    pub(super) fn file(&self, route: &str, body: String) -> String {
        let edits = EDITS.iter().filter(|(file, ..)| *file == route);
        let body = edits.fold(body, |body, (_, from, to)| body.replace(from, to));
        body.replace("{command}", &HtmlEscape(&scenario::command(self.instance.as_ref())).to_string())
    }

    /// Corrects Stateright's list of the states that follow a path. The initial state follows the empty one.
    pub(super) fn states(&self, parent: &Indices, mut states: Vec<Value>) -> Value {
        let choices = scenario::next_actions(self.instance.as_ref(), parent).unwrap_or_default();
        let paths: Vec<_> = (0..states.len()).map(|index| Indices([&parent.0[..], &[index]].concat())).collect();
        // The harm of some violations, such as a late commit that arrives, makes the property true again.
        let timelines: Vec<_> =
            paths.iter().map(|path| self.instance.timeline(path).map(Timeline::with_lasting_violations)).collect();
        let arrivals: Vec<_> = timelines.iter().map(|timeline| arrival(timeline.as_ref()?)).collect();
        for (index, (state, timeline)) in states.iter_mut().zip(timelines).enumerate() {
            // A delivery reads as in the pictures, unless that leaves out what tells two messages apart.
            let is_clear = arrivals.iter().filter(|other| **other == arrivals[index]).count() == 1;
            let words = arrivals[index].as_ref().filter(|_| is_clear).or(choices.get(index).map(|(_, words)| words));
            if let Some(words) = words {
                state["action"] = words.as_str().into();
            }
            self.state(&paths[index], timeline, state);
        }
        states.into()
    }

    /// Lists the known counterexamples, the most harmful first. The other properties follow once a search has decided them.
    pub(super) fn status(&self, found: &Found) -> Value {
        let opened = self.instance.timeline(&self.path).as_ref().map_or_default(first_violations);
        let (mut violated, mut others) = (Vec::new(), Vec::new());
        for (index, property) in self.instance.properties().iter().enumerate() {
            let own = opened.get(property.id).map(|step| Indices(self.path.0[..=*step].to_vec()));
            let searched = found.violations.get(&index).map(|one| (Indices(one.path.clone()), one.remark.as_str()));
            let paths = searched.into_iter().chain(own.map(|path| (path, "(on the stored path)")));
            let title = self.instance.property_title(property.id);
            if let Some((path, source)) = paths.min_by_key(|(path, _)| path.steps()) {
                let words = format!("\u{26a0}\u{fe0f} Counterexample found at step {} {source}", path.steps());
                violated.push((property.id, json!(["Always", title, path.to_string(), words])));
            } else {
                others.extend(found.standing(property.id).map(|doubt| unviolated(&title, doubt)));
            }
        }
        violated.sort_by_key(|(id, _)| harm_rank(self.instance.model(), id));
        json!({
            "model": self.heading(),
            "done": found.is_complete(),
            "running": found.is_running(),
            // A symbolic search does not count its steps.
            "state_count": (found.progress.generated >= found.progress.unique).then_some(found.progress.generated),
            "unique_state_count": found.progress.unique,
            "max_depth": found.progress.depth,
            "recent_path": found.words(),
            "progress_html": progress_html(&found.words()),
            "properties": violated.into_iter().map(|(_, entry)| entry).chain(others).collect::<Vec<_>>(),
        })
    }

    /// Corrects the property results of one state. Stateright's page shows a violation in a state only if the
    /// property's counterexample path equals that state's path.
    fn state(&self, path: &Indices, timeline: Option<Timeline>, state: &mut Value) {
        let violations = timeline.iter().flat_map(|timeline| &timeline.frames[timeline.steps()].violations);
        let mut violated = self.instance.violated(path).unwrap_or_default();
        violated.extend(
            violations.filter_map(|one| self.instance.properties().into_iter().find(|known| known.id == one.id)),
        );
        let mut properties = self.instance.properties();
        properties.sort_by_key(|property| !violated.contains(property));
        let flags = PropertyFlags { failed: 0, ..self.instance.flags_after(&self.instance.script(path)) };
        let rest = Unviolated::new(self.instance.as_ref(), flags, false);
        let entry = |property: &Property| {
            let title = self.instance.property_title(property.id);
            if violated.contains(property) {
                return json!(["Always", title, path.to_string()]);
            }
            unviolated(&title, doubt(&rest.standing(property.id), " in this state").as_deref())
        };
        let titles: Vec<_> = violated.iter().map(|property| self.instance.property_title(property.id)).collect();
        state["label"] = Value::String(match (titles.is_empty(), rest.unchecked.is_empty()) {
            (false, _) => format!("[\u{26a0}\u{fe0f} violates {}] ", titles.join(", ")),
            (true, true) => "[no violation] ".to_owned(),
            (true, false) => "[no violation, but some properties are off] ".to_owned(),
        });
        state["properties"] = properties.iter().map(entry).collect();
        // The child process that drew this state knows neither the selected property nor earlier violations.
        if let Some(timeline) = timeline.filter(|timeline| timeline.has_pictures() && !violated.is_empty()) {
            state["svg"] = timeline.svg(self.property.as_deref()).into();
        }
    }
}

/// A result starts with its word, and two spaces.
fn progress_html(words: &str) -> String {
    match words.split_once("  ") {
        Some((word, rest)) => format!("<b class=\"word {}\">{word}</b> {}", word.to_lowercase(), with_code(rest)),
        None => with_code(words),
    }
}

/// The last step in words, if a message arrives or is lost in it.
fn arrival(timeline: &Timeline) -> Option<String> {
    let last = timeline.frames.last()?;
    last.message.map(|_| last.action.clone())
}

/// A property without a counterexample, as Stateright's page expects it.
fn unviolated(title: &str, doubt: Option<&str>) -> Value {
    doubt.map_or_else(|| json!(["Always", title, null]), |words| json!(["Undecided", title, null, words]))
}
