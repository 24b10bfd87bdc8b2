"""The walkthrough "Three hosts" of docs/operations/install.md, with its commands and their output.

The hosts hang on a bridge in a namespace without a route outside. That namespace is also the buyers' network, and has a
mail server and an ACME CA. test_setup.py and nightly_systemd.py supply the hosts.
"""

import json
import re
import sys
import uuid
from abc import ABC, abstractmethod
from subprocess import CompletedProcess
from typing import Any

from support import ROOT, ProcessTest, run, tool, wait_for

CONFIG = "/etc/vestibule/vestibule.toml"
CERTS = "/etc/vestibule/certs"
URL = "https://tickets.example"
HUB = "10.78.0.1"
ADDRESSES = {"a": "10.78.0.11", "b": "10.78.0.12", "c": "10.78.0.13", "d": "10.78.0.14"}
SERVICES = "vestibule-node vestibule-gateway vestibule-relay"
SNAPSHOT = f"find /etc/vestibule -type f -exec md5sum {{}} + | sort; systemctl show -P MainPID {SERVICES}"

CA = f"""{{
    admin off
    skip_install_trust
    auto_https disable_redirects
}}
https://{HUB} {{
    tls internal
    acme_server
}}
"""
CADDY_WITH_TEST_CA = rf"""#!/bin/sh -e
export HOME=/var/lib/caddy XDG_DATA_HOME=/var/lib/caddy XDG_CONFIG_HOME=/var/lib/caddy
mkdir -p $HOME
options='acme_ca https://{HUB}/acme/local/directory\nacme_ca_root /etc/test-ca.pem'
sed "s|grace_period.*|&\n$options|" /etc/caddy/Caddyfile >$HOME/Caddyfile
exec caddy "$1" --config $HOME/Caddyfile
"""
# The sandbox takes the payments. Every gateway still has to read the account's secrets before it starts.
SETTINGS = f"""
[payments.accounts.stripe]
provider = "stripe"
key = {{ from_file = "/etc/vestibule/stripe-key" }}
webhook_secrets = ["whsec_test"]
url = "http://127.0.0.1:9"
organisations = []

[relay.mail]
host = "{HUB}"
port = 25
security = "none"
from = "tickets@theatre.example"
"""


class Host(ABC):
    """A machine with the package and Caddy, whose only network device is its loopback."""

    pid: int
    """A process in its network namespace."""

    @abstractmethod
    def attempt(self, script: str, **options: Any) -> CompletedProcess[str]:
        """Runs a script as root, in a directory of its own."""

    @abstractmethod
    def reboot(self) -> None: ...

    @abstractmethod
    def destroy(self) -> None: ...

    def shell(self, script: str, stdin: str = "") -> str:
        return self.attempt(script, stdin=stdin).stdout.strip()


class Walkthrough(ProcessTest, ABC):
    @abstractmethod
    def new_host(self, label: str) -> Host: ...

    def start_network(self) -> None:
        self.hosts: dict[str, Host] = {}
        self.links: dict[str, str] = {}
        self.point_dns_at("a")
        script = f"""mount --bind hosts /etc/hosts; ip link set lo up
            ip link add hub address 02:00:00:00:00:01 type bridge; ip addr add {HUB}/24 dev hub; ip link set hub up
            echo ready; exec sleep infinity"""
        hub = self.start("hub", tool("unshare"), "--mount", "--net", "sh", "-ec", script)
        wait_for("the network", lambda: "ready" in hub.output())
        self.hub = [tool("nsenter"), "--target", hub.popen.pid, "--mount", "--net"]
        self.mail = self.start("mail", *self.hub, sys.executable, "-um", "aiosmtpd", "-nl", f"{HUB}:25")
        (self.directory / "Caddyfile").write_text(CA)
        homes = {"XDG_DATA_HOME": self.directory, "XDG_CONFIG_HOME": self.directory}
        ca = self.start("ca", *self.hub, tool("caddy"), "run", "--config", self.directory / "Caddyfile", env=homes)
        wait_for("the CA", lambda: "certificate obtained successfully" in ca.output())
        self.root_certificate = self.directory / "caddy/pki/authorities/local/root.crt"

    def point_dns_at(self, name: str) -> None:
        """The CA then sends every challenge to this host."""
        (self.directory / "hosts").write_text(f"{ADDRESSES[name]} tickets.example\n")

    def add_host(self, name: str) -> Host:
        host = self.hosts[name] = self.new_host(f"{name}-{uuid.uuid4().hex[:4]}")
        names = "".join(f"{address} {it}.internal\n" for it, address in ADDRESSES.items())
        host.shell("cat >>/etc/hosts", names)
        host.shell("cat >/etc/test-ca.pem", self.root_certificate.read_text())
        host.shell("install /dev/stdin /usr/local/bin/caddy-with-test-ca", CADDY_WITH_TEST_CA)
        self.connect(name)
        return host

    def connect(self, name: str) -> None:
        link = self.links[name] = f"v{uuid.uuid4().hex[:8]}"
        pid = self.hosts[name].pid
        # A replacement keeps the hardware address, which the others have cached.
        peer = f"name eth0 address 02:00:00:00:00:0{name} netns {pid}"
        run(*self.hub, "sh", "-ec", f"ip link add {link} type veth peer {peer}; ip link set {link} master hub up")
        script = f"ip addr add {ADDRESSES[name]}/24 dev eth0; ip link set eth0 up"
        run("nsenter", "--target", pid, "--net", "sh", "-ec", script)

    def unplug(self, name: str) -> None:
        run(*self.hub, "ip", "link", "delete", self.links[name])

    def follow_manual(self, name: str, start: str) -> str:
        """Runs the manual's command that begins so on this host, compares the output, and returns it."""
        page = (ROOT / "docs/operations/install.md").read_text()
        found = re.search(rf"^root@{name}:~# ({re.escape(start)}(?:.*\\\n)*.*)\n((?:(?!root@|```).*\n)*)", page, re.M)
        assert found, f"the manual has no command {start!r} for {name}"
        said = self.hosts[name].shell(found[1])
        self.assertRegex(said, "(?s)^" + ".*".join(map(re.escape, found[2].strip().split("…"))) + "$")
        return said

    def copy_file(self, owner: str, to: str) -> None:
        text = self.hosts["a"].shell(f"cat /etc/vestibule/hosts/{owner}.internal.setup")
        self.hosts[to].shell(f"cat >{owner}.internal.setup", text)

    def assert_refused(self, name: str, command: str, reason: str) -> None:
        host = self.hosts[name]
        before = host.shell(SNAPSHOT)
        done = host.attempt(f"vestibule setup {command}", check=False)
        self.assertNotEqual(done.returncode, 0, done.stdout)
        self.assertIn(reason, done.stderr)
        self.assertEqual(host.shell(SNAPSHOT), before)

    def curl(self, name: str, *words: Any) -> str:
        """Sends a request to this host's proxy, and checks its certificate. Returns nothing if that fails."""
        route = [f"tickets.example:{port}:{ADDRESSES[name]}" for port in [80, 443]]
        options = ["-s", "--noproxy", "*", "--max-time", 20, "--cacert", self.root_certificate]
        cookies = ["--cookie", self.directory / "cookies", "--cookie-jar", self.directory / "cookies"]
        options += cookies if "Accept: text/html" in words else []
        return run(
            *self.hub, "curl", *options, "--resolve", route[0], "--resolve", route[1], *words, check=False
        ).stdout

    def call(self, name: str, path: str, body: Any = None, token: str = "") -> Any:
        """Retries with one key while the host is unavailable."""
        words = ["-H", f"Idempotency-Key: {uuid.uuid4().hex}", f"{URL}/api/v1{path}"]
        words += ["-H", f"Authorization: Bearer {token}"] if token else []
        words += ["--json", json.dumps(body)] if body is not None else []

        def attempt() -> Any:
            answer = json.loads(self.curl(name, *words) or "{}")
            return answer.get("status") != 503 and answer

        answer = wait_for(f"{path} on {name}", attempt, interval=0.3)
        self.assertNotIn("code", answer)
        return answer

    def buy(self, name: str, showtime: str) -> tuple[str, str]:
        """Buys a ticket on this host. Returns the path of its pass, and the buyer's token."""
        token = self.call(name, "/auth/guest", {})["accessToken"]
        hold = self.call(name, f"/showtimes/{showtime}/holds", {"best": {"quantity": 1}}, token)["holdId"]
        order = self.call(name, "/orders", {"holdId": hold, "email": f"{name}@buyer.example"}, token)["orderId"]
        card = {"method": {"type": "card", "token": "tok_ok"}}
        self.assertEqual(self.call(name, f"/orders/{order}/payments", card, token)["status"], "succeeded")
        return f"/orders/{order}/passes", token

    def assert_valid(self, name: str, passes: str, token: str) -> None:
        self.assertEqual([it["state"] for it in self.call(name, passes, token=token)["items"]], ["valid"])

    def walk_through(self) -> None:
        self.start_network()
        link = self.set_up_three_hosts()
        self.accept_invitation(link)
        self.check_secrets()
        sell = "vestibule ctl sell --url http://127.0.0.1:8080 --method passthrough --json --token"
        sale = self.hosts["a"].shell(f"{sell} $(vestibule ctl token --organisation 'City Theatre')")
        showtime = json.loads(sale)["showtimeId"]
        ticket = self.buy("a", showtime)
        self.follow_manual("a", "vestibule ctl status --wait")
        self.hosts["a"].shell("systemctl is-enabled vestibule-backup.timer; systemctl start vestibule-backup")
        self.check_repeated_runs()

        copy = self.hosts["a"].shell("tar -cz -C / etc/vestibule | base64")
        self.unplug("a")
        self.hosts["a"].destroy()
        self.assert_valid("b", *ticket)
        self.assert_valid("b", *self.buy("c", showtime))
        wait_for("the ticket's email", lambda: re.search("^To: .*c@buyer.example", self.mail.output(), re.M))

        self.add_host("a").shell("base64 -d | gunzip >vestibule.tar", copy)
        self.follow_manual("a", "tar -xf")
        self.assert_valid("a", *ticket)
        self.add_fourth_host()
        self.assert_valid("a", *self.buy("d", showtime))

    def set_up_three_hosts(self) -> str:
        """Returns the invitation's link."""
        first = self.add_host("a")
        first.shell(f"cat >>{CONFIG}", SETTINGS)
        first.shell("install -o vestibule -m 600 /dev/stdin /etc/vestibule/stripe-key", "sk_test_first")
        # An unoptimised build is too slow for 64 groups.
        first.shell(rf"sed -i 's/^\[node]$/&\ngroups = 4/; s/^\[gateway]$/&\nsandbox_payments = true/' {CONFIG}")
        options = f"--public-url {URL} --organisation Theatre --admin ann@theatre.example"
        self.assert_refused("a", f"{options} --hosts b.internal,a.internal,c.internal", "must come first")
        link = re.search(rf"{URL}/invitations/\S+", self.follow_manual("a", "vestibule setup --public-url"))
        assert link
        self.assert_refused("a", "--add-host d.internal", "has not started yet")

        second = self.add_host("b")
        self.copy_file("b", to="b")
        self.copy_file("c", to="b")
        self.assert_refused("b", "c.internal.setup", "it is for c.internal")
        second.shell("head -c 2000 b.internal.setup >cut.setup")
        self.assert_refused("b", "cut.setup", "damaged")
        second.shell("mkdir /var/lib/vestibule/node; touch /var/lib/vestibule/node/identity")
        self.assert_refused("b", "b.internal.setup", "has the data of another cluster")
        self.assert_refused("b", f"{options} --hosts b.internal,a.internal,c.internal", "this host has data")
        second.shell("rm -r /var/lib/vestibule/node")
        self.start_again_after_mistake("b")
        # An earlier list of hosts made this one the third.
        third = {"name": "b.internal", "number": 3}
        former = {"cluster_id": "", "first_host": "a", "host": third, "written_at_ms": 0, "config_checksum": 0}
        second.shell("cat >/etc/vestibule/setup.json", json.dumps({"other": former}))
        second.shell("install -D /dev/null /etc/vestibule/certs/node-3.key")
        self.follow_manual("b", "vestibule setup b.internal")
        wait_for("b's certificate", lambda: self.curl("b", "-i", f"{URL}/health/live"))
        self.point_dns_at("b")

        self.unplug("a")
        first.reboot()
        self.connect("a")
        self.add_host("c")
        self.copy_file("c", to="c")
        self.follow_manual("c", "vestibule setup c.internal")
        return link[0]

    def start_again_after_mistake(self, name: str) -> None:
        """Gives this host the state of a first host, and undoes that with the manual's commands."""
        host = self.hosts[name]
        host.shell("cat >/etc/vestibule/setup.json", self.hosts["a"].shell("cat /etc/vestibule/setup.json"))
        self.assert_refused(name, f"{name}.internal.setup", '"Start again"')
        section = (ROOT / "docs/operations/install.md").read_text().split("### Start again")[1]
        host.shell(section.split("```")[1].removeprefix("console"))
        self.assertEqual(host.shell("ls /etc/vestibule"), "vestibule.toml")

    def accept_invitation(self, link: str) -> None:
        html = ["-H", "Accept: text/html"]
        field = r'name="key" value="(\w+)"'
        key = wait_for("the invitation", lambda: re.search(field, self.curl("c", *html, link)), interval=0.3)[1]
        form = f"key={key}&name=Admin&password=violet+kettle+on+9+hills"
        self.assertRegex(self.curl("b", *html, "-i", "-H", f"Origin: {URL}", "-d", form, link), r"^HTTP/2 303")
        self.assertIn(f"Location: {URL}/events", self.curl("b", "-i", "http://tickets.example/events"))
        self.assertIn(" 404 ", self.curl("b", "-i", "http://tickets.example/.well-known/acme-challenge/unknown"))

    def check_secrets(self) -> None:
        first = self.hosts["a"]
        self.assertEqual(first.shell("stat -c '%U %a' /etc/vestibule/hosts/* | uniq"), "root 600")
        is_in_file = "grep -qF $(sed -n 3p $it) ../hosts/b.*"
        keys = first.shell(f"cd /etc/vestibule/certs; for it in *.key; do if {is_in_file}; then echo $it; fi; done")
        self.assertEqual(keys.split(), ["gateway-2.key", "node-2.key"])
        secrets = self.hosts["b"].shell("cd /etc/vestibule; stat -c '%n %U %a' certs/*.key shared/*").splitlines()
        expected = ["certs/gateway.key vestibule", "certs/node-2.key vestibule-node", "shared/1-stripe-key vestibule"]
        self.assertEqual(secrets, [f"{it} 600" for it in expected])
        # Without this file, the first host never founds a cluster again.
        wait_for("the first start to end", lambda: not first.shell("ls /var/lib/vestibule-init"))

    def check_repeated_runs(self) -> None:
        first = self.hosts["a"]
        second = self.hosts["b"]
        before = second.shell(SNAPSHOT)
        self.assertIn("It is part of the cluster", second.shell("vestibule setup b.internal.setup"))
        self.assertEqual(second.shell(SNAPSHOT), before)
        self.assert_refused("b", "", "Run setup on a.internal")
        self.assert_refused("a", "/etc/vestibule/hosts/b.internal.setup", "this is the first host")
        self.assert_refused("a", "--hosts a.internal,b.internal,d.internal", "--add-host")
        self.assert_refused("a", "--remove-host b.internal", "ctl remove-node node-2")
        first.shell("echo wrong >/etc/vestibule/stripe-key")
        self.assert_refused("a", "", "begin with sk_")

        first.shell("echo sk_test_second >/etc/vestibule/stripe-key")
        # Without the CA's key, a certificate in its last year is kept.
        first.shell(f"cp -p {CERTS}/operator.pem .; vestibule ctl certs {CERTS} --operator --renew --days 300")
        first.shell(f"mv {CERTS}/ca.key .")
        said = first.shell("vestibule setup --admin boxoffice@theatre.example")
        self.assertRegex(said, "(?s)operator.pem expires within a year.*is already a member")
        first.shell(f"mv ca.key operator.pem {CERTS}")
        second.shell(f"mv b.internal.setup old.setup; echo '# mine' >>{CONFIG}")
        self.copy_file("b", to="b")
        self.assertIn("That version is kept", second.shell("vestibule setup b.internal.setup"))
        self.assertEqual(second.shell(f"cat /etc/vestibule/shared/*; tail -n 1 {CONFIG}.~1~"), "sk_test_second\n# mine")
        pids = zip(before.split()[-3:], second.shell(SNAPSHOT).split()[-3:], strict=True)
        self.assertEqual([old == new for old, new in pids], [True, False, False], "only the node keeps running")
        self.assert_refused("b", "old.setup", "older than")

    def add_fourth_host(self) -> None:
        first = self.hosts["a"]
        self.assertIn("node-4", first.shell("vestibule setup --add-host mistyped.internal"))
        first.shell("vestibule setup --remove-host mistyped.internal; test ! -e /etc/vestibule/hosts/mistyped.*")
        self.follow_manual("a", "vestibule setup --add-host")
        self.add_host("d")
        self.copy_file("d", to="d")
        self.follow_manual("d", "vestibule setup d.internal")

        def has_shards() -> bool:
            status = first.attempt("vestibule ctl status --json", check=False).stdout
            reports = json.loads(status or "{}").get("reports", [])
            return any(it["address"] == "d.internal:7100" and it.get("groups") for it in reports)

        wait_for("the fourth host's share", has_shards, timeout=120, interval=1)
