# All tests, and the labs with other projects' published images. See docs/releases.md.
name: Nightly

on:
  schedule:
    - cron: '23 1 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    runs-on: ubuntu-24.04
    # GitHub ends a job after six hours. `--minutes` ends the tests before that, so that their results are kept.
    timeout-minutes: 355
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with: { node-version: 24 }
      - run: tools/ci/runner.sh
      # Some stages need root.
      - run: sudo env "PATH=$PATH" npm run test:full -- --shard "$SHARD" --minutes 330
        env:
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
      - if: failure()
        run: sudo chown -R "$USER" test-results
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: results-shard-${{ matrix.shard }}
          path: test-results
          if-no-files-found: ignore
          retention-days: 14

  kind-published:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with: { node-version: 24 }
      - run: tools/ci/runner.sh
      - run: npm run tool -- e2e/kind/run.ts --published charts addons

  # In `full`, these labs count as not run if an image cannot be pulled. Here that is a failure.
  real-linkerd:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with: { node-version: 24 }
      - run: tools/ci/runner.sh
      - run: npm run tool -- e2e/kind/run.ts --published --needs-kind course
