/** What the guides say in words, as commands between their blocks: waits, variants, and checks of the result. */
import { FUNCTIONS, insertBlocks } from './alert-checks.js';
import { Runbook } from './alert-rig.js';
import { insertBefore } from './leaked-credential-checks.js';

const BECOMES_VOTER = `${FUNCTIONS}\neventually is_voter m3`;
/** The running service performs the update. */
const UPDATE_BACKUP = `recipient=$(grep -o 'age1[a-z0-9]*' cluster/deploy.yml)
ssh 10.0.0.9 "set -a && . /etc/default/kontiki-backup && kontikictl backup run --to /var/lib/kontiki-backup --recipient $recipient --once"`;
const REINSTALL = `ssh 10.0.0.$i 'systemctl stop kontikid && dpkg --force-bad-path --purge kontiki && rm "$MACHINE/units"'
ssh 10.0.0.$i rm -r /var/lib/kontiki /var/lib/kontiki-deploy /etc/default/kontikid`;
const REVISION = `kontikictl get greeting --write-out json | grep -oP '"revision":\\K\\d+'`;
/** The same point, after the loss of all members. No revision of the first restored cluster may be used again. */
const RESTORE_AGAIN = `used=$(${REVISION})
for i in 1 2 3; do ${REINSTALL}; done
mv cluster/backup.key . && kontikictl cluster restore --at 4 --identity-file backup.key --package kontiki_*.deb
test "$(${REVISION})" -gt $((used + 100000000))`;
const NEW_PACKAGE = `dpkg-deb --raw-extract kontiki_1_all.deb package && mv kontiki_1_all.deb earlier.deb
sed -i 's/^Version: 1/Version: 2/' package/DEBIAN/control && echo 2 > package/var/lib/kontiki-package/version
(cd package && md5sum var/lib/*/version > DEBIAN/md5sums) && dpkg-deb --build package kontiki_2_all.deb`;
const TIMER_REMOVAL = new Runbook('docs/reference/earlier-releases.md#remove-the-timer');
const allRun = (version: number): string =>
  `for i in 1 2 3 9; do ssh 10.0.0.$i cat /var/lib/kontiki-package/version | grep -x ${version}; done
kontikictl get greeting | grep hello`;

/** For each guide, the commands that run before a piece of its text. */
const BEFORE: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'damaged-member.md': {
    'A running member reports corruption': `${FUNCTIONS}\neventually reports_corruption 3`,
    '## The database is damaged': BECOMES_VOTER,
  },
  'back-up-and-restore.md': {
    '`backup list` prints': UPDATE_BACKUP,
    'Skip the next steps': `ssh 10.0.0.4 systemctl stop kontikid
ssh 10.0.0.9 systemctl show --property ActiveState kontiki-backup | grep -x ActiveState=active
kontikictl cluster deploy | grep "Nothing to do"`,
    '<!-- continues undo-a-change.md': UPDATE_BACKUP,
    'Name a revision, a time': UPDATE_BACKUP,
    'If an address is new': `${UPDATE_BACKUP}
{ kontikictl kv undo 5 2>&1 || true; } | grep -F 'backup restore --into-cluster --prefix PREFIX --at REVISION'
kontikictl history --prefix app/ 2>&1 | grep -F 'backup log --prefix PREFIX'
kontikictl backup log --prefix app/ | grep 'DELETE  app/size'
kontikictl backup restore --into-cluster --prefix app/ --at 6 | grep 'create  app/order'
${RESTORE_AGAIN}`,
    '### Why revisions jump': 'test -z "$(grep -rl AGE-SECRET-KEY ../machines)"',
  },
  'undo-a-change.md': {
    'The commands reach the backup': `kontikictl diff 4 5 | grep -Fx -- '- app/size'
kontikictl kv restore --prefix app/ --rev 3 --delete-newer | grep 'delete .*app/size'
{ ETCDCTL_COMMAND_TIMEOUT=60s kontikictl doctor || true; } | grep -E '^The backup 10.0.0.9:\\S+ reaches from revision 1 .* to revision [67] '
{ env -u ETCDCTL_ENDPOINTS kontikictl backup restore --into-cluster --prefix app/ --at 4 2>&1 || true; } | grep 'name the backup with --from'
mv cluster/backup.key .
{ kontikictl kv undo 5 2>&1 || true; } | grep 'name it with --identity-file'
kontikictl history app/size 2>&1 | grep 'They are not listed, because .*--identity-file'
kontikictl kv undo 5 --identity-file backup.key
kontikictl backup list | grep 'revisions 1 to'
mv backup.key cluster`,
  },
  'expired-certificates.md': {
    // A copy from before the renewal.
    '## Certificates made by cluster init': 'cp -a cluster saved',
    'If there is no copy': `rm -r cluster && mv saved cluster
kontikictl cert renew ca
kontikictl cert renew
kontikictl cluster deploy --overwrite
kontikictl cert check`,
  },
  'short-lived-certificates.md': {
    '## If the service fails': `kontikictl cert renew m1 --valid-for 1h; kontikictl cluster deploy
ssh 10.0.0.2 'echo an interrupted copy > /var/lib/kontiki/m2/member.crt'`,
    'The service also delivers': `kontikictl cert renew m1 --valid-for 90d && systemctl start kontiki-renew
kontikictl cert check
${new Runbook('docs/guides/tls.md').block('replace-ca start')}
systemctl start kontiki-renew
${new Runbook('docs/guides/tls.md').block('replace-ca finish')}
ssh 10.0.0.4 cat /etc/kontiki/shop/client.crt | cmp - cluster/shop/client.crt
${TIMER_REMOVAL.block('--long-lived')}
${TIMER_REMOVAL.block('authorized_keys').replace('localhost', '10.0.0.4 10.0.0.9')}
for i in 1 2 3; do ssh 10.0.0.$i cat /var/lib/kontiki/m$i/member.crt | openssl x509 -noout -checkend 63072000; done
for i in 1 2 3 4 9; do test "$(ssh 10.0.0.$i 'cat ~/.ssh/authorized_keys' | grep -cF "$public_key")" = 0; done`,
  },
  'upgrade.md': {
    '[Install](../install.md) the new': NEW_PACKAGE,
    '## Roll back': `${allRun(2)}\nkontikictl snapshot status cluster/before-upgrade.db --identity-file cluster/backup.key`,
    '## Without a cluster folder': `rm kontiki_2_all.deb && mv earlier.deb kontiki_1_all.deb
${new Runbook('docs/guides/upgrade.md').code('--allow-downgrade')}
${allRun(1)}`,
  },
};

/** @returns an edit for this guide and the sections that it continues */
export function withGuideChecks(guide: string): (markdown: string, name: string) => string {
  return (markdown, name) => {
    if (name === guide) return insertBlocks(markdown, BEFORE[guide] ?? {});
    // The test of lose-a-member.md waits for the whole minute.
    if (guide === 'lose-the-quorum.md' && name === 'set-up-a-cluster.md') {
      const setting = `echo 'promote-learners-after: 2s' >> cluster/settings.yml\n`;
      return insertBefore(markdown, 'kontikictl cluster deploy --package', setting);
    }
    return markdown;
  };
}
