//! Invariant checkers: one per file, each with a test that it detects a violation.
//!
//! A checker receives a [`Observation`] after every step, and runs its final checks once all replicas are equal. To add one,
//! implement [`Checker`] in a new file, register it in [`all`], and test it with snapshots from `stage`.
//!
//! The liveness checkers in `timely` also receive how long the cluster has been healthy.
//!
//! Take facts from clients or from several replicas, never from the component being checked. An `Unknown` call may have
//! been applied, and one gateway may lag behind another.

pub mod acknowledged;
mod address_limit;
pub mod admitted;
pub mod agreement;
pub mod audits;
mod cash_up;
pub mod chains;
mod checker;
pub mod contract;
pub mod delivered;
pub mod draw;
pub mod durability;
pub mod elections;
mod exchange_rule;
mod exclusions;
pub mod families;
pub mod formed;
pub mod inventory;
pub mod kept;
mod levels;
pub mod line;
pub mod linearizable;
pub mod log_time;
pub mod logs;
pub mod money;
pub mod monotony;
mod observation;
pub mod one_answer;
pub mod one_holder;
mod outages;
pub mod outcomes;
pub mod owners;
mod paging;
pub mod paid_once;
mod panel;
mod pass_terms;
pub mod passes;
mod price_list;
mod promo_codes;
pub mod provider;
pub mod reads;
pub(crate) mod receipts;
mod removals;
pub mod replay;
pub mod replica;
pub mod seats;
pub mod served;
pub mod sessions;
pub mod tickets;
pub(crate) mod timely;
mod tour_limit;
pub mod views;
pub mod waitlist;

#[cfg(test)]
mod stage;
#[cfg(test)]
mod tour_stage;

pub use crate::history::Sent;
pub use crate::player::AppliedEntry;
pub use checker::Checker;
use checker::{
    HoldRequest, applied_changes, changed_sale, entered_waitlist, hold_request, joined_waitlist, ordered_hold,
    recorded_payment, shown_credentials, taken_back, undone,
};
pub(crate) use checker::{accepted_command, is_left_to_staff, refunded_in_tour};
pub use observation::{NodeObservation, Observation, StateDigest};
pub use panel::{Panel, Violation, all, finish, observe};
