# Names for the sets of files that several long checks read. `inputs` in suites.yaml can use these names, and so can this file.
# A pattern is a path from the repository's root, with `*` and `**`. A folder stands for all files in it, except for prose.

ENGINE: [model/engine, model/registry]
# The model of an item, for an entry with one item per model.
ITS_MODEL: ['model/{}', model/epoch-cache, 'model/matrix/{}.yaml', RULES]
MODELS: [model/replication, model/consumer, model/compaction, model/fencing, model/classic, model/controller, model/gaps, model/tiering,
  model/tla, model/epoch-cache, RULES]
RULES: [fixtures/src/variants]
BUGS: [fixtures/bugs]
# The code that runs a question, names its causes and reports it.
CHECKER: [ENGINE, BUGS, model/src, model/data/designs.yaml]
HUNTS: [CHECKER, ITS_MODEL, 'model/data/hunt/{}.yaml', 'model/data/hunt/paths/{}.yaml']
EXPORTERS: [model/src/traces, model/src/export, fixtures/src]
TRACES: [fixtures/generated, fixtures/written, conformance/bugs]
REFERENCE: [conformance/reference]
REPLAYER: [conformance/src, fixtures/src, fixtures/run, fixtures/outline, BUGS, REFERENCE, TRACES]
BOOTSTRAP: [conformance/src/bootstrap, conformance/src/codec, conformance/brokers]
SERVE: [conformance/src/serve, conformance/src/codec, conformance/src/scenarios, conformance/scenarios, conformance/clients]
CLASS_DRIVER: [conformance/drivers/kafka]
BROKER_DRIVER: [conformance/drivers/kafka-broker, conformance/drivers/kafka/common.sh]
PATCHES: [conformance/evidence/patches]
MANIFESTS: ['**/Cargo.toml', Cargo.lock, '**/build.rs', rust-toolchain.toml]
RUST: ['**/*.rs', MANIFESTS]
