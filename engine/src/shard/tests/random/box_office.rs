//! Random runs with ticket types, promo codes, the counter and receipts, and the comparison of their queries.

use super::{CommandGenerator, Coverage, GROUP, MachineAndModel, command_count, precedence, require_equal, run};
use crate::shard::tests::commands::{self, pricing};
use crate::testing::precedence::{name_of, unknown, variants};
use crate::*;

/// The commands of the box office, with their weights in these runs.
pub(super) const OWN: &[(&str, usize)] = &[
    ("SetTicketTypes", 2),
    ("PutPromoCode", 4),
    ("PlacePricedOrder", 12),
    ("HoldAtCounter", 22),
    ("SellAtCounter", 16),
    ("VoidSale", 7),
    ("RefundAtCounter", 4),
    ("ExchangeSeats", 22),
    ("SetTaxTerms", 1),
    ("SetBillingAddress", 3),
    ("AmendOrder", 4),
];
/// Other commands that these runs favour, because they change the same orders.
pub(super) const RELATED: &[(&str, usize)] = &[
    ("HoldSeats", 6),
    ("RecordPayment", 7),
    ("RecordTransfer", 7),
    ("ReverseEntry", 5),
    ("RefundPart", 10),
    ("RefundPasses", 4),
    ("OpenRefund", 1),
    ("RecordScans", 1),
    ("TransferPass", 1),
    ("BlockSeats", 1),
];

/// An order expires, and another takes the last use of its code. Random commands hardly ever do this.
const LATE_PAYMENT: [&str; 7] = [
    "org promo LATE 1 uses=1",
    "@1 pick A1",
    "@1 sell h1 4999 invoice=9s code=LATE",
    "org deadline o1 0s",
    "@2 pick A2",
    "@2 sell h2 4999 cash code=LATE",
    "org transfer o1 p2 4999",
];

impl MachineAndModel {
    /// Compares the quote for a command that is about to be applied.
    pub(super) fn compare_quote(&self, command: &ShardCommand) -> Result<(), String> {
        let quote = |hold, user, selection: &TicketSelection| {
            let request = QuoteRequest { hold, user, selection: selection.clone() };
            let wanted = ShardAnswer::Quote(self.model.answer_quote(&request).map(Box::new));
            self.compare_query(ShardQuery::Quote(Box::new(request)), wanted)
        };
        match command {
            ShardCommand::PlacePricedOrder(it) => quote(it.order.hold, it.order.user, &it.selection),
            ShardCommand::SellAtCounter(it) => quote(it.hold, it.customer, &it.selection),
            ShardCommand::ExchangeSeats(it) => {
                let wanted = ShardAnswer::ExchangeQuote(self.model.quote_exchange(&it.exchange).map(Box::new));
                self.compare_query(ShardQuery::ExchangeQuote(Box::new(it.exchange.clone())), wanted)
            }
            _ => Ok(()),
        }
    }

    pub(super) fn compare_box_office(&self) -> Result<(), String> {
        let model = &self.model;
        for &id in model.shows.keys() {
            let options = Some(Box::new(model.pricing_options(id)));
            self.compare_query(ShardQuery::PricingOptions(id), ShardAnswer::PricingOptions(options))?;
            self.compare_query(ShardQuery::PromoCodes(id), ShardAnswer::PromoCodes(model.promo_codes(id)))?;
            let breakdown = Some(Box::new(model.sales_breakdown(id)));
            self.compare_query(ShardQuery::SalesBreakdown(id), ShardAnswer::SalesBreakdown(breakdown))?;
        }
        for &OrderView { order, .. } in &model.orders {
            let receipts = Some(Box::new(model.order_receipts(order)));
            self.compare_query(ShardQuery::OrderReceipts(order), ShardAnswer::OrderReceipts(receipts))?;
        }
        self.compare_order_accounts()?;
        self.compare_order_records()?;
        let priced = model.orders.iter().filter(|it| model.pricing.lines.contains_key(&it.order));
        let wanted = ShardAnswer::PricedOrders(priced.map(|it| model.order_lines(it)).collect());
        self.compare_query(ShardQuery::PricedOrders(model.orders.iter().map(|it| it.order).collect()), wanted)?;
        let all = (Timestamp(0), Timestamp(u64::MAX));
        let second = Some(ShowtimeId::new(GROUP, 2));
        let lately = (Timestamp(model.now.0 / 2), model.now);
        for (organisation, showtime, (from, until)) in [(1, None, all), (1, second, lately), (2, None, all)] {
            let organisation = OrganisationId(organisation);
            self.compare_counter_entries(CounterFilter { organisation, from, until, after: None })?;
            self.compare_receipts(ReceiptFilter { organisation, showtime, from, until, before: None })?;
        }
        Ok(())
    }

    /// Compares the parts of each order's account that the model keeps.
    fn compare_order_accounts(&self) -> Result<(), String> {
        for order in &self.model.orders {
            let query = ShardQuery::OrderAccounts(vec![order.order]);
            let ShardAnswer::OrderAccounts(accounts) = self.shard.query(&query) else { panic!() };
            let [account] = &accounts[..] else { return Err(format!("{} has no account", order.order)) };
            require_equal("outstanding amount", &account.outstanding, &self.model.outstanding(order))?;
            require_equal("shortfall", &account.shortfall.amount, &self.model.shortfall(order.order))?;
            let consent = self.model.consent(order.order).map(|it| (it.given_at, it.text.clone()));
            require_equal("marketing consent", &account.consent, &consent)?;
        }
        Ok(())
    }

    fn compare_counter_entries(&self, filter: CounterFilter) -> Result<(), String> {
        let page = |after| match self.shard.query(&ShardQuery::CounterEntries(CounterFilter { after, ..filter })) {
            ShardAnswer::CounterEntries(page) => page,
            other => panic!("{other:?}"),
        };
        let pages = std::iter::successors(Some(page(None)), |last| last.next.map(|next| page(Some(next))));
        require_equal("entries", &pages.flat_map(|it| it.entries).collect(), &self.model.find_counter_entries(&filter))
    }

    fn compare_receipts(&self, filter: ReceiptFilter) -> Result<(), String> {
        let page = |before| match self.shard.query(&ShardQuery::Receipts(ReceiptFilter { before, ..filter })) {
            ShardAnswer::Receipts(page) => page,
            other => panic!("{other:?}"),
        };
        let pages = std::iter::successors(Some(page(None)), |last| last.next.map(|next| page(Some(next))));
        require_equal("receipts", &pages.flat_map(|it| it.receipts).collect(), &self.model.find_receipts(&filter))
    }
}

/// Names what a command did, in more detail than the other counters.
pub(super) fn details(reply: &Reply, events: &[EventRecord]) -> Vec<String> {
    let refusal = match &reply.result {
        Err(Refusal::Pricing(it)) => Some(name_of(it)),
        Err(Refusal::Counter(it)) => Some(name_of(it)),
        _ => None,
    };
    let of_event = |record: &EventRecord| match &record.event {
        Event::RefundDue { reason, .. } => reason.clone(),
        event => name_of(event),
    };
    refusal.into_iter().chain(events.iter().map(of_event)).collect()
}

/// A generator whose showtimes start with types and codes, and usually with tax terms.
fn generator(seed: u64) -> CommandGenerator {
    // The list of changes reserves the time 0 for orders from before level 4.
    let mut it = CommandGenerator { at: 1, favours_relays: None, ..CommandGenerator::new(seed) };
    it.favours_box_office = true;
    it.favours_identity = seed.is_multiple_of(4);
    let mut first = vec![ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 })];
    for showtime in [1, 2].map(|number| ShowtimeId::new(GROUP, number)) {
        first.push(pricing::random_types(&mut it.dice, showtime, 0));
        first.extend([(); 3].map(|()| pricing::random_promo(&mut it.dice, showtime)));
        first.extend((!it.dice.one_in(4)).then(|| pricing::tax(showtime, 19_000, "R")));
    }
    if seed % 8 == 1 {
        first.extend(LATE_PAYMENT.map(commands::read_plain));
    }
    it.planned.splice(..0, first.into_iter().rev());
    it
}

fn run_seeds(commands: u64) -> Coverage {
    let mut tally = Coverage::default();
    // The skipped seeds start with long lists of unrelated commands.
    for seed in (0..).filter(|seed| (2..198).contains(&(seed % 200))).take(commands as usize / 160) {
        run(generator(seed), seed, 160, &mut tally);
    }
    // The identity commands and their refusals have tests of their own.
    tally.reasons.retain(|(command, refusal)| command != "Identity" && refusal != "Denied");
    let unknown = unknown(&tally.reasons, &precedence::reasons());
    assert!(unknown.is_empty(), "refusals that the table of precedence lacks: {unknown:?}");
    tally
}

#[test]
fn machine_and_model_agree_on_the_box_office() {
    let tally = run_seeds(8_000);
    for (name, _) in OWN {
        assert!(tally.done.get(*name) >= Some(&20), "{name} hardly succeeded: {:?}", tally.done);
    }
    assert!(tally.details.contains("the promo code has been used up"), "no late payment found its code used up");
}

#[test]
#[ignore = "long: just long"]
fn long_machine_and_model_agree_on_the_box_office() {
    const COMMANDS: u64 = 1_000_000;
    let tally = run_seeds(command_count(COMMANDS) / 8);
    let others = ["PricingChanged", "SaleVoided", "SeatsExchanged", "OrderReopened"];
    let wanted = [variants::<PricingRefusal>(), variants::<CounterRefusal>(), &others].concat();
    let missing: Vec<_> = wanted.into_iter().filter(|it| !tally.details.contains(*it)).collect();
    assert!(missing.is_empty() || command_count(COMMANDS) < COMMANDS, "these never occurred: {missing:?}");
}

#[test]
fn machine_and_model_agree_on_quotas_phases_and_corrections() {
    let mut tally = Coverage::default();
    for seed in (0..).filter(|seed| (2..198).contains(&(seed % 200))).take(command_count(12_000) as usize / 200) {
        run(CommandGenerator { favours_options: true, ..generator(seed) }, seed, 200, &mut tally);
    }
    for event in ["VenueUpdated", "PricesChanged", "PassScanned"] {
        assert!(tally.details.contains(event), "{event} never happened");
    }
}
