# journalctl --unit NAME [--no-pager] [--output cat] [--lines COUNT]
[[ $1 = --unit && " ${*:3}" =~ ^\ ?(--no-pager)?(\ --output\ cat)?(\ --lines\ ([0-9]+))?$ ]] || fail "not supported: $*"
tail -n "${BASH_REMATCH[4]:-+1}" "$MACHINE/var/log/$2.log"
