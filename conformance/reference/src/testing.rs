//! The internals that the tests in `conformance/tests` use. They are not part of the public API.

pub use crate::coordinator::assignor::{Assignment, Assignor, Subscriber};
pub use crate::coordinator::invariants::add_second_state;
pub use crate::replica::invariants::force_high_watermark;
pub use crate::storage::varint::{Cursor, put_varint, put_varlong, varint_bytes, varlong_bytes};
