"""A test with named nodes and a gateway on loopback, which it can destroy and restore."""

import http.client
import json
import re
import shutil
import uuid

from support import ProcessTest, free_port, http_get, run, vestibule, wait_for

# The example key pair of the age specification.
PRIVATE = "AGE-SECRET-KEY-1GFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPQ4EGAEX"
PUBLIC = "age1zvkyg2lqzraa2lnjvqej32nkuu0ues2s82hzrye869xeexvn73equnujwj"


def addresses(count):
    return {number: f"127.0.0.1:{free_port()}" for number in range(1, count + 1)}


class ClusterTest(ProcessTest):
    def found(self, count=3):
        self.cluster, self.running, self.http = "first", {}, addresses(1)[1]
        self.nodes, self.metrics = addresses(count), addresses(count)
        (self.directory / "key").write_text(PRIVATE)
        self.start_nodes(*self.nodes)
        self.ctl("init")

    def variables(self, more=None):
        common = {"VESTIBULE_NODES": ",".join(self.nodes.values()), "VESTIBULE_PUBLIC_URL": f"http://{self.http}"}
        return common | {"VESTIBULE_BACKUP_IDENTITY": "key", "VESTIBULE_WEBHOOK_HOSTS": "127.0.0.1"} | (more or {})

    def spawn(self, name, *words, env=None):
        self.running[name] = self.start(name, vestibule(), *words, env=self.variables(env))
        return self.running[name]

    def start_nodes(self, *numbers):
        for it in numbers:
            words = ["--cluster", self.cluster, "--name", f"node-{it}", "--seeds", ",".join(self.nodes.values())]
            words += ["--listen", self.nodes[it], "--metrics", self.metrics[it], "--data", f"{self.cluster}/{it}"]
            self.spawn(f"node-{it}", "node", *words, "--groups", 2, "--segment-mib", 1)

    def start_gateway(self):
        self.spawn("gateway", "gateway", "--http", self.http, "--sandbox-payments", "--subject-limit", 0, "--address-limit", 0)
        wait_for("the gateway", lambda: http_get(f"http://{self.http}/health/ready")[0] == 200)
        self.staff = self.ctl("token").stdout.strip()

    def start_shipper(self, out, *options, env=None):
        return self.spawn("shipper", "ctl", "backup", "--follow", "--out", out, "--encrypt-to", PUBLIC, *options, env=env)

    def wait_for_watermark(self, time):
        wait_for("the watermark", lambda: self.metric("archive_watermark_timestamp_seconds") > time)

    def kill(self, *names):
        for name in names or list(self.running):
            self.running.pop(name).kill()

    def restore(self, backup, *options):
        self.kill()
        shutil.rmtree(self.directory / self.cluster)
        self.cluster, peers = self.cluster + "-restored", ",".join(f"{it}={at}" for it, at in self.nodes.items())
        for it in self.nodes:
            (self.directory / self.cluster / str(it) / "lost+found").mkdir(parents=True)
            words = ["--cluster", self.cluster, "--id", it, "--data", f"{self.cluster}/{it}", "--peers", peers]
            self.ctl("restore", "--from", backup, *words, *options)

    def ctl(self, *words, env=None, check=True):
        return run(vestibule(), "ctl", *words, env=self.variables(env), cwd=self.directory, check=check)

    def refusal(self, *words, env=None):
        done = self.ctl(*words, env=env, check=False)
        self.assertNotEqual(done.returncode, 0, done.stdout)
        return done.stdout + done.stderr

    def metric(self, name, node=1):
        text = http_get(f"http://{self.metrics[node]}/metrics")[1]
        return sum(map(float, re.findall(rf"^vestibule_node_{name}(?:{{.*}})? (\S+)$", text, re.MULTILINE)))

    def call(self, path, token=None, body=None):
        """Retries while the answer is 503, and returns the body."""
        headers = {"Content-Type": "application/json", "Idempotency-Key": uuid.uuid4().hex}
        headers |= {"Authorization": f"Bearer {token}"} if token else {}

        def attempt():
            connection = http.client.HTTPConnection(self.http, timeout=30)
            try:
                method, content = ("GET", None) if body is None else ("POST", json.dumps(body))
                connection.request(method, f"/api/v1{path}", content, headers)
                response = connection.getresponse()
                return response.status != 503 and [json.loads(response.read() or "{}")]
            finally:
                connection.close()

        return wait_for(path, attempt)[0]

    def sell(self):
        words = ["--url", f"http://{self.http}", "--token", self.staff, "--method", "passthrough", "--json"]
        return "/showtimes/" + json.loads(self.ctl("sell", *words).stdout)["showtimeId"]

    def hold(self, show):
        guest = self.call("/auth/guest", body={})["accessToken"]
        return guest, self.call(f"{show}/holds", guest, {"best": {"quantity": 1}})

    def buy(self, show, email=None):
        """Returns the order's path and its entry code."""
        guest, hold = self.hold(show)
        body = {"holdId": hold["holdId"], "email": email or f"{hold['holdId']}@buyer.example"}
        order = "/orders/" + self.call("/orders", guest, body)["orderId"]
        self.call(f"{order}/payments", guest, {"method": {"type": "card", "token": "tok_ok"}})
        return order, self.call(f"{order}/passes", guest)["items"][0]["code"]

    def scan(self, show, code):
        return self.call(f"{show}/checkins", self.staff, {"code": code, "door": "North", "nonce": uuid.uuid4().hex})["result"]
