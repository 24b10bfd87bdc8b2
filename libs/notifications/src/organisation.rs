//! An organisation's notification settings: profile, brand colour, email templates and webhook endpoints.

use crate::email_template::{EmailKind, EmailTemplate};
use crate::setting::put_setting_command;
use crate::webhook_endpoint::{self, Endpoint};
use crate::webhook_flow::WebhookFlow;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_engine::{DirectoryCommand, EventId, OrderId, OrganisationId, Picture, Profile, Setting};
use vestibule_payments::bank::reference;
use vestibule_web::Language;

/// The default brand colour, which is the accent colour of the pages.
pub const DEFAULT_COLOUR: [u8; 3] = [0xff, 0xc7, 0x2c];
const COLOUR: &str = "colour";
/// The field of an organisation's profile that names its logo.
pub const LOGO_FIELD: &str = "logo";
/// A logo is stored as the picture of this event id, which no event has.
pub const LOGO_EVENT: EventId = EventId(0);

/// The profile and settings that an organisation's emails and webhooks use.
#[derive(Debug, Clone)]
pub struct OrganisationSettings {
    /// The organisation's id.
    pub id: OrganisationId,
    /// Its name.
    pub name: String,
    /// Contact details and bank account.
    pub profile: Profile,
    /// The brand colour of emails and tickets.
    pub colour: [u8; 3],
    pub(crate) logo: Option<Arc<Picture>>,
    /// The webhook endpoints, oldest first.
    pub endpoints: Vec<Endpoint>,
    /// The ordering and limits of the endpoints that do not have the defaults, by endpoint id.
    webhook_flows: BTreeMap<u64, WebhookFlow>,
    /// Custom email templates, keyed by setting name.
    templates: BTreeMap<String, EmailTemplate>,
    /// The version of each stored setting, by name.
    versions: BTreeMap<String, u64>,
}

/// Returns the bank details for paying an order. Empty if the organisation has removed its bank account.
pub(crate) fn bank_details(organisation: &OrganisationSettings, order: OrderId) -> Vec<(&'static str, String)> {
    let Some((holder, iban)) = organisation.text("accountHolder").zip(organisation.text("iban")) else {
        return Vec::new();
    };
    let bic = organisation.text("bic").map(|bic| ("bic", bic.to_owned()));
    let fields = [("accountHolder", holder.to_owned()), ("iban", reference::in_blocks(iban))].into_iter().chain(bic);
    fields.chain([("reference", reference::in_blocks(&reference::of(order)))]).collect()
}

fn template_setting_name(kind: EmailKind, language: Language) -> String {
    format!("mail_{}_{}", kind.name(), language.code())
}

/// The brand colour among an organisation's settings, if it has chosen one.
pub fn brand_colour(settings: &BTreeMap<String, Setting>) -> Option<[u8; 3]> {
    serde_json::from_str(&settings.get(COLOUR)?.value.0).ok()
}

/// Formats a colour as `#rrggbb`.
pub fn colour_text([red, green, blue]: [u8; 3]) -> String {
    format!("#{red:02x}{green:02x}{blue:02x}")
}

/// Parses a `#rrggbb` colour.
pub fn parse_colour(text: &str) -> Option<[u8; 3]> {
    let digits = text.strip_prefix('#').filter(|it| it.len() == 6 && it.bytes().all(|it| it.is_ascii_hexdigit()))?;
    u32::from_str_radix(digits, 16).ok().and_then(|value| value.to_be_bytes()[1..].try_into().ok())
}

impl OrganisationSettings {
    /// Ignores settings that cannot be parsed: a newer version wrote them.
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
        Self {
            id,
            name,
            profile,
            colour: brand_colour(settings).unwrap_or(DEFAULT_COLOUR),
            logo: None,
            endpoints,
            webhook_flows: WebhookFlow::read_all(settings),
            templates: templates.collect(),
            versions: settings.iter().map(|(name, setting)| (name.clone(), setting.version)).collect(),
        }
    }

    /// Returns a profile field.
    pub fn text(&self, name: &str) -> Option<&str> {
        self.profile.get(name).map(String::as_str)
    }

    /// Returns the webhook endpoint with this id.
    pub fn endpoint(&self, id: u64) -> Option<&Endpoint> {
        self.endpoints.iter().find(|endpoint| endpoint.id == id)
    }

    /// Returns the ordering and limits of the webhook endpoint with this id.
    pub fn webhook_flow(&self, id: u64) -> WebhookFlow {
        self.webhook_flows.get(&id).copied().unwrap_or_default()
    }

    /// Returns the organisation's custom template for an email, if any.
    pub fn own_wording(&self, kind: EmailKind, language: Language) -> Option<&EmailTemplate> {
        self.templates.get(&template_setting_name(kind, language))
    }

    /// Returns the custom template for an email, or else the default.
    pub fn wording(&self, kind: EmailKind, language: Language) -> EmailTemplate {
        self.own_wording(kind, language).cloned().unwrap_or_else(|| EmailTemplate::usual(kind, language))
    }

    /// Returns the version of the template for an email, which is 0 for the default.
    pub fn wording_version(&self, kind: EmailKind, language: Language) -> u64 {
        self.version(&template_setting_name(kind, language))
    }

    /// Returns the version of the brand colour, which is 0 for the default.
    pub fn colour_version(&self) -> u64 {
        self.version(COLOUR)
    }

    /// Returns the version of an endpoint's ordering and limits, which is 0 for the defaults.
    pub fn webhook_flow_version(&self, id: u64) -> u64 {
        self.version(&WebhookFlow::setting_name(id))
    }

    fn version(&self, name: &str) -> u64 {
        self.versions.get(name).copied().unwrap_or_default()
    }

    /// Returns the command that stores a custom template. A `template` of `None` restores the default.
    pub fn with_wording(
        id: OrganisationId,
        kind: EmailKind,
        language: Language,
        expected_version: Option<u64>,
        template: Option<&EmailTemplate>,
    ) -> DirectoryCommand {
        put_setting_command(id, template_setting_name(kind, language), expected_version, template)
    }

    /// Returns the command that stores the brand colour.
    pub fn with_colour(id: OrganisationId, expected_version: Option<u64>, colour: [u8; 3]) -> DirectoryCommand {
        put_setting_command(id, COLOUR.to_owned(), expected_version, Some(&colour))
    }
}
