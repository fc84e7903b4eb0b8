/** What a call sends besides its message, and what its error says. */
import { ManualClock } from '@kontiki/std/testing';
import { describe, expect, it } from 'vitest';
import {
  type CallOptions,
  type Client,
  type ClientOptions,
  createClient,
  type EtcdError,
  type TracedSpan,
  traced,
} from '../src/index.js';

const EMPTY = new Uint8Array(0);
const EXPIRED = { grpcCode: 14, unsent: true, message: 'certificate has expired' };
type Outcome = 'answer' | 'hang unsent' | 'hang' | typeof EXPIRED;

/** A client whose attempts end as listed, and the later ones as the last. */
function scripted(outcomes: readonly Outcome[], options: Partial<ClientOptions> = {}) {
  const clock = new ManualClock();
  const sent: CallOptions['metadata'][] = [];
  const unary = async (_path: string, _message: Uint8Array, call: CallOptions = {}): Promise<Uint8Array> => {
    const outcome = outcomes[sent.push(call.metadata) - 1] ?? outcomes.at(-1)!;
    if (outcome === 'answer') return EMPTY;
    if (typeof outcome === 'object') throw Object.assign(new Error(), outcome);
    await new Promise<void>((resolve) => void clock.after(call.timeoutMs!, resolve));
    throw Object.assign(new Error('deadline exceeded'), { grpcCode: 4, unsent: outcome === 'hang unsent' });
  };
  const stream = (_path: string, call: CallOptions = {}): never => void sent.push(call.metadata) as never;
  const transport = () => ({ unary, stream, close: async () => {} });
  const client = createClient({ endpoints: 'a', transport, clock, ...options });
  const errorOf = (call: Promise<unknown>): Promise<EtcdError> => clock.until(call.then(String, (error) => error));
  return { client, clock, sent, errorOf };
}

describe('a call that times out names the failure of an earlier attempt', () => {
  const read = (client: Client): Promise<unknown> => client.get('a');
  const write = (client: Client): Promise<unknown> => client.put('a', '1');

  it.each([
    ['a read', read, 'hang unsent', 'UNAVAILABLE'],
    ['a write', write, 'hang unsent', 'UNAVAILABLE'],
    ['a read', read, 'hang', 'DEADLINE_EXCEEDED'],
    ['a write', write, 'hang', 'MAYBE_APPLIED'],
  ] as const)('%s at a server that was reached before: %$', async (_, call, last, code) => {
    const { client, errorOf } = scripted(['answer', EXPIRED, last]);
    await client.get('a');
    expect(await errorOf(call(client))).toMatchObject({
      code,
      attempts: 2,
      message: expect.stringContaining(EXPIRED.message),
    });
  });

  it('also if that was an attempt to authenticate', async () => {
    const auth = { username: 'a', password: 'b' };
    const { client, errorOf } = scripted([EXPIRED, 'hang unsent'], { auth });
    const { code, message } = await errorOf(client.get('a', { timeout: '1s' }));
    expect([code, message]).toEqual(['DEADLINE_EXCEEDED', expect.stringContaining('certificate has expired')]);
  });
});

describe('metadata', () => {
  it('of a function is made once for all attempts of a call, and for each stream', async () => {
    let made = 0;
    const { client, clock, sent } = scripted([EXPIRED, 'answer'], { metadata: () => ({ id: String(++made) }) });
    await clock.until(client.get('a'));
    await client.get('a', { serializable: true });
    await client.stream('/a/b');
    const hasleader = 'true';
    expect(sent).toEqual([{ id: '1', hasleader }, { id: '1', hasleader }, { id: '2' }, { id: '3', hasleader }]);
  });

  it.each([
    [{ 'X-Tenant': 'secret' }, 'lower-case'],
    [{ token: 'secret' }, 'set by the client itself'],
    [{ 'grpc-timeout': 'secret' }, 'set by the client itself'],
    [{ a: 'secret\r\n' }, 'printable ASCII'],
    [{ 'a-bin': 'secret€' }, 'bytes'],
    [{ a: 1 }, 'a string'],
    [new Map([['a', 'secret']]), 'must be an object'],
    [Promise.resolve({}), 'must be an object'],
  ])('is refused before anything is sent, without its value: %j', async (metadata, reason) => {
    expect(() => scripted([], { metadata: metadata as never })).toThrow(reason);
    const { client, sent, errorOf } = scripted([], { metadata: () => metadata as never });
    const { code, message } = await errorOf(client.get('a'));
    expect([code, message, sent]).toEqual(['INVALID_ARGUMENT', expect.stringContaining(reason), []]);
    expect(message).not.toContain('secret');
  });
});

describe('a traced call', () => {
  const [traceId, spanId] = ['0af7651916cd43dd8448eb211c80319c', 'b7ad6b7169203331'];
  const traceState = { serialize: () => 'vendor=1' };

  it.each([
    [{ traceId, spanId, traceFlags: 1 }, { traceparent: `00-${traceId}-${spanId}-01` }],
    [
      { traceId, spanId, traceFlags: 0, traceState },
      { traceparent: `00-${traceId}-${spanId}-00`, tracestate: 'vendor=1' },
    ],
    // The span of a tracer that is not set up.
    [{ traceId: '0'.repeat(32), spanId: '0'.repeat(16), traceFlags: 0 }, {}],
    [undefined, {}],
  ])('tells the server the context of its span: %j', async (context, expected) => {
    const span: TracedSpan = { setAttributes() {}, setStatus() {}, recordException() {}, end() {} };
    const startSpan = (): TracedSpan => (context === undefined ? span : { ...span, spanContext: () => context });
    const { client, sent } = scripted(['answer'], { observers: [traced({ startSpan })] });
    await client.get('a');
    expect(sent).toEqual([{ ...expected, hasleader: 'true' }]);
  });
});
