//! The scans and the storage of signals at sizes that the model's tests do not reach: several pages of tickets.

use super::PAGE_LEN;
use crate::bounds::Bounds;
use crate::*;

const TOUR: TourId = TourId::new(GroupId(1), 1);
/// The tickets of the first round that have signals. Its first page begins late, its third is missing, and its last is short.
const WITH_SIGNALS: [std::ops::RangeInclusive<u64>; 2] = [600..=2_048, 3_073..=3_100];
const JOINED: u64 = 3_200;

fn run(shard: &mut Shard, command: ShardCommand) {
    shard.apply(Timestamp(1_000), &[Envelope { request: None, command }]).remove(0).result.unwrap();
}

fn join(shard: &mut Shard, round: u8, user: u64, network: u8) {
    let signals = Signals { network: [0, 0, 0, 0, 0, network], ..Signals::default() };
    let join = JoinRound { showtime: TOUR.round(round), user: UserId(user.into()), credentials: None, signals };
    run(shard, ShardCommand::JoinRound(Box::new(join)));
}

/// Each user of the first round has the ticket of their own number. The even ones share network 1 with the second round's
/// only buyer, and the odd ones share network 2.
fn tour_with_signals(bounds: Bounds) -> Shard {
    let mut shard = Shard::with_bounds(TOUR.group(), bounds);
    let change = |change| ShardCommand::ChangeTour(Box::new(ChangeTour { tour: TOUR, change }));
    let sale = Sale { method: Method::Draw, ..Sale::default() };
    let round = NewRound::new(String::new(), sale, Gate::default(), [1; 32]);
    run(&mut shard, ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 }));
    run(&mut shard, change(TourChange::Create(OrganisationId(1), TourLimit::default(), vec![round; 2])));
    run(&mut shard, change(TourChange::SetReview(true)));
    for user in 1..=JOINED {
        let has_signals = WITH_SIGNALS.iter().any(|users| users.contains(&user));
        join(&mut shard, 0, user, if has_signals { 1 + (user % 2) as u8 } else { 0 });
    }
    join(&mut shard, 1, 9_000, 1);
    shard
}

/// Bounds with which a query's pages end inside the pages of signals.
fn short_pages(query_step_cost_max: usize) -> Bounds {
    Bounds { places_scanned_max: 1_504, query_step_cost_max, ..Bounds::PRODUCTION }
}

fn member_pages(shard: &Shard, cutoff: Option<&ReviewCutoff>, limit: u32) -> Vec<Vec<UserId>> {
    let filter = SignalFilter::default().with(SignalKind::Network, 1);
    let mut pages = Vec::new();
    let mut next = Some(ScanCursor::default());
    while let Some(from) = next {
        let page = shard.ask(GetGroupMembers { tour: TOUR, filter, cutoff: cutoff.cloned(), from, limit }).unwrap();
        pages.push(page.people);
        next = page.next;
    }
    pages
}

fn even_users_until(last: u64) -> Vec<UserId> {
    let users = WITH_SIGNALS.into_iter().flatten().filter(|user| user % 2 == 0 && *user <= last);
    users.map(|user| UserId(user.into())).collect()
}

#[test]
fn group_is_found_across_pages_and_rounds() {
    let shard = tour_with_signals(short_pages(4_096));
    let expected = [even_users_until(JOINED), vec![UserId(9_000)]].concat();
    for limit in [1, 100, u32::MAX] {
        assert_eq!(member_pages(&shard, None, limit).concat(), expected, "limit {limit}");
    }
}

#[test]
fn cutoff_ends_a_scan_inside_a_page() {
    let shard = tour_with_signals(short_pages(4_096));
    let cutoff = ReviewCutoff { joined: vec![1_030], last_order: 0 };
    assert_eq!(member_pages(&shard, Some(&cutoff), u32::MAX), [even_users_until(1_030)]);
}

#[test]
fn budget_does_not_change_where_a_page_ends() {
    let [stepped, whole] = [1, usize::MAX].map(|budget| tour_with_signals(short_pages(budget)));
    let pages = member_pages(&stepped, None, u32::MAX);
    assert_eq!(pages[0], even_users_until(1_504));
    assert_eq!(pages, member_pages(&whole, None, u32::MAX));
}

#[test]
fn each_signal_is_paged_out_once() {
    let shard = tour_with_signals(short_pages(1));
    let mut values = Vec::new();
    let mut next = Some(ScanCursor::default());
    while let Some(from) = next {
        let query = GetSignals { tour: TOUR, kind: SignalKind::Network, filter: SignalFilter::default(), from };
        let page = shard.ask(query).unwrap();
        values.extend(page.values);
        next = page.next;
    }
    assert_eq!(values, Vec::from_iter(WITH_SIGNALS.into_iter().flatten().map(|user| 1 + user % 2).chain([1])));
}

#[test]
fn cursor_beyond_the_end_finds_nothing() {
    let shard = tour_with_signals(Bounds::PRODUCTION);
    let filter = SignalFilter::default();
    for from in [(1 << 33) - 1, 256 << 32, u64::MAX].map(ScanCursor) {
        let signals = shard.ask(GetSignals { tour: TOUR, kind: SignalKind::Network, filter, from });
        assert_eq!(signals.unwrap(), SignalPage::default());
        let orders = shard.ask(GetReviewedOrders { tour: TOUR, filter, from });
        assert_eq!(orders.unwrap(), ReviewedOrderPage::default());
        for filter in [filter, filter.with(SignalKind::Card, 1)] {
            let members = shard.ask(GetGroupMembers { tour: TOUR, filter, cutoff: None, from, limit: 1 });
            assert_eq!(members.unwrap(), MemberPage::default());
        }
    }
}

#[test]
fn full_page_of_signals_has_no_spare_room() {
    let shard = tour_with_signals(Bounds::PRODUCTION);
    let capacities = shard.review.signals.with_prefix(&[TOUR.first_round().0]).map(|(_, page)| page.capacity() as u64);
    assert_eq!(Vec::from_iter(capacities), [PAGE_LEN, PAGE_LEN, 32]);
}

#[test]
fn signals_without_a_ticket_or_an_expiry_do_not_load() {
    let load_after = |corrupt: fn(&mut Shard)| {
        let mut shard = tour_with_signals(Bounds::PRODUCTION);
        corrupt(&mut shard);
        Shard::load(TOUR.group(), shard.rows().into_iter()).err().map(|error| error.reason).unwrap_or_default()
    };
    assert_eq!(load_after(|_| {}), "");
    let misplaced = load_after(|shard| shard.review.signals.insert([TOUR.round(1).0, 1], vec![Signals::default()]));
    assert!(misplaced.contains("does not fit its tickets"), "{misplaced}");
    let endless = load_after(|shard| _ = shard.review.expiries.remove(TOUR.round(1)));
    assert!(endless.contains("never expire"), "{endless}");
}
