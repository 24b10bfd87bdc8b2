//! The endpoints for review and exclusion.

use crate::bodies::exclusions::{
    ExclusionBody, ExclusionInput, ExclusionList, ExclusionNoticeBody, ExclusionPreviewBody, ExclusionTargetInput,
    ReadmissionInput, SignalGroupList,
};
use crate::bodies::support::{ParticipantBody, ParticipantList};
use crate::code::Code;
use crate::endpoint::ParameterType::{Number, OneOf, Text};
use crate::endpoint::{Endpoint, Parameter, Tag, endpoints, query};
use crate::ids::TourId;
use crate::rights::Scope;
use serde_json::{Value, json};

pub(super) const TAG: Tag = Tag {
    name: "Exclusions",
    about: "Find the places and orders of a tour that belong together, and exclude their owners. Nothing is excluded \
            automatically. Groups need `review` on the tour, and a list does not.",
};

const FILTER: &[Parameter] = &[
    query("network", Text, "Only the group with this `value`."),
    query("mailDomain", Text, "Only the group with this `value`."),
    query("card", Text, "Only the group with this `value`."),
    query("label", Text, "Only the group with this `value`."),
];
const PEOPLE_LIMIT: &[Parameter] =
    &[query("limit", Number(0, u32::MAX), "The page size, at most 50. That is also the size if it is omitted or 0.")];

endpoints!(
    /// Lists the largest groups of one signal.
    ///
    /// Filters combine signals. Strangers can share a network or a mail provider, so a large group proves nothing by itself.
    /// The counts of a large tour may be a minute old.
    pub static LIST_SIGNAL_GROUPS: Endpoint<TourId, (), SignalGroupList> = Endpoint::get("/api/v1/tours/{tour}/groups")
        .for_organisation(Scope::Sales)
        .parameters(&[query(
            "by",
            OneOf(&["network", "mailDomain", "card", "label"]),
            "The signal. Default `network`.",
        )])
        .parameters(FILTER)
        .returns(200, "The groups")
        .errors(&[Code::OutOfBounds]);

    /// Lists the members of a group who are not excluded.
    ///
    /// It needs at least one filter. A person with several places can appear on several pages.
    pub static LIST_GROUP_MEMBERS: Endpoint<TourId, (), ParticipantList> =
        Endpoint::get("/api/v1/tours/{tour}/groups/members")
            .for_organisation(Scope::Orders)
            .parameters(FILTER)
            .parameters(PEOPLE_LIMIT)
            .with_cursor()
            .returns(200, "The members")
            .errors(&[Code::OutOfBounds]);

    /// Counts what an exclusion would take, and changes nothing.
    ///
    /// A group can have at most 250,000 people. Among millions of places, finding it can take longer than a request. The
    /// count goes on, so retry after a 503.
    pub static PREVIEW_EXCLUSION: Endpoint<TourId, ExclusionTargetInput, ExclusionPreviewBody> =
        Endpoint::post("/api/v1/tours/{tour}/exclusions/preview")
            .for_organisation(Scope::Sales)
            .takes(|| json!({"group": {"network": "5f3a9c01d2e4"}}))
            .returns(200, "The preview")
            .errors(&[Code::OutOfBounds]);

    /// Excludes a group or a list of people. It also needs the scope `money`.
    ///
    /// Their places, holds, waitlist entries and unpaid orders end first, and they are emailed. After the delay, their unused
    /// tickets are refunded and go to the next people in drawn order. They cannot return with the same account, address, access
    /// code or card. A tour has at most 1,000 exclusions.
    pub static CREATE_EXCLUSION: Endpoint<TourId, ExclusionInput, ExclusionBody> =
        Endpoint::post("/api/v1/tours/{tour}/exclusions")
            .for_organisation(Scope::Sales)
            .audited_as("exclude")
            .takes_idempotency_key()
            .takes(create_exclusion_example)
            .returns(201, "The exclusion, which continues by itself")
            .errors(&[Code::OutOfBounds, Code::LimitReached]);

    /// Lists a tour's exclusions.
    pub static LIST_EXCLUSIONS: Endpoint<TourId, (), ExclusionList> =
        Endpoint::get("/api/v1/tours/{tour}/exclusions").for_organisation(Scope::Sales).returns(200, "The exclusions");

    /// Returns an exclusion and its progress.
    pub static GET_EXCLUSION: Endpoint<(TourId, u64), (), ExclusionBody> =
        Endpoint::get("/api/v1/tours/{tour}/exclusions/{exclusion}")
            .for_organisation(Scope::Sales)
            .returns(200, "The exclusion");

    /// Lists the people of an exclusion, including those who were readmitted.
    pub static LIST_EXCLUDED_PEOPLE: Endpoint<(TourId, u64), (), ParticipantList> =
        Endpoint::get("/api/v1/tours/{tour}/exclusions/{exclusion}/people")
            .for_organisation(Scope::Orders)
            .parameters(PEOPLE_LIMIT)
            .with_cursor()
            .returns(200, "The people");

    /// Undoes an exclusion for everybody.
    ///
    /// Its refunds stop at once, and its people are readmitted one after the other.
    pub static UNDO_EXCLUSION: Endpoint<(TourId, u64), (), ExclusionBody> =
        Endpoint::post("/api/v1/tours/{tour}/exclusions/{exclusion}/undo")
            .for_organisation(Scope::Sales)
            .audited_as("exclusion-undo")
            .takes_idempotency_key()
            .returns(200, "The exclusion");

    /// Undoes an exclusion for one person.
    ///
    /// They get their place back, or their turn if the queue has passed it, and are emailed. Tickets that were already refunded
    /// stay refunded.
    pub static READMIT_PERSON: Endpoint<(TourId, u64), ReadmissionInput, ParticipantBody> =
        Endpoint::post("/api/v1/tours/{tour}/exclusions/{exclusion}/readmissions")
            .for_organisation(Scope::Sales)
            .audited_as("readmit")
            .takes_idempotency_key()
            .takes(|| json!({"userId": "user_00000000000000000000000001"}))
            .returns(200, "The person")
            .errors(&[Code::NoSuchUser]);

    /// Tells the caller why they were excluded, and where to contest it.
    ///
    /// It answers 404 if they never were.
    pub static GET_OWN_EXCLUSION: Endpoint<TourId, (), ExclusionNoticeBody> =
        Endpoint::get("/api/v1/tours/{tour}/own-exclusion")
            .for_owner()
            .returns(200, "The notice")
            .errors(&[Code::NoSuchExclusion]);
);

fn create_exclusion_example() -> Value {
    json!({
        "target": {"people": ["1-0042", "reseller@example.com"]},
        "reason": "You bought with several accounts, which the terms of sale forbid.",
        "contact": "fans@example.com",
    })
}
