//! Stateful fakes of Stripe and Mollie for tests. They reject the requests that the real providers reject.
//!
//! A [`Fake`] is one account. Adapters use it as their `Transport`, and the test acts as the buyer, the banks and the
//! network. The `fake` example serves an account locally, with a payment page.
//!
//! ```text
//!   request ──▶ injected faults ──▶ authentication ──▶ rate limits ──▶ idempotency ──▶ stripe, mollie ──▶ books
//! ```
//!
//! | Module | Purpose |
//! |---|---|
//! | `fake` | the API with which tests control and inspect an account |
//! | `books` | payments, refunds and disputes, shared by both providers |
//! | `transitions` | the changes of their states, with the webhooks |
//! | `call`, `middleware` | a request, and its middleware |
//! | `faults`, `rate_limits`, `idempotency` | fault injection, rate limits and idempotency keys |
//! | `stripe`, `mollie` | endpoints and responses |
//! | `payout` | payout reports |
//! | `text` | formatting of amounts and times |

mod books;
mod call;
mod fake;
mod faults;
mod idempotency;
mod middleware;
mod mollie;
mod payout;
mod rate_limits;
mod stripe;
mod text;
mod transitions;

pub use books::{RefundFate, Service};
pub use fake::{Fake, Page, Paid, Refund, Sent};
pub use faults::Trouble;
