//! A simulated machine that runs visitors (buyers who use HTTP). The first machine also runs the organiser, the
//! misbehaving client, the final gateway check and the provider's webhook sender.

use super::browser::Browser;
use super::{inspector, offender, organiser, provider, visitor, webhook_sender};
use crate::dice::Dice;
use crate::names::{address, visitors_name};
use crate::net::SimConnector;
use crate::options::Options;
use crate::trace::Trace;
use crate::workload::{Client, Shop};
use std::sync::Arc;
use vestibule_cluster::GrpcCluster;

/// The name of a machine that runs HTTP clients.
pub fn host_name(number: usize) -> String {
    visitors_name(number)
}

/// An HTTP client machine. It represents people, so it never crashes.
pub struct Host {
    /// The machine's number, starting at 1.
    pub number: usize,
    options: Options,
    trace: Trace,
    shop: Shop,
}

impl Host {
    /// Creates an idle machine and registers its visitors, so that the run waits for them.
    pub fn new(number: usize, options: Options, trace: Trace, shop: Shop) -> Self {
        shop.web.expect_visitors(options.web.visitors + if number == 1 { 3 } else { 0 });
        Self { number, options, trace, shop }
    }

    /// Runs all clients of the machine until they have finished.
    pub async fn run(&self) {
        let catalogue = self.shop.await_catalogue().await;
        let options = &self.options;
        let shop = &self.shop;
        let browser = |name: String| {
            let dice = Dice::new(options.seed, &name);
            Browser::new(name, options, shop, catalogue.clone(), &self.trace, dice)
        };
        let visiting = (1..=options.web.visitors).map(|visitor| {
            let browser = browser(format!("visitor-{}{visitor}", self.number));
            async move {
                visitor::visit(browser, options, shop).await;
                shop.web.leave();
            }
        });
        let organising = async {
            if self.number == 1 {
                organiser::run_organiser(browser("promoter".to_owned()), options, shop).await;
                shop.web.leave();
            }
        };
        let offending = async {
            if self.number == 1 {
                offender::run_misbehaving_client(options, shop, catalogue.clone(), &self.trace).await;
                shop.web.leave();
            }
        };
        let notifying = async {
            if self.number == 1 {
                let seeds = (1..=options.nodes).map(address).collect();
                let cluster = GrpcCluster::new(seeds, Arc::new(SimConnector::new(self.trace.clone())));
                let dice = |what: &str| Dice::new(options.seed, &format!("{what} of the provider"));
                let name = provider::NAME.to_owned();
                let again = options.market.again;
                let client = Client::new(name, cluster, shop.history.clone(), dice("requests"), again);
                webhook_sender::notify(
                    browser(provider::NAME.to_owned()),
                    &client,
                    &options.web.provider,
                    shop,
                    dice("notices"),
                )
                .await;
                shop.web.leave();
            }
        };
        let inspecting = async {
            if self.number == 1 {
                inspector::inspect(browser("inspector".to_owned()), shop).await;
            }
        };
        tokio::join!(futures::future::join_all(visiting), organising, offending, notifying, inspecting);
        std::future::pending().await
    }
}
