//! The stories that the KIPs tell. Each has a second file with the fix, whose name ends in `-fixed`, and some have a third
//! with a rejected design.

use fencepost_bugs::Bug;

macro_rules! stories {
    ($($name:literal $(and $rejected:literal)? for $bug:literal),* $(,)?) => {
        &[$((concat!("stories/", $name), $bug, &[
            ("", include_str!(concat!("../../stories/", $name, ".yaml"))),
            ("-fixed", include_str!(concat!("../../stories/", $name, "-fixed.yaml"))),
            $(($rejected, include_str!(concat!("../../stories/", $name, $rejected, ".yaml"))),)?
        ])),*]
    };
}

/// The end of each file's name, and its text.
type Files = &'static [(&'static str, &'static str)];

/// Each story's name, its bug or KIP, and its files.
const STORIES: &[(&str, &str, Files)] = stories![
    "kip-101" and "-rejected" for "KIP-101",
    "kip-101-power-failure" for "KIP-101",
    "kip-279" for "KIP-279",
    "kip-279-unclean" for "KIP-279",
    "kip-279-future-replica" for "KIP-279",
    "kip-320" for "KIP-320",
    "kip-320-zombie-leader" and "-rejected" for "KIP-320",
    "kip-320-consumer" for "KIP-320",
    "kip-320-find-offsets" for "KIP-320",
    "kip-534" for "KAFKA-4545",
    "kip-534-kept" and "-rejected" for "KAFKA-8522",
    "kip-1251" for "KIP-1251",
    "kip-1251-transaction" for "KIP-1251",
    "kip-1251-revocation" and "-rejected" for "KIP-1251",
];

/// The file of a built-in story.
pub(crate) fn shipped(name: &str) -> Option<&'static str> {
    let name = name.to_ascii_lowercase();
    STORIES.iter().find_map(|(own, _, files)| {
        let end = name.strip_prefix(own)?;
        files.iter().find(|(own, _)| *own == end).map(|(_, text)| *text)
    })
}

/// The name and the title of each story about a bug or its KIP.
pub(crate) fn stories_of(bug: &Bug) -> Vec<(&'static str, &'static str)> {
    let own = STORIES.iter().filter(|(_, about, _)| bug.name == *about || bug.names.iter().any(|name| name == about));
    let title =
        |file: &'static str| file.lines().find_map(|line| line.strip_prefix("title: ")).expect("a story has a title");
    own.map(|(name, _, files)| (*name, title(files[0].1))).collect()
}
