//! A waitlist entry with everything that its page or body shows.

use super::Context;
use crate::cache::Showtime;
use crate::common::error::ServiceError;
use std::sync::Arc;
use vestibule_engine::{GetWaitlistRank, WaitlistEntry, WaitlistRank};

/// An entry with its rank, and with its showtime, which provides the names of categories.
pub(crate) struct EntryWithShowtime {
    pub(crate) entry: WaitlistEntry,
    pub(crate) rank: WaitlistRank,
    pub(crate) showtime: Arc<Showtime>,
}

impl EntryWithShowtime {
    /// `None` if the entry has ended since it was read.
    pub(crate) async fn load(ctx: &Context, entry: WaitlistEntry) -> Result<Option<Self>, ServiceError> {
        let showtime = ctx.cache.showtime(entry.view.showtime).await?;
        let rank = ctx.cluster.read(GetWaitlistRank(entry.view.entry)).await?;
        Ok(rank.map(|rank| Self { entry, rank, showtime }))
    }
}
