#!/usr/bin/env python3
"""Fails if a Cargo command of the justfile or CONTRIBUTING.md recompiles a library that `cargo test` builds.

It compares the files that Cargo reports, so the result does not depend on what is cached.
"""

import json
import re
import subprocess
import sys
from collections import defaultdict
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
# A command with one of these has other compiler settings on purpose.
OTHER_SETTINGS = ("--profile", "--release", "--config")
# This program links `syn`, so Cargo cannot share the build of the procedural macros with it, whatever the features.
CODE_GENERATOR = "vestibule-proto-codegen"
# The crates that `--features full` changes. The feature also builds some libraries for its procedural macros.
CHANGED_BY_FULL = {"vestibule_brokers", "vestibule_mail", "vestibule_relay", "vestibule_servers"}
# The client turns off the feature `engine` of the API crate. Its build here is the check that both compile without it.
BUILT_WITHOUT_ENGINE = {"vestibule_api", "vestibule_client"}


def output_of(command: list[str]) -> str:
    return subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, text=True, check=True).stdout


def documented_commands() -> set[str]:
    """The commands, reduced to what selects their packages, targets and features."""
    text = (ROOT / "justfile").read_text() + (ROOT / "CONTRIBUTING.md").read_text()
    commands = set()
    for verb, arguments in re.findall(r"\bcargo (build|run|test)\b([^\n`#|&]*)", text):
        if CODE_GENERATOR in arguments or any(setting in arguments for setting in OTHER_SETTINGS):
            continue
        own_arguments = arguments.partition(" -- ")[0]
        selection = re.findall(r"(?:-p|--test|--bin|--features) [\w-]+|--bins|--tests", own_arguments)
        if verb == "run" and not selection:
            selection = ["--bin vestibule"]
        commands.add(" ".join(["test --no-run" if verb == "test" else "build", *selection]))
    return commands


def commands_of_quick() -> set[str]:
    """`just quick` selects one package at a time. For a package without tests, Cargo builds nothing."""
    metadata = json.loads(output_of(["cargo", "metadata", "--no-deps", "--format-version", "1"]))
    return {
        f"test --no-run -p {package['name']}"
        for package in metadata["packages"]
        if package["id"] in metadata["workspace_default_members"] and any(it["test"] for it in package["targets"])
    }


def libraries(command: str) -> dict[str, set[str]]:
    """Runs a command, and returns the files of each library that it needs, by package id."""
    files: dict[str, set[str]] = defaultdict(set)
    for line in output_of(["cargo", *command.split(), "--locked", "--quiet", "--message-format=json"]).splitlines():
        message = json.loads(line)
        if message["reason"] != "compiler-artifact" or message["profile"]["test"]:
            continue
        if message["target"]["kind"] in (["lib"], ["proc-macro"]):
            name = f"{message['target']['name']} {message['package_id']}"
            # Cargo reports a selected library under a name without a hash, and its metadata under one with a hash.
            files[name] |= {Path(file).stem for file in message["filenames"] if "/out/" in file}
    if not any(files.values()):
        sys.exit(f"`cargo {command}` reports no library in its build directory. Has the layout changed?")
    return files


def is_expected(command: str, library: str) -> bool:
    if command.endswith("-p vestibule-client"):
        return library in BUILT_WITHOUT_ENGINE
    return "--features full" in command and (library in CHANGED_BY_FULL or not library.startswith("vestibule_"))


def main() -> None:
    tested = libraries("test --no-run")
    commands = sorted(documented_commands() | commands_of_quick())
    has_failed = False
    for command in commands:
        needed = libraries(command)
        rebuilt = {name.split()[0] for name in needed if name in tested and not needed[name] <= tested[name]}
        if unexpected := sorted(library for library in rebuilt if not is_expected(command, library)):
            print(f"`cargo {command}` compiles these again: {', '.join(unexpected)}")
            has_failed = True
    if has_failed:
        sys.exit("Find their missing features with `cargo tree -e features`, and add them to tests/workspace-hack.")
    print(f"{len(commands)} commands reuse the build of `cargo test`.")


if __name__ == "__main__":
    main()
