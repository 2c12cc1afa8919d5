//! Kafka's framing and headers, for clients and servers, on top of the `kafka-protocol` crate.
//!
//! A frame is a 32-bit size, a header and a body. The encoders return a whole frame, ready to be written.
//! [`read_frame`] returns a frame without its size, ready to be decoded.

use std::fmt::Display;
use std::io::{self, Read};

use bytes::{Buf, Bytes, BytesMut};
use kafka_protocol::messages::{ApiKey, RequestHeader, ResponseHeader};
use kafka_protocol::protocol::{Decodable, Encodable, HeaderVersion, Request, StrBytes};

pub const SIZE_BYTES: usize = 4;
const CLIENT_ID: &str = "fencepost";

/// Why a frame could not be read or written. The connection is unusable afterwards.
#[derive(Debug, thiserror::Error)]
pub enum CodecError {
    #[error("the connection was closed")]
    Closed,
    #[error(transparent)]
    Io(io::Error),
    #[error("a frame claims {size} bytes, and the limit is {limit}")]
    Oversized { size: u32, limit: usize },
    #[error("malformed message: {0}")]
    Malformed(String),
    #[error("cannot encode a message: {0}")]
    Unencodable(String),
}

impl CodecError {
    fn malformed(reason: impl Display) -> Self {
        Self::Malformed(reason.to_string().trim_end().to_owned())
    }
}

impl From<io::Error> for CodecError {
    fn from(error: io::Error) -> Self {
        if error.kind() == io::ErrorKind::UnexpectedEof { Self::Closed } else { Self::Io(error) }
    }
}

/// Reads one frame of at most `limit` bytes.
pub fn read_frame(stream: &mut dyn Read, limit: usize) -> Result<Bytes, CodecError> {
    let mut size = [0; SIZE_BYTES];
    stream.read_exact(&mut size)?;
    let size = u32::from_be_bytes(size);
    if size as usize > limit {
        return Err(CodecError::Oversized { size, limit });
    }
    let mut frame = vec![0; size as usize];
    stream.read_exact(&mut frame)?;
    Ok(frame.into())
}

/// Decodes one message from the start of `bytes`, and leaves the rest there.
pub fn decode<M: Decodable>(bytes: &mut Bytes, version: i16) -> Result<M, CodecError> {
    M::decode(bytes, version).map_err(CodecError::malformed)
}

pub fn encode_request<R: Request>(request: &R, version: i16, correlation_id: i32) -> Result<Bytes, CodecError> {
    let header = RequestHeader::default()
        .with_request_api_key(R::KEY)
        .with_request_api_version(version)
        .with_correlation_id(correlation_id)
        .with_client_id(Some(StrBytes::from_static_str(CLIENT_ID)));
    encode_frame(&header, R::header_version(version), request, version)
}

/// Decodes the response to the request that was encoded with the same `version` and `correlation_id`.
pub fn decode_response<R: Request>(
    mut frame: Bytes,
    version: i16,
    correlation_id: i32,
) -> Result<R::Response, CodecError> {
    let found = decode::<ResponseHeader>(&mut frame, R::Response::header_version(version))?.correlation_id;
    if found != correlation_id {
        return Err(CodecError::malformed(format!("expected correlation id {correlation_id}, got {found}")));
    }
    decode(&mut frame, version)
}

/// Decodes a request's header and leaves the body in `frame`.
pub fn decode_request_header(frame: &mut Bytes) -> Result<(ApiKey, RequestHeader), CodecError> {
    let mut start = &frame[..];
    let key = start.try_get_i16().map_err(CodecError::malformed)?;
    let version = start.try_get_i16().map_err(CodecError::malformed)?;
    let api = ApiKey::try_from(key).map_err(|()| CodecError::malformed(format!("unknown API key {key}")))?;
    Ok((api, decode(frame, api.request_header_version(version))?))
}

pub fn encode_response<R: Encodable + HeaderVersion>(
    response: &R,
    version: i16,
    correlation_id: i32,
) -> Result<Bytes, CodecError> {
    let header = ResponseHeader::default().with_correlation_id(correlation_id);
    encode_frame(&header, R::header_version(version), response, version)
}

fn encode_frame(
    header: &impl Encodable,
    header_version: i16,
    body: &impl Encodable,
    version: i16,
) -> Result<Bytes, CodecError> {
    let mut frame = BytesMut::zeroed(SIZE_BYTES);
    let size = header
        .encode(&mut frame, header_version)
        .and_then(|()| body.encode(&mut frame, version))
        .and_then(|()| Ok(i32::try_from(frame.len() - SIZE_BYTES)?))
        .map_err(|error| CodecError::Unencodable(error.to_string()))?;
    frame[..SIZE_BYTES].copy_from_slice(&size.to_be_bytes());
    Ok(frame.freeze())
}
