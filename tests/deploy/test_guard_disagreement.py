"""No proxy shows an empty page while one gateway admits everybody and the other does not."""

import http.client
import itertools
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from guard_support import Browser, GuardTest
from support import free_port, http_get, vestibule, wait_for


class Balancer(BaseHTTPRequestHandler):
    """Sends requests to the gateways in turn, for Traefik, which takes only one address."""

    def do_GET(self):
        connection = http.client.HTTPConnection("127.0.0.1", next(self.server.ports), timeout=30)
        connection.request("GET", self.path, headers=dict(self.headers))
        response = connection.getresponse()
        self.send_response_only(response.status)
        for name, value in response.getheaders():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(response.read())
        connection.close()


class Disagreement(GuardTest):
    scheme = "http"
    settings = {"enabled": True}  # noqa: RUF012

    def setUp(self):
        """The second gateway belongs to another cluster, in which the room with the same id is switched off."""
        super().setUp()
        node, port = f"127.0.0.1:{free_port()}", free_port()
        env = self.env | {"VESTIBULE_NODES": node}
        flags = ["--id", "1", "--peers", f"1={node}", "--listen", node, "--data", "other", "--groups", "1"]
        self.start("other-node", vestibule(), "node", *flags, env=env)
        self.start("other-gateway", vestibule(), "gateway", "--http", f"127.0.0.1:{port}", env=env)
        self.gateway = f"http://127.0.0.1:{port}"
        wait_for("the second gateway", lambda: http_get(f"{self.gateway}/health/ready")[0] == 200)
        self.assertEqual(self.create_room(env, {"enabled": False})["roomId"], self.room["roomId"])
        self.guard_ports.append(port)

    def check_answers(self):
        seen = set()
        for method in ["GET", "POST", "GET"] * 10:
            page = Browser().send(f"{self.site}/sale", method, "a=1" if method == "POST" else None)
            seen.add(page.status)
            self.assertIn(page.status, [200, 303])
            self.assertTrue(page.status == 303 or '"path": "/sale"' in page.text, "a 200 is the site's own page")
        self.assertIn(303, seen)

    def test_nginx(self):
        self.start_nginx()
        self.check_answers()

    def test_caddy(self):
        self.start_caddy()
        self.check_answers()

    def test_traefik(self):
        balancer = ThreadingHTTPServer(("127.0.0.1", 0), Balancer)
        balancer.ports = itertools.cycle(self.guard_ports)
        threading.Thread(target=balancer.serve_forever, args=[0.05], daemon=True).start()
        self.addCleanup(balancer.server_close)
        self.addCleanup(balancer.shutdown)
        self.guard_ports = [balancer.server_port]
        self.start_traefik()
        self.check_answers()
