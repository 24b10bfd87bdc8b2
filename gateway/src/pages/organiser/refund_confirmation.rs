//! The confirmation page for refunds, which cannot be undone.

use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::showtime_context::load_event;
use crate::pages::shared::view_models::{money, show};
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{AppState, OrderWithShowtime, RefundPreview, format_places};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::convert::orders::contact_email;
use vestibule_engine::{LineId, OrderLine, PassHolder, PassTransferState, Places};
use vestibule_web::views::{Money, PendingTransfer, RefundQuestion, RefundRow};

/// Shows what would be refunded. Confirming resubmits the same form with the field `sure`.
pub(super) async fn render_refund_confirmation(
    caller: Caller,
    mut visit: Visit,
    form: &Form,
    rows: Vec<RefundRow>,
    back: String,
) -> Result<Response, Problem> {
    let heading = visit.app.ctx.organisation_name(caller.organiser()?.organisation()?).await;
    let action = std::mem::replace(&mut visit.path, back.clone());
    let view = RefundQuestion {
        action,
        fields: form.to_submitted_fields(),
        back,
        total: total(&rows),
        rows,
        keeps_seats: !form.text("keep").is_empty() || form.text("part") == "amount",
    };
    visit.render(StatusCode::OK, view, FrameSettings { heading, ..FrameSettings::default() }).await
}

/// The sum of all amounts; `None` if there is none, or they have several currencies.
fn total(rows: &[RefundRow]) -> Option<Money> {
    let mut amounts = rows.iter().filter_map(|row| row.amount.clone());
    let first = amounts.next()?;
    amounts.try_fold(first, |sum, more| {
        (sum.currency == more.currency).then(|| Money { amount: sum.amount.saturating_add(more.amount), ..sum })
    })
}

/// The row for one order's refund.
pub(super) async fn refund_row(app: &AppState, caller: Caller, plan: RefundPreview) -> RefundRow {
    let all = app.passes.get_lines_for_staff(caller, plan.loaded.order.order).await.ok();
    let lines: Vec<&OrderLine> = all
        .iter()
        .flat_map(|it| &it.lines)
        .filter(|it| it.state.is_valid() && (plan.line_ids.is_empty() || plan.line_ids.contains(&it.line_id)))
        .collect();
    // An area gives up such tickets last.
    let count = |is_meant: fn(&OrderLine) -> bool| {
        let seats = lines
            .iter()
            .filter(|it| is_meant(it) && it.line_id.as_seat().is_some_and(|seat| plan.places.seats.contains(&seat)));
        let others = |area| {
            lines.iter().filter(|it| !is_meant(it) && it.line_id.as_standing().is_some_and(|it| it.0 == area)).count()
        };
        seats.count()
            + plan
                .places
                .areas
                .iter()
                .map(|&(area, count)| (count as usize).saturating_sub(others(area)))
                .sum::<usize>()
    };
    let is_refunded = |line: LineId| {
        let is_in_area = |(area, _)| plan.places.areas.iter().any(|it| it.0 == area);
        let is_named = line.as_seat().is_some_and(|seat| plan.places.seats.contains(&seat));
        lines.iter().any(|it| it.line_id == line) && (is_named || line.as_standing().is_some_and(is_in_area))
    };
    let transfers = all.iter().flat_map(|it| &it.transfers);
    let pending = transfers.filter(|it| it.state == PassTransferState::Pending && is_refunded(it.line_id));
    let sending = pending.map(|it| PendingTransfer {
        email: it.email.clone(),
        places: format_places(&Places::from_iter([it.line_id]), &plan.loaded.showtime.layout),
    });
    let row = row(app, &plan.loaded, &plan.places, Some(money(plan.amount))).await;
    if all.is_none() {
        return row;
    }
    RefundRow {
        scanned: count(|it| it.is_used),
        transferred: count(|it| it.holder != PassHolder::Buyer),
        sending: sending.collect(),
        ..row
    }
}

/// The row for an order with nothing to refund.
pub(super) async fn empty_row(app: &AppState, here: &OrderWithShowtime) -> RefundRow {
    row(app, here, &here.order.places, None).await
}

async fn row(app: &AppState, here: &OrderWithShowtime, places: &Places, amount: Option<Money>) -> RefundRow {
    let OrderWithShowtime { order, name, showtime } = here;
    RefundRow {
        show: show(showtime, load_event(app, showtime).await.as_deref()),
        email: contact_email(order).to_owned(),
        name: name.clone(),
        places: format_places(places, &showtime.layout),
        amount,
        ..RefundRow::default()
    }
}
