//! A typed client for Vestibule's HTTP API.
//!
//! ```text
//!   Client ──▶ one call ──▶ attempt, attempt … under one idempotency key ──▶ a gateway, or the next one
//! ```
//!
//! A [`Client`] connects to one deployment through one or more gateways, over any hyper connector: TCP, or a simulated
//! network. Every call has a deadline and a response size limit. A failed call returns an [`Error`], which
//! distinguishes error responses ([`Problem`]) from network errors.
//!
//! Calls that take an [`IdempotencyKey`] can be retried safely with that key, even from another process.
//!
//! [`Client::call`] calls any of the [`endpoints`]. An endpoint's type names its path values, its request and its
//! response, which are the server's own [`bodies`]. The steps of a purchase also have methods, such as
//! [`Client::hold`]. `examples/buy_a_ticket.rs` shows a whole purchase; [`rush`] is the load generator.
//!
//! # Examples
//!
//! Buy a seat in a sale without a queue, with the sandbox's test card:
//!
//! ```no_run
//! use vestibule_client::{Client, HoldRequest, Settings, ShowtimeId, entropy_seed};
//!
//! # async fn buy(showtime: ShowtimeId) -> Result<(), Box<dyn std::error::Error>> {
//! let client = Client::new(["http://localhost:8080"], Settings::default(), entropy_seed())?;
//! let token = client.guest().await?.access_token;
//!
//! let seats = HoldRequest::Seats { seats: vec!["Stalls-C-12".to_owned()] };
//! let hold = client.hold(&token, &showtime, &seats, &client.new_key()).await?;
//! let order = client.order(&token, &hold.hold_id, "ann@example.org", &client.new_key()).await?;
//! let payment = client.pay(&token, &order.order_id, "tok_ok", &client.new_key()).await?;
//! println!("{}: {:?}", order.order_id, payment.status);
//! # Ok(())
//! # }
//! ```
//!
//! Every other request uses [`Client::call`]. This program orders a hold in a buyer's name, and downloads its tickets
//! after paying:
//!
//! ```no_run
//! use vestibule_client::bodies::orders::OrderInput;
//! use vestibule_client::{Client, Error, HoldId, Token, endpoints};
//!
//! # async fn buy(client: Client, token: Token, hold_id: HoldId) -> Result<(), Error> {
//! let input = OrderInput {
//!     hold_id,
//!     email: "ann@example.org".to_owned(),
//!     name: Some("Ann".to_owned()),
//!     ..Default::default()
//! };
//! let order = client.call(&endpoints::PLACE_ORDER, ()).json(&input).token(&token).key(&client.new_key()).await?;
//! client.pay(&token, &order.order_id, "tok_ok", &client.new_key()).await?;
//!
//! let tickets = client.call(&endpoints::GET_PASSES_PDF, &order.order_id).token(&token).query("gift", true);
//! let pdf = tickets.bytes().await?;
//! println!("{}: {} bytes", order.order_id, pdf.len());
//! # Ok(())
//! # }
//! ```
//!
//! A list returns the cursor of its next page. Where paging is optional, `next_cursor` is an `Option<Option<_>>`, whose
//! outer `None` means that the request had no `limit`:
//!
//! ```no_run
//! # use vestibule_client::{Client, Error, Token, endpoints};
//! # async fn list(client: Client, token: Token) -> Result<(), Error> {
//! let mut cursor: Option<String> = None;
//! loop {
//!     let call = client.call(&endpoints::LIST_MEMBERS, ()).token(&token);
//!     let page = call.query("limit", 100).optional_query("cursor", cursor.take()).await?;
//!     println!("{} members", page.items.len());
//!     let Some(next) = page.next_cursor.flatten() else { break };
//!     cursor = Some(next);
//! }
//! # Ok(())
//! # }
//! ```
//!
//! End a request body with `..Default::default()`, so that your program still compiles when a release adds a field.
//! A body that needs a choice without a safe default, such as an amount, a role or a payment method, has no `Default`.
//! Responses may gain fields and enum values too: the client skips an unknown field, and reads an unknown value as
//! `Unknown`.

#![cfg_attr(not(test), warn(clippy::disallowed_methods, clippy::disallowed_types))]

mod base_url;
mod call;
mod client;
mod error;
mod hold_request;
mod idempotency_key;
mod live;
mod purchase;
mod request;
mod response;
pub mod rush;
mod sandbox;
mod settings;

pub use base_url::{BadUrl, BaseUrl};
pub use call::{Call, ReadyToSend};
pub use client::{Client, ClientStats, Connector, entropy_seed};
pub use error::{Error, Problem};
pub use hold_request::{BestSeats, HoldRequest};
pub use idempotency_key::IdempotencyKey;
pub use live::Updates;
pub use response::Versioned;
pub use sandbox::sandbox_reference;
pub use settings::Settings;
pub use vestibule_api::ids::*;
pub use vestibule_api::money::{MoneyBody, MoneyInput};
pub use vestibule_api::time::Time;
pub use vestibule_api::token::Token;
pub use vestibule_api::words::{
    NodeState, OrderState, PaymentStatus, QueueState, SeatState, Shortage, ShowtimeState, TicketState,
};
pub use vestibule_api::{bodies, endpoints};
