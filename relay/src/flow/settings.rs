//! The flow control keys that every destination's table in the relay's file accepts.

use serde::de::value::MapAccessDeserializer;
use serde::de::{DeserializeSeed, IntoDeserializer, MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use std::fmt;
use std::marker::PhantomData;
use std::time::Duration;

const PER_DAY_MIN: u32 = 10;

#[derive(Default)]
pub(crate) struct FlowSettings {
    /// The maximum number of messages per second: 1 to 100,000. There is no limit by default.
    per_second: Option<u32>,
    /// The maximum number of messages per minute: 1 to 100,000. There is no limit by default.
    per_minute: Option<u32>,
    /// `[mail]` only: the provider's limit for 24 hours, at least 10. Bulk email waits while half of it is used. All
    /// relays share one count. There is no limit by default.
    per_day: Option<u32>,
    /// The maximum number of concurrent sends: 1 to 256. The default is four times `connections` for
    /// `[mail]`, and otherwise 32.
    max_connections: Option<u32>,
    /// Whether these limits apply to all relays together. One relay then sends, and the others stand by. The default is
    /// `true` if `per_second`, `per_minute` or `max_connections` is set.
    shared_limits: Option<bool>,
    /// Brokers only: the event types to publish, such as `orders.completed` or `orders.*`. The default is all types.
    pub(crate) events: Option<Vec<String>>,
}

/// A destination's validated limits. None of them is zero.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Limits {
    pub(crate) per_second: Option<u32>,
    pub(crate) per_minute: Option<u32>,
    /// If set, bulk messages need an allowance: see [`Destination::renew_allowance`](super::Destination::renew_allowance).
    pub(crate) per_day: Option<u32>,
    /// The maximum number of concurrent calls.
    pub(crate) connections: usize,
    /// The maximum number of concurrent calls of one priority.
    pub(crate) per_priority: usize,
    /// Whether they apply to all relays together.
    pub(crate) is_shared: bool,
}

impl Limits {
    /// Limits only the number of concurrent calls.
    pub(crate) fn of_connections(connections: usize) -> Self {
        Self {
            per_second: None,
            per_minute: None,
            per_day: None,
            connections,
            per_priority: connections,
            is_shared: false,
        }
    }

    /// Each rate limit, as a number of messages and the time in which they may be sent.
    pub(super) fn windows(&self) -> impl Iterator<Item = (usize, Duration)> {
        let windows = [(self.per_second, 1), (self.per_minute, 60)].into_iter();
        windows.filter_map(|(limit, seconds)| Some((limit? as usize, Duration::from_secs(seconds))))
    }

    /// The time between two messages at the highest allowed rate.
    pub(crate) fn interval(&self) -> Duration {
        self.windows().map(|(limit, window)| window / limit as u32).max().unwrap_or_default()
    }
}

impl FlowSettings {
    /// Validates the limits. The caller must have taken `events` if it supports them.
    pub(crate) fn limits(&self, default_connections: usize) -> Result<Limits, String> {
        if self.per_day.is_some() {
            return Err("per_day: applies only to [mail]".to_owned());
        }
        self.common_limits(default_connections)
    }

    /// Validates the limits of a mail server.
    pub(crate) fn mail_limits(&self, default_connections: usize) -> Result<Limits, String> {
        if self.per_day.is_some_and(|limit| limit < PER_DAY_MIN) {
            return Err(format!("per_day: must be at least {PER_DAY_MIN}"));
        }
        Ok(Limits { per_day: self.per_day, ..self.common_limits(default_connections)? })
    }

    fn common_limits(&self, default_connections: usize) -> Result<Limits, String> {
        if self.events.is_some() {
            return Err("events: applies only to brokers".to_owned());
        }
        for (key, value, max) in [
            ("per_second", self.per_second, 100_000),
            ("per_minute", self.per_minute, 100_000),
            ("max_connections", self.max_connections, 256),
        ] {
            if value.is_some_and(|value| !(1..=max).contains(&value)) {
                return Err(format!("{key}: must be between 1 and {max}"));
            }
        }
        let connections = self.max_connections.map_or(default_connections, |count| count as usize);
        // Without a limit there is nothing to share, so all relays send.
        let has_limit = self.per_second.is_some() || self.per_minute.is_some() || self.max_connections.is_some();
        Ok(Limits {
            per_second: self.per_second,
            per_minute: self.per_minute,
            is_shared: self.shared_limits.unwrap_or(has_limit),
            ..Limits::of_connections(connections)
        })
    }
}

/// A table with the keys of both `T` and [`FlowSettings`]. `#[serde(flatten)]` would accept unknown keys, and lose the
/// line numbers of errors.
pub(crate) struct WithFlow<T> {
    pub(crate) settings: T,
    pub(crate) flow: FlowSettings,
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for WithFlow<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(TableVisitor(PhantomData))
    }
}

struct TableVisitor<T>(PhantomData<T>);

impl<'de, T: Deserialize<'de>> Visitor<'de> for TableVisitor<T> {
    type Value = WithFlow<T>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a table")
    }

    fn visit_map<A: MapAccess<'de>>(self, table: A) -> Result<Self::Value, A::Error> {
        let mut flow = FlowSettings::default();
        let settings = T::deserialize(MapAccessDeserializer::new(OtherKeys { table, flow: &mut flow }))?;
        Ok(WithFlow { settings, flow })
    }
}

/// Stores a table's flow control keys, and yields the others.
struct OtherKeys<'a, A> {
    table: A,
    flow: &'a mut FlowSettings,
}

enum Key<T> {
    PerSecond,
    PerMinute,
    PerDay,
    MaxConnections,
    SharedLimits,
    Events,
    Other(T),
}

/// Reads a key, and passes it to the inner seed unless it is a flow control key.
struct KeySeed<'a, K>(&'a mut Option<K>);

impl<'de, K: DeserializeSeed<'de>> DeserializeSeed<'de> for KeySeed<'_, K> {
    type Value = Key<Option<K::Value>>;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Self::Value, D::Error> {
        let key = String::deserialize(deserializer)?;
        Ok(match key.as_str() {
            "per_second" => Key::PerSecond,
            "per_minute" => Key::PerMinute,
            "per_day" => Key::PerDay,
            "max_connections" => Key::MaxConnections,
            "shared_limits" => Key::SharedLimits,
            "events" => Key::Events,
            other => {
                let other = IntoDeserializer::<'de, D::Error>::into_deserializer(other);
                Key::Other(self.0.take().map(|seed| seed.deserialize(other)).transpose()?)
            }
        })
    }
}

impl<'de, A: MapAccess<'de>> MapAccess<'de> for OtherKeys<'_, A> {
    type Error = A::Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Result<Option<K::Value>, A::Error> {
        let mut seed = Some(seed);
        while let Some(key) = self.table.next_key_seed(KeySeed(&mut seed))? {
            match key {
                Key::PerSecond => self.flow.per_second = self.table.next_value()?,
                Key::PerMinute => self.flow.per_minute = self.table.next_value()?,
                Key::PerDay => self.flow.per_day = self.table.next_value()?,
                Key::MaxConnections => self.flow.max_connections = self.table.next_value()?,
                Key::SharedLimits => self.flow.shared_limits = self.table.next_value()?,
                Key::Events => self.flow.events = self.table.next_value()?,
                Key::Other(key) => return Ok(key),
            }
        }
        Ok(None)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, A::Error> {
        self.table.next_value_seed(seed)
    }
}
