//! The seeded behaviour of a simulated buyer.

use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};

/// The most seats that a buyer wants.
const PARTY_MAX: u32 = 4;

/// A buyer's planned behaviour, and the random stream for later choices.
pub(super) struct Script {
    /// The number of seats to buy.
    pub(super) party_size: usize,
    /// The action to take after holding the seats.
    pub(super) ending: Ending,
    /// The random stream for pauses and seat choices.
    pub(super) rng: BuyerRng,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Ending {
    /// Pays.
    Pay,
    /// Pays with a second card after the first is declined.
    DeclinedThenPay,
    /// Cancels the order after the card is declined.
    DeclinedThenCancel,
    /// Releases the hold.
    Release,
    /// Abandons the hold without releasing it.
    Vanish,
}

impl Script {
    /// Generates the script for a buyer. The result is deterministic for a given seed, buyer number and shares.
    pub(super) fn generate(seed: u64, buyer: u32, abandon: f64, decline: f64) -> Self {
        let mut rng = BuyerRng::new(seed, u64::from(buyer));
        let party = 1 + rng.below(PARTY_MAX as usize);
        let roll = rng.fraction();
        let first_half = rng.fraction() < 0.5;
        let ending = match roll {
            roll if roll < abandon && first_half => Ending::Release,
            roll if roll < abandon => Ending::Vanish,
            roll if roll < abandon + decline && first_half => Ending::DeclinedThenPay,
            roll if roll < abandon + decline => Ending::DeclinedThenCancel,
            _ => Ending::Pay,
        };
        Self { party_size: party, ending, rng }
    }
}

/// A random stream for one buyer. Each purpose has its own stream, so adding one does not affect the others.
pub(super) struct BuyerRng(ChaCha8Rng);

impl BuyerRng {
    fn new(seed: u64, stream: u64) -> Self {
        let mut rng = ChaCha8Rng::seed_from_u64(seed);
        rng.set_stream(stream);
        Self(rng)
    }

    /// The stream that decides whether this buyer drops out.
    pub(super) fn for_absence(seed: u64, buyer: u32) -> Self {
        Self::new(seed, u64::from(buyer) | 1 << 32)
    }

    /// The stream that decides how this buyer pays.
    pub(super) fn for_redirect(seed: u64, buyer: u32) -> Self {
        Self::new(seed, u64::from(buyer) | 2 << 32)
    }

    /// A number from 0 up to, but not including, 1.
    pub(super) fn fraction(&mut self) -> f64 {
        f64::from(self.0.next_u32()) / (f64::from(u32::MAX) + 1.0)
    }

    /// A number from 0 up to, but not including, `bound`.
    pub(super) fn below(&mut self, bound: usize) -> usize {
        (self.fraction() * bound as f64) as usize
    }

    pub(super) fn seed(&mut self) -> u64 {
        self.0.next_u64()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    #[test]
    fn scripts_are_deterministic_and_match_shares() {
        let draw = |seed, buyer| {
            let script = Script::generate(seed, buyer, 0.10, 0.06);
            (script.party_size, script.ending)
        };
        let mut endings = BTreeMap::new();
        let mut parties = [0; 5];
        for buyer in 0..10_000 {
            assert_eq!(draw(7, buyer), draw(7, buyer));
            let (party, ending) = draw(7, buyer);
            parties[party] += 1;
            *endings.entry(format!("{ending:?}")).or_insert(0) += 1;
        }
        assert!((0..100).any(|buyer| draw(7, buyer) != draw(8, buyer)));
        assert!(parties[0] == 0 && parties[1..].iter().all(|&count| (2_300..2_700).contains(&count)), "{parties:?}");
        for (ending, share) in
            [("Vanish", 500), ("Release", 500), ("DeclinedThenPay", 300), ("DeclinedThenCancel", 300), ("Pay", 8_400)]
        {
            let count = endings[ending];
            assert!((share * 8 / 10..share * 12 / 10).contains(&count), "{ending}: {count}");
        }
    }
}
