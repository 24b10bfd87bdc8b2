//! Entry gates: the page where organisers restrict who may take part in a sale, and the page where buyers prove their
//! eligibility.

use super::confirm_codes;
use super::shared::{
    PageResult, form_with_confirmation, form_with_error, form_with_values, providers, to_field_error, unknown_action,
    with_next_param,
};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{AccessCodesThrottled, Id, Query};
use crate::http::problem::Problem;
use crate::pages::buyer::queue_forms;
use crate::pages::buyer::showtime::{FormRefusal, render_form_error};
use crate::pages::shared::about::queue_with_changes;
use crate::pages::shared::edits::Field;
use crate::pages::shared::entry_requirements::{
    describe_admits, entry_path_of, format_admits, parse_admits, requirements_view,
};
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FormReader;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::sale_terms::sale_terms;
use crate::pages::shared::showtime_context::{load_queue_event, path_of};
use crate::pages::shared::tour::tour_view;
use crate::pages::shared::view_models::list_error_view;
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::Visit;
use crate::services::{AppState, CodeListError, GateProofs, NewCodes, parse_code_list};
use crate::tokens::{AuthSource, Caller};
use axum::Extension;
use axum::extract::Request;
use bytes::Bytes;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_engine::{
    Gate, OrganisationId, Patch, QueueState, SaleAudience, SettingValue, ShowtimeId, ShowtimeSettings,
};
use vestibule_web::views::{Forms, Topic};

/// The access codes that the last form has added.
#[derive(Default)]
struct NewCodeReport {
    made: Vec<String>,
    imported_count: Option<u32>,
}

/// `GET /organiser/showtimes/{id}/entry`
pub(crate) async fn show_gate(Id(id): Id<ShowtimeId>, caller: Caller, visit: Visit, query: Query) -> PageResult {
    let queue = with_retry(|| visit.app.queue.queue_of(id)).await?.showtime();
    if queue != id {
        return visit.redirect_to(&format!("/organiser{}", entry_path_of(queue)));
    }
    let imported_count = query.text("imported").and_then(|count| count.parse().ok());
    render_gate(
        id,
        caller,
        visit,
        form_with_confirmation(&query),
        NewCodeReport { imported_count, ..NewCodeReport::default() },
    )
    .await
}

/// `POST /organiser/showtimes/{id}/entry`
pub(crate) async fn change_gate(Id(id): Id<ShowtimeId>, caller: Caller, visit: Visit, request: Request) -> PageResult {
    let app = visit.app.clone();
    with_retry(|| app.queue.get_own_gated(caller, id)).await?;
    let (form, file) = Form::with_file(request, &app).await?;
    if form.text("do") == "gate" {
        return save_gate(id, caller, visit, &form).await;
    }
    let own: Vec<&str> = form.text("confirmed-codes").lines().collect();
    let mut others = Vec::new();
    if form.has("all") {
        let (_, event) = with_retry(|| app.access_codes.reload_own_sale(caller, id)).await?;
        let dates = event.other_dates(id, app.ctx.clock.now()).map(|it| it.showtime);
        // A tour's dates have no codes of their own.
        others.extend(dates.filter(|date| date.tour().is_none()));
    }
    let made = match form.text("do") {
        "make" => {
            let count = form.parsed("count").filter(|count| *count > 0).unwrap_or(usize::MAX);
            with_retry(|| {
                app.access_codes.add_to_dates(caller, id, &others, NewCodes { own: &[], generated: count }, &form.key)
            })
            .await
        }
        "add" => return preview_codes(id, caller, visit, &form, file).await,
        "import" => {
            with_retry(|| {
                app.access_codes.add_to_dates(caller, id, &others, NewCodes { own: &own, generated: 0 }, &form.key)
            })
            .await
        }
        _ => return Err(unknown_action()),
    };
    match made {
        Ok(_) if !own.is_empty() => {
            visit.redirect_to(&format!("/organiser{}?imported={}", entry_path_of(id), own.len()))
        }
        Ok(made) if made.is_empty() => visit.redirect_to(&format!("/organiser{}?done=saved", entry_path_of(id))),
        Ok(made) => {
            render_gate(id, caller, visit, Forms::default(), NewCodeReport { made, imported_count: None }).await
        }
        Err(problem) => {
            render_gate(
                id,
                caller,
                visit,
                form_with_error(&form, &["count", "codes"], to_field_error(problem)?),
                NewCodeReport::default(),
            )
            .await
        }
    }
}

fn gate_fields(visit: &Visit, settings: &ShowtimeSettings) -> [Field; 2] {
    let admits = Field::text("admits", &format_admits(&settings.admits)).labelled("eligibility-who");
    [
        admits.shown_as(describe_admits(visit, &settings.gate())),
        Field::checkbox("work", settings.needs_work).labelled("eligibility-work"),
    ]
}

async fn save_gate(id: ShowtimeId, caller: Caller, mut visit: Visit, form: &Form) -> PageResult {
    let app = visit.app.clone();
    let view = with_retry(|| app.sales.get_settings(caller, id)).await?;
    let fields = gate_fields(&visit, &view.settings);
    let merged = visit.merge(form, &fields);
    let mut forms = form_with_values(&["admits", "work"].map(|name| (name, merged.text(name))));
    if !visit.has_conflicts() {
        let reader = FormReader::new(&merged);
        let admits = reader.edited_text("admits").map(|text| parse_admits(&text).ok_or_else(unknown_action));
        let admits = admits.transpose()?.map(SettingValue::Admits);
        let needs_work = reader.edited_checkbox("work").map(SettingValue::NeedsWork);
        let patch = Patch::new(admits.into_iter().chain(needs_work)).unless_changed_since(&view.settings);
        let key = IdempotencyKey::new(None);
        let Err(problem) = with_retry(|| app.sales.patch_settings(caller, id, &key, patch.clone())).await else {
            return visit.redirect_to(&format!("/organiser{}?done=saved", entry_path_of(id)));
        };
        if let Err(problem) = visit.note_conflict(problem) {
            forms = form_with_error(form, &[], to_field_error(problem)?);
        }
    }
    render_gate(id, caller, visit, forms, NewCodeReport::default()).await
}

/// Reads the pasted or uploaded codes, and asks whether to import them.
async fn preview_codes(id: ShowtimeId, caller: Caller, visit: Visit, form: &Form, file: Bytes) -> PageResult {
    let pasted = form.untrimmed("codes");
    let field = if file.is_empty() { "codes" } else { "file" };
    let rejected = |why| {
        let mut forms = form_with_error(form, &["all"], (field, why));
        forms.values.insert("codes".to_owned(), pasted.to_owned());
        forms
    };
    if !file.is_empty() && !pasted.trim().is_empty() {
        return render_gate(id, caller, visit, rejected("codes-twice"), NewCodeReport::default()).await;
    }
    let input = if file.is_empty() { Bytes::from(pasted.to_owned()) } else { file };
    let forms = match visit.app.ctx.file_pool.run(move || parse_code_list(&input)).await? {
        Ok(list) => return confirm_codes::render(id, caller, visit, &list, form.has("all")).await,
        Err(CodeListError::Empty) => rejected("codes"),
        Err(CodeListError::Line(error)) => Forms { list_error: Some(list_error_view(error)), ..rejected("codes") },
        Err(CodeListError::Unreadable(reason)) => {
            let mut forms = rejected("codes-unreadable");
            forms.values.insert("reason".to_owned(), reason);
            forms
        }
    };
    render_gate(id, caller, visit, forms, NewCodeReport::default()).await
}

async fn render_gate(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    mut forms: Forms,
    NewCodeReport { made, imported_count }: NewCodeReport,
) -> PageResult {
    let app = visit.app.clone();
    let (queue, cached_event) = with_retry(|| app.access_codes.reload_own_sale(caller, id)).await?;
    let view = with_retry(|| app.sales.get_settings(caller, id)).await?;
    let fields = gate_fields(&visit, &view.settings);
    visit.mark_seen(&fields);
    for (name, saved) in fields.iter().flat_map(Field::inputs) {
        forms.values.entry(name.clone()).or_insert_with(|| saved.clone());
    }
    let used = with_retry(|| app.queue.get_gate(id, true)).await?.codes_used;
    visit.path = format!("/organiser{}", entry_path_of(id));
    let show = queue_with_changes(&queue, Some(&cached_event));
    let providers = providers(&app);
    visit
        .render_identity_page(
            Topic::Gate {
                show,
                providers,
                codes: view.access_codes,
                used,
                made,
                imported_count,
                site_url: app.ctx.site().url(""),
            },
            forms,
        )
        .await
}

/// The sale that has replaced this one. Only a closed sale is looked up, so that a presale's crowd costs no queries.
async fn replacement_of(app: &AppState, id: ShowtimeId) -> Result<Option<ShowtimeId>, Problem> {
    let queue = with_retry(|| app.ctx.cache.queue(id.own_queue())).await?.require_sale()?;
    if !queue.status().await.is_ok_and(|status| status.view.state == QueueState::Closed) {
        return Ok(None);
    }
    Ok(Some(with_retry(|| app.inventory.sale_for_code(id)).await?).filter(|sale| *sale != id))
}

/// `GET /showtimes/{id}/entry`. A link to a replaced sale leads to its replacement, with its code.
pub(crate) async fn show_entry(Id(id): Id<ShowtimeId>, visit: Visit, query: Query) -> PageResult {
    if let Some(sale) = Box::pin(replacement_of(&visit.app, id)).await? {
        let mut parameters = form_urlencoded::Serializer::new(String::new());
        parameters.extend_pairs(query.text("invitation").map(|code| ("invitation", code)));
        return visit.redirect_to(&format!("{}?{}", entry_path_of(sale), parameters.finish()));
    }
    let mut forms = form_with_values(&[("invitation", query.text("invitation").unwrap_or_default())]);
    forms.wrong.extend(query.text("used").map(|_| ("page".to_owned(), "used")));
    forms.wrong.extend(query.text("used-up").map(|_| ("page".to_owned(), "code-used-up")));
    if query.text("refused").is_some() {
        let view = with_retry(|| visit.app.queue.get_gate(id, false)).await?;
        let queue = with_retry(|| visit.app.queue.queue_of(id)).await?;
        if view.gate.admits == SaleAudience::Invited && visit.has_passed_gate(queue, &view) {
            forms.wrong.insert("page".to_owned(), "code-lost");
        }
    }
    forms.done = query.text("accepted").map(|_| "accepted".to_owned());
    render_entry(id, visit, forms).await
}

/// `POST /showtimes/{id}/entry`: passes the gate, and joins the queue if joining has begun.
pub(crate) async fn pass_gate(
    Id(id): Id<ShowtimeId>,
    mut visit: Visit,
    throttled: Option<Extension<AccessCodesThrottled>>,
    mut form: Form,
) -> PageResult {
    let app = visit.app.clone();
    let caller = visit.caller_or_new_guest(&form).await?;
    let [code, altcha] = ["invitation", "altcha"].map(|name| Some(form.text(name)).filter(|text| !text.is_empty()));
    let proofs = GateProofs { code, altcha, is_address_throttled: throttled.is_some() };
    let has_code = code.is_some();
    match with_retry(|| app.queue.pass_gate(caller, id, proofs)).await {
        Ok(()) => visit.record_gate_passed(id).await?,
        Err(problem) if problem.code() == Code::NotEligible && form.has("invitation") && code.is_none() => {
            return render_entry(id, visit, form_with_error(&form, &[], ("invitation", "needed"))).await;
        }
        Err(problem) if problem.code() == Code::Excluded => {
            return Box::pin(render_form_error(id, visit, &Query::default(), FormRefusal { problem, form: &form }))
                .await;
        }
        Err(problem) if problem.code() == Code::AlreadyUsed && has_code => {
            return render_entry(id, visit, form_with_error(&form, &["invitation"], ("invitation", "code-in-use")))
                .await;
        }
        Err(problem) => {
            return render_entry(id, visit, form_with_error(&form, &["invitation"], to_field_error(problem)?)).await;
        }
    }
    let queue = app.ctx.cache.queue(id.own_queue()).await?.require_sale()?;
    if queue.status().await.is_ok_and(|status| status.view.state == QueueState::Scheduled) {
        let next = if has_code { format!("{}?accepted=1", entry_path_of(id)) } else { path_of(id) };
        return visit.redirect_to(&next);
    }
    form.set("enter", vec!["1".to_owned()]);
    queue_forms::join(Id(id), visit, form).await
}

/// The step that the visitor must complete elsewhere before passing the gate, if any.
async fn missing_requirement(
    visit: &Visit,
    gate: &Gate,
    organisation: OrganisationId,
) -> Result<Option<&'static str>, Problem> {
    let account = match visit
        .signed_in()
        .filter(|_| matches!(gate.admits, SaleAudience::Confirmed | SaleAudience::Provider(_)))
    {
        Some(caller) => Some(with_retry(|| visit.app.sessions.get_own_account(caller)).await?.account),
        None => None,
    };
    Ok(match (&gate.admits, account) {
        (SaleAudience::Confirmed, None) => Some("sign-in"),
        (SaleAudience::Confirmed, Some(account)) => account.confirmed().is_none().then_some("confirm"),
        (SaleAudience::Provider(_), None) => Some("provider"),
        (SaleAudience::Provider(name), Some(account)) => {
            account.logins.iter().all(|it| it.provider != *name).then_some("link")
        }
        (SaleAudience::Shop, _) => {
            visit.caller.is_none_or(|caller| caller.via != AuthSource::Shop(organisation)).then_some("shop")
        }
        _ => (visit.caller.is_none() && !visit.app.ctx.config.guests).then_some("sign-in"),
    })
}

async fn render_entry(id: ShowtimeId, mut visit: Visit, mut forms: Forms) -> PageResult {
    let app = visit.app.clone();
    let here = visit.path.clone();
    let queue = app.ctx.cache.queue(id.own_queue()).await?.require_sale()?;
    let mut gate = with_retry(|| app.queue.get_gate(id, false)).await?.gate;
    if gate == Gate::default() {
        // Bypass the cache, so that a stale entry cannot redirect a visitor back to the page that just refused them.
        gate = with_retry(|| app.queue.get_gate(id, true)).await?.gate;
    }
    if gate == Gate::default() {
        return visit.redirect_to(&path_of(id));
    }
    let cached_event = load_queue_event(&app, &queue).await;
    let lacks = missing_requirement(&visit, &gate, queue.organisation()).await?;
    if let SaleAudience::Provider(name) = &gate.admits {
        forms.values.insert("url".to_owned(), with_next_param(&format!("/account/with/{name}"), &here));
    }
    let is_throttled = forms.wrong.get("page") == Some(&"needs-work");
    let challenge = match (gate.needs_work || is_throttled) && lacks.is_none() {
        true => Some(app.queue.create_proof_of_work_challenge(id, visit.expected_submitter()).await?.to_string()),
        false => None,
    };
    let status = if forms.wrong.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let show = visit.add_queue(&queue, cached_event.as_deref());
    let mut terms = None;
    // Without the status, the form still works, but does not follow the sale.
    if let Ok(status) = queue.status().await {
        terms = Some(Box::new(sale_terms(&status, Some(app.ctx.clock.now()), |at| {
            moment(at, show.starts_at.zone.as_deref())
        })));
        visit.frame.tour = tour_view(&status);
    }
    let topic = Topic::Entry {
        show,
        asks: requirements_view(&app, &gate),
        lacks,
        challenge,
        follows_entry: terms.is_some(),
        terms,
    };
    visit.render_identity_page_with(status, topic, forms, Some(&here)).await
}
