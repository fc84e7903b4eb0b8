# ssh [OPTION...] [root@]HOST COMMAND...: runs the command with the network and the files of that machine.
while [[ $1 = -* ]]; do
  if [[ $1 = -[ilSo] ]]; then shift; fi
  shift
done
host=${1#root@}
target=$SANDBOX/machines/$host
home=$target/root
if [ "$host" = localhost ]; then
  target=$SANDBOX home=$SANDBOX/operator pid=$$
elif [ -e "$target.pid" ]; then
  pid=$(< "$target.pid")
else
  echo "ssh: connect to host $host port 22: No route to host" >&2
  exit 255
fi

if [ -z "$SERVICE_USER" ]; then
  mkdir -p ~/.ssh
  echo "$host" >> ~/.ssh/known_hosts
else
  # A service has no terminal at which to accept a host key or to type a password.
  if [ "$host" = localhost ]; then
    grep -qx 'NoHostAuthenticationForLocalhost yes' ~/.ssh/config
  else
    grep -qxF "$host" ~/.ssh/known_hosts
  fi || fail 'Host key verification failed.'
  [[ $1 = root@* ]] && grep -qxFf ~/.ssh/id_ed25519.pub "$home/.ssh/authorized_keys" || fail "$1: Permission denied"
fi

command=${*:2}
for folder in etc var; do command=${command//"$SANDBOX/$folder/"/"$target/$folder/"}; done
exec nsenter --target "$pid" --net --mount --wd="$home" env -i PATH="$PATH" HOME="$home" MACHINE="$target" sh -c "$command"
