# runuser -u USER -- COMMAND...: the namespace has only one user.
[[ $1 = -u && $3 = -- ]] && grep -qx "User=$2" "$MACHINE"/units/*.service || fail "not supported: $*"
exec "${@:4}"
