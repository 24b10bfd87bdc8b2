"""Runs the commands of docs/operations/compose.md, with local processes in place of containers, and without the proxy."""

import json
import os
import random
import re
import shlex
import shutil

import yaml
from support import ROOT, ProcessTest, http_get, run, vestibule, wait_for

SERVICES = yaml.safe_load((ROOT / "docker-compose.yml").read_text())["services"]
PAGE = (ROOT / "docs/operations/compose.md").read_text()


class Compose(ProcessTest):
    def test_image_is_built_once_and_never_pulled(self):
        ours = {name: it for name, it in SERVICES.items() if it["image"] == "vestibule:local"}
        self.assertEqual([name for name, it in ours.items() if "build" in it], ["certs"])
        self.assertEqual({it["pull_policy"] for it in ours.values()}, {"never"})

    def test_instructions_lead_to_a_sale_a_sign_in_and_a_restore(self):
        network = f"127.{random.randrange(1, 255)}.{random.randrange(256)}"
        self.hosts = {name: f"{network}.{number}" for number, name in enumerate(SERVICES, 1)}
        self.running, self.dotenv, shop = [], {}, f"http://{self.hosts['gateway-2']}:8080"
        start, *restore = re.findall(r"```sh\n(.*?)```", PAGE, re.DOTALL)

        *_, sold, signed_in = self.follow(start)
        page = f"{shop}/showtimes/" + re.search(r"showtime_\w+", sold.stdout)[0]
        wait_for("the show's page", lambda: http_get(page)[0] == 200)
        self.assertEqual(signed_in.stderr, "")
        self.assertEqual(http_get(signed_in.stdout.strip().replace("http://127.0.0.1:8080", shop))[0], 200)
        wait_for("the relay", lambda: http_get(f"http://{self.hosts['relay']}:8080/health/ready")[0] == 200)
        lines = [json.loads(line) for process in self.running for line in process.output().splitlines()]
        self.assertIn("node_data_opened", [it["fields"].get("event") for it in lines])
        warnings = [it["fields"] for it in lines if it["level"] != "INFO"]
        # Compose uses `--peers`, so each node warns once that it starts without data.
        self.assertEqual([it.get("event") for it in warnings], ["founding_without_init"] * 3, warnings)

        self.assertIn("Restored from a backup", self.follow("".join(restore))[-1].stdout)
        wait_for("the restored show", lambda: http_get(page)[0] == 200)

    def follow(self, script):
        def unroll(loop):
            return "".join(loop[3].replace(f"${loop[1]}", value) for value in loop[2].split())

        return [self.execute(line) for line in re.sub(r"for (\w+) in (.*); do\n(.*\n)done\n", unroll, script).splitlines()]

    def execute(self, line):
        line = re.sub(r"\$\((.*)\)", lambda inner: self.execute(inner[1]).stdout.strip(), line)
        match [word for word in shlex.split(line) if word not in ("--rm", "-T", "--no-deps", "--build")]:
            case ["docker", "compose", "up", "--detach"]:
                self.execute("docker compose run certs")
                for name, service in SERVICES.items():
                    if service["image"] == "vestibule:local" and "profiles" not in service and name != "certs":
                        command, env = self.container(name, [])
                        self.running.append(self.start(name, *command, env=env))
            case ["docker", "compose", "--profile", "*", "down"]:
                while self.running:
                    self.assertEqual(self.running.pop().stop(), 0)
            case ["docker", "volume", "rm", "--force", *volumes]:
                for volume in volumes:
                    shutil.rmtree(self.volume(volume))
            case ["echo", assignment, ">>.env"]:
                self.dotenv.update([assignment.split("=")])
            case ["docker", "compose", "run", *words]:
                mounts, (name, *words) = (words[1:2], words[2:]) if words[0] == "--volume" else ([], words)
                command, env = self.container(name, words, mounts)
                return run(*command, env=env)
            case _:
                self.fail(f"unknown command: {line}")

    def volume(self, name):
        (self.directory / name).mkdir(exist_ok=True)
        return self.directory / name

    def container(self, name, words, mounts=()):
        """Returns the command and the variables, with loopback addresses for hosts and directories for volumes."""
        service = SERVICES[name]
        mounts = [it.split(":") for it in [*mounts, *(f"vestibule_{it}" for it in service["volumes"])]]
        directories = {target: str(self.volume(source)) for source, target, *_ in mounts}

        def localise(text):
            text = re.sub(r"\$\{(\w+):-(.*)\}", lambda it: self.dotenv.get(it[1], it[2]), text)
            text = re.sub(r"[a-z]+-\d(?=:\d)", lambda it: self.hosts[it[0]], text).replace("0.0.0.0", self.hosts[name])
            return re.sub(r"^/\w+", lambda it: directories[it[0]], text)

        env = {key: localise(value) for key, value in service.get("environment", {}).items() if value is not None}
        # The image has no other program, such as `sync`. An unoptimised build is too slow for 64 groups.
        env |= {"PATH": "/nonexistent", "VESTIBULE_GROUPS": os.environ.get("VESTIBULE_GROUPS", 4)}
        return [vestibule(), *map(localise, words or service["command"])], env
