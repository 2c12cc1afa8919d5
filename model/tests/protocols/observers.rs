//! Reads the models' sources, to check that handlers and their judges stay apart.

use std::collections::BTreeSet;
use std::path::Path;

use fencepost_registry::Registry;
use syn::buffer::{Cursor, TokenBuffer};
use syn::visit::{self, Visit};
use syn::{Expr, Ident, Member};

/// The fields in which each model's observer keeps its history.
const HISTORY: [(&str, &str); 8] = [
    ("fencing", "fetched acknowledged grip"),
    ("compaction", "truth wrong due late ended"),
    ("replication", "committed acked wrong lost rounds unclean beyond last_lost"),
    ("consumer", "view kept seen heard counts warned base faults unclean ended"),
    ("classic", "fetched"),
    ("gaps", "history"),
    ("controller", "told history"),
    ("tiering", "history"),
];

/// The files and folders of the observers and the properties.
const JUDGES: &str = "monitor history faults properties promises violations";
/// Those that set up, schedule or describe a run. Every other file counts as a handler's.
const NEITHER: &str = "enabled labels setting steps words";

/// Values that have a field with such a name, but no history: the bounds, an output and an election's result.
const NAMESAKES: [&str; 4] = ["bounds", "effect", "elected", "Elected"];

/// The only functions in a handler's file that may name such a field, with that field.
const EXCEPTIONS: [&str; 14] = [
    // Accessors for the properties and the hashes.
    "replication/broker.rs committed_end committed",
    "compaction/batch.rs image due",
    "compaction/batch.rs image late",
    "compaction/cleaner.rs pass truth",
    // These create a message or a batch with an empty history.
    "compaction/batch.rs emptied due",
    "compaction/batch.rs emptied late",
    "fencing/consumer.rs retry grip",
    "fencing/consumer.rs stamp grip",
    // These decide which steps the environment can take.
    "gaps/cluster.rs candidates history",
    "compaction/next.rs has_transaction truth",
    "consumer/next.rs may_commit unclean",
    // A guard inside `steps!` has no function.
    "consumer/next.rs  ended",
    // The clock.
    "tiering/cluster.rs locally_expired history",
    "tiering/expiration.rs choose history",
];

/// Collects the fields that code reads, writes or destructures, each with its function.
#[derive(Default)]
struct Fields {
    function: String,
    /// False in a constructor, which must initialise every field.
    has_self: bool,
    named: Vec<(String, String)>,
}

impl Fields {
    fn of(source: &str) -> Vec<(String, String)> {
        let mut fields = Self::default();
        fields.visit_file(&syn::parse_file(source).expect("valid Rust"));
        fields.named
    }

    fn add(&mut self, owner: Option<&Ident>, member: &Member) {
        if let Member::Named(field) = member
            && owner.is_none_or(|owner| !NAMESAKES.iter().any(|name| owner == name))
        {
            self.named.push((self.function.clone(), field.to_string()));
        }
    }

    /// A macro's arguments have no fixed syntax, so each word in them counts, unless it belongs to a namesake.
    fn add_words(&mut self, mut cursor: Cursor<'_>) {
        let mut owner = None;
        while let Some((_, rest)) = cursor.token_tree() {
            if let Some((inside, ..)) = cursor.any_group() {
                self.add_words(inside);
            } else if let Some((word, _)) = cursor.ident() {
                self.add(owner.as_ref(), &word.clone().into());
                owner = rest.punct().filter(|(next, _)| next.as_char() == '.').map(|_| word);
            }
            cursor = rest;
        }
    }
}

impl Visit<'_> for Fields {
    fn visit_item_mod(&mut self, module: &syn::ItemMod) {
        if module.ident != "tests" {
            visit::visit_item_mod(self, module);
        }
    }

    fn visit_signature(&mut self, signature: &syn::Signature) {
        (self.function, self.has_self) = (signature.ident.to_string(), signature.receiver().is_some());
        visit::visit_signature(self, signature);
    }

    fn visit_expr_field(&mut self, access: &syn::ExprField) {
        let owner = match &*access.base {
            Expr::Path(variable) => variable.path.get_ident(),
            Expr::Field(syn::ExprField { member: Member::Named(field), .. }) => Some(field),
            _ => None,
        };
        self.add(owner, &access.member);
        visit::visit_expr_field(self, access);
    }

    fn visit_expr_method_call(&mut self, call: &syn::ExprMethodCall) {
        self.add(None, &call.method.clone().into());
        visit::visit_expr_method_call(self, call);
    }

    fn visit_pat_struct(&mut self, pattern: &syn::PatStruct) {
        for field in &pattern.fields {
            self.add(pattern.path.get_ident(), &field.member);
        }
        visit::visit_pat_struct(self, pattern);
    }

    fn visit_expr_struct(&mut self, literal: &syn::ExprStruct) {
        if self.has_self {
            for field in &literal.fields {
                self.add(literal.path.get_ident(), &field.member);
            }
        }
        visit::visit_expr_struct(self, literal);
    }

    fn visit_macro(&mut self, call: &syn::Macro) {
        if !call.path.is_ident("clone_by_field") {
            self.add_words(TokenBuffer::new2(call.tokens.clone()).begin());
        }
    }
}

/// Returns the name and the text of each file below a model's folder.
fn sources(name: &str) -> Vec<(String, String)> {
    let (model, below) = name.split_once('/').unwrap_or((name, ""));
    if below == "harness" {
        return Vec::new();
    }
    let path = Path::new(model).join("src").join(below);
    match path.read_dir() {
        Ok(entries) => entries
            .flat_map(|entry| sources(&format!("{name}/{}", entry.expect("an entry").file_name().display())))
            .collect(),
        Err(_) => vec![(name.to_owned(), std::fs::read_to_string(path).expect("a source file"))],
    }
}

/// Returns each line of code below a model's folder with its file, without comments and unit tests.
fn lines(name: &str) -> Vec<(String, String)> {
    let mut lines = Vec::new();
    for (file, text) in sources(name) {
        let code = text.lines().take_while(|line| *line != "mod tests {").filter_map(|line| line.split("//").next());
        lines.extend(code.map(|line| (file.clone(), line.to_owned())));
    }
    lines
}

fn is_among(file: &str, names: &str) -> bool {
    file.split(['/', '.']).any(|part| names.split(' ').any(|name| name == part))
}

fn is_judge(file: &str) -> bool {
    is_among(file, JUDGES) || file == "controller/cluster.rs"
}

#[test]
fn every_model_of_kafka_lists_its_history() {
    let shipped = Registry::shipped().protocols.into_iter().map(|entry| entry.name);
    assert!(shipped.filter(|name| !name.starts_with("tla-")).eq(HISTORY.map(|(model, _)| model)));
}

#[test]
fn no_handler_touches_the_history() {
    let mut found = BTreeSet::new();
    for (model, history) in HISTORY {
        for (file, text) in sources(model).into_iter().filter(|(file, _)| !is_judge(file) && !is_among(file, NEITHER)) {
            let named = Fields::of(&text).into_iter().filter(|(_, field)| is_among(field, history));
            found.extend(named.map(|(function, field)| format!("{file} {function} {field}")));
        }
    }
    let stale: Vec<_> = EXCEPTIONS.into_iter().filter(|exception| !found.remove(*exception)).collect();
    assert!(found.is_empty(), "derive this in the observer: {found:#?}");
    assert!(stale.is_empty(), "remove these exceptions: {stale:#?}");
}

#[test]
fn a_field_is_found_in_every_syntax() {
    for code in [
        "self.acked |= 1;",
        "self\n    .\n    acked = 1;",
        "let Self { acked: bits, .. } = self;",
        "let write = |Broker { acked, .. }: &mut Broker| *acked = 1;",
        "*self = Self { acked: 1, ..*self };",
        "assert!(matches!(self, Self { acked: 1, .. }));",
    ] {
        let named = Fields::of(&format!("fn handle(&mut self) {{ {code} }}"));
        assert!(named.contains(&("handle".to_owned(), "acked".to_owned())), "{code}");
    }
    assert_eq!(Fields::of("fn handle() { let acked = effect.acked; }"), []);
}

#[test]
fn no_observer_or_property_reads_a_mutant() {
    let judging = HISTORY.into_iter().flat_map(|(model, _)| lines(model)).filter(|(file, _)| is_judge(file));
    let found: Vec<_> =
        judging.filter(|(_, line)| line.to_lowercase().contains("mutant") || line.contains("bugs.")).collect();
    assert!(found.is_empty(), "{found:#?}");
}

/// A release has several bugs, and only a trace's header may single out the first.
#[test]
fn a_handler_asks_the_set_of_bugs() {
    let all = HISTORY.into_iter().flat_map(|(model, _)| lines(model));
    let found: Vec<_> = all.filter(|(_, line)| line.contains("bugs.first")).collect();
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn every_shipped_property_is_declared_for_the_caches() {
    for instance in Registry::shipped().protocols.iter().flat_map(|entry| &entry.instances) {
        let obstacle = instance.state_space().and_then(|space| space.symbolic_obstacle()).unwrap_or_default();
        assert!(!obstacle.contains("declared_properties"), "{}: {obstacle}", instance.name());
    }
}
