#!/usr/bin/env bash
# Unpacks Debian's Chromium, with the libraries that this machine lacks, into .setup/chromium, for the tests in a browser.
# Nothing is installed on the system. Where that is not possible, those tests are skipped.
set -uo pipefail
cd "$(dirname "$0")/../.."
target="$PWD/.setup/chromium"

skip() {
  echo "could not bring Chromium ($1): the tests in a browser will say they were skipped"
  exit 0
}

download() {
  local packages
  packages=$(apt-get --simulate --no-install-recommends install chromium | awk '$1 == "Inst" { print $2 }') &&
    (cd "$work" && apt-get -qq -o APT::Sandbox::User=root download $packages >/dev/null)
}

for browser in "$target/chromium" /usr/bin/chromium /usr/bin/google-chrome; do [ -x "$browser" ] && exit 0; done
command -v apt-get >/dev/null || skip "this is not Debian"
work=$(mktemp -d) || skip "there is no temporary folder"
trap 'rm -rf "$work"' EXIT
download || { apt-get -qq update && download; } || skip "apt-get failed"
rm -rf "$target"
for package in "$work"/*.deb; do dpkg -x "$package" "$target" || skip "dpkg failed"; done

# Debian's own script has absolute paths. This one gets its name last, so an interrupted installation is not used.
cat >"$target/chromium.new" <<'END'
#!/bin/sh
lib="$(dirname "$0")/usr/lib"
for folder in "$lib"/*-linux-gnu*; do export LD_LIBRARY_PATH="$folder:$folder/pulseaudio"; done
exec "$lib/chromium/chromium" "$@"
END
chmod +x "$target/chromium.new"
version=$("$target/chromium.new" --version) || skip "it does not run here"
mv "$target/chromium.new" "$target/chromium"
echo "Chromium $(echo "$version" | cut -d ' ' -f 2) is in .setup/chromium"
