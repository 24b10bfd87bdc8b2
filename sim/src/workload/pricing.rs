//! Pricing workload. The treasurer sets and changes ticket types, promo codes and tax terms. Buyers order with types and
//! codes, read their receipts and request invoices.

use super::buyers::Buyer;
use super::{Client, Shop, Stage};
use crate::dice::Dice;
use std::time::Duration;
use tokio::time::sleep;
use vestibule_engine::{
    ApplyChanges, BillingAddress, GetHold, GetOrderReceipts, GetPromoCodes, GetQuote, HoldAnswer, HoldView, LineId,
    Money, OrderId, PlaceOrder, PlacePricedOrder, PricingOptions, PromoCode, PromoEffect, PutPromoCode, QuoteRequest,
    SetBillingAddress, SetTaxTerms, SetTicketTypes, ShardAnswer, ShardCommand, ShardQuery, ShowtimeChange, ShowtimeId,
    TaxRate, TaxTerms, TicketAudience, TicketSelection, TicketType, TicketTypeId, Timestamp, TypeLimits,
};

const CONCESSION: TicketTypeId = TicketTypeId(1);
const CHILD: TicketTypeId = TicketTypeId(2);
const MEMBER: TicketTypeId = TicketTypeId(3);
const PRESS: TicketTypeId = TicketTypeId(4);

/// The discounts are odd, so that their shares need rounding.
const CODES: [(&str, PromoEffect); 4] = [
    ("SPRING", PromoEffect::Percent(17)),
    ("VOUCHER", PromoEffect::Amount(1_001)),
    ("MEMBER", PromoEffect::Unlock(MEMBER)),
    ("GUEST", PromoEffect::Percent(100)),
];

/// Sets the prices of every showtime, and changes them until the run closes.
pub(crate) async fn manage_prices(client: Client, shop: Shop, dice: Dice) {
    let catalogue = shop.await_catalogue().await;
    let mut treasurer = Treasurer { client, dice, categories: catalogue.seat_map.categories.len() };
    // A restarted treasurer repeats the setup, unless it was complete.
    while !shop.has_ticket_types() && shop.stage() < Stage::Closing {
        match treasurer.set_up(&catalogue.showtimes, shop.needs_receipts).await {
            Some(()) => shop.note_has_ticket_types(),
            None => sleep(Duration::from_millis(300)).await,
        }
    }
    while shop.stage() < Stage::Closing && !shop.is_organiser_idle {
        sleep(treasurer.dice.millis(300..=1_500)).await;
        let showtime = *treasurer.dice.pick(&catalogue.showtimes);
        match treasurer.dice.within(0..=9) {
            0..=1 => treasurer.set_types(showtime).await,
            2 => treasurer.set_tax_terms(showtime).await,
            3 => treasurer.limit_concessions(showtime).await,
            _ => treasurer.change_code(showtime).await,
        };
    }
}

struct Treasurer {
    client: Client,
    dice: Dice,
    categories: usize,
}

impl Treasurer {
    /// Returns `None` unless the command succeeds.
    async fn send(&self, showtime: ShowtimeId, command: ShardCommand) -> Option<()> {
        self.client.shard(showtime.group(), command).await?.ok().map(drop)
    }

    async fn set_up(&mut self, showtimes: &[ShowtimeId], needs_receipts: bool) -> Option<()> {
        for &showtime in showtimes {
            self.set_types(showtime).await?;
            for (code, effect) in CODES {
                let uses_max = Some(self.dice.within(1..=2) as u32);
                let promo = PromoCode { code: code.to_owned(), effect, uses_max, until: None };
                self.send(showtime, ShardCommand::PutPromoCode(PutPromoCode { showtime, promo })).await?;
            }
            // Some orders are paid before their showtime has tax terms.
            if self.dice.percent(80) || needs_receipts {
                self.set_tax_terms(showtime).await?;
            }
        }
        Some(())
    }

    /// `None` if no answer came in time, or a lagging replica does not know the showtime yet. `GetPricingOptions` would
    /// report that showtime as one without ticket types.
    async fn pricing_options(&self, showtime: ShowtimeId) -> Option<Box<PricingOptions>> {
        match self.client.read(showtime.group(), ShardQuery::PricingOptions(showtime), false).await? {
            ShardAnswer::PricingOptions(options) => options,
            other => panic!("unexpected answer to the query for pricing options: {other:?}"),
        }
    }

    async fn set_types(&mut self, showtime: ShowtimeId) -> Option<()> {
        let options = self.pricing_options(showtime).await?;
        let categories = self.categories as i64;
        let plain = |name: &str, audience, price: i64, step: i64| TicketType {
            name: name.to_owned(),
            condition: String::new(),
            prices: (0..categories).map(|category| Some(price + step * category)).collect(),
            per_order_max: None,
            audience,
            tax_rate: None,
            is_retired: false,
        };
        let concession = TicketType {
            condition: "Student card".to_owned(),
            per_order_max: Some(2),
            tax_rate: Some(TaxRate(7_000)),
            ..plain("Concession", TicketAudience::Anybody, self.dice.within(1_500..=1_900) as i64, 53)
        };
        let mut child = plain("Child", TicketAudience::Anybody, 999, 0);
        child.prices[0] = None;
        child.is_retired = self.dice.percent(15);
        let member = plain("Member", TicketAudience::PromoCode, 1_234, 11);
        let types = vec![concession, child, member, plain("Press", TicketAudience::Counter, 0, 0)];
        let request = SetTicketTypes { showtime, version: options.version, types };
        self.send(showtime, ShardCommand::SetTicketTypes(request)).await
    }

    /// Sets a small quota, which expiries, late payments, exchanges and refunds must keep, or lifts it.
    async fn limit_concessions(&mut self, showtime: ShowtimeId) -> Option<()> {
        let options = self.pricing_options(showtime).await?;
        let mut types = Vec::from_iter(options.types.into_iter().map(|it| (it, TypeLimits::default())));
        types.first_mut()?.1.quota = self.dice.percent(80).then(|| self.dice.within(1..=6) as u32);
        let changes = vec![ShowtimeChange::LimitedTicketTypes(options.version, types)];
        self.send(showtime, ShardCommand::ApplyChanges(ApplyChanges::new(showtime, ApplyChanges::NO_JOB, changes)))
            .await
    }

    async fn set_tax_terms(&mut self, showtime: ShowtimeId) -> Option<()> {
        let terms = TaxTerms {
            seller: "The House".to_owned(),
            address: "Street 1\nHere".to_owned(),
            tax_id: "XX123".to_owned(),
            prefix: (*self.dice.pick(&["TH", "HOUSE"])).to_owned(),
            rate: TaxRate(*self.dice.pick(&[19_000, 8_875, 0])),
        };
        self.send(showtime, ShardCommand::SetTaxTerms(Box::new(SetTaxTerms { showtime, terms }))).await
    }

    /// Leaves a code very few uses, so that buyers compete for the last one, or ends it.
    async fn change_code(&mut self, showtime: ShowtimeId) -> Option<()> {
        let codes = self.client.query(GetPromoCodes(showtime), false).await?;
        let view = codes.get(self.dice.index(CODES.len()))?;
        let uses_max = Some((view.uses + self.dice.within(0..=2) as u32).max(1));
        let promo = PromoCode { uses_max, until: self.dice.percent(10).then_some(Timestamp(1)), ..view.promo.clone() };
        self.send(showtime, ShardCommand::PutPromoCode(PutPromoCode { showtime, promo })).await
    }
}

impl Buyer {
    /// Chooses types for some places of a hold. Online, some of the choices are not allowed.
    pub(super) fn choose_types(&mut self, hold: &HoldView, is_member: bool) -> Vec<(LineId, TicketTypeId)> {
        let members = if is_member { 30 } else { 1 };
        let press = if hold.user.is_counter_customer() { 4 } else { 1 };
        let weights = [(TicketTypeId::FULL_PRICE, 25), (CONCESSION, 12), (CHILD, 8), (MEMBER, members), (PRESS, press)];
        let types = hold.places.line_ids().into_iter().map(|line_id| (line_id, *self.box_office.weighted(&weights)));
        types.filter(|it| it.1 != TicketTypeId::FULL_PRICE).collect()
    }

    /// Chooses types and a code, and asks for their total. A refused selection is sometimes ordered anyway, so that the
    /// command must refuse it too.
    pub(super) async fn select(&mut self, hold: &HoldView, code_percent: u64) -> Option<(TicketSelection, Money)> {
        let code = self.box_office.percent(code_percent).then(|| self.box_office.pick(&CODES).0);
        let types = self.choose_types(hold, code == Some("MEMBER"));
        let selection = TicketSelection { types, promo_code: code.map(str::to_lowercase) };
        let request = QuoteRequest { hold: hold.hold, user: hold.user, selection: selection.clone() };
        let total = match self.client.query(GetQuote(Box::new(request)), true).await? {
            Ok(quote) => quote.total,
            _ if self.box_office.percent(25) => hold.total,
            _ => return None,
        };
        // Other buyers may take the code's last use meanwhile, and the prices may change.
        sleep(self.box_office.millis(0..=300)).await;
        Some((selection, total))
    }

    /// The order with types and a code, if the buyer chooses any.
    pub(super) async fn priced_order(&mut self, hold: &HoldView, order: &PlaceOrder) -> Option<PlacePricedOrder> {
        // A run is conclusive only after a few plain orders.
        let percent = if self.shop.has_sold() { 70 } else { 30 };
        if !self.shop.has_ticket_types() || !self.box_office.percent(percent) {
            return None;
        }
        // The buyer may have changed the hold since `hold` was read.
        let HoldAnswer::Live(hold) = self.client.query(GetHold(hold.hold), false).await? else { return None };
        let (selection, expected_total) = self.select(&hold, 65).await?;
        Some(PlacePricedOrder { order: order.clone(), name: None, reference: None, selection, expected_total })
    }

    /// Sometimes requests an invoice, and reads the order's receipts.
    pub(super) async fn read_receipts(&mut self, order: OrderId) {
        if !self.shop.has_ticket_types() {
            return;
        }
        if self.box_office.percent(25) {
            let name = "Ann Byrne".to_owned();
            let address = format!("Street {}", self.box_office.within(1..=3));
            let request = SetBillingAddress { order, billing: BillingAddress { name, address, tax_id: String::new() } };
            self.client.shard(order.group(), ShardCommand::SetBillingAddress(request)).await;
        }
        let is_linearizable = self.box_office.percent(50);
        self.client.query(GetOrderReceipts(order), is_linearizable).await;
    }
}
