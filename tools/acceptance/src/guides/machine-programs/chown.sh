# chown -R USER: PATH...: the namespace has only one user, so this checks the arguments and changes nothing.
grep -qx "User=${2%:}" "$MACHINE"/units/*.service || fail "invalid user: $2"
ls -d "${@:3}" > /dev/null
