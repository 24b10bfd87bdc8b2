"""Real processes lose all their data, their addresses or a disk."""

import json
import shutil
import signal
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timezone
from http.server import BaseHTTPRequestHandler, HTTPServer

from local_cluster import PUBLIC, ClusterTest, addresses
from support import ROOT, http_get, run, vestibule, wait_for


class Disasters(ClusterTest):
    def grow_log(self, mebibytes):
        """Writes large entries to the metadata group. With segments of 1 MiB, the nodes purge above 4, and pins lapse above 32."""
        goal, origin = self.metric("log_written_bytes_total") + (mebibytes << 20), {"x": 0, "y": 0}
        seats = lambda row: [
            {"seat_number": str(it), "seat_guid": f"{row}-{it}".zfill(50), "position": {"x": 25 * it, "y": 0}, "category": "A"}
            for it in range(1, 61)
        ]
        rows = [{"position": {"x": 0, "y": 30 * it}, "row_number": str(it), "seats": seats(it)} for it in range(1, 61)]
        plan = {"name": "Hall", "categories": [{"name": "A"}], "size": {"width": 2000, "height": 2000}}
        plan["zones"] = [{"name": "Stalls", "position": origin, "rows": rows}]
        while self.metric("log_written_bytes_total") < goal:
            venue = {"name": str(time.time()), "city": "Ulm", "country": "DE", "plan": plan}
            self.assertIn("venueId", self.call("/venues", self.staff, venue))

    def test_destroyed_cluster_admits_every_ticket_but_those_of_the_last_seconds(self):
        self.found()
        self.start_shipper("backups/")
        self.wait_for_watermark(0)
        self.start_gateway()
        show, sold = self.sell(), []

        def keep_buying():
            while "gateway" in self.running:
                sold.append((self.buy(show)[1], time.time()))
                time.sleep(0.25)

        with ThreadPoolExecutor() as pool:
            buying = pool.submit(keep_buying)
            try:
                self.kill("shipper")
                self.grow_log(6)
                self.assertGreater(self.metric("archive_pinned_bytes"), 5 << 20)
                self.start_shipper("backups/")
                wait_for("a purge", lambda: self.metric("log_segments") <= 4)
                self.kill("node-3")
                self.wait_for_watermark(time.time() + 6)
                self.assertFalse(buying.done() and buying.exception())
            finally:
                lost_at = time.time()
                self.kill("shipper")
                self.kill()
        self.assertEqual(len(list(self.directory.glob("backups/*.backup.age"))), 1, "the restarted shipper resumed")

        self.ctl("replay", "--from", "backups/", "--out", "latest")
        self.restore("latest")
        self.start_nodes(1, 2)
        self.start_gateway()
        self.assertRegex(self.refusal("status", "--wait", 3), "node 3 at .* does not answer")
        self.start_nodes(3)
        self.assertIn("paused since the restore: sales", self.ctl("status", "--wait").stdout)
        self.assertEqual({self.scan(show, code) for code, at in sold if at < lost_at - 5}, {"valid"})
        self.assertEqual(self.hold(show)[1]["state"], "paused")
        self.ctl("resume", "sales")
        self.buy(show)

        largest = max(self.directory.glob("backups/*.log/*/*.age"), key=lambda it: it.stat().st_size)
        for copy in largest.parent.glob(largest.name.split("-")[0] + "*"):
            copy.unlink()
        self.assertIn("entries are missing", self.refusal("replay", "--from", "backups/", "--out", "broken"))

    def test_restore_to_a_point_in_time_keeps_later_erasures_and_is_announced(self):
        events = []

        class Receiver(BaseHTTPRequestHandler):
            def do_POST(self):
                events.append(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
                self.send_response_only(204)
                self.end_headers()

        receiver = self.enterContext(HTTPServer(("127.0.0.1", 0), Receiver))
        threading.Thread(target=receiver.serve_forever, daemon=True).start()
        self.addCleanup(receiver.shutdown)
        self.found(1)
        self.assertIn("--encrypt-to", self.refusal("backup", "--follow", "--out", "backups/"))
        self.start_shipper("backups/")
        self.start_gateway()
        self.spawn("relay", "relay")
        endpoint = {"url": f"http://127.0.0.1:{receiver.server_port}/", "events": ["showtimes.restored", "orders.completed"]}
        self.assertIn("secret", self.call("/webhook-endpoints", self.staff, endpoint))
        show = self.sell()
        order, kept = self.buy(show, "ann@example.org")
        self.wait_for_watermark(time.time() + 2)
        until = datetime.now(timezone.utc)
        lost = self.buy(show)[1]
        self.ctl("backup", "--out", "backups/", "--encrypt-to", PUBLIC)
        self.call("/erasures", self.staff, {"email": "ann@example.org"})
        self.assertEqual(self.running["shipper"].stop(), 0)

        self.assertTrue(json.loads(self.ctl("verify-backup", "backups/", "--replay", "--json").stdout)["digestsCompared"])
        replay = ["replay", "--from", "backups/", "--out", "earlier", "--until"]
        self.assertIn("ends early", self.refusal(*replay, "2999-01-01T00:00:00Z"))
        self.assertIn("no intact full backup precedes", self.refusal(*replay, "2001-01-01T00:00:00Z"))
        self.ctl(*replay, until.isoformat())
        self.restore("earlier")
        self.start_nodes(1)
        self.start_gateway()
        self.spawn("relay", "relay")
        self.assertEqual([self.scan(show, kept), self.scan(show, lost)], ["valid", "notFound"])
        wait_for("the erasure", lambda: "ann@" not in str(self.call(order, self.staff)))
        restored = wait_for("the event", lambda: [it for it in events if it["type"] == "showtimes.restored"])
        self.assertLess(datetime.fromisoformat(restored[0]["data"]["completeUntil"]), until)

    def test_sales_do_not_wait_for_a_stalled_shipper(self):
        self.found(1)
        self.start_gateway()
        shipper = self.start_shipper("backups/", "--keep", 1)
        self.wait_for_watermark(0)
        shipper.popen.send_signal(signal.SIGSTOP)
        self.grow_log(34)
        wait_for("the lapse", lambda: self.metric("archive_lapses_total") and self.metric("log_segments") <= 32)
        expired = next(self.directory.glob("backups/*.log")) / "2020010100"
        expired.mkdir()
        (expired / "20200101T000000.000Z-00000000.log.age").touch()
        shipper.popen.send_signal(signal.SIGCONT)
        self.wait_for_watermark(time.time())
        self.assertIn("archive_gap", shipper.output())
        self.assertFalse(expired.exists())
        self.ctl("replay", "--from", "backups/", "--out", "latest")

    def test_new_key_replays_alone_and_a_damaged_end_is_refused(self):
        self.found(1)
        other = "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p"
        for key in other, PUBLIC:
            shipper = self.spawn(key, "ctl", "backup", "--follow", "--out", "backups/", "--encrypt-to", key)
            count = 1 + (key == PUBLIC)
            wait_for("a full backup", lambda: len(list(self.directory.glob("backups/*.erasures.age"))) == count)
            self.ctl("token", "--organisation", key, "--create")
            shipper.stop()
        self.ctl("replay", "--from", "backups/", "--out", "latest")
        last = max(self.directory.glob("backups/*.log/*/*.age"))
        last.write_bytes(last.read_bytes()[:-5])
        self.assertIn("end of the log is damaged", self.refusal("replay", "--from", "backups/", "--out", "short"))
        words = ["--cluster", "second", "--id", 1, "--data", "second", "--peers", f"1={self.nodes[1]}"]
        self.assertIn("ctl replay", self.refusal("restore", "--from", "backups/", *words))

    def test_full_backup_is_refused_while_a_later_log_lies_beside_it(self):
        self.found(1)
        shipper = self.start_shipper("backups/")
        self.wait_for_watermark(0)
        self.ctl("token")
        self.wait_for_watermark(time.time())
        shipper.stop()
        (older,) = self.directory.glob("backups/*.backup.age")
        self.ctl("backup", "--out", "backups/", "--encrypt-to", PUBLIC)
        newer = max(self.directory.glob("backups/*.backup.age"))
        restore = ["restore", "--cluster", "second", "--id", 1, "--peers", f"1={self.nodes[1]}", "--data"]
        self.assertIn("would lose its orders", self.refusal(*restore, "older", "--from", older))
        self.assertFalse((self.directory / "older").exists())
        self.ctl(*restore, "older", "--from", older, "--discard-later-orders")
        self.ctl(*restore, "newer", "--from", newer)

    def test_node_that_was_restored_differently_is_refused(self):
        self.found()
        self.ctl("backup", "--out", "monday")
        self.restore("monday", "--no-pause-sales")
        data, peers = self.directory / self.cluster / "2", ",".join(f"{it}={at}" for it, at in self.nodes.items())
        shutil.rmtree(data)
        self.ctl("restore", "--from", "monday", "--cluster", self.cluster, "--id", 2, "--data", data, "--peers", peers)
        self.start_nodes(1, 2, 3)
        wait_for("the reason", lambda: "restored from different backups" in self.running["node-2"].output())
        self.refusal("status", "--wait", 3)
        self.refusal("ok-to-stop", "node-1")

    def test_stored_archive_still_replays(self):
        for archive in (ROOT / "tests/deploy/archive").iterdir():
            verified = run(vestibule(), "ctl", "verify-backup", f"{archive}/", "--replay", "--json")
            self.assertTrue(json.loads(verified.stdout)["digestsCompared"])

    def test_cluster_survives_a_change_of_all_addresses(self):
        self.found()
        self.kill()
        self.nodes = addresses(3)
        self.start_nodes(1, 2, 3)
        # The table has the registered addresses, and a node can register only once the groups have leaders again.
        wait_for("the new addresses", lambda: set(self.nodes.values()) <= set(self.ctl("status", "--wait").stdout.split()))

    def test_hung_disk_of_an_idle_cluster_is_not_healthy(self):
        volume, image = self.directory / "first/1", self.directory / "disk"
        volume.mkdir(parents=True)
        run("mkfs.ext4", "-q", image, "400M")
        run("mount", "-o", "loop", image, volume)
        self.addCleanup(run, "umount", "--lazy", volume)
        self.found()
        self.ctl("ok-to-stop", "node-2", "--wait", 60)
        run("fsfreeze", "--freeze", volume)
        self.addCleanup(run, "fsfreeze", "--unfreeze", volume)

        self.assertRegex(self.refusal("ok-to-stop", "node-2"), r"the disk of node \d")
        wait_for("readiness", lambda: "disk of this node hangs" in http_get(f"http://{self.metrics[1]}/health/ready")[1])
        self.assertIn("hung!", self.refusal("status"))
        self.ctl("ok-to-stop", "node-1", "--wait", 60)
        self.kill("node-2")
        wait_for("the alert's metric", lambda: [self.metric("groups_without_quorum", it) for it in (1, 3)] == [3, 3])
        self.assertEqual(http_get(f"http://{self.metrics[3]}/health/ready")[0], 503)
