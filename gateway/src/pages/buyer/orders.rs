//! The buyer's order page, in all its states.

use super::checkout::{form_level_notice, pay_form, payment_terms};
use super::order_payment::PaymentProgress;
use super::saved_links::SavedLinks;
use super::{exclusion, order_payment, tour};
use crate::cache::{CachedEvent, Showtime};
use crate::http::extract::{Id, Query};
use crate::http::links::short_link;
use crate::http::problem::Problem;
use crate::pages::shared::about::{event_facts, venue_directions};
use crate::pages::shared::form::Form;
use crate::pages::shared::pass_rows::{confirmation, holder_row, sort_passes};
use crate::pages::shared::pass_terms::terms_of_tickets;
use crate::pages::shared::receipt_views::receipts_view;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::sale_schedule::add_entry_windows;
use crate::pages::shared::sale_schedule::has_entry_day_stayed;
use crate::pages::shared::showtime_context::load_event;
use crate::pages::shared::view_models::{self, items, money, order_number, secs_until};
use crate::pages::shared::visit::{Confirmation, FrameSettings, Visit, error_notice};
use crate::services::AppState;
use crate::services::{OrderPasses, OrderWithShowtime, refundable_amount};
use axum::response::Response;
use futures::future::BoxFuture;
use http::{HeaderMap, StatusCode};
use vestibule_api::Code;
use vestibule_engine::{Money, OrderId, OrderState as State, OrderView, PaymentId, PaymentOutcome, Timestamp};
use vestibule_notifications::links::order_of_code;
use vestibule_web::views::{
    Awaited, Forms, HoldItem, Moment, Notice, Order, OrderEmailForm, OrderState, Pass, PassRow, PassState,
    PassTermsView, Pay, Problem as Shown, RefundView, ShortLink, Show, VenueAccess,
};

/// How often a page reloads while the outcome of a payment is unknown.
const REFRESH_SECS: u32 = 5;
/// How often the page reloads while waiting for a provider or a bank. Each reload may call the provider.
const PROVIDER_REFRESH_SECS: u32 = 10;
/// How long after the start of a show a device keeps its offline copy of a page. Shows may last for days.
const OFFLINE_TTL_SECS: u64 = 14 * 24 * 60 * 60;

/// How the visitor reached the order page.
pub(super) enum OrderAccess {
    /// As the buyer, or as staff of the selling organisation.
    ByOwner,
    /// As the buyer, about to be redirected to the payment provider.
    BeforeRedirect,
    /// As the buyer, after the payment failed to start for this reason.
    PaymentNotStarted(Notice),
    /// As the buyer, after a correction of the email address was rejected.
    EmailRejected,
    ByLink {
        code: String,
        passes: Box<OrderPasses>,
    },
}

impl OrderAccess {
    /// Reads what a payment form's redirect says about its outcome.
    pub(super) fn during_payment(query: &Query) -> Option<Self> {
        match (query.text("go"), query.text("provider")) {
            (Some(_), _) => Some(Self::BeforeRedirect),
            (_, Some("down")) => Some(Self::PaymentNotStarted(Notice::ProviderDown)),
            (_, Some("refuses")) => Some(Self::PaymentNotStarted(Notice::ProviderRefuses)),
            _ => None,
        }
    }
}

/// What the URL or the last form asks the order page to show.
#[derive(Default)]
pub(super) struct OrderFeedback {
    pub(super) is_gift: bool,
    pub(super) is_link_renewed: bool,
    /// The ticket form that just succeeded.
    pub(super) done: Option<&'static str>,
    pub(super) email_form: OrderEmailForm,
    /// The input of a rejected request for an invoice.
    pub(super) invoice_form: Forms,
}

impl OrderFeedback {
    pub(super) fn of(query: &Query, invoice_form: Forms) -> Self {
        Self {
            is_gift: query.text("gift").is_some(),
            is_link_renewed: query.text("renewed").is_some(),
            done: confirmation(query),
            email_form: OrderEmailForm { is_saved: query.text("corrected").is_some(), ..OrderEmailForm::default() },
            invoice_form,
        }
    }
}

impl Visit {
    fn order_path(&self, id: OrderId) -> String {
        self.order_link.clone().unwrap_or_else(|| order_path(id))
    }

    /// Redirects to an order, by the link through which the visitor came.
    pub(super) fn redirect_to_order(
        self,
        id: OrderId,
        query: &str,
        index: Option<u64>,
        confirmation: Option<Confirmation>,
    ) -> Result<Response, Problem> {
        let path = self.order_path(id) + query;
        self.redirect(&path, index.map(|index| (id.group(), index)), confirmation)
    }
}

/// `GET /orders/{order}`
pub(crate) async fn show_order(
    Id(id): Id<OrderId>,
    visit: Visit,
    headers: HeaderMap,
    query: Query,
) -> Result<Response, Problem> {
    render_own_order(id, visit, headers, query, Forms::default()).await
}

pub(super) async fn render_own_order(
    id: OrderId,
    visit: Visit,
    headers: HeaderMap,
    query: Query,
    invoice_form: Forms,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    let here = match with_retry(|| app.checkout.get_order(caller, id)).await {
        // A browser that came through a link to its queue position may have the order's new link.
        Err(problem) if problem.code() == Code::LinkOver => {
            let saved = SavedLinks::read(&visit, &headers);
            let code = saved.codes().into_iter().find(|code| order_of_code(code) == Some(id)).ok_or(problem)?;
            return visit.redirect(&short_link(code), None, None);
        }
        found => found?,
    };
    if let Some(payment) = visit.unknown_payment_for(id)
        && here.order.state == State::PendingPayment
        && !is_known(&here.order, payment)
    {
        return render_payment_unknown(visit, id, StatusCode::OK).await;
    }
    let opened = OrderAccess::during_payment(&query).unwrap_or(OrderAccess::ByOwner);
    order_page(visit, &here, opened, OrderFeedback::of(&query, invoice_form), None).await
}

pub(crate) fn order_path(id: OrderId) -> String {
    format!("/orders/{id}")
}

fn is_known(order: &OrderView, payment: PaymentId) -> bool {
    order.payments.iter().any(|known| known.payment == payment)
}

/// Renders the page that warns the buyer not to pay again. It reloads until the payment's outcome is known.
pub(super) async fn render_payment_unknown(
    mut visit: Visit,
    id: OrderId,
    status: StatusCode,
) -> Result<Response, Problem> {
    visit.path = visit.order_path(id);
    let page = Shown::PaymentUnknown { order_href: visit.path.clone(), retry_after: REFRESH_SECS };
    visit.render(status, page, FrameSettings { refresh_secs: Some(REFRESH_SECS), ..FrameSettings::default() }).await
}

/// Renders the order page after a rejected form.
pub(super) async fn render_order_error(
    mut visit: Visit,
    id: OrderId,
    problem: Problem,
    form: &Form,
) -> Result<Response, Problem> {
    visit.path = visit.order_path(id);
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    // If the order cannot be read, the problem is all that can be shown.
    let here = with_retry(|| app.checkout.get_order(caller, id)).await.map_err(|_| problem.clone())?;
    order_page(visit, &here, OrderAccess::ByOwner, OrderFeedback::default(), Some((form, &problem))).await
}

pub(super) fn order_page<'a>(
    mut visit: Visit,
    here: &'a OrderWithShowtime,
    opened: OrderAccess,
    feedback: OrderFeedback,
    refused: Option<(&'a Form, &'a Problem)>,
) -> BoxFuture<'a, Result<Response, Problem>> {
    Box::pin(async move {
        let app = visit.app.clone();
        let is_leaving = matches!(opened, OrderAccess::BeforeRedirect);
        let found = order_payment::load_status(&visit, here, is_leaving).await?;
        // Querying the provider may have updated the order.
        let order = found.as_ref().map_or_else(|| here.order.clone(), |found| Box::new(found.view.order.clone()));
        let here = &OrderWithShowtime { order, name: here.name.clone(), showtime: here.showtime.clone() };
        let OrderWithShowtime { order, name, showtime } = here;
        let priced = with_retry(|| app.ctx.priced_lines_of(here)).await?;
        let cached_event = load_event(&app, showtime).await;
        // Reading the status refreshes the cancellation state. The tickets are shown even if the read fails.
        let _ = showtime.status().await;
        let mut show = visit.add_showtime(showtime, cached_event.as_deref());
        visit.frame.channels = app.notifications.cached_relay_capabilities(showtime.group()).await;
        let zone = cached_event.as_deref().and_then(|cached_event| cached_event.zone(showtime.info.venue));
        let mut payment = PaymentProgress::default();
        let is_cancelled = showtime.terms().cancellation.is_some();
        if let Some(found) = found.as_ref().filter(|_| !is_cancelled || order.state != State::PendingPayment) {
            payment = order_payment::progress(&visit, found, zone, is_leaving).await;
        }
        if let (OrderAccess::PaymentNotStarted(why), State::PendingPayment) = (&opened, order.state) {
            payment.notice = Some(why.clone());
        }
        // Neither message applies to a cancelled showtime: its buyers did have tickets, and a late payment cannot buy
        // seats.
        if is_cancelled {
            payment.unbought = None;
            payment.may_arrive = false;
        }
        let mut back = list_refunds(order);
        let by_link = visit.order_link.is_some() || matches!(opened, OrderAccess::ByLink { .. });
        let mut email_form = feedback.email_form;
        let is_buyer = !by_link && visit.caller.is_some_and(|caller| caller.user == order.user);
        if is_buyer && order.state == State::PendingPayment && !is_cancelled {
            visit.track_queue(order.showtime, true);
            email_form.is_offered = !is_leaving && app.checkout.can_correct_email(order).await.unwrap_or(false);
        }
        let mut remaining_turn = None;
        if is_buyer && order.state == State::Completed && !is_cancelled {
            visit.remember_sale(order.showtime);
            visit.paid_showtime = Some(order.showtime);
            remaining_turn = Box::pin(tour::remaining_turn(&mut visit, showtime)).await;
        }
        let base = match &opened {
            OrderAccess::ByLink { code, .. } => Some(short_link(code)),
            _ => is_buyer.then(|| order_path(order.order)),
        };
        let receipts = match base {
            Some(base) if order.state != State::PendingPayment => {
                receipts_view(&app, order, showtime, base, zone, feedback.invoice_form).await
            }
            _ => None,
        };
        let status = match (refused, &opened) {
            (Some((_, problem)), _) => problem.status(),
            (None, OrderAccess::EmailRejected) => StatusCode::UNPROCESSABLE_ENTITY,
            (None, _) => StatusCode::OK,
        };
        let mut payment_options = None;
        let mut tickets = Tickets { base: visit.order_link.clone(), ..Tickets::default() };
        let state = match order.state {
            // The order is about to be refunded.
            State::Completed if is_cancelled => {
                OrderState::Refunded(RefundView { amount: money(refundable_amount(order)), done: false })
            }
            State::PendingPayment if is_cancelled => OrderState::Canceled,
            State::PendingPayment => {
                let mut terms = payment_terms(&app, showtime, cached_event.as_deref()).await;
                if payment.awaited.is_some() {
                    terms.options.transfer_by = None;
                }
                payment_options = Some(terms.options);
                tickets.returns = terms.returns;
                tickets.returns_until = terms.returns_until;
                let pay = Pay { cards: terms.cards, ..pay_form(refused, Some(&order.email)) };
                OrderState::ToPay { pay, left: secs_until(order.pay_by, app.ctx.clock.now()) }
            }
            State::Completed => {
                let (passes, loaded) = load_tickets(&visit, here, opened, zone, &mut show).await;
                tickets = loaded;
                OrderState::Paid { passes }
            }
            State::Canceled => OrderState::Canceled,
            State::Expired => OrderState::Expired,
            // Refunds under way come first. In these states there is at least one refund.
            State::RefundDue | State::Refunded if !back.is_empty() => OrderState::Refunded(back.remove(0)),
            State::RefundDue | State::Refunded => {
                OrderState::Refunded(RefundView { amount: money(order.refunded), done: true })
            }
        };
        let is_reversed =
            |id| found.as_ref().and_then(|it| it.view.payment_history.get(id)).is_some_and(|it| it.is_reversed());
        let was_declined = order.state == State::PendingPayment
            && order.payments.last().is_some_and(|it| it.outcome == PaymentOutcome::Failed && !is_reversed(it.payment));
        let is_awaited = matches!(payment.awaited, Some(Awaited::Checking { .. } | Awaited::Pending));
        let notice = match (refused, &state) {
            _ if is_awaited || is_leaving => None,
            (Some((_, problem)), OrderState::ToPay { pay, .. }) => form_level_notice(pay, problem),
            (Some((_, problem)), _) => error_notice(problem),
            (None, _) => payment.notice.or(was_declined.then_some(Notice::CardDeclined)),
        };
        let mut lines = items(&order.places, Some(order.hold), showtime);
        if let OrderState::Paid { passes } = &state {
            // The total is what was paid, so places that were refunded since are listed too.
            lines.extend(passes.iter().filter(|pass| pass.state == PassState::Void).filter_map(refunded_item));
        }
        // After an exchange, the sum of the lines differs from the total of the order.
        let total = view_models::current_total(order, priced.as_ref());
        let info = ticket_info(&app, here, cached_event.as_deref());
        let exclusion = if is_cancelled { None } else { exclusion::of_order(&app, order, zone).await };
        let view = Order {
            order: order.order.to_string(),
            show,
            state,
            items: lines,
            total: money(total),
            back,
            email: order.email.clone(),
            name: name.clone(),
            payment_options,
            priced: priced.map(|all| view_models::priced_order(&showtime.layout, order, &all)),
            returns: tickets.returns,
            returns_until: tickets.returns_until,
            pass_terms: tickets.pass_terms,
            awaited: payment.awaited,
            may_arrive: payment.may_arrive,
            unbought: payment.unbought,
            objection_contact: payment.objection_contact,
            repayment: payment.repayment,
            email_form,
            receipts,
            link: tickets.link,
            by_link,
            is_on_buyers_device: visit.is_on_buyers_device,
            renewed: feedback.is_link_renewed,
            number: info.number,
            gift: feedback.is_gift,
            doors_at: info.doors_at,
            keep_seconds: info.keep_seconds,
            base: tickets.base,
            rows: tickets.rows,
            done: feedback.done,
            directions: info.directions,
            remaining_turn,
            exclusion,
        };
        // Reload until the pass codes are available, or until a concurrent payment has finished.
        let is_waiting = matches!(&view.state, OrderState::Paid { passes } if passes.is_empty())
            || notice == Some(Notice::PaymentInProgress);
        let renew_after = is_waiting.then_some(REFRESH_SECS).or(is_awaited.then_some(PROVIDER_REFRESH_SECS));
        visit.render(status, view, FrameSettings { heading: None, refresh_secs: renew_after, notice }).await
    })
}

/// The line item for a refunded seat or standing place.
fn refunded_item(pass: &Pass) -> Option<HoldItem> {
    let price = pass.price.clone()?;
    match (&pass.seat, &pass.area) {
        (Some(name), _) => Some(HoldItem::Seat { id: String::new(), name: name.clone(), price }),
        (None, Some(area)) => Some(HoldItem::Places { area: area.clone(), quantity: 1, price }),
        (None, None) => None,
    }
}

/// Lists pending refunds, then completed ones.
fn list_refunds(order: &OrderView) -> Vec<RefundView> {
    let foreign = order.foreign.iter().map(|foreign| {
        let amount = foreign.captured.amount - foreign.refunded.amount;
        (Money { amount, ..foreign.captured }, foreign.refunded)
    });
    let moved: Vec<(Money, Money)> = std::iter::once((order.refund_due, order.refunded)).chain(foreign).collect();
    let due = moved.iter().map(|(due, _)| (*due, false));
    let gone = moved.iter().map(|(_, gone)| (*gone, true));
    let all = due.chain(gone).filter(|(amount, _)| amount.amount > 0);
    all.map(|(amount, written)| RefundView { amount: money(amount), done: written }).collect()
}

/// What the order page shows beside the passes. The fields are those of [`Order`].
#[derive(Default)]
struct Tickets {
    base: Option<String>,
    link: Option<ShortLink>,
    rows: Vec<PassRow>,
    returns: Option<&'static str>,
    returns_until: Option<Moment>,
    pass_terms: Option<PassTermsView>,
}

/// Loads an order's passes. Without pass keys, or if the order cannot be read, there are none and the page reloads.
async fn load_tickets(
    visit: &Visit,
    here: &OrderWithShowtime,
    opened: OrderAccess,
    zone: Option<&str>,
    show: &mut Show,
) -> (Vec<Pass>, Tickets) {
    let app = visit.app.clone();
    let id = here.order.order;
    let mut base = visit.order_link.clone();
    let (code, mut found) = match (opened, visit.caller) {
        (OrderAccess::ByLink { code, passes }, _) => {
            base = Some(short_link(&code));
            (Some(code), *passes)
        }
        (_, Some(caller)) => match with_retry(|| app.checkout.get_order_passes(caller, id)).await {
            Ok((_, passes)) => {
                base = (caller.user == here.order.user).then(|| visit.order_path(id));
                (app.checkout.ticket_link_code_for_order(here).await.ok(), passes)
            }
            Err(problem) => {
                tracing::warn!(
                    event = "passes_load_failed",
                    code = %problem.code(),
                    "failed to load the passes of an order"
                );
                (None, OrderPasses::default())
            }
        },
        (_, None) => (None, OrderPasses::default()),
    };
    let layout = &here.showtime.layout;
    sort_passes(&mut found.passes, layout);
    let returns_until = found.returns_until(here).filter(|until| *until > app.ctx.clock.now());
    let mut tickets = Tickets {
        base,
        link: code.map(|code| ShortLink { url: app.ctx.site().url(&short_link(&code)), code }),
        rows: found.passes.iter().map(|pass| holder_row(pass, layout)).collect(),
        returns: found.lines.as_ref().and_then(|it| it.returns?.only_with_waitlist.then_some("waitlist")),
        returns_until: returns_until.map(|until| view_models::moment(until, zone)),
        pass_terms: found.lines.as_ref().and_then(|all| terms_of_tickets(all.rules, zone, app.ctx.clock.now())),
    };
    if show.change.is_some() && has_entry_day_stayed(&here.showtime, &found.passes).await {
        show.change = None;
    }
    add_entry_windows(&mut tickets.rows, &here.showtime, &found.passes).await;
    (found.passes.into_iter().map(|pass| view_models::pass(pass, here)).collect(), tickets)
}

/// What every ticket of an order shows.
pub(super) struct TicketInfo {
    pub(super) number: String,
    pub(super) keep_seconds: u64,
    pub(super) doors_at: Option<Moment>,
    pub(super) directions: VenueAccess,
}

pub(super) fn ticket_info(
    app: &AppState,
    OrderWithShowtime { order, showtime, .. }: &OrderWithShowtime,
    cached_event: Option<&CachedEvent>,
) -> TicketInfo {
    let doors_at = cached_event.and_then(|event| {
        let minutes = event_facts(event).doors.filter(|minutes| *minutes > 0)?;
        let at = Timestamp(showtime.starts_at().0.saturating_sub(u64::from(minutes) * 60_000));
        Some(view_models::moment(at, event.zone(showtime.info.venue)))
    });
    TicketInfo {
        number: order_number(order.order),
        keep_seconds: offline_ttl_secs(showtime, app.ctx.clock.now()),
        doors_at,
        directions: cached_event.map(|event| venue_directions(event, showtime)).unwrap_or_default(),
    }
}

/// How long a device should keep its offline copy of a page about this showtime.
pub(super) fn offline_ttl_secs(showtime: &Showtime, now: Timestamp) -> u64 {
    (showtime.starts_at().0 / 1_000 + OFFLINE_TTL_SECS).saturating_sub(now.0 / 1_000)
}
