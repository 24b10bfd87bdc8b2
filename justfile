# What CI runs, one recipe a check. `just` alone lists them.

target := env("CARGO_TARGET_DIR", "target")

default:
    @just --list

# Everything that CI checks, one after the other, and in full: `.ci/run` gives the longest checks smaller numbers.
ci: fmt-check types unused test long sim loom fuzz guard deny package clippy

# Formats the code.
fmt:
    cargo fmt --all

# Fails where the code is not formatted.
fmt-check:
    cargo fmt --all --check

# Checks the types in the scripts of the pages, where TypeScript's compiler is on PATH.
types:
    if command -v tsc >/dev/null; then tsc --noEmit --project web; else echo "SKIPPED: no tsc; the types were NOT checked"; fi

# Lints everything; a warning is a failure.
clippy:
    cargo clippy --workspace --all-targets --test bad_days --locked -- -D warnings

# Fails if a crate names a dependency that it does not use.
unused:
    cargo machete

# Builds all that is tested, as `test` needs it.
build:
    cargo test --locked --no-run

# The test command of the README: what everybody runs before a commit.
test:
    cargo test --locked

# The tests that take too long for that: bad days in a short form, and those whose names begin with `long_`.
long:
    cargo test --locked --test bad_days
    cargo test --locked --tests -- --ignored long_

# Schemathesis against the demo, with many more requests than in `long`. `just described guest` is one caller. Not part of `ci`.
described $VESTIBULE_CALLER="":
    VESTIBULE_SCHEMATHESIS=full cargo test --locked --test program -- --ignored --nocapture described::

# Optimised, the simulator is ten times as fast. Built one by one, the two would get other features and two builds of what they share.
[private]
optimised:
    cargo build --release --locked -q -p vestibule-sim -p vestibule-guard --bins

# Simulated clusters: first whether a seed is one run byte for byte, then runs with faults, all scenarios, and the example.
sim seeds="60" twice="3": optimised build
    {{target}}/release/vestibule-sim meta --seeds {{twice}}
    {{target}}/release/vestibule-sim sweep --seeds {{seeds}} --jobs 2 --minutes 7 --seed-seconds 900
    ls sim/scenarios/*.txt | xargs -n 1 -P 2 {{target}}/release/vestibule-sim run --scenario
    {{target}}/debug/examples/kiosk run --scenario sim/examples/kiosk.txt
    KIOSK_FORGETS=1 {{target}}/debug/examples/kiosk run --scenario sim/examples/kiosk.txt | grep 'FAILED violation: one each'

# Switches on one planted bug after another, in a copy, and demands that the simulator catches it. Not part of `ci`.
mutants seeds="92":
    cargo run --locked -q -p vestibule-planted -- simulator --seeds {{seeds}}

# The same for bugs that a test of the engine has to catch: those with these words in their names. Not part of `ci`.
planted words="":
    cargo run --locked -q -p vestibule-planted -- tests "{{words}}"

# Feeds random plans, commands and rows to the engine, for a while each.
fuzz seconds="15":
    engine/fuzz/run plan_import {{seconds}}
    engine/fuzz/run command_decoding {{seconds}}
    engine/fuzz/run row_decoding {{seconds}}

# The bad days of docs/testing.md in full numbers. Some need root. `long` has a short form.
bad-days:
    VESTIBULE_BAD_DAYS=full cargo test --locked --test bad_days -- --nocapture

# Tries every interleaving of the threads that share something, up to so many preemptions.
loom preemptions="3":
    RUSTFLAGS="--cfg loom" LOOM_MAX_PREEMPTIONS={{preemptions}} CARGO_TARGET_DIR=target/loom cargo test --locked --release -p vestibule-sync --test loom

# Licenses, banned crates and sources of all dependencies.
deny:
    cargo deny --locked check bans licenses sources

# Every crate can be packaged: nothing that it needs lies outside of it or lacks a version.
package:
    cargo package --workspace --locked --no-verify --quiet

# Known vulnerabilities; needs the advisory database.
advisories:
    cargo deny --locked check advisories

# Counts the instructions of four requests, and compares them with the baseline. `just guard --write` renews that.
guard *options: optimised
    {{target}}/release/vestibule-guard {{options}}

cluster_bench := "cargo bench --locked -p vestibule -p vestibule-benches --bench cluster --"

# Where the processor time of a hold goes, stage by stage. Needs Linux's perf.
profile *options:
    {{cluster_bench}} profile {{options}}

# The same work on etcd, PostgreSQL, Redis and a bare axum: a table, and target/peers.svg.
bench-peers *options:
    {{cluster_bench}} peers {{options}}

# 100,000 people join a line in ten seconds; then the highest rate that this machine carries.
bench-opening *options:
    {{cluster_bench}} opening {{options}}

# 20,000 people buy while 100,000 wait.
bench-night *options:
    {{cluster_bench}} night {{options}}

# Memory and time at ten times the usual size.
bench-growth *options:
    {{cluster_bench}} growth {{options}}

# The processor time of a hold, a join and a status at 3, 6, 12 and 24 nodes.
bench-scale *options:
    {{cluster_bench}} scale {{options}}

# The speed of a sale with a relay whose receivers are killed, slow, wrong and full, against one without.
bench-relay *options:
    {{cluster_bench}} relay {{options}}

# Benchmarks, with their baselines in the same run.
bench:
    cargo bench -p vestibule-benches
