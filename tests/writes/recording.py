"""The results of one run of the sequence, and their text form in `writes.txt`."""

import hashlib
from collections.abc import Iterator
from dataclasses import dataclass, field

from fields import Fields, breaking_changes

HEADER = """\
# The write calls that succeeded with this release. Written by `tests/writes/replay.py --record`; do not edit.
# audit | action | fields            call | scenario: operation | callers | status | fields
# fields | id | paths and types      uncalled | an operation of the release that never succeeded
"""


@dataclass(frozen=True, order=True)
class Call:
    name: str
    caller: str

    def __str__(self) -> str:
        return f"{self.name} as {self.caller}"


@dataclass(frozen=True)
class Result:
    status: int
    fields: Fields


@dataclass
class Recording:
    calls: dict[Call, Result] = field(default_factory=dict)
    audit_fields: dict[str, Fields] = field(default_factory=dict)
    uncalled_operations: set[str] = field(default_factory=set)

    def to_text(self) -> str:
        """Returns sorted lines. Callers with the same result share a line, and equal sets of fields share an id."""
        lines = {f"uncalled | {operation}" for operation in self.uncalled_operations}

        def intern(fields: Fields) -> str:
            text = " ".join(sorted(fields)) or "none"
            fields_id = hashlib.sha256(text.encode()).hexdigest()[:8]
            lines.add(f"fields | {fields_id} | {text}")
            return fields_id

        callers: dict[tuple[str, Result], list[str]] = {}
        for call, result in self.calls.items():
            if result.status < 400:
                callers.setdefault((call.name, result), []).append(call.caller)
        for (name, result), names in callers.items():
            lines.add(f"call | {name} | {' '.join(sorted(names))} | {result.status} | {intern(result.fields)}")
        for action, fields in self.audit_fields.items():
            lines.add(f"audit | {action} | {intern(fields)}")
        return HEADER + "".join(f"{line}\n" for line in sorted(lines))

    @staticmethod
    def from_text(text: str) -> "Recording":
        rows = [line.split(" | ") for line in text.splitlines() if not line.startswith("#")]
        fields = {row[1]: frozenset(row[2].split()) - {"none"} for row in rows if row[0] == "fields"}
        recording = Recording()
        for row in rows:
            match row:
                case ["audit", action, fields_id]:
                    recording.audit_fields[action] = fields[fields_id]
                case ["call", name, callers, status, fields_id]:
                    for caller in callers.split():
                        recording.calls[Call(name, caller)] = Result(int(status), fields[fields_id])
                case ["uncalled", operation]:
                    recording.uncalled_operations.add(operation)
                case ["fields", _, _]:
                    pass
                case _:
                    raise ValueError(f"invalid line in a recording: {' | '.join(row)}")
        return recording

    def compare(self, current: "Recording") -> Iterator[list[str]]:
        """Yields the breaking changes of each recorded call and audit log action. The list is empty if it has none."""
        for call, before in sorted(self.calls.items(), key=lambda item: item[0]):
            now = current.calls.get(call)
            if now is None:
                yield [f"{call}: was not reached"]
            elif now.status != before.status:
                yield [f"{call}: status was {before.status} and is {now.status}"]
            else:
                yield [f"{call}: {change}" for change in breaking_changes(before.fields, now.fields)]
        for action, fields in sorted(self.audit_fields.items()):
            if action in current.audit_fields:
                changes = breaking_changes(fields, current.audit_fields[action])
                yield [f"audit log action {action}: {change}" for change in changes]
            else:
                yield [f"audit log action {action}: has no entry"]
