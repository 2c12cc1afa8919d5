//! The addresses that `explore` serves. `tests/browser` covers what a browser makes of them.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpStream;
use std::process::{Child, Stdio};

use fencepost_bugs::Bug;

use crate::answers::with_files;
use crate::program::Folder;
use crate::questions::expect;

struct Server(Child, String);

impl Server {
    fn start(folder: &Folder, arguments: &str) -> Self {
        let mut command = folder.shell(&format!("fencepost-model explore {arguments} --address 127.0.0.1:0"));
        let mut child = command.stdout(Stdio::piped()).spawn().expect("it starts");
        let lines = BufReader::new(child.stdout.as_mut().expect("a pipe")).lines().map_while(Result::ok);
        let mut urls = lines.take_while(|line| !line.starts_with("Press Ctrl-C")).collect::<Vec<_>>().into_iter();
        let address = urls.find_map(|line| Some(line.strip_prefix("http://")?.split('/').next()?.to_owned()));
        Self(child, address.expect("a URL"))
    }

    /// The whole response. `headers` are complete lines.
    fn send(&self, method: &str, route: &str, headers: &str) -> String {
        let mut stream = TcpStream::connect(&self.1).expect("it listens");
        write!(stream, "{method} /{} HTTP/1.0\r\n{headers}\r\n", route.replace(' ', "%20")).expect("sent");
        std::io::read_to_string(stream).expect("a response")
    }

    fn get(&self, route: &str) -> String {
        self.send("GET", route, "")
    }

    /// Where a name leads, without the leading slash.
    fn target(&self, route: &str) -> String {
        let response = self.get(route);
        let location = response.lines().find_map(|line| line.strip_prefix("Location: /"));
        location.unwrap_or_else(|| panic!("{route}: {}", &response[..40])).to_owned()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.0.kill().and_then(|()| self.0.wait()).expect("it stops");
    }
}

/// The link of the row that the index's search puts first for a name.
fn first_row<'a>(index: &'a str, name: &str) -> Option<&'a str> {
    let key: String = name.to_lowercase().chars().filter(|letter| letter.is_alphanumeric()).collect();
    let rows = index.split("data-names=\"").skip(1).filter_map(|row| {
        let mut names = row.split('"').next()?.split(' ').filter_map(|name| name.split_once(':'));
        let rank: usize = names.find(|(own, _)| *own == key)?.1.parse().ok()?;
        Some((rank, row.split_once("<a href=\"")?.1.split('"').next()?))
    });
    rows.min_by_key(|(rank, _)| *rank).map(|(_, link)| link)
}

#[test]
#[ignore = "runs in the release pass"]
fn every_name_of_a_bug_is_an_address_and_comes_first_in_the_search() {
    let server = Server::start(&Folder::new(), "");
    let index = server.get("");
    let findings = Bug::findings().flat_map(|finding| finding.other_names().chain([finding.name]));
    let past = Bug::past().flat_map(|bug| bug.other_names().chain([bug.name]));
    for name in findings.chain(past) {
        let link = server.target(&name.to_uppercase().replace('-', "_"));
        assert_eq!(first_row(&index, name), Some(&*link), "{name}");
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn a_name_or_a_title_leads_to_its_page_and_to_its_explorer() {
    let server = Server::start(&Folder::new(), "lost-ack");
    for (route, target) in [
        ("kip-279.html", "kafka-6361.html"),
        ("KAFKA-6361.html", "kafka-6361.html"),
        ("logs diverge after two quick elections", "kafka-6361.html"),
        ("a-deleted-key-comes-back.html", "stale-abort-entry.html"),
        ("zombie-commit.html", "late-commit-after-second-revocation.html"),
        ("finding-Lost_Ack.html", "finding-lost-ack.html"),
        ("fencing/slip/pending-partition-renewed/s5", "fencing--slip--pending-partition-renewed--s5.html"),
        ("explore/KIP-279", "explore/kafka-6361/"),
        ("explore/kip279/.states/0", "explore/kafka-6361/.states/0"),
        ("explore/kip-320--story", "explore/kip-320--story/"),
        ("explore/stale-join", "finding-group-coordinator.html#stale-join"),
    ] {
        assert_eq!(server.target(route), target);
        assert!(server.get(target.split('#').next().expect("a route")).starts_with("HTTP/1.0 200"), "{target}");
    }
    for (route, words) in
        [("KIP-405", "tiered storage"), ("explore/%3Ci%3E/", "&lt;i&gt;"), ("%ff%0d%0a", "current question")]
    {
        let response = server.get(route);
        assert!(response.starts_with("HTTP/1.0 404") && response.contains(words), "{route}");
    }
}

#[test]
fn a_mistyped_configuration_gets_the_error_of_the_commands() {
    let response = Server::start(&Folder::new(), "").get("explore/replication/kafka-4.4/starter-2:crashs=1/");
    assert!(response.starts_with("HTTP/1.0 404") && response.contains("did you mean crashes?"), "{response}");
}

#[test]
fn the_explorer_of_a_story_has_the_result_of_its_check() {
    // Other runs within the story's bounds violate properties.
    let story = "configuration: replication/1.1\nsteps: [{produce: A}, {fence: B}, {unfence: B}]";
    let folder = with_files(&[("a.yaml", story)]);
    expect(&folder, "check a.yaml --json r.json", 0, &[]);
    let conclusion = folder.report()["questions"][0]["conclusion"][0].as_str().expect("a sentence").to_owned();
    let server = Server::start(&folder, "a.yaml");
    assert!(server.send("POST", ".runtocompletion", "").contains(&format!("PASS  {conclusion}")), "{conclusion}");

    // The same steps in another order have the same configuration.
    let old = server.target("");
    assert!(!server.get(&old).contains("superseded\">"));
    std::fs::write(
        folder.0.path().join("a.yaml"),
        story.replace("{produce: A}, {fence: B}", "{fence: B}, {produce: A}"),
    )
    .expect("written");
    let server = Server::start(&folder, "a.yaml");
    assert!(server.get(&old).contains("superseded\">"));
    assert!(server.get(&format!("{old}.status")).contains("no search is running"));
}

#[test]
fn the_spelling_of_a_files_path_changes_no_address() {
    let folder = with_files(&[("a.yaml", "configuration: fencing/4.4/two-members-one-target")]);
    let pages = |spelling: &str| {
        expect(&folder, &format!("gallery --out pages {spelling}"), 0, &[]);
        let files = std::fs::read_dir(folder.0.path().join("pages")).expect("the gallery");
        files.map(|file| file.expect("a file").file_name()).collect::<std::collections::BTreeSet<_>>()
    };
    let plain = pages("a.yaml");
    for spelling in ["./a.yaml", "pages/../a.yaml", &folder.0.path().join("a.yaml").display().to_string()] {
        assert_eq!(pages(spelling), plain, "{spelling}");
    }
}

#[test]
fn only_a_post_from_the_explorers_own_page_starts_a_search() {
    let server = Server::start(&Folder::new(), "lost-ack");
    for (method, headers, status) in
        [("GET", "", 405), ("POST", "Origin: null\r\n", 403), ("POST", "If-Match: \"0\"\r\n", 412)]
    {
        assert!(
            server.send(method, ".runtocompletion", headers).starts_with(&format!("HTTP/1.0 {status}")),
            "{status}"
        );
    }
    assert!(server.get(".status").contains("no search is running"));
}

#[test]
#[ignore = "runs in the release pass"]
fn a_folder_of_questions_is_served_with_a_page_and_an_explorer_for_each() {
    let story = "title: Nothing is lost\nconfiguration: compaction/4.4\nsteps: [append l, read]";
    let question = "title: A skipped record\nconfiguration: consumer/kip-320/lost-suffix";
    let folder = with_files(&[("a.yaml", story), ("b.yaml", question)]);
    for arguments in ["--config .", "."] {
        let server = Server::start(&folder, arguments);
        for title in ["Nothing is lost", "A skipped record"] {
            assert!(server.get("").contains(title));
            assert!(server.get(&server.target(title)).contains(&format!("<h1>{title}</h1>")));
            assert!(server.get(&(server.target(&format!("explore/{title}")) + ".status")).contains(title));
        }
    }
}
