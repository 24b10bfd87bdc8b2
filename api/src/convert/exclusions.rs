//! Conversions for [`bodies::exclusions`](crate::bodies::exclusions).

use crate::bodies::exclusions::{ExclusionBody, ExclusionNoticeBody, ExclusionPreviewBody};
use vestibule_engine::{ExclusionImpact, ExclusionNotice, ExclusionView, TicketId};

impl ExclusionPreviewBody {
    pub fn new(impact: ExclusionImpact, cutoff: Option<String>, unmatched: Vec<String>) -> Self {
        Self {
            cutoff,
            people: impact.people,
            already_excluded: impact.already_excluded,
            unmatched,
            places: impact.places,
            unpaid_orders: impact.unpaid_orders,
            orders: impact.orders,
            tickets: impact.tickets,
            transferred_tickets: impact.transferred_tickets,
            used_tickets: impact.used_tickets,
            amounts: impact.amounts.into_iter().map(Into::into).collect(),
        }
    }
}

impl From<ExclusionView> for ExclusionBody {
    fn from(view: ExclusionView) -> Self {
        Self {
            number: view.number.0.into(),
            created_at: view.at.into(),
            signals: view.signals.into_iter().map(Into::into).collect(),
            reason: (!view.is_erased).then_some(view.reason),
            contact: (!view.is_erased).then_some(view.contact),
            refund_at: view.refund_at.into(),
            stage: view.stage.into(),
            undone_at: view.undone_at.map(Into::into),
            selected: view.selected,
            people: view.counts.people,
            places: view.counts.places,
            refunded_orders: view.counts.refunded_orders,
            refunded_tickets: view.counts.refunded_tickets,
            readmitted: view.counts.readmitted,
        }
    }
}

impl From<ExclusionNotice> for ExclusionNoticeBody {
    fn from(notice: ExclusionNotice) -> Self {
        let exclusion = notice.exclusion;
        Self {
            exclusion: exclusion.number.0.into(),
            excluded_at: exclusion.at.into(),
            reason: exclusion.reason,
            contact: exclusion.contact,
            refund_at: exclusion.refund_at.into(),
            readmitted_at: notice.readmitted_at.map(Into::into),
            reference: notice.ticket.and_then(TicketId::reference),
        }
    }
}
