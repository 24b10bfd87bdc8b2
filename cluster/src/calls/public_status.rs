//! The public status of a sale.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::{Consistency, Position, QueryError};
use vestibule_engine::{
    Gate, IdentityAnswer, IdentityQuery, PublicStatus, Shard, ShardAnswer, ShardQuery, ShowtimeId, TierChoices,
    Timestamp,
};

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
        match self.query::<Shard>(id.group(), &ShardQuery::PublicStatus(id, now), consistency).await? {
            Ok((ShardAnswer::PublicStatus(status), position)) => Ok(status.map(|status| (*status, position))),
            Ok(_) => Err(CallError::Bug("unexpected answer to the query for the public status".to_owned())),
            Err(QueryError::Malformed(_)) => Box::pin(self.status_from_older_queries(id, now, consistency)).await,
            Err(error) => Err(self.with_connection_errors(error.into())),
        }
    }

    /// For a node that is too old for the query. Like that query, these need no leader.
    async fn status_from_older_queries(
        &self,
        id: ShowtimeId,
        now: Timestamp,
        consistency: Consistency,
    ) -> Result<Option<(PublicStatus, Position)>, CallError> {
        let (ShardAnswer::Showtime(Some(view)), position) =
            self.ask_shard(id.group(), &ShardQuery::Showtime(id), consistency).await?
        else {
            return Ok(None);
        };
        let consistency = Consistency::AppliedMin(position.index);
        let ask = async |query| self.query_if_supported::<Shard>(id.group(), &query, consistency).await;
        let gate = match ask(ShardQuery::People(IdentityQuery::Gate(id))).await? {
            Some(ShardAnswer::People(IdentityAnswer::Gate(view))) => view.gate,
            _ => Gate::default(),
        };
        let types = match ask(ShardQuery::PricingOptions(id)).await? {
            Some(ShardAnswer::PricingOptions(Some(pricing))) => pricing.types,
            _ => Vec::new(),
        };
        let options = match ask(ShardQuery::PricingDetails(id)).await? {
            Some(ShardAnswer::PricingDetails(details)) => details.options,
            _ => Default::default(),
        };
        Ok(Some((PublicStatus::new(*view, gate, &types, &options, TierChoices::new(), now), position)))
    }
}
