//! Compares the released entry point with [`Page::render`].

use super::*;
use crate::views::WaitlistPage;
use crate::{Language, samples};

#[test]
fn gallery_is_identical_through_both_entry_points() {
    for language in Language::OFFERED {
        for samples::Sample { name, page, frame, mut details } in released_samples(language) {
            let html = page.render(&frame, &details).expect("a page");
            let view = released_view(page, &mut details);
            assert_eq!(render_page(&view, &frame, &details).expect("a page"), html, "{name}");
        }
    }
}

/// Expresses a page as callers of the released entry point do.
pub(in crate::compat) fn released_view(page: Page, details: &mut PageDetails) -> View {
    let organiser = &mut details.organiser;
    match page {
        Page::Run(..) | Page::Phases(..) | Page::EntryDays(..) | Page::OtherDates(..) | Page::View(_) => {
            unreachable!("`View` has no such page")
        }
        Page::Home(view) => View::Home(view),
        Page::Event(view) => View::Event(view),
        Page::Queue(view) => View::Line(view),
        Page::Draw(view) => View::Draw(view),
        Page::Seats(view) => View::Seats(view),
        Page::Checkout(view) => View::Checkout(view),
        Page::Order(view) => View::Order(view),
        Page::Tickets(view) => View::Tickets(view),
        Page::DeviceTransfer(view) => View::Place(view),
        Page::SignIn(view) => View::SignIn(view),
        Page::ShowtimeList(view) => View::Evenings(view),
        Page::Console(view) => View::Console(view),
        Page::OrderList(view) => View::FoundOrders(view),
        Page::OrganiserOrder(view) => View::HouseOrder(view),
        Page::RefundConfirmation(view) => View::RefundQuestion(view),
        Page::SalesReport(view) => View::SalesReport(view),
        Page::GuestList(view) => View::GuestList(view),
        Page::BlockedSeats(view) => View::KeptSeats(view),
        Page::Problem(view) => View::Problem(view),
        Page::Cluster(view) => View::Cluster(view),
        Page::Planner(view) => View::Planner(view),
        Page::SaleSettings(view) => View::SaleTerms(view),
        Page::ApiReference(view) => View::Api(view),
        Page::Canceled(view) => View::Canceled(view),
        Page::ChangeShowtime(view) => View::ChangeShow(view),
        Page::EventDetails(view) => View::DescribeShow(view),
        Page::Sandbox(view) => View::Sandbox(view),
        Page::PaymentReturn(view) => View::PaidElsewhere(view),
        Page::Finance(view) => View::Money(view),
        Page::Statement(view) => View::Statement(view),
        Page::Payout(view) => View::Payout(view),
        Page::Notifications(view) => View::Post(view),
        Page::Identity(view) => View::People(view),
        Page::Statistics(page) => replace_list(&mut organiser.statistics.showtime, page),
        Page::Comparison(page) => replace_list(&mut organiser.statistics.comparison, page),
        Page::CheckIn(page) => replace_list(&mut organiser.check_in.arrivals, page),
        Page::Scanner(page) => replace_list(&mut organiser.check_in.scanner, page),
        Page::Settings(page) => replace_list(&mut organiser.settings, page),
        Page::Counter(page) => replace_list(&mut organiser.counter, page),
        Page::CashUp(page) => replace_list(&mut organiser.cash_up, page),
        Page::RoomList(RoomListPage { rooms, forms, .. }) => {
            replace_list(&mut details.rooms, RoomsPage { rooms, setup: None, forms })
        }
        Page::Room(RoomPage { room, setup, forms }) => {
            replace_list(&mut details.rooms, RoomsPage { rooms: vec![room], setup: Some(setup), forms })
        }
        Page::RoomExit(page) => {
            details.room_exit = Some(page);
            View::SignIn(SignIn { code: None, over: false })
        }
        Page::Pass(show, page) => {
            details.ticket.passes.page = Some(page);
            View::Place(PlacePage { show, token: String::new(), place: None, ends_at: None, order: None })
        }
        Page::Waitlist(ShowtimeForm { show, forms }, page) => match details.waitlist.page.insert(page) {
            WaitlistPage::Organiser { .. } => View::DescribeShow(DescribeShow { show, forms, zones: Vec::new() }),
            _ => View::Post(NotificationsPage::Contact { show, ticket: String::new(), forms }),
        },
        Page::Pricing(ShowtimeForm { show, forms }, page) => {
            organiser.change.pricing = Some(page);
            View::DescribeShow(DescribeShow { show, forms, zones: Vec::new() })
        }
        Page::Branding(BrandingPage { forms }) => {
            details.is_branding_page = true;
            View::Post(NotificationsPage::Mails { forms, kinds: Vec::new() })
        }
    }
}

fn replace_list<T>(field: &mut Option<T>, page: T) -> View {
    *field = Some(page);
    View::Evenings(ShowtimeListPage::default())
}

/// The samples of the pages that the released entry point can express.
pub(in crate::compat) fn released_samples(language: Language) -> impl Iterator<Item = samples::Sample> {
    samples::all(language)
        .into_iter()
        .filter(|it| !matches!(it.page, Page::Phases(..) | Page::EntryDays(..) | Page::OtherDates(..) | Page::View(_)))
}
