//! The pages on which staff find and exclude a tour's touts, and help its buyers.
//!
//! - `overview` lists the largest groups and the exclusions, and `members` the people of one group.
//! - `preview` shows what an exclusion would take, and begins it. `exclusion` follows it, and undoes it.
//! - `support` looks a buyer up, and gives a turn back. `entrants` lists a ballot's entrants.
//! - They share `context` (the tour), `group` (a group in a URL) and `rows` (people and exclusions).

mod context;
pub(crate) mod entrants;
pub(crate) mod exclusion;
mod group;
pub(crate) mod members;
pub(crate) mod overview;
pub(crate) mod preview;
mod rows;
pub(crate) mod support;
