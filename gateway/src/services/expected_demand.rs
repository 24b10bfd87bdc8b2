//! How many people an organiser expects, whether that makes a sale hot, and for how long its group is kept for it.

use super::state::AppState;
use crate::common::error::ServiceError;
use serde::{Deserialize, Serialize};
use std::time::Duration;
use vestibule_engine::{DirectoryCommand, KeepGroup, Outcome, Refusal, RequestId, ShowtimeId, Timestamp};

/// How long a change of a sale waits for the directory.
const DIRECTORY_TIMEOUT: Duration = Duration::from_secs(1);
/// From so many expected buyers on, a sale is hot.
const HOT_SALE_BUYERS_MIN: u64 = 10_000;

/// What an organiser has said about the crowd at the opening.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct ExpectedDemand {
    pub(crate) expected_buyers: Option<u64>,
    /// It counts more than the number.
    pub(crate) own_group: Option<bool>,
}

impl ExpectedDemand {
    pub(crate) fn is_hot(self) -> bool {
        self.own_group.unwrap_or(self.expected_buyers.is_some_and(|buyers| buyers >= HOT_SALE_BUYERS_MIN))
    }

    /// This, and what `before` says where this says nothing.
    pub(super) fn with_fallback(self, before: Self) -> Self {
        let expected_buyers = self.expected_buyers.or(before.expected_buyers);
        Self { expected_buyers, own_group: self.own_group.or(before.own_group) }
    }
}

impl AppState {
    /// Keeps the group of a showtime for it until then, or gives it back.
    pub(super) async fn reserve_group(
        &self,
        showtime: ShowtimeId,
        until: Option<Timestamp>,
    ) -> Result<Result<Outcome, Refusal>, ServiceError> {
        let command = DirectoryCommand::KeepGroup(KeepGroup { showtime, until });
        Ok(self.cluster.directory(RequestId(self.ids.draw()), command).await?.result)
    }

    /// The same after a change of its sale, if its group is kept for it. Sales can be changed while the directory gives no
    /// answer, so this may come to nothing: then the group is kept as long as before.
    pub(super) async fn update_group_reservation(&self, showtime: ShowtimeId, until: Option<Timestamp>) {
        let renew = async {
            let kept = self.cluster.company(showtime).await.ok()??.kept?;
            (kept.showtime == showtime).then_some(())?;
            self.reserve_group(showtime, until).await.ok()
        };
        let _ = tokio::time::timeout(DIRECTORY_TIMEOUT, renew).await;
    }
}
