//! What organisers do about mail: their own words and colour, trials, messages to ticket holders, tickets once more.

use super::write_result::{Conclude, Done};
use super::state::Desk;
use crate::common::error::{Fault, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::{self, check_lines, check_name};
use crate::tokens::Caller;
use vestibule_cluster::CallError;
use vestibule_engine::{
    DirectoryCommand, Errand, HolderMessage, LanguageCode, MESSAGE_LEN_MAX, OrderChanged, OrderId, ResendTickets,
    SUBJECT_LEN_MAX, SetLanguage, ShardCommand, ShowtimeId, Timestamp, WriteToHolders,
};
use vestibule_notifications::{Facts, House, Kind, Letter, Wording, colour_named, unknown_placeholder};
use vestibule_web::Language;

/// The most characters of the opening of a mail. All of a house together have to fit into its settings.
const OPENING_LEN_MAX: usize = 2_000;

pub(super) fn code_of(language: Language) -> LanguageCode {
    LanguageCode::new(language.code()).unwrap_or(LanguageCode::USUAL)
}

/// The words for a kind of mail, or with `None` for a message, as they are stored.
pub(crate) fn checked_wording(kind: Option<Kind>, subject: &str, text: &str) -> Result<Wording, Fault> {
    let (subject, text) = (subject.trim().to_owned(), text.trim().replace("\r\n", "\n"));
    check_name("subject", &subject)?;
    check_lines("text", &text)?;
    let known = Kind::placeholders(kind);
    for (field, typed, max) in
        [("subject", &subject, SUBJECT_LEN_MAX), ("text", &text, kind.map_or(MESSAGE_LEN_MAX, |_| OPENING_LEN_MAX))]
    {
        if !(1..=max).contains(&typed.chars().count()) {
            return Err(out_of_bounds(field, format!("it needs 1 to {max} characters")));
        }
        if let Some(name) = unknown_placeholder(typed, &known) {
            return Err(out_of_bounds(field, format!("{{{name}}} is none of {{{}}}", known.join("}, {"))));
        }
    }
    Ok(Wording { subject, text })
}

impl Desk {
    /// Notes in which language an order was made, for its mails. While the cluster is being upgraded they stay English.
    pub(super) async fn note_language(&self, order: OrderId, language: Language) -> Result<(), Fault> {
        let language = code_of(language);
        if language == LanguageCode::USUAL {
            return Ok(());
        }
        match self.cluster.tell_shard(order.group(), ShardCommand::SetLanguage(SetLanguage { order, language })).await {
            Ok(_) | Err(CallError::Upgrading) => Ok(()),
            Err(error) => Err(error.into()),
        }
    }

    /// Stores the words of the caller's house for a mail. With `None` it has the usual ones again.
    pub(crate) async fn change_wording(
        &self,
        caller: Caller,
        (kind, language): (Kind, Language),
        key: &IdempotencyKey,
        wording: Option<&Wording>,
    ) -> Result<Done<()>, Fault> {
        let own = wording.filter(|wording| **wording != Wording::usual(kind, language));
        self.change_setting(caller, key, House::with_wording(caller.organiser()?.organisation()?, kind, language, own))
            .await
    }

    /// Stores the colour of the caller's house.
    pub(crate) async fn change_colour(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        colour: &str,
    ) -> Result<Done<()>, Fault> {
        let colour = colour_named(colour).ok_or_else(|| out_of_bounds("colour", "it is no colour such as #ffc72c"))?;
        self.change_setting(caller, key, House::with_colour(caller.organiser()?.organisation()?, colour)).await
    }

    pub(super) async fn change_setting(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        command: DirectoryCommand,
    ) -> Result<Done<()>, Fault> {
        self.cluster.directory(key.request(&*self.ids, caller.user), command).await?.done(None, |_| Ok(()))
    }

    /// A mail of the caller's house with sample facts. `wording` stands in for what is stored.
    pub(crate) async fn sample_mail(
        &self,
        caller: Caller,
        kind: Kind,
        language: Language,
        wording: Option<&Wording>,
    ) -> Result<Letter, Fault> {
        let facts = Facts::sample(self.own_house(caller).await?, language, self.clock.now(), self.site().url("/"));
        Ok(Letter::sample(kind, facts, wording, String::new())?)
    }

    /// A message as the ticket holders of a showtime would get it.
    pub(crate) async fn sample_message(
        &self,
        caller: Caller,
        id: ShowtimeId,
        language: Language,
        wording: Wording,
    ) -> Result<Letter, Fault> {
        self.own_showtime(caller, id).await?;
        Ok(self.writer().sample_message(id, language, wording).await?)
    }

    /// Has a mail with sample facts sent to an address.
    pub(crate) async fn send_trial_mail(
        &self,
        caller: Caller,
        (kind, language): (Kind, Language),
        key: &IdempotencyKey,
        to: &str,
    ) -> Result<Done<()>, Fault> {
        let errand =
            Errand::TrialMail { kind: kind.name().to_owned(), language: code_of(language), to: validation::address(to)? };
        let group = self.group_of_house(caller.organiser()?.organisation()?).await?;
        self.must_mail(group).await?;
        Ok(self.ask_errand(caller, group, key, errand).await?.map(drop))
    }

    /// Sends a message to all who have tickets for a showtime, also from the sales that it has replaced. Repeating the call with
    /// its key finishes all.
    pub(crate) async fn write_to_holders(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        wording: &Wording,
    ) -> Result<Done<()>, Fault> {
        self.own_showtime(caller, id).await?;
        self.must_mail(id.group()).await?;
        let write = async |showtime: ShowtimeId, key: &IdempotencyKey| {
            let ask = WriteToHolders { showtime, subject: wording.subject.clone(), text: wording.text.clone() };
            let request = key.request(&*self.ids, caller.user);
            self.cluster
                .shard(showtime.group(), request, ShardCommand::WriteToHolders(ask))
                .await?
                .done(None, |_| Ok(()))
        };
        let done = write(id, key).await?;
        for old in self.earlier_sales(id).await? {
            write(old.id(), &key.step(&old.id().to_string())).await?;
        }
        Ok(done)
    }

    /// The messages to the ticket holders of a showtime, the oldest first.
    pub(crate) async fn see_messages(&self, caller: Caller, id: ShowtimeId) -> Result<Vec<HolderMessage>, Fault> {
        self.own_showtime(caller, id).await?;
        Ok(self.cluster.messages(id).await?)
    }

    /// Has the tickets of an order of the caller's house sent again.
    pub(crate) async fn resend_tickets(
        &self,
        caller: Caller,
        order: OrderId,
        key: &IdempotencyKey,
    ) -> Result<Done<()>, Fault> {
        self.see_bought(caller, order).await?;
        self.must_mail(order.group()).await?;
        let command = ShardCommand::ResendTickets(ResendTickets { order });
        self.cluster.shard(order.group(), key.request(&*self.ids, caller.user), command).await?.done(None, |_| Ok(()))
    }

    /// The mails of such an order that have not arrived, the oldest first: when, to which address, and why.
    pub(crate) async fn see_bounces(
        &self,
        caller: Caller,
        order: OrderId,
    ) -> Result<Vec<(Timestamp, String, String)>, Fault> {
        self.see_bought(caller, order).await?;
        let bounces = self.cluster.order_notes(order).await?.into_iter().filter_map(|note| match note.change {
            OrderChanged::Bounced { address, why } => Some((note.at, address, why)),
            _ => None,
        });
        Ok(bounces.collect())
    }
}
