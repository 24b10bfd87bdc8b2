//! Staff who use only the HTTP API, on a cluster of their own that is restored twice from one backup.
//!
//! `staff` are an organiser, a clerk and a door. They hang up, lose their gateways and never retry. `checks` runs before
//! the backup and after each restore. The checkers of the sale cannot follow a log across a restore, so this comes after them.

mod checks;
mod staff;

use crate::clock::{SimClock, SimIds};
use crate::dice::Dice;
use crate::names::PORT;
use crate::net::SimConnector;
use crate::options::Options;
use crate::plant::Plant;
use crate::restore::{Outcome, start_node, take_backup};
use crate::trace::Trace;
use crate::web::net::HttpListener;
use staff::Staff;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;
use vestibule_cluster::GrpcCluster;
use vestibule_cluster::admin::Admin;
use vestibule_gateway::{Gateway, GatewayConfig, serve};
use vestibule_raft::node::NodeConfig;

const NODES: [&str; 3] = ["office-node1", "office-node2", "office-node3"];
const GATEWAYS: [&str; 2] = ["office-gateway1", "office-gateway2"];
const GROUPS: u32 = 2;
const PAUSE: Duration = Duration::from_millis(100);
const DURATION_MAX: Duration = Duration::from_secs(600);

/// What the hosts share.
struct Office {
    seed: u64,
    trace: Trace,
    config: GatewayConfig,
    /// The number of random generators so far, so that no two processes draw the same ids.
    generators: Cell<u64>,
    /// What the nodes start from.
    backup: RefCell<Option<Vec<u8>>>,
    token: RefCell<Option<String>>,
    /// The hosts to kill and restart before the next step.
    to_bounce: RefCell<Vec<&'static str>>,
    verdict: RefCell<Option<Result<(), String>>>,
}

/// Replaces the sale's cluster, and runs the staff. The outer error is a panic, and the inner one a violation.
pub(crate) fn run(options: &Options, plant: &mut Plant, trace: &Trace) -> Result<Result<(), String>, String> {
    let verdict = Default::default();
    let office = Rc::new(Office {
        seed: options.seed,
        trace: trace.clone(),
        config: options.web.gateway.clone(),
        generators: Default::default(),
        backup: Default::default(),
        token: Default::default(),
        to_bounce: Default::default(),
        verdict,
    });
    plant.kill_all();
    for name in NODES.into_iter().chain(GATEWAYS).chain(["office"]) {
        let office = office.clone();
        plant.add_host(name, false, move || office.clone().run_host(name));
    }
    let deadline = plant.elapsed() + DURATION_MAX;
    while plant.elapsed() < deadline {
        if let Some(verdict) = office.verdict.take() {
            return Ok(verdict);
        }
        office.to_bounce.take().into_iter().for_each(|host| plant.bounce_host(host));
        plant.step()?;
    }
    Ok(Err(format!("the staff have not finished after {DURATION_MAX:?}")))
}

fn addresses() -> Vec<String> {
    NODES.iter().map(|name| format!("{name}:{PORT}")).collect()
}

impl Office {
    fn dice(&self) -> Dice {
        Dice::new(self.seed, &format!("back office {}", self.generators.replace(self.generators.get() + 1)))
    }

    fn connect(&self) -> Arc<GrpcCluster> {
        GrpcCluster::new(addresses(), Arc::new(SimConnector::new(self.trace.clone())))
    }

    async fn run_host(self: Rc<Self>, name: &'static str) {
        let ended = match NODES.iter().zip(1..).find(|(node, _)| **node == name) {
            Some((_, id)) => self.run_node(id).await,
            None if GATEWAYS.contains(&name) => self.run_gateway().await,
            None => self.run_staff().await,
        };
        self.verdict.borrow_mut().get_or_insert(ended.map_err(|error| error.to_string()));
    }

    async fn run_node(&self, id: u64) -> Outcome<()> {
        let file = self.backup.borrow().clone();
        let config = NodeConfig::new(
            id,
            if file.is_some() { "restored" } else { "sim" },
            (1..).zip(addresses()).collect(),
            GROUPS,
        );
        let node = start_node(&self.trace, self.dice(), config, file.as_deref()).await?;
        Err(format!("node {id} has failed: {}", node.failed().await).into())
    }

    async fn run_gateway(&self) -> Outcome<()> {
        let clock = Arc::new(SimClock::new(self.trace.clone()));
        let ids = Arc::new(SimIds::new(self.dice()));
        let gateway = Gateway::new(self.config.clone(), self.connect(), clock, ids);
        let sign_in = async {
            while self.token.borrow().is_none() {
                sleep(PAUSE).await;
                if let Ok(made) = gateway.organizer_token("Opera").await {
                    self.token.borrow_mut().get_or_insert(made.token);
                }
            }
        };
        let listener = HttpListener::bind(self.trace.clone()).await?;
        futures::future::join(serve(listener, gateway.clone(), std::future::pending()), sign_in).await;
        Err("a gateway has stopped".into())
    }

    async fn run_staff(&self) -> Outcome<()> {
        let mut staff = Staff::new(self).await?;
        checks::writes_survive_their_connections(&staff).await?;
        staff.work(12).await?;
        checks::at_rest(&staff).await?;
        // The backup usually has an unfinished job.
        staff.interrupt_a_change().await?;
        let admin = Admin::new(staff.cluster.clone(), Arc::new(SimIds::new(self.dice())));
        self.backup.replace(Some(take_backup(&self.trace, &staff.cluster, &admin).await?));
        staff.work(3).await?;
        for _ in 0..2 {
            self.trace.note("office", "all nodes are lost, and the backup is restored");
            self.to_bounce.borrow_mut().extend(NODES.into_iter().chain(GATEWAYS));
            self.token.take();
            staff.reconnect().await?;
            let admin = Admin::new(self.connect(), Arc::new(SimIds::new(self.dice())));
            // The run's deadline ends this loop.
            while admin.resume_sales().await.is_err() {
                sleep(PAUSE).await;
            }
            staff.work(6).await?;
            checks::at_rest(&staff).await?;
        }
        Ok(())
    }
}
