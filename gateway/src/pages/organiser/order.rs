//! The back office page of one order: history, refunds, changing the email address, and the ticket link.

use super::form_state::RejectedForm;
use super::order_sale::{name_operator, omit_exchanged_seats, sale_view};
use super::order_transactions::{corrections_view, order_status_view, payee_fields, payer_accounts, transactions_view};
use super::planner::prices::parse_amount;
use super::refund_confirmation::{refund_row, render_refund_confirmation};
use crate::common::cluster_level::Feature;
use crate::http::extract::{Id, Query};
use crate::http::links::short_link;
use crate::http::problem::Problem;
use crate::pages::identity::audit_log;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::pass_rows::{can_exchange, staff_rows};
use crate::pages::shared::receipt_views::receipts_view;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::load_event;
use crate::pages::shared::view_models::{
    current_total, items, line_items, moment, money, order_number, priced_order, show,
};
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::services::{AppState, BuyerChange, OrderWithShowtime, RefundSelection, format_places, refundable_amount};
use crate::tokens::Caller;
use axum::response::Response;
use futures::future::BoxFuture;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_api::convert::orders::contact_email;
use vestibule_engine::{
    BUYER_LEN_MAX, ExclusionStage, Money, OrderChanged, OrderId, OrderNote, OrderState, OrderView, PaymentOutcome,
    Places, Timestamp, is_same_email, order_part,
};
use vestibule_notifications::passes::RETURN_REASON;
use vestibule_web::views::{
    BuyerExclusion, FieldProblem, FormField, Forms, MarketingConsent, Moment, OrderDone, OrderHistoryEntry,
    OrderHistoryEvent, OrderNoteView, OrderSale, OrganiserOrder, ShortLink,
};

/// Maximum number of audit log entries on an order's page.
const AUDIT_ENTRIES_MAX: u32 = 50;
/// The timeout for each read from the directory, which the page can do without.
const DIRECTORY_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(1);

pub(super) fn path_of(id: OrderId) -> String {
    format!("/organiser/orders/{id}")
}

/// The result of the last form submission, shown alongside the order.
#[derive(Default)]
pub(super) struct Extras<'a> {
    done: Option<OrderDone>,
    /// The submitted email address and name, if they were not saved.
    typed: Option<(String, String)>,
    /// Whether something was refunded since the page was opened.
    is_outdated: bool,
    refused: Option<Problem>,
    /// A manual booking form that was rejected.
    rejected_booking: Option<RejectedForm<'a>>,
    /// The result of a manual booking, as the suffix of a `book-done-` Fluent key.
    booked: Option<&'a str>,
    /// Whether the pro forma invoice was asked for.
    shows_pro_forma: bool,
    shows_ticket_link: bool,
    is_link_renewed: bool,
    is_resent: bool,
    /// The input of a rejected request for an invoice.
    invoice_form: Forms,
}

impl<'a> Extras<'a> {
    pub(super) fn of_booking(unbooked: RejectedForm<'a>, booked: Option<&'a str>, refused: Option<Problem>) -> Self {
        Self { rejected_booking: Some(unbooked), booked, refused, ..Self::default() }
    }
}

/// `GET /organiser/orders/{order}`
pub(crate) async fn show_one(
    Id(id): Id<OrderId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    render_requested(id, caller, visit, query, Forms::default()).await
}

/// Renders the page as its query asks.
pub(super) async fn render_requested(
    id: OrderId,
    caller: Caller,
    visit: Visit,
    query: Query,
    invoice_form: Forms,
) -> Result<Response, Problem> {
    let is_link_renewed = query.text("renewed").is_some();
    let is_resent = query.text("resent").is_some();
    let written = query.text("did").and_then(|did| OrderDone::ALL.into_iter().find(|written| written.as_str() == did));
    let booked = query.text("booked").filter(|what| {
        ["transfer", "own", "cancel", "sync", "reverse", "deadline", "paid", "write-off"].contains(what)
    });
    let shows_pro_forma = query.text("invoice").is_some();
    let shows_ticket_link = is_link_renewed || query.text("link").is_some();
    let extras = Extras {
        done: written,
        booked,
        shows_pro_forma,
        shows_ticket_link,
        is_link_renewed,
        is_resent,
        invoice_form,
        ..Extras::default()
    };
    render_order(id, caller, visit, extras).await
}

/// `POST /organiser/orders/{order}/refund`: refunds the selected seats and places, an amount, or everything. The first
/// request only shows what would be refunded, and asks for confirmation.
pub(crate) async fn refund(Id(id): Id<OrderId>, caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let is_amount = form.text("part") == "amount";
    let is_confirmed = !form.text("sure").is_empty();
    let keeps_places = is_amount || !form.text("keep").is_empty();
    let mut index = 0;
    let mut refused = None;
    let left = refundable_amount(&with_retry(|| app.ctx.get_organisation_order(caller, id)).await?.0.order);
    // Amounts and standing places have no ids, so only the remaining amount reveals a concurrent refund.
    if (is_amount || !is_confirmed) && form.parsed::<i64>("left").is_some_and(|seen| left.amount < seen) {
        return render_order(id, caller, visit, Extras { is_outdated: true, ..Extras::default() }).await;
    }
    let parts = if is_amount {
        match parse_refund_amount(form.text("refundAmount"), left) {
            Ok(amount) => vec![RefundSelection::Amount(amount)],
            Err(why) => {
                let sent = RejectedForm { form: &form, errors: FieldErrors::from([("refundAmount".to_owned(), why)]) };
                return render_order(id, caller, visit, Extras::of_booking(sent, None, None)).await;
            }
        }
    } else {
        parse_refund_parts(&form)
    };
    if parts.is_empty() {
        refused = Some(Problem::new(Code::NothingChosen, "no seats were selected"));
    }
    if refused.is_none() && !is_confirmed {
        let plan = || app.payments.preview_refund(caller, id, &parts, keeps_places, form.text("reason"));
        return match with_retry(plan).await {
            Ok(plan) => {
                render_refund_confirmation(
                    caller,
                    visit,
                    &form,
                    vec![refund_row(&app, caller, plan).await],
                    path_of(id),
                )
                .await
            }
            Err(problem) => {
                render_order(id, caller, visit, Extras { refused: Some(problem), ..Extras::default() }).await
            }
        };
    }
    // Each part is a separate refund. If one is refused, the earlier ones remain in effect and appear on the page.
    for (number, part) in parts.into_iter().enumerate() {
        let key = form.key.step(&number.to_string());
        let refund =
            || app.payments.refund_order(caller, id, part.clone(), keeps_places, form.text("reason").to_owned(), &key);
        match with_retry(refund).await {
            Ok(written) => index = written.index,
            Err(problem) => {
                refused = Some(problem);
                break;
            }
        }
    }
    match refused {
        None => redirect_to_order(visit, id, OrderDone::Refund, index),
        refused => render_order(id, caller, visit, Extras { refused, ..Extras::default() }).await,
    }
}

/// Parses an amount of at most `left`. The error is the suffix of a `form-error-` Fluent key.
fn parse_refund_amount(text: &str, left: Money) -> Result<Money, &'static str> {
    match parse_amount(text, &left.currency.to_string()) {
        Ok(amount) if amount > left.amount => Err("refundable"),
        Ok(amount) if amount > 0 => Ok(Money { amount, ..left }),
        _ => Err("amount"),
    }
}

/// The parts to refund.
fn parse_refund_parts(form: &Form) -> Vec<RefundSelection> {
    if form.text("part") == "whole" {
        return vec![RefundSelection::Whole];
    }
    if form.has("line") {
        let line_ids: Result<_, _> =
            form.all("line").iter().map(|it| it.parse().map(vestibule_engine::LineId)).collect();
        return line_ids.map(RefundSelection::Lines).into_iter().collect();
    }
    let seats = Some(form.all("seat")).filter(|seats| !seats.is_empty());
    let areas = form.all("area");
    let places = form.all("places");
    if areas.len() != places.len() {
        // A field is missing, and it is unclear which: the quantities could be applied to the wrong areas.
        return Vec::new();
    }
    let places = areas.into_iter().zip(places);
    let places =
        places.map(|(area, quantity)| RefundSelection::Area { area, quantity: quantity.trim().parse().unwrap_or(0) });
    let places = places.filter(|part| !matches!(part, RefundSelection::Area { quantity: 0, .. }));
    seats.map(RefundSelection::Seats).into_iter().chain(places).collect()
}

/// `POST /organiser/orders/{order}/address`
pub(crate) async fn change_buyer(
    Id(id): Id<OrderId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (OrderWithShowtime { order, name, .. }, _) = with_retry(|| app.ctx.get_organisation_order(caller, id)).await?;
    let form = visit.merge(&form, &fields(contact_email(&order), name.as_deref()));
    let typed = Some((form.text("email").to_owned(), form.text("name").to_owned()));
    if visit.has_conflicts() {
        return render_order(id, caller, visit, Extras { typed, ..Extras::default() }).await;
    }
    // An empty name means no change, since an order may have none.
    let name = form.is_edited("name").then(|| form.text("name")).filter(|name| !name.is_empty());
    // A counter sale may stay without an address, but the form needs a name then.
    let is_empty = form.text("email").is_empty() && form.text("name").is_empty();
    let address = (form.is_edited("email") || is_empty).then(|| form.text("email"));
    if address.is_none() && name.is_none() {
        return visit.redirect(&format!("{}?did={}", path_of(id), OrderDone::Address.as_str()), None, None);
    }
    let is_new_address = address.is_some_and(|new| !contact_email(&order).eq_ignore_ascii_case(new.trim()));
    let change = BuyerChange { email: address, name, keeps_codes: form.has("keep") };
    let has_codes = order.state == OrderState::Completed && !contact_email(&order).is_empty();
    let reissues = is_new_address && has_codes && !change.keeps_codes;
    let done = if reissues && app.ctx.level.supports(Feature::Reissue).await? {
        OrderDone::Reissue
    } else {
        OrderDone::Address
    };
    match with_retry(|| app.back_office.update_order_buyer(caller, id, change, &form.key)).await {
        Ok(written) => redirect_to_order(visit, id, done, written.index),
        Err(problem) => {
            render_order(id, caller, visit, Extras { typed, refused: Some(problem), ..Extras::default() }).await
        }
    }
}

/// `POST /organiser/orders/{order}/link`: with `renew`, replaces the ticket link, and the entry codes unless `keep` is set.
pub(crate) async fn link(Id(id): Id<OrderId>, caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    if form.text("renew").is_empty() {
        with_retry(|| app.ctx.get_organisation_order(caller, id)).await?;
        return visit.redirect(&format!("{}?link=1#link-heading", path_of(id)), None, None);
    }
    let reissues = !form.has("keep");
    let is_emailed = reissues && app.ctx.level.supports(Feature::Reissue).await?;
    let written = with_retry(|| app.checkout.renew_ticket_link(caller, id, reissues, &form.key)).await?;
    let result = if is_emailed { "link=1&did=reissue" } else { "renewed=1" };
    visit.redirect(&format!("{}?{result}", path_of(id)), Some((id.group(), written.index)), None)
}

/// `POST /organiser/orders/{order}/resend`
pub(crate) async fn resend(Id(id): Id<OrderId>, caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    match with_retry(|| visit.app.notifications.resend_tickets(caller, id, &form.key)).await {
        Ok(written) => visit.redirect(&format!("{}?resent=1", path_of(id)), Some((id.group(), written.index)), None),
        Err(problem) => render_order(id, caller, visit, Extras { refused: Some(problem), ..Extras::default() }).await,
    }
}

/// The reason for the last email bounce, unless the address was changed or the email was resent afterwards.
fn last_bounce(notes: &[OrderNote], email: &str) -> Option<String> {
    let is_former = |address: &str| {
        let was = |note: &OrderNote| matches!(&note.change, OrderChanged::Readdressed { from } if is_same_email(from, address));
        !is_same_email(address, email) && notes.iter().any(was)
    };
    let of_mail = notes.iter().rev().find_map(|note| match &note.change {
        // A bounce can come days later.
        OrderChanged::Bounced { address, .. } if is_former(address) => None,
        OrderChanged::Bounced { why, .. } => Some(Some(why.clone())),
        OrderChanged::Resent { .. } | OrderChanged::Readdressed { .. } => Some(None),
        _ => None,
    });
    of_mail.flatten()
}

/// The fields that a form can change.
fn fields(email: &str, name: Option<&str>) -> [Field; 2] {
    [
        Field::text("email", email).labelled("office-email"),
        Field::text("name", name.unwrap_or_default()).labelled("pass-name"),
    ]
}

fn redirect_to_order(visit: Visit, id: OrderId, written: OrderDone, index: u64) -> Result<Response, Problem> {
    visit.redirect(&format!("{}?did={}", path_of(id), written.as_str()), Some((id.group(), index)), None)
}

pub(super) fn render_order(
    id: OrderId,
    caller: Caller,
    mut visit: Visit,
    extras: Extras<'_>,
) -> BoxFuture<'_, Result<Response, Problem>> {
    Box::pin(async move {
        let app = visit.app.clone();
        visit.path = path_of(id);
        let parts = (
            order_part::Payments,
            order_part::PricedLines,
            order_part::Lines,
            order_part::Account,
            order_part::Counter,
            order_part::Notes,
        );
        let (here, refunded, (payments, priced, lines, account, counter, notes)) =
            with_retry(|| app.ctx.get_organisation_order_with(caller, id, parts)).await?;
        let found = with_retry(|| app.bank_transfers.payment_status_of(&here, (*payments).clone())).await?;
        let priced = here.resolve_prices(priced).await;
        let OrderWithShowtime { order, name, showtime } = here;
        let consent = account.consent;
        let venue_zone = showtime.schedule().venue.time_zone.clone();
        let consent = consent.map(|(at, text)| MarketingConsent { given_at: moment(at, venue_zone.as_deref()), text });
        let cached_event = load_event(&app, &showtime).await;
        let show = show(&showtime, cached_event.as_deref());
        // Times match the ledger and the audit log. Without the directory, the venue's time zone is used.
        let zone = app.ctx.organisation_time_zone(showtime.info.organisation);
        let zone = tokio::time::timeout(DIRECTORY_TIMEOUT, zone).await.ok().and_then(Result::ok).flatten();
        let zone = zone.or_else(|| show.starts_at.zone.clone());
        let at = |at: Timestamp| moment(at, zone.as_deref());
        let returned = format_places(&refunded, &showtime.layout);
        // A reversed entry did not fail. The list of transactions shows it.
        let mut listed = order.clone();
        listed.payments.retain(|it| !found.view.payment_history.get(it.payment).is_some_and(|it| it.is_reversed()));
        let mut history = order_history(&listed, returned, &at);
        // A partial payment counts as a refund due until the rest arrives, so hide that entry.
        history.retain(|happened| found.transfer.is_none() || !matches!(happened.what, OrderHistoryEvent::Due { .. }));
        let is_unbooked = extras.rejected_booking.is_some();
        let mut corrections = corrections_view(&found);
        corrections.balance = Some([account.outstanding, account.shortfall, account.written_off].map(money));
        if order.state != OrderState::Completed || order.refund_due.amount > 0 {
            corrections.cash_before = counter.cash;
        }
        let mut seller = Vec::new();
        if extras.shows_pro_forma
            && let Some(tax) = with_retry(|| app.ctx.pricing_options(&showtime)).await?.tax.clone()
        {
            seller =
                [tax.seller, tax.address, tax.tax_id].iter().flat_map(|it| it.lines()).map(str::to_owned).collect();
        }
        let finances = Some(transactions_view(&found, zone.as_deref(), extras.rejected_booking, extras.booked));
        if let Some(place) = app.back_office.buyer_queue_position(&order).await {
            history.insert(0, OrderHistoryEntry { what: OrderHistoryEvent::CameIn { place }, at: None });
        }
        let error = |field: &str, typed: &str| match typed {
            "" => FieldProblem::Missing,
            typed if field == "email" && !typed.contains('@') => FieldProblem::NoAt,
            typed if field == "name" && typed.chars().count() > BUYER_LEN_MAX => FieldProblem::TooLong,
            _ => FieldProblem::Wrong,
        };
        let wrong = extras.refused.as_ref().and_then(Problem::field).unwrap_or_default();
        let (email, called) =
            extras.typed.unwrap_or_else(|| (contact_email(&order).to_owned(), name.clone().unwrap_or_default()));
        let field =
            |field: &str, value: String| FormField { problem: (wrong == field).then(|| error(field, &value)), value };
        let email = field("email", email);
        let called = field("name", called);
        let is_over_limit = extras.refused.as_ref().is_some_and(|problem| problem.code() == Code::AddressLimit);
        let is_beside = email.problem.is_some() || called.problem.is_some() || is_over_limit;
        let is_gone = |problem: &Problem| {
            let has_refund = order.refunded.amount + order.refund_due.amount > 0 || refunded != Places::default();
            has_refund && matches!(problem.code(), Code::NotInOrder | Code::WrongOrderState | Code::MoreThanDue)
        };
        let is_refunded_before = extras.is_outdated || extras.refused.as_ref().is_some_and(is_gone);
        let bounce = last_bounce(&notes, &order.email);
        visit.frame.channels = app.notifications.cached_relay_capabilities(id.group()).await;
        let notes = notes.into_iter().filter_map(|note| note_view(note, &order, &history, &at)).collect();
        let is_beside = is_beside || is_refunded_before;
        let notice = extras.refused.as_ref().filter(|_| !is_beside).and_then(error_notice);
        visit.mark_seen(&fields(contact_email(&order), name.as_deref()));
        // The page must work while the directory, which stores the audit log, is unavailable.
        let audit_entries = app.organisations.list_audit_entries(
            showtime.info.organisation,
            None,
            Some(id.to_string()),
            AUDIT_ENTRIES_MAX,
        );
        let audit_entries =
            tokio::time::timeout(DIRECTORY_TIMEOUT, audit_entries).await.ok().and_then(Result::ok).unwrap_or_default();
        let audit_entries = audit_entries
            .into_iter()
            .rev()
            .map(|(_, audit_entry)| audit_log::row(audit_entry, zone.as_deref()))
            .collect();
        let receipts = receipts_view(&app, &order, &showtime, path_of(id), zone.as_deref(), extras.invoice_form).await;
        let heading = app.ctx.organisation_name(showtime.info.organisation).await;
        let mut clerks = crate::services::ClerkNames::new();
        if !lines.counter.entries.is_empty() {
            let names = app.back_office.get_clerk_names(showtime.info.organisation);
            clerks = tokio::time::timeout(DIRECTORY_TIMEOUT, names).await.ok().and_then(Result::ok).unwrap_or(clerks);
            name_operator(&mut clerks, heading.as_deref());
        }
        let sale = OrderSale {
            shows_pro_forma: extras.shows_pro_forma,
            ..sale_view(&lines, &found, &clerks, &showtime.layout, zone.as_deref())
        };
        omit_exchanged_seats(&mut history, &lines, &showtime.layout);
        let mut link = None;
        // The link shows the entry codes, so reading it is audited.
        if extras.shows_ticket_link {
            let code = with_retry(|| app.checkout.get_ticket_link_code(caller, id)).await?;
            link = Some(ShortLink { url: app.ctx.site().url(&short_link(&code)), code });
        }
        let keeps_readdressed_tickets = !app.ctx.level.supports(Feature::Reissue).await?;
        let total = current_total(&order, priced.as_ref());
        let tour = if order.user.is_counter_customer() { None } else { order.showtime.tour() };
        let exclusion = if tour.is_some() { buyer_exclusion(&app, &order, zone.as_deref()).await? } else { None };
        let view = OrganiserOrder {
            order: id.to_string(),
            tour: tour.map(|tour| tour.to_string()),
            exclusion,
            email,
            address: contact_email(&order).to_owned(),
            name,
            called,
            standing: order_status_view(&order, total),
            total: money(total),
            items: match &priced {
                Some(lines) => line_items(&order.places, lines, &showtime.layout),
                None => items(&order.places, Some(order.hold), &showtime),
            },
            left: offered_refund(&order).map(money),
            history,
            done: extras.done,
            show,
            audit_entries,
            notes,
            sale,
            bounce,
            is_resent: extras.is_resent,
            is_refunded_before,
            finances,
            corrections,
            seller,
            consent,
            receipts,
            link,
            renewed: extras.is_link_renewed,
            places: format_places(&order.places, &showtime.layout),
            payer_ibans: payer_accounts(&found),
            payee: payee_fields(&found),
            is_over_email_limit: is_over_limit,
            can_exchange: lines.lines.iter().any(can_exchange),
            can_void: lines.counter.voidable_until.is_some(),
            price_groups: super::order_sale::price_groups(&lines),
            number: order_number(id),
            passes: staff_rows(&lines, &showtime.layout, zone.as_deref()),
            priced: extras.shows_pro_forma.then(|| priced_order(&showtime.layout, &order, &lines)),
            keeps_readdressed_tickets,
            withholds_codes: lines.rules.withholds_codes,
            codes_at: lines.rules.codes_at().map(|at| moment(at, zone.as_deref())),
        };
        let status = match &extras.refused {
            Some(problem) => problem.status(),
            None if is_unbooked && extras.booked.is_none() => StatusCode::UNPROCESSABLE_ENTITY,
            None if extras.is_outdated || is_unbooked => StatusCode::CONFLICT,
            None => StatusCode::OK,
        };
        let settings = FrameSettings { heading, notice, ..FrameSettings::default() };
        visit.render(status, view, settings).await
    })
}

/// The exclusion that bars the buyer of an order from its tour.
async fn buyer_exclusion(
    app: &AppState,
    order: &OrderView,
    zone: Option<&str>,
) -> Result<Option<BuyerExclusion>, Problem> {
    if !app.ctx.level.supports(Feature::Review).await? {
        return Ok(None);
    }
    let notice = with_retry(|| app.review.exclusion_of_buyer(order)).await?;
    let Some(notice) = notice.filter(|notice| notice.readmitted_at.is_none()) else { return Ok(None) };
    let exclusion = notice.exclusion;
    let will_refund = match exclusion.stage {
        ExclusionStage::Barring | ExclusionStage::Waiting | ExclusionStage::Refunding => {
            offered_refund(order).is_some()
        }
        ExclusionStage::Finished | ExclusionStage::Undoing | ExclusionStage::Undone => false,
    };
    Ok(Some(BuyerExclusion {
        number: exclusion.number.0,
        at: moment(exclusion.at, zone),
        reason: exclusion.reason,
        refund_at: will_refund.then(|| moment(exclusion.refund_at, zone)),
    }))
}

/// The refundable amount; `None` if the order is unpaid or has no places left.
fn offered_refund(order: &OrderView) -> Option<Money> {
    let has_places = order.places != Places::default();
    (order.state == OrderState::Completed && has_places).then(|| refundable_amount(order))
}

/// Whether an order awaited payment at this time.
fn was_unpaid(order: &OrderView, at: Timestamp) -> bool {
    let paid = order.payments.iter().filter(|it| !it.refund && it.outcome == PaymentOutcome::Succeeded && it.at <= at);
    let has_no_later_entry = order.payments.iter().all(|it| it.at <= at);
    paid.map(|it| it.amount.amount).fold(0, i64::saturating_add) < order.total.amount
        || order.state == OrderState::PendingPayment && has_no_later_entry
}

/// Converts a note and positions it in the history: after the purchase, and before any refund that it caused.
fn note_view(
    note: OrderNote,
    order: &OrderView,
    history: &[OrderHistoryEntry],
    at: &dyn Fn(Timestamp) -> Moment,
) -> Option<OrderNoteView> {
    let (what, amount, text) = match note.change {
        OrderChanged::Refunded { amount, reason } if reason == RETURN_REASON => {
            ("returned", Some(money(amount)), String::new())
        }
        OrderChanged::Refunded { amount, reason } => ("refunded", Some(money(amount)), reason),
        OrderChanged::Readdressed { from } => ("readdressed", None, from),
        OrderChanged::Renamed { from: Some(from) } => ("renamed", None, from),
        OrderChanged::Renamed { from: None } => ("named", None, String::new()),
        OrderChanged::Resent { to } if was_unpaid(order, note.at) => ("resent-bank-details", None, to),
        OrderChanged::Resent { to } => ("resent", None, to),
        OrderChanged::Bounced { address, .. } => ("bounced", None, address),
        OrderChanged::PaymentBarred { .. } => ("payment-barred", None, String::new()),
    };
    let at = at(note.at);
    let is_earlier = |happened: &&OrderHistoryEntry| match (&happened.what, &happened.at) {
        (OrderHistoryEvent::CameIn { .. } | OrderHistoryEvent::Ordered { .. }, _) => true,
        (OrderHistoryEvent::Paid { .. } | OrderHistoryEvent::Declined { .. }, Some(then)) => then.millis <= at.millis,
        (_, then) => then.as_ref().is_some_and(|then| then.millis < at.millis),
    };
    let after = history.iter().take_while(is_earlier).count() as u64;
    Some(OrderNoteView { what: what.to_owned(), amount, text, at, after })
}

/// The history of an order, the oldest entry first. Entries without a known time are at the end.
fn order_history(order: &OrderView, returned: Vec<String>, at: &dyn Fn(Timestamp) -> Moment) -> Vec<OrderHistoryEntry> {
    let mut history = vec![OrderHistoryEntry {
        what: OrderHistoryEvent::Ordered { channel: order.channel.clone() },
        at: Some(at(order.placed_at)),
    }];
    let mut payments: Vec<_> = order.payments.iter().collect();
    payments.sort_by_key(|payment| payment.at);
    history.extend(payments.into_iter().map(|payment| {
        let amount = money(payment.amount);
        let what = match (payment.refund, payment.outcome) {
            (false, PaymentOutcome::Succeeded) => OrderHistoryEvent::Paid { amount },
            (false, PaymentOutcome::Failed) => OrderHistoryEvent::Declined { amount },
            (true, PaymentOutcome::Succeeded) => OrderHistoryEvent::WentBack { amount },
            (true, PaymentOutcome::Failed) => OrderHistoryEvent::CameBack { amount },
        };
        OrderHistoryEntry { what, at: Some(at(payment.at)) }
    }));
    let never = |what| OrderHistoryEntry { what, at: None };
    match order.state {
        OrderState::Expired => {
            history.push(OrderHistoryEntry { what: OrderHistoryEvent::Expired, at: Some(at(order.pay_by)) })
        }
        OrderState::Canceled => history.push(never(OrderHistoryEvent::Canceled)),
        _ => {}
    }
    if !returned.is_empty() {
        history.push(never(OrderHistoryEvent::Returned { places: returned }));
    }
    if order.refund_due.amount > 0 {
        history.push(never(OrderHistoryEvent::Due { amount: money(order.refund_due) }));
    }
    history
}
