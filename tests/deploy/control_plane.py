"""A real Kubernetes control plane on loopback, without a scheduler or a kubelet."""

import json
import secrets
import ssl
import urllib.error
import urllib.request

from support import ROOT, free_port, run, tool, wait_for

CHART = ROOT / "deploy/helm"
CONTROLLERS = "statefulset,deployment,replicaset,job,disruption,garbagecollector,pvc-protection"


class ApiError(Exception):
    def __init__(self, status, body):
        super().__init__(f"{status}: {body}")
        self.status = status


class ControlPlane:
    """etcd and kube-apiserver, as processes of a `ProcessTest`."""

    def __init__(self, test):
        self.test, self.token = test, secrets.token_hex()
        directory = test.directory / "kubernetes"
        directory.mkdir()
        etcd, peer, port = f"http://127.0.0.1:{free_port()}", f"http://127.0.0.1:{free_port()}", free_port()
        key, certificate, tokens = directory / "tls.key", directory / "tls.crt", directory / "tokens.csv"
        run(
            *(tool("openssl"), "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", key, "-out", certificate),
            *("-subj", "/CN=kube-apiserver", "-addext", "subjectAltName=IP:127.0.0.1"),
        )
        tokens.write_text(f"{self.token},admin,admin,system:masters\n")
        test.start(
            *("etcd", tool("etcd"), f"--data-dir={directory}/etcd", "--unsafe-no-fsync"),
            *(f"--listen-client-urls={etcd}", f"--advertise-client-urls={etcd}", f"--listen-peer-urls={peer}"),
        )
        test.start(
            *("kube-apiserver", tool("kube-apiserver"), f"--etcd-servers={etcd}", f"--token-auth-file={tokens}"),
            *("--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", f"--secure-port={port}"),
            *(f"--tls-cert-file={certificate}", f"--tls-private-key-file={key}", "--endpoint-reconciler-type=none"),
            *(f"--service-account-key-file={key}", f"--service-account-signing-key-file={key}"),
            *("--service-account-issuer=test", "--service-cluster-ip-range=10.96.0.0/16"),
            # This is the default from Kubernetes 1.35 on.
            "--feature-gates=PodTopologyLabelsAdmission=true",
        )
        self.url = f"https://127.0.0.1:{port}"
        self.opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}),
            urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=certificate)),
        )
        self.config = directory / "kubeconfig"
        self.config.touch(0o600)
        config = {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": "test", "cluster": {"server": self.url, "certificate-authority": str(certificate)}}],
            "users": [{"name": "test", "user": {"token": self.token}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}],
            "current-context": "test",
        }
        self.config.write_text(json.dumps(config))
        self.env = {"KUBECONFIG": self.config, "HOME": directory}
        wait_for("kube-apiserver", self._is_ready, 120)

    def _is_ready(self):
        try:
            return self.request("GET", "/readyz") == b"ok"
        except (OSError, ApiError):
            return False

    def start_controllers(self):
        """Starts the controllers that create pods and claims."""
        self.test.start(
            *("kube-controller-manager", tool("kube-controller-manager"), f"--kubeconfig={self.config}"),
            *(f"--controllers={CONTROLLERS}", "--leader-elect=false", "--secure-port=0"),
        )

    def request(self, method, path, body=None):
        """Returns the response, parsed if it is JSON."""
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": kind}
        data = None if body is None else json.dumps(body).encode()
        try:
            with self.opener.open(urllib.request.Request(self.url + path, data, headers, method=method), timeout=30) as it:
                return json.load(it) if it.headers.get_content_type() == "application/json" else it.read()
        except urllib.error.HTTPError as error:
            with error:
                raise ApiError(error.code, error.read().decode()) from None

    def create_namespace(self, name):
        """Creates a namespace that rejects pods outside the restricted Pod Security Standard, and warns of their templates."""
        labels = {f"pod-security.kubernetes.io/{mode}": "restricted" for mode in ("enforce", "warn")}
        self.request("POST", "/api/v1/namespaces", {"metadata": {"name": name, "labels": labels}})
        self.request("POST", f"/api/v1/namespaces/{name}/serviceaccounts", {"metadata": {"name": "default"}})
        return Namespace(self, name)


class Namespace:
    def __init__(self, plane, name):
        self.plane, self.name = plane, name

    def request(self, method, path, body=None):
        """Sends a request for a path such as `pods/NAME`."""
        kind = path.split("/")[0].split("?")[0]
        group = {"statefulsets": "apis/apps", "jobs": "apis/batch", "cronjobs": "apis/batch"}.get(kind, "api")
        return self.plane.request(method, f"/{group}/v1/namespaces/{self.name}/{path}", body)

    def list(self, kind):
        """Returns the objects of a kind by name."""
        return {item["metadata"]["name"]: item for item in self.request("GET", kind)["items"]}

    def helm(self, *words, **options):
        return run(tool("helm"), "--namespace", self.name, *words, env=self.plane.env, timeout=400, **options)

    def kubectl(self, *words, **options):
        return run(tool("kubectl"), "--namespace", self.name, *words, env=self.plane.env, **options)
