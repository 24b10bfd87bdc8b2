//! The order list as a CSV or XLSX file.

use super::order_transactions::order_status_view;
use crate::common::error::ServiceError;
use crate::common::spreadsheet::{Cell, ExportFormat, Table, export_text, headers};
use crate::common::time_zones;
use crate::common::validation::order_number;
use crate::http::problem::Problem;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::load_event;
use crate::pages::shared::view_models::{current_total, show};
use crate::routes::{export_response, slug};
use crate::services::{
    AppState, OrderList, OrderListFilter, OrderWithShowtime, count_ticket_types, format_places, quantity,
    ticket_types_text,
};
use crate::tokens::Caller;
use axum::response::Response;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_api::convert::orders::contact_email;
use vestibule_api::convert::time::time_text;
use vestibule_engine::{OrderAccount, OrderId, OrderLines, OrderState, OrderView, ShowtimeId, order_part};
use vestibule_web::Language;
use vestibule_web::views::OrderStatusView;

/// Maximum number of orders in a file.
const ORDERS_MAX: usize = 100_000;
const COLUMNS: &str = "number day time status name email event performance seats total received refunded currency id ticket-types promo-code checked-in consent-at consent-text unsubscribed";

/// Exports every matching order. Fails if there are too many, because an incomplete file would mislead.
pub(super) async fn export_orders(
    caller: Caller,
    app: &AppState,
    filter: &OrderListFilter,
    format: ExportFormat,
    language: Language,
) -> Result<Response, Problem> {
    if filter.days.is_empty() {
        return Err(Problem::malformed("from and to: expected dates such as 2027-01-31, with the earlier one first"));
    }
    let list = with_retry(|| app.back_office.list_orders(caller, filter, ORDERS_MAX)).await?;
    if !list.is_complete {
        return Err(ServiceError::TooManyOrders.into());
    }
    let ids = || list.orders.iter().map(|it| it.order.order).collect();
    let details = with_retry(|| app.ctx.read_orders(ids(), (order_part::PricedLines, order_part::Account))).await?;
    let mut lines = BTreeMap::new();
    let mut accounts = BTreeMap::new();
    for (id, (priced, account)) in details {
        lines.extend(priced.map(|priced| (id, *priced)));
        accounts.insert(id, *account);
    }
    let mut performances = BTreeMap::new();
    let mut checked_in = BTreeMap::new();
    for OrderWithShowtime { order, showtime, .. } in &list.orders {
        if let Entry::Vacant(entry) = performances.entry(order.showtime) {
            checked_in.extend(with_retry(|| app.back_office.count_check_ins(order.showtime)).await?);
            let shown = show(showtime, load_event(app, showtime).await.as_deref());
            let starts = time_zones::local(showtime.starts_at(), &time_zones::named(shown.starts_at.zone.as_deref()));
            entry.insert([shown.title, starts.unwrap_or_default().strftime("%Y-%m-%d %H:%M").to_string()]);
        }
    }
    let today = time_zones::day(app.ctx.clock.now(), &time_zones::named(Some(&list.zone)));
    let name = slug(&format!("{} {today}", export_text("orders", "file", language)));
    let consenting =
        list.orders.iter().filter(|it| accounts.get(&it.order.order).is_some_and(|it| it.consent.is_some()));
    let addresses: BTreeSet<String> = consenting.map(|it| it.order.email.clone()).collect();
    let organisation = caller.organiser()?.organisation()?;
    let unsubscribed = with_retry(|| app.notifications.unsubscribed_among(organisation, &addresses)).await?;
    let consents = Consents { accounts, unsubscribed };
    export_response(app, move || table(&list, &lines, &performances, &checked_in, &consents, language), format, &name)
        .await
}

struct Consents {
    accounts: BTreeMap<OrderId, OrderAccount>,
    /// The addresses that have consented, and unsubscribed since.
    unsubscribed: BTreeSet<String>,
}

/// `performances` has each showtime's title and local start time.
fn table(
    list: &OrderList,
    lines: &BTreeMap<OrderId, OrderLines>,
    performances: &BTreeMap<ShowtimeId, [String; 2]>,
    checked_in: &BTreeMap<OrderId, i64>,
    consents: &Consents,
    language: Language,
) -> Table {
    let zone = time_zones::named(Some(&list.zone));
    let full_price = export_text("orders", "full-price", language);
    let mut words = BTreeMap::new();
    let mut rows = Vec::with_capacity(list.orders.len());
    for OrderWithShowtime { order, name, showtime } in &list.orders {
        let placed = time_zones::local(order.placed_at, &zone).unwrap_or_default();
        let priced = lines.get(&order.order);
        let total = current_total(order, priced);
        let status = status_key(order_status_view(order, total));
        let [title, starts] = performances.get(&order.showtime).cloned().unwrap_or_default();
        let has_unsubscribed = consents.unsubscribed.contains(&order.email);
        let consent = consents.accounts.get(&order.order).and_then(|it| it.consent.clone());
        let (consent_at, consent_text) = consent.map(|(at, text)| (time_text(at), text)).unwrap_or_default();
        rows.push(vec![
            Cell::Text(order_number(order.order)),
            Cell::Day(placed.date()),
            Cell::Text(placed.strftime("%H:%M:%S").to_string()),
            Cell::Text(words.entry(status).or_insert_with(|| export_text("orders", status, language)).clone()),
            Cell::Text(name.clone().unwrap_or_default()),
            Cell::Text(contact_email(order).to_owned()),
            Cell::Text(title),
            Cell::Text(starts),
            Cell::Text(format_places(&order.places, &showtime.layout).join("; ")),
            Cell::Money(total),
            Cell::Money(order.captured),
            Cell::Money(order.refunded),
            Cell::Text(order.total.currency.to_string()),
            Cell::Text(order.order.to_string()),
            Cell::Text(ticket_types_text(&count_tickets(order, priced, &full_price))),
            Cell::Text(priced.and_then(|it| it.promo_code.clone()).unwrap_or_default()),
            Cell::Number(checked_in.get(&order.order).copied().unwrap_or(0)),
            Cell::Text(consent_at),
            Cell::Text(consent_text),
            Cell::Text(if has_unsubscribed {
                export_text("orders", "unsubscribed-yes", language)
            } else {
                String::new()
            }),
        ]);
    }
    let mut heads = headers("orders", COLUMNS, language);
    heads[2] += &format!(" ({})", list.zone);
    Table { heads, rows, language }
}

/// The valid tickets of each type, with those at the full price first. An order without `lines` has no others.
fn count_tickets(order: &OrderView, lines: Option<&OrderLines>, full_price: &str) -> Vec<(String, u64)> {
    let at_full_price = match lines {
        Some(all) => all.lines.iter().filter(|line| line.state.is_valid() && line.type_name.is_empty()).count() as u64,
        None if order.state == OrderState::Completed => u64::from(quantity(&order.places)),
        None => 0,
    };
    let mut counts = lines.map(|all| count_ticket_types(&all.lines)).unwrap_or_default();
    if at_full_price > 0 {
        counts.insert(0, (full_price.to_owned(), at_full_price));
    }
    counts
}

const fn status_key(status: OrderStatusView) -> &'static str {
    match status {
        OrderStatusView::ToPay => "status-awaiting-payment",
        OrderStatusView::Paid => "status-paid",
        OrderStatusView::PartBack => "status-partially-refunded",
        OrderStatusView::Refunding => "status-refund-pending",
        OrderStatusView::Refunded => "status-refunded",
        OrderStatusView::Canceled => "status-cancelled",
        OrderStatusView::Expired => "status-expired",
    }
}
