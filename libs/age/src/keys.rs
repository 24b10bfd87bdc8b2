//! X25519 keys in age's Bech32 encoding.

use crate::error::Error;
use aws_lc_rs::agreement::{PrivateKey, UnparsedPublicKey, X25519, agree};
use std::str::FromStr;

/// A public key, such as `age1zvky…`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Recipient(pub(crate) [u8; 32]);

impl FromStr for Recipient {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self, Error> {
        // Bech32 data has no `1`, so a second one ends a longer prefix, such as `age1pq`.
        if text.starts_with("ssh-") || text.strip_prefix("age1").is_some_and(|rest| rest.contains('1')) {
            return Err(Error::UnsupportedRecipient);
        }
        decode_bech32(text, "age").map(Self).ok_or(Error::InvalidRecipient)
    }
}

/// A private key.
pub struct Identity {
    key: PrivateKey,
    recipient: Recipient,
}

impl Identity {
    /// Parses a file with one or more private keys, one on each line. Empty lines and `#` comments are ignored.
    pub fn parse_file(text: &str) -> Result<Vec<Self>, Error> {
        let parse =
            |line| Self::new(PrivateKey::from_private_key(&X25519, &decode_bech32(line, "AGE-SECRET-KEY-")?).ok()?);
        let lines = text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
        lines.map(parse).collect::<Option<Vec<_>>>().filter(|all| !all.is_empty()).ok_or(Error::InvalidIdentity)
    }

    /// The matching public key.
    pub fn recipient(&self) -> Recipient {
        self.recipient
    }

    pub(crate) fn generate() -> Result<Self, Error> {
        PrivateKey::generate(&X25519).ok().and_then(Self::new).ok_or(Error::NoRandomness)
    }

    fn new(key: PrivateKey) -> Option<Self> {
        let recipient = Recipient(key.compute_public_key().ok()?.as_ref().try_into().ok()?);
        Some(Self { key, recipient })
    }

    /// The X25519 shared secret. aws-lc rejects a point of low order, which would make it zero.
    pub(crate) fn agree(&self, public: &[u8; 32]) -> Option<Vec<u8>> {
        agree(&self.key, UnparsedPublicKey::new(&X25519, public), (), |secret| Ok(secret.to_vec())).ok()
    }
}

/// Decodes a 32-byte key (BIP 173). The text must have the same case as `prefix`.
fn decode_bech32(text: &str, prefix: &str) -> Option<[u8; 32]> {
    const ALPHABET: &str = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    /// 256 bits of the key and four zero bits, in groups of five.
    const KEY_SYMBOLS: usize = 52;
    const CHECKSUM_SYMBOLS: usize = 6;

    let lower_prefix = prefix.to_ascii_lowercase();
    let alphabet = if lower_prefix == prefix { ALPHABET.to_owned() } else { ALPHABET.to_ascii_uppercase() };
    let data = text.strip_prefix(prefix)?.strip_prefix('1')?;
    let symbols: Vec<u8> =
        data.chars().map(|letter| alphabet.find(letter).map(|at| at as u8)).collect::<Option<_>>()?;
    let high = lower_prefix.bytes().map(|byte| byte >> 5);
    let low = lower_prefix.bytes().map(|byte| byte & 31);
    let is_valid = symbols.len() == KEY_SYMBOLS + CHECKSUM_SYMBOLS
        && checksum(high.chain([0]).chain(low).chain(symbols.iter().copied())) == 1
        && symbols[KEY_SYMBOLS - 1].is_multiple_of(16);
    let bit = |at: usize| (symbols[at / 5] >> (4 - at % 5)) & 1;
    is_valid.then(|| std::array::from_fn(|byte| (0..8).fold(0, |value, at| (value << 1) | bit(byte * 8 + at))))
}

fn checksum(symbols: impl Iterator<Item = u8>) -> u32 {
    const GENERATOR: [u32; 5] = [0x3b6a_57b2, 0x2650_8e6d, 0x1ea1_19fa, 0x3d42_33dd, 0x2a14_62b3];
    symbols.fold(1, |sum, symbol| {
        let shifted = ((sum & 0x1ff_ffff) << 5) ^ u32::from(symbol);
        (0..5).filter(|bit| (sum >> (25 + bit)) & 1 == 1).fold(shifted, |next, bit| next ^ GENERATOR[bit])
    })
}
