"""A sale with a relay, and receivers that behave like hosted services. `benches/delivery.py` uses them too."""

import datetime
import http.client
import http.server
import json
import re
import socketserver
import threading
import time
import uuid
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from support import Process, free_port, http_get, run, vestibule, wait_for

THROTTLED = "454 Throttling failure: Maximum sending rate exceeded."


class MailServer(socketserver.ThreadingTCPServer):
    """Requires a login, and accepts `per_second` emails in any second. `judge` may reject a message."""

    daemon_threads = True
    request_queue_size = 64

    def __init__(self, per_second: int = 100_000, accepts_login: bool = True) -> None:
        super().__init__(("127.0.0.1", 0), MailSession)
        self.per_second, self.accepts_login = per_second, accepts_login
        self.judge: Callable[[str, bytes], str | None] = lambda recipient, message: None
        self.logins: list[float] = []
        self.accepted: list[tuple[float, str, bytes]] = []
        self.throttled = 0
        self.lock = threading.Lock()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def settings(self, more: str = "") -> str:
        server = f'host = "127.0.0.1"\nport = {self.server_address[1]}\nsecurity = "none"'
        return f'[mail]\n{server}\nuser = "a"\npassword = "b"\nfrom = "tickets@example.org"\n{more}\n'

    def receive(self, recipient: str, message: bytes) -> str:
        with self.lock:
            now = time.monotonic()
            if len(self.accepted) >= self.per_second and now - self.accepted[-self.per_second][0] < 1:
                self.throttled += 1
                return THROTTLED
            if reply := self.judge(recipient, message):
                return reply
            self.accepted.append((now, recipient, message))
            return "250 OK"

    def handle_error(self, *_: Any) -> None:
        """Ignores the connections that a killed relay leaves."""


class MailSession(socketserver.StreamRequestHandler):
    disable_nagle_algorithm = True
    server: MailServer

    def reply(self, text: str) -> None:
        self.wfile.write(f"{text}\r\n".encode())

    def handle(self) -> None:
        self.reply("220 localhost")
        recipient = ""
        for line in self.rfile:
            if line.startswith(b"EHLO"):
                self.reply("250-localhost\r\n250 AUTH PLAIN")
            elif line.startswith(b"AUTH"):
                self.server.logins.append(time.monotonic())
                self.reply("235 OK" if self.server.accepts_login else "535 5.7.8 Authentication failed")
            elif line.startswith(b"DATA"):
                self.reply("354 Go on")
                message = b"".join(iter(lambda: self.rfile.readline() or b".\r\n", b".\r\n"))
                self.reply(self.server.receive(recipient, message))
            else:
                if line.startswith(b"RCPT"):
                    recipient = line.decode().split("<")[1].split(">")[0]
                self.reply("250 OK")


class Endpoint(http.server.ThreadingHTTPServer):
    """A webhook endpoint that answers after `latency` seconds, and records each event with the time of its answer."""

    request_queue_size = 128

    def __init__(self, latency: float) -> None:
        super().__init__(("127.0.0.1", 0), EndpointRequest)
        self.latency, self.url = latency, f"http://127.0.0.1:{self.server_address[1]}/"
        self.events: list[tuple[float, dict[str, Any]]] = []
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, *_: Any) -> None:
        """Ignores the connections that a killed relay leaves."""


class EndpointRequest(http.server.BaseHTTPRequestHandler):
    protocol_version, disable_nagle_algorithm = "HTTP/1.1", True
    server: Endpoint

    def do_POST(self) -> None:
        event = json.loads(self.rfile.read(int(self.headers["content-length"])))
        time.sleep(self.server.latency)
        self.server.events.append((time.monotonic(), event))
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_: Any) -> None:
        """Keeps the output quiet."""


def time_in(seconds: int) -> str:
    at = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=seconds)
    return at.strftime("%Y-%m-%dT%H:%M:%SZ")


class Sale:
    """A node, a gateway and one showtime without a queue. `start` runs a process, like `ProcessTest.start`."""

    def __init__(self, start: Callable[..., Process], directory: Path, seats: int) -> None:
        node, self.address = f"127.0.0.1:{free_port()}", f"127.0.0.1:{free_port()}"
        self.start, self.directory = start, directory
        self.relay_addresses: list[str] = []
        self.env = {
            "VESTIBULE_NODES": node,
            "VESTIBULE_PUBLIC_URL": f"http://{self.address}",
            "VESTIBULE_WEBHOOK_HOSTS": "127.0.0.1",
        }
        flags = ["--id", "1", "--peers", f"1={node}", "--listen", node, "--data", "data", "--groups", "1"]
        start("node", vestibule(), "node", *flags, env=self.env)
        start("gateway", vestibule(), "gateway", "--http", self.address, "--sandbox-payments", env=self.env)
        wait_for("the gateway", lambda: http_get(f"http://{self.address}/health/ready")[0] == 200)
        self.token = run(vestibule(), "ctl", "token", env=self.env).stdout.strip()
        self.showtime = self.create_showtime(seats)

    def create_showtime(self, seats: int) -> str:
        def seat(row: int, number: int) -> dict[str, Any]:
            position = {"x": 25 * number, "y": 0}
            return {"seat_number": str(number), "seat_guid": f"{row}-{number}", "position": position, "category": "A"}

        rows = [
            {"position": {"x": 0, "y": 30 * row}, "row_number": str(row), "seats": [seat(row, n) for n in range(1, 101)]}
            for row in range(1, seats // 100 + 3)
        ]
        plan = {
            "name": "Hall",
            "categories": [{"name": "A", "color": "#888"}],
            "size": {"width": 2600, "height": 30 * len(rows) + 60},
            "zones": [{"name": "Stalls", "position": {"x": 0, "y": 0}, "rows": rows, "areas": []}],
        }
        venue = self.call("/venues", {"name": "Hall", "city": "Ulm", "country": "DE", "plan": plan})
        about = {"title": "Play", "description": "", "category": "theatre", "city": "Ulm", "performers": []}
        showtime = {
            "eventId": self.call("/events", about)["eventId"],
            "venueId": venue["venueId"],
            "startsAt": time_in(60 * 86_400),
            "prices": {"A": {"amount": 5000, "currency": "EUR"}},
            "sale": {"method": "passthrough", "opensAt": time_in(-5)},
        }
        return self.call("/showtimes", showtime)["showtimeId"]

    def start_relay(self, settings: str = "") -> Process:
        file, health = self.directory / "relay.toml", f"127.0.0.1:{free_port()}"
        file.write_text(settings)
        file.chmod(0o600)
        relay = self.start("relay", vestibule(), "relay", "--relay", file, "--metrics", health, env=self.env)
        wait_for("the relay", lambda: http_get(f"http://{health}/health/ready")[0] == 200)
        self.relay_addresses.append(health)
        return relay

    def sent_by_relays(self, sink_prefix: str) -> list[int]:
        """How many messages each relay has delivered."""
        pattern = rf'delivered_total{{sink="{sink_prefix}[^"]*"}} (\d+)'
        return [sum(map(int, re.findall(pattern, http_get(f"http://{it}/metrics")[1]))) for it in self.relay_addresses]

    def call(self, path: str, body: Any = None, token: str | None = None, method: str = "POST") -> Any:
        """Calls the API, by default as the organiser. An empty `token` sends none."""
        token = self.token if token is None else token
        headers = {"Idempotency-Key": uuid.uuid4().hex} if method != "GET" else {}
        headers |= {"Authorization": f"Bearer {token}"} if token else {}
        headers |= {"Content-Type": "application/json"} if body is not None else {}
        connection = http.client.HTTPConnection(self.address, timeout=60)
        try:
            connection.request(method, f"/api/v1{path}", None if body is None else json.dumps(body), headers)
            response = connection.getresponse()
            data = response.read()
        finally:
            connection.close()
        assert response.status < 300, (path, response.status, data)
        return json.loads(data or "null")

    def buy(self, email: str) -> str:
        """Buys one ticket, and returns the order's id."""
        guest = self.call("/auth/guest", token="")["accessToken"]
        hold = self.call(f"/showtimes/{self.showtime}/holds", {"best": {"quantity": 1}}, guest)["holdId"]
        order = self.call("/orders", {"holdId": hold, "email": email, "name": "Ann"}, guest)["orderId"]
        self.call(f"/orders/{order}/payments", {"method": {"type": "card", "token": "tok_ok"}}, guest)
        return order

    def buy_many(self, count: int) -> None:
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(self.buy, (f"buyer{number}@example.org" for number in range(count))))

    def announce(self, subject: str) -> None:
        self.call(f"/showtimes/{self.showtime}/messages", {"subject": subject, "text": "Please come by train."})
