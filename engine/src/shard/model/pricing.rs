//! Model of ticket types, promo codes and line prices. The uses of a code are recounted from the orders.

use super::Model;
use super::validation::{bounds, check_buyer, check_len, check_line};
use crate::*;
use std::collections::{BTreeMap, BTreeSet};

const PRICE_LIMIT: i64 = 1_000_000_000_000;

#[derive(Debug, Clone, Default)]
pub(crate) struct ModelPricing {
    /// Every version of each showtime's types.
    pub(super) types: BTreeMap<ShowtimeId, Vec<Vec<TicketType>>>,
    pub(super) codes: BTreeMap<(ShowtimeId, String), PromoCode>,
    /// The code of each order that was placed with one.
    pub(super) order_codes: BTreeMap<OrderId, String>,
    /// The lines of the orders that have their own prices.
    pub(crate) lines: BTreeMap<OrderId, BTreeMap<LineId, ModelPrice>>,
}

#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct ModelPrice {
    pub(super) ticket_type: TicketTypeId,
    pub(super) price: i64,
    pub(super) discount: i64,
    pub(super) is_refunded: bool,
    pub(super) is_exchanged: bool,
    /// How often the seat has come back to its order.
    pub(super) returns: u16,
}

impl ModelPrice {
    pub(super) fn of(&QuotedLine { ticket_type, price, discount, .. }: &QuotedLine) -> Self {
        Self { ticket_type, price, discount, ..Self::default() }
    }
}

/// Splits an amount by weight. Each unit that rounding leaves goes to the first share that is furthest below its due.
pub(super) fn split(amount: i64, weights: &[i64]) -> Vec<i64> {
    let sum: i128 = weights.iter().map(|&it| i128::from(it)).sum();
    if sum == 0 && !weights.is_empty() {
        return split(amount, &vec![1; weights.len()]);
    }
    let due = |at: usize| i128::from(amount) * i128::from(weights[at]);
    let mut shares: Vec<i64> = (0..weights.len()).map(|at| (due(at) / sum) as i64).collect();
    while shares.iter().sum::<i64>() < amount {
        let at = (0..shares.len()).min_by_key(|&at| i128::from(shares[at]) * sum - due(at)).unwrap();
        shares[at] += 1;
    }
    shares
}

/// Spreads a new total over a quote's lines.
pub(super) fn set_total(quote: &mut Quote, total: i64) {
    let listed: Vec<i64> = quote.lines.iter().map(|it| it.price + it.discount).collect();
    let change = total - listed.iter().sum::<i64>();
    for (at, share) in split(change.abs(), &listed).into_iter().enumerate() {
        quote.lines[at].price = listed[at] + share * change.signum();
        quote.lines[at].discount = (listed[at] - quote.lines[at].price).max(0);
    }
    quote.total.amount = quote.lines.iter().map(|it| it.price).sum();
    quote.discount.amount = quote.lines.iter().map(|it| it.discount).sum();
}

pub(super) fn check_selection(TicketSelection { types, promo_code }: &TicketSelection) -> Result<(), Refusal> {
    if types.len() > 100 {
        return Err(bounds("tickets", format!("{} are more than 100", types.len())));
    }
    if (0..types.len()).any(|at| types[..at].iter().any(|it| it.0 == types[at].0)) {
        return Err(bounds("tickets", "a place is named twice"));
    }
    promo_code.iter().try_for_each(|code| check_len("promoCode", code, 1, 100))
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_pricing(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::SetTicketTypes(args) => self.set_ticket_types(args),
            ShardCommand::PutPromoCode(args) => self.put_promo_code(args),
            ShardCommand::PlacePricedOrder(args) => self.place_priced_order(args),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    pub(crate) fn pricing_options(&self, id: ShowtimeId) -> PricingOptions {
        let versions = self.pricing.types.get(&id).map_or(&[][..], Vec::as_slice);
        PricingOptions {
            version: versions.len() as u64,
            types: versions.last().cloned().unwrap_or_default(),
            has_promo_codes: self.pricing.codes.keys().any(|key| key.0 == id),
            tax: self.tax_terms(id).last().cloned(),
        }
    }

    /// `None` for the full price.
    pub(super) fn ticket_type(&self, id: ShowtimeId, ticket_type: TicketTypeId) -> Option<&TicketType> {
        self.pricing.types.get(&id)?.last()?.get(usize::from(ticket_type.0).wrapping_sub(1))
    }

    fn set_ticket_types(&mut self, args: &SetTicketTypes) -> Result<Outcome, Refusal> {
        if args.types.len() > 30 {
            return Err(bounds("types", format!("{} are more than 30", args.types.len())));
        }
        for (at, it) in args.types.iter().enumerate() {
            check_line("name", &it.name, 60)?;
            if !it.condition.is_empty() {
                check_line("condition", &it.condition, 120)?;
            }
            let is_namesake = |other: &TicketType| !other.is_retired && other.name.eq_ignore_ascii_case(&it.name);
            if !it.is_retired && args.types[..at].iter().any(is_namesake) {
                return Err(bounds("name", "two ticket types have this name"));
            }
            if let Some(price) = it.prices.iter().flatten().find(|&&price| !(0..=PRICE_LIMIT).contains(&price)) {
                return Err(bounds("prices", format!("{price} is not between 0 and {PRICE_LIMIT}")));
            }
            if it.per_order_max == Some(0) {
                return Err(bounds("maxPerOrder", "it is 0"));
            }
            if it.tax_rate > Some(TaxRate(100_000)) {
                return Err(bounds("taxRate", "it is more than 100 %"));
            }
        }
        let categories = self.seated_show(args.showtime)?.prices.len();
        if args.types.iter().any(|it| it.prices.len() != categories) {
            return Err(bounds("prices", format!("the seat map has {categories} categories")));
        }
        let before = self.pricing_options(args.showtime);
        if before.types != args.types {
            if before.version != args.version {
                return Err(Refusal::VersionMismatch { expected: args.version, actual: before.version });
            }
            if args.types.len() < before.types.len() {
                return Err(Refusal::InUse);
            }
            for order in self.orders.iter().filter(|it| it.showtime == args.showtime) {
                for (&line_id, line) in self.pricing.lines.get(&order.order).into_iter().flatten() {
                    if let Some(sold) = line.ticket_type.find_in(&before.types) {
                        self.books.sold_types.entry((order.order, line_id)).or_insert(sold.clone());
                    }
                }
            }
            self.pricing.types.entry(args.showtime).or_default().push(args.types.clone());
            self.emit_for(args.showtime, Event::PricingChanged);
        }
        Ok(Outcome::Done)
    }

    fn put_promo_code(&mut self, &PutPromoCode { showtime: id, ref promo }: &PutPromoCode) -> Result<Outcome, Refusal> {
        let is_allowed = |letter| matches!(letter, 'A'..='Z' | '0'..='9' | '-');
        if !(3..=32).contains(&promo.code.len()) || !promo.code.chars().all(is_allowed) {
            return Err(bounds("code", "expected 3 to 32 letters from A to Z, digits or dashes"));
        }
        match promo.effect {
            PromoEffect::Percent(percent @ (0 | 101..)) => {
                return Err(bounds("percent", format!("{percent} is not between 1 and 100")));
            }
            PromoEffect::Amount(amount) if !(1..=PRICE_LIMIT).contains(&amount) => {
                return Err(bounds("amount", format!("{amount} is not between 1 and {PRICE_LIMIT}")));
            }
            _ if promo.uses_max == Some(0) => return Err(bounds("maxUses", "it is 0")),
            _ => {}
        }
        self.seated_show(id)?;
        if matches!(promo.effect, PromoEffect::Unlock(it) if self.ticket_type(id, it).is_none()) {
            return Err(bounds("ticketType", "the showtime has no such ticket type"));
        }
        let key = (id, promo.code.clone());
        let uses = self.uses(id, &promo.code);
        if promo.uses_max.is_some_and(|max| max < uses) {
            return Err(bounds("maxUses", format!("the code has been used {uses} times")));
        }
        if !self.pricing.codes.contains_key(&key) && self.pricing.codes.keys().filter(|it| it.0 == id).count() == 1_000
        {
            return Err(Refusal::AtCapacity { what: "promo codes".into() });
        }
        if let (Some(before), Some(until), 7..) = (self.pricing.codes.get(&key), promo.until, self.level) {
            let end = before.until.unwrap_or(Timestamp(u64::MAX));
            let was_ended = self.shows[&id].settings.ended_promo_codes.get(&promo.code) == Some(&end);
            if until <= self.now && (end > self.now || was_ended) {
                self.show_mut(id).settings.ended_promo_codes.insert(promo.code.clone(), until);
            }
        }
        if self.pricing.codes.insert(key, promo.clone()).as_ref() != Some(promo) {
            self.emit_for(id, Event::PricingChanged);
        }
        Ok(Outcome::Done)
    }

    /// Counts the orders with this code that were neither voided nor ended unpaid.
    pub(super) fn uses(&self, id: ShowtimeId, code: &String) -> u32 {
        let counts = |order: &&OrderView| {
            let is_live = matches!(order.state, OrderState::PendingPayment | OrderState::Completed);
            let was_refunded = order.places == Places::default() && !self.is_voided(order.order);
            order.showtime == id
                && self.pricing.order_codes.get(&order.order) == Some(code)
                && (is_live || was_refunded)
        };
        self.orders.iter().filter(counts).count() as u32
            + self.jobs.inherited_uses.get(&(id, code.clone())).unwrap_or(&0)
    }

    /// The uses that count against a code's maximum.
    fn total_uses(&self, id: ShowtimeId, code: &String) -> u32 {
        let Some(tour) = self.tour_with_shared_limits(id) else { return self.uses(id, code) };
        let own = |sale| self.uses(sale, code) - self.jobs.inherited_uses.get(&(sale, code.clone())).unwrap_or(&0);
        self.sales_of_tour(tour).into_iter().map(own).sum()
    }

    fn is_used_up(&self, id: ShowtimeId, code: &String) -> bool {
        self.pricing.codes[&(id, code.clone())].uses_max.is_some_and(|max| self.total_uses(id, code) >= max)
    }

    pub(super) fn has_used_up_code(&self, order: &OrderView) -> bool {
        self.pricing.order_codes.get(&order.order).is_some_and(|code| self.is_used_up(order.showtime, code))
    }

    pub(crate) fn promo_codes(&self, id: ShowtimeId) -> Vec<PromoCodeView> {
        let codes = self.pricing.codes.iter().filter(|(key, _)| key.0 == id);
        codes.map(|(key, promo)| PromoCodeView { promo: promo.clone(), uses: self.total_uses(id, &key.1) }).collect()
    }

    pub(crate) fn answer_quote(&self, request: &QuoteRequest) -> Result<Quote, Refusal> {
        check_selection(&request.selection)?;
        let hold = self.hold_of(request.hold, request.user)?;
        self.require_not_cancelled(hold.showtime)?;
        if hold.order.is_some() {
            return Err(Refusal::HoldHasOrder);
        }
        let quote = self.quote(request.hold, &request.selection, request.user.is_counter_customer())?;
        self.check_quotas(hold.showtime, &quote, &[])?;
        Ok(quote)
    }

    fn find_code(&self, id: ShowtimeId, typed: &str) -> Result<PromoCode, PricingRefusal> {
        let code = typed.split_whitespace().collect::<String>().to_ascii_uppercase();
        let similar: Vec<_> =
            self.pricing.codes.keys().filter(|it| it.0 == id && fold_code(&it.1).eq(fold_code(typed))).collect();
        let code = if let [only] = &similar[..] { only.1.clone() } else { code };
        let promo = self.pricing.codes.get(&(id, code.clone())).ok_or(PricingRefusal::PromoCodeUnknown)?;
        if promo.until.is_some_and(|until| until <= self.now) {
            return Err(PricingRefusal::PromoCodeExpired);
        }
        let has_moved_on = self.jobs.replaced.contains(&id) && promo.uses_max.is_some();
        if has_moved_on || self.is_used_up(id, &code) {
            Err(PricingRefusal::PromoCodeUsedUp)
        } else {
            Ok(promo.clone())
        }
    }

    pub(super) fn quote(
        &self,
        hold: HoldId,
        chosen: &TicketSelection,
        at_counter: bool,
    ) -> Result<Quote, PricingRefusal> {
        let id = self.holds[&hold].showtime;
        let line_ids = self.holds[&hold].places.line_ids();
        if let Some(unheld) = chosen.types.iter().find(|it| !line_ids.contains(&it.0)) {
            return Err(PricingRefusal::PlaceNotHeld(unheld.0));
        }
        let promo = chosen.promo_code.as_ref().map(|typed| self.find_code(id, typed)).transpose()?;
        let effect = promo.as_ref().map(|it| it.effect);
        let show = &self.shows[&id];
        let mut lines = Vec::new();
        let mut types = Vec::from_iter(chosen.types.iter().map(|it| it.1));
        for line_id in line_ids {
            let named = chosen.types.iter().find(|it| it.0 == line_id).map(|it| it.1);
            let ticket_type = named.unwrap_or_else(|| self.current_tier(hold, line_id, &types));
            types.extend(named.is_none().then_some(ticket_type));
            let category = show.category_of(line_id);
            let mut price = (ticket_type.0 == 0).then(|| self.hold_prices[&hold][usize::from(category.0)].amount);
            if let Some(it) = self.ticket_type(id, ticket_type).filter(|it| !it.is_retired) {
                let is_unlocked =
                    it.audience == TicketAudience::PromoCode && effect == Some(PromoEffect::Unlock(ticket_type));
                let is_public = matches!(it.audience, TicketAudience::Anybody | TicketAudience::Companion);
                price = if at_counter || is_public || is_unlocked { it.prices[usize::from(category.0)] } else { None };
            }
            let price = price.ok_or(PricingRefusal::TypeNotAvailable(ticket_type))?;
            lines.push(QuotedLine { line_id, category, ticket_type, price, discount: 0 });
        }
        if !at_counter {
            self.check_type_limits(id, &lines)?;
        }
        let listed: i64 = lines.iter().map(|it| it.price).sum();
        let (total, is_unlocking) = match effect {
            Some(PromoEffect::Percent(percent)) => ((listed * (100 - i64::from(percent)) + 49) / 100, false),
            Some(PromoEffect::Amount(amount)) => ((listed - amount).max(0), false),
            Some(PromoEffect::Unlock(unlocked)) => (listed, lines.iter().any(|it| it.ticket_type == unlocked)),
            None => (listed, false),
        };
        let zero = Money::zero(show.prices[0].currency);
        let uses_promo = total < listed || is_unlocking;
        let mut quote = Quote { lines, total: zero, discount: zero, promo, uses_promo };
        set_total(&mut quote, total);
        Ok(quote)
    }

    fn check_type_limits(&self, id: ShowtimeId, lines: &[QuotedLine]) -> Result<(), PricingRefusal> {
        for ticket_type in lines.iter().map(|it| it.ticket_type).collect::<BTreeSet<_>>() {
            let count = lines.iter().filter(|it| it.ticket_type == ticket_type).count() as u32;
            if let Some(max) =
                self.ticket_type(id, ticket_type).and_then(|it| it.per_order_max).filter(|max| count > *max)
            {
                return Err(PricingRefusal::TypeLimit { ticket_type, max });
            }
        }
        let mut spaces = 0;
        let mut companions = 0;
        for line in lines {
            let flags =
                line.line_id.as_seat().map_or(0, |seat| self.shows[&id].layout.seat_attributes[seat.0 as usize].flags);
            let audience = self.ticket_type(id, line.ticket_type).map(|it| it.audience);
            match (flags & SEAT_WHEELCHAIR != 0, audience == Some(TicketAudience::Companion)) {
                (true, true) => return Err(PricingRefusal::CompanionNeedsWheelchairSpace),
                (true, false) => spaces += 1,
                (false, true) => companions += 1,
                (false, false) => {}
            }
        }
        if companions > spaces { Err(PricingRefusal::CompanionNeedsWheelchairSpace) } else { Ok(()) }
    }

    fn place_priced_order(&mut self, args: &PlacePricedOrder) -> Result<Outcome, Refusal> {
        args.name.iter().try_for_each(|name| check_buyer(name))?;
        args.reference.iter().try_for_each(|it| check_line("externalReference", it, 200))?;
        check_selection(&args.selection)?;
        let hold = self.check_order(&args.order)?;
        let quote = self.quote(args.order.hold, &args.selection, false)?;
        self.check_quotas(hold.showtime, &quote, &[])?;
        if quote.total != args.expected_total {
            return Err(PricingRefusal::AmountChanged(quote.total).into());
        }
        let id = self.order_as_quoted(&args.order, &quote, &args.name)?;
        if args.reference.is_some() {
            self.shop_data.entry(id).or_default().reference.clone_from(&args.reference);
        }
        Ok(self.ordered(id))
    }

    pub(super) fn order_as_quoted(
        &mut self,
        args: &PlaceOrder,
        quote: &Quote,
        name: &Option<String>,
    ) -> Result<OrderId, Refusal> {
        let id = self.insert_order(args, quote.total)?;
        self.names.extend(name.clone().map(|name| (id, name)));
        self.pricing.lines.insert(id, quote.lines.iter().map(|it| (it.line_id, ModelPrice::of(it))).collect());
        self.books.promo_effects.extend(quote.promo.iter().map(|it| (id, it.effect)));
        if quote.uses_promo {
            self.pricing.order_codes.extend(quote.promo.clone().map(|it| (id, it.code)));
        }
        Ok(id)
    }

    /// Gives an order's lines their own prices, unless they have them.
    pub(super) fn fix_prices(&mut self, order: &OrderView) {
        let price = |line: OrderLine| {
            let is_refunded = line.state == LineState::RefundedButKept;
            (line.line_id, ModelPrice { price: line.price.amount, is_refunded, ..ModelPrice::default() })
        };
        let lines = self.lines(order).into_iter().map(price).collect();
        self.pricing.lines.entry(order.order).or_insert(lines);
    }

    pub(super) fn own_price(&self, order: OrderId, line_id: LineId) -> Option<ModelPrice> {
        self.pricing.lines.get(&order)?.get(&line_id).copied()
    }

    /// The lines of a showtime that are sold, with their orders.
    pub(super) fn sold_lines(&self, id: ShowtimeId) -> Vec<(&OrderView, OrderLine)> {
        let orders = self.orders.iter().filter(|it| it.showtime == id);
        let lines = orders.flat_map(|order| self.lines(order).into_iter().map(move |line| (order, line)));
        lines.filter(|it| it.1.state.is_valid()).collect()
    }

    pub(crate) fn sales_breakdown(&self, id: ShowtimeId) -> SalesBreakdown {
        let taxes = self.receipts.issued.iter().filter(|it| it.showtime == id).flat_map(|it| &it.taxes);
        let mut sums = SalesBreakdown { taxes: TaxTotal::sum(taxes), ..SalesBreakdown::default() };
        for (order, line) in self.sold_lines(id) {
            let add = |sum: &mut TypeSales| {
                sum.quantity += 1;
                sum.revenue += line.price.amount;
                sum.discount += line.discount.amount;
            };
            add(sums.by_type.entry((line.ticket_type, line.category)).or_default());
            if let Some(code) = self.pricing.order_codes.get(&order.order) {
                add(sums.by_promo_code.entry(code.clone()).or_default());
            }
            if order.user.is_counter_customer() {
                add(&mut sums.at_counter);
            }
        }
        sums
    }
}
