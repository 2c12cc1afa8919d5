//! Integers of variable length.

use fencepost_reference::storage::error::Fault;
use fencepost_reference::testing::{Cursor, put_varint, put_varlong, varint_bytes, varlong_bytes};

#[test]
fn varints_match_the_protocol_buffers_encoding() {
    for (number, bytes) in [
        (0, "00"),
        (-1, "01"),
        (1, "02"),
        (-64, "7f"),
        (64, "8001"),
        (i64::from(i32::MAX), "feffffff0f"),
        (i64::from(i32::MIN), "ffffffff0f"),
    ] {
        let mut out = Vec::new();
        put_varint(&mut out, i32::try_from(number).unwrap());
        assert_eq!(hex(&out), bytes);
        assert_eq!(varint_bytes(i32::try_from(number).unwrap()), out.len());
        assert_eq!(i64::from(Cursor::new(&out).varint().unwrap()), number);
        let mut long = Vec::new();
        put_varlong(&mut long, number);
        assert_eq!(long, out);
    }
    for (number, bytes) in [(i64::MAX, "feffffffffffffffff01"), (i64::MIN, "ffffffffffffffffff01")] {
        let mut out = Vec::new();
        put_varlong(&mut out, number);
        assert_eq!(hex(&out), bytes);
        assert_eq!(varlong_bytes(number), out.len());
        assert_eq!(Cursor::new(&out).varlong().unwrap(), number);
    }
}

#[test]
fn an_unterminated_varint_is_an_error_at_its_first_byte() {
    let error = Cursor::new(&[0x80; 11]).varint().unwrap_err();
    assert_eq!((error.position, error.fault), (0, Fault::LongVarint(5)));
    assert_eq!(Cursor::new(&[0x80; 11]).varlong().unwrap_err().fault, Fault::LongVarint(10));
    assert_eq!(Cursor::new(&[0x80]).varint().unwrap_err().fault, Fault::Truncated { needed: 1, left: 0 });
}

fn hex(bytes: &[u8]) -> String {
    use std::fmt::Write as _;
    bytes.iter().fold(String::new(), |mut text, byte| {
        let _ = write!(text, "{byte:02x}");
        text
    })
}
