# shellcheck shell=bash
# Connects standard input and output to the host $1 and the port $2, after it has printed the line $3.
# The user's login shell may be any, so these commands are joined into one line, and have no backslash.
# The cat of uutils would lock the output's pipe while it waits for the server.
export LC_ALL=C
exec 3<> "/dev/tcp/$1/$2" || exit
echo "$3"
dd bs=64K status=none <&0 >&3 & dd bs=64K status=none <&3 & wait -n
# shellcheck disable=SC2046
kill $(jobs -p)
