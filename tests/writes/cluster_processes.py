"""Runs three nodes and a gateway of any release as separate processes, on loopback."""

import json
import socket
import subprocess
from pathlib import Path

from api_client import Client
from demo_process import environment
from smtp_receiver import SmtpReceiver
from transport import send
from waiting import TIMEOUT_SECONDS, wait_for

# The tests open all stored data under the names that the demo uses.
CLUSTER = "demo"
ORGANISATION = "Demo House"
GROUPS = 2


def free_address() -> str:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return f"127.0.0.1:{listener.getsockname()[1]}"


def _is_ready(address: str) -> bool:
    try:
        return send(address, "GET", "/health/ready", {}).succeeded
    except ConnectionError:
        return False


class Cluster:
    """Keeps its data in `directory/data`, laid out like the demo's. Leaving a `with` block kills all its processes."""

    def __init__(self, program: Path, directory: Path) -> None:
        self.program = program
        self.directory = directory
        self.data = directory / "data"
        self.http_address = free_address()
        self.nodes = {number: free_address() for number in (1, 2, 3)}
        self.anonymous = Client(self.http_address, "anonymous", None, None)
        self._node_list = ",".join(self.nodes.values())
        self._processes: list[subprocess.Popen[bytes]] = []

    def __enter__(self) -> "Cluster":
        return self

    def __exit__(self, *_: object) -> None:
        self.kill()

    def start(self) -> Client:
        """Starts the nodes and the gateway, and returns an organiser once the groups are at the program's level."""
        self.data.mkdir(exist_ok=True)
        (self.data / "demo.json").write_text(json.dumps({"nodes": self.nodes, "groups": GROUPS}))
        peers = ",".join(f"{number}={address}" for number, address in self.nodes.items())
        shared = ["--cluster", CLUSTER, "--peers", peers, "--groups", str(GROUPS), "--ballast-mib", "0"]
        for number, address in self.nodes.items():
            self._spawn("node", "--id", str(number), "--listen", address, "--data", f"data/node{number}", *shared)
        self.spawn_client("gateway", "--http", self.http_address, *self._sandbox_options())
        wait_for("the gateway", lambda: _is_ready(self.http_address))
        wait_for("the cluster version", self._is_raised)
        token = self.ctl("token", "--organisation", ORGANISATION).strip()
        return self.anonymous.as_caller("organiser", token)

    def start_relay(self, mail: SmtpReceiver) -> None:
        """Returns once the relay has registered, because earlier orders would get no email."""
        settings = f'[mail]\nhost = "127.0.0.1"\nport = {mail.port}\nsecurity = "none"\nfrom = "tickets@example.org"\n'
        (self.directory / "relay.toml").write_text(settings)
        metrics = free_address()
        public_url = f"http://{self.http_address}"
        self.spawn_client("relay", "--relay", "relay.toml", "--public-url", public_url, "--metrics", metrics)
        wait_for("the relay", lambda: _is_ready(metrics))

    def spawn_client(self, *arguments: str) -> subprocess.Popen[bytes]:
        return self._spawn(*arguments, "--nodes", self._node_list)

    def ctl(self, *arguments: str) -> str:
        done = self._run("ctl", *arguments, "--nodes", self._node_list)
        if done.returncode != 0:
            raise RuntimeError(f"ctl {arguments[0]} exited with {done.returncode}:\n{done.stdout}{done.stderr}")
        return done.stdout

    def kill(self) -> None:
        """Sends SIGKILL to all processes before it waits for any."""
        for process in self._processes:
            process.kill()
        for process in self._processes:
            process.wait()
        self._processes.clear()

    def _sandbox_options(self) -> list[str]:
        return ["--sandbox-payments"] if "--sandbox-payments" in self._run("gateway", "--help").stdout else []

    def _is_raised(self) -> bool:
        status = self._run("ctl", "status", "--json", "--nodes", self._node_list)
        if status.returncode != 0:
            return False
        reports = json.loads(status.stdout)["reports"]
        return all(group.get("level") == node.get("levelMax") for node in reports for group in node["groups"])

    def _spawn(self, *arguments: str) -> subprocess.Popen[bytes]:
        command = [str(self.program), *arguments, "--log", "error,openraft=off"]
        self._processes.append(subprocess.Popen(command, cwd=self.directory, env=environment()))
        return self._processes[-1]

    def _run(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [str(self.program), *arguments],
            cwd=self.directory,
            env=environment(),
            capture_output=True,
            text=True,
            timeout=TIMEOUT_SECONDS,
            check=False,
        )
