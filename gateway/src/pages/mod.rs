//! Server-rendered pages: the use cases of the JSON API as HTML and forms. `vestibule-web` renders them, and `services`
//! enforces the rules.
//!
//! A successful form redirects to the next page (Post/Redirect/Get, 303), so that reloading does not resubmit it. A
//! rejected form shows its page again, with the entered values and the reason. A GET of a form's URL redirects to the
//! form's page. No GET changes state, except that a room's site renews or ends a session by a redirect.
//!
//! - Requests: `visit` (the visitor and their cookies), `form`, `upload`, `problem` (error pages).
//! - Showtime pages: `showtime` picks `queue`, `seats` or `checkout`, all built from `showtime_context`. Their forms go
//!   to `queue_forms`, `hold_forms` and `payment_forms`. `about` adds event and seller information.
//! - Waiting: `position`, `estimate`, `draw`, `queue_banner`, `entry_requirements`, `contact` (turn notifications),
//!   `device_link`, and `room_queue` for a room's run.
//! - The waitlist: `waitlist` (joining and leaving), `waitlist_offer` (the emailed link), `waitlist_access` (invitations
//!   on other pages, and the authorisation of forms by a link).
//! - Between a room's site and its queue: `room_entry`, and `queue_it` for Queue-it's connectors.
//! - Buying: `expired_hold`, `saved_buyer`, `payment_return`, `sandbox`, `orders`, `order_email`, `order_payment`,
//!   `short_link`.
//! - After buying: `pass_transfer`, `received_pass` and `returns`, which share `pass_page` and `pass_rows`.
//! - Receipts and invoices: `receipts` (downloads and forms) and `receipt_views`.
//! - Accounts, teams and entry gates: `identity`. Staff: `organiser`, `performance_nav`. Operators: `cluster`,
//!   `deliveries`.
//! - Other: `scanner` (check-in), `mailbox` (demo), `email_frame`, `api_docs`.

mod about;
mod address_form;
mod api_docs;
mod assets;
mod catalogue;
mod checkout;
mod cluster;
mod contact;
mod deliveries;
mod device_link;
mod draw;
mod email_frame;
mod entry_requirements;
mod expired_hold;
mod form;
mod form_reader;
mod hold_forms;
mod html;
mod identity;
mod join_receipt;
mod local_time;
mod mailbox;
mod order_email;
mod order_payment;
mod orders;
mod organiser;
mod pass_page;
mod pass_rows;
mod pass_transfer;
mod payment_forms;
mod payment_return;
mod performance_nav;
mod position;
pub(crate) mod problem;
mod queue;
mod queue_banner;
mod queue_forms;
mod queue_it;
mod receipt_views;
mod receipts;
mod received_pass;
mod returns;
mod room_entry;
mod room_queue;
mod sale_schedule;
mod sandbox;
mod saved_buyer;
mod saved_links;
mod scanner;
mod seats;
mod short_link;
mod showtime;
mod showtime_context;
mod ticket_choices;
mod tickets;
mod upload;
mod view_models;
mod visit;
mod waitlist;
mod waitlist_access;
mod waitlist_offer;

use crate::http::table::table;
use axum::response::{IntoResponse, Redirect, Response};
pub(crate) use html::{HSTS, RenderedPage};
use http::{HeaderMap, Method, Uri};
pub(crate) use queue_forms::ADMISSION_COOKIE;
pub(crate) use queue_it::{QUEUE_IT, queue_it_routes};

table! {
    /// The pages and their forms.
    PAGES, pages below "":
    GET "/" Anybody => catalogue::home;
    GET "/events/{event}" Anybody => catalogue::event;
    GET "/showtimes/{showtime}" Anybody => showtime::show;
    GET "/showtimes/{showtime}/draw" Anybody => draw::show_draw;
    POST "/showtimes/{showtime}/join" Owner => queue_forms::join;
    POST "/showtimes/{showtime}/claim" Owner => queue_forms::claim;
    POST "/showtimes/{showtime}/leave" Owner => queue_forms::leave;
    POST "/showtimes/{showtime}/stay" Owner => queue_forms::extend_session;
    POST "/showtimes/{showtime}/checkout" Owner => payment_forms::handle_checkout_action;
    GET "/showtimes/{showtime}/contact" Owner => contact::show_page;
    POST "/showtimes/{showtime}/contact" Owner => contact::save;
    GET "/showtimes/{showtime}/waitlist" Anybody => waitlist::show_page;
    POST "/showtimes/{showtime}/waitlist" Owner => waitlist::join;
    POST "/showtimes/{showtime}/waitlist/leave" Owner => waitlist::leave;
    GET "/offer/{code}" Anybody => waitlist_offer::open;
    GET "/rooms/{room}/enter" Anybody => room_entry::enter;
    GET "/turns" Anybody => queue::show_queue_banner;
    POST "/showtimes/{showtime}/hold" Owner => hold_forms::hold;
    POST "/holds/{hold}/change" Owner => hold_forms::change;
    GET "/holds/{hold}/change" Owner => hold_forms::redirect_to_showtime;
    POST "/holds/{hold}/extend" Owner => hold_forms::extend;
    GET "/holds/{hold}/extend" Owner => hold_forms::redirect_to_showtime;
    POST "/holds/{hold}/release" Owner => hold_forms::release;
    GET "/holds/{hold}/release" Owner => hold_forms::redirect_to_showtime;
    POST "/holds/{hold}/order" Owner => payment_forms::order;
    GET "/holds/{hold}/order" Owner => hold_forms::redirect_to_showtime;
    GET "/orders/{order}" Owner => orders::show_order;
    POST "/orders/{order}/pay" Owner => payment_forms::pay;
    POST "/orders/{order}/cancel" Owner => payment_forms::cancel;
    POST "/orders/{order}/email" Owner => order_email::correct;
    POST "/orders/{order}/link" Owner => short_link::renew;
    GET "/orders/{order}/send" Owner => pass_transfer::show_form;
    POST "/orders/{order}/send" Owner => pass_transfer::send;
    POST "/orders/{order}/take-back" Owner => pass_transfer::take_back;
    GET "/orders/{order}/return" Owner => returns::show_form;
    POST "/orders/{order}/return" Owner => returns::submit;
    GET "/orders/{order}/receipts" Owner => receipts::download_as_buyer;
    POST "/orders/{order}/invoice" Owner => receipts::request_as_buyer;
    GET "/paid/{order}/{payment}" Anybody => payment_return::handle_return;
    GET "/sandbox/{reference}" Anybody => sandbox::show;
    POST "/sandbox/{reference}" Anybody => sandbox::choose;
    GET "/t" Anybody => short_link::open_entered_code;
    GET "/t/{code}" Anybody => short_link::open;
    GET "/t/{code}/{file}" Anybody => short_link::download_file;
    POST "/t/{code}/pay" Anybody => short_link::pay;
    POST "/t/{code}/cancel" Anybody => short_link::cancel;
    GET "/t/{code}/send" Anybody => pass_transfer::show_form;
    POST "/t/{code}/send" Anybody => pass_transfer::send;
    POST "/t/{code}/take-back" Anybody => pass_transfer::take_back;
    GET "/t/{code}/return" Anybody => returns::show_form;
    POST "/t/{code}/return" Anybody => returns::submit;
    GET "/t/{code}/receipts" Anybody => receipts::download_by_link;
    POST "/t/{code}/invoice" Anybody => receipts::request_by_link;
    GET "/passes/{pass}/{token}" Anybody => received_pass::show;
    POST "/passes/{pass}/{token}/accept" Anybody => received_pass::accept;
    GET "/passes/{pass}/{token}/ticket.pdf" Anybody => received_pass::download_pdf;
    GET "/passes/{pass}/{token}/send" Anybody => pass_transfer::show_form;
    POST "/passes/{pass}/{token}/send" Anybody => pass_transfer::send;
    POST "/passes/{pass}/{token}/take-back" Anybody => pass_transfer::take_back;
    GET "/unsubscribe/{token}" Anybody => identity::unsubscribe::show;
    POST "/unsubscribe/{token}" Anybody => identity::unsubscribe::submit;
    GET "/mailbox" Anybody => mailbox::show_newest;
    GET "/mailbox/{mail}" Anybody => mailbox::show_one;
    GET "/mailbox/{mail}/{part}" Anybody => mailbox::show_part;
    GET "/tickets" Anybody => tickets::show_all;
    GET "/tickets/find" Anybody => identity::find_tickets::show;
    POST "/tickets/find" Anybody => identity::find_tickets::submit;
    GET "/place/{token}" Anybody => device_link::show_link;
    POST "/place/{token}" Anybody => device_link::accept_link;
    GET "/place/{token}/code.svg" Anybody => device_link::get_qr_code;
    GET "/sign-in" Anybody => organiser::sign_in::show_instructions;
    GET "/sign-in/{code}" Anybody => organiser::sign_in::show;
    POST "/sign-in/{code}" Anybody => organiser::sign_in::redeem_link;
    POST "/organiser/sign-out" Anybody => organiser::sign_in::sign_out_organiser;
    GET "/organiser" Organisation(Shows) => organiser::showtimes::list;
    GET "/organiser/new" Organisation(Sales) => organiser::planner::handlers::show_new;
    POST "/organiser/new" Organisation(Sales, "draft") => organiser::planner::handlers::create_draft;
    GET "/organiser/drafts/{showtime}" Organisation(Sales) => organiser::planner::handlers::resume_draft;
    GET "/organiser/drafts/{showtime}/{step}" Organisation(Sales) => organiser::planner::handlers::show_step;
    POST "/organiser/drafts/{showtime}/{step}" Organisation(Sales, "draft") => organiser::planner::handlers::save;
    POST "/organiser/showtimes/{showtime}/copy" Organisation(Sales, "draft") => organiser::planner::handlers::copy;
    GET "/organiser/showtimes/{showtime}" Organisation(Sales) => organiser::console::show_live;
    POST "/organiser/showtimes/{showtime}/line" Organisation(Sales, "queue") => organiser::console::control_queue;
    POST "/organiser/showtimes/{showtime}/pace" Organisation(Sales, "queue") => organiser::console::set_admission_rate;
    POST "/organiser/showtimes/{showtime}/message" Organisation(Sales, "message") => organiser::console::set_queue_message;
    GET "/organiser/showtimes/{showtime}/sale" Organisation(Sales) => organiser::terms::show_terms;
    POST "/organiser/showtimes/{showtime}/sale" Organisation(Sales, "sale") => organiser::terms::change;
    POST "/organiser/showtimes/{showtime}/sale/addresses" Organisation(Sales, "sale") => organiser::terms::set_limit_by_email;
    POST "/organiser/showtimes/{showtime}/sale/rush" Organisation(Sales, "sale") => organiser::terms::set_dedicated_group;
    POST "/organiser/showtimes/{showtime}/sale/transfers" Organisation(Sales, "sale") => organiser::terms::offer_transfers;
    POST "/organiser/showtimes/{showtime}/sale/returns" Organisation(Sales, "sale") => organiser::terms::set_return_terms;
    GET "/organiser/showtimes/{showtime}/waitlist" Organisation(Sales) => organiser::waitlist::show_page;
    POST "/organiser/showtimes/{showtime}/waitlist" Organisation(Sales, "sale") => organiser::waitlist::save;
    GET "/organiser/showtimes/{showtime}/pricing" Organisation(Sales) => organiser::pricing::show_page;
    POST "/organiser/showtimes/{showtime}/pricing/type" Organisation(Sales, "ticket-types") => organiser::pricing::save_type;
    POST "/organiser/showtimes/{showtime}/pricing/tax" Organisation(Money, "tax") => organiser::pricing::save_rate;
    POST "/organiser/showtimes/{showtime}/pricing/code" Organisation(Sales, "promo-code") => organiser::pricing::save_code;
    GET "/organiser/showtimes/{showtime}/phases" Organisation(Sales) => organiser::phases::show_page;
    POST "/organiser/showtimes/{showtime}/phases" Organisation(Sales, "phases") => organiser::phases::save;
    GET "/organiser/showtimes/{showtime}/days" Organisation(Sales) => organiser::entry_days::show_page;
    POST "/organiser/showtimes/{showtime}/days" Organisation(Sales, "entry-days") => organiser::entry_days::save;
    GET "/organiser/showtimes/{showtime}/dates" Organisation(Sales) => organiser::other_dates::show_page;
    POST "/organiser/showtimes/{showtime}/dates" Organisation(Sales, "other-dates") => organiser::other_dates::save;
    GET "/organiser/showtimes/{showtime}/change" Organisation(Sales) => organiser::change::show_page;
    POST "/organiser/showtimes/{showtime}/change/move" Organisation(Sales, "move") => organiser::change::reschedule;
    POST "/organiser/showtimes/{showtime}/change/prices" Organisation(Sales, "prices") => organiser::change::reprice;
    POST "/organiser/showtimes/{showtime}/change/cancel" Organisation(Sales, "cancel-show") => organiser::change::cancel;
    GET "/organiser/showtimes/{showtime}/about" Organisation(Sales) => organiser::about::show_page;
    POST "/organiser/showtimes/{showtime}/about/show" Organisation(Sales, "event") => organiser::about::save_show;
    POST "/organiser/showtimes/{showtime}/about/venue" Organisation(Sales, "venue") => organiser::about::save_venue;
    POST "/organiser/showtimes/{showtime}/about/seller" Organisation(Sales, "seller") => organiser::about::save_seller;
    GET "/organiser/settings" Organisation(Money) => organiser::settings::show_page;
    POST "/organiser/settings/seller" Organisation(Sales, "seller") => organiser::settings::save_seller;
    GET "/organiser/settings/tax" Organisation(Money) => organiser::tax::show_page;
    POST "/organiser/settings/tax" Organisation(Money, "tax") => organiser::tax::save;
    GET "/organiser/settings/venues" Organisation(Sales) => organiser::venues::list;
    GET "/organiser/settings/venues/new" Organisation(Sales) => organiser::venues::show_new;
    POST "/organiser/settings/venues/new" Organisation(Sales, "venue") => organiser::venues::create;
    GET "/organiser/settings/venues/{venue}" Organisation(Sales) => organiser::venues::show_one;
    POST "/organiser/settings/venues/{venue}" Organisation(Sales, "venue") => organiser::venues::save;
    POST "/organiser/settings/venues/{venue}/seats" Organisation(Sales, "correct-plan") => organiser::plan_correction::save;
    GET "/organiser/box-office" Organisation(Counter) => organiser::counter::performances::list;
    GET "/organiser/box-office/{showtime}" Organisation(Counter) => organiser::counter::handlers::show_page;
    POST "/organiser/box-office/{showtime}" Organisation(Counter) => organiser::counter::handlers::submit;
    POST "/organiser/box-office/{showtime}/complimentary" Organisation(Counter, "complimentary") => organiser::counter::handlers::give_complimentary;
    POST "/organiser/box-office/{showtime}/void" Organisation(Counter, "void") => organiser::counter::handlers::void_sale;
    POST "/organiser/box-office/{showtime}/exchange" Organisation(Counter, "exchange") => organiser::counter::handlers::exchange_seats;
    GET "/organiser/rooms" Organisation(Sales) => organiser::rooms::list;
    POST "/organiser/rooms" Organisation(Sales, "room") => organiser::rooms::create;
    GET "/organiser/rooms/{room}" Organisation(Sales) => organiser::rooms::show_one;
    POST "/organiser/rooms/{room}" Organisation(Sales, "room") => organiser::rooms::save;
    POST "/organiser/rooms/{room}/secret" Organisation(Sales, "room-secret") => organiser::rooms::rotate_secret;
    POST "/organiser/rooms/{room}/run" Organisation(Sales, "room-run") => organiser::rooms::start_run;
    POST "/organiser/rooms/{room}/delete" Organisation(Sales, "room-delete") => organiser::rooms::delete;
    GET "/cluster" Admin => cluster::show_cluster;
    POST "/cluster" Admin => cluster::change;
    GET "/cluster/deliveries" Admin => deliveries::show_page;
    POST "/cluster/deliveries" Admin => deliveries::apply_dead_letter_action;
    GET "/organiser/settings/branding" Organisation(Post) => organiser::notifications::branding::show_page;
    POST "/organiser/settings/branding" Organisation(Post, "branding") => organiser::notifications::branding::save;
    GET "/organiser/mail" Organisation(Post) => organiser::notifications::emails::list;
    POST "/organiser/mail" Organisation(Post, "mail") => organiser::notifications::emails::save_colour;
    GET "/organiser/mail/{kind}/{language}" Organisation(Post) => organiser::notifications::emails::show_one;
    POST "/organiser/mail/{kind}/{language}" Organisation(Post, "mail") => organiser::notifications::emails::save;
    POST "/organiser/mail/{kind}/{language}/test" Organisation(Post, "mail") => organiser::notifications::emails::send_test_email;
    GET "/organiser/mail/{kind}/{language}/preview" Organisation(Post) => organiser::notifications::emails::preview;
    POST "/organiser/mail/{kind}/{language}/preview" Organisation(Post) => organiser::notifications::emails::preview_unsaved;
    GET "/organiser/showtimes/{showtime}/messages" Organisation(Sales) => organiser::notifications::announcements::show_page;
    POST "/organiser/showtimes/{showtime}/messages" Organisation(Sales, "message") => organiser::notifications::announcements::send;
    GET "/organiser/showtimes/{showtime}/messages/preview" Organisation(Post) => organiser::notifications::announcements::preview;
    POST "/organiser/showtimes/{showtime}/messages/preview" Organisation(Post) => organiser::notifications::announcements::preview_unsaved;
    GET "/organiser/webhooks" Organisation(Post) => organiser::notifications::webhooks::list;
    POST "/organiser/webhooks" Organisation(Post, "webhook") => organiser::notifications::webhooks::add;
    GET "/organiser/webhooks/{endpoint}" Organisation(Post) => organiser::notifications::webhooks::show_one;
    POST "/organiser/webhooks/{endpoint}" Organisation(Post, "webhook") => organiser::notifications::webhooks::handle_action;
    POST "/organiser/orders/{order}/resend" Organisation(Orders, "resend") => organiser::order::resend;
    GET "/organiser/orders" Organisation(Orders) => organiser::orders::list;
    POST "/organiser/orders/refunds" Organisation(Money, "refund") => organiser::orders::refund_all;
    GET "/organiser/orders/{order}" Organisation(Orders) => organiser::order::show_one;
    POST "/organiser/orders/{order}/refund" Organisation(Money, "refund") => organiser::order::refund;
    POST "/organiser/orders/{order}/address" Organisation(Orders, "readdress") => organiser::order::change_buyer;
    GET "/organiser/orders/{order}/receipts" Organisation(Orders) => receipts::download_as_staff;
    POST "/organiser/orders/{order}/invoice" Organisation(Orders, "billing-address") => receipts::request_as_staff;
    POST "/organiser/orders/{order}/deadline" Organisation(Orders, "deadline") => organiser::finance::booking::extend_deadline;
    POST "/organiser/orders/{order}/link" Organisation(Orders, "link") => organiser::order::link;
    POST "/organiser/orders/{order}/transfer" Organisation(Money, "transfer") => organiser::finance::booking::confirm_transfer;
    POST "/organiser/orders/{order}/counter-payment" Organisation(Counter, "counter-payment") => organiser::finance::corrections::take_payment;
    POST "/organiser/orders/{order}/write-off" Organisation(Money, "write-off") => organiser::finance::corrections::write_off;
    POST "/organiser/orders/{order}/sync" Organisation(Money, "sync") => organiser::finance::corrections::sync_order;
    POST "/organiser/orders/{order}/reverse" Organisation(Money, "reversal") => organiser::finance::corrections::reverse_entry;
    POST "/organiser/orders/{order}/own-refund" Organisation(Money, "refund") => organiser::finance::booking::record_manual_refund;
    POST "/organiser/orders/{order}/counter-refund" Organisation(Counter, "refund") => organiser::finance::booking::record_manual_refund;
    GET "/organiser/box-office/cash-up" Organisation(Orders) => organiser::finance::cash_up::show_page;
    POST "/organiser/orders/{order}/cancel" Organisation(Money, "cancel-order") => organiser::finance::booking::cancel;
    GET "/organiser/money" Organisation(Money) => organiser::finance::ledger::show_ledger;
    POST "/organiser/money/bank" Organisation(Money, "bank") => organiser::finance::ledger::save_bank;
    POST "/organiser/money/settings" Organisation(Money, "seller") => organiser::settings::save_accounting;
    POST "/organiser/money/statement" Organisation(Money, "statement") => organiser::finance::statement::load;
    POST "/organiser/money/lines" Organisation(Money, "statement") => organiser::finance::statement_lines::assign;
    POST "/organiser/money/undo" Organisation(Money, "statement-undo") => organiser::finance::statement_lines::undo;
    POST "/organiser/money/unmatched" Organisation(Money, "resolve-payment") => organiser::finance::ledger::resolve_unmatched;
    POST "/organiser/money/payout" Organisation(Money) => organiser::finance::payout::compare;
    GET "/organiser/figures" Organisation(Reports) => organiser::demand::compare;
    GET "/organiser/showtimes/{showtime}/figures" Organisation(Reports) => organiser::demand::show_one;
    GET "/organiser/showtimes/{showtime}/report" Organisation(Reports) => organiser::report::show_sales;
    GET "/organiser/showtimes/{showtime}/guests" Organisation(Door) => organiser::report::show_guests;
    GET "/organiser/showtimes/{showtime}/door" Organisation(Door) => organiser::arrivals::show_page;
    POST "/organiser/showtimes/{showtime}/door" Organisation(Sales) => organiser::arrivals::change_scanners;
    GET "/door/{showtime}" Anybody => scanner::show_page;
    GET "/door/{showtime}/manifest.json" Anybody => scanner::manifest;
    GET "/organiser/showtimes/{showtime}/seats" Organisation(Sales) => organiser::seats::show_blocks;
    POST "/organiser/showtimes/{showtime}/seats" Organisation(Sales, "block") => organiser::seats::change;
    POST "/organiser/showtimes/{showtime}/seats/release" Organisation(Sales, "unblock") => organiser::seats::release;
    POST "/organiser/showtimes/{showtime}/seats/code" Organisation(Sales, "code") => organiser::seats::create_code;
    POST "/organiser/showtimes/{showtime}/seats/area" Organisation(Sales, "area") => organiser::seats::resize_area;
    GET "/account" Anybody => identity::account::show;
    POST "/account" Anybody => identity::account::handle_action;
    GET "/account/sign-in" Anybody => identity::sign_in::show;
    POST "/account/sign-in" Anybody => identity::sign_in::submit;
    GET "/account/register" Anybody => identity::sign_in::show_register;
    POST "/account/register" Anybody => identity::sign_in::register;
    GET "/account/reset" Anybody => identity::sign_in::show_forgot_password;
    POST "/account/reset" Anybody => identity::sign_in::request_password_reset;
    GET "/account/reset/{token}" Anybody => identity::email_links::show_reset;
    POST "/account/reset/{token}" Anybody => identity::email_links::reset;
    GET "/account/confirm/{token}" Anybody => identity::email_links::show_confirm;
    POST "/account/confirm/{token}" Anybody => identity::email_links::confirm;
    GET "/account/link/{token}" Anybody => identity::email_links::show_magic_link;
    POST "/account/link/{token}" Anybody => identity::email_links::redeem_magic_link;
    GET "/account/move/{token}" Anybody => identity::email_links::show_email_change;
    POST "/account/move/{token}" Anybody => identity::email_links::confirm_email_change;
    GET "/account/verify" Anybody => identity::two_factor::show_verify;
    POST "/account/verify" Anybody => identity::two_factor::verify;
    GET "/account/factor" Anybody => identity::two_factor::show_choice;
    POST "/account/factor" Anybody => identity::two_factor::choose_passkey;
    GET "/account/authenticator" Anybody => identity::two_factor::show_totp_setup;
    POST "/account/authenticator" Anybody => identity::two_factor::enable_totp;
    GET "/account/with/{provider}" Anybody => identity::sso::start_login;
    GET "/account/with/{provider}/back" Anybody => identity::sso::handle_callback;
    POST "/account/with/{provider}/back" Anybody => identity::sso::redirect_posted_callback;
    GET "/account/authorize" Anybody => identity::sso::show_consent;
    POST "/account/authorize" Anybody => identity::sso::submit_consent;
    GET "/vouched/{token}" Anybody => identity::sso::show_shop_handover;
    POST "/vouched/{token}" Anybody => identity::sso::accept_shop_handover;
    GET "/account/work" Anybody => identity::staff_access::show;
    POST "/account/work" Anybody => identity::staff_access::choose;
    GET "/invitations/{token}" Anybody => identity::staff_access::show_invitation;
    POST "/invitations/{token}" Anybody => identity::staff_access::accept;
    GET "/showtimes/{showtime}/entry" Anybody => identity::entry::show_entry;
    POST "/showtimes/{showtime}/entry" Owner => identity::entry::pass_gate;
    GET "/organiser/showtimes/{showtime}/entry" Organisation(Sales) => identity::entry::show_gate;
    POST "/organiser/showtimes/{showtime}/entry" Organisation(Sales, "entry") => identity::entry::change_gate;
    GET "/organiser/team" Organisation(Team) => identity::team::show_team;
    POST "/organiser/team" Organisation(Team) => identity::team::change_team;
    GET "/organiser/keys" Organisation(Team) => identity::team::show_keys;
    POST "/organiser/keys" Organisation(Team) => identity::team::change_keys;
    GET "/organiser/privacy" Organisation(Privacy) => identity::team::show_privacy;
    POST "/organiser/privacy" Organisation(Privacy) => identity::team::set_retention;
    POST "/organiser/privacy/erase" Organisation(Privacy, "erase") => identity::team::erase;
    POST "/organiser/privacy/export" Organisation(Privacy, "export-person") => identity::team::export;
    GET "/organiser/log" Organisation(Audit) => identity::audit_log::show;
    GET "/cluster/organisations" Admin => identity::organisations::show;
    POST "/cluster/organisations" Admin => identity::organisations::change;
    GET "/assets/{hash}/{*path}" Anybody => assets::show;
    GET "/sw.js" Anybody => assets::worker;
    GET "/pictures/{event}/{name}/{size}" Anybody => about::get_picture;
    GET "/api/docs" Anybody => api_docs::show_api_docs;
}

/// Redirects a GET of a form's URL to the page that contains the form, one path segment up. Browsers send such a GET
/// after a reload or from a bookmark.
pub(crate) fn redirect_to_form_page(method: &Method, uri: &Uri, headers: &HeaderMap) -> Option<Response> {
    let (page, _) = uri.path().trim_end_matches('/').rsplit_once('/')?;
    let is_read = matches!(*method, Method::GET | Method::HEAD) && problem::wants_html(uri, headers);
    is_read.then(|| Redirect::to(page).into_response())
}

/// Redirects a URL with a trailing slash to the same URL without it.
pub(crate) fn redirect_trailing_slash(uri: &Uri, headers: &HeaderMap) -> Option<Response> {
    let path = uri.path().strip_suffix('/').filter(|path| problem::wants_html(uri, headers) && !path.ends_with('/'))?;
    // Prevents an open redirect: browsers read a leading `//` as the start of a host name.
    let path = path.strip_prefix('/').filter(|path| !path.starts_with(['/', '\\']))?;
    let query = uri.query().map(|query| format!("?{query}")).unwrap_or_default();
    Some(Redirect::permanent(&format!("/{path}{query}")).into_response())
}
