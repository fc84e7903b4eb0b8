# ssh-keygen ... -f FILE: writes a key that the substitute for ssh accepts.
[ "${*: -2:1}" = -f ] || fail "not supported: $*"
echo "key $RANDOM" | tee "${!#}" > "${!#}.pub"
