"""Installs the Debian package, and runs the commands of its units. It needs root.

Each test has a private network, and overlays on /etc, /usr and /var, so the machine is left unchanged.
"""

import json
import re
import socket
from pathlib import Path

from package_host import PRIVATE_MACHINE, UNITS, PackageHost, package
from support import ROOT, ProcessTest, run, tool, wait_for

CONFIG = "/etc/vestibule/vestibule.toml"
DAEMONS = ["node", "gateway", "relay"]
SERVICES = [*DAEMONS, "backup", "continuous-backup"]
URL = "http://127.0.0.1:8080"


class PackageTest(ProcessTest, PackageHost):
    def setUp(self):
        (self.directory / "layers").mkdir()
        machine = self.start("machine", tool("unshare"), "--mount", "--net", "sh", "-ec", PRIVATE_MACHINE)
        wait_for("the namespaces", lambda: "ready" in machine.output() or not machine.running())
        self.assertTrue(machine.running(), machine.output())
        self.enter = [tool("nsenter"), "--target", machine.popen.pid, "--mount", "--net"]
        self.install()

    def exists(self, path):
        return self.shell(f"if [ -e {path} ] || [ -L {path} ]; then echo yes; fi") == "yes"

    def install(self):
        return self.inside("dpkg", "--no-triggers", "--install", package()).stdout

    def test_units_are_valid_and_hardened(self):
        units = [f"{UNITS}/vestibule-{service}.service" for service in [*SERVICES, "init"]]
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
        # test_setup.py runs `setup`, and the script that gives the node its key.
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
        run("dpkg", "--extract", package(), self.directory / "unpacked")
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
