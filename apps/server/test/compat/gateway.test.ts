import { type IncomingMessage, request } from 'node:http';
import { findEtcd, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { InProcess } from '../in-process.js';
import { Talk } from '../talk.js';

/** The same requests to the gateway of a real etcd and to ours: the same statuses and bodies. */
const missing = findEtcd() === undefined;
if (missing) console.warn('skipped: no etcd here (tools/setup/install-etcd.sh brings one)');

interface Asked {
  readonly path: string;
  readonly body: string | Uint8Array;
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

interface Answer {
  readonly status: number;
  readonly body: unknown;
}

const b64 = (text: string): string => Buffer.from(text).toString('base64');
const post = (path: string, body: unknown, headers: Readonly<Record<string, string>> = {}): Asked => ({
  path: `/v3/${path}`,
  body: typeof body === 'string' || body instanceof Uint8Array ? body : JSON.stringify(body),
  headers,
});

/** What names the one server or the other, or counts what it does by itself. */
const OWN = new Set(['cluster_id', 'member_id', 'raft_term']);

function normal(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(normal);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.fromEntries(
    Object.entries(value).map(([name, inner]) => [name, OWN.has(name) ? 'its own' : normal(inner)]),
  );
  // What is left of a lease counts down in each server from its own grant.
  const passed = Number(fields['grantedTTL']) - Number(fields['TTL']);
  return typeof fields['TTL'] === 'string' && passed > 0 && passed < 30 ? { ...fields, TTL: 'a little less' } : fields;
}

async function ask(url: string, { path, body, method = 'POST', headers = {} }: Asked): Promise<Answer> {
  const response = await fetch(`${url}${path}`, {
    method,
    headers,
    ...(method === 'POST' && { body }),
    signal: AbortSignal.timeout(60_000),
  });
  const text = await response.text();
  const lines = text.split('\n').filter(Boolean);
  const parse = (line: string): unknown => {
    try {
      return normal(JSON.parse(line));
    } catch {
      return line;
    }
  };
  return { status: response.status, body: lines.length === 1 ? parse(lines[0]!) : lines.map(parse) };
}

const put = (key: string, value: string, more: object = {}): Asked =>
  post('kv/put', { key: b64(key), value: b64(value), ...more });
const range = (key: string, more: object = {}): Asked => post('kv/range', { key: b64(key), ...more });

const GOOD: readonly Asked[] = [
  put('a', '1'),
  put('a', '2', { prev_kv: true }),
  put('b', '3', { prevKv: true }),
  put('c', '', { lease: 0, ignore_value: false }),
  put('d', '\u0000ÿ'),
  range('a'),
  range('missing'),
  range('a', { range_end: b64('z'), sort_order: 'DESCEND', sort_target: 'MOD', limit: '2' }),
  range('a', { rangeEnd: b64('z'), sortOrder: 2, sortTarget: 3, limit: 2 }),
  range('a', { range_end: b64('z'), keys_only: true }),
  range('a', { range_end: b64('z'), count_only: true }),
  range('a', { revision: 2 }),
  range('a', { revision: '2', nobody_knows: { this: [1, 'field'] } }),
  post('kv/txn', {
    compare: [{ target: 'CREATE', key: b64('a'), createRevision: '2' }],
    success: [{ requestPut: { key: b64('a'), value: b64('4') } }, { request_range: { key: b64('a') } }],
    failure: [{ request_delete_range: { key: b64('a') } }],
  }),
  post('kv/txn', { compare: [{ target: 'VERSION', key: b64('new'), version: 0, result: 'EQUAL' }] }),
  post('kv/txn', { compare: [{ target: 'VALUE', key: b64('a'), value: '', result: 'GREATER' }] }),
  post('kv/deleterange', { key: b64('b'), prev_kv: true }),
  post('kv/deleterange', { key: b64('b') }),
  post('lease/grant', { TTL: 100, ID: 77 }),
  post('lease/grant', '{"TTL":"100","ID":7587862094635304452}'),
  put('leased', '1', { lease: '7587862094635304452' }),
  range('leased'),
  post('lease/timetolive', { ID: 77, keys: true }),
  post('kv/lease/timetolive', { ID: '7587862094635304452', keys: true }),
  post('lease/leases', {}),
  post('lease/keepalive', { ID: 77 }),
  post('lease/keepalive', '{"ID":77}\n{"ID":"78"} {"ID":77}'),
  post('lease/revoke', { ID: 77 }),
  post('kv/compaction', { revision: 3 }),
  post('auth/status', {}),
  post('maintenance/alarm', {}),
  post('maintenance/defragment', {}),
  { ...put('alias', '1'), path: '/v3beta/kv/put' },
];

const ODD: readonly Asked[] = [
  post('kv/range', ''),
  post('kv/range', '{}'),
  post('kv/range', ' {"key":"YQ"} '),
  post('kv/range', '{"key":"YQ=="}{"key":"Yg=="}'),
  post('kv/range', '{"key":"YQ=="} and more'),
  post('kv/range', '{"key":null}'),
  post('kv/range', '{"key":"YQ==","limit":1e1}'),
  post('kv/range', '{"key":"YQ==","limit":null,"__proto__":{"key":1}}'),
  post('kv/range', '{"key":"\\u0059Q=="}'),
  post('kv/range', '{"key":"_-8="}'),
  post('lease/keepalive', ''),
  post('kv/range', { key: b64('a') }, { 'Content-Type': 'text/plain' }),
  post('kv/range', { key: b64('a') }, { 'Grpc-Timeout': '5S' }),
  post('kv/range', { key: b64('a') }, { 'Grpc-Timeout': '0m' }),
  post('kv/range', { key: b64('a') }, { 'Grpc-Timeout': '123456789m' }),
  post('kv/range', { key: b64('a') }, { 'Grpc-Metadata-X-Bin': 'YQ' }),
  post('kv/range', { key: b64('a') }, { Cookie: 'c'.repeat(100_000) }),
  post('kv/range', '{"key":"YQ==","sort_order":"SIDEWAYS"}'),
];

const ranges = (field: string, values: string): Asked[] =>
  values.split(' ').map((value) => post('kv/range', `{"key":"YQ==","${field}":${value}}`));
const bytes = (...parts: (string | number)[]): Uint8Array =>
  Buffer.concat(parts.map((part) => (typeof part === 'number' ? Buffer.of(part) : Buffer.from(part))));

/** What readers of JSON differ about. */
const SPELLED: readonly Asked[] = [
  ...ranges(
    'limit',
    '1 1.0 1.50e1 10e-1 0.1e1 -1 -0 1e18 9007199254740993 9223372036854775807 "1" "1.0" "1e1" null 0e-5',
  ),
  ...ranges('limit', '1.5 1e-400 1e400 1e19 9223372036854775808 "many" "" " 1" "1x" "0x1" "+1" true [] [1] {}'),
  ...ranges('revision', '1.0000000000000000000001 0.0000000000000000000000001e25'),
  ...ranges('sort_order', '2 2.0 2e0 99 "DESCEND" "descend" "2" "" null true 1.5 2147483648 [2]'),
  ...ranges('keys_only', 'true false null "true" 1 0 "" TRUE'),
  ...ranges('range_end', 'null "" 5 [] "Yg" "Yg=="'),
  ...ranges(
    'nobody_knows',
    '0.12345678901234567 1e999 -0 [[[]]] {"a":{"a":1,"a":2}} "\\u00e4" "\\ud83d\\ude00" "\\ud800" nul 01 .5 1. +1',
  ),
  post('kv/range', '{"key":"YQ==","key":"YQ=="}'),
  post('kv/range', '{"range_end":"Yg==","key":"YQ==","rangeEnd":"Yg=="}'),
  post('kv/range', '{"key":null,"key":"YQ=="}'),
  post('kv/range', '{"key":"YQ=="}}'),
  post('kv/range', '{"key":"YQ=="'),
  post('kv/range', '{"key":"YQ==",}'),
  post('kv/range', '{"key":"YQ==" "limit":1}'),
  post('kv/range', "{'key':'YQ=='}"),
  post('kv/range', '{key:"YQ=="}'),
  post('kv/range', '// a\n{"key":"YQ=="}'),
  post('kv/range', '\ufeff{"key":"YQ=="}'),
  post('kv/range', '\u00a0{"key":"YQ=="}'),
  post('kv/range', bytes('{"key":"YQ==","nobody_knows":"', 0xff, '"}')),
  post('kv/range', bytes('{"key":"YQ=="}', 0xff)),
  post('kv/range', bytes('{"key":"YQ==\n","limit":1}')),
  post('kv/range', `{"key":"YQ==","nobody_knows":${'['.repeat(9000)}${']'.repeat(9000)}}`),
  post('auth/user/get', bytes('{"name":"', 0xe4, '"}')),
  post('auth/user/get', '{"name":"\\udc00"}'),
  post('kv/range', 'nonsense'),
  post('kv/range', '[]'),
  post('kv/range', '"a"'),
  post('kv/range', '5'),
  post('kv/range', 'null'),
  post('kv/txn', '{"success":{}}'),
  post('kv/txn', '{"success":[5]}'),
  post('kv/txn', '{"success":[null]}'),
  post('kv/txn', '{"success":[{"request_range":{"key":"YQ=="},"requestPut":{"key":"YQ=="}}]}'),
];

/** Values that may be base64, as they stand in JSON. */
const BASE64 = [
  ...[
    '',
    'YQ==',
    'YQ',
    'YQ=',
    'Y',
    'YQ===',
    'YWI=',
    'YWI',
    'smFsy',
    'hello world',
    'hello',
    'a b',
    '_-__',
    '/+//',
    '_+==',
  ],
  ...[
    'Zm9v\\nYmFy',
    'YQ==\\n',
    'YQ=\\r\\n=',
    'YQ=\\n\\n=\\n\\n',
    '\\tYQ==',
    'YQ==YQ==',
    'YR==',
    'Y*==',
    'Y\\u0051==',
    'YQ%3D%3D',
    '==',
  ],
];

const REFUSED: readonly Asked[] = [
  post('kv/range', '{'),
  post('kv/range', '{"key":'),
  range('a', { revision: 1_000_000 }),
  range('a', { revision: 1 }),
  put('', 'x'),
  put('x', 'x', { lease: 5 }),
  post('lease/revoke', { ID: 5 }),
  post('auth/authenticate', { name: 'root', password: 'x' }),
  post('auth/user/get', { name: 'nobody' }),
  post('cluster/member/remove', { ID: 5 }),
  post('kv/range', { key: b64('a') }, { 'Grpc-Timeout': 'soon' }),
  post('kv/range', { key: b64('a') }, { 'Grpc-Timeout': '-5S' }),
  post('kv/range', { key: b64('a') }, { 'Grpc-Timeout': '1n' }),
  post('watch', {}, { 'Grpc-Timeout': '1n' }),
  post('kv/nothing', {}),
  post('kv/put/', {}),
  { path: '/v3/kv/range', body: '', method: 'GET' },
  { path: '/v3/kv/range', body: '', method: 'PUT' },
  { path: '/v3/', body: '{}' },
  { path: '/v3', body: '{}' },
  { path: '/v3alpha/kv/range', body: '{}' },
];

describe.skipIf(missing)('the JSON gateway', () => {
  let etcd: ServerProcess;
  let kontiki: InProcess;

  beforeAll(async () => {
    [etcd, kontiki] = await Promise.all([ServerProcess.start({ kind: 'etcd' }), InProcess.start()]);
  });

  afterAll(async () => {
    await Promise.all([etcd?.dispose(), kontiki?.dispose()]);
  });

  const both = async (asked: Asked): Promise<readonly [Answer, Answer]> =>
    Promise.all([ask(etcd.clientUrl, asked), ask(`http://${kontiki.endpoint}`, asked)]);

  it('answers what it should, and what is odd', async () => {
    for (const asked of [...GOOD, ...ODD]) {
      const [wanted, got] = await both(asked);
      expect({ asked, ...got }).toEqual({ asked, ...wanted });
    }
  });

  it('refuses with the same status and words', async () => {
    for (const asked of REFUSED) {
      const [wanted, got] = await both(asked);
      expect({ asked, ...got }).toEqual({ asked, ...wanted });
      expect(got.status).toBeGreaterThanOrEqual(400);
    }
  });

  it('reads and refuses what is spelled in every way', async () => {
    for (const asked of SPELLED) {
      const [wanted, got] = await both(asked);
      // Where a message begins so its words, which come with an invisible character that changes, are their reader's own.
      const { message = '' } = wanted.body as { readonly message?: string };
      const ours = /^proto:/.test(message) ? { code: 3, message: expect.any(String) } : wanted.body;
      expect({ asked, ...got }).toEqual({ asked, status: wanted.status, body: ours });
    }
  });

  it('stores the bytes that etcd stores, or none', async () => {
    for (const text of BASE64) {
      const asked = post('kv/put', `{"key":"Yjk=","value":"${text}"}`);
      const [wanted, got] = await both(asked);
      expect({ asked, status: got.status }).toEqual({ asked, status: wanted.status });
      const [stored, storedHere] = await both(post('kv/range', { key: 'Yjk=' }));
      expect({ asked, ...storedHere }).toEqual({ asked, ...stored });
    }
  });

  it('differs where something follows a number in quotes: we refuse it', async () => {
    const [theirs, ours] = await both(post('kv/range', '{"key":"YQ==","limit":"5 apples"}'));
    expect([theirs.status, ours.status]).toEqual([200, 400]);
  });

  it('watches line by line until its client leaves', async () => {
    const key = b64('watched');
    const watch = async (url: string): Promise<unknown[]> => {
      const gone = new AbortController();
      const { body } = post('watch', { create_request: { key, prev_kv: true } });
      const response = await fetch(`${url}/v3/watch`, { method: 'POST', body, signal: gone.signal });
      const seen: unknown[] = [response.status];
      let text = '';
      for await (const chunk of response.body!.pipeThrough(new TextDecoderStream())) {
        text += chunk;
        const lines = text.split('\n');
        text = lines.pop()!;
        for (const line of lines) {
          seen.push(normal(JSON.parse(line)));
          if (seen.length === 2) await ask(url, put('watched', '1'));
          if (seen.length === 3) await ask(url, post('kv/deleterange', { key }));
        }
        if (seen.length >= 4) break;
      }
      gone.abort();
      return seen;
    };
    const [wanted, got] = await Promise.all([watch(etcd.clientUrl), watch(`http://${kontiki.endpoint}`)]);
    expect(got).toEqual(wanted);
    expect(got).toHaveLength(4);
  });

  it('talks over a WebSocket', async () => {
    const key = b64('talked about');
    const dialogue = async (url: string): Promise<unknown[]> => {
      const watch = await Talk.begin(url, 'watch');
      watch.say({ create_request: { key } });
      await expect.poll(() => watch.heard).toHaveLength(1);
      // Two in one message, and one that goes over several lines.
      watch.say('{"create_request":{"watch_id":7,"key":"eA=="}}{"cancel_request":{"watch_id":7}}');
      await expect.poll(() => watch.heard).toHaveLength(3);
      watch.say(JSON.stringify({ progress_request: {} }, null, 2));
      await expect.poll(() => watch.heard).toHaveLength(4);
      await ask(url, put('talked about', '1'));
      await expect.poll(() => watch.heard).toHaveLength(5);
      watch.leave();
      const nothing = await Talk.begin(url, 'kv/nothing');
      nothing.say({});
      await expect.poll(() => nothing.heard).toHaveLength(2);
      return [watch.heard.slice(0, 5), nothing.heard[0]].map(normal);
    };
    const [wanted, got] = await Promise.all([dialogue(etcd.clientUrl), dialogue(`http://${kontiki.endpoint}`)]);
    expect(got).toEqual(wanted);
  });

  /** etcd 3.7 reads a request to its end first, which a WebSocket has when it is closed. */
  it('differs where a single request comes over a WebSocket: we answer it', async () => {
    const range = await Talk.begin(`http://${kontiki.endpoint}`, 'kv/range', { protocols: ['Bearer', 'nobody'] });
    range.say({ key: b64('never there') });
    await expect.poll(() => range.heard).toHaveLength(2);
    expect(range.heard[0]).toEqual({ header: expect.anything() });
  });

  it('leads to the clean form of a path as etcd does, method and body with it', async () => {
    const lead = async (url: string, path: string, method: string): Promise<unknown> => {
      const { hostname, port } = new URL(url);
      // Not by `fetch`, which cleans paths itself.
      const response = await new Promise<IncomingMessage>((resolve, reject) =>
        request({ hostname, port, path, method, agent: false }, resolve).on('error', reject).end(),
      );
      const { location, 'content-type': type } = response.headers;
      // etcd puts a space after a comma, or none: its builds differ.
      const body = (await response.toArray()).join('').replace(', "', ',"');
      return { path, method, status: response.statusCode, location, type, body };
    };
    for (const path of [
      ...[
        '//v3/kv/range',
        '/v3//kv/range',
        '/v3/x/../kv/range',
        '/v3beta//kv/range?a=b&c',
        '/v3',
        '/v3?a',
        '/v3beta',
        '/v3/',
      ],
      ...[
        '//health',
        '/health/',
        '/livez/',
        '/.',
        '/..//version',
        '//a%2Fb',
        '//%2e%2e/a',
        '/v3%2Fkv/range',
        '/%ff',
        '/%zz',
      ],
    ]) {
      for (const method of ['GET', 'POST', 'HEAD']) {
        const [wanted, got] = await Promise.all([
          lead(etcd.clientUrl, path, method),
          lead(`http://${kontiki.endpoint}`, path, method),
        ]);
        expect(got).toEqual(wanted);
      }
    }
    const body = JSON.stringify({ key: b64('a') });
    const [wanted, got] = await both({ path: '//v3/kv/range', body });
    expect(got).toEqual(wanted);
    expect(got.status).toBe(200);
  });

  /** etcd says nothing to a stream that begins with what can not be read: a watch then waits for ever. */
  it('differs where a stream begins with what can not be read: we say so', async () => {
    for (const asked of [post('lease/keepalive', '{'), post('watch', '{"create_request":5}')]) {
      expect(await ask(`http://${kontiki.endpoint}`, asked)).toMatchObject({ status: 400, body: { code: 3 } });
    }
    expect(await ask(etcd.clientUrl, post('lease/keepalive', '{'))).toEqual({ status: 200, body: [] });
  });
});
