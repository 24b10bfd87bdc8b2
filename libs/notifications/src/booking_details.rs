//! The localised data that an email or a ticket shows. Rendering it needs no further cluster calls.

use crate::entry_days::former_entry;
use crate::organisation::OrganisationSettings;
use crate::passes::{OrderPass, Pass, PassPlace};
use crate::reader::{ShowtimeInfo, ShowtimeSeats};
use crate::running_time::RunningTime;
use crate::{seats, time_zones};
use jiff::tz::{TimeZone, TimeZoneDatabase};
use std::sync::Arc;
use vestibule_documents::isolate;
use vestibule_engine::{CategoryId, Money, OrderLines, OrderView, PassRules, Picture, Places, TicketId, Timestamp};
use vestibule_web::views::{self, Moment};
use vestibule_web::{Language, Words};

/// A showtime and one buyer's order for it, ready for rendering.
#[derive(Debug, Clone)]
pub struct BookingDetails {
    pub(crate) organisation: Arc<OrganisationSettings>,
    pub(crate) language: Language,
    pub(crate) now: Timestamp,
    pub(crate) show: Show,
    /// The buyer's name.
    pub(crate) name: Option<String>,
    /// The human-readable order number.
    pub(crate) number: Option<String>,
    /// The order total, if the order is paid.
    pub(crate) paid: Option<views::Money>,
    /// The valid tickets.
    pub(crate) tickets: Vec<Ticket>,
    /// Whether the order has further valid tickets, which the buyer has sent to other people.
    pub(crate) has_sent_tickets: bool,
    pub(crate) pass_rules: PassRules,
    pub(crate) adjustments: Adjustments,
    /// The link to the tickets or to the queue position.
    pub(crate) link: String,
}

#[derive(Debug, Clone)]
pub(crate) struct Show {
    pub(crate) title: String,
    pub(crate) artwork: Option<Arc<Picture>>,
    pub(crate) starts_at: Timestamp,
    pub(crate) zone: Option<String>,
    /// When the places that the email is about first admit, if they have entry days.
    pub(crate) first_entry: Option<Timestamp>,
    /// How many minutes before the start the doors open.
    pub(crate) doors: Option<u32>,
    /// `None` unless the event states a running time.
    pub(crate) ends_at: Option<Timestamp>,
    pub(crate) venue: String,
    /// The venue with its address and city.
    pub(crate) location: String,
    /// The start time before the latest rescheduling, and the time of that change.
    pub(crate) moved: Option<(Timestamp, Timestamp)>,
    /// Why the showtime was rescheduled or cancelled.
    pub(crate) reason: String,
    pub(crate) is_canceled: bool,
    /// Whether the email is about a turn in which the buyer has yet to choose among dates.
    pub(crate) has_other_dates: bool,
    /// The iCalendar UID. `sequence` is the revision number.
    pub(crate) uid: String,
    pub(crate) sequence: u32,
}

#[derive(Debug, Clone)]
pub(crate) struct Ticket {
    pub(crate) number: String,
    pub(crate) place: String,
    /// The seat's marks, such as a restricted view.
    pub(crate) marks: Option<String>,
    /// The name of the ticket type, unless it is the full price.
    pub(crate) type_name: Option<String>,
    /// What the holder must show at the door.
    pub(crate) condition: Option<String>,
    pub(crate) price: Option<String>,
    /// `None` while it is withheld.
    pub(crate) code: Option<String>,
    /// When the ticket is first valid, and all its entry windows as text. `None` if it is valid at any time.
    pub(crate) validity: Option<(Timestamp, String)>,
    /// The end of its last entry day.
    pub(crate) valid_until: Option<Timestamp>,
}

impl Ticket {
    /// The seat's marks, the ticket type and its condition, in one line.
    pub(crate) fn labels(&self, words: Words) -> Option<String> {
        let validity = self.validity.as_ref().map(|it| format!("{}: {}", words.word("valid"), it.1));
        let labels = [&self.marks, &self.type_name, &self.condition, &validity];
        let labels: Vec<&str> = labels.into_iter().flatten().map(String::as_str).collect();
        (!labels.is_empty()).then(|| labels.join(" · "))
    }
}

impl Show {
    pub(crate) fn new(info: &ShowtimeInfo, uid: String) -> Self {
        let billing = &info.schedule;
        let cancellation = info.terms.cancellation.as_ref();
        let number = |name| info.event.get(name)?.parse().ok().filter(|minutes| *minutes > 0);
        let place = [Some(&billing.venue.name), info.venue.get("address"), Some(&billing.venue.city)];
        let place: Vec<&str> =
            place.into_iter().flatten().map(String::as_str).filter(|part| !part.is_empty()).collect();
        let zone = time_zones::named(billing.venue.time_zone.as_deref());
        let reason = cancellation.map(|it| &it.reason).or(billing.moved.as_ref().map(|moved| &moved.reason));
        Self {
            title: info.title.clone(),
            artwork: info.artwork.clone(),
            starts_at: billing.starts_at,
            first_entry: None,
            zone: billing.venue.time_zone.clone(),
            doors: number("doorsMinutes"),
            ends_at: RunningTime::stated(&info.event).map(|it| it.end(billing.starts_at, &zone)),
            venue: billing.venue.name.clone(),
            location: place.join(", "),
            moved: billing.moved.as_ref().map(|moved| (moved.before, moved.at)),
            reason: reason.cloned().unwrap_or_default(),
            is_canceled: cancellation.is_some(),
            has_other_dates: false,
            uid,
            sequence: u32::try_from(info.version).unwrap_or(u32::MAX / 2) + u32::from(cancellation.is_some()),
        }
    }

    /// Notes the categories of the places that an email without tickets is about.
    pub(crate) fn for_places(self, info: &ShowtimeInfo, categories: impl Iterator<Item = CategoryId>) -> Self {
        let entries = categories.map(|category| info.options.windows_of(category).next().map(|first| first.from));
        Self { first_entry: entries.min().flatten(), ..self }
    }
}

/// Formats an amount for a language.
pub(crate) fn format_money(amount: Money, language: Language) -> String {
    Words::of(language).money(&money_view(amount))
}

pub(crate) fn money_view(amount: Money) -> views::Money {
    views::Money { amount: amount.amount, currency: amount.currency.to_string() }
}

/// The price of an order. `OrderView::total` does not follow exchanges, so the lines take precedence.
pub(crate) fn order_price(order: &OrderView, lines: Option<&OrderLines>) -> Money {
    let Some(all) = lines else { return order.total };
    let prices = all.lines.iter().filter(|line| !line.is_exchanged).map(|line| line.price.amount);
    Money { amount: prices.fold(0, i64::saturating_add), ..order.total }
}

/// What an order's valid tickets do not show.
#[derive(Debug, Clone, Default)]
pub(crate) struct Adjustments {
    /// The label and amount of the discount that the prices include.
    pub(crate) discount: Option<(String, String)>,
    void_places: Vec<String>,
}

impl Adjustments {
    pub(crate) fn new(order: &OrderView, all: &OrderLines, seating: &ShowtimeSeats, words: Words) -> Self {
        let lines = all.lines.iter().filter(|line| !line.is_exchanged);
        let amount = lines.clone().map(|line| line.discount.amount).fold(0, i64::saturating_add);
        let label =
            all.promo_code.as_ref().filter(|_| amount > 0).map(|code| words.say("email-discount", &[("code", code)]));
        let void = lines.filter(|line| line.state == vestibule_engine::LineState::Void);
        Self {
            discount: label.map(|label| (label, words.money_column(&money_view(Money { amount, ..order.total })))),
            void_places: void.filter_map(|line| Some(place_of(line.line_id.into(), seating, words)?.0)).collect(),
        }
    }
}

/// The name and category of a seat or standing place.
pub(crate) fn place_of(pass_place: PassPlace, seating: &ShowtimeSeats, words: Words) -> Option<(String, CategoryId)> {
    let ShowtimeSeats { map, index, .. } = seating;
    match pass_place {
        PassPlace::Seat(seat) => {
            let views::SeatName { section, row, seat: number, marks } = seats::name_of(map, index, seat)?;
            let name = views::SeatName { section: isolate(section), row: isolate(row), seat: isolate(number), marks };
            Some((words.seat(&name), index.category(seat)?))
        }
        PassPlace::InArea(area, _) => map.area(area).map(|area| (isolate(area.name.clone()), area.category)),
    }
}

/// A place's name, followed by its marks: `Stalls, row H, seat 7 (Restricted view)`.
pub(crate) fn with_marks(place: String, marks: Option<&str>) -> String {
    match marks {
        Some(marks) => format!("{place} ({marks})"),
        None => place,
    }
}

/// One line for each seat and for each standing area.
pub(crate) fn place_names(places: &Places, seating: &ShowtimeSeats, words: Words) -> Vec<String> {
    let ShowtimeSeats { map, index, .. } = seating;
    let mut ids = places.seats.to_vec();
    ids.sort_by_cached_key(|&seat| seats::listed_at(map, index, seat));
    let seats = ids.into_iter().filter_map(|seat| seats::name_of(map, index, seat));
    let seats = seats.map(|name| with_marks(words.seat(&name), words.seat_marks(&name).as_deref()));
    let area = |&(area, quantity): &(_, u32)| Some(format!("{quantity} × {}", map.area(area)?.name));
    seats.chain(places.areas.iter().filter_map(area)).collect()
}

/// Returns an order's valid tickets, sorted as on the order page.
pub(crate) fn tickets(
    mut passes: Vec<OrderPass>,
    seating: &ShowtimeSeats,
    info: &ShowtimeInfo,
    language: Language,
) -> Vec<Ticket> {
    let ShowtimeSeats { map, index, .. } = seating;
    let words = Words::of(language);
    let seat_of = |pass: &Pass| if let PassPlace::Seat(seat) = pass.place { Some(seat) } else { None };
    passes.sort_by_cached_key(|it| seat_of(&it.pass).map(|seat| seats::listed_at(map, index, seat)));
    let ticket = |OrderPass { pass, number, line, .. }| {
        let (place, category) = place_of(pass.place, seating, words)?;
        let seat = seat_of(&pass).and_then(|seat| seats::name_of(map, index, seat));
        let text = |text: &String| (!text.is_empty()).then(|| isolate(text.clone()));
        let local = |at: Timestamp| Moment { millis: at.0 as i64, zone: info.schedule.venue.time_zone.clone() };
        let periods: Vec<_> =
            info.options.windows_of(category).map(|it| words.period(&local(it.from), &local(it.until))).collect();
        Some(Ticket {
            number,
            place,
            validity: info.options.windows_of(category).next().map(|first| (first.from, periods.join("; "))),
            valid_until: info.options.windows_of(category).last().map(|it| it.until),
            marks: seat.and_then(|name| words.seat_marks(&name)),
            type_name: text(&line.type_name),
            condition: text(&line.condition),
            price: Some(words.money_column(&money_view(line.price))),
            code: pass.code,
        })
    };
    passes.into_iter().filter(OrderPass::is_held).filter_map(ticket).collect()
}

impl BookingDetails {
    /// Sample data for an organiser's email preview. The entry codes are not valid.
    pub fn sample(organisation: Arc<OrganisationSettings>, language: Language, now: Timestamp, link: String) -> Self {
        const DAY: u64 = 24 * 60 * 60 * 1_000;
        let words = Words::of(language);
        let starts_at = Timestamp((now.0 / DAY + 30) * DAY + DAY / 48 * 39);
        let euros = |amount| views::Money { amount, currency: "EUR".to_owned() };
        let ticket = |position: u32, seat: &str| {
            let name = views::SeatName {
                section: words.word("email-sample-section"),
                row: "H".to_owned(),
                seat: seat.to_owned(),
                marks: Vec::new(),
            };
            Ticket {
                number: format!("1-0001-{position}"),
                place: words.seat(&name),
                marks: None,
                type_name: None,
                condition: None,
                validity: None,
                valid_until: None,
                price: Some(words.money_column(&euros(4_500))),
                code: Some(format!("SAMPLE TICKET {seat}")),
            }
        };
        let show = Show {
            title: words.word("email-sample-show"),
            artwork: None,
            starts_at,
            first_entry: None,
            zone: Some("UTC".to_owned()),
            doors: Some(60),
            ends_at: Some(starts_at + vestibule_engine::Millis::from_secs(150 * 60)),
            venue: words.word("email-sample-venue"),
            location: words.word("email-sample-venue"),
            moved: None,
            reason: String::new(),
            is_canceled: false,
            has_other_dates: false,
            uid: "sample".to_owned(),
            sequence: 0,
        };
        let name = Some(words.word("email-sample-name"));
        let number = Some("1-0001".to_owned());
        let paid = Some(euros(9_000));
        let tickets = vec![ticket(1, "7"), ticket(2, "8")];
        Self {
            organisation,
            language,
            now,
            show,
            name,
            number,
            paid,
            tickets,
            has_sent_tickets: false,
            pass_rules: PassRules::default(),
            adjustments: Default::default(),
            link,
        }
    }

    /// The details for an email about a sale, whose recipient has no order.
    pub(crate) fn without_order(
        organisation: Arc<OrganisationSettings>,
        language: Language,
        now: Timestamp,
        show: Show,
        link: &str,
    ) -> Self {
        Self {
            organisation,
            language,
            now,
            show,
            name: None,
            number: None,
            paid: None,
            tickets: Vec::new(),
            has_sent_tickets: false,
            pass_rules: PassRules::default(),
            adjustments: Adjustments::default(),
            link: format!("{link}?lang={}", language.code()),
        }
    }

    /// Whether the tickets have no entry codes yet.
    pub const fn withholds_codes(&self) -> bool {
        self.pass_rules.withholds_codes
    }

    /// When the entry codes appear, as a sentence. `None` if they are shown.
    pub(crate) fn codes_sentence(&self) -> Option<String> {
        let words = self.words();
        match self.pass_rules.codes_at() {
            Some(at) => Some(words.say("email-codes-at", &[("when", &words.zoned_date(&self.local_time(at)))])),
            None => self.withholds_codes().then(|| words.word("email-codes-later")),
        }
    }

    /// The request to bring an ID, if the door checks names.
    pub(crate) fn name_check_sentence(&self) -> Option<String> {
        self.pass_rules.terms.checks_names.then(|| self.words().word("pass-terms-names"))
    }

    /// Whether any ticket is valid.
    pub fn has_tickets(&self) -> bool {
        !self.tickets.is_empty()
    }

    /// Whether the buyer has sent a valid ticket to somebody else. [`has_tickets`](Self::has_tickets) ignores those.
    pub fn has_sent_tickets(&self) -> bool {
        self.has_sent_tickets
    }

    /// Says which of the order's tickets are still valid.
    pub(crate) fn remaining_tickets_sentence(&self) -> String {
        let void = &self.adjustments.void_places;
        if self.has_tickets() && !self.has_sent_tickets && !void.is_empty() {
            return self.words().say("email-tickets-void", &[("seats", &void.join("; "))]);
        }
        self.words().word(match (self.has_tickets(), self.has_sent_tickets) {
            (_, true) => "email-tickets-left-sent",
            (true, false) => "email-tickets-left",
            (false, false) => "email-no-tickets",
        })
    }

    /// Removes the buyer's name and the prices, for gift tickets.
    pub fn into_gift(mut self) -> Self {
        self.name = None;
        self.tickets.iter_mut().for_each(|ticket| ticket.price = None);
        self
    }

    pub(crate) fn words(&self) -> Words {
        Words::of(self.language)
    }

    /// Converts a timestamp to the venue's time zone.
    pub(crate) fn local_time(&self, at: Timestamp) -> Moment {
        Moment { millis: i64::try_from(at.0).unwrap_or(i64::MAX), zone: self.show.zone.clone() }
    }

    /// The start of the show or, if all tickets are for later days of it, of their first day.
    pub(crate) fn visit_at(&self) -> Timestamp {
        let first = self.tickets.iter().map(|it| it.validity.as_ref().map(|it| it.0)).min();
        first.unwrap_or(self.show.first_entry).map_or(self.show.starts_at, |at| at.max(self.show.starts_at))
    }

    /// What [`Self::visit_at`] was before the show was last rescheduled.
    pub(crate) fn former_visit_at(&self) -> Option<Timestamp> {
        let (before, _) = self.show.moved?;
        let zone = self.show.zone.as_deref().and_then(|name| TimeZoneDatabase::bundled().get(name).ok());
        former_entry(self.visit_at(), before, self.show.starts_at, &zone.unwrap_or(TimeZone::UTC))
    }

    /// Whether the latest rescheduling has left these tickets' own time as it was.
    pub(crate) fn is_unaffected_by_move(&self) -> bool {
        self.visit_at() != self.show.starts_at && self.former_visit_at() == Some(self.visit_at())
    }

    /// The formatted start time.
    pub(crate) fn date(&self) -> String {
        self.words().date(&self.local_time(self.visit_at()))
    }

    /// The time left until a deadline, in whole minutes, and the deadline with its zone.
    pub(crate) fn countdown_to(&self, deadline: Timestamp) -> (String, String) {
        let words = self.words();
        let minutes = (deadline.0.saturating_sub(self.now.0) + 20_000) / 60_000;
        let key = if minutes > 1 { "email-minutes" } else { "email-minute" };
        (words.say(key, &[("count", &minutes.to_string())]), words.zoned_clock(&self.local_time(deadline)))
    }

    /// When the doors open, as a sentence.
    pub(crate) fn doors_sentence(&self) -> Option<String> {
        let at =
            Timestamp(self.show.starts_at.0.saturating_sub(
                u64::from(self.show.doors.filter(|_| self.visit_at() == self.show.starts_at)?) * 60_000,
            ));
        Some(self.words().say("email-doors", &[("clock", &self.words().clock(&self.local_time(at)))]))
    }

    /// The organisation's contact details, as a sentence.
    pub(crate) fn contact_sentence(&self) -> Option<String> {
        let contact_details: Vec<_> =
            ["email", "phone"].into_iter().filter_map(|medium| self.organisation.text(medium)).collect();
        (!contact_details.is_empty())
            .then(|| self.words().say("email-questions", &[("ways", &contact_details.join(", "))]))
    }

    /// The reference by which support finds a place. Only the places of a tour have one.
    pub(crate) fn reference_sentence(&self, ticket: TicketId) -> Option<String> {
        Some(self.words().say("email-reference", &[("reference", &ticket.reference()?)]))
    }

    /// What a queue sells: the title, with the date and the venue if there is only one.
    pub(crate) fn queue_lines(&self) -> Vec<String> {
        let show = &self.show;
        let mut lines = vec![show.title.clone()];
        if !show.has_other_dates && !show.is_canceled {
            lines.extend([self.date(), show.venue.clone()]);
        }
        lines
    }
}
