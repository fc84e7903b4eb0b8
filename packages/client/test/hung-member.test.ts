import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Client, createClient, type Endpoint, type Transport } from '../src/index.js';
import { TestEnvironment } from './support/environment.js';

let environment: TestEnvironment;
let client: Client;
let states: Record<string, 'hung' | 'down'>;
/** The members that have received streams and puts. */
let used: string[];
/** The next stream is refused, so that the client logs in. */
let isTokenStale: boolean;

function transport({ address }: Endpoint): Transport {
  const name = address[0]!;
  const inner = environment.etcd.connect();
  return {
    close: () => inner.close(),
    unary: async (path, message, options) => {
      if (path.endsWith('Put')) used.push(name);
      if (states[name] === 'down') throw Object.assign(new Error('refused'), { grpcCode: 14, unsent: true });
      if (path.endsWith('Authenticate')) await environment.sleep(600);
      if (states[name] === undefined) return inner.unary(path, message, options);
      await environment.sleep(options!.timeoutMs!);
      throw Object.assign(new Error('context deadline exceeded'), { grpcCode: 4, unsent: false });
    },
    stream: (path, options) => {
      used.push(name);
      const stream = inner.stream(path, options);
      const send = stream.send.bind(stream);
      const sendUnlessHung = (message: Uint8Array): boolean => states[name] === 'hung' || send(message);
      if (!isTokenStale) return Object.assign(stream, { send: sendUnlessHung });
      isTokenStale = false;
      const refusal = Object.assign(new Error('etcdserver: invalid auth token'), { grpcCode: 16, unsent: false });
      return Object.assign(stream, { receive: () => Promise.reject(refusal) });
    },
  };
}

beforeEach(async () => {
  environment = new TestEnvironment();
  [states, used, isTokenStale] = [{}, [], false];
  const auth = { username: 'app', password: 'secret' };
  client = createClient({ endpoints: ['a', 'b', 'c'], transport, auth, clock: environment.clock });
  await environment.until(client.get('key'));
});
afterEach(() => client.close().then(() => environment.close()));

/** @returns how many have failed */
async function putSlowly(count: number): Promise<number> {
  let failures = 0;
  for (let n = 0; n < count; n++) {
    await environment.until(client.put('key', '').catch(() => failures++));
    await environment.clock.advance(20_000);
  }
  return failures;
}

it('renewals do not return to a hung member after a new login', async () => {
  const lease = await environment.until(client.lease({ ttl: '15s' }));
  await environment.clock.advance(6_000);
  states[used.at(-1)!] = 'hung';
  isTokenStale = true;
  await environment.clock.advance(60_000);
  expect([isTokenStale, lease.signal.aborted]).toEqual([false, false]);
});

it('a hung member fails one write, and is used again when it answers', async () => {
  states = { a: 'hung' };
  expect(await putSlowly(12)).toBe(1);
  [states, used] = [{}, []];
  expect([await putSlowly(6), used.includes('a')]).toEqual([0, true]);
});

it.each(['hung', 'down'] as const)('a hung member is tried if the others are %s', async (state) => {
  states = { a: 'hung', b: state, c: state };
  await putSlowly(3);
  used = [];
  await putSlowly(3);
  expect(used).toContain('a');
  states = { b: state, c: state };
  await putSlowly(1);
  expect(await putSlowly(3)).toBe(0);
});
