//! Generators for the fields of random commands. Most values are valid in the model's state, and some cause refusals.

use crate::directory::model::{Model, ModelVenue};
use crate::directory::tests::{map, new_map};
use crate::testing::rng::SeededRng;
use crate::*;
use std::sync::Arc;

impl SeededRng {
    /// A random id from 1 to `made`, or occasionally a nonexistent id.
    pub(super) fn number(&mut self, made: u64) -> u64 {
        if self.one_in(12) { self.pick(&[0, made + 1, 99]) } else { 1 + self.below(made.max(1)) }
    }

    /// A random text, occasionally of maximum length, too long or too short.
    pub(super) fn text(&mut self, min: usize, max: usize) -> String {
        match self.below(40) {
            0 => "x".repeat(max),
            1 => "x".repeat(max + 1),
            2 => "x".repeat(min),
            3 => "x".repeat(min.saturating_sub(1)),
            4 => "é".repeat(max / 2),
            _ => self.pick(&["a", "b", "aé"]).to_owned(),
        }
    }

    /// A random expected version: often `None`, otherwise usually correct.
    pub(super) fn version(&mut self, actual: Option<u64>) -> Option<u64> {
        match self.below(12) {
            0 => Some(self.below(4)),
            1..6 => actual,
            _ => None,
        }
    }

    pub(super) fn email(&mut self) -> String {
        match self.below(60) {
            0 => self.pick(&["", "ab", "@@@", "@ab", "ab@", "a b@c", "a\u{7f}b@c", "a\u{a0}@c"]).to_owned(),
            1 => format!("{}@b", "a".repeat(self.pick(&[252, 253]))),
            2 => "@@a@b@@".to_owned(),
            _ => format!("{}{}@example.org", self.pick(&["u", "U"]), self.below(9)),
        }
    }

    pub(super) fn user(&mut self, model: &Model) -> UserId {
        match model.users.len() as u64 {
            0 => UserId(self.below(9).into()),
            _ if self.one_in(15) => UserId(self.below(9).into()),
            len => model.users[self.below(len) as usize].user,
        }
    }

    pub(super) fn map(&mut self) -> Arc<SeatMap> {
        match self.below(20) {
            // An empty map, which is not allowed.
            0 => Arc::new(SeatMap { name: "None".into(), ..SeatMap::default() }),
            1..4 => two_categories(),
            4..8 => map(),
            _ => new_map(1 + self.below(4) as u32),
        }
    }

    pub(super) fn key(&mut self) -> TokenKey {
        let kid = match self.below(30) {
            0 => self.text(1, 64),
            _ => format!("k{}", self.below(24)),
        };
        let der = match self.below(60) {
            0 => Vec::new(),
            1 => vec![0; 8_193],
            2 => vec![0; 8_192],
            _ => vec![self.pick(&[1, 1, 1, 2])],
        };
        let algorithm = self.pick(&[KeyAlgorithm::Rs256, KeyAlgorithm::Ed25519]);
        TokenKey { kid, algorithm, der, created_at: Timestamp(1) }
    }

    pub(super) fn node(&mut self, model: &Model) -> NodeNumber {
        let known: Vec<NodeNumber> = model.nodes.keys().copied().collect();
        match self.below(10) {
            0..6 if !known.is_empty() => self.pick(&known),
            _ if self.one_in(30) => NodeNumber(0),
            _ => NodeNumber(1 + self.below(14)),
        }
    }

    pub(super) fn sink(&mut self) -> String {
        if self.one_in(6) { self.text(1, 100) } else { format!("sink {}", self.below(4)) }
    }
}

fn two_categories() -> Arc<SeatMap> {
    let category = |name: &str| Category { name: name.into(), color: String::new() };
    let area = Area { name: "floor".into(), capacity: 10, category: CategoryId(1) };
    Arc::new(SeatMap::new("Two".into(), vec![category("dear"), category("cheap")], vec![], vec![area]).unwrap())
}

pub(super) fn details(dice: &mut SeededRng) -> EventDetails {
    EventDetails {
        title: dice.text(1, 300),
        description: dice.text(0, 20_000),
        category: dice.text(0, 100),
        city: dice.text(0, 200),
        performers: performers(dice),
    }
}

pub(super) fn performers(dice: &mut SeededRng) -> Vec<String> {
    match dice.below(40) {
        0 => vec!["x".into(); 100],
        1 => vec!["x".into(); 101],
        _ => (0..dice.below(3)).map(|_| dice.text(1, 200)).collect(),
    }
}

/// A random start time, often one that is taken: from level 3 a venue has only one showtime at a time.
fn random_start(dice: &mut SeededRng, model: &Model) -> Timestamp {
    if !model.showtimes.is_empty() && dice.one_in(2) {
        return dice.pick(&model.showtimes).starts_at;
    }
    Timestamp(dice.below(4) + dice.below(12) * 3_600_000)
}

pub(super) fn schedule(dice: &mut SeededRng, model: &Model) -> ScheduleShowtime {
    let event = match dice.one_in(10) {
        true => EventId(dice.number(model.last_event_number)),
        false => {
            let events: Vec<EventId> = model.events.keys().copied().chain([EventId(1)]).collect();
            dice.pick(&events)
        }
    };
    let organisation = model.events.get(&event).map(|entry| entry.organisation);
    let of_the_same = model.venues.iter().filter(|venue| Some(venue.record.organisation) == organisation);
    let of_the_same: Vec<VenueId> = of_the_same.map(|venue| venue.record.venue).collect();
    let venue = match of_the_same.is_empty() || dice.one_in(6) {
        true => VenueId(dice.number(model.venues.len() as u64)),
        false => dice.pick(&of_the_same),
    };
    let record = model.venue(venue).map(|venue| &venue.record);
    let count = match dice.below(20) {
        0 => dice.below(4) as usize,
        _ => record.map_or(1, |record| record.map.categories.len()),
    };
    let mut prices: Vec<Money> =
        (0..count).map(|_| Money { amount: dice.pick(&[0, 100]), currency: Currency(*b"EUR") }).collect();
    if let Some(price) = prices.last_mut() {
        match dice.below(30) {
            0 => price.amount = dice.pick(&[-1, PRICE_MAX + 1]),
            1 => price.currency = Currency(*b"USD"),
            2 => price.currency = Currency(*b"eur"),
            3 => price.amount = PRICE_MAX,
            _ => {}
        }
    }
    let mut sale = Sale { waitlist: dice.one_in(2), ..Sale::default() };
    if dice.one_in(20) {
        sale.admission.rate_per_minute = 0;
    }
    ScheduleShowtime {
        by: UserId(1),
        event,
        venue,
        seat_map_version: dice
            .version(record.map(|record| record.seat_map_version.into()))
            .map(|version| version as u32),
        starts_at: random_start(dice, model),
        prices,
        sale,
        draw_secret: [dice.below(3) as u8; 32],
    }
}

/// Picks a draft, usually an existing one.
pub(super) fn draft(dice: &mut SeededRng, model: &Model) -> Option<DraftRecord> {
    if model.drafts.is_empty() || dice.one_in(15) { None } else { Some(dice.pick(&model.drafts)) }
}

pub(super) fn put_draft(dice: &mut SeededRng, model: &Model) -> PutDraft {
    let known = draft(dice, model).filter(|_| dice.one_in(3));
    let no_such = dice.one_in(15).then(|| ShowtimeId::new(GroupId(1), 99));
    let organisation = match &known {
        Some(draft) if !dice.one_in(12) => draft.organisation,
        _ => OrganisationId(dice.number(model.organisations.len() as u64)),
    };
    let theirs = model.events.values().filter(|entry| entry.organisation == organisation);
    let theirs: Vec<EventId> = theirs.map(|entry| entry.event).collect();
    let event = match dice.below(12) {
        0 => Some(EventId(dice.number(model.last_event_number))),
        1..8 if !theirs.is_empty() => Some(dice.pick(&theirs)),
        _ => None,
    };
    let plan = match dice.below(60) {
        0 => String::new(),
        1 => "x".repeat(65_537),
        _ => dice.pick(&["a", "b", "é"]).to_owned(),
    };
    PutDraft {
        by: UserId(1),
        organisation,
        draft: known.as_ref().map(|draft| draft.showtime).or(no_such),
        expected_version: dice.version(Some(known.map_or(0, |draft| draft.version))),
        event,
        plan,
    }
}

pub(super) fn publish_draft(dice: &mut SeededRng, model: &Model) -> PublishDraft {
    let known = draft(dice, model);
    // A venue with its prices, and settings that are mostly valid.
    let ScheduleShowtime { by, mut venue, seat_map_version, prices, sale, .. } = schedule(dice, model);
    let theirs = |hall: &&ModelVenue| known.as_ref().is_some_and(|it| it.organisation == hall.record.organisation);
    let mut prices = prices;
    let mut seat_map_version = seat_map_version;
    if let (Some(hall), false) = (model.venues.iter().find(theirs), dice.one_in(4)) {
        venue = hall.record.venue;
        let price = Money { amount: 100, currency: Currency(*b"EUR") };
        prices = vec![price; hall.record.map.categories.len()];
        seat_map_version = dice.version(Some(hall.record.seat_map_version.into())).map(|version| version as u32);
    }
    let dates = dice.pick(&[1, 1, 1, 1, 1, 2, 2, 3, 8, 0]);
    // A start time that the draft's event already has at this venue.
    let event = known.as_ref().and_then(|draft| draft.event);
    let twin = model.showtimes.iter().rfind(|it| Some(it.event) == event && it.venue == venue).filter(|_| dates == 1);
    let date = |dice: &mut SeededRng| PlannedDate {
        starts_at: twin.map_or_else(|| random_start(dice, model), |twin| twin.starts_at),
        sale: sale.clone(),
        draw_secret: [dice.below(3) as u8; 32],
    };
    PublishDraft {
        by,
        draft: known.as_ref().map_or(ShowtimeId::new(GroupId(1), 99), |draft| draft.showtime),
        expected_version: dice.version(known.map(|draft| draft.version)),
        event: (!dice.one_in(if event.is_some() { 8 } else { 4 })).then(|| details(dice)),
        venue,
        seat_map_version,
        prices,
        dates: (0..dates).map(|_| date(dice)).collect(),
    }
}

/// Picks a showtime, usually an existing one, with its version.
pub(super) fn showtime(dice: &mut SeededRng, model: &Model) -> (ShowtimeId, Option<u64>) {
    if model.showtimes.is_empty() || dice.one_in(15) {
        return (ShowtimeId::new(GroupId(dice.below(4) as u32), dice.below(14)), None);
    }
    let record = dice.pick(&model.showtimes);
    (record.showtime, Some(record.version))
}
