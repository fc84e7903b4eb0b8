#!/usr/bin/env bash
# Installs the programs that the tests of backups use into .setup/programs: age from Debian, and the S3 server of
# SeaweedFS from conda-forge if micromamba is there. Nothing is installed on the system, and no service is started.
# Programs that are not available are listed, and their tests are skipped.
set -uo pipefail
cd "$(dirname "$0")/../.."
target="$PWD/.setup/programs"
mkdir -p "$target/usr/bin"
work=$(mktemp -d) || exit 0
trap 'rm -rf "$work"' EXIT

unpack_age() {
  (cd "$work" && apt-get -qq -o APT::Sandbox::User=root download age >/dev/null) && dpkg -x "$work"/age_*.deb "$target"
}

if [ ! -x "$target/usr/bin/age" ]; then
  if command -v apt-get >/dev/null && { unpack_age || { apt-get -qq update && unpack_age; }; }; then
    echo "age is in .setup/programs"
  else
    echo "could not bring age: its tests will say they were skipped"
  fi
fi

if [ ! -x "$target/usr/bin/weed" ]; then
  if command -v micromamba >/dev/null &&
    micromamba create --quiet --yes --prefix "$target/seaweedfs" --channel conda-forge --override-channels seaweedfs=4.18; then
    ln -sf ../../seaweedfs/bin/weed "$target/usr/bin/weed"
    echo "SeaweedFS is in .setup/programs"
  else
    echo "could not bring SeaweedFS, which takes micromamba: its tests will say they were skipped"
  fi
fi
exit 0
