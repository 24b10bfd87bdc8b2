use super::*;
use crate::checkers::stage::PRICE;
use crate::order_query::GetOrder;
use crate::venue::layout;
use crate::workload::prices;
use std::sync::Arc;
use vestibule_engine::{
    AreaId, ChangePosition, CounterPayment, CreateShowtime, Envelope, GetPasses, GroupId, HoldAtCounter, HoldId,
    LEVEL_MAX, Method, OpenQueue, OrderId, OrganisationId, PaymentId, RaiseLevel, RecordScans, Sale, Scan, ScanAction,
    SeatChoice, SellAtCounter, SetTaxTerms, Shard, ShardCommand, ShowtimeId, StateMachine, TaxRate, TaxTerms, Tender,
    TicketSelection, Timestamp, TypedQuery, UserId, order_part,
};

const GROUP: GroupId = GroupId(1);
const SHOWTIME: ShowtimeId = ShowtimeId::new(GROUP, 1);
const ORGANISATION: OrganisationId = OrganisationId(1);
/// More compressed orders than any query reads for one page.
const ORDERS: u64 = 200;

fn apply(shard: &mut Shard, command: ShardCommand) {
    let replies = shard.apply(Timestamp(1), &[Envelope { request: None, command }]);
    replies[0].result.as_ref().expect("the fixture's commands succeed");
}

fn open_sale(shard: &mut Shard) {
    let mut seat_map = layout(60);
    seat_map.areas[0].capacity = 1_000;
    let create = CreateShowtime {
        showtime: SHOWTIME,
        organisation: ORGANISATION,
        prices: vec![PRICE; prices(&seat_map).len()],
        seat_map: Arc::new(seat_map),
        sale: Sale { method: Method::Passthrough, ..Sale::default() },
        draw_secret: [5; 32],
    };
    let terms = TaxTerms {
        seller: "The House".to_owned(),
        address: "Here".to_owned(),
        tax_id: String::new(),
        prefix: "TH".to_owned(),
        rate: TaxRate(19_000),
    };
    apply(shard, ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 }));
    apply(shard, ShardCommand::CreateShowtime(create));
    apply(shard, ShardCommand::OpenQueue(OpenQueue { showtime: SHOWTIME }));
    apply(shard, ShardCommand::SetTaxTerms(Box::new(SetTaxTerms { showtime: SHOWTIME, terms })));
}

fn sell_and_scan(shard: &mut Shard, number: u64) {
    let customer = UserId::counter_customer(number);
    let add = Some(SeatChoice::Area { area: AreaId(0), quantity: 1 });
    let hold = HoldAtCounter { showtime: SHOWTIME, customer, add, remove: None, channel: None };
    apply(shard, ShardCommand::HoldAtCounter(Box::new(hold)));
    let sale = SellAtCounter {
        hold: HoldId::new(GROUP, number),
        customer,
        clerk: UserId(9),
        selection: TicketSelection { types: Vec::new(), promo_code: None },
        expected_total: PRICE,
        payment: CounterPayment::Now(Tender::Cash),
        payment_id: PaymentId(number),
        email: None,
        name: None,
    };
    apply(shard, ShardCommand::SellAtCounter(Box::new(sale)));
    let order = OrderId::new(GROUP, number);
    let lines = shard.ask(GetOrder(order, order_part::Lines)).expect("the query succeeds").expect("the order exists");
    let line_id = lines.lines[0].line_id;
    let scan = Scan { order, line_id, generation: None, action: ScanAction::In, nonce: number, offline_at: None };
    apply(
        shard,
        ShardCommand::RecordScans(RecordScans { showtime: SHOWTIME, door: "North".into(), scans: vec![scan] }),
    );
}

fn shard_with_orders() -> Shard {
    let mut shard = Shard::new(GROUP);
    open_sale(&mut shard);
    for number in 1..=ORDERS {
        sell_and_scan(&mut shard, number);
    }
    shard
}

fn compressed_shard() -> Shard {
    let mut shard = shard_with_orders();
    shard.drain_dirty();
    while shard.tidy(Timestamp(u64::MAX)) {}
    shard
}

fn paged_queries() -> [ShardQuery; 7] {
    let organisation = ORGANISATION;
    let until = Timestamp(u64::MAX);
    [
        ShardQuery::Passes { showtime: SHOWTIME, from: 0 },
        ShardQuery::CheckInCounts(SHOWTIME, 0),
        ShardQuery::CancellationTasks(SHOWTIME, 0),
        ShardQuery::ProviderUse(Timestamp(0), u64::MAX),
        ShardQuery::CounterEntries(CounterFilter { organisation, until, ..CounterFilter::default() }),
        ShardQuery::Receipts(ReceiptFilter { organisation, until, ..ReceiptFilter::default() }),
        ShardQuery::OrderChanges { organisation, after: ChangePosition::default(), limit: 100 },
    ]
}

#[test]
fn shorter_page_of_a_compressed_shard_is_valid() {
    let plain = shard_with_orders();
    let compressed = compressed_shard();
    for query in paged_queries() {
        let page = compressed.query(&query);
        assert_ne!(page, plain.query(&query), "{query:?} ends its page sooner");
        assert!(is_valid_page(&query, &page, |query| Some(plain.query(query))), "{query:?}");
    }
}

#[test]
fn page_that_loses_or_repeats_a_pass_is_invalid() {
    let plain = shard_with_orders();
    let first_page = GetPasses { showtime: SHOWTIME, from: 0 };
    let query = first_page.clone().into_wire();
    let page = compressed_shard().ask(first_page).expect("the query succeeds").expect("the showtime exists");
    let next = page.next.expect("the page ends early");
    let is_valid = |page| is_valid_page(&query, &ShardAnswer::Passes(Some(page)), |query| Some(plain.query(query)));

    for cursor in [None, Some(next - 1), Some(next + 1)] {
        let mut wrong = page.clone();
        wrong.next = cursor;
        assert!(!is_valid(wrong), "{cursor:?}");
    }
    let mut incomplete = page.clone();
    incomplete.passes.remove(0);
    assert!(!is_valid(incomplete));
    let mut without_progress = page;
    without_progress.passes.clear();
    without_progress.next = Some(0);
    assert!(!is_valid(without_progress));
}
