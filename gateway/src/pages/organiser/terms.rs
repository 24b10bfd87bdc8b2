//! The page with the terms of a published sale: its times and limits, bank transfers, returns and its Raft group.

use super::fields::PlannerErrors;
use super::form_state::{RejectedForm, form_state};
use super::sale_form::{SaleEdits, SaleForm, errors_of_refusal};
use super::timetable::{Question, ask_before_saving};
use super::{return_terms, transfer_terms};
use crate::cache::CachedEvent;
use crate::drand::with_round;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader, RefusedField};
use crate::pages::shared::local_time::VenueTimeZone;
use crate::pages::shared::next_path::next_path;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::{moment, show};
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::services::{AppState, DedicatedGroupStatus, DedicatedPlacement, Edit, RelocationBlocker};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_engine::{Patch, SettingValue, ShowtimeId, ShowtimeSettings, Timestamp};
use vestibule_web::views::{DedicatedGroupView, Fixed, Forms, SaleTerms, SavedField, SavedValue, TransferForm};

/// Something that a form switches on and off, and whose terms it sets.
struct Offer {
    /// The hidden input that the form has while it is on.
    input: &'static str,
    label: &'static str,
    is_on: fn(&ShowtimeSettings) -> bool,
    refused: RefusedField<'static>,
}

const TRANSFERS: Offer = Offer {
    input: "offered",
    label: "payment-method-transfer",
    is_on: |it| it.transfers_until.is_some(),
    refused: ("until", "until", "until"),
};

const RETURNS: Offer = Offer {
    input: "allowed",
    label: "terms-returns",
    is_on: |it| it.returns_until.is_some(),
    refused: ("until", return_terms::UNTIL, return_terms::UNTIL),
};

impl Offer {
    /// Like [`Visit::merge`]. Saving the terms must not switch on again what somebody has switched off meanwhile.
    fn merge(&self, visit: &mut Visit, form: &Form, fields: &[Field], settings: &ShowtimeSettings) -> Form {
        let merged = visit.merge(form, fields);
        self.note_if_switched_off(visit, form, settings);
        merged
    }

    fn note_if_switched_off(&self, visit: &mut Visit, form: &Form, settings: &ShowtimeSettings) {
        if form.has(self.input) && !(self.is_on)(settings) {
            let value = SavedValue::Key("edit-conflict-off".to_owned());
            visit.frame.conflicts = Some(vec![SavedField { label: self.label.to_owned(), item: None, value }]);
        }
    }

    fn form_state(
        &self,
        visit: &mut Visit,
        (settings, fields): (&ShowtimeSettings, &[Field]),
        rejected: Option<RejectedForm<'_>>,
        done: Option<&str>,
    ) -> Forms {
        let form = rejected.as_ref().map(|it| it.form);
        let mut forms = form_state(visit, fields, rejected, done);
        if let Some(form) = form {
            self.note_if_switched_off(visit, form, settings);
        }
        forms.values.remove(self.input);
        if (self.is_on)(settings) {
            forms.values.insert(self.input.to_owned(), "yes".to_owned());
        }
        forms
    }

    /// Saves the values of a form, or says why not.
    async fn save(
        &self,
        (id, caller): (ShowtimeId, Caller),
        visit: &mut Visit,
        form: &Form,
        patch: Result<Patch<SettingValue>, FieldErrors>,
    ) -> Result<(), (FieldErrors, Option<Problem>)> {
        if visit.has_conflicts() {
            return Err((FieldErrors::new(), None));
        }
        let patch = patch.map_err(|errors| (errors, None))?;
        let app = visit.app.clone();
        let Err(problem) = with_retry(|| app.sales.patch_settings(caller, id, &form.key, patch.clone())).await else {
            return Ok(());
        };
        Err(match FormReader::new(form).reject_refused(problem, &[self.refused]) {
            Ok(errors) => (errors, None),
            Err(problem) => (FieldErrors::new(), visit.note_conflict(problem).err()),
        })
    }
}

/// `GET /organiser/showtimes/{id}/sale`
pub(crate) async fn show_terms(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    let extras = Extras {
        is_for_all_dates: query.text("done") == Some("all"),
        has_moved: query.text("moved").is_some(),
        is_offer_saved: query.text("transfers").is_some(),
        are_returns_saved: query.text("returns").is_some(),
        ..Extras::default()
    };
    render_page(id, caller, visit, query.text("done").is_some(), extras).await
}

/// The submitted values and errors to show after a rejected form.
#[derive(Default)]
struct Extras<'a> {
    form: Option<&'a Form>,
    errors: PlannerErrors,
    problem: Option<Problem>,
    /// The bank transfer form, if it was rejected.
    offer: Option<RejectedForm<'a>>,
    is_offer_saved: bool,
    /// The returns form, if it was rejected.
    returns: Option<RejectedForm<'a>>,
    are_returns_saved: bool,
    is_for_all_dates: bool,
    has_moved: bool,
}

/// `POST /organiser/showtimes/{id}/sale`
pub(crate) async fn change(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let status = with_retry(|| showtime.status_now()).await?;
    let before = with_retry(|| app.ctx.read_settings(id)).await?.settings;
    let clock = VenueTimeZone::of(event.zone(showtime.info.venue));
    let sale_form = SaleForm { showtime: &showtime, status: &status, settings: &before, clock: &clock };
    let merged = visit.merge(&form, &sale_form.fields());
    let rejected = |errors, problem| Extras { form: Some(&form), errors, problem, ..Extras::default() };
    let refused = |problem: Problem| rejected(errors_of_refusal(problem.field().unwrap_or_default()), Some(problem));
    let SaleEdits { times, mut values } = match sale_form.parse(&merged, app.ctx.clock.now()) {
        Ok(edits) if !visit.has_conflicts() && !form.has("edit") => edits,
        parsed => return render_page(id, caller, visit, false, rejected(parsed.err().unwrap_or_default(), None)).await,
    };
    let times = match with_round(times, None, &before.sale()) {
        Ok(times) => times,
        Err(error) => return render_page(id, caller, visit, false, refused(error.into())).await,
    };
    if !form.has("sure")
        && (times.opens_at.is_some() || times.closes_at.is_some())
        && times.apply(&before.sale()).validate().is_ok()
    {
        let preview = with_retry(|| app.timetables.preview_edit(caller, id, Edit::Sale(&times))).await?;
        if preview.has_conflicts() || preview.moves_phases() {
            let question = Question { path: "sale", preview, prices: Vec::new() };
            return ask_before_saving(id, caller, visit, &form, question).await;
        }
    }
    values.extend(SettingValue::of_sale_patch(&times));
    let mut patch = Patch::new(values).unless_changed_since(&before);
    if times.opens_at.is_some() {
        // Both follow the opening, also if they are not set yet.
        patch
            .expected
            .extend([SettingValue::PrequeueAt(before.prequeue_at), SettingValue::Beacon(before.beacon.clone())]);
    }
    match with_retry(|| app.sales.patch_settings(caller, id, &form.key, patch.clone())).await {
        Ok(written) => finish_change(id, visit, &form, written.index),
        Err(problem) => {
            let extras = visit.note_conflict(problem).map_or_else(refused, |()| rejected(PlannerErrors::new(), None));
            render_page(id, caller, visit, false, extras).await
        }
    }
}

fn finish_change(id: ShowtimeId, visit: Visit, form: &Form, index: u64) -> Result<Response, Problem> {
    let settings = ["opening", "closing", "limits", "timers"].map(str::to_owned);
    visit.redirect(&next_path(id, form, "sale?done=1", &settings), Some((id.group(), index)), None)
}

fn count_other_dates(app: &AppState, id: ShowtimeId, event: &CachedEvent) -> usize {
    event.other_dates(id, app.ctx.clock.now()).count()
}

/// `POST /organiser/showtimes/{id}/sale/addresses`: sets whether the per-buyer limit also applies per email address.
pub(crate) async fn set_limit_by_email(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    with_retry(|| app.ctx.get_own_showtime(caller, id)).await?;
    let patch = Patch::new([SettingValue::CountsAddresses(form.text("count") == "yes")]);
    match with_retry(|| app.sales.patch_settings(caller, id, &form.key, patch.clone())).await {
        Ok(_) => visit.redirect(&format!("/organiser/showtimes/{id}/sale?done=1"), None, None),
        Err(problem) => {
            render_page(id, caller, visit, false, Extras { problem: Some(problem), ..Extras::default() }).await
        }
    }
}

/// `POST /organiser/showtimes/{id}/sale/rush`: sets whether the sale gets a dedicated Raft group.
pub(crate) async fn set_dedicated_group(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let own = form.text("rush") == "yes";
    match with_retry(|| app.sales.set_dedicated_group(caller, id, &form.key, own)).await {
        Ok(DedicatedGroupStatus { showtime, .. }) => {
            let did = if showtime == id { "done" } else { "moved" };
            visit.redirect(&format!("/organiser/showtimes/{showtime}/sale?{did}=1"), None, None)
        }
        Err(problem) => {
            render_page(id, caller, visit, false, Extras { problem: Some(problem), ..Extras::default() }).await
        }
    }
}

fn dedicated_group_view(group: DedicatedGroupStatus, zone: Option<&str>) -> DedicatedGroupView {
    let placement = match group.placement {
        Ok(DedicatedPlacement::Stays) => "stays",
        Ok(DedicatedPlacement::Moves) => "moves",
        Err(RelocationBlocker::Live) => "live",
        Err(RelocationBlocker::NotSelling) => "not-selling",
        Err(RelocationBlocker::PlanChanged) => "other-plan",
        Err(RelocationBlocker::HasFormerSales) => "former-sales",
        Err(RelocationBlocker::NoGroupAvailable) => "none-left",
    };
    DedicatedGroupView { until: group.until.map(|until| moment(until, zone)), others: group.others, placement }
}

/// `POST /organiser/showtimes/{id}/sale/transfers`: enables bank transfers, or disables them with `stop`.
pub(crate) async fn offer_transfers(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let before = with_retry(|| app.ctx.read_settings(id)).await?.settings;
    let clock = VenueTimeZone::of(event.zone(showtime.info.venue));
    let patch = if form.has("stop") {
        Ok(Patch::new(transfer_terms::stopping_values()))
    } else {
        let merged = TRANSFERS.merge(&mut visit, &form, &transfer_terms::fields(&before, &showtime, &clock), &before);
        let values = transfer_terms::parse_form(&merged, &before, (&showtime, &clock, app.ctx.clock.now()));
        values.map(|values| Patch::new(values).unless_changed_since(&before))
    };
    let Err((errors, problem)) = TRANSFERS.save((id, caller), &mut visit, &form, patch).await else {
        return visit.redirect(
            &next_path(id, &form, "sale?transfers=1#transfers", &["transfers".to_owned()]),
            None,
            None,
        );
    };
    let offer = Some(RejectedForm { form: &form, errors });
    render_page(id, caller, visit, false, Extras { offer, problem, ..Extras::default() }).await
}

/// `POST /organiser/showtimes/{id}/sale/returns`: allows returns, or forbids them with `stop`.
pub(crate) async fn set_return_terms(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let before = with_retry(|| app.ctx.read_settings(id)).await?.settings;
    let clock = VenueTimeZone::of(event.zone(showtime.info.venue));
    let patch = if form.has("stop") {
        Ok(Patch::new([SettingValue::ReturnsUntil(None)]))
    } else {
        let fields = return_terms::fields(&before, (&showtime, &clock, app.ctx.clock.now()));
        let merged = RETURNS.merge(&mut visit, &form, &fields, &before);
        return_terms::parse_form(&merged, &before, &clock)
            .map(|values| Patch::new(values).unless_changed_since(&before))
    };
    let Err((errors, problem)) = RETURNS.save((id, caller), &mut visit, &form, patch).await else {
        return visit.redirect(&format!("/organiser/showtimes/{id}/sale?returns=1#returns"), None, None);
    };
    let returns = Some(RejectedForm { form: &form, errors });
    render_page(id, caller, visit, false, Extras { returns, problem, ..Extras::default() }).await
}

async fn render_page(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    written: bool,
    extras: Extras<'_>,
) -> Result<Response, Problem> {
    let Extras { form, errors: wrong, problem, offer, returns, .. } = extras;
    let app = visit.app.clone();
    visit.path = format!("/organiser/showtimes/{id}/sale");
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let status = with_retry(|| showtime.status_now()).await?;
    if let Some(path) = super::cancelled::redirect_path(&showtime).await {
        return visit.redirect(&path, None, None);
    }
    let settings = with_retry(|| app.ctx.read_settings(id)).await?.settings;
    let has_account = with_retry(|| app.sales.has_bank_account(showtime.info.organisation)).await?;
    // The page still works if this query fails, for example during an upgrade.
    let dedicated_group = app.sales.get_dedicated_group(caller, id).await.ok();
    let zone = event.zone(showtime.info.venue);
    let clock = VenueTimeZone::of(zone);
    let status_code = match &problem {
        Some(problem) => problem.status(),
        None if wrong.is_empty() && offer.is_none() && returns.is_none() => StatusCode::OK,
        None => StatusCode::UNPROCESSABLE_ENTITY,
    };

    let sale_form = SaleForm { showtime: &showtime, status: &status, settings: &settings, clock: &clock };
    let rejected = form.map(|form| RejectedForm { form, errors: FieldErrors::new() });
    let Forms { values: mut typed, saved, .. } = form_state(&mut visit, &sale_form.fields(), rejected, None);
    typed.retain(|name, _| saved.contains_key(name));
    let fields = transfer_terms::fields(&settings, &showtime, &clock);
    let transfers =
        TRANSFERS.form_state(&mut visit, (&settings, &fields), offer, extras.is_offer_saved.then_some("transfers"));
    let fields = return_terms::fields(&settings, (&showtime, &clock, app.ctx.clock.now()));
    let returns =
        RETURNS.form_state(&mut visit, (&settings, &fields), returns, extras.are_returns_saved.then_some("returns"));
    let fixed = |is_fixed: bool, at: Option<Timestamp>| is_fixed.then(|| Fixed { at: at.map(|at| moment(at, zone)) });
    let view = SaleTerms {
        show: show(&showtime, Some(&event)),
        zone: zone.unwrap_or("UTC").to_owned(),
        typed,
        opens_fixed: fixed(sale_form.is_opening_fixed(), settings.opens_at),
        closes_fixed: fixed(sale_form.is_closing_fixed(), settings.closes_at),
        wrong,
        done: written,
        has_email_limit: settings.counts_addresses,
        other_dates: count_other_dates(&app, id, &event) as u64,
        is_for_all_dates: extras.is_for_all_dates || form.is_some_and(|form| !form.text("all").is_empty()),
        transfers: Some(TransferForm { forms: transfers, has_account }),
        returns: Some(returns),
        dedicated_group: dedicated_group.map(|group| dedicated_group_view(group, zone)),
        has_moved: extras.has_moved,
    };
    let notice = problem.as_ref().filter(|_| view.wrong.is_empty()).and_then(error_notice);
    let heading = app.ctx.organisation_name(showtime.info.organisation).await;
    visit.render(status_code, view, FrameSettings { heading, notice, ..FrameSettings::default() }).await
}
