# What CI runs, one recipe a check. `just` alone lists them.

target := env("CARGO_TARGET_DIR", "target")

default:
    @just --list

# Everything that CI checks, one after the other. `.ci/run` also installs the tools, and runs some of these in parallel.
ci $VESTIBULE_SERVERS="required":
    {{just_executable()}} fmt-check lint-scripts clippy types site unused features deny package build rebuilds proto-check test providers kiosk integration browser brokers encryption graphql upgrade writes deploy sim

# What does not fit into CI, in independent parts. All of them run even if one fails. `just nightly engine` runs one.
nightly *parts="tests long guard sim builds loom engine snapshots chaos availability chart kubelet systemd openapi":
    #!/usr/bin/env bash
    export VESTIBULE_SERVERS=required
    failed=()
    for part in {{parts}}; do {{just_executable()}} "nightly-$part" || failed+=("$part"); done
    ((${#failed[@]} == 0)) || { echo "FAILED: ${failed[*]}" && exit 1; }

[private]
nightly-tests:
    cargo test --locked --no-fail-fast --tests -- --ignored nightly_ --skip openapi_fuzz:: --skip compatibility::

[private]
nightly-long: long

[private]
nightly-guard: (guard "--strict")

[private]
nightly-sim: optimised
    {{target}}/checks/vestibule-sim determinism --seeds 2
    sim/seeds/run.py {{target}}/checks/vestibule-sim --nightly

[private]
nightly-builds: check-shipped check-fuzz

[private]
nightly-loom: (loom "3")

[private]
nightly-engine: && (fuzz "60")
    cargo test --locked --no-fail-fast --test engine -- --ignored long_

[private]
nightly-snapshots:
    cargo test --locked --no-fail-fast --features full --test program -- --ignored compatibility::

[private]
nightly-chaos: chaos

[private]
nightly-availability: dist
    VESTIBULE_TEST_BINARY={{target}}/dist/vestibule {{just_executable()}} deploy --pattern nightly_availability.py

[private]
nightly-chart: (deploy "--pattern" "nightly_chart_lifecycle.py")

[private]
nightly-kubelet: && (deploy "--pattern" "nightly_kubelet.py")
    .ci/lab-tools kubelet

[private]
nightly-systemd: && (deploy "--pattern" "nightly_systemd.py")
    .ci/lab-tools systemd

[private]
nightly-openapi: dist
    VESTIBULE_TEST_BINARY="$(realpath {{target}}/dist/vestibule)" VESTIBULE_SCHEMATHESIS=full {{just_executable()}} openapi-fuzz

# Formats the code.
fmt:
    cargo fmt --all

# Fails where the code is not formatted.
fmt-check:
    cargo fmt --all --check

# Formats, tests and lints the crates that the working tree has changed. `just quick drafts::` runs only the tests with that name.
quick *filters:
    @.ci/quick.py {{filters}}

# Lints Python with Ruff and JavaScript with Biome, except the files in .ci/lint-exempt.txt.
lint-scripts:
    .ci/lint-scripts

# Checks the types of the pages' scripts and of the Python tools. Needs `tsc` and `mypy`.
types:
    tsc --noEmit --project web
    mypy --strict --cache-dir {{target}}/mypy sim/seeds/*.py docs/*.py docs/pictures/*.py .ci/*.py
    mypy --strict --cache-dir {{target}}/mypy tests/writes
    mypy --strict --cache-dir {{target}}/mypy --ignore-missing-imports benches/*.py
    mypy --strict --cache-dir {{target}}/mypy --ignore-missing-imports --no-site-packages tests/fakes/*.py

# Lints everything; a warning is a failure.
clippy:
    cargo clippy --workspace --all-targets --test chaos --test browser --features full --locked -- -D warnings

# Checks the program with the features that are shipped. Every other build adds those of the tests.
check-shipped:
    cargo check --locked -p vestibule --features full

# Checks the fuzz targets, which are a workspace of their own.
check-fuzz:
    cargo check --locked --manifest-path engine/fuzz/Cargo.toml --target-dir {{target}}

# Fails if a crate names a dependency that it does not use.
unused:
    cargo machete

# Fails if `cargo test` would rebuild a dependency of `cargo run`, or if the shipped binary has a test feature.
features:
    .ci/features

# Fails if a command of this file or of CONTRIBUTING.md compiles a library again that `cargo test` has built.
rebuilds:
    .ci/rebuilds.py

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

# The test command of the README. It also fails if passing tests print errors, or if they leave out a mutating route.
test:
    #!/usr/bin/env bash
    set -euo pipefail
    mkdir -p "{{target}}"
    export VESTIBULE_ROUTES_LOG="$(realpath "{{target}}")/routes.log"
    export VESTIBULE_PROVIDER_LOG="$(realpath "{{target}}")/providers.log"
    : >"$VESTIBULE_ROUTES_LOG" && : >"$VESTIBULE_PROVIDER_LOG"
    cargo test --locked --no-fail-fast 2>&1 | tee "{{target}}/test.log"
    if grep -a ERROR "{{target}}/test.log"; then echo "Passing tests printed these lines: capture that output." && exit 1; fi
    routes() { sed -n "s/^$1 //p" "$VESTIBULE_ROUTES_LOG" | sort -u; }
    grep -q '^exists' "$VESTIBULE_ROUTES_LOG"
    if comm -23 <(routes exists) <(routes succeeded) | grep .; then echo "No gateway test succeeds with these routes." && exit 1; fi

# Checks every request that `test` sent to the fake payment providers against the providers' SDKs.
providers:
    {{env("VESTIBULE_PYTHON", "python3")}} -B tests/fakes/check_requests.py {{target}}/providers.log

# The tests that need more than Rust: mail servers, PDF readers, HAProxy, an OpenID Connect provider, root.
integration:
    cargo test --locked --no-fail-fast --tests -- --ignored --skip long_ --skip nightly_

# Replays the write calls that succeeded with the last release: see docs/compatibility.md.
writes: full-program
    python3 -B tests/writes/replay.py {{target}}/full/vestibule

# A rolling upgrade from the last release, during a sale.
upgrade:
    cargo test --locked --no-fail-fast --features full --test chaos -- upgrade::

# The pages in Chromium.
browser:
    cargo build --locked --bins
    cargo test --locked --no-fail-fast --test browser

# Builds the manual as a website in target/site/book, and checks its links. Needs mdBook.
site:
    python3 docs/build_site.py {{target}}/site

# Regenerates the screenshots in docs/pictures. Needs Chromium and chromedriver.
screenshots:
    cargo build --locked --bin vestibule
    python3 docs/pictures/screenshots.py {{target}}/debug/vestibule

# The relay with NATS, Kafka and RabbitMQ.
brokers:
    cargo test --locked --no-fail-fast --features full --test brokers
    cargo test --locked --no-fail-fast --features full --test program brokers::

# Encrypted backups, also with the `age` program.
encryption:
    cargo test --locked --no-fail-fast --features full --bin vestibule --test program encryption::

# The GraphQL API. `UPDATE_EXPECT=1 just graphql` also rewrites its checked-in schema.
graphql:
    cargo test --locked --no-fail-fast --features full --test graphql

# Building a test also builds the program. It is copied, because a build without `full` replaces the original.
[private]
full-program:
    cargo test --locked --features full --test graphql --no-run
    mkdir -p {{target}}/full
    cp -f {{target}}/debug/vestibule {{target}}/full/

# The Helm chart, the package, the alerts and the traces, with real processes. `just deploy -k chart` runs some of the tests.
deploy *options: full-program
    VESTIBULE_BIN={{env("VESTIBULE_TEST_BINARY", target / "full/vestibule")}} {{env("VESTIBULE_PYTHON", "python3")}} -B -m unittest discover --verbose --start-directory tests/deploy {{options}}

# Four clusters at once can starve each other of processor time on two cores, hence two threads.
# The tests named `long_…`, and the chaos and upgrade tests in their short form. The slowest ones run only in `chaos`.
long $VESTIBULE_RANDOM_COMMANDS="100000":
    cargo test --locked --no-fail-fast --tests -- --ignored long_ --test-threads 2
    cargo test --locked --no-fail-fast --features full --test chaos -- --skip slow_disk:: --skip scaling:: --skip memory:: --skip receivers:: --skip damaged::

# Schemathesis against the demo, with fewer requests than in `nightly`. `just openapi-fuzz guest` is one caller.
openapi-fuzz $VESTIBULE_CALLER="":
    cargo test --locked --test program -- --ignored --nocapture openapi_fuzz::

# The simulator with its busiest crates optimised. It is copied, because `cargo test` replaces the original.
[private]
simulator:
    cargo build --locked --config sim/optimised.toml -p vestibule-sim -p vestibule-workspace-hack --bin vestibule-sim
    mkdir -p {{target}}/sim
    cp -f {{target}}/debug/vestibule-sim {{target}}/sim/

# The guard and the simulator, fully optimised. Built one by one, they would get other features and two builds of what they share.
[private]
optimised:
    cargo build --profile checks --locked -q -p vestibule-sim -p vestibule-guard --bins

# Simulated clusters: a determinism check, the seeds of sim/seeds/ci.txt, and all scenarios.
sim: simulator
    {{target}}/sim/vestibule-sim determinism --seeds 1
    sim/seeds/run.py {{target}}/sim/vestibule-sim

# Runs seeds that nobody has run, advances sim/seeds/next.txt, and saves each failure as a scenario. Not part of `ci`.
explore seeds="200": simulator
    sim/seeds/run.py {{target}}/sim/vestibule-sim --explore {{seeds}}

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

# The chaos tests of docs/testing.md at full size, on the shipped build. Some need root. `long` has a short form.
chaos: dist
    VESTIBULE_TEST_BINARY="$(realpath {{target}}/dist/vestibule)" VESTIBULE_CHAOS=full cargo test --locked --features full --test chaos -- --nocapture

# Tries every interleaving of the threads that share something, up to so many preemptions.
loom preemptions="2":
    RUSTFLAGS="--cfg loom" LOOM_MAX_PREEMPTIONS={{preemptions}} CARGO_TARGET_DIR={{target}}/loom cargo test --locked --release -p vestibule-sync --test loom

# Licenses, banned crates and sources of all dependencies.
deny:
    cargo deny --locked check bans licenses sources

# Every crate can be packaged: nothing that it needs lies outside of it or lacks a version.
package:
    cargo package --workspace --exclude vestibule-engine-tests --locked --no-verify --quiet

# Builds the program as it is shipped, into target/dist.
dist:
    cargo build --profile dist --locked -p vestibule --features full

# Builds the Debian package, with all features, into target/debian. Needs dpkg-dev.
deb: dist
    deploy/debian/build {{target}}/dist/vestibule {{target}}/debian

# Known vulnerabilities; needs the advisory database.
advisories:
    cargo deny --locked check advisories

# Counts the instructions of five requests, and compares them with the baseline. Not part of `ci`. `just guard --write` renews that.
guard *options: optimised
    {{target}}/checks/vestibule-guard {{options}}

cluster_bench := "cargo bench --locked -p vestibule -p vestibule-benches --bench cluster --"

# One benchmark with three nodes, by its name. `just bench-cluster --help` lists them.
bench-cluster *options:
    {{cluster_bench}} {{options}}

# Where the processor time of a hold goes, stage by stage. Needs Linux's perf.
profile *options:
    {{cluster_bench}} profile {{options}}

# The same work on etcd, PostgreSQL, Redis and a bare axum: a table, and target/peers.svg.
bench-peers *options:
    {{cluster_bench}} peers {{options}}

# The holds of `bench-peers` with continuous backup, against those without.
bench-archive *options:
    {{cluster_bench}} archive {{options}}

# 100,000 people join a queue in ten seconds; then the highest rate that this machine carries.
bench-opening *options:
    {{cluster_bench}} opening {{options}}

# What each request of an arriving browser costs, and a draw of 100,000.
bench-arrivals *options:
    {{cluster_bench}} arrivals {{options}}

# A tour sells out to 14 million entrants while nodes fail. Needs nginx and 24 GB. The results are target/tour.txt and target/tour.svg.
bench-million *options:
    {{cluster_bench}} tour {{options}}

# A ballot with a million entries, which enter through the nodes' interface.
bench-ballot *options:
    {{cluster_bench}} ballot {{options}}

# The memory that the signals of review add to each of 14 million entrants, or of another number.
bench-signals *entrants:
    cargo bench --locked -p vestibule-benches --bench engine_footprint -- signals {{entrants}}

# The latency of holds while 100,000 of a million places are excluded, against the latency before.
bench-exclusion *options:
    {{cluster_bench}} exclusion {{options}}

# Sign-ins a second for a core, and what a flood of them costs the queue.
bench-sign-ins *options:
    {{cluster_bench}} sign-ins {{options}}

# 20,000 people buy while 100,000 wait.
bench-night *options:
    {{cluster_bench}} night {{options}}

# Memory and time at ten times the usual size.
bench-growth *options:
    {{cluster_bench}} growth {{options}}

# The rate of holds while a cluster grows from 3 to 9 nodes with capped processor time. The chart is target/scale.svg.
bench-scale *options:
    {{cluster_bench}} scale {{options}}

# The speed of a sale with a relay whose receivers are killed, slow, wrong and full, against one without.
bench-relay *options:
    {{cluster_bench}} relay {{options}}

# Flow control: `webhooks` for the events a second to a slow endpoint, `email` for a wrong password and a rate limit.
bench-delivery *options: dist
    VESTIBULE_BIN={{target}}/dist/vestibule python3 -B benches/delivery.py {{options}}

# Benchmarks, with their baselines in the same run.
bench:
    cargo bench -p vestibule-benches
