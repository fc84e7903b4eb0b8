# shellcheck shell=bash
# Connects standard input and output to the host $1 and the port $2, after it has printed the line $3.
# The user's login shell may be any, so these commands are joined into one line, and have no backslash.
exec 3<> "/dev/tcp/$1/$2" || exit
echo "$3"
cat <&0 >&3 & cat <&3 & wait -n
jobs -p | xargs kill
