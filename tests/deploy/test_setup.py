"""`vestibule setup` on several hosts with the Debian package, each in namespaces of its own. It needs root.

systemctl.py runs the units. nightly_systemd.py repeats the walkthrough under systemd.
"""

import os
import sys
from pathlib import Path

import three_hosts
from package_host import PRIVATE_MACHINE, package
from support import ROOT, run, tool, wait_for

# Like Debian's, this package has a configuration file that setup may replace while it is unchanged.
CADDY_PACKAGE = r"""
mkdir -p caddy/DEBIAN caddy/etc/caddy; chmod -R 755 caddy
printf 'Package: caddy\nVersion: 1\nArchitecture: all\nMaintainer: Test\nDescription: test\n' >caddy/DEBIAN/control
echo /etc/caddy/Caddyfile >caddy/DEBIAN/conffiles
echo '# welcome' >caddy/etc/caddy/Caddyfile
dpkg-deb --build caddy caddy.deb
"""


class NamespaceHost(three_hosts.Host):
    def __init__(self, test, label):
        self.directory = test.directory / label
        (self.directory / "layers").mkdir(parents=True)
        namespaces = ["--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"]
        self.process = test.start(label, tool("unshare"), *namespaces, "sh", "-ec", PRIVATE_MACHINE, cwd=self.directory)
        wait_for("the namespaces", lambda: "ready" in self.process.output())
        parent = self.process.popen.pid
        self.pid = int(Path(f"/proc/{parent}/task/{parent}/children").read_text())
        test.addCleanup(self.destroy)
        self.shell(f"dpkg --no-triggers --force-confnew --install {package()} ../caddy.deb")
        self.shell("mkdir -p /run/systemd/system")
        systemctl = f'#!/bin/sh\nexec {sys.executable} -B {ROOT}/tests/deploy/systemctl.py "$@"\n'
        self.shell("install /dev/stdin /usr/bin/systemctl", systemctl)

    def attempt(self, script, **options):
        enter = [tool("nsenter"), "--target", self.pid, "--mount", "--net", "--pid"]
        variables = {"PATH": f"/usr/bin:{os.environ['PATH']}", "VESTIBULE_CONFIG": three_hosts.CONFIG}
        script = f"cd {self.directory}\n{script}"
        return run(*enter, "timeout", 150, "bash", "-ec", script, env=variables, timeout=160, **options)

    def reboot(self):
        self.shell("systemctl reboot")

    def destroy(self):
        if self.process.running():
            logs = self.attempt("tail -n 6 /var/log/caddy.log /var/log/vestibule-*.log", check=False).stdout
            refused = self.attempt("grep -v '???' /run/init/refused", check=False).stdout
            self.process.kill()
            self.process.log.write_text(logs)
            assert not refused, f"systemd would refuse these system calls of vestibule-init:\n{refused}"


class SetupTest(three_hosts.Walkthrough):
    def new_host(self, label):
        return NamespaceHost(self, label)

    def test_three_hosts_sell_survive_the_loss_of_the_first_and_get_a_fourth(self):
        run("sh", "-ec", CADDY_PACKAGE, cwd=self.directory)
        self.walk_through()
