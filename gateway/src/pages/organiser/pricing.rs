//! A showtime's ticket types and promo codes. The query parameter `type` or `code` opens the form for one of them, and
//! `new` opens an empty form.

use super::cancelled;
use super::pricing_forms::{audience_name, code_values, limit_values, parse_code, parse_type, type_values};
use super::run_page::price_bands;
use super::run_page::{dearer_types, next_path};
use super::timetable::{Question, ask_before_saving};
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::form_reader::FormReader;
use crate::pages::shared::local_time::VenueTimeZone;
use crate::pages::shared::retry::with_retry;
use crate::services::Edit;
use vestibule_web::views::{Forms, PricingPage, PromoCodeRow, TicketTypeRow};

use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::view_models::{moment, money};
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_api::bodies::pricing::TaxPercent;
use vestibule_engine::{Money, PromoCodeView, PromoEffect, ShowtimeId, TicketType, TicketTypeId};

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

    /// Shows the problem next to its field, if the form has that field.
    fn with_problem(self, form: &Form, problem: Problem) -> Self {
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
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let state = PageState::of_form("type", &form);
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let spec = match parse_type(&form, &showtime, &VenueTimeZone::of(event.zone(showtime.info.venue))) {
        Ok(_) if form.has("edit") => return render(id, caller, visit, state).await,
        Ok(spec) => spec,
        Err(wrong) => return render(id, caller, visit, PageState { wrong, ..state }).await,
    };
    let version = form.parsed::<u64>("version").unwrap_or_default();
    let edited = form.parsed("edited").map(TicketTypeId);
    if spec.until.is_some() && !form.has("sure") {
        let index = edited.and_then(|it| usize::from(it.0).checked_sub(1));
        match with_retry(|| app.runs.preview_edit(caller, id, Edit::Type(index, &spec))).await {
            Ok(preview) if preview.has_conflicts() => {
                let question = Question { path: "pricing/type", preview, prices: Vec::new() };
                return ask_before_saving(id, caller, visit, &form, question).await;
            }
            Ok(_) => {}
            Err(problem) => return render(id, caller, visit, state.with_problem(&form, problem)).await,
        }
    }
    if let Err(problem) = with_retry(|| app.pricing.save_ticket_type(caller, id, version, edited, &spec)).await {
        return render(id, caller, visit, state.with_problem(&form, problem)).await;
    }
    finish(id, visit, &form, "ticket-type", format!("type:{}", spec.name))
}

/// `POST /organiser/showtimes/{id}/pricing/code`: with `end`, only ends the code.
pub(crate) async fn save_code(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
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
    let (promo, limits) = match parse_code(&form, showtime.info.currency, &clock) {
        Ok(promo) => promo,
        Err(wrong) => return render(id, caller, visit, PageState { wrong, ..state }).await,
    };
    let codes = with_retry(|| app.pricing.list_promo_codes(caller, id)).await?;
    // A new code must not replace another. An identical one means that the form was sent twice.
    if form.text("edited") != promo.code && codes.iter().any(|it| it.promo.code == promo.code && it.promo != promo) {
        state.wrong.insert("promo-code".to_owned(), "exists");
        return render(id, caller, visit, state).await;
    }
    let key = IdempotencyKey::new(None);
    if let Err(problem) = with_retry(|| app.pricing.save_promo_code(caller, id, &key, &promo, &limits)).await {
        return render(id, caller, visit, state.with_problem(&form, problem)).await;
    }
    finish(id, visit, &form, "promo-code", format!("code:{}", promo.code))
}

/// `POST /organiser/showtimes/{id}/pricing/tax`
pub(crate) async fn save_rate(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let state = PageState { submitted: Some(&form), ..PageState::default() };
    let typed = Some(form.text("own-rate").trim_end_matches(['%', ' '])).filter(|it| !it.is_empty());
    let saved = match typed.map(|it| it.parse::<TaxPercent>().map(Into::into)).transpose() {
        Ok(rate) => {
            with_retry(|| app.receipts.set_own_rate(caller, id, (rate, form.text("exemptionNote")), &form.key)).await
        }
        Err(why) => Err(Problem::malformed(why).with("field", "rate")),
    };
    match saved {
        Ok(_) => finish(id, visit, &form, "own-rate", "tax".to_owned()),
        Err(problem) => render(id, caller, visit, state.with_problem(&form, problem)).await,
    }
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
    let (_, options) = with_retry(|| app.pricing.get_ticket_types(caller, id)).await?;
    let codes = with_retry(|| app.pricing.list_promo_codes(caller, id)).await?;
    let currency = showtime.info.currency;
    let zone = event.zone(showtime.info.venue);
    let now = app.ctx.clock.now();
    let (kind, edited) = state.editor.unwrap_or_default();
    let settings = with_retry(|| app.pricing.type_settings(id)).await?;
    let edited_type = edited.parse::<usize>().ok().and_then(|number| settings.get(number.checked_sub(1)?));

    let limited = with_retry(|| showtime.options_now()).await?;
    let limits = |number| limited.type_limits.get(&TicketTypeId(number)).copied().unwrap_or_default();
    let saved = match kind {
        "type" => edited_type.map(|it| type_values(it, currency, &VenueTimeZone::of(zone))),
        _ => (codes.iter().find(|view| view.promo.code == edited))
            .map(|view| code_values(&view.promo, currency, &VenueTimeZone::of(zone))),
    };
    let edited = if saved.is_some() { edited.to_owned() } else { String::new() };
    let mut forms = Forms {
        values: match state.submitted {
            Some(form) => form.to_resend().into_iter().collect(),
            None => saved.unwrap_or_default(),
        },
        ..Forms::default()
    };
    if state.submitted.is_none() {
        forms.values.extend(
            with_retry(|| app.pricing.list_promo_limits(caller, id))
                .await?
                .get(&edited)
                .into_iter()
                .flat_map(limit_values),
        );
        if let Some((rate, note)) = with_retry(|| app.receipts.get_own_rate(caller, id)).await? {
            forms.values.extend([
                ("own-rate".to_owned(), TaxPercent::from(rate).to_string()),
                ("exemptionNote".to_owned(), note),
            ]);
        }
    }
    forms
        .values
        .extend(options.tax.as_ref().map(|it| ("usual-rate".to_owned(), TaxPercent::from(it.rate).to_string())));
    forms.wrong = state.wrong;
    forms.done = state.done.map(str::to_owned);
    let price = |amount: i64| money(Money { amount, currency });
    let type_row = |(it, number): (&TicketType, u8)| TicketTypeRow {
        name: it.name.clone(),
        condition: it.condition.clone(),
        prices: it.prices.iter().map(|amount| amount.map(price)).collect(),
        audience: audience_name(it.audience),
        per_order_max: it.per_order_max,
        tax_percent: it.tax_rate.map(|rate| TaxPercent::from(rate).to_string()),
        is_retired: it.is_retired,
        quota: limits(number).quota,
        quota_used: limited.quota_used.get(&TicketTypeId(number)).copied().unwrap_or(0),
        until: limits(number).until.map(|at| moment(at, zone)),
    };
    let code_row = |view: &PromoCodeView| {
        let (percent, amount, unlocks) = match view.promo.effect {
            PromoEffect::Percent(percent) => (Some(percent), None, None),
            PromoEffect::Amount(amount) => (None, Some(price(amount)), None),
            PromoEffect::Unlock(it) => (None, None, it.find_in(&options.types).map(|it| it.name.clone())),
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
    let has_conflict = state.problem.as_ref().is_some_and(|problem| problem.code() == Code::VersionMismatch);
    let status = match &state.problem {
        Some(problem) => problem.status(),
        None if forms.wrong.is_empty() => StatusCode::OK,
        None => StatusCode::UNPROCESSABLE_ENTITY,
    };
    let page = PricingPage {
        bands: price_bands(&showtime),
        currency: currency.to_string(),
        version: options.version,
        types: options.types.iter().zip(1..=u8::MAX).map(type_row).collect(),
        codes: codes.iter().map(code_row).collect(),
        editor: kind,
        edited,
        other_dates: event.other_dates(id, now).count() as u64,
        has_conflict,
        show: visit.add_showtime(&showtime, Some(&event)),
        forms,
        dearer_types: dearer_types(&showtime, &options.types),
    };
    let notice = state.problem.as_ref().filter(|_| !has_conflict).and_then(error_notice);
    visit.render(status, page, FrameSettings { notice, ..FrameSettings::default() }).await
}
