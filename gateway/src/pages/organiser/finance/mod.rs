//! The money of a house. `books`: the ledger and the accounts. `statement`, `payout`: the files of banks and providers.
//! `booking`: what staff book for one order.

pub(crate) mod booking;
pub(crate) mod ledger;
pub(crate) mod payout;
pub(crate) mod statement;
