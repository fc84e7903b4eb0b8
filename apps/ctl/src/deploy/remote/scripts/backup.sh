# shellcheck shell=bash
# Functions that read the backup service and its files.

# backup_metrics HOST PORT
backup_metrics() {
  exec 3<> "/dev/tcp/$1/$2"
  printf 'GET /metrics HTTP/1.0\r\n\r\n' >&3
  timeout 10 cat <&3
}

# verify_backup FLAG...: reads all files as the service's user, and prints the verdict.
verify_backup() {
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
