//! Review and exclusion: groups of a tour's buyers, and the decisions of staff to remove them.

use crate::ids::UserId;
use crate::money::MoneyBody;
use crate::serde_helpers::some;
use crate::time::Time;
use crate::words::{ExclusionStage, SignalKind};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The places or orders that share one value of a signal.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct SignalGroupBody {
    /// Stands for the value in filters and exclusions. It means nothing in another tour.
    pub value: String,
    /// The mail domain, or a label that is a number from 0 to 100. `null` for any other group, and for a domain that no
    /// member's account shows.
    pub name: Option<String>,
    /// The places that were taken in all rounds, including those that have ended.
    pub places: u64,
    /// The paid orders that still have tickets.
    pub orders: u64,
    pub tickets: u64,
    /// The number of different cards that paid those orders.
    pub cards: u64,
}

/// The largest groups of one signal, without people who are excluded.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SignalGroupList {
    pub by: SignalKind,
    /// When the groups were counted.
    pub counted_at: Time,
    /// At most 100 groups of at least two, the largest first.
    pub items: Vec<SignalGroupBody>,
}

/// The people who have all of these signals. Each is the `value` of a group, and at least one is required.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct SignalFilterInput {
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub network: Option<String>,
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub mail_domain: Option<String>,
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub card: Option<String>,
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub label: Option<String>,
}

/// Whom to exclude: either `group` or `people`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ExclusionTargetInput {
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub group: Option<SignalFilterInput>,
    /// References, order numbers or ids, email addresses or user ids.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 10000)]
    pub people: Vec<String>,
}

/// What an exclusion would do now.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ExclusionPreviewBody {
    /// For a group, send this with the exclusion, so that it catches nobody who joins later. `null` for a list.
    pub cutoff: Option<String>,
    /// The people who would be excluded.
    pub people: u32,
    /// The people of a list who are excluded already.
    pub already_excluded: u32,
    /// The entries of a list that match nobody in this tour. An exclusion skips them.
    pub unmatched: Vec<String>,
    /// The places that would end at once.
    pub places: u32,
    /// The unpaid orders that would be cancelled at once.
    pub unpaid_orders: u32,
    /// The paid orders that would be refunded after the delay.
    pub orders: u32,
    pub tickets: u32,
    /// Those of the tickets that were passed on. Their recipients would lose them, and be told.
    pub transferred_tickets: u32,
    /// The tickets that have admitted somebody, and would not be refunded.
    pub used_tickets: u32,
    /// The refunds in each currency. A payment provider may keep its fees.
    pub amounts: Vec<MoneyBody>,
}

/// The body of `POST /tours/{tour}/exclusions`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ExclusionInput {
    pub target: ExclusionTargetInput,
    /// The `cutoff` of the preview. A group requires it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cutoff: Option<String>,
    /// What the excluded are told.
    #[schema(min_length = 1, max_length = 200)]
    pub reason: String,
    /// Where they can contest it, such as an email address.
    #[schema(min_length = 1, max_length = 200)]
    pub contact: String,
    /// How long they keep their tickets, so that a mistake can be undone without loss. Default 48 hours.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, maximum = 604800)]
    pub refund_delay_seconds: Option<u32>,
}

/// An exclusion, and what it has done so far.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ExclusionBody {
    /// A tour's exclusions are numbered from 1.
    pub number: u64,
    pub created_at: Time,
    /// The signals of its group. Empty for a list.
    pub signals: Vec<SignalKind>,
    /// `null` once its retention has ended, like `contact`. Nobody is barred after that.
    pub reason: Option<String>,
    pub contact: Option<String>,
    /// The earliest time for its refunds.
    pub refund_at: Time,
    pub stage: ExclusionStage,
    pub undone_at: Option<Time>,
    /// The people in its preview or its list.
    pub selected: u32,
    /// The people whom it has barred, including those who were readmitted.
    pub people: u32,
    /// The places that it has ended.
    pub places: u32,
    pub refunded_orders: u32,
    pub refunded_tickets: u32,
    pub readmitted: u32,
}

/// A tour's exclusions, oldest first.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ExclusionList {
    pub items: Vec<ExclusionBody>,
}

/// The body of `POST /tours/{tour}/exclusions/{exclusion}/readmissions`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ReadmissionInput {
    pub user_id: UserId,
}

/// What an excluded person is told.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ExclusionNoticeBody {
    /// The number of the exclusion.
    pub exclusion: u64,
    pub excluded_at: Time,
    pub reason: String,
    pub contact: String,
    /// The earliest time at which their tickets are refunded.
    pub refund_at: Time,
    /// `null` while they are excluded.
    pub readmitted_at: Option<Time>,
    /// The reference of their latest place, if they had one.
    pub reference: Option<String>,
}
