//! The verifiable queue draw: its entrants and inclusion proofs.

use super::service::QueueService;
use crate::cache::Queue;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::drand::Chain;
use crate::tokens::Caller;
use vestibule_api::convert::draw::PublicDraw;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    DrawView, Entrants, GetDraw, GetDrawReceipt, GetDrawTimes, GetEntrants, GetInclusion, Inclusion, ShowtimeId,
    TicketId,
};

/// The proof that a queue ticket is included in a draw.
pub(crate) struct DrawInclusionProof {
    pub(crate) inclusion: Box<Inclusion>,
    /// The ticket's queue position, once drawn.
    pub(crate) place: Option<u64>,
}

impl QueueService {
    pub(crate) async fn get_draw(&self, queue: &Queue) -> Result<PublicDraw, ServiceError> {
        let id = queue.id();
        let draw = self.ctx.cluster.find(GetDraw(id), 0).await?.ok_or_else(no_such_showtime)?;
        let entrants = match &draw.bundle {
            Some(bundle) => Some(Entrants { count: bundle.entrants, merkle_root: bundle.merkle_root }),
            None => self.ctx.cluster.ask(GetEntrants(id), Consistency::AppliedMin(0)).await?,
        };
        // These settings cannot change after the first buyer joins, so the cached status is sufficient.
        let sale = &queue.status().await?.view.sale;
        let plan = sale.beacon.clone();
        let opens_at = sale.opens_at;
        let lots_until = sale.lots_until();
        let times = self.ctx.cluster.ask(GetDrawTimes(id), Consistency::AppliedMin(0)).await?;
        let DrawView { commitment, bundle } = draw;
        Ok(PublicDraw { commitment, plan, opens_at, lots_until, times, entrants, bundle })
    }

    /// Returns the randomness for a draw, after verifying its signature if it is the planned drand round.
    pub(in crate::services) async fn verify_beacon(
        &self,
        showtime: ShowtimeId,
        round: u64,
        randomness: Vec<u8>,
    ) -> Result<Vec<u8>, ServiceError> {
        let status = self.ctx.cache.queue(showtime.own_queue()).await?.require_sale()?.status().await?;
        let plan = status.view.sale.beacon.as_ref().filter(|plan| plan.round == round);
        let Some(chain) = plan.and_then(|plan| Chain::of(&plan.source)) else { return Ok(randomness) };
        let (checked, randomness) =
            self.ctx.blocking_pool.run(move || (chain.check(round, &randomness), randomness)).await?;
        checked.map_err(|error| ServiceError::WrongBeacon(error.to_string()))?;
        Ok(randomness)
    }

    /// The inclusion proof for the caller's queue ticket.
    pub(crate) async fn get_draw_proof(
        &self,
        caller: Caller,
        ticket: TicketId,
    ) -> Result<DrawInclusionProof, ServiceError> {
        self.get_queue_ticket(caller, ticket).await?;
        let showtime = ticket.queue.showtime();
        let number = ticket.number;
        if let Some(receipt) = self.ctx.cluster.find(GetDrawReceipt { showtime, number }, 0).await? {
            let vestibule_engine::Receipt { number, subject_hash, leaf, proof, merkle_root, place } = *receipt;
            let inclusion = Box::new(Inclusion { number, subject_hash, leaf, proof, merkle_root });
            return Ok(DrawInclusionProof { inclusion, place: Some(place) });
        }
        let inclusion = self.ctx.cluster.read(GetInclusion { showtime, number }).await?;
        let inclusion = inclusion.ok_or(ServiceError::NoReceipt)?;
        Ok(DrawInclusionProof { inclusion, place: None })
    }
}
