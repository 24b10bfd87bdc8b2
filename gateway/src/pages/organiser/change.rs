//! Reschedules, reprices or cancels a showtime. After a cancellation, the page shows the progress of the refunds.

use super::cancelled::path_of;
use super::form_state::{RejectedForm, form_state};
use super::planner::prices::{format_amount, parse_amount};
use super::settings_page::dearer_types;
use super::timetable::timetable_rows;
use crate::cache::{CachedEvent, Showtime};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::about::show_with_changes;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::RefusedField;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::local_time::VenueTimeZone;
use crate::pages::shared::next_path::next_path;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::{moment, money, order_number};
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::services::{Edit, Precondition, RescheduleRequest, WriteResult, resets_check_ins_by_default};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_engine::{CategoryId, Millis, Money, Patch, QueueState, SettingValue, ShowtimeId, ShowtimeSettings};
use vestibule_web::minor_digits;
use vestibule_web::views::{ChangeShow, FailedRefund, OrderLink, PayoutDue, PendingChange, PriceChange, Repayment};

/// How often the page reloads while refunds are under way.
const REFRESH_SECS: u32 = 5;

/// The `done` value that makes the page ask for confirmation of a cancellation.
const CONFIRM_CANCEL: &str = "asked";
/// How long before the start guests may have been admitted.
const DOORS_OPEN_MAX: Millis = Millis::from_secs(12 * 60 * 60);

fn start_field(showtime: &Showtime, event: &CachedEvent) -> Field {
    let clock = VenueTimeZone::of(event.zone(showtime.info.venue));
    Field::time("starts", &clock.format(showtime.starts_at())).labelled("terms-start")
}

fn price_fields(showtime: &Showtime, settings: &ShowtimeSettings) -> Vec<Field> {
    let bands = showtime.layout.map.categories.iter().zip(&settings.prices);
    let fields = bands.enumerate().map(|(index, (band, price))| {
        let amount = format_amount(price.amount, minor_digits(&price.currency.to_string()));
        Field::text(&format!("price-{index}"), &amount).labelled("form-prices").of_item(&band.name)
    });
    fields.collect()
}

/// `GET /organiser/showtimes/{id}/change`
pub(crate) async fn show_page(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    super::jobs::add_unfinished_jobs(&mut visit, caller).await;
    render_page(id, caller, visit, query.text("done").filter(|written| *written != CONFIRM_CANCEL), None, None).await
}

/// `POST /organiser/showtimes/{id}/change/move`: without `sure`, only asks for confirmation.
pub(crate) async fn reschedule(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, cached_event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let clock = VenueTimeZone::of(cached_event.zone(showtime.info.venue));
    let precondition = Precondition::of_start(showtime.starts_at());
    let merged = visit.merge(&form, &[start_field(&showtime, &cached_event)]);
    if visit.has_conflicts() {
        return render_typed(id, caller, visit, &form).await;
    }
    let starts_at = match FormReader::new(&merged).edited_text("starts").map(|text| clock.parse(&text, "", &[])) {
        Some(Ok(starts_at)) => starts_at,
        Some(Err(_)) => return render_field_error(id, caller, visit, &form, "starts", "time").await,
        // The confirmation was sent twice.
        None if form.has("sure") && form.text("starts") == merged.text("starts") => {
            return visit.redirect(&format!("{}?done=move", path_of(id)), None, None);
        }
        None => return render_field_error(id, caller, visit, &form, "starts", "same").await,
    };
    if starts_at <= app.ctx.clock.now() {
        return render_field_error(id, caller, visit, &form, "starts", "passed").await;
    }
    if !form.has("sure") {
        // Offline doors may have scans that nobody knows of yet.
        let now = app.ctx.clock.now();
        let may_have_scans = showtime.starts_at() < now + DOORS_OPEN_MAX
            || app.check_in.get_arrivals(caller, id).await.is_ok_and(|it| it.arrived > 0);
        let preview = with_retry(|| app.timetables.preview_edit(caller, id, Edit::Start(starts_at))).await?;
        let zone = cached_event.zone(showtime.info.venue);
        let pending = PendingChange {
            new_start: Some(moment(starts_at, zone)),
            resets_check_ins: may_have_scans.then(|| resets_check_ins_by_default(showtime.starts_at(), starts_at, now)),
            timetable: timetable_rows(&preview, zone),
            ..PendingChange::default()
        };
        return ask_for_confirmation(id, caller, visit, &form, pending).await;
    }
    let start = RescheduleRequest {
        starts_at,
        reason: form.text("why").to_owned(),
        alongside: form.has("alongside"),
        resets_check_ins: form.has("reset-asked").then(|| form.has("reset")),
        precondition: Some(precondition),
    };
    match with_retry(|| app.sales.move_showtime(caller, id, &form.key, start.clone())).await {
        Err(problem) if problem.code() == Code::VenueTaken => {
            render_field_error(id, caller, visit, &form, "starts", "taken").await
        }
        Err(problem) => {
            render_refusal(
                id,
                caller,
                visit,
                &form,
                problem,
                &[("startsAt", "starts", "passed"), ("reason", "why", "text")],
            )
            .await
        }
        moved => redirect_or_render(id, caller, visit, &form, "move", moved).await,
    }
}

/// `POST /organiser/showtimes/{id}/change/prices`: without `sure`, a large change only asks for confirmation.
pub(crate) async fn reprice(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (_, showtime) = with_retry(|| app.ctx.get_own_showtime(caller, id)).await?;
    let before = with_retry(|| app.ctx.read_settings(id)).await?.settings;
    let merged = visit.merge(&form, &price_fields(&showtime, &before));
    if visit.has_conflicts() {
        return render_typed(id, caller, visit, &form).await;
    }
    let mut reader = FormReader::new(&merged);
    let mut values = Vec::new();
    let mut changes = Vec::new();
    for ((band, &old), index) in showtime.layout.map.categories.iter().zip(&before.prices).zip(0..) {
        let field = format!("price-{index}");
        if merged.is_edited(&field)
            && let Some(amount) =
                reader.required(&field, "price", |text| parse_amount(text, &old.currency.to_string()).ok())
        {
            let new = Money { amount, ..old };
            values.push(SettingValue::Price(CategoryId(index), new));
            changes.push((band.name.clone(), old, new));
        }
    }
    if let Err(errors) = reader.finish(()) {
        return render_page(id, caller, visit, None, Some(RejectedForm { form: &form, errors }), None).await;
    }
    if form.has("edit") || !form.has("sure") && changes.iter().any(|&(_, old, new)| is_large_change(old, new)) {
        let new_prices = changes
            .into_iter()
            .map(|(name, old, new)| PriceChange { band: name, old: money(old), new: money(new) })
            .collect();
        let pending = PendingChange { new_prices, ..PendingChange::default() };
        return ask_for_confirmation(id, caller, visit, &form, pending).await;
    }
    let patch = Patch::new(values).unless_changed_since(&before);
    let changed = with_retry(|| app.sales.patch_settings(caller, id, &form.key, patch.clone())).await;
    if changed.is_ok() && form.has("all") {
        let settings = Vec::from_iter(changes.iter().map(|(band, ..)| format!("price:{band}")));
        return visit.redirect(&next_path(id, &form, "", &settings), None, None);
    }
    redirect_or_render(id, caller, visit, &form, "prices", changed.map(|written| written.map(drop))).await
}

/// Whether a price changes by more than a quarter, which may well be a typing mistake.
pub(super) fn is_large_change(old: Money, new: Money) -> bool {
    old.amount.abs_diff(new.amount) > old.amount.unsigned_abs() / 4
}

/// Shows a change with its consequences. With `edit`, returns to the form and its values.
async fn ask_for_confirmation(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    form: &Form,
    pending: PendingChange,
) -> Result<Response, Problem> {
    let pending = if form.has("edit") {
        PendingChange::default()
    } else {
        PendingChange { fields: form.to_submitted_fields(), ..pending }
    };
    render_with_pending(id, caller, visit, None, Some(RejectedForm { form, errors: FieldErrors::new() }), None, pending)
        .await
}

/// `POST /organiser/showtimes/{id}/change/cancel`: without `sure`, only asks for confirmation.
pub(crate) async fn cancel(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let reason = form.text("reason");
    if reason.is_empty() {
        return render_field_error(id, caller, visit, &form, "reason", "needed").await;
    }
    if !form.has("sure") {
        return render_page(
            id,
            caller,
            visit,
            Some(CONFIRM_CANCEL),
            Some(RejectedForm { form: &form, errors: FieldErrors::new() }),
            None,
        )
        .await;
    }
    match with_retry(|| app.sales.cancel_showtime(caller, id, &form.key, reason)).await {
        Err(problem) => render_refusal(id, caller, visit, &form, problem, &[("reason", "reason", "text")]).await,
        canceled => redirect_or_render(id, caller, visit, &form, "cancel", canceled).await,
    }
}

/// Shows a form that was not saved, with its values.
async fn render_typed(id: ShowtimeId, caller: Caller, visit: Visit, form: &Form) -> Result<Response, Problem> {
    render_page(id, caller, visit, None, Some(RejectedForm { form, errors: FieldErrors::new() }), None).await
}

async fn render_field_error(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    form: &Form,
    field: &str,
    why: &'static str,
) -> Result<Response, Problem> {
    render_page(id, caller, visit, None, Some(RejectedForm { form, errors: [(field.to_owned(), why)].into() }), None)
        .await
}

/// Shows a refusal at its field, or else above the page.
async fn render_refusal(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    form: &Form,
    problem: Problem,
    fields: &[RefusedField<'_>],
) -> Result<Response, Problem> {
    let (errors, problem) = match FormReader::new(form).reject_refused(problem, fields) {
        Ok(errors) => (errors, None),
        Err(problem) => {
            super::jobs::add_unfinished_jobs(&mut visit, caller).await;
            (FieldErrors::new(), visit.note_conflict(problem).err())
        }
    };
    render_page(id, caller, visit, None, Some(RejectedForm { form, errors }), problem).await
}

async fn redirect_or_render(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    form: &Form,
    what: &str,
    result: Result<WriteResult<()>, Problem>,
) -> Result<Response, Problem> {
    match result {
        Ok(_) => visit.redirect(&format!("{}?done={what}", path_of(id)), None, None),
        Err(problem) => render_refusal(id, caller, visit, form, problem, &[]).await,
    }
}

async fn render_page(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    done: Option<&str>,
    refused: Option<RejectedForm<'_>>,
    problem: Option<Problem>,
) -> Result<Response, Problem> {
    render_with_pending(id, caller, visit, done, refused, problem, PendingChange::default()).await
}

async fn render_with_pending(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    done: Option<&str>,
    refused: Option<RejectedForm<'_>>,
    problem: Option<Problem>,
    pending: PendingChange,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, cached_event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let back = with_retry(|| app.sales.get_refund_progress(caller, id)).await?;
    visit.path = path_of(id);
    let dearer_types = dearer_types(&showtime, &showtime.pricing_options().await.unwrap_or_default().types);
    visit.frame.channels = app.notifications.cached_relay_capabilities(showtime.group()).await;
    let terms = showtime.terms();
    let currency = back.returned.currency.to_string();
    let saved = with_retry(|| app.ctx.read_settings(id)).await?;
    let mut fields = price_fields(&showtime, &saved.settings);
    fields.push(start_field(&showtime, &cached_event));
    let status = match (&problem, &refused) {
        (Some(problem), _) => problem.status(),
        (None, Some(refused)) if !refused.errors.is_empty() => StatusCode::UNPROCESSABLE_ENTITY,
        (None, _) => StatusCode::OK,
    };
    let mut unreachable = Vec::new();
    let mut payouts = Vec::new();
    if (done == Some(CONFIRM_CANCEL) || terms.cancellation.is_some())
        && let Ok((tasks, currency)) = app.counter.get_cancellation_tasks(caller, id).await
    {
        unreachable =
            tasks.unreachable.iter().map(|&it| OrderLink { id: it.to_string(), number: order_number(it) }).collect();
        let due = ["cash", "terminal", "transfer"].into_iter().zip(tasks.payouts).filter(|it| it.1 > 0);
        payouts = due.map(|(method, amount)| PayoutDue { method, amount: money(Money { amount, currency }) }).collect();
    }
    let by_hand = !app.payments.provider_capabilities(showtime.info.organisation).refunds;
    let is_moving = terms.cancellation.is_some() && back.waiting + back.under_way > 0 && !by_hand;
    let failures = back.failures.iter().map(|&(order, due)| FailedRefund {
        order: OrderLink { id: order.to_string(), number: order_number(order) },
        due: money(due),
    });
    let ends_at = saved.settings.closes_at.filter(|_| saved.state != QueueState::Closed);
    let view = ChangeShow {
        sale_ends_at: ends_at.map(|at| moment(at, cached_event.zone(showtime.info.venue))),
        show: show_with_changes(&showtime, Some(&cached_event)),
        forms: form_state(&mut visit, &fields, refused, done),
        categories: showtime.layout.map.categories.iter().map(|category| category.name.clone()).collect(),
        currency,
        repayment: Repayment {
            waiting: back.waiting,
            under_way: back.under_way,
            failed: back.failed,
            refunded: back.refunded,
            returned: money(back.returned),
            outstanding: money(back.outstanding),
            failures: failures.collect(),
            by_hand,
        },
        unreachable,
        payouts,
        pending,
        dearer_types,
    };
    let heading = Some(cached_event.seller.clone());
    let notice = problem.as_ref().and_then(error_notice);
    let settings = FrameSettings { heading, refresh_secs: is_moving.then_some(REFRESH_SECS), notice };
    visit.render(status, view, settings).await
}
