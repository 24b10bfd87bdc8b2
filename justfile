# What CI runs, one recipe a check. `just` alone lists them.

target := env("CARGO_TARGET_DIR", "target")

default:
    @just --list

# Everything that CI checks, one after the other. `.ci/run` also installs the tools, and runs some of these in parallel.
ci $VESTIBULE_SERVERS="required":
    {{just_executable()}} fmt-check clippy types unused features proto-check deny package test integration browser brokers graphql deploy long sim kiosk loom
    {{just_executable()}} guard --strict

# What does not fit into CI: the tests named `nightly_…`, and the longest checks at full size. A skip fails.
nightly $VESTIBULE_SERVERS="required" $VESTIBULE_SCHEMATHESIS="full":
    cargo test --locked --no-fail-fast --tests -- --ignored nightly_
    cargo test --locked --no-fail-fast --test engine -- --ignored long_
    just deploy --pattern nightly_chart_lifecycle.py
    just sim 300
    just loom 3
    just fuzz 60
    just chaos

# Formats the code.
fmt:
    cargo fmt --all

# Fails where the code is not formatted.
fmt-check:
    cargo fmt --all --check

# Checks the types of the pages' scripts and of the Python tools. Needs `tsc` and `mypy`.
types:
    tsc --noEmit --project web
    mypy --strict --cache-dir {{target}}/mypy tests/compat/*.py docs/pictures/*.py
    mypy --strict --cache-dir {{target}}/mypy --ignore-missing-imports benches/*.py

# Lints everything; a warning is a failure. It also compiles `tests/compat`, which checks the exported Rust items.
clippy:
    cargo clippy --workspace --all-targets --test chaos --test browser --features full --locked -- -D warnings

# Fails if a crate names a dependency that it does not use.
unused:
    cargo machete

# Fails if `cargo test` would rebuild a dependency of `cargo run`, or if the shipped binary has a test feature.
features:
    .ci/features

# Regenerates the Rust code of the `.proto` files.
proto:
    cargo run --locked -q -p vestibule-proto-codegen -- proto/src/generated gateway/grpc/src/generated

# Fails if that code is out of date.
proto-check:
    rm -rf {{target}}/proto
    cargo run --locked -q -p vestibule-proto-codegen -- {{target}}/proto/cluster {{target}}/proto/api
    diff -r {{target}}/proto/cluster proto/src/generated
    diff -r {{target}}/proto/api gateway/grpc/src/generated

# Builds all that is tested, as `test` needs it.
build:
    cargo test --locked --no-run

# The test command of the README: what everybody runs before a commit.
test:
    cargo test --locked --no-fail-fast

# The tests that need more than Rust: mail servers, PDF readers, HAProxy, an OpenID Connect provider, root.
integration:
    cargo test --locked --no-fail-fast --tests -- --ignored --skip long_ --skip nightly_

# The pages in Chromium.
browser:
    cargo build --locked --bins
    cargo test --locked --no-fail-fast --test browser

# Regenerates the screenshots in docs/pictures. Needs Chromium and chromedriver.
screenshots:
    cargo build --locked --bin vestibule
    python3 docs/pictures/screenshots.py {{target}}/debug/vestibule

# The relay with NATS, Kafka and RabbitMQ.
brokers:
    cargo test --locked --no-fail-fast --features full --test brokers
    cargo test --locked --no-fail-fast --features full --test program brokers::

# The GraphQL API. `UPDATE_EXPECT=1 just graphql` also rewrites its checked-in schema.
graphql:
    cargo test --locked --no-fail-fast --features full --test graphql

# The Helm chart, the package, the alerts and the traces, with real processes. `just deploy -k chart` runs some of the tests.
deploy *options:
    cargo build --locked --features full --bin vestibule
    VESTIBULE_BIN={{target}}/debug/vestibule {{env("VESTIBULE_PYTHON", "python3")}} -B -m unittest discover --verbose --start-directory tests/deploy {{options}}

# Four clusters at once can starve each other of processor time on two cores, hence two threads.
# The tests named `long_…`, and the chaos and upgrade tests in their short form. The slowest ones run only in `nightly`.
long $VESTIBULE_RANDOM_COMMANDS="100000":
    cargo test --locked --no-fail-fast --tests -- --ignored long_ --test-threads 2
    cargo test --locked --no-fail-fast --features full --test chaos -- --skip slow_disk:: --skip scaling:: --skip receivers:: --skip damaged::

# Schemathesis against the demo, with fewer requests than in `nightly`. `just openapi-fuzz guest` is one caller.
openapi-fuzz $VESTIBULE_CALLER="":
    cargo test --locked --test program -- --ignored --nocapture openapi_fuzz::

# Optimised, the simulator is ten times as fast. Built one by one, the two would get other features and two builds of what they share.
[private]
optimised:
    cargo build --profile checks --locked -q -p vestibule-sim -p vestibule-guard --bins

# The first seed depends on the commit, so each commit tries other seeds. Seeds from 1,000,000 on all add groups, and are left out.
[doc("Simulated clusters: a determinism check, seeds with faults, and all scenarios.")]
sim seeds="60" twice="2": optimised
    {{target}}/checks/vestibule-sim determinism --seeds {{twice}}
    {{target}}/checks/vestibule-sim sweep --first $((0x$(git rev-parse --short=8 HEAD) % 900000 + 1)) --seeds {{seeds}} --seeds-max 400 --jobs 2 --seed-seconds 900
    ls sim/scenarios/*.txt | xargs -n 1 -P 2 {{target}}/checks/vestibule-sim run --scenario

# The simulator's extension example, without and with its bug. Building only the example would compile its dependencies again.
kiosk: build
    {{target}}/debug/examples/kiosk run --scenario sim/examples/kiosk.txt
    KIOSK_FORGETS=1 {{target}}/debug/examples/kiosk run --scenario sim/examples/kiosk.txt | grep 'FAILED violation: one each'

# Replays the run that catches each planted bug, in a copy, and searches for another if it no longer does. Not part of `ci`.
mutants seeds="92" *options:
    cargo run --locked -q -p vestibule-planted -- simulator --seeds {{seeds}} {{options}}

# The same for bugs that a test of the engine has to catch: those with these words in their names. Not part of `ci`.
planted words="":
    cargo run --locked -q -p vestibule-planted -- tests "{{words}}"

# Feeds random plans, commands and rows to the engine, for a while each.
fuzz seconds="5":
    engine/fuzz/run plan_import {{seconds}}
    engine/fuzz/run command_decoding {{seconds}}
    engine/fuzz/run row_decoding {{seconds}}

# The chaos tests of docs/testing.md at full size. Some need root. `long` has a short form.
chaos:
    VESTIBULE_CHAOS=full cargo test --locked --features full --test chaos -- --nocapture

# Tries every interleaving of the threads that share something, up to so many preemptions.
loom preemptions="2":
    RUSTFLAGS="--cfg loom" LOOM_MAX_PREEMPTIONS={{preemptions}} CARGO_TARGET_DIR={{target}}/loom cargo test --locked --release -p vestibule-sync --test loom

# Licenses, banned crates and sources of all dependencies.
deny:
    cargo deny --locked check bans licenses sources

# Every crate can be packaged: nothing that it needs lies outside of it or lacks a version.
package:
    cargo package --workspace --exclude vestibule-compat --exclude vestibule-engine-tests --locked --no-verify --quiet

# Builds the Debian package, with all features, into target/debian. Needs dpkg-dev.
deb:
    cargo build --profile dist --locked -p vestibule --features full
    deploy/debian/build {{target}}/dist/vestibule {{target}}/debian

# Known vulnerabilities; needs the advisory database.
advisories:
    cargo deny --locked check advisories

# Counts the instructions of four requests, and compares them with the baseline. `just guard --write` renews that.
guard *options: optimised
    {{target}}/checks/vestibule-guard {{options}}

cluster_bench := "cargo bench --locked -p vestibule -p vestibule-benches --bench cluster --"

# Where the processor time of a hold goes, stage by stage. Needs Linux's perf.
profile *options:
    {{cluster_bench}} profile {{options}}

# The same work on etcd, PostgreSQL, Redis and a bare axum: a table, and target/peers.svg.
bench-peers *options:
    {{cluster_bench}} peers {{options}}

# 100,000 people join a queue in ten seconds; then the highest rate that this machine carries.
bench-opening *options:
    {{cluster_bench}} opening {{options}}

# Sign-ins a second for a core, and what a flood of them costs the queue.
bench-sign-ins *options:
    {{cluster_bench}} sign-ins {{options}}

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

# Flow control: `webhooks` for the events a second to a slow endpoint, `email` for a wrong password and a rate limit.
bench-delivery *options:
    cargo build --locked --release --bin vestibule
    VESTIBULE_BIN={{target}}/release/vestibule python3 -B benches/delivery.py {{options}}

# Benchmarks, with their baselines in the same run.
bench:
    cargo bench -p vestibule-benches
