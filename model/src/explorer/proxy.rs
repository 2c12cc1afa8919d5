//! Corrects the responses of Stateright's explorer.
//!
//! Stateright reports only what its own search has found, and that search does not run unless the user starts it. So it
//! would call a property safe in the very state that violates it. Here each state's properties are evaluated directly.
//!
//! It also calls a property safe that was switched off or never exercised. Such an entry gets the kind `Undecided` and a
//! fourth item with its result in words, which the edited script shows.

use std::sync::Arc;

use fencepost_core::engine::facts::Facts;
use fencepost_core::engine::path::Indices;
use fencepost_core::engine::story::Story;
use fencepost_core::registry::Subject;
use minijinja::HtmlEscape;
use serde_json::{Value, json};

use crate::check::scope::{Standing, Unviolated};
use crate::render::scenario;

/// A configuration, opened at a path.
pub(crate) struct View {
    pub(crate) subject: Arc<dyn Subject>,
    pub(crate) path: Indices,
    /// The id of the property that the pictures explain.
    pub(crate) property: Option<String>,
    /// The title of the bug that the path shows.
    pub(crate) title: Option<String>,
}

/// Changes to Stateright's files: a route, a text and its replacement.
const EDITS: [(&str, &str, &str); 9] = [
    // Relative URLs let several explorers share one port.
    ("app.js", "fetch(`/.", "fetch(`."),
    ("app.js", "fetch('/.", "fetch('."),
    ("app.js", "' Safety holds: '", "' Holds in this state: '"),
    (
        "app.js",
        "let expectation = p[0];",
        "if (p[3]) return {expectation: 'Always', name: p[1], discoveryPath: null, icon: '\u{2796}', summary: p[3] + ': '};
         let expectation = p[0];",
    ),
    // Until the user starts a search, Stateright has counted only the initial state.
    (
        "app.js",
        "status.recentPath = recent_path;",
        "status.recentPath = recent_path;
         if (!done && recent_path === 'no search is running')
             status.stateCount = status.uniqueStateCount = status.maxDepth = 'not counted yet';",
    ),
    // Number the explorer's list from -1, because its first two entries are not steps.
    ("", "<ol class", "<ol start=\"-1\" class"),
    ("", "<h1><a href=\"/\">", "<h1><a href=\"./\">"),
    ("", "<a href=\"https://docs.rs", "<a href=\"/index.html\">All counterexamples</a> <a href=\"https://docs.rs"),
    (
        "",
        "</head>",
        concat!("<link rel=\"icon\" href=\"data:,\"><style>", include_str!("web/explorer.css"), "</style></head>"),
    ),
];

/// The command that saves the current path goes after this tag of Stateright's page.
const STATE_PANE: &str = "<section class=\"main-flex-right\">";

impl View {
    /// Corrects the response for a route, which is given without its leading slash.
    pub(super) fn correct(&self, route: &str, mut body: String) -> serde_json::Result<String> {
        if route == ".status" {
            return Ok(self.status(serde_json::from_str(&body)?).to_string());
        }
        if let Some(parent) = route.strip_prefix(".states") {
            let mut states: Vec<Value> = serde_json::from_str(&body)?;
            let choices = parent.trim_matches('/').parse().ok();
            let choices =
                choices.and_then(|path| scenario::next_actions(self.subject.as_ref(), &path).ok()).unwrap_or_default();
            for state in &mut states {
                if let Some((_, words)) = choices.iter().find(|(index, _)| state["actionIndex"] == *index) {
                    state["action"] = words.as_str().into();
                }
                let path = format!("{}/{}", parent.trim_end_matches('/'), state["actionIndex"]);
                if let Ok(path) = path.trim_start_matches('/').parse() {
                    self.state(&path, state);
                }
            }
            return serde_json::to_string(&states);
        }
        if route.is_empty() {
            let command = HtmlEscape(&scenario::command(self.subject.as_ref())).to_string();
            let note = include_str!("web/command.html").replace("{command}", &command);
            body = body.replace(STATE_PANE, &format!("{STATE_PANE}{note}"));
        }
        Ok(EDITS.iter().filter(|(file, ..)| *file == route).fold(body, |body, (_, from, to)| body.replace(from, to)))
    }

    /// Lists the known counterexamples. The other properties appear once a complete search has decided them.
    fn status(&self, mut status: Value) -> Value {
        let story = self.subject.story(&self.path);
        let violations = || story.iter().flat_map(|story| &story.frames).flat_map(|frame| &frame.violations);
        let examples = status["properties"].as_array().into_iter().flatten().skip(self.subject.properties().len());
        let applied = examples.enumerate().map(|(bit, example)| u64::from(!example[2].is_null()) << bit).sum();
        let rest = Unviolated::new(self.subject.as_ref(), Facts { failed: 0, applied }, false);
        let mut properties = Vec::new();
        for (index, property) in self.subject.properties().iter().enumerate() {
            let found = match violations().find(|violation| violation.id == property.id) {
                Some(violation) => Indices(self.path.0[..=violation.since].to_vec()).to_string().into(),
                None => status["properties"][index][2].take(),
            };
            if !found.is_null() || status["done"] == true {
                properties.push(self.entry(property.id, &found, Some(&rest), ""));
            }
        }
        status["properties"] = properties.into();
        let title = self.title.iter().map(String::as_str).chain([self.subject.name()]);
        status["model"] = title.collect::<Vec<_>>().join(": ").into();
        if status["recent_path"].is_null() {
            status["recent_path"] = "no search is running".into();
        }
        status
    }

    /// A property as Stateright's page expects it. `found` is the path of its counterexample, or null.
    fn entry(&self, id: &str, found: &Value, rest: Option<&Unviolated>, place: &str) -> Value {
        let title = self.subject.property_title(id);
        let standing = if found.is_null() { rest.map(|rest| rest.standing(id)) } else { None };
        let words = match standing {
            None | Some(Standing::Holds) => return json!(["Always", title, found]),
            Some(standing @ Standing::NotExercised) => format!("{standing}{place}"),
            Some(standing) => standing.to_string(),
        };
        json!(["Undecided", title, null, words[..1].to_uppercase() + &words[1..]])
    }

    /// Corrects the property results of one state. Stateright's page shows a violation in a state only if the
    /// property's counterexample path equals that state's path.
    fn state(&self, path: &Indices, state: &mut Value) {
        // The harm of some violations, such as a late commit that arrives, makes the property true again.
        let story = self.subject.story(path).map(Story::with_lasting_violations);
        let violations = story.iter().flat_map(|story| &story.frames[story.steps()].violations);
        let mut violated = self.subject.violated(path).unwrap_or_default();
        violated.extend(
            violations.filter_map(|one| self.subject.properties().into_iter().find(|known| known.id == one.id)),
        );
        let mut properties = self.subject.properties();
        properties.sort_by_key(|property| !violated.contains(property));
        let facts =
            story.is_some().then(|| Facts { failed: 0, ..self.subject.facts_after(&self.subject.script(path)) });
        let rest = facts.map(|facts| Unviolated::new(self.subject.as_ref(), facts, false));
        state["properties"] = properties
            .iter()
            .map(|property| {
                let found = violated.contains(property).then(|| path.to_string());
                self.entry(property.id, &found.into(), rest.as_ref(), " in this state")
            })
            .collect();
        // The child process that drew this state knows neither the selected property nor earlier violations.
        if let Some(story) = story.filter(|story| story.has_pictures() && !violated.is_empty()) {
            state["svg"] = story.svg(self.property.as_deref()).into();
        }
    }
}
