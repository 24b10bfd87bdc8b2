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

mod about;
mod accessible;
mod addresses;
mod amend;
mod areas;
mod beacons;
mod box_office;
mod catalogue;
mod channels;
mod checkout;
mod cluster;
mod contacts;
mod crowd;
mod dead_letters;
mod demand;
mod done;
mod drafts;
mod draw;
mod due_groups;
mod events;
mod holds;
mod kept_back;
mod last_names;
mod ledger;
mod line;
mod mails;
mod movements;
mod notices;
mod operators;
mod orders;
mod outline;
mod overlap;
mod own_group;
mod papers;
mod pass_keys;
mod paying_back;
mod payments;
pub(crate) mod people;
mod people_state;
mod polling;
mod post;
mod post_state;
mod presence;
mod provider_state;
mod providers;
mod reach;
mod reconciler;
mod redirects;
mod refunds;
mod sales;
mod sandbox;
mod schedule;
mod seat_words;
mod selling;
mod settings;
mod short_links;
mod sign_in;
mod standing;
mod standings;
mod state;
mod statements;
mod steering;
mod transfers;
mod venues;
mod webhooks;

pub(crate) use about::{Kind, OF_BANK, OF_EVENT, OF_SELLER, OF_VENUE, PICTURE, VenueChange};
pub(crate) use amend::NewStart;
pub(crate) use areas::AreaNow;
pub(crate) use beacons::bring_rounds;
pub(crate) use box_office::{OrderSearch, order_named};
pub(crate) use channels::{Channel, MadeCode};
pub(crate) use contacts::Ways;
pub(crate) use crowd::Crowd;
pub(crate) use dead_letters::{DeadLetters, LaneName};
pub(crate) use demand::{COMPARED_MAX, ShowDemand};
pub(crate) use done::Done;
pub(crate) use drafts::{Answers, Draft, DraftChange};
pub(crate) use draw::Proof;
pub(crate) use events::EventChange;
pub(crate) use holds::{Found, HeldHere, Reason, SeatRequest, Shopper, Wishes, best_of, seat_ids};
pub(crate) use kept_back::BlocksChanged;
pub(crate) use last_names::last_name;
pub(crate) use ledger::{Ledger, Payout, Span, kind_of, reference_of, way_of};
pub(crate) use line::Queued;
pub(crate) use mails::checked_wording;
pub(crate) use movements::{Movements, Sums};
pub(crate) use operators::ClusterOverview;
pub(crate) use orders::OrderHere;
pub(crate) use outline::{Gap, Outline, good_sale};
pub(crate) use overlap::Named;
pub(crate) use own_group::{Hindrance, OwnGroup, Way, is_unused};
pub(crate) use papers::Paper;
pub(crate) use paying_back::Repayment;
pub(crate) use payments::Paid;
pub(crate) use reach::watch_clock;
pub(crate) use redirects::{NOTICES, Sent, Stage, return_path};
pub(crate) use refunds::{Part, RefundPreview, left as left_of};
pub(crate) use sales::{Guests, quantity, wheelchair_spaces};
pub(crate) use seat_words::{read as read_seats, write as write_seats, write_places};
pub(crate) use selling::NewShowtime;
pub(crate) use settings::{SaleChange, Settings};
pub(crate) use standings::Standing;
pub(crate) use state::Desk;
pub(crate) use statements::Booking;
pub(crate) use steering::Steering;
pub(crate) use transfers::{Instructions, Moved, OrderMoney};
pub(crate) use venues::{NewVenue, VenueFile, text_of, understand};
pub(crate) use webhooks::{EndpointChange, Logged};
