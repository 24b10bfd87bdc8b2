//! The state and dependencies of [`CounterService`].

use crate::common::error::ServiceError;
use crate::services::context::Context;
use crate::services::notifications::NotificationService;
use crate::services::organisations::OrganisationService;
use crate::services::payments::PaymentService;
use crate::services::sales::SalesService;
use std::sync::Arc;
use vestibule_engine::{InGroup, Money, PaymentId, Refusal, RemembersRequest, RequestId, RoutedQuery};

/// Counter sales and seat exchanges.
pub(crate) struct CounterService {
    pub(super) ctx: Arc<Context>,
    pub(super) notifications: Arc<NotificationService>,
    pub(super) sales: Arc<SalesService>,
    pub(super) payments: Arc<PaymentService>,
    pub(super) organisations: Arc<OrganisationService>,
}

impl CounterService {
    pub(in crate::services) fn new(
        ctx: &Arc<Context>,
        notifications: &Arc<NotificationService>,
        sales: &Arc<SalesService>,
        payments: &Arc<PaymentService>,
        organisations: &Arc<OrganisationService>,
    ) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            notifications: Arc::clone(notifications),
            sales: Arc::clone(sales),
            payments: Arc::clone(payments),
            organisations: Arc::clone(organisations),
        })
    }

    /// Asks what a command would give away or take off. `None` for a retry, which changes nothing.
    pub(super) async fn quoted_amount(
        &self,
        request: RequestId,
        query: impl RoutedQuery<Answer = Result<Money, Refusal>>,
    ) -> Result<Option<i64>, ServiceError> {
        let group = query.group();
        match self.ctx.cluster.quote(query).await {
            Ok(quoted) => Ok(Some(quoted.amount)),
            Err(_) if self.ctx.cluster.read(InGroup(group, RemembersRequest(request))).await? => Ok(None),
            Err(error) => Err(error.into()),
        }
    }
}

/// Derives the id of a payment or payout from its request, so that a retry sends the same command.
pub(super) const fn payment_id_of(request: RequestId) -> PaymentId {
    PaymentId(request.0 as u64)
}
