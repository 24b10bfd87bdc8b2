//! Seat map deduplication: showtimes with the same map share one copy of the map and its search layout.

use super::seat_state::layout::Layout;
use crate::{Rules, SeatMap, ShareSeatMap, codec};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::sync::Arc;

/// SHA-256 of an encoded seat map.
pub(crate) type MapDigest = [u8; 32];

/// A seat map, and its layout. Clones share both.
#[derive(Debug, Clone)]
pub(crate) struct SharedLayout {
    pub(crate) digest: MapDigest,
    pub(crate) map: Arc<SeatMap>,
    pub(crate) layout: Arc<Layout>,
}

/// A cache of seat maps and layouts by digest. Derived state, not stored.
#[derive(Debug, Default)]
pub(crate) struct Layouts {
    known: BTreeMap<MapDigest, SharedLayout>,
    share: Option<ShareSeatMap>,
}

impl Layouts {
    /// Returns the shared copy of a validated map.
    pub(crate) fn intern(&mut self, map: &Arc<SeatMap>, rules: Rules) -> SharedLayout {
        self.get_or_insert(Sha256::digest(codec::encode(&**map)).into(), map, rules)
    }

    /// Returns the shared copy of a stored map, decoding and validating it if it is new.
    pub(crate) fn load(&mut self, bytes: &[u8], rules: Rules) -> Result<SharedLayout, String> {
        let digest = Sha256::digest(bytes).into();
        if let Some(known) = self.known.get(&digest) {
            return Ok(known.clone());
        }
        let map: SeatMap = codec::decode(bytes).map_err(|error| error.to_string())?;
        map.check().map_err(|error| error.to_string())?;
        Ok(self.add(digest, Arc::new(map), rules))
    }

    fn add(&mut self, digest: MapDigest, map: Arc<SeatMap>, rules: Rules) -> SharedLayout {
        let map = if let Some(share) = self.share { share(digest, map) } else { map };
        let layout = Arc::new(Layout::new(&map, rules.seats_by_place));
        self.known.entry(digest).or_insert(SharedLayout { digest, map, layout }).clone()
    }

    /// Returns the current shared copy of a map whose digest is already known.
    pub(crate) fn get_or_insert(&mut self, digest: MapDigest, map: &Arc<SeatMap>, rules: Rules) -> SharedLayout {
        self.known.get(&digest).cloned().unwrap_or_else(|| self.add(digest, Arc::clone(map), rules))
    }

    /// Evicts layouts that only compressed showtimes use.
    pub(crate) fn evict_unused(&mut self) {
        self.known.retain(|_, known| Arc::strong_count(&known.layout) > 1);
    }

    /// Rebuilds all layouts under new rules.
    pub(crate) fn rebuild(&mut self, rules: Rules) {
        for known in self.known.values_mut() {
            known.layout = Arc::new(Layout::new(&known.map, rules.seats_by_place));
        }
    }

    /// Replaces every current and future map with the copy that `share` returns.
    pub(crate) fn share(&mut self, share: ShareSeatMap) {
        self.share = Some(share);
        for known in self.known.values_mut() {
            known.map = share(known.digest, Arc::clone(&known.map));
        }
    }
}
