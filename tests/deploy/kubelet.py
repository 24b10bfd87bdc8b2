"""Runs the pods of a namespace as local processes, in place of a scheduler, a kubelet and DNS.

A pod's arguments, variables and probes are used as rendered, with three substitutions: the wildcard address becomes a
loopback address of the pod's own, the DNS names of pods become their addresses, and mounts become directories.
"""

import base64
import random
import re
import signal
import threading
import time
import traceback

from control_plane import ApiError
from support import http_get, run, vestibule

ZONE_LABEL = "topology.kubernetes.io/zone"
POD_DNS_NAME = re.compile(r"([a-z0-9-]+)\.([a-z0-9-]+)\.([a-z0-9-]+)\.svc\.cluster\.local")


class Pod:
    def __init__(self, manifest, address):
        self.manifest, self.address, self.name = manifest, address, manifest["metadata"]["name"]
        (self.container,) = manifest["spec"]["containers"]
        self.args, self.env, self.process, self.status = [], {}, None, ("Pending", False)
        self.is_ready, self.act_at, self.kill_at = False, 0, None

    def url(self, port):
        (number,) = [it["containerPort"] for it in self.container["ports"] if it["name"] == port]
        return f"http://{self.address}:{number}"

    def passes(self, probe):
        request = self.container[probe]["httpGet"]
        return http_get(self.url(request["port"]) + request["path"], timeout=3)[0] == 200

    def exec(self, *words, **options):
        """Runs the program with the pod's variables, like `kubectl exec`."""
        return run(vestibule(), *words, env=self.env, **options)


class Kubelet:
    def __init__(self, test, namespace, zones):
        """`zones` gives the zone in which a pod is placed, by its name."""
        self.test, self.namespace = test, namespace
        self.network = f"127.{random.randrange(1, 255)}.{random.randrange(256)}"
        self.addresses, self.pods = {}, {}
        self.machines = {pod: f"machine-{zone}" for pod, zone in zones.items()}
        for zone in set(zones.values()):
            machine = {"metadata": {"name": f"machine-{zone}", "labels": {ZONE_LABEL: zone}}}
            namespace.plane.request("POST", "/api/v1/nodes", machine)
        # The name and exit code of each process that ended without being asked to, and of each that was asked.
        self.exits, self.stops = [], []
        self.failure, self.stopping = None, threading.Event()
        self.thread = threading.Thread(target=self._run)
        self.thread.start()
        test.addCleanup(self._stop)

    def ready(self, component):
        """Returns the ready pods of a component."""
        label = "app.kubernetes.io/component"
        pods = list(self.pods.values())
        return [pod for pod in pods if pod.is_ready and pod.manifest["metadata"]["labels"][label] == component]

    def refresh_secrets(self, component):
        """Updates the mounted Secrets, as a kubelet does within a minute of their change."""
        for pod in self.ready(component):
            for volume in pod.manifest["spec"]["volumes"]:
                self._directory(pod, volume)

    def _stop(self):
        self.stopping.set()
        self.thread.join()
        if self.failure:
            raise self.failure

    def _run(self):
        try:
            while not self.stopping.wait(0.2):
                for manifest in self.namespace.list("pods").values():
                    try:
                        self._sync(manifest)
                    except ApiError as error:
                        # An object is not there yet, or has just been deleted or replaced.
                        if error.status not in (404, 409):
                            raise
        except Exception as error:
            traceback.print_exc()
            self.failure = error

    def _address(self, name):
        return self.addresses.setdefault(name, f"{self.network}.{len(self.addresses) + 1}")

    def _sync(self, manifest):
        metadata = manifest["metadata"]
        name, uid = metadata["name"], metadata["uid"]
        if not manifest["spec"].get("nodeName"):
            target = {"kind": "Node", "name": self.machines.get(name, "unlabelled")}
            self.namespace.request("POST", f"pods/{name}/binding", {"metadata": {"name": name}, "target": target})
            return
        pod = self.pods.setdefault(uid, Pod(manifest, self._address(name)))
        if "deletionTimestamp" in metadata:
            self._terminate(pod)
        elif pod.process is None:
            if time.monotonic() >= pod.act_at:
                self._start(pod)
        elif pod.process.running():
            if time.monotonic() >= pod.act_at:
                probes = [it for it in ("startupProbe", "livenessProbe", "readinessProbe") if it in pod.container]
                pod.is_ready = all(pod.passes(probe) for probe in probes)
                pod.act_at = time.monotonic() + (2 if pod.is_ready else 0)
                self._report(pod, "Running")
        elif pod.status[0] not in ("Succeeded", "Failed"):
            code, pod.is_ready = pod.process.wait(), False
            self.exits.append((name, code))
            if manifest["spec"]["restartPolicy"] == "Always":
                pod.process, pod.act_at = None, time.monotonic() + 2
                self._report(pod, "Running")
            else:
                self._report(pod, "Failed" if code else "Succeeded")

    def _terminate(self, pod):
        pod.is_ready = False
        if pod.process and pod.process.running():
            if pod.kill_at is None:
                pod.kill_at = time.monotonic() + pod.manifest["spec"]["terminationGracePeriodSeconds"]
                pod.process.popen.send_signal(signal.SIGTERM)
            elif time.monotonic() > pod.kill_at:
                pod.process.kill()
            return
        if pod.kill_at is not None:
            self.stops.append((pod.name, pod.process.wait()))
            pod.kill_at = None
        options = {"gracePeriodSeconds": 0, "preconditions": {"uid": pod.manifest["metadata"]["uid"]}}
        self.namespace.request("DELETE", f"pods/{pod.name}", options)

    def _report(self, pod, phase):
        if pod.status != (phase, pod.is_ready):
            now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
            ready = {"type": "Ready", "status": str(pod.is_ready), "lastTransitionTime": now}
            self.namespace.request("PATCH", f"pods/{pod.name}/status", {"status": {"phase": phase, "conditions": [ready]}})
            pod.status = (phase, pod.is_ready)

    def _secret(self, name):
        data = self.namespace.request("GET", f"secrets/{name}")["data"]
        return {key: base64.b64decode(value).decode() for key, value in data.items()}

    def _directory(self, pod, volume):
        owner = pod.manifest
        if "persistentVolumeClaim" in volume:
            owner = self.namespace.request("GET", f"persistentvolumeclaims/{volume['persistentVolumeClaim']['claimName']}")
        directory = self.test.directory / "volumes" / owner["metadata"]["uid"] / volume["name"]
        directory.mkdir(parents=True, exist_ok=True)
        if "secret" in volume:
            for key, value in self._secret(volume["secret"]["secretName"]).items():
                (directory / "new").write_text(value)
                (directory / "new").replace(directory / key)
        return directory

    def _resolve(self, match):
        pod, service, namespace = match.groups()
        spec = self.namespace.request("GET", f"services/{service}")["spec"]
        assert namespace == self.namespace.name and spec["clusterIP"] == "None" and spec["publishNotReadyAddresses"]
        assert self.namespace.request("GET", f"statefulsets/{pod.rpartition('-')[0]}")["spec"]["serviceName"] == service
        return self._address(pod)

    def _start(self, pod):
        volumes = {volume["name"]: volume for volume in pod.manifest["spec"]["volumes"]}
        mounts = {it["mountPath"]: self._directory(pod, volumes[it["name"]]) for it in pod.container["volumeMounts"]}
        fields = {"metadata.name": pod.name, f"metadata.labels['{ZONE_LABEL}']": ""}
        fields |= {f"metadata.labels['{key}']": value for key, value in pod.manifest["metadata"]["labels"].items()}
        env = {}

        def expand(text):
            return re.sub(r"\$\((\w+)\)", lambda match: env[match[1]], text)

        def localise(text):
            if text.startswith("/"):
                # The root file system is read-only, so every path must be in a mount.
                mount = "/" + text.split("/")[1]
                return f"{mounts[mount]}{text.removeprefix(mount)}"
            return POD_DNS_NAME.sub(self._resolve, text).replace("0.0.0.0:", f"{pod.address}:")

        for source in pod.container.get("envFrom", []):
            env |= self._secret(source["secretRef"]["name"])
        for it in pod.container["env"]:
            if source := it.get("valueFrom", {}).get("configMapKeyRef"):
                data = self.namespace.list("configmaps").get(source["name"], {}).get("data", {})
                env |= {it["name"]: data[source["key"]]} if source["key"] in data else {}
                continue
            env[it["name"]] = expand(it["value"]) if "value" in it else fields[it["valueFrom"]["fieldRef"]["fieldPath"]]
        pod.args = [localise(expand(word)) for word in pod.container["args"]]
        pod.env = {name: localise(value) for name, value in env.items()} | {"TMPDIR": mounts["/tmp"]}
        pod.process = self.test.start(pod.name, vestibule(), *pod.args, env=pod.env)
