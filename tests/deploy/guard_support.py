"""A room, the sample shop, and real proxies with the configurations of deploy/guard."""

import html
import http.client
import json
import re
import socket
import threading
from collections import defaultdict, namedtuple
from http.server import ThreadingHTTPServer
from urllib.parse import urlencode, urljoin, urlsplit

from sample_shop import Shop
from support import ROOT, ProcessTest, free_port, http_get, run, tool, vestibule, wait_for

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


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


class GuardTest(ProcessTest):
    """Subclasses set the site's `scheme` and the room's `settings`. HTTPS uses tls.crt and tls.key in the directory."""

    def setUp(self):
        node, self.gateway_port, self.port = f"127.0.0.1:{free_port()}", free_port(), free_port()
        self.gateway, self.site = f"http://127.0.0.1:{self.gateway_port}", f"{self.scheme}://shop.example:{self.port}"
        env = {"VESTIBULE_NODES": node, "VESTIBULE_PUBLIC_URL": f"http://tickets.example:{self.gateway_port}"}
        flags = ["--id", "1", "--peers", f"1={node}", "--listen", node, "--data", "data", "--groups", "1"]
        self.start("node", vestibule(), "node", *flags, env=env)
        self.env, self.guard_ports = env, [self.gateway_port]
        flags = ["--http", f"127.0.0.1:{self.gateway_port}"]
        self.gateway_process = self.start("gateway", vestibule(), "gateway", *flags, env=env)
        wait_for("the gateway", lambda: http_get(f"{self.gateway}/health/ready")[0] == 200)
        self.room = self.create_room(env, self.settings)

    def create_room(self, env, settings):
        self.token = run(vestibule(), "ctl", "token", env=env).stdout.strip()
        settings = {"name": "Summer sale", "returnUrls": [f"{self.site}/sale"]} | settings
        # The room's id follows from the key, so it is the same in every cluster.
        key = {"idempotency_key": "create-the-summer-sale"}
        # A new cluster needs a moment to reach the version that has rooms.
        create = lambda: (response := self.call("POST", "/rooms", settings, **key)).status < 500 and response
        created = wait_for("the room", create)
        self.assertEqual(created.status, 201, created.text)
        return json.loads(created.text)

    def call(self, method, path, body=None, **headers):
        headers |= {"authorization": f"Bearer {self.token}", "content_type": "application/json"}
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
            "127.0.0.1:8080": f"127.0.0.1:{self.guard_ports[0]}",
            "127.0.0.1:8081": f"127.0.0.1:{self.guard_ports[-1]}",
            "127.0.0.1:3000": f"127.0.0.1:{shop.server_port}",
            "listen 80;": f"listen 127.0.0.1:{self.port};",
        }
        if self.scheme == "https":
            addresses["listen 80;"] = f"listen 127.0.0.1:{self.port} ssl; ssl_certificate tls.crt; ssl_certificate_key tls.key;"
            addresses["handle /.vestibule"] = "tls tls.crt tls.key\nhandle /.vestibule"
        path = self.directory / name
        path.write_text(re.sub("|".join(map(re.escape, addresses)), lambda found: addresses[found[0]], text))
        return path

    def start_nginx(self):
        paths = "".join(f"{kind}_temp_path temp;" for kind in ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"])
        http = f"access_log off; {paths} include {self.configuration('nginx.conf')};"
        (self.directory / "main.conf").write_text(f"daemon off; master_process off; pid pid; events {{}} http {{ {http} }}")
        self.start_proxy("nginx", "-p", self.directory, "-e", "stderr", "-c", "main.conf")

    def start_caddy(self):
        options = "admin off\nauto_https off\ndefault_bind 127.0.0.1"
        (self.directory / "main").write_text(f"{{\n{options}\n}}\nimport {self.configuration('Caddyfile')}\n")
        self.start_proxy("caddy", "run", "--adapter", "caddyfile", "--config", "main")

    def start_traefik(self):
        self.start_proxy(
            *("traefik", "--global.checkNewVersion=false", "--global.sendAnonymousUsage=false"),
            *(f"--entryPoints.web.address=127.0.0.1:{self.port}", f"--entryPoints.web.http.tls={self.scheme == 'https'}".lower()),
            f"--providers.file.filename={self.configuration('traefik-dynamic.yml')}",
        )

    def start_proxy(self, name, *words):
        self.start(name, tool(name), *words, env=dict.fromkeys(["HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME"], self.directory))
        exempt = ["--insecure", "--noproxy", "*", "--resolve", f"shop.example:{self.port}:127.0.0.1", f"{self.site}/webhooks/paid"]
        wait_for("an exempt path", lambda: '"none"' in run(tool("curl"), "-HVestibule-Ticket: mine", *exempt, check=False).stdout)
