//! The pages: the same use cases as the JSON calls, as HTML and forms. `vestibule-web` decides how they look, `desk`
//! what is allowed.
//!
//! A form that succeeds redirects to the next page (303), so that reloading sends nothing again. A form that is refused
//! shows its page again, with the entered values and the reason. Browsers may reopen the address of a form by GET: that
//! redirects to the form's page. No GET changes anything.
//!
//! `visit`: who sends the request. `form`: the fields of a form, `upload`: with a file. `scene`: what the pages of a showtime
//! are made from; `line`, `seats`, `checkout`: those pages; `showtime`: chooses one for a visitor; `line_forms`, `hold_forms`,
//! `paying`: what is sent from them. `orders`: the page of an order, with `order_money`: what it waits for.
//! `returning`: the way back from a payment provider, and `sandbox`: its stand-in. `draw`: how the line was drawn.
//! `position`, `estimate`: where a ticket stands, and how long it waits. `turns`: the banner that says so. `lapse`: a
//! checkout whose seats are no longer held. `typed`: what was typed there.
//! `about`: what all of them tell of a show and its seller. `short_link`: tickets, and
//! `place`: a place opened on another device. `problem`: error pages. `organiser`: pages for the staff of a house.
//! `contact`: how to hear of one's turn. `mailbox`: that of the demo, and `letter_frame`: a mail within a page.
//! `cluster`, `deliveries`: the pages for operators. `api`: the JSON calls, for programmers.

mod about;
mod api;
mod assets;
mod catalogue;
mod checkout;
mod cluster;
mod contact;
mod deliveries;
mod draw;
mod estimate;
mod form;
mod hold_forms;
mod html;
mod lapse;
mod letter_frame;
mod line;
mod line_forms;
mod mailbox;
mod order_money;
mod orders;
mod organiser;
mod paying;
mod place;
mod position;
pub(crate) mod problem;
mod returning;
mod sandbox;
mod scene;
mod seats;
mod short_link;
mod showtime;
mod tickets;
mod turns;
mod typed;
mod upload;
mod values;
mod visit;

use crate::http::table::table;
use axum::response::{IntoResponse, Redirect, Response};
pub(crate) use html::{HSTS, Page};
use http::{HeaderMap, Method, Uri};
pub(crate) use line_forms::ADMITTED;

table! {
    /// The pages and their forms.
    PAGES, pages below "":
    GET "/" Anybody => catalogue::home;
    GET "/events/{event}" Anybody => catalogue::event;
    GET "/showtimes/{showtime}" Anybody => showtime::show;
    GET "/showtimes/{showtime}/draw" Anybody => draw::show_draw;
    POST "/showtimes/{showtime}/join" Owner => line_forms::join;
    POST "/showtimes/{showtime}/claim" Owner => line_forms::claim;
    POST "/showtimes/{showtime}/leave" Owner => line_forms::leave;
    POST "/showtimes/{showtime}/stay" Owner => line_forms::stay;
    POST "/showtimes/{showtime}/checkout" Owner => paying::step_aside;
    GET "/showtimes/{showtime}/contact" Owner => contact::show_page;
    POST "/showtimes/{showtime}/contact" Owner => contact::save;
    GET "/turns" Anybody => line::show_turns;
    POST "/showtimes/{showtime}/hold" Owner => hold_forms::hold;
    POST "/holds/{hold}/change" Owner => hold_forms::change;
    GET "/holds/{hold}/change" Owner => hold_forms::back;
    POST "/holds/{hold}/extend" Owner => hold_forms::extend;
    GET "/holds/{hold}/extend" Owner => hold_forms::back;
    POST "/holds/{hold}/release" Owner => hold_forms::release;
    GET "/holds/{hold}/release" Owner => hold_forms::back;
    POST "/holds/{hold}/order" Owner => paying::order;
    GET "/holds/{hold}/order" Owner => hold_forms::back;
    GET "/orders/{order}" Owner => orders::show_order;
    POST "/orders/{order}/pay" Owner => paying::pay;
    POST "/orders/{order}/cancel" Owner => paying::cancel;
    POST "/orders/{order}/link" Owner => short_link::renew;
    GET "/paid/{order}/{payment}" Anybody => returning::come_back;
    GET "/sandbox/{reference}" Anybody => sandbox::show;
    POST "/sandbox/{reference}" Anybody => sandbox::choose;
    GET "/t" Anybody => short_link::typed;
    GET "/t/{code}" Anybody => short_link::open;
    GET "/t/{code}/{file}" Anybody => short_link::file;
    GET "/mailbox" Anybody => mailbox::show_newest;
    GET "/mailbox/{mail}" Anybody => mailbox::show_one;
    GET "/mailbox/{mail}/{part}" Anybody => mailbox::show_part;
    GET "/tickets" Anybody => tickets::show_all;
    GET "/place/{token}" Anybody => place::show_place;
    POST "/place/{token}" Anybody => place::take;
    GET "/place/{token}/code.svg" Anybody => place::code;
    GET "/sign-in" Anybody => organiser::sign_in::explain;
    GET "/sign-in/{code}" Anybody => organiser::sign_in::show;
    POST "/sign-in/{code}" Anybody => organiser::sign_in::take;
    POST "/organiser/sign-out" Anybody => organiser::sign_in::leave;
    GET "/organiser" House => organiser::evenings::list;
    GET "/organiser/new" House => organiser::planner::handlers::begin;
    POST "/organiser/new" House => organiser::planner::handlers::make;
    GET "/organiser/drafts/{showtime}" House => organiser::planner::handlers::go_on;
    GET "/organiser/drafts/{showtime}/{step}" House => organiser::planner::handlers::show_step;
    POST "/organiser/drafts/{showtime}/{step}" House => organiser::planner::handlers::save;
    POST "/organiser/showtimes/{showtime}/copy" House => organiser::planner::handlers::copy;
    GET "/organiser/showtimes/{showtime}" House => organiser::console::show_live;
    POST "/organiser/showtimes/{showtime}/line" House => organiser::console::steer;
    POST "/organiser/showtimes/{showtime}/pace" House => organiser::console::set_pace;
    POST "/organiser/showtimes/{showtime}/message" House => organiser::console::tell;
    GET "/organiser/showtimes/{showtime}/sale" House => organiser::terms::show_terms;
    POST "/organiser/showtimes/{showtime}/sale" House => organiser::terms::change;
    POST "/organiser/showtimes/{showtime}/sale/addresses" House => organiser::terms::count_addresses;
    POST "/organiser/showtimes/{showtime}/sale/rush" House => organiser::terms::expect_rush;
    POST "/organiser/showtimes/{showtime}/sale/transfers" House => organiser::terms::offer_transfers;
    GET "/organiser/showtimes/{showtime}/change" House => organiser::change::show_page;
    POST "/organiser/showtimes/{showtime}/change/move" House => organiser::change::move_to;
    POST "/organiser/showtimes/{showtime}/change/prices" House => organiser::change::reprice;
    POST "/organiser/showtimes/{showtime}/change/cancel" House => organiser::change::cancel;
    GET "/organiser/showtimes/{showtime}/about" House => organiser::about::show_page;
    POST "/organiser/showtimes/{showtime}/about/show" House => organiser::about::save_show;
    POST "/organiser/showtimes/{showtime}/about/venue" House => organiser::about::save_venue;
    POST "/organiser/showtimes/{showtime}/about/seller" House => organiser::about::save_seller;
    GET "/cluster" Admin => cluster::show_cluster;
    POST "/cluster" Admin => cluster::change;
    GET "/cluster/deliveries" Admin => deliveries::show_page;
    POST "/cluster/deliveries" Admin => deliveries::mend;
    GET "/organiser/mail" House => organiser::post::mails::list;
    POST "/organiser/mail" House => organiser::post::mails::save_colour;
    GET "/organiser/mail/{kind}/{language}" House => organiser::post::mails::show_one;
    POST "/organiser/mail/{kind}/{language}" House => organiser::post::mails::save;
    POST "/organiser/mail/{kind}/{language}/test" House => organiser::post::mails::send_trial;
    GET "/organiser/mail/{kind}/{language}/preview" House => organiser::post::mails::preview;
    POST "/organiser/mail/{kind}/{language}/preview" House => organiser::post::mails::preview_typed;
    GET "/organiser/showtimes/{showtime}/messages" House => organiser::post::messages::show_page;
    POST "/organiser/showtimes/{showtime}/messages" House => organiser::post::messages::send;
    GET "/organiser/showtimes/{showtime}/messages/preview" House => organiser::post::messages::preview;
    POST "/organiser/showtimes/{showtime}/messages/preview" House => organiser::post::messages::preview_typed;
    GET "/organiser/webhooks" House => organiser::post::webhooks::list;
    POST "/organiser/webhooks" House => organiser::post::webhooks::add;
    GET "/organiser/webhooks/{endpoint}" House => organiser::post::webhooks::show_one;
    POST "/organiser/webhooks/{endpoint}" House => organiser::post::webhooks::act;
    POST "/organiser/orders/{order}/resend" House => organiser::order::resend;
    GET "/organiser/orders" House => organiser::orders::list;
    POST "/organiser/orders/refunds" House => organiser::orders::refund_all;
    GET "/organiser/orders/{order}" House => organiser::order::show_one;
    POST "/organiser/orders/{order}/refund" House => organiser::order::refund;
    POST "/organiser/orders/{order}/address" House => organiser::order::readdress;
    POST "/organiser/orders/{order}/link" House => organiser::order::link;
    POST "/organiser/orders/{order}/transfer" House => organiser::money::booking::confirm_transfer;
    POST "/organiser/orders/{order}/own-refund" House => organiser::money::booking::book_own_refund;
    POST "/organiser/orders/{order}/cancel" House => organiser::money::booking::cancel;
    GET "/organiser/money" House => organiser::money::books::show_books;
    POST "/organiser/money/bank" House => organiser::money::books::save_bank;
    POST "/organiser/money/statement" House => organiser::money::statement::load;
    POST "/organiser/money/lines" House => organiser::money::statement::assign;
    POST "/organiser/money/payout" House => organiser::money::payout::compare;
    GET "/organiser/figures" House => organiser::demand::compare;
    GET "/organiser/showtimes/{showtime}/figures" House => organiser::demand::show_one;
    GET "/organiser/showtimes/{showtime}/report" House => organiser::report::show_sales;
    GET "/organiser/showtimes/{showtime}/guests" House => organiser::report::show_guests;
    GET "/organiser/showtimes/{showtime}/seats" House => organiser::seats::show_kept;
    POST "/organiser/showtimes/{showtime}/seats" House => organiser::seats::change;
    POST "/organiser/showtimes/{showtime}/seats/release" House => organiser::seats::release;
    POST "/organiser/showtimes/{showtime}/seats/code" House => organiser::seats::make_code;
    POST "/organiser/showtimes/{showtime}/seats/area" House => organiser::seats::size_area;
    GET "/assets/{hash}/{*path}" Anybody => assets::show;
    GET "/sw.js" Anybody => assets::worker;
    GET "/pictures/{event}/{name}/{size}" Anybody => about::picture;
    GET "/api/docs" Anybody => api::show_calls;
}

/// Redirects a GET of a form's address to the page with the form, which is one level above. Browsers send such a GET
/// after a reload or from a bookmark.
pub(crate) fn above_form(method: &Method, uri: &Uri, headers: &HeaderMap) -> Option<Response> {
    let (page, _) = uri.path().trim_end_matches('/').rsplit_once('/')?;
    let is_read = matches!(*method, Method::GET | Method::HEAD) && problem::is_wanted(uri, headers);
    is_read.then(|| Redirect::to(page).into_response())
}

/// Redirects an address with a slash at its end to the page without it.
pub(crate) fn without_slash(uri: &Uri, headers: &HeaderMap) -> Option<Response> {
    let path = uri.path().strip_suffix('/').filter(|path| problem::is_wanted(uri, headers) && !path.ends_with('/'))?;
    // After two slashes a browser would read the name of another host.
    let path = path.strip_prefix('/').filter(|path| !path.starts_with(['/', '\\']))?;
    let query = uri.query().map(|query| format!("?{query}")).unwrap_or_default();
    Some(Redirect::permanent(&format!("/{path}{query}")).into_response())
}
