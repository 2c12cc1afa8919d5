//! The routes of `explore`.
//!
//! | route | response |
//! |---|---|
//! | `/index.html` | the index |
//! | `/SLUG.html` | a run, step by step |
//! | `/finding-NAME.html` | a finding's page of the manual |
//! | `/explore/SLUG/...` | Stateright's routes for its configuration; the page opens at the run's last state |
//! | `/explore/SLUG--story/...` | the same for the path on the page, if that is not the shortest one |
//! | `/explore/CONFIGURATION/...` | the same for any configuration, with its bounds and rules in its name |
//! | `/...` | the same for the configuration on the command line |
//! | `/` | a redirect to that configuration's own address, so that a copied link names it; without one, the index |
//!
//! An explorer also has `.stop`, `.verdict/STEP/PATH` with the judgement of a path, and `.page/PATH`, which leads to its page.
//!
//! In place of a slug, any name or title of a bug redirects to that slug.
//!
//! Each page gets a tag for its contents, which its script sends back in `If-Match`. After a restart with another
//! question, the response is 412, so that a tab never mixes two models.

use std::cell::OnceCell;
use std::collections::HashMap;
use std::error::Error;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash};
use std::io;
use std::net::TcpListener;
use std::rc::Rc;
use std::sync::Arc;
use std::time::SystemTime;

use fencepost_bugs::names::is_id;
use fencepost_engine::path::{Indices, PathError};
use fencepost_registry::{ModelInstance, Registry, RenderError, UnknownName};
use minijinja::HtmlEscape;
use percent_encoding::{CONTROLS, percent_decode_str, utf8_percent_encode};
use tiny_http::{Method, Request};

use super::backend::Backends;
use super::catalogue::{Counterexample, Group, counterexamples, linked_findings, listed_findings};
use super::http::{self, Reply, header};
use super::own::{OwnPages, PlainRun};
use super::pages::{Mode, Pages};
use super::proxy::View;
use super::search::{LimitFlags, Search};
use super::verdict::{Explained, panel};
use super::{address, index, manual};
use crate::render::unmodelled::{mentions, without_steps};
use crate::route::{NamedBug, Violation, bugs_named};
use crate::text_search::key;

/// Serves until the process ends. `root` is the explorer at `/`, and `limits` apply to each search that a page starts.
pub(crate) fn serve(
    (listener, address): (TcpListener, &str),
    registry: &Registry,
    root: Option<View>,
    mut own: OwnPages,
    limits: LimitFlags,
) -> io::Result<()> {
    let entries: Vec<_> = own.counterexamples.drain(..).chain(counterexamples(registry)).collect();
    let mut site = Site {
        listed: entries.len(),
        entries,
        own,
        pages: Pages::new(Mode::Served, registry),
        rendered: HashMap::new(),
        root: root.map(Rc::new),
        views: HashMap::new(),
        backends: Backends::default(),
        searches: HashMap::new(),
        explained: HashMap::new(),
        links: OnceCell::new(),
        built: std::env::current_exe().and_then(|program| program.metadata()?.modified()).ok(),
        limits,
        registry,
    };
    let mut reply =
        |request: &Request| site.reply(request).unwrap_or_else(|error| Reply::text(500, format!("{error}\n")));
    http::serve(listener, address, &mut reply)
}

struct Site<'a> {
    /// The index has the first `listed` of them. The others are known limits that an address has named.
    entries: Vec<Counterexample>,
    listed: usize,
    /// The user's other pages and results.
    own: OwnPages,
    pages: Pages<'a>,
    /// The pages that were requested, by their routes. An open page asks for its own every few seconds.
    rendered: HashMap<String, Rc<str>>,
    root: Option<Rc<View>>,
    /// The explorers that were requested, by their slugs.
    views: HashMap<String, Rc<View>>,
    backends: Backends,
    /// The latest search of each question, by its arguments.
    searches: HashMap<Vec<String>, Search>,
    /// The violations of the paths that were requested, by the configuration, the preferred property and the path.
    explained: HashMap<String, Option<Explained>>,
    /// Where the names and the titles of the index lead.
    links: OnceCell<HashMap<String, String>>,
    limits: LimitFlags,
    /// When the program was built. In another build, the same configuration can have other steps.
    built: Option<SystemTime>,
    registry: &'a Registry,
}

/// What a route names.
enum Resource<'r> {
    Page(Rc<str>),
    /// An explorer, and one of its routes.
    Explorer(Rc<View>, &'r str),
    /// Another route has it.
    Moved(String),
    /// A name that is no slug, and the route of its explorer if that is wanted.
    Name(&'r str, Option<&'r str>),
}

fn is_explorers(route: &str) -> bool {
    ["", "app.css", "app.js", "knockout-3.5.0.js", ".status", ".states", ".runtocompletion", ".stop"].contains(&route)
        || [".states/", ".verdict/", ".page/"].iter().any(|start| route.starts_with(start))
}

/// A browser keeps the address's step, because `location` has none.
fn moved(location: &str) -> Reply {
    Reply {
        status: 302,
        header: ("Location", utf8_percent_encode(location, CONTROLS).to_string()),
        body: String::new(),
    }
}

fn tag_of(contents: impl Hash) -> String {
    format!("\"{:x}\"", BuildHasherDefault::<DefaultHasher>::default().hash_one(contents))
}

/// Adds the script that watches the server. In an explorer, `start` is the path to open if the address names none, and
/// `back` the file of its page.
fn watched(page: &str, tag: &str, start: &Indices, back: &str) -> Reply {
    let script = format!(
        "<script data-tag='{tag}' data-start='{start}' data-page='{back}'>{}</script></body>",
        include_str!("web/served.js")
    );
    Reply::new(200, "text/html", page.replace("</body>", &script))
}

impl Site<'_> {
    fn reply(&mut self, request: &Request) -> Result<Reply, Box<dyn Error>> {
        let route = percent_decode_str(request.url().split('?').next().unwrap_or_default()).decode_utf8_lossy();
        let resource = self.find(route.trim_start_matches('/'))?;
        let tag = match &resource {
            Resource::Page(text) => tag_of(text),
            Resource::Explorer(view, _) => tag_of((self.built, view.heading(), &view.path, self.superseded(view))),
            Resource::Moved(_) | Resource::Name(..) => String::new(),
        };
        if header(request, "If-Match").is_some_and(|expected| expected != tag) {
            return Ok(Reply::text(412, "The server was restarted with another question.\n"));
        }
        match resource {
            Resource::Page(text) => Ok(watched(&text, &tag, &Indices::default(), "")),
            Resource::Explorer(view, route) => self.explore(&view, request.method(), route, &tag),
            Resource::Moved(location) => Ok(moved(&location)),
            // The page is that of an earlier question, whose steps the printed link has too.
            Resource::Name(_, None) if let Some(steps) = address::steps_of_page(request.url()) => Ok(moved(&steps)),
            Resource::Name(name, route) => Ok(self.redirect(name, route)),
        }
    }

    fn find<'r>(&mut self, route: &'r str) -> Result<Resource<'r>, RenderError> {
        if let Some(root) = self.root.clone().filter(|_| is_explorers(route)) {
            return Ok(match route {
                "" => Resource::Moved(format!("/{}", address::of_configuration(&root.name))),
                _ => Resource::Explorer(root, route),
            });
        }
        if let Some(rest) = route.strip_prefix("explore/") {
            let mut splits = rest.match_indices('/').map(|(at, _)| (&rest[..at], &rest[at + 1..]));
            let Some((slug, inner)) = splits.find(|(_, inner)| is_explorers(inner)) else {
                // Stateright's page needs the last slash.
                return Ok(match self.view(rest)? {
                    Some(_) => Resource::Moved(format!("/{route}/")),
                    None => Resource::Name(rest, Some("")),
                });
            };
            return Ok(self
                .view(slug)?
                .map_or(Resource::Name(slug, Some(inner)), |view| Resource::Explorer(view, inner)));
        }
        let file = if route.is_empty() { "index.html" } else { route };
        if !self.rendered.contains_key(file) {
            let Some(text) = self.render(file)? else { return Ok(Resource::Name(route, None)) };
            self.rendered.insert(file.to_owned(), text.into());
        }
        Ok(Resource::Page(Rc::clone(&self.rendered[file])))
    }

    /// The counterexample with this slug. A known limit gets one when it is first named.
    fn entry(&mut self, slug: &str) -> Option<usize> {
        self.entries.iter().position(|entry| entry.slug == slug).or_else(|| {
            self.entries.push(self.bug_named(slug).filter(|entry| entry.slug == slug)?);
            Some(self.entries.len() - 1)
        })
    }

    /// The counterexample of the bug that a name means in the commands.
    fn bug_named(&self, name: &str) -> Option<Counterexample> {
        Counterexample::named(&NamedBug::of(*bugs_named(name, self.registry).first()?)?, self.registry)
    }

    fn render(&mut self, file: &str) -> Result<Option<String>, RenderError> {
        let Some(slug) = file.strip_suffix(".html") else { return Ok(None) };
        if let Some(entry) = self.entry(slug) {
            return self.pages.counterexample(&self.entries[entry]).map(Some);
        }
        if let Some(run) = self.own.plain.iter().find(|run| run.slug == slug) {
            return Ok(self.pages.plain(run));
        }
        if let Some(page) = self.own.reviews.iter().find(|page| page.slug == slug) {
            return Ok(Some(self.pages.review(page)));
        }
        let entries = &self.entries[..self.listed];
        let listed = listed_findings(entries, true);
        if slug == "index" {
            let question = self.root.as_deref().map(View::heading);
            return Ok(Some(self.pages.index(entries, &self.own, &listed, true, question)));
        }
        let findings = linked_findings(entries, &listed);
        let finding = findings.iter().find(|finding| manual::file(finding) == file);
        Ok(finding.map(|finding| self.pages.finding(finding, &findings, entries)))
    }

    fn configuration_in(&self, slug: &str) -> Option<Arc<dyn ModelInstance>> {
        let name = slug.rsplit_once("@file-").map_or(slug, |(name, _)| name);
        name.contains('/').then(|| self.registry.resolve(name).ok())?
    }

    fn view(&mut self, slug: &str) -> Result<Option<Rc<View>>, RenderError> {
        if let Some(view) = self.root.as_ref().filter(|root| root.name == slug).or(self.views.get(slug)) {
            return Ok(Some(Rc::clone(view)));
        }
        let view =
            if let Some(PlainRun { instance, path, title, .. }) = self.own.plain.iter().find(|run| run.slug == slug) {
                View {
                    title: Some(title.clone()),
                    page: Some(slug.to_owned()),
                    ..View::new(instance.clone(), path.clone())
                }
            } else if let Some(instance) = self.configuration_in(slug) {
                View { name: slug.to_owned(), ..View::new(instance, Indices(vec![0])) }
            } else {
                let Some(at) = self.entry(slug).or_else(|| self.entry(slug.strip_suffix("--story")?)) else {
                    return Ok(None);
                };
                let entry = &self.entries[at];
                let Violation { instance, path, property } =
                    if slug == entry.slug { entry.shortest()? } else { entry.shown(self.registry)? };
                View {
                    property: Some(property.to_owned()),
                    title: Some(entry.title.clone()),
                    page: Some(entry.slug.clone()),
                    ..View::new(instance, path)
                }
            };
        Ok(Some(Rc::clone(self.views.entry(slug.to_owned()).or_insert(Rc::new(view)))))
    }

    /// Leads from any name to its page, or to a route of its explorer.
    fn redirect(&self, route: &str, in_explorer: Option<&str>) -> Reply {
        let name = route.trim_end_matches('/').trim_end_matches(".html").trim_end_matches(".HTML");
        let Some(link) = self.link_named(name) else {
            let why = bugs_named(name, self.registry).first().map(|bug| without_steps(bug));
            let mut why = why.or_else(|| mentions(name, self.registry));
            if why.is_none() && is_id(name) {
                why = Some(format!("No known bug is {name}."));
            } else if why.is_none() && name.contains('/') {
                why = self.registry.resolve(name).err().map(|error| error.to_string());
            }
            let nearest = UnknownName::new("page", name, self.entries.iter().map(|entry| entry.slug.clone())).nearest;
            let page = self.pages.missing(name, why, nearest, self.root.as_deref().map(View::heading));
            return Reply::new(404, "text/html", page);
        };
        // A bug that no model shows has no explorer, so its name leads to its description.
        moved(&match link.strip_suffix(".html").filter(|_| !link.starts_with("finding-")).zip(in_explorer) {
            Some((slug, inner)) => format!("/explore/{slug}/{inner}"),
            None => format!("/{link}"),
        })
    }

    /// The page that a slug, a name or a title leads to.
    fn link_named(&self, name: &str) -> Option<String> {
        let entries = &self.entries[..self.listed];
        let own = || entries.iter().find(|entry| entry.slug == name).map(|entry| entry.slug.clone());
        let other = || self.own.slugs().find(|slug| *slug == name).map(str::to_owned);
        let slug = own().or_else(|| Some(self.bug_named(name)?.slug)).or_else(other);
        let finding = || match bugs_named(name.trim_start_matches("finding-"), self.registry)[..] {
            [first, ..] => first.as_finding().map(manual::link),
            _ => None,
        };
        let links = || index::links(&index::bugs(entries, &listed_findings(entries, true), true, self.registry));
        // A user's title must not take a bug's name.
        let titled = || {
            let runs = self.own.plain.iter().map(|run| (&run.title, &run.slug));
            let reviews = self.own.reviews.iter().map(|page| (&page.title, &page.slug));
            let all = entries.iter().map(|entry| (&entry.title, &entry.slug)).chain(runs).chain(reviews);
            let equal = all.filter(|(title, _)| key(title) == key(name));
            Some(format!("{}.html", equal.min_by_key(|(title, _)| *title != name)?.1))
        };
        let link = slug.map(|slug| format!("{slug}.html")).or_else(finding);
        link.or_else(|| self.links.get_or_init(links).get(&key(name)).cloned()).or_else(titled)
    }

    /// The line for a configuration that the user's current questions do not have, as after an edit of their file.
    fn superseded(&self, view: &View) -> Option<String> {
        let name = view.instance.name();
        let own_pages = self.entries[..self.listed].iter().filter(|entry| entry.group == Group::Own);
        let mut configurations =
            own_pages.map(|entry| &entry.instance).chain(self.root.iter().map(|root| &root.instance));
        // The address of a page's explorer has that page's slug, which no edit can give to other steps.
        let is_root = self.root.as_ref().is_some_and(|root| root.name == view.name);
        let is_current = self.own.has_configuration(name) || configurations.any(|own| own.name() == name);
        if view.page.is_some() || is_root || is_current && view.name == name {
            return None;
        }
        let current = match &self.root {
            Some(root) => format!("<a href=\"/\">Open the current question</a>: {}", HtmlEscape(&root.heading())),
            None if self.own.subjects.is_empty() => return None,
            None => "<a href=\"/index.html\">Open the current questions</a>".to_owned(),
        };
        Some(format!("<p id=\"superseded\">This address shows an earlier or another question. {current}</p>"))
    }

    /// Handles `.verdict` and `.page`. Only the first has a step.
    fn explain(&mut self, view: &View, path: &str, step: Option<usize>) -> Reply {
        let path = match path.parse().and_then(|path| view.instance.violated(&path).map(|_| path)) {
            Ok(path) => path,
            Err(error) => return Reply::text(404, error.to_string()),
        };
        let identity = format!("{} {:?} {path}", view.instance.name(), view.property);
        let explained = self.explained.entry(identity).or_insert_with(|| Explained::of(view, &path, self.registry));
        if let Some(step) = step {
            let texts = panel(view, &path, step, explained.as_ref(), self.registry);
            return Reply::new(200, "application/json", texts.to_string());
        }
        let Some(explained) = explained else { return Reply::text(404, "This path has no violation to explain.\n") };
        let page = explained.page(view, &path, self.registry);
        let location = format!("/{}.html", page.slug);
        if self.entries.iter().all(|entry| entry.slug != page.slug) {
            self.entries.push(page);
        }
        moved(&location)
    }

    fn explore(&mut self, view: &View, method: &Method, route: &str, tag: &str) -> Result<Reply, Box<dyn Error>> {
        let configuration = view.instance.name();
        if (*method == Method::Post) != matches!(route, ".runtocompletion" | ".stop") {
            return Ok(Reply::text(405, "Only .runtocompletion and .stop take POST, and they take nothing else.\n"));
        }
        if let Some(path) = route.strip_prefix(".page/") {
            return Ok(self.explain(view, path, None));
        }
        if let Some(rest) = route.strip_prefix(".verdict/") {
            return Ok(match rest.split_once('/').map(|(step, path)| (step.parse(), path)) {
                Some((Ok(step), path)) => self.explain(view, path, Some(step)),
                _ => Reply::text(404, "The route is .verdict/STEP/PATH.\n"),
            });
        }
        let superseded = self.superseded(view).unwrap_or_default();
        let checked = view.page.as_ref().and_then(|page| self.own.result_of(page));
        let search = self.searches.entry(view.search.clone()).or_default();
        if let Some(parent) = route.strip_prefix(".states") {
            let parent = match path_in(view, parent.trim_matches('/')) {
                Ok(path) => path,
                Err(error) => return Ok(Reply::text(404, error.to_string())),
            };
            let states = serde_json::from_str(&self.backends.get(configuration, &format!(".states/{parent}"))?)?;
            return Ok(Reply::new(200, "application/json", view.states(&parent, states).to_string()));
        }
        match route {
            ".status" => {}
            ".stop" => search.found().stop(),
            ".runtocompletion" if checked.is_some() || search.found().is_running() || search.found().is_complete() => {}
            ".runtocompletion" => *search = Search::start(&view.search, &self.limits)?,
            file => {
                let body = view.file(file, self.backends.get(configuration, file)?);
                return Ok(match file {
                    "" => watched(
                        &body.replacen("<main", &format!("{superseded}<main"), 1),
                        tag,
                        &view.path,
                        &view.page.as_ref().map_or_default(|slug| format!("{slug}.html")),
                    ),
                    "app.css" => Reply::new(200, "text/css", body),
                    _ => Reply::new(200, "text/javascript", body),
                });
            }
        }
        let status = view.status(&checked.as_ref().unwrap_or(search).found());
        Ok(Reply::new(200, "application/json", status.to_string()))
    }
}

/// Parses a path, and checks that it exists in the view's model. The empty path precedes the initial state.
fn path_in(view: &View, text: &str) -> Result<Indices, PathError> {
    if text.is_empty() {
        return Ok(Indices::default());
    }
    let path = text.parse()?;
    view.instance.violated(&path).map(|_| path)
}
