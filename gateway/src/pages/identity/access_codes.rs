//! The page where staff look up, release or revoke an access code, and set the shared code.

use super::shared::{PageResult, form_with_confirmation, form_with_error};
use crate::common::validation::order_number;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::about::show_with_changes;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_api::convert::invitation_codes::code_state;
use vestibule_engine::{AccessCodeView, SaleAudience, ShowtimeId};
use vestibule_web::views::{AccessCodesPage, CodeUse, Forms, OrderLink};

fn code_use(view: &AccessCodeView) -> CodeUse {
    CodeUse {
        state: code_state(view),
        has_place: view.ticket.is_some(),
        position: view.ticket.as_ref().and_then(|ticket| ticket.place),
        has_hold: view.has_hold,
        is_on_waitlist: view.is_on_waitlist,
        orders: view.orders.iter().map(|&id| OrderLink { id: id.to_string(), number: order_number(id) }).collect(),
    }
}

fn path_of(id: ShowtimeId) -> String {
    format!("/organiser/showtimes/{id}/access-codes")
}

/// `GET /organiser/showtimes/{id}/access-codes`
pub(crate) async fn show_page(Id(id): Id<ShowtimeId>, caller: Caller, visit: Visit, query: Query) -> PageResult {
    let queue = with_retry(|| visit.app.queue.queue_of(id)).await?;
    if queue != id {
        return visit.redirect_to(&path_of(queue));
    }
    let mut forms = form_with_confirmation(&query);
    let mut found = None;
    if let Some(code) = query.text("code").map(str::trim).filter(|code| !code.is_empty()) {
        forms.values.insert("code".to_owned(), code.to_owned());
        found = Some(match with_retry(|| visit.app.access_codes.get_access_code(caller, id, code)).await {
            Ok(found) => code_use(&found.view),
            Err(problem) if is_unknown(&problem) => {
                let is_shared = with_retry(|| visit.app.access_codes.is_shared_code(caller, id, code)).await?;
                CodeUse { state: if is_shared { "shared" } else { "unknown" }, ..CodeUse::default() }
            }
            Err(problem) => return Err(problem),
        });
    }
    render(id, caller, visit, forms, found).await
}

/// `POST /organiser/showtimes/{id}/access-codes/release`
pub(crate) async fn release(Id(id): Id<ShowtimeId>, caller: Caller, visit: Visit, form: Form) -> PageResult {
    let result = with_retry(|| visit.app.access_codes.release_access_code(caller, id, form.text("code"))).await;
    report(id, visit, &form, result, "released")
}

/// `POST /organiser/showtimes/{id}/access-codes/revoke`
pub(crate) async fn revoke(Id(id): Id<ShowtimeId>, caller: Caller, visit: Visit, form: Form) -> PageResult {
    let result = with_retry(|| visit.app.access_codes.revoke_access_code(caller, id, form.text("code"))).await;
    report(id, visit, &form, result, "revoked")
}

fn is_unknown(problem: &Problem) -> bool {
    matches!(problem.code(), Code::NoSuchAccessCode | Code::NoSuchInvitationCode)
}

/// Confirms a change. If the code is gone, because it was revoked meanwhile, the page looks it up again.
fn report(
    id: ShowtimeId,
    visit: Visit,
    form: &Form,
    result: Result<(), Problem>,
    done: &str,
) -> Result<Response, Problem> {
    let mut query = form_urlencoded::Serializer::new(String::new());
    match result {
        Ok(()) => query.append_pair("done", done),
        Err(problem) if is_unknown(&problem) => query.append_pair("code", form.text("code")),
        Err(problem) => return Err(problem),
    };
    visit.redirect_to(&format!("{}?{}", path_of(id), query.finish()))
}

/// `POST /organiser/showtimes/{id}/access-codes/shared`
pub(crate) async fn save_shared(Id(id): Id<ShowtimeId>, caller: Caller, visit: Visit, form: Form) -> PageResult {
    let app = visit.app.clone();
    let code = Some(form.text("sharedCode")).filter(|code| !code.is_empty());
    let orders_max = form.parsed::<u32>("maxOrders").filter(|max| *max > 0);
    let error = if orders_max.is_none() && !form.text("maxOrders").is_empty() {
        ("maxOrders", "shared-orders")
    } else {
        // Emptying only the code removes it.
        match with_retry(|| app.access_codes.set_shared_code(caller, id, code, code.and(orders_max))).await {
            Ok(_) => return visit.redirect_to(&format!("{}?done=saved", path_of(id))),
            Err(problem) if problem.code() == Code::OutOfBounds => ("sharedCode", "shared-code"),
            Err(problem) => return Err(problem),
        }
    };
    render(id, caller, visit, form_with_error(&form, &["sharedCode", "maxOrders"], error), None).await
}

async fn render(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    mut forms: Forms,
    found: Option<CodeUse>,
) -> PageResult {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.access_codes.reload_own_sale(caller, id)).await?;
    let gate = with_retry(|| app.queue.get_gate(id, true)).await?.gate;
    let shared = with_retry(|| app.access_codes.get_shared_code(caller, id)).await?;
    if let Some(code) = shared.code {
        forms.values.entry("sharedCode".to_owned()).or_insert(code.text);
        let limit = code.orders_max.map(|max| max.to_string());
        forms.values.entry("maxOrders".to_owned()).or_insert(limit.unwrap_or_default());
    }
    visit.path = path_of(id);
    let status = if forms.wrong.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let view = AccessCodesPage {
        show: show_with_changes(&showtime, Some(&event)),
        path: path_of(id),
        forms,
        needs_code: gate.admits == SaleAudience::Invited,
        found,
        shared_orders: shared.orders,
    };
    let settings = FrameSettings { heading: Some(event.seller.clone()), ..FrameSettings::default() };
    visit.render(status, view, settings).await
}
