import { type Cluster, until } from '@kontiki-tools/harness';
import type { Nemesis } from './context.js';
import { lag, shortLogs, snapshotsTaken } from './lagging.js';
import { enableAuth, PermissionChanges } from './permission-changes.js';

/** The time limit for a member to present a certificate that was written to its file. */
const PATIENCE_MS = 60_000;

/** Certificates, users and roles change while leaders are killed and return far behind; nothing may be lost. */
export const credentials: Nemesis = {
  name: 'credentials',
  description:
    'replace and revoke all certificates, give and take rights, kill the leader and let it catch up by snapshot; for --minutes',
  size: ({ members }) => members,
  // Many simultaneous handshakes take time, which should not cause elections.
  flags: () => [...shortLogs(), '--bcrypt-cost=4', '--heartbeat-interval=200', '--election-timeout=2000'],
  prepare: enableAuth,
  async run({ cluster, load, random, say, check }, { minutes }) {
    const rights = await PermissionChanges.of(cluster, random);
    const end = performance.now() + minutes * 60_000;
    let rounds = 0;
    let snapshots = 0;
    do {
      rounds += 1;
      load.start();
      let running = true;
      const changing = rights.run(() => running);
      // Evaluated at the quiet point.
      changing.catch(() => {});

      await renewCertificates(cluster);
      const leader = await cluster.waitForLeader();
      await leader.kill();
      await lag(cluster, leader);
      cluster.restart(leader);
      await leader.process.ready();

      running = false;
      await changing;
      const { revision } = await check();
      const taken = await snapshotsTaken(leader);
      if (taken === 0) throw new Error(`${leader.name} was behind the log, but took no snapshot`);
      snapshots += taken ?? 0;
      await rights.compare();
      say(`round ${rounds}: revision ${revision}, ${leader.name} killed and back, ${rights.changes} changes of rights`);
    } while (performance.now() < end);
    return [
      `${rounds} times all certificates were replaced and those before revoked, and the leader killed; ${snapshots} snapshots ` +
        'received by those who came back',
      `${rights.changes} changes of rights; ${rights.confirmed} answers went by the last one; after each round every member had the ` +
        'same users and the same database',
    ];
  },
};

/** Replaces all certificates in their files; once the new ones are in use, the previous ones are revoked. */
async function renewCertificates(cluster: Cluster): Promise<void> {
  const certificates = cluster.certificates!;
  const write = (): void => {
    for (const { process } of cluster.members) process.writeCertificates();
  };
  const revokePrevious = await certificates.renew();
  write();
  for (const member of cluster.awake) {
    const isRenewed = async (): Promise<boolean> => (await member.metrics()).serial === certificates.serverSerial;
    await until(isRenewed, `the new certificate of ${member.name}`, { timeoutMs: PATIENCE_MS });
  }
  await revokePrevious();
  write();
}
