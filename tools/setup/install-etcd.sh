#!/usr/bin/env bash
# Installs etcd and its tools, the reference for the differential tests, into .setup/etcd: 3.7 with etcdctl and etcdutl into
# bin/, and for mixed clusters the servers of 3.6 and 3.5 into 3.6/bin/ and 3.5/bin/. Go builds them from their modules, with the
# versions pinned in etcd/*/go.mod. 3.5.19 is the last release whose database misses promotions of learners. If Go is missing or
# too old, Debian's newest packages (3.5) are unpacked there instead. Nothing outside of .setup is changed.
set -uo pipefail
cd "$(dirname "$0")/../.."
target="$PWD/.setup/etcd"
pinned="$PWD/tools/setup/etcd"

# build VERSION FOLDER MODULE=PROGRAM...: does nothing if the same versions were built before. Kubernetes' tests are built with the
# same options, so that Go compiles what both need only once. The compiler is faster with fewer garbage collections, and
# without the debug information that the linker would drop.
build() {
  local version=$1 folder=$2 stamp module; shift 2
  stamp=$(cat "$pinned/$version/go.mod" "$pinned/$version/go.sum" | cksum)
  [ "$(cat "$folder/.pins" 2>/dev/null)" = "$stamp" ] && return 0
  command -v go >/dev/null || return 1
  mkdir -p "$folder" || return 1
  for module in "$@"; do
    GOTOOLCHAIN=local CGO_ENABLED=0 GOGC=400 go build -C "$pinned/$version" -trimpath -gcflags=all=-dwarf=false -ldflags='-s -w' \
      -o "$folder/${module#*=}" "${module%=*}" || return 1
  done
  echo "$stamp" >"$folder/.pins"
  echo "etcd $("$folder/etcd" --version | sed -n 's/^etcd Version: //p') is in ${folder#"$PWD/"}"
}

unpack_debian() {
  local work mirror keys options
  [ -x "$target/usr/bin/etcd" ] && [ -x "$target/usr/bin/etcdctl" ] && return 0
  command -v apt-get >/dev/null || return 1
  work=$(mktemp -d) || return 1
  trap 'rm -rf "$work"' RETURN
  mirror=$(cat /etc/apt/sources.list /etc/apt/sources.list.d/*.sources /etc/apt/sources.list.d/*.list 2>/dev/null | grep -v '^#' | grep -oE 'https?://[^ ]+/debian/?' | head -n 1)
  keys=/usr/share/keyrings/debian-archive-keyring.gpg
  [ -n "$mirror" ] && [ -r "$keys" ] || return 1
  mkdir -p "$work/lists/partial" "$work/cache/archives/partial"
  echo "deb [signed-by=$keys] $mirror sid main" >"$work/sid.list"
  options=(-q -o "Dir::Etc::sourcelist=$work/sid.list" -o Dir::Etc::sourceparts=- -o "Dir::State::lists=$work/lists"
    -o "Dir::Cache=$work/cache" -o Acquire::Languages=none -o APT::Sandbox::User=root)
  apt-get "${options[@]}" update >/dev/null || return 1
  (cd "$work" && apt-get "${options[@]}" download etcd-server etcd-client >/dev/null) || return 1
  mkdir -p "$target" || return 1
  for package in "$work"/*.deb; do dpkg -x "$package" "$target" || return 1; done
  "$target/usr/bin/etcd" --version >/dev/null && "$target/usr/bin/etcdctl" version >/dev/null &&
    echo "etcd $("$target/usr/bin/etcd" --version | sed -n 's/^etcd Version: //p') is in .setup/etcd/usr/bin"
}

etcd=go.etcd.io/etcd
if build 3.7 "$target/bin" $etcd/server/v3=etcd $etcd/etcdctl/v3=etcdctl $etcd/etcdutl/v3=etcdutl; then
  for older in 3.6 3.5; do
    build $older "$target/$older/bin" $etcd/server/v3=etcd || echo "could not build etcd $older: mixed clusters with it will say they were skipped"
  done
elif unpack_debian; then
  echo "there is no Go that builds etcd 3.7: what needs that version will say it was skipped"
else
  rm -rf "$target/usr"
  echo "could not bring an etcd (needs Go 1.27, or Debian): the tests that need one will say they were skipped"
fi
