//! How many people an organiser expects, and whether that makes a sale hot.

use serde::{Deserialize, Serialize};

/// From so many expected buyers on, a sale is hot.
const HOT_FROM: u64 = 10_000;

/// What an organiser has said about the crowd at the opening.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Crowd {
    pub(crate) expected_buyers: Option<u64>,
    /// It counts more than the number.
    pub(crate) own_group: Option<bool>,
}

impl Crowd {
    pub(crate) fn is_hot(self) -> bool {
        self.own_group.unwrap_or(self.expected_buyers.is_some_and(|buyers| buyers >= HOT_FROM))
    }

    /// This, and what `before` says where this says nothing.
    pub(super) fn over(self, before: Self) -> Self {
        let expected_buyers = self.expected_buyers.or(before.expected_buyers);
        Self { expected_buyers, own_group: self.own_group.or(before.own_group) }
    }
}
