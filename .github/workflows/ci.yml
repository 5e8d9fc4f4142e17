# The same check as `.ci/run`, then what needs a network beyond package registries.
# Everything is pinned: by commit, by digest, or in a lock file.
name: ci

on:
  push:
    branches: [main]
    # `release` waits for this run.
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container: debian:12@sha256:813017f3d62be4b5891a7acca6a01bdcd4b8513daa81b1ab99d3a50385b26931
    steps:
      - name: Install what a Debian machine is expected to have
        run: |
          apt-get update
          apt-get install -y --no-install-recommends build-essential ca-certificates curl git pkg-config procps zstd
          # The checkout belongs to the runner's user, and the steps run as root.
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26.15.1
      - name: Install the Rust of rust-toolchain.toml
        run: |
          curl --proto '=https' --tlsv1.2 -sSf https://sh.rustup.rs | sh -s -- -y --profile minimal --default-toolchain none
          "$HOME/.cargo/bin/rustup" toolchain install
          echo "$HOME/.cargo/bin" >> "$GITHUB_PATH"
      # The tests install MySQL with it, and fail without MySQL.
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          micromamba-version: 2.9.0-0
          init-shell: none
      # The downloaded crates, and the folder in which `.ci/run` keeps compiled dependencies. There are no
      # `restore-keys`, because cargo never deletes what has become stale.
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: |
            ~/.cargo/registry/index
            ~/.cargo/registry/cache
            ~/.cache/fencelab/ci
          key: test-${{ hashFiles('rust-toolchain.toml', 'Cargo.lock', 'Cargo.toml', 'xtask/serve.toml', '.ci/run') }}
      - run: bash .ci/run

  deny:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - run: rustup toolchain install
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ~/.cargo/bin/cargo-deny
          key: deny-${{ hashFiles('xtask/src/deny.rs') }}
      - run: cargo xtask deny

  semver:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          # The last release is an earlier commit.
          fetch-depth: 0
      - run: rustup toolchain install
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ~/.cargo/bin/cargo-semver-checks
          key: semver-${{ hashFiles('xtask/src/semver.rs') }}
      - run: cargo xtask semver
