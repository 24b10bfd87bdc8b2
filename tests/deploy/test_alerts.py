"""The alerts and the dashboard, checked with promtool and with a Prometheus that scrapes a real cluster."""

import json
import re
import signal
import unittest
import urllib.parse
import urllib.request
import uuid

import yaml
from support import ROOT, ProcessTest, free_port, http_get, run, tool, vestibule, wait_for

ALERTS = ROOT / "deploy/helm/files/alerts.yml"
RULE_TESTS = ROOT / "deploy/monitoring/alerts.test.yml"
DASHBOARD = ROOT / "deploy/helm/files/dashboard.json"
# The disk of the machine that runs the test may really be slow or nearly full.
HOST_ALERTS = {"VestibuleDiskSlow", "VestibuleDiskSpaceLow"}


def rules():
    return [rule for group in yaml.safe_load(ALERTS.read_text())["groups"] for rule in group["rules"]]


def dashboard_queries():
    """Returns the panels' queries, with Grafana's variables filled in."""
    text = DASHBOARD.read_text()
    for variable, value in {"$namespace": ".*", "$__rate_interval": "1m", "$__range": "1h"}.items():
        text = text.replace(variable, value)
    return [target["expr"] for panel in json.loads(text)["panels"] for target in panel.get("targets", [])]


class RuleFileTest(unittest.TestCase):
    def test_promtool_tests_pass(self):
        run(tool("promtool"), "check", "rules", ALERTS)
        run(tool("promtool"), "test", "rules", RULE_TESTS)

    def test_every_alert_is_tested_firing_and_silent(self):
        cases = [case for test in yaml.safe_load(RULE_TESTS.read_text())["tests"] for case in test["alert_rule_test"]]
        tested = {(case["alertname"], bool(case["exp_alerts"])) for case in cases}
        self.assertEqual(tested, {(rule["alert"], fires) for rule in rules() for fires in (True, False)})

    def test_every_alert_links_to_a_section_of_the_manual(self):
        for rule in rules():
            page, anchor = rule["annotations"]["runbook_url"].split("#")
            headings = re.findall(r"^#+ (.*)", (ROOT / page).read_text(), re.MULTILINE)
            anchors = [re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings]
            self.assertIn(anchor, anchors, rule["alert"])


class PrometheusTest(ProcessTest):
    def test_alerts_follow_a_real_cluster(self):
        self.start_cluster()
        self.start_prometheus()
        self.check_sale_is_counted_once()
        self.check_waiting_buyers_and_open_payment()
        self.wait_for_alerts("BackupOverdue")
        shipper = self.start("shipper", vestibule(), "ctl", "backup", "--follow", "--unencrypted", "--out", "backups/", env=self.operator)
        self.wait_for_alerts()
        self.check_queries()
        for address in sum(self.targets.values(), []):
            run(tool("promtool"), "check", "metrics", stdin=http_get(f"http://{address}/metrics?format=prometheus")[1])

        # A node that wakes from a pause must not blame the others.
        self.nodes[0].popen.send_signal(signal.SIGSTOP)
        self.wait_for_alerts("ProcessDown", "GroupsUnderReplicated")
        self.nodes[0].popen.send_signal(signal.SIGCONT)
        self.wait_for_alerts()
        self.assertNotIn("quorum_lost", self.nodes[0].output())

        self.assertEqual(self.relay.stop(), 0)
        self.wait_for_alerts("ProcessDown", "NoRelay")
        self.nodes[1].kill()
        self.nodes[2].kill()
        self.wait_for_alerts("ProcessDown", "NoRelay", "QuorumLost", "ArchiveBehind")
        self.assertIn("no majority", shipper.output())
        self.wait_for_equal(lambda: self.value('count(ALERTS{alertname="VestibuleProcessDown"})'), 3)
        self.wait_for_sums({"groups_without_quorum": 3, "peer_up": 0, "group_buyers_waiting": 2})

    def start_cluster(self):
        addresses = [f"127.0.0.1:{free_port()}" for _ in range(3)]
        self.targets = {"node": [], "gateway": [], "relay": []}
        http = f"127.0.0.1:{free_port()}"
        self.url = f"http://{http}"
        run(vestibule(), "ctl", "certs", self.directory, "--node=1", "--node=2", "--node=3", "--gateway", "--operator")

        def settings(certificate):
            return {
                "VESTIBULE_NODES": ",".join(addresses),
                "VESTIBULE_PUBLIC_URL": self.url,
                "VESTIBULE_TLS_CA": self.directory / "ca.pem",
                "VESTIBULE_TLS_CERT": self.directory / f"{certificate}.pem",
                "VESTIBULE_TLS_KEY": self.directory / f"{certificate}.key",
            }

        def start(name, certificate, role, *options):
            self.targets[role].append(metrics := f"127.0.0.1:{free_port()}")
            return self.start(name, vestibule(), role, "--metrics", metrics, *options, env=settings(certificate))

        peers = ",".join(f"{number}={address}" for number, address in enumerate(addresses, 1))
        self.nodes = []
        for number, address in enumerate(addresses, 1):
            options = ["--id", number, "--listen", address, "--peers", peers, "--groups", 2, "--data", f"data-{number}"]
            self.nodes.append(start(f"node-{number}", f"node-{number}", "node", *options))
        start("gateway", "gateway", "gateway", "--http", http, "--sandbox-payments")
        self.relay = start("relay", "gateway", "relay")
        self.operator = settings("operator")
        for address in [*self.targets["node"], *self.targets["relay"], http]:
            wait_for(f"{address} to be ready", lambda: http_get(f"http://{address}/health/ready")[0] == 200)
        self.ctl("status", "--wait")

    def start_prometheus(self):
        shortened = [rule | {"for": "1s"} for rule in rules()]
        (self.directory / "alerts.yml").write_text(yaml.safe_dump({"groups": [{"name": "all", "rules": shortened}]}))
        config = {
            "global": {"scrape_interval": "1s", "evaluation_interval": "500ms"},
            "rule_files": ["alerts.yml"],
            "scrape_configs": [
                {"job_name": f"vestibule-{role}", "static_configs": [{"targets": targets}]}
                for role, targets in self.targets.items()
            ],
        }
        (self.directory / "prometheus.yml").write_text(yaml.safe_dump(config))
        address = f"127.0.0.1:{free_port()}"
        self.prometheus = f"http://{address}"
        options = ["--config.file=prometheus.yml", "--storage.tsdb.path=tsdb", f"--web.listen-address={address}"]
        self.start("prometheus", tool("prometheus"), *options)
        wait_for("Prometheus to be ready", lambda: http_get(f"{self.prometheus}/-/ready")[0] == 200)

    def check_sale_is_counted_once(self):
        options = ["--showtime", self.sell(), "--buyers=20", "--decline=50%", "--abandon=0%", "--gone=0%", "--leave=0%"]
        report = json.loads(run(vestibule(), "rush", "--url", self.url, "--json", "--seed=1", *options).stdout)
        canceled, retried = report["outcomes"]["canceled"], report["outcomes"]["boughtAfterDecline"]
        self.wait_for_sums({
            "queue_joins_total": 20,
            "queue_admissions_total": 20,
            'orders_total{status="placed"}': report["ordersPaid"] + canceled,
            'orders_total{status="completed"}': report["ordersPaid"],
            'orders_total{status="canceled"}': canceled,
            'payments_total{outcome="succeeded"}': report["ordersPaid"],
            'payments_total{outcome="failed"}': canceled + retried,
            "oldest_open_payment_seconds": 0,
        })

    def check_waiting_buyers_and_open_payment(self):
        showtime = f"/showtimes/{self.sell('--max-active=1')}"
        buyers = [self.post("/auth/guest")["accessToken"] for _ in range(3)]
        tickets = [self.post(f"{showtime}/queue/entries", buyer)["ticketId"] for buyer in buyers]
        self.wait_for_sums({"buyers_waiting": 2, "buyers_admitted": 1})

        admission = self.post(f"{showtime}/queue/entries/{tickets[0]}/claim", buyers[0])["admissionToken"]
        hold = self.post(f"{showtime}/holds", admission, {"best": {"quantity": 1}})["holdId"]
        order = self.post("/orders", buyers[0], {"holdId": hold, "email": "ann@example.org"})["orderId"]
        self.post(f"/orders/{order}/payments", buyers[0], {"method": {"type": "card"}})
        wait_for("the payment to age", lambda: 0 < self.value("sum(vestibule_node_oldest_open_payment_seconds)") < 60)

    def check_queries(self):
        """Every query gives numbers, and every metric that it names has samples."""
        queries = dashboard_queries() + [rule["expr"] for rule in rules()]
        for query in queries:
            wait_for(f"a number from {query}", lambda: all(it["value"][1] != "NaN" for it in self.query(query)), timeout=10)
        names = set(re.findall(r"\b(?:vestibule|process)_\w+", " ".join(queries)))
        self.assertGreater(len(names), 40)
        self.assertEqual({name for name in names if not self.query(name)}, set())
        for name in ["vestibule_build_info", "process_cpu_seconds_total", "process_open_fds"]:
            self.assertEqual(self.value(f"count({name} > 0)"), 5, name)
        self.assertEqual(self.value("count(time() - process_start_time_seconds < 600 > 0)"), 5)

    def ctl(self, *words):
        return run(vestibule(), "ctl", *words, env=self.operator).stdout

    def sell(self, *options):
        token = self.ctl("token").strip()
        return json.loads(self.ctl("sell", "--url", self.url, "--token", token, "--json", *options))["showtimeId"]

    def post(self, path, token=None, body=None):
        headers = {"Content-Type": "application/json", "Idempotency-Key": uuid.uuid4().hex}
        headers |= {"Authorization": f"Bearer {token}"} if token else {}
        request = urllib.request.Request(f"{self.url}/api/v1{path}", json.dumps(body or {}).encode(), headers)
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=30) as response:
            return json.load(response)

    def query(self, query):
        status, body = http_get(f"{self.prometheus}/api/v1/query?{urllib.parse.urlencode({'query': query})}")
        self.assertEqual(status, 200, f"{query}: {body}")
        return json.loads(body)["data"]["result"]

    def value(self, query):
        return next((float(sample["value"][1]) for sample in self.query(query)), None)

    def wait_for_sums(self, expected):
        self.wait_for_equal(lambda: {name: self.value(f"sum(vestibule_node_{name})") for name in expected}, expected)

    def wait_for_alerts(self, *names):
        """Waits until exactly these alerts fire, and no other is pending."""

        def active():
            alerts = [sample["metric"] for sample in self.query("ALERTS")]
            return {(it["alertname"], it["alertstate"]) for it in alerts if it["alertname"] not in HOST_ALERTS}

        self.wait_for_equal(active, {(f"Vestibule{name}", "firing") for name in names})

    def wait_for_equal(self, measure, expected):
        try:
            wait_for(expected, lambda: measure() == expected)
        except AssertionError:
            self.assertEqual(measure(), expected)
