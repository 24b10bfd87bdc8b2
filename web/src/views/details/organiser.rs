//! Optional data for the organiser pages, with one struct per page.

use super::{
    DedicatedGroupView, GuestMarks, HeldSeats, OrderNoteView, OrderSelection, Outstanding, RevenueTables, SeatQuestion,
    SeatsUndo, StatementDetails,
};
use crate::views::{AuditEntryRow, Forms, Moment, Money, OrderFinances, ShowtimeListRow};
use serde::Serialize;
use std::collections::BTreeMap;

/// Optional data for the organiser pages. Each page reads only its own field.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct OrganiserDetails {
    /// For the live sale console.
    pub console: ConsoleDetails,
    /// For the sale settings page.
    pub terms: TermsDetails,
    /// For the blocked seats page.
    pub blocked_seats: BlockedSeatsDetails,
    /// For the order list.
    pub order_list: OrderListDetails,
    /// For the organiser's view of one order.
    pub order: OrderDetails,
    /// For an exchange at the box office: like [`OrderCorrections::cash_before`].
    pub exchange_cash_before: i64,
    /// For each row of a refund confirmation, the tickets that are on their way to somebody else.
    pub refund_transfers: Option<crate::views::SerialisedView>,
    /// For the bank statement page.
    pub statement: StatementDetails,
    /// For the audit log.
    pub audit_log: super::AuditLogDetails,
    /// For the messages page: the number of recipients of each sent message, newest first, where it is known.
    pub message_recipients: Vec<Option<u64>>,
    /// For the guest list.
    pub guest_list: GuestListDetails,
    /// For the sales report.
    pub report: ReportDetails,
    /// For the finance page.
    pub finance: FinanceDetails,
    /// For the statistics pages.
    pub statistics: StatisticsDetails,
    /// For the new sale wizard.
    pub planner: PlannerDetails,
    /// For the page that reschedules or reprices a showtime.
    pub change: ChangeDetails,
    /// For the scanner.
    pub scanner: super::ScannerDetails,
    /// For the page that confirms an erasure.
    pub erasure: super::ErasureDetails,
    /// For the form that corrects a venue's seating plan.
    pub plan_correction: super::PlanCorrectionDetails,
}

/// A change of a showtime that awaits confirmation.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ChangeDetails {
    /// The new start.
    pub new_start: Option<Moment>,
    /// Whether admitting everybody again is preselected. `None` if the form does not offer it.
    pub resets_check_ins: Option<bool>,
    /// The name of each price band that changes, with its old and its new price.
    pub new_prices: Vec<(String, Money, Money)>,
    /// The submitted fields, which the confirmation sends again.
    pub fields: Vec<(String, String)>,
    /// The id and number of each order that gets no email about the cancellation.
    pub unreachable: Vec<(String, String)>,
    /// What staff must pay out after the cancellation, by payment method.
    pub payouts: Vec<(&'static str, Money)>,
}

/// Optional data for the live sale console.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ConsoleDetails {
    /// For a tour's round: the figures of each date.
    pub tour_dates: Option<crate::views::SerialisedView>,
    /// For a ballot: its entries and invitations.
    pub ballot: Option<crate::views::SerialisedView>,
    /// Whether the value for an overdue draw was not the announced one.
    pub is_beacon_rejected: bool,
    /// Whether the event was published without the picture that was uploaded with it.
    pub is_picture_lost: bool,
    /// The unsaved input of the two admission limit fields.
    pub admission_input: Option<[String; 2]>,
    /// The id of the showtime that has replaced this one.
    pub successor: Option<String>,
    /// The provider's limit on payments per minute.
    /// No page shows it: the readiness check does.
    pub payments_max: Option<u32>,
    /// Whether the queue calls people faster than their "your turn" messages can be sent.
    pub are_turn_messages_late: bool,
    /// Whether the submitted message to the queue was refused.
    pub is_message_rejected: bool,
}

/// Optional data for the sale settings page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct TermsDetails {
    /// Whether the per-buyer limit also applies per email address.
    pub has_email_limit: bool,
    /// The number of the event's other upcoming showtimes.
    pub other_dates: u64,
    /// Whether the limits also apply to the event's other showtimes.
    pub is_for_all_dates: bool,
    /// The showtimes whose limits could not be changed.
    pub failed_dates: Vec<Moment>,
    /// The bank transfer form, and whether the organisation has a bank account.
    pub transfers: Option<(Forms, bool)>,
    /// The returns form: `returns-until`, `returns-waitlist`, and `allowed` if returns are allowed.
    pub returns: Option<Forms>,
    /// Whether the sale has a dedicated Raft group.
    pub dedicated_group: Option<DedicatedGroupView>,
    /// Whether the sale just moved to a dedicated group.
    pub has_moved: bool,
}

/// Optional data for the blocked seats page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct BlockedSeatsDetails {
    /// The blocks that were just released, for undo.
    pub undo: Vec<SeatsUndo>,
    /// Identifies blocks whose seats were sold for a showtime that this one replaced. Maps the block's first seat to
    /// that showtime's id.
    pub sold_in: BTreeMap<String, String>,
    /// Submitted seats that are already blocked for another reason.
    pub overlaps: Vec<SeatsUndo>,
    /// The channel of the displayed access code.
    pub code_channel: String,
    /// Whether seats were submitted without a name.
    pub lacks_name: bool,
    /// Whether that form also requested an access code.
    pub wants_code: bool,
    /// Whether a standing area was just changed.
    pub is_area_resized: bool,
    /// A rejected area form: the area's name and the two submitted values.
    pub rejected_area: Option<[String; 3]>,
    /// Whether the area form was rejected because of a concurrent edit.
    pub has_area_conflict: bool,
}

/// Optional data for the order list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OrderListDetails {
    /// The selected orders.
    pub selection: OrderSelection,
    /// The count, and the filters and columns that the view lacks.
    pub summary: OrderListSummary,
}

/// The size of an order list, with its further filters and columns.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OrderListSummary {
    /// The number of orders on all pages.
    pub count: u64,
    /// Whether older orders may match, but are neither counted nor listed.
    pub is_cut: bool,
    /// The first day, as typed.
    pub from: String,
    /// The last day, as typed.
    pub to: String,
    /// Whether a day cannot be read, or the first is after the last.
    pub is_range_invalid: bool,
    /// `oldest`, `highest` or `lowest`. Any other value means the newest first.
    pub sort: String,
    /// The organisation's time zone.
    pub zone: String,
    /// The URL of the list's first page.
    pub path: String,
    /// Order numbers by order id.
    pub numbers: BTreeMap<String, String>,
    /// Payment methods by order id.
    pub methods: BTreeMap<String, String>,
}

/// Optional data for the organiser's view of one order.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OrderDetails {
    /// The order's audit log entries.
    pub audit_entries: Vec<AuditEntryRow>,
    /// The changes made by organisers.
    pub notes: Vec<OrderNoteView>,
    /// The order's ticket types, promo code and entries at the counter.
    pub sale: super::OrderSaleDetails,
    /// The mail server's response, if the last email bounced.
    pub bounce: Option<String>,
    /// Whether the order has a ticket that the box office can exchange.
    pub can_exchange: bool,
    /// Whether the order is a counter sale that can still be voided.
    pub can_void: bool,
    /// Whether the cluster is still too old to replace the tickets when the address changes.
    pub keeps_readdressed_tickets: bool,
    /// Whether the tickets were just sent again.
    pub is_resent: bool,
    /// Whether a new email address was refused because it has too many tickets.
    pub is_over_email_limit: bool,
    /// Whether a refund was skipped because of an earlier one.
    pub is_refunded_before: bool,
    /// The order's transactions and balances.
    pub finances: Option<OrderFinances>,
    /// The IBANs that the order's transfers came from.
    pub payer_ibans: Vec<String>,
    /// While the order awaits a transfer: the account's `accountHolder`, `iban` and `bic`, with their values.
    pub payee: Vec<(&'static str, String)>,
    /// The order's further debts, and the actions that correct its transactions.
    pub corrections: OrderCorrections,
    /// The seller's legal name, address and tax number, for the pro forma invoice.
    pub seller: Vec<String>,
    /// The order's places, in ranges.
    pub places: Vec<String>,
    /// The quantity, type, unit price and amount of equal tickets.
    pub price_groups: Vec<(usize, String, Money, Money)>,
    /// The marketing consent that the buyer gave.
    pub consent: Option<MarketingConsent>,
}

/// What staff need to correct an order's transactions.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OrderCorrections {
    /// The amounts owed in other currencies than that of [`OrderFinances::owes`].
    pub other_debts: Vec<crate::views::Money>,
    /// For each of [`OrderFinances::rows`], its id if staff can reverse it.
    pub reversible: Vec<Option<String>>,
    /// If the provider's last refund failed: its reason, which may be empty.
    pub failure: Option<String>,
    /// Whether a provider knows any of the transactions.
    pub has_provider: bool,
    /// The outstanding amount, the shortfall, and what was written off.
    pub balance: Option<[Money; 3]>,
    /// The cash that the order has brought in so far, in minor units, from which further cash is rounded.
    pub cash_before: i64,
}

/// Optional data for the guest list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct GuestListDetails {
    /// The highlighted last name and the number of wheelchair spaces for each row.
    pub marks: Vec<GuestMarks>,
    /// For each row, the number of tickets that the buyer has sent to other people.
    pub sent: Vec<u64>,
    /// For each row, the number of tickets of each type other than the full price.
    pub ticket_types: Vec<Vec<(String, u64)>>,
    /// Seats blocked for a named person or group.
    pub blocks: Vec<HeldSeats>,
    /// The ids of the showtimes that this one replaced. Their tickets are valid for this showtime.
    pub replaced_showtimes: Vec<String>,
}

/// Optional data for the sales report.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ReportDetails {
    /// Revenue and refunds.
    pub revenue: Option<RevenueTables>,
    /// Sales by ticket type, promo code, outlet and tax rate.
    pub breakdown: super::BreakdownTables,
    /// The outstanding amounts of each row in `revenue`, keyed by the name of its field there.
    pub outstanding: BTreeMap<&'static str, Vec<Outstanding>>,
}

/// Optional data for the finance page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct FinanceDetails {
    /// The receipts in the ledger's date range, if there are any.
    pub receipts: Option<Box<super::ReceiptJournalView>>,
    /// The sums of all debts, for each currency.
    pub outstanding: Vec<Outstanding>,
    /// Whether a restore has paused refunds.
    pub are_refunds_paused: bool,
    /// The payments that no order has a record of.
    pub unmatched_payments: Vec<UnmatchedPaymentRow>,
    /// The id and number of each order with a shortfall, and the amounts owed and written off.
    pub shortfalls: Vec<((String, String), [Money; 2])>,
}

/// A payment that no order has a record of.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct UnmatchedPaymentRow {
    /// The id that resolves it.
    pub id: String,
    /// The number of the order that it paid for.
    pub order_number: String,
    /// The provider's id.
    pub reference: String,
    /// When it began.
    pub at: Moment,
    /// The amount.
    pub amount: Money,
}

/// Optional data for the statistics pages.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct StatisticsDetails {
    /// The ids of the event's showtimes, for comparison.
    pub dates: Vec<String>,
    /// The outstanding amounts of the compared showtimes, by id.
    pub outstanding: BTreeMap<String, Outstanding>,
    /// Whether the visitor is paging through the performances that can be compared.
    pub is_choosing: bool,
}

/// Optional data for the new sale wizard.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PlannerDetails {
    /// Venue step: the form field for standing capacity.
    pub standing_capacity: String,
    /// Venue step: the questions to answer before a file is imported.
    pub questions: Vec<SeatQuestion>,
    /// Venue step: the uploaded file, encoded by the gateway. The form sends it back unchanged.
    pub encoded_file: String,
    /// Whether the sale should get a dedicated group.
    pub wants_dedicated_group: bool,
    /// Review step: whether the planned opening has passed, so that the sale would open at once.
    pub opens_late: bool,
    /// Whether the first buyers get their positions by a draw.
    pub has_draw: bool,
    /// Overlapping showtimes at the venue. The organiser chooses which still take place.
    pub overlaps: Vec<ShowtimeListRow>,
    /// The ids of overlapping showtimes that use another seating plan and cannot be replaced.
    pub other_plans: Vec<String>,
    /// The organiser's choice for each overlapping showtime, keyed by showtime id: `replace` or `beside` (keep both).
    pub overlap_answers: BTreeMap<String, String>,
    /// For a copied showtime: whether it inherits the original's blocked seats.
    pub inherits_blocks: Option<bool>,
    /// Prices step: the ticket types, followed by empty rows.
    pub ticket_types: Vec<super::PlannedTypeRow>,
    /// Prices step: the quota and the end of each row of `ticket_types`.
    pub type_limits: Option<crate::views::SerialisedView>,
    /// Review step: whether the draft creates its event, which then needs a picture.
    pub asks_picture: bool,
    /// Review step: why the picture was rejected.
    pub picture_error: Option<&'static str>,
    /// Venue step: the labels of the seating plan.
    pub labels: super::PlanLabels,
    /// Venue step: when venues with the same name were created, by venue id.
    pub venue_dates: BTreeMap<String, Moment>,
    /// Review step: whether the organisation has a bank account, so that it can offer bank transfers.
    pub has_bank_account: bool,
    /// The submitted values of the fields that the steps' released view models lack, by field name.
    pub submitted: BTreeMap<String, String>,
    /// Review step: whether the cluster can sell in rounds.
    pub has_rounds: bool,
    /// Review step: the id of the event's tour that the dates can join.
    pub joinable_tour: Option<String>,
    /// Whether the draft is a copy of a tour's date, and so has no queue of its own.
    pub adds_tour_date: bool,
    /// What a copy takes over from its original.
    pub inherited: Option<crate::views::SerialisedView>,
    /// What the draft would take over from each overlapping showtime by replacing it.
    pub replacements: BTreeMap<String, crate::views::SerialisedView>,
}

/// A buyer's marketing consent.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct MarketingConsent {
    /// When it was given.
    pub given_at: Moment,
    /// The text to which the buyer agreed.
    pub text: String,
}
