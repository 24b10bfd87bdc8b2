"""Reads which fields the audit log has for each action."""

from typing import Any

from api_client import Client
from fields import Fields, fields_of


def read_audit_fields(client: Client) -> dict[str, Fields]:
    actions: dict[str, Fields] = {}
    page = client.get("/audit-log?limit=200")
    while True:
        for entry in page["items"]:
            actions[entry["action"]] = actions.get(entry["action"], frozenset()) | _entry_fields(entry)
        if page["nextCursor"] is None:
            return actions
        page = client.get(f"/audit-log?limit=200&cursor={page['nextCursor']}")


def _entry_fields(entry: Any) -> Fields:
    """Treats each note `field|before|after` in `detail`, and each kind of id in `subjects`, as a field too."""
    fields = set(fields_of(entry))
    for note in entry["detail"]:
        match note.split("|"):
            case ["action", _, exact_action]:
                fields.add(f"$.detail.action.{exact_action}:string")
            case [name, _, *_]:
                fields.add(f"$.detail.{name}:string")
    for subject in entry["subjects"]:
        kind, separator, _ = subject.partition("_")
        if separator:
            fields.add(f"$.subjects.{kind}:string")
    return frozenset(fields)
