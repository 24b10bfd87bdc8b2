"""`ctl status` calls continuous backup healthy only if it can be restored."""

import json
import shutil
import time

from local_cluster import ClusterTest
from support import wait_for


class BackupHealth(ClusterTest):
    def is_healthy(self):
        status = self.ctl("status", "--json", check=False)
        return status.returncode == 0 and json.loads(status.stdout)["archiveExpected"]

    def start_healthy(self, *options):
        self.found(1)
        self.start_gateway()
        self.start_shipper("backups/", *options)
        wait_for("a healthy backup", self.is_healthy)

    def full_backups(self):
        return sorted(self.directory.glob("backups/*.backup.age"))

    def restore_latest(self):
        self.wait_for_watermark(time.time() + 2)
        self.kill()
        self.ctl("replay", "--from", "backups/", "--out", "latest")
        self.restore("latest")
        self.start_nodes(1)
        self.start_gateway()

    def test_dead_shipper_fails_status_but_not_a_restart_or_a_restore(self):
        self.start_healthy()
        self.kill()
        self.start_nodes(1)
        self.assertIn("continuous backup is not running", self.ctl("status", "--wait").stdout)
        self.assertIn("! continuous backup is not running", self.refusal("status"))

        self.ctl("replay", "--from", "backups/", "--out", "latest")
        self.ctl("backup", "--out", "monday")
        self.restore("monday")
        self.start_nodes(1)
        self.assertIn("continuous backup is not running", self.ctl("status", "--wait").stdout)
        self.refusal("status")
        self.ctl("disable-backup-check")
        self.assertNotIn("continuous backup", self.ctl("status").stdout)

    def test_damage_that_keeps_the_size_is_found_at_startup(self):
        self.start_healthy()
        show = self.sell()
        code = self.buy(show)[1]
        self.wait_for_watermark(time.time() + 2)
        self.kill("shipper")
        largest = max(self.directory.glob("backups/*.log/*/*.age"), key=lambda it: it.stat().st_size)
        for copy in largest.parent.glob(largest.name.split("-")[0] + "*"):
            copy.write_bytes(copy.read_bytes()[:-8] + bytes(8))

        shipper = self.start_shipper("backups/")
        wait_for("a second full backup", lambda: len(self.full_backups()) == 2)
        self.assertIn("archive_backup_lost", shipper.output())
        self.restore_latest()
        self.assertEqual(self.scan(show, code), "valid")

    def test_lost_log_is_replaced_while_the_shipper_runs(self):
        self.start_healthy("--full-every-minutes", 5)
        show = self.sell()
        code = self.buy(show)[1]
        self.wait_for_watermark(time.time() + 2)
        for lost in self.directory.glob("backups/*.log/*/*.age"):
            lost.unlink()

        wait_for("a second full backup", lambda: len(self.full_backups()) == 2)
        self.restore_latest()
        self.assertEqual(self.scan(show, code), "valid")

    def test_backup_follows_the_new_history_after_a_rollback(self):
        self.start_healthy()
        show = self.sell()
        self.kill("node-1")
        shutil.copytree(self.directory / "first", self.directory / "snapshot")
        self.start_nodes(1)
        abandoned = self.buy(show, "abandoned@example.org")[0]
        self.wait_for_watermark(time.time() + 2)

        self.kill("gateway", "node-1")
        shutil.rmtree(self.directory / "first")
        (self.directory / "snapshot").rename(self.directory / "first")
        self.start_nodes(1)
        self.start_gateway()
        kept = self.buy(show, "kept@example.org")[0]
        self.wait_for_watermark(time.time() + 2)
        self.ctl("verify-backup", "backups/", "--replay")
        self.restore_latest()
        self.assertIn("kept@", str(self.call(kept, self.staff)))
        self.assertNotIn("abandoned@", str(self.call(abandoned, self.staff)))

    def test_damaged_encryption_header_is_damage(self):
        self.start_healthy()
        self.sell()
        self.wait_for_watermark(time.time() + 2)
        self.kill("shipper")
        last = max(self.directory.glob("backups/*.log/*/*.age"))
        content = bytearray(last.read_bytes())
        at = content.index(b"-> X25519 ") + 15
        content[at] = ord("B") if content[at] == ord("A") else ord("A")
        last.write_bytes(content)

        replay = ["replay", "--from", "backups/", "--out", "latest"]
        self.assertIn("end of the log is damaged", self.refusal(*replay))
        self.ctl(*replay, "--allow-incomplete")
