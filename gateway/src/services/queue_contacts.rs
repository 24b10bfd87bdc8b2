//! How somebody in line wants to hear of their turn.

use super::write_result::{Conclude, Done};
use super::emails::code_of;
use super::state::Desk;
use crate::common::error::{Fault, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::{self, check_line};
use crate::tokens::Caller;
use vestibule_cluster::Consistency;
use vestibule_engine::{Contact, Millis, PutContact, ShardCommand, TicketId};
use vestibule_web::Language;

const DAY: Millis = Millis(24 * 60 * 60_000);

/// The ways as they were typed.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Ways<'a> {
    pub(crate) email: Option<&'a str>,
    pub(crate) phone: Option<&'a str>,
    pub(crate) push: Option<&'a str>,
}

/// A telephone number as E.164 writes it. Without its country it could be anybody's.
fn phone(typed: &str) -> Result<String, Fault> {
    let plain: String =
        typed.replace("(0)", "").chars().filter(|it| !it.is_whitespace() && !"-/().".contains(*it)).collect();
    let digits = plain.strip_prefix('+').or_else(|| plain.strip_prefix("00"));
    let is_number =
        |it: &&str| (7..=15).contains(&it.len()) && !it.starts_with('0') && it.bytes().all(|it| it.is_ascii_digit());
    let wrong = || out_of_bounds("phone", "it is no number with its country, such as +44 7700 900123");
    digits.filter(is_number).map(|digits| format!("+{digits}")).ok_or_else(wrong)
}

impl Desk {
    /// The contact that the caller has left.
    pub(crate) async fn see_contact(&self, caller: Caller, ticket: TicketId) -> Result<Option<Contact>, Fault> {
        self.see_ticket(caller, ticket).await?;
        Ok(self.cluster.contact(ticket, Consistency::Linearizable).await?.map(|found| found.1))
    }

    /// Stores the caller's contact in place of the last. Without any way it is removed.
    pub(crate) async fn leave_contact(
        &self,
        caller: Caller,
        ticket: TicketId,
        key: &IdempotencyKey,
        ways: Ways<'_>,
        language: Language,
    ) -> Result<Done<Option<Contact>>, Fault> {
        let (email, phone) = (ways.email.map(validation::address).transpose()?, ways.phone.map(phone).transpose()?);
        ways.push.map(|push| check_line("push", push)).transpose()?;
        // The message has a link to the place, so this needs what that link needs.
        let (grant, group) = (self.share_ticket(caller, ticket).await?, ticket.showtime.group());
        let relayed = self.relayed_now(group).await?;
        let asked =
            [("mail", ways.email, relayed.mail), ("SMS", ways.phone, relayed.sms), ("push", ways.push, relayed.push)];
        if let Some((what, ..)) = asked.into_iter().find(|(_, given, is_sent)| given.is_some() && !is_sent) {
            return Err(Fault::NotRelayed(what));
        }
        let mut contact = None;
        if asked.iter().any(|(_, given, _)| given.is_some()) {
            // The command has to be the same when the request is repeated, on any gateway and at any moment.
            let until = grant.starts_at + DAY;
            let code = self.tokens.ring().await?.place_code(&crate::tokens::PlaceGrant { position: 0, ..grant }, until);
            let place_code = code.filter(|_| until > self.clock.now()).unwrap_or_default();
            contact = Some(Contact {
                language: code_of(language),
                email,
                phone,
                push: ways.push.map(str::to_owned),
                place_code,
            });
        }
        let ask = PutContact { showtime: ticket.showtime, user: caller.user, contact: contact.clone() };
        let applied =
            self.cluster.shard(group, key.request(&*self.ids, caller.user), ShardCommand::PutContact(ask)).await?;
        applied.done(None, |_| Ok(contact))
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_number_needs_its_country() {
        for typed in ["+44 7700 900123", "0044 (0)7700-900123"] {
            assert_eq!(super::phone(typed).ok().as_deref(), Some("+447700900123"));
        }
        ["07700 900123", "+0 7700 900123", "+44", "+44 7700 9001 ext 2"]
            .iter()
            .for_each(|it| assert!(super::phone(it).is_err(), "{it}"));
    }
}
