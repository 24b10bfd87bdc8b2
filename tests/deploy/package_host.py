"""A host with the Debian package, but without systemd.

`service_command` applies a unit's user, directories and credentials, and records the system calls that systemd refuses.
"""

import atexit
import re
import shlex
import shutil
import tempfile
from collections import defaultdict
from functools import cache
from subprocess import CompletedProcess
from typing import Any

from support import ROOT, run, tool, vestibule

UNITS = "/usr/lib/systemd/system"

PRIVATE_MACHINE = """
mount -t tmpfs tmpfs layers
for name in etc usr var; do
  mkdir layers/$name layers/$name.work
  mount -t overlay overlay -o lowerdir=/$name,upperdir=$PWD/layers/$name,workdir=$PWD/layers/$name.work /$name
done
mount -t tmpfs tmpfs /run
ip link set lo up
echo ready
exec sleep infinity
"""


@cache
def package() -> str:
    """Builds the package once for all tests, and returns its path."""
    directory = tempfile.mkdtemp(prefix="vestibule-deb-")
    atexit.register(shutil.rmtree, directory)
    return run(ROOT / "deploy/debian/build", vestibule(), directory, "-Znone").stdout.strip()


@cache
def system_calls(name: str) -> set[str]:
    """Expands a group such as `@system-service`."""
    if not name.startswith("@"):
        return {name}
    members = [line.strip() for line in run(tool("systemd-analyze"), "syscall-filter", name).stdout.splitlines()[1:]]
    return set().union(*(system_calls(member) for member in members if member and not member.startswith("#")))


class PackageHost:
    enter: list[Any]
    """The words that run a command on the host."""

    def inside(self, *command: Any, **options: Any) -> CompletedProcess[str]:
        return run(*self.enter, *command, **options)

    def shell(self, script: str) -> str:
        # Unlike Python's timeout, this one also ends the shell's children.
        return self.inside("timeout", "90", "sh", "-ec", script).stdout.strip()

    def settings(self, service: str) -> dict[str, list[str]]:
        """Returns the values of each key in the installed unit and its drop-in."""
        settings = defaultdict(list)
        unit = f"{UNITS}/vestibule-{service}.service"
        text = self.shell(f"cat {unit} {UNITS}/vestibule-.service.d/*.conf $(ls {unit}.d/* || true)")
        for key, value in re.findall(r"^(\w+)=(.*)$", text, re.MULTILINE):
            settings[key].append(value)
        return settings

    def service_command(self, service: str, notify: str = "/run/notify", is_traced: bool = True) -> list[Any]:
        """Returns a command that runs the unit's `ExecStart`. Calls outside its filter go to /run/SERVICE/refused."""
        settings = self.settings(service)
        user = settings["User"][-1]
        (group,) = settings["Group"]
        (command,) = settings["ExecStart"]
        owner = f"-o {user} -g {group}"
        self.shell(f"install -d {owner} /run/{service}")
        for credential in settings["LoadCredential"]:
            name, source = credential.split(":")
            self.shell(f"install {owner} -m 400 {source} /run/{service}/{name}")

        tracer = []
        if is_traced:
            allowed: set[str] = set()
            for rule in settings["SystemCallFilter"]:
                calls = set().union(*map(system_calls, rule.lstrip("~").split()))
                allowed = allowed - calls if rule.startswith("~") else allowed | calls
            tracer = [tool("strace"), "-D", "-f", "--seccomp-bpf", "-qq", "-o", f"/run/{service}/refused"]
            tracer += ["-e", "signal=none", "-e", "trace=!" + ",".join(f"?{call}" for call in sorted(allowed))]

        hidden = settings["InaccessiblePaths"][0].split()
        mounts = [f"mount --bind /var/lib/{name} /var/lib/{name}" for name in settings["StateDirectory"]]
        mounts += [f"mount -o remount,bind,ro {path}" for path in ["/etc", "/usr", "/var"]]
        mounts += [f"mount -t tmpfs -o mode=0 tmpfs {path.lstrip('-')}" for path in hidden]
        mounts += ["mount -t tmpfs tmpfs /tmp"]
        script = "\n".join([*mounts, f"umask {settings['UMask'][0]}", 'exec "$@"'])
        return [
            *(*self.enter, "unshare", "--mount", "sh", "-ec", script, "sh"),
            *("setpriv", "--reuid", user, "--regid", group, "--clear-groups", "--no-new-privs", "--reset-env"),
            *("env", f"NOTIFY_SOCKET={notify}"),
            *tracer,
            *shlex.split(command.replace("${CREDENTIALS_DIRECTORY}", f"/run/{service}")),
        ]
