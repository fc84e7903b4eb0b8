#!/usr/bin/env bash
# Installs Helm into .setup/helm/bin, for the tests of the chart. It is conda-forge's build, and micromamba fetches it.
# Without that nothing is installed, and those tests are skipped.
set -uo pipefail
cd "$(dirname "$0")/../.."
target="$PWD/.setup/helm"
version=4.2.0

[[ "$("$target/bin/helm" version --short 2>/dev/null)" == "v$version"* ]] && exit 0
rm -rf "$target"
if command -v micromamba >/dev/null &&
  micromamba create --quiet --yes --prefix "$target" --override-channels --channel conda-forge \
    "kubernetes-helm=$version" >/dev/null; then
  echo "Helm $version is in .setup/helm/bin"
else
  echo "could not bring Helm, which takes micromamba: the tests of the chart will say they were skipped"
fi
