//! Checks that the files in `conformance/schema` are current. `FENCEPOST_BLESS=1` rewrites them.

use std::path::Path;

#[test]
fn each_schema_is_current() {
    for (file, schema) in fencepost_conformance::testing::schemas() {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("schema").join(file);
        let schema = format!("{schema:#}\n");
        if std::env::var_os("FENCEPOST_BLESS").is_some() {
            std::fs::write(&path, &schema).unwrap();
        }
        assert!(std::fs::read_to_string(&path).unwrap() == schema, "{file}: run this test with FENCEPOST_BLESS=1");
    }
}
