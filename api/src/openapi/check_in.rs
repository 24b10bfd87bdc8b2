//! OpenAPI operations for check-in at the doors.

use super::call::{Call, Group, call, text};
use crate::bodies::check_in::{
    ArrivalsBody, FoundPassList, PairingBody, ScanBatchInput, ScanInput, ScannerInput, ScannerList,
};
use crate::bodies::pass_terms::{DoorResultBody, DoorResultList};
use crate::code::Code;
use serde_json::json;

pub(super) const GROUPS: &[Group] =
    &[Group { name: "Check-in", about: "Scan passes at the doors, count arrivals and pair scanners.", calls }];

fn calls() -> Vec<Call> {
    let scan = json!({"door": "North", "passId": "pass_000800000000500000007", "nonce": "5f3a9c01d2e4b687"});
    vec![
        call("recordScan", "POST /showtimes/{showtime}/checkins", "Checks a pass in or out, or undoes a check-in.")
            .about(
                "Needs the scope `scan`. A refused pass also gives status 200, so read `result`. Of several doors that \
                 scan one pass at once, exactly one gets `valid`. The nonce makes retries safe: repeating one of a \
                 pass's last eight recorded scans returns `valid` again and changes nothing.",
            )
            .takes::<ScanInput>(scan.clone())
            .returns::<DoorResultBody>(200, "The decision")
            .errors(&[Code::OutOfBounds]),
        call("recordScans", "POST /showtimes/{showtime}/checkins/batch", "Records up to 256 scans of one door.")
            .about("Needs the scope `scan`. Use it to sync offline scans, with their original nonces and `offlineAt`.")
            .takes::<ScanBatchInput>(json!({"scans": [scan]}))
            .returns::<DoorResultList>(200, "The decisions")
            .errors(&[Code::OutOfBounds]),
        call("getArrivals", "GET /showtimes/{showtime}/arrivals", "Returns the arrivals by door, and the conflicts.")
            .about("Needs the scope `scan`.")
            .returns::<ArrivalsBody>(200, "The arrivals"),
        call("getOfflineList", "GET /showtimes/{showtime}/door", "Returns the keys and passes for offline scanning.")
            .about(
                "Needs the scope `scan`. The list is cached for up to ten seconds. Treat a correctly signed pass as \
                 valid if it is not listed or has a newer generation than listed.",
            )
            .header("If-None-Match", "The `ETag` of the list that you have.")
            .returns::<crate::bodies::runs::DoorListBody>(200, "The list")
            .returns_empty(304, "The list has not changed"),
        call("searchPasses", "GET /showtimes/{showtime}/passes", "Finds valid passes by their buyer.")
            .about("Needs the scope `door`. Returns the passes of up to 20 orders.")
            .query("q", text(), "Part of the buyer's name or email address, 2 to 254 characters. It is required.")
            .returns::<FoundPassList>(200, "The passes")
            .errors(&[Code::OutOfBounds]),
        call("pairScanner", "POST /showtimes/{showtime}/scanners", "Creates the API key of a scanning device.")
            .about(
                "Needs a member with the scope `sales`; an API key cannot create keys. The key expires three days \
                 after the showtime starts, or within a year. It counts towards the organisation's 50 API keys.",
            )
            .takes_idempotency_key()
            .takes::<ScannerInput>(json!({"door": "North"}))
            .returns::<PairingBody>(201, "The key and the pairing link")
            .errors(&[Code::OutOfBounds]),
        call("listScanners", "GET /showtimes/{showtime}/scanners", "Lists the paired devices.")
            .about("Needs the scope `sales`.")
            .returns::<ScannerList>(200, "The devices, sorted by door"),
        call("revokeScanner", "DELETE /showtimes/{showtime}/scanners/{scanner}", "Revokes a device's API key.")
            .about("Needs the scope `sales`. The key stops working within five seconds.")
            .returns_empty(204, "Revoked"),
    ]
}
