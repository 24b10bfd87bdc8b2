//! The attribute tables of showtimes and orders. Only permanent showtimes have a row.

use super::Shard;
use crate::storage::attributes::attributes;
use crate::{
    DocumentDetails, Invoice, LineId, OrderId, PaymentId, PostalAddress, PromoEffect, PromoLimits, ShowtimeId, TaxRate,
    Timestamp, UserId,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Whether the entry codes of a showtime's online orders are shown.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum CodeState {
    #[default]
    Shown,
    Withheld,
    /// They are shown, and the holders of the oldest `left` orders have yet to be told.
    Announcing {
        left: u64,
        step_at: Timestamp,
    },
}

attributes! {
    pub(super) struct ShowtimeAttributes {
        /// The latest job that made a change, by the kind of change.
        last_jobs: BTreeMap<u8, u64>,
        is_replaced: bool,
        /// The uses of each promo code in replaced sales.
        inherited_uses: BTreeMap<String, u32>,
        scan_resets: ScanResets,
        waitlist_notice: Option<WaitlistNotice>,
        promo_limits: BTreeMap<String, PromoLimits>,
        own_tax: Option<OwnTax>,
        documents: Option<DocumentDetails>,
        /// Oldest first.
        former_types: Vec<FormerType>,
        /// The time up to which a restore is complete, until an event has announced it.
        unannounced_restore: Option<Timestamp>,
        /// Unlike an ordinary pause, this also stops admitted buyers and the waitlist, and outlasts the sale's opening.
        is_paused_by_restore: bool,
        /// Whether staff want that pause too, so that the operator does not end it with the others.
        is_also_paused_by_staff: bool,
        options: crate::ShowtimeOptions,
        /// The guests who have not checked out, by the end of the entry window in which they came.
        inside_by_window: BTreeMap<Timestamp, u64>,
        /// Seats that were removed from the plan while an order had them. They are blocked as soon as they are free.
        pending_removals: Vec<crate::SeatId>,
        /// Whether the sale had a waitlist when it was last closed.
        keeps_waitlist: bool,
        tier_choices: crate::TierChoices,
        inherited_quotas: Vec<crate::InheritedQuota>,
        /// The replaced sale under whose id the access codes are stored.
        code_owner: Option<crate::QueueId>,
        ended_days: EndedDays,
        /// The replacements that use this sale's access codes.
        code_sharers: std::collections::BTreeSet<crate::QueueId>,
        /// Only the owner of the access codes has this and the count of its orders.
        shared_code: Option<crate::SharedCode>,
        shared_code_orders: u32,
        counted_code: Option<CountedCode>,
        pass_terms: crate::PassTerms,
        codes: CodeState,
        /// See [`SettingsView::past_phases`](crate::SettingsView::past_phases).
        past_phases: Vec<crate::SalePhase>,
        /// The end that staff gave to each promo code. It no longer counts once the code has another.
        ended_promo_codes: BTreeMap<String, Timestamp>,
        /// See [`ShowtimeChange::FormerSales`](crate::ShowtimeChange::FormerSales). It includes their own former sales.
        former_sales: std::collections::BTreeSet<ShowtimeId>,
        waitlist_ranking: Option<WaitlistRanking>,
        /// Only a round has this.
        cap: Option<crate::RoundCap>,
        /// When the next batch of a cancelled showtime's baskets is released.
        baskets_due: Option<Timestamp>,
        /// The end that a ballot took from its last date. It no longer counts once staff have chosen another.
        default_end: Option<Timestamp>,
    }
}

attributes! {
    pub(super) struct OrderAttributes {
        /// The promo code as it was when the order was placed.
        promo_rule: Option<PromoRule>,
        /// The code's share of the discount, for lines from an exchange. The rest was waived.
        promo_shares: BTreeMap<LineId, i64>,
        /// How many former ticket types the showtime had when an exchange added a line.
        type_versions: BTreeMap<LineId, u32>,
        given_away: BTreeMap<PaymentId, i64>,
        refunds: Vec<RefundRecord>,
        /// Whether a reversal has set the total, which then need not be the price of the lines.
        has_adjusted_total: bool,
        /// See [`OrderAccount::returned`](crate::OrderAccount::returned).
        returned: i64,
        /// The money that an order with documents keeps from before its showtime had tax terms.
        undocumented: i64,
        buyer_address: Option<Box<PostalAddress>>,
        former_invoices: Vec<FormerInvoice>,
        /// The booking time of each document that counts earlier than its issue, by the document's index.
        booked_at: BTreeMap<u32, Timestamp>,
        retained: BTreeMap<PaymentId, i64>,
        /// Its share of the showtime's used quotas.
        quota_used: BTreeMap<crate::TicketTypeId, u32>,
        consent: Option<Consent>,
        cancelled_places: Option<crate::Places>,
        /// The latest refunds without an idempotency key, oldest first.
        recent_refunds: Vec<RecentRefund>,
        shared_code_use: Option<SharedCodeUse>,
        write_offs: Vec<DatedAmount>,
        /// By the index of the counter entry.
        entry_details: BTreeMap<u32, crate::EntryDetails>,
        /// What the lines of an exchange would have cost without a waiver.
        unwaived_prices: BTreeMap<LineId, i64>,
    }
}

/// The shared code whose orders are counted. It outlasts the code's removal, so that entering it again keeps its count.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct CountedCode {
    pub(super) fingerprint: crate::Fingerprint,
    /// The counter of the shard's last order when the code was set. Orders up to it used an earlier code.
    pub(super) after_order: u64,
}

/// Whether an order that was placed with a shared access code counts against that code's limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum SharedCodeUse {
    Counted,
    GivenBack,
}

/// An amount in minor units, with its time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct DatedAmount {
    pub(super) at: Timestamp,
    pub(super) amount: i64,
}

/// How often the scans of a showtime were reset.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct ScanResets {
    pub(super) count: u32,
    pub(super) last_at: Timestamp,
}

/// The places that are withheld because their last entry day has ended.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct EndedDays {
    pub(super) categories: std::collections::BTreeSet<crate::CategoryId>,
    /// When the next category ends.
    pub(super) next_end: Option<Timestamp>,
    /// The part of each area's blocked places that staff did not block.
    pub(super) withheld: BTreeMap<crate::AreaId, u32>,
}

/// The next batch of a waitlist to inform.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct WaitlistNotice {
    pub(super) due_at: Timestamp,
    /// The buyer with whom the batch begins.
    pub(super) from: UserId,
}

/// The round whose places order the waitlist of a tour's date.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct WaitlistRanking {
    pub(super) round: crate::QueueId,
    /// The buyer with whom the next batch begins. `None` once all entries have their places.
    pub(super) next: Option<UserId>,
}

/// A showtime's exception from its organisation's tax terms.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct OwnTax {
    pub(super) rate: TaxRate,
    pub(super) exemption_note: String,
}

/// What a promo code gives.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct PromoRule {
    pub(super) effect: PromoEffect,
    pub(super) limits: PromoLimits,
}

/// One refund of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct RefundRecord {
    pub(super) amount: i64,
    /// The lines that it took back.
    pub(super) lines: Vec<LineId>,
}

/// A billing address that was corrected.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct FormerInvoice {
    /// The number of documents up to its credit note.
    pub(super) document_count: u32,
    pub(super) invoice: Option<Invoice>,
    pub(super) address: Option<PostalAddress>,
}

/// The name and condition that a ticket type had before a change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct FormerType {
    pub(super) id: crate::TicketTypeId,
    /// The counter of the last order before the change.
    pub(super) last_order: u64,
    pub(super) name: String,
    pub(super) condition: String,
}

/// A successful [`RefundOnce`](crate::RefundOnce). The command's reason may name a person, so only a fingerprint is stored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct RecentRefund {
    pub(super) fingerprint: crate::Fingerprint,
    pub(super) expires_at: Timestamp,
}

/// A buyer's marketing consent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Consent {
    pub(super) given_at: Timestamp,
    pub(super) text: String,
}

impl Shard {
    pub(super) fn attributes_of(&self, id: OrderId) -> Option<&OrderAttributes> {
        self.order_attributes.get(&[id.counter()])
    }

    pub(super) fn attributes_mut(&mut self, id: OrderId) -> &mut OrderAttributes {
        self.order_attributes.get_or_default([id.counter()])
    }

    pub(super) fn options_of(&self, id: ShowtimeId) -> Option<&crate::ShowtimeOptions> {
        self.attributes.get(&id).map(|it| &it.options)
    }

    pub(super) fn tier_choices_of(&self, id: ShowtimeId) -> crate::TierChoices {
        self.attributes.get(&id).map(|it| it.tier_choices.clone()).unwrap_or_default()
    }

    pub(super) fn is_replaced(&self, id: ShowtimeId) -> bool {
        self.attributes.get(&id).is_some_and(|it| it.is_replaced)
    }

    pub(super) fn audit_attributes(&self) -> Result<(), String> {
        if let Some([counter]) =
            self.order_attributes.keys().chain(self.shortfalls.keys()).find(|it| self.orders.get(it[0]).is_none())
        {
            return Err(format!("order {counter} has attributes and is missing"));
        }
        match self.attributes.keys().find(|id| self.permanent_showtime(**id).is_err()) {
            Some(id) => Err(format!("{id} has attributes and is missing")),
            None => Ok(()),
        }
    }
}
