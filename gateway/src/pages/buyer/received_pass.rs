//! The page of a transferred ticket, which the recipient opens from their email. It shows nothing else of the order.

use super::orders::ticket_info;
use super::pass_page::HolderVisit;
use super::saved_links::SavedLinks;
use crate::common::error::no_such_order;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::http::responses::download;
use crate::pages::shared::form::Form;
use crate::pages::shared::pass_rows::{confirmation, holder_row};
use crate::pages::shared::pass_terms::terms_of_tickets;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::sale_schedule::{add_entry_windows, has_entry_day_stayed};
use crate::pages::shared::showtime_context::load_event;
use crate::pages::shared::visit::FrameSettings;
use axum::response::Response;
use http::{HeaderMap, StatusCode};
use vestibule_engine::PassTransferState;
use vestibule_web::views::ReceivedPassPage;

/// `GET /passes/{pass}/{token}`
pub(crate) async fn show(mut holder: HolderVisit, headers: HeaderMap, query: Query) -> Result<Response, Problem> {
    let (here, found) = with_retry(|| holder.visit.app.passes.get_passes(&holder.access)).await?;
    let (transfer, pass) = holder.access.received().zip(found.passes.first()).ok_or_else(no_such_order)?;
    // Reading the status refreshes the cancellation state. The ticket is shown even if the read fails.
    let _ = here.showtime.status().await;
    let state = match transfer.state {
        PassTransferState::Cancelled => "taken-back",
        _ if !pass.is_valid() || here.showtime.terms().cancellation.is_some() => "void",
        PassTransferState::Pending => "pending",
        PassTransferState::Accepted if pass.is_held() => "accepted",
        PassTransferState::Accepted => "forwarded",
    };
    if !matches!(state, "taken-back" | "void") {
        SavedLinks::add(&mut holder.visit, &headers, &holder.base)?;
    }
    let zone = here.showtime.schedule().venue.time_zone.clone();
    let now = holder.visit.app.ctx.clock.now();
    let code = pass.pass.code.clone().filter(|_| state == "accepted");
    let layout = &here.showtime.layout;
    let cached_event = load_event(&holder.visit.app, &here.showtime).await;
    let info = ticket_info(&holder.visit.app, &here, cached_event.as_deref());
    let mut view = ReceivedPassPage {
        state,
        code,
        show: holder.add_showtime(&here.showtime, cached_event.as_deref()).await,
        pass_terms: found.lines.as_ref().and_then(|all| terms_of_tickets(all.rules, zone.as_deref(), now)),
        directions: info.directions,
        base: Some(holder.base),
        rows: vec![holder_row(pass, layout)],
        done: confirmation(&query),
        sender: holder.access.sender_name(),
        number: info.number,
        doors_at: info.doors_at,
        keep_seconds: info.keep_seconds,
        // Only the buyer can return a ticket.
        returns_until: None,
    };
    if view.show.change.is_some() && has_entry_day_stayed(&here.showtime, &found.passes).await {
        view.show.change = None;
    }
    add_entry_windows(&mut view.rows, &here.showtime, &found.passes).await;
    holder.visit.render(StatusCode::OK, view, FrameSettings::default()).await
}

/// `POST /passes/{pass}/{token}/accept`
pub(crate) async fn accept(holder: HolderVisit, form: Form) -> Result<Response, Problem> {
    match with_retry(|| holder.visit.app.passes.accept_pass_transfer(&holder.access, &form.key)).await {
        Ok(written) => holder.confirm("accepted", written.index),
        // The page says that the ticket was taken back or is void.
        Err(problem) if problem.status() == StatusCode::CONFLICT => holder.visit.redirect(&holder.base, None, None),
        Err(problem) => Err(problem),
    }
}

/// `GET /passes/{pass}/{token}/ticket.pdf`
pub(crate) async fn download_pdf(HolderVisit { visit, access, .. }: HolderVisit) -> Result<Response, Problem> {
    download(with_retry(|| visit.app.passes.render_received_pass(&access, visit.language)).await?)
}
