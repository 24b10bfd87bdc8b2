//! A showtime's ticket types and promo codes. The query parameter `type` or `code` opens the form for one of them, and
//! `new` opens an empty form.

use super::cancelled;
use super::form_state::{RejectedForm, form_state};
use super::pricing_forms::{audience_name, code_fields, parse_code, parse_type, tax_fields, type_fields};
use super::settings_page::{dearer_types, price_bands};
use super::timetable::{Question, ask_before_saving};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::local_time::VenueTimeZone;
use crate::pages::shared::next_path::next_path;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::{moment, money};
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::services::Edit;
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_api::bodies::pricing::TaxPercent;
use vestibule_engine::{
    Money, Patch, PromoCodeView, PromoEffect, PromoSettings, SettingValue, SettingsView, ShowtimeId, TicketTypeId,
    TypeSettings, normalise_promo_code,
};
use vestibule_web::Words;
use vestibule_web::views::{PricingPage, PromoCodeRow, TicketTypeRow};

/// The open form, and the result of the last submission.
#[derive(Default)]
struct PageState<'a> {
    /// `type` or `code`, with the number or code that is edited.
    editor: Option<(&'static str, &'a str)>,
    done: Option<&'a str>,
    submitted: Option<&'a Form>,
    wrong: FieldErrors,
    problem: Option<Problem>,
}

impl<'a> PageState<'a> {
    fn of_form(kind: &'static str, form: &'a Form) -> Self {
        Self { editor: Some((kind, form.text("edited"))), submitted: Some(form), ..Self::default() }
    }

    /// Shows the problem as a conflict, or next to its field if the form has that field.
    fn with_problem(self, visit: &mut Visit, form: &Form, problem: Problem) -> Self {
        let Err(problem) = visit.note_conflict(problem) else { return self };
        let fields = [
            ("name", "type-name", "type-name"),
            ("condition", "type-condition", "text"),
            ("code", "promo-code", "promo-code"),
            ("rate", "own-rate", "type-tax"),
            ("exemptionNote", "exemptionNote", "needed"),
            ("maxUses", "promo-max", "promo-max"),
        ];
        match FormReader::new(form).reject_refused(problem, &fields) {
            Ok(wrong) => Self { wrong, ..self },
            Err(problem) => Self { problem: Some(problem), ..self },
        }
    }
}

/// The position and the settings of the type with this number.
fn find_type<'a>(view: &'a SettingsView, number: &str) -> Option<(usize, &'a TypeSettings)> {
    let index = number.parse::<usize>().ok()?.checked_sub(1)?;
    Some((index, view.settings.types.get(index)?))
}

fn find_code(view: &SettingsView, codes: &[PromoCodeView], code: &str) -> Option<PromoSettings> {
    codes.iter().find(|it| it.promo.code == code).map(|it| PromoSettings::new(&it.promo, view.promo_limits.get(code)))
}

/// `GET /organiser/showtimes/{id}/pricing`
pub(crate) async fn show_page(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    let new = ["type", "code"].into_iter().find(|kind| query.text("new") == Some(*kind)).map(|kind| (kind, ""));
    let editor = new.or(["type", "code"].into_iter().find_map(|kind| Some((kind, query.text(kind)?))));
    render(id, caller, visit, PageState { editor, done: query.text("done"), ..PageState::default() }).await
}

/// `POST /organiser/showtimes/{id}/pricing/type`
pub(crate) async fn save_type(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let state = PageState::of_form("type", &form);
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let clock = VenueTimeZone::of(event.zone(showtime.info.venue));
    let view = with_retry(|| app.sales.get_settings(caller, id)).await?;
    let edited = find_type(&view, form.text("edited"));
    let saved = edited.map(|(_, settings)| settings);
    let merged = visit.merge(&form, &saved.map(|it| type_fields(it, &showtime, &clock)).unwrap_or_default());
    if visit.has_conflicts() || form.has("edit") {
        return render(id, caller, visit, state).await;
    }
    let spec = match parse_type(&merged, saved, &showtime, &clock) {
        Ok(spec) => spec,
        Err(wrong) => return render(id, caller, visit, PageState { wrong, ..state }).await,
    };
    if spec.until.is_some() && !form.has("sure") {
        let index = edited.map(|(index, _)| index);
        match with_retry(|| app.timetables.preview_edit(caller, id, Edit::Type(index, &spec))).await {
            Ok(preview) if preview.has_conflicts() => {
                let question = Question { path: "pricing/type", preview, prices: Vec::new() };
                return ask_before_saving(id, caller, visit, &form, question).await;
            }
            Ok(_) => {}
            Err(problem) => {
                let state = state.with_problem(&mut visit, &form, problem);
                return render(id, caller, visit, state).await;
            }
        }
    }
    if let Err(problem) = with_retry(|| app.pricing.save_ticket_type(caller, id, edited, &spec)).await {
        let state = state.with_problem(&mut visit, &form, problem);
        return render(id, caller, visit, state).await;
    }
    finish(id, visit, &form, "ticket-type", format!("type:{}", spec.name))
}

/// `POST /organiser/showtimes/{id}/pricing/code`: with `end`, only ends the code.
pub(crate) async fn save_code(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let mut state = PageState::of_form("code", &form);
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;

    if form.has("end") {
        with_retry(|| app.pricing.end_promo_code(caller, id, form.text("edited"))).await?;
        return finish(id, visit, &form, "promo-ended", format!("code:{}", form.text("edited")));
    }
    let clock = VenueTimeZone::of(event.zone(showtime.info.venue));
    let currency = showtime.info.currency;
    let view = with_retry(|| app.sales.get_settings(caller, id)).await?;
    let codes = with_retry(|| app.pricing.list_promo_codes(caller, id)).await?;
    let saved = find_code(&view, &codes, form.text("edited"));
    let words = Words::of(visit.language);
    let fields = saved.as_ref().map(|it| code_fields(it, &view.settings.types, currency, &clock, words));
    let merged = visit.merge(&form, &fields.unwrap_or_default());
    if visit.has_conflicts() {
        return render(id, caller, visit, state).await;
    }
    let typed = match parse_code(&merged, saved.as_ref(), currency, &clock) {
        Ok(typed) => typed,
        Err(wrong) => return render(id, caller, visit, PageState { wrong, ..state }).await,
    };
    let code = normalise_promo_code(form.text(if saved.is_some() { "edited" } else { "promo-code" }));
    let written = match saved.map(|saved| Patch::between(&saved, &typed)) {
        Some(patch) => with_retry(|| app.pricing.patch_promo_code(caller, id, &code, &patch)).await,
        None => with_retry(|| app.pricing.create_promo_code(caller, id, &code, &typed)).await,
    };
    match written {
        Ok(()) => return finish(id, visit, &form, "promo-code", format!("code:{code}")),
        Err(problem) if problem.code() == Code::AlreadyExists => {
            state.wrong.extend([("promo-code".to_owned(), "exists")])
        }
        Err(problem) => state = state.with_problem(&mut visit, &form, problem),
    }
    render(id, caller, visit, state).await
}

/// `POST /organiser/showtimes/{id}/pricing/tax`
pub(crate) async fn save_rate(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let state = PageState { submitted: Some(&form), ..PageState::default() };
    let view = with_retry(|| app.sales.get_settings(caller, id)).await?;
    let merged = visit.merge(&form, &tax_fields(&view.settings));
    let mut reader = FormReader::new(&merged);
    let parse_rate = |text: &str| text.trim_end_matches(['%', ' ']).parse::<TaxPercent>().ok().map(Into::into);
    let rate = reader.edited("own-rate", "type-tax", parse_rate);
    let note = reader.edited_text("exemptionNote");
    if visit.has_conflicts() || reader.has_errors() {
        return render(id, caller, visit, PageState { wrong: reader.into_errors(), ..state }).await;
    }
    let values = [rate.map(SettingValue::TaxRate), note.map(SettingValue::ExemptionNote)];
    let patch = Patch::new(values.into_iter().flatten()).unless_changed_since(&view.settings);
    let key = IdempotencyKey::new(None);
    if let Err(problem) = with_retry(|| app.receipts.patch_own_rate(caller, id, &key, patch.clone())).await {
        let state = state.with_problem(&mut visit, &form, problem);
        return render(id, caller, visit, state).await;
    }
    finish(id, visit, &form, "own-rate", "tax".to_owned())
}

fn finish(id: ShowtimeId, visit: Visit, form: &Form, done: &str, setting: String) -> Result<Response, Problem> {
    visit.redirect(&next_path(id, form, &format!("pricing?done={done}"), &[setting]), None, None)
}

async fn render(id: ShowtimeId, caller: Caller, mut visit: Visit, state: PageState<'_>) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    if let Some(path) = cancelled::redirect_path(&showtime).await {
        return visit.redirect(&path, None, None);
    }
    let view = with_retry(|| app.sales.get_settings(caller, id)).await?;
    let codes = with_retry(|| app.pricing.list_promo_codes(caller, id)).await?;
    let currency = showtime.info.currency;
    let zone = event.zone(showtime.info.venue);
    let clock = VenueTimeZone::of(zone);
    let now = app.ctx.clock.now();

    let (kind, edited) = state.editor.unwrap_or_default();
    let fields = match kind {
        "type" => find_type(&view, edited).map(|(_, it)| type_fields(it, &showtime, &clock)),
        "code" => find_code(&view, &codes, edited)
            .map(|it| code_fields(&it, &view.settings.types, currency, &clock, Words::of(visit.language))),
        _ => Some(tax_fields(&view.settings)),
    };
    let edited = if fields.is_some() { edited.to_owned() } else { String::new() };
    let rejected = state.submitted.map(|form| RejectedForm { form, errors: state.wrong });
    let mut forms = form_state(&mut visit, &fields.unwrap_or_default(), rejected, state.done);
    let usual_rate = with_retry(|| app.pricing.usual_tax_rate(id)).await?;
    forms.values.extend(usual_rate.map(|rate| ("usual-rate".to_owned(), TaxPercent::from(rate).to_string())));

    let types: Vec<_> = view.settings.types.iter().map(|it| it.ticket_type.clone()).collect();
    let price = |amount: i64| money(Money { amount, currency });
    let type_row = |(TypeSettings { ticket_type: it, limits, .. }, number): (&TypeSettings, u8)| TicketTypeRow {
        name: it.name.clone(),
        condition: it.condition.clone(),
        prices: it.prices.iter().map(|amount| amount.map(price)).collect(),
        audience: audience_name(it.audience),
        per_order_max: it.per_order_max,
        tax_percent: it.tax_rate.map(|rate| TaxPercent::from(rate).to_string()),
        is_retired: it.is_retired,
        quota: limits.quota,
        quota_used: view.quota_used.get(&TicketTypeId(number)).copied().unwrap_or(0),
        until: limits.until.map(|at| moment(at, zone)),
    };
    let code_row = |view: &PromoCodeView| {
        let (percent, amount, unlocks) = match view.promo.effect {
            PromoEffect::Percent(percent) => (Some(percent), None, None),
            PromoEffect::Amount(amount) => (None, Some(price(amount)), None),
            PromoEffect::Unlock(it) => (None, None, it.find_in(&types).map(|it| it.name.clone())),
        };
        PromoCodeRow {
            code: view.promo.code.clone(),
            percent,
            amount,
            unlocks,
            uses: view.uses,
            uses_max: view.promo.uses_max,
            until: view.promo.until.map(|until| moment(until, zone)),
            has_ended: view.promo.until.is_some_and(|until| until <= now),
        }
    };
    let status = match &state.problem {
        Some(problem) => problem.status(),
        None if forms.wrong.is_empty() => StatusCode::OK,
        None => StatusCode::UNPROCESSABLE_ENTITY,
    };
    let page = PricingPage {
        bands: price_bands(&showtime),
        currency: currency.to_string(),
        types: view.settings.types.iter().zip(1..=u8::MAX).map(type_row).collect(),
        codes: codes.iter().map(code_row).collect(),
        editor: kind,
        edited,
        other_dates: event.other_dates(id, now).count() as u64,
        show: visit.add_showtime(&showtime, Some(&event)),
        forms,
        dearer_types: dearer_types(&showtime, &types),
        shares_uses: view.shares_tour_limits,
    };
    let notice = state.problem.as_ref().and_then(error_notice);
    visit.render(status, page, FrameSettings { notice, ..FrameSettings::default() }).await
}
