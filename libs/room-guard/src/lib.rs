//! Puts a Vestibule waiting room in front of a site, which may have another domain than the gateway.
//!
//! [`RoomGuardLayer`] protects a Rust service. It verifies visitors with the room's secret and never calls the gateway.
//! The gateway's `/guard` route does the same for reverse proxies, and both use [`Guard`].
//!
//! ```text
//!   site      no session cookie: sets a nonce cookie, and redirects with a State (the URL and the nonce's hash)
//!   gateway   the visitor waits, is admitted, and is sent back with a signed code that contains the State
//!   site      /.vestibule/callback checks the code and the nonce, sets the session cookie and redirects to the URL
//! ```
//!
//! A code is useless without the nonce cookie, so neither side stores anything.

mod code;
mod cookies;
mod guard;
mod layer;
mod session;
mod signer;
mod state;
mod url;

pub use code::{CALLBACK_PATH, CODE_TTL_SECS};
pub use cookies::{cookie_values, set_cookie, set_cross_site_cookie};
pub use guard::{Failure, Guard, Redirect, Visitor, is_navigation, is_top_level_navigation};
pub use layer::{RoomGuard, RoomGuardLayer};
pub use session::{Session, TICKET_HEADER};
pub use signer::Signer;
pub use state::State;
pub use url::{InvalidOrigin, Origin, ReturnUrl};
