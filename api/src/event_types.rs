//! The types of the events that feeds, webhooks and brokers deliver.

const EVENT_TYPES: &[&str] = &[
    "inventory.hold.created",
    "inventory.hold.changed",
    "inventory.hold.released",
    "inventory.hold.expired",
    "inventory.seats.purchased",
    "inventory.seats.blocked",
    "inventory.seats.released",
    "orders.created",
    "orders.completed",
    "orders.canceled",
    "orders.expired",
    "payments.succeeded",
    "payments.failed",
    "payments.refunded",
    "queue.opened",
    "queue.paused",
    "queue.resumed",
    "queue.closed",
    "queue.draw.published",
    "queue.admitted",
    "showtimes.canceled",
    "showtimes.start.changed",
    "showtimes.reminder.due",
    "waitlist.joined",
    "waitlist.offered",
    "waitlist.accepted",
    "waitlist.expired",
    "waitlist.left",
    "passes.checked_in",
    "passes.checked_out",
    "passes.check_in.undone",
    "passes.check_in.conflict",
    "passes.transfer.sent",
    "passes.transfer.accepted",
    "passes.transfer.canceled",
    "passes.returned",
    "payments.reversed",
    "passes.voided",
    "orders.refunded",
    "orders.reopened",
    "orders.buyer.changed",
    "orders.tickets.released",
    "showtimes.prices.changed",
    "orders.voided",
    "orders.exchanged",
    "showtimes.restored",
    "buyers.excluded",
    "buyers.readmitted",
];

/// The event types that an organisation can receive.
pub fn published_event_types() -> impl Iterator<Item = &'static str> + Clone {
    EVENT_TYPES.iter().copied()
}

/// The event type used to test a webhook endpoint.
pub const TRIAL_TYPE: &str = "webhooks.test";
