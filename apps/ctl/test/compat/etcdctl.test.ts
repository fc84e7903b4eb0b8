import { createClient } from '@kontiki/client';
import { rpc } from '@kontiki/proto';
import { findEtcd, findEtcdctl, findKontiki, releaseOf, type ServerKind, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type CommandLine, readCommandLines } from './command-lines.js';
import { comparable } from './comparable.js';
import { type Outcome, runEtcdctl, runKontikictl } from './outcome.js';

const sections = readCommandLines(new URL('etcdctl.txt', import.meta.url));
const etcd = findEtcd();
const etcdctl = etcd !== undefined && releaseOf(etcd) === '3.7' ? findEtcdctl(etcd) : undefined;

/** Both name the same addresses, so their ids are the same too. Nothing connects to these. */
const TWIN_FLAGS = [
  '--initial-advertise-peer-urls=http://127.0.0.1:2380',
  '--initial-cluster=default=http://127.0.0.1:2380',
  '--advertise-client-urls=http://127.0.0.1:2379',
];
/** Leases that the table knows by their ids. */
const LEASES = [0x1234n, 0x5678n];

/**
 * What is compared with Kontiki, too: with KONTIKI_THOROUGH=1 writes, and everything that uses streams. That its other responses are etcd's is tested with the
 * server; the whole table takes as long again.
 */
const WITH_KONTIKI: ReadonlySet<string> = new Set(
  process.env['KONTIKI_THOROUGH'] === '1'
    ? ['put', 'txn', 'compaction', 'watch', 'lease', 'locks, elections and the rest']
    : ['put', 'lease'],
);

const kinds: readonly ServerKind[] = findKontiki() === undefined ? ['etcd'] : ['etcd', 'kontiki'];

/**
 * Two servers go through the same commands, one by etcdctl and one by kontikictl: so they are always in the same state, and a command
 * that does something else shows in those that follow.
 */
describe.skipIf(etcdctl === undefined).each(kinds)('kontikictl does what etcdctl 3.7 does, with %s', (kind) => {
  let theirs: ServerProcess;
  let ours: ServerProcess;

  beforeAll(async () => {
    const start = (): Promise<ServerProcess> => ServerProcess.start({ kind, flags: TWIN_FLAGS });
    [theirs, ours] = await Promise.all([start(), start()]);
    for (const { clientUrl } of [theirs, ours]) {
      await using client = createClient({ endpoints: clientUrl });
      for (const ID of LEASES) {
        const request = rpc.LeaseGrantRequest.encode({ ID, TTL: 10_000 }).finish();
        await client.call({ path: rpc.LeaseDefinition.methods.leaseGrant.path, isRepeatable: false }, request);
      }
    }
  });
  afterAll(() => Promise.all([theirs?.dispose(), ours?.dispose()]));

  const compared = sections.filter(({ title }) => kind === 'etcd' || WITH_KONTIKI.has(title));
  describe.each(compared.map(({ title, lines }) => [title, lines] as const))('%s', (_title, lines) => {
    it.each(lines.map((line) => [line.text, line] as const))('%s', async (_text, line) => {
      const ourServer = line.isShared ? theirs : ours;
      const [expected, actual] = await Promise.all([
        runEtcdctl(etcdctl!, aimedAt(theirs, line)).then((outcome) => withoutAddress(theirs, outcome)),
        runKontikictl(aimedAt(ourServer, line)).then((outcome) => withoutAddress(ourServer, outcome)),
      ]);
      if (line.deviation === undefined) expect(comparable(actual)).toEqual(comparable(expected));
      else expect(actual.code).toBe(expected.code);
    });
  });
});

/** A busy machine must not decide what a command prints: for lines that set no limits of their own. */
const PATIENCE = { '--dial-timeout': 'ETCDCTL_DIAL_TIMEOUT', '--command-timeout': 'ETCDCTL_COMMAND_TIMEOUT' };

function aimedAt({ endpoint }: ServerProcess, line: CommandLine): CommandLine {
  const words = line.words.map((word) => word.replaceAll('SERVER', endpoint));
  const isAimed = words.some((word) => word.startsWith('--endpoints'));
  const unlimited = Object.entries(PATIENCE).filter(([flag]) => !words.some((word) => word.startsWith(flag)));
  const patience = Object.fromEntries(unlimited.map(([, variable]) => [variable, '1m']));
  return { ...line, words, env: { ...(isAimed ? {} : { ETCDCTL_ENDPOINTS: endpoint }), ...patience, ...line.env } };
}

function withoutAddress({ endpoint }: ServerProcess, { code, stdout, stderr }: Outcome): Outcome {
  return { code, stdout: stdout.replaceAll(endpoint, 'SERVER'), stderr: stderr.replaceAll(endpoint, 'SERVER') };
}
