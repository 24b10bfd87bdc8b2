//! Samples of the cluster status page in every state.

use super::Change;
use super::sample::AnyPage;
use vestibule_web::{
    Frame,
    views::{
        Cluster, ClusterFreeze, ClusterGroup, ClusterIssue, ClusterNode, ClusterRefusal, DiskRoom, GroupPart, Moment,
        NodeAction, NodeChange, NodeState, NodeStatsView,
    },
};

/// 13 March 2027, 10:12:40.
const NOW: i64 = 1_804_932_760_000;

pub(super) fn all(add: &mut dyn FnMut(&str, AnyPage, Change<'_>)) {
    let here = |frame: &mut Frame| {
        frame.path = "/cluster".to_owned();
        frame.organisation_name = None;
        frame.renew_after = Some(5);
    };
    let still = |frame: &mut Frame| {
        here(frame);
        frame.still = true;
    };
    add("cluster", Box::new(cluster()), &here);

    let mut silent = cluster();
    silent.troubles = vec![ClusterIssue::Silent { nodes: vec!["2".to_owned()], stuck: 0 }];
    silent.spare = 0;
    silent.nodes[1] = ClusterNode { state: NodeState::Silent, may_go: true, figures: None, ..silent.nodes[1].clone() };
    for group in &mut silent.groups {
        group.parts = vec![GroupPart::Leads, GroupPart::Silent, GroupPart::Behind { entries: 14 }];
    }
    add("cluster-silent", Box::new(silent.clone()), &here);
    let to_remove = Some(2);
    add("cluster-remove", Box::new(Cluster { to_remove, ..silent.clone() }), &still);
    silent.troubles = vec![
        ClusterIssue::Silent { nodes: vec!["2".to_owned(), "3".to_owned()], stuck: 9 },
        ClusterIssue::NoLeader { groups: 2 },
    ];
    add("cluster-stuck", Box::new(Cluster { may_change: false, ..silent }), &here);

    let mut drained = cluster();
    drained.troubles = vec![
        ClusterIssue::DiskFills { node: 3, percent: 94 },
        ClusterIssue::DiskFull { node: 3 },
        ClusterIssue::MemoryShort { node: 3, percent: 83 },
        ClusterIssue::MemoryFills { node: 2, percent: 71 },
        ClusterIssue::ClockOff { node: 1, ahead: -1_500 },
        ClusterIssue::CertificateEnds { node: 1, days: 0 },
        ClusterIssue::CertificateEnds { node: 2, days: 12 },
        ClusterIssue::AuthorityEnds { days: 1 },
        ClusterIssue::Versions,
        ClusterIssue::Obstacle { what: "g4 cannot be placed: too few active nodes".to_owned() },
    ];
    drained.moving = 2;
    let nodes = ["1", "2", "3"].map(str::to_owned).into();
    drained.freezes = vec![ClusterFreeze { group: 4, nodes, until: Moment { millis: NOW + 240_000, zone: None } }];
    drained.nodes[0].state = NodeState::Unwell;
    let state = NodeState::Draining { left: 2 };
    drained.nodes[2] = ClusterNode { state, order: Some(NodeAction::Activate), ..drained.nodes[2].clone() };
    let done = |given: Option<NodeAction>| Some(NodeChange { given, back: given.and_then(NodeAction::back), node: 3 });
    add("cluster-draining", Box::new(Cluster { done: done(Some(NodeAction::Drain)), ..drained.clone() }), &here);
    drained.troubles.clear();
    drained.nodes[2].state = NodeState::Drained;
    drained.nodes[2].may_go = true;
    add("cluster-drained", Box::new(Cluster { done: done(None), ..drained.clone() }), &here);
    drained.nodes[2].state = NodeState::Leaving { left: 1 };
    drained.nodes[2].order = None;
    add("cluster-leaving", Box::new(Cluster { done: done(Some(NodeAction::Remove)), ..drained }), &here);
    add("cluster-back", Box::new(Cluster { done: done(Some(NodeAction::Activate)), ..cluster() }), &here);

    for order in [NodeAction::Drain, NodeAction::Remove] {
        let refused = Some(ClusterRefusal::TooFew { order, node: 3, left: 2 });
        let name = format!("cluster-too-few-{}", order.as_str());
        add(&name, Box::new(Cluster { refused, ..cluster() }), &here);
    }
    let refused = Some(ClusterRefusal::Other { why: "there is no node 7".to_owned() });
    add("cluster-refused", Box::new(Cluster { refused, ..cluster() }), &here);
    let nobody = Cluster { troubles: vec![ClusterIssue::Nobody], nodes: Vec::new(), groups: Vec::new(), ..cluster() };
    add("cluster-nobody", Box::new(nobody), &here);
}

/// Three nodes with nine groups, without any problem.
fn cluster() -> Cluster {
    let node = |id: u64| ClusterNode {
        id,
        address: format!("10.0.{id}.11:7101"),
        state: NodeState::Well,
        order: Some(NodeAction::Drain),
        may_go: false,
        figures: Some(NodeStatsView {
            leads: 3,
            share_percent: Some(92 + 7 * id),
            is_overloaded: id > 2,
            memory_percent: Some(30 + 3 * id),
            disk: Some(DiskRoom { percent: 31 + id, free: 138 - id }),
            clock: id as i64 - 2,
            version: "1.4.0".to_owned(),
        }),
        zone: None,
        is_running: None,
    };
    let group = |id: u32| ClusterGroup {
        id,
        memory_mib: Some(u64::from(3 + 17 * id)),
        parts: (0..3).map(|node| if node == id % 3 { GroupPart::Leads } else { GroupPart::Follows }).collect(),
    };
    Cluster {
        at: Moment { millis: NOW, zone: None },
        troubles: Vec::new(),
        moving: 0,
        freezes: Vec::new(),
        spare: 1,
        nodes: (1..=3).map(node).collect(),
        groups: (0..9).map(group).collect(),
        lag: 14,
        clocks_apart: 2,
        slowest_disk: 2_100,
        may_change: true,
        to_remove: None,
        done: None,
        refused: None,
        advice: Vec::new(),
        moves: Vec::new(),
    }
}
