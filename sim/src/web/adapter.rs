//! Runs the real Stripe or Mollie adapter against its fake, over the same unreliable connection as the simulated
//! provider.

use super::provider::{ACCOUNT, SimProvider};
use crate::ledger::ProviderLedger;
use bytes::Bytes;
use futures::FutureExt as _;
use futures::future::BoxFuture;
use http::{HeaderMap, Method};
use std::sync::Arc;
use vestibule_fakes::{Fake, RefundFate, Trouble};
use vestibule_payments::{Accounts, ProviderError, Reply, Transport, settings};

/// A gateway's payment accounts: the real adapter if the run has a fake provider, or else the simulated provider.
pub(super) fn accounts(provider: SimProvider, books: &ProviderLedger) -> Accounts {
    let Some((_, fake)) = books.fake() else { return Accounts::only(ACCOUNT, Arc::new(provider)) };
    let file = fake.settings(ACCOUNT);
    let transport: Arc<dyn Transport> = Arc::new(FakeTransport { connection: provider, fake, books: books.clone() });
    settings::read(&file, &transport).expect("the fake's settings are valid")
}

struct FakeTransport {
    connection: SimProvider,
    fake: Fake,
    books: ProviderLedger,
}

impl FakeTransport {
    /// Decides how the fake treats a request that is about to reach it.
    fn prepare(&self, method: &Method, url: &str) {
        if method == Method::DELETE || url.ends_with("/expire") {
            self.books.before_cancel(url);
        } else if method == Method::POST && url.ends_with("/refunds") {
            self.fake.next_refunds(self.connection.draw(|options, dice| {
                let ending = if dice.percent(options.bounced) { RefundFate::Fails } else { RefundFate::Arrives };
                if dice.percent(options.pages.slow_refunds) { RefundFate::Hangs } else { ending }
            }));
        } else if method == Method::POST && self.connection.draw(|options, dice| dice.percent(options.pages.spoiled)) {
            self.fake.trouble(Trouble::Stored500, 1);
        }
    }
}

impl Transport for FakeTransport {
    fn send(
        &self,
        method: Method,
        url: String,
        headers: HeaderMap,
        body: Bytes,
    ) -> BoxFuture<'_, Result<Reply, String>> {
        let call = self.connection.call(true, move || {
            self.prepare(&method, &url);
            let reply = self.fake.send(method, url, headers, body).now_or_never();
            self.books.after_request();
            reply.expect("the fake waits only if it is told to be slow").ok()
        });
        Box::pin(async move {
            match call.await {
                Err(ProviderError::Busy) => Ok(Reply { status: 429, ..Reply::default() }),
                reply => reply.map_err(|error| error.to_string()),
            }
        })
    }
}
