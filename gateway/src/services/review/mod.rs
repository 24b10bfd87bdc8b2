//! Review, exclusion and support: staff find the touts of a tour, exclude them, and help buyers who lost their place.

mod addresses;
mod cutoff;
pub(super) mod entrants;
pub(super) mod exclusions;
pub(super) mod filter;
pub(super) mod group_counts;
mod groups;
pub(super) mod people;
pub(super) mod previews;
mod service;
mod support;

pub(crate) use service::ReviewService;
