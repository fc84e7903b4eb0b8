#!/usr/bin/env bash
# Builds the checkers of the Dockerfile, the compose file, the Helm chart and the workflows into .setup/programs. They contain a large part of
# Kubernetes, so that takes some minutes. Their tests are skipped until then.
set -euo pipefail
cd "$(dirname "$0")/../.."
target="$PWD/.setup/programs/usr/bin"
mkdir -p "$target"
export GOTOOLCHAIN=local CGO_ENABLED=0
go build -C tools/acceptance/manifests -ldflags='-s -w' -o "$target/check-manifests" .
# In a module of its own: it needs another version of the YAML parser.
GOBIN="$target" go install github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
echo "the checkers of manifests and workflows are in .setup/programs"
