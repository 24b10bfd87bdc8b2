//! A fully populated sample of every outcome and event.

use crate::*;

const GROUP: GroupId = GroupId(7);
const SHOWTIME: ShowtimeId = ShowtimeId::new(GROUP, 1);
const USER: UserId = UserId(0x0102_0304_0506_0708_090a_0b0c_0d0e_0f10);
const HOLD: HoldId = HoldId::new(GROUP, 2);
const ORDER: OrderId = OrderId::new(GROUP, 3);
const ENTRY: OfferId = OfferId::new(GROUP, 4);
const TICKET: TicketNumber = TicketNumber(5);
const PAYMENT: PaymentId = PaymentId(6);
const AT: Timestamp = Timestamp(1_800_000_000_000);

fn eur(amount: i64) -> Money {
    Money { amount, currency: Currency(*b"EUR") }
}

fn text() -> String {
    "some text".into()
}

fn places() -> Places {
    Places { seats: vec![SeatId(1), SeatId(70_000)].into(), areas: vec![(AreaId(1), 300)] }
}

/// A sale with everything set.
pub(crate) fn sale() -> Sale {
    Sale {
        method: Method::Draw,
        prequeue_at: Some(AT),
        opens_at: Some(AT + Millis(1)),
        closes_at: Some(AT + Millis(2)),
        admission: Admission {
            rate_per_minute: 1_000,
            active_max: 2_000,
            claim_ttl: Millis(3_000),
            session_ttl: Millis(4_000),
        },
        hold_ttl: Millis(5_000),
        hold_total_max: Millis(6_000),
        payment_ttl: Millis(7_000),
        seats_per_hold_max: 8,
        seats_per_buyer_max: 9,
        prevent_orphans: true,
        waitlist: true,
        beacon: Some(BeaconPlan { source: text(), round: 10 }),
    }
}

fn order() -> Box<OrderView> {
    let payment = |outcome, refund| PaymentView { payment: PAYMENT, outcome, amount: eur(-1), at: AT, refund };
    Box::new(OrderView {
        order: ORDER,
        hold: HOLD,
        showtime: SHOWTIME,
        user: USER,
        email: text(),
        places: places(),
        channel: Some(text()),
        ticket: Some(TicketNumber(300)),
        total: eur(1_000),
        state: OrderState::RefundDue,
        placed_at: AT,
        pay_by: AT + Millis(1),
        captured: eur(2_000),
        refund_due: eur(300),
        refunded: eur(40),
        payments: vec![payment(PaymentOutcome::Succeeded, false), payment(PaymentOutcome::Failed, true)],
        foreign: vec![ForeignMoney { captured: eur(5), refunded: eur(6) }],
    })
}

fn ticket() -> TicketView {
    TicketView {
        queue: SHOWTIME.own_queue(),
        number: TICKET,
        user: USER,
        state: TicketState::Shopping,
        place: Some(1),
        ahead: Some(2),
        eta_secs: Some(3),
        claim_by: Some(AT),
        session_expires_at: Some(AT + Millis(1)),
    }
}

fn showtime_record() -> Box<ShowtimeRecord> {
    Box::new(ShowtimeRecord {
        showtime: SHOWTIME,
        organisation: OrganisationId(1),
        event: EventId(2),
        venue: VenueId(3),
        seat_map_version: 4,
        starts_at: AT,
        prices: vec![eur(5)],
        sale: sale(),
        draw_secret: [6; 32],
        state: ShowtimeState::Archived,
        version: 7,
    })
}

/// Refusals with lists and times that the general samples leave empty.
pub(super) fn refusals() -> Vec<Refusal> {
    let seats = || vec![SeatId(1), SeatId(70_000)];
    vec![
        Refusal::SeatsUnavailable { seats: seats() },
        Refusal::LeavesOrphan { seats: seats() },
        Refusal::WrongQueueState { state: QueueState::Closed, opens_at: Some(AT) },
    ]
}

/// The variants of the box office's refusals that the general samples lack. The values are those of the transcripts.
pub(crate) fn box_office_refusals() -> impl Iterator<Item = Refusal> {
    let pricing = [
        PricingRefusal::PlaceNotHeld(LineId(9)),
        PricingRefusal::TypeNotAvailable(TicketTypeId(2)),
        PricingRefusal::TypeLimit { ticket_type: TicketTypeId(2), max: 1 },
        PricingRefusal::CompanionNeedsWheelchairSpace,
        PricingRefusal::PromoCodeUnknown,
        PricingRefusal::PromoCodeExpired,
        PricingRefusal::AmountChanged(eur(2_000)),
    ];
    let counter = [
        CounterRefusal::NotCounterSale,
        CounterRefusal::VoidPeriodOver,
        CounterRefusal::TicketRefunded,
        CounterRefusal::SeatRefundedBefore,
        CounterRefusal::DifferenceUnpaid,
    ];
    pricing.map(Refusal::Pricing).into_iter().chain(counter.map(Refusal::Counter))
}

pub(super) fn outcomes() -> Vec<Outcome> {
    let hold = HoldView {
        hold: HOLD,
        showtime: SHOWTIME,
        user: USER,
        places: places(),
        total: eur(1),
        expires_at: AT,
        order: Some(ORDER),
    };
    let key = TokenKey { kid: text(), algorithm: KeyAlgorithm::Ed25519, der: vec![1, 2], created_at: AT };
    vec![
        Outcome::Done,
        Outcome::ShowtimeCreated { showtime: SHOWTIME, commitment: [1; 32] },
        Outcome::SaleUpdated { sale: Box::new(sale()) },
        Outcome::Queued { ticket: Box::new(ticket()), joined: true },
        Outcome::Claimed { ticket: Box::new(ticket()), expires_at: AT },
        Outcome::Held { hold: Box::new(hold) },
        Outcome::Ordered { order: order() },
        Outcome::Waitlisted { entry: ENTRY, ahead: 1_000 },
        Outcome::PaymentKnown { payment: PAYMENT, order: order() },
        Outcome::TokenKeys { version: 1, keys: vec![key] },
        Outcome::OrganisationCreated { organisation: OrganisationId(1) },
        Outcome::VenueCreated { venue: VenueId(1), version: 2 },
        Outcome::EventStored { event: EventId(1), version: 2 },
        Outcome::ShowtimeStored { showtime: showtime_record() },
        Outcome::Stored { version: 1 },
        Outcome::UserCreated { user: USER },
        Outcome::PassKeys { keys: vec![PassKey { number: 1, seed: [2; 32], created_at: AT }] },
        Outcome::SignedIn { user: USER, role: Role::Organizer, organisation: Some(OrganisationId(1)) },
        Outcome::DraftStored { draft: SHOWTIME, version: 2 },
        Outcome::DraftPublished { showtimes: vec![*showtime_record()] },
        Outcome::SeatsBlocked { taken: vec![SeatId(1), SeatId(70_000)] },
        Outcome::SeatsUnblocked {
            blocks: vec![BlockView { reason: text(), channel: Some(text()), seats: vec![SeatId(1), SeatId(70_000)] }],
        },
        Outcome::Transacted {
            transaction: Box::new(Transaction {
                state: TransactionState::Failed,
                of: Some(PaymentId(1)),
                moved_at: Some(Timestamp(2)),
                returned_at: Some(Timestamp(3)),
                reference: "re_1".into(),
                charge: "pi_1".into(),
                url: "https://pay.example".into(),
                memo: text(),
                ..Transaction::new(
                    PaymentId(2),
                    TransactionKind::Refund,
                    "stripe",
                    Money::zero(Currency(*b"EUR")),
                    Timestamp(1),
                )
            }),
        },
        Outcome::Leased {
            lease: Box::new(Lease {
                until: AT,
                acknowledged: 1_000,
                gap: Some(Gap { sequence: 300, from: Timestamp(1), to: Timestamp(2) }),
                histories: vec![(1, 7), (300, 8)],
            }),
        },
        Outcome::Busy { until: AT },
        Outcome::Parked { parked: vec![true, false] },
        Outcome::DeadLettersResolved { count: 300, has_more: true },
        Outcome::ChangesApplied { refused: vec![(3, Refusal::InUse)] },
        Outcome::TourCreated { tour: TourId::new(GroupId(1), 2) },
        Outcome::ExclusionBegun { exclusion: ExclusionNumber(300) },
        Outcome::Scanned {
            results: vec![ScanResult {
                verdict: ScanVerdict::AlreadyUsed,
                earlier: Some(check_in()),
                ticket_type: TicketTypeId(2),
            }],
        },
        Outcome::PassTransfer {
            transfer: Box::new(PassTransfer {
                number: 3,
                line_id: LineId(9),
                from: PassHolder::Recipient(2),
                email: text(),
                language: LanguageCode::USUAL,
                state: PassTransferState::Cancelled,
                sent_at: AT,
                changed_at: AT,
            }),
        },
    ]
}

fn check_in() -> CheckIn {
    CheckIn { door: text(), at: AT, nonce: 7 }
}

pub(super) fn events() -> Vec<Event> {
    let draw = DrawBundle {
        entrants: 1_000,
        commitment: [1; 32],
        secret: [2; 32],
        merkle_root: [3; 32],
        beacon: Some(vec![4, 5]),
        seed: [6; 32],
        rounds: 90,
    };
    let order = ORDER;
    let payment = PAYMENT;
    let refund = PAYMENT;
    let entry = ENTRY;
    let hold = HOLD;
    let ticket = TICKET;
    let user = USER;
    let one_seat = Places { seats: vec![SeatId(9)].into(), areas: Vec::new() };
    let places = places();
    let total = eur(1_000);
    let amount = eur(-2);
    let expires_at = AT;
    let organisation = OrganisationId(1);
    let venue = VenueId(2);
    let event = EventId(3);
    let showtime = SHOWTIME;
    vec![
        Event::ShowtimeCreated { organisation, commitment: [1; 32] },
        Event::SaleUpdated,
        Event::PrequeueStarted,
        Event::QueueOpened,
        Event::QueuePaused,
        Event::QueueResumed,
        Event::QueueClosed,
        Event::QueueMessageSet { text: Some(text()) },
        Event::DrawPublished(Box::new(draw)),
        Event::QueueJoined { ticket, user },
        Event::QueueLeft { ticket },
        Event::QueueAdmitted { from: 1, to: 1_000, claim_by: AT },
        Event::AdmissionClaimed { ticket, expires_at },
        Event::AdmissionExpired { ticket },
        Event::ClaimsMissed { from: 1, to: 1_000, count: 300 },
        Event::AdmissionDone { ticket },
        Event::SeatsHeld { hold, user, places: places.clone(), expires_at },
        Event::HoldExtended { hold, expires_at },
        Event::HoldReleased { hold, places: places.clone() },
        Event::HoldExpired { hold, places: places.clone() },
        Event::SeatsPurchased { order, places: places.clone() },
        Event::SeatsBlocked { seats: places.seats.to_vec(), reason: text() },
        Event::SeatsReleased { places: places.clone(), reason: text() },
        Event::OrderPlaced { order, user, places: places.clone(), total, pay_by: AT },
        Event::OrderCompleted { order, user, places: places.clone(), total },
        Event::OrderCanceled { order, user, places: places.clone(), total },
        Event::OrderExpired { order, user, places: places.clone(), total },
        Event::PaymentSucceeded { order, payment, amount },
        Event::PaymentFailed { order, payment, amount },
        Event::RefundDue { order, amount, reason: text() },
        Event::PaymentRefunded { order, refund, amount },
        Event::RefundFailed { order, refund, amount },
        Event::WaitlistJoined { entry, user },
        Event::WaitlistOffered { entry, user, hold, places, expires_at },
        Event::WaitlistAccepted { entry, user },
        Event::WaitlistExpired { entry, user },
        Event::WaitlistLeft { entry, user },
        Event::GroupsChanged { count: 1_000 },
        Event::OrganisationCreated { organisation },
        Event::VenueCreated { venue },
        Event::EventCreated { event },
        Event::EventUpdated { event },
        Event::EventDeleted { event },
        Event::ShowtimeScheduled { showtime, event },
        Event::ShowtimeActivated { showtime },
        Event::TokenKeysInstalled,
        Event::LimitsChanged {
            requests_max: 1,
            request_age_max: Millis(2),
            event_age_min: Millis(3),
            events_max: 4,
            tickets_max: 5,
        },
        Event::OrganisationUpdated { organisation },
        Event::VenueUpdated { venue, version: 4 },
        Event::UserCreated { user },
        Event::UserUpdated { user },
        Event::NodeChanged { node: NodeNumber(1), state: NodeState::Removed },
        Event::PlacementChanged { group: GROUP, voters: vec![NodeNumber(1), NodeNumber(2)] },
        Event::ShowtimeArchived { showtime },
        Event::SinkLapsed { sink: text(), acknowledged: 1_000 },
        Event::HoldChanged { hold, user, added: one_seat, removed: self::places() },
        Event::EntrantsFixed(Entrants { count: 1_000, merkle_root: [3; 32] }),
        Event::QueueReturned { ticket: TICKET },
        Event::QueueRecalled { tickets: vec![TICKET, TicketNumber(300)], claim_by: AT },
        Event::DeadlinesMoved { by: Millis(120_000), earliest: AT },
        Event::AdmissionExtended { ticket, expires_at },
        Event::QueueScheduled,
        Event::CallsUndone { tickets: vec![TICKET, TicketNumber(300)] },
        Event::AreaSized { area: AreaId(1), size: crate::AreaSize { capacity: 3_000, kept_back: 200 } },
        Event::ShowtimeCanceled { reason: "Storm".into() },
        Event::PricesChanged { prices: vec![crate::Money { amount: 4_500, currency: crate::Currency(*b"EUR") }] },
        Event::ShowtimeMoved { showtime, event: crate::EventId(3) },
        Event::TransferOffered { terms: Some(TransferTerms { days: 7, until: expires_at }) },
        Event::TransferAwaited { order, hold, pay_by: expires_at },
        Event::StartChanged { starts_at: AT, before: Timestamp(1) },
        Event::ReminderDue { starts_at: AT },
        Event::BuyerInformed { order, news: News::Moved },
        Event::BuyerInformed { order, news: News::Reminder },
        Event::BuyerInformed { order, news: News::Message(3) },
        Event::BuyerInformed { order, news: News::CalledOff },
        Event::TicketsRequested { order },
        Event::JobRequested { organisation, relay_job: Box::new(RelayJob::EndpointOff(300)) },
        Event::DeadLettersResolved { sink: text() },
        Event::TransferDeadlineChanged { order, hold, pay_by: expires_at },
        Event::TransferReminderDue { order, pay_by: expires_at },
        Event::EntryReversed { order, id: payment, kind: crate::TransactionKind::Payment, amount },
        Event::OrderReopened { order, hold, places: self::places(), pay_by: expires_at },
        Event::WithdrawalNoted {
            order,
            id: payment,
            kind: crate::TransactionKind::Dispute,
            state: crate::TransactionState::Done,
            amount,
        },
        Event::RefundNeedsAttention { order, refund: payment, amount },
        Event::TicketsWithdrawn { order },
        Event::PassScanned {
            order,
            line_id: LineId(9),
            action: ScanAction::Undo(Some(6)),
            verdict: ScanVerdict::Unknown,
            scan: Box::new(check_in()),
        },
        Event::PassTransferChanged { order, line_id: LineId(9), transfer: 3, state: PassTransferState::Accepted },
        Event::PassesReturned { order, line_ids: vec![LineId::standing(AreaId(1), 2)], amount },
        Event::RecipientInformed { order, transfer: 3, news: News::Moved },
        Event::TransferredPassVoided { order, transfer: 3 },
        Event::PassesVoided { order, line_ids: vec![LineId(9)], places: self::places() },
        Event::OrderRefunded { order, user, amount },
        Event::BuyerChanged { order },
        Event::AccountNotified {
            notice: Box::new(crate::AccountNotice::Changed(crate::UserId(1), crate::SecurityChange::Password)),
        },
        Event::WaitlistInformed { entry, user, news: News::Moved },
        Event::PricingChanged,
        Event::SaleVoided { order },
        Event::SeatsExchanged { order, voided: vec![LineId(9)], added: vec![LineId(10)], difference: amount },
        Event::TransferredPassRestored { order, transfer: 3 },
        Event::ShowtimeRestored { complete_until: Timestamp(9) },
        Event::ClaimsExtended { from: 2, to: 3, claim_by: Timestamp(9) },
        Event::BallotEnded { from: TicketNumber(1), to: TicketNumber(4) },
        Event::TicketsReleased { order },
        Event::TransferredPassReleased { order, transfer: 3 },
        Event::EntrantsInformed {
            from: TicketNumber(1),
            to: TicketNumber(4),
            news: crate::BallotNews::Message(2, crate::EntrantGroup::Waiting),
        },
        Event::BuyerExcluded { exclusion: ExclusionNumber(300), user },
        Event::BuyerReadmitted { exclusion: ExclusionNumber(300), user },
        Event::PlaceRestored { ticket, is_passed: true },
    ]
}
