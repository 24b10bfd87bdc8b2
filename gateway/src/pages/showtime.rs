//! The page of a showtime. Its content depends on how far the visitor has come:
//!
//! ```text
//!   outside ─join─▶ in line ─▶ called ─claim─▶ seats ─hold─▶ seats held ─▶ checkout ─order─▶ /orders/{id}
//! ```

use super::entry_requirements::entry_path_of;
use super::form::Form;
use super::orders::order_path;
use super::showtime_context::{Scene, as_of, bill_of, left, path_of, pay_path_of};
use super::visit::{FrameSettings, Visit, is_passing, notice_of};
use super::{checkout, expired_hold, queue, seats, queue_banner, view_models};
use crate::services::is_unused;
use crate::services::quantity;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::http::session::code_cookie;
use axum::response::Response;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_cluster::Consistency;
use vestibule_engine::{HoldId, OrderState, OrderView, QueueState, ShowtimeId, TicketId};
use vestibule_web::View;
use vestibule_web::views::{Bought, Loss, Notice};

/// How soon a page reloads that shows an old status, if nothing else is due earlier.
const LATE_SECS: u32 = 10;

/// A form that was refused, and why.
pub(super) struct Refused<'a> {
    pub(super) problem: Problem,
    pub(super) form: &'a Form,
}

/// `GET /showtimes/{id}`. With `?code=` the browser stores the code, and is redirected to the address without it.
pub(super) async fn show(Id(id): Id<ShowtimeId>, mut visit: Visit, query: Query) -> Result<Response, Problem> {
    let Some(code) = query.text("code") else { return draw(id, visit, &query, None, None).await };
    let desk = Arc::clone(&visit.desk);
    match desk.end_of_code(id, code).await.map_err(Problem::from) {
        Ok(until) => {
            visit.keep(code_cookie(&desk, id, code, until.0 / 1_000)?);
            visit.go_on(&path_of(id), None, None)
        }
        Err(problem) if problem.code().is_accident() => Err(problem),
        Err(problem) => {
            visit.path = path_of(id);
            draw(id, visit, &query, None, notice_of(&problem)).await
        }
    }
}

/// Shows the page of a refused form again, with the entered values and the reason. Whoever has yet to pass the gate of the sale
/// is led there.
pub(super) async fn again(
    id: ShowtimeId,
    mut visit: Visit,
    query: &Query,
    refused: Refused<'_>,
) -> Result<Response, Problem> {
    match refused.problem.code() {
        Code::NotEligible => return visit.go_on(&entry_path_of(id), None, None),
        Code::AlreadyUsed => return visit.go_on(&format!("{}?used=1", entry_path_of(id)), None, None),
        _ => {}
    }
    visit.path = path_of(id);
    draw(id, visit, query, Some(refused), None).await
}

async fn draw(
    id: ShowtimeId,
    mut visit: Visit,
    query: &Query,
    refused: Option<Refused<'_>>,
    notice: Option<Notice>,
) -> Result<Response, Problem> {
    let desk = Arc::clone(&visit.desk);
    let showtime = desk.mirror.showtime(id).await?;
    visit.about = Some(id);
    let bill = bill_of(&desk, &showtime).await;
    let show = view_models::show(&showtime, bill.as_deref());
    let status = showtime.status().await;
    visit.tell_of(&showtime, bill.as_deref());
    if showtime.particulars().cancellation.is_some() {
        visit.note_queue(id, false);
        let status = if refused.is_some() { StatusCode::CONFLICT } else { StatusCode::OK };
        return visit.page(status, &View::Canceled(show), FrameSettings::default()).await;
    }
    let seen = async {
        let status = status?;
        let standing = match visit.caller {
            Some(caller) => desk.see_standing(caller, &showtime, &status, visit.index_min(id.group())).await?,
            None => Arc::default(),
        };
        if status.overage().is_some() && standing.ticket.is_some() {
            // Whoever is in line gets the page that says that the place is safe.
            return Err(Problem::new(Code::Unavailable, "the line gives no answer"));
        }
        let channel = desk.channel_kept(id, visit.code_for(id)).await?;
        let opened = match &channel {
            Some(channel) => desk.seats_of_channel(id, channel).await?,
            None => Vec::new(),
        };
        let mut passes_line = !opened.is_empty() && left(&status.view) == 0;
        if passes_line {
            showtime.read_particulars(Consistency::AppliedMin(0)).await?;
            passes_line = showtime.particulars().lets_codes_pass;
        }
        Ok((status, standing, channel, opened, passes_line))
    };
    let (status, standing, channel, opened, passes_line) = match seen.await {
        Ok(seen) => seen,
        Err(problem) if is_passing(&problem) => return queue::lost(visit, &showtime, show).await,
        Err(problem) => return Err(problem),
    };
    let scene = Scene { showtime, status, bill, show, standing, channel, opened, passes_line, now: desk.clock.now() };

    // The form of a checkout, and the hold that it showed.
    let of_checkout = refused.as_ref().and_then(|refused| Some((refused.form, refused.form.parsed::<HoldId>("hold")?)));
    let is_due = |order: &&OrderView| match of_checkout {
        Some((_, hold)) => order.hold == hold,
        None => refused.is_none() && order.state == OrderState::PendingPayment,
    };
    // A transfer takes days, in which the buyer may want more seats.
    if let Some(order) = scene.standing.orders.iter().rev().find(is_due)
        && (of_checkout.is_some() || !desk.awaits_transfer(order.order).await)
    {
        return visit.go_on(&order_path(order.order), None, None);
    }
    visit.note_queue(id, queue_banner::is_under_way(&scene.standing));
    let held = scene.held();
    if let Some(hold) = held {
        scene.showtime.know_prices(hold.hold, &hold.places, hold.total).await;
    }
    let lapsed = match of_checkout {
        Some((form, _)) if held.is_none() && visit.caller.is_some() => expired_hold::view(&visit, &scene, form).await,
        _ => None,
    };
    if desk.is_only_accessible_left(&scene.showtime, &scene.status).await {
        visit.details.only_accessible.push(id.to_string());
    }
    let wants_to_pay = query.text("pay").is_some() || !scene.takes_holds();
    let (view, renew_after) = match (held, lapsed) {
        (Some(hold), _) if wants_to_pay => {
            let typed = refused.as_ref().map(|refused| (refused.form, &refused.problem));
            visit.path = pay_path_of(id);
            (View::Checkout(checkout::checkout(&mut visit, &scene, hold, typed).await), None)
        }
        (_, Some((checkout, retake))) => {
            visit.details.pay.until = of_checkout.and_then(|(form, _)| form.parsed("until")).unwrap_or_default();
            visit.details.pay.retake = Some(retake);
            (View::Checkout(checkout), None)
        }
        _ if held.is_some() || scene.is_inside() => {
            let form = refused.as_ref().map(|refused| refused.form);
            let ticket = scene.standing.ticket.as_ref();
            visit.details.session = ticket.map(|ticket| TicketId { showtime: id, number: ticket.number }.to_string());
            visit.details.session_seconds = scene.status.view.sale.admission.session_ttl.0 / 1_000;
            (View::Seats(seats::view(&desk, &scene, held, query, form).await?), None)
        }
        _ => {
            let (view, renew_after) = queue::view(&desk, &scene, visit.caller).await?;
            visit.details.line = queue::details(&scene);
            // Nobody has anything here, so there is nothing to explain. Announcements may still have this address.
            let moved_to =
                visit.details.line.new_sale.clone().filter(|path| path != "/" && is_unused(&scene.status.view));
            if let Some(path) = moved_to {
                return visit.go_on(&path, None, None);
            }
            (View::Line(view), renew_after)
        }
    };
    let is_new = scene.standing.ticket.is_none() && scene.standing.holds.is_empty() && scene.standing.orders.is_empty();
    if is_new && scene.status.overage().is_none() && scene.status.view.state != QueueState::Closed {
        Box::pin(visit.tell_asks(id)).await;
    }
    visit.details.relayed = desk.relayed(id.group()).await;
    visit.details.seats = seats::details(&desk, &scene, &view, query).await?;
    let status = refused.as_ref().map_or(StatusCode::OK, |refused| refused.problem.status());
    let notice = notice.or_else(|| {
        refused.as_ref().and_then(|Refused { problem, .. }| match &view {
            View::Checkout(checkout) => checkout::notice_beside(&checkout.pay, problem),
            _ => notice_of(problem),
        })
    });
    let notice = match held {
        Some(hold) if of_checkout.is_some_and(|(_, shown)| shown != hold.hold) => Some(Notice::HoldChanged),
        Some(_) => notice,
        None => without_hold(&mut visit, &scene, query, of_checkout.map(|(form, _)| form), notice),
    };
    let as_of = as_of(&scene.status, scene.now, scene.show.starts_at.zone.as_deref());
    let renew_after = if as_of.is_some() { renew_after.or(Some(LATE_SECS)) } else { renew_after };
    let notice = notice.or(as_of);
    visit.page(status, &view, FrameSettings { heading: None, renew_after, notice }).await
}

/// The notice for a visitor who holds no seats. Whoever came to pay is told why; whoever has paid, that they have.
/// `checkout` is the form that they sent from there.
fn without_hold(
    visit: &mut Visit,
    scene: &Scene,
    query: &Query,
    checkout: Option<&Form>,
    notice: Option<Notice>,
) -> Option<Notice> {
    let details = &mut visit.details.pay;
    details.bought = bought(scene);
    let Some(pay) = query.text("pay") else { return notice };
    details.loss = match checkout {
        _ if visit.caller.is_none() => Some(Loss::Cookies),
        Some(form) => expired_hold::loss(form, scene.now),
        // A page whose timer has run out says so.
        None => (pay == "late").then_some(Loss::Time),
    };
    let is_back_from_paying = details.bought.is_some() && details.loss.is_none();
    notice.or((!is_back_from_paying).then_some(Notice::HoldGone))
}

/// The tickets that the visitor has for this showtime.
fn bought(scene: &Scene) -> Option<Bought> {
    let paid: Vec<_> = scene.standing.orders.iter().filter(|order| order.state == OrderState::Completed).collect();
    let href = match paid[..] {
        [] => return None,
        [order] => order_path(order.order),
        _ => "/tickets".to_owned(),
    };
    Some(Bought { quantity: paid.iter().map(|order| quantity(&order.places)).sum(), href })
}
