import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { createClient, type Tracer, traced } from '@kontiki/client';
import * as grpcJs from '@kontiki/client/grpc-js';
import { GrpcServer } from '@kontiki/grpc';
import { noopLogger } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { afterEach, expect, it } from 'vitest';
import { fieldsOf } from '../src/testing/protobuf-fields.js';
import { InProcess } from './in-process.js';

interface Received {
  readonly instance: string;
  readonly traceId: string;
  readonly spanId: string;
  readonly parent: string;
  readonly name: string;
}

/** An OpenTelemetry collector: a gRPC server that keeps the spans. */
class Collector {
  readonly spans: Received[] = [];
  readonly #server: Server;
  readonly #grpc: GrpcServer;

  constructor() {
    this.#grpc = new GrpcServer({
      methods: new Map([
        [
          '/opentelemetry.proto.collector.trace.v1.TraceService/Export',
          {
            kind: 'unary',
            handle: (call) => {
              this.#receive(call.message);
              call.respond(new Uint8Array(0));
            },
          },
        ],
      ]),
      unknownPath: (path) => ({ code: 12, details: path }),
      clock: systemClock,
      logger: noopLogger,
    });
    this.#server = createServer((socket) => this.#grpc.accept(socket));
  }

  async listen(): Promise<string> {
    this.#server.listen(0, '127.0.0.1');
    await once(this.#server, 'listening');
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  async close(): Promise<void> {
    this.#server.close();
    await this.#grpc.drain(0);
  }

  #receive(request: Uint8Array): void {
    const [resourceSpans] = fieldsOf(request).get(1) as [Uint8Array];
    const [resource, scopeSpans] = [1, 2].map((field) => fieldsOf(resourceSpans).get(field)![0] as Uint8Array);
    const instance = /m\d$/.exec(Buffer.from(resource!).toString('latin1'))![0];
    for (const span of fieldsOf(scopeSpans!).get(2)!) {
      const fields = fieldsOf(span as Uint8Array);
      const hex = (field: number): string => Buffer.from((fields.get(field)?.[0] as Uint8Array) ?? []).toString('hex');
      const name = Buffer.from(fields.get(5)![0] as Uint8Array).toString();
      this.spans.push({ instance, traceId: hex(1), spanId: hex(2), parent: hex(4), name });
    }
  }
}

const servers: InProcess[] = [];
afterEach(async () => {
  await Promise.all(servers.splice(0).map((server) => server.dispose()));
});

it('a put has one trace, from the client on either transport to the disk and the state of the last member', async () => {
  const collector = new Collector();
  const address = await collector.listen();
  const members = await Promise.all(
    ['m1', 'm2', 'm3'].map(async (name) => ({ name, member: await InProcess.create() })),
  );
  servers.push(...members.map(({ member }) => member));
  const initialCluster = members.map(({ name, member }) => `${name}=http://127.0.0.1:${member.peerPort}`).join();
  await Promise.all(
    members.map(({ name, member }) =>
      member.startAgain([
        ...[`--name=${name}`, `--initial-cluster=${initialCluster}`, '--enable-distributed-tracing'],
        ...[`--distributed-tracing-address=${address}`, `--distributed-tracing-instance-id=${name}`],
      ]),
    ),
  );

  const caller = 'b7ad6b7169203331';
  const traces = [
    { traceId: '0af7651916cd43dd8448eb211c80319c', create: createClient },
    { traceId: '4bf92f3577b34da6a3ce929d0e0e4736', create: grpcJs.createClient },
  ];
  const options = { endpoints: members[0]!.member.endpoint, timeout: '1m' } as const;
  for (const { traceId, create } of traces) {
    const span = { setAttributes() {}, setStatus() {}, recordException() {}, end() {} };
    const tracer: Tracer = {
      startSpan: () => ({ ...span, spanContext: () => ({ traceId, spanId: caller, traceFlags: 1 }) }),
    };
    await using client = create({ ...options, observers: [traced(tracer)] });
    await client.put('k', 'v');
  }
  await using untraced = createClient(options);
  await untraced.put('k', 'v');
  await untraced.close();
  // Every member has applied it once it answers a linearizable read.
  for (const { member } of members) {
    const client = member.client();
    const read = await client.kv.range({ key: Buffer.from('k') });
    expect(read.ok && read.response.kvs[0]?.version).toBe(3);
    client.close();
  }
  // Sends the spans that wait.
  await Promise.all(servers.map((server) => server.stop()));
  await collector.close();

  expect(collector.spans).toHaveLength(7 * traces.length);
  for (const { traceId } of traces) {
    const spans = collector.spans.filter((span) => span.traceId === traceId);
    const call = spans.find(({ name }) => name === 'etcdserverpb.KV/Put');
    expect(call).toMatchObject({ instance: 'm1', parent: caller });
    const others = spans.filter((span) => span !== call);
    expect(others.map(({ instance, name }) => `${instance} ${name}`).sort()).toEqual(
      ['m1', 'm2', 'm3'].flatMap((name) => [`${name} apply`, `${name} raft append`]),
    );
    for (const span of others) expect(span.parent).toBe(call!.spanId);
  }
});
