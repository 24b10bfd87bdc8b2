"""Runs a program's demo with one node, on loopback and in a temporary directory."""

import json
import os
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from waiting import TIMEOUT_SECONDS, wait_for

ARGUMENTS = "demo --json --http 127.0.0.1:0 --nodes 1 --groups 2 --password-cpu-share 100"
START_TIMEOUT_SECONDS = 300


@dataclass(frozen=True)
class Demo:
    program: Path
    http_address: str
    node_address: str

    def ctl_token(self, *options: str) -> str:
        command = [str(self.program), "ctl", "token", "--nodes", self.node_address, *options]
        done = subprocess.run(
            command, env=environment(), capture_output=True, text=True, timeout=TIMEOUT_SECONDS, check=False
        )
        if done.returncode != 0:
            raise RuntimeError(f"ctl token exited with {done.returncode}:\n{done.stderr}")
        return done.stdout.strip()


def environment() -> dict[str, str]:
    """Returns the caller's environment without the settings that would change the program's behaviour."""
    return {
        name: value
        for name, value in os.environ.items()
        if not name.startswith(("VESTIBULE_", "OTEL_")) and not name.upper().endswith("_PROXY")
    }


@contextmanager
def run_demo(program: Path) -> Iterator[Demo]:
    with tempfile.TemporaryDirectory(prefix="vestibule-writes-") as directory:
        output = Path(directory, "stdout")
        log = Path(directory, "stderr")
        with output.open("wb") as stdout, log.open("wb") as stderr:
            process = subprocess.Popen(
                [str(program), *ARGUMENTS.split()],
                cwd=directory,
                env=environment(),
                stdin=subprocess.DEVNULL,
                stdout=stdout,
                stderr=stderr,
            )

        def has_started() -> bool:
            if process.poll() is not None:
                raise RuntimeError(f"the demo exited with {process.returncode}")
            return output.read_text().endswith("\n")

        try:
            wait_for("the demo to start", has_started, START_TIMEOUT_SECONDS)
            started = json.loads(output.read_text())
            yield Demo(program, started["url"].removeprefix("http://"), started["nodes"][0]["grpc"])
        except Exception as error:
            error.add_note("The demo's log ends with:\n" + log.read_text(errors="replace")[-4000:])
            raise
        finally:
            process.kill()
            process.wait()
