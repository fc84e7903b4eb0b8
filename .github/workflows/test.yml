name: test
on:
  push:
    branches: [main]
  pull_request:
  # For releases.
  workflow_call:
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        include:
          # With etcd, Prometheus and the other programs that tests compare with.
          - { os: ubuntu-24.04, command: KONTIKI_THOROUGH=1 .ci/run, go: true }
          # Compiling these takes longer than running them.
          - { os: ubuntu-24.04, command: npm run tool -- kubernetes etcd3, go: true }
          - { os: macos-15, command: npm test }
          - { os: windows-2025, command: npm test }
          # The documentation site, with its links.
          - { os: ubuntu-24.04, command: npm run docs }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with: { node-version: 24 }
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        if: matrix.go
        with:
          go-version-file: tools/setup/etcd/3.7/go.mod
          cache-dependency-path: "**/go.sum"
      - run: ${{ matrix.command }}
        shell: bash
