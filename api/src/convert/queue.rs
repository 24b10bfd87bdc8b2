//! Conversions for queue tickets and the public status of a queue.

use crate::bodies::pass_terms::PassTermsBody;
use crate::bodies::queue::TicketBody;
use crate::bodies::queue_status::{
    AvailabilityBody, ChancesBody, QueuePace, QueueStatusBody, StatusPhase, StatusPrice, StatusTier, SupplyBody,
};
use crate::bodies::teams::EntryBody;
use crate::hex::hex;
use crate::pace::{poll_after_secs, refresh_after_secs};
use crate::since::history_name;
use crate::time::Time;
use crate::token::Token;
use vestibule_engine::{
    Chance, Chances, Method, Millis, Money, QueueState, SalePhase, SaleStatus, ShowtimeView, Supply, TicketView, Tier,
};

impl TicketBody {
    /// `wait` is the time until the queue opens, if known. It is used to compute the polling interval.
    pub fn new(ticket: &TicketView, wait: Option<Millis>, ticket_token: Option<String>) -> Self {
        Self {
            ticket_id: ticket.id().into(),
            showtime_id: ticket.queue.showtime().into(),
            number: ticket.number.0,
            reference: ticket.id().reference(),
            state: ticket.state.into(),
            place: ticket.place,
            ahead: ticket.ahead,
            eta_seconds: ticket.eta_secs,
            chance: None,
            supply: None,
            claim_by: ticket.claim_by.map(Time::from),
            session_expires_at: ticket.session_expires_at.map(Time::from),
            poll_after_seconds: Some(poll_after_secs(ticket, wait) as f64),
            ticket_token: ticket_token.map(Token::from),
        }
    }

    /// Adds the chance of a ticket that waits in this sale. A waiting time would mislead a buyer who has hardly any.
    pub fn add_chance(&mut self, sale: &SaleStatus) {
        let Some((place, chances)) = self.place.zip(sale.chances) else { return };
        let chance = chances.of(place);
        self.chance = Some(chance.into());
        self.supply = Some(sale.supply.into());
        if chance == Chance::VeryUnlikely {
            self.eta_seconds = None;
        }
    }
}

impl From<Supply> for SupplyBody {
    fn from(Supply { open, held, promised, reserved, shortage, .. }: Supply) -> Self {
        Self { open, held, promised, reserved, shortage: shortage.map(Into::into) }
    }
}

impl From<Chances> for ChancesBody {
    fn from(Chances { likely_until, unlikely_from }: Chances) -> Self {
        Self { likely_until, unlikely_from }
    }
}

/// Whether the queue is stalled because no seats are available.
fn waits_for_seats(view: &ShowtimeView, sale: &SaleStatus) -> bool {
    let has_queue = matches!(view.sale.method, Method::Draw | Method::Fifo);
    has_queue && view.state == QueueState::Open && view.joined > view.cursor && sale.supply.open == 0
}

impl QueueStatusBody {
    /// Describes a queue without its tour. Each version must change with the details or the terms that it stands for.
    pub fn new(
        view: &ShowtimeView,
        sale: &SaleStatus,
        history: u64,
        draw_seed: Option<[u8; 32]>,
        details_version: u32,
        terms_version: u32,
    ) -> Self {
        // The engine sums up the dates of a round in one unnamed category, which nobody can buy.
        let categories = view.availability.iter().enumerate();
        let categories = categories.filter(|(_, counts)| !(view.showtime.is_round() && counts.name.is_empty()));
        let availability = categories.map(|(index, counts)| AvailabilityBody {
            category: counts.name.clone(),
            available: counts.available,
            reserved: sale.reserved.get(index).copied().unwrap_or(0),
            price: counts.price.into(),
        });
        Self {
            showtime_id: view.showtime.into(),
            state: view.state.into(),
            method: view.sale.method.to_string(),
            prequeue_at: view.sale.prequeue_at.map(Time::from),
            opens_at: view.sale.opens_at.map(Time::from),
            closes_at: view.sale.closes_at.map(Time::from),
            entrants: view.entrants,
            joined: view.joined,
            cursor: view.cursor,
            active: view.active,
            waits_for_seats: waits_for_seats(view, sale),
            rate_per_minute: view.sale.admission.rate_per_minute,
            rate_achieved: view.rate_achieved,
            message: view.message.clone(),
            availability: availability.collect(),
            supply: Some(sale.supply.into()),
            chances: sale.chances.map(ChancesBody::from),
            commitment: hex(&view.commitment),
            history: history_name(history),
            sequence: view.sequence,
            last_updated: Time::from(view.updated_at),
            refresh_interval_seconds: refresh_after_secs(view),
            draw_seed: draw_seed.map(|seed| hex(&seed)),
            pace: QueuePace::after_calls(view, &sale.supply, sale.queue.called, sale.queue.claimed),
            details_version: details_version.to_string(),
            tour: None,
            waiting: sale.queue.waiting,
            returned: sale.queue.returned,
            ahead_at: sale.queue.marks.iter().map(|mark| [mark.position, mark.ahead]).collect(),
            entry: sale.gate.clone().into(),
            phase: Some(sale.phase_name.clone()).filter(|name| !name.is_empty()),
            upcoming_phases: sale.phases.iter().map(|phase| StatusPhase::new(view, phase)).collect(),
            tiers: sale.prices.tiers.iter().map(|tier| StatusTier::new(view, tier)).collect(),
            max_seats_per_hold: view.sale.seats_per_hold_max,
            pass_terms: PassTermsBody::if_restrictive(sale.pass_rules),
            terms_version: terms_version.to_string(),
        }
    }
}

impl StatusPhase {
    fn new(view: &ShowtimeView, phase: &SalePhase) -> Self {
        Self {
            name: phase.name.clone(),
            starts_at: Time::from(phase.starts_at),
            entry: phase.gate.clone().map(EntryBody::from),
            prices: named_prices(view, &phase.prices_by_category(&view.availability)),
        }
    }
}

impl StatusTier {
    fn new(view: &ShowtimeView, tier: &Tier) -> Self {
        Self {
            name: tier.name.clone(),
            state: tier.state.as_str().to_owned(),
            ends_at: tier.until.map(Time::from),
            prices: named_prices(view, &tier.prices),
        }
    }
}

fn named_prices(view: &ShowtimeView, prices: &[Option<Money>]) -> Vec<StatusPrice> {
    let all = view.availability.iter().zip(prices);
    all.filter_map(|(counts, price)| Some(StatusPrice { category: counts.name.clone(), price: (*price)?.into() }))
        .collect()
}
