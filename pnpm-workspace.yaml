packages:
  - packages/*
  - apps/*
  - tools/*
  - tools/setup/runtimes
  - examples/*

# Every version that more than one package uses, pinned once.
catalog:
  "@aws-sdk/client-s3": 3.1204.0
  "@biomejs/biome": 2.6.13
  "@bufbuild/buf": 1.76.0
  "@bufbuild/protobuf": 2.17.0
  "@changesets/cli": 3.2.0
  "@grpc/grpc-js": 1.14.7
  # This and asn1js are peers of the dependencies of @peculiar/x509. With an exact version, their next release would conflict.
  "@peculiar/asn1-schema": ^3.3.1
  "@peculiar/x509": 3.2.0
  # The range that @aws-sdk/client-s3 declares. With an exact version, npm installs a newer copy for each part of the SDK.
  "@smithy/core": ^3.45.0
  "@types/cli-progress": 3.11.6
  "@types/node": 26.6.13
  "@types/papaparse": 5.5.3
  "@types/ws": 8.18.2
  abstract-level: 3.1.1
  # 0.4 encrypts for a hardware key with the stanza p256tagv2, which a plugin that knows only p256tag cannot open.
  age-encryption: 0.3.1
  agent-base: 9.0.2
  asn1js: ^4.1.0
  bcryptjs: 3.0.3
  cli-progress: 3.12.0
  cli-table3: 0.6.5
  commander: 15.1.0
  cross-spawn: 8.0.0
  diff: 10.0.1
  dot-properties: 1.1.2
  esbuild: 0.28.2
  etcd3: 1.1.2
  fast-check: 5.0.1
  http-proxy-agent: 9.1.2
  https-proxy-agent: 9.1.3
  jose: 6.3.3
  level: 10.0.0
  memory-level: 3.1.0
  papaparse: 5.7.2
  pkijs: 4.0.1
  playwright-core: 1.66.1
  protobufjs: 8.8.1
  reflect-metadata: 0.2.2
  smol-toml: 1.9.1
  ts-proto: 2.23.11
  tsup: 9.0.0
  tsx: 4.23.18
  turbo: 2.11.20
  typescript: 6.0.3
  vitest: 5.1.2
  ws: 8.23.4
  yaml: 2.9.1

# What every package may use without declaring it: the tools of tools/build/package.json, the harness and the
# simulator. The root cannot have devDependencies; tools/build/README.md says why.
publicHoistPattern:
  - "@kontiki-tools/build"
  - "@kontiki-tools/harness"
  - "@kontiki-tools/sim"
  - "@biomejs/biome"
  - "@changesets/cli"
  - "@types/node"
  - esbuild
  - fast-check
  - knip
  - tsup
  - tsx
  - turbo
  - typescript
  - typescript-native
  - vitest
  # Bundles find them here if development dependencies are not installed.
  - "@kontiki/*"

# The tests of one package use the whole machine, and end-to-end tests must not run beside those of another.
workspaceConcurrency: 1

# tools/setup/setup.mjs decides when to install, and which packages. pnpm would install all before it runs a script.
verifyDepsBeforeRun: false

# Otherwise each installation asks to approve the instructions for coding agents that a dependency contains.
skills:
  dirs: []

pnpmfile: tools/build/pnpmfile.cjs

# Prebuilt binaries arrive as ordinary npm packages; no install script of a dependency needs to run.
allowBuilds:
  "@bufbuild/buf": false
  bun: false
  classic-level: false
  deno: false
  esbuild: false
  protobufjs: false
