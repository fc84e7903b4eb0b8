# sudo COMMAND...: the namespace has only one user.
[[ $1 != -* ]] || fail "not supported: $*"
exec "$@"
