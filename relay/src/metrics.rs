//! The relay's Prometheus metrics: local counters, and gauges read from the groups at scrape time.

use prometheus_client::encoding::text::encode;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;
use std::collections::BTreeMap;
use vestibule_engine::{SinkView, Timestamp};

type BySink<T> = Family<[(&'static str, String); 1], T>;

#[derive(Clone, Default)]
pub(crate) struct Metrics {
    delivered: BySink<Counter>,
    failures: BySink<Counter>,
    parked: BySink<Counter>,
    dropped: BySink<Counter>,
}

fn add(counters: &BySink<Counter>, sink: &str, count: usize) {
    counters.get_or_create(&[("sink", sink.to_owned())]).inc_by(count as u64);
}

impl Metrics {
    /// Initialises each sink's counters to 0, because monitoring misses the first increment of a series that was
    /// absent.
    pub(crate) fn new<'a>(sinks: impl Iterator<Item = &'a str>) -> Self {
        let all = Self::default();
        for sink in sinks {
            [&all.delivered, &all.failures, &all.parked, &all.dropped].into_iter().for_each(|it| add(it, sink, 0));
        }
        all
    }

    pub(crate) fn record_sent(&self, sink: &str, count: usize, has_failed: bool) {
        add(&self.delivered, sink, count);
        add(&self.failures, sink, has_failed.into());
    }

    pub(crate) fn parked(&self, sink: &str, count: usize) {
        add(&self.parked, sink, count);
    }

    pub(crate) fn dropped(&self, sink: &str, count: usize) {
        add(&self.dropped, sink, count);
    }

    /// Renders the metrics as OpenMetrics. `sinks` come from all groups that responded.
    pub(crate) fn render(&self, sinks: &[SinkView], now: Timestamp, leases: u32, silent: usize) -> String {
        let mut registry = Registry::with_prefix("vestibule_relay");
        registry.register("delivered", "Successful deliveries, by `sink`", self.delivered.clone());
        registry.register("failures", "Failed delivery attempts, including bounces, by `sink`", self.failures.clone());
        registry.register("parked", "Deliveries moved to the dead-letter queue, by `sink`", self.parked.clone());
        registry.register(
            "dropped",
            "Webhooks dropped because the dead-letter queue was full, by `sink`",
            self.dropped.clone(),
        );
        let mut sums: BTreeMap<&str, [u64; 3]> = BTreeMap::new();
        for view in sinks {
            let [delay, parked, given_up] = sums.entry(&view.sink).or_default();
            *delay = (*delay).max(view.waits_since.map_or(0, |since| now.0.saturating_sub(since.0) / 1_000));
            *parked += view.parked;
            *given_up += view.given_up;
        }
        let gauges = [
            (
                "delay_seconds",
                "Age of the cluster's oldest event that is neither delivered nor dead-lettered, by `sink`",
            ),
            ("dead_letters", "Deliveries currently in the whole cluster's dead-letter queue, by `sink`"),
            ("given_up", "Dead letters in the whole cluster that are no longer retried automatically, by `sink`"),
        ];
        for (index, (name, help)) in gauges.into_iter().enumerate() {
            let gauges = BySink::<Gauge>::default();
            sums.iter().for_each(|(sink, all)| {
                _ = gauges.get_or_create(&[("sink", (*sink).to_owned())]).set(all[index] as i64)
            });
            registry.register(name, help, gauges);
        }
        for (name, help, value) in [
            ("leases", "Sink leases currently held by this relay. An idle sink has no lease", i64::from(leases)),
            ("groups_silent", "Groups that did not respond during this scrape", silent as i64),
        ] {
            let gauge = Gauge::<i64>::default();
            gauge.set(value);
            registry.register(name, help, gauge);
        }
        let mut text = String::new();
        // Writing to a string cannot fail.
        let _ = encode(&mut text, &registry);
        text
    }
}
