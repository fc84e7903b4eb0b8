import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Client, freePorts, repositoryRoot, type ServerKind, ServerProcess } from '@kontiki-tools/harness';
import { History } from './history.js';

/** Shell commands that copy the content of `$1` into `$2`. */
export const TOOLS = {
  cp: 'cp -r "$1/." "$2"',
  tar: 'tar -C "$1" -cf "$2.tar" .; code=$?; tar -C "$2" -xf "$2.tar" && rm "$2.tar" && exit $code',
  rsync: 'rsync -a "$1/" "$2"',
} as const;

/** Some versions of `cp` fail if they skip a file. */
const ADD_MISSING = 'cp -an "$1/." "$2" || test -e "$2/member/snap/db"';

export interface Plan {
  /** The program that is copied, the one that runs on the directory next, and the one that is started on the copy. */
  readonly route: readonly [ServerKind, ServerKind, ServerKind];
  readonly tool: keyof typeof TOOLS;
  /** `beside`: only the files that are missing, which must take no write back. */
  readonly placement: 'over' | 'in place' | 'beside';
  /** How the program before the return ends. */
  readonly end: 'stop' | 'kill';
  /** Writes before the copy begins. */
  readonly writes: number;
  /** No writes while the copy is made. Default false. */
  readonly isIdle?: boolean;
}

export interface Outcome {
  readonly kind: 'started' | 'refused' | 'wrong';
  /** What the tool has printed if it failed to make the copy. */
  readonly copyError: string | undefined;
  readonly detail: string;
}

const run = promisify(execFile);
const LATER_WRITES = 60;

/** Copies a member under load, lets it go on, puts the copy back and checks what starts. After etcd, Kontiki is started too. */
export async function runRound({
  route: [copied, next, started],
  tool,
  placement,
  end,
  writes,
  isIdle = false,
}: Plan): Promise<Outcome> {
  const directory = mkdtempSync(join(tmpdir(), 'kontiki-copies-'));
  const [data, copy] = [join(directory, 'data'), join(directory, 'copy')];
  const [clientPort, peerPort] = (await freePorts(2)) as [number, number];
  const advertisedPeerUrl = `http://127.0.0.1:${peerPort}`;
  const initialCluster = (): string => `m=${advertisedPeerUrl}`;
  const member = { name: 'm', clientPort, peerPort, advertisedPeerUrl, directory, initialCluster };
  const serve = async <T>(kind: ServerKind, how: Plan['end'], work: (client: Client) => Promise<T>): Promise<T> => {
    const flags = ['--snapshot-count=10000', '--heartbeat-interval=20', '--election-timeout=200'];
    const server = ServerProcess.ofMember({ kind, flags, member: { ...member, initialClusterState: () => 'new' } });
    const client = new Client(server.endpoint);
    try {
      server.launch();
      // etcd never gets ready if its database is far ahead of its log.
      await server.ready(kind === 'etcd' ? 30_000 : 60_000);
      return await work(client);
    } finally {
      client.close();
      await server[how]();
    }
  };
  const transfer = (from: string, to: string): Promise<unknown> => {
    mkdirSync(to, { recursive: true, mode: 0o700 });
    return run('sh', ['-c', TOOLS[tool], 'sh', from, to]);
  };
  const history = new History();
  let [minRevision, copyError]: [number, string | undefined] = [0, undefined];
  try {
    await serve(copied, 'stop', async (client) => {
      await history.write(client, writes);
      minRevision = history.revision;
      // etcd writes its database within a tenth of a second.
      if (isIdle) await setTimeout(500);
      let isCopied = isIdle;
      const copying = transfer(data, copy)
        .catch((error: { stderr: string }) => {
          copyError = error.stderr.split('\n').find((line) => !line.includes('socket ignored'));
        })
        .finally(() => {
          isCopied = true;
        });
      await Promise.all([copying, history.load(client, () => isCopied)]);
      await history.write(client, LATER_WRITES);
    });
    if (copied === 'kontiki' && next === 'etcd') {
      await run(join(repositoryRoot, 'bin/kontikictl'), ['export', data, `${data}.etcd`]);
      rmSync(data, { recursive: true });
      renameSync(`${data}.etcd`, data);
    }
    await serve(next, end, (client) => history.write(client, LATER_WRITES));
    if (placement === 'in place') rmSync(data, { recursive: true });
    if (placement === 'beside') minRevision = history.revision;
    await (placement === 'beside' ? run('sh', ['-c', ADD_MISSING, 'sh', copy, data]) : transfer(copy, data));
    for (const kind of started === 'etcd' && next === 'kontiki' ? (['etcd', 'kontiki'] as const) : [started]) {
      let hasStarted = false;
      const problem = await serve(kind, 'stop', (client) => {
        hasStarted = true;
        return history.rewind(client, minRevision);
      }).catch(
        (error: Error) =>
          error.message
            .trim()
            .split('\n')
            .findLast((line) => /fatal|panic|error/.test(line)) ?? error.message,
      );
      if (problem !== undefined)
        return { kind: hasStarted ? 'wrong' : 'refused', copyError, detail: `${kind}: ${problem}` };
      minRevision = history.revision;
    }
    return { kind: 'started', copyError, detail: '' };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}
