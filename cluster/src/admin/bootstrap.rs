//! Explicit initialisation of a cluster, and the admission of named nodes.

use super::{Admin, AdminError, STATUS_TIMEOUT, TIMEOUT};
use crate::ids::NodeId;
use futures::future::join_all;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{DirectoryCommand, GetNodeNames, LEVEL_SERVED_MIN, NodeNumber, NodeState, RegisterNamedNode};
use vestibule_proto::v1::{Founder, InitPlan, NodeDescription};

fn failed<T>(reason: String) -> Result<T, AdminError> {
    Err(AdminError::Failed(reason))
}

impl Admin {
    /// The description of the node at each address, or the reason why it gave none.
    pub async fn describe(&self, addresses: &BTreeSet<String>) -> BTreeMap<String, Result<NodeDescription, String>> {
        let asked = addresses.iter().map(|it| async { (it.clone(), self.cluster.describe(it, STATUS_TIMEOUT).await) });
        join_all(asked).await.into_iter().collect()
    }

    /// Founds a cluster on the seeds of the known nodes. Returns `false`, and changes nothing, if one of them already
    /// belongs to a cluster. Every seed must answer, because a silent one may hold a cluster's data.
    pub async fn init(&self) -> Result<bool, AdminError> {
        let mut found = self.describe(&self.cluster.addresses().into_iter().collect()).await;
        let seeds: BTreeSet<String> = found.values().flatten().flat_map(|node| node.seeds.clone()).collect();
        found.extend(self.describe(&seeds).await);
        if found.values().flatten().any(|node| node.node != 0) {
            return Ok(false);
        }
        for node in found.values().flatten() {
            if let Some(seed) = seeds.iter().find(|seed| !node.seeds.contains(seed)) {
                let lister =
                    found.values().flatten().find(|it| it.seeds.contains(seed)).map_or("a node", |it| &it.name);
                return failed(format!("--seeds differ: {lister} lists {seed}, but {} does not", node.name));
            }
        }
        let mut founders = Vec::new();
        for (address, node) in found {
            match node {
                Ok(node) if !seeds.contains(&address) => drop(node),
                Ok(node) if node.address == address => founders.push(node),
                Ok(node) => {
                    return failed(format!(
                        "the seed {address} advertises {}: list that in --seeds instead",
                        node.address
                    ));
                }
                Err(why) => return failed(format!("every node must answer, but {address} does not: {why}")),
            }
        }
        let plan = plan_of(founders)?;
        // The others read the plan from the first founder, so only one plan can win.
        let first = plan.founders[0].address.clone();
        self.cluster.init(&first, plan, TIMEOUT).await.map_err(|why| AdminError::Failed(format!("{first}: {why}")))?;
        Ok(true)
    }

    /// The names of nodes, including removed ones.
    pub async fn node_names(&self) -> Result<BTreeMap<NodeId, String>, AdminError> {
        Ok(self.read(GetNodeNames, TIMEOUT).await?.into_iter().map(|(node, name)| (node.0, name)).collect())
    }

    /// The node that `text` means: an id, or the current holder of a name.
    pub async fn resolve_node(&self, text: &str) -> Result<NodeId, AdminError> {
        if let Ok(node) = text.parse() {
            return Ok(node);
        }
        let names = self.node_names().await?;
        let nodes = self.nodes().await?;
        let holders = nodes.values().filter(|record| names.get(&record.node.0).is_some_and(|name| name == text));
        let rank = |state| (state != NodeState::Removed, state != NodeState::Leaving);
        let current = holders.max_by_key(|record| rank(record.state)).map(|record| record.node.0);
        current.ok_or_else(|| AdminError::Failed(format!("there is no node named {text:?}")))
    }

    /// Registers an empty node under a new id, and returns the id. Repeating the call returns the same id.
    ///
    /// The node replaces the name's former holder, so this is refused while that node answers. A holder at another
    /// address may only be restarting, so it must have been silent for `grace`. The caller keeps `heard_at` between calls.
    pub async fn join(
        &self,
        name: &str,
        address: &str,
        incarnation: u128,
        grace: Duration,
        heard_at: &mut Instant,
    ) -> Result<NodeId, AdminError> {
        // The node would refuse to start in such a cluster, and leave a dead member behind.
        if self.level().await.is_some_and(|level| level < LEVEL_SERVED_MIN) {
            return failed(format!(
                "the cluster version is below {LEVEL_SERVED_MIN}: upgrade the running nodes first, which needs a stop. \
                 See docs/operations/upgrade.md"
            ));
        }
        let names = self.node_names().await?;
        let nodes = self.nodes().await?;
        for holder in nodes.values().filter(|record| names.get(&record.node.0).is_some_and(|it| it == name)) {
            let id = holder.node.0;
            if holder.incarnation == incarnation {
                return Ok(id);
            }
            let is_member = holder.state != NodeState::Removed;
            if is_member && self.cluster.ask(&holder.address, STATUS_TIMEOUT).await.is_ok_and(|it| it.node == id) {
                *heard_at = Instant::now();
                return failed(format!("node {id} at {} is running under the name {name}", holder.address));
            }
            if is_member
                && holder.state != NodeState::Leaving
                && holder.address != address
                && heard_at.elapsed() < grace
            {
                let at = &holder.address;
                let seconds = grace.as_secs();
                return failed(format!(
                    "node {id} at {at} keeps the name until it is removed, or silent for {seconds} s"
                ));
            }
        }
        // A founder that has not registered yet is known to the other founders.
        let reports = self.fetch_reports(self.cluster.addresses(), STATUS_TIMEOUT).await;
        let known = reports.iter().flat_map(|(_, report)| report.iter().flat_map(|it| &it.members)).map(|it| it.node);
        let id = known.chain(nodes.into_keys()).max().unwrap_or_default().saturating_add(1);
        let request =
            RegisterNamedNode { node: NodeNumber(id), name: name.into(), address: address.into(), incarnation };
        self.propose_to_directory(DirectoryCommand::RegisterNamedNode(request)).await.map(|_| id)
    }
}

/// Numbers the founders by name, after checking that their settings agree.
fn plan_of(mut nodes: Vec<NodeDescription>) -> Result<InitPlan, AdminError> {
    nodes.sort_by(|a, b| a.name.cmp(&b.name));
    for pair in nodes.windows(2) {
        let [a, b] = pair else { continue };
        let difference = match () {
            () if a.name == b.name => "the same --name",
            () if a.cluster != b.cluster => "different --cluster",
            () if a.groups != b.groups => "different --groups",
            () => continue,
        };
        return failed(format!("the nodes at {} and {} have {difference}", a.address, b.address));
    }
    let Some(groups) = nodes.first().map(|node| node.groups) else { return failed("no node has seeds".to_owned()) };
    let founder = |(node, it): (NodeId, NodeDescription)| Founder {
        node,
        address: it.address,
        name: it.name,
        incarnation: it.incarnation,
    };
    Ok(InitPlan { founders: (1..).zip(nodes).map(founder).collect(), groups })
}
