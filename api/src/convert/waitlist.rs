//! Conversions for [`bodies::waitlist`](crate::bodies::waitlist).

use crate::bodies::waitlist::{WaitlistBody, WaitlistDemandBody, WaitlistEntryBody, WaitlistEntryState};
use crate::time::Time;
use vestibule_engine::{
    CategoryId, SeatMap, WaitlistChoices, WaitlistDemand, WaitlistEntry, WaitlistRank, WaitlistStatus, WaitlistTerms,
};

fn category_name(category: Option<CategoryId>, map: &SeatMap) -> Option<String> {
    Some(map.categories.get(usize::from(category?.0))?.name.clone())
}

impl WaitlistEntryBody {
    pub fn new(entry: &WaitlistEntry, rank: WaitlistRank, map: &SeatMap) -> Self {
        let view = &entry.view;
        let contact = entry.contact.as_ref();
        Self {
            entry_id: view.entry.into(),
            showtime_id: view.showtime.into(),
            state: if view.hold.is_some() { WaitlistEntryState::Offered } else { WaitlistEntryState::Waiting },
            position: if rank.awaits_draw { None } else { view.ahead.map(|ahead| ahead + 1) },
            quantity: view.quantity,
            category: category_name(view.category, map),
            together: view.together,
            wheelchair: rank.is_wheelchair,
            skipped: rank.is_skipped,
            hold_id: view.hold.map(Into::into),
            offer_expires_at: entry.offer_expires_at.map(Time::from),
            email: contact.and_then(|contact| contact.email.clone()),
            phone: contact.and_then(|contact| contact.phone.clone()),
            push: contact.and_then(|contact| contact.push.clone()),
        }
    }
}

impl WaitlistBody {
    /// `terms` are the settings in force, which are the defaults if `status` has none.
    pub fn new(
        enabled: bool,
        terms: WaitlistTerms,
        status: &WaitlistStatus,
        choices: &WaitlistChoices,
        map: &SeatMap,
    ) -> Self {
        let demand = |demand: &WaitlistDemand| WaitlistDemandBody {
            category: category_name(demand.category, map),
            quantity: demand.quantity,
            together: demand.together,
            entries: demand.entries,
        };
        Self {
            enabled,
            accepting: status.is_accepting,
            offer_seconds: terms.offer_ttl.0 / 1_000,
            open_early: terms.is_open,
            waiting: status.waiting,
            offered: status.offered,
            wheelchair_requests: choices.wheelchair_requests,
            demand: status.demand.iter().map(demand).collect(),
        }
    }
}
