# Runs `.ci/run` for ci.yml and nightly.yml, as root on Debian, which it requires.
name: Suite

on:
  workflow_call:
    inputs:
      recipes:
        description: The arguments of .ci/run. Without any, it runs all of CI.
        type: string
        default: ""

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-24.04
    # The first run also builds the released programs.
    timeout-minutes: 330
    container:
      # benches/guard/baseline.txt is valid for exactly this compiler.
      image: rust:1.100.1-bookworm
      # The tests mount file systems and create network namespaces.
      options: --privileged --init --shm-size 2g
      volumes:
        - /usr/local/lib/android:/unused/android
        - /usr/share/dotnet:/unused/dotnet
    env:
      # The saved cache has only dependencies, so incremental data would be of no use.
      CARGO_INCREMENTAL: 0
      VESTIBULE_CI_CACHE: /cache
      VESTIBULE_SHARED: /released
    defaults:
      run:
        shell: bash
    steps:
      - name: Free disk space on the runner
        if: runner.environment == 'github-hosted'
        run: find /unused -mindepth 2 -delete
      - name: Install what .ci/tools needs
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends python3-pip python3-venv procps zstd
          rustup component add clippy rustfmt
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v6
        with:
          # The released programs are built from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none

      - id: released
        uses: actions/cache/restore@v5
        with:
          path: /released
          key: released-${{ hashFiles('.ci/released', 'tests/released/*/flags.txt') }}
          restore-keys: released-
      - run: .ci/released
      - name: Allow the one test to be skipped whose input files are not in the repository
        run: |
          echo 'venue_files::third_party_plans_import_as_expected: the runner has no third-party seating plans' \
            >>tests/servers/allowed-skips.txt
          git update-index --assume-unchanged tests/servers/allowed-skips.txt
      - if: steps.released.outputs.cache-hit != 'true'
        uses: actions/cache/save@v5
        with:
          path: /released
          key: ${{ steps.released.outputs.cache-primary-key }}

      - id: dependencies
        uses: actions/cache/restore@v5
        with:
          path: &dependencies |
            /cache
            /usr/local/cargo/registry
          key: dependencies-${{ hashFiles('Cargo.lock', 'Cargo.toml', '.ci/tools', '.github/workflows/suite.yml') }}
          restore-keys: dependencies-
      - name: Run the recipes
        env:
          RECIPES: ${{ inputs.recipes }}
        run: |
          read -ra recipes <<<"$RECIPES"
          .ci/run "${recipes[@]}"

      # Only CI on the default branch saves, because every branch can read that cache, and the quota is small.
      - id: prune
        name: Remove the project's own build products, which do not fit into the quota
        if: inputs.recipes == '' && github.ref_name == github.event.repository.default_branch && steps.dependencies.outputs.cache-hit != 'true'
        run: find /cache/vestibule-ci/target -type f \( -name 'libvestibule*' -o -executable -size +20M ! -name '*.so' \) -delete
      - if: steps.prune.outcome == 'success'
        uses: actions/cache/save@v5
        with:
          path: *dependencies
          key: ${{ steps.dependencies.outputs.cache-primary-key }}
