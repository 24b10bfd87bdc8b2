//! The page of a sale's phases. Each field's name ends with the number of its phase.

use super::change::field_of;
use super::edited_fields::FieldErrors;
use super::planner::local_time::VenueTimeZone;
use super::planner::prices::{format_amount, parse_amount};
use super::pricing_forms::{optional, positive, text_of};
use super::run_page::{form_values, next_path, render_run_page};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::entry_requirements::{parse_admits, requirements_view};
use crate::pages::form::Form;
use crate::pages::visit::{Visit, with_retry};
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_engine::{CategoryId, Gate, PHASES_MAX, SaleAudience, SalePhase, ShowtimeId, Timestamp};
use vestibule_web::minor_digits;
use vestibule_web::views::RunPage;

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
    let (app, mut wrong, mut all) = (visit.app.clone(), FieldErrors::new(), Vec::new());
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let clock = VenueTimeZone::of(event.zone(showtime.info.venue));
    let (currency, closes_at) =
        (showtime.info.currency.to_string(), with_retry(|| showtime.status_now()).await?.view.sale.closes_at);
    let needs_work = with_retry(|| app.queue.get_gate(id, true)).await?.gate.needs_work;
    for row in (0..PHASES_MAX).filter(|row| form.parsed("remove") != Some(*row)) {
        let (field, mut phase) = (|name: &str| format!("{name}-{row}"), SalePhase::default());
        phase.name = form.text(&field("name")).to_owned();
        let is_open = |at: &Timestamp| {
            *at > app.ctx.clock.now()
                && closes_at.is_none_or(|end| *at < end)
                && all.iter().all(|it: &SalePhase| it.starts_at != *at)
        };
        let starts_at = optional((&form, &mut wrong), (&field("starts"), "phase-start"), |text| {
            clock.parse(text, "first", &[]).ok().filter(is_open)
        });
        phase.starts_at = starts_at.unwrap_or_default();
        phase.gate = optional((&form, &mut wrong), (&field("admits"), "choice"), parse_admits)
            .map(|admits| Gate { admits, needs_work });
        [phase.seats_per_buyer_max, phase.rate_per_minute] =
            [("max", 10_000), ("rate", 60_000_000)].map(|(name, max)| {
                optional((&form, &mut wrong), (&field(name), "number"), |text| positive(text).filter(|it| *it <= max))
            });
        for band in 0..showtime.layout.map.categories.len() as u16 {
            let price = optional((&form, &mut wrong), (&field(&format!("price-{band}")), "price"), |text| {
                parse_amount(text, &currency).ok()
            });
            phase.prices.extend(price.map(|it| (CategoryId(band), it)));
        }
        if phase != SalePhase::default() {
            wrong.extend(
                ["name", "starts"]
                    .map(field)
                    .into_iter()
                    .filter(|it| form.text(it).is_empty())
                    .map(|it| (it, "needed")),
            );
            all.push(phase);
        }
    }
    if wrong.is_empty() {
        match with_retry(|| app.runs.set_phases(caller, id, form.text("phase-name"), all.clone())).await {
            Ok(()) => {
                return visit.redirect(&next_path(id, &form, "phases?done=phases", &["phases".to_owned()]), None, None);
            }
            Err(problem) if matches!(field_of(&problem), "name" | "currentName") => {
                wrong.insert("phase-name".to_owned(), "text")
            }
            Err(problem) => return Err(problem),
        };
    }
    render(id, caller, visit, Some((&form, wrong)), None).await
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

    let (options, clock) =
        (with_retry(|| showtime.options_now()).await?, VenueTimeZone::of(event.zone(showtime.info.venue)));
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
    let (mut forms, mut page) = (form_values(saved, submitted, done), RunPage::default());
    let (gate, status) =
        (with_retry(|| app.queue.get_gate(id, true)).await?.gate, with_retry(|| showtime.status()).await?);
    forms.values.extend([
        ("admits".to_owned(), admits(&gate)),
        ("max".to_owned(), status.view.sale.seats_per_buyer_max.to_string()),
    ]);
    (page.kind, page.saved, page.rows) = ("phases", options.phases.len(), PHASES_MAX.min(options.phases.len() + 1));
    page.providers = app.sessions.providers().iter().map(|it| (it.name.clone(), it.label.clone())).collect();
    render_run_page(visit, (showtime, event), forms, page).await
}
