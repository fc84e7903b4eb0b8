# shellcheck shell=bash
# Functions that read the data which a restore has renamed aside. They change only a private directory beside it.

# list_paths PREFIX
list_paths() {
  local path
  for path in "$1"*; do [ ! -e "$path" ] || printf '%s\0' "$path"; done
}

# has_member DATA_DIRECTORY
has_member() { [ ! -d "$1/member" ] || echo yes; }

remove_private() { rm -rf -- "$1"; }

# begin_private DIRECTORY
begin_private() {
  remove_private "$1"
  install -d -m 700 -o kontiki -g kontiki "$1"
}

# replay_log DIRECTORY DATA_DIRECTORY WAL_DIRECTORY QUOTA_BYTES: runs a copy of the member alone in DIRECTORY/copy, until
# it has applied its whole log. It listens only on sockets in that directory.
# shellcheck disable=SC2016
replay_log() {
  time_limit 7200
  runuser -u kontiki -- env -i PATH="$PATH" bash -euc '
    cd "$1"
    mkdir -p copy/member
    cp -RL "$2/member/snap" copy/member/snap
    cp -RL "$3" copy/member/wal
    rm -f copy/member/snap/{forced.json,exported.txt}
    kontikid --data-dir copy --force-new-cluster --force-new-cluster-bump-amount 0 --quota-backend-bytes "$4" \
      --listen-peer-urls unix://peer:0 --listen-client-urls unix://client:0 --advertise-client-urls unix://client:0 &> log &
    # A request would need a login.
    until grep -qs "ready to serve client requests" log; do
      kill -0 $! 2> /dev/null || { tail -n 3 log >&2; exit 1; }
      sleep 0.2
    done
    kill $!
    wait $! || [ $? = 143 ]
  ' bash "$@"
}

# write_database DIRECTORY DATA_DIRECTORY: writes the member's database as one file, and prints its checksum.
write_database() {
  time_limit 7200
  runuser -u kontiki -- kontikictl snapshot restore "$2/member/snap/db" --skip-hash-check --bump-revision 0 \
    --data-dir "$1/file" > /dev/null
  runuser -u kontiki -- sha256sum "$1/file/member/snap/db"
}
