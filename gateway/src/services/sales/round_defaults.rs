//! The defaults of a tour's new rounds and dates, for the pages and the API alike. [`ballots`](super::ballots) has those of
//! a ballot.

use super::defaults::{SUGGESTED_PREQUEUE_LEAD, default_sale};
use super::sale_settings::SaleChange;
use super::tours::TourService;
use crate::common::error::ServiceError;
use crate::services::context::jobs::RoundPlan;
use crate::tokens::Caller;
use vestibule_api::bodies::showtimes::ShowtimeInput;
use vestibule_engine::{Gate, Method, Sale, SaleAudience, SalePatch, Timestamp, TourId};

impl RoundPlan {
    /// A round that anybody can join. It is a draw, unless `change` says otherwise.
    pub(crate) fn new(name: String, change: SaleChange) -> Result<Self, ServiceError> {
        Self::based_on(name, &Sale { method: Method::Draw, ..default_sale() }, change)
    }

    /// The first round of a draft's dates, with the draft's queue.
    pub(crate) fn of_draft(name: String, draft: &Sale) -> Self {
        Self::with_sale(name, Sale { closes_at: None, waitlist: false, ..draft.clone() })
    }

    /// The same, for people with an access code.
    pub(crate) fn presale(name: String, draft: &Sale) -> Self {
        let gate = Gate { admits: SaleAudience::Invited, needs_work: false };
        Self { gate, ..Self::of_draft(name, draft) }
    }

    /// The draw that follows a draft's first round, with the draft's pace. Buyers can join it as long before its opening as
    /// they can join the first round.
    pub(crate) fn general_sale(name: String, draft: &Sale, opens_at: Timestamp) -> Result<Self, ServiceError> {
        let lead =
            draft.opens_at.zip(draft.prequeue_at).map_or(SUGGESTED_PREQUEUE_LEAD, |(opens, joins)| opens - joins);
        let settings = SalePatch {
            method: Some(Method::Draw),
            prequeue_at: Some(Some(Timestamp(opens_at.0.saturating_sub(lead.0)))),
            opens_at: Some(Some(opens_at)),
            ..SalePatch::default()
        };
        let first = Self::of_draft(String::new(), draft);
        Self::based_on(name, &first.sale, SaleChange { settings, ..SaleChange::default() })
    }

    fn based_on(name: String, base: &Sale, change: SaleChange) -> Result<Self, ServiceError> {
        Ok(Self::with_sale(name, change.round_patch(base)?.apply(base)))
    }

    fn with_sale(name: String, sale: Sale) -> Self {
        Self { name, sale, gate: Gate::default(), ballot_turn: None, cap: None }
    }
}

impl TourService {
    /// A round with the pace and the source of randomness of the current one, but never the pace of a ballot.
    pub(crate) async fn plan_next_round(
        &self,
        caller: Caller,
        tour: TourId,
        name: String,
        mut change: SaleChange,
    ) -> Result<RoundPlan, ServiceError> {
        let status = self.get_own_tour(caller, tour).await?;
        let current = status.tour().map_or(tour.first_round(), |it| it.current_round);
        let view = self.get_round_settings(caller, tour, current).await?;
        let mut base = Sale { closes_at: None, ..view.settings.sale() };
        if view.round.is_some_and(|it| it.ballot_turn.is_some()) {
            base.admission = Sale::default().admission;
        }
        if change.settings.method != Some(Method::Draw) {
            change.beacon_round = Some(None);
        }
        RoundPlan::based_on(name, &base, change)
    }

    /// Gives a new date the tour's limits, unless it chooses its own. A replacement keeps its predecessor's limit per buyer.
    pub(crate) async fn apply_date_defaults(
        &self,
        caller: Caller,
        tour: TourId,
        date: &mut ShowtimeInput,
    ) -> Result<(), ServiceError> {
        let view = self.get_round_settings(caller, tour, tour.first_round()).await?;
        let limit = view.round.as_ref().map(|it| it.tour_limit()).unwrap_or_default();
        let sale = &mut date.sale;
        sale.limit_by_address.get_or_insert(limit.counts_addresses);
        if view.shares_tour_limits && date.replaces.is_empty() {
            let above_default = limit.seats_max.filter(|max| *max > default_sale().seats_per_buyer_max);
            sale.max_seats_per_buyer = sale.max_seats_per_buyer.or(above_default);
        }
        Ok(())
    }
}
