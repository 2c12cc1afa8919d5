//! One entry per mutant gives both its configuration and the goals of its traces.

/// A mutant, the bounds that expose it, and the violations to export.
pub(super) struct MutantCase<Mutant, Bounds> {
    pub(super) mutant: Mutant,
    /// `None` stands for the fixed variant.
    pub(super) variant: Option<&'static str>,
    pub(super) bounds_name: &'static str,
    pub(super) bounds: Bounds,
    /// Replaces the usual description in `check --list`.
    pub(super) reason: Option<&'static str>,
    /// Each property's id, with the title of its counterexample.
    pub(super) violations: Vec<(&'static str, &'static str)>,
}

pub(super) fn case<M, B>(mutant: M, (bounds_name, bounds): (&'static str, B)) -> MutantCase<M, B> {
    MutantCase { mutant, variant: None, bounds_name, bounds, reason: None, violations: Vec::new() }
}

impl<M: std::fmt::Display, B> MutantCase<M, B> {
    /// Plants the bug in another variant, because the fixed one hides it.
    pub(super) fn under(self, variant: &'static str) -> Self {
        Self { variant: Some(variant), ..self }
    }

    pub(super) fn because(self, reason: &'static str) -> Self {
        Self { reason: Some(reason), ..self }
    }

    pub(super) fn violates(mut self, property: &'static str, title: &'static str) -> Self {
        self.violations.push((property, title));
        self
    }

    /// The configuration's name without the protocol.
    pub(super) fn configuration(&self, fixed: &str) -> String {
        format!("{}+{}/{}", self.variant.unwrap_or(fixed), self.mutant, self.bounds_name)
    }
}
