"""The chart's rollout check, on more nodes than a group has replicas."""

import json

from local_cluster import ClusterTest


class Rollout(ClusterTest):
    def test_check_covers_nodes_that_share_no_group_with_the_first(self):
        self.found(6)
        # The pairs below need placements that no longer change.
        self.ctl("rebalance", "--wait-for", ",".join(f"node-{number}" for number in self.nodes))
        status = json.loads(self.ctl("status", "--wait", 90, "--json").stdout)
        names = {it["node"]: it["name"] for it in status["nodes"]}
        groups = [{names[voter] for voter in it["voters"]} for it in status["placements"]]
        pairs = [(first, down) for first in names.values() for down in groups[0]]
        first, down = next(pair for pair in pairs if not any(set(pair) <= group for group in groups))
        others = set(names.values()) - {first, down}
        check = ("ok-to-stop", "--rollout")
        self.ctl(*check, "--wait", 30, "not-a-member", first, down, *others)
        self.kill(down)
        self.ctl(*check, "--wait", 30, down, first, *others)
        self.assertIn(f"{down} is down", self.refusal(*check, first, down, *others))
