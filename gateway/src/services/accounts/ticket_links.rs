//! Emails with the links of a person's tickets: "Find my tickets", and the confirmation that an account was closed.

use super::account::{AccountOrderEntry, AddressTickets};
use super::service::AccountService;
use crate::common::error::ServiceError;
use crate::common::validation;
use crate::services::sessions::authentication::SignedIn;
use crate::services::sessions::login::language_code;
use crate::tokens::Caller;
use std::collections::BTreeMap;
use vestibule_auth::password::Busy;
use vestibule_engine::{
    AccountNotice, AddressKey, ERASED_ADDRESS, ExactAddress, IdentityCommand, OrderId, OrderState, OrderView,
    ShowtimeId, TICKET_LINKS_MAX, TicketRef, Timestamp, fingerprint,
};
use vestibule_web::Language;

/// How many addresses get their ticket links when an account without a confirmed address is closed.
const CLOSURE_ADDRESSES_MAX: usize = 10;

/// An email to send, with the key of the quota that it counts against.
pub(super) type PendingNotice = (AddressKey, AccountNotice);

/// The key of an address's hourly quota for one kind of request. It differs from the address's own key, so that these
/// requests and sign-in links cannot use up each other's quota.
fn quota_key(kind: &str, address: ExactAddress) -> AddressKey {
    AddressKey(fingerprint(&[kind.as_bytes(), &address.0.to_be_bytes()]))
}

/// Whether an order has tickets or awaits payment or a refund.
fn is_current(order: &OrderView) -> bool {
    !matches!(order.state, OrderState::Canceled | OrderState::Expired | OrderState::Refunded)
}

impl AccountService {
    /// Emails an address the links of its orders and of the tickets sent to it. Returns whether all groups were
    /// searched. The response does not reveal whether there are any tickets.
    pub(crate) async fn email_ticket_links(&self, email: &str, language: Language) -> Result<bool, ServiceError> {
        let address = ExactAddress::of(&validation::parse_stored_email(email)?);
        let language = language_code(language);
        let key = quota_key("ticket search", address);
        self.notifications.require_email_relay(self.sessions.address_home_group(key).await?).await?;
        // An empty list only counts against the quota, so that a request beyond it costs no search.
        self.send_notice((key, AccountNotice::TicketLinks(language, Vec::new()))).await?;
        let _permit = self.ticket_searches.try_acquire().map_err(|_| Busy)?;
        let mut found = AddressTickets { is_complete: true, ..AddressTickets::default() };
        self.add_address_tickets(&mut found, address, Timestamp(u64::MAX)).await?;
        let notice = AccountNotice::TicketLinks(language, self.select_tickets(&found).await);
        self.send_notice((quota_key("ticket links", address), notice)).await.map(|()| found.is_complete)
    }

    /// The caller's orders that await payment, each with its ticket link code if it was placed as a guest elsewhere.
    pub(crate) async fn list_unpaid_orders(
        &self,
        caller: Caller,
    ) -> Result<Vec<(OrderId, Option<String>)>, ServiceError> {
        let orders = self.list_all_own_tickets(caller).await?.orders.into_iter();
        Ok(orders
            .filter(|it| it.order.state == OrderState::PendingPayment)
            .map(|it| (it.order.order, it.code))
            .collect())
    }

    /// Fails while a group is unavailable, because closing the account would strand the orders in that group.
    async fn list_all_own_tickets(&self, caller: Caller) -> Result<AddressTickets, ServiceError> {
        let found = Some(self.list_own_tickets(caller).await?).filter(|found| found.is_complete);
        found.ok_or_else(|| ServiceError::Unavailable("some of the account's orders cannot be read".into()))
    }

    /// The emails to send once the caller's account is closed. Without a confirmed address, the link of each order
    /// goes to the order's own address.
    pub(super) async fn prepare_closure_notices(&self, caller: Caller) -> Result<Vec<PendingNotice>, ServiceError> {
        let SignedIn { account, .. } = self.sessions.get_own_account(caller).await?;
        let found = self.list_all_own_tickets(caller).await?;
        let language = account.wishes.language;
        if let Some(email) = account.confirmed() {
            let notice = AccountNotice::Closed(email.to_owned(), language, self.select_tickets(&found).await);
            return Ok(vec![(AddressKey::of_mail(email), notice)]);
        }
        let mut by_address: BTreeMap<ExactAddress, AddressTickets> = BTreeMap::new();
        for entry in found.orders.into_iter().filter(|it| is_current(&it.order) && it.order.email != ERASED_ADDRESS) {
            by_address.entry(ExactAddress::of(&entry.order.email)).or_default().orders.push(entry);
        }
        let mut notices = Vec::new();
        for (address, found) in by_address.into_iter().take(CLOSURE_ADDRESSES_MAX) {
            notices.push((
                quota_key("closure", address),
                AccountNotice::TicketLinks(language, self.select_tickets(&found).await),
            ));
        }
        Ok(notices)
    }

    /// Sends the emails about a closed account. A failure is only logged, because the account is gone and "Find my
    /// tickets" still works. Returns whether any email was queued.
    pub(super) async fn send_closure_notices(&self, notices: Vec<PendingNotice>) -> bool {
        let mut is_any_queued = false;
        for notice in notices {
            if let Err(error) = self.send_notice(notice).await {
                tracing::info!(
                    event = "closure_email_skipped",
                    code = %error.code(),
                    "failed to queue the email about a closed account"
                );
            } else {
                is_any_queued = true;
            }
        }
        is_any_queued
    }

    async fn send_notice(&self, (key, notice): PendingNotice) -> Result<(), ServiceError> {
        let home = self.sessions.address_home_group(key).await?;
        self.sessions.send_identity_command(home, IdentityCommand::Notify(key, notice)).await.map(drop)
    }

    /// Chooses the tickets for one email: the next shows first, then the most recent ones.
    async fn select_tickets(&self, found: &AddressTickets) -> Vec<TicketRef> {
        let mut tickets: Vec<(ShowtimeId, TicketRef)> = Vec::new();
        for AccountOrderEntry { order, .. } in &found.orders {
            tickets.extend(is_current(order).then_some((order.showtime, TicketRef::Order(order.order))));
        }
        for (received, _) in &found.received {
            tickets.push((received.showtime, TicketRef::Transfer(received.order, received.transfer.number)));
        }
        let now = self.ctx.clock.now();
        let mut sorted = Vec::new();
        for (showtime, ticket) in tickets {
            let starts_at = self.ctx.cache.showtime(showtime).await.map_or(now, |showtime| showtime.starts_at());
            sorted.push(((starts_at < now, starts_at.0.abs_diff(now.0)), ticket));
        }
        sorted.sort_by_key(|(rank, _)| *rank);
        sorted.into_iter().take(TICKET_LINKS_MAX).map(|(_, ticket)| ticket).collect()
    }
}
