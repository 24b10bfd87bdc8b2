//! The business logic, shared by the JSON API and the pages.
//!
//! A handler parses a request, calls a service with typed input and the [`Caller`](crate::tokens::Caller), and renders
//! the result or the [`ServiceError`](crate::common::error::ServiceError). Services check permissions, choose the group
//! to query and decide what is cached. They do not depend on HTTP: handlers issue tokens and cookies.
//!
//! Each service may call only those listed before it. `tests/layers.rs` enforces the order.
//!
//! ```text
#![doc = include_str!("layers.txt")]
//! ```

mod accounts;
mod back_office;
mod bank_transfers;
mod catalogue;
mod check_in;
mod checkout;
mod context;
mod counter;
mod inventory;
mod jobs;
mod notifications;
mod operations;
mod organisations;
mod passes;
mod payments;
mod pricing;
mod queue;
mod readiness;
mod receipts;
mod review;
mod rooms;
mod sales;
mod sessions;
mod state;

pub(crate) use accounts::address_records::PersonalRecords;
pub(crate) use accounts::privacy::{format_tombstone, parse_tombstones};
pub(crate) use accounts::second_factors::{Assertion, Attestation, SecondFactorId};
pub(crate) use back_office::box_office::{BuyerChange, OrderSearch, parse_order_id};
pub(crate) use back_office::cash_up::{Adjustments, CashUp, ClerkNames};
pub(crate) use back_office::debts::debt_totals;
pub(crate) use back_office::demand_report::{COMPARED_MAX, DemandReport};
pub(crate) use back_office::last_names::last_name;
pub(crate) use back_office::ledger::{
    Ledger, LedgerSelection, PayoutMatch, PayoutReconciliation, ledger_line_kind, ledger_line_method,
    ledger_line_reference,
};
pub(crate) use back_office::order_list::{OrderList, OrderListFilter, OrderSort};
pub(crate) use back_office::revenue_report::{RevenueReport, RevenueTotals};
pub(crate) use back_office::sales_report::{
    ShowtimeBreakdown, ShowtimeGuestList, count_ticket_types, named_blocks, quantity, wheelchair_spaces,
};
pub(crate) use back_office::totals::Amounts;
pub(crate) use bank_transfers::bank_statements::{MatchedStatement, StatementFile};
pub(crate) use bank_transfers::credit_store::Credit;
pub(crate) use bank_transfers::line_bookings::{SHARES_MAX, line_key, split_id};
pub(crate) use bank_transfers::line_reversals::Reversals;
pub(crate) use bank_transfers::payer_memo::{payer_ibans, payer_memo};
pub(crate) use bank_transfers::statement_mapping::{mapping_parameters, parse_mapping};
pub(crate) use bank_transfers::statement_matching::{
    DebitStatus, ReviewReason, StatementDebit, StatementLine, StatementLineStatus, outstanding_amount,
};
pub(crate) use bank_transfers::transfers::{BankTransferDetails, ManualTransaction, OrderPaymentStatus};
pub(crate) use bank_transfers::unmatched_credits::{CreditList, CreditSelection};
pub(crate) use catalogue::events::EventChange;
pub(crate) use catalogue::listed_prices::ListedPrices;
pub(crate) use catalogue::profiles::{
    ACCOUNTING_FIELDS, BANK_ACCOUNT_FIELDS, BEHIND_STAGE_FIELD, EVENT_PROFILE_FIELDS, PICTURE_FIELD, ProfileFieldKind,
    ProfilePatch, SELLER_PROFILE_FIELDS, VENUE_PROFILE_FIELDS, VenueChange,
};
pub(crate) use catalogue::venues::{NewVenue, VenueFile, decode_body_text, parse_venue_file};
pub(crate) use check_in::arrivals::OfflineConflict;
pub(crate) use check_in::pass_places::PassPlace;
pub(crate) use check_in::scanners::{Pairing, Scanner};
pub(crate) use check_in::scans::ScanDecision;
pub(crate) use check_in::search::FoundPass;
pub(crate) use checkout::holds::{
    BasketRequest, HoldWithShowtime, SeatOfferReason, SeatPreferences, SeatSearchOutcome, to_best_seats,
};
pub(crate) use checkout::order_documents::OrderDocumentKind;
pub(crate) use checkout::pass_keys::OrderPasses;
pub(crate) use checkout::place_order::NewOrder;
pub(crate) use context::buyer_state_cache::BuyerState;
pub(crate) use context::jobs::{RoundPlan, TourPlan};
pub(crate) use context::order_prices::current_lines;
pub(crate) use context::orders::OrderWithShowtime;
pub(crate) use context::waitlist_entries::EntryWithShowtime;
pub(crate) use context::write_result::WriteResult;
pub(crate) use counter::exchanges::ExchangeRequest;
pub(crate) use counter::holds::CounterHoldChange;
pub(crate) use counter::sales::CounterSale;
pub(crate) use inventory::areas::StandingAreaStatus;
pub(crate) use inventory::blocked_seats::BlocksChanged;
pub(crate) use inventory::channels::{Channel, IssuedChannelCode};
pub(crate) use inventory::seat_notation::{
    find as find_seats, format_places, format_seats, parse_new_numbers, parse_seats, summarise_seats,
};
pub(crate) use inventory::seat_request::{SeatRequest, seat_ids};
pub(crate) use inventory::ticket_choices::ticket_types_by_line;
pub(crate) use notifications::dead_letters::{DeadLetterLane, DeadLetterLaneId, DeadLetters};
pub(crate) use notifications::emails::{Bounce, validate_email_template};
pub(crate) use notifications::entrants::entrant_message;
pub(crate) use notifications::webhooks::{EndpointChange, WebhookLogEntry};
pub(crate) use operations::admin_client::ClusterOverview;
pub(crate) use operations::cluster_admin::MoveOptions;
pub(crate) use operations::health::monitor_clock_skew;
pub(crate) use organisations::administration::OrganisationRow;
pub(crate) use organisations::api_keys::ApiKeyParams;
pub use organisations::team::InvitationKey;
pub(crate) use organisations::team::{Membership, VerifiedInvitation};
pub(crate) use passes::access::PassAccess;
pub(crate) use passes::returns::{ReturnQuote, parse_pass_ids};
pub(crate) use payments::card_payments::CardPaymentResult;
pub(crate) use payments::hosted_payments::{HostedPayment, PROVIDER_WEBHOOK_PATH, PaymentStage, return_path};
pub(crate) use payments::provider_comparison::compare_with_providers;
pub use payments::provider_comparison::{ReconcileAction, ReconciledItem, Reconciliation};
pub(crate) use payments::refund_routing::{NextRefundStatus, counter_payout_max, is_staff_entry, is_staff_method};
pub(crate) use payments::refunds::{RefundPreview, RefundSelection, refundable_amount};
pub(crate) use pricing::ticket_type_spec::TicketTypeSpec;
pub(crate) use queue::admission::QueueJoinResult;
pub(crate) use queue::beacons::run_beacon_delivery;
pub(crate) use queue::buyer_stage::{BuyerStage, is_in_queue};
pub(crate) use queue::draw::DrawInclusionProof;
pub(crate) use queue::entry_gate::{GateProofs, invitation_code_id};
pub(crate) use queue::queue_contacts::ContactMethods;
pub(crate) use queue::waitlist::{WaitlistRequest, offer_len_max};
pub(crate) use queue::waitlist_settings::WaitlistOverview;
pub(crate) use readiness::warning::{Risk, Warning};
pub(crate) use receipts::journal::{ReceiptJournal, rate_text, tax_columns};
pub(crate) use receipts::tax_settings::TaxSettings;
pub(crate) use review::entrants::{Entrant, EntrantPage};
pub(crate) use review::exclusions::{ExclusionRequest, Selection};
pub(crate) use review::filter::{format_signal, parse_signal_filter, parse_signal_kind};
pub(crate) use review::group_counts::SignalGroup;
pub(crate) use review::people::{Person, PersonPage, UnreadableEntries};
pub(crate) use review::previews::ExclusionPreview;
pub(crate) use rooms::room::Room;
pub(crate) use sales::ballots::BALLOT_TURN_DEFAULT;
pub(crate) use sales::dedicated_group::{DedicatedGroupStatus, DedicatedPlacement};
pub(crate) use sales::defaults::{
    SUGGESTED_PREQUEUE_LEAD, default_hold_total, default_sale, has_time_for_transfers, suggested_sale,
};
pub(crate) use sales::draft_outline::{Outline, PublishBlocker, WeeklyRule};
pub(crate) use sales::drafts::{Draft, DraftChange, PublishOptions};
pub(crate) use sales::expected_demand::ExpectedDemand;
pub(crate) use sales::overlap::OverlapResolution;
pub(crate) use sales::phases::price_changes;
pub(crate) use sales::precondition::Precondition;
pub(crate) use sales::provisioning::NewShowtime;
pub(crate) use sales::queue_control::QueueControl;
pub(crate) use sales::relocation::{RelocationBlocker, is_unused};
pub(crate) use sales::reschedule::{RescheduleRequest, resets_check_ins_by_default};
pub(crate) use sales::sale_settings::SaleChange;
pub(crate) use sales::timetable::{Misfit, Slot};
pub(crate) use sales::timetable_preview::{Edit, InheritedTerms, Preview};
pub(crate) use sales::tour_publication::TourChoice;
pub(crate) use sales::transfer_deadlines::default_transfer_terms;

pub(crate) use back_office::cash_up::entry_kind;
pub(crate) use back_office::sales_report::ticket_types_text;
pub(crate) use context::calendar::{Performance, Period};
pub(crate) use context::tax_terms::OrganisationTax;
pub(crate) use inventory::corrections::{Correction, SEAT_MARKS};
pub(crate) use payments::daily_reconciliation::run_daily_checks;
pub(crate) use payments::outflows::{
    COUNTER_LIMIT_FIELD, REDUCTION_LIMIT_FIELD, handed_over, rounded_for_cash, rounded_for_cash_after,
};
pub(crate) use queue::access_codes::{NewCodes, check_shared_code};
pub(crate) use queue::code_list::{CodeList, CodeListError, parse_code_list};
pub(crate) use queue::entry_gate::invitation_code_ids;
pub(crate) use sales::batches::Completion;
pub(crate) use sales::differences::{Fact, Facts};
pub(crate) use sales::other_dates::{CopyRequest, CopyResult, DifferingSetting, PREVIEWED_MAX, Targets};
pub(crate) use sales::versions::SaleSnapshot;
pub(crate) use sessions::api_key_auth::KeyId;
pub(crate) use sessions::authentication::SignedIn;
pub(crate) use sessions::login::{IssuedSession, SignInContext};
pub(crate) use state::AppState;
