# Machines with Debian's etcd package and Kontiki's. Each is a directory, and `systemctl` is a function that starts the
# programs with the user, variables and command of their real units. Needs a network and a PID namespace of its own.
set -eu
ip link set lo up
top=$PWD
declare -A uids=([etcd]=65533 [kontiki]=65534)

# Selects the machine for the following commands.
on() { ROOT=$top/$1; }
hostname() { basename "$ROOT"; }
chown() { command chown "${@/#kontiki:/${uids[kontiki]}}"; }
# For busy machines. They are flags because etcdctl 3.4 sets a deadline before it reads its variables.
timeouts=(--dial-timeout=30s --command-timeout=30s)
kontikictl() { "$NODE" "$CHECKOUT/bin/kontikictl" "${timeouts[@]}" "$@"; }
etcdctl() { "$PACKAGE/usr/bin/etcdctl" "${timeouts[@]}" "$@"; }
etcdctl_v2() { ETCDCTL_API=2 "$PACKAGE/usr/bin/etcdctl" --timeout=30s --total-timeout=30s "$@"; }
# Runs a block of the page.
follow() { . "$top/$1.sh"; }
fails() { if "$@"; then echo "did not fail: $*" >&2; exit 1; fi; }
await_etcd() { until etcdctl endpoint health --cluster; do sleep 0.1; done; }

install_packages() {
  install -D -m 644 "$PACKAGE/etc/default/etcd" "$ROOT/etc/default/etcd"
  install -d -m 700 -o "${uids[etcd]}" "$ROOT/var/lib/etcd"
}

# Replaces the shell with the program of a unit.
exec_unit() {
  local file=$CHECKOUT/deploy/systemd/kontikid.service program=("$NODE" "$CHECKOUT/bin/kontikid") unit uid
  if [ "$1" = etcd ]; then file=$(find "$PACKAGE" -name etcd.service) program=("$PACKAGE/usr/bin/etcd"); fi
  unit=$(sed -E "s/%H/$(hostname)/; s/%p/$1/; s#=-?/(etc|var)/#=$ROOT/\1/#" "$file")
  setting() { sed -n "s/^$1=//p" <<< "$unit"; }
  uid=${uids[$(setting User)]}
  set -a
  eval "$(setting Environment)"
  . "$(setting EnvironmentFile)"
  if [ -n "$(setting StateDirectory)" ]; then
    STATE_DIRECTORY=$ROOT/var/lib/$(setting StateDirectory)
    install -d -m "$(setting StateDirectoryMode)" -o "$uid" "$STATE_DIRECTORY"
  fi
  eval "program+=($(setting ExecStart | cut -s -d' ' -f2-))"
  cd "$(setting WorkingDirectory)/"
  # Only root can run the programs of a checkout in a private home directory.
  setpriv --reuid "$uid" sh -c 'test -x "$NODE" -a -r "$CHECKOUT"' || uid=0
  exec setpriv --reuid "$uid" --regid "$uid" --clear-groups "${program[@]}"
}

systemctl() {
  local unit=${!#} pid
  case "${*:1:$#-1}" in
    'start --no-block' | 'enable --now --no-block')
      [ ! -e "$ROOT/$unit.masked" ] || return 1
      exec_unit "$unit" >&2 &
      echo $! > "$ROOT/$unit.pid"
      ;;
    stop | 'disable --now')
      [ -e "$ROOT/$unit.pid" ] || return 0
      pid=$(cat "$ROOT/$unit.pid")
      rm "$ROOT/$unit.pid"
      kill "$pid"
      wait "$pid" || true
      ;;
    'mask --now') systemctl stop "$unit" && touch "$ROOT/$unit.masked" ;;
    unmask) rm "$ROOT/$unit.masked" ;;
    *) echo "not simulated: systemctl $*" >&2; exit 1 ;;
  esac
}
