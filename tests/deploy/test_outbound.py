"""A gateway reaches an issuer and a trace collector that have a private CA, directly and through a proxy."""

import http.client
import http.server
import json
import select
import socket
import socketserver
import ssl
import threading
import urllib.parse
from concurrent.futures import ThreadPoolExecutor

import grpc
from opentelemetry.proto.collector.trace.v1 import trace_service_pb2, trace_service_pb2_grpc
from support import ProcessTest, free_port, http_get, run, tool, vestibule, wait_for


class Issuer(http.server.BaseHTTPRequestHandler):
    """Publishes its metadata, and refuses every code."""

    def do_GET(self):
        url = f"https://{self.headers['Host']}"
        endpoints = {name: f"{url}/{name}" for name in ("authorization_endpoint", "token_endpoint", "jwks_uri")}
        self.respond(200, {"keys": [{"kty": "OKP"}]} if self.path == "/jwks_uri" else {"issuer": url} | endpoints)

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.respond(401, {"error": "invalid_client", "error_description": "AADSTS7000222: the keys are expired"})

    def respond(self, status, body):
        data = json.dumps(body).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(data)))
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(data)

    def log_message(self, *_):
        pass


class Proxy(Issuer):
    """Opens tunnels only to the loopback ports in `server.routes`."""

    def do_CONNECT(self):
        if self.path not in self.server.routes or self.headers["Proxy-Authorization"] != "Basic YW5uOnNlc2FtZQ==":
            return self.respond(403, {})
        with socket.create_connection(("127.0.0.1", self.server.routes[self.path])) as target:
            self.wfile.write(b"HTTP/1.1 200 Connection established\r\n\r\n")
            peers = {self.connection: target, target: self.connection}
            try:
                while (ready := select.select(list(peers), [], [], 30)[0]) and (data := ready[0].recv(65536)):
                    peers[ready[0]].sendall(data)
            except ConnectionError:
                pass


class Collector(trace_service_pb2_grpc.TraceServiceServicer):
    has_spans = False

    def Export(self, request, context):
        self.has_spans = True
        return trace_service_pb2.ExportTraceServiceResponse()


class Outbound(ProcessTest):
    def setUp(self):
        self.ca, self.certificate, self.key = (self.directory / name for name in ("ca.pem", "cert.pem", "key.pem"))
        request = (tool("openssl"), "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes")
        run(*request, "-subj", "/CN=CA", "-keyout", "ca.key", "-out", self.ca, cwd=self.directory)
        run(
            *(*request, "-subj", "/CN=server", "-keyout", self.key, "-out", self.certificate),
            *("-CA", self.ca, "-CAkey", "ca.key", "-addext", "basicConstraints=critical,CA:FALSE"),
            *("-addext", "subjectAltName=DNS:id.test,DNS:collector.test,IP:127.0.0.1"),
            cwd=self.directory,
        )
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.certificate, self.key)
        self.issuer_port = self.serve(Issuer, context).server_address[1]

    def serve(self, handler, context=None):
        server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), handler)
        server.daemon_threads = True
        if context:
            server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return server

    def start_gateway(self, providers, env):
        client = 'client_id = "us"\nclient_secret = "open-sesame"\n'
        settings = "".join(f"[providers.{name}]\n{client}{keys}\n" for name, keys in providers.items())
        (self.directory / "sign-in.toml").write_text(settings)
        node, self.http = f"127.0.0.1:{free_port()}", f"127.0.0.1:{free_port()}"
        self.start("node", vestibule(), "node", "--id", "1", "--peers", f"1={node}", "--listen", node, "--data", "data")
        flags = ["--nodes", node, "--http", self.http, "--public-url", f"http://{self.http}", "--sign-in", "sign-in.toml"]
        self.gateway = self.start("gateway", vestibule(), "gateway", *flags, env=env)
        wait_for("the gateway", lambda: http_get(f"http://{self.http}/health/ready")[0] == 200)

    def get(self, path, cookie=""):
        connection = http.client.HTTPConnection(self.http, timeout=30)
        self.addCleanup(connection.close)
        connection.request("GET", path, headers={"Accept": "text/html", "Cookie": cookie})
        with connection.getresponse() as response:
            return response

    def test_variables_apply_to_sign_in_and_traces(self):
        collector, server = Collector(), grpc.server(ThreadPoolExecutor(1))
        trace_service_pb2_grpc.add_TraceServiceServicer_to_server(collector, server)
        identity = grpc.ssl_server_credentials([(self.key.read_bytes(), self.certificate.read_bytes())])
        proxy = self.serve(Proxy)
        proxy.routes = {"id.test:443": self.issuer_port, "collector.test:443": server.add_secure_port("127.0.0.1:0", identity)}
        server.start()
        self.addCleanup(server.stop, None)
        env = {
            "SSL_CERT_FILE": self.ca,
            "HTTPS_PROXY": f"http://ann:sesame@127.0.0.1:{proxy.server_address[1]}",
            "VESTIBULE_OTLP_ENDPOINT": "https://collector.test",
            "VESTIBULE_TRACE_SAMPLE_RATIO": "1",
        } | dict.fromkeys(["https_proxy", "no_proxy", "NO_PROXY"], "")
        self.start_gateway({"id": 'issuer = "https://id.test"'}, env)

        begun = self.get("/account/with/id")
        self.assertEqual(begun.status, 303)
        state = urllib.parse.parse_qs(urllib.parse.urlsplit(begun.headers["Location"]).query)["state"][0]
        cookie = "; ".join(cookie.split(";")[0] for cookie in begun.headers.get_all("Set-Cookie"))
        for query, reason in [
            ("error=invalid_scope&error_description=No+such+scope", "invalid_scope: No such scope"),
            ("code=1", "401 invalid_client: AADSTS7000222"),
        ]:
            self.assertEqual(self.get(f"/account/with/id/back?state={state}&{query}", cookie).status, 403)
            wait_for(f"the log to have {reason}", lambda: reason in self.gateway.output(), timeout=10)
        wait_for("spans", lambda: collector.has_spans, timeout=20)

    def test_ca_file_applies_to_one_provider(self):
        issuer = f'issuer = "https://127.0.0.1:{self.issuer_port}"\n'
        self.start_gateway({"own": f'{issuer}ca_file = "ca.pem"', "other": issuer}, {})
        self.assertEqual([self.get(f"/account/with/{name}").status for name in ("own", "other")], [303, 403])
        self.assertIn("UnknownIssuer", self.gateway.output())

    def test_unusable_proxy_is_ignored_and_the_ca_still_applies(self):
        variables = {"https_proxy": f"socks5://ann:sesame@127.0.0.1:{free_port()}", "SSL_CERT_FILE": self.ca}
        self.start_gateway({"own": f'issuer = "https://127.0.0.1:{self.issuer_port}"\n'}, variables)
        self.assertEqual(self.get("/account/with/own").status, 303)
        self.assertIn("invalid HTTPS_PROXY", self.gateway.output())
        self.assertNotIn("sesame", self.gateway.output())

    def test_missing_ca_file_is_ignored(self):
        issuer = f'issuer = "https://127.0.0.1:{self.issuer_port}"\n'
        self.start_gateway({"own": issuer}, {"SSL_CERT_FILE": self.directory / "missing.pem"})
        self.assertEqual(self.get("/account/with/own").status, 403)
        self.assertIn("invalid SSL_CERT_FILE", self.gateway.output())

    def test_relay_settings_are_checked_at_start(self):
        flags = ["check-config", "relay", "--nodes", "127.0.0.1:1", "--public-url", "http://127.0.0.1", "--relay", "r.toml"]
        for settings, error in [
            ('[push]\nurl = "https://127.0.0.1/3/device/{to}"\nformat = "json"\nbody = { to = "{to}" }', "placeholders"),
            ('[brokers.a]\nkind = "kafka"\nservers = ["localhost"]\ntopic = "t"\nper_second = 1\nnkey = "S"', "does not apply"),
            ('[brokers.a]\nkind = "nats"\nurl = "nats://localhost"\nnkye = "S"', "unknown field `nkye`"),
        ]:
            (self.directory / "r.toml").write_text(settings)
            self.assertIn(error, run(vestibule(), *flags, cwd=self.directory, check=False).stdout)
