//! The endpoints for check in.

use crate::bodies::check_in::{
    ArrivalsBody, FoundPassList, OfflineListBody, PairingBody, ScanBatchInput, ScanInput, ScannerInput, ScannerList,
};
use crate::bodies::pass_terms::{DoorResultBody, DoorResultList};
use crate::code::Code;
use crate::endpoint::ParameterType::Text;
use crate::endpoint::{Endpoint, Tag, endpoints, header, query};
use crate::ids::{ScannerId, ShowtimeId};
use crate::rights::Scope;
use serde_json::{Value, json};

pub(super) const TAG: Tag =
    Tag { name: "Check-in", about: "Scan passes at the doors, count arrivals and pair scanners." };

endpoints!(
    /// Checks a pass in or out, or undoes a check-in.
    ///
    /// Needs the scope `scan`. A refused pass also gives status 200, so read `result`. Of several doors that scan one
    /// pass at once, exactly one gets `valid`. The nonce makes retries safe: repeating one of a pass's last eight
    /// recorded scans returns `valid` again and changes nothing.
    pub static RECORD_SCAN: Endpoint<ShowtimeId, ScanInput, DoorResultBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/checkins")
            .for_organisation(Scope::Scan)
            .takes(|| json!({"door": "North", "passId": "pass_000800000000500000007", "nonce": "5f3a9c01d2e4b687"}))
            .returns(200, "The decision")
            .errors(&[Code::OutOfBounds]);

    /// Records up to 256 scans of one door.
    ///
    /// Needs the scope `scan`. Use it to sync offline scans, with their original nonces and `offlineAt`.
    pub static RECORD_SCANS: Endpoint<ShowtimeId, ScanBatchInput, DoorResultList> =
        Endpoint::post("/api/v1/showtimes/{showtime}/checkins/batch")
            .for_organisation(Scope::Scan)
            .takes(record_scans_example)
            .returns(200, "The decisions")
            .errors(&[Code::OutOfBounds]);

    /// Returns the arrivals by door, and the conflicts.
    ///
    /// Needs the scope `scan`.
    pub static GET_ARRIVALS: Endpoint<ShowtimeId, (), ArrivalsBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/arrivals")
            .for_organisation(Scope::Scan)
            .returns(200, "The arrivals");

    /// Returns the keys and passes for offline scanning.
    ///
    /// Needs the scope `scan`. The list is cached for up to ten seconds. Treat a correctly signed pass as valid if it
    /// is not listed or has a newer generation than listed.
    pub static GET_OFFLINE_LIST: Endpoint<ShowtimeId, (), OfflineListBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/door")
            .for_organisation(Scope::Scan)
            .parameters(&[header("If-None-Match", "The `ETag` of the list that you have.")])
            .returns(200, "The list")
            .returns_empty(304, "The list has not changed");

    /// Finds valid passes by their buyer.
    ///
    /// Needs the scope `door`. Returns the passes of up to 20 orders.
    pub static SEARCH_PASSES: Endpoint<ShowtimeId, (), FoundPassList> =
        Endpoint::get("/api/v1/showtimes/{showtime}/passes")
            .for_organisation(Scope::Door)
            .parameters(&[query(
                "q",
                Text,
                "Part of the buyer's name or email address, 2 to 254 characters. It is required.",
            )])
            .returns(200, "The passes")
            .errors(&[Code::OutOfBounds]);

    /// Creates the API key of a scanning device.
    ///
    /// Needs a member with the scope `sales`; an API key cannot create keys. The key expires three days after the
    /// showtime starts, or within a year. It counts towards the organisation's 50 API keys.
    pub static PAIR_SCANNER: Endpoint<ShowtimeId, ScannerInput, PairingBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/scanners")
            .for_organisation(Scope::Sales)
            .takes_idempotency_key()
            .takes(|| json!({"door": "North"}))
            .returns(201, "The key and the pairing link")
            .errors(&[Code::OutOfBounds]);

    /// Lists the paired devices.
    ///
    /// Needs the scope `sales`.
    pub static LIST_SCANNERS: Endpoint<ShowtimeId, (), ScannerList> =
        Endpoint::get("/api/v1/showtimes/{showtime}/scanners")
            .for_organisation(Scope::Sales)
            .returns(200, "The devices, sorted by door");

    /// Revokes a device's API key.
    ///
    /// Needs the scope `sales`. The key stops working within five seconds.
    pub static REVOKE_SCANNER: Endpoint<(ShowtimeId, ScannerId), (), ()> =
        Endpoint::delete("/api/v1/showtimes/{showtime}/scanners/{scanner}")
            .for_organisation(Scope::Sales)
            .returns_empty(204, "Revoked");
);

fn record_scans_example() -> Value {
    json!({"scans": [{"door": "North", "passId": "pass_000800000000500000007", "nonce": "5f3a9c01d2e4b687"}]})
}
