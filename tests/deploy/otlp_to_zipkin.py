"""Receives OTLP over gRPC and posts the spans to Jaeger's Zipkin port, as the OpenTelemetry Collector would.

conda-forge has only Jaeger 1.31, which predates its OTLP receiver, and no collector.
"""

import json
import urllib.request
from concurrent.futures import ThreadPoolExecutor

import grpc
from opentelemetry.proto.collector.trace.v1 import trace_service_pb2, trace_service_pb2_grpc

KINDS = {2: "SERVER", 3: "CLIENT"}


def attributes(owner):
    return {it.key: str(getattr(it.value, it.value.WhichOneof("value"))) for it in owner.attributes}


class Bridge(trace_service_pb2_grpc.TraceServiceServicer):
    """Keeps every request as it was received, in `requests`."""

    def __init__(self, port, zipkin_url):
        self.zipkin_url, self.requests = zipkin_url, []
        self.server = grpc.server(ThreadPoolExecutor(2))
        trace_service_pb2_grpc.add_TraceServiceServicer_to_server(self, self.server)
        self.server.add_insecure_port(f"127.0.0.1:{port}")
        self.server.start()

    def Export(self, request, context):
        self.requests.append(request)
        spans = [
            {
                "traceId": span.trace_id.hex(),
                "id": span.span_id.hex(),
                "name": span.name,
                "timestamp": span.start_time_unix_nano // 1000,
                "duration": max(1, (span.end_time_unix_nano - span.start_time_unix_nano) // 1000),
                "localEndpoint": {"serviceName": attributes(resource.resource)["service.name"]},
                "tags": attributes(span) | {"link": link.trace_id.hex() for link in span.links},
            }
            | ({"parentId": span.parent_span_id.hex()} if span.parent_span_id else {})
            | ({"kind": KINDS[span.kind]} if span.kind in KINDS else {})
            for resource in request.resource_spans
            for scope in resource.scope_spans
            for span in scope.spans
        ]
        post = urllib.request.Request(self.zipkin_url, json.dumps(spans).encode(), {"Content-Type": "application/json"})
        urllib.request.build_opener(urllib.request.ProxyHandler({})).open(post, timeout=10).close()
        return trace_service_pb2.ExportTraceServiceResponse()
