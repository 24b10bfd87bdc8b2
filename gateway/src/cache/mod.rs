//! In-memory caches that keep reads away from the leaders: layouts, seats, public status, the catalogue and pages.
//!
//! Any entry can be dropped at any time, and is reloaded from the cluster on demand.
//!
//! Start at `showtime_cache`, which holds each `showtime` and `layout`. A `feed` follows one group's event log and
//! updates the `seats`, which `broadcast` sends to live streams. `catalogue` serves searches. Pages use `event_cache`,
//! `summaries` and `pictures`.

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
