//! A whole tour on three nodes and two gateways, with continuous backup.
//!
//! Most entrants join through the nodes' interface (`direct`), and the others through the pages (`page_buyer`). After the draw,
//! all dates sell out, while `faults` stops nodes. Then every place is checked, and the backup is replayed (`backup`).

mod backup;
mod chances;
mod direct;
mod faults;
mod page_buyer;
mod prediction;
mod sale;
mod timeline;

use super::browser::Entrant;
use super::site::{Organiser, Site};
use super::status_cache::StatusCache;
use super::{PAUSE, arrive, costs, draw_delays, start_gateways};
use crate::crowd::HEADING;
use crate::processes::{Nodes, capture_output};
use backup::Shipper;
use chances::Calibration;
use clap::Args;
use direct::DirectEntrants;
use prediction::Prediction;
use sale::Sale;
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::Duration;
use timeline::Timeline;
use tokio::time::{Instant, sleep_until};
use vestibule_engine::{QueueReport, ShowtimeId};

const STEPS: [&str; 11] = [
    "landing page",
    "join",
    "waiting page",
    "called page",
    "claim",
    "dates page",
    "seats",
    "hold",
    "order",
    "pay",
    "last page",
];

#[derive(Debug, Clone, Copy, Args)]
pub(crate) struct Sizes {
    /// Entrants who join through the pages.
    #[arg(long, default_value_t = 1_000_000)]
    people: usize,
    /// Entrants who join before them, through the nodes' interface.
    #[arg(long, default_value_t = 13_000_000)]
    direct: u32,
    /// Browsers that keep an HTTP/2 stream open. The others poll nginx.
    #[arg(long, default_value_t = 100_000)]
    streams: usize,
    /// The most polls that go to nginx. Further browsers share its latest answer.
    #[arg(long, default_value_t = 4_000)]
    polls_per_second: u32,
    /// Seconds within which the browsers arrive.
    #[arg(long, default_value_t = 420)]
    arrival_seconds: u64,
    /// Dates at the opening. One more is added during the sale.
    #[arg(long, default_value_t = 6)]
    dates: usize,
    /// Seats of each date, in whole thousands.
    #[arg(long, default_value_t = 60_000)]
    seats: usize,
    /// The admission rate.
    #[arg(long, default_value_t = 20_000)]
    calls_per_minute: usize,
    /// Minutes between full backups.
    #[arg(long, default_value_t = 10)]
    full_every_minutes: u32,
    /// The memory limit of each node.
    #[arg(long, default_value_t = 6_144)]
    memory_mib: u32,
}

impl Sizes {
    const fn all_seats(&self) -> usize {
        (self.dates + 1) * self.seats
    }
}

pub(crate) async fn run(args: &Sizes) {
    let mut nodes = Nodes::named(vec![format!("--memory-mib={}", args.memory_mib)]);
    let gateways = start_gateways(&nodes, args.streams).await;
    let organiser = Organiser::new(&nodes, &gateways[0], args.seats).await;
    let admission = json!({"ratePerMinute": args.calls_per_minute, "maxActive": args.calls_per_minute});
    let (round, dates) = organiser.create_tour(args.dates, &admission).await;
    let idle_site = Site::new(&gateways, round, Instant::now(), 0).with_dates(&dates);
    let bare_micros = costs::bare_request(&Arc::new(idle_site)).await;
    let mut shipper = Shipper::start(&nodes, args.full_every_minutes);
    let sale = Arc::new(Sale::new(round, args.all_seats()));
    let timeline = Timeline::start(&nodes, &gateways, &shipper, &sale);
    timeline.write(&format!("{args:?}"));
    let prediction = Prediction::new(&nodes, args, bare_micros);
    timeline.write(&prediction.to_string());

    let direct = Arc::new(DirectEntrants::join(&nodes, &sale, args.direct).await);
    timeline.mark("browsers arrive");
    let at_arrival = timeline.usage();
    let arrival = Duration::from_secs(args.arrival_seconds);
    organiser.schedule_draw(round, arrival + PAUSE).await;
    let mut site = Site::new(&gateways, round, Instant::now() + arrival + PAUSE, args.streams).with_dates(&dates);
    site.status_cache = Some(StatusCache::start(nodes.beside(), &gateways, args.polls_per_second).await);
    site.joined = sale.joined.clone();
    let site = Arc::new(site);
    let browsers = tokio::spawn(visit_pages(site.clone(), sale.clone(), args.people, arrival));

    sleep_until(site.opens_at).await;
    timeline.mark("draw");
    let at_draw = timeline.usage();
    let add_date = async {
        sale.wait_until_sold(args.all_seats() / 2).await;
        let date = organiser.add_date(round, args.dates).await;
        timeline.mark("date added");
        date
    };
    let sell = async {
        let shuffle = direct.clone().buy_when_called(&site).await;
        timeline.mark("sold out");
        shuffle
    };
    let measure = Calibration::measure(&organiser, &sale);
    let (shuffle, added, calibration, ()) =
        tokio::join!(sell, add_date, measure, faults::run(&mut nodes, &sale, &timeline));
    let at_end_of_sale = timeline.usage();
    sale.end();
    let entrants = browsers.await.expect("every browser succeeds");
    timeline.mark("last pages loaded");
    let at_last_page = timeline.usage();
    write_latencies(&timeline, &site, &entrants);

    // The nodes' work during the sale is shared by all buyers.
    let for_direct = (at_end_of_sale.node_seconds - at_draw.node_seconds) * prediction.direct_share;
    let seconds = at_last_page.seconds() - at_arrival.seconds() - for_direct;
    timeline.write(&prediction.compare(seconds, &timeline.usage()));
    timeline.write(&verify_draw(&nodes, &organiser, &sale).await);
    let dates = [dates, vec![added]].concat();
    timeline.write(&check_books(&organiser, &sale, &dates, &direct.queue_report().await, args).await);
    timeline.write(&calibration.check());
    direct.check_places(&shuffle).await;
    timeline.write(&format!("All {} direct entrants have the place that the draw gave them.", args.direct));

    let lapses = shipper.catch_up(&nodes).await;
    timeline.write(&format!("The nodes gave up on the shipper {lapses} times."));
    timeline.finish();
    drop(shipper);
    drop((gateways, site));
    (1..=nodes.pids().len()).for_each(|id| nodes.kill(id));
    timeline.write(&backup::check_replay(&nodes, &sale).await);
}

async fn visit_pages(site: Arc<Site>, sale: Arc<Sale>, people: usize, within: Duration) -> Vec<Entrant> {
    arrive(&site, people, within, |browser, due| page_buyer::visit(browser, due, sale.clone())).await
}

fn write_latencies(timeline: &Timeline, site: &Site, entrants: &[Entrant]) {
    timeline.write(&format!("{:>14} {HEADING}", "step"));
    for step in STEPS {
        timeline.write(&format!("{step:>14} {}", site.crowd.table_row(step)));
    }
    if let Some(cache) = &site.status_cache {
        timeline.write(&format!("{:>14} {}", "nginx", cache.crowd.table_row("status")));
    }
    timeline.write(&draw_delays(entrants));
}

/// Runs `draw verify` on the published draw, with the receipt of one browser.
async fn verify_draw(nodes: &Nodes, organiser: &Organiser, sale: &Sale) -> String {
    let draw = organiser.call("GET", &format!("/showtimes/{}/queue/draw", sale.round), Value::Null).await;
    let [draw_file, receipt_file] = ["draw.json", "receipt.json"].map(|name| nodes.beside().join(name));
    std::fs::write(&draw_file, draw.to_string()).expect("a file");
    std::fs::write(&receipt_file, sale.receipt.get().expect("a browser has saved its receipt")).expect("a file");
    capture_output(nodes.command().args(["draw", "verify"]).arg(draw_file).arg("--receipt").arg(receipt_file))
}

/// Compares the organiser's reports with what the buyers were told.
async fn check_books(
    organiser: &Organiser,
    sale: &Sale,
    dates: &[ShowtimeId],
    queue: &QueueReport,
    args: &Sizes,
) -> String {
    let purchases = sale.purchases();
    for &date in dates {
        let report = organiser.call("GET", &format!("/showtimes/{date}/report"), Value::Null).await;
        let amounts: Vec<_> = purchases.iter().filter(|it| it.date == date).map(|it| it.amount).collect();
        let sold = report["categories"].as_array().into_iter().flatten().filter_map(|it| it["sold"].as_u64());
        assert_eq!(sold.sum::<u64>(), args.seats as u64, "{report}");
        assert_eq!(report["orders"]["completed"], amounts.len(), "{report}");
        assert_eq!(report["captured"]["amount"], amounts.iter().sum::<i64>(), "{report}");
        assert_eq!(report["refundDue"]["amount"], 0, "{report}");
    }
    assert_eq!(queue.joined, args.people as u64 + u64::from(args.direct));
    assert_eq!((queue.missed, queue.expired), (0, 0), "no turn has run out: {queue:?}");
    format!("The reports of {} dates agree with {} orders. {queue:?}", dates.len(), purchases.len())
}
