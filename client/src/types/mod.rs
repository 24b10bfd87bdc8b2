//! Ids, tokens, money and the bodies of the API, which each gateway describes at `/api/v1/openapi.json`.

mod events;
mod holds;
mod ids;
mod line;
mod lists;
mod money;
mod orders;
mod preview;
mod sale;
mod seats;
mod showtimes;
mod tokens;
mod venues;

pub use events::*;
pub use holds::*;
pub use ids::*;
pub use line::*;
pub use lists::*;
pub use money::*;
pub use orders::*;
pub use preview::*;
pub use sale::*;
pub use seats::*;
pub use showtimes::*;
pub use tokens::*;
pub use venues::*;
