#!/usr/bin/env python3
"""Kills a release's cluster during a sale, and stores its data with the codes and links that it had issued.

It writes `killed.tar.zst` and `killed.json` into `tests/released/COMMIT`, for `tests/program/released_data/killed.rs`.
If that test finds a publication or a refund finished, the kill came too late: record again.
"""

import argparse
import json
import subprocess
import sys
import tempfile
import time
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

from api_client import Client
from cluster_processes import Cluster
from small_sale import Purchase, Sale
from smtp_receiver import SmtpReceiver, local_path, receive_emails
from values import PASSWORD, in_days
from waiting import wait_for

RELEASED = Path(__file__).resolve().parents[1] / "released"
# The publication of this many dates outlasts a purchase.
DATE_COUNT = 40
ATTEMPTS_MAX = 20


@dataclass(frozen=True)
class Link:
    kind: str
    path: str
    # The link's holder submits these fields on its page, if any, and then sees this text.
    shows: str
    form: dict[str, str] | None = None


@dataclass(frozen=True)
class Answer:
    path: str
    # A buyer's access token, or `None` for the organiser.
    token: str | None
    body: Any


@dataclass
class Killed:
    """The content of `killed.json`."""

    showtime: str
    killed_at: int = 0
    # The order that was acknowledged after the last checkpoint.
    last_order: str = ""
    refunded_order: str = ""
    published_event: str | None = None
    # The backup has these codes and all links.
    codes: list[str] = field(default_factory=list)
    last_codes: list[str] = field(default_factory=list)
    links: list[Link] = field(default_factory=list)
    # What the release itself answers after it has recovered from the kill.
    answers: list[Answer] = field(default_factory=list)


def codes_of(sale: Sale, purchase: Purchase) -> list[str]:
    if not sale.has("/orders/{order}/passes"):
        return []
    passes = purchase.buyer.get(f"/orders/{purchase.order_id}/passes")["items"]
    return [it["code"] for it in passes if it["state"] == "valid"]


def issue_links(sale: Sale, purchases: list[Purchase], mail: SmtpReceiver) -> list[Link]:
    """Each order gets one kind of link, because a new link can replace the emailed one."""
    ann, bob, cy, dee = purchases
    organiser = sale.organiser
    links = []
    if sale.has("/orders/{order}/link"):
        url = organiser.call("POST /orders/{order}/link", bob.order_id)["url"]
        links.append(Link("order", local_path(url), "row A, seat 2", form={}))
    if sale.has("/mails"):
        links.append(Link("order", mail.link(ann.email, "/t/"), "row A, seat 1"))
        url = organiser.call("POST /orders/{order}/short-link", cy.order_id)["url"]
        links.append(Link("order", local_path(url), "row A, seat 3"))

        organiser.call("POST /invitations", body={"email": "door@example.org", "role": "door"})
        links.append(Link("invitation", mail.link("door@example.org", "/invitations/"), "door@example.org"))
        account = {"email": "eve@example.org", "password": PASSWORD, "name": "Eve"}
        organiser.as_caller("anonymous", None).call("POST /auth/register", body=account)
        path = mail.link("eve@example.org", "/account/confirm/")
        links.append(Link("confirmation", path, "eve@example.org", form={"password": PASSWORD}))
    if sale.has("/passes/{pass}/transfer"):
        given = dee.buyer.get(f"/orders/{dee.order_id}/passes")["items"][0]["passId"]
        dee.buyer.call("POST /passes/{pass}/transfer", given, body={"email": "friend@example.org"})
        links.append(Link("transfer", mail.link("friend@example.org", "/passes/"), given, form={}))
    return links


def buy_with_slow_refunds(sale: Sale, showtime: str) -> Purchase:
    """Where the sandbox has a payment page, the order's refund will stay pending for two minutes."""
    if not sale.has("/sandbox/payments/{reference}"):
        return sale.buy(showtime, "refunded@example.org", 1)
    purchase = sale.order(*sale.hold(showtime, 1), "refunded@example.org")
    payment = purchase.buyer.call("POST /orders/{order}/payments", purchase.order_id, body={"method": {"type": "card"}})
    reference = payment["redirectUrl"].split("?")[0].rsplit("/", 1)[1]
    purchase.buyer.call("POST /sandbox/payments/{reference}", reference, body={"action": "pay", "refunds": "hang"})
    wait_for("the payment", lambda: purchase.buyer.get(f"/orders/{purchase.order_id}")["state"] == "completed")
    return purchase


def refund(sale: Sale, purchase: Purchase) -> None:
    sale.organiser.call("POST /orders/{order}/refunds", purchase.order_id, body={"reason": "Ill"}, with_key=True)


def begin_publication(sale: Sale, pool: ThreadPoolExecutor) -> tuple[str, Future[Any]]:
    """Returns the event and the running request, as soon as the cluster has stored the first new date."""
    organiser = sale.organiser
    first = sale.new_showtime("Run", days=40)
    dates = {"startsAt": [in_days(41 + day) for day in range(DATE_COUNT)]}
    draft = organiser.call("POST /showtimes/{showtime}/copy", first["showtimeId"], body=dates, with_key=True)
    request = pool.submit(organiser.call, "POST /showtimes/{showtime}/publish", draft["showtimeId"], with_key=True)
    event = first["eventId"]
    wait_for("the first date", lambda: request.done() or len(organiser.get(f"/events/{event}")["showtimes"]) > 1)
    return event, request


def last_checkpoint_at(cluster: Cluster) -> float:
    return max(path.stat().st_mtime for path in cluster.data.glob("node*/checkpoint/**/*") if path.is_file())


def read_answers(sale: Sale, showtime: str, purchases: list[Purchase]) -> list[Answer]:
    def answer(caller: Client, path: str) -> Answer:
        body = caller.get(path)
        # These depend on other showtimes and on the time.
        stable = {name: value for name, value in body.items() if name not in ("sequence", "rateAchieved")}
        return Answer(path, None if caller is sale.organiser else caller.token, stable)

    answers = [answer(sale.organiser, f"/showtimes/{showtime}{part}") for part in ("", "/seats", "/report")]
    for purchase in purchases:
        order = answer(purchase.buyer, f"/orders/{purchase.order_id}")
        if order.body["state"] != "completed":
            raise RuntimeError(f"the release itself has lost {purchase.order_id}")
        answers.append(order)
        if sale.has("/orders/{order}/passes"):
            answers.append(answer(purchase.buyer, f"/orders/{purchase.order_id}/passes"))
    return answers


def record(cluster: Cluster, mail: SmtpReceiver, archive: Path) -> Killed | None:
    """Returns `None` if a checkpoint or the end of the publication came before the kill."""
    sale = Sale(cluster.start())
    if sale.has("/mails"):
        cluster.start_relay(mail)
    showtime = sale.new_showtime("Play", days=30)["showtimeId"]
    killed = Killed(showtime)
    names = ["ann", "bob", "cy", "dee"]
    purchases = [sale.buy(showtime, f"{name}@example.org", seat, seat + 4) for seat, name in enumerate(names, 1)]
    killed.links = issue_links(sale, purchases, mail)
    killed.codes = [code for purchase in purchases for code in codes_of(sale, purchase)]
    cluster.ctl("backup", "--out", "backup")

    refunded = buy_with_slow_refunds(sale, sale.new_showtime("Concert", days=31)["showtimeId"])
    killed.refunded_order = refunded.order_id
    has_slow_refunds = sale.has("/sandbox/payments/{reference}")
    if has_slow_refunds:
        refund(sale, refunded)
        path = f"/orders/{refunded.order_id}/transactions"
        wait_for("the provider's answer", lambda: "pending" in json.dumps(sale.organiser.get(path)))
    buyer, hold = sale.hold(showtime, 9, 10)
    with ThreadPoolExecutor() as pool:
        publication = None
        if sale.has("/showtimes/{showtime}/publish"):
            killed.published_event, publication = begin_publication(sale, pool)
        ordered_at = time.time()
        last = sale.order(buyer, hold, "last@example.org")
        sale.pay(last)
        if not has_slow_refunds:
            refund(sale, refunded)
        cluster.kill()
        killed.killed_at = time.time_ns() // 1_000_000
    if last_checkpoint_at(cluster) > ordered_at or (publication and not publication.exception()):
        return None
    pack = ["tar", "--create", "--use-compress-program", "zstd -19", "--file", str(archive), "data", "backup"]
    subprocess.run(pack, cwd=cluster.directory, check=True)

    sale.organiser = cluster.start()
    killed.last_order = last.order_id
    killed.last_codes = codes_of(sale, last)
    killed.answers = read_answers(sale, showtime, [*purchases, last])
    return killed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="the release's vestibule binary")
    parser.add_argument("commit", help="the release's directory in tests/released")
    arguments = parser.parse_args()
    out = RELEASED / arguments.commit
    if not out.is_dir():
        parser.error(f"{out} does not exist")
    if (out / "killed.json").exists():
        parser.error(f"{out}/killed.json exists: delete it first, and record only with that release's program")
    for _ in range(ATTEMPTS_MAX):
        with (
            tempfile.TemporaryDirectory(prefix="vestibule-killed-") as directory,
            receive_emails() as mail,
            Cluster(arguments.program.resolve(), Path(directory)) as cluster,
        ):
            killed = record(cluster, mail, out / "killed.tar.zst")
        if killed:
            (out / "killed.json").write_text(json.dumps(asdict(killed), indent=1) + "\n")
            print(f"wrote {out}/killed.json and killed.tar.zst")
            return 0
        print("the kill came too late: trying again", file=sys.stderr)
    return 1


if __name__ == "__main__":
    sys.exit(main())
