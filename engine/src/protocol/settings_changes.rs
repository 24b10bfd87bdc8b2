//! Turns the difference between two sets of settings into the changes that store it.

use crate::{
    AreaId, DEFAULT_WAITLIST_TERMS, Refusal, RoundSettings, SaleAmendment, SalePatch, SettingsView, ShowtimeChange,
    ShowtimeId, ShowtimeSettings, TourChange, WaitlistTerms,
};

/// The new value, if it differs.
fn changed<T: PartialEq>(before: T, after: T) -> Option<T> {
    (before != after).then_some(after)
}

impl SettingsView {
    /// The changes that give the showtime these settings, in the order in which they must be applied.
    pub fn changes_to(&self, after: &ShowtimeSettings) -> Result<Vec<ShowtimeChange>, Refusal> {
        let before = &self.settings;
        require_complete_terms(before, after)?;
        let areas = before.area_sizes().into_iter().zip(after.area_sizes()).zip((0..).map(AreaId));
        let mut changes: Vec<_> = areas
            .filter_map(|((before, after), area)| Some(ShowtimeChange::AreaSize(area, changed(before, after)?)))
            .collect();

        let prices: Vec<_> = before.prices.iter().zip(&after.prices).map(|(&old, &new)| changed(old, new)).collect();
        let others = [
            changed((&before.phase_name, &before.phases), (&after.phase_name, &after.phases))
                .map(|(name, phases)| ShowtimeChange::Phases(name.clone(), phases.clone())),
            prices.iter().any(Option::is_some).then_some(ShowtimeChange::Prices(prices)),
            changed(&before.types, &after.types).map(|all| ShowtimeChange::for_types(self.types_version, all.clone())),
            changed(&before.windows, &after.windows).cloned().map(ShowtimeChange::EntryWindows),
            changed(before.gate(), after.gate()).map(ShowtimeChange::Gate),
            changed(before.shared_code(), after.shared_code()).map(ShowtimeChange::SharedCode),
            changed(&before.message, &after.message)
                .map(|text| text.clone().map_or(ShowtimeChange::NoQueueMessage, ShowtimeChange::QueueMessage)),
            changed(before.transfer_terms(), after.transfer_terms())
                .map(|terms| terms.map_or(ShowtimeChange::NoTransfers, ShowtimeChange::TransferTerms)),
            changed(before.return_terms(), after.return_terms())
                .map(|terms| terms.map_or(ShowtimeChange::NoReturns, ShowtimeChange::ReturnTerms)),
            changed(before.pass_terms(), after.pass_terms()).map(ShowtimeChange::PassTerms),
            changed(before.own_tax(), after.own_tax()).map(ShowtimeChange::OwnTaxRate),
            // The terms come before the sale, because switching the waitlist on can make offers at once.
            changed_waitlist_terms(before, after).map(ShowtimeChange::WaitlistTerms),
            changed_sale(before, after).map(ShowtimeChange::Sale),
        ];
        changes.extend(others.into_iter().flatten());
        Ok(changes)
    }
}

/// Refuses a detail of something that is not offered, because it would not be stored.
fn require_complete_terms(before: &ShowtimeSettings, after: &ShowtimeSettings) -> Result<(), Refusal> {
    let incomplete = [
        (
            after.transfers_until.is_some() && after.transfer_days.is_none(),
            "days",
            "bank transfers need a number of days",
        ),
        (
            before.transfers_until.or(after.transfers_until).is_none() && after.transfer_days.is_some(),
            "until",
            "bank transfers need a deadline",
        ),
        (
            before.returns_until.or(after.returns_until).is_none() && after.returns_need_waitlist,
            "until",
            "returns need a deadline",
        ),
        (
            before.shared_code.is_none() && after.shared_code.is_none() && after.shared_code_orders_max.is_some(),
            "code",
            "a limit of orders needs a code",
        ),
        (
            before.tax_rate.or(after.tax_rate).is_none() && !after.exemption_note.is_empty(),
            "rate",
            "an exemption note needs a rate",
        ),
    ];
    match incomplete.into_iter().find(|(is_incomplete, ..)| *is_incomplete) {
        Some((_, field, reason)) => Err(Refusal::out_of_bounds(field, reason)),
        None => Ok(()),
    }
}

/// A waitlist gets terms when it is switched on, or when one of them is set. It never loses them.
fn changed_waitlist_terms(before: &ShowtimeSettings, after: &ShowtimeSettings) -> Option<WaitlistTerms> {
    let is_switched_on = after.waitlist && !before.waitlist;
    if !is_switched_on && !after.is_waitlist_open && before.offer_ttl.or(after.offer_ttl).is_none() {
        return None;
    }
    let offer_ttl = after.offer_ttl.unwrap_or(DEFAULT_WAITLIST_TERMS.offer_ttl);
    changed(before.waitlist_terms(), Some(WaitlistTerms { offer_ttl, is_open: after.is_waitlist_open })).flatten()
}

fn changed_sale(before: &ShowtimeSettings, after: &ShowtimeSettings) -> Option<SaleAmendment> {
    let patch = SalePatch {
        method: changed(before.method, after.method),
        prequeue_at: changed(before.prequeue_at, after.prequeue_at),
        opens_at: changed(before.opens_at, after.opens_at),
        closes_at: changed(before.closes_at, after.closes_at),
        rate_per_minute: changed(before.rate_per_minute, after.rate_per_minute),
        active_max: changed(before.active_max, after.active_max),
        claim_ttl: changed(before.claim_ttl, after.claim_ttl),
        session_ttl: changed(before.session_ttl, after.session_ttl),
        hold_ttl: changed(before.hold_ttl, after.hold_ttl),
        hold_total_max: changed(before.hold_total_max, after.hold_total_max),
        payment_ttl: changed(before.payment_ttl, after.payment_ttl),
        seats_per_hold_max: changed(before.seats_per_hold_max, after.seats_per_hold_max),
        seats_per_buyer_max: changed(before.seats_per_buyer_max, after.seats_per_buyer_max),
        prevent_orphans: changed(before.prevent_orphans, after.prevent_orphans),
        waitlist: changed(before.waitlist, after.waitlist),
        beacon: changed(&before.beacon, &after.beacon).cloned(),
    };
    let accessible_hours = changed(before.accessible_hours, after.accessible_hours);
    let counts_addresses = changed(before.counts_addresses, after.counts_addresses);
    let is_changed = patch != SalePatch::default() || accessible_hours.is_some() || counts_addresses.is_some();
    is_changed.then(|| SaleAmendment::Settings { patch: Box::new(patch), accessible_hours, counts_addresses })
}

impl RoundSettings {
    /// The changes that give the round `id` and its tour these settings.
    pub fn changes_to(&self, id: ShowtimeId, after: &Self) -> Result<Vec<TourChange>, Refusal> {
        if self.ballot_turn.is_some() != after.ballot_turn.is_some() {
            return Err(Refusal::out_of_bounds("turnSeconds", "a ballot has turns, and no other round does"));
        }
        let changes = [
            changed(&self.name, &after.name).map(|name| TourChange::RenameRound(id, name.clone())),
            changed(self.ballot_turn, after.ballot_turn).flatten().map(|turn| TourChange::SetBallotTurn(id, turn)),
            changed(self.tour_limit(), after.tour_limit()).map(TourChange::SetLimit),
            changed(self.cap, after.cap).map(|cap| TourChange::SetCap(id.own_queue(), cap)),
            changed(self.tour_has_review, after.tour_has_review).map(TourChange::SetReview),
        ];
        Ok(changes.into_iter().flatten().collect())
    }
}
