//! The whole public status of a queue: the released [`StatusBody`], which cannot grow, and the fields that let a client
//! wait without asking about its own ticket.

use super::queue::StatusBody;
use super::queue_pace::QueuePace;
use super::sale_status::SaleFields;
use super::tours::TourBody;
use crate::hex::hex;
use crate::words::Hex;
use serde::Serialize;
use std::borrow::Cow;
use utoipa::openapi::{RefOr, Schema};
use utoipa::{PartialSchema, ToSchema};
use vestibule_engine::{SaleStatus, ShowtimeView};

/// The body of `GET /showtimes/{id}/queue`.
#[derive(Debug, Serialize)]
pub struct QueueStatusBody<'a> {
    #[serde(flatten)]
    status: StatusBody<'a>,
    #[serde(flatten)]
    waiting: WaitingFields,
    #[serde(flatten)]
    sale: Option<SaleFields>,
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct WaitingFields {
    /// The seed of the draw, once it has taken place. With `entrants`, it gives the position of every ticket number.
    #[schema(value_type = Option<Hex>)]
    draw_seed: Option<String>,
    /// `null` unless the queue is open.
    pace: Option<QueuePace>,
    /// An opaque value that changes with the showtime's other details, such as its date, and when it sells out.
    /// Prices, phases and entry rules do not change it.
    details_version: String,
    /// Present for the rounds and dates of a tour.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    tour: Option<TourBody>,
}

impl<'a> QueueStatusBody<'a> {
    pub fn new(view: &'a ShowtimeView, history: u64, draw_seed: Option<[u8; 32]>, details_version: u32) -> Self {
        let draw_seed = draw_seed.map(|seed| hex(&seed));
        let details_version = details_version.to_string();
        Self {
            status: StatusBody::new(view, history),
            waiting: WaitingFields { draw_seed, pace: QueuePace::of(view), details_version, tour: None },
            sale: None,
        }
    }

    /// Adds the count of people who wait, and the terms of the sale. `terms_version` must change with the terms.
    #[must_use]
    pub fn with_sale(mut self, view: &ShowtimeView, sale: &SaleStatus, terms_version: u32) -> Self {
        self.waiting.pace = QueuePace::after_calls(view, sale.queue.called, sale.queue.claimed);
        self.sale = Some(SaleFields::new(view, sale, terms_version));
        self
    }

    /// Adds the tour of a round or a date.
    #[must_use]
    pub fn with_tour(mut self, tour: Option<TourBody>) -> Self {
        self.waiting.tour = tour;
        self
    }
}

/// One object under the released name. A derived schema would be an `allOf`, which changes generated clients.
impl PartialSchema for QueueStatusBody<'_> {
    fn schema() -> RefOr<Schema> {
        let mut schema = StatusBody::schema();
        for more in [WaitingFields::schema(), SaleFields::schema()] {
            if let (RefOr::T(Schema::Object(all)), RefOr::T(Schema::Object(more))) = (&mut schema, more) {
                all.properties.extend(more.properties);
                all.required.extend(more.required);
            }
        }
        schema
    }
}

impl ToSchema for QueueStatusBody<'_> {
    fn name() -> Cow<'static, str> {
        StatusBody::name()
    }

    fn schemas(schemas: &mut Vec<(String, RefOr<Schema>)>) {
        StatusBody::schemas(schemas);
        WaitingFields::schemas(schemas);
        SaleFields::schemas(schemas);
    }
}
