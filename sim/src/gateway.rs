//! A simulated gateway machine. It runs the real HTTP gateway, plus buyers that use the cluster client directly and can
//! therefore send commands that HTTP clients cannot.

pub use crate::names::gateway_name;

use crate::clock::SimClock;
use crate::dice::Dice;
use crate::names::address;
use crate::net::SimConnector;
use crate::options::Options;
use crate::trace::Trace;
use crate::web;
use crate::workload::{
    Client, Shop, announce_large_sales, bound, buy, close, correspond, keep_accounts, keep_catalogue, manage_prices,
    organise, relay, run_counter, sell_tour, sell_tours_with_tout,
};
use futures::FutureExt as _;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::sync::Arc;
use tokio::sync::Notify;
use vestibule_cluster::{Cluster, GrpcCluster};
use vestibule_engine::UserId;

/// A machine. It outlives the process that runs on it.
pub struct Gateway {
    /// The gateway's number, starting at 1.
    pub number: usize,
    options: Options,
    trace: Trace,
    shop: Shop,
    /// The clock of the machine.
    pub clock: SimClock,
    lives: Cell<u64>,
    busy: Rc<Cell<usize>>,
    /// Tells the process to stop.
    stop: RefCell<Rc<Notify>>,
    has_stopped: Cell<bool>,
}

impl Gateway {
    /// A machine on which nothing runs yet.
    pub fn new(number: usize, options: Options, trace: Trace, shop: Shop) -> Self {
        let busy = Rc::new(Cell::new(options.buyers + 1));
        let clock = SimClock::new(trace.clone());
        Self {
            number,
            options,
            trace,
            shop,
            clock,
            lives: Cell::new(0),
            busy,
            stop: Default::default(),
            has_stopped: Default::default(),
        }
    }

    /// Requests a graceful shutdown, as a signal would. In-flight requests complete first.
    pub(crate) fn ask_to_stop(&self) {
        self.stop.borrow().notify_one();
    }

    /// Whether the process has ended on request since the last call.
    pub(crate) fn take_stopped(&self) -> bool {
        self.has_stopped.take()
    }

    /// Whether some of its buyers have not finished yet.
    pub fn is_busy(&self) -> bool {
        self.busy.get() > 0
    }

    /// Runs the gateway and its RPC buyers. After the buyers finish, the gateway keeps serving HTTP until shutdown.
    pub async fn run(&self) {
        let life = self.lives.get() + 1;
        self.lives.set(life);
        self.busy.set(self.options.buyers + 1);
        let seeds = (1..=self.options.nodes).map(address).collect();
        let cluster = GrpcCluster::new(seeds, Arc::new(SimConnector::new(self.trace.clone())));
        let stop = Rc::new(Notify::new());
        self.stop.replace(stop.clone());
        let stopping = async move { stop.notified().await };
        let process = (self.number, life);
        let seams = (cluster.clone() as Arc<dyn Cluster>, self.clock.clone());
        let serving = web::serve::run(process, seams, &self.options, &self.shop, &self.trace, stopping);
        let client = |name: String| {
            // A restarted client sends new requests, so it needs new request ids.
            let dice = Dice::new(self.options.seed, &format!("requests of {name} in life {life}"));
            Client::new(name, cluster.clone(), self.shop.history.clone(), dice, self.options.market.again)
        };
        if self.number == 1 {
            let named = |name: &str| {
                let dice = Dice::new(self.options.seed, &format!("{name} in life {life}"));
                (client(name.to_owned()), self.options.clone(), self.shop.clone(), dice)
            };
            let (organiser, options, shop, dice) = named("organiser");
            tokio::spawn(organise(organiser, options, shop, dice));
            if self.shop.has_staff {
                let (registrar, options, shop, dice) = named("registrar");
                tokio::spawn(keep_catalogue(registrar, options, shop, dice));
                let (caretaker, options, shop, dice) = named("caretaker");
                tokio::spawn(bound(caretaker, options, shop, dice));
                let (promoter, _, shop, dice) = named("promoter");
                tokio::spawn(sell_tour(promoter, shop, dice));
            }
            if self.shop.tout_tours > 0 {
                let (promoter, _, shop, dice) = named("promoter-2");
                tokio::spawn(sell_tours_with_tout(promoter, shop, dice));
            }
            if self.options.balancing.is_some_and(|balancing| balancing.has_large_sales) {
                let (agent, _, shop, dice) = named("agent");
                tokio::spawn(announce_large_sales(agent, shop, dice));
            }
            if self.options.relays > 0 {
                let (correspondent, options, shop, dice) = named("correspondent");
                tokio::spawn(correspond(correspondent, options, shop, dice));
            }
            if self.options.accounts > 0 {
                let (people, options, shop, dice) = named("accounts");
                tokio::spawn(keep_accounts(people, options, shop, dice));
            }
            if self.shop.clerks > 0 {
                let (treasurer, _, shop, dice) = named("treasurer");
                tokio::spawn(manage_prices(treasurer, shop, dice));
            }
            for sink in ["reader-1", "reader-2"].into_iter().filter(|_| self.shop.has_staff) {
                let (reader, options, shop, dice) = named(sink);
                tokio::spawn(relay(reader, sink.to_owned(), options, shop, dice));
            }
        }
        let buyers = (0..self.options.buyers).map(|buyer| {
            let user = UserId((self.number * 100 + buyer) as u128);
            let name = format!("buyer-{}", user.0);
            let dice = Dice::new(self.options.seed, &format!("{name} in life {life}"));
            let busy = self.busy.clone();
            let buying = buy(client(name), user, self.options.clone(), self.shop.clone(), dice);
            async move {
                buying.await;
                busy.set(busy.get() - 1);
            }
        });
        let clerks = (0..self.shop.clerks).map(|clerk| {
            let user = UserId((self.number * 100 + 90 + clerk) as u128);
            let name = format!("clerk-{}", user.0);
            let dice = Dice::new(self.options.seed, &format!("{name} in life {life}"));
            run_counter(client(name), user, self.options.clone(), self.shop.clone(), dice)
        });
        let name = format!("closer-{}", self.number);
        let dice = Dice::new(self.options.seed, &format!("{name} in life {life}"));
        let closing = close(client(name), self.shop.clone(), dice);
        let ending = async {
            // The order of polling is part of a seed's run, so the buyers come first.
            futures::future::join(futures::future::join_all(buyers), futures::future::join_all(clerks)).await;
            closing.await;
            self.busy.set(self.busy.get() - 1);
        };
        tokio::select! {
            biased;
            () = serving => {}
            () = ending.then(|()| std::future::pending()) => {}
        }
        // The machine is taken down before anything else happens on it.
        self.has_stopped.set(true);
        std::future::pending().await
    }
}
