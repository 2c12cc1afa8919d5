//! A model's rules and their values in sentences. Those are the doc comments of its struct of rules, through its schema.

use serde_json::{Value, json};

/// What `false` means for a rule whose sentence describes `true`.
const OPPOSITE: &str = "The design does not do that.";

/// A choice in which the variants of a model differ.
pub struct Rule {
    pub name: String,
    /// What it decides. It is empty if the rule is only true or false, because its values then say it all.
    pub subject: String,
    /// Each value, with a sentence.
    pub values: Vec<(Value, String)>,
}

impl Rule {
    /// The rules in the JSON schema of a model's struct, in the order of `example`, which is one value of that struct.
    pub(crate) fn all(schema: &Value, example: &Value) -> Vec<Self> {
        let names = example.as_object().into_iter().flat_map(|rules| rules.keys());
        names.map(|name| Self::named(schema, name)).collect()
    }

    fn named(schema: &Value, name: &str) -> Self {
        let subject = sentence(&schema["properties"][name]);
        let name = name.to_owned();
        let Some(options) = options(schema, &name) else {
            let values = vec![(json!(true), subject), (json!(false), OPPOSITE.to_owned())];
            return Self { name, subject: String::new(), values };
        };
        let values = options.iter().map(|option| (option["const"].clone(), sentence(option))).collect();
        Self { name, subject, values }
    }
}

/// The schemas of a rule's values. `None` if the rule is only true or false.
pub(crate) fn options<'a>(schema: &'a Value, rule: &str) -> Option<&'a Vec<Value>> {
    let reference = schema["properties"][rule]["$ref"].as_str()?;
    schema.pointer(&reference[1..])?["oneOf"].as_array()
}

/// A doc comment can have several lines.
fn sentence(schema: &Value) -> String {
    schema["description"].as_str().unwrap_or_default().split_whitespace().collect::<Vec<_>>().join(" ")
}
