//! Emails to an organisation about things that its staff must act on.

use crate::booking_details::format_money;
use crate::composer::Composer;
use crate::email::Email;
use crate::error::ComposeError;
use crate::links::order_number;
use crate::organisation::OrganisationSettings;
use vestibule_engine::{
    Event, GetKeyOwners, GetRooms, GetTeam, KeyOwner, MemberRole, OrderId, OrganisationId, RoomId, TransactionKind,
    TransactionState, order_part,
};
use vestibule_web::Language;

impl Composer {
    /// Composes the email about a dispute, or about a refund that staff must now pay.
    pub(crate) async fn about_payment_problem(
        &self,
        id: OrderId,
        event: &Event,
    ) -> Result<Option<Email>, ComposeError> {
        let Some(view) = self.cluster().order(id, order_part::Payments).await? else { return Ok(None) };
        let (text, amount, reason) = match *event {
            Event::WithdrawalNoted { kind: TransactionKind::Dispute, state, amount, .. } => match state {
                TransactionState::Ended => ("email-dispute-won", amount, ""),
                TransactionState::Done => ("email-dispute-lost", amount, ""),
                _ => ("email-dispute-open", amount, ""),
            },
            // Without a planned refund, staff have already paid it.
            Event::RefundNeedsAttention { refund, amount, .. } if view.refund.is_some() => {
                let reason =
                    view.payment_history.get(refund).map(|it| it.memo.as_str()).filter(|memo| !memo.is_empty());
                ("email-refund-failed", amount, reason.unwrap_or("–"))
            }
            _ => return Ok(None),
        };
        let organisation =
            self.reader().organisation(self.reader().organisation_of(view.order.showtime).await?).await?;
        let number = order_number(id);
        let amount = format_money(amount, Language::default());
        let values = [("order", &*number), ("amount", &amount), ("reason", reason)];
        self.alert_staff(&organisation, text, &values, self.url(&format!("/organiser/orders/{id}"))).await
    }

    /// Composes an alert to the organisation's contact address or, if it has none, to its first admin.
    pub(crate) async fn alert_staff(
        &self,
        organisation: &OrganisationSettings,
        text: &str,
        values: &[(&str, &str)],
        link: String,
    ) -> Result<Option<Email>, ComposeError> {
        let to = match organisation.text("email") {
            Some(address) => Some(address.to_owned()),
            None => {
                let members = self.cluster().read(GetTeam(organisation.id)).await?.members.into_values();
                members.filter(|it| it.rank == MemberRole::Admin).min_by_key(|it| it.since).map(|it| it.email)
            }
        };
        to.map(|to| Email::organiser_alert(organisation, to, text, values, link, self.now())).transpose()
    }

    /// The email address of each admin, after a number that identifies them.
    pub async fn admins(
        &self,
        organisation: OrganisationId,
    ) -> Result<Vec<(u64, String)>, vestibule_cluster::CallError> {
        let members = self.cluster().read(GetTeam(organisation)).await?.members.into_iter();
        Ok(members.filter(|(_, it)| it.rank == MemberRole::Admin).map(|(user, it)| (user.0 as u64, it.email)).collect())
    }

    /// Asks one of the [admins](Self::admins) to review the API keys that have lost their owner, if any are left.
    pub async fn about_key_review(&self, id: OrganisationId, admin: u64) -> Result<Option<Email>, ComposeError> {
        let Some((_, to)) = self.admins(id).await?.into_iter().find(|it| it.0 == admin) else { return Ok(None) };
        let owners = self.cluster().read(GetKeyOwners(id)).await?;
        let mut keys = self.cluster().read(GetTeam(id)).await?.keys;
        keys.retain(|id, key| {
            self.now() < key.ends_at && matches!(owners.get(id), Some(KeyOwner::Unknown | KeyOwner::Former))
        });
        if keys.is_empty() {
            return Ok(None);
        }
        let names = Vec::from_iter(keys.into_values().map(|key| key.name)).join(", ");
        let organisation = self.reader().organisation(id).await?;
        let values = [("house", &*organisation.name), ("keys", &*names)];
        Email::organiser_alert(&organisation, to, "email-keys", &values, self.url("/organiser/keys"), self.now())
            .map(Some)
    }

    /// Tells one of the [admins](Self::admins) that a room has stopped queueing, unless it has been deleted.
    pub async fn about_ended_room(
        &self,
        id: OrganisationId,
        room: RoomId,
        admin: u64,
    ) -> Result<Option<Email>, ComposeError> {
        let Some((_, to)) = self.admins(id).await?.into_iter().find(|it| it.0 == admin) else { return Ok(None) };
        let rooms = self.cluster().read(GetRooms(id)).await?;
        let Some(record) = rooms.into_iter().find(|it| it.room == room) else { return Ok(None) };
        let organisation = self.reader().organisation(id).await?;
        let values = [("room", &*record.settings.name)];
        let url = self.url(&format!("/organiser/rooms/{room}"));
        Email::organiser_alert(&organisation, to, "email-room-ended", &values, url, self.now()).map(Some)
    }

    /// Tells one of the [admins](Self::admins) that the bank account has changed.
    pub async fn about_bank_account(
        &self,
        id: OrganisationId,
        admin: u64,
        last_digits: &str,
    ) -> Result<Option<Email>, ComposeError> {
        let Some((_, to)) = self.admins(id).await?.into_iter().find(|it| it.0 == admin) else { return Ok(None) };
        let organisation = self.reader().organisation(id).await?;
        let values = [("house", &*organisation.name), ("digits", last_digits)];
        Email::organiser_alert(&organisation, to, "email-bank", &values, self.url("/organiser/log"), self.now())
            .map(Some)
    }
}
