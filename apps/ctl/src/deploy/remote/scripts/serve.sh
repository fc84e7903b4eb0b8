# shellcheck shell=bash
# Takes the machine's lock, and serves requests: two lengths, a script and its input. A script runs only when it has
# arrived completely, and runs to its end even if the connection breaks. The lock is free again when that script has
# ended, or after three minutes without a heartbeat.
#
# bash reads this file from the same input as the requests, so it is one block, and nothing may follow it.
{
  # The secure_path of sudo may lack /usr/local/bin, in which systemd finds programs.
  export PATH="$PATH:/usr/local/bin:/usr/sbin:/sbin" LC_ALL=C
  cd / && exec 9>> /run/kontiki-deploy.lock || exit
  flock -w 5 9 || { echo "locked by process $(cat /run/kontiki-deploy.lock)"; exit; }
  echo $$ > /run/kontiki-deploy.lock
  WORK=$(mktemp -d /var/tmp/kontiki-deploy.XXXXXX) && export WORK || exit
  # A restore pauses the backup, which must run again if the restore ends early.
  trap '[ ! -e "$WORK/paused-unit" ] || systemctl start --no-block "$(< "$WORK/paused-unit")" &> /dev/null 9>&-
    rm -rf "$WORK"' EXIT
  trap exit HUP PIPE TERM
  echo ok
  while read -r -t 180 script input; do
    [ -n "$script" ] || continue
    head -c "$script" > "$WORK/script" && head -c "$input" > "$WORK/input" || exit
    [ "$(stat --printf '%s ' "$WORK/script" "$WORK/input")" = "$script $input " ] || exit
    bash -eu -o pipefail "$WORK/script" < "$WORK/input" > "$WORK/out" 2> "$WORK/err" 9>&-
    echo "$? $(stat --printf '%s ' "$WORK/out" "$WORK/err")"
    cat "$WORK/out" "$WORK/err"
  done
  exit
}
