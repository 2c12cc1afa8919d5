//! A saved history: a YAML list of steps, each of which is a map with one key.

use std::fs::File;
use std::io::Read as _;
use std::path::Path;

use fencepost_fixtures::yaml;
use serde::Serialize;
use serde_json::Value;

const SIZE_LIMIT: u64 = 1 << 20;

/// Reads the text of a history.
pub(crate) fn read(path: &Path) -> Result<String, String> {
    let mut bytes = Vec::new();
    let read = File::open(path).and_then(|file| file.take(SIZE_LIMIT + 1).read_to_end(&mut bytes));
    if read.map_err(|error| format!("cannot read {}: {error}", path.display()))? as u64 > SIZE_LIMIT {
        return Err(format!("{} is larger than 1 MiB, so it is no history", path.display()));
    }
    String::from_utf8(bytes).map_err(|_| format!("{} is not UTF-8 text; save it as UTF-8", path.display()))
}

/// Writes one step per line.
pub(crate) fn write(history: &[impl Serialize]) -> String {
    let line = |step| format!("- {}\n", entries(step));
    history.iter().map(line).collect()
}

/// A value in YAML's flow style. A map has no braces around it.
pub(super) fn entries(value: &impl Serialize) -> String {
    match serde_json::to_value(value).expect("all keys are strings") {
        Value::Object(map) => {
            let entry = |(key, value): (String, Value)| format!("{}: {}", flow(&key.into()), flow(&value));
            map.into_iter().map(entry).collect::<Vec<_>>().join(", ")
        }
        other => flow(&other),
    }
}

fn flow(value: &Value) -> String {
    match value {
        Value::Object(_) => format!("{{{}}}", entries(value)),
        Value::Array(items) => format!("[{}]", items.iter().map(flow).collect::<Vec<_>>().join(", ")),
        Value::String(text) if text.chars().all(|it| it.is_ascii_alphanumeric() || matches!(it, '-' | '_')) => {
            yaml::to_string(text).expect("a string can be written as YAML").trim_end().to_owned()
        }
        other => other.to_string(),
    }
}
