//! Hexadecimal encoding, as traces use it: two lower-case digits per byte.

const DIGITS: &[u8; 16] = b"0123456789abcdef";

pub(super) fn encode(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len() * 2);
    for byte in bytes {
        text.push(DIGITS[usize::from(byte >> 4)].into());
        text.push(DIGITS[usize::from(byte & 0xf)].into());
    }
    text
}

/// Decodes digits of either case. Fails if their number is odd or a character is not a digit.
pub(super) fn decode(text: &str) -> Result<Vec<u8>, String> {
    let (pairs, rest) = text.as_bytes().as_chunks::<2>();
    if !rest.is_empty() {
        return Err("an odd number of hexadecimal digits".to_owned());
    }
    let digit = |byte: u8| char::from(byte).to_digit(16).and_then(|digit| u8::try_from(digit).ok());
    pairs
        .iter()
        .map(|[high, low]| match (digit(*high), digit(*low)) {
            (Some(high), Some(low)) => Ok(high << 4 | low),
            _ => Err("a character is not a hexadecimal digit".to_owned()),
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn valid_digits_round_trip_and_invalid_ones_are_rejected() {
        assert_eq!(decode("00ff7a").as_deref().map(encode).as_deref(), Ok("00ff7a"));
        assert!(decode("0").is_err());
        assert!(decode("0g").is_err());
    }
}
