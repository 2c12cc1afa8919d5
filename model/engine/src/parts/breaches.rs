//! The promises that one step has broken, as an observer finds them.

/// Each entry has a property's bit in `WorldState::violated`, and a sentence for the counterexample.
#[derive(Debug, Default)]
pub struct Breaches(Vec<(u32, String)>);

impl Breaches {
    #[cold]
    pub fn add(&mut self, bit: u32, text: std::fmt::Arguments<'_>) {
        self.0.push((bit, text.to_string()));
    }

    #[must_use]
    pub fn bits(&self) -> u32 {
        self.0.iter().fold(0, |bits, (bit, _)| bits | bit)
    }

    /// Describes the first breach of the property with this index.
    #[must_use]
    pub fn text(self, property: usize) -> Option<String> {
        self.0.into_iter().find(|(bit, _)| *bit == 1 << property).map(|(_, text)| text)
    }
}

/// `require!(breaches, BIT, promise, "text")` records a breach unless `promise` is true. Only a breach builds its text.
#[macro_export]
macro_rules! require {
    ($breaches:expr, $bit:expr, $promise:expr, $($text:tt)+) => {{
        let is_kept: bool = $promise;
        if !is_kept {
            $breaches.add($bit, format_args!($($text)+));
        }
    }};
}

pub use require;
