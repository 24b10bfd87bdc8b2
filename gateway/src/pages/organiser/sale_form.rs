//! The main form of a published sale's terms: when it opens and ends, how much one person can buy, and the time for
//! choosing and paying.

use super::fields::{PlannerErrors, parse_number_field};
use crate::cache::{Showtime, Status};
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::local_time::VenueTimeZone;
use crate::services::default_hold_total;
use vestibule_engine::{
    Method, Millis, QueueState, SEATS_PER_HOLD_MAX, SalePatch, SettingValue, ShowtimeSettings, Timestamp,
};
use vestibule_web::views::PlannerFieldError;

const MINUTE: u64 = 60_000;
/// Maximum time for choosing seats, in minutes: one day.
const SESSION_MINUTES_MAX: u32 = 1_440;
/// Maximum time for paying, in minutes. With its extensions, it stays within a day.
const HOLD_MINUTES_MAX: u32 = 120;

/// A field that takes a whole number from 1.
struct NumberField {
    name: &'static str,
    label: &'static str,
    max: u32,
    /// `None` if the sale has no use for the field.
    saved: fn(&ShowtimeSettings) -> Option<u64>,
    values: fn(u32) -> Vec<SettingValue>,
    /// The API's names of those values, by which the engine refuses them.
    refused_as: &'static [&'static str],
}

const NUMBER_FIELDS: &[NumberField] = &[
    NumberField {
        name: "seats",
        label: "plan-each-seats",
        max: SEATS_PER_HOLD_MAX,
        saved: |it| Some(it.seats_per_buyer_max.into()),
        values: |seats| vec![SettingValue::SeatsPerHoldMax(seats), SettingValue::SeatsPerBuyerMax(seats)],
        refused_as: &["maxSeatsPerHold", "maxSeatsPerBuyer"],
    },
    NumberField {
        name: "choose",
        label: "terms-choose",
        max: SESSION_MINUTES_MAX,
        saved: |it| matches!(it.method, Method::Draw | Method::Fifo).then(|| it.session_ttl.0.div_ceil(MINUTE)),
        values: |count| vec![SettingValue::SessionTtl(minutes(count))],
        refused_as: &["admission.sessionSeconds"],
    },
    NumberField {
        name: "minutes",
        label: "plan-pay",
        max: HOLD_MINUTES_MAX,
        saved: |it| Some(it.hold_ttl.0.div_ceil(MINUTE)),
        values: |count| {
            vec![SettingValue::HoldTtl(minutes(count)), SettingValue::HoldTotalMax(default_hold_total(minutes(count)))]
        },
        refused_as: &["holdSeconds", "holdTotalSeconds"],
    },
];

fn minutes(count: u32) -> Millis {
    Millis(u64::from(count) * MINUTE)
}

/// A sale as its form shows it.
pub(super) struct SaleForm<'a> {
    pub(super) showtime: &'a Showtime,
    pub(super) status: &'a Status,
    pub(super) settings: &'a ShowtimeSettings,
    pub(super) clock: &'a VenueTimeZone,
}

/// What was edited. Other fields are left out: they show whole minutes, and a setting may be more precise.
pub(super) struct SaleEdits {
    /// The times, which other settings follow.
    pub(super) times: SalePatch,
    pub(super) values: Vec<SettingValue>,
}

impl SaleForm<'_> {
    /// Whether this page cannot change the opening: it has passed, entrants of a draw rely on it, or it is a round's.
    pub(super) fn is_opening_fixed(&self) -> bool {
        let view = &self.status.view;
        let is_ahead = matches!(view.state, QueueState::Scheduled | QueueState::Prequeue);
        let has_plan = self.settings.method == Method::Draw && self.settings.beacon.is_some();
        !is_ahead || self.status.tour().is_some() || has_plan && (view.joined > 0 || view.entrants > 0)
    }

    pub(super) fn is_closing_fixed(&self) -> bool {
        self.status.view.state == QueueState::Closed
    }

    /// The fields that can still be changed.
    pub(super) fn fields(&self) -> Vec<Field> {
        let time =
            |name, at: Option<Timestamp>| Field::time(name, &at.map(|at| self.clock.format(at)).unwrap_or_default());
        let mut fields = Vec::new();
        if !self.is_opening_fixed() {
            fields.push(time("opens", self.settings.opens_at).labelled("plan-opens"));
        }
        if !self.is_closing_fixed() {
            fields.push(time("closes", self.settings.closes_at).labelled("plan-closes"));
        }
        for it in NUMBER_FIELDS {
            fields.extend(
                (it.saved)(self.settings).map(|saved| Field::text(it.name, &saved.to_string()).labelled(it.label)),
            );
        }
        fields
    }

    /// Reads a form that has been merged with [`Self::fields`].
    pub(super) fn parse(&self, form: &Form, now: Timestamp) -> Result<SaleEdits, PlannerErrors> {
        let mut errors = PlannerErrors::new();
        let times = self.parse_times(form, now, &mut errors);
        let mut values = Vec::new();
        for it in NUMBER_FIELDS {
            if (it.saved)(self.settings).is_some() && form.is_edited(it.name) {
                values.extend((it.values)(parse_number_field(form, it.name, it.max, &mut errors)));
            }
        }
        if errors.is_empty() { Ok(SaleEdits { times, values }) } else { Err(errors) }
    }

    fn parse_times(&self, form: &Form, now: Timestamp, errors: &mut PlannerErrors) -> SalePatch {
        let before = self.settings;
        let mut edited = |name: &str, is_fixed: bool| {
            if is_fixed || !form.is_edited(name) {
                return None;
            }
            let at = self.clock.parse(form.text(name), form.text(&format!("{name}-which")), &[]);
            let error = match at {
                _ if form.text(name).is_empty() => None,
                Err(error) => Some(error),
                Ok(at) => (at <= now).then_some(PlannerFieldError::Passed),
            };
            errors.extend(error.map(|error| (name.to_owned(), error)));
            Some(at.ok())
        };
        let opens_at = edited("opens", self.is_opening_fixed());
        // A sale without an end closes when the show begins.
        let closes_at = edited("closes", self.is_closing_fixed()).map(|at| at.or(Some(self.showtime.starts_at())));
        let mut times = SalePatch { opens_at, closes_at, ..SalePatch::default() };

        let span = opens_at.unwrap_or(before.opens_at).zip(closes_at.unwrap_or(before.closes_at));
        if times != SalePatch::default() && span.is_some_and(|(opens, closes)| opens >= closes) {
            let field = if closes_at.is_some() { "closes" } else { "opens" };
            errors.entry(field.to_owned()).or_insert(PlannerFieldError::Order);
        }
        // Keep the same interval between the pre-queue and the opening.
        if let (QueueState::Scheduled, Some(joins), Some(old), Some(new)) =
            (self.status.view.state, before.prequeue_at, before.opens_at, opens_at.flatten())
        {
            times.prequeue_at = Some(Some(Timestamp(new.0.saturating_sub((old - joins).0))));
        }
        times
    }
}

/// The error of the form's field for a field that the API has refused.
pub(super) fn errors_of_refusal(refused: &str) -> PlannerErrors {
    let error = match refused {
        "prequeueAt" | "opensAt" | "beacon" => Some(("opens", PlannerFieldError::Order)),
        "closesAt" => Some(("closes", PlannerFieldError::Order)),
        _ => NUMBER_FIELDS
            .iter()
            .find(|it| it.refused_as.contains(&refused))
            .map(|it| (it.name, PlannerFieldError::Number)),
    };
    error.into_iter().map(|(name, error)| (name.to_owned(), error)).collect()
}
