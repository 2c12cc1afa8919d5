//! Tests of `codec`.

use bytes::Bytes;
use fencepost_conformance::testing::codec::{
    CodecError, SIZE_BYTES, decode, decode_request_header, decode_response, encode_request, encode_response, read_frame,
};
use kafka_protocol::messages::{ApiKey, FetchRequest, FetchResponse, MetadataRequest};

#[test]
fn a_request_with_large_integers_survives_a_round_trip() {
    let request = FetchRequest::default().with_max_bytes(i32::MAX);
    for version in [4, 12] {
        let sent = encode_request(&request, version, 1 << 30).unwrap();
        let mut frame = read_frame(&mut &sent[..], sent.len()).unwrap();
        let (api, header) = decode_request_header(&mut frame).unwrap();
        assert_eq!((api, header.correlation_id), (ApiKey::Fetch, 1 << 30));
        assert_eq!(decode::<FetchRequest>(&mut frame, version).unwrap(), request);
    }
}

#[test]
fn a_response_must_have_the_correlation_id_of_its_request() {
    let frame = encode_response(&FetchResponse::default(), 12, 7).unwrap().slice(SIZE_BYTES..);
    assert_eq!(decode_response::<FetchRequest>(frame.clone(), 12, 7).unwrap(), FetchResponse::default());
    assert!(matches!(decode_response::<FetchRequest>(frame, 12, 8), Err(CodecError::Malformed(_))));
}

#[test]
fn a_frame_must_be_complete_and_within_the_limit() {
    let frame = [0, 0, 0, 2, 8, 9];
    assert_eq!(read_frame(&mut &frame[..], 2).unwrap()[..], [8, 9]);
    assert!(matches!(read_frame(&mut &frame[..], 1), Err(CodecError::Oversized { size: 2, limit: 1 })));
    assert!(matches!(read_frame(&mut &frame[..5], 2), Err(CodecError::Closed)));
}

#[test]
fn a_huge_array_length_is_an_error_and_not_an_allocation() {
    for (version, body) in [(1, &[0x7f, 0xff, 0xff, 0xff][..]), (9, &[0xff, 0xff, 0xff, 0xff, 0x0f])] {
        let decoded = decode::<MetadataRequest>(&mut Bytes::from_static(body), version);
        assert!(matches!(decoded, Err(CodecError::Malformed(_))));
    }
}
