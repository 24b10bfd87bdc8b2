"""Real processes sell although a link, a disk or a clock stays broken. `just nightly availability` runs this.

The simulator enforces the recovery times. These tests print them, for docs/operations/faults.md.
"""

import ctypes
import os
import random
import re
import sys
import time
import unittest
import urllib.request
from concurrent.futures import ThreadPoolExecutor

from fault_lab import CARD, GATEWAYS, NODES, Lab, buy, call, guest, in_seconds, ip, order, require, until

DAY = 86400
CLONE_NEWNET = 0x40000000
IN_TERMINAL = [sys.executable, "-c", "import pty, sys; pty.spawn(sys.argv[1:])"]


def seconds_until_all_sell(shows):
    """Begins a purchase twice a second for each show that has not sold yet."""
    begun, sold = time.monotonic(), {}
    with ThreadPoolExecutor(200) as pool:
        while waiting := [show for show in shows if show not in sold]:
            assert time.monotonic() < begun + 60, f"{len(waiting)} of {len(shows)} shows sell nothing"
            for show in waiting:
                pool.submit(lambda it: buy(it) and sold.setdefault(it, time.monotonic() - begun), show)
            time.sleep(0.5)
    return max(sold.values())


class Availability(unittest.TestCase):
    def lab(self, **options):
        # This thread, and everything that it starts, gets a new network without a route outside.
        self.assertEqual(ctypes.CDLL(None).unshare(CLONE_NEWNET), 0, "network namespaces need root")
        return self.enterContext(Lab()).open(**options)

    def assert_sells(self, *shows):
        print(f"sells after {seconds_until_all_sell(shows):.1f} s ... ", end="", file=sys.stderr, flush=True)

    def check_faulty_leader(self, lab, damage, cause):
        show, group = lab.show()
        leader = lab.leader(group)
        damage(leader)
        self.assert_sells(show)
        until("another node leads", lambda: lab.leader(group) not in (leader, "n0"))
        lab.wait_for_status(cause.format(leader[1]))
        self.assertEqual([buy(show) for _ in range(10)], [True] * 10)
        self.assertNotEqual(lab.leader(group), leader)

    def test_leader_with_a_slow_link_resigns(self):
        lab = self.lab(delays=True)
        self.check_faulty_leader(lab, lambda node: lab.slow_link(node, 400), "the network of node {} is slow")

    def test_leader_with_a_blocked_port_resigns(self):
        lab = self.lab()
        self.check_faulty_leader(lab, lambda node: lab.block({*NODES, *GATEWAYS} - {node}, node), "cannot reach node {}")

    def test_leader_with_a_hung_disk_resigns(self):
        lab = self.lab()
        self.check_faulty_leader(lab, lambda node: lab.slow_disk(node, 600_000), "the disk of node {} hangs")

    def test_slow_disks_elect_leaders(self):
        lab = self.lab(groups=64)
        shows = [lab.show()[0] for _ in range(12)]
        for node in NODES:
            lab.slow_disk(node, int(os.environ.get("SYNC_MS", 300)))
        self.assertTrue(buy(shows[0]))
        lab.kill("n1")
        lab.start("n1")
        self.assert_sells(*shows)
        lab.wait_for_status("the timing is too tight")

    def check_failover(self, lab, slow_down):
        show, group = lab.show()
        for node in NODES:
            slow_down(node)
        self.assertTrue(buy(show))
        self.assertNotIn("too tight", lab.ctl("status", check=False))
        lab.kill(lab.leader(group))
        self.assert_sells(show)

    def test_tuned_cluster_fails_over_with_syncs_of_a_second(self):
        lab = self.lab(flags=["--heartbeat-interval-ms", "600", "--election-timeout-ms", "2100"])
        self.check_failover(lab, lambda node: lab.slow_disk(node, 1000))

    def test_tuned_cluster_fails_over_with_round_trips_of_200_ms(self):
        lab = self.lab(flags=["--heartbeat-interval-ms", "300", "--election-timeout-ms", "1050"], delays=True)
        self.check_failover(lab, lambda node: lab.slow_link(node, 100))

    def test_status_names_a_cut_link_and_no_missing_leader(self):
        lab = self.lab(groups=6)
        self.assertNotIn("learners", lab.ctl("status", prefix=IN_TERMINAL))
        self.assertRegex(lab.ctl("status", "--all", prefix=IN_TERMINAL), r"(?s)learners.*\nThe cluster is healthy.\s*$")
        shows, controller = [lab.show() for _ in range(6)], lab.leader(0)
        show, leader = next((show, leader) for show, group in shows if (leader := lab.leader(group)) != controller)
        lab.block([controller], leader)
        until("the controller misses a leader", lambda: "has no leader" in (lab.folder / f"{controller}.log").read_text())
        said = lab.wait_for_status(f"! node {controller[1]} cannot reach node {leader[1]}")
        self.assertEqual((said.count("cannot reach"), said.count("no leader")), (1, 0), said)
        self.assertTrue(buy(show))

    def test_node_that_starts_first_with_a_wrong_clock_stamps_nothing(self):
        lab = self.lab(clocks=True)
        later, (show, group) = [lab.show(opensAt=in_seconds(DAY / 4))[0] for _ in range(3)], lab.show()
        first = lab.leader(group)
        lab.kill(*NODES)
        lab.set_clock(first, DAY)
        lab.start(first)
        # Being alone for this long is part of the fault.
        time.sleep(14)
        lab.wait_for_status("until it has compared its clock")
        lab.start(*set(NODES) - {first})
        self.assert_sells(show)
        self.assertNotIn("frozen", lab.wait_for_status(f"the clock of node {first[1]} is off"))
        self.assertNotIn("open", [require(f"/showtimes/{it}/queue")["state"] for it in later])

    def test_gateway_checks_its_clock_before_it_is_ready(self):
        lab = self.lab(clocks=True)
        (show, _), token = lab.show(), guest()
        path = order(show, token)
        lab.kill("g2")
        lab.set_clock("g2", DAY)
        lab.start("g2")
        until("the gateway is ready", lambda: call("/health/ready", gateway="g2")[0] == 200)
        self.assertEqual(call(path, token=token, gateway="g2")[0], 200)
        self.assertTrue(order(show, guest("g2")))

    def test_runbook_for_log_time_in_the_future(self):
        lab = self.lab(clocks=True)
        show, _ = lab.show(holdSeconds=2)

        def restart(ahead_seconds):
            lab.kill(*lab.running)
            for host in NODES + GATEWAYS:
                lab.set_clock(host, ahead_seconds)
                lab.start(host)

        def move_log_time(seconds):
            restart(seconds)
            until("a purchase gets the wrong time", lambda: buy(show))
            restart(0)
            lab.wait_for_status("are frozen")

        def assert_holds_expire():
            lab.wait_until_healthy()
            token = guest()
            hold = require(f"/showtimes/{show}/holds", {"area": "Floor", "quantity": 1}, token)["holdId"]
            until("the hold expires", lambda: call(f"/holds/{hold}", token=token)[0] == 410, 20)

        move_log_time(30)
        assert_holds_expire()
        lab.ctl("backup", "--out", "backup")
        move_log_time(DAY)
        metrics = urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://{ip('n1')}:9100/metrics").read().decode()
        self.assertGreater(int(re.search(r"\nvestibule_node_log_time_ahead_seconds (\d+)", metrics)[1]), 0.9 * DAY)
        lab.kill(*NODES)
        lab.cluster, peers = "second", ",".join(f"{node[1]}={ip(node)}:7100" for node in NODES)
        for node in NODES:
            lab.ctl("restore", "--from", "backup", "--cluster", "second", "--id", node[1], "--data", f"second/{node}", "--peers", peers)
        restart(0)
        lab.wait_until_healthy()
        lab.ctl("resume", "sales")
        assert_holds_expire()

    def test_key_that_charges_a_card_is_never_refused(self):
        (show, _), pool, overlaps = self.lab().show(), self.enterContext(ThreadPoolExecutor(2)), 0
        for _ in range(150):
            token, begun = guest(), time.monotonic()
            path = order(show, token)
            command_time = (time.monotonic() - begun) / 2
            first = pool.submit(call, f"{path}/payments", CARD, token, "g1", path)
            time.sleep(random.uniform(0.3, 1.5) * command_time)
            cancelled = pool.submit(call, f"{path}/cancel", {}, token, "g2")
            time.sleep(random.random() * command_time)
            statuses = {call(f"{path}/payments", CARD, token, "g2", path)[0], first.result()[0]}
            self.assertNotEqual(statuses, {200, 409})
            overlaps += 200 in statuses and cancelled.result()[0] == 200
        self.assertGreater(overlaps, 0, "no cancellation overlapped a charge")
