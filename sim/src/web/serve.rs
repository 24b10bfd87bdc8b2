//! A gateway's process: the code of `vestibule gateway` in a simulated environment.

use super::net::HttpListener;
use super::provider::SimProvider;
use super::recorder::Recorder;
use crate::clock::{SimClock, SimIds};
use crate::dice::Dice;
use crate::options::Options;
use crate::trace::Trace;
use crate::web_state::Web;
use crate::workload::{ORGANISATION, Shop};
use futures::FutureExt as _;
use std::sync::Arc;
use std::time::Duration;
use vestibule_client::Token;
use vestibule_cluster::Cluster;
use vestibule_gateway::{Gateway, serve};
use vestibule_payments::direct::NoPayments;

/// Serves HTTP until the machine is taken down, or until `stop` completes and in-flight requests are answered.
pub async fn run(
    (number, life): (usize, u64),
    (cluster, clock): (Arc<dyn Cluster>, SimClock),
    options: &Options,
    shop: &Shop,
    trace: &Trace,
    stop: impl Future<Output = ()>,
) {
    let name = crate::names::gateway_name(number);
    let mut dice = Dice::new(options.seed, &format!("web of {name} in life {life}"));
    let skew = dice.within(0..=2 * options.web.skew_max_ms) as i64 - options.web.skew_max_ms as i64;
    clock.set_skew(skew);
    let cluster = Recorder::new(name.clone(), cluster, shop.history.clone());
    let ids = SimIds::new(dice);
    let luck = Dice::new(options.seed, &format!("charges of {name} in life {life}"));
    let payments = SimProvider::new(options.web.provider.clone(), shop.clone(), luck);
    let config = options.web.gateway.clone();
    let gateway =
        Gateway::with_payments(config, Arc::new(cluster), Arc::new(clock), Arc::new(ids), Arc::new(NoPayments))
            .with_accounts(super::adapter::accounts(payments, &shop.web.books))
            .expect("requests leave a provider enough time");
    // Mollie sends webhooks only to HTTPS addresses.
    let gateway = match shop.web.books.fake() {
        Some(_) => gateway.with_public_url("https://tickets.example").expect("the URL is valid"),
        None => gateway,
    };
    let listener = HttpListener::bind(trace.clone()).await.expect("the port is free");
    let _here = shop.web.enter(number);
    let making_token = issue_organiser_token(gateway.clone(), shop.web.clone(), shop.clone());
    tokio::select! {
        biased;
        () = serve(listener, gateway, stop) => {}
        () = making_token.then(|()| std::future::pending()) => {}
    }
}

/// Issues a token for the organiser, as a cluster operator would.
async fn issue_organiser_token(gateway: Gateway, web: Web, shop: Shop) {
    while web.token().is_none() {
        tokio::time::sleep(Duration::from_millis(100)).await;
        if shop.catalogue().is_some()
            && let Ok(made) = gateway.organizer_token(ORGANISATION).await
        {
            web.set_token(Token::new(made.token));
        }
    }
}
