//! Email features for organisers: templates, brand colour, test emails, announcements to ticket holders and resending
//! tickets.

use super::service::NotificationService;
use crate::common::audit_notes;
use crate::common::audit_values::{Item, note_changes};
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::optimistic::retry_on_conflict;
use crate::common::validation::{self, check_lines, check_name};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use vestibule_api::bodies::settings::WordingPatch;
use vestibule_engine::{
    DirectoryCommand, ERASED_ADDRESS, GetMessageRecipients, GetMessages, HolderMessage, LanguageCode, MESSAGE_LEN_MAX,
    OrderChanged, OrderId, OrderState, RelayJob, ResendTickets, SUBJECT_LEN_MAX, SetLanguage, ShardCommand,
    ShowtimeChange, ShowtimeId, Timestamp, WriteToHolders, order_part,
};
use vestibule_notifications::{
    BookingDetails, Email, EmailKind, EmailTemplate, OrganisationSettings, invalid_placeholder, parse_colour,
};
use vestibule_web::Language;

/// The maximum length of an email's introduction, in characters. All of an organisation's templates must fit in its
/// settings.
const INTRO_LEN_MAX: usize = 2_000;

pub(in crate::services) fn to_language_code(language: Language) -> LanguageCode {
    LanguageCode::new(language.code()).unwrap_or(LanguageCode::USUAL)
}

/// Validates and normalises the template for a kind of email, or for an announcement if `kind` is `None`.
pub(crate) fn validate_email_template(
    kind: Option<EmailKind>,
    subject: &str,
    text: &str,
) -> Result<EmailTemplate, ServiceError> {
    let subject = subject.trim().to_owned();
    let text = text.trim().replace("\r\n", "\n");
    check_name("subject", &subject)?;
    check_lines("text", &text)?;
    let known = EmailKind::placeholders(kind);
    for (field, typed, max) in
        [("subject", &subject, SUBJECT_LEN_MAX), ("text", &text, kind.map_or(MESSAGE_LEN_MAX, |_| INTRO_LEN_MAX))]
    {
        if !(1..=max).contains(&typed.chars().count()) {
            return Err(out_of_bounds(field, format!("must be 1 to {max} characters")));
        }
        if let Some(found) = invalid_placeholder(typed, &known) {
            return Err(out_of_bounds(
                field,
                format!("unknown placeholder {found}: expected one of {{{}}}", known.join("}, {")),
            ));
        }
    }
    Ok(EmailTemplate { subject, text })
}

fn patched_email_template(
    kind: EmailKind,
    stored: &EmailTemplate,
    WordingPatch { subject, text }: &WordingPatch,
) -> Result<EmailTemplate, ServiceError> {
    validate_email_template(
        Some(kind),
        subject.as_ref().unwrap_or(&stored.subject),
        text.as_ref().unwrap_or(&stored.text),
    )
}

/// An email that could not be delivered.
pub(crate) struct Bounce {
    pub(crate) at: Timestamp,
    pub(crate) address: String,
    pub(crate) reason: String,
}

impl NotificationService {
    /// Records the language for an order's emails.
    pub(in crate::services) async fn record_order_language(
        &self,
        order: OrderId,
        language: Language,
    ) -> Result<(), ServiceError> {
        let language = to_language_code(language);
        if language == LanguageCode::USUAL {
            return Ok(());
        }
        self.ctx
            .cluster
            .shard_idempotent(order.group(), ShardCommand::SetLanguage(SetLanguage { order, language }))
            .await?;
        Ok(())
    }

    /// Replaces an email template of the caller's organisation. A `template` of `None` restores the default.
    pub(crate) async fn update_email_template(
        &self,
        caller: Caller,
        (kind, language): (EmailKind, Language),
        key: &IdempotencyKey,
        expected_version: Option<u64>,
        template: Option<&EmailTemplate>,
    ) -> Result<WriteResult<()>, ServiceError> {
        audit_notes::action("mail-template");
        let usual = EmailTemplate::usual(kind, language);
        let before = self.get_notification_settings(caller).await?.wording(kind, language);
        let email = Item::named(&format!("{}, {}", kind.name(), language.code()));
        note_changes(Some(&before), Some(template.unwrap_or(&usual)), |values, EmailTemplate { subject, text }| {
            values.add_for(&email, "subject", subject);
            values.add_for(&email, "text", text);
        });
        let own = template.filter(|template| **template != usual);
        self.update_organisation_setting(
            caller,
            key,
            OrganisationSettings::with_wording(
                caller.organiser()?.organisation()?,
                kind,
                language,
                expected_version,
                own,
            ),
        )
        .await
    }

    /// Changes the subject or the text of an email template. A change that it already has is reported as a replay.
    pub(crate) async fn patch_email_template(
        &self,
        caller: Caller,
        which @ (kind, language): (EmailKind, Language),
        key: &IdempotencyKey,
        patch: &WordingPatch,
    ) -> Result<WriteResult<()>, ServiceError> {
        retry_on_conflict(|attempt| async move {
            let settings = self.get_notification_settings(caller).await?;
            let stored = settings.wording(kind, language);
            let template = patched_email_template(kind, &stored, patch)?;
            if template == stored {
                return Ok(WriteResult { value: (), replayed: true, index: 0 });
            }
            let key = if attempt == 0 { key.clone() } else { IdempotencyKey::new(None) };
            let version = settings.wording_version(kind, language);
            self.update_email_template(caller, which, &key, Some(version), Some(&template)).await
        })
        .await
    }

    pub(crate) async fn update_brand_colour(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        colour: &str,
    ) -> Result<WriteResult<()>, ServiceError> {
        self.replace_brand_colour(caller, key, None, colour).await
    }

    /// Like [`Self::update_brand_colour`], but fails if `expected_version` does not match.
    pub(crate) async fn replace_brand_colour(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        expected_version: Option<u64>,
        colour: &str,
    ) -> Result<WriteResult<()>, ServiceError> {
        let colour =
            parse_colour(colour).ok_or_else(|| out_of_bounds("colour", "expected a hex colour such as #ffc72c"))?;
        let before = self.get_notification_settings(caller).await?.colour;
        let hex = |[red, green, blue]: [u8; 3]| format!("#{red:02x}{green:02x}{blue:02x}");
        audit_notes::change("colour", hex(before), hex(colour));
        let command = OrganisationSettings::with_colour(caller.organiser()?.organisation()?, expected_version, colour);
        let written = self.update_organisation_setting(caller, key, command).await?;
        self.ctx.event_cache.evict_all();
        self.ctx.site_brand.expire();
        Ok(written)
    }

    pub(super) async fn update_organisation_setting(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        command: DirectoryCommand,
    ) -> Result<WriteResult<()>, ServiceError> {
        self.ctx
            .cluster
            .directory(key.request_id(&*self.ctx.ids, caller.user), command)
            .await?
            .into_write_result(None, |_| Ok(()))
    }

    /// Renders an email of the caller's organisation with sample data. `template` overrides the stored template.
    pub(crate) async fn preview_email(
        &self,
        caller: Caller,
        kind: EmailKind,
        language: Language,
        template: Option<&EmailTemplate>,
    ) -> Result<Email, ServiceError> {
        let facts = BookingDetails::sample(
            self.get_notification_settings(caller).await?,
            language,
            self.ctx.clock.now(),
            self.ctx.site().url("/"),
        );
        Ok(Email::sample(kind, facts, template, String::new())?)
    }

    /// Renders an email as it would be after `patch`.
    pub(crate) async fn preview_patched_email(
        &self,
        caller: Caller,
        (kind, language): (EmailKind, Language),
        patch: &WordingPatch,
    ) -> Result<Email, ServiceError> {
        let stored = self.get_notification_settings(caller).await?.wording(kind, language);
        self.preview_email(caller, kind, language, Some(&patched_email_template(kind, &stored, patch)?)).await
    }

    /// Renders an announcement as the showtime's ticket holders would receive it.
    pub(crate) async fn preview_announcement(
        &self,
        caller: Caller,
        id: ShowtimeId,
        language: Language,
        template: EmailTemplate,
    ) -> Result<Email, ServiceError> {
        self.ctx.get_own_showtime(caller, id).await?;
        Ok(self.email_composer().sample_message(id, language, template).await?)
    }

    /// Enqueues an email with sample data for the given address.
    pub(crate) async fn send_test_email(
        &self,
        caller: Caller,
        (kind, language): (EmailKind, Language),
        key: &IdempotencyKey,
        to: &str,
    ) -> Result<WriteResult<()>, ServiceError> {
        audit_notes::action("mail-test");
        let job = RelayJob::TrialMail {
            kind: kind.name().to_owned(),
            language: to_language_code(language),
            to: validation::parse_email(to)?,
        };
        let organisation = caller.organiser()?.organisation()?;
        let group = self.ctx.organisation_home_group(organisation).await?;
        self.require_email_relay(group).await?;
        self.count_test_email(organisation, key.request_id(&*self.ctx.ids, caller.user)).await?;
        Ok(self.enqueue_relay_job(caller, group, key, job).await?.map(drop))
    }

    /// Sends an announcement to all ticket holders of a showtime and of the sales it replaced. A retry with the same
    /// idempotency key completes any remaining steps.
    pub(crate) async fn write_to_holders(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        template: &EmailTemplate,
        is_essential: bool,
    ) -> Result<WriteResult<()>, ServiceError> {
        audit_notes::action(if is_essential { "notice-attendees" } else { "message-attendees" });
        self.ctx.get_own_showtime(caller, id).await?;
        self.require_email_relay(id.group()).await?;
        let write = async |showtime: ShowtimeId, key: &IdempotencyKey| {
            let ask = WriteToHolders { showtime, subject: template.subject.clone(), text: template.text.clone() };
            let request = key.request_id(&*self.ctx.ids, caller.user);
            if is_essential {
                return self
                    .ctx
                    .change_showtime(showtime, request, vec![ShowtimeChange::EssentialMessage(ask.subject, ask.text)])
                    .await;
            }
            self.ctx
                .cluster
                .shard(showtime.group(), request, ShardCommand::WriteToHolders(ask))
                .await?
                .into_write_result(None, |_| Ok(()))
        };
        let written = write(id, key).await?;
        for old in self.ctx.list_replaced_showtimes(id).await? {
            write(old.id(), &key.step(&old.id().to_string())).await?;
        }
        Ok(written)
    }

    /// The announcements sent to a showtime's ticket holders, oldest first.
    pub(crate) async fn list_announcements(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<Vec<HolderMessage>, ServiceError> {
        self.ctx.get_own_showtime(caller, id).await?;
        Ok(self.ctx.cluster.read(GetMessages(id)).await?)
    }

    /// The number of recipients of each of those announcements, where it is known.
    pub(crate) async fn count_announcement_recipients(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<Vec<Option<u64>>, ServiceError> {
        self.ctx.get_own_showtime(caller, id).await?;
        let mut counts = self.ctx.cluster.read(GetMessageRecipients(id)).await?;
        let messages = self.ctx.cluster.read(GetMessages(id)).await?;
        // Each message also went to the sales that this one replaced, after any messages of their own.
        for old in self.ctx.list_replaced_showtimes(id).await? {
            let theirs = self.ctx.cluster.read(GetMessages(old.id())).await?;
            let their_counts = self.ctx.cluster.read(GetMessageRecipients(old.id())).await?;
            let mut copies: Vec<_> = theirs.into_iter().zip(their_counts).collect();
            for (message, count) in messages.iter().zip(&mut counts).rev() {
                let copy = copies.iter().rposition(|(it, _)| it.subject == message.subject && it.text == message.text);
                if let Some(position) = copy {
                    *count = count.zip(copies.remove(position).1).map(|(own, more)| own.saturating_add(more));
                }
            }
        }
        Ok(counts)
    }

    /// Enqueues another email with the tickets, or the bank details if it is unpaid, for an order of the caller's
    /// organisation.
    pub(crate) async fn resend_tickets(
        &self,
        caller: Caller,
        order: OrderId,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<()>, ServiceError> {
        let found = self.ctx.get_organisation_order(caller, order).await?.0.order;
        if found.email == ERASED_ADDRESS {
            return Err(out_of_bounds("email", "the buyer's address was erased"));
        }
        if found.state == OrderState::PendingPayment {
            audit_notes::action("resend-bank-details");
        }
        self.require_email_relay(order.group()).await?;
        let command = ShardCommand::ResendTickets(ResendTickets { order });
        self.ctx
            .cluster
            .shard(order.group(), key.request_id(&*self.ctx.ids, caller.user), command)
            .await?
            .into_write_result(None, |_| Ok(()))
    }

    /// The bounced emails for an order of the caller's organisation, oldest first.
    pub(crate) async fn list_bounces(&self, caller: Caller, order: OrderId) -> Result<Vec<Bounce>, ServiceError> {
        let (_, _, notes) = self.ctx.get_organisation_order_with(caller, order, order_part::Notes).await?;
        let bounces = notes.into_iter().filter_map(|note| match note.change {
            OrderChanged::Bounced { address, why } => Some(Bounce { at: note.at, address, reason: why }),
            _ => None,
        });
        Ok(bounces.collect())
    }
}
