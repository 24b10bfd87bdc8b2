name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  suite:
    strategy:
      fail-fast: false
      matrix:
        # The part `kubelet` needs cgroups v1, which GitHub's runners lack.
        recipe: [nightly-tests, nightly-long, nightly-guard, nightly-sim, nightly-builds, nightly-loom, nightly-engine, nightly-snapshots, nightly-chaos, nightly-availability, nightly-chart, nightly-systemd, nightly-openapi, mutants, advisories]
    uses: ./.github/workflows/suite.yml
    with:
      recipes: ${{ matrix.recipe }}

  sweep:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    container: rust:1.100.1-bookworm
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Build the simulator
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          cargo build --release --locked -p vestibule-sim
      # The seeds depend on the run's number, so they change even if the code does not. They stay below those of `just explore`.
      - name: Run seeds for up to two hours
        run: >-
          target/release/vestibule-sim sweep --first $((GITHUB_RUN_NUMBER % 400 * 2000 + 1)) --seeds 2000
          --minutes 120 --jobs "$(nproc)" --seed-seconds 900 --into sweep
      - name: Keep the report and the failing scenarios
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: sweep
          path: sweep
          retention-days: 30
