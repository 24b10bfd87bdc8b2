//! What must hold, whatever happens: one invariant a file, each with a test that its checker notices a violation.
//!
//! A checker is shown a [`Look`] after every step of the simulation, and makes its final checks when all replicas are
//! equal. To add one, write a file with a type that implements [`Checker`], name it in [`all`], and test there, with
//! looks from `stage`, that it notices.
//!
//! The checkers in `timely` are also told since when all has been well.
//!
//! A checker that trusts what it checks finds nothing. Take facts from clients or from several replicas, not from the
//! one that claims them. A call that is `Unknown` may have been done, and one gateway may be behind another.

pub mod acknowledged;
pub mod admitted;
pub mod agreement;
pub mod audits;
pub mod chains;
mod checker;
pub mod contract;
pub mod delivered;
pub mod draw;
pub mod durability;
pub mod elections;
pub mod families;
pub mod formed;
pub mod inventory;
pub mod kept;
pub mod line;
pub mod linearizable;
pub mod log_time;
pub mod logs;
mod look;
pub mod money;
pub mod monotony;
pub mod one_answer;
pub mod one_holder;
mod outages;
pub mod outcomes;
pub mod owners;
pub mod paid_once;
mod panel;
pub mod provider;
pub mod reads;
pub mod replay;
pub mod replica;
pub mod seats;
pub mod served;
pub mod sessions;
pub mod tickets;
pub(crate) mod timely;
pub mod views;
pub mod waitlist;

#[cfg(test)]
mod stage;

pub use crate::history::Sent;
pub use crate::player::AppliedEntry;
pub use checker::Checker;
use checker::{taken_back, undone};
pub use look::{Look, NodeLook, StateDigest};
pub use panel::{Panel, Violation, all, finish, observe};
