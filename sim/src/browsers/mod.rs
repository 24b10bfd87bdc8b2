//! Buyers who use the HTML pages with cookies: they browse, register, sign in and out, queue, hold seats and pay.
//!
//! The checkers see their commands in the log. This module checks what only a page shows:
//!
//! - Every response is a page, and none is an internal error. The pages of the catalogue are always found.
//! - Tickets appear only after the provider has taken the money, and a form that is sent twice makes one order.
//! - A wrong password never signs in, and the right one is never refused as wrong.
//! - After the faults, the cookie of a session that has signed out is refused.

mod tab;

use crate::dice::Dice;
use crate::extension::{HostResult, Site};
use crate::ledger::Choice;
use crate::web::provider::{PAGES, page_reference};
use crate::workload::{Client, SaleCatalogue};
use futures::future::try_join_all;
use std::time::Duration;
use tab::{Form, Page, Stop, Tab};
use tokio::time::{Instant, sleep};
use vestibule_engine::{GroupId, LeaseSink, OrderId, PaymentOutcome, ShardCommand};

const PASSWORD: &str = "seven quiet violins";
/// The sink by which gateways know that a relay delivers email, without which nobody can register.
const MAIL_SINK: &str = "mail";
/// The most pages that a buyer loads while waiting for a turn.
const RELOADS_MAX: usize = 12;
/// How long after the faults a session that has signed out may still work. Nodes first have to recover.
const SIGN_OUT_MAX: Duration = Duration::from_secs(45);

/// Runs this many buyers until the run closes.
pub(crate) async fn run(site: Site, count: usize) -> HostResult {
    let catalogue = site.catalogue().await;
    let buyers = (1..=count).map(|number| {
        let name = format!("visitor-9{number}");
        let tab = Tab::new(&site, name.clone());
        let dice = site.dice(&name);
        let email = format!("{name}@example.org");
        Buyer { site: &site, catalogue: &catalogue, tab, dice, email, is_registered: false, signed_out: None }.run()
    });
    let (checked, ()) = tokio::join!(try_join_all(buyers), lease_mail_sinks(&site));
    Ok(checked.map(drop)?)
}

async fn lease_mail_sinks(site: &Site) {
    let client = Client::new(
        "correspondent".to_owned(),
        site.unrecorded_cluster(),
        site.shop.history.clone(),
        site.dice("sinks"),
        0,
    );
    let lease = ShardCommand::LeaseSink(LeaseSink { sink: MAIL_SINK.to_owned(), owner: 1, seconds: 15 });
    for group in (1..=site.options.groups).map(GroupId) {
        while !site.is_closing() && !matches!(client.shard(group, lease.clone()).await, Some(Ok(_))) {
            sleep(Duration::from_millis(100)).await;
        }
    }
}

struct Buyer<'a> {
    site: &'a Site,
    catalogue: &'a SaleCatalogue,
    tab: Tab<'a>,
    dice: Dice,
    email: String,
    is_registered: bool,
    /// A copy of the browser from just before it signed out.
    signed_out: Option<Tab<'a>>,
}

impl Buyer<'_> {
    async fn run(mut self) -> Result<(), String> {
        while !self.site.is_closing() {
            sleep(self.dice.millis(100..=1_000)).await;
            if let Err(Stop::Violation(what)) = self.visit().await {
                return Err(what);
            }
        }
        self.check_signed_out().await
    }

    async fn visit(&mut self) -> Result<(), Stop> {
        let event = format!("/events/{}", self.catalogue.event);
        let path = *self.dice.pick(&["/", &event]);
        self.open_known(path).await?;
        // Password hashes are expensive, so each buyer goes through these steps once.
        if self.signed_out.is_none() && self.dice.percent(60) {
            match self.is_registered {
                false => self.register().await?,
                true => self.sign_out_and_in().await?,
            }
        }
        let showtime = format!("/showtimes/{}", self.dice.pick(&self.catalogue.showtimes));
        if self.hold_seats(&showtime).await? { self.check_out(&showtime).await } else { Ok(()) }
    }

    /// Opens a page that must exist.
    async fn open_known(&mut self, path: &str) -> Result<Page, Stop> {
        let page = self.tab.open(path, &mut self.dice).await?;
        if page.status == 200 {
            Ok(page)
        } else {
            Err(Stop::Violation(format!("{path} has the status {}", page.status)))
        }
    }

    async fn submit(&mut self, form: Form) -> Result<Page, Stop> {
        self.tab.submit(&form, &mut self.dice).await
    }

    /// Opens a page, and returns its form.
    async fn open_form(&mut self, path: &str) -> Result<Form, Stop> {
        self.open_known(path).await?.form(path).ok_or_else(|| Stop::Violation(format!("{path} has no form")))
    }

    fn count(&self, what: &'static str) {
        self.site.shop.web.count_page(what);
    }

    async fn register(&mut self) -> Result<(), Stop> {
        // After an unanswered attempt the address may be taken, so every attempt has its own.
        self.email = format!("{}.{}", self.dice.within(0..=9_999), self.email);
        let form = self.open_form("/account/register").await?.with("name", "Ann");
        let page = self.submit(form.with("email", &self.email).with("password", PASSWORD)).await?;
        self.is_registered = page.status == 200;
        Ok(())
    }

    async fn sign_out_and_in(&mut self) -> Result<(), Stop> {
        // The account page leads to the sign-in page while a replica lags.
        let Some(form) = self.open_known("/account").await?.form("/account") else { return Ok(()) };
        let before = self.tab.clone();
        if self.submit(form.with("do", "sign-out")).await?.path.ends_with("signed-out") {
            self.signed_out = Some(before);
            self.count("signed-out");
        }
        for password in ["a wrong password", PASSWORD] {
            let form = self.open_form("/account/sign-in").await?;
            let page = self.submit(form.with("email", &self.email).with("password", password)).await?;
            if page.path.starts_with("/account/sign-in") == (password == PASSWORD) {
                return Err(Stop::Violation(format!(
                    "signing in with `{password}` led to {}: {}",
                    page.path, page.status
                )));
            }
        }
        self.count("signed-in");
        Ok(())
    }

    /// Waits in the queue, if there is one, and asks for seats. Returns whether it got that far.
    async fn hold_seats(&mut self, showtime: &str) -> Result<bool, Stop> {
        let mut page = self.open_known(showtime).await?;
        for _ in 0..RELOADS_MAX {
            if page.form("/order").is_some() || page.form("/change").is_some() {
                return Ok(true);
            }
            if let Some(form) = page.form("/hold") {
                let quantity = self.dice.within(1..=2).to_string();
                return Ok(self.submit(form.with("do", "find").with("quantity", &quantity)).await?.status == 200);
            }
            sleep(self.dice.millis(100..=600)).await;
            page = match page.form("/claim").or_else(|| page.form("/join")) {
                _ if self.site.is_closing() => break,
                Some(form) => self.submit(form).await?,
                None => self.open_known(showtime).await?,
            };
        }
        Ok(false)
    }

    async fn check_out(&mut self, showtime: &str) -> Result<(), Stop> {
        let Some(form) = self.open_known(&format!("{showtime}?pay=1")).await?.form("/order") else { return Ok(()) };
        let books = &self.site.shop.web.books;
        let card = if books.takes_tokens() && self.dice.percent(50) { "tok_ok" } else { "page" };
        let form = form.with("email", &self.email).with("name", "Ann").with("card", card);
        let mut page = self.tab.submit(&form, &mut self.dice).await?;
        let Some(order) = order_of(&page) else { return Ok(()) };
        if self.dice.percent(30)
            && let Some(other) = order_of(&self.submit(form).await?).filter(|other| *other != order)
        {
            return Err(Stop::Violation(format!("one form made both {order} and {other}")));
        }
        if let Some(url) = page.link(PAGES) {
            self.check_tickets(&page, order)?;
            let reference =
                page_reference(&url).ok_or_else(|| Stop::Violation(format!("{url} is not a payment page")))?;
            books.choose(reference, Choice::Now(PaymentOutcome::Succeeded));
            sleep(self.dice.millis(200..=1_500)).await;
            page = self.tab.open(&format!("/orders/{order}"), &mut self.dice).await?;
        }
        self.check_tickets(&page, order)
    }

    fn check_tickets(&self, page: &Page, order: OrderId) -> Result<(), Stop> {
        match page.link("/passes.pdf") {
            Some(_) if !self.site.shop.web.was_charged(order) => {
                return Err(Stop::Violation(format!(
                    "{} shows the tickets of {order}, which was not charged",
                    page.path
                )));
            }
            Some(_) => self.count("tickets-shown"),
            None => {}
        }
        Ok(())
    }

    async fn check_signed_out(&mut self) -> Result<(), String> {
        let (Some(before), deadline) = (&self.signed_out, Instant::now() + SIGN_OUT_MAX) else { return Ok(()) };
        while Instant::now() < deadline {
            match before.clone().open("/account", &mut self.dice).await {
                Ok(page) if page.path.starts_with("/account/sign-in") => return Ok(()),
                Err(Stop::Violation(what)) => return Err(what),
                _ => sleep(Duration::from_secs(1)).await,
            }
        }
        Err(format!("the session of {} has signed out, but its cookie is not refused", self.email))
    }
}

/// The order that a page shows.
fn order_of(page: &Page) -> Option<OrderId> {
    page.path.strip_prefix("/orders/")?.split(['?', '/']).next()?.parse().ok()
}
