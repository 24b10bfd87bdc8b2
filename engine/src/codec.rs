//! Binary serialisation of all engine values.
//!
//! The format is bincode 2 in its standard configuration: variable-length integers, little endian, no floats in stored
//! types. Decoding uses bincode; [`encoder`] writes the same bytes as bincode would.

mod encoder;

use encoder::Encoder;
use serde::{Serialize, de::DeserializeOwned};

/// The bytes are not a valid encoding of the requested type.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("malformed encoding: {0}")]
pub struct DecodeError(pub String);

/// Limits the allocation that a corrupt length prefix can cause.
const DECODE_LEN_MAX: usize = 64 << 20;

/// Encodes a value. Equal values have equal encodings.
pub fn encode<T: Serialize>(value: &T) -> Vec<u8> {
    let mut bytes = Vec::new();
    encode_into(value, &mut bytes);
    bytes
}

/// Appends the encoding of a value to `bytes`.
pub fn encode_into<T: Serialize>(value: &T, bytes: &mut Vec<u8>) {
    value.serialize(&mut Encoder(bytes)).expect("types of the engine have no unserialisable parts");
}

/// Decodes a value from the whole of `bytes`; anything left over is an error.
pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, DecodeError> {
    let config = bincode::config::standard().with_limit::<DECODE_LEN_MAX>();
    let (value, read) =
        bincode::serde::decode_from_slice(bytes, config).map_err(|error| DecodeError(error.to_string()))?;
    if read == bytes.len() { Ok(value) } else { Err(DecodeError(format!("{} bytes left over", bytes.len() - read))) }
}
