# shellcheck shell=bash
# Takes the machine's lock unless ONLY_READS is set, and serves requests: two lengths, a script and its input. A script
# runs only when it has arrived completely, and runs to its end even if the connection breaks. The session, and with it
# the lock, ends with its input, after three minutes without a heartbeat or a piece of a transfer, or when a script
# exceeds its time limit.
#
# Only dd touches the connection: head may read ahead, and the cat of uutils locks a pipe while it waits.
# bash reads this file from the same input as the requests, so it is one block, and nothing may follow it.
{
  IDLE_SECONDS=180 SCRIPT_SECONDS=900 PIECE_BYTES=$((256 << 10)) MAX_SMALL_BYTES=$((8 << 20))

  # Each line of its input has the seconds within which the next must follow, and the process group of a running script.
  watchdog() {
    local seconds=$IDLE_SECONDS group='' line
    while true; do
      read -r -t "$seconds" -a line || { (($? > 128)) && break; return; }
      seconds=${line[0]} group=${line[1]:-}
    done
    if [ -n "$group" ]; then
      echo "a command has not ended within $seconds seconds: check the machine's disks, and \`systemctl list-jobs\`" >&2
    else
      echo "the machine has ended the session after $seconds seconds without progress" >&2
    fi
    trap '' TERM
    kill -USR1 $$
    [ -z "$group" ] || kill -KILL -- "-$group"
  }

  # time_limit SECONDS: a script calls this to replace its limit, counted from now.
  # shellcheck disable=SC2317
  time_limit() { echo "$1 $$" >&8; }

  # copy BYTES
  copy() {
    local left
    for ((left = $1; left > 0; left -= PIECE_BYTES)); do
      dd bs=$((left < PIECE_BYTES ? left : PIECE_BYTES)) count=1 iflag=fullblock status=none || return
      echo "$IDLE_SECONDS" >&8
    done
  }

  # receive BYTES FILE: consumes these bytes even if they cannot be stored.
  receive() { copy "$1" | { dd bs=64K status=none > "$2" || { dd of=/dev/null status=none; false; }; } 2> /dev/null; }

  # shellcheck disable=SC2317
  finish() {
    # A transfer that is stuck still has the lock's file open.
    flock -u 9
    rm -rf "$WORK" "$large"
  }

  # The secure_path of sudo may lack /usr/local/bin, in which systemd finds programs.
  export PATH="$PATH:/usr/local/bin:/usr/sbin:/sbin" LC_ALL=C
  export -f time_limit
  cd / && exec 9>> /run/kontiki-deploy.lock || exit
  if [ -z "${ONLY_READS:-}" ]; then
    flock -w 5 9 || { echo "locked by process $(< /run/kontiki-deploy.lock)"; exit; }
    echo $$ > /run/kontiki-deploy.lock
  fi
  # Requests are kept in memory, so that a machine whose disk is full or broken can be inspected and stopped.
  place=/run large=
  (($(stat -f -c '%a * %S' /run) > 3 * MAX_SMALL_BYTES)) || place=/var/tmp
  WORK=$(mktemp -d "$place/kontiki-deploy.XXXXXX") && export WORK || exit
  exec 8> >(exec > /dev/null 9>&-; watchdog)
  watchdog_pid=$!
  trap 'finish; kill "$watchdog_pid" 2> /dev/null' EXIT
  # These signals wait for a running script, and the watchdog's does not.
  trap exit HUP PIPE TERM
  echo ok
  while echo "$IDLE_SECONDS" >&8 && read -r script input; do
    [ -n "$script" ] || continue
    # A session that has only read so far asks for the lock.
    if [ "$script" = lock ]; then
      flock -w 5 9 || { echo "locked by process $(< /run/kontiki-deploy.lock)"; exit; }
      echo $$ > /run/kontiki-deploy.lock
      echo ok
      continue
    fi
    export INPUT=$WORK/input
    full=
    if ((input > MAX_SMALL_BYTES)); then
      if large=$(mktemp -d /var/tmp/kontiki-deploy.XXXXXX 2> /dev/null); then INPUT=$large/input; else INPUT=/dev/full; fi
    fi
    receive "$script" "$WORK/script" || full=$place
    receive "$input" "$INPUT" || { ((input > MAX_SMALL_BYTES)) && full=/var/tmp || full=$place; }
    if [ -n "$full" ]; then
      error="$((script + input)) bytes cannot be stored in $full: free some space there"
      printf '1 0 %s\n%s' ${#error} "$error"
    else
      [ "$(stat --printf '%s ' "$WORK/script" "$INPUT")" = "$script $input " ] || exit
      (
        echo "$SCRIPT_SECONDS $BASHPID" >&8
        exec setsid bash -eu -o pipefail "$WORK/script" < "$INPUT" > "$WORK/out" 2> "$WORK/err" 9>&-
      )
      status=$?
      echo "$IDLE_SECONDS" >&8
      read -r out err < <(stat --printf '%s ' "$WORK/out" "$WORK/err")
      echo "$status $out $err"
      copy "$out" < "$WORK/out" && copy "$err" < "$WORK/err" || exit
    fi
    [ -z "$large" ] || rm -rf "$large"
    large=
  done
  exit
}
