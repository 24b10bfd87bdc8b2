"""Installs the Debian package, and runs the commands of its units. It needs root.

Each test has a private network, and overlays on /etc, /usr and /var, so the machine is left unchanged. systemd itself does not
run: `service_command` applies a unit's user, directories and credentials, and records the system calls that it would refuse.
"""

import json
import re
import shlex
import socket
import tempfile
from collections import defaultdict
from functools import cache
from pathlib import Path

from support import ROOT, ProcessTest, run, tool, vestibule, wait_for

UNITS = "/usr/lib/systemd/system"
CONFIG = "/etc/vestibule/vestibule.toml"
DAEMONS = ["node", "gateway", "relay"]
SERVICES = [*DAEMONS, "backup", "continuous-backup"]
URL = "http://127.0.0.1:8080"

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
def system_calls(name):
    """Expands a group such as `@system-service`."""
    if not name.startswith("@"):
        return {name}
    members = [line.strip() for line in run(tool("systemd-analyze"), "syscall-filter", name).stdout.splitlines()[1:]]
    return set().union(*(system_calls(member) for member in members if member and not member.startswith("#")))


class PackageTest(ProcessTest):
    @classmethod
    def setUpClass(cls):
        directory = cls.enterClassContext(tempfile.TemporaryDirectory(prefix="vestibule-deb-"))
        cls.package = run(ROOT / "deploy/debian/build", vestibule(), directory, "-Znone").stdout.strip()

    def setUp(self):
        (self.directory / "layers").mkdir()
        machine = self.start("machine", tool("unshare"), "--mount", "--net", "sh", "-ec", PRIVATE_MACHINE)
        wait_for("the namespaces", lambda: "ready" in machine.output() or not machine.running())
        self.assertTrue(machine.running(), machine.output())
        self.enter = [tool("nsenter"), "--target", machine.popen.pid, "--mount", "--net"]
        self.install()

    def inside(self, *command, **options):
        return run(*self.enter, *command, **options)

    def shell(self, script):
        # Unlike Python's timeout, this one also ends the shell's children.
        return self.inside("timeout", "90", "sh", "-ec", script).stdout.strip()

    def exists(self, path):
        return self.shell(f"if [ -e {path} ] || [ -L {path} ]; then echo yes; fi") == "yes"

    def install(self):
        return self.inside("dpkg", "--no-triggers", "--install", self.package).stdout

    def settings(self, service):
        """Returns the values of each key in the installed unit and its drop-in."""
        settings = defaultdict(list)
        text = self.shell(f"cat {UNITS}/vestibule-{service}.service {UNITS}/vestibule-.service.d/*.conf $(ls {UNITS}/vestibule-{service}.service.d/* || true)")
        for key, value in re.findall(r"^(\w+)=(.*)$", text, re.MULTILINE):
            settings[key].append(value)
        return settings

    def service_command(self, service):
        """Returns a command that runs the unit's `ExecStart`. System calls outside its filter go to /run/SERVICE/refused."""
        settings = self.settings(service)
        (*_, user), (group,), (command,) = settings["User"], settings["Group"], settings["ExecStart"]
        owner = f"-o {user} -g {group}"
        self.shell(f"install -d {owner} /run/{service}")
        for credential in settings["LoadCredential"]:
            name, source = credential.split(":")
            self.shell(f"install {owner} -m 400 {source} /run/{service}/{name}")

        allowed = set()
        for rule in settings["SystemCallFilter"]:
            calls = set().union(*map(system_calls, rule.lstrip("~").split()))
            allowed = allowed - calls if rule.startswith("~") else allowed | calls

        mounts = [f"mount --bind /var/lib/{name} /var/lib/{name}" for name in settings["StateDirectory"]]
        mounts += [f"mount -o remount,bind,ro {path}" for path in ["/etc", "/usr", "/var"]]
        mounts += [f"mount -t tmpfs -o mode=0 tmpfs {path.lstrip('-')}" for path in settings["InaccessiblePaths"][0].split()]
        mounts += ["mount -t tmpfs tmpfs /tmp"]
        script = "\n".join([*mounts, f"umask {settings['UMask'][0]}", 'exec "$@"'])
        return [
            *(*self.enter, "unshare", "--mount", "sh", "-ec", script, "sh"),
            *("setpriv", "--reuid", user, "--regid", group, "--clear-groups", "--no-new-privs", "--reset-env"),
            *("env", "NOTIFY_SOCKET=/run/notify"),
            *(tool("strace"), "-D", "-f", "--seccomp-bpf", "-qq", "-o", f"/run/{service}/refused", "-e", "signal=none"),
            *("-e", "trace=!" + ",".join(f"?{call}" for call in sorted(allowed))),
            *shlex.split(command.replace("${CREDENTIALS_DIRECTORY}", f"/run/{service}")),
        ]

    def test_units_are_valid_and_hardened(self):
        units = [f"{UNITS}/vestibule-{service}.service" for service in SERVICES]
        # It reports unknown keys, but does not fail for them.
        verified = self.inside(tool("systemd-analyze"), "verify", *units, f"{UNITS}/vestibule-backup.timer")
        self.assertNotIn("vestibule", verified.stdout + verified.stderr)
        # The exposure may be 1.5 on a scale up to 10.
        self.inside("systemd-analyze", "security", "--offline=true", "--threshold=15", *units)

        (documented,) = re.findall(r"RestartPreventExitStatus=([\d ]+)", (ROOT / "docs/operations/run.md").read_text())
        self.assertEqual(self.settings("node")["RestartPreventExitStatus"], [documented])
        self.shell(f"echo 'no_such_option = 1' >>{CONFIG}")
        for service in DAEMONS:
            code = run(*self.service_command(service), check=False).returncode
            self.assertIn(str(code), self.settings(service)["RestartPreventExitStatus"][0].split(), service)

    def test_units_sell_tickets_with_the_sample_configuration(self):
        # nightly_systemd.py runs `setup`, and the script that gives the node its key.
        self.shell("""cd /etc/vestibule/certs; vestibule ctl certs . --node node-1 --gateway --operator
            chmod 644 *.pem; chown vestibule gateway.key; chown vestibule-node node-1.key""")
        self.shell(rf"sed -i 's/^\[gateway]$/&\nsandbox_payments = true/' {CONFIG}")
        daemons = []
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
            systemd.bind(f"/proc/{self.enter[2]}/root/run/notify")
            systemd.settimeout(60)
            self.shell("chmod 666 /run/notify")
            for service in DAEMONS:
                daemons.append(self.start(service, *self.service_command(service)))
                self.assertEqual(systemd.recv(64), b"READY=1", "a service starts without `ctl init`")
        said = self.shell(f"""export VESTIBULE_CONFIG={CONFIG}; vestibule ctl init
            until vestibule ctl health {URL}/health/ready; do sleep 1; done
            vestibule ctl sell --url {URL} --token "$(vestibule ctl token)"
            vestibule ctl backup --out /run/monday.backup""")
        (showtime,) = set(re.findall(r"showtime_\w+", said))

        everybody_buys = "--abandon 0% --decline 0% --gone 0% --leave 0%"
        report = json.loads(self.shell(f"vestibule rush --url {URL} --showtime {showtime} --buyers 3 {everybody_buys} --json"))
        self.assertEqual(report["ordersPaid"], 3)
        # The first password starts the hashing threads, which need further system calls.
        login = json.dumps({"email": "ann@example.org", "password": "not her password"})
        refusal = self.inside(tool("curl"), "-sS", "--noproxy", "*", "--json", login, f"{URL}/api/v1/auth/login")
        self.assertEqual(json.loads(refusal.stdout)["status"], 401)
        for port in [7190, 7191, 7192]:
            self.shell(f"vestibule ctl health http://127.0.0.1:{port}/metrics")

        run(*self.service_command("backup"))
        self.shell("vestibule ctl verify-backup /var/lib/vestibule-backups/")
        self.shell(f"echo 'unencrypted = true' >>{CONFIG}")
        daemons.append(shipper := self.start("shipper", *self.service_command("continuous-backup")))
        wait_for("the shipper's first backup", lambda: "backup_stored" in shipper.output())
        self.shell("vestibule ctl replay --from /var/lib/vestibule-backups/ --out /var/lib/vestibule-backups/latest")
        as_service = "setpriv --reuid vestibule --regid vestibule --clear-groups"
        readable = self.shell(f"{as_service} find /etc/vestibule -name '*.key' -readable")
        self.assertEqual({Path(key).name for key in readable.split()}, {"gateway.key"})

        self.assertEqual([daemon.stop() for daemon in reversed(daemons)], [0, 0, 0, 0])
        for service in SERVICES:
            # strace prints `???` for a thread that dies before it can read the call's number, even if the call is allowed.
            calls = self.shell(f"cat /run/{service}/refused").splitlines()
            self.assertEqual([call for call in calls if "???" not in call], [], service)

    def test_installed_manual_has_no_dead_links(self):
        manual = self.directory / "unpacked/usr/share/doc/vestibule"
        run("dpkg", "--extract", self.package, self.directory / "unpacked")
        links = [page.parent / it for page in manual.rglob("*.md") for it in re.findall(r"\]\(([^)#: ]+)[)#]", page.read_text())]
        self.assertGreater(len(links), 100)
        self.assertEqual([it for it in links if not it.exists()], [])

    def test_upgrade_and_removal_keep_the_configuration_and_purge_keeps_the_data(self):
        link = "/etc/systemd/system/multi-user.target.wants/vestibule-node.service"
        self.assertFalse(self.exists(link))
        self.assertEqual(self.shell("stat -c '%U:%G %a' /etc/vestibule"), "root:vestibule 750")
        notices = self.shell("zcat /usr/share/doc/vestibule/THIRD-PARTY-LICENSES.gz | grep -a -e LICENSE")
        for name in ["FONT-LICENSE", "qr-scanner/LICENSE", "tokio-1."]:
            self.assertIn(name, notices)
        kept = ["/var/lib/vestibule/data", "/etc/vestibule/certs/ca.key"]
        self.shell(f"echo '# edited' >>{CONFIG}; touch {' '.join(kept)}; systemctl enable vestibule-node")
        self.assertTrue(self.exists(link))

        self.assertIn("were not restarted", self.install())
        self.shell("dpkg --no-triggers --remove vestibule")
        self.assertFalse(self.exists("/usr/bin/vestibule"))
        self.assertEqual(self.shell(f"tail -n 1 {CONFIG}"), "# edited")

        purged = self.shell("dpkg --no-triggers --purge vestibule")
        for path in kept:
            self.assertTrue(self.exists(path), path)
            self.assertIn(f"Keeping {Path(path).parent}.", purged)
        for path in [CONFIG, link, "/var/lib/vestibule-backups"]:
            self.assertFalse(self.exists(path), path)
        self.assertNotIn("vestibule", self.shell("dpkg-statoverride --list || true"))
