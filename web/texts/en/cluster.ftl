## Cluster page for operators

cluster = Cluster
cluster-head = { $count ->
    [0] All systems are healthy
    [one] { $count } issue needs attention
   *[other] { $count } issues need attention
}
cluster-sum = { $nodes ->
    [one] { $nodes } node
   *[other] { $nodes } nodes
}, { $groups ->
    [one] { $groups } group.
   *[other] { $groups } groups.
}
cluster-spare = { $count ->
    [0] If one more node fails, some groups may stop.
    [one] Any one node can fail without loss.
   *[other] Any { $count } nodes can fail without loss.
}
cluster-at = Updated { $time }
cluster-old = These figures are out of date
cluster-old-next = The gateway is not responding. We’ll keep trying. If nothing changes, reload the page.
cluster-renews = This page refreshes automatically.
cluster-still = This page does not refresh automatically. Reload it to see the current status.

## Alerts

cluster-trouble-nobody = No node can be reached; nothing can be sold
cluster-trouble-nobody-next = Check that the nodes are running and that the gateway can reach them.
cluster-trouble-silent = { $count ->
    [one] Node { $nodes } cannot be reached;
   *[other] Nodes { $nodes } cannot be reached;
}
cluster-stuck = {" "}{ $count ->
    [0] every group still has a majority
    [one] { $count } group has no majority and has stopped
   *[other] { $count } groups have no majority and have stopped
}
cluster-trouble-silent-next = Check its power, process and network. A node catches up automatically when it returns. If its data is lost, remove it and add a new one.
cluster-trouble-no_leader = { $count ->
    [one] { $count } group has no leader right now
   *[other] { $count } groups have no leader right now
}
cluster-trouble-no_leader-next = A new leader is elected automatically within a second or two. Purchases wait until then.
cluster-trouble-disk_full = The disk of node { $node } is full
cluster-trouble-disk_full-next = The node accepts no new writes, and other nodes lead its groups. Free up space or give it a larger disk.
cluster-trouble-disk_fills = The disk of node { $node } is { $percent }% full
cluster-trouble-disk_fills-next = Free up space or give it a larger disk. A node with a full disk cannot lead any group.
cluster-trouble-memory = Node { $node } is using { $percent }% of its memory
cluster-trouble-memory_short-next = New venues, drafts and events are being refused; current sales continue. Add a node, or give this one more memory.
cluster-trouble-memory_fills-next = Add a node, or give this one more memory. If it runs short, new venues, drafts and events will be refused.
cluster-trouble-clock_off = The clock of node { $node } is off by { $ahead } ms
cluster-trouble-clock_off-next = It cannot lead any group until its clock is correct. Check its time service.
cluster-trouble-certificate_ends = { $days ->
    [0] The certificate of node { $node } has expired
    [one] The certificate of node { $node } expires within a day
   *[other] The certificate of node { $node } expires in { $days } days
}
cluster-trouble-certificate_ends-next = Renew it with vestibule ctl certs; no restart is needed. Without a valid certificate the node cannot lead, and new connections to it fail.
cluster-trouble-authority_ends = { $days ->
    [0] The cluster’s CA certificate has expired
    [one] The cluster’s CA certificate expires within a day
   *[other] The cluster’s CA certificate expires in { $days } days
}
cluster-trouble-authority_ends-next = Renew it with vestibule ctl certs, and distribute it to all nodes and gateways.
cluster-trouble-versions = Different versions are running
cluster-trouble-versions-next = New features become available once every node and gateway is upgraded.
cluster-trouble-obstacle = A group cannot be moved
cluster-moving = { $count ->
    [one] { $count } group is moving to other nodes.
   *[other] { $count } groups are moving to other nodes.
}
cluster-freeze = { $count ->
    [one] Until { $time }, nothing moves to or from node { $nodes }, because a large sale opens in group { $group }.
   *[other] Until { $time }, nothing moves to or from nodes { $nodes }, because a large sale opens in group { $group }.
}
cluster-freeze-next = Rebalancing, drains and removals wait for this freeze. If you end it, buyers may notice a short pause.
cluster-ignore-freeze = End freeze and rebalance

## Statistics

cluster-lag = Replication lag
cluster-lag-of = { $count ->
    [one] entry, on the slowest node
   *[other] entries, on the slowest node
}
cluster-apart = Clock skew
cluster-apart-of = largest gap between nodes
cluster-write = Write latency
cluster-write-of = on the slowest disk
cluster-ms = { $count } ms

## Nodes

cluster-nodes = Nodes
cluster-node = node { $node }
cluster-node-head = Node
cluster-state = Status
cluster-share = Share
cluster-percent = { $percent }%
cluster-share-about = A node’s share counts its data, load and expected buyers, and 100% is fair for its memory limit. The cluster evens out the shares by itself, also after you add a node.
cluster-leads = Groups led
cluster-disk = Disk
cluster-disk-of = Disk of node { $node }
cluster-free = { $count } GB free
cluster-clock = Clock offset
cluster-version = Version
cluster-do = Actions
cluster-well = Healthy
cluster-silent = No response
cluster-unwell = Needs attention
cluster-draining = { $count ->
    [one] Draining, { $count } group left
   *[other] Draining, { $count } groups left
}
cluster-drained = Drained
cluster-leaving = { $count ->
    [one] Leaving, { $count } group left
   *[other] Leaving, { $count } groups left
}
cluster-kill = Kill
cluster-restart = Restart
cluster-drain = Drain
cluster-activate = Reactivate
cluster-remove = Remove
cluster-rebalance = Rebalance now
cluster-look-only = This gateway is read-only. To make changes, run these commands with the node’s number:

## Groups

cluster-zone = zone { $name }
cluster-advice = Recommendations
cluster-moves = Recent group moves
cluster-groups = Groups
cluster-group-head = Group
cluster-memory = Memory
cluster-mib = { $count } MiB
cluster-directory = directory
cluster-part-leads = leader
cluster-part-follows = follower
cluster-part-silent = no response
cluster-behind = { $count } behind

## Results of operator actions

cluster-did-drain = Node { $node } is handing over its groups.
cluster-did-activate = Node { $node } can take groups again.
cluster-did-remove = Node { $node } is being removed.
cluster-did-rebalance = Rebalancing has started.
cluster-too-few = { $left ->
    [one] Without node { $node }, only { $left } active node is left
   *[other] Without node { $node }, only { $left } active nodes are left
}
cluster-too-few-next = Each group should have three replicas, so add a node first. If you go ahead, groups will be kept on the remaining nodes only.
cluster-force-drain = Drain node { $node } anyway
cluster-force-remove = Remove node { $node } anyway
cluster-refused = Nothing was changed
cluster-remove-sure = Remove node { $node } permanently?
cluster-remove-what = Its groups move to other nodes first. Its number cannot be used again.
cluster-remove-now = Remove node { $node }
cluster-keep = Keep node
