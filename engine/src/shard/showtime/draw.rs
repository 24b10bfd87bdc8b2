//! The inputs of a showtime's draw (secret, beacon and times) and its published result.

use super::Showtime;
use crate::{DrawBundle, DrawTimes, Method, MovedOpening, Timestamp};

impl Showtime {
    pub(crate) fn draw_secret(&self) -> &[u8; 32] {
        &self.settings.draw_secret
    }

    /// SHA-256 of the draw's secret.
    pub(crate) fn commitment(&self) -> [u8; 32] {
        crate::draw::commitment(&self.settings.draw_secret)
    }

    /// When the draw closed, and whether it was moved.
    pub(crate) fn draw_times(&self) -> DrawTimes {
        self.draw_times.get().unwrap_or_default()
    }

    pub(in crate::shard) fn set_closed_at(&mut self, at: Timestamp) {
        self.draw_times.set(Some(DrawTimes { closed_at: Some(at), ..self.draw_times() }));
    }

    /// Records that the announced opening changed from `before`. A postponement is not recorded, because it cannot make
    /// a buyer miss the opening.
    pub(crate) fn record_opening_change(&mut self, before: Option<Timestamp>, now: Timestamp) {
        let times = self.draw_times();
        let latest = before.max(times.moved.map(|moved| moved.from));
        let opens_at = self.sale().opens_at;
        let from = latest.filter(|&latest| opens_at.is_none_or(|opens_at| opens_at < latest));
        let times = DrawTimes { moved: from.map(|from| MovedOpening { from, at: now }), ..times };
        self.draw_times.set(Some(times).filter(|times| *times != DrawTimes::default()));
    }

    pub(crate) fn beacon(&self) -> Option<&Vec<u8>> {
        self.settings.beacon.as_ref()
    }

    pub(crate) fn set_beacon(&mut self, beacon: Vec<u8>) {
        self.settings.beacon = Some(beacon);
        self.settings_dirty = true;
    }

    /// Whether the draw needs public randomness that is not known yet.
    pub(crate) fn lacks_beacon(&self) -> bool {
        self.sale().method == Method::Draw && self.sale().beacon.is_some() && self.settings.beacon.is_none()
    }

    /// The published draw.
    pub(crate) fn draw_bundle(&self) -> Option<DrawBundle> {
        let drawn = self.queue.head.draw.as_ref()?;
        Some(DrawBundle {
            entrants: self.queue.head.entrants,
            commitment: self.commitment(),
            secret: self.settings.draw_secret,
            merkle_root: drawn.merkle_root,
            beacon: drawn.beacon.clone(),
            seed: drawn.seed,
            rounds: crate::draw::ROUNDS,
        })
    }
}
