//! Catalogue workload: changes events, venues, users, roles and token keys during the sale, and cancels showtimes. Only
//! those showtimes sell anything here, and only briefly.

use super::{Client, SaleCatalogue, Shop, Stage};
use crate::clock::EPOCH;
use crate::dice::Dice;
use crate::options::Options;
use std::sync::Arc;
use std::time::Duration;
use vestibule_engine::{
    ActivateShowtime, ArchiveShowtime, ChangeProfile, CloseUnused, CreateEvent, CreateOrganisation, CreateShowtime,
    CreateUser, DeleteEvent, DescribeVenue, DirectoryCommand, EventDetails, GrantRole, KeepGroup, MoveShowtime,
    OrganisationId, Outcome, Picture, ProfileOf, PutPicture, RevokeRole, Role, RotateTokenKey, Sale, ScheduleShowtime,
    ShardCommand, Timestamp, UpdateEvent, UpdateOrganisation, UpdateUser, UpdateVenue, UserId,
};

/// The most token keys that are added.
const KEYS_MAX: usize = 3;

/// Changes the catalogue until the run closes.
pub async fn keep_catalogue(client: Client, options: Options, shop: Shop, dice: Dice) {
    let catalogue = loop {
        match shop.catalogue() {
            Some(catalogue) => break catalogue,
            None => tokio::time::sleep(Duration::from_millis(100)).await,
        }
    };
    let mut registrar = Registrar { client, dice, catalogue, users: Vec::new(), keys: Vec::new() };
    while shop.stage() < Stage::Closing {
        tokio::time::sleep(registrar.dice.millis(300..=2_000)).await;
        registrar.act(&options).await;
    }
}

struct Registrar {
    client: Client,
    dice: Dice,
    catalogue: Arc<SaleCatalogue>,
    users: Vec<UserId>,
    /// Names of keys that were added and not retired.
    keys: Vec<String>,
}

const BY: UserId = UserId(1);

impl Registrar {
    async fn ask(&self, command: DirectoryCommand) -> Option<Outcome> {
        self.client.directory(command).await?.ok()
    }

    async fn act(&mut self, options: &Options) {
        let organisation = self.catalogue.organisation;
        match self.dice.within(0..=99) {
            0..=24 => self.stage_event(organisation).await,
            25..=34 => {
                // Not the organisation that sells: that one is looked up by its name.
                let create = CreateOrganisation { by: BY, name: "The Annex".to_owned() };
                let created = self.ask(DirectoryCommand::CreateOrganisation(create)).await;
                let Some(Outcome::OrganisationCreated { organisation }) = created else { return };
                let name = format!("The Annex {}", self.dice.within(1..=99));
                let ask = UpdateOrganisation { by: BY, organisation, expected_version: None, name };
                self.ask(DirectoryCommand::UpdateOrganisation(ask)).await;
            }
            35..=49 => {
                // The same layout, sent again, is a new version; showtimes keep theirs.
                let map = self.dice.percent(10).then(|| self.catalogue.seat_map.clone());
                let city = Some(format!("Town {}", self.dice.within(1..=99)));
                let (venue, country) = (self.catalogue.venue, None);
                let ask = UpdateVenue { by: BY, venue, expected_version: None, name: None, city, country, map };
                self.ask(DirectoryCommand::UpdateVenue(ask)).await;
                let time_zone = (*self.dice.pick(&["Europe/Vienna", "America/Lima"])).to_owned();
                self.ask(DirectoryCommand::DescribeVenue(DescribeVenue { by: BY, venue, time_zone })).await;
                let texts = [("address".to_owned(), format!("Street {}", self.dice.within(1..=99)))].into();
                self.ask(DirectoryCommand::ChangeProfile(ChangeProfile { by: BY, of: ProfileOf::Venue(venue), texts }))
                    .await;
                let picture = self.dice.percent(70).then(|| Picture { small: vec![1; 10], large: vec![2; 100] });
                let ask = PutPicture { organisation, event: self.catalogue.event, picture };
                if let Some(showtime) = self.catalogue.showtimes.first() {
                    self.client.shard(showtime.group(), ShardCommand::PutPicture(ask)).await;
                }
            }
            50..=79 => self.employ(organisation).await,
            // Rarely: every showtime adds a whole layout of seats, and the state is hashed after every entry.
            80..=84 => self.call_off(options).await,
            85..=94 if options.grows => self.call_off(options).await,
            _ => self.rotate_key().await,
        }
    }

    /// Creates an event, changes it, and mostly deletes it.
    async fn stage_event(&mut self, organisation: OrganisationId) {
        let title = format!("Gala {}", self.dice.within(1..=999));
        let details = EventDetails { title, ..EventDetails::default() };
        let ask = CreateEvent { by: BY, organisation, details };
        let Some(Outcome::EventStored { event, version }) = self.ask(DirectoryCommand::CreateEvent(ask)).await else {
            return;
        };
        let update = |expected_version| UpdateEvent {
            by: BY,
            event,
            expected_version,
            title: None,
            description: Some("With a surprise".to_owned()),
            category: None,
            city: None,
            performers: Some(vec!["Ann".to_owned()]),
        };
        self.ask(DirectoryCommand::UpdateEvent(update(Some(version)))).await;
        if self.dice.percent(50) {
            // With a version that is outdated.
            self.ask(DirectoryCommand::UpdateEvent(update(Some(version)))).await;
        }
        if self.dice.percent(70) {
            self.ask(DirectoryCommand::DeleteEvent(DeleteEvent { by: BY, event, expected_version: None })).await;
        }
    }

    /// Creates a user, changes one, gives them a role, and mostly takes it back.
    async fn employ(&mut self, organisation: OrganisationId) {
        let user = UserId(self.dice.wide());
        let email = format!("staff{}@example.org", self.dice.within(1..=12));
        let (password_hash, name) = ("$argon2id$none".to_owned(), "Staff".to_owned());
        let ask = CreateUser { user, email, password_hash, name };
        if let Some(Outcome::UserCreated { user }) = self.ask(DirectoryCommand::CreateUser(ask)).await {
            self.users.push(user);
        }
        if self.users.is_empty() {
            return;
        }
        let user = *self.dice.pick(&self.users);
        let (expected_version, organisation) = (None, Some(organisation));
        let is_active = Some(self.dice.percent(80));
        let (email, password_hash, name) = (None, None, Some("Crew".to_owned()));
        let ask = UpdateUser { user, expected_version, email, password_hash, name, is_active };
        self.ask(DirectoryCommand::UpdateUser(ask)).await;
        let grant = GrantRole { by: BY, user, expected_version, organisation, role: Role::Staff };
        self.ask(DirectoryCommand::GrantRole(grant)).await;
        if self.dice.percent(60) {
            let revoke = RevokeRole { by: BY, user, expected_version, organisation };
            self.ask(DirectoryCommand::RevokeRole(revoke)).await;
        }
    }

    /// Schedules, creates and cancels a showtime. The controller completes any unfinished step.
    async fn call_off(&mut self, options: &Options) {
        let mut draw_secret = [0; 32];
        draw_secret[..16].copy_from_slice(&self.dice.wide().to_le_bytes());
        let (prices, sale) = (super::setup::prices(&self.catalogue.seat_map), Sale::default());
        // Some evening, an hour after another show in the venue.
        let day = Duration::from_secs(86_400) * (1 + u32::from(draw_secret[0]));
        let ask = ScheduleShowtime {
            by: BY,
            event: self.catalogue.event,
            venue: self.catalogue.venue,
            seat_map_version: Some(1),
            starts_at: Timestamp((EPOCH + day + Duration::from_secs(3_600)).as_millis() as u64),
            prices: prices.clone(),
            sale: sale.clone(),
            draw_secret,
        };
        let Some(Outcome::ShowtimeStored { showtime: record }) =
            self.ask(DirectoryCommand::ScheduleShowtime(ask)).await
        else {
            return;
        };
        let showtime = record.showtime;
        let (organisation, seat_map) = (self.catalogue.organisation, self.catalogue.seat_map.clone());
        let ask = CreateShowtime { showtime, organisation, seat_map, prices: prices.clone(), sale, draw_secret };
        let created = self.client.shard(showtime.group(), ShardCommand::CreateShowtime(ask)).await;
        tokio::time::sleep(options.think_max).await;
        if matches!(created, Some(Ok(_))) {
            let ask = ActivateShowtime { showtime, expected_version: None };
            self.ask(DirectoryCommand::ActivateShowtime(ask)).await;
            let (starts_at, reason) = (record.starts_at + vestibule_engine::Millis(900_000), "rain".to_owned());
            let ask = MoveShowtime { by: BY, showtime, starts_at, reason, may_overlap: false };
            self.ask(DirectoryCommand::MoveShowtime(ask)).await;
            if options.grows {
                let until = Some(starts_at).filter(|_| self.dice.percent(80));
                self.ask(DirectoryCommand::KeepGroup(KeepGroup { showtime, until })).await;
            }
            // At the end of a run, outstanding refunds are paid only in the groups of the main sale.
            if self.catalogue.showtimes.iter().any(|selling| selling.group() == showtime.group()) {
                super::cancellation::play(&self.client, showtime, &prices, &mut self.dice).await;
            } else if options.grows {
                self.client.shard(showtime.group(), ShardCommand::CloseUnused(CloseUnused { showtime })).await;
            }
        }
        // This is refused as long as the showtime is half-made.
        let ask = ArchiveShowtime { showtime, expected_version: None };
        self.ask(DirectoryCommand::ArchiveShowtime(ask)).await;
    }

    /// Adds a token key, or retires one that was added. The first ones stay.
    async fn rotate_key(&mut self) {
        let is_over = self.keys.len() >= KEYS_MAX || self.dice.percent(40);
        let retire = if is_over { self.keys.pop() } else { None };
        let add = match &retire {
            Some(_) => None,
            None => {
                let kid = format!("simulator-only-{}", self.dice.number());
                self.keys.push(kid.clone());
                Some(crate::keys::another_token_key(kid))
            }
        };
        self.ask(DirectoryCommand::RotateTokenKey(RotateTokenKey { expected_version: None, add, retire })).await;
    }
}
