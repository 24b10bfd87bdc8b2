//! The requests that transfer, return or refund passes.

use crate::bodies::orders::Payer;
use crate::ids::PassId;
use crate::money::MoneyBody;
use crate::serde_helpers::{clearable, some};
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The person to whom the buyer sends a pass.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PassTransferInput {
    /// The recipient's address.
    pub email: String,
}

/// Identifies the recipient of a pass.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PassTokenInput {
    /// The last path segment of the link in the recipient's email: `/passes/{pass}/{token}`.
    pub token: String,
}

/// The person to whom a recipient passes a pass on.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PassForwardInput {
    /// The token with which the sender accepted the pass.
    pub token: String,
    /// The next recipient's address.
    pub email: String,
}

/// The passes that a buyer returns.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ReturnInput {
    /// 1 to 1,000 passes of the order.
    #[schema(min_items = 1, max_items = 1_000)]
    pub pass_ids: Vec<PassId>,
}

/// The refund that a return would cause.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ReturnQuoteBody {
    pub amount: MoneyBody,
    /// The payment provider, or the organiser if the refund must be paid manually.
    pub paid_back_by: Payer,
}

/// The passes that staff refund.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PassRefundInput {
    /// 1 to 1,000 passes of the order.
    #[schema(min_items = 1, max_items = 1_000)]
    pub pass_ids: Vec<PassId>,
    /// The reason for the refund, for accounting. May be empty.
    #[schema(max_length = 200)]
    pub reason: String,
}

/// The conditions on which buyers may return passes.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ReturnTermsBody {
    /// The deadline, or `null` if returns are not allowed.
    pub until: Option<Time>,
    /// Whether somebody must be on the waitlist for the pass's category.
    pub only_with_waitlist: bool,
}

/// A change to the return terms. Absent fields keep their values.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ReturnTermsPatch {
    /// The deadline, in the future and no later than the start of the showtime. `null` forbids returns.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Time>)]
    pub until: Option<Option<Time>>,
    /// Whether somebody must be on the waitlist for the pass's category.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub only_with_waitlist: Option<bool>,
}

redacted_debug!(PassTokenInput, PassForwardInput);
