//! Order search for the box office, and bulk refunds.

use super::order_export::export_orders;
use super::order_transactions::order_status_view;
use super::refund_confirmation::{empty_row, refund_row, render_refund_confirmation};
use crate::cache::CachedEvent;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::pager::Pager;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::load_event;
use crate::pages::shared::view_models::order_number;
use crate::pages::shared::view_models::{current_total, moment, money, show, show_of_record};
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::routes::parse_format;
use crate::services::{
    AppState, OrderListFilter, OrderSort, OrderWithShowtime, Period, RefundSelection, format_places,
};
use crate::tokens::Caller;
use axum::response::Response;
use futures::stream::{self, StreamExt, TryStreamExt};
use http::StatusCode;
use jiff::civil::Date;
use std::collections::BTreeSet;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::convert::orders::contact_email;
use vestibule_api::convert::words::order_state;
use vestibule_engine::{OrderId, OrderLines};
use vestibule_web::views::{
    FoundOrder, FoundOrders, OrderSelection, OrderStatusView, Outcome, PerformanceChoice, PerformanceChoices, Search,
};

/// The number of orders on a page.
const PAGE_LEN: usize = 50;
/// How many upcoming dates the filter offers. A page of its own lists all performances.
const CHOICES_MAX: usize = 50;
/// Maximum number of orders that the list counts and sorts.
const LISTED_MAX: usize = 10_000;
/// Maximum number of orders in one bulk refund.
const TICKED_MAX: usize = 500;
/// How many refunds run at the same time.
const CONCURRENCY: usize = 4;

/// The fields of the filter form, as they were typed.
struct Filters {
    search: Search,
    from: String,
    to: String,
    sort: String,
}

impl Filters {
    fn read(typed: impl Fn(&str) -> String) -> Self {
        let search = Search { q: typed("q"), showtime: typed("showtime"), state: typed("state") };
        Self { search, from: typed("from"), to: typed("to"), sort: typed("sort") }
    }

    /// A date that cannot be read gives an empty range of days.
    fn parse(&self) -> OrderListFilter {
        let day = |text: &str, open: Date| if text.is_empty() { Some(open) } else { text.parse().ok() };
        let (from, to) = day(&self.from, Date::MIN).zip(day(&self.to, Date::MAX)).unwrap_or((Date::MAX, Date::MIN));
        OrderListFilter {
            text: self.search.q.clone(),
            showtime: self.search.showtime.parse().ok(),
            state: order_state(&self.search.state),
            has_old_codes: self.search.state == "oldCodes",
            days: from..=to,
            sort: match self.sort.as_str() {
                "oldest" => OrderSort::Oldest,
                "highest" => OrderSort::HighestTotal,
                "lowest" => OrderSort::LowestTotal,
                _ => OrderSort::Newest,
            },
        }
    }

    /// The URL of the page that starts after `cursor`.
    fn path(&self, cursor: &str) -> String {
        let Self { search: Search { q, showtime, state }, from, to, sort } = self;
        let pairs = [("q", q), ("showtime", showtime), ("state", state), ("from", from), ("to", to), ("sort", sort)];
        let pairs = pairs.into_iter().map(|(name, value)| (name, value.as_str())).chain([("cursor", cursor)]);
        let pairs = pairs.filter(|(_, value)| !value.is_empty());
        let query = form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish();
        if query.is_empty() { "/organiser/orders".to_owned() } else { format!("/organiser/orders?{query}") }
    }
}

/// The pagination cursor, selection and refund results to show with the search results.
#[derive(Default)]
struct Extras {
    cursor: String,
    /// The orders selected on this page and earlier ones.
    ticked: Vec<OrderId>,
    /// Whether to also select all orders on this page.
    ticks_all: bool,
    outcomes: Vec<Outcome>,
    refused: Option<Problem>,
}

/// `GET /organiser/orders`: the page, with `format` a file of all matching orders, or with `choose` the list of performances.
pub(crate) async fn list(caller: Caller, visit: Visit, query: Query) -> Result<Response, Problem> {
    let typed = |name: &str| query.text(name).unwrap_or_default().to_owned();
    let filters = Filters::read(typed);
    if query.text("choose").is_some() {
        return choose_performance(caller, visit, filters).await;
    }
    let cursor = typed("cursor");
    match parse_format(&query)? {
        Some(format) => export_orders(caller, &visit.app, &filters.parse(), format, visit.language).await,
        None => render_page(caller, visit, filters, Extras { cursor, ..Extras::default() }).await,
    }
}

async fn choose_performance(caller: Caller, visit: Visit, mut filters: Filters) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let organisation = caller.organiser()?.organisation()?;
    let dates = with_retry(|| app.ctx.calendar(organisation, Period::All)).await?;
    let page = Pager::of(&visit.path).or_start_near(&dates, app.ctx.clock.now()).by_calendar(&dates);
    let mut choices = Vec::new();
    for it in with_retry(|| app.ctx.performances_on(page.items)).await? {
        filters.search.showtime = it.record.showtime.to_string();
        choices.push(PerformanceChoice { show: show_of_record(&it.record, &it.event), path: filters.path("") });
    }
    filters.search.showtime.clear();
    let view = PerformanceChoices { choices, all_path: filters.path(""), pager: page.pager };
    let settings = FrameSettings { heading: app.ctx.organisation_name(organisation).await, ..FrameSettings::default() };
    visit.render(StatusCode::OK, view, settings).await
}

/// `POST /organiser/orders/refunds`: asks for confirmation, then refunds each order separately and reports each result.
/// The buttons to select all, clear and show more submit the same form, which preserves the selection.
pub(crate) async fn refund_all(caller: Caller, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let typed = |name: &str| form.text(name).to_owned();
    let filters = Filters::read(typed);
    let reason = typed("reason");
    let mut orders: Vec<OrderId> = form.all("order").iter().filter_map(|id| id.parse().ok()).collect();
    let mut seen = BTreeSet::new();
    orders.retain(|id| seen.insert(*id));
    if orders.len() > TICKED_MAX {
        return Err(Problem::malformed(format!(
            "too many orders selected: at most {TICKED_MAX} can be refunded at once"
        )));
    }
    if form.has("more") || form.has("tick") {
        let cursor = typed(if form.has("more") { "more" } else { "cursor" });
        let ticked = if form.text("tick") == "none" { Vec::new() } else { orders };
        let ticks_all = form.text("tick") == "all";
        visit.path = filters.path(&cursor);
        return render_page(caller, visit, filters, Extras { cursor, ticked, ticks_all, ..Extras::default() }).await;
    }
    let app = &app;
    let form = &form;
    let reason = &reason;
    if orders.is_empty() {
        visit.path = "/organiser/orders".to_owned();
        let refused = Problem::new(Code::NothingChosen, "no orders were selected");
        return render_page(caller, visit, filters, Extras { refused: Some(refused), ..Extras::default() }).await;
    }
    if form.text("sure").is_empty() {
        let rows = stream::iter(orders).map(async |id| {
            let plan = || app.payments.preview_refund(caller, id, &[RefundSelection::Whole], false, reason);
            match with_retry(plan).await {
                Ok(plan) => Ok(refund_row(app, caller, plan).await),
                Err(problem) if problem.code().is_server_error() => Err(problem),
                Err(_) => Ok(empty_row(app, &with_retry(|| app.ctx.get_organisation_order(caller, id)).await?.0).await),
            }
        });
        let rows = rows.buffered(CONCURRENCY).try_collect().await?;
        return render_refund_confirmation(caller, visit, form, rows, filters.path("")).await;
    }
    let outcomes = stream::iter(orders).map(async |id| {
        let key = form.key.step(&id.to_string());
        let refund = || app.payments.refund_order(caller, id, RefundSelection::Whole, false, reason.clone(), &key);
        let problem = with_retry(refund).await.err();
        Outcome {
            order: id.to_string(),
            number: order_number(id),
            problem: problem.map(|problem| problem.code().to_string()),
        }
    });
    let outcomes = outcomes.buffered(CONCURRENCY).collect().await;
    visit.path = "/organiser/orders".to_owned();
    render_page(caller, visit, filters, Extras { outcomes, ..Extras::default() }).await
}

async fn render_page(
    caller: Caller,
    visit: Visit,
    filters: Filters,
    Extras { cursor, ticked, ticks_all, outcomes, refused }: Extras,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let organisation = caller.organiser()?.organisation()?;
    let wanted = filters.parse();
    let mut dates = with_retry(|| app.ctx.calendar(organisation, Period::Current(app.ctx.clock.now()))).await?;
    dates.truncate(CHOICES_MAX);
    let coming = with_retry(|| app.ctx.performances_on(&dates)).await?;
    let found = with_retry(|| app.back_office.list_orders(caller, &wanted, LISTED_MAX)).await?;
    let (orders, next) = found.page(&cursor, PAGE_LEN);
    let mut shows: Vec<_> = coming.iter().map(|it| show_of_record(&it.record, &it.event)).collect();
    // Any other showtime can be chosen as well.
    if let Some(id) = wanted.showtime.filter(|id| coming.iter().all(|it| it.record.showtime != *id))
        && let Ok(showtime) = app.ctx.cache.showtime(id).await
    {
        shows.push(show(&showtime, load_event(&app, &showtime).await.as_deref()));
    }
    let lines = with_retry(|| app.ctx.get_priced_lines(orders)).await?;
    let methods = app.back_office.list_payment_methods(orders.iter().map(|here| here.order.order).collect()).await;
    let mut rows = Vec::with_capacity(orders.len());
    for here in orders {
        let id = here.order.order;
        rows.push(row(&app, here, lines.get(&id), methods.get(&id).cloned(), &found.zone).await);
    }
    let mut ticked: Vec<String> = ticked.iter().map(ToString::to_string).collect();
    let mut elsewhere = ticked.clone();
    elsewhere.retain(|id| rows.iter().all(|row| row.order != *id));
    if ticks_all {
        let paid = rows.iter().filter(|row| matches!(row.standing, OrderStatusView::Paid | OrderStatusView::PartBack));
        ticked = elsewhere.iter().chain(paid.map(|row| &row.order)).cloned().collect();
    }
    let selection = OrderSelection {
        is_full: elsewhere.len() + rows.len() + PAGE_LEN > TICKED_MAX,
        ticked,
        elsewhere,
        cursor,
        next: next.clone().unwrap_or_default(),
    };
    let next = next.map(|cursor| filters.path(&cursor));
    let page = FoundOrders {
        path: filters.path(""),
        search: filters.search,
        shows,
        rows,
        next,
        outcomes,
        count: found.orders.len() as u64,
        is_cut: !found.is_complete,
        from: filters.from,
        to: filters.to,
        is_range_invalid: wanted.days.is_empty(),
        sort: filters.sort,
        zone: found.zone.clone(),
        selection,
    };
    let status = if wanted.days.is_empty() { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    let status = refused.as_ref().map_or(status, Problem::status);
    let notice = refused.as_ref().and_then(error_notice);
    visit
        .render(
            status,
            page,
            FrameSettings {
                heading: app.ctx.organisation_name(organisation).await,
                notice,
                ..FrameSettings::default()
            },
        )
        .await
}

async fn row(
    app: &AppState,
    here: &OrderWithShowtime,
    lines: Option<&OrderLines>,
    payment_method: Option<String>,
    zone: &str,
) -> FoundOrder {
    let OrderWithShowtime { order, name, showtime } = here;
    let cached_event: Option<Arc<CachedEvent>> = load_event(app, showtime).await;
    let show = show(showtime, cached_event.as_deref());
    let total = current_total(order, lines);
    FoundOrder {
        order: order.order.to_string(),
        email: contact_email(order).to_owned(),
        name: name.clone(),
        places: format_places(&order.places, &showtime.layout),
        standing: order_status_view(order, total),
        placed_at: moment(order.placed_at, Some(zone)),
        total: money(total),
        show,
        number: order_number(order.order),
        payment_method,
    }
}
