# The blocks of docs/guides/set-up-a-cluster.md in 0.4.0, with bounded waits. Clusters built with them must keep working.

apt-get update; apt-get install --yes ./kontiki_*.deb age
install -d -m 700 /var/lib/kontiki-renew /var/lib/kontiki-renew/.ssh
cp kontiki_*.deb /var/lib/kontiki-renew/kontiki.deb
cd /var/lib/kontiki-renew && ssh-keygen -q -t ed25519 -N '' -f .ssh/id_ed25519
kontikictl cluster init m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3
printf 'auto-compaction-retention: "1h"\naudit-log: MEMBER.audit.log\naudit-log-max-bytes: 1GiB\n' >> cluster/settings.yml
kontikictl cluster configure

cat > ~/kontiki.sh << 'EOF'
cd /var/lib/kontiki-renew && . cluster/admin/env
address() { sed -n 's|^advertise-client-urls: .*//\(.*\):.*|\1|p' "cluster/$1/config.yml" | tr -d '[]'; }
on() { ssh "$(address "$1")" "mkdir -p /var/lib/kontiki && cd /var/lib/kontiki || exit; ${*:2}"; }
prepare() {
  on "$1" 'cd && cat > kontiki.deb && apt-get install --yes ./kontiki.deb && rm kontiki.deb' < kontiki.deb &&
    on "$1" "echo ETCD_CONFIG_FILE=$1/config.yml >> /etc/default/kontikid" &&
    on "$1" 'mkdir -p ~/.ssh && cat >> ~/.ssh/authorized_keys' < .ssh/id_ed25519.pub && cp ~/.ssh/known_hosts .ssh
}
copy() { local m; for m; do tar -c -C cluster --owner kontiki --group kontiki "$m" | on "$m" tar -xm || return; done; }
start() { copy "$1" && on "$1" 'chown -R kontiki: . && systemctl enable --now --no-block kontikid'; }
stop() { on "$1" systemctl stop kontikid; }
restart() { local m; for m; do copy "$m" && on "$m" systemctl restart kontikid || return; done; }
retry() {
  local deadline=$((SECONDS + 300))
  until "$@"; do
    [ $SECONDS -lt $deadline ] || { echo "Gave up on: $*. Fix the cause, and repeat this step." >&2; return 1; }
    sleep 1
  done
}
EOF
. ~/kontiki.sh

for m in m1 m2 m3; do prepare $m && start $m; done
retry kontikictl endpoint health
kontikictl cluster enable-auth
kontikictl cluster sync && copy m1 m2 m3
kontikictl put greeting hello

age-keygen -o ~/backup.key
kontikictl cert issue backup --role root
install -d /etc/kontiki && cp -r cluster/backup /etc/kontiki && chown -R kontiki: /etc/kontiki/backup
cat >> /etc/default/kontiki-backup << EOF
ETCDCTL_ENDPOINTS=$ETCDCTL_ENDPOINTS
ETCDCTL_CACERT=/etc/kontiki/backup/ca.crt
ETCDCTL_CERT=/etc/kontiki/backup/client.crt
ETCDCTL_KEY=/etc/kontiki/backup/client.key
BACKUP_FLAGS=--to /var/lib/kontiki-backup --keep 7d --recipient $(age-keygen -y ~/backup.key) --listen-metrics 127.0.0.1:2382
EOF
chmod 600 /etc/default/kontiki-backup && systemctl enable --now kontiki-backup
retry kontikictl backup verify --from /var/lib/kontiki-backup

cat > copy-certificates << 'EOF'
#!/bin/sh
case $CERT_KIND/$CERT_NAME in
  member/*) scp "$@" "root@[$CERT_HOST]:/var/lib/kontiki/$CERT_NAME" ;;
  client/backup) scp "$@" root@localhost:/etc/kontiki/backup && ssh root@localhost systemctl try-restart kontiki-backup ;;
  *) echo "add a line for $CERT_NAME to $0" >&2; exit 1 ;;
esac
EOF
cat .ssh/id_ed25519.pub >> ~/.ssh/authorized_keys && echo 'NoHostAuthenticationForLocalhost yes' > .ssh/config
chmod 700 copy-certificates .ssh/config && chown -R kontiki-renew: /var/lib/kontiki-renew
systemctl start kontiki-renew
systemctl enable --now kontiki-renew.timer

kontikictl doctor
