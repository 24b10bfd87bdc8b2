//! The description of each path parameter, by its name.

use crate::code::Code;
use serde_json::{Value, json};

/// The names of the `{…}` parameters in a path.
pub(super) fn path_param_names(path: &'static str) -> impl Iterator<Item = &'static str> {
    path.split('/').filter_map(|part| part.strip_prefix('{')?.strip_suffix('}'))
}

pub(super) struct PathParam {
    pub(super) about: &'static str,
    pub(super) example: Value,
    /// The error code for an unknown value.
    pub(super) not_found_code: Option<Code>,
    pub(super) is_number: bool,
}

pub(super) fn path_param(name: &str, path: &str) -> PathParam {
    let id = |about, example: &str, absent| PathParam {
        about,
        example: example.into(),
        not_found_code: Some(absent),
        is_number: false,
    };
    match name {
        "showtime" => id("The showtime.", "showtime_0008000000001", Code::NoSuchShowtime),
        "ticket" => id("The queue ticket.", "ticket_00080000000010000000000001", Code::NoSuchTicket),
        "hold" => id("The hold.", "hold_0008000000003", Code::NoSuchHold),
        "room" => id("The room.", "room5f3a9c01d2e4b", Code::NoSuchRoom),
        "tour" => id("The tour.", "tour_000c000002000", Code::NotFound),
        "entry" => id("The waitlist entry.", "offer_0008000000006", Code::NoSuchEntry),
        "order" => id("The order.", "order_0008000000005", Code::NoSuchOrder),
        "pass" => id("The pass.", "pass_000800000000500000007", Code::NoSuchPass),
        "venue" => id("The venue.", "venue_0000000000001", Code::NoSuchVenue),
        "event" => id("The event.", "event_0000000000002", Code::NoSuchEvent),
        "provider" => id("The provider account's name in the gateway configuration.", "stripe", Code::NotFound),
        "endpoint" => id("The endpoint.", "endpoint_5f3a9c01d2e4b687", Code::NoSuchEndpoint),
        "delivery" => id("The `deliveryId` of an attempt.", "1-42-0", Code::NoSuchDelivery),
        "member" => id("The member.", "user_00000000000000000000000001", Code::NoSuchUser),
        "organisation" => id("The organisation.", "org_0000000000001", Code::NoSuchOrganisation),
        "invitation" => id("The invitation.", "5f3a9c01d2e4b687", Code::NoSuchSignIn),
        "session" => id("The session, or `others` for all but the current one.", "5f3a9c01d2e4b687", Code::NotFound),
        "key" => id("The API key.", "key_00000000000000015f3a9c01d2e4b687", Code::NoSuchKey),
        "scanner" => id("The paired device.", "key_00000000000000015f3a9c01d2e4b687", Code::NoSuchKey),
        "sink" => id("The name of the sink.", "mail", Code::NoSuchSink),
        "kind" => id(
            "`turn`, `transfer`, `lapsed`, `tickets`, `reminder`, `moved`, `canceled` or `refund`.",
            "tickets",
            Code::NotFound,
        ),
        "language" => id("`en` or `de`.", "en", Code::NotFound),
        "reference" => {
            id("The last part of the `redirectUrl`.", "order_0008000000005-pay_0000000000001", Code::NotFound)
        }
        "exclusion" => PathParam {
            about: "The number of the exclusion.",
            example: json!(1),
            not_found_code: Some(Code::NoSuchExclusion),
            is_number: true,
        },
        "channel" => PathParam {
            about: "The name of the channel.",
            example: json!("press"),
            not_found_code: None,
            is_number: false,
        },
        _ if path.contains("/groups/") => {
            let about = "The Raft group id.";
            PathParam { about, example: json!(3), not_found_code: Some(Code::NoSuchGroup), is_number: true }
        }
        _ => {
            let about = "The node id.";
            PathParam { about, example: json!(2), not_found_code: Some(Code::NoSuchNode), is_number: true }
        }
    }
}
