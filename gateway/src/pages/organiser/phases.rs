//! The page of a sale's phases. Each field's name ends with the number of its phase.

use super::change::is_large_change;
use super::planner::prices::{format_amount, parse_amount};
use super::pricing_forms::{positive, text_of};
use super::run_page::price_bands;
use super::run_page::{form_values, next_path, render_run_page};
use super::timetable::{Question, ask_before_saving};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::entry_requirements::{parse_admits, requirements_view};
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::local_time::VenueTimeZone;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::money;
use crate::pages::shared::visit::Visit;
use crate::services::{Edit, price_changes};
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_engine::{CategoryId, Gate, PHASES_MAX, SaleAudience, SalePhase, ShowtimeId, Timestamp};
use vestibule_web::minor_digits;
use vestibule_web::views::{PhasesPage, PriceRow, ProviderOption};

pub(crate) async fn show_page(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    render(id, caller, visit, None, query.text("done")).await
}

pub(crate) async fn save(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let status = with_retry(|| showtime.status_now()).await?;
    let sale = CurrentSale {
        zone: VenueTimeZone::of(event.zone(showtime.info.venue)),
        currency: showtime.info.currency.to_string(),
        band_count: showtime.layout.map.categories.len() as u16,
        closes_at: status.view.sale.closes_at,
        needs_work: with_retry(|| app.queue.get_gate(id, true)).await?.gate.needs_work,
        now: app.ctx.clock.now(),
    };
    let mut phases = match parse_phases(&form, &sale) {
        Ok(_) if form.has("edit") => return render(id, caller, visit, Some((&form, FieldErrors::new())), None).await,
        Ok(phases) => phases,
        Err(errors) => return render(id, caller, visit, Some((&form, errors)), None).await,
    };
    phases.sort_by_key(|it| it.starts_at);
    if !form.has("sure") {
        let preview = with_retry(|| app.runs.preview_edit(caller, id, Edit::Phases(&phases))).await?;
        let changes = price_changes(&status.view.availability, &status.sale.phases, &phases).into_iter();
        let large = changes.filter(|it| is_large_change(it.before, it.after));
        let prices: Vec<_> =
            large.map(|it| PriceRow { name: it.name, before: money(it.before), after: money(it.after) }).collect();
        if preview.has_conflicts() || !prices.is_empty() {
            return ask_before_saving(id, caller, visit, &form, Question { path: "phases", preview, prices }).await;
        }
    }
    match with_retry(|| app.runs.set_phases(caller, id, form.text("phase-name"), phases.clone())).await {
        Ok(()) => visit.redirect(&next_path(id, &form, "phases?done=phases", &["phases".to_owned()]), None, None),
        Err(problem) => {
            let fields = [("name", "phase-name", "text"), ("currentName", "phase-name", "text")];
            let errors = FormReader::new(&form).reject_refused(problem, &fields)?;
            render(id, caller, visit, Some((&form, errors)), None).await
        }
    }
}

/// The facts that the fields of a phase depend on.
struct CurrentSale {
    zone: VenueTimeZone,
    currency: String,
    band_count: u16,
    closes_at: Option<Timestamp>,
    /// The bot challenge is no setting of a phase, so a phase's entry rules keep the current one.
    needs_work: bool,
    now: Timestamp,
}

fn parse_phases(form: &Form, sale: &CurrentSale) -> Result<Vec<SalePhase>, FieldErrors> {
    let mut reader = FormReader::new(form);
    let mut phases = Vec::new();
    for row in (0..PHASES_MAX).filter(|row| form.parsed("remove") != Some(*row)) {
        let phase = read_phase(&mut reader, row, sale, &phases);
        if phase != SalePhase::default() {
            reader.required_text(&format!("name-{row}"));
            reader.required_text(&format!("starts-{row}"));
            phases.push(phase);
        }
    }
    reader.finish(phases)
}

fn read_phase(reader: &mut FormReader<'_>, row: usize, sale: &CurrentSale, others: &[SalePhase]) -> SalePhase {
    let field = |name: &str| format!("{name}-{row}");
    let is_possible_start = |at: &Timestamp| {
        *at > sale.now && sale.closes_at.is_none_or(|end| *at < end) && others.iter().all(|it| it.starts_at != *at)
    };
    let parse_start = |text: &str| sale.zone.parse_earlier(text).filter(is_possible_start);
    let up_to = |max: u32| move |text: &str| positive(text).filter(|number| *number <= max);

    let mut phase = SalePhase { name: reader.text(&field("name")).to_owned(), ..SalePhase::default() };
    phase.starts_at = reader.optional(&field("starts"), "phase-start", parse_start).unwrap_or_default();
    let admits = reader.optional(&field("admits"), "choice", parse_admits);
    phase.gate = admits.map(|admits| Gate { admits, needs_work: sale.needs_work });
    phase.seats_per_buyer_max = reader.optional(&field("max"), "number", up_to(10_000));
    phase.rate_per_minute = reader.optional(&field("rate"), "number", up_to(60_000_000));
    for band in 0..sale.band_count {
        let parse_price = |text: &str| parse_amount(text, &sale.currency).ok();
        if let Some(price) = reader.optional(&field(&format!("price-{band}")), "price", parse_price) {
            phase.prices.insert(CategoryId(band), price);
        }
    }
    phase
}

async fn render(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    submitted: Option<(&Form, FieldErrors)>,
    done: Option<&str>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;

    let options = with_retry(|| showtime.options_now()).await?;
    let clock = VenueTimeZone::of(event.zone(showtime.info.venue));
    let digits = minor_digits(&showtime.info.currency.to_string());
    let admits = |gate: &Gate| match &gate.admits {
        SaleAudience::Provider(name) => format!("provider:{name}"),
        _ => requirements_view(&app, gate).admits.to_owned(),
    };
    let mut saved = vec![("phase-name".to_owned(), options.phase_name.clone())];
    for (row, it) in options.phases.iter().enumerate() {
        let fields = [
            ("name", it.name.clone()),
            ("starts", clock.format(it.starts_at)),
            ("admits", text_of(it.gate.as_ref().map(admits))),
            ("max", text_of(it.seats_per_buyer_max)),
            ("rate", text_of(it.rate_per_minute)),
        ];
        saved.extend(fields.map(|(name, value)| (format!("{name}-{row}"), value)));
        saved.extend(
            it.prices.iter().map(|(band, &amount)| (format!("price-{}-{row}", band.0), format_amount(amount, digits))),
        );
    }
    let mut forms = form_values(saved, submitted, done);
    let gate = with_retry(|| app.queue.get_gate(id, true)).await?.gate;
    let status = with_retry(|| showtime.status()).await?;
    forms.values.extend([
        ("admits".to_owned(), admits(&gate)),
        ("max".to_owned(), status.view.sale.seats_per_buyer_max.to_string()),
    ]);
    let build = |show, forms| PhasesPage {
        show,
        forms,
        bands: price_bands(&showtime),
        saved: options.phases.len(),
        rows: PHASES_MAX.min(options.phases.len() + 1),
        providers: app
            .sessions
            .providers()
            .iter()
            .map(|it| ProviderOption { name: it.name.clone(), label: it.label.clone() })
            .collect(),
    };
    render_run_page(visit, &showtime, &event, forms, build).await
}
