//! The draw: a verifiable random permutation that anybody can compute from published data.
//!
//! Entrants are numbered 0 to n - 1 in join order. With `seed = SHA-256(secret ‖ merkle root ‖ beacon)`, an entrant's
//! queue position is given by the swap-or-not shuffle of the Ethereum consensus specification
//! (`compute_shuffled_index`) with [`ROUNDS`] rounds. Positions are computed on demand, in either direction, so opening
//! a queue takes constant time. Only a draw of at most 256 entrants lists its positions, which takes as many hashes as one
//! of them.

use sha2::{Digest, Sha256};
use std::hint::select_unpredictable;

/// Rounds of the shuffle.
pub const ROUNDS: u8 = 90;
/// The most entrants whose positions are listed. One hash has the random bits of all of them for a round.
const LISTED_MAX: u64 = 256;

/// A shuffle of `count` entrants under one seed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Shuffle {
    seed: [u8; 32],
    count: u64,
    /// The pivot of each round. Pivots depend only on the seed and the count.
    pivots: Vec<u64>,
    /// The position of each entrant. Empty if there are more than [`LISTED_MAX`].
    listed: Vec<u8>,
}

/// The commitment to the secret, published before anybody joins.
pub fn commitment(secret: &[u8; 32]) -> [u8; 32] {
    Sha256::digest(secret).into()
}

/// The seed of a draw.
pub fn seed(secret: &[u8; 32], merkle_root: &[u8; 32], beacon: Option<&[u8]>) -> [u8; 32] {
    let beacon = beacon.unwrap_or_default();
    Sha256::new().chain_update(secret).chain_update(merkle_root).chain_update(beacon).finalize().into()
}

impl Shuffle {
    /// The shuffle of `count` entrants, at most 2^40, under this seed.
    pub fn new(seed: [u8; 32], count: u64) -> Self {
        let pivot = |round: u8| {
            let hash: [u8; 32] = Sha256::new().chain_update(seed).chain_update([round]).finalize().into();
            u64::from_le_bytes(*hash.first_chunk().expect("a hash has 32 bytes")) % count.max(1)
        };
        let mut shuffle = Self { seed, count, pivots: (0..ROUNDS).map(pivot).collect(), listed: Vec::new() };
        if count <= LISTED_MAX {
            shuffle.listed = shuffle.compute_positions().iter().map(|&position| position as u8).collect();
        }
        shuffle
    }

    /// The number of entrants.
    pub fn count(&self) -> u64 {
        self.count
    }

    /// The shuffled position of the entrant with this index, both from 0. `None` when there is no such entrant.
    pub fn position_of(&self, index: u64) -> Option<u64> {
        if self.count <= LISTED_MAX {
            return self.listed.get(usize::try_from(index).ok()?).map(|&position| position.into());
        }
        (index < self.count).then(|| self.compute_position(index))
    }

    fn compute_position(&self, index: u64) -> u64 {
        (0..ROUNDS).fold(index, |index, round| self.swap_or_not(index, round))
    }

    /// The index of the entrant at this shuffled position, both from 0. `None` when there is no such position.
    pub fn index_at(&self, position: u64) -> Option<u64> {
        if self.count <= LISTED_MAX {
            return self.listed.iter().position(|&listed| u64::from(listed) == position).map(|index| index as u64);
        }
        (position < self.count).then(|| self.compute_index(position))
    }

    fn compute_index(&self, position: u64) -> u64 {
        // Each round swaps pairs, so it is its own inverse.
        (0..ROUNDS).rev().fold(position, |index, round| self.swap_or_not(index, round))
    }

    /// The [position](Self::position_of) of every entrant, by index. This needs one hash for 256 entrants in each round,
    /// instead of one for each.
    pub fn positions(&self) -> Vec<u64> {
        if self.count <= LISTED_MAX {
            return self.listed.iter().map(|&position| position.into()).collect();
        }
        self.compute_positions()
    }

    fn compute_positions(&self) -> Vec<u64> {
        let mut positions: Vec<u64> = (0..self.count).collect();
        for round in 0..ROUNDS {
            let sources: Vec<_> = (0..self.count.div_ceil(256)).map(|block| self.source(round, block)).collect();
            for position in &mut positions {
                *position = self.swap_with(*position, round, |block| sources[block as usize]);
            }
        }
        positions
    }

    fn swap_or_not(&self, index: u64, round: u8) -> u64 {
        self.swap_with(index, round, |block| self.source(round, block))
    }

    fn swap_with(&self, index: u64, round: u8, source: impl Fn(u64) -> [u8; 32]) -> u64 {
        let pivot = self.pivots[usize::from(round)];
        let flip = select_unpredictable(pivot >= index, pivot, pivot + self.count) - index;
        let position = index.max(flip);
        let bit = source(position / 256)[(position % 256 / 8) as usize] >> (position % 8) & 1;
        select_unpredictable(bit == 1, flip, index)
    }

    /// The random bits for a block of 256 positions.
    fn source(&self, round: u8, block: u64) -> [u8; 32] {
        let mut input = [0; 37];
        input[..32].copy_from_slice(&self.seed);
        input[32] = round;
        input[33..].copy_from_slice(&(block as u32).to_le_bytes());
        Sha256::digest(input).into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(serde::Deserialize)]
    struct Vectors {
        vectors: Vec<Vector>,
    }

    #[derive(serde::Deserialize)]
    struct Vector {
        seed: String,
        count: u64,
        rounds: u8,
        mapping: Vec<u64>,
    }

    fn bytes(hex: &str) -> [u8; 32] {
        data_encoding::HEXLOWER.decode(hex.as_bytes()).unwrap().try_into().unwrap()
    }

    #[test]
    fn all_positions_equal_single_ones() {
        for count in [0, 1, 255, 256, 257, 700] {
            let shuffle = Shuffle::new([count as u8; 32], count);
            let single: Vec<_> = (0..count).filter_map(|index| shuffle.position_of(index)).collect();
            assert_eq!(shuffle.positions(), single);
        }
    }

    #[test]
    fn listed_positions_equal_computed_ones() {
        for count in [1, 2, 3, 100, LISTED_MAX - 1, LISTED_MAX] {
            let shuffle = Shuffle::new([count as u8; 32], count);
            assert_eq!(shuffle.listed.len() as u64, count);
            for index in 0..count {
                assert_eq!(shuffle.position_of(index), Some(shuffle.compute_position(index)));
                assert_eq!(shuffle.index_at(index), Some(shuffle.compute_index(index)));
            }
        }
        assert!(Shuffle::new([0; 32], LISTED_MAX + 1).listed.is_empty());
    }

    #[test]
    fn shuffle_matches_specification_vectors() {
        let file = include_str!("../tests/fixtures/draw-vectors.json");
        let Vectors { vectors } = serde_json::from_str(file).unwrap();
        assert!(vectors.len() > 3);
        for vector in vectors {
            assert_eq!(vector.rounds, ROUNDS);
            let shuffle = Shuffle::new(bytes(&vector.seed), vector.count);
            assert_eq!(shuffle.positions(), vector.mapping);
            for (index, &position) in vector.mapping.iter().enumerate() {
                assert_eq!(shuffle.position_of(index as u64), Some(position));
                assert_eq!(shuffle.index_at(position), Some(index as u64));
                assert_eq!(shuffle.compute_position(index as u64), position);
                assert_eq!(shuffle.compute_index(position), index as u64);
            }
        }
    }

    #[test]
    fn shuffle_is_a_permutation() {
        let powers = (1..10).flat_map(|power| [(1 << power) - 1, 1 << power, (1 << power) + 1]);
        for count in (0..70).chain(powers).chain([1_000]) {
            let shuffle = Shuffle::new([count as u8; 32], count);
            let mut seen = vec![false; count as usize];
            for index in 0..count {
                let position = shuffle.position_of(index).unwrap();
                assert!(!std::mem::replace(&mut seen[position as usize], true), "{position} of {count} twice");
                assert_eq!(shuffle.index_at(position), Some(index));
            }
            assert_eq!((shuffle.position_of(count), shuffle.index_at(count)), (None, None));
        }
    }

    /// `compute_shuffled_index` of the consensus specification (phase 0), line by line.
    fn compute_shuffled_index(mut index: u64, index_count: u64, seed: &[u8]) -> u64 {
        let hash = |data: Vec<u8>| Sha256::digest(data).to_vec();
        assert!(index < index_count);
        for current_round in 0..90_u8 {
            let mut of_round = seed.to_vec();
            of_round.push(current_round);
            let eight = hash(of_round.clone())[0..8].iter().rev().fold(0_u64, |sum, byte| sum << 8 | u64::from(*byte));
            let pivot = eight % index_count;
            let flip = (pivot + index_count - index) % index_count;
            let position = u64::max(index, flip);
            for shift in [0, 8, 16, 24] {
                of_round.push(((position / 256) >> shift) as u8);
            }
            let source = hash(of_round);
            let byte = source[((position % 256) / 8) as usize];
            let bit = (byte >> (position % 8)) % 2;
            index = if bit == 1 { flip } else { index };
        }
        index
    }

    /// The specification's test vectors stop at 100 entrants, too few to need a second hash per round.
    #[test]
    fn large_shuffles_match_reference_implementation() {
        for (count, step) in [(1, 1), (100, 1), (257, 1), (1_000, 1), (65_537, 97), (10_000_000, 9_973)] {
            for seed in [[0; 32], [7; 32], Sha256::digest([1]).into()] {
                let shuffle = Shuffle::new(seed, count);
                for index in (0..count).step_by(step).chain([count - 1]) {
                    let wanted = compute_shuffled_index(index, count, &seed);
                    assert_eq!(shuffle.position_of(index), Some(wanted), "{index} of {count}");
                }
            }
        }
    }

    #[test]
    fn positions_round_trip_for_ten_million_entrants() {
        let shuffle = Shuffle::new([7; 32], 10_000_000);
        for index in (0..10_000_000).step_by(9_999_991 / 500).chain([9_999_999]) {
            let position = shuffle.position_of(index).unwrap();
            assert!(position < 10_000_000);
            assert_eq!(shuffle.index_at(position), Some(index));
        }
    }
}
