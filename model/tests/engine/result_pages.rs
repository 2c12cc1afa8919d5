//! The law: each entry and the result of a report appear in its pages. Also what `gallery` does with a folder that it has
//! written before.

use std::collections::BTreeSet;
use std::fs;

use fencepost_engine::keys::text;
use fencepost_engine::simulate::Random;
use fencepost_registry::Registry;
use fencepost_registry::config::Question;
use serde_json::Value;

use crate::answers::with_files;
use crate::program::Folder;
use crate::questions::{expect, read};
use crate::seeded::{sample, seed};

const STUCK: &str = "configuration: consumer/2.8\nsteps: [elect B, append B, recreate A, append A]\n";
const LATE: &str =
    "configuration: fencing/4.2\nsteps:\n- commit: a\n- join: b\n- deliver: {from: a, message: commit}\n";
const SMALL: &str = "configuration: fencing/kafka-4.4/rebalance-timer\n";

/// A page as its reader sees the text, with the markup still in it.
fn page(folder: &Folder, name: &str) -> String {
    let entities = [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&#x27;", "'"), ("&#x2f;", "/"), ("&amp;", "&")];
    let text = read(folder, &format!("g/{name}"));
    entities.into_iter().fold(text, |text, (entity, letter)| text.replace(entity, letter))
}

/// A page shows as code what a terminal has between backticks.
fn with_backticks(page: &str) -> String {
    page.replace("<code>", "`").replace("</code>", "`")
}

/// The links of the index to the pages of entries, in its order.
fn entry_links(index: &str) -> Vec<&str> {
    let items = index.split("<li>").skip(1).filter_map(|item| item.split("</li>").next());
    items.filter_map(|item| item.split("href=\"").nth(1)?.split('"').next()).collect()
}

fn list<'a>(value: &'a Value, key: &str) -> &'a [Value] {
    value[key].as_array().map_or_default(Vec::as_slice)
}

fn string<'a>(value: &'a Value, key: &str) -> &'a str {
    value[key].as_str().unwrap_or_else(|| panic!("{key} is no text in {value}"))
}

/// Draws `r.json`, and compares its pages with it. Returns the effects of its entries.
pub(crate) fn assert_pages_agree(folder: &Folder) -> BTreeSet<String> {
    let report = folder.report();
    let code = i32::try_from(report["exit_code"].as_i64().expect("a number")).expect("a small one");
    expect(folder, "gallery --out g --strict r.json", code, &[]);
    let index = page(folder, "index.html");
    let word = ["PASS", "FAIL"].get(usize::try_from(code).expect("positive")).unwrap_or(&"ERROR");
    let first_word = index.split("<b class=\"word ").nth(1).and_then(|rest| rest.split(['>', '<']).nth(1));
    assert_eq!(first_word, Some(*word), "{index}");
    let mut texts: Vec<_> = ["summary", "conclusion", "error", "design", "baseline"].map(|key| &report[key]).into();
    texts.extend(list(&report, "assumptions"));
    for question in list(&report, "questions") {
        texts.extend(["design", "baseline", "file", "title", "covered", "not_covered"].map(|key| &question[key]));
        texts.extend(list(question, "conclusion").iter().chain(list(question, "caveats")));
        texts.extend(list(question, "violations").iter().map(|violation| &violation["text"]));
    }
    texts.extend(list(&report, "differences").iter().map(|difference| &difference["summary"]));
    let entries: Vec<_> = ["verdicts", "fixed", "costs"].into_iter().flat_map(|key| list(&report, key)).collect();
    texts.extend(entries.iter().flat_map(|entry| [&entry["title"], &entry["harm"]]));
    let with_backticks = with_backticks(&index);
    for text in texts.into_iter().filter_map(Value::as_str) {
        assert!(with_backticks.contains(text), "the index lacks `{text}`");
    }
    let pages: Vec<_> = entry_links(&index).into_iter().map(|link| page(folder, link)).collect();
    let is_left_alone = |entry: &Value| {
        report["coverage"].is_object() && entry["change"] == "unchanged" && entry["as_expected"] == true
    };
    let drawn: Vec<_> = entries.into_iter().filter(|one| one["path"].is_string() && !is_left_alone(one)).collect();
    assert_eq!(pages.len(), drawn.len(), "{index}");
    let mut effects = BTreeSet::new();
    for entry in drawn {
        let effect = if entry["harm"].is_string() { Some("added") } else { entry["change"].as_str() };
        let Some(effect) = effect else { continue };
        effects.insert(effect.to_owned());
        if entry["runs"].is_object() {
            let title = format!("<h1>{}</h1>", entry["title"].as_str().unwrap_or_else(|| string(entry, "harm")));
            assert!(pages.iter().any(|page| page.contains(&title) && page.contains("id=\"with-fix\"")), "{title}");
            continue;
        }
        let command = format!("show {} --path {}<", string(entry, "configuration"), string(entry, "path"));
        let own = pages.iter().find(|page| page.contains(&command)).unwrap_or_else(|| panic!("no page has {command}"));
        assert!(!own.contains("ith the fix<"), "{command} is compared with a third design");
        if let Some(other) = entry["other_configuration"].as_str() {
            assert!(own.contains("id=\"with-fix\"") && own.contains(&format!("show {other} --path")), "{command}");
        }
    }
    let leads = ["Added", "Introduced", "Trade-off", "Sooner"].map(|lead| format!("<h1>{lead}: "));
    let is_added: Vec<_> = pages.iter().map(|page| leads.iter().any(|lead| page.contains(lead))).collect();
    assert!(is_added.is_sorted_by(|first, second| first >= second), "{index}");
    effects
}

/// A configuration and the flag that changes one of its rules.
fn random_design(names: &[&'static str], random: &mut Random, registry: &Registry) -> (&'static str, String) {
    let name = *random.pick(names);
    let rules = registry.configure(&Question::parse(name).expect("a name")).expect("a configuration").rules;
    let mut flags = Vec::new();
    for rule in rules.iter().filter(|rule| rule.name != "release") {
        let others = rule.options().iter().filter(|value| **value != rule.value);
        flags.extend(others.map(|value| format!("--rule {}={}", rule.name, text(value))));
    }
    (name, random.pick(&flags).clone())
}

fn checks_agree(names: &[&'static str], count: u64) -> BTreeSet<String> {
    let (registry, mut effects) = (Registry::shipped(), BTreeSet::new());
    for number in 0..count {
        let (name, flag) = random_design(names, &mut Random::new(0, number), &registry);
        let folder = Folder::new();
        println!("check {name} {flag}");
        folder.run(&format!("check {name} {flag} --state-limit 200000 --json r.json"));
        effects.extend(assert_pages_agree(&folder));
    }
    effects
}

#[test]
fn the_pages_of_a_random_check_have_its_result_and_its_entries() {
    let names = ["fencing/4.2/two-members-one-target", "replication/1.1/fast-fail-over"];
    let effects = checks_agree(&names, 4);
    assert!(!effects.is_empty(), "no design has changed anything");
}

#[test]
#[ignore = "runs in the release pass"]
fn the_pages_of_random_reviews_have_their_results_and_their_entries() {
    let registry = Registry::shipped();
    let names = [
        "fencing/4.4/starter-2",
        "replication/4.4/starter-2",
        "compaction/4.4/starter-2",
        "consumer/4.4/starter-2",
        "controller/4.4/starter-2",
        "classic/4.4/starter-2",
        "tiering/4.4/starter-2",
        "gaps/4.4/starter-2",
    ];
    for (number, name) in (0..).zip(sample(names, 2)) {
        let (_, flag) = random_design(&[name], &mut Random::new(seed(), number), &registry);
        let design = name.trim_end_matches("/starter-2");
        for command in [format!("check {name} --state-limit 200000"), format!("hunt {design} --effort 1")] {
            let folder = Folder::new();
            println!("{command} {flag}");
            folder.run(&format!("{command} {flag} --json r.json"));
            assert_pages_agree(&folder);
        }
    }
}

#[test]
fn a_check_with_a_rule_has_a_page_for_what_it_fixes_or_adds() {
    for (arguments, effect) in [("4.2 --rule KIP-1251=applied", "fixed"), ("4.4 --rule commit_check=strict", "added")] {
        let folder = Folder::new();
        let arguments = arguments.replacen(' ', "/two-members-one-target ", 1);
        folder.run(&format!("check fencing/{arguments} --json r.json"));
        assert!(assert_pages_agree(&folder).contains(effect), "{arguments}");
    }
}

#[test]
fn a_failing_file_says_so_and_why_whether_or_not_a_report_lies_between() {
    let unmet = format!("{SMALL}expect: {{owner-commit-accepted: fails}}\n");
    let impossible = "configuration: fencing/4.4\nsteps:\n- deliver: {from: a, message: commit}\n";
    for (text, word, reason) in [
        (STUCK, "FAIL", "rejects the current metadata as outdated. If that is right"),
        (&unmet, "FAIL", "expected \"fails\", found \"not exercised\""),
        (impossible, "FAIL", "add `impossible: 1`"),
        (LATE, "FAIL", "properties are violated"),
        (SMALL, "PASS", "No violation in all"),
    ] {
        let folder = with_files(&[("q.yaml", &format!("title: Mine\n{text}"))]);
        folder.run("check q.yaml --json r.json");
        assert_pages_agree(&folder);
        let mut names = Vec::new();
        for input in ["r.json", "q.yaml"] {
            expect(&folder, &format!("gallery --out g {input}"), 0, &[]);
            names.push(own_pages(&folder));
            for name in own_pages(&folder) {
                let text = page(&folder, &name);
                let has = |part: &str| text.contains(part);
                assert!(
                    has(&format!(">{word}</b>"))
                        && with_backticks(&text).contains(reason)
                        && has("q.yaml")
                        && has(">Mine<"),
                    "{input}: {name}"
                );
            }
        }
        assert_eq!(names[0], names[1]);
    }
}

/// The index and the pages of the user's questions.
fn own_pages(folder: &Folder) -> BTreeSet<String> {
    let files = fs::read_dir(folder.0.path().join("g")).expect("a gallery");
    let names = files.map(|file| file.expect("a file").file_name().display().to_string());
    names.filter(|name| name.rsplit('.').next() == Some("html") && !name.starts_with("finding-")).collect()
}

#[test]
fn writing_a_gallery_again_moves_no_link_and_leaves_no_stale_page() {
    let titled = |title: &str| format!("title: {title}\n{LATE}");
    let folder = with_files(&[("a.yaml", &titled("First")), ("b.yaml", &titled("Second")), ("c.yaml", SMALL)]);
    expect(&folder, "gallery --out g b.yaml", 0, &[]);
    let mut of_b = own_pages(&folder);
    of_b.remove("index.html");
    expect(&folder, "gallery --out g a.yaml b.yaml", 0, &[]);
    assert!(of_b.iter().all(|name| page(&folder, name).contains("<h1>Second</h1>")));
    let edited = of_b.pop_first().expect("a page");
    fs::write(folder.0.path().join("g").join(&edited), "my notes").expect("written");
    fs::write(folder.0.path().join("g/mine.html"), "my page").expect("written");
    expect(&folder, "gallery --out g c.yaml", 0, &[&edited, "was kept because it was edited"]);
    let mut left = own_pages(&folder);
    left.retain(|name| !page(&folder, "index.html").contains(name.as_str()) && name != "index.html");
    assert_eq!(left, BTreeSet::from([edited, "mine.html".to_owned()]));
}

#[test]
fn only_the_failing_files_are_marked_and_their_names_stay_text() {
    let folder = with_files(&[("a,b::%.yaml", STUCK), ("passes.yaml", SMALL)]);
    expect(&folder, "gallery --out g --annotations --strict .", 1, &[]);
    let marks = read(&folder, "g/annotations.txt");
    assert_eq!(marks.lines().count(), 1, "{marks}");
    assert!(marks.starts_with("::error ") && marks.contains(",file=a%2Cb%3A%3A%25.yaml::At the end, "), "{marks}");
}

#[test]
fn a_question_without_a_result_gets_the_exit_code_of_its_check() {
    let idle = "configuration: replication/4.4/fast-fail-over\nrules: {KIP-903: undone}\n";
    let limit = format!("configuration: compaction/4.4\nsteps: [{}]\n", ["append k"; 17].join(", "));
    for text in [idle, &limit] {
        let folder = with_files(&[("q.yaml", text)]);
        let (code, _) = folder.run("check q.yaml");
        assert!(code == 2 || code == 4, "{text}");
        expect(&folder, "gallery --out g q.yaml", code, &[]);
    }
}

#[test]
fn a_cause_that_neither_fails_nor_is_accepted_is_a_note() {
    let folder = Folder::new();
    let hunt = "hunt consumer/4.4 --set recreations=1 --set unclean=0 --effort 1 --fail-on new --json r.json";
    let text = expect(&folder, hunt, 0, &["\nNOTE  Known limit: The consumer keeps its position"]);
    assert!(!text.contains("KNOWN"), "{text}");
    expect(&folder, "gallery --out g r.json", 0, &[]);
    let index = page(&folder, "index.html");
    assert!(index.contains(">NOTE<") && !index.contains(">KNOWN<"), "{index}");
}
