//! Builds the services and connects them.

use super::accounts::{AccountService, SsoService};
use super::back_office::BackOfficeService;
use super::bank_transfers::BankTransferService;
use super::catalogue::CatalogueService;
use super::check_in::CheckInService;
use super::checkout::CheckoutService;
use super::context::Context;
use super::counter::CounterService;
use super::inventory::InventoryService;
use super::jobs::JobService;
use super::notifications::NotificationService;
use super::operations::OperationsService;
use super::organisations::OrganisationService;
use super::passes::PassService;
use super::payments::PaymentService;
use super::pricing::PricingService;
use super::queue::QueueService;
use super::queue::access_codes::AccessCodeService;
use super::readiness::ReadinessService;
use super::receipts::ReceiptService;
use super::review::ReviewService;
use super::rooms::RoomService;
use super::sales::SalesService;
use super::sales::other_dates::OtherDatesService;
use super::sales::timetable_service::TimetableService;
use super::sales::tours::TourService;
use super::sessions::SessionService;
use crate::cache::PageCache;
use crate::common::clock::CorrectedClock;
use crate::common::config::GatewayConfig;
use crate::common::erased::Erased;
use crate::common::retry_after::RetrySchedule;
use crate::common::streams::Streams;
use std::sync::Arc;
use vestibule_cluster::Cluster;
use vestibule_cluster::seams::{Clock, IdSource};

/// The state of the HTTP handlers.
pub(crate) type AppState = Erased<AppStateFields>;

pub(crate) struct AppStateFields {
    pub(crate) ctx: Arc<Context>,
    pub(crate) operations: Arc<OperationsService>,
    pub(crate) notifications: Arc<NotificationService>,
    pub(crate) sessions: Arc<SessionService>,
    pub(crate) organisations: Arc<OrganisationService>,
    pub(crate) accounts: Arc<AccountService>,
    pub(crate) sso: Arc<SsoService>,
    pub(crate) catalogue: Arc<CatalogueService>,
    pub(crate) queue: Arc<QueueService>,
    pub(crate) access_codes: AccessCodeService,
    pub(crate) pricing: Arc<PricingService>,
    pub(crate) sales: Arc<SalesService>,
    pub(crate) other_dates: OtherDatesService,
    pub(crate) timetables: TimetableService,
    pub(crate) tours: TourService,
    pub(crate) rooms: Arc<RoomService>,
    pub(crate) inventory: Arc<InventoryService>,
    pub(crate) payments: Arc<PaymentService>,
    pub(crate) bank_transfers: Arc<BankTransferService>,
    pub(crate) checkout: Arc<CheckoutService>,
    pub(crate) passes: Arc<PassService>,
    pub(crate) counter: Arc<CounterService>,
    pub(crate) back_office: Arc<BackOfficeService>,
    pub(crate) review: Arc<ReviewService>,
    pub(crate) check_in: Arc<CheckInService>,
    pub(crate) receipts: Arc<ReceiptService>,
    pub(crate) jobs: JobService,
    pub(crate) readiness: ReadinessService,
    pub(crate) pages: PageCache,
    pub(crate) streams: Streams,
    /// Computes `Retry-After` for rejected requests.
    pub(crate) retry_after: RetrySchedule,
}

impl AppState {
    pub(crate) fn new(
        config: GatewayConfig,
        cluster: Arc<dyn Cluster>,
        clock: Arc<dyn Clock>,
        ids: Arc<dyn IdSource>,
    ) -> Self {
        let clock = CorrectedClock::new(clock);
        let ctx = Context::new(config, cluster, clock.clone(), ids);
        let operations = OperationsService::new(&ctx, clock);
        let notifications = NotificationService::new(&ctx);
        let sessions = SessionService::new(&ctx, &notifications);
        let organisations = OrganisationService::new(&ctx, &notifications, &sessions);
        let accounts = AccountService::new(&ctx, &notifications, &sessions, &organisations);
        let sso = SsoService::new(&ctx, &notifications, &sessions);
        let catalogue = CatalogueService::new(&ctx, &sessions);
        let queue = QueueService::new(&ctx, &notifications, &sessions);
        let pricing = PricingService::new(&ctx);
        let sales = SalesService::new(&ctx, &queue, &pricing);
        let rooms = RoomService::new(&ctx, &queue);
        let other_dates = OtherDatesService::new(&ctx, &sales);
        let timetables = TimetableService::new(&ctx, &sales);
        let inventory = InventoryService::new(&ctx, &sales);
        let payments = PaymentService::new(&ctx);
        let bank_transfers = BankTransferService::new(&ctx, &payments);
        let checkout = CheckoutService::new(
            &ctx,
            &notifications,
            &sessions,
            &queue,
            &sales,
            &inventory,
            &payments,
            &organisations,
        );
        let passes = PassService::new(&ctx, &notifications, &payments, &checkout);
        let back_office = BackOfficeService::new(&ctx, &sales, &payments);
        let counter = CounterService::new(&ctx, &notifications, &sales, &payments, &organisations);
        let check_in = CheckInService::new(&ctx, &organisations);
        let receipts = ReceiptService::new(&ctx, &notifications, &back_office);
        Self::from(AppStateFields {
            access_codes: AccessCodeService::new(&ctx, &queue),
            tours: TourService::new(&ctx, &sales),
            review: ReviewService::new(&ctx),
            readiness: ReadinessService {
                ctx: Arc::clone(&ctx),
                operations: Arc::clone(&operations),
                notifications: Arc::clone(&notifications),
                sales: Arc::clone(&sales),
                payments: Arc::clone(&payments),
                passes: Arc::clone(&passes),
                drand: Default::default(),
                probes: Default::default(),
                probing: Default::default(),
                results: Default::default(),
            },
            jobs: JobService {
                ctx: Arc::clone(&ctx),
                accounts: Arc::clone(&accounts),
                sales: Arc::clone(&sales),
                bank_transfers: Arc::clone(&bank_transfers),
                receipts: Arc::clone(&receipts),
            },
            pages: PageCache::new(ctx.ids.draw()),
            streams: Streams::new(&ctx.config, ctx.metrics.clone()),
            retry_after: RetrySchedule::default(),
            ctx,
            operations,
            notifications,
            sessions,
            organisations,
            accounts,
            sso,
            catalogue,
            queue,
            pricing,
            sales,
            other_dates,
            timetables,
            rooms,
            inventory,
            payments,
            bank_transfers,
            checkout,
            passes,
            counter,
            back_office,
            check_in,
            receipts,
        })
    }
}
