//! Stand-ins for Stripe and Mollie, for tests. They keep state, and refuse what the real services refuse.
//!
//! A [`Fake`] is one account. Adapters call it as their `Transport`. A test plays the buyer, the banks and the network.
//! The example `fake` serves one on this machine, with a page on which to pay.
//!
//! ```text
//!   call ──▶ trouble ──▶ key of the account ──▶ limits ──▶ idempotency key ──▶ stripe, mollie ──▶ books
//! ```
//!
//! | Module | What it is |
//! |---|---|
//! | `fake` | what a test can do and see |
//! | `books` | payments, refunds and disputes, the same for both services |
//! | `door` | what happens to a call before its endpoint sees it |
//! | `trouble`, `limits`, `keys` | the parts of the door |
//! | `stripe`, `mollie` | the endpoints, and what they answer |
//! | `payout` | the payout lists |
//! | `text` | amounts and times as text |

mod books;
mod door;
mod fake;
mod keys;
mod limits;
mod mollie;
mod payout;
mod stripe;
mod text;
mod trouble;

pub use books::RefundFate;
pub use fake::{Fake, Page, Sent, Service};
pub use trouble::Trouble;
