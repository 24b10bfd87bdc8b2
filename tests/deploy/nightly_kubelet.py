"""Breaks and repairs a release under a real kubelet. The machine needs what kubelet_lab.sh lists."""

import json
import re
import sys
import time

import yaml
from control_plane import CHART
from support import ROOT, ProcessTest, released, run, tool, upgrade_with_a_stop, vestibule, wait_for

LAB = ROOT / "tests/deploy/kubelet_lab.sh"
NODES = [f"vestibule-node-{ordinal}" for ordinal in range(3)]
WAIT = ("--wait", "--timeout", "240s")
VALUES = {
    "image": {"repository": "localhost/vestibule", "tag": "lab"},
    "cluster": {"groups": 2, "holdVersion": True},
    "backup": {"enabled": True, "existingClaim": "backups", "out": "/backups/", "schedule": "0 0 29 2 *"},
}


class RealKubelet(ProcessTest):
    def setUp(self):
        self.addCleanup(self.lab, "down")
        self.lab("up")
        self.values = yaml.safe_load((CHART / "values-demo.yaml").read_text()) | VALUES

    def test_older_release_is_upgraded_with_a_stop(self):
        self.install_released("bab4449")
        values = self.directory / "values.yaml"
        values.write_text(json.dumps(self.values))
        commands = upgrade_with_a_stop("Helm 4").replace("values.yaml", str(values)).replace("deploy/helm", str(CHART))
        self.lab("run", "bash", "-ec", commands)
        self.assert_sells()
        self.admin("ctl", "finalize-upgrade")
        self.upgrade("", *WAIT)
        self.assert_sells()

    def test_release_survives_a_bad_day(self):
        for step in [
            self.first_sync_has_nothing_to_drain,
            self.upgrade_from_the_released_chart,
            self.wrong_image_is_refused,
            self.later_sync_drains_although_init_is_set,
            self.low_memory_stops_the_rollout,
            self.only_gateways_change_while_a_node_is_down,
            self.outage_shows_our_page_and_is_repaired,
            self.restore_with_terraform,
        ]:
            print(time.strftime("%T"), step.__name__, file=sys.stderr)
            try:
                step()
            except Exception:
                print(self.kubectl("get", "pods,jobs"), file=sys.stderr)
                raise

    def first_sync_has_nothing_to_drain(self):
        self.assertEqual(self.hooks_without_lookup("cluster.init=true", "pre-upgrade"), {"drain": True})

    def install_released(self, commit):
        old = released(commit, self.directory)
        self.lab("image", "vestibule:old", old / "vestibule")
        self.helm("install", "vestibule", old / "deploy/helm", "-f", "-", "--set", "image.tag=old", *WAIT)
        self.showtime = self.sell()

    def upgrade_from_the_released_chart(self):
        self.install_released("3fdb85d")
        self.helm("upgrade", "vestibule", CHART, "--reuse-values", "--set", "image.tag=lab", *WAIT)
        self.assert_sells()

    def wrong_image_is_refused(self):
        before = self.pods()
        self.assertIn("rollout-check", self.refusal("image.tag=typo,jobs.checkTimeoutSeconds=15"))
        # Even if the check is skipped, the nodes keep running, and `ctl` stays available.
        self.upgrade("image.tag=typo,repair=true")
        self.assert_sells()
        self.upgrade("", *WAIT)
        self.kubectl("delete", "secret", "vestibule-operator-tls")
        self.upgrade("")
        self.assertEqual(self.pods(), before)

    def later_sync_drains_although_init_is_set(self):
        # As if the previous sync had four nodes.
        self.kubectl("patch", "configmap", "vestibule-applied", "-p", json.dumps({"data": {"nodes-3": None}}))
        self.assertEqual(self.hooks_without_lookup("cluster.init=true", "pre-upgrade"), {"drain": True})
        self.assertNotIn("nothing was done", self.kubectl("logs", "job/vestibule-drain"))
        self.kubectl("patch", "configmap", "vestibule-applied", "-p", json.dumps({"data": {"nodes-3": "true"}}))

    def low_memory_stops_the_rollout(self):
        before = self.pods()
        self.upgrade("", "--set-string", "nodes.env[0].name=VESTIBULE_MEMORY_MIB,nodes.env[0].value=2")

        def readiness():
            address = self.kubectl("get", "pod", NODES[2], "--ignore-not-found", "-o", "jsonpath={.status.podIP}")
            return self.request(f"http://{address}:9100/health/caught-up")[1] if address else ""

        self.poll("the reason", lambda: "of 2 MiB of memory" in readiness())
        self.assertEqual(self.ready(), NODES[:2])
        self.helm("rollback", "vestibule", *WAIT)
        self.assertEqual([self.pods()[it] for it in NODES[:2]], [before[it] for it in NODES[:2]])

    def only_gateways_change_while_a_node_is_down(self):
        self.kubectl("set", "image", f"pod/{NODES[0]}", "vestibule=localhost/vestibule:missing")
        self.poll("the node to stop", lambda: self.ready() == NODES[1:])
        before = self.pods()
        self.assertIn("vestibule-node-0 is down", self.refusal("nodes.podAnnotations.restart=now"))
        self.upgrade("gateways.podAnnotations.restart=now")
        self.kubectl("rollout", "status", "deployment/vestibule-gateway", "--timeout", "120s")
        self.assertEqual(self.hooks_without_lookup("gateways.replicas=2"), {"rollout-check": True, "drain": True, "rebalance": True})
        self.assertFalse(self.hooks_without_lookup("nodes.podAnnotations.restart=now")["rollout-check"])
        self.assertEqual(self.pods(), before)
        self.kubectl("delete", "pod", NODES[0])
        self.assert_sells()

    def outage_shows_our_page_and_is_repaired(self):
        url, token = self.shop(), self.admin("ctl", "token")
        room = {"name": "Shop", "returnUrls": ["https://shop.example/"], "failOpen": True}
        room["admission"] = {"ratePerMinute": 600, "maxActive": 100}
        headers = ("-H", f"Authorization: Bearer {token}", "-H", "Idempotency-Key: room")
        room = json.loads(self.request(f"{url}/api/v1/rooms", *headers, "--json", json.dumps(room))[1])["roomId"]
        forwarded = {"Proto": "https", "Host": "shop.example", "Uri": "/", "Method": "GET"}
        guard = [f"{url}/guard/{room}", *(f"-HX-Forwarded-{name}: {value}" for name, value in forwarded.items()), "-HAccept: text/html"]
        self.poll("the guard to redirect", lambda: self.request(*guard)[0] // 100 == 3)

        same_gateways = "gateways.podAnnotations.restart=now"
        self.upgrade(f"{same_gateways},repair=true,nodes.resources.limits.memory=6Mi,nodes.resources.requests.memory=6Mi")
        self.replace_node_pods()
        self.poll("the outage", lambda: self.request(f"{url}/health/serving")[0] == 503)
        # This takes longer than a probe needs to take a gateway out of its Service.
        self.assertIn("rollout-check", self.refusal(same_gateways))
        self.assertEqual(self.hooks_without_lookup("repair=true"), {"drain": True})
        self.poll("failOpen", lambda: self.request(*guard)[0] == 200)
        self.assertEqual(self.request(f"{url}/health/accepting")[0], 200)
        status, page = self.request(f"{url}/?q=outage", "-HAccept: text/html")
        self.assertEqual((status, "<html" in page), (503, True))

        self.upgrade(f"{same_gateways},repair=true")
        self.replace_node_pods()
        self.assert_sells()
        self.upgrade(same_gateways, *WAIT)

    def restore_with_terraform(self):
        spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "backups"}, "spec": spec}
        self.kubectl("create", "-f", "-", stdin=json.dumps(claim))
        self.kubectl("create", "job", "backup", "--from", "cronjob/vestibule-backup")
        self.kubectl("wait", "--for=condition=Complete", "job/backup", "--timeout", "120s")
        backup = re.search(r"/backups/\S+\.backup", self.kubectl("logs", "job/backup"))[0]
        self.helm("uninstall", "vestibule")
        self.kubectl("delete", "pvc", "--selector", "app.kubernetes.io/instance=vestibule")

        run("cp", "-r", ROOT / "deploy", self.directory)
        tofu = ("run", "tofu", f"-chdir={self.directory}/deploy/terraform")
        self.lab(*tofu, "init", f"-plugin-dir={(ROOT / tool('tofu')).resolve().parents[1]}/plugins")
        for source in [backup, ""]:
            values = self.values | {"cluster": {"name": "second"}, "restore": {"from": source}}
            variables = {"namespace": "default", "image_repository": "localhost/vestibule", "image_tag": "lab", "timeout_seconds": 240}
            (self.directory / "deploy/terraform/terraform.tfvars.json").write_text(json.dumps(variables | {"values": values}))
            self.lab(*tofu, "apply", "-auto-approve", "-no-color")
        self.assertIn("paused since the restore: sales", self.admin("ctl", "status", "--wait", 120))
        self.admin("ctl", "resume", "sales")
        self.assert_sells()

    def hooks_without_lookup(self, settings, event="upgrade"):
        """Runs the Jobs that Argo CD would run around a sync, and returns whether each has succeeded."""
        rendered = self.helm("template", "vestibule", CHART, "-f", "-", "--set", f"cluster.init=false,{settings}").stdout
        jobs = [it for it in yaml.safe_load_all(rendered) if it and it["kind"] == "Job"]
        jobs = [it for it in jobs if event in it["metadata"].get("annotations", {}).get("helm.sh/hook", "")]
        for job in jobs:
            self.kubectl("replace", "--force", "-f", "-", stdin=json.dumps(job))

        def succeeds(name):
            return "Success" in self.poll(name, lambda: self.kubectl("get", "job", name, "-o", "jsonpath={.status.conditions[*].type}"))

        return {it["metadata"]["name"].removeprefix("vestibule-"): succeeds(it["metadata"]["name"]) for it in jobs}

    def lab(self, *words, **options):
        return run(LAB, *words, env={"W": self.directory, "VESTIBULE_BIN": vestibule()}, timeout=600, **options)

    def kubectl(self, *words, **options):
        return self.lab("run", "kubectl", *words, **options).stdout.strip()

    def helm(self, *words, **options):
        return self.lab("run", "helm", *words, stdin=json.dumps(self.values), **options)

    def upgrade(self, settings, *words, **options):
        return self.helm("upgrade", "vestibule", CHART, "-f", "-", "--set", settings, *words, **options)

    def refusal(self, settings):
        done = self.upgrade(settings, check=False)
        self.assertNotEqual(done.returncode, 0, settings)
        return done.stdout + done.stderr

    def poll(self, what, condition):
        return wait_for(what, condition, 180, interval=1)

    def replace_node_pods(self):
        """kubectl's own wait can hang if a pod comes back under the same name (kubernetes/kubernetes#135562)."""
        before = set(self.pods().values())
        self.kubectl("delete", "pod", "--wait=false", *NODES)
        self.poll("new pods", lambda: len(set(self.pods().values()) - before) == len(NODES))

    def node_pods(self):
        return json.loads(self.kubectl("get", "pods", "--selector", "app.kubernetes.io/component=node", "-o", "json"))["items"]

    def pods(self):
        return {it["metadata"]["name"]: it["metadata"]["uid"] for it in self.node_pods()}

    def ready(self):
        return [it["metadata"]["name"] for it in self.node_pods() if it["status"].get("containerStatuses", [{}])[0].get("ready")]

    def shop(self):
        return "http://" + self.kubectl("get", "service", "vestibule-gateway", "-o", "jsonpath={.spec.clusterIP}")

    def request(self, *words):
        text = self.lab("run", "curl", "--silent", "--noproxy", "*", "--max-time", 30, "-w", "%{http_code}", *words, check=False).stdout
        return int(text[-3:]), text[:-3]

    def admin(self, *words):
        return self.kubectl("exec", "deployment/vestibule-admin", "--", "vestibule", *words)

    def sell(self):
        words = ("--url", self.shop(), "--token", self.admin("ctl", "token"), "--method", "passthrough", "--json")
        return json.loads(self.admin("ctl", "sell", *words))["showtimeId"]

    def assert_sells(self):
        self.poll("three ready nodes", lambda: self.ready() == NODES)
        self.admin("ctl", "status", "--wait", 120)
        self.poll("the gateway", lambda: self.request(f"{self.shop()}/health/ready")[0] == 200)
        crowd = "--buyers 2 --abandon 0% --decline 0% --gone 0% --leave 0% --json".split()
        self.assertEqual(json.loads(self.admin("rush", "--url", self.shop(), "--showtime", self.showtime, *crowd))["ordersPaid"], 2)
