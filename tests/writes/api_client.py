"""An API client that behaves like a program written for a release, and records the results of its writes."""

import re
import uuid
from dataclasses import dataclass, replace
from typing import Any

from recorder import Recorder
from transport import Response, send
from waiting import wait_for

# The operations whose OpenAPI description required an `Idempotency-Key` in their first release. No other gets one.
NEEDS_IDEMPOTENCY_KEY = re.compile(
    r"PATCH /(counter-)?holds/\{hold\}"
    r"|POST /(orders|refunds)"
    r"|POST /showtimes/\{showtime\}/(holds|counter-holds|counter-sales|complimentary-sales)"
    r"|POST /orders/\{order\}/(payments|returns|pass-refunds|exchanges|transfers|own-refunds|counter-refunds)"
    r"|POST /orders/\{order\}/(counter-payments|write-offs)"
)


class CallError(Exception):
    """A request failed, and the rest of its scenario depends on it."""

    def __init__(self, operation: str, caller: str, response: Response) -> None:
        super().__init__(
            f"{operation} as {caller}: {response.status} {response.content[:400].decode(errors='replace')}"
        )
        self.operation = operation


@dataclass(frozen=True)
class Client:
    """One caller. An operation is a method and an OpenAPI path, and `ids` fill the path's parameters in order."""

    address: str
    name: str
    token: str | None
    recorder: Recorder | None
    # These callers try each write first, so that the recording shows which of them the release permitted.
    lesser_callers: tuple["Client", ...] = ()

    def as_caller(self, name: str, token: str | None) -> "Client":
        return replace(self, name=name, token=token, lesser_callers=())

    def unrecorded(self) -> "Client":
        """Returns the same caller for preparing a scenario, with calls that other scenarios record."""
        return replace(self, recorder=None, lesser_callers=())

    def attempt(self, operation: str, *ids: object, body: object = None, with_key: bool = False) -> Response:
        """Sends a request that may fail."""
        for caller in self.lesser_callers:
            if self.recorder and self.recorder.is_worth_trying(operation, caller.name):
                caller.attempt(operation, *ids, body=body, with_key=with_key)
        response = self._send(operation, ids, body, with_key)
        if self.recorder:
            self.recorder.add(operation, self.name, response)
        return response

    def call(self, operation: str, *ids: object, body: object = None, with_key: bool = False) -> Any:
        """Sends a request that must succeed, and returns the response's JSON."""
        response = self.attempt(operation, *ids, body=body, with_key=with_key)
        if not response.succeeded:
            raise CallError(operation, self.name, response)
        return response.json

    def call_until(self, operation: str, *ids: object, pending_status: int) -> None:
        """Repeats a request while a slow machine makes it answer with `pending_status`, and records the last result."""

        def attempt() -> Response | None:
            response = self._send(operation, ids, None, with_key=False)
            return None if response.status == pending_status else response

        response = wait_for(f"the result of {operation}", attempt)
        if self.recorder:
            self.recorder.add(operation, self.name, response)

    def get(self, path: str) -> Any:
        return self.unrecorded().call(f"GET {path}")

    def _send(self, operation: str, ids: tuple[object, ...], body: object, with_key: bool) -> Response:
        method, template = operation.split()
        headers = {}
        if self.token:
            headers["Authorization"] = f"Bearer {self.token}"
        if with_key or NEEDS_IDEMPOTENCY_KEY.fullmatch(operation):
            headers["Idempotency-Key"] = str(uuid.uuid4())
        path = re.sub(r"\{\w+\}", "{}", template).format(*ids)
        return send(self.address, method, f"/api/v1{path}", headers, body)
