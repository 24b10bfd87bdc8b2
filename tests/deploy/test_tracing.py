"""A node, a gateway and a relay send their spans to a real Jaeger."""

import gzip
import json
import re
import threading
import urllib.parse
import urllib.request
import uuid
from http.server import BaseHTTPRequestHandler, HTTPServer

from aiosmtpd.controller import Controller
from opentelemetry.proto.collector.trace.v1 import trace_service_pb2 as otlp
from otlp_to_zipkin import Bridge
from support import ProcessTest, free_port, http_get, run, tool, vestibule, wait_for

EMAIL, NAME = "quillon.private@example.org", "Quillon Zarathustra"
CALLER_TRACE = "4bf92f3577b34da6a3ce929d0e0e4736"


class Inbox(list):
    async def handle_DATA(self, server, session, envelope):
        self.append(envelope.rcpt_tos)
        return f"250 queued for {envelope.rcpt_tos[0]}"


def tags(span):
    return {tag["key"]: tag["value"] for tag in span["tags"]}


def service_of(trace, span):
    return trace["processes"][span["processID"]]["serviceName"]


def outline(trace):
    """Returns each span as (service, parent's name, name, command)."""
    names = {span["spanID"]: span["operationName"] for span in trace["spans"]}
    parent = lambda span: next((names.get(it["spanID"], "missing") for it in span["references"]), None)
    return {
        (service_of(trace, span), parent(span), span["operationName"], tags(span).get("vestibule.command"))
        for span in trace["spans"]
    }


class Tracing(ProcessTest):
    def start_jaeger(self):
        """Starts Jaeger with every port on loopback, and returns the OTLP port."""
        listeners = """admin.http.host-port collector.grpc-server.host-port collector.http-server.host-port
            collector.zipkin.host-port http-server.host-port query.grpc-server.host-port query.http-server.host-port
            processor.jaeger-binary.server-host-port processor.jaeger-compact.server-host-port
            processor.zipkin-compact.server-host-port"""
        address = {name: f"127.0.0.1:{free_port()}" for name in listeners.split()}
        flags = [f"--{name}={value}" for name, value in address.items()]
        flags.append(f"--reporter.grpc.host-port={address['collector.grpc-server.host-port']}")
        self.start("jaeger", tool("jaeger-all-in-one"), *flags, env={"JAEGER_DISABLED": "true"})
        self.jaeger = f"http://{address['query.http-server.host-port']}"
        wait_for("Jaeger", lambda: http_get(f"http://{address['admin.http.host-port']}/")[0] == 200)
        port = free_port()
        self.bridge = Bridge(port, f"http://{address['collector.zipkin.host-port']}/api/v2/spans")
        self.addCleanup(self.bridge.server.stop, None)
        return port

    def start_cluster(self, otlp_port):
        self.inbox, smtp_port = Inbox(), free_port()
        smtp = Controller(self.inbox, hostname="127.0.0.1", port=smtp_port)
        smtp.start()
        self.addCleanup(smtp.stop)
        mail = f'[mail]\nhost = "127.0.0.1"\nport = {smtp_port}\nsecurity = "none"\nfrom = "tickets@example.org"\n'
        (self.directory / "relay.toml").write_text(mail)

        node, http, health = (f"127.0.0.1:{free_port()}" for _ in range(3))
        self.url = f"http://{http}"
        env = {
            "VESTIBULE_NODES": node,
            "VESTIBULE_PUBLIC_URL": self.url,
            "VESTIBULE_OTLP_ENDPOINT": f"http://127.0.0.1:{otlp_port}",
            "VESTIBULE_TRACE_SAMPLE_RATIO": "1",
        }
        flags = ["--id", "1", "--peers", f"1={node}", "--listen", node, "--data", "data", "--groups", "2"]
        self.start("node", vestibule(), "node", *flags, env=env)
        self.gateway = self.start("gateway", vestibule(), "gateway", "--http", http, "--sandbox-payments", env=env)
        self.start("relay", vestibule(), "relay", "--relay", "relay.toml", "--metrics", health, env=env)
        for address in http, health:
            wait_for(f"{address} to be ready", lambda: http_get(f"http://{address}/health/ready")[0] == 200)
        token = run(vestibule(), "ctl", "token", env=env).stdout.strip()
        sale = run(vestibule(), "ctl", "sell", "--url", self.url, "--token", token, env=env).stdout
        self.showtime = re.search(r"showtime_\w+", sale)[0]

    def call(self, path, token=None, body=None, headers=None, method="POST"):
        headers = {"Content-Type": "application/json", "Idempotency-Key": str(uuid.uuid4())} | (headers or {})
        headers |= {"Authorization": f"Bearer {token}"} if token else {}
        data = json.dumps(body or {}).encode() if method == "POST" else None
        request = urllib.request.Request(f"{self.url}/api/v1{path}", data, headers, method=method)
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=30) as response:
            return json.load(response)

    def buy(self, payment_headers=None):
        """Buys one ticket, and returns the order's id."""
        guest, queue = self.call("/auth/guest")["accessToken"], f"/showtimes/{self.showtime}/queue"
        ticket = self.call(f"{queue}/entries", guest)["ticketId"]
        entry = f"{queue}/entries/{ticket}"
        wait_for("the buyer's turn", lambda: self.call(entry, guest, method="GET")["state"] == "called")
        admitted = self.call(f"{entry}/claim", guest)["admissionToken"]
        hold = self.call(f"/showtimes/{self.showtime}/holds", admitted, {"best": {"quantity": 1}})["holdId"]
        order = self.call("/orders", guest, {"holdId": hold, "email": EMAIL, "name": NAME})["orderId"]
        self.call(f"/orders/{order}/payments", guest, {"method": {"type": "card", "token": "tok_ok"}}, payment_headers)
        return order

    def traces(self, query):
        status, body = http_get(f"{self.jaeger}/api/traces{query}")
        return json.loads(body)["data"] if status == 200 else []

    def order_traces(self, order):
        search = {"service": "vestibule-gateway", "operation": "order", "tags": json.dumps({"vestibule.order.id": order})}
        return self.traces(f"?{urllib.parse.urlencode(search)}")

    def wait_for_spans(self, find_traces, expected):
        try:
            wait_for("the spans", lambda: any(expected <= outline(trace) for trace in find_traces()), timeout=30)
        except AssertionError:
            self.fail(f"expected {expected}, but Jaeger has {[outline(trace) for trace in find_traces()]}")
        [trace] = find_traces()
        return trace

    def test_order_is_one_trace_across_three_processes(self):
        self.start_cluster(self.start_jaeger())
        pay = "POST /api/v1/orders/{order}/payments"
        payment = {
            ("vestibule-node", pay, "raft propose", "OpenPayment"),
            ("vestibule-gateway", pay, "payment provider call", None),
            ("vestibule-node", pay, "raft propose", "RecordPayment"),
        }
        email = {("vestibule-gateway", None, "order", None), ("vestibule-relay", "order", "deliver mail", None)}

        order = self.buy()
        self.wait_for_spans(lambda: self.order_traces(order), payment | email | {("vestibule-gateway", "order", pay, None)})
        self.assertEqual(self.inbox, [[EMAIL]])

        # A caller's own trace gets the payment, and links to the order's trace, which gets the email.
        order = self.buy({"traceparent": f"00-{CALLER_TRACE}-00f067aa0ba902b7-01"})
        of_order = self.wait_for_spans(lambda: self.order_traces(order), email)
        of_caller = self.wait_for_spans(lambda: self.traces(f"/{CALLER_TRACE}"), payment)
        [request] = [span for span in of_caller["spans"] if span["operationName"] == pay]
        self.assertEqual(tags(request)["link"], of_order["traceID"].zfill(32))

        # The last spans are sent at shutdown.
        http_get(f"{self.url}/api/v1/events?q={EMAIL}")
        self.assertEqual(self.gateway.stop(), 0)
        exported = "".join(str(request) for request in self.bridge.requests)
        self.assertIn("GET /api/v1/events", exported)
        for private in "quillon", "zarathustra", "tok_ok", "127.0.0.1":
            self.assertNotIn(private, exported.lower())

    def test_dead_collector_does_not_stop_sales(self):
        self.start_cluster(free_port())
        self.buy()
        wait_for("the email", lambda: self.inbox)
        wait_for("the warning", lambda: "spans were dropped" in self.gateway.output())
        self.assertEqual(self.gateway.stop(), 0)
        self.assertEqual(self.gateway.output().count("spans were dropped"), 1)

    def test_standard_variables_export_over_http_and_rejections_are_logged(self):
        received = []

        class Collector(BaseHTTPRequestHandler):
            def do_POST(self):
                body = gzip.decompress(self.rfile.read(int(self.headers["Content-Length"])))
                received.append((self.path, self.headers["team"], otlp.ExportTraceServiceRequest.FromString(body)))
                self.send_response_only(200)
                self.end_headers()
                rejection = {"rejected_spans": 1, "error_message": "over quota"}
                self.wfile.write(otlp.ExportTraceServiceResponse(partial_success=rejection).SerializeToString())

        collector = self.enterContext(HTTPServer(("127.0.0.1", 0), Collector))
        threading.Thread(target=collector.serve_forever, daemon=True).start()
        self.addCleanup(collector.shutdown)
        env = {
            "OTEL_EXPORTER_OTLP_ENDPOINT": f"http://127.0.0.1:{collector.server_port}/otlp",
            "OTEL_EXPORTER_OTLP_COMPRESSION": "gzip",
            "OTEL_EXPORTER_OTLP_HEADERS": "team=tickets",
            "OTEL_RESOURCE_ATTRIBUTES": "service.name=shop",
            "OTEL_TRACES_SAMPLER": "parentbased_always_on",
        }
        node, http = (f"127.0.0.1:{free_port()}" for _ in range(2))
        self.start("node", vestibule(), "node", "--id", 1, "--peers", f"1={node}", "--listen", node, "--data", "data")
        gateway = self.start("gateway", vestibule(), "gateway", "--http", http, "--nodes", node, "--trust-traceparent", env=env)
        wait_for("the gateway", lambda: http_get(f"http://{http}/health/ready")[0] == 200)
        http_get(f"http://{http}/api/v1/events")
        wait_for("the warning", lambda: "over quota" in gateway.output())
        path, team, request = received[0]
        resource = {it.key: it.value.string_value for it in request.resource_spans[0].resource.attributes}
        self.assertEqual((path, team, resource["service.name"]), ("/otlp/v1/traces", "tickets", "shop"))
        self.assertEqual(resource["service.instance.id"], f"{resource['host.name']}-{gateway.popen.pid}")
        http_get(f"http://{http}/api/v1/events", {"traceparent": f"00-{CALLER_TRACE}-00f067aa0ba902b7-01", "tracestate": "a=b"})
        wait_for("the caller's state", lambda: 'trace_state: "a=b"' in str(received))
