//! Asks for confirmation before a refund, since money that was sent cannot be fetched back.

use crate::services::{Desk, OrderHere, RefundPreview, write_places};
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::showtime_context::bill_of;
use crate::pages::view_models::{money, show};
use crate::pages::visit::{FrameSettings, Visit};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_engine::Places;
use vestibule_web::View;
use vestibule_web::views::{Money, RefundQuestion, RefundRow};

/// Shows what would be refunded, and asks. The confirmation is the same form again, with the field `sure`.
pub(super) async fn ask(
    caller: Caller,
    mut visit: Visit,
    form: &Form,
    rows: Vec<RefundRow>,
    back: String,
) -> Result<Response, Problem> {
    let heading = visit.desk.house_name(caller.organiser()?.organisation()?).await;
    let action = std::mem::replace(&mut visit.path, back.clone());
    let view = RefundQuestion {
        action,
        fields: form.to_resend(),
        back,
        total: total(&rows),
        rows,
        keeps_seats: !form.text("keep").is_empty(),
    };
    visit.page(StatusCode::OK, &View::RefundQuestion(view), FrameSettings { heading, ..FrameSettings::default() }).await
}

/// The sum of all amounts; `None` if there is none, or they have several currencies.
fn total(rows: &[RefundRow]) -> Option<Money> {
    let mut amounts = rows.iter().filter_map(|row| row.amount.clone());
    let first = amounts.next()?;
    amounts.try_fold(first, |sum, more| {
        (sum.currency == more.currency).then(|| Money { amount: sum.amount.saturating_add(more.amount), ..sum })
    })
}

/// The refund of one order.
pub(super) async fn refund_row(desk: &Desk, plan: RefundPreview) -> RefundRow {
    row(desk, &plan.here, &plan.places, Some(money(plan.amount))).await
}

/// An order of which nothing can be refunded.
pub(super) async fn empty_row(desk: &Desk, here: &OrderHere) -> RefundRow {
    row(desk, here, &here.order.places, None).await
}

async fn row(desk: &Desk, here: &OrderHere, places: &Places, amount: Option<Money>) -> RefundRow {
    let OrderHere { order, name, showtime } = here;
    RefundRow {
        show: show(showtime, bill_of(desk, showtime).await.as_deref()),
        email: order.email.clone(),
        name: name.clone(),
        places: write_places(places, &showtime.layout),
        amount,
    }
}
