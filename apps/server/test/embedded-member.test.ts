import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client, freePorts, type Reply } from '@kontiki-tools/harness';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type Member, type MemberOptions, startMember } from '../src/index.js';
import { SwappableBackend } from '../src/storage/swappable-backend.js';

let folder: string;
const members: Member[] = [];

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kontiki-embedded-'));
});
afterEach(async () => {
  await Promise.all(members.splice(0).map((member) => member.stop()));
  rmSync(folder, { recursive: true, force: true });
});

async function start(name: string, options: Partial<MemberOptions> = {}): Promise<Member> {
  const member = await startMember({ name, dataDir: join(folder, name), unsafeNoFsync: true, ...options });
  members.push(member);
  return member;
}

const bytes = (text: string): Buffer => Buffer.from(text);

/** One call to a member. */
async function call<T>(member: Member, request: (client: Client) => Promise<Reply<T>>): Promise<T> {
  const client = new Client(member.endpoints[0]!);
  try {
    const reply = await request(client);
    if (!reply.ok) throw new Error(JSON.stringify(reply));
    return reply.response;
  } finally {
    client.close();
  }
}

async function put(member: Member, key: string, value: string): Promise<void> {
  await call(member, ({ kv }) => kv.put({ key: bytes(key), value: bytes(value) }));
}

async function get(member: Member, key: string): Promise<string | undefined> {
  const { kvs } = await call(member, ({ kv }) => kv.range({ key: bytes(key) }));
  return kvs[0] && Buffer.from(kvs[0].value).toString();
}

describe('startMember', () => {
  it('runs a member on free ports, which keeps its data when it starts again', async () => {
    const signals = (): number[] => ['SIGTERM', 'SIGINT', 'SIGUSR1', 'exit'].map((name) => process.listenerCount(name));
    const before = signals();
    const first = await start('m');
    expect(first.endpoints).toEqual([expect.stringMatching(/^127\.0\.0\.1:[1-9]\d+$/)]);
    // Clients that connect before the member is ready wait.
    await put(first, 'a', '1');
    await first.ready;
    expect(signals()).toEqual(before);
    await first.stop();
    await first.stopped;
    const second = await start('m');
    expect(await get(second, 'a')).toBe('1');
    const list = await call(second, ({ cluster }) => cluster.memberList({}));
    expect(list.members.map(({ clientURLs }) => clientURLs)).toEqual([second.clientUrls]);
  });

  it('runs a cluster in one process', async () => {
    const ports = await freePorts(3);
    const urls = ports.map((port) => `http://127.0.0.1:${port}`);
    const initialCluster = { a: urls[0]!, b: urls[1]!, c: urls[2]! };
    const [a, b, c] = await Promise.all(
      ['a', 'b', 'c'].map((name, i) =>
        start(name, { initialCluster, listenPeerUrls: urls[i]!, strictReconfigCheck: false }),
      ),
    );
    await Promise.all([a!.ready, b!.ready, c!.ready]);
    await put(a!, 'key', 'value');
    expect(await get(b!, 'key')).toBe('value');

    // A member that the cluster removes ends, and not the process.
    const { members: list } = await call(a!, ({ cluster }) => cluster.memberList({}));
    const { ID } = list.find(({ name }) => name === 'c')!;
    const removed = expect(c!.stopped).rejects.toThrow('removed from the cluster');
    await call(a!, ({ cluster }) => cluster.memberRemove({ ID }));
    await removed;
    expect(await get(b!, 'key')).toBe('value');
  });

  it('rejects invalid options, an address in use and a directory in use, each with its reason', async () => {
    await expect(startMember({ dataDir: folder, heartbeatInterval: 5000 })).rejects.toThrow(
      /electionTimeout\[1000ms\]/,
    );
    const first = await start('m');
    await first.ready;
    await expect(start('n', { listenClientUrls: first.clientUrls })).rejects.toThrow('address already in use');
    // The directory is opened after the member listens.
    const second = await start('m');
    await expect(second.ready).rejects.toThrow(/in use|lock/i);
    await second.stop();
    await put(first, 'still', 'serves');
  });

  it('releases its directory even if the database fails to close', async () => {
    const first = await startMember({ name: 'm', dataDir: join(folder, 'm'), unsafeNoFsync: true });
    await put(first, 'a', '1');
    const close = vi.spyOn(SwappableBackend.prototype, 'close').mockImplementation(async function (
      this: SwappableBackend,
    ) {
      close.mockRestore();
      await this.close();
      throw new Error('no space left on device');
    });
    await expect(first.stop()).rejects.toThrow('no space left');
    const second = await start('m');
    await second.ready;
    expect(await get(second, 'a')).toBe('1');
  });

  it('gives the log to the program', async () => {
    const lines: string[] = [];
    const log = (message: string, fields?: object): void => void lines.push(`${message} ${JSON.stringify(fields)}`);
    const member = await start('m', { logger: { debug: log, info: log, warn: log, error: log } });
    await member.ready;
    expect(lines).toContainEqual(expect.stringMatching(/^ready to serve client requests .*"caller":"server"/));
  });
});
