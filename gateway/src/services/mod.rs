//! The use cases, shared by JSON calls and pages.
//!
//! A face reads a request, calls a method of [`Desk`] with typed input and the [`Caller`](crate::tokens::Caller), and writes the
//! value or the [`Fault`](crate::ground::fault::Fault) that it gets. The gateway's own rules stand here once: who may do it,
//! which group is asked, what is cached. Nothing here knows HTTP: tokens and cookies are made by the face that needs them.
//!
//! `state`: the desk itself, with its `standings`, `due_groups`, `provider_state`, `post_state`, `people_state` and `operators`. `done`: the result of a change.
//!
//! | For | Modules |
//! |---|---|
//! | buyers, in the order in which they meet them | `catalogue`, `line`, `contacts`, `draw`, `standing`, `channels`, `accessible`, `holds`, `checkout`, `addresses`, `payments`, `redirects`, `sandbox`, `transfers`, `orders`, `pass_keys`, `short_links`, `papers` |
//! | organisers who prepare a sale | `sign_in`, `venues`, `events`, `outline`, `drafts`, `overlap`, `crowd`, `selling`, `own_group` |
//! | organisers while it sells | `steering`, `settings`, `amend`, `about`, `kept_back`, `areas`, `seat_words`, `box_office`, `refunds`, `sales`, `last_names`, `movements`, `demand`, `statements`, `ledger`, `mails` and `webhooks` with their `post` |
//! | everybody who is somebody | `people` |
//! | operators | `cluster`, `reach`, `dead_letters` |
//! | nobody who waits | `notices`, calls to `providers`, `reconciler` with its `schedule`, `polling` and `paying_back`; `presence`, `beacons` |

mod profiles;
mod accessible_seats;
mod email_limit;
mod showtime_changes;
mod areas;
mod beacons;
mod box_office;
mod catalogue;
mod channels;
mod checkout;
mod cluster_admin;
mod queue_contacts;
mod expected_demand;
mod dead_letters;
mod demand_report;
mod write_result;
mod drafts;
mod draw;
mod due_groups;
mod events;
mod holds;
mod blocked_seats;
mod last_names;
mod ledger;
mod queue;
mod emails;
mod revenue_report;
mod provider_webhooks;
mod admin_client;
mod orders;
mod draft_outline;
mod overlap;
mod dedicated_group;
mod order_documents;
mod pass_keys;
mod refund_processing;
mod payments;
pub(crate) mod identity;
mod identity_state;
mod payment_polling;
mod outbox;
mod notification_state;
mod presence;
mod provider_state;
mod providers;
mod health;
mod reconciler;
mod hosted_payments;
mod refunds;
mod sales_report;
mod sandbox;
mod poll_schedule;
mod seat_notation;
mod provisioning;
mod sale_settings;
mod ticket_links;
mod sign_in_links;
mod buyer_state;
mod buyer_state_cache;
mod state;
mod bank_statements;
mod queue_control;
mod bank_transfers;
mod venues;
mod webhooks;

pub(crate) use profiles::{ProfileFieldKind, BANK_ACCOUNT_FIELDS, EVENT_PROFILE_FIELDS, SELLER_PROFILE_FIELDS, VENUE_PROFILE_FIELDS, PICTURE_FIELD, VenueChange};
pub(crate) use showtime_changes::RescheduleRequest;
pub(crate) use areas::StandingAreaStatus;
pub(crate) use beacons::run_beacon_delivery;
pub(crate) use box_office::{OrderSearch, parse_order_id};
pub(crate) use channels::{Channel, IssuedChannelCode};
pub(crate) use queue_contacts::ContactMethods;
pub(crate) use expected_demand::ExpectedDemand;
pub(crate) use dead_letters::{DeadLetters, DeadLetterLaneId};
pub(crate) use demand_report::{COMPARED_MAX, DemandReport};
pub(crate) use write_result::WriteResult;
pub(crate) use drafts::{PublishOptions, Draft, DraftChange};
pub(crate) use draw::DrawInclusionProof;
pub(crate) use events::EventChange;
pub(crate) use holds::{SeatSearchOutcome, HoldWithShowtime, SeatOfferReason, SeatRequest, BasketRequest, SeatPreferences, to_best_seats, seat_ids};
pub(crate) use blocked_seats::BlocksChanged;
pub(crate) use last_names::last_name;
pub(crate) use ledger::{Ledger, PayoutReconciliation, LedgerSelection, ledger_line_kind, ledger_line_reference, ledger_line_method};
pub(crate) use queue::QueueJoinResult;
pub(crate) use emails::validate_email_template;
pub(crate) use revenue_report::{RevenueReport, RevenueTotals};
pub(crate) use admin_client::ClusterOverview;
pub(crate) use orders::OrderWithShowtime;
pub(crate) use draft_outline::{PublishBlocker, Outline, recommended_sale};
pub(crate) use overlap::OverlapResolution;
pub(crate) use dedicated_group::{RelocationBlocker, DedicatedGroupStatus, DedicatedPlacement, is_unused};
pub(crate) use order_documents::OrderDocumentKind;
pub(crate) use refund_processing::NextRefundStatus;
pub(crate) use payments::CardPaymentResult;
pub(crate) use health::monitor_clock_skew;
pub(crate) use hosted_payments::{PROVIDER_WEBHOOK_PATH, HostedPayment, PaymentStage, return_path};
pub(crate) use refunds::{RefundSelection, RefundPreview, refundable_amount as left_of};
pub(crate) use sales_report::{ShowtimeGuestList, quantity, wheelchair_spaces};
pub(crate) use seat_notation::{parse as read_seats, format_seats as write_seats, format_places};
pub(crate) use provisioning::NewShowtime;
pub(crate) use sale_settings::{SaleChange, FullSaleSettings};
pub(crate) use buyer_state_cache::BuyerState;
pub(crate) use state::AppState;
pub(crate) use bank_statements::StatementLineStatus;
pub(crate) use queue_control::QueueControl;
pub(crate) use bank_transfers::{BankTransferDetails, ManualTransaction, OrderPaymentStatus};
pub(crate) use venues::{NewVenue, VenueFile, decode_body_text, parse_venue_file};
pub(crate) use webhooks::{EndpointChange, WebhookLogEntry};
