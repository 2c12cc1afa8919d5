//! `check --list` with a user's own bounds.

use crate::program::Folder;

#[test]
fn list_applies_and_validates_changed_bounds() {
    for (arguments, code, expected) in [
        ("consumer/kip-320/lost-suffix --set metadata=3", 0, "lost-suffix:metadata=3"),
        ("consumer/kip-320/lost-suffix --set metadata=99", 2, "not allowed"),
        ("replication/tla-parity/kip-320/2-2-2-2 --set log_size=1", 0, "2-2-2-2:log_size=1"),
        ("replication/tla-parity/async-isr/3-2-2 --set max_offset=1", 0, "3-2-2:max_offset=1"),
        ("--set metadata=3", 2, "full name"),
    ] {
        let (found, text) = Folder::new().run(&format!("check --list {arguments}"));
        assert!(found == code && text.contains(expected) && !text.contains("fencing/"), "exit {found}\n{text}");
    }
}
