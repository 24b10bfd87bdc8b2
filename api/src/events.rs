//! The JSON format of events, shared by feeds, webhooks and brokers.
//!
//! Events carry ids, never personal names or addresses. Engine events that are not listed here are not published.
//! Consumers see them as gaps in `sequence`, which counts all events of a group.

use crate::bodies::check_in::ScanVerdictName;
use crate::bodies::draw::DrawnBody;
use crate::hex::hex;
use crate::money::MoneyBody;
use crate::pass_id::PassId;
use crate::since::Since;
use crate::time::Time;
use serde::Serialize;
use std::collections::BTreeMap;
use vestibule_engine::{
    Event, EventRecord, HoldId, LineId, Money, OrderId, PaymentId, Places, ScanVerdict, SeatId, SeatIndex, SeatMap,
    Sequence, UserId,
};

/// The audience of an event, which determines the visible fields.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Audience {
    /// The organisation that owns the showtime.
    Organisation,
    /// The public, who see seat and queue events but no buyer, hold, order or payment data.
    Public,
}

/// A published event about a showtime.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct EventEnvelope<'a> {
    /// `{history}-{sequence}`. Consumers deduplicate by this id.
    id: String,
    sequence: Sequence,
    r#type: &'static str,
    at: Time,
    showtime_id: String,
    /// The event's hash in the showtime's hash chain.
    chain: String,
    data: Data<'a>,
}

/// An event in CloudEvents 1.0 format.
#[derive(Debug, Serialize)]
pub struct CloudEvent<'a> {
    specversion: &'static str,
    id: String,
    source: &'a str,
    r#type: String,
    time: Time,
    datacontenttype: &'static str,
    /// The showtime id.
    partitionkey: String,
    /// The sequence number, zero-padded because the CloudEvents `sequence` extension compares strings.
    sequence: String,
    organisation: String,
    chain: String,
    data: Data<'a>,
}

/// The payload of an event. Fields that do not apply are omitted.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
struct Data<'a> {
    showtime_id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    tour_id: Option<String>,
    #[serde(flatten)]
    whose: Option<PrivateData>,
    #[serde(flatten)]
    places: Option<LabelledPlaces<'a>>,
    /// The seats and places removed from a changed hold.
    #[serde(skip_serializing_if = "Option::is_none")]
    removed: Option<LabelledPlaces<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    expires_at: Option<Time>,
    #[serde(skip_serializing_if = "Option::is_none")]
    starts_at: Option<Time>,
    #[serde(skip_serializing_if = "Option::is_none")]
    complete_until: Option<Time>,
    /// The prices by category name.
    #[serde(skip_serializing_if = "Option::is_none")]
    prices: Option<BTreeMap<&'a str, MoneyBody>>,
    #[serde(flatten)]
    line: Option<QueueData>,
}

/// Fields that only the organisation receives.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
struct PrivateData {
    #[serde(skip_serializing_if = "Option::is_none")]
    hold_id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    order_id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    payment_id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    entry_id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    user_id: Option<String>,
    /// The number of an exclusion in its tour.
    #[serde(skip_serializing_if = "Option::is_none")]
    exclusion: Option<u16>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pass_ids: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    voided_pass_ids: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    door: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    scanned_at: Option<Time>,
    /// Why an offline check-in would have been refused.
    #[serde(skip_serializing_if = "Option::is_none")]
    result: Option<ScanVerdictName>,
    /// The order total, in minor units.
    #[serde(skip_serializing_if = "Option::is_none")]
    total: Option<i64>,
    /// The payment amount, in minor units.
    #[serde(skip_serializing_if = "Option::is_none")]
    amount: Option<i64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    currency: Option<String>,
    /// The reason that an organiser entered for their own records.
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
}

/// Seats and standing places by label.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct LabelledPlaces<'a> {
    seat_ids: Vec<&'a str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    areas: Vec<AreaQuantity<'a>>,
}

#[derive(Debug, Serialize)]
struct AreaQuantity<'a> {
    area: &'a str,
    quantity: u32,
}

#[derive(Debug, Serialize)]
#[serde(untagged, rename_all_fields = "camelCase")]
enum QueueData {
    /// The inclusive range of queue positions called.
    Called { from: u64, to: u64 },
    /// The result of the draw. Field names match `GET …/queue/draw`.
    Drawn {
        commitment: String,
        entrants: u64,
        merkle_root: String,
        #[serde(flatten)]
        drawn: DrawnBody,
    },
}

impl<'a> EventEnvelope<'a> {
    /// Builds the envelope for `audience`, or returns `None` if the audience may not see the event. `history` is the
    /// group's history id; `map` and `index` belong to the event's showtime.
    pub fn of(
        record: &EventRecord,
        history: u64,
        map: &'a SeatMap,
        index: &'a SeatIndex,
        audience: Audience,
    ) -> Option<Self> {
        let showtime_id = record.showtime?.to_string();
        let kind = record.event.kind();
        let is_public = audience == Audience::Public;
        let mut data = event_payload(&record.event, map, index)?;
        if is_public {
            data.whose = None;
        }
        data.showtime_id.clone_from(&showtime_id);
        data.tour_id = record.showtime?.tour().map(|tour| tour.to_string());
        (!is_public || is_public_event(&record.event)).then(|| Self {
            id: Since::new(history, record.sequence).to_string(),
            sequence: record.sequence,
            r#type: kind,
            at: Time::from(record.at),
            showtime_id,
            chain: hex(&record.chain),
            data,
        })
    }

    /// Replaces the id.
    pub fn with_id(self, id: &str) -> Self {
        Self { id: id.to_owned(), ..self }
    }

    /// Converts to a CloudEvent. `source` is the showtime's public URL, and `prefix` is a reverse domain name.
    pub fn in_cloud(
        self,
        source: &'a str,
        prefix: &str,
        organisation: vestibule_engine::OrganisationId,
    ) -> CloudEvent<'a> {
        CloudEvent {
            specversion: "1.0",
            id: self.id,
            source,
            r#type: format!("{prefix}.{}", self.r#type),
            time: self.at,
            datacontenttype: "application/json",
            partitionkey: self.showtime_id,
            sequence: format!("{:020}", self.sequence),
            organisation: organisation.to_string(),
            chain: self.chain,
            data: self.data,
        }
    }
}

/// Only inventory and queue events are public.
fn is_public_event(event: &Event) -> bool {
    matches!(event.kind().split('.').next(), Some("inventory" | "queue"))
}

fn event_payload<'a>(event: &Event, map: &'a SeatMap, index: &'a SeatIndex) -> Option<Data<'a>> {
    let labels = |seats: &[SeatId]| seats.iter().filter_map(|&seat| index.label(seat)).collect();
    let named = |places: &Places| {
        let areas = places
            .areas
            .iter()
            .filter_map(|&(area, quantity)| Some(AreaQuantity { area: &map.area(area)?.name, quantity }));
        LabelledPlaces { seat_ids: labels(&places.seats), areas: areas.collect() }
    };
    let about =
        |whose: PrivateData, places: Option<LabelledPlaces<'a>>| Data { whose: Some(whose), places, ..Data::default() };
    let because = |reason: &String| PrivateData { reason: Some(reason.clone()), ..PrivateData::default() };
    let waiting =
        |entry: String, user: &UserId| PrivateData { entry_id: Some(entry), ..PrivateData::default() }.with_user(*user);
    Some(match event {
        Event::SeatsHeld { hold, user, places, expires_at } => Data {
            expires_at: Some(Time::from(*expires_at)),
            ..about(PrivateData::hold(*hold).with_user(*user), Some(named(places)))
        },
        Event::HoldChanged { hold, user, added, removed } => Data {
            removed: Some(named(removed)),
            ..about(PrivateData::hold(*hold).with_user(*user), Some(named(added)))
        },
        Event::HoldReleased { hold, places } | Event::HoldExpired { hold, places } => {
            about(PrivateData::hold(*hold), Some(named(places)))
        }
        Event::SeatsPurchased { order, places } => about(PrivateData::order(*order), Some(named(places))),
        Event::SeatsBlocked { seats, reason } => {
            about(because(reason), Some(LabelledPlaces { seat_ids: labels(seats), areas: Vec::new() }))
        }
        Event::SeatsReleased { places, reason } => about(because(reason), Some(named(places))),
        Event::OrderPlaced { order, user, places, total, .. }
        | Event::OrderCompleted { order, user, places, total }
        | Event::OrderCanceled { order, user, places, total }
        | Event::OrderExpired { order, user, places, total } => {
            let currency = Some(total.currency.to_string());
            let total = Some(total.amount);
            about(PrivateData { total, currency, ..PrivateData::order(*order).with_user(*user) }, Some(named(places)))
        }
        Event::PaymentSucceeded { order, payment, amount }
        | Event::PaymentFailed { order, payment, amount }
        | Event::PaymentRefunded { order, refund: payment, amount }
        | Event::EntryReversed { order, id: payment, amount, .. } => {
            about(PrivateData::payment(*order, *payment, *amount), None)
        }
        Event::ShowtimeRestored { complete_until } => {
            Data { complete_until: Some(Time::from(*complete_until)), ..Data::default() }
        }
        Event::ShowtimeCanceled { reason } => about(because(reason), None),
        Event::StartChanged { starts_at, .. } | Event::ReminderDue { starts_at } => {
            Data { starts_at: Some(Time::from(*starts_at)), ..Data::default() }
        }
        Event::QueueOpened | Event::QueuePaused | Event::QueueResumed | Event::QueueClosed => Data::default(),
        Event::QueueAdmitted { from, to, .. } => {
            Data { line: Some(QueueData::Called { from: *from, to: *to }), ..Data::default() }
        }
        Event::DrawPublished(bundle) => {
            let commitment = hex(&bundle.commitment);
            let merkle_root = hex(&bundle.merkle_root);
            let line = QueueData::Drawn {
                commitment,
                entrants: bundle.entrants,
                merkle_root,
                drawn: DrawnBody::from(&**bundle),
            };
            Data { line: Some(line), ..Data::default() }
        }
        Event::WaitlistJoined { entry, user }
        | Event::WaitlistAccepted { entry, user }
        | Event::WaitlistLeft { entry, user }
        | Event::WaitlistExpired { entry, user } => about(waiting(entry.to_string(), user), None),
        Event::WaitlistOffered { entry, user, places, expires_at, .. } => Data {
            expires_at: Some(Time::from(*expires_at)),
            ..about(waiting(entry.to_string(), user), Some(named(places)))
        },
        Event::PassScanned { order, line_id, verdict, scan, .. } => {
            let door = Some(scan.door.clone());
            let scanned_at = Some(Time::from(scan.at));
            let result = (*verdict != ScanVerdict::Valid).then(|| (*verdict).into());
            about(PrivateData { door, scanned_at, result, ..PrivateData::passes(*order, &[*line_id]) }, None)
        }
        Event::PassTransferChanged { order, line_id, .. } => about(PrivateData::passes(*order, &[*line_id]), None),
        Event::PassesReturned { order, line_ids, amount } => {
            let currency = Some(amount.currency.to_string());
            let amount = Some(amount.amount);
            about(PrivateData { amount, currency, ..PrivateData::passes(*order, line_ids) }, None)
        }
        Event::PassesVoided { order, line_ids, places } => {
            about(PrivateData::passes(*order, line_ids), Some(named(places)))
        }
        Event::OrderRefunded { order, user, amount } => {
            let currency = Some(amount.currency.to_string());
            let amount = Some(amount.amount);
            about(PrivateData { amount, currency, ..PrivateData::order(*order).with_user(*user) }, None)
        }
        Event::OrderReopened { order, places, pay_by, .. } => {
            Data { expires_at: Some(Time::from(*pay_by)), ..about(PrivateData::order(*order), Some(named(places))) }
        }
        Event::BuyerChanged { order } | Event::SaleVoided { order } | Event::TicketsReleased { order } => {
            about(PrivateData::order(*order), None)
        }
        Event::SeatsExchanged { order, voided, added, difference } => {
            let amount = Some(difference.amount);
            let currency = Some(difference.currency.to_string());
            let voided_pass_ids = PrivateData::passes(*order, voided).pass_ids;
            about(PrivateData { voided_pass_ids, amount, currency, ..PrivateData::passes(*order, added) }, None)
        }
        Event::BuyerExcluded { exclusion, user } | Event::BuyerReadmitted { exclusion, user } => {
            about(PrivateData { exclusion: Some(exclusion.0), ..PrivateData::default() }.with_user(*user), None)
        }
        Event::PricesChanged { prices } => {
            let named = map.categories.iter().zip(prices).map(|(category, &price)| (&*category.name, price.into()));
            Data { prices: Some(named.collect()), ..Data::default() }
        }
        _ => return None,
    })
}

impl PrivateData {
    fn passes(order: OrderId, line_ids: &[LineId]) -> Self {
        Self {
            pass_ids: line_ids.iter().map(|&line_id| PassId::new(order, line_id).to_string()).collect(),
            ..Self::order(order)
        }
    }

    fn hold(hold: HoldId) -> Self {
        Self { hold_id: Some(hold.to_string()), ..Self::default() }
    }

    fn order(order: OrderId) -> Self {
        Self { order_id: Some(order.to_string()), ..Self::default() }
    }

    fn payment(order: OrderId, payment: PaymentId, money: Money) -> Self {
        let amount = Some(money.amount);
        let currency = Some(money.currency.to_string());
        Self { payment_id: Some(payment.to_string()), amount, currency, ..Self::order(order) }
    }

    fn with_user(self, user: UserId) -> Self {
        Self { user_id: Some(user.to_string()), ..self }
    }
}

#[cfg(test)]
mod tests;
