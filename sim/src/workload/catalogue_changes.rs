//! Catalogue workload: changes events, venues, users, roles and token keys during the sale. It also creates showtimes,
//! sells from them briefly and cancels them.

use super::{Client, SaleCatalogue, Shop, Stage};
use crate::clock::EPOCH;
use crate::dice::Dice;
use crate::options::Options;
use std::sync::Arc;
use std::time::Duration;
use vestibule_engine::{
    ActivateShowtime, AmendProfile, ArchiveShowtime, ChangeProfile, CloseUnused, CreateEvent, CreateOrganisation,
    CreateShowtime, CreateUser, DeleteEvent, DescribeVenue, DirectoryCommand, EventDetails, GrantRole, KeepGroup,
    MoveShowtime, OrganisationId, Outcome, Picture, ProfileOf, PutPicture, RevokeRole, Role, RotateTokenKey, Sale,
    ScheduleShowtime, ShardCommand, Timestamp, UpdateEvent, UpdateOrganisation, UpdateUser, UpdateVenue, UserId,
};

/// The maximum number of token keys to add.
const KEYS_MAX: usize = 3;

/// Changes the catalogue until the run closes.
pub async fn keep_catalogue(client: Client, options: Options, shop: Shop, dice: Dice) {
    let catalogue = loop {
        match shop.catalogue() {
            Some(catalogue) => break catalogue,
            None => tokio::time::sleep(Duration::from_millis(100)).await,
        }
    };
    let mut registrar = CatalogueEditor { client, dice, catalogue, users: Vec::new(), keys: Vec::new() };
    while shop.stage() < Stage::Closing {
        tokio::time::sleep(registrar.dice.millis(300..=2_000)).await;
        registrar.act(&options, &shop).await;
    }
}

struct CatalogueEditor {
    client: Client,
    dice: Dice,
    catalogue: Arc<SaleCatalogue>,
    users: Vec<UserId>,
    /// Names of keys that were added and not retired.
    keys: Vec<String>,
}

const BY: UserId = UserId(1);

impl CatalogueEditor {
    async fn propose(&self, command: DirectoryCommand) -> Option<Outcome> {
        self.client.directory(command).await?.ok()
    }

    async fn act(&mut self, options: &Options, shop: &Shop) {
        let organisation = self.catalogue.organisation;
        match self.dice.within(0..=99) {
            0..=24 => self.exercise_event(organisation).await,
            25..=34 => {
                // Use a different name from the selling organisation, which is looked up by name.
                let create = CreateOrganisation { by: BY, name: "The Annex".to_owned() };
                let created = self.propose(DirectoryCommand::CreateOrganisation(create)).await;
                let Some(Outcome::OrganisationCreated { organisation }) = created else { return };
                let name = format!("The Annex {}", self.dice.within(1..=99));
                let request = UpdateOrganisation { by: BY, organisation, expected_version: None, name };
                self.propose(DirectoryCommand::UpdateOrganisation(request)).await;
            }
            35..=49 => {
                // Resending the same layout creates a new version. Showtimes keep their existing version.
                let map = self.dice.percent(10).then(|| self.catalogue.seat_map.clone());
                let city = Some(format!("Town {}", self.dice.within(1..=99)));
                let venue = self.catalogue.venue;
                let request =
                    UpdateVenue { by: BY, venue, expected_version: None, name: None, city, country: None, map };
                self.propose(DirectoryCommand::UpdateVenue(request)).await;
                let time_zone = (*self.dice.pick(&["Europe/Vienna", "America/Lima"])).to_owned();
                self.propose(DirectoryCommand::DescribeVenue(DescribeVenue { by: BY, venue, time_zone })).await;
                let texts = [("address".to_owned(), format!("Street {}", self.dice.within(1..=99)))].into();
                let first = ChangeProfile { by: BY, of: ProfileOf::Venue(venue), texts };
                self.propose(DirectoryCommand::ChangeProfile(first.clone())).await;
                // This conflicts if the first change was lost.
                let texts = [("address".to_owned(), "Main Square".to_owned())].into();
                let amend =
                    AmendProfile { change: ChangeProfile { by: BY, of: first.of, texts }, expected: first.texts };
                self.propose(DirectoryCommand::AmendProfile(amend)).await;
                let picture = self.dice.percent(70).then(|| Picture { small: vec![1; 10], large: vec![2; 100] });
                let request = PutPicture { organisation, event: self.catalogue.event, picture };
                if let Some(showtime) = self.catalogue.showtimes.first() {
                    self.client.shard(showtime.group(), ShardCommand::PutPicture(request)).await;
                }
            }
            50..=79 => self.exercise_user(organisation).await,
            // Keep this rare: every showtime adds a whole seat layout, which makes hashing the state slower.
            80..=84 => self.create_and_cancel_showtime(options, shop).await,
            85..=94 if options.grows => self.create_and_cancel_showtime(options, shop).await,
            // Gateways install the initial keys only into an empty set. An issued token shows that they have done so.
            _ if shop.web.token().is_some() => self.rotate_key().await,
            _ => {}
        }
    }

    /// Creates an event, updates it and usually deletes it.
    async fn exercise_event(&mut self, organisation: OrganisationId) {
        let title = format!("Gala {}", self.dice.within(1..=999));
        let details = EventDetails { title, ..EventDetails::default() };
        let request = CreateEvent { by: BY, organisation, details };
        let Some(Outcome::EventStored { event, version }) = self.propose(DirectoryCommand::CreateEvent(request)).await
        else {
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
        self.propose(DirectoryCommand::UpdateEvent(update(Some(version)))).await;
        if self.dice.percent(50) {
            // Update with a stale version.
            self.propose(DirectoryCommand::UpdateEvent(update(Some(version)))).await;
        }
        if self.dice.percent(70) {
            self.propose(DirectoryCommand::DeleteEvent(DeleteEvent { by: BY, event, expected_version: None })).await;
        }
    }

    /// Creates a user, updates one, grants them a role and usually revokes it.
    async fn exercise_user(&mut self, organisation: OrganisationId) {
        let user = UserId(self.dice.wide());
        let email = format!("staff{}@example.org", self.dice.within(1..=12));
        let name = "Staff".to_owned();
        let request = CreateUser { user, email, password_hash: "$argon2id$none".to_owned(), name };
        if let Some(Outcome::UserCreated { user }) = self.propose(DirectoryCommand::CreateUser(request)).await {
            self.users.push(user);
        }
        if self.users.is_empty() {
            return;
        }
        let user = *self.dice.pick(&self.users);
        let expected_version = None;
        let organisation = Some(organisation);
        let is_active = Some(self.dice.percent(80));
        let name = Some("Crew".to_owned());
        let request = UpdateUser { user, expected_version, email: None, password_hash: None, name, is_active };
        self.propose(DirectoryCommand::UpdateUser(request)).await;
        let grant = GrantRole { by: BY, user, expected_version, organisation, role: Role::Staff };
        self.propose(DirectoryCommand::GrantRole(grant)).await;
        if self.dice.percent(60) {
            let revoke = RevokeRole { by: BY, user, expected_version, organisation };
            self.propose(DirectoryCommand::RevokeRole(revoke)).await;
        }
    }

    /// Schedules, creates and cancels a showtime. The controller completes any unfinished step.
    async fn create_and_cancel_showtime(&mut self, options: &Options, shop: &Shop) {
        // The run waits for this action before it becomes still, and could end with an unpaid refund after that.
        if shop.stage() == Stage::Still {
            return;
        }
        let _running = shop.cancellation.try_read();
        let mut draw_secret = [0; 32];
        draw_secret[..16].copy_from_slice(&self.dice.wide().to_le_bytes());
        let prices = super::setup::prices(&self.catalogue.seat_map);
        let sale = Sale::default();
        // Start on a random day, an hour after another showtime in the venue.
        let day = Duration::from_secs(86_400) * (1 + u32::from(draw_secret[0]));
        let request = ScheduleShowtime {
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
            self.propose(DirectoryCommand::ScheduleShowtime(request.clone())).await
        else {
            return;
        };
        let schedule = request;
        let showtime = record.showtime;
        let organisation = self.catalogue.organisation;
        let seat_map = self.catalogue.seat_map.clone();
        let request = CreateShowtime { showtime, organisation, seat_map, prices: prices.clone(), sale, draw_secret };
        let created = self.client.shard(showtime.group(), ShardCommand::CreateShowtime(request)).await;
        tokio::time::sleep(options.think_max).await;
        if matches!(created, Some(Ok(_))) {
            let request = ActivateShowtime { showtime, expected_version: None };
            self.propose(DirectoryCommand::ActivateShowtime(request)).await;
            let starts_at = record.starts_at + vestibule_engine::Millis(900_000);
            let reason = "rain".to_owned();
            let request = MoveShowtime { by: BY, showtime, starts_at, reason, may_overlap: false };
            self.propose(DirectoryCommand::MoveShowtime(request)).await;
            if options.grows {
                let until = self.dice.percent(80).then_some(starts_at);
                self.propose(DirectoryCommand::KeepGroup(KeepGroup { showtime, until })).await;
            }
            // At the end of a run, outstanding refunds are paid only in the groups of the main sale.
            if self.catalogue.showtimes.iter().any(|selling| selling.group() == showtime.group()) {
                super::cancellation::run(&self.client, showtime, &schedule, &self.catalogue, &mut self.dice).await;
            } else if options.grows {
                self.client.shard(showtime.group(), ShardCommand::CloseUnused(CloseUnused { showtime })).await;
            }
        }
        // This is refused while the showtime is only partly created.
        let request = ArchiveShowtime { showtime, expected_version: None };
        self.propose(DirectoryCommand::ArchiveShowtime(request)).await;
    }

    /// Adds a token key, or retires one that was added. The initial keys are never retired.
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
        self.propose(DirectoryCommand::RotateTokenKey(RotateTokenKey { expected_version: None, add, retire })).await;
    }
}
