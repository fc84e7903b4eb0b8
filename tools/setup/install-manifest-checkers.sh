#!/usr/bin/env bash
# Installs the checkers of the Dockerfile, the compose file, the chart's objects and the workflows into .setup/programs. Go builds
# them, except that actionlint comes from conda-forge if micromamba can fetch it. Their tests are skipped without them.
set -euo pipefail
cd "$(dirname "$0")/../.."
programs="$PWD/.setup/programs"
target="$programs/usr/bin"
actionlint=1.7.12
mkdir -p "$target"
# With the options of install-etcd.sh, so that Go compiles what both need only once.
export GOTOOLCHAIN=local CGO_ENABLED=0 GOGC=400
options=(-trimpath -gcflags=all=-dwarf=false -ldflags='-s -w')
go build -C tools/acceptance/manifests "${options[@]}" -o "$target/check-manifests" .

if [[ "$("$target/actionlint" -version 2>/dev/null)" != *"$actionlint"* ]]; then
  rm -rf "$programs/actionlint" "$target/actionlint"
  if command -v micromamba >/dev/null &&
    micromamba create --quiet --yes --no-deps --prefix "$programs/actionlint" --override-channels --channel conda-forge \
      "actionlint=$actionlint" >/dev/null; then
    ln -s ../../actionlint/bin/actionlint "$target/actionlint"
  else
    # In a module of its own: it needs another version of the YAML parser.
    GOBIN="$target" go install "${options[@]}" "github.com/rhysd/actionlint/cmd/actionlint@v$actionlint"
  fi
fi
echo "the checkers of manifests and workflows are in .setup/programs"
