#!/usr/bin/env python3
"""Sends one sequence of write calls to a program, and compares the results with those of the last release.

A call that succeeded with a release must have the same status and all of its response fields, unless the release's
`known-changes.txt` lists the difference after `writes: `. The scenarios are in `scenarios/`.
"""

import argparse
import sys
from collections.abc import Iterator
from pathlib import Path

from omissions import OMISSIONS
from recording import Recording
from sequence import Run, run_sequence

RELEASED = Path(__file__).resolve().parents[1] / "released"
PREFIX = "writes: "

# The failures of one check. The list is empty if the check passed.
Check = list[str]


def known_changes(release: Path) -> set[str]:
    path = release / "known-changes.txt"
    lines = path.read_text().splitlines() if path.exists() else []
    return {line.removeprefix(PREFIX) for line in lines if line.startswith(PREFIX)}


def check_release(release: Path, recorded: Recording, current: Recording) -> Iterator[Check]:
    known = known_changes(release)
    found: set[str] = set()
    for changes in recorded.compare(current):
        found.update(changes)
        yield [f"{release.name}: {PREFIX}{change}" for change in changes if change not in known]
    yield [f"{release.name}: known-changes.txt lists what no longer occurs: {line}" for line in sorted(known - found)]
    yield [f"{release.name}: {failure}" for failure in check_coverage(recorded)]


def check_coverage(recording: Recording) -> Check:
    missing = recording.uncalled_operations - OMISSIONS.keys()
    return [f"{operation} never succeeded: call it, or list it in omissions.py" for operation in sorted(missing)]


def replay(program: Path) -> list[Check]:
    recordings = {path.parent: Recording.from_text(path.read_text()) for path in sorted(RELEASED.glob("*/writes.txt"))}
    if not recordings:
        sys.exit(f"{RELEASED} has no recording")
    run = run_sequence(program, list(recordings.values()))
    checks = [run.errors]
    for release, recorded in recordings.items():
        checks.extend(check_release(release, recorded, run.recording))
    uncalled = {operation for recorded in recordings.values() for operation in recorded.uncalled_operations}
    checks.append([f"omissions.py needlessly lists {operation}" for operation in sorted(OMISSIONS.keys() - uncalled)])
    return checks


def record(run: Run, path: Path) -> list[Check]:
    checks = [run.errors, check_coverage(run.recording)]
    if not any(checks):
        path.parent.mkdir(exist_ok=True)
        path.write_text(run.recording.to_text())
        print(f"wrote {path}")
    return checks


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="the vestibule binary")
    parser.add_argument("--record", metavar="COMMIT", help="write tests/released/COMMIT/writes.txt instead")
    arguments = parser.parse_args()
    program = arguments.program.resolve()
    if not program.is_file():
        parser.error(f"{program} does not exist")
    if arguments.record:
        path = RELEASED / arguments.record / "writes.txt"
        if path.exists():
            parser.error(f"{path} exists: delete it first, and record only with that release's program")
        checks = record(run_sequence(program, []), path)
    else:
        checks = replay(program)
    failed = [check for check in checks if check]
    for check in failed:
        print(*(f"FAILED {failure}" for failure in check), sep="\n")
    print(f"{len(checks) - len(failed)} passed, {len(failed)} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
