#!/usr/bin/env python3
"""Runs a `cargo clippy … -- …` command, and also fails on a new public struct or enum that cannot grow.

Clippy reports every exported closed type. The snapshots say which of them are released.
"""

import json
import re
import subprocess
import sys
from collections import defaultdict
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
LINTS = ["clippy::exhaustive_structs", "clippy::exhaustive_enums"]


def released_types() -> dict[str, set[str]]:
    """The released paths of the closed structs and enums, by `crate::Name`."""
    paths: dict[str, set[str]] = defaultdict(set)
    for file in HERE.glob("src/release_*/*.rs"):
        for found in re.finditer(r"^const _: \(\) = \{ use ((\w+)[\w:]*::(\w+)) as X;(.*)", file.read_text(), re.MULTILINE):
            # A closed struct is destructured, and a closed enum is matched.
            if re.search(r" = x;| match ", found[4]):
                paths[f"{found[2]}::{found[3]}"].add(found[1])
    return paths


def listed(name: str) -> set[str]:
    return set(re.sub("#.*", "", (HERE / name).read_text()).split())


def former_names(crate_root: Path, name: str) -> list[str]:
    """The aliases that a crate's `compat` module keeps for a renamed type."""
    compat = crate_root.with_name("compat.rs")
    text = compat.read_text() if compat.exists() else ""
    return re.findall(rf"\b{name} as (\w+)", text) + re.findall(rf"pub type (\w+)[^=;]*= [\w:]*\b{name}\b", text)


def declaration(span: Any) -> tuple[str, str]:
    """The name and the location of a reported type. A macro's first capitalised argument counts as the name."""
    code = re.sub(r"//.*|#\[.*\]", "", "\n".join(line["text"] for line in span["text"]))
    found = re.search(r"\b(?:struct|enum) (\w+)", code)
    if not found and span["expansion"]:
        return declaration(span["expansion"]["span"])
    found = found or re.search(r"\b([A-Z]\w*)", code)
    return found[1] if found else "?", f"{span['file_name']}:{span['line_start']}"


def main() -> None:
    if "--" not in sys.argv:
        sys.exit(__doc__)
    split = sys.argv.index("--")
    command = [*sys.argv[1:split], "--message-format=json", *sys.argv[split:], *(f"--force-warn={lint}" for lint in LINTS)]
    closed: dict[tuple[str, Path, str], set[str]] = defaultdict(set)
    printed: set[str] = set()
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as clippy:
        for record in map(json.loads, clippy.stdout or []):
            if not (message := record.get("message")):
                continue
            target = record["target"]
            if (message["code"] or {}).get("code") not in LINTS:
                if message["rendered"] not in printed:
                    printed.add(message["rendered"])
                    print(message["rendered"], end="", file=sys.stderr)
            elif target["kind"] == ["lib"]:
                name, location = declaration(message["spans"][0])
                closed[target["name"], Path(target["src_path"]), name].add(location)
    if clippy.returncode:
        sys.exit(clippy.returncode)
    if not closed:
        sys.exit(f"Clippy reported no closed type, so {' and '.join(LINTS)} did not run")

    released, exceptions = released_types(), listed("closed-types.txt")
    allowed = exceptions | listed("protocol-lists.txt")
    problems = []
    for (crate, root, name), locations in sorted(closed.items()):
        # Two modules of a crate may use one name, so compare the numbers of such types.
        known = max(len(released[f"{crate}::{alias}"]) for alias in [name, *former_names(root, name)])
        if len(locations) > max(known, f"{crate}::{name}" in allowed):
            problems.append(f"{', '.join(sorted(locations))}: the new public type {crate}::{name} cannot grow")
    for stale in sorted(exceptions - {f"{crate}::{name}" for crate, _, name in closed}):
        problems.append(f"tests/compat/closed-types.txt: {stale} is not a closed public type")
    if problems:
        sys.exit("\n".join([*problems, "Use pub(crate), a private field or #[non_exhaustive]: see CONTRIBUTING.md."]))
    print(f"All {len(closed)} closed public types are released or listed as exceptions.")


if __name__ == "__main__":
    main()
