//! In-memory caches that keep reads away from the leaders: layouts, seats, public status, the catalogue and pages.
//!
//! Any entry can be dropped at any time, and is reloaded from the cluster on demand.
//!
//! Start at `showtime_cache`, which holds each `queue`, `showtime` and `layout`. A `feed` follows one group's event log
//! and updates the `seats`, which `broadcast` sends to live streams. `catalogue` serves searches. Pages use `event_cache`,
//! `summaries`, `brands` and `pictures`. `forwards` maps the former ids of showtimes to their current ones.

mod brands;
mod broadcast;
mod catalogue;
mod event_cache;
mod events;
mod feed;
mod forwards;
mod holders;
mod layout;
mod pages;
mod pictures;
mod queue;
mod queue_handle;
mod read_your_writes;
mod rehearsal;
mod seats;
mod showtime;
mod showtime_cache;
mod summaries;

pub(crate) use brands::{SiteBrandCache, logo_name};
pub(crate) use broadcast::StatusEvent;
pub(crate) use catalogue::{CalendarDate, CatalogueCache, DateOptions, EventsFound};
pub(crate) use event_cache::{CachedEvent, EventCache, read_event};
pub(crate) use forwards::{ForwardCache, relocated_from};
pub(crate) use layout::Layout;
pub(crate) use pages::{PageBody, PageCache};
pub(crate) use pictures::{CachedPicture, PictureCache, PictureName};
pub(crate) use queue::Status;
pub(crate) use queue_handle::Queue;
pub(crate) use read_your_writes::SeatWrite;
pub(crate) use seats::RenderedSeats;
pub(crate) use showtime::Showtime;
pub(crate) use showtime_cache::ShowtimeCache;
pub(crate) use summaries::{Summary, SummaryCache};
