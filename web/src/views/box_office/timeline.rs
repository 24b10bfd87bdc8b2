//! Merges an order's history, notes, counter entries and audit log entries into one timeline.

use crate::views::{AuditEntryRow, CashUpRow, Moment, OrderHistoryEvent, OrderNoteView, OrganiserOrder};
use serde::Serialize;

/// How far apart a change and its audit log entry may be, since different groups record them.
const MATCH_MILLIS_MAX: u64 = 10_000;

/// A fact, a note or a counter entry with the audit log entry of the action that caused it, or an audit log entry alone.
#[derive(Default, Serialize)]
pub(super) struct TimelineEntry<'a> {
    fact: Option<&'a OrderHistoryEvent>,
    note: Option<&'a OrderNoteView>,
    counter: Option<&'a CashUpRow>,
    audit: Option<&'a AuditEntryRow>,
    at: Option<&'a Moment>,
}

impl TimelineEntry<'_> {
    /// The audit log action that causes this change.
    fn action(&self) -> Option<&'static str> {
        if let Some(entry) = self.counter {
            return Some(if entry.kind == "sale" { entry.method } else { entry.kind });
        }
        match (self.fact, self.note.map(|note| note.what.as_str())) {
            (Some(OrderHistoryEvent::Paid { .. }), _) => Some("transfer"),
            (Some(OrderHistoryEvent::Canceled), _) => Some("cancel-order"),
            (Some(OrderHistoryEvent::WentBack { .. }), _) | (_, Some("refunded")) => Some("refund"),
            (_, Some("readdressed" | "renamed" | "named")) => Some("readdress"),
            (_, Some("resent")) => Some("resend"),
            (_, Some("resent-bank-details")) => Some("resend-bank-details"),
            _ => None,
        }
    }
}

/// The timeline of an order, oldest first.
pub(super) fn entries(order: &OrganiserOrder) -> Vec<TimelineEntry<'_>> {
    let mut timeline = Vec::new();
    for (entry, position) in order.history.iter().zip(1_u64..) {
        timeline.push(TimelineEntry { fact: Some(&entry.what), at: entry.at.as_ref(), ..TimelineEntry::default() });
        for note in order.notes.iter().filter(|note| note.after == position) {
            timeline.push(TimelineEntry { note: Some(note), at: Some(&note.at), ..TimelineEntry::default() });
        }
    }
    for counter in &order.sale.entries {
        let is_order = |entry: &&mut TimelineEntry<'_>| matches!(entry.fact, Some(OrderHistoryEvent::Ordered { .. }));
        match timeline.iter_mut().find(is_order).filter(|_| counter.kind == "sale") {
            Some(placed) => placed.counter = Some(counter),
            None => {
                let entry = TimelineEntry { counter: Some(counter), at: Some(&counter.at), ..TimelineEntry::default() };
                insert_by_time(&mut timeline, entry, &counter.at);
            }
        }
    }

    let mut audits: Vec<(&AuditEntryRow, bool)> = order.audit_entries.iter().map(|audit| (audit, false)).collect();
    for entry in &mut timeline {
        let action = entry.action();
        let at = entry.at;
        let is_note = entry.note.is_some();
        let distance = |audit: &AuditEntryRow| at.map_or(0, |at| at.millis.abs_diff(audit.at.millis));
        // One action can cause several notes, so notes may share an audit log entry.
        let nearest = audits
            .iter_mut()
            .filter(|it| action == Some(it.0.action.as_str()) && distance(it.0) <= MATCH_MILLIS_MAX)
            .filter(|it| is_note || !it.1)
            .min_by_key(|it| (distance(it.0), it.1));
        if let Some(nearest) = nearest {
            nearest.1 = true;
            let audit = nearest.0;
            entry.audit = Some(audit);
            entry.at = at.or(Some(&audit.at));
        }
    }
    for (audit, _) in audits.into_iter().filter(|(_, is_matched)| !is_matched) {
        let entry = TimelineEntry { audit: Some(audit), at: Some(&audit.at), ..TimelineEntry::default() };
        insert_by_time(&mut timeline, entry, &audit.at);
    }
    timeline
}

fn insert_by_time<'a>(timeline: &mut Vec<TimelineEntry<'a>>, entry: TimelineEntry<'a>, time: &Moment) {
    let earlier = timeline.iter().rposition(|entry| entry.at.is_some_and(|at| at.millis <= time.millis));
    timeline.insert(earlier.map_or(timeline.len(), |position| position + 1), entry);
}
