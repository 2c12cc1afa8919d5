//! The HTTP server of `explore`.
//!
//! | route | response |
//! |---|---|
//! | `/index.html` | the index |
//! | `/SLUG.html` | a counterexample, step by step |
//! | `/steps.html` | the steps on the command line, if they violate nothing |
//! | `/finding-NAME.html` | a finding's page of the manual |
//! | `/explore/SLUG` | a redirect to its last state in Stateright's explorer |
//! | `/explore/SLUG--story` | the same for the path on the page, if that is not the shortest one |
//! | `/explore/SLUG/...` | Stateright's routes for its configuration |
//! | `/...` | Stateright's routes for the configuration on the command line; without one, `/` is the index |

use std::io;

use fencepost_core::registry::Registry;

use super::backend::Backends;
use super::catalogue::{Counterexample, counterexamples, linked_findings, listed_findings};
use super::http::Server;
use super::manual;
use super::pages::{ASSETS, Mode, Pages};
use super::proxy::View;
use crate::route::Violation;

enum Response {
    Content(String),
    Redirect(String),
    NotFound,
}

/// The slug of [`Own::Steps`].
pub(crate) const STEPS: &str = "steps";

/// The pages for the command line's arguments.
pub(crate) enum Own {
    /// They precede the stored ones.
    Counterexamples(Vec<Counterexample>),
    /// The page of steps that violate nothing.
    Steps(String),
}

/// Serves until the process ends. `root` is the explorer at `/`.
pub(crate) fn serve(server: &Server, registry: &Registry, root: Option<View>, own: Own, memory_mb: u64) {
    let (own, steps) = match own {
        Own::Counterexamples(all) => (all, None),
        Own::Steps(page) => (Vec::new(), Some(page)),
    };
    let mut site = Site {
        entries: own.into_iter().chain(counterexamples(registry)).collect(),
        pages: Pages::new(Mode::Served, registry),
        backends: Backends::new(memory_mb),
        registry,
        root,
        steps,
    };
    for request in &server.0 {
        let route = request.url.split('?').next().unwrap_or_default().trim_start_matches('/');
        let content = |kind| format!("Content-Type: {kind}; charset=utf-8");
        let (status, header, body) = match site.respond(&request.method, route) {
            Ok(Response::Content(body)) => ("200 OK", content(content_type(route)), body),
            Ok(Response::Redirect(url)) => ("302 Found", format!("Location: {url}"), String::new()),
            Ok(Response::NotFound) => {
                ("404 Not Found", content("text/plain"), "Not found. The index is at /index.html.\n".to_owned())
            }
            Err(error) => ("500 Internal Server Error", content("text/plain"), format!("{error}\n")),
        };
        request.respond(status, &header, &body);
    }
}

fn content_type(route: &str) -> &'static str {
    match route.rsplit('.').next() {
        Some("css") => "text/css",
        Some("js") => "text/javascript",
        Some(end) if end == "status" || end.starts_with("states") => "application/json",
        _ => "text/html",
    }
}

struct Site<'a> {
    entries: Vec<Counterexample>,
    pages: Pages<'a>,
    backends: Backends,
    registry: &'a Registry,
    root: Option<View>,
    steps: Option<String>,
}

impl Site<'_> {
    fn respond(&mut self, method: &str, route: &str) -> io::Result<Response> {
        let entry = |slug: &str| self.entries.iter().find(|entry| entry.slug == slug);
        let mut forward = |view: &View, route: &str| match self.backends.request(&view.subject, method, route)? {
            Some(body) => Ok(Response::Content(view.correct(route, body)?)),
            None => Ok(Response::NotFound),
        };
        if route == "index.html" || route.is_empty() && self.root.is_none() {
            return Ok(Response::Content(self.pages.index(&self.entries, &listed_findings(&self.entries, true), true)));
        }
        if let Some((_, text)) = ASSETS.into_iter().find(|(name, _)| *name == route) {
            return Ok(Response::Content(text.to_owned()));
        }
        if let Some(page) = self.steps.as_ref().filter(|_| route.strip_suffix(".html") == Some(STEPS)) {
            return Ok(Response::Content(page.clone()));
        }
        if let Some(entry) = route.strip_suffix(".html").and_then(entry) {
            return self.pages.counterexample(entry).map(Response::Content).map_err(io::Error::other);
        }
        if route.starts_with("finding-") {
            let findings = linked_findings(&self.entries, &listed_findings(&self.entries, true));
            if let Some(finding) = findings.iter().find(|finding| manual::file(finding) == route) {
                return Ok(Response::Content(self.pages.finding(finding, &findings, &self.entries)));
            }
        }
        let mut parts = route.splitn(3, '/');
        if let (Some("explore"), Some(slug)) = (parts.next(), parts.next())
            && let Some(entry) = entry(slug).or_else(|| entry(slug.strip_suffix("--story")?))
        {
            let run = if slug == entry.slug { entry.shortest() } else { entry.shown(self.registry) };
            let Violation { subject, path, property } = run.map_err(io::Error::other)?;
            let Some(inner) = parts.next() else { return Ok(Response::Redirect(format!("/{route}/#/steps/{path}"))) };
            let (property, title) = (Some(property.to_owned()), Some(entry.title.clone()));
            return forward(&View { subject, path, property, title }, inner);
        }
        self.root.as_ref().map_or(Ok(Response::NotFound), |root| forward(root, route))
    }
}
