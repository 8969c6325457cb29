# Runs the suite "nightly" on four machines, and combines the results in one report: see ../guides/nightly-runs.md.
# Save it in .github/workflows/ of a repository that has kafka-chaos in its package.json.
name: nightly chaos
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      seed:
        description: Seed of random choices, to repeat a night
        required: false

jobs:
  run:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      # The other shards continue if one fails.
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 24 }
      - run: npm ci
      - run: npx kafka-chaos setup
      - name: run
        env:
          SEED: ${{ inputs.seed || github.run_number }}
        run: npx kafka-chaos run --suite nightly --shard ${{ matrix.shard }}/4 --seed "$SEED" --out results/shard
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: shard-${{ matrix.shard }}
          path: results/shard

  report:
    needs: run
    if: always()
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 24 }
      - run: npm ci
      - uses: actions/download-artifact@v4
        with:
          pattern: shard-*
          path: shards
      - name: combine the shards
        run: npx kafka-chaos report shards/* --out results/nightly
      - name: write the summary of the job
        if: always()
        run: cat results/nightly/summary.md >> "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: nightly
          path: |
            results/nightly
            !results/nightly/**/history.ndjson.gz
