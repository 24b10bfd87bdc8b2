//! The pages for buyers.
//!
//! - `catalogue` lists events. `showtime` picks `queue`, `seats` or `checkout`, whose forms go to `queue_forms`,
//!   `hold_forms` and `payment_forms`.
//! - `buyer_status` says on other pages where the visitor stands in a sale.
//! - `exclusion` tells a buyer that staff have excluded them from a tour.
//! - Waiting: `draw`, `contact` (turn notifications), `device_link`, `tour` and `ballot` for rounds, and `room_queue` for a room's run.
//! - The waitlist: `waitlist` (joining and leaving), `waitlist_offer` (the emailed link), and `waitlist_access`
//!   (invitations on other pages, and the authorisation of forms by a link).
//! - Between a room's site and its queue: `room_entry`, and `queue_it` for Queue-it's connectors.
//! - Buying: `ticket_choices`, `expired_hold`, `payment_return`, `sandbox`, `orders`, `order_email` and `order_payment`.
//! - After buying: `tickets`, `short_link` and `receipts`. `pass_transfer`, `received_pass` and `returns` share `pass_page`.

mod ballot;
mod buyer_status;
pub(super) mod catalogue;
mod checkout;
pub(super) mod contact;
pub(super) mod device_link;
pub(super) mod draw;
mod exclusion;
mod expired_hold;
pub(super) mod hold_forms;
pub(super) mod order_email;
mod order_payment;
pub(super) mod orders;
mod pass_page;
pub(super) mod pass_transfer;
pub(super) mod payment_forms;
pub(super) mod payment_return;
pub(super) mod queue;
pub(super) mod queue_forms;
pub(super) mod queue_it;
pub(super) mod receipts;
pub(super) mod received_pass;
pub(super) mod returns;
pub(super) mod room_entry;
mod room_queue;
mod sale_hints;
pub(super) mod sandbox;
mod saved_links;
mod seats;
pub(super) mod short_link;
pub(super) mod showtime;
mod ticket_choices;
pub(super) mod tickets;
mod tour;
pub(super) mod waitlist;
mod waitlist_access;
pub(super) mod waitlist_offer;
