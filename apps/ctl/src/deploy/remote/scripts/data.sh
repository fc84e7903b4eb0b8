# shellcheck shell=bash
# Functions for the data of a member that is removed, restored or recovered. Each can be repeated, and none deletes a member's data.

# describe_directory PATH STAGED_SUFFIX: prints the path without links, the free bytes beside it, its own bytes, and one
# line for each of its properties.
describe_directory() {
  local path parent
  path=$(realpath -m -- "$1")
  parent=$(dirname "$path")
  echo "$path"
  until [ -e "$parent" ]; do parent=$(dirname "$parent"); done
  df --block-size=1 --output=avail "$parent" | tail -n 1
  # A running member deletes files meanwhile.
  { du --block-size=1 --summarize --dereference "$path" 2> /dev/null || echo 0; } | sed -n '1s/\s.*//;1p'
  if [ "$parent" != "$(dirname "$path")" ]; then echo no-parent; fi
  if [ -L "$1" ] && [ ! -e "$path" ]; then echo broken-link; fi
  if [ -e "$path$2" ]; then echo staged; fi
  if [ -e "$path" ]; then
    if mountpoint -q "$path"; then echo mount-point; fi
    find "$path" -mindepth 1 -maxdepth 3 -type d -exec mountpoint -q {} \; -printf 'inner-mount\n' 2> /dev/null || true
    # The service's user could have placed a link to any directory of the machine.
    if [ "$(stat -c %u "$path")" != "$(id -u kontiki 2> /dev/null)" ]; then echo other-owner; fi
  fi
}

# stored_revision DATA_DIRECTORY WAL_DIRECTORY: prints JSON with the revision of a stopped member.
stored_revision() {
  timeout 120 runuser -u kontiki -- kontikictl hashkv "$1" --wal-dir "$2" --write-out json
}

# Prints something if the installed release has `cluster recover`, and so all that it needs.
can_recover() { kontikictl cluster --help 2> /dev/null | grep -w recover || true; }

# verify_member DATA_DIRECTORY WAL_DIRECTORY: prints JSON, also about damaged data.
verify_member() {
  time_limit 3600
  runuser -u kontiki -- kontikictl verify "$1" --wal-dir "$2" --write-out json > "$WORK/verdict" || [ -s "$WORK/verdict" ]
  cat "$WORK/verdict"
}

# list_backup FLAG...
list_backup() { TMPDIR=/var/tmp timeout 600 runuser -u kontiki -- kontikictl backup list "$@" --write-out json; }

# copy_directory PATH SUFFIX UNFINISHED: only a whole and durable copy gets the suffix.
copy_directory() {
  [ ! -e "$1$2" ] || return 0
  time_limit 7200
  rm -rf -- "$3"
  new_directory "$3"
  runuser -u kontiki -- tar --create --file - --dereference --exclude ./lost+found --directory "$1" . |
    runuser -u kontiki -- tar --extract --file - --same-permissions --directory "$3"
  finish_staging "$3" "$1$2"
}

# forget_force DATA_DIRECTORY: an earlier force may have left its record.
forget_force() {
  runuser -u kontiki -- rm -f "$1/member/snap/forced.json"
  sync "$1/member/snap"
}

# stop_unit UNIT: it also stays stopped after a reboot.
stop_unit() { systemctl disable --now "$1"; }

new_directory() {
  mkdir -m 700 "$1"
  chown -h kontiki: "$1"
}

# begin_staging PREFIX DIRECTORY: also removes the copies that unfinished restores have sent.
begin_staging() {
  rm -rf -- "$1"*
  new_directory "$2"
}

# finish_staging DIRECTORY STAGED: only a whole and durable copy gets that name.
finish_staging() {
  sync --file-system "$1"
  mv -T "$1" "$2"
  sync "$(dirname "$2")"
}

stage_directory() { runuser -u kontiki -- mkdir -p -m 700 "$1"; }

# stage_chunk FILE: appends the input.
stage_chunk() { runuser -u kontiki -- bash -c "umask 077; cat >> \"\$1\"" bash "$1"; }

# staged_hash FILE
staged_hash() { runuser -u kontiki -- sha256sum "$1"; }

# exchange PATH STAGED_SUFFIX ASIDE_SUFFIX
exchange() {
  [ -e "$1$2" ] || return 0
  if [ -e "$1" ]; then mv -T "$1" "$1$3"; fi
  mv -T "$1$2" "$1"
  sync "$(dirname "$1")"
}

# set_aside PATH ASIDE_SUFFIX: leaves an empty directory, which the service's user may not be allowed to create.
set_aside() {
  if [ -e "$1" ] && [ ! -e "$1$2" ]; then mv -T "$1" "$1$2"; fi
  if [ ! -e "$1" ] && [ -e "$1$2" ]; then new_directory "$1"; fi
  sync "$(dirname "$1")"
}
