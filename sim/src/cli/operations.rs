//! Required coverage of a sweep: every engine command and every kind of read.

use serde::de::value::Error;
use serde::de::{Deserialize, Deserializer, Error as _, Visitor};
use std::collections::BTreeSet;
use vestibule_engine::{DirectoryCommand, ShardCommand};

/// The kinds of read, as named by `Ask::name`.
const READS: [&str; 4] = ["LookUpAnywhere", "LookUpLinearizable", "ReadAnywhere", "ReadLinearizable"];

/// Commands exempt from required coverage, because their senders' calls are not counted.
const BY_OTHERS: &[&str] = &[
    // Sent by gateways to report active buyers.
    "ReportPresence",
    // Sent by gateways for transfer deadlines, counter-entries and refunds that wait for staff.
    "AwaitTransferUntil",
    "SetTransferDeadline",
    "ReverseEntry",
    "ParkRefund",
    // Sent by gateways for requests with `If-Match`.
    "AmendSale",
    "AmendVenue",
    "MoveShowtimeFrom",
    // Sent by gateways when organisers manage rooms.
    "ChangeRoom",
    "PutRoomRun",
    "PurgeShowtime",
    // Sent by `vestibule rehearse`.
    "PutRehearsal",
    // Sent by gateways for shops that use the API.
    "PlaceReferencedOrder",
    "SetReturnUrl",
    // Sent by gateways for orders, and for the changes of the back office.
    "CreateOrder",
    "CorrectEmail",
    "AmendOrder",
    "BeginJob",
    "FinishJob",
    "BookStatementLine",
    "BookSeparateTransfer",
    "FenceBookings",
    // Sent by gateways for refunds without an idempotency key.
    "RefundOnce",
    // Sent by nodes as time passes.
    "Tick",
    // Sent by `ctl backup`.
    "RecordBackup",
    "ExpectContinuousBackup",
    // Sent by gateways at start-up.
    "PutTokenKeys",
    // Sent by gateways when a pass is requested.
    "PutPassKeys",
    // Sent by operators, and when their sign-in link is used.
    "PutSignIn",
    "TakeSignIn",
    // Sent by operators. The effects are counted under `faults`.
    "PlanGroups",
    // Sent by gateways when organisers plan a sale.
    "PutDraft",
    "PublishDraft",
    "DropDraft",
    "ScheduleAccessible",
    "ScheduleOverlapping",
    // Sent by relays. The effects are counted under `relays`.
    "AcknowledgeLeased",
    "LeaseSink",
    "ParkDeliveries",
    "SetStart",
    // Sent by nodes once all of them support the new level.
    "RaiseLevel",
    // Sent by nodes and the operator. The effects are counted under `faults`.
    "RegisterNamedNode",
    "RegisterNode",
    "RetireNode",
    "SetGroups",
    "SetNodeState",
    "SetPlacement",
];

/// The names of the calls that must be done at least once.
pub(super) fn operations() -> BTreeSet<&'static str> {
    let mut all = READS.to_vec();
    ShardCommand::deserialize(Names(&mut all)).expect_err("the deserializer yields no value");
    DirectoryCommand::deserialize(Names(&mut all)).expect_err("the deserializer yields no value");
    all.into_iter().filter(|name| !BY_OTHERS.contains(name)).collect()
}

/// A deserializer without data, which collects the names of an enum's variants.
struct Names<'a>(&'a mut Vec<&'static str>);

impl<'de> Deserializer<'de> for Names<'_> {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, Error> {
        Err(Error::custom("this is for enums"))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        variants: &'static [&'static str],
        _: V,
    ) -> Result<V::Value, Error> {
        self.0.extend(variants);
        Err(Error::custom("there is none"))
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf option unit unit_struct
        newtype_struct seq tuple tuple_struct map struct identifier ignored_any
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn coverage_requires_shard_and_directory_commands_and_reads() {
        let all = operations();
        assert!(["HoldSeats", "CreateVenue", "ReadAnywhere"].iter().all(|name| all.contains(name)), "{all:?}");
        assert!(all.len() >= 60 && !all.contains("Tick"), "{all:?}");
    }
}
