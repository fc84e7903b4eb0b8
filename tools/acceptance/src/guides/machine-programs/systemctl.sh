# systemctl VERB [FLAG...] UNIT: runs an installed unit with its command, directories, environment and type.
# Users, sandboxing, automatic restarts and the schedules of timers are not simulated.
name=${!#}
unit=$MACHINE/units/$name
[[ $name = *.timer ]] || unit+=.service
# A unit that the guide has written has the sandbox's paths already.
prefix=$MACHINE
if [ -e "$MACHINE/etc/systemd/system/$name.service" ]; then unit=$MACHINE/etc/systemd/system/$name.service prefix=; fi
if [ ! -e "$unit" ]; then
  [ "$1" = show ] || fail "Unit $name not found."
  printf 'LoadState=not-found\nActiveState=inactive\n'
  exit
fi
log=$MACHINE/var/log/$name.log
state=$MACHINE/$name

setting() { sed -n "s/^$1=//p" "$unit" | tr -d '"' | sed -E "s#/(etc|var)/#$prefix&#g"; }

unquote() { sed -E '/^\w*="/ { s/="(.*)"$/=\1/; s/\\(["\\$`])/\1/g }'; }

is_running() { [ -e "$state.pid" ] && grep -qs '^State:\s[^Z]' "/proc/$(< "$state.pid")/status"; }

job_failed() { fail "Job for $name failed: $(tail -n 20 "$log")"; }

listen_for_notifications() {
  : > "$state.notified"
  [ ! -S "$MACHINE/notify" ] || return 0
  perl -MSocket -e '$| = 1; socket(S, AF_UNIX, SOCK_DGRAM, 0) && bind(S, pack_sockaddr_un($ARGV[0])) or die $!;
    print "$_\n" while defined recv(S, $_, 4096, 0)' "$MACHINE/notify" < /dev/null >> "$state.notified" 2>> "$log" &
  until [ -S "$MACHINE/notify" ]; do
    kill -0 $! || job_failed
    sleep 0.01
  done
}

# Ends a service that is not ready within its start timeout, which the service can extend.
limit_start() {
  local limit seen=0 extensions
  limit=$(setting TimeoutStartSec)
  local deadline=$((SECONDS + ${limit:-90}))
  while sleep 1 && [ "$(< "$state.pid")" = "$1" ] && is_running && ! grep -q READY=1 "$state.notified"; do
    mapfile -t extensions < <(sed -n 's/^EXTEND_TIMEOUT_USEC=//p' "$state.notified")
    if ((${#extensions[@]} > seen)); then
      seen=${#extensions[@]} limit=$((SECONDS + extensions[-1] / 1000000))
      ((limit < deadline)) || deadline=$limit
    fi
    ((SECONDS < deadline)) || { echo "$name: start operation timed out. Terminating."; kill "$1"; return; }
  done
}

launch() {
  if [[ $name = *.timer ]] || is_running; then return; fi
  local user file variables command value
  user=$(setting User)
  file=$(setting EnvironmentFile)
  mapfile -t variables < <(setting Environment; grep -s '^\w*=' "${file#-}" | unquote)
  command=$(setting ExecStart)
  # systemd splits the value of a variable into words, and respects quotes.
  while [[ $command =~ \$([A-Z_]+_FLAGS) ]]; do
    value=$(printf '%s\n' "${variables[@]}" | sed -n "s/^${BASH_REMATCH[1]}=//p" | tail -n 1)
    command=${command/"${BASH_REMATCH[0]}"/"$value"}
  done
  if [ "$(setting Type)" = notify ]; then
    listen_for_notifications
    variables+=("NOTIFY_SOCKET=$MACHINE/notify")
  fi
  mkdir -p "$MACHINE/var/lib/$(setting StateDirectory)"
  cd "$(setting WorkingDirectory)"
  env -i PATH="$PATH" HOME="$MACHINE/var/lib/$user" MACHINE="$MACHINE" SERVICE_USER="$user" "${variables[@]}" \
    sh -fc "exec $command" < /dev/null >> "$log" 2>&1 &
  echo $! > "$state.pid"
  if [ "$(setting Type)" = notify ]; then limit_start $! < /dev/null >> "$log" 2>&1 & fi
}

show() {
  local active=inactive
  if is_running; then
    active=active
    [ "$(setting Type)" != notify ] || grep -q READY=1 "$state.notified" || active=activating
  elif [ -e "$state.pid" ]; then
    active=failed
  fi
  printf 'LoadState=loaded\nActiveState=%s\nInvocationID=%s\n' $active "$(cat "$state.pid" 2> /dev/null)"
  if [ -e "$state.enabled" ]; then echo UnitFileState=enabled; else echo UnitFileState=disabled; fi
  echo "StatusText=$(sed -n 's/^STATUS=//p' "$state.notified" 2> /dev/null | tail -n 1)"
}

start() {
  launch
  case $(setting Type) in
    oneshot) wait $! || job_failed ;;
    notify)
      until grep -q READY=1 "$state.notified"; do
        is_running || job_failed
        sleep 0.1
      done
      ;;
  esac
}

stop() {
  if is_running; then kill "$(< "$state.pid")" || ! is_running; fi
  while is_running; do sleep 0.05; done
  rm -f "$state.pid"
}

[ "$1" != enable ] || [ -n "$(setting WantedBy)" ] || fail "$name cannot be enabled"
[ "$1" != enable ] || touch "$state.enabled"
[ "$1" != disable ] || rm -f "$state.enabled"
case ${*:1:$#-1} in
  start | 'enable --now') start ;;
  'start --no-block' | 'enable --now --no-block') launch ;;
  stop | 'disable --now') stop ;;
  restart) stop; start ;;
  'restart --no-block') stop; launch ;;
  'enable --quiet') ;;
  'show --property '*) show ;;
  try-restart) if is_running; then stop; start; fi ;;
  'kill --signal KILL') kill -KILL "$(< "$state.pid")" ;;
  *) fail "not supported: $*" ;;
esac
