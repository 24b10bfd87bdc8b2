"""The sample nginx answers waiting browsers' polls from its cache, and the sample Varnish keeps threads for pages."""

import http.client
import json
import re
import socket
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

    def test_varnish_serves_pages_while_more_browsers_want_a_stream_than_it_has_threads(self):
        scale, default_threads_per_pool, pools = 100, 5000, 2
        self.found(1)
        self.start_gateway()
        page, port = self.sell(), free_port()
        host, gateway_port = self.http.split(":")
        text = re.sub(r"10\.0\.0\.1[12]", host, (ROOT / "deploy/varnish.vcl").read_text()).replace("8080", gateway_port)
        text = re.sub(r"(?<=\.max_connections = )\d+", lambda limit: str(int(limit[0]) // scale), text)
        (self.directory / "varnish.vcl").write_text(text)
        threads = default_threads_per_pool // scale
        options = ["-F", "-j", "none", "-T", "none", "-n", self.directory / "varnish", "-f", self.directory / "varnish.vcl"]
        options += ["-p", f"thread_pool_min={threads}", "-p", f"thread_pool_max={threads}"]
        varnish = self.start("varnish", tool("varnishd"), *options, "-a", f"127.0.0.1:{port}")
        # After SIGKILL, Varnish's worker would keep running.
        self.addCleanup(varnish.stop)

        def open_stream():
            stream = self.enterContext(socket.create_connection(("127.0.0.1", port), 30))
            stream.sendall(f"GET /api/v1{page}/queue/live HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".encode())
            response = self.enterContext(http.client.HTTPResponse(stream))
            response.begin()
            if response.status == 200:
                self.assertTrue(response.read1(), "the first event is not held back")
            return response.status

        wait_for("Varnish", lambda: http_get(f"http://127.0.0.1:{port}{page}")[0] == 200)
        wait_for("a stream", lambda: open_stream() == 200)
        self.assertEqual({open_stream() for _ in range(threads * pools + 10)}, {200, 503})
        for path in page, f"/api/v1{page}/queue":
            self.assertEqual(http_get(f"http://127.0.0.1:{port}{path}")[0], 200, path)
