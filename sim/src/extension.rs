//! Extension API: custom hosts and checkers that run against a simulated Vestibule.

use crate::checkers::{Checker, Observation};
use crate::dice::Dice;
use crate::names::{address, gateway_name};
use crate::net::SimConnector;
use crate::options::Options;
use crate::plant::Plant;
use crate::scenario::Added;
use crate::trace::Trace;
use crate::web::net::{HttpConnector, PORT};
use crate::web::recorder::Recorder;
use crate::workload::{SaleCatalogue, Shop, Stage};
use futures::future::LocalBoxFuture;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;
use vestibule_client::{Client, Token};
use vestibule_cluster::{Cluster, GrpcCluster};

/// The result of a host's code. An error fails the run and is reported with the host's name.
pub type HostResult = Result<(), Box<dyn std::error::Error>>;

/// A host's handle to the simulated world. A new one is created each time the host starts.
///
/// Hosts use `tokio::time` for time, and reach each other by name through [`turmoil::net`](crate::turmoil::net)
/// sockets.
pub struct Site {
    name: &'static str,
    life: u64,
    pub(crate) options: Options,
    pub(crate) shop: Shop,
    pub(crate) trace: Trace,
    clients: Cell<u64>,
}

impl Site {
    /// Waits until the sale is set up, and returns its catalogue.
    pub async fn catalogue(&self) -> Arc<SaleCatalogue> {
        self.shop.await_catalogue().await
    }

    /// The product's HTTP client, configured with all gateways.
    pub fn client(&self) -> Client<HttpConnector> {
        let urls = (1..=self.options.gateways).map(|number| format!("http://{}:{PORT}", gateway_name(number)));
        let luck = self.dice(&format!("client {}", self.clients.replace(self.clients.get() + 1))).number();
        let connector = HttpConnector::new(self.trace.clone());
        let settings = self.options.web.client.clone();
        Client::with_connector(connector, urls.collect::<Vec<_>>(), settings, luck).expect("the URLs are well formed")
    }

    /// Waits for the organiser's access token and returns it.
    pub async fn organiser_token(&self) -> Token {
        loop {
            match self.shop.web.token() {
                Some(token) => return token,
                None => tokio::time::sleep(Duration::from_millis(50)).await,
            }
        }
    }

    /// A direct cluster client, like a gateway's, for commands, queries and event feeds.
    pub fn cluster(&self) -> Arc<dyn Cluster> {
        Arc::new(Recorder::new(self.name.to_owned(), self.unrecorded_cluster(), self.shop.history.clone()))
    }

    /// A cluster client for callers that record their own calls.
    pub(crate) fn unrecorded_cluster(&self) -> Arc<dyn Cluster> {
        let seeds = (1..=self.options.nodes).map(address).collect();
        GrpcCluster::new(seeds, Arc::new(SimConnector::new(self.trace.clone())))
    }

    /// Whether fault injection has ended and workloads should finish.
    pub fn is_closing(&self) -> bool {
        self.shop.stage() >= Stage::Closing
    }

    /// A random stream derived from the seed, `name`, the host and its start count.
    pub fn dice(&self, name: &str) -> Dice {
        Dice::new(self.options.seed, &format!("{name} of {} in life {}", self.name, self.life))
    }

    /// Adds a line to this host's trace, which `explain` shows.
    pub fn note(&self, what: impl Into<String>) {
        self.trace.note(self.name, what);
    }
}

/// A checker that is only a function, and has no final checks.
pub(crate) struct EachStep<F>(pub(crate) &'static str, pub(crate) F);

impl<F: FnMut(&Observation) -> Result<(), String>> Checker for EachStep<F> {
    fn name(&self) -> &'static str {
        self.0
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        self.1(observation)
    }
}

/// The code of a host.
pub(crate) type Software = Box<dyn Fn(Site) -> LocalBoxFuture<'static, HostResult>>;
/// The first host that ended with an error, and that error.
pub(crate) type FirstHostError = Rc<RefCell<Option<(&'static str, String)>>>;

/// The hosts and checkers that a program adds to the simulator.
#[derive(Default)]
pub(crate) struct Extensions {
    pub(crate) services: Vec<(&'static str, Software)>,
    pub(crate) workloads: Vec<(&'static str, Software)>,
    pub(crate) checkers: Vec<Box<dyn Checker>>,
}

impl Extensions {
    pub(crate) fn added(&self) -> Added {
        let names = |hosts: &[(&'static str, Software)]| hosts.iter().map(|(name, _)| *name).collect();
        Added { services: names(&self.services), workloads: names(&self.workloads) }
    }

    /// Adds the custom hosts to the simulated network.
    pub(crate) fn add_hosts(
        &mut self,
        plant: &mut Plant,
        options: &Options,
        shop: &Shop,
        trace: &Trace,
    ) -> FirstHostError {
        let complaint = FirstHostError::default();
        shop.web.expect_visitors(self.workloads.len());
        let services = self.services.drain(..).map(|host| (host, true));
        for ((name, software), is_service) in services.chain(self.workloads.drain(..).map(|host| (host, false))) {
            let options = options.clone();
            let shop = shop.clone();
            let trace = trace.clone();
            let complaint = complaint.clone();
            let lives = Cell::new(0);
            plant.add_host(name, is_service, move || {
                lives.set(lives.get() + 1);
                let options = options.clone();
                let shop = shop.clone();
                let trace = trace.clone();
                let clients = Cell::new(0);
                let web = shop.web.clone();
                let complaint = complaint.clone();
                let running = software(Site { name, life: lives.get(), options, shop, trace, clients });
                async move {
                    if let Err(error) = running.await {
                        complaint.borrow_mut().get_or_insert((name, error.to_string()));
                    }
                    if !is_service {
                        web.leave();
                    }
                }
            });
        }
        complaint
    }
}
