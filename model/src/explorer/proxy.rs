//! Corrects the responses of Stateright's explorer.
//!
//! Stateright reports only what its own search has found, and that search does not run unless the user starts it. So it
//! would call a property safe in the very state that violates it. Here each state's properties are evaluated directly.

use std::sync::Arc;

use serde_json::{Value, json};

use crate::engine::path::Indices;
use crate::engine::story::Story;
use crate::registry::Subject;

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
const EDITS: [(&str, &str, &str); 7] = [
    // Relative URLs let several explorers share one port.
    ("app.js", "fetch(`/.", "fetch(`."),
    ("app.js", "fetch('/.", "fetch('."),
    ("app.js", "' Safety holds: '", "' Holds in this state: '"),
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

impl View {
    /// Corrects the response for a route, which is given without its leading slash.
    pub(super) fn correct(&self, route: &str, body: String) -> serde_json::Result<String> {
        if route == ".status" {
            return Ok(self.status(serde_json::from_str(&body)?).to_string());
        }
        if let Some(parent) = route.strip_prefix(".states") {
            let mut states: Vec<Value> = serde_json::from_str(&body)?;
            for state in &mut states {
                let path = format!("{}/{}", parent.trim_end_matches('/'), state["actionIndex"]);
                if let Ok(path) = path.trim_start_matches('/').parse() {
                    self.state(&path, state);
                }
            }
            return serde_json::to_string(&states);
        }
        Ok(EDITS.iter().filter(|(file, ..)| *file == route).fold(body, |body, (_, from, to)| body.replace(from, to)))
    }

    /// Lists the known counterexamples. The other properties appear once a complete search has decided them.
    fn status(&self, mut status: Value) -> Value {
        let story = self.subject.story(&self.path);
        let violations = || story.iter().flat_map(|story| &story.frames).flat_map(|frame| &frame.violations);
        let mut properties = Vec::new();
        for (index, property) in self.subject.properties().iter().enumerate() {
            let found = match violations().find(|violation| violation.id == property.id) {
                Some(violation) => Indices(self.path.0[..=violation.since].to_vec()).to_string().into(),
                None => status["properties"][index][2].take(),
            };
            if !found.is_null() || status["done"] == true {
                properties.push(json!(["Always", self.subject.property_title(property.id), found]));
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
        state["properties"] = properties
            .iter()
            .map(|property| {
                let found = violated.contains(property).then(|| path.to_string());
                json!(["Always", self.subject.property_title(property.id), found])
            })
            .collect();
        // The child process that drew this state knows neither the selected property nor earlier violations.
        if let Some(story) = story.filter(|story| story.has_pictures() && !violated.is_empty()) {
            state["svg"] = story.svg(self.property.as_deref()).into();
        }
    }
}
