#!/usr/bin/env bash
# Installs kube-apiserver, kube-controller-manager, kube-scheduler and kubectl into .setup/kubernetes/bin, for the tests with a real
# control plane. They are conda-forge's builds, about 600 MB, and micromamba fetches them. Without it nothing is installed, and those
# tests are skipped. Besides micromamba's own cache, nothing outside of .setup is changed.
set -uo pipefail
cd "$(dirname "$0")/../.."
target="$PWD/.setup/kubernetes"
version=1.34.3

skip() {
  echo "could not bring Kubernetes ($1): the tests with a control plane will say they were skipped"
  exit 0
}

# The stamp is written last, so an interrupted installation is neither used nor kept.
[ "$(cat "$target/.pins" 2>/dev/null)" = "$version" ] && exit 0
command -v micromamba >/dev/null || skip "there is no micromamba"
rm -rf "$target"
micromamba create --quiet --yes --prefix "$target" --override-channels --channel conda-forge \
  "kubernetes-server=$version" "kubernetes-client=$version" >/dev/null || skip "micromamba failed"
"$target/bin/kube-apiserver" --version >/dev/null || skip "its programs do not run here"
echo "$version" >"$target/.pins"
echo "Kubernetes $version is in .setup/kubernetes/bin"
