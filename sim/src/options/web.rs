//! Randomised options for gateways and their clients. Some limits and timeouts are far below realistic values, because
//! outcomes must be correct even when a limit interrupts a request.

use crate::dice::Dice;
use std::fmt;
use std::time::Duration;
use vestibule_client::Settings;
use vestibule_gateway::{GatewayConfig, HeavyWork};

/// The options of gateways and their clients.
#[derive(Debug, Clone)]
pub struct WebOptions {
    /// The number of machines that run visitors (buyers who use HTTP).
    pub hosts: usize,
    /// The number of visitors per machine.
    pub visitors: usize,
    /// How long idle visitors stay away.
    pub away: Duration,
    /// The gateways' configuration.
    pub gateway: GatewayConfig,
    /// A gateway's maximum clock skew, in milliseconds. It is well within the leeway of token validation.
    pub skew_max_ms: u64,
    /// Client timeouts and retries.
    pub client: Settings,
    /// Percentage of answered commands sent again with the same idempotency key.
    pub again: u64,
    /// How reliable the payment provider is.
    pub provider: ProviderOptions,
}

impl WebOptions {
    /// Generates random options.
    pub fn draw(dice: &mut Dice) -> Self {
        let hosts = dice.within(1..=2) as usize;
        let visitors = dice.within(2..=4) as usize;
        // Leave capacity for every visitor, even while abandoned attempts are still in flight.
        let places = hosts * visitors * 3;
        let gateway = GatewayConfig {
            first_token_keys: Some(crate::keys::token_keys()),
            heavy_work: HeavyWork::Inline,
            command_timeout: dice.millis(1_000..=4_000),
            read_timeout: dice.millis(500..=2_000),
            request_timeout: dice.millis(3_000..=10_000),
            requests_max: places + dice.within(4..=24) as usize,
            connections_max: 512,
            head_timeout: dice.millis(500..=3_000),
            body_timeout: dice.millis(500..=3_000),
            body_len_max: *dice.pick(&[4 << 10, 1 << 20]),
            status_age_max: dice.millis(0..=500),
            seats_age_max: dice.millis(0..=500),
            showtimes_max: *dice.pick(&[1, 2, 1_024]),
            layouts_max: 1,
            changes_max: *dice.pick(&[1, 8, 64, 65_536]),
            drain_timeout: Duration::from_secs(1),
            ..GatewayConfig::default()
        };
        let client = Settings {
            attempt_timeout: dice.millis(1_000..=5_000),
            call_timeout: dice.millis(5_000..=15_000),
            attempts_max: dice.within(2..=6) as u32,
            pause_min: dice.millis(10..=50),
            pause_max: dice.millis(200..=1_000),
            idle_connections_max: *dice.pick(&[1, 32]),
            ..Settings::default()
        };
        let again = *dice.pick(&[5, 20, 40]);
        let away = Duration::from_secs(2);
        let skew_max_ms = 2_000;
        Self { hosts, visitors, away, gateway, skew_max_ms, client, again, provider: ProviderOptions::draw(dice) }
    }
}

impl fmt::Display for WebOptions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { hosts, visitors, gateway, client, again, provider, .. } = self;
        writeln!(
            f,
            "{hosts} hosts with {visitors} visitors each, away for {:?}, {again} % asked again under their key",
            self.away
        )?;
        writeln!(
            f,
            "  gateways: {} requests at most, {:?} for a head, {:?} for a body, {:?} for all; {} showtimes and {} \
             changes kept",
            gateway.requests_max,
            gateway.head_timeout,
            gateway.body_timeout,
            gateway.request_timeout,
            gateway.showtimes_max,
            gateway.changes_max
        )?;
        writeln!(
            f,
            "  gateways: commands take {:?}, reads {:?}, bodies have {} bytes at most, status is {:?} old, seats {:?}; \
             clocks off by up to {} ms",
            gateway.command_timeout,
            gateway.read_timeout,
            gateway.body_len_max,
            gateway.status_age_max,
            gateway.seats_age_max,
            self.skew_max_ms
        )?;
        writeln!(f, "  payments: {provider}")?;
        writeln!(f, "  payment pages: {}", provider.pages)?;
        write!(
            f,
            "  clients: {} attempts of {:?}, {:?} in all, {:?} to {:?} apart, {} connections kept",
            client.attempts_max,
            client.attempt_timeout,
            client.call_timeout,
            client.pause_min,
            client.pause_max,
            client.idle_connections_max
        )
    }
}

/// How reliable the payment provider is.
#[derive(Debug, Clone, Default)]
pub struct ProviderOptions {
    /// Percentage of charges that are processed but whose response is lost.
    pub lost: u64,
    /// Percentage of charges lost before they are processed.
    pub missed: u64,
    /// Percentage of charges that are slow.
    pub slow: u64,
    /// Maximum one-way latency of a slow charge, in milliseconds. It may exceed gateway and client timeouts.
    pub slow_max: u64,
    /// Maximum delay from a charge to its webhook, in milliseconds.
    pub notice_max: u64,
    /// Percentage of webhooks sent again.
    pub again: u64,
    /// Percentage of orders whose first refund fails.
    pub bounced: u64,
    /// Options for hosted payments and further provider faults.
    pub pages: PageOptions,
}

/// Options for the provider's hosted payment page, unused by default. All fields except `down` are percentages.
#[derive(Debug, Clone, Default)]
pub struct PageOptions {
    /// Orders paid on the hosted page.
    pub used: u64,
    /// Pages that charge the wrong amount or currency.
    pub wrong: u64,
    /// Payment changes without a webhook.
    pub never: u64,
    /// Payment changes with an additional forged webhook.
    pub forged: u64,
    /// Idempotency keys for which an error is stored.
    pub spoiled: u64,
    /// Refunds that stay pending for a while or bounce.
    pub slow_refunds: u64,
    /// Calls that find the provider busy.
    pub busy: u64,
    /// The length of the provider's periodic outages, in milliseconds.
    pub down: u64,
}

impl PageOptions {
    /// Generates random options.
    pub fn draw(dice: &mut Dice) -> Self {
        Self {
            used: *dice.pick(&[40, 75]),
            wrong: *dice.pick(&[5, 30]),
            never: *dice.pick(&[0, 0, 60]),
            forged: 15,
            spoiled: *dice.pick(&[0, 10]),
            slow_refunds: *dice.pick(&[30, 80]),
            busy: *dice.pick(&[0, 10]),
            down: *dice.pick(&[0, 0, 3_000]),
        }
    }
}

impl fmt::Display for PageOptions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { used, wrong, never, forged, spoiled, slow_refunds, busy, down } = self;
        write!(
            f,
            "{used} % of orders, {wrong} % with a wrong sum; notices {never} % never, {forged} % forged; {spoiled} % of \
             keys store an error; {slow_refunds} % of refunds hang or bounce; {busy} % busy, down for {down} ms"
        )
    }
}

impl ProviderOptions {
    /// Generates random options. Failure rates far exceed a real provider's, since a run has only a few charges.
    pub fn draw(dice: &mut Dice) -> Self {
        Self {
            lost: *dice.pick(&[10, 30, 60]),
            missed: *dice.pick(&[5, 20]),
            slow: *dice.pick(&[10, 40]),
            slow_max: *dice.pick(&[500, 2_000, 12_000]),
            notice_max: *dice.pick(&[200, 3_000, 12_000]),
            again: *dice.pick(&[5, 30]),
            bounced: *dice.pick(&[10, 40]),
            pages: PageOptions::draw(dice),
        }
    }
}

impl fmt::Display for ProviderOptions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { lost, missed, slow, slow_max, notice_max, again, bounced, .. } = self;
        write!(
            f,
            "{lost} % of charges unanswered, {missed} % missed, {slow} % slow by up to {slow_max} ms each way; notices \
             after up to {notice_max} ms, {again} % again; {bounced} % of refunds fail at first"
        )
    }
}
