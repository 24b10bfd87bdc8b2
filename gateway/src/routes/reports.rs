//! Figures, sales and guests, as JSON and as files for a spreadsheet.

use crate::desk::{Desk, Guests};
use crate::ground::spreadsheet::{Kind, Table};
use crate::http::answers::json;
use crate::http::extract::{Id, Query};
use crate::http::language::ReaderLanguage;
use crate::http::problem::Problem;
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, header};
use std::sync::Arc;
use vestibule_api::bodies::reports::{
    CategoryReport, GuestList, GuestOfShow, LetInReport, LineReport, MoneyOfDay, PlacesInArea, ReturnedBody,
    SaleReport, SalesBody, SoldBody,
};
use vestibule_api::money::MoneyBody;
use vestibule_api::time::Time;
use vestibule_engine::{QueueReport, ShowtimeId};

/// `GET /showtimes/{id}/report`
pub(super) async fn figures(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> Result<Response, Problem> {
    let (report, calls) = futures::try_join!(desk.see_report(caller, id), desk.see_calls(id))?;
    let now = desk.clock.now();
    let let_in = calls.map(|calls| LetInReport {
        last_minute: calls.in_last_minute(now),
        since: Time(calls.since),
        step_seconds: calls.step.0 / 1_000,
        counts: calls.counts,
    });
    let categories = report.categories.iter().zip(&report.revenue).map(|(counts, &revenue)| CategoryReport {
        category: &counts.name,
        price: counts.price.into(),
        available: counts.available,
        held: counts.held,
        sold: counts.sold,
        blocked: counts.blocked,
        revenue: revenue.into(),
    });
    let QueueReport { joined, called, claimed, done, left, missed, expired } = report.queue;
    let body = SaleReport {
        showtime_id: id.to_string(),
        categories: categories.collect(),
        orders: report.orders.iter().map(|(state, &count)| (state.as_str(), count)).collect(),
        captured: report.captured.into(),
        refund_due: report.refund_due.into(),
        refunded: report.refunded.into(),
        holds: report.holds,
        let_in,
        queue: LineReport { joined, called, claimed, done, left, missed, expired },
    };
    json(StatusCode::OK, &body)
}

/// `GET /showtimes/{id}/sales`: by day, channel and category.
pub(super) async fn sales(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
    query: Query,
) -> Result<Response, Problem> {
    let kind = kind(&query)?;
    let movements = desk.see_movements(caller, id).await?;
    if let Some(kind) = kind {
        return file(&desk, move || movements.table(language), kind, "sales", id).await;
    }
    let days = movements.by(|movement| movement.day).into_iter().map(|(day, sums)| {
        let [gross, returned, net] = movements.money(sums).map(MoneyBody::from);
        MoneyOfDay { day: day.to_string(), gross, returned, net }
    });
    let days = days.collect();
    let sales = desk.see_sales(caller, id).await?;
    let categories = &sales.showtime.layout.map.categories;
    let items = sales.sold.iter().map(|sold| SoldBody {
        day: sold.day.to_string(),
        channel: sold.channel.as_deref(),
        category: categories.get(sold.category).map(|category| category.name.as_str()),
        quantity: sold.quantity,
        revenue: sold.revenue.into(),
    });
    let returned = sales.returned.iter().map(|returned| ReturnedBody {
        day: returned.day.to_string(),
        channel: returned.channel.as_deref(),
        amount: returned.amount.into(),
    });
    json(StatusCode::OK, &SalesBody { items: items.collect(), returned: returned.collect(), days })
}

/// `GET /showtimes/{id}/guests`: the guests, by name.
pub(super) async fn guests(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
    query: Query,
) -> Result<Response, Problem> {
    let kind = kind(&query)?;
    let guests = desk.see_guests(caller, id).await?;
    if let Some(kind) = kind {
        return file(&desk, move || guests.table(language), kind, "guests", id).await;
    }
    desk.file_work.run(move || list(&guests)).await?
}

fn list(guests: &Guests) -> Result<Response, Problem> {
    let layout = &guests.showtime.layout;
    let items = guests.list.iter().map(|guest| {
        let areas = guest
            .places
            .areas
            .iter()
            .filter_map(|&(area, quantity)| Some(PlacesInArea { area: &layout.map.area(area)?.name, quantity }));
        GuestOfShow {
            order_id: guest.order.to_string(),
            name: guest.name.as_deref(),
            email: &guest.email,
            seats: layout.labels(&guest.places.seats),
            areas: areas.collect(),
        }
    });
    json(StatusCode::OK, &GuestList { items: items.collect(), complete: guests.is_whole })
}

/// The format of the file that is wanted, such as `?format=csv`. `None` for JSON.
fn kind(query: &Query) -> Result<Option<Kind>, Problem> {
    match query.text("format") {
        None | Some("json") => Ok(None),
        Some("csv") => Ok(Some(Kind::Csv)),
        Some("xlsx") => Ok(Some(Kind::Xlsx)),
        Some(_) => Err(Problem::malformed("format: json, csv or xlsx").with("field", "format")),
    }
}

/// Writes a file. It may take a second, so it does not run where tokens are signed: buyers wait for those.
async fn file(
    desk: &Desk,
    table: impl FnOnce() -> Table + Send + 'static,
    kind: Kind,
    name: &str,
    id: ShowtimeId,
) -> Result<Response, Problem> {
    let now = desk.clock.now();
    let bytes = desk.file_work.run(move || table().write(kind, now)).await??;
    let name = format!("attachment; filename=\"{name}-{id}.{}\"", kind.as_str());
    let headers = [
        (header::CONTENT_TYPE, HeaderValue::from_static(kind.content_type())),
        (header::CONTENT_DISPOSITION, HeaderValue::from_str(&name).map_err(Problem::internal)?),
        (header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff")),
        (header::CACHE_CONTROL, HeaderValue::from_static("no-store")),
    ];
    Ok((headers, bytes).into_response())
}
