//! `gallery` on a user's questions, and the pages of the five KIPs in `docs/gallery`, which a visitor opens before any build.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use crate::answers::with_files;
use crate::program::Folder;
use crate::questions::expect;

fn files(folder: &Path) -> BTreeMap<String, String> {
    let entries = fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("an entry"));
    entries
        .map(|entry| (entry.file_name().display().to_string(), fs::read_to_string(entry.path()).expect("text")))
        .collect()
}

/// Runs `gallery` into `g`, and returns the pages that its index links to, after comparing their number with the printed one.
fn linked_pages(folder: &Folder, arguments: &str, code: i32, words: &[&str]) -> Vec<String> {
    let output = expect(folder, &format!("gallery --out g {arguments}"), code, words);
    let mut pages = files(&folder.0.path().join("g"));
    pages.retain(|name, _| Path::new(name).extension().is_some_and(|end| end == "html"));
    assert!(output.contains(&format!("Wrote {} page", pages.len())), "{output}{:?}", pages.keys());
    let index = pages.remove("index.html").expect("an index");
    for name in pages.keys() {
        let link = format!("href=\"{name}");
        let is_of_finding = name.starts_with("finding-") && pages.values().any(|page| page.contains(&link));
        assert!(index.contains(&link) || is_of_finding, "the index lacks {name}");
    }
    pages.into_values().collect()
}

#[test]
fn every_question_has_its_own_pages_under_its_title() {
    let questions = [
        "configuration: compaction/2.5\nsteps: [{append: [l, tombstone]}, roll, clean, tick, tick, append m, roll, clean]",
        "configuration: compaction/4.4\nsteps: [append l, read]",
        "configuration: fencing/kafka-4.4/rebalance-timer",
        "configuration: consumer/kip-320/lost-suffix",
    ];
    let folder = Folder::new();
    for (number, question) in questions.iter().chain(&questions).enumerate() {
        let text = format!("title: Question <{number}>\n{question}");
        fs::write(folder.0.path().join(format!("{number}.yaml")), text).expect("written");
    }
    let pages = linked_pages(&folder, "--config .", 0, &[]);
    let index = &files(&folder.0.path().join("g"))["index.html"];
    for number in 0..2 * questions.len() {
        let title = format!(">Question &lt;{number}&gt;</");
        assert!(pages.iter().any(|page| page.contains(&format!("<h1{title}"))), "{number} has no page");
        assert_eq!(index.matches(&title).count(), 1, "{number} has one row");
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn a_hunts_fixed_violations_are_compared_with_the_change() {
    let folder = Folder::new();
    folder.run("hunt fencing/4.4 --rule current_epoch=checked-while-behind --effort 0.3 --json r.json");
    let (report, pages) = (folder.report(), linked_pages(&folder, "r.json", 0, &[]));
    assert!(crate::result_pages::assert_pages_agree(&folder).contains("fixed"));
    for verdict in report["fixed"].as_array().expect("verdicts").iter().filter(|one| one["change"] == "fixed") {
        let heading = format!("The change acts at step {}.", verdict["parts_at"]);
        let result = "<b>with the change</b> does not violate";
        assert!(pages.iter().any(|page| page.contains(&heading) && page.contains(result)), "{heading}");
    }
    let edited = report.to_string().replace("\"path\":\"0/", "\"path\":\"0/99/");
    fs::write(folder.0.path().join("r.json"), edited).expect("written");
    expect(&folder, "gallery --out g r.json", 2, &["r.json: step 1 takes action 99"]);
}

#[test]
fn a_limit_ends_the_gallery_with_the_pages_that_it_has() {
    assert!(linked_pages(&Folder::new(), "--time-limit 0", 4, &["the time limit left out"]).is_empty());
    let large = "title: Large\nconfiguration: fencing/kafka-4.2/two-members-two-targets:members=3";
    let pages = linked_pages(&with_files(&[("q.yaml", large)]), "q.yaml --state-limit 20000", 4, &["state limit"]);
    assert!(
        pages.iter().any(|page| page.contains("owner-commit-accepted") && page.contains("cut short (state limit)"))
    );
}

#[test]
fn the_questions_of_a_gallery_share_its_time_limit() {
    let large = "configuration: replication/kafka-4.4/general:brokers=3:writes=2,2,2:epochs=3:crashes=1";
    let folder = with_files(&[("a.yaml", large), ("b.yaml", "configuration: fencing/kafka-4.4/rebalance-timer")]);
    linked_pages(&folder, ". --time-limit 1", 4, &["a.yaml: cut short (time limit)"]);
}

#[test]
#[ignore = "runs in the release pass"]
fn the_release_filter_lists_the_bugs_that_findings_lists() {
    let folder = Folder::new();
    expect(&folder, "gallery --out pages", 0, &[]);
    let index = fs::read_to_string(folder.0.path().join("pages/index.html")).expect("the index is written");
    for release in ["3.9.2", "4.3.1", "4.4.0"] {
        expect(&folder, &format!("findings --release {release} --json r.json"), 0, &[]);
        let report = &folder.report()["releases"][0];
        let bugs = ["findings", "fixed_later", "unfixed", "known_limits"].map(|key| report[key].as_array().expect(key));
        for name in bugs.into_iter().flatten().map(|bug| bug["name"].as_str().expect("a name")) {
            let (_, row) = index.split_once(&format!("<tr data-name=\"{name}\"")).expect(name);
            let releases = row.split("data-release=\"").nth(1).and_then(|rest| rest.split('"').next()).expect(name);
            assert!(releases.split(' ').any(|one| one == release), "{name} is hidden under {release}");
        }
    }
}

/// `FENCEPOST_BLESS=1` writes them.
#[test]
fn the_manual_has_the_current_pages_and_they_need_nothing_else() {
    let (folder, stored) = (Folder::new(), Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/gallery"));
    expect(&folder, "gallery --out pages KIP-101 KIP-279 KIP-320 KIP-534 KIP-1251", 0, &[]);
    let mut current = files(&folder.0.path().join("pages"));
    // The pages have their style and their script inside.
    current.retain(|name, _| Path::new(name).extension().is_some_and(|end| end == "html"));
    for (name, text) in &current {
        for attribute in [" href=\"", " src=\""] {
            for target in text.split(attribute).skip(1).filter_map(|rest| rest.split(['"', '#']).next()) {
                let is_outside =
                    target.starts_with("data:") || attribute.contains("href") && target.starts_with("https:");
                assert!(target.is_empty() || is_outside || current.contains_key(target), "{name} needs {target}");
            }
        }
    }
    if std::env::var_os("FENCEPOST_BLESS").is_some() {
        let _ = fs::remove_dir_all(&stored);
        fs::create_dir(&stored).expect("the manual is writable");
        for (name, text) in &current {
            fs::write(stored.join(name), text).expect("written");
        }
    }
    // A package of this crate alone has no manual.
    assert!(!stored.with_file_name("README.md").exists() || files(&stored) == current, "run `.ci/run --bless`");
}
