# Functions that check the alerts and the data of the cluster of docs/guides/set-up-a-cluster.md.

eventually() { # COMMAND...
  local end=$((SECONDS + 120))
  until "$@"; do
    [ $SECONDS -lt $end ] || { echo "never true: $*"; exit 1; }
    sleep 0.5
  done
}

has_series() { curl -s http://127.0.0.1:9090/api/v1/query --data-urlencode "query=$1" | grep -q '"value"'; }

fires() { eventually has_series "ALERTS{alertname='$1'}"; }

# An alert also disappears while its member is not scraped. So all must have been up for several evaluations.
ends() { eventually has_series "sum(min_over_time(up{job='kontiki'}[4s])) == 3 unless on () ALERTS{alertname=~'$1'}"; }

has_value() { # MEMBER KEY VALUE
  local host=10.0.0.$1
  [ "$(ETCDCTL_ENDPOINTS=https://$host:2379 kontikictl get "$2" --print-value-only)" = "$3" ]
}

all_have() { # KEY VALUE
  for i in 1 2 3; do eventually has_value $i "$@"; done
}

is_voter() { kontikictl member list | grep -q "started, $1, .*false$"; }

reports_corruption() { # MEMBER
  local host=10.0.0.$1
  curl -s --cacert "$ETCDCTL_CACERT" --cert "$ETCDCTL_CERT" --key "$ETCDCTL_KEY" \
    "https://$host:2379/readyz/data_corruption" | grep -q failed
}
