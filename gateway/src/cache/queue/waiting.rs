//! The parts of the public status that let a browser wait without loading its page again.

use super::QueueData;
use crate::common::error::{ServiceError, no_such_showtime};
use vestibule_engine::{GetDraw, SaleStatus, Shortage, ShowtimeView, Timestamp, codec, fingerprint};

impl QueueData {
    /// The seed of the draw, as of log index `index`. A draw always changes the state or the entrants, so only then is it read.
    pub(super) async fn draw_seed(
        &self,
        view: &ShowtimeView,
        history: u64,
        index: u64,
    ) -> Result<Option<[u8; 32]>, ServiceError> {
        if view.entrants == 0 {
            return Ok(None);
        }
        if let Some(known) = &*self.status.lock()
            && (known.history, known.view.state, known.view.entrants) == (history, view.state, view.entrants)
        {
            return Ok(known.draw_seed);
        }
        let found = self.cluster.find(GetDraw(self.id), index).await?;
        Ok(found.ok_or_else(no_such_showtime)?.bundle.map(|bundle| bundle.seed))
    }
}

/// A hash of what the waiting page shows, but its script cannot update from the status.
pub(super) fn details_version(
    view: &ShowtimeView,
    status: &SaleStatus,
    history: u64,
    starts_at: Option<Timestamp>,
) -> u32 {
    let sale = &view.sale;
    if starts_at.is_none() {
        // The script lists a tour's dates itself, so that neither a new date nor a sell-out reloads a page.
        return fingerprint(&[&codec::encode(&(history, sale.method, sale.admission.claim_ttl))]) as u32;
    }
    let is_sold_out = status.supply.shortage == Some(Shortage::SoldOut);
    let terms = (sale.method, sale.admission.claim_ttl, sale.hold_ttl, starts_at);
    let stock = (is_sold_out, status.has_only_accessible, sale.waitlist.then_some(status.supply.open == 0));
    fingerprint(&[&codec::encode(&(history, terms, stock))]) as u32
}

/// A hash of the prices, phases and entry rule, which the script updates from the status. Some change without an event.
pub(super) fn terms_version(view: &ShowtimeView, sale: &SaleStatus) -> u32 {
    let full_prices: Vec<_> = view.availability.iter().map(|counts| counts.price).collect();
    let tiers: Vec<_> = sale.prices.tiers.iter().map(|it| (&it.name, &it.prices, it.until, it.state)).collect();
    let terms = (&sale.gate, &sale.phase_name, &sale.phases, tiers, full_prices);
    fingerprint(&[&codec::encode(&(terms, view.sale.seats_per_hold_max))]) as u32
}
