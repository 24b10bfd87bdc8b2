//! Conversions for [`bodies::invitation_codes`](crate::bodies::invitation_codes).

use crate::bodies::invitation_codes::{InvitationCodeUseBody, SharedCodeBody};
use crate::ids::InvitationCodeId;
use vestibule_engine::{AccessCodeView, SharedCodeView};

impl InvitationCodeUseBody {
    pub fn new(code_id: InvitationCodeId, view: &AccessCodeView) -> Self {
        Self {
            code_id,
            state: code_state(view).to_owned(),
            ticket_id: view.ticket.as_ref().map(|it| it.id().into()),
            position: view.ticket.as_ref().and_then(|it| it.place),
            has_hold: view.has_hold,
            is_on_waitlist: view.is_on_waitlist,
            order_ids: view.orders.iter().map(Into::into).collect(),
        }
    }
}

/// A code's state, as named in the API and in translation keys.
pub fn code_state(view: &AccessCodeView) -> &'static str {
    if view.is_in_use() {
        "inUse"
    } else if view.is_entered {
        "entered"
    } else {
        "unused"
    }
}

impl From<SharedCodeView> for SharedCodeBody {
    fn from(view: SharedCodeView) -> Self {
        let max_orders = view.code.as_ref().and_then(|it| it.orders_max);
        Self { code: view.code.map(|it| it.text), max_orders, orders: view.orders }
    }
}
