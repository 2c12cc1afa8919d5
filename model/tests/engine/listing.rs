//! `check --list` with a user's own bounds.

use crate::program::Folder;

#[test]
fn list_applies_and_validates_changed_bounds() {
    for (arguments, code, expected) in [
        ("consumer/kip-320/lost-suffix --set metadata=3", 0, "lost-suffix:metadata=3"),
        ("consumer/kip-320/lost-suffix --set metadata=99", 2, "not allowed"),
        ("--set metadata=3", 2, "full name"),
    ] {
        let (found, text) = Folder::new().run(&format!("check --list {arguments}"));
        assert!(found == code && text.contains(expected) && !text.contains("fencing/"), "exit {found}\n{text}");
    }
}
