# The tests for every commit. The others run every night (live.yml).
name: test
on:
  push:
    branches: [main]
  pull_request:

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 24 }
      - uses: actions/setup-go@v5
        with:
          go-version: "1.26"
          cache-dependency-path: compose/fault-tools/go.sum
      - uses: docker/setup-compose-action@v1
        with: { version: latest }
      - run: bash .ci/run
        # Empty allows every source, so the official images are pulled.
        env: { KAFKA_CHAOS_IMAGES: "" }
