//! The page where staff look up, release or revoke an access code, and set the shared code.

use super::shared::{PageResult, form_with_confirmation, form_with_values};
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::order_number;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::about::queue_with_changes;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FormReader;
use crate::pages::shared::next_path::next_path;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::AppState;
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_api::convert::invitation_codes::code_state;
use vestibule_engine::{AccessCodeView, Patch, SaleAudience, SettingValue, ShowtimeId, ShowtimeSettings};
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
    let queue = with_retry(|| visit.app.queue.queue_of(id)).await?.showtime();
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
pub(crate) async fn save_shared(Id(id): Id<ShowtimeId>, caller: Caller, mut visit: Visit, form: Form) -> PageResult {
    let app = visit.app.clone();
    with_retry(|| app.queue.get_own_gated(caller, id)).await?;
    let view = with_retry(|| app.sales.get_settings(caller, id)).await?;
    let merged = visit.merge(&form, &shared_code_fields(&view.settings));
    let mut reader = FormReader::new(&merged);
    let orders_max = reader.edited("maxOrders", "shared-orders", |text| text.parse().ok().filter(|max| *max > 0));
    if !visit.has_conflicts() && !reader.has_errors() {
        let code = reader.edited_text("sharedCode");
        let saved = with_retry(|| patch_shared_code(&app, caller, id, &view.settings, code.as_deref(), orders_max));
        let Err(problem) = saved.await else {
            return visit.redirect_to(&next_path(id, &form, "access-codes?done=saved", &["shared-code".to_owned()]));
        };
        match visit.note_conflict(problem) {
            Ok(()) => {}
            Err(problem) if problem.code() == Code::OutOfBounds => reader.reject("sharedCode", "shared-code"),
            Err(problem) => return Err(problem),
        }
    }
    let mut forms = form_with_values(&["sharedCode", "maxOrders", "all"].map(|name| (name, merged.text(name))));
    forms.wrong = reader.into_errors();
    render(id, caller, visit, forms, None).await
}

/// Saves the edited fields. An emptied code is removed with its limit.
async fn patch_shared_code(
    app: &AppState,
    caller: Caller,
    id: ShowtimeId,
    read: &ShowtimeSettings,
    code: Option<&str>,
    orders_max: Option<Option<u32>>,
) -> Result<(), ServiceError> {
    let mut values = Vec::from_iter(orders_max.map(SettingValue::SharedCodeOrdersMax));
    match code {
        Some("") => values = vec![SettingValue::SharedCode(None)],
        Some(text) => {
            values.push(SettingValue::SharedCode(Some(app.access_codes.parse_shared_code(caller, id, text).await?)));
        }
        None => {}
    }
    let patch = Patch::new(values).unless_changed_since(read);
    app.sales.patch_settings(caller, id, &IdempotencyKey::new(None), patch).await.map(drop)
}

fn shared_code_fields(settings: &ShowtimeSettings) -> [Field; 2] {
    let orders_max = settings.shared_code_orders_max.map(|max| max.to_string());
    [
        Field::text("sharedCode", settings.shared_code.as_ref().map_or("", |it| &it.text)),
        Field::text("maxOrders", &orders_max.unwrap_or_default()),
    ]
}

async fn render(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    mut forms: Forms,
    found: Option<CodeUse>,
) -> PageResult {
    let app = visit.app.clone();
    let (queue, event) = with_retry(|| app.access_codes.reload_own_sale(caller, id)).await?;
    let view = with_retry(|| app.sales.get_settings(caller, id)).await?;
    let fields = shared_code_fields(&view.settings);
    visit.mark_seen(&fields);
    for (name, saved) in fields.iter().flat_map(Field::inputs) {
        forms.values.entry(name.clone()).or_insert_with(|| saved.clone());
    }
    // A tour's dates have no codes of their own.
    let other_dates = event.other_dates(id, app.ctx.clock.now()).filter(|it| it.showtime.tour().is_none());
    let other_dates = if id.tour().is_some() { 0 } else { other_dates.count() as u64 };
    visit.path = path_of(id);
    let status = if forms.wrong.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let page = AccessCodesPage {
        show: queue_with_changes(&queue, Some(&event)),
        path: path_of(id),
        forms,
        needs_code: view.settings.admits == SaleAudience::Invited,
        found,
        shared_orders: view.shared_code_orders,
        other_dates,
    };
    let settings = FrameSettings { heading: Some(event.seller.clone()), ..FrameSettings::default() };
    visit.render(status, page, settings).await
}
