//! Optional page data that supplements the views.

mod about;
mod audit_log;
mod check_in;
mod cluster;
mod organiser;
mod organiser_tables;
mod page;
mod passes;
mod pay;
mod priced_items;
mod queue;
mod receipts;
mod room_exit;
mod rooms;
mod seats;
mod settings;
mod statement;
mod waitlist;

pub use about::*;
pub use audit_log::*;
pub use check_in::*;
pub use cluster::*;
pub use organiser::*;
pub use organiser_tables::*;
pub use page::*;
pub use passes::*;
pub use pay::*;
pub use priced_items::*;
pub use queue::*;
pub use receipts::*;
pub use room_exit::*;
pub use rooms::*;
pub use seats::*;
pub use settings::*;
pub use statement::*;
pub use waitlist::*;
