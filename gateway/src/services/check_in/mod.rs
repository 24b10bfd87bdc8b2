//! Check-in at the doors: scans, arrivals, name search, the offline list and paired scanners.

pub(super) mod arrivals;
mod offline_list;
pub(super) mod pass_places;
pub(super) mod scanners;
pub(super) mod scans;
pub(super) mod search;
mod service;

pub(crate) use service::CheckInService;
