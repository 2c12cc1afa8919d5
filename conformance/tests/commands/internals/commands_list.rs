//! Tests of `commands::list`.

use fencepost_conformance::testing::commands::Row;
use fencepost_fixtures::corpus;

#[test]
fn the_head_of_each_built_in_trace_gives_the_same_row_as_the_whole() {
    for (file, fixture) in corpus::files().iter().zip(corpus::read()) {
        assert_eq!(Row::of_built_in(file), Row::of(&fixture.unwrap()));
    }
}
