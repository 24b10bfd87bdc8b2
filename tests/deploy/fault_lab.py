"""Three nodes and two gateways, each in a network namespace, with switches for their links, disks and clocks.

The caller must run in a network namespace of its own, so that nothing has a route outside. Needs root.
"""

import glob
import http.client
import json
import os
import subprocess
import tempfile
import time
import uuid
from contextlib import ExitStack
from pathlib import Path

PROGRAM = os.path.abspath(os.environ["VESTIBULE_BIN"])
NODES, GATEWAYS = ("n1", "n2", "n3"), ("g1", "g2")
CARD = {"method": {"type": "card", "token": "tok_ok"}}
# A sync sleeps for as many milliseconds as the file $SYNC_DELAY has bytes.
SLOW_SYNC = """
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>
static void delay(void) { struct stat file; if (!stat(getenv("SYNC_DELAY"), &file)) usleep(file.st_size * 1000); }
int fsync(int file) { delay(); return syscall(SYS_fsync, file); }
int fdatasync(int file) { delay(); return syscall(SYS_fdatasync, file); }
"""


def ip(host):
    return f"10.77.0.{int(host[1]) + (10 if host in NODES else 100)}"


ADDRESSES = ",".join(f"{ip(node)}:7100" for node in NODES)


def shell(line, prefix=()):
    subprocess.run([*prefix, "sh", "-ec", line], check=True)


def until(what, check, seconds=90):
    deadline = time.monotonic() + seconds
    while not (found := check()):
        assert time.monotonic() < deadline, f"timed out waiting until {what}"
        time.sleep(0.05)
    return found


def in_seconds(seconds):
    return time.strftime("%FT%TZ", time.gmtime(time.time() + seconds))


def call(path, body=None, token=None, gateway="g1", key=None):
    """Makes one attempt. Returns the status, which is 0 without a response, and the body."""
    headers = {"Content-Type": "application/json", "Idempotency-Key": key or uuid.uuid4().hex}
    headers.update({"Authorization": f"Bearer {token}"} if token else {})
    method, body = ("GET", None) if body is None else ("POST", json.dumps(body))
    connection = http.client.HTTPConnection(ip(gateway), 8080, timeout=25)
    try:
        connection.request(method, path if path.startswith("/health") else f"/api/v1{path}", body, headers)
        response = connection.getresponse()
        return response.status, json.loads(response.read() or "{}")
    except (OSError, http.client.HTTPException):
        return 0, {}
    finally:
        connection.close()


def require(path, *arguments, **options):
    """Retries with one key until the response is final, and requires success."""
    key = uuid.uuid4().hex

    def attempt():
        response = call(path, *arguments, key=key, **options)
        return response[0] not in (0, 503) and response

    status, body = until(f"{path} answers", attempt)
    assert status < 300, (path, status, body)
    return body


def guest(gateway="g1"):
    return require("/auth/guest", {}, gateway=gateway)["accessToken"]


def order(show, token):
    """Holds and orders a place without retries. Returns the order's path, or None."""
    hold = call(f"/showtimes/{show}/holds", {"area": "Floor", "quantity": 1}, token)[1].get("holdId")
    placed = hold and call("/orders", {"holdId": hold, "email": f"{hold}@buyer.example"}, token)[1].get("orderId")
    return placed and f"/orders/{placed}"


def buy(show):
    token = guest()
    path = order(show, token)
    return bool(path) and call(f"{path}/payments", CARD, token)[0] == 200


class Lab(ExitStack):
    """The test itself and `ctl` always reach every host. `delays` and `clocks` enable those two kinds of fault."""

    def open(self, groups=3, flags=(), delays=False, clocks=False):
        self.folder = Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.flags, self.has_clocks, self.cluster = ["--groups", str(groups), *flags], clocks, "first"
        self.prefixes, self.wires, self.running = {}, {}, {}
        subprocess.run("cc -shared -fPIC -x c - -o slow.so".split(), input=SLOW_SYNC, text=True, cwd=self.folder, check=True)
        shell("ip link set lo up; ip link add hub address 02:00:00:00:00:01 type bridge")
        shell("ip addr add 10.77.0.1/24 dev hub; ip link set hub up")
        for host in NODES + GATEWAYS:
            self.connect(host, delays and host in NODES)
            self.set_clock(host, 0)
        self.callback(lambda: self.kill(*self.running))
        self.start(*NODES)
        self.ctl("init")
        self.start(*GATEWAYS)
        self.wait_until_healthy()
        self.staff = max(self.ctl("token").split(), key=len)
        return self

    def spawn(self, *words, output=subprocess.DEVNULL):
        process = self.enter_context(subprocess.Popen(words, stdin=subprocess.PIPE, stdout=output, stderr=subprocess.DEVNULL))
        self.callback(process.kill)
        return process

    def connect(self, host, has_delay):
        namespace = self.spawn("unshare", "-n", "sh", "-c", "echo; exec cat", output=subprocess.PIPE)
        namespace.stdout.readline()
        self.prefixes[host] = ["nsenter", "-n", "-t", str(namespace.pid)]
        shell(f"ip link add v{host} type veth peer name eth0 netns {namespace.pid}; ip link set v{host} master hub up")
        shell(f"ip link set lo up; ip addr add {ip(host)}/24 dev eth0; ip link set eth0 up", self.prefixes[host])
        if has_delay:
            # wirefilter delays packets in user space, because not every kernel has netem.
            shell(f"ip tuntap add a{host} mode tap; ip tuntap add b{host} mode tap; ip link add s{host} up type bridge")
            shell(f"ip link set v{host} master s{host}; ip link set a{host} master s{host} up; ip link set b{host} master hub up")
            socket = self.folder / f"{host}.vde"
            self.spawn("vde_switch", "--hub", "--tap", f"a{host}", "--sock", socket)
            until("the switch listens", (socket / "ctl").exists)
            self.wires[host] = self.spawn("wirefilter", "-v", f"{socket}:tap://b{host}").stdin

    def start(self, *hosts):
        for host in hosts:
            if host in NODES:
                words = ["node", "--cluster", self.cluster, "--name", host, "--seeds", ADDRESSES, *self.flags]
                words += ["--listen", f"{ip(host)}:7100", "--data", f"{self.cluster}/{host}", "--metrics", f"{ip(host)}:9100"]
            else:
                words = ["gateway", "--nodes", ADDRESSES, "--http", f"{ip(host)}:8080", "--sandbox-payments"]
                words += ["--subject-limit", "0", "--public-url", f"http://{ip('g1')}:8080"]
            variables = ["LD_PRELOAD=./slow.so", f"SYNC_DELAY={host}.sync"]
            if self.has_clocks:
                variables = ["LD_PRELOAD=" + glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")[0], "NO_FAKE_STAT=1"]
                variables += [f"FAKETIME_TIMESTAMP_FILE={host}.clock", "FAKETIME_DONT_FAKE_MONOTONIC=1"]
            with open(self.folder / f"{host}.log", "a") as log:
                command = [*self.prefixes[host], "env", *variables, PROGRAM, *words, "--insecure-plaintext"]
                self.running[host] = subprocess.Popen(command, cwd=self.folder, stdout=log, stderr=log)

    def kill(self, *hosts):
        for process in [self.running.pop(host) for host in hosts]:
            process.kill()
            for left_by_faketime in ("faketime_shm", "sem.faketime_sem"):
                Path(f"/dev/shm/{left_by_faketime}_{process.pid}").unlink(missing_ok=True)
            process.wait()

    def set_clock(self, host, ahead_seconds):
        """Sets the clock with which a stopped host starts."""
        (self.folder / f"{host}.clock").write_text(f"{ahead_seconds:+d}\n")

    def slow_disk(self, node, sync_ms):
        (self.folder / f"{node}.sync").write_bytes(bytes(sync_ms))

    def slow_link(self, node, round_trip_ms):
        os.write(self.wires[node].fileno(), f"delay {round_trip_ms / 2}\n".encode())

    def block(self, clients, node):
        """Drops the packets that these hosts send to a node's port."""
        rule = f"ip saddr {{ {','.join(map(ip, clients))} }} tcp dport 7100 drop"
        shell(f"echo 'table ip faults {{ chain in {{ type filter hook input priority 0; {rule}; }}; }}' | nft -f -", self.prefixes[node])

    def ctl(self, *words, check=True, prefix=()):
        environment = {**os.environ, "VESTIBULE_NODES": ADDRESSES, "VESTIBULE_INSECURE_PLAINTEXT": "true"}
        command = [*prefix, PROGRAM, "ctl", *words]
        done = subprocess.run(command, cwd=self.folder, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=150)
        assert not check or done.returncode == 0, done
        return done.stdout

    def wait_until_healthy(self):
        self.ctl("status", "--wait", "120")
        until("the gateways are ready", lambda: all(call("/health/ready", gateway=it)[0] == 200 for it in GATEWAYS))

    def wait_for_status(self, text):
        return until(f"the status says {text!r}", lambda: text in (said := self.ctl("status", check=False)) and said, 30)

    def leader(self, group):
        reports = json.loads(self.ctl("status", "--json", check=False))["reports"]
        led = [(it["term"], it["leader"]) for report in reports for it in report.get("groups", []) if it["group"] == group]
        return f"n{max(led)[1]}"

    def show(self, **sale):
        """Publishes a show with a large standing area. Returns its id and its group."""
        origin = {"x": 0, "y": 0}
        row = {"position": origin, "row_number": "1", "seats": [{"seat_number": "1", "seat_guid": "1", "position": origin, "category": "A"}]}
        plan = {"name": "Hall", "categories": [{"name": "A"}], "size": {"width": 90, "height": 90}}
        plan["zones"] = [{"name": "Stalls", "position": origin, "rows": [row]}]
        venue = {"name": uuid.uuid4().hex, "city": "Ulm", "country": "DE", "plan": plan}
        venue["areas"] = [{"name": "Floor", "capacity": 9000, "category": "A"}]
        body = {
            "venueId": require("/venues", venue, self.staff)["venueId"],
            "eventId": require("/events", {"title": "Play"}, self.staff)["eventId"],
            "startsAt": in_seconds(30 * 86400),
            "prices": {"A": {"amount": 5000, "currency": "EUR"}},
            "sale": {"method": "passthrough", "opensAt": in_seconds(-3600), **sale},
        }
        show = require("/showtimes", body, self.staff)["showtimeId"]
        return show, [require(f"/showtimes/{show}", gateway=gateway) for gateway in GATEWAYS][0]["group"]
