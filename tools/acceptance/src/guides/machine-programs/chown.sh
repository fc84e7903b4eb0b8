# chown -R|-h USER: PATH...: the namespace has only one user, so this checks the arguments and changes nothing.
grep -qsx "User=${2%:}" "$MACHINE"/{units,etc/systemd/system}/*.service || fail "invalid user: $2"
ls -d "${@:3}" > /dev/null
