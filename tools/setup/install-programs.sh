#!/usr/bin/env bash
# Installs the programs of Debian and PyPI that the acceptance tests use: Prometheus, nginx, logrotate, shellcheck,
# etcd and Python clients. They are unpacked into .setup; nothing is installed on the system, and no service is
# started. Programs that are not available are listed, and their tests are skipped.
set -uo pipefail
cd "$(dirname "$0")/../.."
target="$PWD/.setup/programs"
mkdir -p "$target"

unpack() {
  local work
  work=$(mktemp -d) || return 1
  trap 'rm -rf "$work"' RETURN
  (cd "$work" && apt-get -qq -o APT::Sandbox::User=root download "$@" >/dev/null) || return 1
  for package in "$work"/*.deb; do dpkg -x "$package" "$target" || return 1; done
}

if [ ! -x "$target/usr/bin/prometheus" ] || [ ! -x "$target/usr/sbin/nginx" ]; then
  if command -v apt-get >/dev/null && { unpack prometheus nginx || { apt-get -qq update && unpack prometheus nginx; }; }; then
    echo "Prometheus and nginx are in .setup/programs"
  else
    echo "could not bring Prometheus and nginx: their tests will say they were skipped"
  fi
fi

if [ ! -x "$target/usr/sbin/logrotate" ]; then
  if command -v apt-get >/dev/null && { unpack logrotate libpopt0 || { apt-get -qq update && unpack logrotate libpopt0; }; }; then
    echo "logrotate is in .setup/programs"
  else
    echo "could not install logrotate: its tests will say they were skipped"
  fi
fi

if [ ! -x "$target/usr/bin/shellcheck" ]; then
  if command -v apt-get >/dev/null && { unpack shellcheck || { apt-get -qq update && unpack shellcheck; }; }; then
    echo "shellcheck is in .setup/programs"
  else
    echo "could not install shellcheck: its test will say it was skipped"
  fi
fi

# In a folder of its own, so that no other test takes this old release for the reference.
if [ ! -x .setup/debian-etcd/usr/bin/etcd ]; then
  if command -v apt-get >/dev/null && (
    target="$PWD/.setup/debian-etcd"
    unpack etcd-server etcd-client || { apt-get -qq update && unpack etcd-server etcd-client; }
  ); then
    echo "Debian's etcd package is in .setup/debian-etcd"
  else
    echo "could not install Debian's etcd package: its tests will say they were skipped"
  fi
fi

requirements=tools/setup/python-clients.txt
if ! cmp -s "$requirements" "$target/python/installed.txt"; then
  if python3 -m venv --clear "$target/python" && "$target/python/bin/pip" install --quiet --disable-pip-version-check -r "$requirements"; then
    cp "$requirements" "$target/python/installed.txt"
    echo "the Python clients are in .setup/programs/python"
  else
    echo "could not install the Python clients: their tests will say they were skipped"
  fi
fi
exit 0
