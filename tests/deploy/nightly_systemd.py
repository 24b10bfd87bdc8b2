"""The Debian package on hosts with systemd as their first process. The commands are those of docs/operations/install.md."""

import json
import re
import shutil

import three_hosts
from package_host import package
from support import ROOT, ProcessTest, released, run, upgrade_with_a_stop, wait_for

HOST = ROOT / "tests/deploy/systemd_host.sh"
CONFIG = "/etc/vestibule/vestibule.toml"
# For this name, Caddy issues the certificate itself.
URL = "https://localhost"
CURL = "curl --silent --insecure --cookie /tmp/cookies --cookie-jar /tmp/cookies -H 'Accept: text/html'"
SERVICES = "vestibule-node vestibule-gateway vestibule-relay"
MAIL = """[relay.mail]
host = "127.0.0.1"
from = "tickets@theatre.example"
user = "tickets"
password = { from_file = "/etc/vestibule/smtp-password" }"""


def recipes(root):
    page = (root / "docs/operations/install.md").read_text().replace("https://tickets.example", URL)
    return re.findall(r"```sh\n(.*?)```", page, re.DOTALL)


class Systemd(ProcessTest):
    def setUp(self):
        self.boot()
        self.addCleanup(self.power_off)
        shutil.copy(package(), self.directory / "share")
        # An unoptimised build is too slow for 64 groups.
        self.shell("systemctl set-environment VESTIBULE_GROUPS=2")

    def boot(self):
        self.host = self.start("host", HOST, self.directory, "boot")
        wait_for("systemd", lambda: self.succeeds("systemctl is-active caddy"), interval=0.5)

    def power_off(self):
        (self.directory / "host.log").write_text(self.shell("journalctl --unit 'vestibule-*' --lines 30"))
        self.succeeds("systemctl poweroff")
        self.host.wait(120)

    def attempt(self, script, **options):
        script = f"cd /share; export VESTIBULE_CONFIG={CONFIG}\n{script}"
        return run(HOST, self.directory, "run", "timeout", 200, "bash", "-ec", script, timeout=210, **options)

    def shell(self, script):
        return self.attempt(script).stdout.strip()

    def succeeds(self, script):
        return self.attempt(script, check=False).returncode == 0

    def assert_healthy(self):
        status = json.loads(self.shell("vestibule ctl status --wait 90 --json"))
        self.assertEqual([it["node"] for it in status["nodes"]], [1])
        wait_for("the gateway", lambda: self.succeeds("vestibule ctl health http://127.0.0.1:8080/health/ready"), interval=0.5)

    def assert_sells(self, showtime):
        self.assert_healthy()
        crowd = "--buyers 2 --abandon 0% --decline 0% --gone 0% --leave 0% --json"
        report = self.shell(f"vestibule rush --url http://127.0.0.1:8080 --showtime {showtime} {crowd}")
        self.assertEqual(json.loads(report)["ordersPaid"], 2)

    def build_released_package(self, commit):
        """Builds it in `/share/old`, and returns the release's directory."""
        old = released(commit, self.directory)
        (old / "deploy/licenses").write_text("#!/bin/sh\n")
        maintainer = {"DEBFULLNAME": "Test", "DEBEMAIL": "test@example.org", "SOURCE_DATE_EPOCH": 1}
        run(old / "deploy/debian/build", old / "vestibule", self.directory / "share/old", "-Znone", env=maintainer)
        return old

    def assert_gateway_cannot_read(self, data):
        enter = 'nsenter --mount --target "$(systemctl show -P MainPID vestibule-gateway)"'
        read = f'{enter} setpriv --reuid "$(systemctl show -P User vestibule-gateway)" --regid vestibule --clear-groups cat'
        self.shell(f"{read} /etc/vestibule/certs/gateway.key")
        for path in [f"{data}/identity", *(f"/etc/vestibule/certs/{it}.key" for it in ["node-1", "ca", "operator"])]:
            self.assertIn("Permission denied", self.attempt(f"{read} {path}", check=False).stderr, path)

    def test_one_host_is_set_up_restored_and_rebooted(self):
        install, apply, restore = recipes(ROOT)
        self.assertLessEqual(len(install.splitlines()), 5)
        link, setup = re.search(rf"{URL}/invitations/\S+", self.shell(install))[0], install.splitlines()[1]
        page = wait_for("Caddy", lambda: self.attempt(f"{CURL} {link}", check=False).stdout)
        key = re.search(r'name="key" value="(\w+)"', page)[1]
        accepted = self.shell(f"{CURL} -i -H 'Origin: {URL}' -d 'key={key}&name=Admin&password=violet+kettle+on+9+hills' {link}")
        self.assertRegex(accepted, r"^HTTP/2 303")
        self.assertEqual(self.attempt("vestibule check-config").stderr.count("sandbox payments are on"), 0)
        self.assert_gateway_cannot_read("/var/lib/vestibule/node")

        state = f"cat {CONFIG} /etc/vestibule/certs/*; systemctl show -P MainPID {SERVICES}"
        before = self.shell(f"echo '{MAIL}' >>{CONFIG}; {state}")
        self.assertIn("is already a member", self.shell(setup))
        self.assertIn("has been edited", self.attempt(setup.replace(URL, "https://other.example"), check=False).stderr)
        self.assertIn('only ["City Theatre"]', self.attempt(setup.replace("Theatre", "Theater"), check=False).stderr)
        self.assertFalse(self.succeeds(restore), "the backup does not exist")
        self.assertFalse(self.succeeds(f"umask 077; echo secret >/etc/vestibule/smtp-password\n{apply}"))
        self.assertEqual(self.shell(state), before)

        self.assertFalse(self.succeeds("systemctl restart vestibule-relay"))
        errors = self.shell("journalctl --sync; journalctl --unit 'vestibule-*' --priority err")
        self.assertIn("cannot read /etc/vestibule/smtp-password", errors)
        self.assertNotIn("INFO", errors)
        self.assertIn("payment_provider_missing", self.shell("journalctl --priority warning..warning"))
        self.shell(f"chown vestibule /etc/vestibule/smtp-password\n{apply}")

        self.shell(f"vestibule ctl backup --out monday.backup\n{restore}")
        self.assertIn("is already a member", self.shell(setup))
        self.shell("touch --date '3 hours ago' /var/lib/systemd/timers/stamp-vestibule-backup.timer")
        self.shell("rm -f /var/lib/vestibule-backups/*; sed -i /^Randomized/d /usr/lib/systemd/system/vestibule-backup.timer")
        self.power_off()
        self.boot()
        self.assert_healthy()
        wait_for("the missed backup", lambda: self.succeeds("ls /var/lib/vestibule-backups/*.backup"), interval=1)

    def test_older_release_is_upgraded_with_a_stop(self):
        old = self.build_released_package("bab4449")
        self.shell(f"dpkg --install old/*.deb\n{recipes(old)[0].splitlines()[1]}")
        self.assert_healthy()
        sell = 'vestibule ctl sell --url http://127.0.0.1:8080 --token "$(vestibule ctl token)" --method passthrough --json'
        showtime = json.loads(self.shell(sell))["showtimeId"]
        self.shell(f"sed -i 's/^no_sandbox_payments/sandbox_payments/' {CONFIG}")
        self.shell(upgrade_with_a_stop("the package"))
        self.assert_sells(showtime)
        self.shell(f"systemctl is-active {SERVICES} vestibule-backup.timer | (! grep -vx active)")

    def test_upgrade_keeps_secrets_and_moved_data_and_waits_for_the_mount(self):
        old = self.build_released_package("3fdb85d")
        said = self.shell(rf"""dpkg --install old/*.deb
            echo '{MAIL}' >>{CONFIG}
            echo secret | install -o vestibule -m 600 /dev/stdin /etc/vestibule/smtp-password
            sed -i 's|^data = .*|data = "/srv/data/node"\nhold_cluster_version = true|' {CONFIG}
            install -d -o vestibule-node -m 700 /srv/disk /srv/data
            cd /etc/systemd/system; mkdir vestibule-node.service.d
            printf '[Service]\nReadWritePaths=/srv/data\n' >vestibule-node.service.d/override.conf
            printf '[Service]\nType=oneshot\nExecStart=sh -c "until [ -e /run/disk ]; do sleep 0.2; done"\n' >disk.service
            echo '/srv/disk /srv/data none bind,nofail,x-systemd.requires=disk.service' >>/etc/fstab
            touch /run/disk; systemctl daemon-reload; systemctl start srv-data.mount
            {recipes(old)[0]}""")
        showtime = re.search(r"showtime_\w+", said)[0]

        # Without input, a prompt makes dpkg fail.
        self.shell("dpkg --install vestibule_*.deb </dev/null")
        self.assert_sells(showtime)
        self.shell(rf"sed -i 's/^\[gateway]$/&\nsandbox_payments = true/' {CONFIG}")
        self.shell(f"systemctl restart {SERVICES}; systemctl start vestibule-backup")
        self.assert_sells(showtime)
        self.assert_gateway_cannot_read("/srv/data/node")

        self.power_off()
        self.boot()
        wait_for("the node to wait", lambda: self.succeeds("journalctl --boot | grep 'Waiting until /srv/data'"), interval=0.5)
        self.assertEqual(self.shell("ls -A /srv/data; touch /run/disk"), "")
        self.assert_sells(showtime)

        self.shell(f"dpkg --install old/*.deb </dev/null; systemctl restart {SERVICES}")
        self.assert_sells(showtime)


class SystemdHost(three_hosts.Host):
    def __init__(self, test, label):
        self.test = test
        self.directory = test.directory / label
        self.boot()
        test.addCleanup(self.destroy)
        shutil.copy(package(), self.directory / "share")
        self.shell(r"""dpkg --install vestibule_*.deb; systemctl stop caddy; cd /etc/systemd/system; mkdir caddy.service.d
            printf '[Service]\nExecStart=\nExecStart=%s run\nExecReload=\nExecReload=%s reload\n' \
                caddy-with-test-ca caddy-with-test-ca >caddy.service.d/override.conf
            systemctl daemon-reload""")

    def boot(self):
        self.process = self.test.start(self.directory.name, HOST, self.directory, "boot")
        wait_for("systemd", lambda: self.attempt("systemctl is-active caddy", check=False).returncode == 0, interval=0.5)
        self.pid = int(run("pgrep", "--exact", "--parent", (self.directory / "pid").read_text().strip(), "systemd").stdout)

    def attempt(self, script, **options):
        script = f"cd /share; export VESTIBULE_CONFIG={CONFIG}\n{script}"
        return run(HOST, self.directory, "run", "timeout", 200, "bash", "-ec", script, timeout=210, **options)

    def reboot(self):
        self.destroy()
        self.boot()

    def destroy(self):
        if self.process.running():
            self.process.log.write_text(self.shell("journalctl --unit 'vestibule-*' --unit caddy --lines 30"))
            self.attempt("systemctl poweroff", check=False)
            self.process.wait(120)


class ThreeHosts(three_hosts.Walkthrough):
    def new_host(self, label):
        return SystemdHost(self, label)

    def test_three_hosts_sell_survive_the_loss_of_the_first_and_get_a_fourth(self):
        self.walk_through()
