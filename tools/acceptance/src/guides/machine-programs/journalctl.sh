# journalctl --unit NAME [--no-pager]
[[ $1 = --unit && ${*:3} =~ ^(--no-pager)?$ ]] || fail "not supported: $*"
cat "$MACHINE/var/log/$2.log"
