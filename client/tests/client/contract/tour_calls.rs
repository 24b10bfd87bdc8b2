//! Exercises the client's calls for tours, ballots and pass terms, like `every_call`.

use super::comparison::{CallFn, Comparison};
use super::macros::{debug_result, define_calls, record_argument, with};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use time::OffsetDateTime;
use vestibule_client::*;

pub(super) async fn run_all(comparison: &mut Comparison<'_>) {
    let client = &comparison.client.clone();
    let arguments = &RefCell::new(BTreeSet::new());
    define_calls!($, comparison, client, arguments);
    let token = &Token::new("secret");
    let key = &client.new_key();
    let id = &TourId::from("tour_1");
    let event = &EventId::from("event_1");
    let new_round = with!(NewRound::default(), name: "Presale".to_owned(), entry: Some(EntryRulesChange::default()));
    let limit = with!(TourLimitChange::default(), max_seats_per_buyer: Some(Some(4)), limit_by_address: Some(true));
    let bare = NewTour::new(event.clone(), vec![NewRound::default()]);
    let full = with!(bare.clone(), limit: limit.clone(), expected_buyers: Some(50_000), own_group: Some(true));
    let date =
        ShowtimeRequest::new(event.clone(), VenueId::from("venue_1"), OffsetDateTime::UNIX_EPOCH, BTreeMap::new());
    let showtime = &ShowtimeId::from("showtime_1");
    let turn = with!(BallotSettings::default(), turn_seconds: Some(86_400));
    let terms = with!(
        PassTermsChange::default(),
        transfers: Some("fromHours".to_owned()),
        transfer_hours: Some(24),
        code_hours: Some(Some(24)),
        check_names: Some(false)
    );
    calls! {
        add_round(token, id, &with!(NewRound::default(), ballot: Some(turn.clone())), key);
        ballot(token, id, showtime);
        change_ballot(token, id, showtime, &BallotSettings::default(), key);
        change_ballot(token, id, showtime, &turn, key);
        stop_waiting_for_invitations(token, id, showtime, key);
        pass_terms(token, showtime);
        readiness(token, showtime);
        change_pass_terms(token, showtime, &PassTermsChange::default(), key);
        change_pass_terms(token, showtime, &terms, key);
        change_pass_terms(token, showtime, &with!(PassTermsChange::default(), code_hours: Some(None)), key);
        create_tour(token, &bare, key);
        create_tour(token, &full, key);
        tour(id);
        tours(token, event);
        change_tour_limit(token, id, &TourLimitChange::default(), key);
        change_tour_limit(token, id, &limit, key);
        change_tour_limit(token, id, &with!(TourLimitChange::default(), max_seats_per_buyer: Some(None)), key);
        add_round(token, id, &new_round, key);
        round(token, id, &ShowtimeId::from("showtime_1"));
        rename_round(token, id, &ShowtimeId::from("showtime_1"), "a b&c", key);
        add_tour_date(token, id, &date, key);
    }
    arguments.take().iter().for_each(|printed| comparison.argument(printed));
}
