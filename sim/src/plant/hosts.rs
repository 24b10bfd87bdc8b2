//! Adds, kills and starts hosts by name.

use super::Plant;
use crate::names::visitors_name;
use crate::pause::Pauser;
use crate::trace::{self, Annotation};

impl Plant {
    /// Ends the nodes, the gateways and the added hosts for good.
    pub(crate) fn kill_all(&mut self) {
        self.members().into_iter().for_each(|node| self.kill(node));
        let gateways = self.gateways.iter().map(|gateway| crate::names::gateway_name(gateway.number));
        gateways.chain(self.added.clone()).for_each(|host| self.sim.crash(host));
        trace::leave_host();
    }

    /// Kills an added host, and starts its software again.
    pub(crate) fn bounce_host(&mut self, name: &str) {
        self.sim.bounce(name);
        trace::leave_host();
    }

    /// Adds a host that runs `software` on every start. Faults may kill the host if `is_service` is set.
    pub(crate) fn add_host<F: Future<Output = ()> + 'static>(
        &mut self,
        name: &str,
        is_service: bool,
        software: impl Fn() -> F + 'static,
    ) {
        self.sim.host(name, move || {
            let running = software();
            async move {
                running.await;
                // The host's spawned tasks run only while this future is pending.
                std::future::pending().await
            }
        });
        trace::leave_host();
        self.added.push(name.to_owned());
        self.services.extend(is_service.then(|| name.to_owned()));
    }

    /// Gives every packet between two hosts the same latency.
    pub(crate) fn set_round_trip(&mut self, one: &str, other: &str, round_trip: std::time::Duration) {
        self.sim.set_link_latency(one, other, round_trip / 2);
    }

    /// Drops all packets of the connections that `client` opens to the node `server`, as a firewall would.
    pub(crate) fn block_connections(&mut self, client: &str, server: &str) {
        self.trace.stalls.block(self.sim.lookup(client), self.sim.lookup(server));
    }

    /// The pauser of a node or a gateway.
    pub(crate) fn pauser(&self, host: &str) -> Option<&Pauser> {
        self.pausers.get(host).map(|pauser| &**pauser)
    }

    /// Every other host in the network, including those that link faults otherwise spare.
    pub(crate) fn peers_of(&self, host: &str) -> Vec<String> {
        let all = self.all_host_names().into_iter().chain([visitors_name(1)]).chain(self.visitors.iter().cloned());
        all.filter(|other| other != host).collect()
    }

    /// Kills all tasks on a host.
    pub(crate) fn kill_host(&mut self, name: &str) {
        if self.down.insert(name.to_owned()) {
            self.sim.crash(name);
            trace::leave_host();
            self.trace.mark(
                "world",
                format!("{name} is down"),
                Annotation::ProcessState { host: name.to_owned(), is_up: false },
            );
        }
    }

    /// Starts a host that is down.
    pub(crate) fn boot_host(&mut self, name: &str) {
        if self.down.remove(name) {
            self.trace.mark(
                "world",
                format!("{name} starts"),
                Annotation::ProcessState { host: name.to_owned(), is_up: true },
            );
            self.sim.bounce(name);
            trace::leave_host();
        }
    }
}
