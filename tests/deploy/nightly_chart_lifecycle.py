"""The life of a release: real Helm and controllers, with the rendered pods as local processes."""

import base64
import json
import re
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

from control_plane import CHART, ControlPlane
from kubelet import Kubelet
from support import ProcessTest, http_get, run, tool, vestibule, wait_for

WAIT = ("--wait", "--timeout", "180s")
NODES = [f"vestibule-node-{ordinal}" for ordinal in range(5)]


class ChartLifecycle(ProcessTest):
    def test_release_sells_while_it_scales_loses_a_volume_and_restarts(self):
        plane = ControlPlane(self)
        plane.start_controllers()
        self.namespace = plane.create_namespace("tickets")
        # The last node gets no zone label, as before Kubernetes 1.35.
        self.kubelet = Kubelet(self, self.namespace, zones=dict(zip(NODES, "abca")))

        self.install()
        self.token = self.ctl("token").strip()
        showtime = self.rush()
        sold = self.report(showtime)
        certificates = self.certificates()

        with self.selling():
            self.upgrade("--set", "nodes.replicas=5")
            self.assert_nodes(5)
            self.assertEqual(self.kubelet.stops, [], "scaling up restarts nothing")
            self.assertEqual(self.zones(), ["", "a", "a", "b", "c"])
            self.assertEqual(self.namespace.list("jobs"), {}, "the init job must never run again")

            self.roll_back_and_scale_up_again()

            self.upgrade("--set", "nodes.replicas=3")
            self.assert_nodes(3)
            self.assertEqual(self.claims(), NODES[:3])

            self.lose_volume(NODES[1])
            self.restart_nodes()

        self.assertEqual(self.certificates(), certificates)
        self.assertEqual(self.report(showtime), sold)
        crashes = {(name, code) for name, code in self.kubelet.exits if code}
        self.assertLessEqual(crashes, {(NODES[3], 3), (NODES[4], 3), (NODES[1], -9)}, "only removed nodes exit")

        self.renew_node_certificate()
        self.back_up_and_restore()
        self.assertEqual(self.report(showtime), sold)

    def install(self):
        identity = run(tool("age-keygen")).stdout
        self.create_secret("backup-key", "identity", identity)
        self.create_secret("settings", "config.toml", "[gateway]\nsubject_limit = 0\n")
        claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        self.namespace.request("POST", "persistentvolumeclaims", {"metadata": {"name": "backups"}, "spec": claim})
        values = {
            "cluster": {"groups": 4, "holdVersion": True},
            "gateways": {"configSecret": "settings"},
            "backup": {"enabled": True, "existingClaim": "backups", "out": "/backups/"},
        }
        values["backup"]["encryptTo"] = re.findall(r"age1\w+", identity)
        (self.directory / "values.json").write_text(json.dumps(values))
        self.values = ("-f", CHART / "values-demo.yaml", "-f", self.directory / "values.json")
        self.namespace.helm("install", "vestibule", CHART, *self.values, *WAIT)
        self.assert_nodes(3)
        (gateway,) = self.kubelet.ready("gateway")
        self.assertEqual(http_get(gateway.url("http") + "/metrics")[0], 404, "an Ingress would publish the metrics")
        for pod in [gateway, *self.kubelet.ready("node"), *self.kubelet.ready("relay")]:
            self.assertEqual(http_get(pod.url("metrics") + "/metrics")[0], 200, pod.name)

    def lose_volume(self, name):
        ids = self.members()
        (pod,) = [pod for pod in self.kubelet.ready("node") if pod.name == name]
        pod.process.kill()
        self.namespace.request("DELETE", f"persistentvolumeclaims/data-{name}")
        self.namespace.request("DELETE", f"pods/{name}")
        wait_for("the node's new id", lambda: self.members().get(name, 0) > ids[name], 120)
        self.assert_nodes(3)

    def restart_nodes(self):
        wait_for("three ready nodes", lambda: len(self.kubelet.ready("node")) == 3)
        ids, before = self.members(), len(self.kubelet.stops)
        self.upgrade("--set-string", "nodes.podAnnotations.restart=1")
        self.assertEqual(self.kubelet.stops[before:], [(name, 0) for name in reversed(NODES[:3])])
        self.assert_nodes(3)
        self.assertEqual(self.members(), ids)

    def roll_back_and_scale_up_again(self):
        self.namespace.helm("rollback", "vestibule", *WAIT)
        self.assert_nodes(3)
        self.assertEqual(self.claims(), NODES, "a rollback cannot know which claims to delete")
        self.upgrade("--set", "nodes.replicas=5")
        self.assert_nodes(5)

    def renew_node_certificate(self):
        self.namespace.request("DELETE", "secrets/vestibule-node-tls")
        self.upgrade()
        self.kubelet.refresh_secrets("node")
        for pod in self.kubelet.ready("node"):
            wait_for(f"{pod.name} to reload", lambda: "renewed certificates are used" in pod.process.output())

    def back_up_and_restore(self):
        self.namespace.kubectl("create", "job", "backup", "--from", "cronjob/vestibule-backup")
        self.wait_for_jobs(1)
        self.namespace.request("DELETE", "jobs/backup", {"propagationPolicy": "Background"})
        self.namespace.helm("uninstall", "vestibule")
        wait_for("the pods to stop", lambda: not self.namespace.list("pods"))
        self.assertEqual(self.claims(), NODES[:3], "uninstalling keeps the data")
        self.namespace.kubectl("delete", "pvc", "--selector", "app.kubernetes.io/instance=vestibule")

        (backup,) = self.directory.glob("volumes/*/backups/*.backup.age")
        restore = f"cluster.name=second,restore.from=/backups/{backup.name},restore.identitySecret=backup-key"
        self.namespace.helm("install", "vestibule", CHART, *self.values, "--set", restore)
        self.wait_for_jobs(3)
        self.upgrade("--set", "restore.from=")
        self.assert_nodes(3)
        self.token = self.ctl("token").strip()

    def upgrade(self, *words):
        self.namespace.helm("upgrade", "vestibule", CHART, "--reuse-values", *words, *WAIT)

    def create_secret(self, name, key, text):
        data = {key: base64.b64encode(text.encode()).decode()}
        self.namespace.request("POST", "secrets", {"metadata": {"name": name}, "data": data})

    def wait_for_jobs(self, count):
        def succeeded():
            return sum(job["status"].get("succeeded", 0) for job in self.namespace.list("jobs").values())

        wait_for(f"{count} jobs to succeed", lambda: succeeded() == count, 120)

    def ctl(self, *words, **options):
        (admin,) = wait_for("the admin pod", lambda: self.kubelet.ready("admin"))
        return admin.exec("ctl", *words, timeout=150, **options).stdout

    def status(self):
        return json.loads(self.ctl("status", "--json", check=False))

    def members(self):
        return {node["name"]: node["node"] for node in self.status()["nodes"] if node["state"] == "active"}

    def zones(self):
        return sorted(report["zone"] or "" for report in self.status()["reports"])

    def claims(self):
        names = self.namespace.list("persistentvolumeclaims")
        return sorted(name.removeprefix("data-") for name in names if name.startswith("data-"))

    def certificates(self):
        secrets = self.namespace.list("secrets")
        return {name: secret["data"] for name, secret in secrets.items() if secret["type"] == "kubernetes.io/tls"}

    def assert_nodes(self, count):
        """The cluster is healthy, consists of the first `count` pods, and each of them has replicas."""
        status = json.loads(self.ctl("status", "--json", "--wait", "120"))
        members = {node["node"]: node["name"] for node in status["nodes"] if node["state"] != "removed"}
        self.assertEqual(sorted(members.values()), NODES[:count])
        self.assertEqual({voter for group in status["placements"] for voter in group["voters"]}, set(members))

    def gateway(self):
        return wait_for("a gateway", lambda: self.kubelet.ready("gateway"))[0].url("http")

    def report(self, showtime):
        url = f"{self.gateway()}/api/v1/showtimes/{showtime}/report"
        status, body = http_get(url, {"Authorization": f"Bearer {self.token}"}, timeout=30)
        self.assertEqual(status, 200, body)
        categories = json.loads(body)["categories"]
        self.assertGreater(sum(category["sold"] for category in categories), 0)
        return categories

    def rush(self):
        """Puts a showtime on sale and returns its id. `rush` fails if its consistency checks do."""
        env = {"VESTIBULE_URL": self.gateway(), "VESTIBULE_TOKEN": self.token}
        showtime = json.loads(run(vestibule(), "ctl", "sell", "--json", env=env).stdout)["showtimeId"]
        crowd = ("--buyers", 20, "--concurrency", 4, "--abandon", "0%", "--gone", "0%", "--json")
        run(vestibule(), "rush", "--showtime", showtime, *crowd, env=env, timeout=300)
        return showtime

    @contextmanager
    def selling(self):
        """Runs one rush after another during the block."""
        done = threading.Event()

        def sell():
            while not done.is_set():
                self.rush()

        with ThreadPoolExecutor() as pool:
            sales = pool.submit(sell)
            try:
                yield
            finally:
                done.set()
            sales.result()
