//! Prices orders from the log's commands, without the engine's pricing code.

use super::{accepted_command, ordered_hold};
use crate::history::Ask;
use crate::player::CommandResult;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use vestibule_engine::{
    CounterPayment, Event, HoldId, LineId, Money, OrderOption, Places, PromoCode, PromoEffect, ShardCommand,
    ShowtimeChange, ShowtimeId, TicketAudience, TicketSelection, TicketType, TicketTypeId, TypeLimits,
};

/// The price of one place, in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Line {
    pub(super) ticket_type: TicketTypeId,
    /// The price after the discount.
    pub(super) price: i64,
    pub(super) discount: i64,
}

pub(super) type Lines = BTreeMap<LineId, Line>;

pub(super) fn total_of(lines: &Lines) -> i64 {
    lines.values().map(|line| line.price).sum()
}

pub(super) fn discount_on(effect: PromoEffect, price: i64) -> i64 {
    match effect {
        PromoEffect::Percent(percent) => (price * i64::from(percent) + 50) / 100,
        PromoEffect::Amount(amount) => amount.min(price),
        PromoEffect::Unlock(_) => 0,
    }
}

/// Replaces the lines' discounts with shares of `discount`, by largest remainder. A negative one raises the prices.
pub(super) fn spread(lines: &mut Lines, discount: i64) {
    let is_free = lines.values().all(|line| line.price + line.discount == 0);
    let weights: Vec<i64> = lines.values().map(|line| if is_free { 1 } else { line.price + line.discount }).collect();
    let sum = weights.iter().sum::<i64>();
    let amount = discount.abs();
    let rest = amount - weights.iter().map(|weight| weight * amount / sum).sum::<i64>();
    let rank = |index: usize| (Reverse(weights[index] * amount % sum), index);
    for (index, line) in lines.values_mut().enumerate() {
        let ahead = (0..weights.len()).filter(|&other| rank(other) < rank(index)).count() as i64;
        let share = discount.signum() * (weights[index] * amount / sum + i64::from(ahead < rest));
        line.price = line.price + line.discount - share;
        line.discount = share.max(0);
    }
}

/// The selection of a command that places an order with ticket types or a promo code.
pub(super) fn selection_of(command: &ShardCommand) -> Option<&TicketSelection> {
    match command {
        ShardCommand::CreateOrder(request) => request
            .options
            .iter()
            .find_map(|it| if let OrderOption::Priced(selection, _) = it { Some(selection) } else { None }),
        ShardCommand::PlacePricedOrder(request) => Some(&request.selection),
        ShardCommand::SellAtCounter(request) => Some(&request.selection),
        _ => None,
    }
}

/// The price of a selection.
pub(super) struct Quote {
    pub(super) lines: Lines,
    /// The promo code, if the order uses it.
    pub(super) promo: Option<PromoCode>,
}

struct Offer {
    /// The category of each seat and of each area.
    seats: Vec<usize>,
    areas: Vec<usize>,
    prices: Vec<Money>,
    types: Vec<TicketType>,
    /// The types that have a quota or an end.
    limited_types: Vec<TicketTypeId>,
    codes: BTreeMap<String, PromoCode>,
}

impl Offer {
    fn category(&self, line_id: LineId) -> usize {
        line_id
            .as_standing()
            .map_or_else(|| self.seats[line_id.0 as usize], |(area, _)| self.areas[usize::from(area.0)])
    }
}

/// The current prices, ticket types and promo codes of all showtimes.
#[derive(Default)]
pub(super) struct PriceList {
    offers: BTreeMap<ShowtimeId, Offer>,
    /// Each hold's showtime, and the prices in effect when the hold was created.
    holds: BTreeMap<HoldId, (ShowtimeId, Vec<Money>)>,
}

impl PriceList {
    /// Records the changes that a command makes before its events.
    pub(super) fn begin(&mut self, reported: &CommandResult) {
        if let Ask::Shard(command) = &reported.ask
            && let ShardCommand::CreateShowtime(request) = &**command
        {
            let map = &request.seat_map;
            let seats = map.sections.iter().flat_map(|section| &section.rows).flat_map(|row| &row.seats);
            self.offers.entry(request.showtime).or_insert_with(|| Offer {
                seats: seats.map(|seat| usize::from(seat.category.0)).collect(),
                areas: map.areas.iter().map(|area| usize::from(area.category.0)).collect(),
                prices: request.prices.clone(),
                types: Vec::new(),
                limited_types: Vec::new(),
                codes: BTreeMap::new(),
            });
        }
        for (showtime, change) in super::applied_changes(reported) {
            match (change, self.offers.get_mut(&showtime)) {
                (ShowtimeChange::LimitedTicketTypes(_, types), Some(offer)) => {
                    offer.types = types.iter().map(|it| it.0.clone()).collect();
                    let limited = (1..).zip(types.iter()).filter(|(_, it)| it.1 != TypeLimits::default());
                    offer.limited_types = limited.map(|(id, _)| TicketTypeId(id)).collect();
                }
                (ShowtimeChange::SeatMap(_, _, map), Some(offer)) => {
                    offer.seats = map.seats().map(|it| usize::from(it.category.0)).collect()
                }
                _ => {}
            }
        }
        match accepted_command(reported) {
            Some(ShardCommand::SetTicketTypes(request)) => {
                self.offers.entry(request.showtime).and_modify(|offer| offer.types.clone_from(&request.types));
            }
            Some(ShardCommand::PutPromoCode(request)) => {
                let code = request.promo.code.clone();
                let promo = request.promo.clone();
                self.offers.entry(request.showtime).and_modify(|offer| _ = offer.codes.insert(code, promo));
            }
            _ => {}
        }
    }

    pub(super) fn event(&mut self, showtime: ShowtimeId, event: &Event) {
        match (event, self.offers.get_mut(&showtime)) {
            (Event::PricesChanged { prices }, Some(offer)) => offer.prices.clone_from(prices),
            (Event::SeatsHeld { hold, .. }, Some(offer)) => {
                _ = self.holds.insert(*hold, (showtime, offer.prices.clone()))
            }
            _ => {}
        }
    }

    pub(super) fn showtime_of(&self, hold: HoldId) -> Option<ShowtimeId> {
        self.holds.get(&hold).map(|(showtime, _)| *showtime)
    }

    /// All promo codes of all showtimes.
    pub(super) fn codes(&self) -> impl Iterator<Item = (ShowtimeId, &PromoCode)> {
        self.offers.iter().flat_map(|(&showtime, offer)| offer.codes.values().map(move |promo| (showtime, promo)))
    }

    pub(super) fn code(&self, showtime: ShowtimeId, typed: &str) -> Option<&PromoCode> {
        self.offers.get(&showtime)?.codes.get(&typed.to_uppercase())
    }

    /// The prices of a hold, or the current ones if the hold is unknown.
    pub(super) fn prices_of(&self, showtime: ShowtimeId, hold: Option<HoldId>) -> Result<&[Money], String> {
        match hold.and_then(|hold| self.holds.get(&hold)) {
            Some((_, prices)) => Ok(prices),
            None => Ok(&self.offer(showtime)?.prices),
        }
    }

    fn offer(&self, showtime: ShowtimeId) -> Result<&Offer, String> {
        self.offers.get(&showtime).ok_or_else(|| format!("{showtime} is unknown"))
    }

    pub(super) fn full_price(&self, showtime: ShowtimeId, prices: &[Money], line_id: LineId) -> Result<Line, String> {
        let price = prices[self.offer(showtime)?.category(line_id)].amount;
        Ok(Line { ticket_type: TicketTypeId::FULL_PRICE, price, discount: 0 })
    }

    /// Gives each place of an exchange that has no chosen type the type of the ticket that it replaces, if that is still offered.
    /// A type with limits has `tickets_left` tickets besides those that the exchange returns.
    pub(super) fn keep_replaced_types(
        &self,
        showtime: ShowtimeId,
        places: &Places,
        replaced: &Lines,
        tickets_left: usize,
        selection: &mut TicketSelection,
    ) -> Result<(), String> {
        let offer = self.offer(showtime)?;
        for (line_id, former) in places.line_ids().into_iter().zip(replaced.values().map(|it| it.ticket_type)) {
            let found = former.find_in(&offer.types);
            let is_offered = found.is_some_and(|it| !it.is_retired && it.prices[offer.category(line_id)].is_some());
            let taken = selection.types.iter().filter(|it| it.1 == former).count();
            let returned = replaced.values().filter(|it| it.ticket_type == former).count();
            let has_room = !offer.limited_types.contains(&former) || taken < tickets_left + returned;
            if is_offered && has_room && selection.types.iter().all(|it| it.0 != line_id) {
                selection.types.push((line_id, former));
            }
        }
        Ok(())
    }

    /// Prices the order that a command has placed. `None` if the command has no selection.
    pub(super) fn quote_order(&self, command: &ShardCommand, places: &Places) -> Result<Option<Quote>, String> {
        let Some(((hold, user), selection)) = ordered_hold(command).zip(selection_of(command)) else { return Ok(None) };
        let mut quote = self.quote(hold, places, selection, user.is_counter_customer())?;
        if let ShardCommand::SellAtCounter(sale) = command
            && let CounterPayment::Complimentary { .. } = sale.payment
        {
            let listed = quote.lines.values().map(|line| line.price + line.discount).sum();
            spread(&mut quote.lines, listed);
            quote.promo = None;
        }
        Ok(Some(quote))
    }

    /// Prices a hold's places. Fails if the selection should have been refused.
    pub(super) fn quote(
        &self,
        hold: HoldId,
        places: &Places,
        selection: &TicketSelection,
        is_counter: bool,
    ) -> Result<Quote, String> {
        let (showtime, prices) = self.holds.get(&hold).ok_or_else(|| format!("{hold} is unknown"))?;
        let offer = self.offer(*showtime)?;
        let mut lines = Lines::new();
        let promo = selection.promo_code.as_deref().map(|code| self.code(*showtime, code).ok_or("the code is unknown"));
        let promo = promo.transpose()?;
        let effect = promo.map(|promo| promo.effect);
        for line_id in places.line_ids() {
            lines.insert(line_id, self.full_price(*showtime, prices, line_id)?);
        }
        for &(line_id, id) in selection.types.iter().filter(|it| it.1 != TicketTypeId::FULL_PRICE) {
            let count = selection.types.iter().filter(|it| it.1 == id).count() as u32;
            let is_online = |it: &TicketType| {
                let is_unlocked = it.audience == TicketAudience::PromoCode && effect == Some(PromoEffect::Unlock(id));
                (it.audience == TicketAudience::Anybody || is_unlocked)
                    && it.per_order_max.is_none_or(|max| count <= max)
            };
            let allowed = id.find_in(&offer.types).filter(|it| !it.is_retired && (is_counter || is_online(it)));
            let price = allowed.and_then(|it| it.prices[offer.category(line_id)]);
            let (line, price) =
                lines.get_mut(&line_id).zip(price).ok_or_else(|| format!("{id:?} is not allowed for {line_id:?}"))?;
            line.ticket_type = id;
            line.price = price;
        }
        let discount = effect.map_or(0, |effect| discount_on(effect, total_of(&lines)));
        spread(&mut lines, discount);
        let is_used = discount > 0 || lines.values().any(|it| effect == Some(PromoEffect::Unlock(it.ticket_type)));
        Ok(Quote { lines, promo: promo.filter(|_| is_used).cloned() })
    }
}
