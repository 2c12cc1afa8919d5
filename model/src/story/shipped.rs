//! The stories that the KIPs tell. Each has a second file with the fix, whose name ends in `-fixed`.

use fencepost_fixtures::variants::history::Bug;

macro_rules! stories {
    ($($name:literal for $bug:literal),* $(,)?) => {
        &[$((concat!("stories/", $name), $bug, [
            include_str!(concat!("../../stories/", $name, ".yaml")),
            include_str!(concat!("../../stories/", $name, "-fixed.yaml")),
        ])),*]
    };
}

/// Each story's name, its bug, and its files before and after the fix.
const STORIES: &[(&str, &str, [&str; 2])] = stories![
    "kip-101" for "KIP-101",
    "kip-101-power-failure" for "KIP-101",
    "kip-279" for "KIP-279",
    "kip-320" for "KIP-320",
    "kip-320-consumer" for "KIP-320",
    "kip-534" for "KAFKA-4545",
    "kip-534-kept" for "KAFKA-8522",
    "kip-1251" for "KIP-1251",
];

/// The file of a built-in story.
pub(crate) fn shipped(name: &str) -> Option<&'static str> {
    let name = name.to_ascii_lowercase();
    let (name, file) = name.strip_suffix("-fixed").map_or((name.as_str(), 0), |name| (name, 1));
    STORIES.iter().find(|(own, ..)| *own == name).map(|(.., files)| files[file])
}

/// The name and the title of each story about a bug or its KIP.
pub(crate) fn stories_of(bug: &Bug) -> Vec<(&'static str, &'static str)> {
    let own = STORIES.iter().filter(|(_, about, _)| bug.id == *about || bug.names.iter().any(|name| name == about));
    let title =
        |file: &'static str| file.lines().find_map(|line| line.strip_prefix("title: ")).expect("a story has a title");
    own.map(|(name, _, [before, _])| (*name, title(before))).collect()
}
