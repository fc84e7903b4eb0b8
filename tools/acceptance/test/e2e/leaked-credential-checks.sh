# Functions that try a credential at every port of the cluster of docs/guides/leaked-credential.md.
# A certificate is a folder with client.crt and client.key.

fail() { echo "$*"; exit 1; }

# Repeats a command until its output matches, because a follower applies a change a moment after the leader.
shows() { # PATTERN COMMAND...
  local output end=$((SECONDS + 30))
  until output=$("${@:2}" 2>&1 | tr -d '\0'); [[ $output =~ $1 ]]; do
    [ $SECONDS -lt $end ] || fail "expected '$1' from ${*:2}, but got: ${output:0:500}"
    sleep 0.2
  done
}

# A subshell would keep the session's output open, and so delay the report of a failure.
background() { # OUTPUT_FILE COMMAND...
  rm -f "$1"
  bash -c "$(declare -f)"$'\n"$@"' bash "${@:2}" > "$1" 2>&1 &
}

# Runs on m2's machine, because peer ports admit its certificate only from there.
on_m2() { ssh 10.0.0.2 "cd /proc/$$/cwd && exec ${*@Q}"; }

request() { # CERTIFICATE MEMBER:PORT/PATH CURL_ARGUMENTS...
  local target=10.0.0.$2
  on_m2 curl -sSiN --cacert cluster/admin/ca.crt --cert "$1/client.crt" --key "$1/client.key" "https://$target" "${@:3}"
}

grpc() { # CERTIFICATE MEMBER METHOD CURL_ARGUMENTS...
  head -c 5 /dev/zero |
    request "$1" "$2:2379/etcdserverpb.$3" --http2-prior-knowledge -H content-type:application/grpc --data-binary @- "${@:4}"
}

copy_member() { # FOLDER
  mkdir -p "$1"
  for type in crt key; do cp cluster/m2/member.$type "$1/client.$type"; done
}

log_in() { # MEMBER PASSWORD
  request cluster/app "$1:2379/v3/auth/authenticate" -d "{\"name\":\"ann\",\"password\":\"$2\"}"
}

# m1 issues simple tokens. m2 issues JWTs, which m3 accepts too.
leak_tokens() {
  for i in 1 2; do tokens[i]=$(log_in $i "$password" | sed -n 's/.*"token":"\([^"]*\)".*/\1/p'); done
  tokens[3]=${tokens[2]}
  try_tokens 'HTTP/\S+ 200' 'grpc-status: 0' 'ID not found|not leader'
  for i in 1 2 3; do
    background watch$i request cluster/app $i:2379/v3/watch -H "authorization: ${tokens[i]}" \
      -d '{"create_request":{"key":"Z3JlZXRpbmc="}}'
    shows '"created":true' cat watch$i
  done
}

try_tokens() { # HTTP_PATTERN GRPC_PATTERN PEER_PATTERN
  copy_member peer
  for i in 1 2 3; do
    local header="authorization: ${tokens[i]}"
    for path in auth/user/list maintenance/snapshot; do shows "$1" request cluster/app $i:2379/v3/$path -H "$header" -d {}; done
    shows "$1" request cluster/app $i:2379/console/audit.json -H "$header"
    shows "$2" grpc cluster/app $i Auth/UserList -H "$header"
    shows "$3" request peer $i:2380/members/promote/1 -X POST -H "$header"
  done
}

tokens_are_refused() {
  try_tokens 'invalid auth token' 'grpc-status: 16' 'invalid auth token'
  for i in 1 2 3; do shows 'invalid auth token' cat watch$i; done
}

# Keeps a connection to m1 busy, so that no idle timeout closes it.
use_connection() { # CERTIFICATE PORT
  while printf 'GET /version HTTP/1.1\r\nHost: 10.0.0.1\r\n\r\n'; do sleep 0.5; done |
    on_m2 openssl s_client -quiet -connect "10.0.0.1:$2" -cert "$1/client.crt" -key "$1/client.key"
  echo disconnected
}

hold_connection() { # CERTIFICATE PORT
  background "$1/connection" use_connection "$@"
  shows etcdserver cat "$1/connection"
}

try_certificate() { # CERTIFICATE PATTERN
  for i in 1 2 3; do
    shows "$2" grpc "$1" $i Maintenance/Status
    shows "$2" request "$1" $i:2379/v3/auth/status -d {}
    for path in console/ metrics; do shows "$2" request "$1" $i:2379/$path; done
  done
}

key_is_refused() { # CERTIFICATE
  # The server has closed the connection. Other codes mean that curl has not connected, or rejects a file.
  local closed='^curl: \((16|35|52|55|56)\)' key
  try_certificate "$1" "$closed"
  for i in 1 2 3; do shows "$closed" request "$1" $i:2380/members; done
  shows disconnected tail -n 1 "$1/connection"
  key=$(openssl pkey -in "$1/client.key" -pubout)
  for file in cluster/*/{client,member}.crt; do
    [ "$(openssl x509 -in "$file" -noout -pubkey)" != "$key" ] || fail "$file certifies the key of $1"
  done
}

read_as() { # CERTIFICATE
  ETCDCTL_CERT=$1/client.crt ETCDCTL_KEY=$1/client.key kontikictl get greeting
}
