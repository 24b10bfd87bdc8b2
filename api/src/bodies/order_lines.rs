//! Passes with the state of their order lines, and the requests that transfer, return or refund them.

use crate::bodies::orders::Payer;
use crate::bodies::passes::{PassBody, PassState};
use crate::bodies::seating::SeatBody;
use crate::code::Code;
use crate::money::MoneyBody;
use crate::serde_helpers::{clearable, some};
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::{Money, OrderLine, PassTransfer, PassTransferState, ReturnTerms};

/// The response to `GET /orders/{id}/passes`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = PassList)]
pub struct OrderPassList {
    pub items: Vec<OrderPassBody>,
    /// The deadline for returns, or `null` if the organiser does not allow them.
    pub returns_until: Option<Time>,
}

/// A pass, which admits one person.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = Pass)]
pub struct OrderPassBody {
    pub pass_id: String,
    pub showtime_id: String,
    pub order_id: String,
    /// The code scanned at the door. `null` if the pass is void, you have sent it to somebody else, or the organiser
    /// withholds it.
    pub code: Option<String>,
    /// When a withheld code appears. Otherwise `null`.
    pub code_available_at: Option<Time>,
    /// The seat, or `null` for a place in an area.
    pub seat: Option<SeatBody>,
    /// The area, or `null` for a seat.
    pub area: Option<SeatBody>,
    /// The buyer's name, or the order's email address if no name was given. A recipient sees their own address.
    pub holder: String,
    /// The version of the pass code. Codes from earlier generations are void.
    pub generation: u16,
    /// `valid` if the pass admits you, even if its code is still withheld.
    pub state: PassState,
    /// Whether the pass admits anybody, even if you have sent it to somebody else.
    pub line_state: LineState,
    /// The price at which the pass was sold. `null` for a recipient.
    pub price: Option<MoneyBody>,
    /// The number of the ticket type. `0` is the full price.
    pub ticket_type: u8,
    /// The name of the ticket type, or `null` for the full price.
    pub ticket_type_name: Option<String>,
    /// What the holder must show at the door.
    pub condition: Option<String>,
    /// Whether the pass has been scanned at the door.
    pub used: bool,
    /// Whether you have sent the pass to somebody else. Its `state` is then `void` for you: see `lineState` and `transfer`.
    pub transferred: bool,
    /// Your pending or accepted transfer of the pass.
    pub transfer: Option<PassTransferBody>,
    /// The problem code with which a return would be refused, or `null` if the buyer can return the pass.
    pub return_refusal: Option<String>,
}

impl OrderPassBody {
    /// Adds the order line to a pass.
    pub fn new(pass: PassBody, line: &OrderLine, sent: Option<&PassTransfer>) -> Self {
        let PassBody { pass_id, showtime_id, order_id, code, seat, area, holder, generation, state } = pass;
        let line_state = match line.state {
            vestibule_engine::LineState::Unpaid => LineState::Unpaid,
            vestibule_engine::LineState::Valid => LineState::Valid,
            vestibule_engine::LineState::RefundedButKept => LineState::RefundedButKept,
            vestibule_engine::LineState::Void => LineState::Void,
        };
        let refusal = line.return_refusal.map(|refusal| Code::of(&refusal.into()));
        Self {
            price: seat.as_ref().or(area.as_ref()).and_then(|place| place.price.clone()),
            ticket_type: line.ticket_type.0,
            ticket_type_name: Some(line.type_name.clone()).filter(|name| !name.is_empty()),
            condition: Some(line.condition.clone()).filter(|condition| !condition.is_empty()),
            used: line.is_used,
            transferred: sent.is_some(),
            transfer: sent.map(PassTransferBody::new),
            code_available_at: None,
            return_refusal: refusal.map(|code| code.as_str().to_owned()),
            pass_id,
            showtime_id,
            order_id,
            code,
            seat,
            area,
            holder,
            generation,
            state,
            line_state,
        }
    }
}

/// The state of a pass within its order. `refundedButKept` is valid for entry.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum LineState {
    Unpaid,
    Valid,
    RefundedButKept,
    Void,
}

/// The transfer of a pass to another person.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PassTransferBody {
    /// The recipient's address.
    pub email: String,
    /// Whether the recipient has accepted. Until then you can take the pass back.
    pub accepted: bool,
    pub sent_at: Time,
}

impl PassTransferBody {
    fn new(transfer: &PassTransfer) -> Self {
        let accepted = transfer.state == PassTransferState::Accepted;
        Self { email: transfer.email.clone(), accepted, sent_at: Time(transfer.sent_at) }
    }
}

/// The person to whom the buyer sends a pass.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PassTransferInput {
    /// The recipient's address.
    pub email: String,
}

/// Identifies the recipient of a pass.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PassTokenInput {
    /// The last path segment of the link in the recipient's email: `/passes/{pass}/{token}`.
    pub token: String,
}

/// The person to whom a recipient passes a pass on.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PassForwardInput {
    /// The token with which the sender accepted the pass.
    pub token: String,
    /// The next recipient's address.
    pub email: String,
}

/// The passes that a buyer returns.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ReturnInput {
    /// 1 to 1,000 passes of the order.
    #[schema(min_items = 1, max_items = 1_000)]
    pub pass_ids: Vec<String>,
}

/// The refund that a return would cause.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ReturnQuoteBody {
    pub amount: MoneyBody,
    /// The payment provider, or the organiser if the refund must be paid manually.
    pub paid_back_by: Payer,
}

impl ReturnQuoteBody {
    pub fn new(amount: Money, paid_back_by: Payer) -> Self {
        Self { amount: amount.into(), paid_back_by }
    }
}

/// The passes that staff refund.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PassRefundInput {
    /// 1 to 1,000 passes of the order.
    #[schema(min_items = 1, max_items = 1_000)]
    pub pass_ids: Vec<String>,
    /// The reason for the refund, for accounting. May be empty.
    #[schema(max_length = 200)]
    pub reason: String,
}

/// The conditions on which buyers may return passes.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ReturnTermsBody {
    /// The deadline, or `null` if returns are not allowed.
    pub until: Option<Time>,
    /// Whether somebody must be on the waitlist for the pass's category.
    pub only_with_waitlist: bool,
}

impl From<Option<ReturnTerms>> for ReturnTermsBody {
    fn from(terms: Option<ReturnTerms>) -> Self {
        Self {
            until: terms.map(|it| Time(it.until)),
            only_with_waitlist: terms.is_some_and(|it| it.only_with_waitlist),
        }
    }
}

/// A change to the return terms. Absent fields keep their values.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ReturnTermsPatch {
    /// The deadline, in the future and no later than the start of the showtime. `null` forbids returns.
    #[serde(default, deserialize_with = "clearable")]
    #[schema(value_type = Option<Time>)]
    pub until: Option<Option<Time>>,
    /// Whether somebody must be on the waitlist for the pass's category.
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false)]
    pub only_with_waitlist: Option<bool>,
}
