import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Environment, parseCommandLine } from '../config/parse.js';
import { checkPackagedEtcd } from './packaged-etcd.js';

const REFUSAL = 'refusing to start an empty cluster';
let root: string;

function write(path: string, text = ''): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

function check(settings: Environment = {}): string | undefined {
  const state = join(root, 'var/lib/kontiki');
  const env = { STATE_DIRECTORY: state, ETCD_DATA_DIR: state, ...settings };
  const parsed = parseCommandLine([], env, () => '');
  if (parsed.kind !== 'run') throw new Error(JSON.stringify(parsed));
  return checkPackagedEtcd(parsed.options, env);
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'kontiki-packaged-'));
  write('var/lib/etcd/default/member/snap/db');
});

afterEach(() => rmSync(root, { recursive: true }));

it('refuses an empty member, also after a failed start, until the printed setting is added', () => {
  expect(check()).toContain(REFUSAL);
  write('var/lib/kontiki/member/wal/LOCK.1');
  write('var/lib/kontiki/member.crt');
  const [, name, value] = /add (\w+)=(.+) to \/etc/.exec(check()!)!;
  expect(check({ [name!]: value })).toBeUndefined();
});

it("refuses another port only if it is etcd's", () => {
  const url = 'http://127.0.0.1:4001';
  const settings = { ETCD_LISTEN_CLIENT_URLS: url, ETCD_ADVERTISE_CLIENT_URLS: url };
  write('etc/default/etcd');
  expect(check(settings)).toBeUndefined();
  write('etc/default/etcd', `ETCD_LISTEN_CLIENT_URLS="${url}"`);
  expect(check(settings)).toContain(REFUSAL);
});

it.each(['member', 'member.removed-1'])('accepts a member with data in %s', (name) => {
  write(`var/lib/kontiki/${name}/snap/db`);
  expect(check()).toBeUndefined();
});

it.each([{ ETCD_INITIAL_CLUSTER_STATE: 'existing' }, { ETCD_DATA_DIR: 'chosen' }, { STATE_DIRECTORY: undefined }])(
  'accepts %o',
  (settings) => expect(check(settings)).toBeUndefined(),
);

it.each(['var/lib/etcd', 'var/lib/etcd/default'])('accepts a machine without %s', (path) => {
  rmSync(join(root, path), { recursive: true });
  expect(check()).toBeUndefined();
});
