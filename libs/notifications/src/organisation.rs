//! A house as its mails and webhooks need it: who it is, and what it has set up.

use crate::webhook_endpoint::{self, Endpoint};
use crate::email_template::{EmailKind, EmailTemplate};
use serde::Serialize;
use std::collections::BTreeMap;
use vestibule_engine::{DirectoryCommand, OrganisationId, Profile, PutSetting, Secret, Setting};
use vestibule_web::Language;

/// The colour of a house that has chosen none: the spot colour of the pages.
pub const DEFAULT_COLOUR: [u8; 3] = [0xff, 0xc7, 0x2c];
const COLOUR: &str = "colour";

/// A house as its mails and webhooks need it.
#[derive(Debug, Clone)]
pub struct OrganisationSettings {
    /// Which.
    pub id: OrganisationId,
    /// Its name.
    pub name: String,
    /// How to reach it, and its bank account.
    pub profile: Profile,
    /// That of its mails and tickets.
    pub colour: [u8; 3],
    /// The oldest first.
    pub endpoints: Vec<Endpoint>,
    /// By the names of their settings.
    templates: BTreeMap<String, EmailTemplate>,
}

/// The command that stores a value as JSON, or removes it.
pub(crate) fn put_setting_command(
    organisation: OrganisationId,
    name: String,
    expected_version: Option<u64>,
    value: Option<&impl Serialize>,
) -> DirectoryCommand {
    let value = value.map(|value| Secret(serde_json::to_string(value).unwrap_or_default()));
    DirectoryCommand::PutSetting(PutSetting { organisation, name, expected_version, value })
}

fn template_setting_name(kind: EmailKind, language: Language) -> String {
    format!("mail_{}_{}", kind.name(), language.code())
}

/// A colour as `#rrggbb`.
pub fn colour_text([red, green, blue]: [u8; 3]) -> String {
    format!("#{red:02x}{green:02x}{blue:02x}")
}

/// The colour that such a text names.
pub fn parse_colour(text: &str) -> Option<[u8; 3]> {
    let digits = text.strip_prefix('#').filter(|it| it.len() == 6 && it.bytes().all(|it| it.is_ascii_hexdigit()))?;
    u32::from_str_radix(digits, 16).ok().and_then(|value| value.to_be_bytes()[1..].try_into().ok())
}

impl OrganisationSettings {
    /// Settings that it cannot read are those of a newer version, and count for nothing.
    pub(crate) fn new(
        id: OrganisationId,
        name: String,
        profile: Profile,
        settings: &BTreeMap<String, Setting>,
    ) -> Self {
        let named = |prefix| settings.iter().filter(move |(name, _)| name.starts_with(prefix));
        let endpoint =
            |(_, it): (_, &Setting)| Some(Endpoint { version: it.version, ..serde_json::from_str(&it.value.0).ok()? });
        let mut endpoints: Vec<_> = named(webhook_endpoint::PREFIX).filter_map(endpoint).collect();
        endpoints.sort_by_key(|endpoint| endpoint.created_at);
        let templates =
            named("mail_").filter_map(|(name, it)| Some((name.clone(), serde_json::from_str(&it.value.0).ok()?)));
        let colour = settings.get(COLOUR).and_then(|it| serde_json::from_str(&it.value.0).ok()).unwrap_or(DEFAULT_COLOUR);
        Self { id, name, profile, colour, endpoints, templates: templates.collect() }
    }

    /// A text of its profile.
    pub fn text(&self, name: &str) -> Option<&str> {
        self.profile.get(name).map(String::as_str)
    }

    /// One of its endpoints.
    pub fn endpoint(&self, id: u64) -> Option<&Endpoint> {
        self.endpoints.iter().find(|endpoint| endpoint.id == id)
    }

    /// Its own words for a mail, if it has any.
    pub fn own_wording(&self, kind: EmailKind, language: Language) -> Option<&EmailTemplate> {
        self.templates.get(&template_setting_name(kind, language))
    }

    /// The words of a mail: its own, or the usual ones.
    pub fn wording(&self, kind: EmailKind, language: Language) -> EmailTemplate {
        self.own_wording(kind, language).cloned().unwrap_or_else(|| EmailTemplate::usual(kind, language))
    }

    /// The command that stores its words for a mail. With `None` it goes back to the usual ones.
    pub fn with_wording(
        id: OrganisationId,
        kind: EmailKind,
        language: Language,
        template: Option<&EmailTemplate>,
    ) -> DirectoryCommand {
        put_setting_command(id, template_setting_name(kind, language), None, template)
    }

    /// The command that stores its colour.
    pub fn with_colour(id: OrganisationId, colour: [u8; 3]) -> DirectoryCommand {
        put_setting_command(id, COLOUR.to_owned(), None, Some(&colour))
    }
}
