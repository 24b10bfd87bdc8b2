//! The public JSON API: the route table, and one file of handlers per resource.

mod about;
mod accounts;
mod address_records;
mod admin;
mod amend;
mod areas;
mod auth;
mod blocks;
mod box_office;
mod channels;
mod check_in;
mod drafts;
mod emails;
mod entry;
mod events;
mod health;
mod holds;
mod ledger;
mod oauth;
mod orders;
mod pagination;
mod pass_transfers;
mod payments;
mod preview;
mod queue;
mod queue_control;
mod reports;
mod returns;
mod seats;
mod sessions;
mod short_links;
mod showtimes;
mod statements;
mod teams;
mod venues;
mod waitlist;
mod webhooks;

pub(crate) use queue::cached_status_response;

use crate::common::shared_body::TaggedBody;
use crate::http::problem::Problem;
use crate::http::table::table;
use crate::live;
use crate::services::{AppState, QueueControl};
use axum::extract::State;
use axum::response::Response;
use http::HeaderMap;
use std::sync::{Arc, LazyLock};
use utoipa::openapi::OpenApi;
use vestibule_api::media::Media;

table! {
    /// The JSON API routes.
    CALLS, calls below "/api/v1":
    POST "/auth/guest" Anybody => auth::guest;
    POST "/auth/guest/renew" Owner => auth::renew;
    GET "/auth/authorize" Anybody => oauth::authorize;
    POST "/auth/authorize" Anybody => oauth::authorize;
    POST "/auth/token" Anybody => oauth::token;
    GET "/auth/userinfo" Anybody => oauth::user_info;
    POST "/auth/register" Anybody => sessions::register;
    POST "/auth/login" Anybody => sessions::login;
    POST "/auth/refresh" Anybody => sessions::refresh;
    POST "/auth/logout" Anybody => sessions::logout;
    POST "/auth/mail" Anybody => sessions::request_link;
    POST "/auth/link" Anybody => sessions::login_by_link;
    POST "/auth/confirm" Anybody => sessions::confirm;
    POST "/auth/reset" Anybody => sessions::reset;
    GET "/account" Owner => accounts::show;
    PATCH "/account" Owner => accounts::change;
    DELETE "/account" Owner => accounts::close;
    GET "/account/orders" Owner => accounts::orders;
    GET "/account/export" Owner => accounts::export;
    GET "/account/sessions" Owner => accounts::sessions;
    DELETE "/account/sessions/{session}" Owner => accounts::end_session;
    POST "/account/confirmation" Owner => accounts::request_confirmation;
    POST "/account/password" Owner => accounts::set_password;
    POST "/account/email" Owner => accounts::request_email_change;
    POST "/account/email/confirm" Owner => accounts::confirm_email_change;
    POST "/account/proof" Owner => accounts::reauthenticate;
    POST "/account/authenticator" Owner => accounts::set_authenticator;
    DELETE "/account/authenticator" Owner => accounts::remove_authenticator;
    GET "/account/memberships" Owner => accounts::memberships;
    POST "/account/memberships" Owner => accounts::accept_invitation;
    DELETE "/account/memberships/{organisation}" Owner => accounts::leave_organisation;
    GET "/members" Organisation(Team) => teams::members;
    PATCH "/members/{member}" Organisation(Team) => teams::set_role;
    DELETE "/members/{member}/sessions" Organisation(Team) => teams::sign_out;
    DELETE "/members/{member}" Organisation(Team) => teams::remove;
    POST "/invitations" Organisation(Team) => teams::invite;
    DELETE "/invitations/{invitation}" Organisation(Team) => teams::revoke_invitation;
    POST "/api-keys" Organisation(Team) => teams::add_key;
    GET "/api-keys" Organisation(Team) => teams::keys;
    GET "/api-keys/{key}" Organisation(Team) => teams::show_key;
    POST "/api-keys/{key}/confirm" Organisation(Team) => teams::confirm_key;
    DELETE "/api-keys/{key}" Organisation(Team) => teams::remove_key;
    POST "/buyers" Organisation(Buyers) => teams::create_buyer_token;
    GET "/audit-log" Organisation(Audit) => teams::list_audit_log;
    GET "/retention" Organisation(Privacy) => teams::retention;
    POST "/retention" Organisation(Privacy) => teams::set_retention;
    GET "/address-records" Organisation(Privacy) => address_records::find;
    POST "/erasures" Organisation(Privacy, "erase") => teams::erase;
    GET "/showtimes/{showtime}/entry" Anybody => entry::show;
    PATCH "/showtimes/{showtime}/entry" Organisation(Sales, "entry") => entry::change;
    POST "/showtimes/{showtime}/entry" Owner => entry::request_entry;
    GET "/showtimes/{showtime}/challenge" Owner => entry::challenge;
    POST "/showtimes/{showtime}/invitation-codes" Organisation(Sales, "entry") => entry::add_codes;
    GET "/showtimes/{showtime}/invitation-codes" Organisation(Sales) => entry::count_codes;
    GET "/venues" Organisation(Sales) => venues::list;
    POST "/venues" Organisation(Sales, "venue") => venues::create;
    POST "/venues/preview" Organisation(Sales) => preview::show;
    GET "/venues/{venue}/seatmap" Anybody => venues::seat_map;
    PATCH "/venues/{venue}" Organisation(Sales, "venue") => about::change_venue;
    PATCH "/seller" Organisation(Sales, "seller") => about::change_seller;
    GET "/events" Anybody => events::list;
    POST "/events" Organisation(Sales, "event") => events::create;
    GET "/events/{event}" Anybody => events::show;
    PATCH "/events/{event}" Organisation(Sales, "event") => events::update;
    DELETE "/events/{event}" Organisation(Sales, "event") => events::delete;
    GET "/events/{event}/about" Anybody => about::show;
    POST "/events/{event}/facts" Organisation(Sales, "event") => about::set_facts;
    POST "/events/{event}/picture" Organisation(Sales, "event") => about::set_picture;
    DELETE "/events/{event}/picture" Organisation(Sales, "event") => about::remove_picture;
    POST "/showtimes" Organisation(Sales, "publish") => showtimes::create;
    GET "/showtimes/{showtime}" Anybody => showtimes::show;
    PATCH "/showtimes/{showtime}" Organisation(Sales, "draft") => drafts::change;
    DELETE "/showtimes/{showtime}" Organisation(Sales, "draft") => drafts::discard;
    POST "/showtimes/{showtime}/publish" Organisation(Sales, "publish") => showtimes::publish;
    POST "/showtimes/{showtime}/copy" Organisation(Sales, "draft") => drafts::copy;
    GET "/showtimes/{showtime}/group" Organisation(Sales) => showtimes::get_dedicated_group;
    POST "/showtimes/{showtime}/group" Organisation(Sales, "sale") => showtimes::set_dedicated_group;
    POST "/showtimes/{showtime}/move" Organisation(Sales, "move") => amend::reschedule;
    PATCH "/showtimes/{showtime}/prices" Organisation(Sales, "prices") => amend::change_prices;
    POST "/showtimes/{showtime}/cancel" Organisation(Sales, "cancel-show") => amend::cancel;
    GET "/showtimes/{showtime}/repayment" Organisation(Reports) => amend::repayment;
    GET "/drafts" Organisation(Sales) => drafts::list;
    PATCH "/showtimes/{showtime}/sale" Organisation(Sales, "sale") => showtimes::update_sale;
    GET "/showtimes/{showtime}/report" Organisation(Reports) => reports::sale_report;
    GET "/showtimes/{showtime}/figures" Organisation(Reports) => reports::demand;
    GET "/figures" Organisation(Reports) => reports::compare;
    GET "/showtimes/{showtime}/sales" Organisation(Reports) => reports::sales;
    GET "/showtimes/{showtime}/guests" Organisation(Door) => reports::guests;
    GET "/showtimes/{showtime}/passes" Organisation(Door) => check_in::search;
    POST "/showtimes/{showtime}/checkins" Organisation(Scan) => check_in::record_scan;
    POST "/showtimes/{showtime}/checkins/batch" Organisation(Scan) => check_in::record_scans;
    GET "/showtimes/{showtime}/arrivals" Organisation(Scan) => check_in::arrivals;
    GET "/showtimes/{showtime}/door" Organisation(Scan) => check_in::offline_list;
    POST "/showtimes/{showtime}/scanners" Organisation(Sales) => check_in::pair_scanner;
    GET "/showtimes/{showtime}/scanners" Organisation(Sales) => check_in::list_scanners;
    DELETE "/showtimes/{showtime}/scanners/{scanner}" Organisation(Sales) => check_in::revoke_scanner;
    GET "/showtimes/{showtime}/areas" Organisation(Sales) => areas::list;
    PATCH "/showtimes/{showtime}/areas" Organisation(Sales, "area") => areas::change;
    GET "/showtimes/{showtime}/blocks" Organisation(Sales) => blocks::list;
    POST "/showtimes/{showtime}/blocks" Organisation(Sales, "block") => blocks::block;
    DELETE "/showtimes/{showtime}/blocks" Organisation(Sales, "unblock") => blocks::unblock;
    POST "/showtimes/{showtime}/blocks/release" Organisation(Sales, "unblock") => blocks::unblock;
    POST "/showtimes/{showtime}/channels/{channel}/codes" Organisation(Sales, "code") => channels::create_code;
    GET "/showtimes/{showtime}/queue" Anybody => queue::status;
    GET "/showtimes/{showtime}/queue/live" Anybody => live::queue::watch;
    GET "/showtimes/{showtime}/queue/draw" Anybody => queue::draw;
    POST "/showtimes/{showtime}/queue/pause" Organisation(Sales, "queue") => queue_control::handler(QueueControl::Pause);
    POST "/showtimes/{showtime}/queue/resume" Organisation(Sales, "queue") => queue_control::handler(QueueControl::Resume);
    POST "/showtimes/{showtime}/queue/open" Organisation(Sales, "queue") => queue_control::open;
    POST "/showtimes/{showtime}/queue/close" Organisation(Sales, "queue") => queue_control::handler(QueueControl::Close);
    POST "/showtimes/{showtime}/queue/wait" Organisation(Sales, "queue") => queue_control::handler(QueueControl::Wait);
    POST "/showtimes/{showtime}/queue/beacon" Organisation(Sales, "queue") => queue_control::record_beacon;
    POST "/showtimes/{showtime}/queue/message" Organisation(Sales, "message") => queue_control::set_message;
    POST "/showtimes/{showtime}/queue/entries" Owner => queue::join;
    GET "/showtimes/{showtime}/queue/entries/{ticket}" Owner => queue::show;
    DELETE "/showtimes/{showtime}/queue/entries/{ticket}" Owner => queue::leave;
    POST "/showtimes/{showtime}/queue/entries/{ticket}/claim" Owner => queue::claim;
    POST "/showtimes/{showtime}/queue/entries/{ticket}/extend" Owner => queue::extend;
    POST "/showtimes/{showtime}/queue/entries/{ticket}/link" Owner => queue::link;
    GET "/showtimes/{showtime}/queue/entries/{ticket}/receipt" Owner => queue::receipt;
    POST "/showtimes/{showtime}/waitlist" Owner => waitlist::join;
    GET "/showtimes/{showtime}/waitlist/{entry}" Owner => waitlist::show_entry;
    DELETE "/showtimes/{showtime}/waitlist/{entry}" Owner => waitlist::leave;
    GET "/showtimes/{showtime}/waitlist" Organisation(Sales) => waitlist::show;
    PATCH "/showtimes/{showtime}/waitlist" Organisation(Sales, "sale") => waitlist::change;
    GET "/showtimes/{showtime}/seats" Anybody => seats::show;
    GET "/showtimes/{showtime}/live" Anybody => live::seats::watch;
    POST "/showtimes/{showtime}/holds" Owner => holds::create;
    GET "/holds/{hold}" Owner => holds::show;
    PATCH "/holds/{hold}" Owner => holds::change;
    DELETE "/holds/{hold}" Owner => holds::release;
    POST "/holds/{hold}/extend" Owner => holds::extend;
    POST "/orders" Owner => orders::create;
    GET "/orders" Organisation(Orders) => box_office::list;
    GET "/order-changes" Organisation(Orders) => box_office::list_changes;
    GET "/orders/{order}" OwnerOrOrganisation(Orders) => orders::show;
    PATCH "/orders/{order}" Organisation(Orders, "readdress") => box_office::update_buyer;
    POST "/orders/{order}/link" Organisation(Orders, "link") => box_office::link;
    GET "/orders/{order}/short-link" OwnerOrOrganisation(Orders) => short_links::show;
    POST "/orders/{order}/short-link" OwnerOrOrganisation(Orders, "link") => short_links::renew;
    GET "/orders/{order}/passes" OwnerOrOrganisation(Orders) => orders::passes;
    POST "/passes/{pass}/transfer" Owner => pass_transfers::transfer;
    DELETE "/passes/{pass}/transfer" Owner => pass_transfers::cancel_transfer;
    POST "/passes/{pass}/accept" Anybody => pass_transfers::accept;
    POST "/passes/{pass}/forward" Anybody => pass_transfers::forward;
    POST "/passes/{pass}/forward/cancel" Anybody => pass_transfers::cancel_forward;
    POST "/orders/{order}/cancel" Owner => orders::cancel;
    POST "/orders/{order}/payments" Owner => payments::pay;
    POST "/orders/{order}/refunds" Organisation(Money, "refund") => orders::refund;
    POST "/orders/{order}/pass-refunds" Organisation(Money, "refund") => returns::refund_passes;
    GET "/orders/{order}/return-quote" Owner => returns::quote;
    POST "/orders/{order}/returns" Owner => returns::return_passes;
    GET "/showtimes/{showtime}/returns" Organisation(Sales) => returns::show_terms;
    PATCH "/showtimes/{showtime}/returns" Organisation(Sales, "sale") => returns::change_terms;
    GET "/orders/{order}/transactions" OwnerOrOrganisation(Orders) => payments::transactions;
    POST "/orders/{order}/sync" Organisation(Money, "sync") => payments::sync_order;
    POST "/orders/{order}/reversals" Organisation(Money, "reversal") => payments::reverse_entry;
    POST "/orders/{order}/transfers" Organisation(Money, "transfer") => payments::confirm_transfer;
    POST "/orders/{order}/own-refunds" Organisation(Money, "refund") => payments::record_manual_refund;
    GET "/showtimes/{showtime}/transfer" Organisation(Sales) => payments::transfer_terms;
    POST "/showtimes/{showtime}/transfer" Organisation(Sales, "sale") => payments::offer_transfer;
    DELETE "/showtimes/{showtime}/transfer" Organisation(Sales, "sale") => payments::stop_transfers;
    POST "/webhooks/payments/{provider}" Anybody => payments::receive_webhook;
    POST "/sandbox/payments/{reference}" Anybody => payments::simulate_payment;
    GET "/ledger" Organisation(Money) => ledger::show;
    GET "/ledger/balance" Organisation(Money) => ledger::balance;
    POST "/ledger/unmatched-payments/resolve" Organisation(Money, "resolve-payment") => ledger::resolve_unmatched;
    POST "/statements" Organisation(Money, "statement") => statements::import;
    POST "/payouts" Organisation(Money) => ledger::compare_payout;
    GET "/orders/{order}/passes.pdf" OwnerOrOrganisation(Orders) => emails::pdf;
    GET "/orders/{order}/calendar.ics" OwnerOrOrganisation(Orders) => emails::calendar;
    GET "/showtimes/{showtime}/queue/entries/{ticket}/contact" Owner => emails::contact;
    POST "/showtimes/{showtime}/queue/entries/{ticket}/contact" Owner => emails::set_contact;
    GET "/mails" Organisation(Post) => emails::list;
    PATCH "/mails" Organisation(Post, "mail") => emails::set_colour;
    POST "/mails/{kind}/{language}" Organisation(Post, "mail") => emails::set_template;
    DELETE "/mails/{kind}/{language}" Organisation(Post, "mail") => emails::reset_template;
    POST "/mails/{kind}/{language}/test" Organisation(Post, "mail") => emails::test;
    GET "/showtimes/{showtime}/messages" Organisation(Sales) => emails::messages;
    POST "/showtimes/{showtime}/messages" Organisation(Sales, "message") => emails::send_message;
    POST "/orders/{order}/resend" Organisation(Orders, "resend") => emails::resend;
    GET "/orders/{order}/bounces" Organisation(Orders) => emails::bounces;
    POST "/webhook-endpoints" Organisation(Post, "webhook") => webhooks::add;
    GET "/webhook-endpoints" Organisation(Post) => webhooks::list;
    GET "/webhook-endpoints/{endpoint}" Organisation(Post) => webhooks::show;
    PATCH "/webhook-endpoints/{endpoint}" Organisation(Post, "webhook") => webhooks::change;
    DELETE "/webhook-endpoints/{endpoint}" Organisation(Post, "webhook") => webhooks::remove;
    POST "/webhook-endpoints/{endpoint}/secret" Organisation(Post, "webhook") => webhooks::rotate_secret;
    POST "/webhook-endpoints/{endpoint}/test" Organisation(Post, "webhook") => webhooks::test;
    GET "/webhook-endpoints/{endpoint}/deliveries" Organisation(Post) => webhooks::deliveries;
    POST "/webhook-endpoints/{endpoint}/deliveries/{delivery}/replay" Organisation(Post, "webhook") => webhooks::replay;
    GET "/admin/organisations" Admin => teams::list_organisations;
    POST "/admin/organisations" Admin => teams::add_organisation;
    PATCH "/admin/organisations/{organisation}" Admin => teams::change_organisation;
    POST "/admin/organisations/{organisation}/invitations" Admin => teams::invite_to;
    POST "/admin/sign-outs" Admin => teams::sign_account_out;
    GET "/admin/sinks" Admin => webhooks::sinks;
    POST "/admin/sinks/{sink}/dead-letters" Admin => webhooks::resolve_dead_letters;
    DELETE "/admin/sinks/{sink}" Admin => webhooks::remove_sink;
    GET "/admin/cluster" Admin => admin::cluster;
    POST "/admin/nodes" Admin => admin::add;
    DELETE "/admin/nodes/{id}" Admin => admin::remove;
    POST "/admin/nodes/{id}/drain" Admin => admin::drain;
    DELETE "/admin/nodes/{id}/drain" Admin => admin::activate;
    POST "/admin/rebalance" Admin => admin::rebalance;
    POST "/admin/groups/{id}/transfer" Admin => admin::transfer;
    GET "/openapi.json" Anybody => get_openapi;
}

table! {
    /// Unversioned routes for discovery, health checks and metrics.
    FIXED, fixed below "":
    GET "/.well-known/jwks.json" Anybody => auth::jwks;
    GET "/.well-known/pass-keys.json" Anybody => auth::pass_keys;
    GET "/.well-known/openid-configuration" Anybody => oauth::configuration;
    GET "/health/live" Anybody => health::live;
    GET "/health/ready" Anybody => health::ready;
    GET "/health/serving" Anybody => health::serving;
    GET "/metrics" Anybody => health::metrics;
}

/// The OpenAPI document of the routes above.
pub(crate) static DOCUMENT: LazyLock<OpenApi> = LazyLock::new(|| {
    vestibule_api::openapi::document(&CALLS.iter().chain(FIXED).map(|(right, _)| *right).collect::<Vec<_>>())
});

/// The OpenAPI document, as served by `GET /api/v1/openapi.json`.
pub fn openapi() -> serde_json::Result<String> {
    DOCUMENT.to_json()
}

/// `GET /openapi.json`
async fn get_openapi(State(app): State<Arc<AppState>>, headers: HeaderMap) -> Result<Response, Problem> {
    static BODY: LazyLock<serde_json::Result<TaggedBody>> =
        LazyLock::new(|| serde_json::to_vec(&*DOCUMENT).map(TaggedBody::new));
    let body = app.ctx.blocking_pool.run(|| BODY.as_ref()).await?.map_err(Problem::internal)?;
    body.respond(&headers, &app.ctx.blocking_pool, Media::Json, "public, max-age=60").await
}

#[cfg(test)]
mod tests;
