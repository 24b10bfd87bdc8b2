"""Waits for a condition, with a deadline."""

import time
from collections.abc import Callable
from typing import TypeVar

TIMEOUT_SECONDS = 120

T = TypeVar("T")


def wait_for(what: str, condition: Callable[[], T | None], timeout_seconds: float = TIMEOUT_SECONDS) -> T:
    """Returns the first true result of `condition`, or raises `TimeoutError`."""
    deadline = time.monotonic() + timeout_seconds
    pause_seconds = 0.02
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"timed out after {timeout_seconds} s waiting for {what}")
        time.sleep(pause_seconds)
        pause_seconds = min(pause_seconds * 1.5, 1)
    return result
