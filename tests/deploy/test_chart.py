"""The chart, the OpenTofu module and the Skaffold file against a real kube-apiserver, which runs no pods."""

import json
import re
import shutil
import tomllib
import unittest
from pathlib import Path

import yaml
from control_plane import CHART, ControlPlane
from support import ROOT, ProcessTest, released, run, tool

# These stand in for the operators' own definitions, and accept any content.
CUSTOM_KINDS = {
    "cert-manager.io/v1": ["Issuer", "Certificate"],
    "monitoring.coreos.com/v1": ["ServiceMonitor", "PrometheusRule"],
    "cloud.google.com/v1": ["BackendConfig"],
    "networking.gke.io/v1": ["ManagedCertificate"],
    "networking.gke.io/v1beta1": ["FrontendConfig"],
}
EVERYTHING = {
    "image": {"repository": "registry.example/vestibule", "tag": "1", "pullSecrets": ["registry"]},
    "bindAddress": "[::]",
    "webhookHosts": ["shop.internal"],
    "tracing": {"endpoint": "http://jaeger:4317", "sampleRatio": 0},
    "nodes": {
        "replicas": 5,
        "spread": "required",
        "env": [{"name": "VESTIBULE_LOG_FORMAT", "value": "text"}],
        "tolerations": [{"key": "dedicated", "operator": "Exists"}],
    },
    "gateways": {"configSecret": "settings", "service": {"type": "LoadBalancer"}},
    "relays": {"configSecret": "settings"},
    "tls": {"mode": "cert-manager"},
    "backup": {"enabled": True, "out": "s3://bucket/tickets/", "envSecret": "s3"},
    "monitoring": {"serviceMonitor": True, "rules": True, "dashboard": True, "labels": {"release": "prometheus"}},
}


def objects(text):
    return [it for it in yaml.safe_load_all(text) if it]


def render(*words, values=None):
    """Renders without a cluster, as Argo CD does."""
    return objects(run(tool("helm"), "template", "vestibule", CHART, "-f", "-", *words, stdin=json.dumps(values or {})).stdout)


def pod_templates(manifests):
    specs = [it["spec"].get("jobTemplate", it)["spec"] for it in manifests if "spec" in it]
    return [spec["template"] for spec in specs if "template" in spec]


def variables(template):
    return {it["name"]: it.get("value") for it in template["spec"]["containers"][0]["env"]}


def hooks(manifests):
    return {event for it in manifests for event in it["metadata"].get("annotations", {}).get("helm.sh/hook", "").split(",")} - {""}


def of_kind(kind, manifests):
    return [it for it in manifests if it["kind"] == kind]


class ChartRendering(unittest.TestCase):
    def test_versions_are_those_of_the_program(self):
        version = tomllib.loads((ROOT / "Cargo.toml").read_text())["workspace"]["package"]["version"]
        chart = yaml.safe_load((CHART / "Chart.yaml").read_text())
        self.assertEqual((chart["version"], chart["appVersion"]), (version, version))

    def test_invalid_values_are_refused_by_name(self):
        for setting, says in [
            ("nodes.replicas=2", "replicas"),
            ("nodes.replica=5", "replica"),
            ("tls.mode=none", "mode"),
            ("publicUrl=tickets.example", "publicUrl"),
            ("ingress.enabled=true,ingress.host=tickets.example", "gateways.trustedProxies"),
            ("ingress.enabled=true,gateways.trustedProxies={none}", "ingress.host"),
            ("backup.enabled=true,backup.out=/tmp/", "backup.out"),
            ("restore.from=s3://bucket/", "from"),
            ("fullnameOverride=" + "a" * 41, "fullnameOverride"),
        ]:
            with self.subTest(setting):
                done = run(tool("helm"), "template", CHART, "--set", setting, check=False)
                self.assertNotEqual(done.returncode, 0)
                self.assertIn(says, done.stderr)

    def test_only_the_demo_has_sandbox_payments(self):
        files = [path.name for path in CHART.glob("values*.yaml") if "SANDBOX" in json.dumps(render("-f", path))]
        self.assertEqual(files, ["values-demo.yaml"])

    def test_restore_pauses_sales_unless_told_otherwise(self):
        for setting, resumes in [("", False), (",restore.pauseSales=false", True)]:
            manifests = render("--set", f"restore.from=s3://b/a.backup{setting}")
            commands = [pod["spec"]["containers"][0].get("args", []) for pod in pod_templates(manifests)]
            self.assertEqual(["--no-pause-sales" in it for it in commands if "restore" in it], [resumes] * 3)

    def test_every_variable_is_one_that_the_program_reads(self):
        known = set(re.findall(r"^\| `(\w+)`", (ROOT / "docs/reference/configuration.md").read_text(), re.MULTILINE))
        manifests = render(values=EVERYTHING) + render("--set", "restore.from=s3://b/a.backup,restore.identitySecret=key")
        arguments = [it for pod in pod_templates(manifests) for it in pod["spec"]["containers"][0].get("args", [])]
        known |= {it.removeprefix("--skip-hook-without=") for it in arguments if it.startswith("--skip-hook-without=")}
        self.assertEqual({name for pod in pod_templates(manifests) for name in variables(pod)} - known, set())

    def test_continuous_backup_replaces_the_schedule(self):
        options = "backup.continuous=true,backup.unencrypted=true,backup.useRole=true,backup.serviceAccountName=writer"
        manifests = render("--set", options, values=EVERYTHING)
        (pod,) = [it for it in pod_templates(manifests) if "--follow" in it["spec"]["containers"][0]["args"]]
        self.assertEqual((pod["spec"]["restartPolicy"], pod["spec"]["serviceAccountName"]), ("Always", "writer"))
        self.assertLessEqual({"VESTIBULE_S3_USE_ROLE", "VESTIBULE_BACKUP_UNENCRYPTED"}, set(variables(pod)))
        self.assertEqual(list(of_kind("CronJob", manifests)), [])
        (rules,) = of_kind("PrometheusRule", manifests)
        self.assertEqual(rules["spec"]["groups"][-1]["rules"][0]["alert"], "VestibuleArchiveMissing")

    def test_network_policy_lets_every_pod_reach_the_nodes(self):
        manifests = render("--set", "cluster.init=false", values=EVERYTHING) + render()
        policy = next(it for it in of_kind("NetworkPolicy", manifests) if it["metadata"]["name"] == "vestibule-node")
        (rule,) = policy["spec"]["ingress"]
        self.assertEqual(rule["ports"], [{"port": 7100}])
        for pod in pod_templates(manifests):
            self.assertLessEqual(rule["from"][0]["podSelector"]["matchLabels"].items(), pod["metadata"]["labels"].items())

    def test_without_lookup_every_sync_but_the_first_drains(self):
        first, later = render(), render("--set", "cluster.init=false")
        # Argo CD runs this hook before the first sync too, when there is no cluster to drain.
        named = {it["metadata"]["name"]: it for it in first}
        self.assertNotIn("pre-upgrade", hooks([it for it in first if it is not named["vestibule-drain"]]))
        self.assertIn("pre-upgrade", hooks(later))
        (drain,) = named["vestibule-drain"]["spec"]["template"]["spec"]["containers"]
        for name in ["APPLIED", "BALANCED"]:
            self.assertIn(f"--skip-hook-without={name}", drain["args"])
            (source,) = (it["valueFrom"]["configMapKeyRef"] for it in drain["env"] if it["name"] == name)
            self.assertIn(source["key"], named[source["name"]]["data"])
        commands = [[pod["spec"]["containers"][0]["args"][:2] for pod in pod_templates(it)] for it in (first, later)]
        self.assertEqual([["ctl", "init"] in it for it in commands], [True, False])

    def test_rollout_is_checked_only_if_the_nodes_pods_change(self):
        def is_skipped(settings, previous="repair=false"):
            before, after = ({it["metadata"]["name"]: it for it in render("--set", it)} for it in (previous, settings))
            source = after["vestibule-rollout-check"]["spec"]["template"]["spec"]["containers"][0]["env"][-1]["valueFrom"]
            return source["configMapKeyRef"]["key"] in before[source["configMapKeyRef"]["name"]]["data"]

        for settings in ["gateways.autoscaling.minReplicas=3", "nodes.replicas=5"]:
            self.assertTrue(is_skipped(settings), settings)
        for settings in ["image.tag=next", "nodes.resources.limits.memory=3Gi", "nodes.podAnnotations.a=b", "log.format=text"]:
            self.assertFalse(is_skipped(settings), settings)
        self.assertFalse(is_skipped("repair=false", previous="repair=true"))

    def test_repair_and_restore_wait_for_nothing_that_needs_a_quorum(self):
        for job in of_kind("Job", render("--set", "cluster.init=false,repair=true")):
            source = job["spec"]["template"]["spec"]["containers"][0]["env"][-1]["valueFrom"]["configMapKeyRef"]
            self.assertEqual((source["name"], source["key"]), ("vestibule-applied", "nodes-3"), "it runs only for scaling")
        restore = render("--set", "restore.from=s3://b/a.backup", values=EVERYTHING)
        self.assertEqual((hooks(restore), of_kind("Deployment", restore)), (set(), []))

    def test_monitors_produce_the_jobs_that_the_rules_select(self):
        manifests = render(values=EVERYTHING)
        jobs = {it["spec"]["endpoints"][0]["relabelings"][0]["replacement"] for it in of_kind("ServiceMonitor", manifests)}
        self.assertEqual(jobs, {"vestibule-node", "vestibule-gateway", "vestibule-relay", "vestibule-admin"})
        self.assertEqual(of_kind("PrometheusRule", manifests)[0]["spec"], yaml.safe_load((CHART / "files/alerts.yml").read_text()))
        self.assertIn("panels", json.loads(of_kind("ConfigMap", manifests)[0]["data"]["vestibule.json"]))

    def test_skaffold_installs_the_image_that_it_builds_and_forwards_a_service(self):
        skaffold = yaml.safe_load((ROOT / "skaffold.yaml").read_text())
        (release,), (forward,) = skaffold["deploy"]["helm"]["releases"], skaffold["portForward"]
        self.assertEqual((ROOT / release["chartPath"], release["name"]), (CHART, "vestibule"))
        settings = ",".join(f"{key}=built" for key in release["setValueTemplates"])
        manifests = render("-f", ROOT / release["valuesFiles"][0], "--set", settings)
        self.assertEqual({pod["spec"]["containers"][0]["image"] for pod in pod_templates(manifests)}, {"built:built"})
        ports = {(it["metadata"]["name"], it["spec"]["ports"][0]["port"]) for it in of_kind("Service", manifests)}
        self.assertIn((forward["resourceName"], forward["port"]), ports)


class ChartInstallation(ProcessTest):
    def test_api_server_accepts_every_set_of_values(self):
        self.plane = ControlPlane(self)
        self.define_custom_kinds()
        for name, values in {
            "defaults": "{}",
            "demo": (CHART / "values-demo.yaml").read_text(),
            "traefik": (CHART / "values-traefik.yaml").read_text(),
            "nginx": (CHART / "values-ingress-nginx.yaml").read_text(),
            "everything": json.dumps(EVERYTHING),
            "continuous": json.dumps({"backup": EVERYTHING["backup"] | {"continuous": True, "unencrypted": True}}),
            "restore": json.dumps({"restore": {"from": "s3://bucket/a.backup"}, "tls": {"mode": "existing"}}),
            **self.plan_module(),
        }.items():
            with self.subTest(name):
                self.install(name, values)
        self.check_upgrade_of_a_cluster_that_was_never_founded()
        self.check_repair_and_rollback_of_the_released_chart()

    def check_repair_and_rollback_of_the_released_chart(self):
        namespace = self.plane.create_namespace("released")
        namespace.helm("install", "shop", released("3fdb85d", self.directory) / "deploy/helm", "--no-hooks")
        repair = ("upgrade", "shop", CHART, "--no-hooks", "--reuse-values", "--set", "repair=true")
        self.assertIn("no node restarts by itself", namespace.helm(*repair).stdout)
        self.assertEqual(namespace.list("statefulsets")["shop-vestibule-node"]["spec"]["updateStrategy"], {"type": "OnDelete"})
        namespace.helm("rollback", "shop", 1, "--no-hooks")

    def define_custom_kinds(self):
        schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
        for api, kinds in CUSTOM_KINDS.items():
            group, version = api.split("/")
            for kind in kinds:
                names = {"kind": kind, "plural": f"{kind.lower()}s"}
                versions = [{"name": version, "served": True, "storage": True, "schema": schema}]
                spec = {"group": group, "scope": "Namespaced", "names": names, "versions": versions}
                definition = {"metadata": {"name": f"{names['plural']}.{group}"}, "spec": spec}
                self.plane.request("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition)

    def plan_module(self):
        """Validates the module, and returns the chart values that it plans for each sample."""
        shutil.copytree(ROOT / "deploy", self.directory / "deploy", ignore=shutil.ignore_patterns(".terraform*", "*.tfstate*"))

        def tofu(*words):
            env = self.plane.env | {"KUBE_CONFIG_PATH": self.plane.config}
            return run(tool("tofu"), *words, cwd=self.directory / "deploy/terraform", env=env).stdout

        tofu("fmt", "-check", "-diff")
        # conda-forge installs providers beside the program.
        tofu("init", f"-plugin-dir={Path(tool('tofu')).resolve().parents[1]}/plugins")
        tofu("validate")
        planned = {}
        for sample in ("eks", "gke"):
            tofu("plan", f"-var-file={sample}.tfvars", "-out=plan")
            (release,) = json.loads(tofu("show", "-json", "plan"))["planned_values"]["root_module"]["resources"]
            own, common = map(yaml.safe_load, release["values"]["values"])
            planned[sample] = json.dumps(own | {key: own.get(key, {}) | value for key, value in common.items()})
        return planned

    def install(self, name, values):
        namespace = self.plane.create_namespace(name)
        installed = namespace.helm("install", "shop", CHART, "--no-hooks", "-f", "-", stdin=values)
        self.assertNotRegex(installed.stderr, "PodSecurity|unknown field|hides previous definition")
        rendered_hooks = objects(namespace.helm("get", "hooks", "shop").stdout)
        manifests = objects(namespace.helm("get", "manifest", "shop").stdout) + rendered_hooks
        # Pod Security rejects only pods, and no controller creates them here.
        pods = [{"apiVersion": "v1", "kind": "Pod"} | template for template in pod_templates(manifests)]
        for index, pod in enumerate(pods):
            pod["metadata"] = pod["metadata"] | {"name": f"pod-{index}"}
            if pod["spec"]["containers"][0]["args"] == ["node"]:
                pod["spec"]["volumes"].append({"name": "data", "persistentVolumeClaim": {"claimName": "data"}})
        dry_run = ("create", "--dry-run=server", "--validate=strict", "--warnings-as-errors", "-f", "-")
        namespace.kubectl(*dry_run, stdin=yaml.safe_dump_all(rendered_hooks + pods))

    def check_upgrade_of_a_cluster_that_was_never_founded(self):
        namespace = self.plane.create_namespace("typo")
        namespace.helm("install", "shop", CHART, "--no-hooks", "--set", "image.tag=wrong")
        namespace.helm("upgrade", "shop", CHART, "--no-hooks", "--set", "image.tag=right")
        (job,) = namespace.list("jobs").values()
        self.assertEqual(job["spec"]["template"]["spec"]["containers"][0]["image"], "vestibule:right")
        self.assertNotIn("pre-upgrade", hooks(objects(namespace.helm("get", "hooks", "shop").stdout)))
