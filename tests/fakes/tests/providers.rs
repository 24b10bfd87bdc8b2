//! Tests the payment adapters against the Stripe and Mollie fakes.

use futures::future::join_all;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep};
use vestibule_engine::{Currency, Money, OrderId, PaymentId, Timestamp};
use vestibule_fakes::{Fake, RefundFate, Sent, Service, Trouble};
use vestibule_payments::bank::payout;
use vestibule_payments::{
    BeginOutcome, BeginRequest, Cancel, CardFingerprint, Cause, InvalidWebhook, Payment, Provider, ProviderError,
    ProviderRefundRequest, Reply, ReturnState, Status, Transport, WebhookEvent, settings,
};

const START_MILLIS: u64 = 1_798_000_000_000;
const MINUTE: Duration = Duration::from_secs(60);
const HOUR: Duration = Duration::from_secs(3_600);

/// A fake, and the adapter of one gateway.
struct Fixture {
    service: Service,
    fake: Fake,
    provider: Arc<dyn Provider>,
    start: Instant,
}

fn both_providers() -> impl Iterator<Item = Fixture> {
    [Service::Stripe, Service::Mollie].into_iter().map(Fixture::new)
}

fn adapter(fake: &Fake, text: &str) -> Arc<dyn Provider> {
    let transport: Arc<dyn Transport> = Arc::new(fake.clone());
    Arc::clone(
        &settings::read(text, &transport)
            .expect("the settings are valid")
            .named("main")
            .expect("the settings have the account `main`")
            .provider,
    )
}

fn euros(amount: i64) -> Money {
    Money { amount, currency: Currency(*b"EUR") }
}

fn refund_request(id: u64, amount: i64, of: &Payment) -> ProviderRefundRequest {
    ProviderRefundRequest {
        id: PaymentId(1_000_000 + id),
        amount: euros(amount),
        of: of.clone(),
        payments: vec![of.id],
    }
}

impl Fixture {
    fn new(service: Service) -> Self {
        let start = Instant::now();
        let fake = Fake::new(service, "https://pay.example", move || START_MILLIS + start.elapsed().as_millis() as u64);
        Self { service, provider: adapter(&fake, &fake.settings("main")), fake, start }
    }

    fn now(&self) -> Timestamp {
        Timestamp(START_MILLIS + self.start.elapsed().as_millis() as u64)
    }

    fn idempotency_key_ttl(&self) -> Duration {
        if self.service == Service::Stripe { 24 * HOUR } else { HOUR }
    }

    fn begin_request(&self, id: u64) -> BeginRequest {
        BeginRequest {
            order: OrderId(id),
            payment: PaymentId(id),
            begun_at: self.now(),
            amount: euros(5_000),
            token: None,
            title: "Così fan tutte, \"A&B\"".to_owned(),
            email: "ada+opera@example.org".to_owned(),
            return_url: "https://tickets.example/back?a=1&b=2".to_owned(),
            notice_url: "https://tickets.example/notices".to_owned(),
        }
    }

    async fn begin(&self, request: &BeginRequest) -> Payment {
        let begun = self.provider.begin(request).await;
        let Ok(BeginOutcome::Away { reference, url }) = begun else { panic!("{:?}: {begun:?}", self.service) };
        assert_eq!(url, self.fake.url_of(&reference));
        Payment { order: request.order, id: request.payment, amount: request.amount, reference, charge: String::new() }
    }

    async fn open(&self, id: u64) -> Payment {
        self.begin(&self.begin_request(id)).await
    }

    /// A completed payment of 50 euros whose webhooks have been drained.
    async fn paid(&self, id: u64) -> Payment {
        let payment = self.open(id).await;
        assert!(self.fake.pay(&payment.reference));
        let Status::Paid { charge, .. } = self.status(&payment).await else { panic!("it is not paid") };
        self.fake.take_notices();
        Payment { charge, ..payment }
    }

    async fn status(&self, payment: &Payment) -> Status {
        self.provider.status(payment).await.expect("the status query succeeds")
    }

    async fn refund(&self, id: u64, amount: i64, of: &Payment) -> Result<ReturnState, ProviderError> {
        self.provider.refund(&refund_request(id, amount, of)).await.map(|made| made.state)
    }

    /// The payment's refunds and disputes, smallest first.
    async fn returns(&self, payment: &Payment) -> Vec<(i64, Cause, ReturnState)> {
        let mut all = self.provider.returns(payment).await.expect("the provider lists the payment's returns");
        all.sort_by_key(|it| it.amount);
        all.into_iter().map(|it| (it.amount.amount, it.cause, it.state)).collect()
    }

    fn parse_webhook(&self, sent: &Sent) -> Result<Option<WebhookEvent>, InvalidWebhook> {
        let headers: Vec<_> = sent.headers.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
        self.provider.notice(&headers, &sent.body, self.now())
    }

    /// Asserts that there are new webhooks, and that all are about this payment.
    fn assert_webhooks(&self, payment: &Payment, of_returns: bool) {
        let all = self.fake.take_notices();
        assert!(!all.is_empty(), "{:?}", self.service);
        for sent in all {
            let notice =
                self.parse_webhook(&sent).expect("the signature is valid").expect("the webhook is about a payment");
            assert!([&payment.reference, &payment.charge].contains(&&notice.reference));
            assert!(notice.of_returns || !of_returns);
        }
    }

    fn two_gateways(&self) -> [Arc<dyn Provider>; 2] {
        [(); 2].map(|()| adapter(&self.fake, &format!("gateways = 2\n{}", self.fake.settings("main"))))
    }
}

#[tokio::test(start_paused = true)]
async fn a_buyer_pays() {
    for rig in both_providers() {
        let can = rig.provider.abilities();
        assert!(can.has_page && can.refunds && !can.is_test);
        let payment = rig.open(1).await;
        assert_eq!(rig.fake.url_of(&payment.reference).contains('#'), rig.service == Service::Stripe);
        assert_eq!(rig.fake.return_url_of(&rig.fake.last_payment()), rig.begin_request(1).return_url);
        assert_eq!(rig.status(&payment).await, Status::Open);
        assert!(rig.fake.pay(&payment.reference) && !rig.fake.pay(&payment.reference));
        rig.assert_webhooks(&payment, false);
        assert!(matches!(rig.status(&payment).await, Status::Paid { amount, .. } if amount == euros(5_000)));
        assert_eq!(rig.provider.cancel(&payment).await, Ok(Cancel::TooLate));
        assert_eq!((rig.fake.taken(), rig.fake.kept()), (5_000, 5_000));
    }
}

#[tokio::test(start_paused = true)]
async fn declined_and_delayed_payments_are_reported() {
    for rig in both_providers() {
        let payment = rig.open(1).await;
        assert!(rig.fake.decline(&payment.reference));
        let wanted = if rig.service == Service::Stripe { Status::Open } else { Status::Failed };
        assert_eq!(rig.status(&payment).await, wanted);
        for (id, succeeds) in [(2, true), (3, false)] {
            let payment = rig.open(id).await;
            assert!(rig.fake.pay_later(&payment.reference));
            assert_eq!(rig.provider.cancel(&payment).await, Ok(Cancel::TooLate));
            sleep(48 * HOUR).await;
            assert_eq!(rig.status(&payment).await, Status::Pending);
            rig.fake.take_notices();
            rig.fake.settle(&payment.reference, succeeds);
            rig.assert_webhooks(&payment, false);
            let status = rig.status(&payment).await;
            assert!(if succeeds { matches!(status, Status::Paid { .. }) } else { status == Status::Failed });
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_payment_is_cancelled_or_expires() {
    for rig in both_providers() {
        let cancelled = rig.open(1).await;
        let left = rig.open(2).await;
        let is_stripe = rig.service == Service::Stripe;
        assert_eq!(
            rig.provider.cancel(&cancelled).await,
            Ok(if is_stripe { Cancel::Canceled } else { Cancel::TooLate })
        );
        assert_eq!(rig.fake.pay(&cancelled.reference), !is_stripe);
        rig.assert_webhooks(&cancelled, false);
        sleep(14 * MINUTE).await;
        assert!(rig.fake.is_open(&left.reference));
        sleep(if is_stripe { HOUR } else { MINUTE }).await;
        rig.assert_webhooks(&left, false);
        assert_eq!(rig.status(&left).await, Status::Expired);
    }
}

#[tokio::test(start_paused = true)]
async fn amounts_round_trip_across_currencies() {
    for rig in both_providers() {
        for (id, code) in [(1, b"JPY"), (2, b"ISK"), (3, b"CHF")] {
            let money = Money { amount: 700, currency: Currency(*code) };
            let payment = rig.begin(&BeginRequest { amount: money, ..rig.begin_request(id) }).await;
            rig.fake.pay(&payment.reference);
            assert!(matches!(rig.status(&payment).await, Status::Paid { amount, .. } if amount == money));
        }
        assert_eq!(rig.fake.taken(), 2_100);
        let payment = rig.open(4).await;
        let other = Money { amount: 123, currency: Currency(*b"USD") };
        rig.fake.pay_other(&payment.reference, 123, "USD");
        assert!(matches!(rig.status(&payment).await, Status::Paid { amount, .. } if amount == other));
        let nothing = rig.provider.begin(&BeginRequest { amount: euros(0), ..rig.begin_request(5) }).await;
        assert!(matches!(nothing, Err(ProviderError::BadAmount(_) | ProviderError::Refused(_))));
    }
}

#[tokio::test(start_paused = true)]
async fn email_accepted_by_the_engine_never_blocks_payment() {
    for rig in both_providers() {
        for (id, email) in (1..).zip(["ada@example", "a@b@c", "zoë@bühne.example", "ada@example.org"]) {
            rig.begin(&BeginRequest { email: email.to_owned(), ..rig.begin_request(id) }).await;
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_wrong_key_or_version_is_refused() {
    for rig in both_providers() {
        let other = adapter(&rig.fake, &Fixture::new(rig.service).fake.settings("main"));
        assert!(matches!(other.begin(&rig.begin_request(1)).await, Err(ProviderError::BadKey(_))));
    }
    let rig = Fixture::new(Service::Stripe);
    let other = adapter(&rig.fake, &format!("{}version = '2025-03-31.basil'", rig.fake.settings("main")));
    assert!(matches!(other.begin(&rig.begin_request(1)).await, Err(ProviderError::Refused(_))));
}

#[tokio::test(start_paused = true)]
async fn stale_tampered_or_foreign_stripe_webhook_is_rejected() {
    let rig = Fixture::new(Service::Stripe);
    rig.fake.pay(&rig.open(1).await.reference);
    let sent = rig.fake.take_notices().remove(0);
    assert_eq!(Fixture::new(Service::Stripe).parse_webhook(&sent), Err(InvalidWebhook::Forged));
    assert_eq!(rig.parse_webhook(&Sent { body: b"{}".to_vec(), ..sent.clone() }), Err(InvalidWebhook::Forged));
    sleep(6 * MINUTE).await;
    assert_eq!(rig.parse_webhook(&sent), Err(InvalidWebhook::Old));
    assert!(matches!(rig.parse_webhook(&rig.fake.signed(&sent.body, rig.now().0)), Ok(Some(_))));
}

#[tokio::test(start_paused = true)]
async fn idempotency_keys_replay_detect_mismatches_and_expire() {
    for rig in both_providers() {
        let request = rig.begin_request(1);
        let first = rig.begin(&request).await;
        sleep(10 * MINUTE).await;
        assert_eq!(rig.begin(&request).await, first);
        let other = rig.provider.begin(&BeginRequest { amount: euros(6_000), ..request }).await;
        assert!(matches!(other, Err(ProviderError::Refused(_))));

        let payment = rig.paid(2).await;
        for (pause, count) in [(MINUTE, 1), (rig.idempotency_key_ttl() - MINUTE, 1), (MINUTE, 2)] {
            sleep(pause).await;
            assert_eq!((rig.refund(1, 1_000, &payment).await, rig.fake.refund_count()), (Ok(ReturnState::Done), count));
        }
    }
}

#[tokio::test(start_paused = true)]
async fn transient_faults_are_retried_without_duplicates() {
    let statuses = [409, 429, 500, 503].map(Trouble::Status);
    for trouble in [Trouble::Down, Trouble::LosesAnswer, Trouble::Slow(MINUTE)].into_iter().chain(statuses) {
        for rig in both_providers() {
            rig.fake.trouble(trouble, 2);
            rig.fake.trouble_of_refunds(trouble, 2);
            let payment = rig.paid(1).await;
            assert_eq!(rig.refund(1, 1_000, &payment).await, Ok(ReturnState::Done), "{trouble:?}");
            assert_eq!((rig.fake.payments().len(), rig.fake.kept(), rig.fake.limited()), (1, 4_000, 0), "{trouble:?}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn persistent_fault_fails_and_a_later_retry_succeeds() {
    for (trouble, made) in [(Trouble::Down, 0), (Trouble::LosesAnswer, 1), (Trouble::Status(429), 0)] {
        for rig in both_providers() {
            let request = rig.begin_request(1);
            rig.fake.trouble(trouble, u32::MAX);
            let error = rig.provider.begin(&request).await.unwrap_err();
            let is_busy = trouble == Trouble::Status(429);
            assert!(if is_busy { error == ProviderError::Busy } else { matches!(error, ProviderError::NoAnswer(_)) });
            assert_eq!((rig.fake.payments().len(), rig.fake.calls()), (made, 4));
            sleep(10 * MINUTE).await;
            rig.fake.recover();
            assert_eq!([rig.begin(&request).await.reference], *rig.fake.payments());
        }
    }
}

#[tokio::test(start_paused = true)]
async fn stored_500_is_replayed_until_the_idempotency_key_expires() {
    for rig in both_providers() {
        let payment = rig.paid(1).await;
        rig.fake.trouble_of_refunds(Trouble::Stored500, 1);
        for _ in 0..2 {
            assert!(matches!(rig.refund(1, 1_000, &payment).await, Err(ProviderError::NoAnswer(_))));
        }
        assert_eq!(rig.returns(&payment).await, []);
        sleep(rig.idempotency_key_ttl()).await;
        assert_eq!(rig.refund(1, 1_000, &payment).await, Ok(ReturnState::Done));
    }
}

#[tokio::test(start_paused = true)]
async fn idempotency_key_is_locked_during_a_slow_request() {
    for rig in both_providers() {
        let request = rig.begin_request(1);
        rig.fake.trouble(Trouble::Slow(MINUTE), 1);
        let (first, second) = tokio::join!(rig.begin(&request), async {
            sleep(MINUTE / 2).await;
            rig.provider.begin(&request).await
        });
        assert!(matches!(second, Err(ProviderError::NoAnswer(reason)) if reason.starts_with("409")));
        assert_eq!(rig.begin(&request).await, first);
    }
}

#[tokio::test(start_paused = true)]
async fn pending_successful_bounced_and_failed_refunds_are_reported() {
    for rig in both_providers() {
        let payment = rig.paid(1).await;
        let ours = |state| [(1_000, Cause::Refund(refund_request(1, 0, &payment).id), state)];
        rig.fake.next_refunds(RefundFate::Hangs);
        assert_eq!((rig.refund(1, 1_000, &payment).await, rig.fake.kept()), (Ok(ReturnState::Pending), 4_000));
        assert!(matches!(rig.refund(2, 4_001, &payment).await, Err(ProviderError::Refused(_))));
        rig.fake.end_refunds(true);
        rig.assert_webhooks(&payment, true);
        assert_eq!(rig.returns(&payment).await, ours(ReturnState::Done));
        rig.fake.bounce_refunds();
        rig.assert_webhooks(&payment, true);
        assert_eq!(rig.returns(&payment).await, ours(ReturnState::Failed));
        rig.fake.next_refunds(RefundFate::Fails);
        assert_eq!((rig.refund(3, 5_000, &payment).await, rig.fake.kept()), (Ok(ReturnState::Failed), 5_000));
    }
}

#[tokio::test(start_paused = true)]
async fn at_mollie_a_second_refund_of_the_same_amount_waits_an_hour() {
    let rig = Fixture::new(Service::Mollie);
    let payment = rig.paid(1).await;
    assert_eq!(rig.refund(1, 1_000, &payment).await, Ok(ReturnState::Done));
    let calls = rig.fake.calls();
    assert_eq!((rig.refund(2, 1_000, &payment).await, rig.fake.calls()), (Err(ProviderError::TooSoon), calls + 1));
    sleep(HOUR).await;
    assert_eq!((rig.refund(2, 1_000, &payment).await, rig.fake.kept()), (Ok(ReturnState::Done), 3_000));
}

#[tokio::test(start_paused = true)]
async fn disputes_are_won_and_lost() {
    for (won, state, kept) in [(true, ReturnState::Failed, 5_000), (false, ReturnState::Done, 0)] {
        for rig in both_providers() {
            let payment = rig.paid(1).await;
            rig.fake.dispute(&payment.reference);
            rig.assert_webhooks(&payment, true);
            let at_first = if rig.service == Service::Stripe { ReturnState::Pending } else { ReturnState::Done };
            assert_eq!(rig.returns(&payment).await, [(5_000, Cause::Dispute, at_first)]);
            assert!(matches!(rig.refund(1, 1_000, &payment).await, Err(ProviderError::Refused(_))));
            rig.fake.end_dispute(&payment.reference, won);
            assert_eq!((rig.returns(&payment).await, rig.fake.kept()), (vec![(5_000, Cause::Dispute, state)], kept));
        }
    }
}

#[tokio::test(start_paused = true)]
async fn all_pages_of_a_list_are_read() {
    for rig in both_providers() {
        let payment = rig.paid(1).await;
        let other = rig.paid(2).await;
        (1..=60).for_each(|amount| rig.fake.refund_outside(&payment.reference, amount));
        rig.assert_webhooks(&payment, true);
        rig.fake.refund_outside(&other.reference, 99);
        let wanted: Vec<_> = (1..=60).map(|amount| (amount, Cause::Outside, ReturnState::Done)).collect();
        assert_eq!(rig.returns(&payment).await, wanted);
    }
}

#[tokio::test(start_paused = true)]
async fn payout_report_lists_all_transactions_and_fees() {
    for rig in both_providers() {
        let payment = rig.paid(1).await;
        rig.refund(1, 1_000, &payment).await.unwrap();
        rig.fake.dispute(&payment.reference);
        let csv = rig.fake.payout_csv();
        let wanted = match rig.service {
            Service::Stripe => [",50.00,1.00,49.00,charge,", ",-10.00,refund,", ",-60.00,dispute,"],
            Service::Mollie => [",50.00,paidout,tr_", ",-10.00,refunded,re_", ",-21.00,,,Withheld"],
        };
        assert!(wanted.iter().all(|part| csv.contains(part)), "{csv}");

        let rows = payout::read(csv.as_bytes()).expect("a payout list");
        let gross: Vec<_> = rows.iter().filter(|row| !row.is_of_account).map(|row| row.gross.amount).collect();
        assert_eq!((gross, rows.iter().map(|row| row.fee.amount).sum()), (vec![5_000, -1_000, -4_000], 2_100), "{csv}");
        assert!(rows[0].names.iter().any(|name| [&payment.reference, &payment.charge].contains(&name)), "{rows:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn two_gateways_sharing_a_quota_stay_within_the_rate_limit() {
    for rig in both_providers() {
        let wishes: Vec<_> = (0..200).map(|id| rig.begin_request(id)).collect();
        let crowd = async |gateways: [Arc<dyn Provider>; 2]| {
            join_all(wishes.iter().zip(gateways.iter().cycle()).map(|(request, gateway)| gateway.begin(request))).await
        };
        let begun = crowd(rig.two_gateways()).await;
        assert!(begun.iter().all(|it| matches!(it, Ok(_) | Err(ProviderError::Busy))));
        assert!(rig.fake.payments().len() > 100);
        assert_eq!(rig.fake.limited(), 0);

        sleep(MINUTE).await;
        crowd([(); 2].map(|()| adapter(&rig.fake, &rig.fake.settings("main")))).await;
        assert!(rig.fake.limited() > 0, "two adapters together exceed the provider's rate limit");
    }
}

/// The combined requests exceed the account's rate limit, so they queue. Buyers' requests keep arriving after the
/// others have finished.
#[tokio::test(start_paused = true)]
async fn load_on_all_endpoints_stays_within_the_rate_limit() {
    for rig in both_providers() {
        let payment = rig.paid(0).await;
        let refunded = rig.paid(1).await;
        sleep(MINUTE).await;
        let gateways = rig.two_gateways();
        let turns = |count| (2..).zip(gateways.iter().cycle()).take(count);
        let rig = &rig;
        let payment = &payment;
        let refunded = &refunded;
        tokio::join!(
            join_all(turns(112).map(async |(id, gateway)| gateway.begin(&rig.begin_request(id)).await)),
            join_all(
                turns(70).map(async |(id, gateway)| gateway.refund(&refund_request(id, id as i64, refunded)).await)
            ),
            join_all(turns(70).map(|(_, gateway)| gateway.status(payment))),
            join_all(turns(70).map(|(_, gateway)| gateway.cancel(payment))),
            join_all(turns(70).map(|(_, gateway)| gateway.returns(payment))),
        );
        assert_eq!(rig.fake.limited(), 0, "{:?}", rig.service);
    }
}

/// Lists no refunds, and answers every other request with this status and body.
struct Canned(u16, String);

impl Transport for Canned {
    fn send(
        &self,
        _: http::Method,
        url: String,
        _: http::HeaderMap,
        _: bytes::Bytes,
    ) -> futures::future::BoxFuture<'_, Result<Reply, String>> {
        let none = r#"{"data": [], "has_more": false}"#;
        let (status, body) = if url.contains("/refunds") { (200, none.to_owned()) } else { (self.0, self.1.clone()) };
        Box::pin(async move { Ok(Reply { status, body: body.into(), ..Reply::default() }) })
    }
}

async fn stripe_returns(transport: Arc<dyn Transport>, url: &str) -> Result<Vec<ReturnState>, ProviderError> {
    let text = Fake::new(Service::Stripe, url, || START_MILLIS).settings("main");
    let accounts = settings::read(&text, &transport).expect("the settings are valid");
    let reference = "cs_1".to_owned();
    let charge = "pi_1".to_owned();
    let payment = Payment { order: OrderId(1), id: PaymentId(1), amount: euros(4_500), reference, charge };
    let all = accounts.named("main").expect("the account exists").provider.returns(&payment).await?;
    Ok(all.into_iter().map(|it| it.state).collect())
}

fn dispute_list(status: &str, balance: &[i64], evidence: &str) -> String {
    let balance: Vec<_> = balance.iter().map(|amount| serde_json::json!({"amount": amount})).collect();
    let dispute = serde_json::json!({"id": "du_1", "amount": 4_500, "currency": "eur", "status": status, "balance_transactions": balance, "evidence": evidence});
    serde_json::json!({"data": [dispute], "has_more": false}).to_string()
}

#[tokio::test(start_paused = true)]
async fn balance_decides_a_prevented_dispute_or_an_unknown_status() {
    for (status, balance, wanted) in [
        ("prevented", &[-4_500][..], &[ReturnState::Done][..]),
        ("prevented", &[], &[]),
        ("warning_closed", &[], &[]),
        ("new_status", &[-4_500], &[ReturnState::Pending]),
        ("new_status", &[-4_500, 4_500], &[ReturnState::Failed]),
    ] {
        let transport = Arc::new(Canned(200, dispute_list(status, balance, "")));
        assert_eq!(stripe_returns(transport, "https://pay.example").await.as_deref(), Ok(wanted), "{status}");
    }
}

#[tokio::test(start_paused = true)]
async fn missing_permission_is_named_without_the_key() {
    let body = r#"{"error": {"message": "The key 'rk_live_***123' lacks the 'rak_dispute_read' permission."}}"#;
    let error = stripe_returns(Arc::new(Canned(403, body.to_owned())), "https://pay.example").await;
    assert_eq!(
        error,
        Err(ProviderError::BadKey("403 The key [key] lacks the 'rak_dispute_read' permission.".to_owned()))
    );
}

#[tokio::test]
async fn dispute_with_long_evidence_is_read() {
    let answer = async |uri: http::Uri| match uri.path() {
        "/v1/disputes" => dispute_list("won", &[], &"é".repeat(150_000)),
        _ => r#"{"data": [], "has_more": false}"#.to_owned(),
    };
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("loopback has free ports");
    let url = format!("http://{}", listener.local_addr().expect("the listener is bound"));
    tokio::spawn(axum::serve(listener, axum::Router::new().fallback(answer)).into_future());
    let states = stripe_returns(Arc::new(vestibule_outbound::Outbound::new()), &url).await;
    assert_eq!(states, Ok(vec![ReturnState::Failed]));
}

/// The status of a Mollie payment of 45 euros that was paid with this method. `details` is JSON.
async fn paid_at_mollie(method: &str, details: &str) -> Result<Status, ProviderError> {
    let amount = r#"{"currency": "EUR", "value": "45.00"}"#;
    let body = format!(
        r#"{{"id": "tr_1", "status": "paid", "method": "{method}", "amount": {amount}, "details": {details}}}"#
    );
    let transport: Arc<dyn Transport> = Arc::new(Canned(200, body));
    let text = Fake::new(Service::Mollie, "https://pay.example", || START_MILLIS).settings("main");
    let accounts = settings::read(&text, &transport).expect("the settings are valid");
    let reference = "tr_1".to_owned();
    let charge = String::new();
    let payment = Payment { order: OrderId(1), id: PaymentId(1), amount: euros(4_500), reference, charge };
    accounts.named("main").expect("the account exists").provider.status(&payment).await
}

#[tokio::test(start_paused = true)]
async fn paypal_payment_at_mollie_is_marked_for_payout_matching() {
    let paid = Status::Paid { amount: euros(4_500), charge: "paypal:tr_1".to_owned(), fingerprint: None };
    assert_eq!(paid_at_mollie("paypal", "null").await, Ok(paid));
}

#[track_caller]
fn fingerprint_of(status: &Status) -> Option<&str> {
    let Status::Paid { fingerprint, .. } = status else { panic!("{status:?} is not paid") };
    fingerprint.as_ref().map(CardFingerprint::expose)
}

#[tokio::test(start_paused = true)]
async fn paid_status_has_the_fingerprint_of_the_card() {
    for rig in both_providers() {
        let payment = rig.open(1).await;
        assert!(rig.fake.pay_with_card(&payment.reference, "Xt5EWLLDS7FJjR1c"));
        let status = rig.status(&payment).await;
        assert_eq!(fingerprint_of(&status), Some("Xt5EWLLDS7FJjR1c"));
        assert!(!format!("{status:?}").contains("Xt5EWLLD"));
    }
}

#[tokio::test(start_paused = true)]
async fn mollie_names_the_bank_account_unless_a_credit_card_has_paid() {
    let both = r#"{"cardFingerprint": "card", "consumerAccount": "NL91ABNA0417164300"}"#;
    for (method, details, expected) in [
        ("creditcard", both, Some("card")),
        ("bancontact", both, Some("NL91ABNA0417164300")),
        ("ideal", r#"{"consumerAccount": null}"#, None),
        ("creditcard", r#"{"cardFingerprint": 7}"#, None),
        ("creditcard", "[]", None),
    ] {
        let status = paid_at_mollie(method, details).await.expect("the details never fail a payment");
        assert_eq!(fingerprint_of(&status), expected, "{method} {details}");
    }
}

#[tokio::test(start_paused = true)]
async fn stripe_key_that_may_not_read_charges_still_takes_payments() {
    let rig = Fixture::new(Service::Stripe);
    rig.fake.forbid_reading_charges();
    let payment = rig.paid(1).await;
    let calls = rig.fake.calls();
    assert_eq!(fingerprint_of(&rig.status(&payment).await), None);
    assert_eq!(rig.fake.calls(), calls + 1, "the refused expansion is not tried again at once");
}
