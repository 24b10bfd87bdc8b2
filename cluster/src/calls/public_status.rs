//! The public status of a sale.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::{Consistency, Position};
use vestibule_engine::{GetPublicStatus, PublicStatus, ShowtimeId, TierChoices, Timestamp};

impl ClusterCalls {
    /// A sale's public status, with its prices at `now`. A replica may lag, so a miss is retried as a linearizable read.
    pub async fn public_status(
        &self,
        id: ShowtimeId,
        now: Timestamp,
        consistency: Consistency,
    ) -> Result<Option<(PublicStatus, Position)>, CallError> {
        match self.read_public_status(id, now, consistency).await? {
            None if consistency != Consistency::Linearizable => {
                self.read_public_status(id, now, Consistency::Linearizable).await
            }
            found => Ok(found),
        }
    }

    /// The types of a showtime whose organiser has said whether they are tiers.
    pub async fn tier_choices(&self, id: ShowtimeId) -> Result<TierChoices, CallError> {
        let status = self.read_public_status(id, Timestamp(0), Consistency::Linearizable).await?;
        Ok(status.map(|(status, _)| status.sale.tier_choices).unwrap_or_default())
    }

    async fn read_public_status(
        &self,
        id: ShowtimeId,
        now: Timestamp,
        consistency: Consistency,
    ) -> Result<Option<(PublicStatus, Position)>, CallError> {
        let (status, position) = self.ask_with_position(GetPublicStatus(id, now), consistency).await?;
        Ok(status.map(|status| (*status, position)))
    }
}
