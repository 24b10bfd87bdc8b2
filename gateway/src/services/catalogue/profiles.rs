//! Profiles shown to buyers: an event's details and picture, a venue's address and access, and the seller's contact
//! details.

use super::events::OwnEvent;
use super::service::CatalogueService;
use super::venues::time_zone;
use crate::cache::{CachedPicture, PictureName};
use crate::common::audit_values::note_changes;
use crate::common::cluster_level::Feature;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::running_time::{self, LENGTH_FIELD, LENGTH_MINUTES_MAX, LOCAL_LENGTH_FIELD, RunningTime};
use crate::common::validation::{self, check_line, check_lines, check_name};
use crate::common::{audit_notes, time_zones};
use crate::services::context::jobs::DocumentScope;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use bytes::Bytes;
use vestibule_cluster::Applied;
use vestibule_engine::{
    AccountNotice, AmendProfile, AmendVenue, ChangeProfile, DirectoryCommand, EventId, FirstCommand, GetPricingDetails,
    GetProfiles, GetVenueDetails, GroupId, OrganisationId, PROFILE_TEXT_LEN_MAX, Picture, Profile, ProfileOf,
    PutPicture, Refusal, RequestId, ShardCommand, UserId, VenueDetails, VenueId, venue_digest,
};
use vestibule_payments::bank::payee;

/// The event profile field that stores the [`PictureName`].
pub(crate) const PICTURE_FIELD: &str = "picture";

/// The venue profile field that names the section that is drawn behind the stage. The stored coordinates do not change,
/// because the engine offers the seats at the top of a plan as the best ones.
pub(crate) const BEHIND_STAGE_FIELD: &str = "behindStage";

/// The validation rule for a profile field.
#[derive(Debug, Clone, Copy)]
pub(crate) enum ProfileFieldKind {
    /// An integer from 0 to this maximum.
    Number(u32),
    Line,
    Lines,
    Email,
    Phone,
    /// An HTTP or HTTPS URL.
    Link,
    /// The name of a bank account's holder.
    Holder,
    Iban,
    Bic,
    /// An IANA time zone name.
    TimeZone,
    /// An ISO 4217 currency code.
    Currency,
}

/// The fields of each kind of profile, named as in the API and in forms.
pub(crate) const EVENT_PROFILE_FIELDS: &[(&str, ProfileFieldKind)] = &[
    (LENGTH_FIELD, ProfileFieldKind::Number(LENGTH_MINUTES_MAX)),
    (LOCAL_LENGTH_FIELD, ProfileFieldKind::Number(LENGTH_MINUTES_MAX)),
    ("intervalMinutes", ProfileFieldKind::Number(600)),
    ("doorsMinutes", ProfileFieldKind::Number(1_440)),
    ("ageMin", ProfileFieldKind::Number(99)),
    ("pictureText", ProfileFieldKind::Line),
];
pub(crate) const VENUE_PROFILE_FIELDS: &[(&str, ProfileFieldKind)] = &[
    ("address", ProfileFieldKind::Line),
    ("access", ProfileFieldKind::Lines),
    (BEHIND_STAGE_FIELD, ProfileFieldKind::Line),
];
pub(crate) const SELLER_PROFILE_FIELDS: &[(&str, ProfileFieldKind)] = &[
    ("email", ProfileFieldKind::Email),
    ("phone", ProfileFieldKind::Phone),
    ("returns", ProfileFieldKind::Line),
    ("consentText", ProfileFieldKind::Line),
    ("consentTextDe", ProfileFieldKind::Line),
    ("termsUrl", ProfileFieldKind::Link),
    ("imprintUrl", ProfileFieldKind::Link),
    ("privacyUrl", ProfileFieldKind::Link),
    ("accessibilityUrl", ProfileFieldKind::Link),
];

/// The bank account of a seller, which only buyers who pay by transfer see.
pub(crate) const BANK_ACCOUNT_FIELDS: &[(&str, ProfileFieldKind)] =
    &[("accountHolder", ProfileFieldKind::Holder), ("iban", ProfileFieldKind::Iban), ("bic", ProfileFieldKind::Bic)];

/// The time zone and currency in which a seller keeps its books.
pub(crate) const ACCOUNTING_FIELDS: &[(&str, ProfileFieldKind)] = &[
    ("timeZone", ProfileFieldKind::TimeZone),
    ("currency", ProfileFieldKind::Currency),
    ("counterLimit", ProfileFieldKind::Number(100_000_000)),
    ("reductionLimit", ProfileFieldKind::Number(100_000_000)),
];

impl ProfileFieldKind {
    /// Validates and normalises a value for storage. An empty value clears the field.
    pub(crate) fn validate(self, name: &str, text: &str) -> Result<String, ServiceError> {
        let text = text.trim();
        let refuse = |reason: &str| Err(out_of_bounds(name, reason));
        if text.chars().count() > PROFILE_TEXT_LEN_MAX {
            return refuse("must be at most 1,000 characters");
        }
        match self {
            _ if text.is_empty() => {}
            Self::Number(max) if text.parse::<u32>().is_ok_and(|number| number <= max) => {}
            Self::Number(max) => return refuse(&format!("expected an integer from 0 to {max}")),
            Self::Line => check_line(name, text)?,
            Self::Lines => check_lines(name, text)?,
            Self::Email => return validation::parse_email(text),
            Self::Holder if text.chars().count() > payee::HOLDER_LEN_MAX => {
                return refuse("must be at most 70 characters");
            }
            Self::Holder => check_line(name, text)?,
            Self::Iban => {
                return payee::iban(text).map_or_else(|| refuse("expected an IBAN with a valid checksum"), Ok);
            }
            Self::Bic => return payee::bic(text).map_or_else(|| refuse("expected a valid BIC"), Ok),
            Self::TimeZone => return time_zone(text).or_else(|_| refuse("expected a time zone such as Europe/London")),
            Self::Currency if vestibule_api::money::currencies().any(|code| code == text) => {}
            Self::Currency => return refuse("expected an ISO 4217 code such as EUR"),
            Self::Phone if is_phone(text) => {}
            Self::Phone => return refuse("expected a telephone number with 3 to 20 digits"),
            Self::Link if is_link(text) => {}
            Self::Link => return refuse("expected a URL starting with https:// or http://"),
        }
        Ok(text.to_owned())
    }
}

fn is_phone(text: &str) -> bool {
    let is_part = |letter: char| letter.is_ascii_digit() || " +-/().".contains(letter);
    text.chars().all(is_part) && (3..=20).contains(&text.chars().filter(char::is_ascii_digit).count())
}

fn is_link(text: &str) -> bool {
    let rest = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"));
    let has_host = rest.is_some_and(|rest| rest.starts_with(char::is_alphanumeric));
    has_host && !text.contains(|letter: char| letter.is_whitespace() || letter.is_control())
}

/// Validates the fields listed in `kinds` and drops all others.
fn validate(kinds: &[(&str, ProfileFieldKind)], texts: &Profile) -> Result<Profile, ServiceError> {
    let given = kinds.iter().filter_map(|&(name, kind)| Some((name, kind, texts.get(name)?)));
    given.map(|(name, kind, text)| Ok((name.to_owned(), kind.validate(name, text)?))).collect()
}

/// Notes the fields that `texts` change. A note's field is the profile's, in kebab case.
fn note_profile(before: &Profile, texts: &Profile) {
    let mut after = before.clone();
    after.extend(texts.clone());
    note_changes(Some(before), Some(&after), |values, profile| {
        for (name, text) in profile {
            match name.as_str() {
                "iban" => values.add_masked("iban", text, &masked_iban(text)),
                "accountHolder" => values.add("holder", text),
                _ => values.add(&kebab_case(name), text),
            }
        }
    });
}

fn kebab_case(name: &str) -> String {
    let mut words = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() {
            words.push('-');
        }
        words.push(letter.to_ascii_lowercase());
    }
    words
}

/// Only the first and the last four characters.
fn masked_iban(iban: &str) -> String {
    let ends = iban.get(..4).zip(iban.get(iban.len().saturating_sub(4)..));
    ends.map(|(start, end)| format!("{start}…{end}")).unwrap_or_default()
}

fn note_venue(before: &VenueDetails, profile: &Profile, amend: &AmendVenue) {
    let zone = before.time_zone.clone().unwrap_or_default();
    for (field, old, new) in [
        ("name", &before.name, &amend.name),
        ("city", &before.city, &amend.city),
        ("time-zone", &zone, &amend.time_zone),
    ] {
        audit_notes::change(field, old, new.as_ref().unwrap_or(old));
    }
    note_profile(profile, &amend.texts);
}

/// New texts for some fields of a profile.
#[derive(Debug, Clone, Default)]
pub(crate) struct ProfilePatch {
    pub(crate) texts: Profile,
    /// Texts that the profile must still have. An empty one must be missing.
    expected: Profile,
}

impl ProfilePatch {
    /// A patch that applies whatever texts the fields have.
    pub(crate) fn new(texts: Profile) -> Self {
        Self { texts, expected: Profile::new() }
    }

    /// A patch that is refused if one of its fields has changed since `read`.
    pub(crate) fn unless_changed_since(texts: Profile, read: &Profile) -> Self {
        let expected = texts.keys().map(|name| (name.clone(), read.get(name).cloned().unwrap_or_default())).collect();
        Self { texts, expected }
    }
}

/// A partial update of a venue, excluding its seats. Fields that are `None` or absent are unchanged.
#[derive(Debug, Clone, Default)]
pub(crate) struct VenueChange {
    pub(crate) name: Option<String>,
    pub(crate) city: Option<String>,
    pub(crate) time_zone: Option<String>,
    pub(crate) texts: Profile,
    /// The [`venue_digest`](vestibule_engine::venue_digest) that the venue must still have.
    pub(crate) expected_digest: Option<u64>,
}

impl CatalogueService {
    async fn read_profile(&self, of: ProfileOf) -> Result<Profile, ServiceError> {
        Ok(self.ctx.cluster.read(GetProfiles(vec![of])).await?.remove(&of).unwrap_or_default())
    }

    pub(crate) async fn get_event_profile(&self, event: OwnEvent) -> Result<Profile, ServiceError> {
        self.read_profile(ProfileOf::Event(event.id)).await
    }

    /// The profile of the caller's organisation. The bank account needs the scope for money.
    pub(crate) async fn get_seller_profile(&self, caller: Caller) -> Result<Profile, ServiceError> {
        let mut profile = self.read_profile(ProfileOf::Organisation(caller.organiser()?.organisation()?)).await?;
        if caller.require_scope(vestibule_api::rights::Scope::Money).is_err() {
            profile.retain(|name, _| BANK_ACCOUNT_FIELDS.iter().all(|(field, _)| field != name));
        }
        Ok(profile)
    }

    /// A venue of the caller's organisation, with its profile.
    pub(crate) async fn get_own_venue(
        &self,
        caller: Caller,
        id: VenueId,
    ) -> Result<(VenueDetails, Profile), ServiceError> {
        let organiser = caller.organiser()?;
        let venue = self.ctx.cluster.read(GetVenueDetails(id)).await?.ok_or(Refusal::NoSuchVenue)?;
        organiser.require_owner(venue.organisation)?;
        Ok((*venue, self.read_profile(ProfileOf::Venue(id)).await?))
    }

    pub(crate) async fn update_event_profile(
        &self,
        event: OwnEvent,
        key: &IdempotencyKey,
        ProfilePatch { texts, expected }: &ProfilePatch,
    ) -> Result<WriteResult<()>, ServiceError> {
        let mut texts = validate(EVENT_PROFILE_FIELDS, texts)?;
        if texts.contains_key(LENGTH_FIELD) {
            // A running time in minutes replaces a typed end.
            texts.entry(LOCAL_LENGTH_FIELD.to_owned()).or_default();
            self.require_entry_days_within(event, RunningTime::stated(&texts)).await?;
        }
        note_profile(&self.get_event_profile(event).await?, &texts);
        let change = ChangeProfile { by: event.by, of: ProfileOf::Event(event.id), texts };
        self.send_catalogue_update(event.by, key, self.profile_command(change, expected).await?.to_command()).await
    }

    /// Refuses a shorter running time that ends before an entry day, whose tickets would stay on sale.
    pub(crate) async fn require_entry_days_within(
        &self,
        OwnEvent { id, .. }: OwnEvent,
        running_time: Option<RunningTime>,
    ) -> Result<(), ServiceError> {
        let event = self.ctx.event_cache.refresh(&self.ctx.cluster, id).await?;
        let now = self.ctx.clock.now();
        for record in event.on_offer() {
            let end =
                running_time::end_of(record.starts_at, running_time, &time_zones::named(event.zone(record.venue)));
            if end.max(now) >= event.end_of(record.starts_at, record.venue) {
                continue;
            }
            let windows = self.ctx.cluster.read(GetPricingDetails(record.showtime)).await?.options.windows;
            if windows.iter().any(|it| it.from >= end) {
                return Err(out_of_bounds(
                    LENGTH_FIELD,
                    format!("{} has an entry window after this end", record.showtime),
                ));
            }
        }
        Ok(())
    }

    /// Updates an organisation's contact details, terms, bank account, time zone and currency.
    pub(crate) async fn update_seller_profile(
        &self,
        caller: Caller,
        organisation: OrganisationId,
        key: &IdempotencyKey,
        ProfilePatch { texts, expected }: &ProfilePatch,
    ) -> Result<WriteResult<()>, ServiceError> {
        let organiser = caller.organiser()?;
        organiser.require_owner(organisation)?;
        let texts = validate(&[SELLER_PROFILE_FIELDS, BANK_ACCOUNT_FIELDS, ACCOUNTING_FIELDS].concat(), texts)?;
        if SELLER_PROFILE_FIELDS.iter().any(|(name, _)| texts.contains_key(*name)) {
            caller.require_scope(vestibule_api::rights::Scope::Sales)?;
        }
        if ACCOUNTING_FIELDS.iter().any(|(name, _)| texts.contains_key(*name)) {
            caller.require_scope(vestibule_api::rights::Scope::Money)?;
        }
        let of = ProfileOf::Organisation(organisation);
        let stored = self.read_profile(of).await?;
        // This comes first, so that no failure hides a change.
        note_profile(&stored, &texts);
        // Bank details decide where buyers send money, so changing them needs extra authorisation.
        if BANK_ACCOUNT_FIELDS.iter().any(|(name, _)| texts.contains_key(*name)) {
            caller.require_scope(vestibule_api::rights::Scope::Money)?;
            if caller.session().is_ok() {
                self.sessions.require_recent_auth(caller).await?;
            }
            self.report_bank_changes(
                organisation,
                &stored,
                &texts,
                key.step("notice").request_id(&*self.ctx.ids, organiser.user),
            )
            .await?;
        }
        let by = organiser.user;
        let changes_documents = texts.contains_key("timeZone");
        let first = self.profile_command(ChangeProfile { by, of, texts }, expected).await?;
        if !changes_documents {
            return self.send_catalogue_update(by, key, first.to_command()).await;
        }
        let request = key.request_id(&*self.ctx.ids, by);
        self.evict_after(
            self.ctx.change_document_details(organisation, DocumentScope::Organisation, request, first).await?,
        )
    }

    /// Until the cluster's level is raised, the engine cannot check `expected`.
    async fn profile_command(&self, change: ChangeProfile, expected: &Profile) -> Result<FirstCommand, ServiceError> {
        if expected.is_empty() || !self.ctx.level.supports(Feature::SettingsPatches).await? {
            return Ok(FirstCommand::ChangeProfile(change));
        }
        Ok(FirstCommand::AmendProfile(AmendProfile { change, expected: expected.clone() }))
    }

    /// Tells the admins of a changed bank account. This comes first, so that no failure hides a change.
    async fn report_bank_changes(
        &self,
        organisation: OrganisationId,
        stored: &Profile,
        texts: &Profile,
        request: RequestId,
    ) -> Result<(), ServiceError> {
        let before = |name: &str| stored.get(name).cloned().unwrap_or_default();
        audit_notes::action("bank");
        if BANK_ACCOUNT_FIELDS.iter().any(|(name, _)| texts.get(*name).is_some_and(|it| *it != before(name))) {
            let digits = texts.get("iban").or(stored.get("iban")).and_then(|it| it.as_bytes().last_chunk().copied());
            let notice = AccountNotice::BankAccountChanged(organisation, digits.unwrap_or(*b"----"));
            self.ctx.notify_admins(organisation, request, notice).await?;
        }
        Ok(())
    }

    /// Validates a change that gives a venue another time zone, and returns it with the former zone. `None` for any other change.
    pub(crate) async fn check_zone_correction(
        &self,
        caller: Caller,
        venue: VenueId,
        change: VenueChange,
    ) -> Result<Option<(Option<String>, AmendVenue)>, ServiceError> {
        let (before, profile) = self.get_own_venue(caller, venue).await?;
        let VenueChange { name, city, texts, .. } = change.clone();
        let zone = change.time_zone.as_deref().map(time_zone).transpose()?;
        if zone.is_none() || zone == before.time_zone {
            return Ok(None);
        }
        check_name("name", name.as_deref().unwrap_or_default())?;
        check_line("city", city.as_deref().unwrap_or_default())?;
        let expected_digest = change.expected_digest.or(Some(venue_digest(&before, &profile)));
        let texts = validate(VENUE_PROFILE_FIELDS, &texts)?;
        let amend = AmendVenue { by: caller.user, venue, expected_digest, name, city, time_zone: zone, texts };
        note_venue(&before, &profile, &amend);
        Ok(Some((before.time_zone, amend)))
    }

    /// Updates a venue in one command.
    pub(crate) async fn update_venue(
        &self,
        caller: Caller,
        venue: VenueId,
        key: &IdempotencyKey,
        VenueChange { name, city, time_zone: zone, texts, expected_digest }: VenueChange,
    ) -> Result<WriteResult<()>, ServiceError> {
        let organiser = caller.organiser()?;
        check_name("name", name.as_deref().unwrap_or_default())?;
        check_line("city", city.as_deref().unwrap_or_default())?;
        let zone = zone.as_deref().map(time_zone).transpose()?;
        let texts = validate(VENUE_PROFILE_FIELDS, &texts)?;
        let organisation = self.ctx.cache.layout(venue).await?.organisation;
        organiser.require_owner(organisation)?;

        let amend = AmendVenue { by: organiser.user, venue, expected_digest, name, city, time_zone: zone, texts };
        let (before, profile) = self.get_own_venue(caller, venue).await?;
        note_venue(&before, &profile, &amend);
        // A venue's time zone is also the organisation's default.
        let scope = if amend.time_zone.is_some() { DocumentScope::Organisation } else { DocumentScope::Venue(venue) };
        let request = key.request_id(&*self.ctx.ids, organiser.user);
        let first = FirstCommand::AmendVenue(amend);
        let applied = self.ctx.change_document_details(organisation, scope, request, first).await?;
        let written = self.evict_after(applied)?;
        self.ctx.cache.evict_venue(venue);
        Ok(written)
    }

    /// Sets an event's picture, or removes it if `file` is `None`. The image is stored in a shard and its name in the
    /// directory. A retry completes both steps.
    pub(crate) async fn put_picture(
        &self,
        event: OwnEvent,
        key: &IdempotencyKey,
        file: Option<Bytes>,
    ) -> Result<WriteResult<()>, ServiceError> {
        let picture = self.prepare_picture(file).await?;
        let before = self.picture_name(event.id).await?;
        // One group stores an organisation's pictures and enforces its quota. Adding groups may change which group that
        // is, so a replacement goes to the group of the previous picture.
        let of_organisation = self.ctx.organisation_home_group(event.organisation).await?;
        let group = before.map_or(of_organisation, |name| name.group);
        let name = picture.as_ref().map(|picture| PictureName::of(group, picture).to_string());
        self.store_picture(event, group, key, picture).await?;
        let texts = Profile::from([(PICTURE_FIELD.to_owned(), name.unwrap_or_default())]);
        self.update_profile(event.by, &key.step("name"), ProfileOf::Event(event.id), texts).await
    }

    /// Sanitises and resizes an uploaded image.
    pub(crate) async fn prepare_picture(&self, file: Option<Bytes>) -> Result<Option<Picture>, ServiceError> {
        let Some(file) = file else { return Ok(None) };
        let made = self.ctx.file_pool.run(move || vestibule_picture::prepare(&file)).await?;
        let made = made.map_err(ServiceError::InvalidImage)?;
        Ok(Some(Picture { small: made.small, large: made.large }))
    }

    /// The name of an event's picture, from a linearizable read.
    pub(super) async fn picture_name(&self, event: EventId) -> Result<Option<PictureName>, ServiceError> {
        Ok(self
            .read_profile(ProfileOf::Event(event))
            .await?
            .get(PICTURE_FIELD)
            .and_then(|name| PictureName::parse(name)))
    }

    pub(super) async fn store_picture(
        &self,
        event: OwnEvent,
        group: GroupId,
        key: &IdempotencyKey,
        picture: Option<Picture>,
    ) -> Result<(), ServiceError> {
        let command =
            ShardCommand::PutPicture(PutPicture { organisation: event.organisation, event: event.id, picture });
        self.ctx.cluster.shard(group, key.request_id(&*self.ctx.ids, event.by), command).await?.outcome()?;
        Ok(())
    }

    /// The picture of an event, if it has one.
    pub(crate) async fn get_picture(&self, id: EventId) -> Result<Option<CachedPicture>, ServiceError> {
        let cached_event = self.ctx.cached_event(id).await?;
        let Some(name) = cached_event.text(ProfileOf::Event(id), PICTURE_FIELD).and_then(PictureName::parse) else {
            return Ok(None);
        };
        self.pictures.get(&self.ctx.cluster, (cached_event.event.organisation, id, name)).await
    }

    pub(super) async fn update_profile(
        &self,
        by: UserId,
        key: &IdempotencyKey,
        of: ProfileOf,
        texts: Profile,
    ) -> Result<WriteResult<()>, ServiceError> {
        self.send_catalogue_update(by, key, DirectoryCommand::ChangeProfile(ChangeProfile { by, of, texts })).await
    }

    /// Sends a directory command that affects event pages, and clears the event cache.
    pub(super) async fn send_catalogue_update(
        &self,
        by: UserId,
        key: &IdempotencyKey,
        command: DirectoryCommand,
    ) -> Result<WriteResult<()>, ServiceError> {
        self.evict_after(self.ctx.cluster.directory(key.request_id(&*self.ctx.ids, by), command).await?)
    }

    fn evict_after(&self, applied: Applied) -> Result<WriteResult<()>, ServiceError> {
        let written = applied.into_write_result(None, |_| Ok(()))?;
        self.ctx.event_cache.evict_all();
        self.ctx.site_brand.expire();
        Ok(written)
    }
}
