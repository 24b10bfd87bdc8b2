"""Sends HTTP requests to the demo."""

import json
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPMessage
from typing import Any

from waiting import TIMEOUT_SECONDS, wait_for


@dataclass(frozen=True)
class Upload:
    """A request body that is not JSON."""

    content_type: str
    content: bytes


@dataclass(frozen=True)
class Response:
    status: int
    headers: HTTPMessage
    content: bytes

    @property
    def succeeded(self) -> bool:
        return self.status < 400

    @property
    def json(self) -> Any:
        """The parsed body, or `None` if it is not JSON."""
        return json.loads(self.content) if "json" in self.headers.get_content_type() else None

    @property
    def asks_for_retry(self) -> bool:
        """Whether the request had no effect and may succeed later."""
        return self.status == 503 and b"outcome_unknown" not in self.content


def send(address: str, method: str, path: str, headers: dict[str, str], body: object = None) -> Response:
    """Sends a request, and repeats it while the server is unavailable. `body` is an `Upload` or a JSON value."""
    content = None
    if isinstance(body, Upload):
        content = body.content
        headers = headers | {"Content-Type": body.content_type}
    elif body is not None:
        content = json.dumps(body).encode()
        headers = headers | {"Content-Type": "application/json"}

    def attempt() -> Response | None:
        connection = HTTPConnection(address, timeout=TIMEOUT_SECONDS)
        try:
            connection.request(method, path, content, headers)
            reply = connection.getresponse()
            response = Response(reply.status, reply.headers, reply.read())
        finally:
            connection.close()
        return None if response.asks_for_retry else response

    return wait_for(f"another status than 503 from {method} {path}", attempt)
