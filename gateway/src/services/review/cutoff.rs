//! The text by which the preview of a group tells its exclusion whom staff have seen.

use crate::common::idempotency::digest;
use vestibule_api::hex::{bytes_of_hex, hex};
use vestibule_engine::{ReviewCutoff, SignalFilter, TourId, codec};

const CHECK_LEN: usize = 8;

/// The extent of a group at its preview.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct PreviewedGroup {
    pub(super) cutoff: ReviewCutoff,
    pub(super) people: u32,
}

impl PreviewedGroup {
    pub(super) fn to_text(&self, tour: TourId, filter: &SignalFilter) -> String {
        let payload = codec::encode(&(&self.cutoff, self.people));
        hex(&payload) + &hex(&check_value(tour, filter, &payload)[..CHECK_LEN])
    }

    /// `None` unless the text comes from a preview of this very group.
    pub(super) fn parse(text: &str, tour: TourId, filter: &SignalFilter) -> Option<Self> {
        let bytes = bytes_of_hex(text)?;
        let (payload, check) = bytes.split_last_chunk::<CHECK_LEN>()?;
        if !check_value(tour, filter, payload).starts_with(check) {
            return None;
        }
        let (cutoff, people) = codec::decode(payload).ok()?;
        Some(Self { cutoff, people })
    }
}

/// It only catches mistakes, and needs no key: staff could get any valid cutoff from a preview.
fn check_value(tour: TourId, filter: &SignalFilter, payload: &[u8]) -> [u8; 32] {
    digest(&[&codec::encode(&(tour, filter)), payload])
}
