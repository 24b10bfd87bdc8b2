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

pub(crate) use profiles::{Kind, OF_BANK, OF_EVENT, OF_SELLER, OF_VENUE, PICTURE, VenueChange};
pub(crate) use showtime_changes::NewStart;
pub(crate) use areas::AreaNow;
pub(crate) use beacons::bring_rounds;
pub(crate) use box_office::{OrderSearch, order_named};
pub(crate) use channels::{Channel, MadeCode};
pub(crate) use queue_contacts::Ways;
pub(crate) use expected_demand::Crowd;
pub(crate) use dead_letters::{DeadLetters, LaneName};
pub(crate) use demand_report::{COMPARED_MAX, ShowDemand};
pub(crate) use write_result::Done;
pub(crate) use drafts::{Answers, Draft, DraftChange};
pub(crate) use draw::Proof;
pub(crate) use events::EventChange;
pub(crate) use holds::{Found, HeldHere, Reason, SeatRequest, Shopper, Wishes, best_of, seat_ids};
pub(crate) use blocked_seats::BlocksChanged;
pub(crate) use last_names::last_name;
pub(crate) use ledger::{Ledger, Payout, Span, kind_of, reference_of, way_of};
pub(crate) use queue::Queued;
pub(crate) use emails::checked_wording;
pub(crate) use revenue_report::{Movements, Sums};
pub(crate) use admin_client::ClusterOverview;
pub(crate) use orders::OrderHere;
pub(crate) use draft_outline::{Gap, Outline, good_sale};
pub(crate) use overlap::Named;
pub(crate) use dedicated_group::{Hindrance, OwnGroup, Way, is_unused};
pub(crate) use order_documents::Paper;
pub(crate) use refund_processing::Repayment;
pub(crate) use payments::Paid;
pub(crate) use health::watch_clock;
pub(crate) use hosted_payments::{NOTICES, Sent, Stage, return_path};
pub(crate) use refunds::{Part, RefundPreview, left as left_of};
pub(crate) use sales_report::{Guests, quantity, wheelchair_spaces};
pub(crate) use seat_notation::{read as read_seats, write as write_seats, write_places};
pub(crate) use provisioning::NewShowtime;
pub(crate) use sale_settings::{SaleChange, Settings};
pub(crate) use buyer_state_cache::Standing;
pub(crate) use state::Desk;
pub(crate) use bank_statements::Booking;
pub(crate) use queue_control::Steering;
pub(crate) use bank_transfers::{Instructions, Moved, OrderMoney};
pub(crate) use venues::{NewVenue, VenueFile, text_of, understand};
pub(crate) use webhooks::{EndpointChange, Logged};
