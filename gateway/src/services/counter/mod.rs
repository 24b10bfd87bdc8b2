//! The box office counter: holds for anonymous customers, sales, voids and seat exchanges.

pub(super) mod balances;
pub(super) mod exchanges;
pub(super) mod holds;
pub(super) mod sales;
mod service;

pub(crate) use service::CounterService;
