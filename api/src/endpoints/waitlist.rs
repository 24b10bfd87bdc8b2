//! The endpoints for waitlist.

use crate::bodies::waitlist::{WaitlistBody, WaitlistChange, WaitlistEntryBody, WaitlistInput};
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use crate::ids::{EntryId, ShowtimeId};
use crate::rights::Scope;
use serde_json::json;

pub(super) const TAG: Tag = Tag {
    name: "Waitlist",
    about: "Released seats are held for the first entry that they satisfy. The buyer orders that hold without a queue \
            ticket. The sale's `waitlist` setting switches the waitlist on.",
};

endpoints!(
    /// Joins the waitlist.
    ///
    /// A buyer, and an email address, has one entry per showtime. Repeating the same request keeps the position and
    /// replaces the contact details. While people wait in the queue, the waitlist opens only once the showtime has sold
    /// out. A request that available seats satisfy is refused. In a tour, entries rank by their buyers' unused places in the
    /// last round, and all others behind them by arrival.
    ///
    /// A request with `wheelchair` needs no sell-out, but a place in the queue, or in a tour's last round. It is served
    /// whenever that queue has no other seats left, even if the sale's `waitlist` is off.
    pub static JOIN_WAITLIST: Endpoint<ShowtimeId, WaitlistInput, WaitlistEntryBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/waitlist")
            .for_owner()
            .takes_idempotency_key()
            .takes(|| json!({"quantity": 2, "together": true, "email": "buyer@example.org"}))
            .returns(201, "The entry")
            .errors(&[
                Code::OutOfBounds,
                Code::NoWaitlist,
                Code::WaitlistNotOpen,
                Code::SeatsFit,
                Code::AlreadyExists,
                Code::HasPlace,
                Code::BuyerLimit,
                Code::AddressLimit,
                Code::NotAdmitted,
                Code::SaleRejects,
                Code::WrongQueueState,
                Code::ShowtimeCanceled,
                Code::Excluded,
                Code::NotEligible,
                Code::NotRelayed,
                Code::NoSuchEntry,
                Code::AtCapacity,
                Code::QueueFull,
            ]);

    /// Returns your waitlist entry.
    ///
    /// An entry no longer exists once its offer has been ordered, declined or has expired.
    pub static GET_WAITLIST_ENTRY: Endpoint<(ShowtimeId, EntryId), (), WaitlistEntryBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/waitlist/{entry}").for_owner().returns(200, "The entry");

    /// Leaves the waitlist.
    ///
    /// Declines the entry's offer, if it has one.
    pub static LEAVE_WAITLIST: Endpoint<(ShowtimeId, EntryId), (), ()> =
        Endpoint::delete("/api/v1/showtimes/{showtime}/waitlist/{entry}")
            .for_owner()
            .returns_empty(204, "The entry has ended");

    /// Returns a waitlist's settings and demand.
    pub static GET_WAITLIST: Endpoint<ShowtimeId, (), WaitlistBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/waitlist")
            .for_organisation(Scope::Sales)
            .returns(200, "The waitlist");

    /// Changes a waitlist's settings.
    ///
    /// Existing offers keep their deadlines.
    pub static CHANGE_WAITLIST: Endpoint<ShowtimeId, WaitlistChange, WaitlistBody> =
        Endpoint::patch("/api/v1/showtimes/{showtime}/waitlist")
            .for_organisation(Scope::Sales)
            .audited_as("sale")
            .takes_idempotency_key()
            .takes(|| json!({"offerSeconds": 7200}))
            .returns(200, "The updated waitlist")
            .errors(&[Code::OutOfBounds]);
);
