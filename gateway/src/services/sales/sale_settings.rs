//! Sale settings as the API names them, for drafts, new sales and published ones.

use super::accessible_seats::check_opens_hours;
use super::precondition::Precondition;
use super::service::SalesService;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::drand::with_round;
use crate::services::context::write_result::WriteResult;
use crate::tokens::Caller;
use vestibule_api::bodies::sale::{RoundInput, SaleInput};
use vestibule_engine::{Patch, Sale, SalePatch, SettingValue, SettingsView, ShowtimeId, ShowtimeSettings};

/// A partial update of sale settings. `None` fields are unchanged.
#[derive(Debug, Clone, Default)]
pub(crate) struct SaleChange {
    /// All settings other than the fields below.
    pub(crate) settings: SalePatch,
    /// The draw's beacon round. `Some(None)` removes it.
    pub(crate) beacon_round: Option<Option<RoundInput>>,
    /// See [`accessible_seats`](super::accessible_seats). `Some(None)` makes accessible seats unrestricted.
    pub(crate) accessible_opens_hours: Option<Option<u32>>,
    /// Whether the limit per buyer also applies to each email address.
    pub(crate) limit_by_address: Option<bool>,
}

impl From<SaleInput> for SaleChange {
    fn from(input: SaleInput) -> Self {
        let settings = input.settings();
        let SaleInput { beacon: beacon_round, accessible_opens_hours, limit_by_address, .. } = input;
        Self { settings, beacon_round, accessible_opens_hours, limit_by_address }
    }
}

impl SaleChange {
    /// Validates the values that [`SalePatch`] does not have.
    pub(crate) fn check(&self) -> Result<(), ServiceError> {
        check_opens_hours(self.accessible_opens_hours)
    }

    /// Builds the patch for the settings that the engine stores in [`Sale`].
    pub(crate) fn patch(self, before: &Sale) -> Result<SalePatch, ServiceError> {
        with_round(self.settings, self.beacon_round, before)
    }
}

/// The patch that a body makes. A draw's beacon round depends on the opening, so a change of one expects the other.
fn patch_of(input: &SaleInput, before: &ShowtimeSettings) -> Result<Patch<SettingValue>, ServiceError> {
    let mut patch = Patch::new(input.values());
    let beacon = with_round(input.settings(), input.beacon.clone(), &before.sale())?.beacon;
    patch.values.extend(beacon.map(SettingValue::Beacon));
    match (&input.opens_at, &input.beacon) {
        (Some(_), None) => patch.expected.push(SettingValue::Beacon(before.beacon.clone())),
        (None, Some(_)) => patch.expected.push(SettingValue::OpensAt(before.opens_at)),
        _ => {}
    }
    Ok(patch)
}

impl SalesService {
    /// Applies a partial update to a published showtime's sale.
    pub(crate) async fn update_sale_settings(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        input: &SaleInput,
        precondition: Option<Precondition>,
    ) -> Result<WriteResult<Box<SettingsView>>, ServiceError> {
        self.patch_settings_with(caller, id, key, precondition, &|before| patch_of(input, before)).await
    }
}
