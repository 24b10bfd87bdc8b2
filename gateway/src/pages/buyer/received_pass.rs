//! The page of a transferred ticket, which the recipient opens from their email. It shows nothing else of the order.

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
use axum::response::Response;
use http::{HeaderMap, StatusCode};
use vestibule_engine::PassTransferState;
use vestibule_notifications::seats;
use vestibule_web::views::{PassPage, SeatKind};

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
    holder.visit.details.ticket.passes.sender = holder.access.sender_name();
    let zone = here.showtime.schedule().venue.time_zone.clone();
    let now = holder.visit.app.ctx.clock.now();
    holder.visit.details.pass_terms =
        found.lines.as_ref().and_then(|all| terms_of_tickets(all.rules, zone.as_deref(), now));
    let code = pass.pass.code.clone().filter(|_| state == "accepted");
    let layout = &here.showtime.layout;
    let kind = transfer.line_id.as_seat().and_then(|seat| seats::kind_of(&layout.map, &layout.index, seat));
    let ticket = &mut holder.visit.details.ticket;
    ticket.marks = vec![kind.map(|kind| if kind == SeatKind::Wheelchair { "wheelchair" } else { "companion" })];
    ticket.passes.rows = vec![holder_row(pass, layout)];
    ticket.passes.done = confirmation(&query);
    holder.visit.add_entry_windows(&here.showtime, &found.passes).await;
    holder.render(&here, PassPage::Received { state, code }, StatusCode::OK).await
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
