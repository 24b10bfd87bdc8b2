"""Measures a relay's flow control against receivers that behave like hosted services: `just bench-delivery`."""

import argparse
import os
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tests/deploy"))

from delivery_support import Endpoint, MailServer, Sale
from support import Process, wait_for


def webhooks(sale: Sale, orders: int) -> None:
    """Sends a sale's events to an endpoint that answers in 100 ms and is ordered per order."""
    endpoint = Endpoint(latency=0.1)
    made = sale.call("/webhook-endpoints", {"url": endpoint.url, "events": ["*"]})
    sale.call(f"/webhook-endpoints/{made['endpointId']}/flow-control", {"ordering": "order"})
    sale.buy_many(orders)
    sale.start_relay()
    wait_for("all orders", lambda: sum(it["type"] == "orders.completed" for _, it in endpoint.events) >= orders, timeout=600)
    events = list(endpoint.events)
    last: dict[str, int] = {}
    for _, event in events:
        if order := event["data"].get("orderId"):
            assert last.get(order, 0) < event["sequence"], f"{order} is out of order"
            last[order] = event["sequence"]
    print(f"webhooks: {len(events)} events at {len(events) / (events[-1][0] - events[0][0]):.0f} a second (goal: 150)")


def email(sale: Sale, orders: int) -> None:
    """Counts the logins with a wrong password, and then the throttled sends at 14 a second, each for a minute."""
    sale.buy_many(orders)
    server = MailServer(per_second=14, accepts_login=False)
    relay = sale.start_relay(server.settings("per_second = 14"))
    wait_for("the first login", lambda: server.logins)
    time.sleep(60)
    logins = sum(at - server.logins[0] <= 60 for at in server.logins)
    print(f"wrong password: {logins} logins in the first minute, with {orders} emails waiting (goal: at most 10)")

    relay.stop()
    server.accepts_login = True
    sale.start_relay(server.settings("per_second = 14"))
    wait_for("the first email", lambda: server.accepted, timeout=120)
    time.sleep(60)
    sent, seconds = len(server.accepted), server.accepted[-1][0] - server.accepted[0][0]
    share = 100 * server.throttled / (sent + server.throttled)
    print(f"limit of 14: {sent} emails at {sent / seconds:.1f} a second, {share:.2f} % throttled (goal: below 1 %)")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("benchmark", choices=["webhooks", "email"])
    parser.add_argument("--orders", type=int, help="by default 1,000 for webhooks and 10,000 for email")
    args = parser.parse_args()
    benchmark, orders = (webhooks, args.orders or 1_000) if args.benchmark == "webhooks" else (email, args.orders or 10_000)
    processes: list[Process] = []
    with tempfile.TemporaryDirectory() as name:

        def start(log: str, *command: Any, env: dict[str, str]) -> Process:
            processes.append(Process(command, Path(name) / f"{log}.log", env, name))
            return processes[-1]

        try:
            benchmark(Sale(start, Path(name), orders), orders)
            print(f"load average: {os.getloadavg()[0]:.1f} on {os.cpu_count()} cores")
        finally:
            for process in processes:
                process.kill()


if __name__ == "__main__":
    main()
