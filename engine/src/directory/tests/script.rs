//! The transcript test harness: runs a script and records the replies.
//!
//! A line is `time verb words…`; `c*N` in a word repeats the character c N times. After every line the directory is
//! audited and rebuilt from its rows, and its drained rows are compared with all its rows.

use super::{commands, load, map, new_map};
use crate::bounds::Bounds;
use crate::*;
use expect_test::Expect;
use std::collections::BTreeMap;
use std::sync::Arc;

/// A directory under test, and its stored rows.
pub(super) struct World {
    pub(super) directory: Directory,
    stored: BTreeMap<Vec<u8>, Vec<u8>>,
    seen: Sequence,
}

/// The arguments after a line's verb. Those of the form `name=value` are options.
pub(super) struct LineArgs {
    pub(super) plain: Vec<String>,
    options: Vec<(String, String)>,
}

impl LineArgs {
    fn parse(words: &[&str]) -> Self {
        let mut parsed = Self { plain: Vec::new(), options: Vec::new() };
        for word in words {
            match word.split_once('=') {
                Some((name, value)) => parsed.options.push((name.to_owned(), expand_repeats(value))),
                None => parsed.plain.push(expand_repeats(word)),
            }
        }
        parsed
    }

    pub(super) fn option(&self, name: &str) -> Option<String> {
        self.options.iter().find(|(other, _)| other == name).map(|(_, value)| value.clone())
    }

    pub(super) fn all(&self, name: &str) -> Vec<String> {
        self.options.iter().filter(|(other, _)| other == name).map(|(_, value)| value.clone()).collect()
    }

    pub(super) fn number<T: std::str::FromStr>(&self, name: &str) -> Option<T> {
        self.option(name).map(|value| value.parse().unwrap_or_else(|_| panic!("{name}={value} is no number")))
    }

    /// The number in the first word with this prefix: `org2` with the prefix `org` gives 2.
    pub(super) fn id(&self, prefix: &str) -> u64 {
        self.find_id(prefix).unwrap_or_else(|| panic!("a word like {prefix}1 is missing"))
    }

    pub(super) fn find_id(&self, prefix: &str) -> Option<u64> {
        self.plain.iter().find_map(|word| word.strip_prefix(prefix)?.parse().ok())
    }

    pub(super) fn name(&self) -> String {
        self.plain.first().cloned().unwrap_or_default()
    }

    pub(super) fn version(&self) -> Option<u64> {
        self.number("version")
    }

    pub(super) fn event(&self) -> EventId {
        EventId(self.id("event"))
    }

    pub(super) fn venue(&self) -> VenueId {
        VenueId(self.id("venue"))
    }

    pub(super) fn organisation(&self) -> OrganisationId {
        OrganisationId(self.id("org"))
    }

    pub(super) fn user(&self) -> UserId {
        user_id(&self.name())
    }

    pub(super) fn node(&self) -> NodeNumber {
        NodeNumber(self.id("n"))
    }

    pub(super) fn nodes(&self) -> Vec<NodeNumber> {
        self.plain.iter().filter_map(|word| word.strip_prefix('n')?.parse().ok()).map(NodeNumber).collect()
    }
}

/// Expands `x*3` to `xxx`.
fn expand_repeats(word: &str) -> String {
    let repeated = word.split_once('*').and_then(|(letter, count)| Some(letter.repeat(count.parse().ok()?)));
    repeated.unwrap_or_else(|| word.to_owned())
}

fn user_id(name: &str) -> UserId {
    UserId(name.bytes().fold(0, |id, byte| id << 8 | u128::from(byte)))
}

fn user_name(user: UserId) -> String {
    user.0.to_be_bytes().into_iter().skip_while(|&byte| byte == 0).map(char::from).collect()
}

pub(super) fn millis(text: &str) -> u64 {
    match text.strip_suffix('s') {
        Some(secs) => secs.parse::<u64>().unwrap() * 1_000,
        None => text.parse().unwrap(),
    }
}

/// Returns a named layout: `hall` has 10 places, `hall5` adds 5 on a balcony, and `none` is empty.
pub(super) fn layout(name: &str) -> Arc<SeatMap> {
    match name.strip_prefix("hall") {
        None => Arc::new(SeatMap { name: name.into(), ..SeatMap::default() }),
        Some("") => map(),
        Some(seats) => new_map(seats.parse().unwrap()),
    }
}

/// Parses a key such as `r1/rs256`. A trailing slash gives an empty key.
pub(super) fn key(text: &str) -> TokenKey {
    let mut parts = text.split('/');
    let kid = parts.next().unwrap_or_default();
    let algorithm = parts.next();
    let algorithm = match algorithm {
        Some("rs256") => KeyAlgorithm::Rs256,
        Some("ed25519") => KeyAlgorithm::Ed25519,
        other => panic!("no such algorithm: {other:?}"),
    };
    let der = parts.next().unwrap_or("k").as_bytes().to_vec();
    TokenKey { kid: expand_repeats(kid), algorithm, der, created_at: Timestamp(1) }
}

pub(super) fn role(text: &str) -> Role {
    let roles = [Role::Guest, Role::Customer, Role::Staff, Role::Organizer, Role::Admin];
    roles.into_iter().find(|role| role.as_str() == text).unwrap_or_else(|| panic!("no such role: {text}"))
}

pub(super) fn state(text: &str) -> NodeState {
    let states = [NodeState::Active, NodeState::Draining, NodeState::Leaving, NodeState::Removed];
    states.into_iter().find(|state| state.as_str() == text).unwrap_or_else(|| panic!("no such state: {text}"))
}

/// Parses a showtime id: `g2/3` is showtime 3 in group 2, `g2/3d1` a date of tour 3, and `g2/3r1` its first round.
pub(super) fn showtime_id(text: &str) -> ShowtimeId {
    let (group, counter) =
        text.strip_prefix('g').and_then(|text| text.split_once('/')).expect("a showtime is like g1/1");
    if let Some((tour, date)) = counter.split_once('d') {
        return TourId::new(GroupId(group.parse().unwrap()), tour.parse().unwrap())
            .date(date.parse::<u16>().unwrap() - 1);
    }
    if let Some((tour, round)) = counter.split_once('r') {
        return TourId::new(GroupId(group.parse().unwrap()), tour.parse().unwrap())
            .round(round.parse::<u8>().unwrap() - 1);
    }
    ShowtimeId::new(GroupId(group.parse().unwrap()), counter.parse().unwrap())
}

fn show_showtime(record: &ShowtimeRecord) -> String {
    let group = record.showtime.group();
    let number = match record.showtime.tour() {
        Some(tour) => format!("{}d{}", tour.number(), record.showtime.0 - tour.date(0).0 + 1),
        None => record.showtime.counter().to_string(),
    };
    let ShowtimeRecord { venue, event, seat_map_version, state, version, .. } = record;
    let venue = venue.0;
    let event = event.0;
    let secret = record.draw_secret[0];
    format!(
        "{group}/{number} of event{event} in venue{venue} as of {seat_map_version}, secret {secret}, {state} v{version}"
    )
}

fn show_draft(record: &DraftRecord) -> String {
    let DraftRecord { showtime, organisation, event, plan, version, .. } = record;
    let event = event.map_or(String::new(), |event| format!(" of event{}", event.0));
    format!("{}/{}{event} of org{} {plan} v{version}", showtime.group(), showtime.counter(), organisation.0)
}

fn show_event(entry: &EventEntry) -> String {
    let EventDetails { title, description, category, city, performers } = &entry.details;
    let parts = [title.as_str(), description, category, city, &performers.join("+")].join("|");
    format!("event{} {parts} v{}", entry.event.0, entry.version)
}

fn show_list<T>(list: &[T], show: impl Fn(&T) -> String) -> String {
    if list.is_empty() { "none".into() } else { list.iter().map(show).collect::<Vec<_>>().join("; ") }
}

fn show_keys(version: u64, keys: &[TokenKey]) -> String {
    let kids: Vec<&str> = keys.iter().map(|key| key.kid.as_str()).collect();
    format!("keys v{version}: {}", kids.join(" "))
}

fn show_pass_keys(keys: &[PassKey]) -> String {
    show_list(keys, |key| format!("{}/{}", key.number, char::from(key.seed[0])))
}

/// Formats an answer briefly.
fn show(answer: &DirectoryAnswer) -> String {
    match answer {
        DirectoryAnswer::Venue(venue) => venue.as_ref().map_or("none".into(), |venue| {
            let VenueRecord { venue, organisation, name, city, country, version, seat_map_version, map } = &**venue;
            let venue = venue.0;
let organisation = organisation.0;
let areas = map.areas.len();
            format!("venue{venue} of org{organisation} {name}|{city}|{country} map {seat_map_version}, {areas} areas, v{version}")
        }),
        DirectoryAnswer::PassKeys(keys) => show_pass_keys(keys),
        DirectoryAnswer::Staff(answer) => format!("{answer:?}"),
        DirectoryAnswer::VenueDetails(venue) => venue.as_ref().map_or("none".into(), |venue| {
            let VenueDetails { venue, organisation, name, city, country, time_zone } = &**venue;
            let venue = venue.0;
let organisation = organisation.0;
            let zone = time_zone.as_deref().unwrap_or("no zone");
            format!("venue{venue} of org{organisation} {name}|{city}|{country}|{zone}")
        }),
        DirectoryAnswer::Draft(found) => found.as_ref().map_or("none".into(), |found| show_draft(found)),
        DirectoryAnswer::Drafts(found) => show_list(found, show_draft),
        DirectoryAnswer::Venues(found) => show_list(found, |venue| format!("venue{} {}", venue.venue.0, venue.name)),
        answer @ (DirectoryAnswer::Schedule(_) | DirectoryAnswer::Profiles(_) | DirectoryAnswer::Level(_)) => format!("{answer:?}"),
        DirectoryAnswer::Settings(all) => {
            show_list(&Vec::from_iter(all), |(name, setting)| format!("{name}={} v{}", setting.value.0, setting.version))
        }
        DirectoryAnswer::Starts(Starts { starts, next, .. }) => {
            let name = |id: ShowtimeId| format!("{}/{}", id.group(), id.counter());
            let start = |it: &SetStart| format!("{} at {}s v{}", name(it.showtime), it.starts_at.0 / 1_000, it.version);
            show_list(starts, start) + &next.map_or(String::new(), |next| format!(", more after {}", name(next)))
        }
DirectoryAnswer::Tour(_) | DirectoryAnswer::Tours(_) => unreachable!("the model checks these answers"),
DirectoryAnswer::ExpectsContinuousBackup(is_expected) => is_expected.to_string(),
        DirectoryAnswer::LastBackup(at) => at.map_or("none".into(), |at| format!("{}s", at.0 / 1_000)),
        DirectoryAnswer::GroupPlan(GroupPlan { count, planned, kept }) => {
            format!("{count} of {planned}, kept: {}", show_list(&Vec::from_iter(kept.values()), |kept| show_reservation(kept)))
        }
        DirectoryAnswer::GroupOccupancy(company) => company.map_or("none".into(), |GroupOccupancy { others, elsewhere, kept }| {
            format!("{others} others, elsewhere {elsewhere:?}, kept: {}", show_list(kept.as_slice(), show_reservation))
        }),
        DirectoryAnswer::ExpectedBuyers(buyers) => show_list(&Vec::from_iter(buyers.values()), ToString::to_string),
        DirectoryAnswer::GroupUsage(groups) => show_list(groups, |it| {
            format!("{} uses {}{}", it.group, it.used, if it.is_full() { ", full" } else { "" })
        }),
        DirectoryAnswer::Catalogue(part) => format!("{part:?}"),
        DirectoryAnswer::AccessibleHours(hours) => hours.map_or("none".into(), |hours| format!("{hours} hours")),
        DirectoryAnswer::Succession { replaced, successor, .. } => {
            let name = |id: &ShowtimeId| format!("{}/{}", id.group(), id.counter());
            let successor = successor.as_ref().map_or("nothing".into(), name);
            format!("replaced {}, then {successor}", show_list(replaced, name))
        }
        DirectoryAnswer::Event(event) => event.as_ref().map_or("none".into(), |event| show_event(event)),
        DirectoryAnswer::Events { events, next } => {
            let more = next.map_or(String::new(), |next| format!(", more after event{}", next.0));
            show_list(events, |entry| entry.details.title.clone()) + &more
        }
        DirectoryAnswer::Showtime(showtime) => showtime.as_ref().map_or("none".into(), |found| show_showtime(found)),
        DirectoryAnswer::Showtimes(found) => show_list(found, show_showtime),
        DirectoryAnswer::Groups(groups) => {
            show_list(groups, |record| format!("{} has {}", record.group, record.showtimes))
        }
        DirectoryAnswer::TokenKeys { version, keys } => show_keys(*version, keys),
        DirectoryAnswer::Organisation(found) => found.as_ref().map_or("none".into(), show_organisation),
        DirectoryAnswer::Organisations(found) => show_list(found, show_organisation),
        DirectoryAnswer::SeatMap(map) => map.as_ref().map_or("none".into(), |map| format!("{} areas", map.areas.len())),
        DirectoryAnswer::User(user) => user.as_ref().map_or("none".into(), |user| {
            let UserRecord { user, email, name, password_hash, is_active, version, .. } = &**user;
            let place = |place: &Option<OrganisationId>| place.map_or("everywhere".into(), |id| format!("org{}", id.0));
            let roles: Vec<_> = user_roles(answer).map(|(at, role)| format!(", {role} {}", place(at))).collect();
            let out = if *is_active { "" } else { ", shut out" };
            format!("{} {email}|{name}|{password_hash}{}{out} v{version}", user_name(*user), roles.concat())
        }),
        DirectoryAnswer::NodeNames(names) => show_list(&Vec::from_iter(names), |(node, name)| format!("{node} {name}")),
DirectoryAnswer::Jobs(jobs) => show_list(jobs, |job| format!("{} {}", job.number, job.payload)),
        DirectoryAnswer::Rooms(rooms) => show_list(rooms, |room| {
            let name = &room.settings.name;
let run = room.run;
let version = room.version;
            let previous = room.previous_secret.map(|(secret, _)| format!(" after {}", secret.0[0])).unwrap_or_default();
            format!("{name} in {}/{}, secret {}{previous} v{version}", run.group(), run.counter(), room.secret.0[0])
        }),
        DirectoryAnswer::Nodes(nodes) => {
            show_list(nodes, |node| format!("{} at {} {} v{}", node.node, node.address, node.state, node.version))
        }
        DirectoryAnswer::Placements(placements) => show_list(placements, |placement| {
            let voters: Vec<String> = placement.voters.iter().map(ToString::to_string).collect();
            format!("{} on {} v{}", placement.group, voters.join(" "), placement.version)
        }),
    }
}

fn show_reservation(GroupReservation { showtime, until }: &GroupReservation) -> String {
    format!("{}/{} until {}s", showtime.group(), showtime.counter(), until.0 / 1_000)
}

fn show_organisation(record: &OrganisationRecord) -> String {
    format!("org{} {} v{}", record.organisation.0, record.name, record.version)
}

fn user_roles(answer: &DirectoryAnswer) -> impl Iterator<Item = (&Option<OrganisationId>, &Role)> {
    let DirectoryAnswer::User(Some(user)) = answer else { unreachable!("only users have roles") };
    user.roles.iter()
}

fn show_outcome(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Done => "done".into(),
        Outcome::TokenKeys { version, keys } => show_keys(*version, keys),
        Outcome::OrganisationCreated { organisation } => format!("org{}", organisation.0),
        Outcome::VenueCreated { venue, version } => format!("venue{} map {version}", venue.0),
        Outcome::EventStored { event, version } => format!("event{} v{version}", event.0),
        Outcome::ShowtimeStored { showtime } => show_showtime(showtime),
        Outcome::DraftStored { draft, version } => format!("{}/{} v{version}", draft.group(), draft.counter()),
        Outcome::DraftPublished { showtimes } => show_list(showtimes, show_showtime),
        Outcome::TourCreated { tour } => format!("tour {}/{}", tour.group(), tour.number()),
        Outcome::Stored { version } => format!("v{version}"),
        Outcome::UserCreated { user } => user_name(*user),
        Outcome::PassKeys { keys } => show_pass_keys(keys),
        Outcome::SignedIn { user, role, organisation } => {
            let of = organisation.map_or(String::new(), |organisation| format!(" of org{}", organisation.0));
            format!("{} is {role:?}{of}", user_name(*user))
        }
        other => format!("{other:?}"),
    }
}

impl World {
    fn for_transcript(expect: &Expect, bounds: Bounds) -> Self {
        let directory = if crate::testing::transcript::tests_an_upgrade(expect) {
            Directory::with_bounds(GroupId::DIRECTORY, bounds)
        } else {
            super::new_directory(bounds)
        };
        Self { directory, stored: BTreeMap::new(), seen: 0 }
    }

    fn apply(&mut self, at: u64, request: Option<RequestId>, command: DirectoryCommand) -> String {
        let reply = self.directory.apply(Timestamp(at), &[Envelope { request, command }]).remove(0);
        let text = match &reply.result {
            Ok(outcome) => show_outcome(outcome),
            Err(refusal) => format!("refused: {refusal}"),
        };
        if reply.replayed { format!("{text} (replayed)") } else { text }
    }

    /// Checks every invariant, and that the directory can be rebuilt from its rows.
    fn check_storage(&mut self) {
        self.directory.audit().unwrap();
        for (key, value) in self.directory.drain_dirty().0 {
            match value {
                Some(value) => self.stored.insert(key, value),
                None => self.stored.remove(&key),
            };
        }
        let rows = self.directory.rows();
        let stored: Vec<Row> =
            self.stored.iter().map(|(key, value)| Row { key: key.clone(), value: value.clone() }).collect();
        assert_eq!(stored, rows, "the drained rows are not the rows");
        let loaded = load(self.directory.state.bounds, rows).unwrap();
        assert_eq!(loaded.digest(), self.directory.digest());
    }

    /// Runs one line.
    fn run(&mut self, left: &str) -> String {
        let words: Vec<&str> = left.split_whitespace().collect();
        let at = millis(words[0]);
        let verb = words[1];
        if verb == "repeat" {
            // `0s repeat 3 found {}` substitutes 1, 2 and 3 for the braces, and returns the last answer.
            let count: u64 = words[2].parse().unwrap();
            let line = |number: u64| words[3..].join(" ").replace("{}", &number.to_string());
            return (1..=count).map(|number| self.run_once(at, &line(number))).last().unwrap_or_default();
        }
        let right = self.run_once(at, &words[1..].join(" "));
        self.check_storage();
        right
    }

    fn run_once(&mut self, at: u64, line: &str) -> String {
        let words: Vec<&str> = line.split_whitespace().collect();
        let verb = words[0];
        let words = LineArgs::parse(&words[1..]);
        match verb {
            "show" => self.show(&words),
            "restart" => {
                self.directory = load(self.directory.state.bounds, self.directory.rows()).unwrap();
                "restarted".into()
            }
            "refound" => {
                self.directory.refound(words.name().parse().unwrap());
                "another cluster".into()
            }
            verb => {
                let request = words.option("key").map(|key| RequestId(user_id(&key).0));
                self.apply(at, request, commands::read(verb, &words))
            }
        }
    }

    fn show(&mut self, words: &LineArgs) -> String {
        let name = words.name();
        let time = |name: &str| words.option(name).map(|text| Timestamp(millis(&text)));
        let query = match name.as_str() {
            "facts" => {
                let events = self.directory.events(self.seen + 1, usize::MAX).unwrap();
                self.seen = self.directory.last_sequence();
                return events.iter().map(|record| record.event.kind()).collect::<Vec<_>>().join(" ");
            }
            "log" => {
                let oldest = self.directory.events(1, 1).map_or_else(|oldest| oldest, |_| 1);
                return format!("facts {oldest} to {}", self.directory.last_sequence());
            }
            "groups" => DirectoryQuery::Groups,
            "continuous" => DirectoryQuery::ExpectsContinuousBackup,
            "backup" => DirectoryQuery::LastBackup,
            "usage" => DirectoryQuery::GroupUsage,
            "buyers" => DirectoryQuery::ExpectedBuyers(words.plain[1..].iter().map(|it| showtime_id(it)).collect()),
            "plan" => DirectoryQuery::GroupPlan,
            "company" => DirectoryQuery::GroupOccupancy(showtime_id(&words.plain[1])),
            "keys" => DirectoryQuery::TokenKeys,
            "passkeys" => DirectoryQuery::PassKeys,
            "organisations" => DirectoryQuery::Organisations,
            "nodes" => DirectoryQuery::Nodes,
            "jobs" => DirectoryQuery::JobsFrom(words.organisation()),
            "rooms" => DirectoryQuery::Rooms(words.organisation()),
            "names" => DirectoryQuery::NodeNames,
            "placements" => DirectoryQuery::Placements,
            "provisioning" => DirectoryQuery::Provisioning,
            "settings" => DirectoryQuery::Settings(words.organisation()),
            "starts" => DirectoryQuery::Starts {
                from: time("from").unwrap_or_default(),
                after: words.option("after").map(|text| showtime_id(&text)),
            },
            "events" => DirectoryQuery::Events(EventFilter {
                organisation: words.find_id("org").map(OrganisationId),
                text: words.option("text"),
                city: words.option("city"),
                category: words.option("category"),
                from: time("from"),
                to: time("to"),
                after: words.number("after").map(EventId),
                limit: words.number("limit").unwrap_or(0),
            }),
            "showtimes" => DirectoryQuery::Showtimes(EventId(words.id("event"))),
            "map" => {
                let venue = VenueId(words.id("venue"));
                let version = words.number("version").unwrap_or(1);
                DirectoryQuery::SeatMap { venue, version }
            }
            "draft" => DirectoryQuery::Draft(showtime_id(&words.plain[1])),
            "drafts" => DirectoryQuery::Drafts(OrganisationId(words.id("org"))),
            "hours" => DirectoryQuery::AccessibleHours(showtime_id(&words.plain[1])),
            "succession" => DirectoryQuery::Succession(showtime_id(&words.plain[1])),
            "overlapping" => DirectoryQuery::Overlapping {
                venue: VenueId(words.id("venue")),
                starts: words.all("at").into_iter().map(|text| Timestamp(millis(&text))).collect(),
            },
            "venues" => DirectoryQuery::Venues(OrganisationId(words.id("org"))),
            "details" => DirectoryQuery::VenueDetails(VenueId(words.id("venue"))),
            "user" => DirectoryQuery::User(user_id(&words.plain[1])),
            "email" => DirectoryQuery::UserByEmail(words.plain[1].clone()),
            name if name.starts_with("org") => DirectoryQuery::Organisation(OrganisationId(words.id("org"))),
            name if name.starts_with("venue") => DirectoryQuery::Venue(VenueId(words.id("venue"))),
            name if name.starts_with("event") => DirectoryQuery::Event(EventId(words.id("event"))),
            name => DirectoryQuery::Showtime(showtime_id(name)),
        };
        show(&self.directory.query(&query))
    }
}

/// Replays the left side of a transcript and compares the right, or rewrites it under `UPDATE_EXPECT=1`. The production
/// bounds and the small bounds must give the same answers.
#[track_caller]
pub(super) fn check(expect: Expect) {
    let [mut world, mut small] =
        [Bounds::PRODUCTION, Bounds::SMALL].map(|bounds| World::for_transcript(&expect, bounds));
    crate::testing::transcript::check(expect, |left| {
        let answer = world.run(left);
        assert_eq!(small.run(left), answer, "small bounds give another answer to {left}");
        answer
    });
}

/// Like `check`, for a transcript that reaches the small bounds.
#[track_caller]
pub(super) fn check_bounds(expect: Expect) {
    let mut world = World::for_transcript(&expect, Bounds::SMALL);
    crate::testing::transcript::check(expect, |left| world.run(left));
}
