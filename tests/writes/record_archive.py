#!/usr/bin/env python3
"""Stores a release's continuous backup in `tests/deploy/archive/VERSION`, with sales between two full backups."""

import argparse
import shutil
import tempfile
from pathlib import Path

from cluster_processes import Cluster
from small_sale import Sale
from waiting import TIMEOUT_SECONDS, wait_for

ARCHIVES = Path(__file__).resolve().parents[1] / "deploy/archive"


def record(cluster: Cluster) -> Path:
    sale = Sale(cluster.start())
    archive = cluster.directory / "archive"
    shipper = cluster.spawn_client("ctl", "backup", "--follow", "--unencrypted", "--out", "archive/")
    wait_for("the first full backup", lambda: list(archive.glob("*.backup")))
    showtime = sale.new_showtime("Play", days=30)["showtimeId"]
    ann = sale.buy(showtime, "ann@example.org", 1, 2)
    sale.buy(showtime, "bob@example.org", 3)
    sale.organiser.call("POST /orders/{order}/refunds", ann.order_id, body={"reason": "Ill"}, with_key=True)
    wait_for("the refund", lambda: ann.buyer.get(f"/orders/{ann.order_id}")["state"] == "refunded")
    cluster.ctl("backup", "--out", "archive/")
    sale.buy(showtime, "cy@example.org", 1)
    # The shipper stores the rest of the log before it exits.
    shipper.terminate()
    if shipper.wait(TIMEOUT_SECONDS) != 0:
        raise RuntimeError(f"ctl backup --follow exited with {shipper.returncode}")
    return archive


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="the release's vestibule binary")
    parser.add_argument("version", help="the release's version, such as 0.6.0")
    arguments = parser.parse_args()
    out = ARCHIVES / arguments.version
    if out.exists():
        parser.error(f"{out} exists: delete it first, and record only with that release's program")
    with (
        tempfile.TemporaryDirectory(prefix="vestibule-archive-") as directory,
        Cluster(arguments.program.resolve(), Path(directory)) as cluster,
    ):
        shutil.copytree(record(cluster), out)
    print(f"wrote {out}")


if __name__ == "__main__":
    main()
