//! The known drand chains: their round schedules and signature verification.

use drand_verify::{G1Pubkey, G2PubkeyRfc, Pubkey};
use serde::Deserialize;
use vestibule_api::hex::{bytes_of_hex, from_hex};
use vestibule_engine::Timestamp;

/// The prefix of a beacon source that names a drand chain. The chain's hash follows.
const PREFIX: &str = "drand:";
/// The length of a signature in a chain whose rounds also sign the previous signature, in bytes.
const CHAINED_LEN: usize = 96;

/// A drand chain.
#[derive(Debug, PartialEq, Eq)]
pub struct Chain {
    /// Its name on the drand network.
    pub name: &'static str,
    /// The chain's id on the drand network: SHA-256 of its key and schedule.
    pub hash: &'static str,
    public_key: &'static str,
    /// When round 1 was published, in seconds since 1970.
    genesis: u64,
    /// Seconds from one round to the next.
    period: u64,
    /// Whether each round also signs the previous signature.
    is_chained: bool,
}

/// Why a drand round was rejected.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum BadRound {
    /// The JSON cannot be parsed.
    #[error("invalid drand round: {0}")]
    Unreadable(String),
    /// The round number differs from the requested one.
    #[error("got round {0}, expected round {1}")]
    Other(u64, u64),
    /// The signature is not valid.
    #[error("invalid signature for round {0} of chain {1}")]
    Forged(u64, &'static str),
}

/// A round as drand publishes it. The omitted fields are derived from the signature.
#[derive(Deserialize)]
struct Round {
    round: u64,
    #[serde(deserialize_with = "from_hex")]
    signature: Vec<u8>,
    #[serde(default, deserialize_with = "from_hex")]
    previous_signature: Vec<u8>,
}

impl Chain {
    /// All known chains. The first is the default.
    pub(crate) const KNOWN: [Self; 2] = [
        Self {
            name: "quicknet",
            hash: "52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971",
            public_key: "83cf0f2896adee7eb8b5f01fcad3912212c437e0073e911fb90022d3e760183c8c4b450b6a0a6c3ac6a5776a2d106451\
                         0d1fec758c921cc22b0e17e63aaf4bcb5ed66304de9cf809bd274ca73bab4af5a6e9c76a4bc09e76eae8991ef5ece45a",
            genesis: 1_692_803_367,
            period: 3,
            is_chained: false,
        },
        Self {
            name: "default",
            hash: "8990e7a9aaed2ffed73dbd7092123d6f289930540d7651336225dc172e51b2ce",
            public_key: "868f005eb8e6e4ca0a47c8a77ceaa5309a47978a7c71bc5cce96366b5d7a569937c529eeda66c7293784a9402801af31",
            genesis: 1_595_431_050,
            period: 30,
            is_chained: true,
        },
    ];

    /// The chain that a source names, by its hash or its name. `None` for other sources and unknown chains.
    pub fn of(source: &str) -> Option<&'static Self> {
        const KNOWN: &[Chain] = &Chain::KNOWN;
        let name = source.strip_prefix(PREFIX)?;
        KNOWN.iter().find(|chain| chain.hash == name || chain.name == name)
    }

    /// Whether a source names a drand chain, known or not.
    pub(crate) fn is_drand_source(source: &str) -> bool {
        source.starts_with(PREFIX)
    }

    /// The beacon source string that identifies this chain in a sale.
    pub fn source(&self) -> String {
        format!("{PREFIX}{}", self.hash)
    }

    /// When a round is published; rounds are numbered from 1.
    pub fn published_at(&self, round: u64) -> Timestamp {
        let secs = self.genesis.saturating_add(round.saturating_sub(1).saturating_mul(self.period));
        Timestamp(secs.saturating_mul(1_000))
    }

    /// The first round that is published at this time or later.
    pub(crate) fn round_from(&self, at: Timestamp) -> u64 {
        let secs = at.0.div_ceil(1_000).saturating_sub(self.genesis);
        secs.div_ceil(self.period) + 1
    }

    /// Parses and verifies a round's JSON. Returns the proof to record for the draw: the signature, followed by the
    /// previous signature if the chain signs that too.
    pub fn read(&self, round: u64, json: &[u8]) -> Result<Vec<u8>, BadRound> {
        let read: Round = serde_json::from_slice(json).map_err(|error| BadRound::Unreadable(error.to_string()))?;
        if read.round != round {
            return Err(BadRound::Other(read.round, round));
        }
        let mut proof = read.signature;
        if self.is_chained {
            proof.extend(read.previous_signature);
        }
        self.check(round, &proof)?;
        Ok(proof)
    }

    /// Verifies a proof returned by [`read`](Self::read). This takes a few milliseconds.
    pub fn check(&self, round: u64, proof: &[u8]) -> Result<(), BadRound> {
        let key = bytes_of_hex(self.public_key).unwrap_or_default();
        let is_genuine = if self.is_chained {
            let (signature, before) = proof.split_at_checked(CHAINED_LEN).unwrap_or_default();
            G1Pubkey::from_variable(&key).is_ok_and(|key| key.verify(round, before, signature).unwrap_or(false))
        } else {
            G2PubkeyRfc::from_variable(&key).is_ok_and(|key| key.verify(round, &[], proof).unwrap_or(false))
        };
        if is_genuine { Ok(()) } else { Err(BadRound::Forged(round, self.name)) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use sha2::{Digest, Sha256};
    use vestibule_api::hex::hex;

    const QUICKNET: &Chain = &Chain::KNOWN[0];
    const DEFAULT: &Chain = &Chain::KNOWN[1];

    /// Real rounds, as they were published.
    const ROUND_657413: &str = r#"{"round":657413,"randomness":"fc1873a13f3545aeade8401532ef5519920652eee6b0d2b19ca12643b87b3587","signature":"b713718a38ae728dfd477991af2822e08d2f305e47718cef9f7848ce4050e7be41076862b98fad56e91a6b85b89cd97b"}"#;
    const ROUND_72785: &str = r#"{"round":72785,"signature":"82f5d3d2de4db19d40a6980e8aa37842a0e55d1df06bd68bddc8d60002e8e959eb9cfa368b3c1b77d18f02a54fe047b80f0989315f83b12a74fd8679c4f12aae86eaf6ab5690b34f1fddd50ee3cc6f6cdf59e95526d5a5d82aaa84fa6f181e42","previous_signature":"a609e19a03c2fcc559e8dae14900aaefe517cb55c840f6e69bc8e4f66c8d18e8a609685d9917efbfb0c37f058c2de88f13d297c7e19e0ab24813079efe57a182554ff054c7638153f9b26a60e7111f71a0ff63d9571704905d3ca6df0b031747"}"#;

    #[test]
    fn only_published_rounds_verify() {
        for (chain, round, json) in [(QUICKNET, 657_413, ROUND_657413), (DEFAULT, 72_785, ROUND_72785)] {
            let proof = chain.read(round, json.as_bytes()).unwrap();
            assert!(proof.len() <= 256, "the proof fits in the 256 bytes that are recorded");
            assert_eq!(chain.check(round, &proof), Ok(()));
            assert_eq!(chain.check(round + 1, &proof), Err(BadRound::Forged(round + 1, chain.name)));
            assert_eq!(chain.read(round + 1, json.as_bytes()), Err(BadRound::Other(round, round + 1)));
            for at in [0, 20, proof.len() - 1] {
                let mut other = proof.clone();
                other[at] ^= 1;
                assert!(chain.check(round, &other).is_err(), "byte {at}");
            }
            for wrong in [&proof[1..], &proof[..proof.len() - 1], &[], &[proof.as_slice(), &[0]].concat()] {
                assert!(chain.check(round, wrong).is_err(), "{} bytes", wrong.len());
            }
        }
        assert!(DEFAULT.read(657_413, ROUND_657413.as_bytes()).is_err(), "a round of another chain is rejected");
        for bad in ["", "{}", r#"{"round":657413}"#, r#"{"round":657413,"signature":"b"}"#, "<html>"] {
            assert!(matches!(QUICKNET.read(657_413, bad.as_bytes()), Err(BadRound::Unreadable(_))), "{bad}");
        }
    }

    /// The hash covers all other fields and the chain's genesis data.
    #[test]
    fn chain_hash_matches_key_and_schedule() {
        let groups = [
            "f477d5c89f21a17c863a7f937c6a6d15859414d2be09cd448d4279af331c5d3e",
            "176f93498eac9ca337150b46d21dd58673ea4e3581185f869672e59fa4cb390a",
        ];
        for (chain, group) in Chain::KNOWN.iter().zip(groups) {
            let name = if chain.name == "default" { "" } else { chain.name };
            let hash = Sha256::new()
                .chain_update((chain.period as u32).to_be_bytes())
                .chain_update(chain.genesis.to_be_bytes())
                .chain_update(bytes_of_hex(chain.public_key).unwrap())
                .chain_update(bytes_of_hex(group).unwrap())
                .chain_update(name);
            assert_eq!(hex(&hash.finalize()), chain.hash);
            assert_eq!(Chain::of(&chain.source()), Some(chain));
            assert_eq!(Chain::of(&format!("drand:{}", chain.name)), Some(chain));
        }
        assert_eq!(Chain::of("drand"), None);
        assert_eq!(Chain::of(QUICKNET.hash), None);
    }

    #[test]
    fn converts_between_rounds_and_times() {
        let at = |secs: u64| Timestamp(secs * 1_000);
        assert_eq!(QUICKNET.published_at(1), at(1_692_803_367));
        assert_eq!(QUICKNET.published_at(657_413), at(1_694_775_603));
        for (time, round) in
            [(at(0), 1), (at(1_692_803_367), 1), (Timestamp(1_692_803_367_001), 2), (at(1_692_803_370), 2)]
        {
            assert_eq!(QUICKNET.round_from(time), round);
        }
        // No round number or time overflows.
        assert_eq!(QUICKNET.published_at(u64::MAX), Timestamp(u64::MAX));
        assert!(DEFAULT.round_from(Timestamp(u64::MAX)) > 1);
    }
}
