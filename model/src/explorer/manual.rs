//! The findings' pages of the manual as HTML, so that a counterexample can link to its finding without a network.

use fencepost_bugs::Bug;
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, html};

/// The name and the text of each file in `docs/findings`.
static PAGES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/finding_pages.rs"));

/// The file name and the route of a finding's page. Several findings can share one.
pub(crate) fn file(finding: &Bug) -> String {
    format!("finding-{}.html", finding.page_file().trim_end_matches(".md"))
}

pub(super) fn link(finding: &Bug) -> String {
    let is_shared = finding.page_file() != format!("{}.md", finding.name);
    if is_shared { format!("{}#{}", file(finding), finding.name) } else { file(finding) }
}

/// The body of a finding's page. A link to another page of the manual stays only if that belongs to one of `written`.
pub(super) fn body(finding: &Bug, written: &[&Bug]) -> String {
    let title = finding.title;
    let without_page = format!("# {title}\n\n{}\n\n{}\n\nSee `{}`.", finding.conditions, finding.cause, finding.page());
    let text = PAGES.iter().find(|(name, _)| *name == finding.page_file()).map_or(&*without_page, |(_, text)| text);
    let target = |url: &str| {
        let (name, anchor) = url.split_at(url.find('#').unwrap_or(url.len()));
        let other = written.iter().find(|other| other.page_file() == name).map(|other| file(other) + anchor);
        other.or_else(|| (name.is_empty() || name.starts_with("https://")).then(|| url.to_owned()))
    };
    let (mut events, mut parser) = (Vec::new(), Parser::new_ext(text, Options::ENABLE_TABLES).peekable());
    let mut link_end = Event::End(TagEnd::Link);
    while let Some(event) = parser.next() {
        events.push(match event {
            // The pictures are those of the counterexample, to which the page links.
            Event::Start(Tag::Image { .. }) => {
                parser.find(|event| *event == Event::End(TagEnd::Image));
                continue;
            }
            Event::Start(Tag::Link { link_type, dest_url, title, id }) => {
                let Some(url) = target(&dest_url) else {
                    let page =
                        dest_url.strip_prefix("../").map_or_else(|| format!("findings/{dest_url}"), str::to_owned);
                    link_end = Event::Text(format!(" (docs/{page})").into());
                    continue;
                };
                link_end = Event::End(TagEnd::Link);
                Event::Start(Tag::Link { link_type, dest_url: url.into(), title, id })
            }
            Event::End(TagEnd::Link) => link_end.clone(),
            Event::Start(Tag::Heading { level, classes, attrs, .. }) => {
                let id = match parser.peek() {
                    Some(Event::Text(text) | Event::Code(text)) => Some(text.to_lowercase().replace(' ', "-").into()),
                    _ => None,
                };
                Event::Start(Tag::Heading { level, id, classes, attrs })
            }
            other => other,
        });
    }
    let mut out = String::new();
    html::push_html(&mut out, events.into_iter());
    out
}
