//! Decodes and verifies the entry codes that [`passes`](crate::passes) signs.

use crate::error::ComposeError;
use aws_lc_rs::signature::{ED25519, Ed25519KeyPair, KeyPair, UnparsedPublicKey};
use vestibule_engine::{LineId, OrderId, PassKey, ShowtimeId};

const VERSION: u8 = 1;
/// The length of a code in characters: 24 signed bytes and a signature of 64 bytes, in Base45.
const CODE_LEN: usize = 132;

/// The public pass keys of the cluster.
#[derive(Debug, Clone)]
pub struct PassVerifier(Vec<(u8, Vec<u8>)>);

/// The contents of a correctly signed entry code. Only the engine knows whether the pass is still valid.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct VerifiedCode {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The order.
    pub order: OrderId,
    /// The order's line.
    pub line_id: LineId,
    /// The pass's generation when the code was signed.
    pub generation: u16,
}

impl PassVerifier {
    /// Derives the public keys from the keys stored in the directory.
    pub fn new(keys: &[PassKey]) -> Result<Self, ComposeError> {
        let public_key = |key: &PassKey| {
            let pair = Ed25519KeyPair::from_seed_unchecked(&key.seed).map_err(ComposeError::internal)?;
            Ok((key.number, pair.public_key().as_ref().to_vec()))
        };
        keys.iter().map(public_key).collect::<Result<_, _>>().map(Self)
    }

    /// Each key's number and its raw Ed25519 public key.
    pub fn public_keys(&self) -> impl Iterator<Item = (u8, &[u8])> {
        self.0.iter().map(|(number, key)| (*number, key.as_slice()))
    }

    /// Returns a code's contents, or `None` if the text is not a code that one of the keys signed.
    pub fn verify(&self, code: &str) -> Option<VerifiedCode> {
        if code.len() != CODE_LEN {
            return None;
        }
        let bytes = decode_base45(code)?;
        let (signed, signature) = bytes.split_at_checked(24)?;
        let (&[version, number], rest) = signed.split_first_chunk()?;
        let (_, key) = self.public_keys().find(|(other, _)| version == VERSION && *other == number)?;
        UnparsedPublicKey::new(&ED25519, key).verify(signed, signature).ok()?;
        let (showtime, rest) = rest.split_first_chunk()?;
        let (order, rest) = rest.split_first_chunk()?;
        let (line_id, generation) = rest.split_first_chunk()?;
        Some(VerifiedCode {
            showtime: ShowtimeId(u64::from_be_bytes(*showtime)),
            order: OrderId(u64::from_be_bytes(*order)),
            line_id: LineId(u32::from_be_bytes(*line_id)),
            generation: u16::from_be_bytes(generation.try_into().ok()?),
        })
    }
}

/// Decodes Base45 (RFC 9285) of an even number of bytes.
fn decode_base45(text: &str) -> Option<Vec<u8>> {
    const ALPHABET: &[u8; 45] = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";
    let add_digit = |value: usize, letter: &u8| Some(value * 45 + ALPHABET.iter().position(|other| other == letter)?);
    let mut bytes = Vec::with_capacity(text.len());
    for digits in text.as_bytes().chunks(3) {
        let value = digits.iter().rev().try_fold(0, add_digit).filter(|_| digits.len() == 3)?;
        bytes.extend(u16::try_from(value).ok()?.to_be_bytes());
    }
    Some(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn base45_rejects_what_rfc_9285_forbids() {
        assert_eq!(decode_base45("BB8FGW"), Some(vec![b'A', b'B', 0xff, 0xff]));
        for text in ["GGW", "bb8", "BB8B", "Bé"] {
            assert_eq!(decode_base45(text), None, "{text}");
        }
    }
}
