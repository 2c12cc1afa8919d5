//! The short form of one run of a design, which a review prints and `show --run` reads.
//!
//! A code has one part per bound, and then one with the property, the path and a checksum, as in `c:fBC:k2:e2080701Qz`.
//! Keys, properties and actions are each one character, which is their index.

use fencepost_engine::keys::About;
use fencepost_engine::path::Indices;
use fencepost_registry::Registry;
use fencepost_registry::config::{ComparedConfig, Question};

const DIGITS: &str = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
/// Stands for the property of a run that violates none.
const NO_PROPERTY: char = '_';
const CHECKSUM_DIGITS: usize = 2;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CodedRun {
    /// The keys that differ from the design's general bounds.
    pub bounds: Vec<(String, String)>,
    /// The name of the property that it violates.
    pub property: Option<String>,
    pub path: Indices,
}

impl CodedRun {
    /// `base` names the design in its general bounds. Returns `None` if no code stands for exactly this run.
    #[must_use]
    pub fn code(&self, base: &str, registry: &Registry) -> Option<String> {
        let general = within(base, &[], registry)?;
        let mut code = String::new();
        for (name, value) in &self.bounds {
            let index = general.bounds.iter().position(|key| key.name == *name)?;
            code.push(digit(index)?);
            code += &shortened(value, &general.bounds[index]);
            code.push(':');
        }
        code.push(match &self.property {
            Some(name) => digit(within(base, &self.bounds, registry)?.instance.find_property(name).ok()?)?,
            None => NO_PROPERTY,
        });
        for action in self.path.0.iter().skip(1) {
            code.push(digit(*action)?);
        }
        code += &self.checksum();
        (Self::read(&code, base, registry).as_ref() == Some(self)).then_some(code)
    }

    /// Returns `None` if the code is damaged, or comes from a model with other keys or properties.
    #[must_use]
    pub fn read(code: &str, base: &str, registry: &Registry) -> Option<Self> {
        let general = within(base, &[], registry)?;
        let (code, checksum) = code.split_at_checked(code.len().checked_sub(CHECKSUM_DIGITS)?)?;
        let mut parts = code.split(':');
        let mut last = parts.next_back()?.chars();
        let mut bounds = Vec::new();
        for part in parts {
            let mut letters = part.chars();
            let key = general.bounds.get(DIGITS.find(letters.next()?)?)?;
            bounds.push((key.name.clone(), lengthened(letters.as_str(), key)));
        }
        // A bound can add a property.
        let instance = within(base, &bounds, registry)?.instance;
        let property = match last.next()? {
            NO_PROPERTY => None,
            letter => Some(instance.property_name(instance.properties().get(DIGITS.find(letter)?)?.id).to_owned()),
        };
        let actions = last.map(|letter| DIGITS.find(letter));
        let path = Indices(std::iter::once(Some(0)).chain(actions).collect::<Option<_>>()?);
        let run = Self { bounds, property, path };
        (run.checksum() == checksum).then_some(run)
    }

    /// It covers the names for which the indices stand.
    fn checksum(&self) -> String {
        const PRIME: usize = 3833;
        let bounds = self.bounds.iter().flat_map(|(name, value)| [name.clone(), value.clone()]);
        let text: String = bounds.chain(self.property.clone()).chain([self.path.to_string()]).collect();
        let sum = text.bytes().fold(0, |sum, byte| (sum * 256 + usize::from(byte)) % PRIME);
        [sum / DIGITS.len(), sum % DIGITS.len()].into_iter().filter_map(digit).collect()
    }
}

fn within(base: &str, bounds: &[(String, String)], registry: &Registry) -> Option<ComparedConfig> {
    registry.compared(&Question { base: base.to_owned(), bounds: bounds.to_vec(), ..Question::default() }).ok()
}

fn digit(index: usize) -> Option<char> {
    DIGITS.chars().nth(index)
}

/// The value that a code leaves out.
fn usual(key: &About) -> &'static str {
    if key.value.is_boolean() { "true" } else { "1" }
}

/// True for a list whose items are each a digit or a broker's name, which then needs no commas.
fn is_packed(items: &str, key: &About) -> bool {
    key.value.is_array() && items.chars().all(|letter| letter.is_ascii_digit() || letter.is_ascii_uppercase())
}

fn shortened(value: &str, key: &About) -> String {
    let packed = value.replace(',', "");
    if value == usual(key) {
        String::new()
    } else if is_packed(&packed, key) {
        packed
    } else {
        value.to_owned()
    }
}

fn lengthened(value: &str, key: &About) -> String {
    if value.is_empty() {
        usual(key).to_owned()
    } else if is_packed(value, key) {
        value.chars().map(String::from).collect::<Vec<_>>().join(",")
    } else {
        value.to_owned()
    }
}
