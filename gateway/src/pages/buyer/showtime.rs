//! The showtime page. Its content depends on the visitor's progress:
//!
//! ```text
//!   outside ─join─▶ queued ─▶ called ─claim─▶ seats ─hold─▶ seats held ─▶ checkout ─order─▶ /orders/{id}
//! ```

use super::buyer_status::{bought, order_to_pay};
use super::orders::order_path;
use super::sale_hints::{SaleHints, load_schedule};
use super::waitlist_access::offer_ended_path_of;
use super::{ballot, checkout, exclusion, expired_hold, queue, room_queue, seats, tour};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::http::session::code_cookie;
use crate::pages::shared::entry_requirements::entry_path_of;
use crate::pages::shared::form::Form;
use crate::pages::shared::queue_banner;
use crate::pages::shared::retry::is_transient;
use crate::pages::shared::showtime_context::{QueueContext, load_queue_event, path_of, pay_path_of, stale_notice};
use crate::pages::shared::tour::tour_view;
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::services::{BuyerStage, is_unused};
use axum::response::Response;
use futures::FutureExt;
use futures::future::BoxFuture;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_cluster::Consistency;
use vestibule_engine::{HoldId, ShowtimeId};
use vestibule_web::PageView;
use vestibule_web::views::{CanceledPage, Checkout, ExcludedPage, Loss, Notice, QueuePage, Seats};

/// Refresh interval of a page that shows a stale status and has no interval of its own.
const STALE_REFRESH_SECS: u32 = 10;

/// The page for the visitor's progress.
enum Step {
    Queue(Box<QueuePage>),
    Seats(Box<Seats>),
    Checkout(Box<Checkout>),
}

/// A form that was refused, and why.
pub(crate) struct FormRefusal<'a> {
    pub(crate) problem: Problem,
    pub(crate) form: &'a Form,
}

/// `GET /showtimes/{id}`. With `?code=`, stores the access code in a cookie and redirects to the URL without it,
/// or to that of the sale's replacement.
pub(crate) async fn show(Id(id): Id<ShowtimeId>, mut visit: Visit, query: Query) -> Result<Response, Problem> {
    let Some(code) = query.text("code") else { return render_page(id, visit, &query, None, None).await };
    let app = Arc::clone(&visit.app);
    let id = app.inventory.sale_for_code(id).boxed().await?;
    match app.inventory.channel_code_expiry(id, code).await.map_err(Problem::from) {
        Ok(until) => {
            visit.add_cookie(code_cookie(&app, id, code, until.0 / 1_000)?);
            visit.redirect(&path_of(id), None, None)
        }
        Err(problem) if problem.code().is_server_error() => Err(problem),
        Err(problem) => {
            visit.path = path_of(id);
            render_page(id, visit, &query, None, error_notice(&problem)).await
        }
    }
}

/// Shows the checkout for the visitor's current hold.
pub(super) async fn render_checkout(id: ShowtimeId, visit: Visit) -> Result<Response, Problem> {
    render_page(id, visit, &Query::of("pay", "1"), None, None).await
}

/// Shows the page again after a rejected form, with the entered values and the reason. Redirects a visitor who has not
/// passed the entry gate to that gate.
pub(crate) async fn render_form_error(
    id: ShowtimeId,
    mut visit: Visit,
    query: &Query,
    refused: FormRefusal<'_>,
) -> Result<Response, Problem> {
    match refused.problem.code() {
        Code::NotEligible if visit.passed_gate.is_some() => {
            return visit.redirect(&format!("{}?refused=1", entry_path_of(id)), None, None);
        }
        Code::NotEligible => return visit.redirect(&entry_path_of(id), None, None),
        Code::AlreadyUsed => return visit.redirect(&format!("{}?used=1", entry_path_of(id)), None, None),
        Code::SharedCodeUsedUp => return visit.redirect(&format!("{}?used-up=1", entry_path_of(id)), None, None),
        _ => {}
    }
    visit.path = path_of(id);
    render_page(id, visit, query, Some(refused), None).await
}

fn render_page<'a>(
    id: ShowtimeId,
    mut visit: Visit,
    query: &'a Query,
    refused: Option<FormRefusal<'a>>,
    notice: Option<Notice>,
) -> BoxFuture<'a, Result<Response, Problem>> {
    Box::pin(async move {
        let app = Arc::clone(&visit.app);
        let queue = app.ctx.cache.queue(id.own_queue()).await?;
        if let Some(room) = queue.room() {
            return room_queue::render(visit, room, queue, query, refused.map(|refused| refused.problem)).await;
        }
        visit.current_showtime = Some(id);
        let cached_event = load_queue_event(&app, &queue).await;
        let status = queue.status().await;
        let show = visit.add_queue(&queue, cached_event.as_deref());
        if queue.is_cancelled() {
            visit.track_queue(id, false);
            visit.frame.tour = status.as_ref().ok().and_then(tour_view);
            let status = if refused.is_some() { StatusCode::CONFLICT } else { StatusCode::OK };
            return visit.render(status, CanceledPage { show }, FrameSettings::default()).await;
        }
        let seen = async {
            let status = status?;
            let standing = match visit.caller {
                Some(caller) => app.queue.get_buyer_state(caller, &status, visit.index_min(id.group())).await?,
                None => Arc::default(),
            };
            if status.stale_age().is_some() && standing.ticket.is_some() {
                // A queued visitor gets the page that says that their position is safe.
                return Err(Problem::new(Code::Unavailable, "the queue is unavailable"));
            }
            let channel = app.inventory.channel_from_cookie(id, visit.code_for(id)).await?;
            let opened = match &channel {
                Some(channel) => app.inventory.list_channel_seats(id, channel).await?,
                None => Vec::new(),
            };
            let mut bypasses_queue = !opened.is_empty() && status.sale.supply.open == 0;
            if bypasses_queue && let Some(showtime) = queue.showtime() {
                showtime.read_terms(Consistency::AppliedMin(0)).await?;
                bypasses_queue = showtime.terms().lets_codes_pass;
            }
            Ok((status, standing, channel, opened, bypasses_queue))
        };
        let (status, standing, channel, opened, bypasses_queue) = match seen.await {
            Ok(seen) => seen,
            Err(problem) if is_transient(&problem) => return queue::render_unavailable(visit, &queue, show).await,
            Err(problem) => return Err(problem),
        };
        let context = QueueContext {
            queue,
            status,
            cached_event,
            show,
            standing,
            channel,
            channel_seats: opened,
            bypasses_queue,
            now: app.ctx.clock.now(),
        };

        // The submitted checkout form, if any, and the hold that it showed.
        let of_checkout =
            refused.as_ref().and_then(|refused| Some((refused.form, refused.form.parsed::<HoldId>("hold")?)));
        let has_ended = refused.as_ref().is_some_and(|refused| is_about_ended_step(&refused.problem));
        let order = match of_checkout {
            Some((_, hold)) => context.standing.orders.iter().rfind(|order| order.hold == hold).map(|it| it.order),
            None if refused.is_none() || has_ended => order_to_pay(&app, &context.standing, &context.status).await,
            None => None,
        };
        if let Some(order) = order {
            return visit.redirect(&order_path(order), None, None);
        }
        // An offer that has ended cannot be held again.
        let is_for_offer = |form: &Form| form.has("offer") || (form.has("entry") && visit.caller.is_some());
        if context.offer().is_none() && of_checkout.is_some_and(|(form, _)| is_for_offer(form)) {
            return visit.redirect(&offer_ended_path_of(id), None, None);
        }
        let keeps_place = queue_banner::keeps_place(&context.standing, &context.status, context.now);
        // In a tour, the banner follows the buyer's round, which leads to all dates.
        let queue_id = context.standing.ticket.as_ref().map_or(id, |ticket| ticket.queue.showtime());
        visit.current_showtime = Some(queue_id);
        let is_ballot_page = ballot::is_shown(&context);
        visit.track_queue(queue_id, !is_ballot_page && (keeps_place || context.standing.is_in_progress()));
        visit.frame.tour = tour_view(&context.status);
        if !context.standing.orders.is_empty() {
            visit.remember_sale(id);
        }
        let refusal = refused.as_ref().map(|refused| &refused.problem);
        if let Some(exclusion) = exclusion::of_visitor(&visit, &context, refusal).await {
            let status = refusal.map_or(StatusCode::OK, Problem::status);
            return visit
                .render(status, ExcludedPage { show: context.show, exclusion }, FrameSettings::default())
                .await;
        }
        if refused.is_none()
            && notice.is_none()
            && let Some(path) = tour::redirect_path(&context)
        {
            return visit.redirect(&path, None, None);
        }
        if let Some(ticket) = tour::turn_in_round(&context) {
            let notice = refused.and_then(|refused| error_notice(&refused.problem));
            return tour::choose_date(visit, &context, ticket, notice).boxed().await;
        }
        if is_ballot_page {
            visit.frame.bought = bought(&context.standing);
            return ballot::render(visit, &context, refused.map(|refused| refused.problem), notice).boxed().await;
        }
        // A round has no seats: its holds are on its dates.
        let seated = context.with_showtime();
        let held = seated.as_ref().and(context.current_hold());
        if let Some((seated, hold)) = seated.as_ref().zip(held) {
            seated.showtime.ensure_prices(hold.hold, &hold.places, hold.total).await;
        }
        let lapsed = match (&seated, of_checkout) {
            (Some(seated), Some((form, _))) if held.is_none() && visit.caller.is_some() => {
                expired_hold::view(&visit, seated, form).await
            }
            _ => None,
        };
        let wants_to_pay = query.text("pay").is_some() || !context.accepts_holds() || context.offer().is_some();
        let (view, renew_after) = match (&seated, held, lapsed) {
            (Some(seated), Some(hold), _) if wants_to_pay => {
                let typed = refused.as_ref().map(|refused| (refused.form, &refused.problem));
                // A browser that has only opened an offer's link needs that link for every further request.
                if visit.offer_code.is_none() {
                    visit.path = pay_path_of(id);
                }
                let mut checkout = checkout::checkout(&visit, seated, hold, typed).await;
                if query.parsed::<i64>("seen").ok().flatten().is_some_and(|seen| seen < checkout.hold.total.amount) {
                    checkout.choices.get_or_insert_default().refusal.get_or_insert("tier_sold_out");
                }
                (Step::Checkout(Box::new(checkout)), None)
            }
            (_, _, Some((mut checkout, retake))) => {
                checkout.schedule = load_schedule(&visit, &context, false).await;
                visit.frame.retake = Some(retake);
                (Step::Checkout(Box::new(checkout)), None)
            }
            (Some(seated), ..) if held.is_some() || context.can_choose_seats() => {
                let hints = SaleHints::load(&visit, &context, true).await;
                let has_reduced_prices = visit.has_reduced_prices(&seated.showtime).await;
                let form = refused.as_ref().map(|refused| refused.form);
                let seats = seats::view(&app, seated, held, query, form, hints, has_reduced_prices).await?;
                (Step::Seats(Box::new(seats)), None)
            }
            _ => {
                // The replaced sale was never used, so redirect without an explanation. Its URL may still appear in
                // announcements.
                let moved_to = queue::replacement_sale_path(&context)
                    .filter(|path| path != "/" && is_unused(&context.status.view));
                if let Some(path) = moved_to {
                    return visit.redirect(&path, None, None);
                }
                let hints = SaleHints::load(&visit, &context, false).await;
                let (queue, renew_after) = queue::view(&app, &context, visit.caller, hints).await?;
                (Step::Queue(Box::new(queue)), renew_after)
            }
        };
        if !matches!(view, Step::Checkout(_)) {
            visit.frame.unpaid = context
                .standing
                .unpaid_order()
                .map(|order| queue_banner::unpaid_order_view(order, &context.show, context.now));
        }
        visit.frame.channels = app.notifications.cached_relay_capabilities(id.group()).await;
        let status = refused.as_ref().map_or(StatusCode::OK, |refused| refused.problem.status());
        let notice = notice.or_else(|| {
            refused.as_ref().and_then(|FormRefusal { problem, .. }| match &view {
                Step::Checkout(checkout) => checkout::form_level_notice(&checkout.pay, problem),
                _ => error_notice(problem),
            })
        });
        let notice = match held {
            Some(hold) if of_checkout.is_some_and(|(_, shown)| shown != hold.hold) => Some(Notice::HoldChanged),
            Some(_) => notice,
            None => no_hold_notice(&mut visit, &context, query, of_checkout.map(|(form, _)| form), notice),
        };
        let as_of = stale_notice(&context.status, context.now, context.show.starts_at.zone.as_deref());
        let renew_after = if as_of.is_some() { renew_after.or(Some(STALE_REFRESH_SECS)) } else { renew_after };
        let notice = notice.or(as_of);
        let settings = FrameSettings { heading: None, refresh_secs: renew_after, notice };
        let view: Box<dyn PageView> = match view {
            Step::Queue(view) => view,
            Step::Seats(view) => view,
            Step::Checkout(view) => view,
        };
        visit.render_boxed(status, view, settings).await
    })
}

/// Whether a form was refused because its turn or its hold is over. Buying on another device ends both.
fn is_about_ended_step(problem: &Problem) -> bool {
    matches!(error_notice(problem), Some(Notice::NotAdmitted | Notice::HoldGone | Notice::OrderOver))
}

/// The message for a visitor without a hold: why the hold ended if they came to pay, or that they already have tickets.
/// `checkout` is the checkout form that they submitted.
fn no_hold_notice(
    visit: &mut Visit,
    context: &QueueContext,
    query: &Query,
    checkout: Option<&Form>,
    notice: Option<Notice>,
) -> Option<Notice> {
    let frame = &mut visit.frame;
    frame.bought = bought(&context.standing);
    let pay = query.text("pay");
    // Only the checkout form names its hold. After any other request, the hold or the turn may have ended in an order.
    if checkout.is_none() && (frame.bought.is_some() || context.standing.unpaid_order().is_some()) {
        let has_missed_turn = matches!(context.standing.stage(&context.status), BuyerStage::Missed);
        return match notice {
            Some(Notice::NotAdmitted) if !has_missed_turn => None,
            Some(Notice::HoldGone | Notice::OrderOver) => Some(Notice::BasketEmpty),
            None if pay == Some("late") => Some(Notice::BasketEmpty),
            notice => notice,
        };
    }
    let Some(pay) = pay else { return notice };
    frame.loss = match checkout {
        _ if visit.caller.is_none() => Some(Loss::Cookies),
        Some(form) => expired_hold::end_reason(form, context.now),
        // A page whose countdown has expired sends `pay=late`.
        None => (pay == "late").then_some(Loss::Time),
    };
    notice.or(Some(Notice::HoldGone))
}
