"""Real proxies with the configurations of deploy/guard, and Queue-it's connector, protect a site on another host."""

import html
import http.client
import json
import os
import re
import socket
import threading
from collections import defaultdict, namedtuple
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import urlencode, urljoin, urlsplit

from support import ROOT, ProcessTest, free_port, http_get, run, tool, vestibule, wait_for

PAGE = "/sale/shoes?size=42&q=a%2Fb&mode=status"

Response = namedtuple("Response", "url status headers text")


class Browser:
    """Keeps cookies by host name. It resolves no names: every request goes to its port on loopback, without TLS."""

    def __init__(self):
        self.cookies = defaultdict(dict)

    def send(self, url, method="GET", body=None, **headers):
        parts = urlsplit(url)
        jar = self.cookies[parts.hostname]
        cookie = "; ".join(f"{name}={value}" for name, value in jar.items())
        headers = {"host": parts.netloc, "accept": "text/html", "cookie": cookie} | {
            name.replace("_", "-"): value for name, value in headers.items()
        }
        connection = http.client.HTTPConnection("127.0.0.1", parts.port, timeout=30)
        try:
            connection.request(method, parts._replace(scheme="", netloc="").geturl(), body, headers)
            response = connection.getresponse()
            jar.update(line.split(";")[0].split("=", 1) for line in response.headers.get_all("set-cookie", []))
            return Response(url, response.status, response.headers, response.read().decode())
        finally:
            connection.close()

    def open(self, url, **request):
        """Loads a page, following redirects and immediate refreshes."""
        for _ in range(12):
            self.page = self.send(url, **request)
            onward = self.page.headers["location"] or self.page.headers.get("refresh", "").removeprefix("0; url=")
            if not onward:
                return self.page
            url, request = urljoin(url, onward), {}
        raise AssertionError(f"{url} redirects in a loop")

    def submit(self, action):
        form = re.search(rf'<form method="post" action="([^"]*/{action})"[^>]*>(.*?)</form>', self.page.text, re.S)
        assert form, f"no form to {action}: {self.page}"
        body = urlencode(re.findall(r'name="(\w+)" value="([^"]*)"', form[2]))
        origin = f"http://{urlsplit(self.page.url).netloc}"
        kind = "application/x-www-form-urlencoded"
        return self.open(origin + html.unescape(form[1]), method="POST", body=body, origin=origin, content_type=kind)

    def state(self):
        found = re.search(r'data-stand="([^"]*)"', self.page.text)
        return found[1] if found else self.page

    def wait_until_called(self):
        wait_for("the visitor's turn", lambda: self.open(self.page.url) and self.state() == "called", 15)


class Shop(BaseHTTPRequestHandler):
    """The protected site, which describes each request."""

    def do_GET(self):
        body = self.rfile.read(int(self.headers["content-length"] or 0)).decode()
        text = json.dumps({"path": self.path, "body": body, "ticket": self.headers["vestibule-ticket"]}).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    do_POST = do_GET

    def log_message(self, *_):
        pass


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


class Guard(ProcessTest):
    def setUp(self):
        node, self.gateway_port, self.port = f"127.0.0.1:{free_port()}", free_port(), free_port()
        self.gateway, self.site = f"http://127.0.0.1:{self.gateway_port}", f"http://shop.example:{self.port}"
        env = {"VESTIBULE_NODES": node, "VESTIBULE_PUBLIC_URL": f"http://tickets.example:{self.gateway_port}"}
        flags = ["--id", "1", "--peers", f"1={node}", "--listen", node, "--data", "data", "--groups", "1"]
        self.start("node", vestibule(), "node", *flags, env=env)
        flags = ["--http", f"127.0.0.1:{self.gateway_port}"]
        self.gateway_process = self.start("gateway", vestibule(), "gateway", *flags, env=env)
        wait_for("the gateway", lambda: http_get(f"{self.gateway}/health/ready")[0] == 200)
        self.token = run(vestibule(), "ctl", "token", env=env).stdout.strip()
        settings = {"name": "Summer sale", "returnUrls": [f"{self.site}/sale"], "admission": {"maxActive": 1}}
        # A new cluster needs a moment to reach the version that has rooms.
        create = lambda: (response := self.call("POST", "/rooms", settings)).status < 500 and response
        created = wait_for("the room", create)
        self.assertEqual(created.status, 201, created.text)
        self.room = json.loads(created.text)

    def call(self, method, path, body=None):
        headers = {"authorization": f"Bearer {self.token}", "content_type": "application/json"}
        return Browser().send(f"{self.gateway}/api/v1{path}", method, body and json.dumps(body), **headers)

    def configuration(self, name):
        """Starts the shop, and returns the path of a shipped configuration with this test's addresses."""
        shop = ThreadingHTTPServer(("127.0.0.1", 0), Shop)
        threading.Thread(target=shop.serve_forever, args=[0.05], daemon=True).start()
        self.addCleanup(shop.server_close)
        self.addCleanup(shop.shutdown)
        text = (ROOT / "deploy/guard" / name).read_text()
        addresses = {
            "ROOM_ID": self.room["roomId"],
            "https://shop.example": self.site,
            "127.0.0.1:8080": f"127.0.0.1:{self.gateway_port}",
            "127.0.0.1:3000": f"127.0.0.1:{shop.server_port}",
            "listen 80;": f"listen 127.0.0.1:{self.port};",
        }
        path = self.directory / name
        path.write_text(re.sub("|".join(map(re.escape, addresses)), lambda found: addresses[found[0]], text))
        return path

    def queue_two_visitors(self):
        """Returns an admitted visitor, and one who waits."""
        wait_for("the site", lambda: is_listening(self.port) and Browser().send(self.site + PAGE).status != 404)
        ann, bob = Browser(), Browser()
        self.assertEqual(urlsplit(ann.open(f"{self.site}/sale").url).hostname, "tickets.example", ann.page)
        if ann.submit("join").url != f"{self.site}/sale":
            ann.wait_until_called()
            ann.submit("claim")
        self.assertEqual((ann.page.url, ann.page.status), (f"{self.site}/sale", 200))
        bob.open(self.site + PAGE)
        bob.submit("join")
        self.assertEqual(bob.state(), "waiting")
        bob.open(self.site + PAGE)
        self.assertEqual(bob.state(), "waiting", "asking for the page again keeps the place")
        return ann, bob

    def admit(self, visitor):
        visitor.wait_until_called()
        page = visitor.submit("claim")
        self.assertEqual((page.url, page.status), (self.site + PAGE, 200))
        return page

    def check_proxy(self):
        ann, bob = self.queue_two_visitors()
        ticket = json.loads(ann.page.text)["ticket"]
        self.assertEqual(self.call("DELETE", f"/rooms/{self.room['roomId']}/sessions/{ticket}").status, 204)
        seen = json.loads(self.admit(bob).text)
        self.assertEqual(seen["path"], PAGE)

        posted = bob.send(f"{self.site}/sale/buy", "POST", "a=1", vestibule_ticket="mine")
        self.assertEqual(json.loads(posted.text), {"path": "/sale/buy", "body": "a=1", "ticket": seen["ticket"]})
        self.assertEqual(Browser().send(f"{self.site}/sale/buy", "POST", "a=1").status, 303)
        self.assertEqual(Browser().send(self.site + PAGE, accept="*/*").status, 401)
        self.assertEqual(Browser().send(f"{self.site}/admin").status, 403, "the URL is not in the room's list")

        app = Browser()
        waiting = app.send(self.site + PAGE, accept="application/json")
        self.assertEqual((waiting.status, json.loads(waiting.text)["cfWaitingRoom"]["inWaitingRoom"]), (429, True))
        self.call("DELETE", f"/rooms/{self.room['roomId']}/sessions/{seen['ticket']}")
        wait_for("the app's turn", lambda: app.send(self.site + PAGE, accept="application/json").status == 200, 15)

        self.gateway_process.kill()
        self.assertGreaterEqual(Browser().send(self.site + PAGE).status, 500, "without a gateway the site is closed")

    def start_nginx(self, included):
        paths = "".join(f"{kind}_temp_path temp;" for kind in ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"])
        main = f"daemon off; master_process off; pid pid; events {{}} http {{ access_log off; {paths} include {included}; }}"
        (self.directory / "main.conf").write_text(main)
        return self.start("nginx", tool("nginx"), "-p", self.directory, "-e", "stderr", "-c", "main.conf")

    def test_nginx(self):
        path = self.configuration("nginx.conf")
        nginx = self.start_nginx(path)
        self.check_proxy()

        nginx.kill()
        path.write_text(path.read_text().replace("# error_page", "error_page"))
        self.start_nginx(path)
        wait_for("nginx", lambda: is_listening(self.port))
        self.assertEqual(Browser().send(self.site + PAGE).status, 200, "the commented line opens the site")

    def test_caddy(self):
        options = "admin off\nauto_https off\ndefault_bind 127.0.0.1"
        (self.directory / "main").write_text(f"{{\n{options}\n}}\nimport {self.configuration('Caddyfile')}\n")
        env = dict.fromkeys(["HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME"], self.directory)
        self.start("caddy", tool("caddy"), "run", "--adapter", "caddyfile", "--config", "main", env=env)
        self.check_proxy()

    def test_traefik(self):
        self.start(
            "traefik",
            tool("traefik"),
            "--global.checkNewVersion=false",
            "--global.sendAnonymousUsage=false",
            f"--entryPoints.web.address=127.0.0.1:{self.port}",
            f"--providers.file.filename={self.configuration('traefik-dynamic.yml')}",
        )
        self.check_proxy()

    def test_queue_it_connector(self):
        # .ci/tools installs all npm packages into one folder.
        modules = Path(os.path.realpath(tool("tsc"))).parents[2]
        room, script = self.room["roomId"], ROOT / "tests/deploy/queue_it_site.js"
        config = f"{self.gateway}/queue-it/status/integrationconfig/secure/{room}"
        self.start("site", tool("node"), script, self.port, config, room, self.room["secret"], env={"NODE_PATH": modules})
        ann, bob = self.queue_two_visitors()

        # This page cancels the session.
        self.assertEqual(ann.open(f"{self.site}/sale/thanks").text, "the shop at /sale/thanks")
        self.assertEqual(self.admit(bob).text, f"the shop at {PAGE}")

        eve = Browser()
        eve.open(f"{self.site}/sale?queueittoken=e_{room}~ts_9999999999~ce_false~q_1~rt_queue~h_00")
        self.assertEqual(eve.state(), "rejected")
        eve.open(f"{self.site}/admin")
        self.assertEqual(eve.state(), "invalid-link")
