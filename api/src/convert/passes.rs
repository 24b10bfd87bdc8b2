//! Passes, their transfers and their returns.

use crate::bodies::order_lines::{ReturnQuoteBody, ReturnTermsBody};
use crate::bodies::orders::Payer;
use crate::bodies::passes::{LineState, PassTransferBody};
use crate::time::Time;
use vestibule_engine::{Money, PassTransfer, PassTransferState, ReturnTerms};

impl From<vestibule_engine::LineState> for LineState {
    fn from(state: vestibule_engine::LineState) -> Self {
        match state {
            vestibule_engine::LineState::Unpaid => Self::Unpaid,
            vestibule_engine::LineState::Valid => Self::Valid,
            vestibule_engine::LineState::RefundedButKept => Self::RefundedButKept,
            vestibule_engine::LineState::Void => Self::Void,
        }
    }
}

impl From<PassTransfer> for PassTransferBody {
    fn from(transfer: PassTransfer) -> Self {
        let accepted = transfer.state == PassTransferState::Accepted;
        Self { email: transfer.email, accepted, sent_at: Time::from(transfer.sent_at) }
    }
}

impl ReturnQuoteBody {
    pub fn new(amount: Money, paid_back_by: Payer) -> Self {
        Self { amount: amount.into(), paid_back_by }
    }
}

impl From<Option<ReturnTerms>> for ReturnTermsBody {
    fn from(terms: Option<ReturnTerms>) -> Self {
        Self {
            until: terms.map(|it| Time::from(it.until)),
            only_with_waitlist: terms.is_some_and(|it| it.only_with_waitlist),
        }
    }
}
