//! Emails that say how an account's credentials have changed, or that list the links of a person's tickets.

use crate::booking_details::Show;
use crate::composer::{Composer, language_of};
use crate::email::Email;
use crate::error::ComposeError;
use crate::links::received_pass_path;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    AccountNotice, ERASED_ADDRESS, GetAddressee, OrderState, SecurityChange, ShowtimeId, TicketRef, UserId,
    canonical_email, is_same_email, order_part,
};
use vestibule_web::views::{EmailButton, Moment};
use vestibule_web::{Language, Words};

/// The link of an order or of a transferred ticket.
struct TicketLink {
    /// The address that is stored with the tickets now.
    email: String,
    showtime: ShowtimeId,
    path: String,
    is_unpaid: bool,
}

impl Composer {
    /// Composes the email for a notice, unless it is no longer needed.
    pub async fn about_notice(&self, notice: &AccountNotice) -> Result<Option<Email>, ComposeError> {
        match notice {
            &AccountNotice::Changed(user, change) => self.about_security_change(user, change).await,
            AccountNotice::TicketLinks(language, tickets) => {
                let mut links = self.load_ticket_links(tickets).await?;
                links.retain(|link| link.email != ERASED_ADDRESS);
                let Some(to) = links.first().map(|link| canonical_email(&link.email)) else { return Ok(None) };
                // Staff may have given an order another address since the search.
                links.retain(|link| is_same_email(&link.email, &to));
                self.list_ticket_links("tickets", language_of(*language), &links, &to).await.map(Some)
            }
            AccountNotice::Closed(to, language, tickets) => {
                let links = self.load_ticket_links(tickets).await?;
                self.list_ticket_links("closed", language_of(*language), &links, to).await.map(Some)
            }
            _ => Ok(None),
        }
    }

    async fn about_security_change(&self, user: UserId, change: SecurityChange) -> Result<Option<Email>, ComposeError> {
        let account = self.cluster().account(user, Consistency::Linearizable).await?;
        let Some((account, to)) = account.as_ref().and_then(|it| Some((it, it.confirmed()?))) else { return Ok(None) };
        let language = language_of(account.wishes.language);
        let site = self.site().await?;
        let mut view = self.site_view(&site, language, "changed", "/account/reset");
        let name = match change {
            SecurityChange::Password => "password",
            SecurityChange::LoginAdded => "login-added",
            SecurityChange::AuthenticatorAdded => "app-added",
            SecurityChange::AuthenticatorRemoved => "app-removed",
            SecurityChange::PasskeyAdded => "passkey-added",
            SecurityChange::PasskeyRemoved => "passkey-removed",
            SecurityChange::FactorsReset => "factors-reset",
        };
        let words = Words::of(language);
        view.subject = words.say(&format!("email-change-{name}"), &[("site", &site.name)]);
        view.paragraphs = vec![vec![format!("{}.", view.subject)]];
        if change == SecurityChange::FactorsReset {
            view.said = vec![words.word("email-change-factors-reset-said")];
            view.notes = Vec::new();
        }
        self.site_email(&site, &view, to).map(Some)
    }

    async fn load_ticket_links(&self, tickets: &[TicketRef]) -> Result<Vec<TicketLink>, ComposeError> {
        let mut links = Vec::new();
        for ticket in tickets {
            let keys = self.reader().keys().await?;
            match *ticket {
                TicketRef::Order(id) => {
                    let Some(buyer) = self.cluster().read(GetAddressee(id)).await? else { continue };
                    let path = format!("/t/{}", keys.1.code(id, buyer.link));
                    let order = buyer.bought.order;
                    let is_unpaid = order.state == OrderState::PendingPayment;
                    links.push(TicketLink { email: order.email, showtime: order.showtime, path, is_unpaid });
                }
                TicketRef::Transfer(id, number) => {
                    let Some(lines) = self.cluster().order(id, order_part::Lines).await? else { continue };
                    let Some(transfer) = lines.transfers.get(number as usize) else { continue };
                    let path = received_pass_path(id, transfer.line_id, &keys.1.transfer_token(id, transfer));
                    let email = transfer.email.clone();
                    let showtime = lines.showtime;
                    links.push(TicketLink { email, showtime, path, is_unpaid: false });
                }
            }
        }
        Ok(links)
    }

    /// Builds an email with one paragraph for each link: the show, its date and the URL.
    async fn list_ticket_links(
        &self,
        name: &str,
        language: Language,
        links: &[TicketLink],
        to: &str,
    ) -> Result<Email, ComposeError> {
        let site = self.site().await?;
        let mut view = self.site_view(&site, language, name, "/tickets/find");
        let words = Words::of(language);
        for link in links {
            let show = Show::new(&*self.reader().showtime_info(link.showtime).await?, String::new());
            let start = Moment { millis: i64::try_from(show.starts_at.0).unwrap_or(i64::MAX), zone: show.zone.clone() };
            let mut lines = vec![show.title.clone(), words.date(&start)];
            lines.extend(link.is_unpaid.then(|| words.word("email-account-unpaid")));
            let url = self.url(&format!("{}?lang={}", link.path, language.code()));
            view.button =
                (links.len() == 1).then(|| EmailButton { label: words.word("email-open-tickets"), url: url.clone() });
            lines.extend(view.button.is_none().then_some(url));
            view.paragraphs.push(lines);
        }
        if links.is_empty() {
            view.said.clear();
        }
        self.site_email(&site, &view, to)
    }
}
