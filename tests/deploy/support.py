"""Shared helpers of the deployment tests: programs, ports, processes and deadlines."""

import lzma
import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.error
import urllib.request
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def vestibule():
    """Returns the absolute path of the binary under test."""
    path = Path(os.environ.get("VESTIBULE_BIN", ROOT / "target/debug/vestibule")).resolve()
    if not path.is_file():
        raise AssertionError(f"{path} does not exist: run `just deploy`, or set VESTIBULE_BIN")
    return str(path)


def tool(name):
    """Returns the path of an outside program. A missing program fails the test."""
    path = shutil.which(name)
    if path is None:
        raise AssertionError(f"{name} is not on the PATH: .ci/tools installs it")
    return path


_ports = iter([10_000 + (os.getpid() * 97 + offset) % 20_000 for offset in range(20_000)])


def free_port():
    """Returns a new free loopback port below the ephemeral range, so that no connection takes it meanwhile."""
    for port in _ports:
        with socket.socket() as probe:
            try:
                probe.bind(("127.0.0.1", port))
            except OSError:
                continue
        return port
    raise OSError("no loopback port is free")


def environment(extra=None):
    """Returns the caller's environment without its own Vestibule settings, plus `extra`."""
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("VESTIBULE_")}
    return inherited | {name: str(value) for name, value in (extra or {}).items()}


def run(*command, env=None, cwd=None, stdin=None, timeout=120, check=True):
    """Runs a command to its end, and returns the `CompletedProcess`. With `check`, a failure shows its output."""
    command = [str(word) for word in command]
    done = subprocess.run(
        command, env=environment(env), cwd=cwd, input=stdin or "", capture_output=True, text=True, timeout=timeout
    )
    if check and done.returncode != 0:
        raise AssertionError(f"{' '.join(command)} exited with {done.returncode}:\n{done.stdout}{done.stderr}")
    return done


def released(commit, parent):
    """Returns a new directory with a release's source and program."""
    directory, shared = parent / commit, Path(os.environ.get("VESTIBULE_SHARED", ROOT.parent / "shared"))
    run("git", "archive", "--output", f"{directory}.tar", commit, cwd=os.environ.get("VESTIBULE_CHECKOUT", ROOT))
    shutil.unpack_archive(f"{directory}.tar", directory)
    (directory / "vestibule").write_bytes(lzma.decompress((shared / "data/released" / commit / "vestibule.xz").read_bytes()))
    (directory / "vestibule").chmod(0o755)
    return directory


def upgrade_with_a_stop(tool):
    """Returns the commands that the changelog gives for a release before 0.6.0."""
    block = re.search(rf"With {tool},.*?```console\n(.*?)```", (ROOT / "CHANGELOG.md").read_text(), re.DOTALL)[1]
    return block.strip()


def wait_for(what, condition, timeout=60, interval=0.1):
    """Returns the first true result of `condition`, or fails after `timeout` seconds."""
    deadline = time.monotonic() + timeout
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise AssertionError(f"timed out after {timeout} s waiting for {what}")
        time.sleep(interval)
    return result


def http_get(url, headers=None, timeout=5):
    """Returns the status and the body, without using a proxy. The status is 0 if there was no response."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        with opener.open(urllib.request.Request(url, headers=headers or {}), timeout=timeout) as response:
            return response.status, response.read().decode()
    except urllib.error.HTTPError as error:
        with error:
            return error.code, error.read().decode()
    except OSError as error:
        return 0, str(error)


class Process:
    """A background process whose output is appended to the file `log`."""

    def __init__(self, command, log, env=None, cwd=None):
        self.log = Path(log)
        with self.log.open("ab") as output:
            self.popen = subprocess.Popen(
                [str(word) for word in command],
                env=environment(env),
                cwd=cwd,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
            )

    def running(self):
        return self.popen.poll() is None

    def output(self):
        return self.log.read_text(errors="replace")

    def wait(self, timeout=60):
        """Returns the exit code."""
        return self.popen.wait(timeout)

    def stop(self, timeout=30):
        """Sends SIGTERM, and returns the exit code."""
        self.popen.send_signal(signal.SIGTERM)
        return self.wait(timeout)

    def kill(self):
        self.popen.kill()
        self.wait()


class ProcessTest(unittest.TestCase):
    """A test with a temporary `directory`. Its processes are killed at its end, and a failure prints their logs."""

    def run(self, result=None):
        result = result or self.defaultTestResult()
        problems = len(result.failures) + len(result.errors)
        self.processes = []
        with tempfile.TemporaryDirectory(prefix="vestibule-deploy-") as directory:
            self.directory = Path(directory)
            try:
                return super().run(result)
            finally:
                for process in self.processes:
                    process.kill()
                if len(result.failures) + len(result.errors) > problems:
                    for log, process in {process.log: process for process in self.processes}.items():
                        print(f"\n--- {log.name}", *process.output().splitlines()[-30:], sep="\n", file=sys.stderr)

    def start(self, name, *command, env=None, cwd=None):
        """Starts a process in the background, by default in `directory`, with the log `NAME.log`."""
        process = Process(command, self.directory / f"{name}.log", env, cwd or self.directory)
        self.processes.append(process)
        return process
