//! Turns the files in `findings` into Rust statics, so that no command has to parse them when it starts.
//!
//! Each key of a file becomes the field of the same name, so the compiler rejects an unknown key or a wrong type.

use std::error::Error;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs};

use serde_json::{Map, Value};

const REQUIRED: [&str; 7] = ["rank", "title", "impact", "protocol", "conditions", "cause", "fix"];
/// The keys whose fields have the type `Option`.
const OPTIONAL: &[&str] = &[
    "alias",
    "page",
    "smaller_configuration",
    "mistake",
    "mistake_event",
    "rule",
    "workaround",
    "since",
    "jira",
    "demo",
    "in_outage",
    "at_any_time",
    "same_cause_as",
    "introduced_by",
    "arranges",
    "filed_with",
    "patch",
    "patch_upstream",
    "patch_review",
    "patch_withdrawn",
    "patch_test",
    "patch_rule",
    "patch_variant",
    "patch_protocol",
];

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=../../fixtures/bugs/findings");
    let mut findings = Vec::new();
    for entry in
        fs::read_dir("../../fixtures/bugs/findings").map_err(|error| format!("fixtures/bugs/findings: {error}"))?
    {
        let path = entry?.path();
        if path.extension().is_some_and(|extension| extension == "json") {
            findings.push(read(&path).map_err(|error| format!("model/core/{}: {error}", path.display()))?);
        }
    }
    findings.sort();
    let [mut modelled, mut unmodelled] = [String::new(), String::new()];
    for (_, is_modelled, literal) in findings {
        writeln!(if is_modelled { &mut modelled } else { &mut unmodelled }, "{literal},")?;
    }
    let out = PathBuf::from(env::var("OUT_DIR")?);
    fs::write(out.join("modelled.rs"), format!("&[\n{modelled}]\n"))?;
    Ok(fs::write(out.join("unmodelled.rs"), format!("&[\n{unmodelled}]\n"))?)
}

/// Returns the finding's rank, whether a model shows it, and its Rust expression.
fn read(path: &Path) -> Result<(Option<u64>, bool, String), Box<dyn Error>> {
    let keys: Map<String, Value> = serde_json::from_str(&fs::read_to_string(path)?)?;
    if let Some(missing) = REQUIRED.iter().find(|key| !keys.contains_key(**key)) {
        return Err(format!("the key `{missing}` is missing").into());
    }
    let mut fields = String::new();
    for (key, value) in &keys {
        let value = match value {
            Value::Array(pair) if key == "rule" || key == "patch_rule" => format!("({})", items(pair)),
            Value::String(words) if ["harm", "kind", "likelihood"].contains(&key.as_str()) => case(key, words),
            Value::Array(all) if key == "takes" => {
                let cases: Vec<_> = all.iter().map(|words| case(key, words.as_str().unwrap_or_default())).collect();
                format!("&[{}]", cases.join(", "))
            }
            other => literal(other),
        };
        let value = if OPTIONAL.contains(&key.as_str()) { format!("Some({value})") } else { value };
        write!(fields, "{key}: {value}, ")?;
    }
    let name = path.file_stem().unwrap_or_default().to_string_lossy();
    let finding = format!("Finding {{ name: {name:?}, {fields}..EMPTY }}");
    Ok((keys["rank"].as_u64(), keys.contains_key("configuration"), finding))
}

/// The case of the enum that is named after the key: `Harm::WrongData` for `"harm": "wrong data"`.
fn case(key: &str, words: &str) -> String {
    let capitalised = |word: &str| word.get(..1).unwrap_or_default().to_uppercase() + word.get(1..).unwrap_or_default();
    format!("{}::{}", capitalised(key), words.replace('\'', "").split(' ').map(capitalised).collect::<String>())
}

fn literal(value: &Value) -> String {
    match value {
        Value::String(text) => format!("{text:?}"),
        Value::Array(values) => format!("&[{}]", items(values)),
        other => other.to_string(),
    }
}

fn items(values: &[Value]) -> String {
    values.iter().map(literal).collect::<Vec<_>>().join(", ")
}
