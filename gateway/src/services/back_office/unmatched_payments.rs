//! An organisation's payments whose records were lost in a restore.

use super::service::BackOfficeService;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::tokens::Caller;
use vestibule_cluster::CallError;
use vestibule_engine::{GetUnmatchedPayments, RequestId, StaffCommand, UnmatchedPayment};

impl BackOfficeService {
    /// Up to 200 unresolved payments with their public ids, oldest first.
    pub(crate) async fn list_unmatched_payments(
        &self,
        caller: Caller,
    ) -> Result<Vec<(String, UnmatchedPayment)>, ServiceError> {
        let mut payments = self.ctx.cluster.read(GetUnmatchedPayments(caller.organiser()?.organisation()?)).await?;
        payments.sort_by_key(|payment| payment.begun_at);
        Ok(payments.into_iter().map(|payment| (format!("{:016x}", payment.id()), payment)).collect())
    }

    pub(crate) async fn resolve_unmatched_payment(&self, caller: Caller, id: &str) -> Result<(), ServiceError> {
        let unknown = || out_of_bounds("id", "there is no such unmatched payment");
        let id = u64::from_str_radix(id, 16).map_err(|_| unknown())?;
        let command = StaffCommand::ResolveUnmatchedPayment(caller.organiser()?.organisation()?, id);
        match self.ctx.cluster.staff(RequestId(self.ctx.ids.draw()), command).await {
            Err(CallError::Refused { .. }) => Err(unknown()),
            resolved => Ok(resolved.map(drop)?),
        }
    }
}
