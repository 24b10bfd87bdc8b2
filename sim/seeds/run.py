#!/usr/bin/env python3
"""Runs the simulator on CI's seeds and scenarios, or on unseen seeds. docs/simulator.md describes the files in this folder."""

import argparse
import os
import re
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

# `.ci/run` works in a copy, but the counter and new scenarios belong in the checkout.
ROOT = Path(os.environ.get("VESTIBULE_CHECKOUT") or Path(__file__).resolve().parents[2])
SEEDS = ROOT / "sim/seeds"
SCENARIOS = ROOT / "sim/scenarios"
# From this number of seeds on, a sweep fails unless it covers every fault and call.
SEEDS_MIN = 60
# The limit of one run. It excludes the time spent waiting for a processor, because CI runs these at the lowest priority.
RUN_SECONDS_MAX = 900
JOBS = min(os.cpu_count() or 2, 8)
SWEEP = ["sweep", "--jobs", str(JOBS), "--seed-seconds", str(RUN_SECONDS_MAX)]


def entries(text: str) -> dict[str, str]:
    """Parses lines of the form `key` or `key: value`, and skips comments."""
    lines = (line.partition(":") for line in text.splitlines() if line.strip() and not line.startswith("#"))
    return {key.strip(): value.strip() for key, _, value in lines}


def current(name: str) -> dict[str, str]:
    return entries((SEEDS / name).read_text())


def git_log(*arguments: str) -> str:
    command = ["git", "log", "--no-color", "--format=", *arguments]
    return subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, text=True, check=True).stdout


def ever_listed(name: str) -> set[str]:
    """The numbers in all committed versions of a file."""
    return set(re.findall(r"^\+(\d+)", git_log("--patch", "--", f"sim/seeds/{name}"), re.MULTILINE))


def next_seed() -> int:
    """Reads the counter, and refuses one that was set back."""
    keys = list(current("next.txt"))
    if len(keys) != 1 or not keys[0].isdecimal():
        sys.exit("sim/seeds/next.txt must contain one number")
    highest = max(map(int, ever_listed("next.txt")), default=0)
    if int(keys[0]) < highest:
        sys.exit(f"sim/seeds/next.txt is {keys[0]}, but was {highest}: the counter must only grow")
    return int(keys[0])


def listed_seeds(name: str) -> list[str]:
    """Reads a list of seeds, and refuses one that has lost a seed, unless the other list has it."""
    listed = current(name)
    for seed in listed:
        if not re.fullmatch(r"[1-9]\d*", seed):
            sys.exit(f"sim/seeds/{name}: expected a seed, found {seed}")
    if removed := ever_listed(name) - current("ci.txt").keys() - current("nightly.txt").keys():
        sys.exit(f"sim/seeds/{name} has lost the seeds {', '.join(sorted(removed))}: put them back")
    return list(listed)


def all_scenarios() -> list[str]:
    """Lists the scenarios, and refuses a folder that has lost the scenario of a failed seed."""
    for path in git_log("--name-only", "--no-renames", "--", "sim/scenarios/seed-*.txt").split():
        if not (ROOT / path).exists():
            sys.exit(f"{path} records a failed seed: put it back")
    return sorted(file.stem for file in SCENARIOS.glob("*.txt"))


def seconds_in_run_queue(pid: int) -> float:
    """How long a process has waited for a processor. Only Linux reports this."""
    try:
        return int(Path(f"/proc/{pid}/schedstat").read_text().split()[1]) / 1e9
    except OSError:
        return 0


def run_with_timeout(command: list[str]) -> subprocess.CompletedProcess[str] | None:
    """Runs a command and captures its output. Kills it and returns None if it exceeds RUN_SECONDS_MAX."""
    deadline = time.monotonic() + RUN_SECONDS_MAX
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        try:
            while (left := deadline + seconds_in_run_queue(process.pid) - time.monotonic()) > 0:
                with suppress(subprocess.TimeoutExpired):
                    stdout, stderr = process.communicate(timeout=left)
                    return subprocess.CompletedProcess(command, process.returncode, stdout, stderr)
        finally:
            process.kill()
    return None


def run_one(simulator: str, name: str, expected: str | None) -> tuple[bool, str]:
    """Runs a seed or a scenario. Returns whether it ended as expected, and a report."""
    selector = ["--seed", name] if name.isdecimal() else ["--scenario", str(SCENARIOS / f"{name}.txt")]
    result = run_with_timeout([simulator, "run", *selector])
    if result is None:
        return False, f"{name}: FAILED: no result after {RUN_SECONDS_MAX} s"
    if result.returncode == 0 and expected:
        return False, f"{name}: FAILED: it passes, so remove it from sim/seeds/expected-failures.txt"
    if result.returncode == 0:
        return True, f"{name}: passed"
    if expected and any(line.startswith(f"FAILED {expected}") for line in result.stdout.splitlines()):
        return True, f"{name}: EXPECTED FAILURE: {expected}"
    return False, f"{name}: FAILED\n{result.stdout}{result.stderr}"


def check(simulator: str, is_nightly: bool) -> bool:
    """Runs CI's seeds and every scenario. The nightly run adds the other seeds."""
    next_seed()
    ci_seeds = listed_seeds("ci.txt")
    all_seeds = ci_seeds + listed_seeds("nightly.txt")
    expected = current("expected-failures.txt")
    scenarios = all_scenarios()
    for name, message in expected.items():
        if name not in all_seeds + scenarios or not message:
            sys.exit(f"sim/seeds/expected-failures.txt: {name} must be a listed seed or a scenario, with its message")
    if (count := len(set(all_seeds) - expected.keys())) < SEEDS_MIN:
        sys.exit(f"sim/seeds lists {count} seeds that must pass: coverage is checked only from {SEEDS_MIN} on")
    seeds = all_seeds if is_nightly else ci_seeds
    swept = [seed for seed in seeds if seed not in expected]
    has_passed = subprocess.run([simulator, *SWEEP, "--list", ",".join(swept)]).returncode == 0
    names = scenarios + [seed for seed in seeds if seed in expected]
    with ThreadPoolExecutor(JOBS) as pool:
        for is_expected, report in pool.map(lambda name: run_one(simulator, name, expected.get(name)), names):
            print(report, flush=True)
            has_passed &= is_expected
    print(f"{len(seeds)} seeds, {len(scenarios)} scenarios, {len(expected)} expected failures")
    return has_passed


def explore(simulator: str, count: int) -> bool:
    """Runs the next unseen seeds, and saves each failure as a scenario."""
    first, counter = next_seed(), SEEDS / "next.txt"
    # Advance first, so that the seeds of an interrupted run do not count as unseen again.
    counter.write_text(re.sub(r"^\d+", str(first + count), counter.read_text(), flags=re.MULTILINE))
    print(f"Running the seeds {first} to {first + count - 1}. Commit sim/seeds/next.txt afterwards.", flush=True)
    command = [simulator, *SWEEP, "--first", str(first), "--seeds", str(count)]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as sweep:
        for line in sweep.stdout or []:
            print(line, end="", flush=True)
            if failure := re.match(r"seed (\d+): FAILED (.*)", line):
                save_scenario(simulator, failure[1], failure[2])
    return sweep.returncode == 0


def save_scenario(simulator: str, seed: str, message: str) -> None:
    file = SCENARIOS / f"seed-{seed}.txt"
    if run_with_timeout([simulator, "run", "--seed", seed, "--as-scenario", str(file)]) is None:
        print(f"Seed {seed} has no result after {RUN_SECONDS_MAX} s.")
    if file.exists() and run_one(simulator, file.stem, message.strip())[0]:
        steps = re.sub(r"\A(#.*\n|\n)*", "", file.read_text())
        file.write_text(f"# Seed {seed} failed with {message.strip()}\n\n{steps}")
        print(f"Saved {file}. Fix the fault, or list it in sim/seeds/expected-failures.txt.", flush=True)
    else:
        file.unlink(missing_ok=True)
        with (SEEDS / "ci.txt").open("a") as listed:
            listed.write(f"{seed}\n")
        print(f"No scenario reproduces seed {seed}, so the seed was added to sim/seeds/ci.txt.", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("simulator", help="the path of vestibule-sim")
    parser.add_argument("--explore", type=int, metavar="COUNT", help="run this many unseen seeds instead")
    parser.add_argument("--nightly", action="store_true", help="also run the seeds of nightly.txt, and check the coverage")
    options = parser.parse_args()
    if not os.access(options.simulator, os.X_OK):
        parser.error(f"{options.simulator} is not a program")
    if options.explore is not None and not 1 <= options.explore <= 10_000:
        parser.error("COUNT must be between 1 and 10000")
    has_passed = explore(options.simulator, options.explore) if options.explore else check(options.simulator, options.nightly)
    print("PASS" if has_passed else "FAIL")
    sys.exit(not has_passed)


if __name__ == "__main__":
    main()
