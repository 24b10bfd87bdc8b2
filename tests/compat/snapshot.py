#!/usr/bin/env python3
"""Writes the snapshot of a release: Rust code that uses every exported item. See README.md for the commands."""

from __future__ import annotations

import argparse
import bisect
import json
import os
import re
import subprocess
import sys
from collections import defaultdict
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

Json = Any
HERE = Path(__file__).resolve().parent
FORMAT_VERSION = 57
KEYWORDS = {"type", "match", "ref", "in", "for", "move", "use", "loop", "final", "gen", "try", "box", "mod", "as"}

# Traits that stable Rust cannot name, that only a derive macro uses, or that depend on private fields alone.
IGNORED_TRAITS = {
    "StructuralPartialEq", "TrivialClone", "Freeze", "UnsafeUnpin", "Drop", "ComposeSchema", "UnwindSafe",
    "RefUnwindSafe",
}  # fmt: skip

# Rustdoc names a foreign item by the module that defines it, which is often private. These rewrites give a public path.
FOREIGN_PATHS = [
    (r"^(core|alloc)::", "std::"),
    (r"^std::(collections|io|net|ops|iter|future|num|time|path|fs|process|str|task|ffi)::.*::", r"std::\1::"),
    (r"^std::(option|result|string|vec|boxed|clone|default)::(?=(Option|Result|String|Vec|Box|Clone|Default)$)", ""),
    (r"^std::\w+::(?=(Copy|Send|Sync|Sized|Unpin|From|Into|Future|Fn\w*|(Partial)?(Eq|Ord)|(Into)?Iterator)$)", ""),
    (r"^serde_core::", "serde::"),
    (r"^clap_builder::", "clap::"),
    (r"^serde_json::raw::", "serde_json::value::"),
    (r"^futures_core::", "futures::"),
    (r"^tracing_core::", "tracing::"),
    (r"^futures_util::future::.*::", "futures::future::"),
    (r"^axum_core::", "axum::"),
    (r"^tower_(service|layer)::", "tower::"),
    (r"^tokio::task::task_local::", "tokio::task::futures::"),
    (r"^http_body::", "hyper::body::"),
    (r"^prost::encoding::wire_type::", "prost::encoding::"),
    (r"^prost::(error|message)::", "prost::"),
    (r"^(bytes|clap|http|indicatif|opentelemetry_otlp|prost_types|time)::.*::(?!Parts$)", r"\1::"),
    (r"^(axum::serve|hyper_util::client::legacy::connect|jiff::civil|rand::rngs|tokio::(?:io|net|time))::.*::", r"\1::"),
    (r"^tonic::(request|response|status|codec::decode)::", "tonic::"),
    (r"^tonic::metadata::.*::", "tonic::metadata::"),
    (r"^tonic::transport::server::conn::", "tonic::transport::server::"),
    (r"^tonic::transport::(channel::endpoint|error)::", "tonic::transport::"),
    (r"^tonic::(client|codec)::.*::", r"tonic::\1::"),
    (r"^openraft::(batch|impls|raft::responder)::.*::", "openraft::impls::"),
    (r"^openraft::vote::leader_id::leader_id_adv::", "openraft::impls::leader_id_adv::"),
    (r"^openraft::(entry|membership|network|storage|vote)::.*::", r"openraft::\1::"),
    (r"^openraft::(node|membership)::", "openraft::"),
]


class Unnameable(Exception):
    """A signature mentions a type or trait that has no public path."""


@dataclass(frozen=True)
class Check:
    """One line of a snapshot. Its parts are independent, so each can be left out when another snapshot has it."""

    head: str
    parts: tuple[str, ...] = ()
    tail: str = ""
    # The check to use if this one does not compile. Rustdoc does not say whether a future is `Send`, for example.
    fallback: Check | None = None

    def prefix(self) -> str:
        return self.head if self.head.startswith("//") else "const _: () = { " + self.head

    def line(self) -> str:
        end = "" if self.head.startswith("//") else "};"
        return " ".join(filter(None, [self.prefix(), *self.parts, self.tail, end]))


@dataclass(frozen=True)
class Item:
    """An item in the rustdoc JSON of one crate."""

    crate: str
    id: int


def variant_of(value: Json) -> tuple[str, Json]:
    """Returns the name and the content of a Rust enum value in JSON."""
    return (value, None) if isinstance(value, str) else next(iter(value.items()))


def identifier(name: str) -> str:
    return "r#" + name if name in KEYWORDS else name


def angled(arguments: list[str]) -> str:
    return f"<{', '.join(arguments)}>" if arguments else ""


class Release:
    """The libraries of a release, with the public paths of their items."""

    def __init__(self, folder: Path) -> None:
        files = [file for file in sorted(folder.glob("vestibule*.json")) if file.stem != "vestibule_compat"]
        if not files:
            sys.exit(f"{folder} contains no rustdoc JSON")
        self.crates: dict[str, Json] = {file.stem: json.loads(file.read_text()) for file in files}
        self.definitions: dict[tuple[str, ...], Item] = {}
        for name, crate in self.crates.items():
            if crate["format_version"] != FORMAT_VERSION:
                sys.exit(f"{name}: expected rustdoc format {FORMAT_VERSION}, found {crate['format_version']}")
            for id, summary in crate["paths"].items():
                if summary["crate_id"] == 0 and id in crate["index"]:
                    self.definitions[(summary["kind"], *summary["path"])] = Item(name, int(id))
        self.modules: dict[str, list[tuple[str, Item | None]]] = {}
        self.paths: dict[Item, list[str]] = defaultdict(list)
        for name, crate in self.crates.items():
            self.walk(name, (Item(name, crate["root"]),))
        for item, paths in self.paths.items():
            paths.sort(key=lambda path: (not path.startswith(item.crate + "::"), path.count("::"), path))

    def get(self, item: Item) -> Json:
        return self.crates[item.crate]["index"][str(item.id)]

    def resolve(self, crate: str, id: int) -> Item | None:
        """Finds the definition of an item, or returns `None` if it is not part of the release."""
        data = self.crates[crate]
        if data["index"].get(str(id), {}).get("crate_id") == 0:
            return Item(crate, id)
        summary = data["paths"].get(str(id))
        return self.definitions.get((summary["kind"], *summary["path"])) if summary else None

    def exports(self, module: Item) -> list[tuple[str, Item | None]]:
        """Lists the names in a module. An explicit name shadows one from a glob import."""
        named: list[tuple[str, Item | None]] = []
        globbed: list[tuple[str, Item | None]] = []
        content = variant_of(self.get(module)["inner"])[1]
        for id in content.get("items", content.get("variants")):
            child = self.get(Item(module.crate, id))
            kind, inner = variant_of(child["inner"])
            if kind == "use":
                target = None if inner["id"] is None else self.resolve(module.crate, inner["id"])
                if not inner["is_glob"]:
                    # If a function has the name of a private module, rustdoc reports its `use` for both.
                    if not (target and self.is_private_module(target)):
                        named.append((inner["name"], target))
                elif target:
                    globbed += self.exports(target)
                else:
                    sys.exit(f"{module.crate}: cannot list the items of `pub use {inner['source']}::*`")
            elif kind != "impl" and not (kind == "module" and inner["is_stripped"]):
                named.append((child["name"], Item(module.crate, id)))
        taken = {self.namespaced(*export) for export in named}
        return named + [export for export in dict.fromkeys(globbed) if self.namespaced(*export) not in taken]

    def is_private_module(self, item: Item) -> bool:
        kind, inner = variant_of(self.get(item)["inner"])
        return kind == "module" and bool(inner["is_stripped"])

    def namespaced(self, name: str, item: Item | None) -> tuple[str, bool]:
        return name, item is not None and variant_of(self.get(item)["inner"])[0] in ("function", "constant", "static")

    def walk(self, path: str, ancestors: tuple[Item, ...]) -> None:
        self.modules[path] = sorted(self.exports(ancestors[-1]), key=lambda export: export[0])
        for name, item in self.modules[path]:
            if item and name != "_":
                self.paths[item].append(f"{path}::{identifier(name)}")
                if "module" in self.get(item)["inner"] and item not in ancestors:
                    self.walk(f"{path}::{identifier(name)}", (*ancestors, item))


@dataclass(frozen=True)
class Printer:
    """Prints the types of one crate as an outside program would write them."""

    release: Release
    crate: str
    self_type: str = "Self"
    # The name to give to elided lifetimes, where a free function could not elide them.
    elided: str = ""
    # The `where` predicates in scope. They tell which trait `T::Name` belongs to.
    predicates: tuple[Json, ...] = ()

    def name(self, path: Json) -> str:
        item = self.release.resolve(self.crate, path["id"])
        if item in self.release.paths:
            return self.release.paths[item][0]
        summary = self.release.crates[self.crate]["paths"].get(str(path["id"]))
        if summary is None or summary["path"][0] in self.release.crates:
            raise Unnameable(path["path"])
        name = "::".join(summary["path"])
        for pattern, replacement in FOREIGN_PATHS:
            name = re.sub(pattern, replacement, name)
        return name

    def path(self, path: Json, extra: tuple[str, ...] = ()) -> str:
        return self.name(path) + self.arguments(path["args"], extra)

    def lifetime(self, name: str | None) -> str:
        return self.elided if self.elided and name in (None, "'_") else name or ""

    def arguments(self, arguments: Json, extra: tuple[str, ...] = ()) -> str:
        if arguments is None:
            return angled(list(extra))
        kind, inner = variant_of(arguments)
        if kind == "parenthesized":
            return self.callable(inner["inputs"], inner["output"])
        printed = [self.term(argument) for argument in inner["args"]]
        for constraint in inner["constraints"]:
            kind, value = variant_of(constraint["binding"])
            bound = f" = {self.term(value)}" if kind == "equality" else f": {self.bounds(value)}"
            printed.append(constraint["name"] + self.arguments(constraint["args"]) + bound)
        return angled([*printed, *extra])

    def callable(self, inputs: list[Json], output: Json) -> str:
        inner = replace(self, elided="")
        return f"({', '.join(map(inner.type, inputs))})" + (f" -> {inner.operand(output)}" if output else "")

    def term(self, term: Json) -> str:
        kind, inner = variant_of(term)
        return self.lifetime(inner) if kind == "lifetime" else self.type(inner) if kind == "type" else inner["expr"]

    def binder(self, parameters: list[Json]) -> str:
        return f"for{angled([p['name'] for p in parameters])} " if parameters else ""

    def bounds(self, bounds: list[Json]) -> str:
        printed = []
        for kind, inner in map(variant_of, bounds):
            if kind == "trait_bound":
                maybe = "?" if inner["modifier"] == "maybe" else ""
                printed.append(self.binder(inner["generic_params"]) + maybe + self.path(inner["trait"]))
            elif kind == "outlives":
                printed.append(self.lifetime(inner))
            else:
                names = [variant_of(captured)[1] for captured in inner]
                printed.append(f"use<{', '.join(self.self_type if n == 'Self' else self.lifetime(n) for n in names)}>")
        return " + ".join(printed)

    def operand(self, type: Json) -> str:
        printed = self.type(type)
        return f"({printed})" if printed.startswith(("dyn ", "impl ")) and " + " in printed else printed

    def type(self, type: Json) -> str:
        kind, inner = variant_of(type)
        match kind:
            case "resolved_path":
                return self.path(inner)
            case "generic":
                return self.self_type if inner == "Self" else str(inner)
            case "primitive":
                return "!" if inner == "never" else str(inner)
            case "tuple":
                return f"({', '.join(map(self.type, inner))}{',' * (len(inner) == 1)})"
            case "slice":
                return f"[{self.type(inner)}]"
            case "array":
                return f"[{self.type(inner['type'])}; {inner['len']}]"
            case "borrowed_ref":
                words = [self.lifetime(inner["lifetime"]), "mut" * inner["is_mutable"], self.operand(inner["type"])]
                return "&" + " ".join(filter(None, words))
            case "impl_trait":
                return "impl " + self.bounds(inner)
            case "dyn_trait":
                traits = [self.binder(t["generic_params"]) + self.path(t["trait"]) for t in inner["traits"]]
                return "dyn " + " + ".join(traits + [self.lifetime(inner["lifetime"])] * bool(inner["lifetime"]))
            case "function_pointer":
                inputs = [type for _, type in inner["sig"]["inputs"]]
                return self.binder(inner["generic_params"]) + "fn" + self.callable(inputs, inner["sig"]["output"])
            case "qualified_path":
                owner, name = self.type(inner["self_type"]), inner["name"] + self.arguments(inner["args"])
                if "generic" in inner["self_type"] and owner.isidentifier() and not inner["trait"]["path"]:
                    for predicate in (p for p in self.predicates if p["type"] == inner["self_type"]):
                        for trait in (b["trait_bound"]["trait"] for b in predicate["bounds"] if "trait_bound" in b):
                            if trait["id"] == inner["trait"]["id"] and trait["args"]:
                                arguments = [self.term(term) for term in trait["args"]["angle_bracketed"]["args"]]
                                return f"<{owner} as {self.name(trait)}{angled(arguments)}>::{name}"
                    return f"{owner}::{name}"
                return f"<{owner} as {self.path(inner['trait'])}>::{name}"
        sys.exit(f"{self.crate}: cannot print the type {type}")

    def generics(self, *scopes: Json, extra: tuple[str, ...] = ()) -> tuple[str, str]:
        """Merges the generics of nested scopes into one parameter list and one `where` clause."""
        parameters, predicates = list(extra), []
        for scope in scopes:
            for parameter in scope["params"]:
                name, (kind, inner) = parameter["name"], variant_of(parameter["kind"])
                if kind == "const":
                    parameters.append(f"const {name}: {self.type(inner['type'])}")
                elif not inner.get("is_synthetic") and name != "'_":
                    bounds = " + ".join(inner["outlives"]) if kind == "lifetime" else self.bounds(inner["bounds"])
                    parameters.append(f"{name}: {bounds}" if bounds else name)
            clause = [variant_of(predicate) for predicate in scope["where_predicates"]]
            scoped = replace(self, predicates=tuple(inner for kind, inner in clause if kind == "bound_predicate"))
            for kind, inner in clause:
                if kind == "lifetime_predicate":
                    predicates.append(f"{inner['lifetime']}: {' + '.join(inner['outlives'])}")
                else:
                    binder = self.binder(inner["generic_params"])
                    predicates.append(f"{binder}{scoped.type(inner['type'])}: {scoped.bounds(inner['bounds'])}")
        parameters.sort(key=lambda parameter: not parameter.startswith("'"))
        return angled(parameters), f" where {', '.join(predicates)}" if predicates else ""


def parameter_names(generics: Json, lifetimes: bool = True) -> list[str]:
    declared = [p["name"] for p in generics["params"] if not variant_of(p["kind"])[1].get("is_synthetic")]
    return [name for name in declared if lifetimes or not name.startswith("'")]


def pattern_of(kind: str, fields: list[Json]) -> str:
    """Returns the part of an exhaustive pattern that follows the name of a struct or variant."""
    if kind == "named":
        return f" {{ {', '.join(identifier(field['name']) + ': _' for field in fields)} }}"
    return f"({', '.join('_' * len(fields))})" if kind == "tuple" else ""


def guarded(label: str, make: Callable[..., Check], *arguments: Json) -> Check:
    """Makes a check, or a comment that says why the item cannot be checked."""
    try:
        return make(*arguments)
    except Unnameable as private:
        return Check(f"// Not checked: {label}, because `{private}` has no public path.")


class Snapshot:
    """Makes the checks for one crate."""

    def __init__(self, release: Release, crate: str, growing: set[str]) -> None:
        self.release, self.crate, self.growing = release, crate, growing
        self.printer = Printer(release, crate)

    def get(self, id: int) -> Json:
        return self.release.get(Item(self.crate, id))

    def checks(self) -> Iterator[Check]:
        for path, exports in sorted(self.release.modules.items()):
            if path.split("::")[0] == self.crate:
                yield from self.module(path, exports)
        for item, paths in sorted(self.release.paths.items(), key=lambda entry: entry[1]):
            if item.crate == self.crate:
                yield from self.item(paths[0], self.release.get(item))
        index = self.release.crates[self.crate]["index"].values()
        blocks = [item["inner"]["impl"] for item in index if item["crate_id"] == 0 and "impl" in item["inner"]]
        merged: dict[Check, set[str]] = defaultdict(set)
        for check in (check for block in blocks for check in self.impl(block)):
            merged[replace(check, parts=())].update(check.parts)
        yield from sorted((replace(c, parts=tuple(sorted(parts))) for c, parts in merged.items()), key=Check.line)

    def module(self, path: str, exports: list[tuple[str, Item | None]]) -> Iterator[Check]:
        yield Check(f"use {path}::{{", tuple(dict.fromkeys(f"{identifier(n)}," for n, _ in exports if n != "_")), "};")
        same = []
        for name, item in exports:
            kind, inner = variant_of(self.release.get(item)["inner"]) if item else ("", {})
            if item and kind in ("struct", "enum", "type_alias") and not inner["generics"]["params"]:
                if (main := self.release.paths[item][0]) != f"{path}::{name}":
                    same.append(f"same::<m::{name}, {main}>();")
        if same:
            yield Check(f"use {path} as m; fn f() {{", tuple(same), "}")

    def item(self, path: str, item: Json) -> Iterator[Check]:
        kind, inner = variant_of(item["inner"])
        if kind == "function":
            yield guarded(path, self.call, self.printer, path, inner, [])
        elif kind in ("struct", "enum"):
            yield guarded(path, self.struct if kind == "struct" else self.enum, path, item)
        elif kind == "trait":
            yield from self.trait(path, inner)
        elif kind in ("constant", "static"):
            yield guarded(path, self.value, self.printer, path, kind, inner, [])
        elif kind == "type_alias":
            yield guarded(path, self.alias, path, inner)
        elif kind == "macro":
            yield Check(f"// Checked by path only: {path}!. Add a call to manual.rs.")
        elif kind not in ("module", "variant"):
            sys.exit(f"{path}: cannot check a {kind}")

    def value(self, printer: Printer, path: str, kind: str, value: Json, scopes: list[Json]) -> Check:
        parameters, where = printer.generics(*scopes)
        read = path if kind == "static" else f"const {{ {path} }}"
        return Check(f"fn f{parameters}(){where} {{ let _: {printer.type(value['type'])} = {read}; }}")

    def alias(self, path: str, alias: Json) -> Check:
        generics, names = alias["generics"], parameter_names(alias["generics"])
        # An alias declares no bounds, so the check takes them from a type that it mentions with the same parameters.
        for id in re.findall(r'"id": (\d+)', json.dumps(alias["type"])) if names else []:
            if item := self.release.resolve(self.crate, int(id)):
                own = variant_of(self.release.get(item)["inner"])[1]["generics"]
                if item.crate == self.crate and parameter_names(own) == names:
                    generics = own
        parameters, where = self.printer.generics(generics)
        name = path + angled(names)
        return Check(f"fn f{parameters}(){where} {{ same::<{name}, {self.printer.type(alias['type'])}>() }}")

    def call(self, printer: Printer, path: str, function: Json, scopes: list[Json]) -> Check:
        """Checks a function with a wrapper that has its released signature and calls it."""
        signature, header = function["sig"], function["header"]
        inputs = [printer.type(type) for _, type in signature["inputs"]]
        returning = printer
        extra: tuple[str, ...] = ()
        if inputs and signature["inputs"][0][0] == "self" and "&" in inputs[0]:
            named = re.search(r"&('\w+)", inputs[0])
            returning = replace(printer, elided=named[1] if named else "'this")
        output = returning.type(signature["output"]) if signature["output"] else "()"
        if "'this" in output:
            inputs[0], extra = inputs[0].replace("&", "&'this ", 1), ("'this",)
        parameters, where = printer.generics(*scopes, function["generics"], extra=extra)
        names = [chr(ord("a") + position) for position in range(len(inputs))]
        explicit = angled(parameter_names(function["generics"], lifetimes=False))
        call = f"{path}{'::' * bool(explicit)}{explicit}({', '.join(names)})"
        start = f"fn f{parameters}({', '.join(f'{name}: {type}' for name, type in zip(names, inputs))})"
        arrow = "" if output == "()" else f" -> {output}"
        if header["is_async"]:
            local = Check(f"async {start}{arrow}{where} {{ {call}.await }}")
            return Check(f"{start} -> impl Future<Output = {output}> + Send{where} {{ {call} }}", fallback=local)
        return Check(f"{'const ' * header['is_const']}{start}{arrow}{where} {{ {call} }}")

    def inspector(self, path: str, generics: Json) -> tuple[Printer, str]:
        """Starts a function that takes a value of a type, which it calls `X`."""
        printer = replace(self.printer, self_type=path + angled(parameter_names(generics)))
        parameters, where = printer.generics(generics)
        return printer, f"use {path} as X; fn f{parameters}(x: &X{angled(parameter_names(generics))}){where} {{"

    def fields(self, shape: Json) -> tuple[str, list[Json], bool]:
        """Returns the kind of a struct or variant, its public fields, and whether it also has private fields."""
        kind, inner = variant_of(shape)
        if inner is None:
            return "unit", [], False
        if kind == "tuple":
            return kind, [self.get(id) for id in inner if id is not None], None in inner
        return "named", [self.get(id) for id in inner["fields"]], inner["has_stripped_fields"]

    def typed(self, printer: Printer, field: Json, reference: str) -> str:
        try:
            return f"is::<{printer.type(field['inner']['struct_field'])}>({reference});"
        except Unnameable as private:
            return f"let _ /* `{private}` has no public path */ = {reference};"

    def may_grow(self, item: Json) -> bool:
        paths = self.release.paths[Item(self.crate, item["id"])]
        return "non_exhaustive" in item["attrs"] or not self.growing.isdisjoint(paths)

    def struct(self, path: str, item: Json) -> Check:
        printer, head = self.inspector(path, item["inner"]["struct"]["generics"])
        kind, fields, has_private = self.fields(item["inner"]["struct"]["kind"])
        parts = [self.typed(printer, field, f"&x.{identifier(field['name'])}") for field in fields]
        if not has_private and not self.may_grow(item):
            # A pattern without `..` compiles exactly when a struct literal does.
            parts.append(f"let {'X' if kind == 'named' else path}{pattern_of(kind, fields)} = x;")
        return Check(head, tuple(parts), "}")

    def enum(self, path: str, item: Json) -> Check:
        inner = item["inner"]["enum"]
        printer, head = self.inspector(path, inner["generics"])
        variants = [self.get(id) for id in inner["variants"]]
        parts = ["{ use X::*; }"]
        for variant in variants:
            kind, fields, _ = self.fields(variant["inner"]["variant"]["kind"])
            name, is_open = f"X::{variant['name']}", "non_exhaustive" in variant["attrs"]
            for field in fields:
                pattern = f"{name} {{ {identifier(field['name'])}: v, .. }}"
                parts.append(f"if let {pattern} = x {{ {self.typed(printer, field, 'v')} }}")
            if kind == "tuple" and len(fields) == 1 and not is_open:
                parts[-1] = f"if let {name}(v) = x {{ {self.typed(printer, fields[0], 'v')} }}"
            else:
                parts.append(f"if let {name}{' { .. }' if is_open else pattern_of(kind, fields)} = x {{}}")
        if not self.may_grow(item):
            arms = " | ".join(f"X::{variant['name']} {{ .. }}" for variant in variants)
            parts.append(f"match *x {{ {arms} => {{}} }}" if variants else "match *x {}")
        return Check(head, tuple(parts), "}")

    def members(self, printer: Printer, owner: str, ids: list[int], scopes: list[Json]) -> Iterator[Check]:
        for member in map(self.get, ids):
            kind, inner = variant_of(member["inner"])
            path = f"{owner}::{identifier(member['name'])}"
            if kind == "function":
                yield guarded(path, self.call, printer, path, inner, scopes)
            elif kind == "assoc_const":
                yield guarded(path, self.value, printer, path, kind, inner, scopes)
            else:
                yield guarded(path, self.implied, printer, path, inner["bounds"], scopes)

    def implied(self, printer: Printer, type: str, bounds: list[Json], scopes: list[Json]) -> Check:
        """Checks that generic code can still rely on a supertrait, or on the bounds of an associated type."""
        parameters, where = printer.generics(*scopes)
        return Check(f"fn f{parameters}(x: {type}) -> impl {printer.bounds(bounds) or 'Sized'}{where} {{ x }}")

    def trait(self, path: str, trait: Json) -> Iterator[Check]:
        name = path + angled(parameter_names(trait["generics"]))
        printer = replace(self.printer, self_type="This")
        this = {"params": [{"name": f"This: {name}", "kind": {"type": {"bounds": []}}}], "where_predicates": []}
        scopes = [trait["generics"], this]
        yield from self.members(printer, f"<This as {name}>", trait["items"], scopes)
        if trait["bounds"]:
            yield guarded(path, self.implied, printer, "This", trait["bounds"], scopes)
        members = [self.get(id) for id in trait["items"]]
        if trait["is_dyn_compatible"]:
            types = [member["name"] for member in members if "assoc_type" in member["inner"]]
            names = parameter_names(trait["generics"])
            parameters, arguments = angled(names + types), angled(names + [f"{type} = {type}" for type in types])
            yield Check(f"fn f{parameters}(_: &dyn {path}{arguments}) {{}}")
        if any("generic" in self.get(id)["inner"]["impl"]["for"] for id in trait["implementations"]) and not members:
            yield Check(f"// Callers cannot implement {path}, because it has a blanket implementation.")
            return
        required = [
            m for m in members if not (inner := variant_of(m["inner"])[1]).get("has_body") and not inner.get("value")
        ]
        yield guarded(f"impl {path}", self.implementation, name, trait, required)
        if required != members:
            yield guarded(f"impl {path}", self.implementation, name, trait, members)

    def implementation(self, name: str, trait: Json, members: list[Json]) -> Check:
        """Implements a trait for a type that meets only the released supertraits."""
        printer, body, types = self.printer, [], ["Any"]
        predicates = [f"Self: {printer.bounds(trait['bounds'])}"] if trait["bounds"] else []
        for member in members:
            kind, inner = variant_of(member["inner"])
            if kind == "assoc_type":
                types.append("Any" + member["name"])
                predicates.append(f"{types[-1]}: {printer.bounds(inner['bounds']) or 'Sized'}")
                body.append(f"type {member['name']} = {types[-1]};")
            elif kind == "assoc_const":
                body.append(f"const {member['name']}: {printer.type(inner['type'])} = loop {{}};")
            else:
                parameters, where = printer.generics(inner["generics"])
                inputs = [f"{'self' if n == 'self' else '_'}: {printer.type(t)}" for n, t in inner["sig"]["inputs"]]
                output = printer.type(inner["sig"]["output"]) if inner["sig"]["output"] else "()"
                value = "loop {}"
                if output.startswith(("impl Future<", "impl Iterator<")):
                    value = "async { loop {} }" if output.startswith("impl Future<") else "std::iter::empty()"
                elif output.startswith("impl "):
                    types.append(f"Any{len(types)}")
                    predicates.append(f"{types[-1]}: {output.removeprefix('impl ')}")
                    value = f"None::<{types[-1]}>.unwrap()"
                start = f"{'async ' * inner['header']['is_async']}fn {identifier(member['name'])}{parameters}"
                body.append(f"{start}({', '.join(inputs)}) -> {output}{where} {{ {value} }}")
        parameters, where = printer.generics(trait["generics"], extra=tuple(types))
        where = ", ".join(filter(None, [where.removeprefix(" where "), *predicates]))
        own = f"Own<({', '.join(types)},)>"
        return Check(f"struct Own<T>(T); impl{parameters} {name} for {own} where {where} {{ {' '.join(body)} }}")

    def impl(self, block: Json) -> Iterator[Check]:
        trait = block["trait"]
        if block["blanket_impl"] or block["is_negative"] or trait and trait["path"].split("::")[-1] in IGNORED_TRAITS:
            return
        try:
            printer = replace(self.printer, self_type=self.printer.type(block["for"]))
            if trait:
                yield self.implemented(printer, block)
            else:
                yield from self.members(printer, f"<{printer.self_type}>", block["items"], [block["generics"]])
        except Unnameable as private:
            yield Check(f"// Not checked: implementations that mention `{private}`, which has no public path.")

    def implemented(self, printer: Printer, block: Json) -> Check:
        """Checks that a type implements a trait, with the released associated types."""
        static, generics = replace(printer, elided="'static"), block["generics"]
        members = [member for member in map(self.get, block["items"]) if "assoc_type" in member["inner"]]
        # A bound cannot fix a generic associated type for all of its arguments.
        members = [member for member in members if not member["inner"]["assoc_type"]["generics"]["params"]]
        types = tuple(f"{m['name']} = {static.type(m['inner']['assoc_type']['type'])}" for m in members)
        bound = static.path(block["trait"], types)
        if parameter_names(generics) == ["'de"] and "'de" not in printer.self_type:
            bound, generics = f"for<'de> {bound}", {**generics, "params": []}
        if block["is_synthetic"] and (item := self.release.resolve(self.crate, block["for"]["resolved_path"]["id"])):
            # Rustdoc leaves the type's own bounds out of the implementation of an auto trait.
            own = variant_of(self.release.get(item)["inner"])[1]["generics"]
            generics = {**own, "where_predicates": own["where_predicates"] + generics["where_predicates"]}
        parameters, where = printer.generics(generics)
        return Check(f"fn f{parameters}(x: {printer.self_type}) -> impl", (bound + " +",), f"Sized{where} {{ x }}")


def uncovered(check: Check, existing: list[str]) -> Check | None:
    """Removes from a check what the sorted lines of the other snapshots already contain."""
    start, end = (bisect.bisect_left(existing, check.prefix() + suffix) for suffix in ("", "\U0010ffff"))
    lines = [line for line in existing[start:end] if line.endswith(check.tail + " };") or not check.tail]
    parts = tuple(part for part in check.parts if not any(f" {part} " in line for line in lines))
    if check.fallback and not uncovered(check.fallback, existing):
        return None
    return replace(check, parts=parts) if parts or not lines else None


def write(folder: Path, release: str, files: dict[str, list[Check]]) -> None:
    header = f"// @generated by snapshot.py from release {release}. Do not edit: see tests/compat/README.md.\n"
    folder.mkdir(exist_ok=True)
    for stale in folder.glob("*.rs"):
        stale.unlink()
    for name, checks in files.items():
        if checks:
            (folder / f"{name}.rs").write_text(
                "\n".join([header + "use crate::{is, same};", *map(Check.line, checks), ""])
            )
    (folder / "mod.rs").write_text(header + "".join(f"mod {name};\n" for name, checks in files.items() if checks))


def compile_errors(folder: Path) -> dict[tuple[str, int], str]:
    """Compiles the snapshots, and returns the errors by file and by index of the check."""
    command = [os.environ.get("CARGO", "cargo"), "check", "-p", "vestibule-compat", "--message-format=json"]
    result = subprocess.run(command, cwd=HERE, stdout=subprocess.PIPE, text=True, check=False)
    errors: dict[tuple[str, int], str] = {}
    messages = [message["message"] for message in map(json.loads, result.stdout.splitlines()) if "message" in message]
    for message in (message for message in messages if message["level"] == "error"):
        for span in message["spans"]:
            if span["is_primary"] and Path(span["file_name"]).parent.name == folder.name:
                errors.setdefault((Path(span["file_name"]).stem, span["line_start"] - 3), message["message"])
    if result.returncode and not errors:
        sys.exit("".join(message["rendered"] for message in messages) + "cargo check failed outside the new snapshot")
    return errors


def weaken(check: Check, error: str, record_breaks: bool) -> list[Check]:
    """Replaces a check that does not compile."""
    if check.fallback:
        return [check.fallback]
    if not record_breaks:
        sys.exit(f"error: {error}\n{check.line()}\n`cargo check -p vestibule-compat` shows all errors.")
    if len(check.parts) > 1:
        return [replace(check, parts=(part,)) for part in check.parts]
    code = " ".join([check.head, *check.parts, check.tail]).strip()
    return [Check(f"// Already broken ({error.splitlines()[0]}): {code}")]


def regroup(checks: list[Check]) -> list[Check]:
    """Joins the parts that `weaken` put on separate lines."""
    groups: dict[Check, tuple[str, ...]] = defaultdict(tuple)
    for check in checks:
        groups[replace(check, parts=())] += check.parts
    return [replace(check, parts=parts) for check, parts in groups.items()]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("release", help="the abbreviated commit of the release")
    parser.add_argument("json", type=Path, help="the folder with the rustdoc JSON of its libraries")
    parser.add_argument("--record-breaks", action="store_true", help="turn checks that already fail into comments")
    options = parser.parse_args()

    folder = HERE / "src" / f"release_{options.release}"
    if f"mod {folder.name};" not in (HERE / "src/lib.rs").read_text():
        sys.exit(f"add `mod {folder.name};` to src/lib.rs first")
    others = [file for file in HERE.glob("src/release_*/*.rs") if file.parent != folder]
    existing = sorted(line for file in others for line in file.read_text().splitlines())
    growing = set(re.sub("#.*", "", (HERE / "protocol-lists.txt").read_text()).split())
    release = Release(options.json)
    files: dict[str, list[Check]] = {}
    for crate in release.crates:
        checks = (uncovered(check, existing) for check in Snapshot(release, crate, growing).checks())
        files[crate.removeprefix("vestibule_")] = [check for check in checks if check]

    write(folder, options.release, files)
    while errors := compile_errors(folder):
        for (name, index), error in sorted(errors.items(), reverse=True):
            files[name][index : index + 1] = weaken(files[name][index], error, options.record_breaks)
        write(folder, options.release, files)
    write(folder, options.release, {name: regroup(checks) for name, checks in files.items()})
    if compile_errors(folder):
        sys.exit("the finished snapshot does not compile")
    print(*(check.line() for checks in files.values() for check in checks if check.head.startswith("//")), sep="\n")


if __name__ == "__main__":
    main()
