#!/usr/bin/env python3
"""Formats, tests and lints the crates that the working tree has changed since the last commit."""

import argparse
import json
import re
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
# The root package's folder contains everything, so only these paths count as its own.
PROGRAM_PATHS = ["Cargo.toml", "build.rs", "src", "tests/layers.rs", "tests/program", "tests/support", "tests/released"]
# The engine's unit tests are a package of their own.
TESTED_BY = {"vestibule-engine": "vestibule-engine-tests"}


@dataclass(frozen=True)
class Package:
    name: str
    folder: Path
    # Cargo's arguments for each test program that `cargo test` runs, with the integration tests first.
    test_targets: list[list[str]]


def output_of(*command: str) -> str:
    return subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, text=True, check=True).stdout


def workspace_packages() -> dict[str, Package]:
    metadata = json.loads(output_of("cargo", "metadata", "--no-deps", "--format-version", "1"))
    packages = {}
    for package in metadata["packages"]:
        tested = [target for target in package["targets"] if target["test"] and not target.get("required-features")]
        targets = [["--test", target["name"]] for target in tested if target["kind"] == ["test"]]
        targets += [["--lib"] for target in tested if target["kind"] == ["lib"]]
        targets += [["--bin", target["name"]] for target in tested if target["kind"] == ["bin"]]
        packages[package["name"]] = Package(package["name"], Path(package["manifest_path"]).parent, targets)
    return packages


def changed_files() -> list[Path]:
    modified = output_of("git", "diff", "-z", "--name-only", "--no-renames", "HEAD")
    untracked = output_of("git", "ls-files", "-z", "--others", "--exclude-standard")
    return [ROOT / name for name in (modified + untracked).split("\0") if name]


def owner_of(file: Path, packages: list[Package]) -> Package | None:
    """The package with the innermost folder that contains the file."""
    containing = [package for package in packages if file.is_relative_to(package.folder)]
    owner = max(containing, key=lambda package: len(package.folder.parts))
    if owner.folder == ROOT and not any(file.is_relative_to(ROOT / path) for path in PROGRAM_PATHS):
        return None
    return owner


def run(*command: str) -> None:
    print("$", *command, flush=True)
    if status := subprocess.run(command, cwd=ROOT).returncode:
        sys.exit(status)


def run_tests(*command: str) -> int:
    """Runs a test command, and returns the number of tests that passed."""
    print("$", *command, flush=True)
    passed = 0
    with subprocess.Popen(command, cwd=ROOT, stdout=subprocess.PIPE, text=True) as process:
        for line in process.stdout or []:
            print(line, end="", flush=True)
            if result := re.match(r"test result: ok\. (\d+) passed", line):
                passed += int(result[1])
    if process.returncode:
        sys.exit(process.returncode)
    return passed


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("filters", nargs="*", metavar="FILTER", help="run only the tests whose names contain this")
    options = parser.parse_args()

    packages = workspace_packages()
    changed: set[str] = set()
    files = changed_files()
    for file in files:
        if owner := owner_of(file, list(packages.values())):
            changed.add(owner.name)
        else:
            print(f"Not checked, because it belongs to no crate that `cargo test` runs: {file.relative_to(ROOT)}")
    if not changed:
        print("No crate has changed since the last commit.")
        return

    # Formatting the whole gateway would take seconds.
    if sources := [str(file.relative_to(ROOT)) for file in files if file.suffix == ".rs" and file.exists()]:
        run("rustfmt", "--edition", "2024", *sources)
    # The tests come before the linter, because their result is the one that a contributor waits for.
    passed = 0
    for name in sorted({TESTED_BY.get(name, name) for name in changed}):
        for target in packages[name].test_targets:
            passed += run_tests("cargo", "test", "--quiet", f"--package={name}", *target, "--", *options.filters)
    selection = [f"--package={name}" for name in sorted(changed)]
    run("cargo", "clippy", "--quiet", *selection, "--all-targets", "--", "-D", "warnings")
    if not passed:
        sys.exit(f"No test ran in {', '.join(sorted(changed))}. Check the filter, or see docs/testing.md.")


if __name__ == "__main__":
    main()
