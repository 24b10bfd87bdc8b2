//! The state and dependencies of [`CheckoutService`].

use crate::common::code_attempts::CodeAttempts;
use crate::common::error::ServiceError;
use crate::common::promo_guesses;
use crate::services::context::Context;
use crate::services::inventory::InventoryService;
use crate::services::notifications::NotificationService;
use crate::services::organisations::OrganisationService;
use crate::services::payments::PaymentService;
use crate::services::queue::QueueService;
use crate::services::sales::SalesService;
use crate::services::sessions::SessionService;
use crate::tokens::Caller;
use lru::LruCache;
use parking_lot::Mutex;
use std::num::NonZeroUsize;
use std::sync::Arc;
use tokio::time::Instant;
use vestibule_api::Code;
use vestibule_engine::{OrderId, UserId, fingerprint, normalise_promo_code};

const LOGGED_READS_MAX: NonZeroUsize = NonZeroUsize::new(10_000).expect("the number is not zero");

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
    /// When this gateway last logged that a member of staff read an order's codes.
    pub(super) logged_reads: Mutex<LruCache<(UserId, OrderId), Instant>>,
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
            logged_reads: Mutex::new(LruCache::sparse(LOGGED_READS_MAX)),
            promo_attempts: CodeAttempts::default(),
        })
    }

    /// Checks the limits on guessing before a promo code is looked up. Pass a failure of the lookup to [`count_wrong_promo_code`].
    pub(super) fn count_promo_attempt(
        &self,
        caller: Caller,
        user: UserId,
        code: Option<&str>,
    ) -> Result<(), ServiceError> {
        let Some(code) = code else { return Ok(()) };
        // Guests cost nothing, so their own limit does not slow down somebody who keeps making new ones.
        if !caller.has_credentials()
            && let Some(wait) = promo_guesses::wait()
        {
            return Err(ServiceError::PromoCodesThrottled(wait.as_secs() as u32 + 1));
        }
        let code = fingerprint(&[normalise_promo_code(code).as_bytes()]);
        self.promo_attempts.count(user, code).map_err(ServiceError::PromoCodesThrottled)
    }
}

/// Counts an unknown promo code against the request's address.
pub(super) fn count_wrong_promo_code(error: &ServiceError) {
    if error.code() == Code::PromoCodeUnknown {
        promo_guesses::record_wrong_code();
    }
}
