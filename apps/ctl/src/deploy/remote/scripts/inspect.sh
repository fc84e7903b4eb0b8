# shellcheck shell=bash
# Functions that read what a machine has. They change nothing.
shopt -s nullglob
time_limit 120

# answer COMMAND...: prints the command's output as one line of base64, so that one round trip can ask many questions.
answer() {
  "$@" | base64 -w 0
  echo
}

hash_of() { [ ! -e "$1" ] || sha256sum < "$1"; }

text_of() { [ ! -e "$1" ] || cat < "$1"; }

unit_state() { systemctl show --property LoadState,ActiveState,SubState,InvocationID,UnitFileState,StatusText "$1"; }

# missing PROGRAM
missing() {
  command -v "$1" > /dev/null || echo "the program $1"
  id kontiki > /dev/null 2>&1 || echo 'the user kontiki'
}

# device_of PATH: the file system that has the path, or would have it.
device_of() {
  local path=$1
  until [ -e "$path" ]; do path=$(dirname "$path"); done
  stat -L -c %d "$path"
}

# free_bytes DIRECTORY
free_bytes() { [ ! -d "$1" ] || df --block-size 1 --output=avail "$1" | tail -n 1; }

# can_connect HOST PORT
# shellcheck disable=SC2016
can_connect() { ! timeout 3 bash -c 'exec 3<> "/dev/tcp/$1/$2"' bash "$1" "$2" 2> /dev/null || echo yes; }

# data_files DATA_DIRECTORY WAL_DIRECTORY
data_files() { printf %s "$2"/*.wal "$1"/member/snap/kontiki-db* "$1"/member/snap/d[b]; }

# segment_head WAL_DIRECTORY BYTES: the start of the last segment, because a conversion from etcd leaves a placeholder,
# and the member deletes old segments.
segment_head() {
  local file last=
  for file in "$1"/*.wal "$1"/*.kontiki.wal; do last=$file; done
  [ -z "$last" ] || head -c "$2" "$last"
}

# data_directories HOME
data_directories() {
  local path
  for path in "$1"/{,*/}member/sna[p]; do echo "${path%/member/snap}"; done
}

# The input of the following functions is the start of a Debian package.

package_field() { dpkg-deb --field "$INPUT" "$1"; }

package_name() {
  if ! command -v dpkg-deb > /dev/null; then
    echo 'it has no dpkg, so install the programs yourself, and leave out --package' >&2
    exit 1
  fi
  package_field Package || { echo '--package must name the file kontiki_….deb of a release' >&2; exit 1; }
}

installed_field() { dpkg-query --show --showformat "\${$1}" kontiki 2> /dev/null || true; }

# Two builds can have one version, so the checksums of the files decide.
package_change() {
  if dpkg --compare-versions "$(package_field Version)" lt "$(installed_field Version)"; then
    echo downgrade
  elif [ "$(installed_field db:Status-Status)" = installed ] &&
    [ "$(dpkg-query --control-show kontiki md5sums)" = "$(dpkg-deb --info "$INPUT" md5sums)" ]; then
    echo none
  else
    echo install
  fi
}

# Programs that would be used instead of the package's.
shadowing_programs() {
  local file
  for file in /usr/local/bin/kontiki{[d],ct[l]}; do [ "$file" -ef "/usr/bin/$(basename "$file")" ] || echo "$file"; done
}
