//! The page of a sale's phases. Each field's name ends with the number of its phase.

use super::change::is_large_change;
use super::form_state::RejectedForm;
use super::planner::prices::{format_amount, parse_amount};
use super::row_list::{Row, RowList, parse_time};
use super::settings_page::{price_bands, render_settings_page};
use super::timetable::{Question, ask_before_saving};
use crate::cache::{CachedEvent, Showtime};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::edits::Field;
use crate::pages::shared::entry_requirements::{describe_admits, format_admits, parse_admits};
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader, positive, text_of};
use crate::pages::shared::local_time::VenueTimeZone;
use crate::pages::shared::next_path::next_path;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::money;
use crate::pages::shared::visit::Visit;
use crate::services::{Edit, price_changes};
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_engine::{
    CategoryId, Gate, PHASES_MAX, Patch, SalePhase, SettingValue, SettingsView, ShowtimeId, Timestamp,
};
use vestibule_web::views::{PhasesPage, PriceRow, ProviderOption};
use vestibule_web::{Words, minor_digits};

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
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let view = with_retry(|| app.sales.get_settings(caller, id)).await?;
    let sale = CurrentSale::new(&visit, &showtime, &event, &view);
    let fields = fields(&view, &sale.phase_list(&visit));
    let merged = visit.merge(&form, &fields);
    let rejected = |errors| Some(RejectedForm { form: &form, errors });
    if visit.has_conflicts() || form.has("edit") {
        return render(id, caller, visit, rejected(FieldErrors::new()), None).await;
    }
    let mut values = Vec::from_iter(FormReader::new(&merged).edited_text("phase-name").map(SettingValue::PhaseName));
    if merged.is_edited("phases") {
        let phases = match parse_phases(&merged, &sale) {
            Ok(phases) => phases,
            Err(errors) => return render(id, caller, visit, rejected(errors), None).await,
        };
        if !form.has("sure") {
            let preview = with_retry(|| app.timetables.preview_edit(caller, id, Edit::Phases(&phases))).await?;
            let changes = price_changes(&view.availability, &view.settings.phases, &phases).into_iter();
            let large = changes.filter(|it| is_large_change(it.before, it.after));
            let prices: Vec<_> =
                large.map(|it| PriceRow { name: it.name, before: money(it.before), after: money(it.after) }).collect();
            if preview.has_conflicts() || !prices.is_empty() {
                return ask_before_saving(id, caller, visit, &form, Question { path: "phases", preview, prices }).await;
            }
        }
        values.push(SettingValue::Phases(phases));
    }
    let patch = Patch::new(values).unless_changed_since(&view.settings);
    let key = IdempotencyKey::new(None);
    let Err(problem) = with_retry(|| app.sales.patch_settings(caller, id, &key, patch.clone())).await else {
        return visit.redirect(&next_path(id, &form, "phases?done=phases", &["phases".to_owned()]), None, None);
    };
    let errors = match visit.note_conflict(problem) {
        Ok(()) => FieldErrors::new(),
        Err(problem) => FormReader::new(&form)
            .reject_refused(problem, &[("name", "phase-name", "text"), ("currentName", "phase-name", "text")])?,
    };
    render(id, caller, visit, rejected(errors), None).await
}

fn fields(view: &SettingsView, phases: &RowList) -> [Field; 2] {
    [Field::text("phase-name", &view.settings.phase_name), phases.field()]
}

/// The facts that the fields of a phase depend on.
struct CurrentSale<'a> {
    view: &'a SettingsView,
    zone: VenueTimeZone,
    currency: String,
    now: Timestamp,
}

impl<'a> CurrentSale<'a> {
    fn new(visit: &Visit, showtime: &Showtime, event: &CachedEvent, view: &'a SettingsView) -> Self {
        let zone = VenueTimeZone::of(event.zone(showtime.info.venue));
        Self { view, zone, currency: showtime.info.currency.to_string(), now: visit.app.ctx.clock.now() }
    }

    fn phase_list(&self, visit: &Visit) -> RowList {
        let phases = &self.view.settings.phases;
        RowList {
            name: "phases",
            label: "org-part-phases",
            prefixes: &["name-", "starts-", "admits-", "max-", "rate-", "price-"],
            identity: ["name", "starts"],
            rows_max: PHASES_MAX,
            rows: phases.iter().map(|it| self.row(it)).collect(),
            summaries: phases.iter().map(|it| self.summary(visit, it)).collect(),
        }
    }

    fn row(&self, phase: &SalePhase) -> Row {
        let inputs = [
            ("name", phase.name.clone()),
            ("starts", self.zone.format(phase.starts_at)),
            ("admits", text_of(phase.gate.as_ref().map(|it| format_admits(&it.admits)))),
            ("max", text_of(phase.seats_per_buyer_max)),
            ("rate", text_of(phase.rate_per_minute)),
        ];
        let prices = phase.prices.iter().map(|(band, &amount)| (format!("price-{}", band.0), self.price_text(amount)));
        inputs.into_iter().map(|(name, value)| (name.to_owned(), value)).chain(prices).collect()
    }

    fn summary(&self, visit: &Visit, phase: &SalePhase) -> String {
        let words = Words::of(visit.language);
        let mut parts = vec![self.zone.format(phase.starts_at).replace('T', " ")];
        parts.extend(phase.gate.as_ref().map(|gate| describe_admits(visit, gate)));
        for band in &self.view.availability {
            let price = phase.prices.get(&band.category);
            parts.extend(price.map(|&amount| format!("{}: {}", band.name, self.price_text(amount))));
        }
        parts.extend(phase.seats_per_buyer_max.map(|max| format!("{}: {max}", words.word("phases-max"))));
        parts.extend(phase.rate_per_minute.map(|rate| format!("{}: {rate}", words.word("phases-rate"))));
        format!("{} ({})", phase.name, parts.join(", "))
    }

    fn price_text(&self, amount: i64) -> String {
        format_amount(amount, minor_digits(&self.currency))
    }
}

/// The phases, earliest first.
fn parse_phases(form: &Form, sale: &CurrentSale<'_>) -> Result<Vec<SalePhase>, FieldErrors> {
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
    phases.sort_by_key(|it| it.starts_at);
    reader.finish(phases)
}

fn read_phase(reader: &mut FormReader<'_>, row: usize, sale: &CurrentSale<'_>, others: &[SalePhase]) -> SalePhase {
    let field = |name: &str| format!("{name}-{row}");
    let saved = &sale.view.settings;
    let is_possible_start = |at: &Timestamp| {
        *at > sale.now && saved.closes_at.is_none_or(|end| *at < end) && others.iter().all(|it| it.starts_at != *at)
    };
    let parse_start =
        |text: &str| parse_time(text, &sale.zone, saved.phases.iter().map(|it| it.starts_at)).filter(is_possible_start);
    let up_to = |max: u32| move |text: &str| positive(text).filter(|number| *number <= max);

    let mut phase = SalePhase { name: reader.text(&field("name")).to_owned(), ..SalePhase::default() };
    phase.starts_at = reader.optional(&field("starts"), "phase-start", parse_start).unwrap_or_default();
    let admits = reader.optional(&field("admits"), "choice", parse_admits);
    // The form has no field for the bot challenge, so new entry rules keep the current one.
    phase.gate = admits.map(|admits| Gate { admits, needs_work: saved.needs_work });
    phase.seats_per_buyer_max = reader.optional(&field("max"), "number", up_to(10_000));
    phase.rate_per_minute = reader.optional(&field("rate"), "number", up_to(60_000_000));
    for band in sale.view.availability.iter().map(|it| it.category.0) {
        let parse_price = |text: &str| parse_amount(text, &sale.currency).ok();
        if let Some(price) = reader.optional(&field(&format!("price-{band}")), "price", parse_price) {
            phase.prices.insert(CategoryId(band), price);
        }
    }
    let typed = sale.row(&phase);
    saved.phases.iter().find(|it| sale.row(it) == typed).cloned().unwrap_or(phase)
}

async fn render(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    rejected: Option<RejectedForm<'_>>,
    done: Option<&str>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let view = with_retry(|| app.sales.get_settings(caller, id)).await?;
    let list = CurrentSale::new(&visit, &showtime, &event, &view).phase_list(&visit);
    let mut forms = list.form_state(&mut visit, &fields(&view, &list), rejected, done);
    let filled = list.filled_rows(&forms);
    let saved = if visit.has_conflicts() { filled } else { list.rows.len() };
    forms.values.extend([
        ("admits".to_owned(), format_admits(&view.settings.admits)),
        ("max".to_owned(), view.settings.seats_per_buyer_max.to_string()),
    ]);
    let build = |show, forms| PhasesPage {
        show,
        forms,
        bands: price_bands(&showtime),
        saved,
        rows: filled.max(saved + 1).min(PHASES_MAX),
        providers: app
            .sessions
            .providers()
            .iter()
            .map(|it| ProviderOption { name: it.name.clone(), label: it.label.clone() })
            .collect(),
    };
    render_settings_page(visit, &showtime, &event, forms, build).await
}
