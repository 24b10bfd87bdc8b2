//! API handlers for statistics, sales reports and guest lists, as JSON or spreadsheets.

use super::pagination::Page;
use crate::cache::Showtime;
use crate::common::error::out_of_bounds;
use crate::common::spreadsheet::{ExportFormat, Table, export_text};
use crate::common::time_zones;
use crate::http::cache_control;
use crate::http::extract::{Id, Query};
use crate::http::language::ReaderLanguage;
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, Reply, json};
use crate::services::{Amounts, AppState, COMPARED_MAX, DemandReport, Period, ShowtimeBreakdown, ShowtimeGuestList};
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, header};
use std::sync::Arc;
use vestibule_api::bodies::reports::{
    CategoryReport, FiguresBody, FiguresList, FiguresStep, GuestList, GuestOfShow, LetInReport, LineReport, MoneyOfDay,
    PlacesInArea, ReturnedBody, SaleReport, SalesBody, SoldAfter, SoldBody, SoldWithin, TotalsBody,
};
use vestibule_api::bodies::sales_breakdown::SalesBreakdownBody;
use vestibule_api::money::MoneyBody;
use vestibule_api::time::Time;
use vestibule_engine::{Demand, QueueReport, ShowtimeId, plain};
use vestibule_web::Language;

/// The maximum length of an event title in a file name, in characters.
const TITLE_LEN_MAX: usize = 60;

pub(super) async fn sale_report(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<SaleReport> {
    // A room's run has totals for its dashboard, but no report.
    app.ctx.get_own_showtime(caller, id).await?;
    let ((report, amounts), calls) = futures::try_join!(
        app.back_office.get_showtime_totals(caller, id),
        app.back_office.get_queue_call_history(id)
    )?;
    let now = app.ctx.clock.now();
    let let_in = calls.map(|calls| LetInReport {
        last_minute: calls.in_last_minute(now),
        since: Time::from(calls.since),
        step_seconds: calls.step.0 / 1_000,
        counts: calls.counts,
    });
    let categories = report.categories.iter().zip(&report.revenue).map(|(counts, &revenue)| CategoryReport {
        category: counts.name.clone(),
        price: counts.price.into(),
        available: counts.available,
        held: counts.held,
        sold: counts.sold,
        blocked: counts.blocked,
        revenue: revenue.into(),
    });
    let QueueReport { joined, called, claimed, done, left, missed, expired } = report.queue;
    let body = SaleReport {
        showtime_id: id.into(),
        categories: categories.collect(),
        orders: report.orders.iter().map(|(state, &count)| (state.as_str().to_owned(), count)).collect(),
        captured: report.captured.into(),
        refund_due: report.refund_due.into(),
        refunded: report.refunded.into(),
        totals: TotalsBody {
            gross: amounts.gross.into(),
            refunded: amounts.refunded.into(),
            refund_due: amounts.refund_due.into(),
            unallocated: amounts.unallocated.into(),
            written_off: amounts.written_off.into(),
            net: amounts.net.into(),
            chargebacks: amounts.withdrawn.into(),
        },
        holds: report.holds,
        let_in,
        queue: LineReport { joined, called, claimed, done, left, missed, expired },
    };
    json(StatusCode::OK, &body)
}

pub(super) async fn demand(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
    query: Query,
) -> ApiResult<FiguresBody> {
    let kind = parse_format(&query)?;
    let found = app.back_office.get_demand_report(caller, id).await?;
    let Some(kind) = kind else { return json(StatusCode::OK, &stats_body(&found)) };
    let name = export_file_name(&app, "figures", language, &found.showtime).await;
    export_response(&app, move || DemandReport::table(&[found], language), kind, &name).await.map(Reply::encoded)
}

/// Compares the statistics of several showtimes.
pub(super) async fn compare(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
    query: Query,
) -> ApiResult<FiguresList> {
    let kind = parse_format(&query)?;
    let organisation = caller.organiser()?.organisation()?;
    let mut upcoming_count = 0;
    let mut ids: Vec<ShowtimeId> = match query.text("showtimeIds") {
        Some(ids) => ids.split(',').map(|id| id.trim().parse()).collect::<Result<_, _>>().map_err(|_| {
            Problem::malformed("showtimeIds: expected comma-separated showtime ids").with("field", "showtimeIds")
        })?,
        None => {
            let mut dates = app.ctx.calendar(organisation, Period::Current(app.ctx.clock.now())).await?;
            upcoming_count = dates.len();
            dates.truncate(COMPARED_MAX);
            let mut upcoming = app.ctx.performances_on(&dates).await?;
            upcoming.sort_by_key(|it| (it.record.starts_at, it.record.showtime));
            upcoming.iter().take(COMPARED_MAX).map(|it| it.record.showtime).collect()
        }
    };
    if kind.is_some() && upcoming_count > COMPARED_MAX {
        let reason =
            format!("a file compares at most {COMPARED_MAX} of the {upcoming_count} upcoming showtimes: name them");
        return Err(out_of_bounds("showtimeIds", reason).into());
    }
    for id in ids.iter_mut().take(COMPARED_MAX) {
        *id = app.ctx.forwards.resolve(*id).await;
    }
    let found = app.back_office.compare_demand(caller, ids).await?;
    let Some(kind) = kind else {
        return json(StatusCode::OK, &FiguresList { items: found.iter().map(stats_body).collect() });
    };
    let name = slug(&format!(
        "{} {}",
        export_text("figures", "file", language),
        time_zones::day(app.ctx.clock.now(), &time_zones::named(None))
    ));
    export_response(&app, move || DemandReport::table(&found, language), kind, &name).await.map(Reply::encoded)
}

fn gross_returned_net(amounts: Amounts) -> [MoneyBody; 3] {
    [amounts.gross, amounts.returned(), amounts.net].map(MoneyBody::from)
}

fn stats_body(found: &DemandReport) -> FiguresBody {
    let demand = &found.demand;
    let steps = found.steps().into_iter().map(|step| FiguresStep {
        step: step.name.to_owned(),
        reached: step.reached,
        still: step.stage.still,
        gave_up: step.stage.gave_up,
    });
    let within = Demand::SPANS.into_iter().zip(demand.sold_within);
    let after = Demand::PERCENTS.into_iter().zip(found.sold_after_secs());
    let [gross, returned, net] = gross_returned_net(found.amounts);
    FiguresBody {
        showtime_id: found.showtime.id().into(),
        title: found.cached_event.event.details.title.clone(),
        starts_at: Time::from(found.showtime.starts_at()),
        steps: steps.collect(),
        paid_outside_queue: found.paid_without_queue(),
        for_sale: demand.for_sale,
        sold: demand.sold,
        opened_at: demand.opened_at.map(Time::from),
        sold_within: within.map(|(span, quantity)| SoldWithin { seconds: span.0 / 1_000, quantity }).collect(),
        sold_after: after.map(|(percent, seconds)| SoldAfter { percent, seconds }).collect(),
        gross,
        returned,
        net,
    }
}

/// By day, channel and category.
pub(super) async fn sales(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
    query: Query,
) -> ApiResult<SalesBody> {
    let kind = parse_format(&query)?;
    let movements = app.back_office.get_revenue_report(caller, id).await?;
    if let Some(kind) = kind {
        let name = export_file_name(&app, "sales", language, &movements.showtime).await;
        return export_response(&app, move || movements.table(language), kind, &name).await.map(Reply::encoded);
    }
    let days = movements.totals_by(|movement| movement.day).into_iter().map(|(day, sums)| {
        let amounts = movements.amounts(sums);
        let [gross, returned, net] = gross_returned_net(amounts);
        MoneyOfDay {
            day: day.to_string(),
            gross,
            returned,
            net,
            refunded: amounts.refunded.into(),
            chargebacks: amounts.withdrawn.into(),
            shortfall: amounts.shortfall.into(),
        }
    });
    let days = days.collect();
    let sales = app.back_office.get_sales_report(caller, id).await?;
    let categories = &sales.showtime.layout.map.categories;
    let items = sales.sold.iter().map(|sold| SoldBody {
        day: sold.day.to_string(),
        channel: sold.channel.clone(),
        category: categories.get(sold.category).map(|category| category.name.clone()),
        quantity: sold.quantity,
        revenue: sold.revenue.into(),
    });
    let returned = sales.returned.iter().map(|returned| ReturnedBody {
        day: returned.day.to_string(),
        channel: returned.channel.clone(),
        amount: returned.amount.into(),
    });
    let mut page = Page::of(&query);
    let mut body = SalesBody { items: items.collect(), returned: returned.collect(), days, next_cursor: None };
    page.select(&mut body.items, |sold| format!("{} {:?} {:?}", sold.day, sold.channel, sold.category));
    page.respond(&body)
}

pub(super) async fn sales_breakdown(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<SalesBreakdownBody> {
    let ShowtimeBreakdown { showtime, sales, pricing } = app.back_office.get_sales_breakdown(caller, id).await?;
    json(StatusCode::OK, &SalesBreakdownBody::new(&sales, &pricing.types, &showtime.layout.map, showtime.info.currency))
}

/// The guests, by last name.
pub(super) async fn guests(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
    query: Query,
) -> ApiResult<GuestList> {
    let kind = parse_format(&query)?;
    let includes_blocks = query.parsed("includeBlocks")?.unwrap_or(false);
    if includes_blocks && kind.is_none() {
        return Err(Problem::malformed("includeBlocks needs format=csv or format=xlsx").with("field", "includeBlocks"));
    }
    let guests = app.back_office.get_guest_list(caller, id).await?;
    if let Some(kind) = kind {
        let name = export_file_name(&app, "guests", language, &guests.showtime).await;
        let blocks = if includes_blocks { app.inventory.list_seat_blocks(caller, id).await?.1 } else { Vec::new() };
        return export_response(&app, move || guests.table(blocks, language), kind, &name).await.map(Reply::encoded);
    }
    app.ctx.file_pool.run(move || guest_list_response(&guests, Page::of(&query))).await?
}

fn guest_list_response(guests: &ShowtimeGuestList, mut page: Page) -> ApiResult<GuestList> {
    let layout = &guests.showtime.layout;
    // The page is selected first, so that only its guests are copied.
    let mut selected: Vec<_> = guests.list.iter().collect();
    page.select(&mut selected, |guest| format!("{} {}", guest.order, guest.email));
    let items = selected.into_iter().map(|guest| {
        let areas =
            guest.places.areas.iter().filter_map(|&(area, quantity)| {
                Some(PlacesInArea { area: layout.map.area(area)?.name.clone(), quantity })
            });
        GuestOfShow {
            order_id: guest.order.into(),
            name: guest.name.clone(),
            email: guest.email.clone(),
            seats: layout.labels(&guest.places.seats).into_iter().map(Into::into).collect(),
            areas: areas.collect(),
        }
    });
    page.respond(&GuestList { items: items.collect(), complete: true, next_cursor: None })
}

/// Parses the requested export format, such as `?format=csv`. `None` means JSON.
pub(crate) fn parse_format(query: &Query) -> Result<Option<ExportFormat>, Problem> {
    match query.text("format") {
        None | Some("json") => Ok(None),
        Some("csv") => Ok(Some(ExportFormat::Csv)),
        Some("xlsx") => Ok(Some(ExportFormat::Xlsx)),
        Some(_) => Err(Problem::malformed("format: expected json, csv or xlsx").with("field", "format")),
    }
}

/// The name of a file about a showtime, such as `sales-hamlet-2026-12-24-1930`.
async fn export_file_name(app: &AppState, export: &str, language: Language, showtime: &Showtime) -> String {
    let what = export_text(export, "file", language);
    let info = &showtime.info;
    let named = app.ctx.cached_event(info.event).await.ok().and_then(|cached| {
        let at = time_zones::local(showtime.starts_at(), &time_zones::named(cached.zone(info.venue)))?;
        let title: String = cached.event.details.title.chars().take(TITLE_LEN_MAX).collect();
        Some(format!("{title} {} {:02}{:02}", at.date(), at.hour(), at.minute()))
    });
    slug(&format!("{what} {}", named.unwrap_or_else(|| showtime.id().to_string())))
}

/// Reduces text to lower-case ASCII letters, digits and dashes, which are safe in headers and file names.
pub(crate) fn slug(text: &str) -> String {
    let text = plain(text);
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-")
}

/// Renders an export. This can take a second, so it uses a different pool from token signing, which buyers wait for.
pub(crate) async fn export_response(
    app: &AppState,
    table: impl FnOnce() -> Table + Send + 'static,
    kind: ExportFormat,
    name: &str,
) -> Result<Response, Problem> {
    let now = app.ctx.clock.now();
    let bytes = app.ctx.file_pool.run(move || table().write(kind, now)).await??;
    let name = format!("attachment; filename=\"{name}.{}\"", kind.as_str());
    let headers = [
        (header::CONTENT_TYPE, HeaderValue::from_static(kind.content_type())),
        (header::CONTENT_DISPOSITION, HeaderValue::from_str(&name).map_err(Problem::internal)?),
        (header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff")),
        (header::CACHE_CONTROL, HeaderValue::from_static(cache_control::PRIVATE)),
    ];
    Ok((headers, bytes).into_response())
}
