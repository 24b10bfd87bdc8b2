//! The faults of the liveness mode, which never heal.

/// A fault that lasts until the end of the run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LastingFault {
    /// All links of a leader are slow.
    SlowLink,
    /// A leader's syncs are slow.
    SlowDisk,
    /// A leader's syncs or writes never return.
    HungDisk,
    /// Nobody can connect to a leader, but its own connections work.
    NoInbound,
    /// A leader can connect to nobody, but accepts connections.
    NoOutbound,
    /// A leader's packets arrive, but it receives none.
    OneWay,
    /// Each link of a leader has a random fault or none, and so has its disk.
    Mixed,
    /// All nodes restart, and nobody can connect to one of them.
    StaleAddress,
    /// All processes restart. One node is long alone with a wrong clock, and a gateway's clock is wrong too.
    WrongClock,
    /// A gateway's link to a leader is slow or cut.
    GatewayLink,
    /// All links of a gateway are slow, so that retries through another gateway overtake its payments.
    SlowGateway,
    /// Every sync of every node takes 300 ms, and a node restarts.
    SlowDisks,
    /// Every sync of every node takes a second, the timeouts are raised, and a node dies.
    TunedDisks,
    /// All round trips take 200 ms, the timeouts are raised, and a node dies.
    TunedLinks,
}

/// Every lasting fault, with its name in scenarios.
pub(crate) const LASTING_FAULTS: &[(&str, LastingFault)] = &[
    ("slow-link", LastingFault::SlowLink),
    ("slow-disk", LastingFault::SlowDisk),
    ("hung-disk", LastingFault::HungDisk),
    ("no-inbound", LastingFault::NoInbound),
    ("no-outbound", LastingFault::NoOutbound),
    ("one-way", LastingFault::OneWay),
    ("mixed", LastingFault::Mixed),
    ("stale-address", LastingFault::StaleAddress),
    ("wrong-clock", LastingFault::WrongClock),
    ("gateway-link", LastingFault::GatewayLink),
    ("slow-gateway", LastingFault::SlowGateway),
    ("slow-disks", LastingFault::SlowDisks),
    ("tuned-disks", LastingFault::TunedDisks),
    ("tuned-links", LastingFault::TunedLinks),
];

impl LastingFault {
    /// Every second seed ends in the liveness mode, and these seeds take the faults in turn.
    pub(crate) fn of_seed(seed: u64) -> Option<Self> {
        (seed % 2 == 1).then(|| LASTING_FAULTS[(seed / 2 % LASTING_FAULTS.len() as u64) as usize].1)
    }

    pub(crate) fn name(self) -> &'static str {
        LASTING_FAULTS.iter().find(|(_, fault)| *fault == self).map_or("?", |(name, _)| name)
    }
}

/// What happens to continuous backup before all machines are destroyed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Disaster {
    /// The shipper and its store work, while the cluster is upgraded and grows.
    Healthy,
    /// Uploads fail, and the shipper restarts.
    FaultyStore,
    /// Entries are purged while the shipper is away.
    LostEntries,
    /// Random faults of the shipper, its store and the cluster, while replays are compared with the reported health.
    Mixed,
}

/// Every disaster, with its name in scenarios.
pub(crate) const DISASTERS: &[(&str, Disaster)] = &[
    ("healthy", Disaster::Healthy),
    ("faulty-store", Disaster::FaultyStore),
    ("lost-entries", Disaster::LostEntries),
    ("mixed", Disaster::Mixed),
];

/// The disasters that seeds take in turn. Only a scenario chooses the others.
pub(crate) const SEEDED_DISASTERS: &[(&str, Disaster)] = DISASTERS.split_at(3).0;

impl Disaster {
    /// Every fourth seed ends in a disaster.
    pub(crate) fn of_seed(seed: u64) -> Option<Self> {
        (seed % 4 == 2).then(|| SEEDED_DISASTERS[(seed / 4 % SEEDED_DISASTERS.len() as u64) as usize].1)
    }

    pub(crate) fn name(self) -> &'static str {
        DISASTERS.iter().find(|(_, kind)| *kind == self).map_or("?", |(name, _)| name)
    }
}
