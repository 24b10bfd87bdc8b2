"""Checks that the Compose profile `monitoring` fits the other services. tests/program/compose.rs checks those."""

import shutil
import tempfile
import unittest
from pathlib import Path
from urllib.parse import urlsplit

import yaml

from support import ROOT, run, tool


def load(path):
    return yaml.safe_load((ROOT / path).read_text())


SERVICES = load("docker-compose.yml")["services"]
MONITORING = {name: service for name, service in SERVICES.items() if service.get("profiles") == ["monitoring"]}
DAEMONS = {name: service for name, service in SERVICES.items() if service.get("command") in (["node"], ["gateway"], ["relay"])}


class ComposeMonitoringTest(unittest.TestCase):
    def assert_connected(self, one, other):
        self.assertTrue(set(SERVICES[one]["networks"]) & set(SERVICES[other]["networks"]), f"{one} cannot reach {other}")

    def test_mounted_files_exist_and_ports_are_on_loopback(self):
        self.assertEqual(set(MONITORING), {"prometheus", "grafana", "jaeger"})
        for service in MONITORING.values():
            for port in service["ports"]:
                self.assertRegex(port, r"^127\.0\.0\.1:")
            for source in [volume.split(":")[0] for volume in service.get("volumes", [])]:
                self.assertTrue((ROOT / source).is_file() or source in load("docker-compose.yml")["volumes"], source)

    def test_prometheus_accepts_its_files(self):
        with tempfile.TemporaryDirectory() as directory:
            for source, target, *_ in [volume.split(":") for volume in SERVICES["prometheus"]["volumes"]]:
                if target.startswith("/etc/prometheus/"):
                    shutil.copy(ROOT / source, Path(directory, Path(target).name))
            self.assertIn("rules found", run(tool("promtool"), "check", "config", Path(directory, "prometheus.yml")).stdout)

    def test_prometheus_scrapes_every_process(self):
        scraped = set()
        for job in load("deploy/monitoring/prometheus.yml")["scrape_configs"]:
            scraped |= {(job["job_name"], target) for group in job["static_configs"] for target in group["targets"]}
            for lookup in job.get("dns_sd_configs", []):
                scraped |= {(job["job_name"], f"{name}:{lookup['port']}") for name in lookup["names"]}
        served = set()
        for name, service in DAEMONS.items():
            (kind,), variables = service["command"], service["environment"]
            host, port = variables["VESTIBULE_GATEWAY_METRICS" if kind == "gateway" else "VESTIBULE_METRICS"].split(":")
            self.assertEqual((host, variables["VESTIBULE_INSECURE_METRICS"]), ("0.0.0.0", "true"), name)
            self.assert_connected("prometheus", name)
            served.add((f"vestibule-{kind}", f"{name}:{port}"))
        self.assertEqual(scraped, served)

    def test_grafana_reaches_its_data_sources(self):
        for source in load("deploy/monitoring/grafana-datasources.yml")["datasources"]:
            url = urlsplit(source["url"])
            self.assert_connected("grafana", url.hostname)
            self.assertEqual(SERVICES[url.hostname]["ports"][0].split(":")[-1], str(url.port))

    def test_tracing_is_off_until_the_environment_file_is_used(self):
        lines = (ROOT / "deploy/monitoring/compose.env").read_text().splitlines()
        variables = dict(line.split("=") for line in lines if not line.startswith("#"))
        self.assertEqual(variables.pop("COMPOSE_PROFILES"), "monitoring")
        for name, service in DAEMONS.items():
            self.assertEqual({key for key, value in service["environment"].items() if value is None}, set(variables), name)
            self.assert_connected(name, urlsplit(variables["VESTIBULE_OTLP_ENDPOINT"]).hostname)
