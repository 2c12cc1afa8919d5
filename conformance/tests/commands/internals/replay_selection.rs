//! Tests of `replay::selection`.

use fencepost_conformance::testing::replay::in_files;
use fencepost_fixtures::error::ReadError;
use fencepost_fixtures::reader::Reader;
use fencepost_fixtures::{Fixture, corpus};

#[test]
fn files_that_are_parsed_side_by_side_give_the_traces_and_errors_of_one_reader() {
    let folder = tempfile::tempdir().unwrap();
    // Some ids repeat, some files end without a newline, and some are invalid.
    for (number, file) in corpus::files()[..20].iter().cycle().take(50).enumerate() {
        let text = match number % 7 {
            0 => file.text.trim_end(),
            3 => &file.text[..file.text.len() / 3],
            _ => file.text,
        };
        std::fs::write(folder.path().join(format!("{number}.yaml")), text).unwrap();
    }
    let argument = folder.path().to_str().unwrap();
    let shown = |read: Result<Fixture, ReadError>| read.map_err(|error| error.to_string());
    let mut serial = Reader::new();
    let mut parallel = Reader::new();
    let expected: Vec<_> = serial.argument(argument).map(shown).collect();
    assert_eq!(Vec::from_iter(in_files(&mut parallel, argument).into_iter().map(shown)), expected);
    assert_eq!(parallel.unterminated(), serial.unterminated());
    assert_eq!(expected.iter().flatten().count(), 20);
}
