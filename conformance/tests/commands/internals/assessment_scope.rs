//! Tests of `assessment::scope`.

use std::path::Path;

use fencepost_conformance::testing::assessment::SCOPES;

#[test]
fn the_manual_has_each_scope() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/reference/promises.md");
    let page = std::fs::read_to_string(&path).unwrap();
    let mut played = SCOPES.iter().map(|scope| scope.situations.join("; "));
    let mut not_judged = SCOPES.iter().map(|scope| scope.not_judged);
    let mut current = String::new();
    for line in page.lines() {
        let line = match line.split_once(":** ") {
            Some(("**Played", _)) => format!("**Played:** {}.\n", played.next().unwrap()),
            Some(("**Not judged", _)) => format!("**Not judged:** {}.\n", not_judged.next().unwrap()),
            _ => format!("{line}\n"),
        };
        current += &line;
    }
    assert_eq!((played.next(), not_judged.next()), (None, None));
    if std::env::var_os("FENCEPOST_BLESS").is_some() {
        std::fs::write(&path, &current).unwrap();
    } else {
        assert!(page == current, "run this test with FENCEPOST_BLESS=1");
    }
}
