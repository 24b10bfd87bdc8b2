//! The state and dependencies of [`CheckoutService`].

use crate::common::code_attempts::CodeAttempts;
use crate::common::error::ServiceError;
use crate::common::promo_guesses;
use crate::common::ttl_cache::TtlCache;
use crate::services::context::Context;
use crate::services::inventory::InventoryService;
use crate::services::notifications::NotificationService;
use crate::services::organisations::OrganisationService;
use crate::services::payments::PaymentService;
use crate::services::queue::QueueService;
use crate::services::sales::SalesService;
use crate::services::sessions::SessionService;
use crate::tokens::Caller;
use std::sync::Arc;
use std::time::Duration;
use vestibule_api::Code;
use vestibule_engine::{OrderId, UserId, fingerprint, normalise_promo_code};

const LOGGED_READS_MAX: usize = 10_000;
/// One audit entry covers a reader's further requests for the same order's codes for this long.
const LOGGED_READ_TTL: Duration = Duration::from_secs(10 * 60);

/// Holds, orders and tickets.
pub(crate) struct CheckoutService {
    pub(super) ctx: Arc<Context>,
    pub(super) notifications: Arc<NotificationService>,
    pub(super) sessions: Arc<SessionService>,
    pub(super) queue: Arc<QueueService>,
    pub(super) sales: Arc<SalesService>,
    pub(super) inventory: Arc<InventoryService>,
    pub(super) payments: Arc<PaymentService>,
    pub(super) organisations: Arc<OrganisationService>,
    /// The reads of an order's codes by staff that this gateway has logged recently.
    pub(super) logged_reads: TtlCache<(UserId, OrderId), ()>,
    promo_attempts: CodeAttempts<UserId>,
}

impl CheckoutService {
    #[allow(clippy::too_many_arguments, reason = "each is a service that checkout uses")]
    pub(in crate::services) fn new(
        ctx: &Arc<Context>,
        notifications: &Arc<NotificationService>,
        sessions: &Arc<SessionService>,
        queue: &Arc<QueueService>,
        sales: &Arc<SalesService>,
        inventory: &Arc<InventoryService>,
        payments: &Arc<PaymentService>,
        organisations: &Arc<OrganisationService>,
    ) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            notifications: Arc::clone(notifications),
            sessions: Arc::clone(sessions),
            queue: Arc::clone(queue),
            sales: Arc::clone(sales),
            inventory: Arc::clone(inventory),
            payments: Arc::clone(payments),
            organisations: Arc::clone(organisations),
            logged_reads: TtlCache::with_ttl(LOGGED_READS_MAX, LOGGED_READ_TTL),
            promo_attempts: CodeAttempts::default(),
        })
    }

    /// Checks the limits on guessing before a promo code is looked up.
    pub(super) fn begin_promo_attempt(
        &self,
        caller: Caller,
        user: UserId,
        code: Option<&str>,
    ) -> Result<PromoAttempt, ServiceError> {
        let code = code.map(|code| fingerprint(&[normalise_promo_code(code).as_bytes()]));
        // A checkout repeats its code up to the payment, which reveals nothing new.
        let Some(code) = code.filter(|code| !self.promo_attempts.has_tried(&user, *code)) else {
            return Ok(PromoAttempt { is_guess: false });
        };
        // Guests cost nothing, so their own limit does not slow down somebody who keeps making new ones.
        if let Some(wait) = promo_guesses::wait()
            && !self.sessions.is_confirmed(caller)
        {
            return Err(ServiceError::PromoCodesThrottled(wait.as_secs() as u32 + 1));
        }
        self.promo_attempts.count(user, code).map_err(ServiceError::PromoCodesThrottled)?;
        Ok(PromoAttempt { is_guess: true })
    }
}

/// The lookup of a request's promo code, if it has one.
#[must_use]
pub(super) struct PromoAttempt {
    is_guess: bool,
}

impl PromoAttempt {
    /// Counts a wrong guess against the request's address.
    pub(super) fn fail(self, error: &ServiceError) {
        if self.is_guess && error.code() == Code::PromoCodeUnknown {
            promo_guesses::record_wrong_code();
        }
    }
}
