//! Reading and updating sale settings.

use super::accessible_seats::check_opens_hours;
use super::precondition::{Precondition, explain_mismatch};
use super::queue_control::send_sale_patch;
use super::service::SalesService;
use crate::cache::{Showtime, Status};
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::drand::with_round;
use crate::services::context::write_result::WriteResult;
use crate::tokens::Caller;
use vestibule_api::bodies::sale::{RoundInput, SaleInput};
use vestibule_engine::{AmendSale, Sale, SaleAmendment, SalePatch, ShardCommand, ShowtimeId};

/// A partial update of sale settings. `None` fields are unchanged.
#[derive(Debug, Default)]
pub(crate) struct SaleChange {
    /// All settings other than the fields below.
    pub(crate) settings: SalePatch,
    /// The draw's beacon round. `Some(None)` removes it.
    pub(crate) round: Option<Option<RoundInput>>,
    /// See [`accessible_seats`](super::accessible_seats). `Some(None)` makes accessible seats unrestricted.
    pub(crate) accessible_opens_hours: Option<Option<u32>>,
    /// See [`email_limit`](super::email_limit).
    pub(crate) limit_by_address: Option<bool>,
    /// Applies only to published showtimes.
    pub(crate) precondition: Option<Precondition>,
}

/// All settings of a sale.
#[derive(PartialEq)]
pub(crate) struct FullSaleSettings {
    pub(crate) sale: Sale,
    pub(crate) accessible_opens_hours: Option<u32>,
    pub(crate) limit_by_address: bool,
}

impl From<SaleInput> for SaleChange {
    fn from(input: SaleInput) -> Self {
        let settings = input.settings();
        let SaleInput { beacon: round, accessible_opens_hours, limit_by_address, .. } = input;
        Self { settings, round, accessible_opens_hours, limit_by_address, precondition: None }
    }
}

impl SaleChange {
    /// Validates up front the values that the engine would refuse only after part of the update was applied.
    pub(crate) fn check(&self) -> Result<(), ServiceError> {
        check_opens_hours(self.accessible_opens_hours)
    }

    /// Builds the patch for the settings that the engine stores in [`Sale`].
    pub(crate) fn patch(self, before: &Sale) -> Result<SalePatch, ServiceError> {
        with_round(self.settings, self.round, before)
    }
}

impl SalesService {
    /// Combines the settings in `status` with those stored separately.
    pub(crate) async fn get_sale_settings(
        &self,
        showtime: &Showtime,
        status: &Status,
    ) -> Result<FullSaleSettings, ServiceError> {
        Ok(FullSaleSettings {
            sale: status.view.sale.clone(),
            accessible_opens_hours: self.accessible_hours(showtime).await?,
            limit_by_address: self.has_email_limit(showtime.id()).await?,
        })
    }

    /// Applies a partial update to a sale's settings.
    pub(crate) async fn update_sale_settings(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        change: SaleChange,
    ) -> Result<WriteResult<FullSaleSettings>, ServiceError> {
        change.check()?;
        let (organiser, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let mut hours = change.accessible_opens_hours;
        let mut by_address = change.limit_by_address;
        let precondition = change.precondition;
        let patch = change.patch(&showtime.status_now().await?.view.sale)?;
        if patch.waitlist == Some(true) {
            self.queue.ensure_waitlist_terms(id).await?;
        }
        let written = match precondition {
            None if hours.is_none() && by_address.is_none() => self.update_sale(caller, id, key, patch).await?,
            precondition => {
                // One command makes the whole change, so the steps below only read.
                let accessible_hours = hours.take();
                let counts_addresses = by_address.take();
                let all =
                    SaleAmendment::Settings { patch: Box::new(patch.clone()), accessible_hours, counts_addresses };
                let request = key.request_id(&*self.ctx.ids, organiser.user);
                let command = match precondition {
                    Some(precondition) => precondition.command(&self.ctx, id, request, all).await?,
                    None => ShardCommand::AmendSale(AmendSale { showtime: id, expected_digest: None, change: all }),
                };
                send_sale_patch(self, caller, id, key, &patch, command).await.map_err(explain_mismatch)?
            }
        };
        let accessible_opens_hours = self.update_accessible_hours(caller, id, key, hours).await?;
        let limit_by_address = self.update_email_limit(caller, id, key, by_address).await?;
        Ok(written.map(|sale| FullSaleSettings { sale: *sale, accessible_opens_hours, limit_by_address }))
    }
}
