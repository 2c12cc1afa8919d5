//! Reads the models' sources, to check that no shortcut of a search can miss an edit of a state or of an actor.

use std::path::{Path, PathBuf};

use syn::visit::{self, Visit};
use syn::{Expr, ImplItemFn, Member, Stmt};

/// The functions that turn a state into the words or bytes by which a search identifies it.
const PACKING: [&str; 4] = ["hash", "image", "word", "encode"];

fn files_below(path: &Path) -> Vec<PathBuf> {
    match path.read_dir() {
        Ok(entries) => entries.flat_map(|entry| files_below(&entry.expect("an entry").path())).collect(),
        Err(_) if path.extension().is_some_and(|extension| extension == "rs") => vec![path.to_owned()],
        Err(_) => Vec::new(),
    }
}

/// Each model's folder, with the methods in its sources.
fn models() -> Vec<(PathBuf, Vec<ImplItemFn>)> {
    let folders = Path::new(".").read_dir().expect("a folder").map(|entry| entry.expect("an entry").path());
    let is_model = |folder: &PathBuf| folder.join("src/harness").exists() && !folder.ends_with("engine");
    let read = |folder: PathBuf| {
        let sources = files_below(&folder.join("src")).into_iter().map(std::fs::read_to_string);
        let all = sources.flat_map(|source| methods(&source.expect("a source file"))).collect();
        (folder, all)
    };
    let models: Vec<_> = folders.filter(is_model).map(read).collect();
    assert!(models.len() >= 9);
    models
}

fn methods(source: &str) -> Vec<ImplItemFn> {
    struct Methods(Vec<ImplItemFn>);
    impl Visit<'_> for Methods {
        fn visit_impl_item_fn(&mut self, method: &ImplItemFn) {
            self.0.push(method.clone());
        }
    }
    let mut found = Methods(Vec::new());
    found.visit_file(&syn::parse_file(source).expect("valid Rust"));
    found.0
}

/// True if the method picks fields of `self` one by one, or has a pattern that leaves out fields.
fn can_miss_a_field(method: &ImplItemFn) -> bool {
    struct Gap(bool);
    impl Visit<'_> for Gap {
        fn visit_expr_field(&mut self, access: &syn::ExprField) {
            let is_own = matches!(&*access.base, Expr::Path(base) if base.path.is_ident("self"));
            self.0 |= is_own && matches!(access.member, Member::Named(_));
            visit::visit_expr_field(self, access);
        }

        fn visit_pat_struct(&mut self, pattern: &syn::PatStruct) {
            self.0 |= pattern.rest.is_some();
            visit::visit_pat_struct(self, pattern);
        }
    }
    let mut gap = Gap(false);
    gap.visit_block(&method.block);
    gap.0
}

#[test]
fn a_hash_names_every_field_of_its_type() {
    for (model, methods) in models() {
        for method in methods.iter().filter(|method| PACKING.iter().any(|name| method.sig.ident == name)) {
            assert!(!can_miss_a_field(method), "a function `{}` in {}", method.sig.ident, model.display());
        }
    }
    for body in ["self.up.hash(hasher);", "let Self { up, .. } = self;"] {
        assert!(can_miss_a_field(&methods(&format!("impl Hash for Broker {{ fn hash() {{ {body} }} }}"))[0]));
    }
}

/// True if the handler only takes its state, and passes it to `handle_in_place`.
fn only_forwards(handler: &ImplItemFn) -> bool {
    let [before @ .., Stmt::Expr(Expr::MethodCall(call), _)] = &handler.block.stmts[..] else { return false };
    call.method == "handle_in_place" && matches!(before, [] | [Stmt::Local(_)])
}

#[test]
fn an_actor_with_a_step_in_place_has_no_second_implementation() {
    let mut checked = 0;
    for (model, methods) in models() {
        if methods.iter().any(|method| method.sig.ident == "step_in_place") {
            let mut handlers = methods.iter().filter(|method| method.sig.ident == "on_timeout");
            assert!(handlers.all(only_forwards), "edit `handle_in_place` instead of the actor of {}", model.display());
            checked += 1;
        }
    }
    assert!(checked >= 4);
    let edited = "impl Actor for Node { fn on_timeout() { state.lag += 1; self.handle_in_place(state); } }";
    assert!(!only_forwards(&methods(edited)[0]));
}
