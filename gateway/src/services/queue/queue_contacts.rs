//! Contact details for notifying a queued buyer that it is their turn.

use super::service::QueueService;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::{self, check_line};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::services::notifications::emails::to_language_code;
use crate::tokens::Caller;
use vestibule_engine::{Contact, GetContact, GroupId, Millis, PutContact, ShardCommand, TicketId};
use vestibule_web::Language;

const DAY: Millis = Millis(24 * 60 * 60_000);

/// Contact details as entered, before validation.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct ContactMethods<'a> {
    pub(crate) email: Option<&'a str>,
    pub(crate) phone: Option<&'a str>,
    pub(crate) push: Option<&'a str>,
}

/// Normalises a telephone number to E.164. The country code is required, because the number is ambiguous without it.
fn phone(typed: &str) -> Result<String, ServiceError> {
    let plain: String =
        typed.replace("(0)", "").chars().filter(|it| !it.is_whitespace() && !"-/().".contains(*it)).collect();
    let digits = plain.strip_prefix('+').or_else(|| plain.strip_prefix("00"));
    let is_number =
        |it: &&str| (7..=15).contains(&it.len()) && !it.starts_with('0') && it.bytes().all(|it| it.is_ascii_digit());
    let wrong = || out_of_bounds("phone", "expected a number with a country code, such as +44 7700 900123");
    digits.filter(is_number).map(|digits| format!("+{digits}")).ok_or_else(wrong)
}

impl ContactMethods<'_> {
    /// Validates the details. `None` if no contact method is given.
    pub(super) fn parse(self, language: Language) -> Result<Option<Contact>, ServiceError> {
        let email = self.email.map(validation::parse_email).transpose()?;
        let phone = self.phone.map(phone).transpose()?;
        self.push.map(|push| check_line("push", push)).transpose()?;
        let language = to_language_code(language);
        let push = self.push.map(str::to_owned);
        let is_given = email.is_some() || phone.is_some() || push.is_some();
        Ok(is_given.then(|| Contact { language, email, phone, push, place_code: String::new() }))
    }
}

impl QueueService {
    /// Rejects a contact method that no relay delivers.
    pub(super) async fn require_relayed(
        &self,
        group: GroupId,
        methods: ContactMethods<'_>,
    ) -> Result<(), ServiceError> {
        let relayed = self.notifications.fetch_relay_capabilities(group).await?;
        let asked = [
            ("mail", methods.email, relayed.mail),
            ("SMS", methods.phone, relayed.sms),
            ("push", methods.push, relayed.push),
        ];
        let unrelayed = asked.into_iter().find(|(_, given, is_sent)| given.is_some() && !is_sent);
        unrelayed.map_or(Ok(()), |(what, ..)| Err(ServiceError::NotRelayed(what)))
    }

    /// The contact details stored for the caller's queue ticket.
    pub(crate) async fn get_queue_contact(
        &self,
        caller: Caller,
        ticket: TicketId,
    ) -> Result<Option<Contact>, ServiceError> {
        self.get_queue_ticket(caller, ticket).await?;
        let query = GetContact { showtime: ticket.queue.showtime(), number: ticket.number };
        Ok(self.ctx.cluster.read(query).await?.map(|found| found.1))
    }

    /// Replaces the caller's contact details, or removes them if no contact method is given.
    pub(crate) async fn set_queue_contact(
        &self,
        caller: Caller,
        ticket: TicketId,
        key: &IdempotencyKey,
        methods: ContactMethods<'_>,
        language: Language,
    ) -> Result<WriteResult<Option<Contact>>, ServiceError> {
        let mut contact = methods.parse(language)?;
        // The notification links to the queue position, so the caller needs permission to create that link.
        let grant = self.share_queue_ticket(caller, ticket).await?;
        let group = ticket.queue.group();
        self.require_relayed(group, methods).await?;
        if let Some(contact) = &mut contact {
            // A retry must produce an identical command, on any gateway and at any time.
            let until = grant.starts_at + DAY;
            let code =
                self.ctx.tokens.ring().await?.place_code(&crate::tokens::PlaceGrant { position: 0, ..grant }, until);
            contact.place_code = code.filter(|_| until > self.ctx.clock.now()).unwrap_or_default();
        }
        let request = PutContact { showtime: ticket.queue.showtime(), user: caller.user, contact: contact.clone() };
        let applied = self
            .ctx
            .cluster
            .shard(group, key.request_id(&*self.ctx.ids, caller.user), ShardCommand::PutContact(request))
            .await?;
        applied.into_write_result(None, |_| Ok(contact))
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn phone_number_requires_country_code() {
        for typed in ["+44 7700 900123", "0044 (0)7700-900123"] {
            assert_eq!(super::phone(typed).ok().as_deref(), Some("+447700900123"));
        }
        ["07700 900123", "+0 7700 900123", "+44", "+44 7700 9001 ext 2"]
            .iter()
            .for_each(|it| assert!(super::phone(it).is_err(), "{it}"));
    }
}
