"""Stands in for `systemctl` on the hosts of test_setup.py, and runs the package's units.

It restarts no service that has failed, and a timer never fires. A service's output goes to /var/log/NAME.log.
"""

import os
import signal
import socket
import subprocess
import sys
from pathlib import Path

from package_host import PackageHost
from support import run, wait_for

ENABLED = Path("/var/lib/enabled-units")
CADDY = "/usr/local/bin/caddy-with-test-ca"


class ThisHost(PackageHost):
    def __init__(self) -> None:
        self.enter = []


def main_pid(unit: str) -> int | None:
    try:
        pid = int(Path(f"/run/{unit}.pid").read_text())
        state = Path(f"/proc/{pid}/stat").read_text().split()[2]
    except (FileNotFoundError, ProcessLookupError):
        return None
    # A zombie whose other threads are still exiting holds its ports.
    return pid if state != "Z" or len(os.listdir(f"/proc/{pid}/task")) > 1 else None


def spawn(unit: str, command: list[str]) -> subprocess.Popen[bytes]:
    with open(f"/var/log/{unit}.log", "ab") as log:
        process = subprocess.Popen(
            command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, cwd="/", start_new_session=True
        )
    Path(f"/run/{unit}.pid").write_text(str(process.pid))
    return process


def start(unit: str) -> None:
    if main_pid(unit) or unit.endswith(".timer"):
        return
    if unit == "caddy":
        spawn(unit, [CADDY, "run"])
        return
    service = unit.removeprefix("vestibule-")
    settings = ThisHost().settings(service)
    if not all(map(os.path.exists, settings["ConditionPathExists"])):
        return
    for command in settings["ExecStartPre"]:
        run(command.lstrip("+"))
    notify = Path(f"/run/{unit}.notify")
    notify.unlink(missing_ok=True)
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
        systemd.bind(str(notify))
        systemd.settimeout(60)
        notify.chmod(0o666)
        # test_package.py traces the other services.
        process = spawn(unit, ThisHost().service_command(service, str(notify), is_traced=service == "init"))
        if settings["Type"] == ["notify"]:
            systemd.recv(64)
        if settings["Type"] == ["oneshot"] and process.wait(90) != 0:
            sys.exit(f"{unit} failed")


def stop(unit: str) -> None:
    if pid := main_pid(unit):
        os.kill(pid, signal.SIGTERM)
        wait_for(f"{unit} to stop", lambda: not main_pid(unit), interval=0.02)


def main(words: list[str]) -> None:
    ENABLED.mkdir(exist_ok=True)
    match words:
        case ["show", "--property", "User", "--value", "vestibule-node.service"]:
            print(ThisHost().settings("node")["User"][-1])
        case ["show", "--property", "ExecStart" | "LoadState", "--value", _]:
            pass
        case ["show", "-P", "MainPID", *units]:
            print(*(main_pid(unit) or 0 for unit in units), sep="\n")
        case ["is-enabled", unit]:
            sys.exit(not (ENABLED / unit).exists())
        case ["enable", "--now", *units]:
            main(["enable", *units])
            main(["start", *units])
        case ["enable", *units]:
            for unit in units:
                (ENABLED / unit).touch()
        case ["disable", "--now", *units]:
            for unit in units:
                (ENABLED / unit).unlink(missing_ok=True)
            main(["stop", *units])
        case ["start", *units]:
            for unit in units:
                start(unit)
        case ["stop", *units]:
            for unit in units:
                stop(unit)
        case ["restart", *units]:
            main(["stop", *units])
            main(["start", *units])
        case ["reload-or-restart", "caddy"]:
            if main_pid("caddy"):
                run(CADDY, "reload")
            main(["enable", "--now", "caddy"])
        case ["reboot"]:
            main(["restart", *os.listdir(ENABLED)])
        case _:
            sys.exit(f"systemctl.py does not know {words}")


if __name__ == "__main__":
    os.umask(0o022)
    main([word for word in sys.argv[1:] if word != "--quiet"])
