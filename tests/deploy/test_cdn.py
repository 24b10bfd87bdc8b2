"""The sample nginx answers waiting browsers' polls from its cache."""

import http.client
import json
import re
import time
from concurrent.futures import ThreadPoolExecutor

from local_cluster import ClusterTest
from support import ROOT, free_port, http_get, tool, wait_for


class CachingProxy(ClusterTest):
    def test_load_of_the_gateway_does_not_grow_with_the_browsers(self):
        self.found(1)
        self.start_gateway()
        path, port = f"/api/v1{self.sell()}/queue", free_port()
        temporary = "".join(f"{kind}_temp_path temp;" for kind in ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"])
        text = (ROOT / "deploy/nginx.conf").read_text()
        for pattern, replacement in {
            r"(?m)^ *(user|worker_rlimit_nofile|worker_connections|ssl_\w+) .*": "",
            r"pid /run/nginx.pid;": "pid pid; daemon off; master_process off;",
            r"access_log off;": f"access_log off; {temporary}",
            r"/var/cache/nginx-vestibule": "cache",
            r"10\.0\.0\.1[12]:8080": self.http,
            r"listen 80;": f"listen 127.0.0.1:{free_port()};",
            r"listen 443 ssl http2;": f"listen 127.0.0.1:{port};",
        }.items():
            text, count = re.subn(pattern, replacement, text)
            self.assertTrue(count, pattern)
        (self.directory / "nginx.conf").write_text(text)
        self.start("nginx", tool("nginx"), "-p", self.directory, "-e", "stderr", "-c", "nginx.conf")
        wait_for("nginx", lambda: http_get(f"http://127.0.0.1:{port}/health/live")[0] == 200)

        def poll(browser):
            connection = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
            connection.request("GET", path, headers={"Accept": "application/json", "Cookie": f"session={browser}"})
            status = json.load(connection.getresponse())
            connection.close()
            return status

        def served():
            metrics = http_get(f"http://{self.http}/metrics")[1]
            return sum(map(int, re.findall(r'requests_total{.*/queue".*} (\d+)', metrics)))

        for browsers in 300, 3000:
            before, began = served(), time.monotonic()
            with ThreadPoolExecutor(16) as pool:
                self.assertEqual({it["state"] for it in pool.map(poll, range(browsers))}, {"open"})
            reached, seconds = served() - before, time.monotonic() - began
            print(f"{browsers} polls in {seconds:.1f} s: {reached} reached the gateway")
            self.assertLessEqual(reached, seconds + 2)
        self.assertGreater(served(), 0)
        self.call(f"{path.removeprefix('/api/v1')}/message", self.staff, {"text": "Hello"})
        wait_for("the change", lambda: poll(0)["message"] == "Hello")
