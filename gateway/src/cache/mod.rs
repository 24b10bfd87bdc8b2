//! What the gateway caches so that reads do not reach the leaders: layouts, seats, public status, the catalogue.
//!
//! All of it can be dropped at any time: it is read from the cluster again when it is needed.
//!
//! `layout`: a venue's seats and their names. `showtime`: one showtime, with its `seats` and the `rooms` of its streams. `feed`:
//! follows the `events` of a group. `cache`: all showtimes and layouts. `catalogue`: the list of events, for searches.
//! `playbill`: single events, for pages, with `glances` at their showtimes and their `pictures`. `showtime::amended`: what changes
//! about a showtime while it sells. `pages`: those that are the same for everybody.

mod showtime_cache;
mod catalogue;
mod events;
mod feed;
mod summaries;
mod holders;
mod layout;
mod read_your_writes;
mod pages;
mod pictures;
mod event_cache;
mod broadcast;
mod seats;
mod showtime;

pub(crate) use showtime_cache::ShowtimeCache;
pub(crate) use catalogue::{DateOptions, CatalogueCache, EventsFound};
pub(crate) use summaries::SummaryCache;
pub(crate) use layout::Layout;
pub(crate) use read_your_writes::SeatWrite;
pub(crate) use pages::{PageBody, PageCache};
pub(crate) use pictures::{PictureName, PictureCache, CachedPicture};
pub(crate) use event_cache::{CachedEvent, EventCache, read_event};
pub(crate) use broadcast::StatusEvent;
pub(crate) use seats::RenderedSeats;
pub(crate) use showtime::{Showtime, Status};
