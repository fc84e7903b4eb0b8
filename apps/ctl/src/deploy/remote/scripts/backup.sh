# shellcheck shell=bash
# Functions that read the backup service and its files.

# backup_metrics HOST PORT
# shellcheck disable=SC2016
backup_metrics() {
  timeout 10 bash -c 'exec 3<> "/dev/tcp/$1/$2" && printf "GET /metrics HTTP/1.0\r\n\r\n" >&3 &&
    exec dd bs=64K status=none <&3' bash "$1" "$2"
}

# verify_backup FLAG...: reads all files as the service's user, and prints the verdict.
verify_backup() {
  time_limit $((6 * 3600))
  TMPDIR=/var/tmp runuser -u kontiki -- kontikictl backup verify "$@" > "$WORK/verdict" ||
    { cat "$WORK/verdict" >&2; exit 1; }
  cat "$WORK/verdict"
}

# newest_snapshot_head DIRECTORY BYTES
newest_snapshot_head() {
  local file newest=
  for file in "$1"/full-*.age; do
    if [ -z "$newest" ] || [ "$file" -nt "$newest" ]; then newest=$file; fi
  done
  runuser -u kontiki -- head -c "$2" "$newest"
}

# list_files DIRECTORY: prints the size and the name of each file.
list_files() {
  [ ! -e "$1" ] || find "$1/" -mindepth 1 -maxdepth 1 -ignore_readdir_race -type f -printf '%s %f\0'
}

# read_chunk FILE OFFSET BYTES: prints "-" if there is no such file, and otherwise "+" and those bytes.
read_chunk() {
  if [ ! -e "$1" ]; then
    printf -
  else
    printf +
    runuser -u kontiki -- dd if="$1" iflag=skip_bytes,count_bytes bs=1M skip="$2" count="$3" status=none
  fi
}

# read_files DIRECTORY PREFIX: prints a line for each file that has the prefix, with its name and its bytes in base64.
# shellcheck disable=SC2016
read_files() {
  runuser -u kontiki -- bash -c 'for file in "$1/$2"*; do
    if bytes=$(base64 -w 0 < "$file"); then echo "${file##*/} $bytes"; fi
  done' bash "$1" "$2" 2> /dev/null
}
