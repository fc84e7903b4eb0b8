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
  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-26.04, macos-26, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with: { node-version: 26 }
      - run: npm test
  full:
    strategy:
      fail-fast: false
      matrix:
        command:
          # Only the first shard runs lint and the quick tier.
          - .ci/run --shard=1/3
          - .ci/run --shard=2/3
          - .ci/run --shard=3/3
          # Compiling these takes longer than running them.
          - npm run tool -- kubernetes etcd3
          # The documentation site, with its links.
          - npm run docs
    runs-on: ubuntu-26.04
    timeout-minutes: 90
    steps:
      # With the history, from which the previous release is built.
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false, fetch-depth: 0 }
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with: { node-version: 26 }
      - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
        with:
          # The module that needs the newest Go. The installers do not let Go download another toolchain.
          go-version-file: tools/acceptance/manifests/go.mod
          cache-dependency-path: "**/go.sum"
      - name: Install micromamba and the system programs, and allow user namespaces
        run: |
          "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/mamba" --override-channels --channel conda-forge micromamba
          sudo ln -s "$RUNNER_TEMP/mamba/bin/micromamba" /usr/local/bin/micromamba
          sudo apt-get update
          sudo apt-get install --yes default-jdk-headless e2fsprogs iproute2 libseccomp2 python3-venv xfsprogs
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      # In a user namespace, root has no special access to the runner's home, which contains the checkout.
      - run: chmod o+rx "$HOME"
      # Tests with mounts and network namespaces need root.
      - run: sudo --preserve-env env "PATH=$PATH" KONTIKI_THOROUGH=1 ${{ matrix.command }}
