//! Checks that the committed JSON Schemas of the driver protocol are current. `FENCEPOST_BLESS=1` regenerates them.

use std::path::Path;

use fencepost_conformance::driver_schema::{open_schema, schema};

#[test]
fn the_schemas_of_the_driver_protocol_are_current() {
    for (file, schema) in [("schema/driver.json", schema()), ("schema/driver.v1.json", open_schema())] {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(file);
        let schema = format!("{schema:#}\n");
        if std::env::var_os("FENCEPOST_BLESS").is_some() {
            std::fs::write(&path, &schema).expect("the directory is there");
        }
        let written = std::fs::read_to_string(&path).unwrap_or_default();
        assert!(
            written == schema,
            "{file} is not current; run FENCEPOST_BLESS=1 cargo test --workspace --test commands schema"
        );
    }
}
