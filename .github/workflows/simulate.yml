name: simulate
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  simulate:
    strategy:
      fail-fast: false
      matrix:
        # Without --seed, each night has new ones. A failure ends with the command that repeats it.
        arguments:
          - --seeds 50000
          - --seeds 50000 --world raft-node
          - --seeds 2000 --world lost-history
          - --seeds 2000 --world old-machines
          - --seeds 1000 --twice
          - --mutants
    runs-on: ubuntu-26.04
    timeout-minutes: 330
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with: { node-version: 26 }
      - run: npm run sim -- ${{ matrix.arguments }}
  # `npm test` has a fixed seed otherwise.
  new-seeds:
    runs-on: ubuntu-26.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with: { node-version: 26 }
      - run: KONTIKI_SEED=$GITHUB_RUN_NUMBER npm test
