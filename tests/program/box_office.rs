//! The counter sells during an on-sale, and afterwards all records agree.

use crate::support::{Process, TIMEOUT, clean_report};
use serde_json::Value;
use std::collections::BTreeSet;
use std::time::{Duration, Instant};
use vestibule_client::bodies::counter::{CounterSaleInput, CounterSaleMethod};
use vestibule_client::bodies::holds::HoldInput;
use vestibule_client::{BestSeats, Client, Error, HoldRequest, OrderId, Settings, ShowtimeId, Token, endpoints};

const COUNTER_ORDERS: usize = 250;
const SEATS_PER_ORDER: u32 = 2;

struct Staff {
    client: Client,
    token: Token,
    showtime: ShowtimeId,
}

/// What the clerk has written down.
#[derive(Default)]
struct Tally {
    /// The day on which the first sale was made. The last may be made on the next.
    first_day: String,
    orders: BTreeSet<OrderId>,
    seats: BTreeSet<String>,
    cash: i64,
    terminal: i64,
}

#[test]
#[ignore = "nightly: just nightly"]
fn nightly_counter_sales_during_a_rush_leave_consistent_records() {
    let folder = tempfile::tempdir().expect("a temporary directory");
    let plan = folder.path().join("arena.json");
    // The arena is large enough that buyers leave seats for the counter.
    std::fs::write(&plan, vestibule_engine::plan::arena(20_000).expect("a plan")).expect("the plan is written");
    let plan = plan.to_str().expect("a UTF-8 path");
    let mut demo = Process::start("demo", &["demo", "--ephemeral", "--http", "127.0.0.1:0", "--json", "--plan", plan]);
    let line: Value = serde_json::from_str(&demo.first_line()).expect("one line of JSON");
    let [url, showtime, token] = ["url", "showtimeId", "organizerToken"].map(|key| line[key].as_str().expect("a text"));
    let client = Client::new([url], Settings::default(), 1).expect("a client");
    let staff = Staff { client, token: Token::new(token), showtime: showtime.into() };
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");

    let mut args = vec!["rush", "--url", url, "--showtime", showtime];
    args.extend("--buyers 5000 --seed 51 --wait-expiry 0 --allow-other-buyers --json".split(' '));
    let rush = Process::start("rush", &args);
    let tally = runtime.block_on(staff.sell_during_the_rush()).expect("every sale succeeds");
    let report = clean_report(rush.finish());
    assert_eq!(report["buyers"], 5_000, "{report}");

    let online_orders = report["ordersPaid"].as_u64().expect("a number") as usize;
    runtime.block_on(staff.check_seats(&tally, online_orders)).expect("the seats can be read");
    runtime.block_on(staff.check_money(&tally)).expect("the books can be read");
}

impl Staff {
    async fn sold_online(&self) -> Result<u64, Error> {
        let sales = self.client.call(&endpoints::GET_SALES_BREAKDOWN, &self.showtime).token(&self.token).await?;
        Ok(sales.ticket_types.iter().map(|it| it.sales.quantity).sum::<u64>() - sales.counter.quantity)
    }

    async fn sell_during_the_rush(&self) -> Result<Tally, Error> {
        let Self { client, token, showtime } = self;
        let deadline = Instant::now() + TIMEOUT;
        while self.sold_online().await? == 0 {
            assert!(Instant::now() < deadline, "the rush does not begin");
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        let before = self.sold_online().await?;
        let first_day = client.call(&endpoints::GET_CASH_UP, ()).token(token).await?.day;
        let mut tally = Tally { first_day, ..Tally::default() };
        let best = BestSeats { quantity: SEATS_PER_ORDER, ..BestSeats::default() };
        let choice = HoldInput::from(HoldRequest::Best { best });
        for number in 0..COUNTER_ORDERS {
            let call = client.call(&endpoints::HOLD_AT_COUNTER, showtime).json(&choice);
            let hold = call.token(token).key(&client.new_key()).await?;
            let (method, sum) = match number % 2 {
                0 => (CounterSaleMethod::Cash, &mut tally.cash),
                _ => (CounterSaleMethod::Terminal, &mut tally.terminal),
            };
            *sum += hold.total.amount;
            let sale = CounterSaleInput {
                hold_id: hold.hold_id,
                tickets: Vec::new(),
                promo_code: None,
                expected_total: hold.total.into(),
                method,
                pay_by: None,
                email: None,
                name: None,
            };
            let call = client.call(&endpoints::SELL_AT_COUNTER, showtime).json(&sale);
            let order = call.token(token).key(&client.new_key()).await?;
            tally.seats.extend(order.places.seats.into_iter().map(|seat| seat.id));
            tally.orders.insert(order.order_id);
        }
        assert!(self.sold_online().await? > before, "buyers bought while the counter sold");
        Ok(tally)
    }

    /// Every sold seat is in exactly one order, and the reports count each once.
    async fn check_seats(&self, tally: &Tally, online_orders: usize) -> Result<(), Error> {
        let Self { client, token, showtime } = self;
        let guests = client.call(&endpoints::LIST_GUESTS, showtime).token(token).await?.items;
        let seats: Vec<&String> = guests.iter().flat_map(|guest| &guest.seats).collect();
        let distinct: BTreeSet<&String> = seats.iter().copied().collect();
        assert_eq!((guests.len(), distinct.len()), (online_orders + COUNTER_ORDERS, seats.len()));
        assert!(tally.seats.len() == 500 && tally.seats.iter().all(|seat| distinct.contains(seat)));

        let report = client.call(&endpoints::GET_REPORT, showtime).token(token).await?;
        assert_eq!(report.categories.iter().map(|it| it.sold as usize).sum::<usize>(), seats.len());
        let counter = client.call(&endpoints::GET_SALES_BREAKDOWN, showtime).token(token).await?.counter;
        assert_eq!((counter.quantity, counter.revenue.amount), (500, tally.cash + tally.terminal));
        Ok(())
    }

    /// The reports, the ledger, the receipts and the cash-up have the same sums.
    async fn check_money(&self, tally: &Tally) -> Result<(), Error> {
        let Self { client, token, showtime } = self;
        let net = client.call(&endpoints::GET_REPORT, showtime).token(token).await?.totals.net.amount;
        let days = client.call(&endpoints::GET_SALES, showtime).token(token).await?.days;
        let by_day: i64 = days.iter().map(|day| day.net.amount).sum();
        let sales = client.call(&endpoints::GET_SALES_BREAKDOWN, showtime).token(token).await?;
        let by_type: i64 = sales.ticket_types.iter().map(|it| it.sales.revenue.amount).sum();
        let by_rate: i64 = sales.taxes.iter().map(|it| it.gross.amount).sum();
        assert_eq!([by_day, by_type, by_rate], [net; 3]);

        let from = "2020-01-01";
        let mut lines = client.call(&endpoints::GET_LEDGER, ()).query("from", from).token(token).await?.items;
        lines.retain(|line| line.showtime_id == *showtime);
        let booked = |payment_method: &str| {
            lines.iter().filter(|it| it.way == payment_method).map(|it| it.amount.amount).sum::<i64>()
        };
        assert_eq!([booked("cash"), booked("card terminal")], [tally.cash, tally.terminal]);
        assert_eq!(lines.iter().map(|line| line.amount.amount).sum::<i64>(), net);

        let mut receipts = client.call(&endpoints::LIST_RECEIPTS, ()).query("from", from).token(token).await?.items;
        receipts.retain(|receipt| receipt.showtime_id == *showtime);
        assert_eq!(receipts.iter().map(|receipt| receipt.gross.amount).sum::<i64>(), net);
        let sequence = |number: &str| number.rsplit('-').next()?.parse::<usize>().ok();
        let numbers: BTreeSet<usize> = receipts.iter().filter_map(|receipt| sequence(&receipt.number)).collect();
        assert!(numbers.into_iter().eq(1..=receipts.len()), "the receipt numbers have no gap");

        let today = client.call(&endpoints::GET_CASH_UP, ()).token(token).await?;
        let mut entries = today.items;
        if today.day != tally.first_day {
            let first_day =
                client.call(&endpoints::GET_CASH_UP, ()).query("day", &tally.first_day).token(token).await?;
            entries.extend(first_day.items);
        }
        entries.retain(|entry| entry.showtime_id == *showtime);
        let taken =
            |method: &str| entries.iter().filter(|it| it.method == method).map(|it| it.amount.amount).sum::<i64>();
        assert_eq!([taken("cash"), taken("terminal")], [tally.cash, tally.terminal]);
        assert_eq!(entries.into_iter().map(|entry| entry.order_id).collect::<BTreeSet<_>>(), tally.orders);
        Ok(())
    }
}
