"""The fields of a JSON value, as paths and types, and the changes to them that break a client."""

from collections.abc import Iterator

# Each item is `path:type`, such as `$.items[].total.amount:number`.
Fields = frozenset[str]

SCALAR_TYPES = {type(None): "null", bool: "boolean", int: "number", float: "number", str: "string"}


def fields_of(value: object) -> Fields:
    return frozenset() if value is None else frozenset(_walk("$", value))


def _walk(path: str, value: object) -> Iterator[str]:
    if isinstance(value, dict):
        yield f"{path}:object"
        for name, member in value.items():
            yield from _walk(f"{path}.{name.replace(' ', '_')}", member)
    elif isinstance(value, list):
        yield f"{path}:array"
        for item in value:
            yield from _walk(f"{path}[]", item)
    else:
        yield f"{path}:{SCALAR_TYPES[type(value)]}"


def _types_by_path(fields: Fields) -> dict[str, set[str]]:
    types: dict[str, set[str]] = {}
    for field in fields:
        path, _, name = field.rpartition(":")
        types.setdefault(path, set()).add(name)
    return types


def breaking_changes(recorded: Fields, current: Fields) -> Iterator[str]:
    """Yields the missing fields and the changed types. New fields, and a value in place of `null`, are compatible."""
    current_types = _types_by_path(current)
    reported: list[str] = []
    for path, before in sorted(_types_by_path(recorded).items()):
        if any(path.startswith((f"{parent}.", f"{parent}[]")) for parent in reported):
            continue
        now = current_types.get(path)
        if now is None:
            reported.append(path)
            yield f"{path} is missing"
        elif before != {"null"} and not before - {"null"} <= now <= before:
            reported.append(path)
            yield f"{path} was {' or '.join(sorted(before))} and is {' or '.join(sorted(now))}"
