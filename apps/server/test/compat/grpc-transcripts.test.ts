/** Compares with etcd the headers, trailers and DATA frames of every RPC. */
import { findEtcdOf, findKontiki, type ServerKind, ServerProcess } from '@kontiki-tools/harness';
import { describe, expect, it, onTestFinished } from 'vitest';
import { clientOf, startProxy } from '../proxies.js';
import { CALLS, type Call, METHODS, NOT_CALLED, SERVER_FLAGS } from './transcripts/calls.js';
import { compareTranscripts, type Transcript, type Transcripts } from './transcripts/differences.js';
import { type RecorderOptions, recordGrpc } from './transcripts/grpc-recorder.js';

/** Further ways to make some of the calls. */
const VARIANTS: readonly (readonly [title: string, calls: RegExp, options: RecorderOptions])[] = [
  ['', /./, {}],
  [', with a small window', /burst/, { windowBytes: 100 }],
  [', with a small window', /Snapshot success/, { windowBytes: 5000 }],
  [', as grpc+proto', /\/(Range|Watch) (success|failure)/, { headers: { 'content-type': 'application/grpc+proto' } }],
  [', accepting gzip', /\/Range success/, { headers: { 'grpc-accept-encoding': 'gzip' } }],
  [', with gzip', /\/Range success/, { headers: { 'grpc-encoding': 'gzip' } }],
  [', with Expect', /\/Range success/, { headers: { expect: '100-continue' } }],
];

async function record(kind: ServerKind, flags: readonly string[] = [], isProxied = false): Promise<Transcripts> {
  const server = await ServerProcess.start({ kind, flags: [...SERVER_FLAGS, ...flags] });
  onTestFinished(() => server.dispose());
  const client = clientOf(server.endpoint);
  const endpoint = isProxied
    ? (await startProxy('grpc-proxy', `--endpoints=${server.endpoint}`)).address
    : server.endpoint;
  const transcripts: Record<string, Transcript> = {};
  for (const { name, method, run } of CALLS) {
    for (const [title, , options] of VARIANTS.filter(([, calls]) => calls.test(name))) {
      transcripts[name + title] = await run(client, (exchange) => recordGrpc(endpoint, method, exchange, options));
    }
  }
  return transcripts;
}

it('every RPC has a call that succeeds and one that fails, or a reason why not', () => {
  const missing = METHODS.flatMap((method) =>
    [false, true]
      .filter((fails) => !CALLS.some((call) => call.method === method && call.fails === fails))
      .map((fails) => `${method.path.split('.').at(-1)} ${fails ? 'failure' : 'success'}`),
  );
  expect(missing.sort()).toEqual(Object.keys(NOT_CALLED).sort());
  expect(new Set(CALLS.map(({ name }) => name)).size).toBe(CALLS.length);
});

describe.skipIf(findEtcdOf('3.7') === undefined || findKontiki() === undefined)('gRPC transcripts', () => {
  let recorded: Promise<Transcripts> | undefined;
  const ofEtcd = (): Promise<Transcripts> => (recorded ??= record('etcd'));

  it('etcd fails exactly the calls that are meant to fail', async () => {
    const etcd = await ofEtcd();
    const statusOf = ({ name }: Call): string =>
      etcd[name]!['header grpc-status'] ?? etcd[name]!['trailer grpc-status'] ?? '0';
    expect(CALLS.filter((call) => call.fails === (statusOf(call) === '0')).map(({ name }) => name)).toEqual([]);
  });

  it.each<[transport: string, flags: string[], isProxied: boolean]>([
    ['grpc', [], false],
    ['grpc-js', ['--grpc-engine=grpc-js'], false],
    ['grpc-proxy', [], true],
  ])('%s differs from etcd only as listed', async (transport, flags, isProxied) => {
    expect(compareTranscripts(transport, await ofEtcd(), await record('kontiki', flags, isProxied))).toEqual([]);
  });
});
