#!/usr/bin/env bash
# Builds the servers of earlier releases into .setup/release, from this repository's history. Tests run them in one
# cluster with the current build. If that fails, nothing is installed, and those tests are skipped.
set -uo pipefail
cd "$(dirname "$0")/../.." || exit

install_release() (
  version=$1 commit=$2
  target="$PWD/.setup/release/$version"
  pins="$commit jose yaml"
  [ "$(cat "$target/.pins" 2>/dev/null)" = "$pins" ] && exit 0
  work=$(mktemp -d) || exit
  trap 'rm -rf "$work"' EXIT
  rm -rf "$target"
  # A shallow clone lacks the commit. The server's bundle contains all of its libraries but two.
  if { git cat-file -e "$commit" 2>/dev/null || git fetch --quiet --depth=1 origin "$commit"; } &&
    git archive "$commit" | tar -x -C "$work" &&
    (cd "$work" && node tools/setup/setup.mjs server >/dev/null) &&
    mkdir -p "$target/node_modules" &&
    cp -R "$work/apps/server/dist" "$work/apps/server/package.json" "$target" &&
    cp -RL "$work"/apps/server/node_modules/{jose,yaml} "$target/node_modules" &&
    echo "$pins" >"$target/.pins"; then
    echo "Kontiki $version is in .setup/release"
  else
    echo "could not build Kontiki $version: the tests of mixed releases will say they were skipped"
  fi
)

install_release 0.7.0 4939aff0f9bd6728f6668e32bd8dcd5d081c4dc5
# The last release without lease countdowns and the records of recoveries.
install_release 0.6.0 052222459930290ffde8b5d1c0f63ad5d6cfd132
