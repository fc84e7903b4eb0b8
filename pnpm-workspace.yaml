packages:
  - packages/*
  - apps/*
  - tools/*
  - tools/setup/runtimes
  - examples/*

# Every version that more than one package uses, pinned once.
catalog:
  "@aws-sdk/client-s3": 3.1194.0
  "@biomejs/biome": 2.6.8
  "@bufbuild/buf": 1.75.0
  "@bufbuild/protobuf": 2.17.0
  "@changesets/cli": 2.31.1
  "@grpc/grpc-js": 1.14.7
  # This and asn1js are peers of the dependencies of @peculiar/x509. With an exact version, their next release would conflict.
  "@peculiar/asn1-schema": ^3.1.0
  "@peculiar/x509": 3.1.0
  # The range that @aws-sdk/client-s3 declares. With an exact version, npm installs a newer copy for each part of the SDK.
  "@smithy/core": ^3.43.2
  "@types/cli-progress": 3.11.6
  "@types/cross-spawn": 6.0.6
  "@types/node": 20.19.43
  "@types/papaparse": 5.5.3
  "@types/ws": 8.18.2
  abstract-level: 3.1.1
  age-encryption: 0.3.1
  agent-base: 9.0.1
  asn1js: ^4.1.0
  bcryptjs: 3.0.3
  cli-progress: 3.12.0
  cli-table3: 0.6.5
  commander: 14.0.3
  cross-spawn: 7.1.2
  diff: 10.0.1
  dot-properties: 1.1.2
  esbuild: 0.27.7
  etcd3: 1.1.2
  fast-check: 4.10.2
  http-proxy-agent: 9.1.1
  https-proxy-agent: 9.1.1
  jose: 6.3.1
  level: 10.0.0
  memory-level: 3.1.0
  papaparse: 5.7.2
  pkijs: 4.0.1
  playwright-core: 1.66.1
  protobufjs: 8.8.1
  reflect-metadata: 0.2.2
  smol-toml: 1.9.1
  ts-proto: 2.18.0
  tsup: 8.5.1
  tsx: 4.20.6
  turbo: 2.11.11
  typescript: 6.0.3
  vitest: 4.1.12
  ws: 8.23.3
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

pnpmfile: tools/build/pnpmfile.cjs

# Prebuilt binaries arrive as ordinary npm packages; no install script of a dependency needs to run.
onlyBuiltDependencies: []
ignoredBuiltDependencies:
  - bun
  - deno
  - esbuild
  - classic-level
  - "@bufbuild/buf"
  - protobufjs
