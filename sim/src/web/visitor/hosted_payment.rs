//! Visitors who pay on the provider's hosted payment page.

use super::Visitor;
use crate::ledger::Choice;
use crate::visits::Said;
use crate::web::browser::GatewayChoice;
use vestibule_client::{IdempotencyKey, Token};
use vestibule_engine::OrderId;
use vestibule_engine::PaymentOutcome::{Failed, Succeeded};

/// The number of attempts before a visitor gives up.
const TRIES_MAX: usize = 3;

/// A browser tab that was redirected to the provider.
struct Tab {
    key: IdempotencyKey,
    /// The reference of the page.
    page: String,
}

impl Visitor<'_> {
    /// Opens the hosted payment page, takes a random action there and may return to the shop.
    pub(super) async fn pay_on_hosted_page(&mut self, access: &Token, order: OrderId) {
        let Some(tab) = self.open_tab(access, order).await else {
            // The buyer tries a test card instead.
            return self.pay(access, order, "tok_ok").await;
        };
        let books = &self.shop.web.books;
        let paid = Choice::Now(Succeeded);
        self.browser.pause(0..=400).await;
        match self.browser.dice.within(0..=99) {
            0..=29 => books.choose(&tab.page, paid),
            30..=39 => {
                books.choose(&tab.page, Choice::Now(Failed));
                if let Some(again) = self.open_tab(access, order).await {
                    books.choose(&again.page, paid);
                }
            }
            40..=54 => {
                let outcome = if self.percent(75) { Succeeded } else { Failed };
                books.choose(&tab.page, Choice::Later(outcome, self.browser.dice.millis(0..=8_000)));
                if self.percent(30) {
                    // The visitor pays by card instead of waiting for the bank.
                    self.pay_once(access, order, "tok_ok").await;
                }
            }
            55..=61 => {
                self.stay_idle(self.options.payment_ttl).await;
                books.choose(&tab.page, paid);
            }
            62..=73 => {
                books.choose(&tab.page, Choice::LastMoment);
                self.cancel(access, order).await;
                books.choose(&tab.page, paid);
            }
            74..=83 => {
                // A second tab pays with a token, before or at the same time as the hosted payment.
                if self.percent(50) {
                    books.choose(&tab.page, Choice::LastMoment);
                }
                self.pay_once(access, order, "tok_ok").await;
                books.choose(&tab.page, paid);
            }
            84..=89 => {
                let other = self.open_tab(access, order).await;
                other.iter().chain([&tab]).for_each(|tab| books.choose(&tab.page, paid));
            }
            90..=94 => books.choose(&tab.page, Choice::LastMoment),
            _ => {}
        }
        if self.percent(60) {
            self.request_payment_page(access, order, &tab.key).await;
            if self.percent(30) {
                // The page may have charged the wrong amount, leaving the order unpaid.
                self.pay_once(access, order, "tok_ok").await;
            }
        }
    }

    async fn open_tab(&mut self, access: &Token, order: OrderId) -> Option<Tab> {
        let key = self.browser.client(GatewayChoice::Any).new_key();
        self.request_payment_page(access, order, &key).await.map(|page| Tab { key, page })
    }

    /// Starts a payment, or fetches the status of the one with this idempotency key. Returns its page if it is still
    /// payable.
    async fn request_payment_page(&mut self, access: &Token, order: OrderId, key: &IdempotencyKey) -> Option<String> {
        for _ in 0..TRIES_MAX {
            match self.browser.request_payment_page(access, order, key).await {
                (Said::Unknown(_), _) => self.browser.pause(10..=300).await,
                (said, page) => {
                    self.record_paid(&said);
                    return page;
                }
            }
        }
        None
    }
}
