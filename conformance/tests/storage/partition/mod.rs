//! Tests of a whole partition, one operation at a time: cleaning rounds, consumer reads and marker removal. They also
//! reproduce the bugs in docs/protocols/compaction.md 5.3, and check their fixes.

mod damage;
mod disk;
mod files;
mod findings;
mod life;
mod lives;
mod mutants;
mod oracle;
mod promises;
mod random;
mod rounds;
mod stops;
mod support;
mod vectors;
